package telemetry

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/exporters/otlp/otlptrace"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	resourcepb "go.opentelemetry.io/proto/otlp/resource/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/service"
)

// Options configures an Exporter.
type Options struct {
	Endpoint   string            // OTLP/HTTP URL, such as http://localhost:4318/v1/traces
	Headers    map[string]string // sent with each request
	Attributes map[string]string // resource attributes, including service.name
	Ratio      float64           // fraction of traces to export, from 0 to 1
	Timeout    time.Duration     // per request; defaults to 10 s
	Logger     *slog.Logger      // defaults to slog.Default()
}

const (
	queueSize       = 8192             // spans
	batchSize       = 512              // spans per request
	flushInterval   = time.Second      // maximum delay of an incomplete batch
	maxRetryTime    = 15 * time.Second // per batch
	warningInterval = time.Minute      // minimum time between warnings
)

// Exporter sends traces in the background. It is safe for concurrent use.
type Exporter struct {
	opts        Options
	client      otlptrace.Client
	queue       chan queuedRecord
	stop        context.CancelFunc // cancels the running request
	background  *service.Group
	dropped     atomic.Int64
	lastWarning time.Time
}

type queuedRecord struct {
	cluster string
	record  record.Record
}

// New starts an Exporter. Call Close to stop it.
func New(o Options) *Exporter {
	if o.Timeout <= 0 {
		o.Timeout = 10 * time.Second
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	ctx, stop := context.WithCancel(context.Background())
	e := &Exporter{
		opts:       o,
		client:     newClient(o),
		queue:      make(chan queuedRecord, queueSize),
		stop:       stop,
		background: service.NewGroup(),
	}
	e.background.Go(func() { e.run(ctx) })
	return e
}

// Export queues spans for the finished entities among records, which must be durable. cluster is the cluster id. It
// never blocks.
func (e *Exporter) Export(cluster string, records []record.Record) {
	for _, r := range records {
		if root, finished := finishedRoot(r); !finished || !isSampled(traceOf(cluster, root), e.opts.Ratio) {
			continue
		}
		select {
		case e.queue <- queuedRecord{cluster, r}:
		default:
			e.dropped.Add(1)
		}
	}
}

// Dropped returns the number of spans lost to a full queue or a failed export.
func (e *Exporter) Dropped() int64 { return e.dropped.Load() }

// Traceparent returns the W3C traceparent header for the span of a job in a root process instance.
func (e *Exporter) Traceparent(cluster string, root, job int64) string {
	trace, flags := traceOf(cluster, root), 0
	if isSampled(trace, e.opts.Ratio) {
		flags = sampled
	}
	return fmt.Sprintf("00-%x-%x-%02x", trace, spanID(job), flags)
}

// Close exports the queued spans until ctx is done. Export must not be called afterwards.
func (e *Exporter) Close(ctx context.Context) {
	e.background.Stop()
	defer context.AfterFunc(ctx, e.stop)()
	e.background.Wait()
	e.stop()
}

func (e *Exporter) run(ctx context.Context) {
	tick := time.NewTicker(flushInterval)
	defer tick.Stop()
	var spans []*tracepb.Span
	send := func() {
		if len(spans) > 0 {
			e.send(ctx, spans)
		}
		spans = spans[:0]
	}
	for {
		select {
		case i := <-e.queue:
			if spans = append(spans, spanOf(i.cluster, i.record)); len(spans) >= batchSize {
				send()
			}
		case <-tick.C:
			send()
		case <-e.background.Stopping():
			for len(e.queue) > 0 {
				i := <-e.queue
				if spans = append(spans, spanOf(i.cluster, i.record)); len(spans) >= batchSize {
					send()
				}
			}
			send()
			return
		}
	}
}

// send exports one batch. If all retries fail, the batch is dropped.
func (e *Exporter) send(ctx context.Context, spans []*tracepb.Span) {
	resource := &resourcepb.Resource{}
	for name, value := range e.opts.Attributes {
		resource.Attributes = append(resource.Attributes, attributes(name, value)...)
	}
	scope := &commonpb.InstrumentationScope{Name: "github.com/tutti-io/tutti"}
	err := e.client.UploadTraces(ctx, []*tracepb.ResourceSpans{
		{Resource: resource, ScopeSpans: []*tracepb.ScopeSpans{{Scope: scope, Spans: spans}}},
	})
	if err == nil {
		return
	}
	e.dropped.Add(int64(len(spans)))
	if time.Since(e.lastWarning) > warningInterval {
		e.lastWarning = time.Now()
		e.opts.Logger.Warn("Dropped spans because the export failed. Check OTEL_EXPORTER_OTLP_ENDPOINT.",
			"endpoint", redactURL(e.opts.Endpoint), "dropped", e.Dropped(), "error", err)
	}
}

// newClient returns the OTLP client. It reads the protocol and compression from the environment.
func newClient(o Options) otlptrace.Client {
	headers := map[string]string{}
	if u, err := url.Parse(o.Endpoint); err == nil && u.User != nil {
		password, _ := u.User.Password()
		headers["Authorization"] = "Basic " + base64.StdEncoding.EncodeToString([]byte(u.User.Username()+":"+password))
	}
	maps.Copy(headers, o.Headers)
	// A redirected request would lose its body but keep headers that hold credentials.
	rejectRedirect := func(r *http.Request, _ []*http.Request) error {
		return fmt.Errorf("the endpoint redirects to %s", r.URL.Redacted())
	}
	return otlptracehttp.NewClient(
		otlptracehttp.WithEndpointURL(o.Endpoint),
		otlptracehttp.WithHeaders(headers),
		otlptracehttp.WithHTTPClient(&http.Client{Timeout: o.Timeout, CheckRedirect: rejectRedirect}),
		otlptracehttp.WithRetry(otlptracehttp.RetryConfig{
			Enabled: true, InitialInterval: time.Second, MaxInterval: 5 * time.Second, MaxElapsedTime: maxRetryTime,
		}),
	)
}
