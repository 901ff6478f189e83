package servercmd

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// doRequest returns the response's status and body. An empty username sends no credentials.
func doRequest(
	t *testing.T, client *http.Client, method, url, body, username, password string, header ...string,
) (int, string) {
	t.Helper()
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	if username != "" {
		r.SetBasicAuth(username, password)
	}
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	response, err := client.Do(r)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(text)
}

func TestSetupLinkSurvivesRestartsUntilUsed(t *testing.T) {
	dir := t.TempDir()
	link := regexp.MustCompile(`http://127\.0\.0\.1:\d+/setup\?key=([A-Z2-7]{26})`)
	key := ""
	for round := range 3 {
		t.Run(fmt.Sprint("start ", round+1), func(t *testing.T) {
			s, banner := startTestServer(t, func(c *config.Config) { c.Listen, c.Data = "0.0.0.0:0", dir })
			api := management.URL(s.apiListener.Addr()) + "/v2"
			if status, _ := doRequest(t, http.DefaultClient, "GET", api+"/topology", "", "", ""); status != 401 {
				t.Errorf("an anonymous caller gets %d", status)
			}
			found := link.FindStringSubmatch(banner)
			if (found != nil) != (round < 2) || round == 1 && found != nil && found[1] != key {
				t.Fatalf("the link is %v, its key was %q\n%s", found, key, banner)
			}
			const admin = `{"username":"ada","password":"lovelace"}`
			switch round {
			case 0:
				key = found[1]
				if status, text := doRequest(t, http.DefaultClient, "POST", api+"/setup/user", admin, "", ""); status != 403 {
					t.Errorf("an anonymous caller becomes administrator: %d %s", status, text)
				}
			case 1:
				if status, text := doRequest(t, http.DefaultClient, "POST", api+"/setup/user", admin, "", "", "X-Setup-Key",
					key); status != 201 {
					t.Errorf("a caller with the key gets %d %s", status, text)
				}
			default:
				if _, err := os.Stat(filepath.Join(dir, setupKeyFile)); !os.IsNotExist(err) {
					t.Errorf("the key stays after it was used: %v", err)
				}
				if status, text := doRequest(t, http.DefaultClient, "GET", api+"/topology", "", "ada", "lovelace"); status != 200 {
					t.Errorf("the administrator gets %d %s", status, text)
				}
				for _, c := range []struct{ username, password, want string }{
					{"ada", "wrong", "username or password is wrong"},
					{"", "", "authentication required"},
				} {
					t.Setenv("CAMUNDA_BASIC_AUTH_USERNAME", c.username)
					t.Setenv("CAMUNDA_BASIC_AUTH_PASSWORD", c.password)
					if _, err := run(t, t.Context(), "status", "--address", management.URL(s.apiListener.Addr())); err == nil ||
						!strings.Contains(err.Error(), c.want) {
						t.Errorf("with the password %q the command line says %v, want %q", c.password, err, c.want)
					}
				}
			}
		})
	}
}

