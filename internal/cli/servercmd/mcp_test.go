package servercmd

import (
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

const listTools = `{"jsonrpc":"2.0","id":1,"method":"tools/list"}`

// tools asks for the tools of a server, by a name that leads to it.
func tools(t *testing.T, s *server, host string) (status int) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.url()+"/mcp/cluster", strings.NewReader(listTools))
	if err != nil {
		t.Fatal(err)
	}
	r.Host = host
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept", "application/json, text/event-stream")
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	return answer.StatusCode
}

func TestToolsForAssistants(t *testing.T) {
	s, _ := served(t, nil)
	if got := tools(t, s, ""); got != http.StatusOK {
		t.Errorf("the tools answer %d", got)
	}
	if got := tools(t, s, "stranger.io"); got != http.StatusForbidden {
		t.Errorf("by a name that a stranger made lead here they answer %d", got)
	}
	off, _ := served(t, func(c *config.Config) { c.MCP = false })
	if got := tools(t, off, ""); got == http.StatusOK {
		t.Error("they answer though they are off")
	}
}

// TestAPathThatIsNone is answered by the API, which says so: what stands beside it must not send clients elsewhere, as few bring their body along.
func TestAPathThatIsNone(t *testing.T) {
	s, _ := served(t, nil)
	answer, err := http.Post(s.url()+"/v2/user-tasks//completion", "application/json", strings.NewReader("{}")) // somebody has no key
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.Request.Method != http.MethodPost || answer.StatusCode != http.StatusNotFound {
		t.Errorf("%s %s is answered %d", answer.Request.Method, answer.Request.URL, answer.StatusCode)
	}
}
