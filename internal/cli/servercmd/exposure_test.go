package servercmd

import (
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// startLike starts an in-memory server with the settings of cfg on free ports. Addresses of other machines are replaced
// by all addresses of this one.
func startLike(t *testing.T, cfg config.Config) *server {
	t.Helper()
	freePort := func(address string) string {
		if strings.HasPrefix(address, "localhost:") || strings.HasPrefix(address, "127.0.0.1:") {
			return "127.0.0.1:0"
		}
		return "0.0.0.0:0"
	}
	cfg.Data, cfg.Listen, cfg.Management = config.InMemory, freePort(cfg.Listen), freePort(cfg.Management)
	cfg.TLS, cfg.LogFormat = config.Default().TLS, "text"
	s, _ := startTestServer(t, func(c *config.Config) { *c = cfg })
	return s
}

func parseServeFlags(t *testing.T, flags string) config.Config {
	t.Helper()
	c := serveCommand(testBuild)
	if err := c.ParseFlags(strings.Fields(flags)); err != nil {
		t.Fatal(err)
	}
	from := configSources(c)
	from.Environ = nil
	cfg, _, err := config.Load(from)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

func expectAnonymousStatus(t *testing.T, url string, want int) {
	t.Helper()
	if status, text := doRequest(t, http.DefaultClient, "GET", url, "", "", ""); status != want {
		t.Errorf("an anonymous request for %s gets %d %.200s, want %d", url, status, text, want)
	}
}

func TestRemoteSettingsTurnAuthenticationOn(t *testing.T) {
	for flags, want := range map[string]int{
		"--allowed-hosts tutti.example.com":      401,
		"--trusted-proxies 127.0.0.1":            401,
		"--context-path /tutti":                  401,
		"--cors-origins https://app.example.com": 401,
		"--grpc 0.0.0.0:0":                       401,
		"--management :9600":                     401,

		"--connectors --connectors-listen 0.0.0.0:0":             401,
		"--cors-origins http://localhost:5173,http://[::1]:5173": 200,
		"--allowed-hosts tutti.example.com --auth off":           200,
	} {
		t.Run(flags, func(t *testing.T) {
			expectAnonymousStatus(t, startLike(t, parseServeFlags(t, flags)).url()+"/v2/topology", want)
		})
	}
	if cfg := parseServeFlags(t, "--tls-certificate a.pem --tls-key a.key"); cfg.RemoteAccessFlag() == "" {
		t.Error("a certificate does not imply remote callers")
	}
}

func TestGuidesThatExposeAServerRequireAuthentication(t *testing.T) {
	command := regexp.MustCompile("tutti serve (--[^`#\n]*)")
	file := regexp.MustCompile("(?ms)^```yaml\n((?:tutti|camunda).*?)^```$")
	exposes := regexp.MustCompile(`0\.0\.0\.0|listen 10\.|allowed-hosts|trusted-proxies|context-path`)
	seen := 0
	check := func(page string, cfg config.Config) {
		seen++
		t.Run(page, func(t *testing.T) { expectAnonymousStatus(t, startLike(t, cfg).url()+"/v2/topology", 401) })
	}
	pages, _ := fs.Glob(docs.Files, "*.md")
	guides, _ := fs.Glob(docs.Files, "guides/*.md")
	for _, page := range append(pages, guides...) {
		text, err := fs.ReadFile(docs.Files, page)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range command.FindAllStringSubmatch(string(text), -1) {
			if exposes.MatchString(found[1]) {
				check(page, parseServeFlags(t, found[1]))
			}
		}
		for _, found := range file.FindAllStringSubmatch(string(text), -1) {
			if exposes.MatchString(found[1]) {
				check(page, loadWithAddresses(t, found[1], "TUTTI_CLIENT_SECRET=secret"))
			}
		}
	}
	if seen < 5 {
		t.Errorf("found %d configurations in the documentation, expected more", seen)
	}
}

// TestImageAndChartRequireAuthentication uses the literal environment variables of each file.
func TestImageAndChartRequireAuthentication(t *testing.T) {
	variable := regexp.MustCompile(`((?:TUTTI|CAMUNDA|ZEEBE)_\w+)(?:=|, value: "?)([\w:/.]+)`)
	for _, file := range []string{
		"packaging/Dockerfile", "tools/release/image.go", "packaging/helm/tutti/templates/workload.yaml",
	} {
		t.Run(file, func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join("../../..", file))
			if err != nil {
				t.Fatal(err)
			}
			var environ []string
			for _, found := range variable.FindAllStringSubmatch(string(text), -1) {
				environ = append(environ, found[1]+"="+found[2])
			}
			s := startLike(t, loadWithAddresses(t, "", environ...))
			expectAnonymousStatus(t, s.url()+"/v2/topology", 401)
			expectAnonymousStatus(t, management.URL(s.managementListener.Addr())+"/actuator/cluster", 401)
		})
	}
}

