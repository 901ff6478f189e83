package config

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"time"

	"github.com/tutti-io/tutti/internal/quota"
)

// InMemory is the value of Config.Data that disables persistence.
const InMemory = "memory"

// Off is the value that disables a listener, schedule or other feature.
const Off = "off"

// Values of Config.Auth, in addition to Off.
const (
	On   = "on"
	Auto = "auto"
)

// DefaultFile is read from the working directory, if it exists and no other file is specified.
const DefaultFile = "tutti.yaml"

// Config holds all server settings. The zero value is invalid; use Default or Load.
type Config struct {
	Data           string         // data directory, or InMemory
	Listen         string         // host:port of the API
	Management     string         // host:port of health and metrics, or Off
	GRPC           string         // host:port of the gRPC API, or Off; the host Auto means the host of Listen
	MCP            bool           // serve the MCP endpoint
	AllowedHosts   []string       // additional accepted Host headers; "*" accepts any
	TrustedProxies []netip.Prefix // proxies whose X-Forwarded-For and X-Forwarded-Prefix headers are trusted
	ContextPath    string         // "" or a path prefix such as "/tutti"
	CORSOrigins    []string
	Partitions     int // 1 to 1024, or 0 if it is not set

	Database      string // URL, which may contain a password; empty for a single node
	Migrate       bool
	PeerListen    string // empty to derive it from Listen
	PeerAdvertise string // empty to derive it from PeerListen
	Lease         time.Duration
	SnapshotBytes int

	Auth                  string // On, Off, or Auto: on if a listener or RemoteAccessFlag implies remote callers
	DisableAuthorizations bool   // authenticated callers have all permissions
	MultiTenancy          bool   // enforce tenant isolation
	Admin                 string // username:password of the first administrator; "" for none
	MinPasswordLength     int    // in characters, or 0 if it is not set

	AuthMethod      string // basic, oidc
	OIDC            OIDC
	TLS             TLS
	InitialIdentity []IdentityEntry // identity entries to create at startup

	LogLevel  string // debug, info, warn, error
	LogFormat string // text, json, stackdriver

	Reindex             bool // rebuild the read model from the engine state
	BackupBeforeUpgrade bool // copy the data directory before migrating its format

	BackupDir       string        // empty disables stored backups
	BackupSchedule  string        // a duration, a cron expression, or Off
	BackupRetention time.Duration // age at which backups other than the newest are deleted; 0 keeps them

	ProcessRetention map[string]time.Duration // overrides HistoryRetention by process id

	HistoryRetention  time.Duration // age at which history is deleted; 0 keeps it
	MaxBodySize       int64         // bytes per JSON request body
	MaxDeploymentSize int64         // total bytes per deployment
	MaxDocumentsSize  int64         // total bytes per document upload
	RequestTimeout    time.Duration // default timeout of long-polling requests
	ExpressionTimeout time.Duration // time limit for one FEEL evaluation
	ShutdownGrace     time.Duration // time allowed for in-flight requests at shutdown

	IDPattern string // for the ids of new users, groups, roles, tenants and mapping rules

	UniqueBusinessIDs    bool // reject duplicate business IDs among a process's active instances
	GatewayDocumentOrder bool // exclusive gateways take the first true flow instead of the last
	AnalyticsByAssignee  bool // the Analytics page shows task times per assignee

	Connectors Connectors
	Secrets    Secrets
	Exporters  map[string]Exporter // by normalized name

	Quotas         quota.Config
	quotaOverrides []quotaOverride // Load adds them to Quotas

	DocumentStore  string                   // name of the default store
	DocumentStores map[string]DocumentStore // additional stores by name

	GlobalListeners []GlobalListener // task listeners for the user tasks of all processes

	TestEndpoints bool // clock changes and purge on the management address, even with a data directory
	Pprof         bool // profiles at /debug/pprof on the management address
}

// Default returns the default configuration.
func Default() Config {
	var c Config
	for _, s := range settings {
		if err := s.set(&c, s.defaultValue); err != nil {
			panic(fmt.Sprintf("the default of %s: %v", s.name, err))
		}
	}
	return c
}

// Sources holds the inputs of Load.
type Sources struct {
	File    string            // path of a YAML file; "" reads DefaultFile if there is one
	Environ []string          // as os.Environ returns it
	Flags   map[string]string // explicitly set flags by name
}

// Warning describes an ignored configuration key.
type Warning struct {
	Source string // "environment" or file:line
	Key    string
	Text   string
}

