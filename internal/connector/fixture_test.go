package connector_test

import (
	"context"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/secretstore"
	"github.com/tutti-io/tutti/tuttitest"
)

var secrets = secretstore.Map{"TOKEN": "hunter2 & co", "PATH": "a/b", "KEY": "k-4711", "QUOTED": `"\`,
	"MIXED": `Top "Secret"`}

// fixture is a test engine with a connector runtime.
type fixture struct {
	*tuttitest.Cluster
	connectors *connector.Connectors
}

// activateAsConnector identifies the job activations of the shared client as those of the built-in connector.
func activateAsConnector(_ context.Context, r *http.Request, _ int) {
	if strings.HasSuffix(r.URL.Path, "/jobs/activation") {
		rest.AsInternalClient("connectors", rest.ConnectorRole,
			http.HandlerFunc(func(_ http.ResponseWriter, identified *http.Request) { *r = *identified })).ServeHTTP(nil, r)
	}
}

func open(t *testing.T, change func(*connector.Options)) *fixture {
	t.Helper()
	asConnector := tuttitest.ClientOptions(client.WithHooks(client.Hooks{Attempt: activateAsConnector}))
	return openOn(t, tuttitest.New(t, asConnector), change)
}

func openOn(t *testing.T, c *tuttitest.Cluster, change func(*connector.Options)) *fixture {
	t.Helper()
	for name, value := range secrets {
		c.SetSecret(name, value)
	}
	o := connector.Options{Cluster: c.Client(), Secrets: secrets, Limit: 64 << 10, Logger: slog.New(slog.DiscardHandler)}
	if change != nil {
		change(&o)
	}
	at, err := connector.Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := at.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return &fixture{c, at}
}

// in returns a fixture that reports failures to a subtest.
func (w *fixture) in(t *testing.T) *fixture { return &fixture{w.In(t), w.connectors} }

// runRequest deploys and starts a process with one HTTP task. Lines such as `url = http://example.com` are inputs, and
// lines such as `# resultVariable = x` are task headers. A boundary event catches the error code GONE.
func (w *fixture) runRequest(lines string, variables tuttitest.Vars) *tuttitest.Instance {
	var inputs, headers strings.Builder
	for line := range strings.Lines(lines) {
		name, value, ok := strings.Cut(strings.TrimSpace(line), " = ")
		if !ok {
			continue
		}
		var quoted strings.Builder
		_ = xml.EscapeText(&quoted, []byte(value))
		if header, ok := strings.CutPrefix(name, "# "); ok {
			fmt.Fprintf(&headers, `<zeebe:header key=%q value="%s"/>`, header, quoted.String())
		} else {
			fmt.Fprintf(&inputs, `<zeebe:input source="%s" target=%q/>`, quoted.String(), name)
		}
	}
	w.DeployText("ask.bpmn",
		`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<error id="gone" name="gone" errorCode="GONE"/>
<process id="ask" isExecutable="true"><startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="request"/>
<serviceTask id="request"><extensionElements><zeebe:taskDefinition type="io.camunda:http-json:1" retries="2"/>
<zeebe:ioMapping>`+inputs.String()+`</zeebe:ioMapping><zeebe:taskHeaders>`+headers.String()+
			`</zeebe:taskHeaders></extensionElements></serviceTask>
<boundaryEvent id="caught" attachedToRef="request"><errorEventDefinition errorRef="gone"/></boundaryEvent>
<sequenceFlow id="b" sourceRef="request" targetRef="end"/><endEvent id="end"/>
<sequenceFlow id="c" sourceRef="caught" targetRef="other"/><endEvent id="other"/></process></definitions>`)
	return w.Start("ask", variables)
}

// echoServer returns each request as JSON. Header names have no hyphens, which expressions would have to quote.
func echoServer(t *testing.T) *httptest.Server {
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		headers := map[string]string{}
		for name := range r.Header {
			headers[strings.ReplaceAll(name, "-", "")] = r.Header.Get(name)
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{
			"method":  r.Method,
			"url":     r.URL.String(),
			"headers": headers,
			"body":    string(body),
		})
	})
}

func serve(t *testing.T, handler http.HandlerFunc) *httptest.Server {
	s := httptest.NewServer(handler)
	t.Cleanup(s.Close)
	return s
}
