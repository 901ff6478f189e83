package exporter

import (
	"encoding/json"
	"encoding/pem"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/stream"
)

// exampleSecret is from the test vector of Standard Webhooks.
const exampleSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

func writeFile(t *testing.T, text []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// tryOpen opens an exporter from the entries of a YAML flow mapping.
func tryOpen(t *testing.T, settings string) (*stream.Exporter, error) {
	c, _, err := config.Load(config.Sources{File: writeFile(t, []byte("tutti.exporters.e: {"+settings+"}"))})
	if err != nil {
		t.Fatal(err)
	}
	all, err := Open(t.Context(), c.Exporters, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { Close(all) })
	return all[0], nil
}

func mustOpen(t *testing.T, settings string) *stream.Exporter {
	e, err := tryOpen(t, settings)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func variableEvents(values ...string) (events []stream.Event) {
	for i, value := range values {
		v := &record.Variable{Key: 7, Name: "v", Value: []byte(value)}
		events = append(events, stream.Event{Event: record.Event{Action: record.Created, Entity: v},
			Partition: 2, Position: 30, Writer: 255, Index: i, Time: 1500})
	}
	return events
}

func TestInvalidSettings(t *testing.T) {
	const hook, broker = "webhook.url: 'http://h', ", "kafka.brokers: 'h:1', "
	for settings, want := range map[string]string{
		"webhook.url: example.com/hidden":      "expected a webhook URL",
		"webhook.url: 'http://h:80800/hidden'": "port from 1 to 65535",
		hook + "webhook.secret: hidden":        "24 to 64 bytes",
		hook + `webhook.authorization: "a\nb"`: "one line",
		hook + "tls.enabled: true":             "https://",
		hook + "types: incident.raised":        `found "incident.raised"`,
		hook + "types: variable.*":             "needs the setting variables",
		hook + "types: inc*, variables: a":     "add variable.* to types",
		"kafka.brokers: host":                  `found "host"`,
		"kafka.brokers: u:hidden@h:1":          "use kafka.sasl",
		broker + "kafka.topic: ..":             "kafka.topic",
		broker + "kafka.topic: a/b":            "kafka.topic",
		broker + "kafka.sasl.password: hidden": "a username and a password",
		broker + "tls.ca: exporter.go":         "expected PEM certificates",
		broker + "tls.key: exporter.go":        "a pair of PEM files",

		broker + "kafka.sasl: {username: u, password: hidden}": "expected PLAIN",
	} {
		if _, err := tryOpen(t, settings); err == nil || !strings.Contains(err.Error(), want) ||
			strings.Contains(err.Error(), "hidden") {
			t.Errorf("%s: got %v, want %q", settings, err, want)
		}
	}
}

func TestFilters(t *testing.T) {
	events := []record.Event{
		{Action: record.Created, Entity: &record.Incident{DefinitionID: "p", TenantID: "a"}},
		{Action: record.Resolved, Entity: &record.Incident{DefinitionID: "q", TenantID: "a"}},
		{Action: record.Created, Entity: &record.UserTask{DefinitionID: "p", TenantID: "b"}},
		{Action: record.Created, Entity: &record.Variable{DefinitionID: "p", TenantID: "a", Name: "x"}},
		{Action: record.Updated, Entity: &record.Variable{DefinitionID: "p", TenantID: "b", Name: "y"}},
	}
	for settings, want := range map[string]string{
		"":                                     "+++--",
		"variables: x":                         "++++-",
		"variables: '*', tenants: b":           "--+-+",
		"processes: p, tenants: a":             "+----",
		"types: '*.created'":                   "+-+--",
		"types: io.tutti.incident.resolved.v1": "-+---",
	} {
		e := mustOpen(t, "webhook.url: 'http://h', "+settings)
		for i, event := range events {
			if e.Accepts(event) != (want[i] == '+') {
				t.Errorf("%q: event %d, want %s", settings, i, want)
			}
		}
	}
}

func TestAuditLogIsExportedOnlyOnRequest(t *testing.T) {
	entries := []*record.Audit{{DefinitionID: "p", TenantID: "a"}, {TenantID: "b"}, {}}
	for settings, want := range map[string]string{
		"":                                     "---",
		"types: '*.created'":                   "---",
		"types: ['*', audit-log.*]":            "+++",
		"types: io.tutti.audit-log.created.v1": "+++",
		"types: audit-log.*, tenants: b":       "-+-",
		"types: audit-log.*, processes: p":     "+--",
	} {
		e := mustOpen(t, "webhook.url: 'http://h', "+settings)
		for i, entry := range entries {
			if e.Accepts(record.Event{Action: record.Created, Entity: entry}) != (want[i] == '+') {
				t.Errorf("%q: entry %d, want %s", settings, i, want)
			}
		}
	}
}

func TestGapAndOversizedEvents(t *testing.T) {
	const envelope = `{"specversion":"1.0","source":"/tutti","id":"2-30-ff-0","time":"1970-01-01T00:00:01.500Z","type":`
	oversized := variableEvents(strings.Repeat("1", 1<<20))[0]
	gap := oversized
	gap.Event, gap.Gap = record.Event{}, &stream.Gap{First: 30, Last: 41}
	enc := newEncoder(config.DefaultExporter())
	for e, want := range map[*stream.Event]string{
		&oversized: `"io.tutti.variable.created.v1","subject":"7","dataomitted":true}`,
		&gap:       `"io.tutti.stream.gap.v1","data":{"partitionId":2,"firstPosition":30,"lastPosition":41}}`,
	} {
		if got := string(enc.append(nil, e)); got != envelope+want {
			t.Errorf("got %.300s, want %s", got, envelope+want)
		}
	}
}

func TestDocsListEveryEventType(t *testing.T) {
	page, _ := docs.Files.ReadFile("exporters.md")
	for _, e := range entities {
		row := "| `" + e.name + "` | `" + strings.Join(e.actions, "`, `") + "` |"
		if e.name != "" && !strings.Contains(string(page), row) {
			t.Errorf("docs/exporters.md lacks the row %s", row)
		}
	}
}

func TestSignatureMatchesTheSpecification(t *testing.T) {
	const want = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
	w := mustOpen(t, "webhook: {url: 'http://h', secret: ["+exampleSecret+", "+exampleSecret+"]}").Sink.(*webhook)
	if got := w.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`)); got != want+" "+want {
		t.Errorf("got %s, want %s twice", got, want)
	}
}

func TestWebhookRequests(t *testing.T) {
	headers, bodies := make(chan http.Header, 1), make(chan []byte, 1)
	server := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		headers <- r.Header
		bodies <- body
	}))
	defer server.Close()
	ca := writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	for _, tc := range []struct {
		settings, id, mediaType, start string
		delivered                      int
	}{
		{"", "2-30-ff-0_2-30-ff-2", batchMediaType, "[", 3},
		{"max-event-size: 1KB", "2-30-ff-0_2-30-ff-1", batchMediaType, "[", 2},
		{"webhook.batch-size: 1", "2-30-ff-0", eventMediaType, "{", 1},
	} {
		w := mustOpen(t, "webhook: {url: '"+server.URL+"', authorization: Bearer x, secret: "+exampleSecret+
			"}, tls.ca: '"+ca+"', "+tc.settings).Sink.(*webhook)
		if n, err := w.Export(t.Context(), variableEvents("1", "2", strings.Repeat("3", 600))); n != tc.delivered {
			t.Fatalf("%q: delivered %d (%v), want %d", tc.settings, n, err, tc.delivered)
		}
		h, body := <-headers, <-bodies
		if h.Get("webhook-id") != tc.id || h.Get("Content-Type") != tc.mediaType || h.Get("Authorization") != "Bearer x" ||
			h.Get("webhook-signature") != w.sign(tc.id, h.Get("webhook-timestamp"), body) ||
			!json.Valid(body) || string(body[:1]) != tc.start || strings.Count(string(body), "specversion") != tc.delivered {
			t.Errorf("%q: got %v %s", tc.settings, h, body)
		}
	}
}

func TestWebhookFailures(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/moved":
			http.Redirect(w, r, "/login", http.StatusFound)
		case "/busy":
			w.Header().Set("Retry-After", "300")
			w.WriteHeader(http.StatusTooManyRequests)
		case "/broken":
			panic(http.ErrAbortHandler)
		}
	}))
	defer server.Close()
	for path, attempts := range map[string][]string{"/moved": {"302"}, "/busy": {"429", "Retry-After"}, "/broken": {""}} {
		e := mustOpen(t, "webhook.url: '"+server.URL+path+"'")
		for _, want := range attempts {
			n, err := e.Sink.Export(t.Context(), variableEvents("1"))
			if n != 0 || err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error()+e.Target, path) {
				t.Errorf("%s: delivered %d with error %v, want %q without the path", path, n, err, want)
			}
		}
	}
}
