package config

import (
	"net/netip"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
)

func load(t *testing.T, yaml string, env []string, flags map[string]string) (Config, []Warning, error) {
	t.Helper()
	from := Sources{Environ: env, Flags: flags}
	if yaml != "" {
		from.File = filepath.Join(t.TempDir(), "application.yaml")
		if err := os.WriteFile(from.File, []byte(yaml), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return Load(from)
}

func TestDefaults(t *testing.T) {
	got, warnings, err := load(t, "", nil, nil)
	if err != nil || len(warnings) > 0 {
		t.Fatal(warnings, err)
	}
	want := Config{
		Data:                "data",
		Listen:              "localhost:8080",
		Management:          "localhost:9600",
		GRPC:                "auto:26500",
		MCP:                 true,
		Migrate:             true,
		Lease:               3 * time.Second,
		Auth:                Auto,
		AuthMethod:          "basic",
		OIDC:                OIDC{ClockSkew: Duration(time.Minute)},
		TLS:                 TLS{ClientAuth: None},
		BackupBeforeUpgrade: true,
		BackupSchedule:      Off,
		LogLevel:            "info",
		LogFormat:           "text",
		MaxBodySize:         4 << 20,
		MaxDeploymentSize:   16 << 20,
		MaxDocumentsSize:    1 << 30,
		RequestTimeout:      10 * time.Second,
		ExpressionTimeout:   5 * time.Second,
		ShutdownGrace:       10 * time.Second,
		Connectors:          Connectors{SecretPrefix: "SECRET_"},
		DocumentStore:       "local",
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestLaterSourcesOverrideEarlierOnes(t *testing.T) {
	yaml := "tutti:\n  partitions: 2\n  data: from-file\n  log: {level: debug, format: json}\n"
	env := []string{"TUTTI_PARTITIONS=3", "TUTTI_DATA=from-env"}
	got, _, err := load(t, yaml, env, map[string]string{"partitions": "4"})
	if err != nil {
		t.Fatal(err)
	}
	if got.Partitions != 4 || got.Data != "from-env" || got.LogLevel != "debug" || got.LogFormat != "json" {
		t.Errorf("got %+v", got)
	}
}

func TestAliasesAndRelaxedNames(t *testing.T) {
	cases := []struct {
		name string
		yaml string
		env  []string
		want func(*Config)
	}{
		{"server port", "", []string{"SERVER_PORT=9090"}, func(c *Config) { c.Listen = "localhost:9090" }},
		{"a protected API", "", []string{"CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI=false",
			"CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED=false"},
			func(c *Config) { c.Auth, c.DisableAuthorizations = On, true }},
		{"authorizations", "camunda.security.authorizations.enabled: true", nil, func(c *Config) { c.Auth = On }},
		{"an identity provider", "camunda.security.authentication: {method: oidc, oidc: {issuer-uri: " +
			"'https://login.example.com', audiences: [a, b], clock-skew: PT2M}}",
			[]string{"CAMUNDA_SECURITY_AUTHENTICATION_OIDC_CLIENTID=tutti",
				"CAMUNDA_SECURITY_AUTHENTICATION_OIDC_PREFERUSERNAMECLAIM=true"}, func(c *Config) {
				c.Auth, c.AuthMethod = On, "oidc"
				c.OIDC = OIDC{
					Issuer:     "https://login.example.com",
					Audiences:  []string{"a", "b"},
					ClockSkew:  Duration(2 * time.Minute),
					ClientID:   "tutti",
					PreferUser: true,
				}
			}},
		{"certificates",
			"server.ssl: {certificate: a.pem, certificate-private-key: a.key, trust-certificate: b.pem, client-auth: need}", nil,
			func(c *Config) {
				c.TLS = TLS{Certificate: "a.pem", Key: "a.key", ClientCA: "b.pem", ClientAuth: Need}
			}},
		{"no certificates", "server.ssl: {enabled: false, certificate: a.pem}", nil, func(*Config) {}},
		{"users", "camunda.security.initialization.users: [{username: demo}]",
			[]string{"CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD=x",
				"CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_1=demo"}, func(c *Config) {
				c.InitialIdentity = []IdentityEntry{
					{"users", "0", map[string][]string{"username": {"demo"}, "password": {"x"}}},
					{"defaultroles", "admin", map[string][]string{"users": {"", "demo"}}},
				}
			}},
		{"proxies", "tutti.trusted-proxies: [\"::ffff:10.0.0.2\", 192.168.7.1/16]", nil, func(c *Config) {
			c.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("10.0.0.2/32"), netip.MustParsePrefix("192.168.0.0/16")}
		}},
		{"tenants", "", []string{"CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED=true"}, func(c *Config) {
			c.Auth, c.MultiTenancy = On, true
		}},
		{"unprotected API overrides authorizations",
			"camunda.security: {authorizations.enabled: true, authentication.unprotected-api: true}", nil,
			func(c *Config) { c.Auth = Off }},
		{"server address and port", "server:\n  port: 9090\n  address: 0.0.0.0\n", nil, func(c *Config) {
			c.Listen = "0.0.0.0:9090"
		}},
		{"management port", "", []string{"MANAGEMENT_SERVER_PORT=9700"}, func(c *Config) { c.Management = "localhost:9700" }},
		{"old partition count", "", []string{"ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT=3"}, func(c *Config) { c.Partitions = 3 }},
		{"new partition count", "", []string{"CAMUNDA_CLUSTER_PARTITIONCOUNT=3"}, func(c *Config) { c.Partitions = 3 }},
		{"kebab tree", "camunda:\n  cluster:\n    partition-count: 3\n", nil, func(c *Config) { c.Partitions = 3 }},
		{"camel tree", "camunda:\n  cluster:\n    partitionCount: 3\n", nil, func(c *Config) { c.Partitions = 3 }},
		{"dotted name", "camunda.cluster.partition-count: 3\n", nil, func(c *Config) { c.Partitions = 3 }},
		{"own name wins within a source", "", []string{"TUTTI_PARTITIONS=5", "ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT=3"},
			func(c *Config) { c.Partitions = 5 }},
		{"iso duration", "", []string{"CAMUNDA_EXPRESSION_TIMEOUT=PT2.5S"}, func(c *Config) {
			c.ExpressionTimeout = 2500 * time.Millisecond
		}},
		{"old expression timeout", "", []string{"ZEEBE_BROKER_EXPERIMENTAL_ENGINE_EXPRESSION_TIMEOUT=1s"}, func(c *Config) {
			c.ExpressionTimeout = time.Second
		}},
		{"retention", "", []string{"CAMUNDA_DATABASE_RETENTION_MINIMUMAGE=30d"}, func(c *Config) {
			c.HistoryRetention = 720 * time.Hour
		}},
		{"log level", "", []string{"ZEEBE_LOG_LEVEL=WARN"}, func(c *Config) { c.LogLevel = "warn" }},
		{"id pattern", "", []string{"CAMUNDA_SECURITY_IDVALIDATIONPATTERN=.+"}, func(c *Config) { c.IDPattern = ".+" }},
		{"log appender", "", []string{"ZEEBE_LOG_APPENDER=Stackdriver"}, func(c *Config) { c.LogFormat = "stackdriver" }},
		{"controlled clock", "", []string{"ZEEBE_CLOCK_CONTROLLED=true"}, func(c *Config) { c.TestEndpoints = true }},
		{"message size", "", []string{"ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE=8MB"}, func(c *Config) {
			c.MaxBodySize = 8 << 20
		}},
		{"empty variable", "", []string{"TUTTI_DATA="}, func(*Config) {}},
		{"placeholder", "tutti: {data: \"${HOME}/x/${NOT_SET:y}\"}\n", []string{"HOME=/h"},
			func(c *Config) { c.Data = "/h/x/y" }},
		{"port of the gRPC API", "", []string{"CAMUNDA_API_GRPC_PORT=26600"}, func(c *Config) { c.GRPC = "auto:26600" }},
		{"management off", "tutti: {management: off}\n", nil, func(c *Config) { c.Management = Off }},
		{"global listeners", "camunda.cluster.global-listeners:\n  user-task:\n  - {id: a, type: note, event-types: " +
			"[creating, all], retries: 5}\n  - {id: b, type: ask, event-types: [Assigning], priority: 1, " +
			"after-non-global: true}\n",
			[]string{"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_1_TYPE=write"}, func(c *Config) {
				c.GlobalListeners = []GlobalListener{
					{ID: "a", Type: "note", Events: []string{"creating", "all"}, Retries: 5, Priority: 50},
					{ID: "b", Type: "write", Events: []string{"assigning"}, Retries: 3, Priority: 1, After: true},
				}
			}},
		{"a global listener in variables", "", []string{"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_ID=a",
			"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_TYPE=t",
			"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_EVENTTYPES_0=creating",
			"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_EVENTTYPES_1=updating"}, func(c *Config) {
			c.GlobalListeners = []GlobalListener{
				{ID: "a", Type: "t", Events: []string{"creating", "updating"}, Retries: 3, Priority: 50},
			}
		}},
		{"a list", "tutti:\n  allowed-hosts:\n  - a.example.com\n  - b.example.com\n", nil, func(c *Config) {
			c.AllowedHosts = []string{"a.example.com", "b.example.com"}
		}},
		{"a list in a variable", "tutti: {allowed-hosts: ['*']}",
			[]string{"TUTTI_ALLOWED_HOSTS=a.example.com, b.example.com"}, func(c *Config) {
				c.AllowedHosts = []string{"a.example.com", "b.example.com"}
			}},
		{"documents override", "tutti: {partitions: 2}\n---\ntutti: {partitions: 3}\n", nil,
			func(c *Config) { c.Partitions = 3 }},
		{"profiles are left out",
			"tutti: {partitions: 2}\n---\nspring.config.activate.on-profile: x\ntutti: {partitions: 3}\n", nil,
			func(c *Config) { c.Partitions = 2 }},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			got, warnings, err := load(t, tc.yaml, tc.env, nil)
			if err != nil || len(warnings) > 0 {
				t.Fatal(warnings, err)
			}
			want := Default()
			tc.want(&want)
			if !reflect.DeepEqual(got, want) {
				t.Errorf("got  %+v\nwant %+v", got, want)
			}
		})
	}
}

func TestKeysWithoutEffectAreReportedOnce(t *testing.T) {
	cases := []struct {
		name string
		yaml string
		env  []string
		want []string // a part of each warning
	}{
		{"a typo", "", []string{"TUTTI_PARTITION=2"}, []string{"did you mean tutti.partitions"}},
		{"a typo in a tree", "tutti:\n  logs:\n    level: debug\n", nil, []string{"application.yaml:3: tutti.logs.level",
			"tutti.log.level"}},
		{"nothing near", "", []string{"TUTTI_QQQQQQQQQQQQQ=2"}, []string{"unknown key"}},
		{"known elsewhere", "", []string{"ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_CLASSNAME=x"}, []string{"needs no exporter"}},
		{"twice the same", "tutti.foo: 1\n---\ntutti.foo: 2\n", nil, []string{"tutti.foo"}},
		{"client variables", "", []string{"CAMUNDA_REST_ADDRESS=x", "CAMUNDA_CLIENT_ID=x", "CAMUNDA_OAUTH_URL=x",
			"SERVER_SOFTWARE=x", "TUTTI_CONFIG=", "TUTTI_PROFILE=x", "TUTTI_PROFILES=x", "TUTTI_COVERAGE=x"}, nil},
		{"referenced variable", "camunda.security.authentication.oidc.client-secret: ${TUTTI_CLIENT_SECRET}",
			[]string{"TUTTI_CLIENT_SECRET=x"}, nil},
		{"unreferenced variable", "tutti.data: ${TUTTI_PLACE:data}", []string{"TUTTI_CLIENT_SECRET=x"},
			[]string{"TUTTI_CLIENT_SECRET"}},
		{"security that changes nothing", "", []string{"CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI=true",
			"CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED=false"}, nil},
		{"security that is not built", "", []string{"CAMUNDA_SECURITY_HTTPHEADERS_HSTS_ENABLED=true"},
			[]string{"not supported"}},
		{"a global listener with a typo", "", []string{"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_RETRIES=many"},
			[]string{"ignored: expected a whole number"}},
		{"a global listener without a number", "", []string{"CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_ID=a"},
			[]string{"indexed from 0"}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			_, warnings, err := load(t, tc.yaml, tc.env, nil)
			if err != nil {
				t.Fatal(err)
			}
			var all []string
			for _, w := range warnings {
				all = append(all, w.String())
			}
			if len(tc.want) == 0 && len(all) > 0 || len(tc.want) > 0 && len(all) != 1 {
				t.Fatalf("got %q", all)
			}
			for _, part := range tc.want {
				if !strings.Contains(all[0], part) {
					t.Errorf("%q does not contain %q", all[0], part)
				}
			}
		})
	}
}

