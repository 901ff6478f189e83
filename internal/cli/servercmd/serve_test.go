package servercmd

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cli/bench"
	"github.com/tutti-io/tutti/internal/cli/clientcmd"
	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// startTestServer starts a server that stops with the test, and returns it with its banner.
func startTestServer(t *testing.T, change func(*config.Config)) (*server, string) {
	t.Helper()
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Management = config.InMemory, "127.0.0.1:0", "127.0.0.1:0"
	if change != nil {
		change(&cfg)
	}
	if clustertest.UsesDatabase() && cfg.Database == "" {
		cfg.Database = clustertest.URL(t, strings.TrimPrefix(cfg.Data, config.InMemory))
		cfg.Data, cfg.Partitions, cfg.Lease = t.TempDir(), max(cfg.Partitions, 1), clustertest.Lease
	}
	s, err := startServer(t.Context(), testBuild, cfg, new(slog.LevelVar))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.stop(); err != nil {
			t.Error(err)
		}
	})
	var banner bytes.Buffer
	s.printBanner(&banner, 42*time.Millisecond)
	return s, banner.String()
}

func TestBanner(t *testing.T) {
	s, banner := startTestServer(t, nil)
	api := "http://" + s.apiListener.Addr().String()
	for _, part := range []string{
		"ready in 0.04 s", "in memory (lost on exit)", api + "/v2", "/actuator/health", "/actuator/prometheus",
		"loopback only", "demo --address " + api,
	} {
		if !strings.Contains(banner, part) {
			t.Errorf("the banner does not contain %q:\n%s", part, banner)
		}
	}
	if lines := strings.Count(banner, "\n"); lines > 20 {
		t.Errorf("%d lines are more than one screen", lines)
	}
	_, exposed := startTestServer(t, func(c *config.Config) { c.Listen, c.Auth = "0.0.0.0:0", config.Off })
	if !strings.Contains(exposed, "REACHABLE FROM OTHER MACHINES") {
		t.Errorf("an open address is not pointed out:\n%s", exposed)
	}
	_, multiTenant := startTestServer(t, func(c *config.Config) { c.Auth, c.MultiTenancy = config.On, true })
	if !strings.Contains(multiTenant, "multi-tenancy enabled") {
		t.Errorf("the banner does not mention multi-tenancy:\n%s", multiTenant)
	}
	_, quiet := startTestServer(t, func(c *config.Config) { c.LogFormat = "json" })
	if quiet != "" {
		t.Errorf("a banner was printed with JSON logs:\n%s", quiet)
	}
}

func TestManagementEndpoints(t *testing.T) {
	s, _ := startTestServer(t, nil)
	management := "http://" + s.managementListener.Addr().String()
	for path, want := range map[string]string{
		"/actuator/health/liveness": `"UP"`,
		"/actuator/prometheus":      "tutti_build_info",
		"/actuator/info":            `"version"`,
	} {
		response, err := http.Get(management + path)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		_ = response.Body.Close()
		if response.StatusCode != 200 || !strings.Contains(string(body), want) {
			t.Errorf("%s: %d %.200s", path, response.StatusCode, body)
		}
	}
}

func TestTopologyReportsListenAddress(t *testing.T) {
	s, _ := startTestServer(t, nil)
	response, err := http.Get("http://" + s.apiListener.Addr().String() + "/v2/topology")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var topology struct {
		Brokers []struct {
			Host string
			Port int
		}
	}
	if err := json.NewDecoder(response.Body).Decode(&topology); err != nil || len(topology.Brokers) != 1 {
		t.Fatal(err, topology)
	}
	if b := topology.Brokers[0]; net.JoinHostPort(b.Host, strconv.Itoa(b.Port)) != s.apiListener.Addr().String() {
		t.Errorf("got %+v, listening on %s", b, s.apiListener.Addr())
	}
}

func TestRequestsAreMeasured(t *testing.T) {
	s, _ := startTestServer(t, nil)
	response, err := http.Get("http://" + s.apiListener.Addr().String() + "/v2/no/such/path")
	if err != nil {
		t.Fatal(err)
	}
	_ = response.Body.Close()
	metrics, err := http.Get("http://" + s.managementListener.Addr().String() + "/actuator/prometheus")
	if err != nil {
		t.Fatal(err)
	}
	body, _ := io.ReadAll(metrics.Body)
	_ = metrics.Body.Close()
	if !regexp.MustCompile(`http_server_requests_seconds_count\{[^}]*} 1`).Match(body) {
		t.Error("a request was made and is not in the metrics")
	}
}

func TestStartupErrorsAreActionable(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer busy.Close()
	dir := t.TempDir()
	startTestServer(t, func(c *config.Config) { c.Data = dir })
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		args []string
		want string
	}{
		"busy port": {
			[]string{"serve", "--data", "memory", "--listen", busy.Addr().String()},
			"choose another address with --listen",
		},
		"busy management": {
			[]string{"--data", "memory", "--listen", "127.0.0.1:0", "--management", busy.Addr().String()},
			"--management",
		},
		"locked directory":   {[]string{"--data", dir, "--listen", "127.0.0.1:0", "--management", "off"}, "another process"},
		"a file":             {[]string{"--data", file, "--listen", "127.0.0.1:0", "--management", "off"}, "is a file"},
		"wrong number":       {[]string{"--partitions", "x"}, "--partitions: expected a whole number"},
		"broken file":        {[]string{"--config", file}, "is not YAML"},
		"no such file":       {[]string{"--config", file + "x"}, "no such file"},
		"bench, no server":   {[]string{"bench", "--url", "http://127.0.0.1:1"}, "cannot connect"},
		"bench, two targets": {[]string{"bench", "--spawn", "--pid", "1"}, "cannot be combined"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
			defer cancel()
			if _, err := run(t, ctx, tc.args...); err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got %v, want something with %q", err, tc.want)
			}
		})
	}
}

func TestServeEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	out, err := run(t, ctx, "--data", "memory", "--listen", "127.0.0.1:0", "--management", "127.0.0.1:0")
	if err != nil || !strings.Contains(out, "ready in") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestDemoRunsInMemory(t *testing.T) {
	var out bytes.Buffer // the command itself would use a server on the default port, if one is running
	if err := (&demoFlags{timeout: time.Minute}).runInMemory(t.Context(), &out); err != nil ||
		!strings.Contains(out.String(), "completed in") {
		t.Errorf("%v\n%s", err, out.String())
	}
}

func TestDemoWithAuthentication(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) { c.Auth, c.Admin = config.On, "ada:secret" })
	t.Setenv("CAMUNDA_REST_ADDRESS", s.url())
	if out, err := run(t, t.Context(), "demo", "--pace", "0s"); err == nil ||
		!strings.Contains(err.Error(), "authentication required") {
		t.Errorf("an anonymous caller gets %v\n%s", err, out)
	}
	t.Setenv("CAMUNDA_BASIC_AUTH_USERNAME", "ada")
	t.Setenv("CAMUNDA_BASIC_AUTH_PASSWORD", "secret")
	out, err := run(t, t.Context(), "demo", "--pace", "0s")
	if err != nil || !strings.Contains(out, "completed in") || !strings.Contains(out, "--address "+s.url()) {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestBenchPrintsOneObject(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) { c.GRPC = "127.0.0.1:0" })
	for duration := 200 * time.Millisecond; ; duration *= 4 { // a slow machine needs longer to complete anything
		out, err := run(t, t.Context(), "bench", "--quiet", "--url", s.url(), "--grpc", s.grpcListener.Addr().String(),
			"--scenario", strings.Join(bench.Scenarios, ","), "--duration", duration.String(), "--warmup", "0s",
			"--connections", "2", "--backlog", "4")
		var report bench.Report
		if err != nil || json.Unmarshal([]byte(out), &report) != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		fewest := report.StraightThrough.Many.Completed
		for _, load := range []*bench.Tasks{report.OneTask, report.Realistic, report.RealisticGRPC} {
			if fewest = min(fewest, load.Completed); load.Incomplete+load.Failed != 0 || duration > 10*time.Second {
				t.Fatal(out)
			}
		}
		if fewest > 0 {
			break
		}
	}
	operator{t, s}.expect("POST /v2/process-instances/search", `{"filter":{"state":"ACTIVE"}}`, 200, `"items":[]`)
}

func TestCrossSiteRequestsAreRejected(t *testing.T) {
	s, _ := startTestServer(t, nil)
	api, management := "http://"+s.apiListener.Addr().String(), "http://"+s.managementListener.Addr().String()
	form := "--b\r\nContent-Disposition: form-data; name=\"resources\"; " +
		"filename=\"a.form\"\r\n\r\n{\"id\":\"a\"}\r\n--b--\r\n"
	for _, c := range []struct{ name, method, url, host, kind, body string }{
		{"deploy with a form", "POST", api + "/v2/deployments", "", "multipart/form-data; boundary=b", form},
		{"turn back the clock", "POST", api + "/v2/clock/reset", "", "", ""},
		{"DNS rebinding", "POST", api + "/v2/process-instances/search", "evil.com", "application/json", "{}"},
		{"read the metrics", "GET", management + "/actuator/prometheus", "evil.com", "", ""},
		{"change the log level", "POST", management + "/actuator/loggers/ROOT", "", "application/json",
			`{"configuredLevel":"DEBUG"}`},
	} {
		r, err := http.NewRequest(c.method, c.url, strings.NewReader(c.body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", c.kind)
		if r.Host = c.host; c.host == "" {
			r.Header.Set("Origin", "http://evil.com")
			r.Header.Set("Sec-Fetch-Site", "cross-site")
		}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if response.StatusCode != http.StatusForbidden {
			t.Errorf("%s: got %d", c.name, response.StatusCode)
		}
	}
}

var testBuild = management.ReadBuild("")

// run executes a command line in-process and returns its combined output.
func run(t *testing.T, ctx context.Context, args ...string) (string, error) {
	t.Helper()
	var out bytes.Buffer
	c := &cobra.Command{Use: "tutti", SilenceUsage: true, SilenceErrors: true}
	AddTo(c, testBuild)
	clientcmd.AddTo(c)
	c.SetArgs(args)
	c.SetOut(&out)
	c.SetErr(&out)
	c.SetIn(strings.NewReader("[1]"))
	err := c.ExecuteContext(ctx)
	return out.String(), err
}