func TestExposedManagementPortRequiresAnAdministrator(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.Data, c.Management, c.Admin = t.TempDir(), "0.0.0.0:0", "ada:ada-secret"
	})
	url := management.URL(s.managementListener.Addr())
	for _, path := range []string{"/actuator/health", "/actuator/health/readiness", "/actuator/prometheus"} {
		expectAnonymousStatus(t, url+path, 200)
	}
	doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/users", `{"username":"bo","password":"bo-secret"}`,
		"ada", "ada-secret")
	doRequest(t, http.DefaultClient, "PUT", s.url()+"/v2/roles/readonly-admin/users/bo", "", "ada", "ada-secret")
	for _, route := range []string{
		"POST /actuator/backup", "GET /actuator/backupRuntime", "POST /actuator/exporting/pause", "GET /actuator/loggers",
		"POST /actuator/clock/add", "POST /actuator/cluster/purge", "GET /debug/pprof/", "POST /actuator/health",
		"GET /actuator/health/..%2Floggers",
	} {
		method, path, _ := strings.Cut(route, " ")
		for username, want := range map[string]int{"": 401, "bo": 403} {
			if got, text := doRequest(t, http.DefaultClient, method, url+path, "", username, "bo-secret"); got != want {
				t.Errorf("%s as %q: %d %.200s, want %d", route, username, got, text, want)
			}
		}
	}
	for _, args := range [][]string{{"backup", filepath.Join(t.TempDir(), "a.tar")}, {"cluster"}} {
		for _, c := range [][3]string{{"", "", "CAMUNDA_"}, {"bo", "bo-secret", "role admin"}, {"ada", "ada-secret", ""}} {
			t.Setenv("CAMUNDA_BASIC_AUTH_USERNAME", c[0])
			t.Setenv("CAMUNDA_BASIC_AUTH_PASSWORD", c[1])
			_, err := run(t, t.Context(), append(args, "--management-url", url)...)
			if (err == nil) != (c[2] == "") || err != nil && !strings.Contains(err.Error(), c[2]) {
				t.Errorf("tutti %s as %q: %v", args[0], c[0], err)
			}
		}
	}
}

func TestManagementPortWithoutCredentials(t *testing.T) {
	for flags, want := range map[string][2]int{
		"--auth on":                           {200, 200},
		"--management :9600 --auth off":       {200, 200},
		"--management :9600 --test-endpoints": {200, 401},
	} {
		t.Run(flags, func(t *testing.T) {
			url := management.URL(startLike(t, parseServeFlags(t, flags)).managementListener.Addr())
			expectAnonymousStatus(t, url+"/actuator/clock", want[0])
			expectAnonymousStatus(t, url+"/actuator/cluster", want[0])
			expectAnonymousStatus(t, url+"/actuator/loggers", want[1])
		})
	}
}

func TestOIDCRequiresAnAudience(t *testing.T) {
	cfg := loadConfig(t, "tutti: {auth-method: oidc, oidc.issuer: 'https://login.example.com'}")
	if _, err := startServer(t.Context(), testBuild, cfg, nil); err == nil ||
		!strings.Contains(err.Error(), "tutti.oidc.audiences") {
		t.Errorf("the start ends with %v", err)
	}
}

func TestExposedServerRefusesShortPasswords(t *testing.T) {
	s := startLike(t, parseServeFlags(t, "--listen :8080 --admin ada:secret"))
	if warnings := s.maintenanceWarnings(); len(warnings) != 1 || !strings.Contains(warnings[0], "password of ada") {
		t.Errorf("the warnings are %q", warnings)
	}
	for _, c := range []struct {
		method, path, body string
		want               int
	}{
		{"POST", "/v2/users", `{"username":"bo","password":"äöüäöüä"}`, 400},
		{"POST", "/v2/users", `{"username":"bo","password":"12345678"}`, 201},
		{"PUT", "/v2/users/bo", `{"password":"1234567"}`, 400},
		{"POST", "/console/identity/password", `{"currentPassword":"secret","newPassword":"1234567"}`, 400},
	} {
		status, text := doRequest(t, http.DefaultClient, c.method, s.url()+c.path, c.body, "ada", "secret")
		if status != c.want || status == 400 && !strings.Contains(text, "at least 8 characters, but has 7") {
			t.Errorf("%s %s %s: %d %s", c.method, c.path, c.body, status, text)
		}
	}
	s = startLike(t, loadWithAddresses(t, "tutti: {auth: 'on', min-password-length: 12}"))
	status, text := doRequest(t, http.DefaultClient, "POST", strings.Fields(s.setupHint)[0],
		"username=ada&password=lovelace", "", "", "Content-Type", "application/x-www-form-urlencoded")
	if status != 400 || !strings.Contains(text, "at least 12 characters") {
		t.Errorf("the setup form responds with %d %s", status, text)
	}
}

// The system and the exporters have no ids, so the API honors only grants on all of them.
func TestConsoleRoutesForOperatorsIgnoreGrantsOnAnID(t *testing.T) {
	o := startOperated(t, func(c *config.Config) { c.Auth, c.Admin = config.On, "demo:demo" })
	o.expect("POST /v2/users", `{"username":"bo","password":"bo-secret"}`, 201)
	for _, c := range []struct {
		id   string
		want int
	}{{"x", 403}, {"*", 200}} {
		for _, grant := range [][3]string{{"SYSTEM", "UPDATE", "nodes"}, {"EXPORTER", "PAUSE", "exporters"}} {
			o.expect("POST /v2/authorizations", `{"ownerType":"USER","ownerId":"bo","resourceType":"`+grant[0]+
				`","resourceId":"`+c.id+`","permissionTypes":["`+grant[1]+`"]}`, 201)
			got, text := doRequest(t, http.DefaultClient, "GET", o.url()+"/console/"+grant[2], "", "bo", "bo-secret")
			if got != c.want {
				t.Errorf("%s with a grant on %s: %d %s, want %d", grant[2], c.id, got, text, c.want)
			}
		}
	}
}
