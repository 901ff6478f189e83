package servercmd

import (
	"bytes"
	"io"
	"log/slog"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

// deployed deploys a model of the guides, in which some texts are others.
func deployed(t *testing.T, s *server, name, username, password string, changes ...string) {
	t.Helper()
	model, err := os.ReadFile("../../docs/guides/" + name)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(changes); i += 2 {
		if !bytes.Contains(model, []byte(changes[i])) {
			t.Fatalf("%s has no %q", name, changes[i])
		}
	}
	var form bytes.Buffer
	w := multipart.NewWriter(&form)
	part, err := w.CreateFormFile("resources", name)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.WriteString(part, strings.NewReplacer(changes...).Replace(string(model)))
	_ = w.Close()
	if status, text := ask(t, http.DefaultClient, "POST", s.url()+"/v2/deployments", form.String(), username, password, "Content-Type", w.FormDataContentType()); status != 200 {
		t.Fatalf("deploying %s: %d %s", name, status, text)
	}
}

// TestConnectorsOfAServer runs the model of the guide, as it stands and where users log in. There it logs in with a secret, which the log does not have.
func TestConnectorsOfAServer(t *testing.T) {
	log, before := &heard{}, slog.Default()
	slog.SetDefault(slog.New(slog.NewJSONHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})))
	t.Cleanup(func() { slog.SetDefault(before) })
	t.Setenv("SECRET_PASSWORD", "c4nary")
	for name, c := range map[string]struct {
		protection         string
		username, password string
		login              string
	}{
		"as it stands":       {config.Off, "", "", `source="noAuth" target="authentication.type"`},
		"where users log in": {config.On, "ada", "c4nary", `source="basic" target="authentication.type" /><zeebe:input source="ada" target="authentication.username" /><zeebe:input source="{{secrets.PASSWORD}}" target="authentication.password"`},
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := served(t, func(cfg *config.Config) {
				cfg.Protection, cfg.Connectors.Enabled = c.protection, true
				if c.username != "" {
					cfg.Admin = c.username + ":" + c.password
				}
			})
			_, port, _ := net.SplitHostPort(s.apiAt.Addr().String())
			deployed(t, s, "ask.bpmn", c.username, c.password, "127.0.0.1:8080", "127.0.0.1:"+port, `source="noAuth" target="authentication.type"`, c.login)
			status, text := ask(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances", `{"processDefinitionId":"ask","awaitCompletion":true}`, c.username, c.password)
			if status != 200 || !strings.Contains(text, `"variables":{"version":"8.`) {
				t.Errorf("the instance ends with %d %s", status, text)
			}
		})
	}
	if text := log.text.String(); strings.Contains(text, "c4nary") || strings.Contains(text, "WARN") {
		t.Errorf("the log has secrets or warnings: %s", text)
	}
}

// TestWebhooksOfAServer sends a request to the model of the guide, where users log in: the model says who may come, and a web page may not.
func TestWebhooksOfAServer(t *testing.T) {
	s, _ := served(t, func(c *config.Config) { c.Protection, c.Admin, c.Connectors.Enabled = config.On, "ada:secret", true })
	deployed(t, s, "hello.bpmn", "ada", "secret")
	hook := s.url() + "/inbound/hello"
	if status, text := ask(t, http.DefaultClient, "POST", hook, `{"name":"Bo"}`, "", ""); status != 202 || !strings.HasPrefix(text, `{"hello":"Bo","instance":"2`) {
		t.Errorf("the webhook answers %d %s", status, text)
	}
	if status, text := ask(t, http.DefaultClient, "POST", hook, `{}`, "", "", "Origin", "http://evil.example"); status != 403 {
		t.Errorf("a web page of others gets %d %s", status, text)
	}
	if _, text := ask(t, http.DefaultClient, "POST", s.url()+"/v2/user-tasks/search", `{}`, "ada", "secret"); !strings.Contains(text, `"totalItems":1`) {
		t.Errorf("after one request there are the tasks %s", text)
	}
	without, _ := served(t, nil)
	if status, _ := ask(t, http.DefaultClient, "POST", without.url()+"/inbound/hello", `{}`, "", ""); status != 404 {
		t.Errorf("a server without connectors answers %d", status)
	}
}

// TestConnectorsThatCannotBe stop the start with what to change.
func TestConnectorsThatCannotBe(t *testing.T) {
	for want, change := range map[string]func(*config.Connectors){
		"expected a file with the secrets of connectors": func(c *config.Connectors) { c.SecretsFile = "/nowhere" },
		"tutti.connectors.allow: expected names such as": func(c *config.Connectors) { c.Allow = []string{"http://example.com"} },
		"tutti.connectors.deny: expected names such as":  func(c *config.Connectors) { c.Deny = []string{"a:80"} },
	} {
		cfg := config.Default()
		cfg.Data, cfg.Listen, cfg.Management, cfg.Connectors.Enabled = config.InMemory, "127.0.0.1:0", config.Off, true
		change(&cfg.Connectors)
		if s, err := start(t.Context(), testBuild, cfg, new(slog.LevelVar)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
			if err == nil {
				_ = s.stop()
			}
		}
	}
}
