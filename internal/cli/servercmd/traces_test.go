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

// collector is an OTLP endpoint that stores the spans it receives.
type collector struct {
	mu    sync.Mutex
	spans map[string]receivedSpan // by span ID
}

type receivedSpan struct{ TraceID, SpanID, ParentSpanID, Name string }

func (c *collector) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var body struct {
		ResourceSpans []struct {
			ScopeSpans []struct{ Spans []receivedSpan }
		}
	}
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil || r.URL.Path != "/v1/traces" ||
		r.Header.Get("X-Key") != "a b" {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range body.ResourceSpans[0].ScopeSpans[0].Spans {
		// OTLP/JSON allows hex digits in either case.
		s.TraceID, s.SpanID = strings.ToLower(s.TraceID), strings.ToLower(s.SpanID)
		s.ParentSpanID = strings.ToLower(s.ParentSpanID)
		c.spans[s.SpanID] = s
	}
}

// path returns the names of a span's ancestors and the span, root first.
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

func TestInstanceAndWorkerShareOneTrace(t *testing.T) {
	received := &collector{spans: map[string]receivedSpan{}}
	at := httptest.NewServer(received)
	t.Cleanup(at.Close)
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", at.URL)
	t.Setenv("OTEL_EXPORTER_OTLP_PROTOCOL", "http/json")
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "X-Key=a%20b")
	s, _ := startTestServer(t, nil)
	c, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()))
	if err != nil {
		t.Fatal(err)
	}
	deployGuideModel(t, s, "ask.bpmn", "", "")
	workerSpans := tracetest.NewInMemoryExporter()
	provider := trace.NewTracerProvider(trace.WithSyncer(workerSpans))
	work := clientotel.Handler(func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, nil
	}, clientotel.WithTracerProvider(provider))
	if err := c.NewWorker("io.camunda:http-json:1", work).Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	status, text := doRequest(t, http.DefaultClient, "POST", s.url()+"/v2/process-instances",
		`{"processDefinitionId":"ask","awaitCompletion":true}`, "", "")
	if status != 200 {
		t.Fatalf("the instance ends with %d %s", status, text)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if err := s.stop(); err != nil { // flushes pending spans
		t.Fatal(err)
	}
	paths := map[string]bool{}
	for id := range received.spans {
		paths[received.path(id)] = true
	}
	for _, want := range []string{"ask", "ask > Begun", "ask > Ask for the version",
		"ask > Ask for the version > job io.camunda:http-json:1", "ask > Version known"} {
		if !paths[want] {
			t.Errorf("there is no span %q among %v", want, paths)
		}
	}
	spans := workerSpans.GetSpans()
	if len(spans) != 1 ||
		received.path(spans[0].Parent.SpanID().String()) != "ask > Ask for the version > job io.camunda:http-json:1" ||
		received.spans[spans[0].Parent.SpanID().String()].TraceID != spans[0].SpanContext.TraceID().String() {
		t.Errorf("the worker's spans are %s", strings.TrimSpace(fmt.Sprintf("%+v", spans)))
	}
}
