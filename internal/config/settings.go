package config

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/gateway/basepath"
)

// setting defines one configuration option.
type setting struct {
	name         string // dotted name without the "tutti." prefix
	flag         string // empty if there is no flag
	aliases      []string
	defaultValue string
	usage        string
	set          func(c *Config, value string) error
}

// partialAlias is a Camunda 8 key that sets part of a setting, such as the port of an address, or needs conversion.
type partialAlias struct {
	names []string
	set   func(c *Config, value string) error
}

// settings lists all settings in display order.
var settings = slices.Concat(serverSettings, documentSettings, clusterSettings, securitySettings, runtimeSettings,
	connectorSettings, secretSettings, quotaSettings, exportSettings)

// serverSettings covers the data directory and its partitions, listen addresses and backups.
var serverSettings = []setting{
	{
		name: "data", flag: "data", defaultValue: "data",
		aliases: []string{"camunda.data.primary-storage.directory", "zeebe.broker.data.directory"},
		usage:   `data directory; "memory" disables persistence`,
		set:     stringSetter(func(c *Config) *string { return &c.Data }),
	},
	{
		name: "listen", flag: "listen", defaultValue: "localhost:8080",
		usage: "listen address of the REST API and console",
		set:   addressSetter(func(c *Config) *string { return &c.Listen }, false),
	},
	{
		name: "management", flag: "management", defaultValue: "localhost:9600",
		usage: `listen address for health checks and metrics, or "off"`,
		set:   addressSetter(func(c *Config) *string { return &c.Management }, true),
	},
	{
		name: "grpc", flag: "grpc", defaultValue: "auto:26500",
		usage: `listen address of the gRPC API, or "off"; the host "auto" means the REST API's host`,
		set:   addressSetter(func(c *Config) *string { return &c.GRPC }, true),
	},
	{
		name: "mcp", flag: "mcp", defaultValue: "true",
		aliases: []string{"camunda.mcp.enabled"},
		usage:   "enable the MCP servers at /mcp/cluster and /mcp/processes",
		set:     boolSetter(func(c *Config) *bool { return &c.MCP }),
	},
	{
		name: "allowed-hosts", flag: "allowed-hosts",
		usage: `comma-separated public host names of this server; "*" allows any`,
		set:   hostListSetter(func(c *Config) *[]string { return &c.AllowedHosts }),
	},
	{
		name: "trusted-proxies", flag: "trusted-proxies",
		usage: "comma-separated addresses and networks of proxies whose X-Forwarded-For and -Prefix headers are trusted",
		set:   networkListSetter(func(c *Config) *[]netip.Prefix { return &c.TrustedProxies }),
	},
	{
		name: "context-path", flag: "context-path", aliases: []string{"server.servlet.context-path"},
		usage: "path prefix of the console and the REST API, such as /tutti",
		set: func(c *Config, value string) (err error) {
			c.ContextPath, err = basepath.Parse(value)
			return err
		},
	},
	{
		name: "cors-origins", flag: "cors-origins",
		usage: "comma-separated origins whose web pages may call the API, such as https://app.example.com",
		set: func(c *Config, value string) error {
			c.CORSOrigins = slices.Collect(strings.FieldsSeq(strings.ReplaceAll(value, ",", " ")))
			return nil
		},
	},
	{
		name: "partitions", flag: "partitions",
		aliases: []string{"camunda.cluster.partition-count", "zeebe.broker.cluster.partitions-count"},
		usage:   "number of partitions of a new cluster, 1 to 1024; default: 1, or 13 with --database",
		set: func(c *Config, value string) error {
			if c.Partitions = 0; value == "" {
				return nil
			}
			return intSetter(func(c *Config) *int { return &c.Partitions }, 1, 1024)(c, value)
		},
	},
	{
		name: "reindex", flag: "reindex", defaultValue: "false",
		usage: "rebuild the read model from the active state; use once when startup reports a mismatch",
		set:   boolSetter(func(c *Config) *bool { return &c.Reindex }),
	},
	{
		name: "backup.before-upgrade", flag: "backup-before-upgrade", defaultValue: "true",
		usage: "copy the data to the before-upgrade subdirectory before migrating its format",
		set:   boolSetter(func(c *Config) *bool { return &c.BackupBeforeUpgrade }),
	},
	{
		name: "backup.dir", flag: "backup-dir",
		aliases: []string{"camunda.data.primary-storage.backup.filesystem.base-path",
			"camunda.data.backup.filesystem.base-path", "zeebe.broker.data.backup.filesystem.base-path"},
		usage: "directory on another disk, or s3://, gs:// or azblob:// URL, for scheduled and on-demand backups",
		set:   optionalStringSetter(func(c *Config) *string { return &c.BackupDir }),
	},
	{
		name: "backup.schedule", flag: "backup-schedule", defaultValue: Off,
		aliases: []string{"camunda.data.primary-storage.backup.schedule"},
		usage:   `backup interval, such as 6h, or a cron expression in UTC, such as "0 0 3 * * *"`,
		set:     stringSetter(func(c *Config) *string { return &c.BackupSchedule }),
	},
	{
		name: "backup.retention", flag: "backup-retention", defaultValue: Off,
		aliases: []string{"camunda.data.primary-storage.backup.retention.window"},
		usage:   `age at which backups are deleted, such as 7d, or "off"; the newest is always kept`,
		set:     durationSetter(func(c *Config) *Duration { return (*Duration)(&c.BackupRetention) }, true),
	},
}

