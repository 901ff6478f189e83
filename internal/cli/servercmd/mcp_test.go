package servercmd

import (
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

const listTools = `{"jsonrpc":"2.0","id":1,"method":"tools/list"}`

// listToolsStatus sends an MCP tools/list request with the given Host header.
func listToolsStatus(t *testing.T, s *server, host string) (status int) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.url()+"/mcp/cluster",
		strings.NewReader(listTools))
	if err != nil {
		t.Fatal(err)
	}
	r.Host = host
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept", "application/json, text/event-stream")
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	return response.StatusCode
}

func TestMCPEndpoint(t *testing.T) {
	s, _ := startTestServer(t, nil)
	if got := listToolsStatus(t, s, ""); got != http.StatusOK {
		t.Errorf("got status %d, want 200", got)
	}
	if got := listToolsStatus(t, s, "stranger.io"); got != http.StatusForbidden {
		t.Errorf("unknown host: got status %d, want 403", got)
	}
	off, _ := startTestServer(t, func(c *config.Config) { c.MCP = false })
	if got := listToolsStatus(t, off, ""); got == http.StatusOK {
		t.Error("MCP responds although it is disabled")
	}
}

// TestUncleanPathIsNotRedirected matters because most clients drop the request body on a redirect.
func TestUncleanPathIsNotRedirected(t *testing.T) {
	s, _ := startTestServer(t, nil)
	// The key is empty.
	response, err := http.Post(s.url()+"/v2/user-tasks//completion", "application/json", strings.NewReader("{}"))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.Request.Method != http.MethodPost || response.StatusCode != http.StatusNotFound {
		t.Errorf("%s %s is answered %d", response.Request.Method, response.Request.URL, response.StatusCode)
	}
}

func TestMCPEndpointsRejectStrangers(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) { c.Auth, c.Admin = config.On, "ada:secret" })
	for _, path := range []string{"/mcp/cluster", "/mcp/processes"} {
		for _, c := range []struct {
			username, origin string
			want             int
		}{{"ada", s.url(), 200}, {"", s.url(), 401}, {"ada", "http://stranger.io", 403}} {
			if got, text := doRequest(t, http.DefaultClient, "POST", s.url()+path, listTools, c.username, "secret",
				"Accept", "application/json, text/event-stream", "Origin", c.origin); got != c.want {
				t.Errorf("%s, %+v: got %d %.200s", path, c, got, text)
			}
		}
	}
}