func TestInvalidValuesAreRejected(t *testing.T) {
	cases := []struct {
		name  string
		yaml  string
		env   []string
		flags map[string]string
		want  []string
	}{
		{"not a number", "", []string{"TUTTI_PARTITIONS=many"}, nil, []string{"TUTTI_PARTITIONS", "1 to 1024", `"many"`}},
		{"too many", "", nil, map[string]string{"partitions": "2000"}, []string{"--partitions", "1 to 1024"}},
		{"no address", "", nil, map[string]string{"listen": "8080"}, []string{"--listen", "127.0.0.1:8080", `"8080"`}},
		{"no name", "", []string{"TUTTI_ALLOWED_HOSTS=https://a.example.com"}, nil,
			[]string{"TUTTI_ALLOWED_HOSTS", "tutti.example.com", `"https://a.example.com"`}},
		{"no port", "", nil, map[string]string{"listen": "localhost:http"}, []string{"0 to 65535"}},
		{"no level", "tutti:\n  log:\n    level: loud\n", nil, nil, []string{"application.yaml:3", "tutti.log.level",
			`"loud"`}},
		{"no duration", "", []string{"TUTTI_REQUEST_TIMEOUT=soon"}, nil, []string{"PT5S", `"soon"`}},
		{"no size", "", []string{"TUTTI_MAX_BODY_SIZE=big"}, nil, []string{"4MB", `"big"`}},
		{"protection", "", []string{"ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_MODE=identity"}, nil, []string{"not supported"}},
		{"a provider without a name", "", []string{"CAMUNDA_SECURITY_AUTHENTICATION_METHOD=oidc"}, nil,
			[]string{"issuer-uri"}},
		{"several providers", "camunda.security.authentication.providers.oidc.a.client-id: x", nil, nil,
			[]string{"application.yaml:1", "multiple identity providers"}},
		{"a Java key store", "", []string{"SERVER_SSL_KEYSTORE=a.jks"}, nil, []string{"PEM"}},
		{"half of a certificate", "server.ssl.certificate: a.pem", nil, nil, []string{"both a certificate and its key"}},
		{"clients without an authority", "server.ssl: {certificate: a, certificate-private-key: b, client-auth: need}", nil,
			nil, []string{"trust-certificate"}},
		{"multi-tenancy without auth",
			"camunda.security: {multi-tenancy.checks-enabled: true, authentication.unprotected-api: true}", nil, nil,
			[]string{"requires authentication"}},
		{"a user's unknown field", "camunda.security.initialization.users: [{login: a}]", nil, nil,
			[]string{"username", `"login"`}},
		{"a user without a number", "camunda.security.initialization.users.ada.password: a", nil, nil, []string{"number"}},
		{"a secret", "", []string{"TUTTI_ADMIN=hunter2"}, nil, []string{"expected username:password"}},
		{"not yaml", "a: [", nil, nil, []string{"is not YAML"}},
		{"only a word", "hello", nil, nil, []string{"expected names and values"}},
		{"missing variable", "tutti: {data: '${NOT_THERE}'}", nil, nil, []string{"NOT_THERE"}},
		{"an alias that holds itself", "a: &a\n  b: *a\n", nil, nil, []string{"levels"}},
		{"aliases of aliases", "a: &a []\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c " +
			"[*b,*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c,*c]\n" +
			"e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d,*d]\n", nil, nil, []string{"at most 10000"}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			_, _, err := load(t, tc.yaml, tc.env, tc.flags)
			if err == nil {
				t.Fatal("no error")
			}
			for _, part := range tc.want {
				if !strings.Contains(err.Error(), part) {
					t.Errorf("%q does not contain %q", err, part)
				}
			}
		})
	}
}