// loadWithAddresses loads a configuration from the text of a file and from environment variables.
func loadWithAddresses(t *testing.T, file string, environ ...string) config.Config {
	t.Helper()
	path := filepath.Join(t.TempDir(), "tutti.yaml")
	if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg, _, err := config.Load(config.Sources{File: path, Environ: environ})
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

// loadConfig is loadWithAddresses for a server in memory on a free loopback port.
func loadConfig(t *testing.T, file string, environ ...string) config.Config {
	t.Helper()
	c := loadWithAddresses(t, file, environ...)
	c.Data, c.Listen, c.Management = config.InMemory, "127.0.0.1:0", config.Off
	return c
}

func TestConfiguredIdentityIsCreatedIdempotently(t *testing.T) {
	cfg := loadConfig(t, `
camunda.security:
  authorizations.enabled: true
  multi-tenancy.checks-enabled: true
  initialization:
    users:
      - {username: demo, password: demo, name: Demo, email: demo@example.com}
      - {username: bo, password: secret}
    groups: [{group-id: crew, name: Crew, users: [bo]}]
    roles: [{role-id: clerk, name: Clerk, groups: crew}]
    mapping-rules: [{mapping-rule-id: ops, claim-name: team, claim-value: ops}]
    tenants: [{tenant-id: north, name: North, roles: [clerk], clients: [robot]}]
    default-roles:
      admin.users: [demo]
      readonly-admin.mapping-rules: [ops]
    authorizations:
      - {owner-type: ROLE, owner-id: clerk, resource-type: PROCESS_DEFINITION, resource-id: order, permissions: [CREATE_PROCESS_INSTANCE, READ_PROCESS_INSTANCE]}
`, "CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_CONNECTORS_CLIENTS_0=robot",
		"CAMUNDA_SECURITY_INITIALIZATION_USERS_1_NAME=Bo")
	cfg.Data = t.TempDir()
	for round := range 2 {
		t.Run(fmt.Sprint("start ", round+1), func(t *testing.T) {
			s, _ := startTestServer(t, func(c *config.Config) { *c = cfg })
			api := s.url() + "/v2"
			for _, c := range []struct{ method, path, body, login, want string }{
				{"GET", "/authentication/me", "", "demo demo", `"roles":["admin"]`},
				{"GET", "/authentication/me", "", "bo secret", `"displayName":"Bo"`},
				{"GET", "/authentication/me", "", "bo secret", `"groups":["crew"]`},
				{"GET", "/authentication/me", "", "bo secret", `"tenantId":"north"`},
				{"POST", "/roles/connectors/clients/search", "{}", "demo demo", `"clientId":"robot"`},
				{"POST", "/roles/readonly-admin/mapping-rules/search", "{}", "demo demo", `"mappingRuleId":"ops"`},
				{"POST", "/authorizations/search", `{"filter":{"ownerId":"clerk"}}`, "demo demo", `"totalItems":1`},
				{"POST", "/process-instances", `{"processDefinitionId":"order","tenantId":"north"}`, "bo secret",
					`"title":"NOT_FOUND"`},
				{"POST", "/process-instances", `{"processDefinitionId":"other","tenantId":"north"}`, "bo secret",
					`"title":"FORBIDDEN"`},
			} {
				username, password, _ := strings.Cut(c.login, " ")
				if status, text := doRequest(t, http.DefaultClient, c.method, api+c.path, c.body, username,
					password); !strings.Contains(text, c.want) {
					t.Errorf("%s: %s: want %s, got %d %s", c.login, c.path, c.want, status, text)
				}
			}
		})
	}
}

func TestInvalidConfiguredIdentityFailsStartup(t *testing.T) {
	for file, want := range map[string][]string{
		`camunda.security.initialization.users: [{username: "a b", password: x}, {username: bo, password: x, email: ` +
			`nowhere}]`: {"'a b'", "'nowhere'"},
		`camunda.security.initialization.users: [{username: ada}]`:          {"'ada'", "needs a password"},
		`camunda.security.initialization.default-roles.admin.users: [eve]`:  {"user 'eve'"},
		`camunda.security.initialization.default-roles.boss.clients: [eve]`: {"role 'boss'"},
		`camunda.security.initialization.authorizations: [{owner-type: CLIENT, owner-id: a, resource-type: MESSAGE, ` +
			`resource-id: "*", permissions: [CLAIM]}]`: {"CLAIM", "[CREATE READ]"},
	} {
		s, err := startServer(t.Context(), testBuild, loadConfig(t, file), new(slog.LevelVar))
		if err == nil {
			t.Errorf("%s was accepted", file)
			_ = s.stop()
			continue
		}
		for _, part := range want {
			if !strings.Contains(err.Error(), part) {
				t.Errorf("%s: want %q in %v", file, part, err)
			}
		}
	}
}
