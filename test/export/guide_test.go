//go:build integration

package export

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
)

// The guide's receiver is also an independent check of the signatures.
func TestChatGuide(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("SKIPPED: the guide needs Python")
	}
	page, err := docs.Files.ReadFile("guides/chat-notifications.md")
	check(t, err)
	saveBlock := func(language, port string) string {
		block := regexp.MustCompile("(?s)```" + language + "\n(.*?)```").FindSubmatch(page)[1]
		return writeFile(t, strings.ReplaceAll(string(block), "9000", port))
	}
	messages := make(chan string, 100)
	chat := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		messages <- string(body)
	}))
	defer chat.Close()
	t.Setenv("CHAT_URL", chat.URL)
	t.Setenv("WEBHOOK_SECRET", testSecret)
	t.Setenv("TUTTI_EXPORTERS_CHAT_WEBHOOK_SECRET", testSecret)
	_, ready := startProcess(t, `port (\d+)\n`, "python3", saveBlock("python", "0"))
	if ready == nil {
		t.Fatal("the receiver exited")
	}
	s := newServer(t, buildServer(t), 1, "")
	s.command = append(s.command, "--config", saveBlock("yaml", ready[1]))
	s.start(t)
	s.run(t, "deploy", "testdata/order.bpmn")
	for route, want := range map[int]string{1: "New task in order: review", 4: "Incident in order at route: "} {
		check(t, runInstance(s, route))
		waitFor(t, "a message", func() bool { return len(messages) > 0 })
		if got := <-messages; !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

const testSecret = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYX"
