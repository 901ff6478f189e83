package servercmd

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/client/clientotel"
)

// A collector keeps the spans that it is sent.
type collector struct {
	mu    sync.Mutex
	spans map[string]sent // by their ids
}

type sent struct{ TraceID, SpanID, ParentSpanID, Name string }

func (c *collector) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var body struct {
		ResourceSpans []struct{ ScopeSpans []struct{ Spans []sent } }
	}
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil || r.URL.Path != "/v1/traces" || r.Header.Get("X-Key") != "a b" {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range body.ResourceSpans[0].ScopeSpans[0].Spans {
		c.spans[s.SpanID] = s
	}
}

// path is a span's name behind those that it is within.
func (c *collector) path(id string) string {
	s, ok := c.spans[id]
	if !ok {
		return "?"
	}
	if s.ParentSpanID == "" {
		return s.Name
	}
	return c.path(s.ParentSpanID) + " > " + s.Name
}

// TestAnInstanceIsATrace lets a worker do the job of an instance, and looks at what a collector has at the end: one tree, in which the worker's own span has its place.
func TestAnInstanceIsATrace(t *testing.T) {
	there := &collector{spans: map[string]sent{}}
	at := httptest.NewServer(there)
	t.Cleanup(at.Close)
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", at.URL)
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "X-Key=a%20b")
	s, _ := served(t, nil)
	c, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()))
	if err != nil {
		t.Fatal(err)
	}
	deployed(t, s, "ask.bpmn", "", "")
	own := tracetest.NewInMemoryExporter()
	provider := trace.NewTracerProvider(trace.WithSyncer(own))
	work := clientotel.Handler(func(context.Context, *client.Job) (client.Object, error) { return client.Object{}, nil }, clientotel.WithTracerProvider(provider))
	if err := c.NewWorker("io.camunda:http-json:1", work).Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	status, text := ask(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances", `{"processDefinitionId":"ask","awaitCompletion":true}`, "", "")
	if status != 200 {
		t.Fatalf("the instance ends with %d %s", status, text)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if err := s.stop(); err != nil { // what waits is sent then
		t.Fatal(err)
	}
	paths := map[string]bool{}
	for id := range there.spans {
		paths[there.path(id)] = true
	}
	for _, want := range []string{"ask", "ask > Begun", "ask > Ask for the version", "ask > Ask for the version > job io.camunda:http-json:1", "ask > Version known"} {
		if !paths[want] {
			t.Errorf("there is no span %q among %v", want, paths)
		}
	}
	spans := own.GetSpans()
	if len(spans) != 1 || there.path(spans[0].Parent.SpanID().String()) != "ask > Ask for the version > job io.camunda:http-json:1" ||
		there.spans[spans[0].Parent.SpanID().String()].TraceID != spans[0].SpanContext.TraceID().String() {
		t.Errorf("the worker's spans are %s", strings.TrimSpace(fmt.Sprintf("%+v", spans)))
	}
}
