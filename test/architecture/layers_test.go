package architecture

import (
	"slices"
	"strings"
	"testing"
)

// layers lists the packages from the bottom up. A package may import only packages of lower layers. An unlisted
// subdirectory belongs to its closest listed parent.
var layers = [][]string{
	{"internal/gateway/basepath", "internal/service", "internal/watermark", "internal/postgres/pgtest",
		"internal/fairshare", "internal/quota"},
	{"api", "docs", "internal/storage/disk", "internal/readmodel/sqlite", "internal/jsontext", "internal/xmlread"},
	{"internal/diagnostic", "internal/dataexport"},
	{"feel", "internal/storage/codec", "internal/gateway/contract", "internal/storage/backup", "internal/cli/catalog",
		"internal/config", "internal/diagram", "internal/gateway/memory",
		"internal/cluster/transport", "test/architecture", "test/conformance", "examples"},
	{"internal/secret"},
	{"internal/secretstore"},
	{"bpmn", "dmn", "client", "internal/codectest", "internal/gateway/local", "internal/gateway/management"},
	{"internal/engine/record", "internal/auth/identity", "internal/auth/oidc", "client/clientotel",
		"internal/engine/reference"},
	{"internal/engine/state", "internal/connector", "internal/telemetry"},
	{"internal/engine", "internal/storage/journal", "internal/storage/document"},
	{"internal/engine/audit", "internal/engine/deployment", "internal/engine/globaltables",
		"internal/engine/modification"},
	{"internal/engine/migration", "objectstore", "internal/s3test"},
	{"internal/engine/batchop", "internal/stream", "internal/storage/replica"},
	{"internal/engine/commands", "internal/readmodel/analytics"},
	{"internal/cluster/partition", "internal/readmodel/projection"},
	{"internal/readmodel/search", "internal/storage/datadir", "internal/postgres/readmodel"},
	{"internal/cluster/database"},
	{"internal/cluster", "internal/postgres"},
	{"internal/clustertest"},
	{"internal/gateway/rest", "internal/gateway/console", "internal/gateway/grpc", "internal/gateway/mcp",
		"internal/gateway/docsite"},
	{"", "internal/exporter"}, // "" is package tutti, which must not link the Kafka client
	{"internal/clustertest/servertest"},
	{"tuttitest", "internal/cli/bench", "internal/cli/demo", "test/install", "test/cli", "test/clients", "test/crash",
		"test/export", "test/packaging", "test/scale", "test/upgrade"},
	{"internal/cli"},
	{"cmd/tutti", "examples/worker", "examples/usertask", "examples/embedded"},
}

// allowedImports further restricts some packages, so that the languages and the client do not depend on the server.
var allowedImports = map[string][]string{
	"feel":                 {"internal/jsontext"},
	"bpmn":                 {"feel", "internal/diagnostic", "internal/xmlread", "internal/secret"},
	"internal/secret":      {"feel"},
	"dmn":                  {"feel", "internal/diagnostic", "internal/xmlread"},
	"client":               {},
	"client/clientotel":    {"client"},
	"internal/cli/catalog": {},
	"internal/config":      {"internal/gateway/basepath", "internal/quota"},
	"internal/connector": {"client", "bpmn", "feel", "internal/auth/identity", "internal/auth/oidc", "internal/secret",
		"internal/secretstore", "internal/fairshare"},
	"internal/diagnostic":         {"internal/xmlread"},
	"internal/engine/reference":   {"bpmn", "feel"},
	"internal/diagram":            {"internal/xmlread"},
	"internal/gateway/management": {"internal/storage/backup", "internal/fairshare"},
	"internal/cluster/transport":  {},
	"internal/telemetry":          {"internal/service", "internal/engine/record"},
	"internal/xmlread":            {},
}

// layerOf returns the listed package that pkg belongs to and its layer, or -1 if there is none.
func layerOf(pkg string) (string, int) {
	best, layer := "", -1
	for i, names := range layers {
		for _, name := range names {
			if pkg != name && (name == "" || !strings.HasPrefix(pkg, name+"/")) {
				continue
			}
			if layer < 0 || len(name) > len(best) {
				best, layer = name, i
			}
		}
	}
	return best, layer
}

func TestImportsGoOneWay(t *testing.T) {
	for _, s := range sources(t) {
		if s.test {
			continue
		}
		from, layer := layerOf(s.pkg)
		if layer < 0 {
			t.Errorf("%s: package %q has no layer: add it to layers_test.go", s.path, s.pkg)
			continue
		}
		for _, path := range s.imports() {
			if path != modulePath && !strings.HasPrefix(path, modulePath+"/") {
				continue
			}
			checkImport(t, s, from, layer, strings.TrimPrefix(strings.TrimPrefix(path, modulePath), "/"))
		}
	}
}

// Cluster.Execute is the single entry point for commands.
func TestOnlyClusterImportsPartition(t *testing.T) {
	for _, s := range sources(t) {
		if s.pkg != "internal/cluster" && slices.Contains(s.imports(), modulePath+"/internal/cluster/partition") {
			t.Errorf("%s imports internal/cluster/partition: commands go through Execute of internal/cluster", s.path)
		}
	}
}

func checkImport(t *testing.T, s source, from string, layer int, imported string) {
	t.Helper()
	to, lower := layerOf(imported)
	if to == from {
		return
	}
	if lower >= layer {
		t.Errorf("%s imports %q, which is not in a lower layer than %q", s.path, imported, from)
	}
	if allowed, ok := allowedImports[from]; ok && !slices.Contains(allowed, to) {
		t.Errorf("%s imports %q; %q may import only %v of this module", s.path, imported, from, allowed)
	}
}
