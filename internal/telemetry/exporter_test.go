package telemetry

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestFailingCollectorDoesNotBlock(t *testing.T) {
	for name, answer := range map[string]http.HandlerFunc{
		"silent":   func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body); <-r.Context().Done() },
		"refusing": func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) },
	} {
		t.Run(name, func(t *testing.T) {
			at := httptest.NewServer(answer)
			defer at.Close()
			e := New(Options{Endpoint: at.URL, Ratio: 1, Logger: slog.New(slog.DiscardHandler)})
			all := make([]record.Record, 3*queueSize)
			for i := range all {
				all[i] = &record.ElementInstance{Key: int64(i + 1), RootInstance: 1, StartedAt: 1, EndedAt: 2}
			}
			e.Export("c", all)
			ctx, cancel := context.WithCancel(t.Context())
			cancel()
			e.Close(ctx)
			if got := e.Dropped(); got != int64(len(all)) {
				t.Errorf("%d of %d spans are counted as dropped", got, len(all))
			}
		})
	}
}

// Following a redirect would leak the headers and lose the request body.
func TestRedirectIsNotFollowed(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		t.Errorf("the redirect target received %s with the key %q", r.Method, r.Header.Get("X-Key"))
	}))
	defer elsewhere.Close()
	at := httptest.NewServer(http.RedirectHandler(elsewhere.URL, http.StatusMovedPermanently))
	defer at.Close()
	var log bytes.Buffer
	e := New(Options{
		Endpoint: strings.Replace(at.URL, "//", "//ada:lovelace@", 1),
		Headers:  map[string]string{"X-Key": "k"},
		Ratio:    1,
		Logger:   slog.New(slog.NewTextHandler(&log, nil)),
	})
	e.Export("c", []record.Record{&record.ProcessInstance{Key: 1, RootKey: 1, EndedAt: 1}})
	e.Close(t.Context())
	if logged := log.String(); e.Dropped() != 1 || !strings.Contains(logged, "redirects to "+elsewhere.URL) ||
		strings.Contains(logged, "lovelace") {
		t.Errorf("%d spans are counted as dropped, and the log says %s", e.Dropped(), logged)
	}
}

func TestSamplingKeepsWholeTraces(t *testing.T) {
	sent := 0
	e := &Exporter{opts: Options{Ratio: 0.25}, queue: make(chan queuedRecord, 10_000)}
	for root := int64(1); root <= 1_000; root++ {
		before := len(e.queue)
		e.Export("c", []record.Record{&record.ProcessInstance{Key: root, RootKey: root, EndedAt: 1},
			&record.Job{Key: root + 5_000, RootInstance: root, EndedAt: 1},
			&record.Incident{Key: root, RootInstance: root}})
		n := len(e.queue) - before
		if flag := strings.HasSuffix(e.Traceparent("c", root, 5), "-01"); n != 0 && n != 2 || flag != (n == 2) {
			t.Errorf("of trace %d there are %d spans, and its flag is %v", root, n, flag)
		}
		sent += n / 2
	}
	if sent < 180 || sent > 320 {
		t.Errorf("%d of 1000 traces were sent, want about 250", sent)
	}
}

func TestFromEnvironment(t *testing.T) {
	const endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT=http://c:4318/"
	tutti := map[string]string{"service.name": "tutti"}
	for environ, want := range map[string]*Options{
		"":       nil,
		endpoint: {Endpoint: "http://c:4318/v1/traces", Headers: map[string]string{}, Attributes: tutti, Ratio: 1},
		endpoint + " OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=https://d/x OTEL_EXPORTER_OTLP_HEADERS=a=b%3D,c=d " +
			"OTEL_EXPORTER_OTLP_TIMEOUT=500 OTEL_TRACES_SAMPLER=parentbased_traceidratio OTEL_TRACES_SAMPLER_ARG=0.5 " +
			"OTEL_SERVICE_NAME=shop OTEL_RESOURCE_ATTRIBUTES=service.name=x,zone=eu": {
			Endpoint:   "https://d/x",
			Headers:    map[string]string{"a": "b=", "c": "d"},
			Attributes: map[string]string{"service.name": "shop", "zone": "eu"},
			Ratio:      0.5,
			Timeout:    500 * time.Millisecond,
		},
		endpoint + " OTEL_TRACES_EXPORTER=console,otlp OTEL_TRACES_SAMPLER=traceidratio": {
			Endpoint: "http://c:4318/v1/traces", Headers: map[string]string{}, Attributes: tutti, Ratio: 1,
		},
		endpoint + " OTEL_SDK_DISABLED=true":         nil,
		endpoint + " OTEL_TRACES_EXPORTER=none":      nil,
		endpoint + " OTEL_TRACES_SAMPLER=always_off": nil,
	} {
		if got, err := FromEnvironment(strings.Fields(environ)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s\ngives %+v, %v", environ, got, err)
		}
	}
	for environ, want := range map[string]string{
		"OTEL_EXPORTER_OTLP_ENDPOINT=c:4317": "expected an address such as " +
			"http://localhost:4318",
		"OTEL_EXPORTER_OTLP_ENDPOINT=ada:lovelace@c:4318": "expected an address such as " +
			"http://localhost:4318",
		endpoint + " OTEL_EXPORTER_OTLP_PROTOCOL=grpc":                             "port 4318",
		endpoint + " OTEL_TRACES_SAMPLER=xray":                                     "OTEL_TRACES_SAMPLER: expected",
		endpoint + " OTEL_TRACES_SAMPLER=traceidratio OTEL_TRACES_SAMPLER_ARG=NaN": "expected a number from 0 to 1",
		endpoint + " OTEL_EXPORTER_OTLP_TIMEOUT=10s":                               "expected milliseconds",
	} {
		if _, err := FromEnvironment(strings.Fields(environ)); err == nil || !strings.Contains(err.Error(), want) ||
			strings.Contains(err.Error(), "lovelace") {
			t.Errorf("%s: want %q, got %v", environ, want, err)
		}
	}
}
