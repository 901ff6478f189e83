package config

import (
	"sort"
	"strings"
)

// normalize returns the canonical form of a name: lower case, without dashes, with dots between levels and indexes.
func normalize(name string) string {
	name = strings.ToLower(name)
	return strings.NewReplacer("-", "", "[", ".", "].", ".", "]", "").Replace(name)
}

// normalizeEnv returns the canonical form of an environment variable's name.
func normalizeEnv(name string) string {
	return normalize(strings.ReplaceAll(strings.ReplaceAll(name, "__", "_"), "_", "."))
}

func envName(name string) string {
	return strings.ToUpper(strings.NewReplacer("-", "_", ".", "_").Replace(name))
}

func isTuttiKey(normalized string) bool { return strings.HasPrefix(normalized, "tutti.") }

// keyClass determines how a key without a matching setting is handled.
type keyClass int

const (
	keyUnknown  keyClass = iota
	keySilent            // ignored without a warning
	keyIgnored           // ignored with a warning
	keyRejected          // fails startup
)

// ignoredKeys lists Camunda 8 key prefixes that have no effect, with their warnings. The longest match wins.
var ignoredKeys = []struct {
	prefix string
	text   string
}{
	{"camunda.security", "ignored: not supported"},
	{"camunda.security.csrf", "ignored: cross-origin requests are rejected without CSRF tokens"},
	{"camunda.security.authentication.oidc.idtokenalgorithm", "ignored: all supported signature algorithms are accepted"},
	{"camunda.security.authentication.authenticationrefreshinterval",
		"ignored: groups, roles and permissions are looked up for each request"},
	{"camunda.persistent.sessions", "ignored: sessions are always persistent"},
	{"camunda.data.secondarystorage", "ignored: the read model is stored in the data directory and needs no database"},
	{"camunda.database", "ignored: the read model is stored in the data directory and needs no database"},
	{"camunda.data.snapshotperiod", "ignored: writes are durable before each response and need no snapshots"},
	{"camunda.data.primarystorage", "ignored: the store tunes itself"},
	{"camunda.data.primarystorage.backup", "ignored: full backups are stored as files in tutti.backup.dir"},
	{"camunda.data.backup", "ignored: full backups are stored as files in tutti.backup.dir"},
	{"zeebe.broker.data.backup", "ignored: full backups are stored as files in tutti.backup.dir"},
	{"camunda.document", "ignored: only the document stores and the default store are configurable"},
	{"camunda.api.grpc", "ignored: only the gRPC address and port are configurable"},
	{"camunda.api.grpc.ssl", "ignored: the gRPC API uses the certificate of the REST API, server.ssl.certificate"},
	{"camunda.mcp", "ignored: only camunda.mcp.enabled is supported"},
	{"camunda.cluster", "ignored: nodes find each other through --database"},
	{"camunda.cluster.size", "ignored: the peer list determines the cluster size"},
	{"camunda.cluster.replicationfactor", "ignored: PostgreSQL replicates the data"},
	{"camunda.operate", "ignored: the built-in console replaces this application"},
	{"camunda.tasklist", "ignored: the built-in console replaces this application"},
	{"camunda.identity", "ignored: the built-in console replaces this application"},
	{"camunda.connectors", "ignored: use tutti.connectors"},
	{"camunda.connector", "ignored: use tutti.connectors"},
	{"zeebe.broker.exporters", "ignored: the read model needs no exporter; for Kafka and webhooks use tutti.exporters"},
	{"zeebe.broker.network", "ignored: use tutti.listen, tutti.grpc and tutti.management"},
	{"zeebe.broker.gateway", "ignored: only the gRPC address and port are configurable"},
	{"zeebe.broker.cluster", "ignored: nodes find each other through --database"},
	{"zeebe.broker.cluster.clustersize", "ignored: the peer list determines the cluster size"},
	{"zeebe.broker.cluster.replicationfactor", "ignored: PostgreSQL replicates the data"},
	{"zeebe.broker.threads", "ignored: threads follow the number of cores"},
	{"zeebe.broker.data", "ignored: the store tunes itself"},
	{"zeebe.broker.backpressure", "ignored: backpressure adapts automatically"},
	{"zeebe.broker.flowcontrol", "ignored: backpressure adapts automatically"},
	{"zeebe.broker.experimental", "ignored: specific to Camunda 8's engine"},
	{"zeebe.gateway", "ignored: only the gRPC address and port are configurable"},
}

// clientKeys lists the prefixes of client settings, which often share the server's environment.
var clientKeys = []string{
	"camunda.rest.address", "camunda.grpc.address", "camunda.client", "camunda.oauth", "camunda.token",
	"camunda.default.tenant",
	"camunda.auth", "camunda.base.url", "camunda.sdk", "camunda.tenant", "camunda.basic", "camunda.console",
	"camunda.secure.connection",
	"camunda.support.log", "camunda.worker", "camunda.log", "camunda.custom", "camunda.mtls", "camunda.modeler",
	"zeebe.rest.address", "zeebe.grpc.address", "zeebe.address", "zeebe.client", "zeebe.authorization", "zeebe.token",
	"zeebe.insecure",
	"tutti.config", "tutti.coverage", "tutti.profile", "tutti.profiles",
}

