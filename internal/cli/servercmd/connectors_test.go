package servercmd

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

// deployGuideModel deploys a model from the guides after applying old, new replacement pairs.
func deployGuideModel(t *testing.T, s *server, name, username, password string, changes ...string) {
	t.Helper()
	model, err := os.ReadFile("../../../docs/guides/" + name)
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
	if status, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/deployments", form.String(), username,
		password, "Content-Type", w.FormDataContentType()); status != 200 {
		t.Fatalf("deploying %s: %d %s", name, status, text)
	}
}

func TestRESTConnectorRunsWithoutLoggingSecrets(t *testing.T) {
	log, before := &syncBuffer{}, slog.Default()
	slog.SetDefault(slog.New(slog.NewJSONHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})))
	t.Cleanup(func() { slog.SetDefault(before) })
	t.Setenv("SECRET_PASSWORD", "c4nary")
	for name, c := range map[string]struct {
		protection         string
		username, password string
		login              string
	}{
		"auth off": {config.Off, "", "", `source="noAuth" target="authentication.type"`},
		"auth on": {config.On, "ada", "c4nary", `source="basic" target="authentication.type" />` +
			`<zeebe:input source="ada" target="authentication.username" />` +
			`<zeebe:input source="{{secrets.PASSWORD}}" target="authentication.password"`},
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := startTestServer(t, func(cfg *config.Config) {
				cfg.Auth, cfg.Connectors.Enabled = c.protection, true
				if c.username != "" {
					cfg.Admin, cfg.Connectors.Allow = c.username+":"+c.password, []string{"127.0.0.1"}
				}
			})
			_, port, _ := net.SplitHostPort(s.apiListener.Addr().String())
			deployGuideModel(t, s, "ask.bpmn", c.username, c.password, "127.0.0.1:8080", "127.0.0.1:"+port,
				`source="noAuth" target="authentication.type"`, c.login)
			status, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances",
				`{"processDefinitionId":"ask","awaitCompletion":true}`, c.username, c.password)
			if status != 200 || !strings.Contains(text, `"variables":{"version":"8.`) {
				t.Errorf("the instance ends with %d %s", status, text)
			}
		})
	}
	if text := log.text.String(); strings.Contains(text, "c4nary") || strings.Contains(text, "WARN") {
		t.Errorf("the log has secrets or warnings: %s", text)
	}
}

func TestWebhookNeedsNoLoginButRejectsCrossOrigin(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.Auth, c.Admin, c.Connectors.Enabled = config.On, "ada:secret", true
	})
	deployGuideModel(t, s, "hello.bpmn", "ada", "secret")
	hook := s.url() + "/inbound/hello"
	if status, text := doRequest(t, http.DefaultClient, "POST", hook, `{"name":"Bo"}`, "", ""); status != 202 ||
		!strings.HasPrefix(text, `{"hello":"Bo","instance":"2`) {
		t.Errorf("the webhook returns %d %s", status, text)
	}
	if status, text := doRequest(t, http.DefaultClient, "POST", hook, `{}`, "", "", "Origin",
		"http://evil.example"); status != 403 {
		t.Errorf("a cross-origin request gets %d %s", status, text)
	}
	if _, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/user-tasks/search", `{}`, "ada",
		"secret"); !strings.Contains(text, `"totalItems":1`) {
		t.Errorf("after one request there are the tasks %s", text)
	}
	without, _ := startTestServer(t, nil)
	if status, _ := doRequest(t, http.DefaultClient, "POST", without.url()+"/inbound/hello", `{}`, "", ""); status != 404 {
		t.Errorf("a server without connectors returns %d", status)
	}
}

func TestWebhooksOnSeparateListener(t *testing.T) {
	s, banner := startTestServer(t, func(c *config.Config) {
		c.Connectors.Enabled, c.Connectors.Listen = true, "127.0.0.1:0"
	})
	deployGuideModel(t, s, "hello.bpmn", "", "")
	separate := "http://" + s.webhookListener.Addr().String()
	for url, want := range map[string]int{
		separate + "/inbound/hello": 202, s.url() + "/inbound/hello": 404,
		separate + "/v2/user-tasks/search": 404, separate + "/console/login": 404,
	} {
		if status, text := doRequest(t, http.DefaultClient, "POST", url, `{"name":"Bo"}`, "", ""); status != want {
			t.Errorf("%s returns %d %s, want %d", url, status, text, want)
		}
	}
	if !strings.Contains(banner, separate+"/inbound/") {
		t.Errorf("the banner lacks the address of the webhooks:\n%s", banner)
	}
}

