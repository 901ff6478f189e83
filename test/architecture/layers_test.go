package architecture

import (
	"slices"
	"strings"
	"testing"
)

// layers lists the packages from the ground up. A package imports packages of lower layers only, never of its own or
// a higher one. A folder below a listed one belongs to it: its parts may import each other as Go allows.
var layers = [][]string{
	{"api", "docs", "internal/storage/disk", "internal/jsontext", "internal/xmlread"},
	{"internal/diagnostic"},
	{"feel", "internal/storage/codec", "internal/gateway/contract", "tools/apigen", "internal/storage/backup", "internal/cli/catalog", "internal/config", "internal/cluster/consensus", "internal/diagram", "internal/gateway/memory", "internal/cluster/peer", "tools/release", "test/architecture", "examples"},
	{"bpmn", "dmn", "client", "internal/codectest", "internal/gateway/local", "internal/gateway/management"},
	{"internal/engine/record", "internal/auth/identity", "internal/auth/oidc", "client/clientotel"},
	{"internal/engine/state", "internal/connector", "internal/telemetry"},
	{"internal/engine", "internal/storage/journal", "internal/storage/document"},
	{"internal/engine/audit", "internal/engine/deployment", "internal/engine/globaltables", "internal/engine/modification"},
	{"internal/engine/migration"},
	{"internal/engine/batchop"},
	{"internal/engine/commands"},
	{"internal/cluster/partition", "internal/readmodel/projection"},
	{"internal/readmodel/search", "internal/storage/datadir"},
	{"internal/cluster"},
	{"internal/gateway/rest", "internal/gateway/console", "internal/gateway/grpc", "internal/gateway/mcp", "internal/gateway/docsite"},
	{""}, // package tutti, the module's root
	{"tuttitest", "internal/cli/bench", "internal/cli/demo", "test/install", "test/cli", "test/clients", "test/crash", "test/packaging", "test/upgrade"},
	{"internal/cli"},
	{"cmd/tutti", "examples/worker", "examples/usertask", "examples/embedded"},
}

// closed narrows what some packages may import of this module, beyond their layer: the languages are usable alone, and
// the client knows the contract and not the server.
var closed = map[string][]string{
	"feel":                        {"internal/jsontext"},
	"bpmn":                        {"feel", "internal/diagnostic", "internal/xmlread"},
	"dmn":                         {"feel", "internal/diagnostic", "internal/xmlread"},
	"client":                      {},
	"client/clientotel":           {"client"},
	"tools/apigen":                {},
	"internal/cli/catalog":        {},
	"internal/config":             {},
	"internal/connector":          {"client", "bpmn", "feel", "internal/auth/oidc"},
	"internal/cluster/consensus":  {"internal/storage/disk"},
	"internal/diagnostic":         {"internal/xmlread"},
	"internal/diagram":            {"internal/xmlread"},
	"internal/gateway/management": {"internal/storage/backup"},
	"internal/cluster/peer":       {},
	"tools/release":               {},
	"internal/telemetry":          {"internal/engine/record"},
	"internal/xmlread":            {},
}

// home returns the listed package that a folder belongs to and its layer, or -1 when it has no place in the table. The
// root package has no folders of its own.
func home(pkg string) (string, int) {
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
		from, layer := home(s.pkg)
		if layer < 0 {
			t.Errorf("%s: package %q has no place in the table of layers: give it one in layers_test.go", s.path, s.pkg)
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

// TestCommandsHaveOneWayIn keeps everybody but the cluster away from its partitions: who has a command gives it to Cluster.Execute.
func TestCommandsHaveOneWayIn(t *testing.T) {
	for _, s := range sources(t) {
		if s.pkg != "internal/cluster" && slices.Contains(s.imports(), modulePath+"/internal/cluster/partition") {
			t.Errorf("%s imports internal/cluster/partition: commands go through Execute of internal/cluster", s.path)
		}
	}
}

func checkImport(t *testing.T, s source, from string, layer int, imported string) {
	t.Helper()
	to, lower := home(imported)
	if to == from {
		return
	}
	if lower >= layer {
		t.Errorf("%s imports %q, which stands no lower than %q: imports go one way", s.path, imported, from)
	}
	if allowed, ok := closed[from]; ok && !slices.Contains(allowed, to) {
		t.Errorf("%s imports %q; %q may import only %v of this module", s.path, imported, from, allowed)
	}
}