// unsupportedSecurityValues maps keys to a value that enables an unsupported security feature.
var unsupportedSecurityValues = map[string]string{
	"camunda.security.authentication.oidc.clientauthenticationmethod": "private_key_jwt",
	"zeebe.broker.gateway.security.authentication.mode":               "identity",
	"zeebe.gateway.security.authentication.mode":                      "identity",
}

// unsupportedSecurityKeys lists key prefixes that are rejected regardless of their value.
var unsupportedSecurityKeys = []struct{ prefix, text string }{
	{"camunda.security.authentication.providers",
		"multiple identity providers are not supported: set camunda.security.authentication.oidc"},
	{"camunda.security.authentication.oidc.assertion", "client assertions are not supported: use a client secret"},
	{"server.ssl.keystore", "Java key stores are not supported: export the certificate and key into PEM files, and set " +
		"server.ssl.certificate and server.ssl.certificate-private-key"},
	{"server.ssl.truststore",
		"Java key stores are not supported: export the certificates into a PEM file, and set server.ssl.trust-certificate"},
	{"server.ssl.bundle",
		"SSL bundles are not supported: set server.ssl.certificate and server.ssl.certificate-private-key"},
}

// renamedKeys maps the normalized former names of settings to their current names. They are rejected, because ignoring
// them could start a server without authentication, tenant isolation, peers or backups.
var renamedKeys = map[string]string{
	"tutti.protection":        "tutti.auth",
	"tutti.authentication":    "tutti.auth-method",
	"tutti.tenants":           "tutti.multi-tenancy",
	"tutti.hosts":             "tutti.allowed-hosts",
	"tutti.tls.clients":       "tutti.tls.client-ca",
	"tutti.oidc.keys":         "tutti.oidc.jwk-set-uri",
	"tutti.oidc.login":        "tutti.oidc.authorization-uri",
	"tutti.oidc.tokens":       "tutti.oidc.token-uri",
	"tutti.oidc.redirect":     "tutti.oidc.redirect-uri",
	"tutti.cluster.nodes":     "tutti.database",
	"tutti.cluster.peers":     "tutti.database",
	"tutti.backup.folder":     "tutti.backup.dir",
	"tutti.backup.age":        "tutti.backup.retention",
	"tutti.upgradecopy":       "tutti.backup.before-upgrade",
	"tutti.rebuildsearch":     "tutti.reindex",
	"tutti.retention.age":     "tutti.history.retention",
	"tutti.limits.body":       "tutti.max-body-size",
	"tutti.limits.deployment": "tutti.max-deployment-size",
	"tutti.limits.documents":  "tutti.max-documents-size",
}

// classifyKey returns the class and message for a key that matches no setting.
func classifyKey(normalized, value string) (keyClass, string) {
	if name, ok := renamedKeys[normalized]; ok {
		return keyRejected, "this setting was renamed: use " + name + " or " + envName(name)
	}
	for _, prefix := range clientKeys {
		if hasKeyPrefix(normalized, prefix) {
			return keySilent, ""
		}
	}
	if unsupported, ok := unsupportedSecurityValues[normalized]; ok {
		if strings.EqualFold(strings.TrimSpace(value), unsupported) {
			return keyRejected, "this security feature is not supported: remove the key, or use a proxy that provides it"
		}
		return keySilent, ""
	}
	for _, d := range unsupportedSecurityKeys {
		if strings.HasPrefix(normalized, d.prefix) {
			return keyRejected, d.text
		}
	}
	best := -1
	for i, k := range ignoredKeys {
		if hasKeyPrefix(normalized, k.prefix) && (best < 0 || len(k.prefix) > len(ignoredKeys[best].prefix)) {
			best = i
		}
	}
	if best >= 0 {
		return keyIgnored, ignoredKeys[best].text
	}
	if root, _, _ := strings.Cut(normalized, "."); root == "spring" || root == "logging" || root == "server" ||
		root == "management" {
		return keyIgnored, "ignored: not supported"
	}
	return keyUnknown, ""
}

func hasKeyPrefix(name, prefix string) bool {
	return name == prefix || strings.HasPrefix(name, prefix+".")
}

// closestName returns the most similar setting name, or "" if all differ in more than a third of the characters.
func closestName(normalized string) string {
	var names []string
	for _, s := range settings {
		names = append(append(names, "tutti."+s.name), s.aliases...)
	}
	for _, p := range partialAliases {
		names = append(names, p.names...)
	}
	sort.Strings(names)
	best, least := "", len(normalized)/3+1
	for _, name := range names {
		if d := editDistance(normalized, normalize(name)); d < least {
			best, least = name, d
		}
	}
	return best
}

// editDistance returns the Levenshtein distance between a and b, or 200 if a is longer than that.
func editDistance(a, b string) int {
	const longest = 200
	if len(a) > longest {
		return longest
	}
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			cost := diagonal
			if a[i] != b[j] {
				cost++
			}
			diagonal = row[j+1]
			row[j+1] = min(cost, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