// runtimeSettings covers logging, retention, engine behavior, size limits and timeouts.
var runtimeSettings = []setting{
	{
		name: "log.level", flag: "log-level", defaultValue: "info",
		aliases: []string{"camunda.log.level", "zeebe.log.level", "logging.level.root", "logging.level.io.camunda"},
		usage:   "minimum log level: debug, info, warn or error",
		set:     logLevelSetter(func(c *Config) *string { return &c.LogLevel }),
	},
	{
		name: "log.format", flag: "log-format", defaultValue: "text",
		usage: "log format: text or json on standard error, or stackdriver on standard output",
		set:   enumSetter(func(c *Config) *string { return &c.LogFormat }, "text", "json", "stackdriver"),
	},
	{
		name: "history.retention", flag: "history-retention", defaultValue: Off,
		aliases: []string{
			"camunda.data.secondary-storage.retention.minimum-age", "camunda.database.retention.minimum-age",
			"camunda.data.secondary-storage.rdbms.history.default-history-ttl",
			"zeebe.broker.exporters.camundaexporter.args.history.retention.minimum-age",
		},
		usage: `age at which finished instances and other history are removed, such as 30d; "off" keeps them`,
		set:   durationSetter(func(c *Config) *Duration { return (*Duration)(&c.HistoryRetention) }, true),
	},
	{
		name: "history.process-retention", flag: "process-retention",
		usage: "retention of single processes, such as heartbeat=1h,contract=off",
		set:   setProcessRetention,
	},
	{
		name: "unique-business-ids", flag: "unique-business-ids", defaultValue: "false",
		aliases: []string{"camunda.process-instance-creation.business-id-uniqueness-enabled",
			"zeebe.broker.experimental.engine.process-instance-creation.business-id-uniqueness-enabled"},
		usage: "reject a new instance if an active instance of the process has the same business ID",
		set:   boolSetter(func(c *Config) *bool { return &c.UniqueBusinessIDs }),
	},
	{
		name: "gateway-document-order", flag: "gateway-document-order", defaultValue: "false",
		usage: "if several conditions of an exclusive gateway are true, take the first flow in the file, not the last",
		set:   boolSetter(func(c *Config) *bool { return &c.GatewayDocumentOrder }),
	},
	{
		name: "analytics.by-assignee", flag: "analytics-by-assignee", defaultValue: "false",
		usage: "show user task times per assignee on the Analytics page",
		set:   boolSetter(func(c *Config) *bool { return &c.AnalyticsByAssignee }),
	},
	{
		name: "max-body-size", flag: "max-body-size", defaultValue: "4MB",
		aliases: []string{"camunda.cluster.network.max-message-size", "zeebe.broker.network.max-message-size"},
		usage:   "maximum size of a JSON request body",
		set:     sizeSetter(func(c *Config) *int64 { return &c.MaxBodySize }),
	},
	{
		name: "max-deployment-size", flag: "max-deployment-size", defaultValue: "16MB",
		aliases: []string{"spring.servlet.multipart.max-request-size"},
		usage:   "maximum total size of a deployment",
		set:     sizeSetter(func(c *Config) *int64 { return &c.MaxDeploymentSize }),
	},
	{
		name: "max-documents-size", flag: "max-documents-size", defaultValue: "1GB",
		usage: "maximum total size of a document upload",
		set:   sizeSetter(func(c *Config) *int64 { return &c.MaxDocumentsSize }),
	},
	{
		name: "request.timeout", flag: "request-timeout", defaultValue: "10s",
		aliases: []string{"camunda.api.rest.request-timeout", "zeebe.gateway.cluster.request-timeout",
			"zeebe.broker.gateway.cluster.request-timeout"},
		usage: "default timeout of long-polling requests",
		set:   durationSetter(func(c *Config) *Duration { return (*Duration)(&c.RequestTimeout) }, false),
	},
	{
		name: "expression.timeout", flag: "expression-timeout", defaultValue: "5s",
		aliases: []string{"camunda.expression.timeout", "zeebe.broker.experimental.engine.expression.timeout"},
		usage:   "time limit for evaluating a FEEL expression",
		set:     durationSetter(func(c *Config) *Duration { return (*Duration)(&c.ExpressionTimeout) }, false),
	},
	{
		name: "shutdown.grace", flag: "shutdown-grace", defaultValue: "10s",
		aliases: []string{"spring.lifecycle.timeout-per-shutdown-phase"},
		usage:   "time allowed for in-flight requests at shutdown",
		set:     durationSetter(func(c *Config) *Duration { return (*Duration)(&c.ShutdownGrace) }, false),
	},
	{
		name: "test-endpoints", flag: "test-endpoints", defaultValue: "false",
		aliases: []string{"zeebe.clock.controlled", "camunda.system.clock-controlled"},
		usage:   "let the management address change the clock and delete all data; always on with data in memory",
		set:     boolSetter(func(c *Config) *bool { return &c.TestEndpoints }),
	},
	{
		name: "pprof", flag: "pprof", defaultValue: "false",
		usage: "serve profiles at /debug/pprof on the management address",
		set:   boolSetter(func(c *Config) *bool { return &c.Pprof }),
	},
}