func (w Warning) String() string { return fmt.Sprintf("%s: %s: %s", w.Source, w.Key, w.Text) }

// Load merges and validates the configuration. Errors include the location of the invalid value.
func Load(from Sources) (Config, []Warning, error) {
	c := Default()
	env := parseEnviron(from.Environ)
	file, err := readConfigFileKeys(from, env)
	if err != nil {
		return Config{}, nil, err
	}
	var warnings []Warning
	for _, keys := range [][]key{file, withoutPlaceholderVars(envKeys(env), file)} {
		more, err := apply(&c, keys)
		if err != nil {
			return Config{}, nil, err
		}
		warnings = append(warnings, more...)
	}
	for _, s := range settings {
		value, given := from.Flags[s.flag]
		if !given || s.flag == "" {
			continue
		}
		if err := s.set(&c, value); err != nil {
			return Config{}, nil, fmt.Errorf("--%s: %w", s.flag, err)
		}
	}
	err = errors.Join(c.validateSecurity(), c.validateCluster(), c.completeStores(env), c.validateExporters(),
		c.validateSecretRules(), c.completeQuotas())
	if err != nil {
		return Config{}, nil, err
	}
	c.GlobalListeners = validListeners(c.GlobalListeners)
	return c, dedupeWarnings(warnings), nil
}

func readConfigFileKeys(from Sources, env map[string]string) ([]key, error) {
	path := from.File
	if path == "" {
		path = env["TUTTI_CONFIG"]
	}
	if path == "" {
		if _, err := os.Stat(DefaultFile); err != nil {
			return nil, nil
		}
		path = DefaultFile
	}
	text, err := readBounded(path)
	if err != nil {
		return nil, fmt.Errorf("reading the configuration file: %w", err)
	}
	return parseYAML(path, text, env)
}

// key is a setting's name and value as found in the file or the environment.
type key struct {
	source     string
	name       string
	normalized string
	value      string
	references []string // environment variables that the value references as ${NAME}
}

// apply applies keys to c in order, with tutti.* keys last so that they override their Camunda 8 aliases.
func apply(c *Config, keys []key) ([]Warning, error) {
	var warnings []Warning
	for _, isTutti := range []bool{false, true} {
		for _, k := range keys {
			if isTuttiKey(k.normalized) != isTutti {
				continue
			}
			warning, err := applyKey(c, k)
			if err != nil {
				return nil, err
			}
			if warning != "" {
				warnings = append(warnings, Warning{Source: k.source, Key: k.name, Text: warning})
			}
		}
	}
	return warnings, nil
}

func applyKey(c *Config, k key) (warning string, err error) {
	if set := lookupSetter(k.normalized); set != nil {
		if err := set(c, k.value); err != nil {
			return "", fmt.Errorf("%s: %s: %w", k.source, k.name, err)
		}
		return "", nil
	}
	if handled, err := c.applyIdentityKey(k.normalized, k.value); handled {
		if err != nil {
			return "", fmt.Errorf("%s: %s: %w", k.source, k.name, err)
		}
		return "", nil
	}
	for _, applyGroup := range []func(key) (bool, error){c.applyExporterKey, c.applySecretRuleKey, c.applyQuotaKey} {
		if handled, err := applyGroup(k); err != nil {
			return "", fmt.Errorf("%s: %s: %w", k.source, k.name, err)
		} else if handled {
			return "", nil
		}
	}
	if warning, ok := c.applyListenerKey(k); ok {
		return warning, nil
	}
	if handled, warning, err := c.applyDocumentStoreKey(k); handled {
		if err != nil {
			return "", fmt.Errorf("%s: %s: %w", k.source, k.name, err)
		}
		return warning, nil
	}
	class, text := classifyKey(k.normalized, k.value)
	switch class {
	case keySilent:
		return "", nil
	case keyRejected:
		return "", fmt.Errorf("%s: %s: %s", k.source, k.name, text)
	case keyIgnored:
		return text, nil
	}
	if near := closestName(k.normalized); near != "" {
		return fmt.Sprintf("unknown key; did you mean %s?", near), nil
	}
	return "unknown key", nil
}

func dedupeWarnings(warnings []Warning) []Warning {
	seen := map[string]bool{}
	var kept []Warning
	for _, w := range warnings {
		name := normalize(w.Key)
		if !seen[name] {
			seen[name] = true
			kept = append(kept, w)
		}
	}
	return kept
}