func TestDurationsAndSizes(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"5s":      5 * time.Second,
		"1h30m":   90 * time.Minute,
		"30d":     720 * time.Hour,
		"PT5S":    5 * time.Second,
		"p1dt1h":  25 * time.Hour,
		"P2W":     336 * time.Hour,
		"PT0.25S": 250 * time.Millisecond,
		"250":     250 * time.Millisecond,
		"10 ms":   10 * time.Millisecond,
	} {
		if got, err := ParseDuration(text); err != nil || got != want {
			t.Errorf("ParseDuration(%q) = %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"", "P", "PT", "P1DT", "5 parsecs", "999999999999999d"} {
		if got, err := ParseDuration(text); err == nil {
			t.Errorf("ParseDuration(%q) = %v, want an error", text, got)
		}
	}
	for text, want := range map[string]int64{"1024": 1024, "4MB": 4 << 20, "512 KiB": 512 << 10, "1g": 1 << 30} {
		if got, err := ParseSize(text); err != nil || got != want {
			t.Errorf("ParseSize(%q) = %v, %v; want %v", text, got, err, want)
		}
	}
}

func TestSettingsTableIsComplete(t *testing.T) {
	flags := map[string]bool{}
	for _, s := range Settings() {
		if s.Usage == "" || s.Flag != "" && flags[s.Flag] {
			t.Errorf("%s: no usage, or a flag that is taken", s.Name)
		}
		flags[s.Flag] = true
		for _, name := range append([]string{s.Name}, s.Aliases...) {
			if lookupSetter(normalize(name)) == nil {
				t.Errorf("%s is not found by its name %s", s.Name, name)
			}
		}
		if lookupSetter(normalizeEnv(s.Env)) == nil {
			t.Errorf("%s is not found by its variable %s", s.Name, s.Env)
		}
	}
	fields := len(exportSettings) - 2 // exportSettings share one field; TLS.Off is set only by a Camunda 8 alias
	for _, group := range []any{Config{}, OIDC{}, TLS{}, Connectors{}, Secrets{}} {
		fields += reflect.TypeOf(group).NumField()
	}
	fields += len(quotaSettings) - 2          // they replace Quotas and quotaOverrides
	fields--                                  // Secrets.Rules is a list
	if fields -= 7; fields != len(settings) { // the four groups themselves, Initial, GlobalListeners and DocumentStores
		t.Errorf("Config has %d fields and the table %d rows", fields, len(settings))
	}
}

func FuzzYAML(f *testing.F) {
	f.Add("tutti:\n  partitions: 2\n")
	f.Add("a: &a [*a, *a]\n")
	f.Add("tutti.data: ${HOME:${X}}\n---\n- 1\n")
	f.Fuzz(func(t *testing.T, text string) {
		keys, err := parseYAML("f", []byte(text), map[string]string{"HOME": "/h"})
		if err != nil {
			return
		}
		c := Default()
		_, _ = apply(&c, keys)
	})
}

func TestRenamedKeysAreRejected(t *testing.T) {
	if _, _, err := load(t, "tutti:\n  protection: on", nil, nil); err == nil ||
		!strings.Contains(err.Error(), "use tutti.auth ") {
		t.Errorf("tutti.protection: got %v, want an error that names tutti.auth", err)
	}
	for old, name := range renamedKeys {
		if lookupSetter(normalize(name)) == nil {
			t.Errorf("%s is not a setting", name)
		}
		_, _, err := load(t, "", []string{envName(old) + "=x"}, nil)
		if err == nil || !strings.Contains(err.Error(), envName(name)) {
			t.Errorf("%s: got %v, want an error that names %s", old, err, envName(name))
		}
	}
}