var partialAliases = []partialAlias{
	{[]string{"server.port"}, portSetter(func(c *Config) *string { return &c.Listen })},
	{[]string{"server.address"}, hostSetter(func(c *Config) *string { return &c.Listen })},
	{[]string{"management.server.port"}, portSetter(func(c *Config) *string { return &c.Management })},
	{[]string{"management.server.address"}, hostSetter(func(c *Config) *string { return &c.Management })},
	{
		[]string{"camunda.api.grpc.port", "zeebe.broker.gateway.network.port", "zeebe.gateway.network.port"},
		portSetter(func(c *Config) *string { return &c.GRPC }),
	},
	{
		[]string{"camunda.api.grpc.address", "zeebe.broker.gateway.network.host", "zeebe.gateway.network.host"},
		hostSetter(func(c *Config) *string { return &c.GRPC }),
	},
	{[]string{"camunda.security.authentication.unprotected-api"}, setUnprotectedAPI},
	{[]string{"camunda.security.authorizations.enabled"}, setAuthorizations},
	{[]string{"server.ssl.enabled"}, negatedBoolSetter(func(c *Config) *bool { return &c.TLS.Off })},
	{[]string{"zeebe.log.appender", "camunda.log.appender"}, setLogAppender},
}

// settersByName maps normalized names and aliases to their setters.
var settersByName = func() map[string]func(*Config, string) error {
	names := map[string]func(*Config, string) error{}
	for _, s := range settings {
		names[normalize("tutti."+s.name)] = s.set
		names[normalizeEnv(envName("tutti."+s.name))] = s.set
		for _, alias := range s.aliases {
			names[normalize(alias)] = s.set
		}
	}
	for _, p := range partialAliases {
		for _, name := range p.names {
			names[normalize(name)] = p.set
		}
	}
	return names
}()

func lookupSetter(normalized string) func(*Config, string) error { return settersByName[normalized] }

// setLogAppender maps Camunda 8's log appender to a log format.
func setLogAppender(c *Config, value string) error {
	c.LogFormat = "text"
	if normalize(value) == "stackdriver" {
		c.LogFormat = "stackdriver"
	}
	return nil
}

// Setting describes a setting for flags, help and documentation.
type Setting struct {
	Name     string // tutti.log.level
	Flag     string // log-level; empty if there is no flag
	Env      string // TUTTI_LOG_LEVEL
	Aliases  []string
	Default  string
	Usage    string
	IsSwitch bool // a boolean flag
}

// partialAliasPrefixes maps a setting's name to the prefix of its partial aliases.
var partialAliasPrefixes = map[string]string{
	"listen":     "server.",
	"management": "management.",
	"grpc":       "camunda.api.grpc.",
}

// Settings returns all settings in display order.
func Settings() []Setting {
	list := make([]Setting, 0, len(settings))
	for _, s := range settings {
		aliases := s.aliases
		for _, p := range partialAliases {
			if prefix := partialAliasPrefixes[s.name]; prefix != "" && strings.HasPrefix(p.names[0], prefix) {
				aliases = append(aliases[:len(aliases):len(aliases)], p.names...)
			}
		}
		_, err := strconv.ParseBool(s.defaultValue)
		list = append(list, Setting{
			Name: "tutti." + s.name, Flag: s.flag, Env: envName("tutti." + s.name), Aliases: aliases,
			Default: s.defaultValue, Usage: s.usage, IsSwitch: err == nil && s.defaultValue != "1",
		})
	}
	return list
}