// Replacing errorExpressionKey with returnErrorMessage in ask.bpmn ends the instance with any error as a variable.
const (
	errorExpressionKey = `key="errorExpression"`
	returnErrorMessage = errorExpressionKey +
		` value="=if error = null then null else ignoreError({why: error.message})" /><zeebe:header key="unused"`
)

func TestRESTConnectorWithAuthenticationNeedsAllowlistForLoopback(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.Auth, c.Admin, c.Connectors.Enabled = config.On, "ada:secret", true
	})
	deployGuideModel(t, s, "ask.bpmn", "ada", "secret", "127.0.0.1:8080", s.apiListener.Addr().String(),
		errorExpressionKey, returnErrorMessage)
	if _, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances",
		`{"processDefinitionId":"ask","awaitCompletion":true}`, "ada", "secret"); !strings.Contains(text, "is not public") {
		t.Errorf("the instance ends with %s", text)
	}
}

// The model does not name the secret, so the connector must learn from the gateway that the job has it.
func TestRESTConnectorChecksHostsOfSecretFromClusterVariable(t *testing.T) {
	t.Setenv("SECRET_SHOP", "c4nary")
	shop := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"gatewayVersion": %q}`, r.Header.Get("Authorization"))
	}))
	defer shop.Close()
	s, _ := startTestServer(t, func(c *config.Config) {
		c.Auth, c.Admin = config.On, "ada:secret"
		c.Connectors.Enabled, c.Connectors.Allow = true, []string{"127.0.0.1"}
		c.Secrets.Rules = []config.SecretRule{{Names: []string{"SHOP"}, Hosts: []string{"localhost"}}}
	})
	post := func(path, body string) string {
		_, text := doRequest(t, http.DefaultClient, "POST", s.url()+path, body, "ada", "secret")
		return text
	}
	post("/v2/cluster-variables/global", `{"name":"TOKEN","kind":"SECRET_REFERENCE","value":"camunda.secrets.SHOP"}`)
	_, port, _ := net.SplitHostPort(shop.Listener.Addr().String())
	for host, want := range map[string]string{"localhost": "Bearer c4nary", "127.0.0.1": "may be sent only to localhost"} {
		deployGuideModel(t, s, "ask.bpmn", "ada", "secret", "127.0.0.1:8080", host+":"+port,
			`source="noAuth" target="authentication.type"`, `source="bearer" target="authentication.type" />`+
				`<zeebe:input source="=camunda.vars.env.TOKEN" target="authentication.token"`,
			errorExpressionKey, returnErrorMessage)
		text := post("/v2/process-instances", `{"processDefinitionId":"ask","awaitCompletion":true,`+
			`"variables":{"camunda":{"SHOP":{"marker":"t","value":"forged"}}}}`)
		if !strings.Contains(text, want) {
			t.Errorf("with the host %s, the instance ends with %s", host, text)
		}
	}
}

func TestInvalidConnectorSettingsFailStartup(t *testing.T) {
	for want, change := range map[string]func(*config.Connectors){
		"expected a file with the secrets of connectors": func(c *config.Connectors) { c.SecretsFile = "/nowhere" },
		"tutti.connectors.allow: expected names such as": func(c *config.Connectors) {
			c.Allow = []string{"http://example.com"}
		},
		"tutti.connectors.deny: expected names such as": func(c *config.Connectors) { c.Deny = []string{"a:80"} },
	} {
		cfg := config.Default()
		cfg.Data, cfg.Listen, cfg.Management, cfg.Connectors.Enabled = config.InMemory, "127.0.0.1:0", config.Off, true
		change(&cfg.Connectors)
		if s, err := startServer(t.Context(), testBuild, cfg, new(slog.LevelVar)); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
			if err == nil {
				_ = s.stop()
			}
		}
	}
}

func TestRESTConnectorReachesNeitherManagementPortNorFiles(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.Auth, c.Admin = config.On, "ada:secret"
		c.Connectors.Enabled, c.Connectors.Allow = true, []string{"127.0.0.0/8"}
	})
	for address, want := range map[string]string{
		"http://" + s.managementListener.Addr().String(): "is a management port",
		"file://localhost/etc/passwd#":                   "begins with http:// or https://",
	} {
		deployGuideModel(t, s, "ask.bpmn", "ada", "secret", "http://127.0.0.1:8080", address,
			errorExpressionKey, returnErrorMessage)
		_, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances",
			`{"processDefinitionId":"ask","awaitCompletion":true}`, "ada", "secret")
		if !strings.Contains(text, want) {
			t.Errorf("with %s, the instance ends with %s", address, text)
		}
	}
}
