package telemetry

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Options say where traces go.
type Options struct {
	Endpoint   string            // takes OTLP over HTTP, such as http://localhost:4318/v1/traces
	Headers    map[string]string // of each request
	Attributes map[string]string // of this program; service.name among them
	Ratio      float64           // of the traces that are sent; 1: all
	Timeout    time.Duration     // of a request; 0: 10 s
	Logger     *slog.Logger      // nil: slog.Default
}

const (
	room    = 8192        // records that wait to be sent
	batch   = 512         // spans of one request
	pause   = time.Second // after which fewer are sent, too
	tries   = 4           // of one request
	silence = time.Minute // between two complaints
)

// Exporter sends traces. Its methods may be called from any goroutine.
type Exporter struct {
	o       Options
	http    *http.Client
	queue   chan item
	stop    context.CancelFunc // gives up what is under way
	closing chan struct{}
	done    chan struct{}
	once    sync.Once
	dropped atomic.Int64
	told    time.Time // when it last complained
}

type item struct {
	cluster string
	record  record.Record
}

// New begins to send.
func New(o Options) *Exporter {
	if o.Timeout <= 0 {
		o.Timeout = 10 * time.Second
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	ctx, stop := context.WithCancel(context.Background())
	// A request that is led elsewhere would arrive there without its spans, but with the headers that prove who sends them.
	direct := &http.Client{Timeout: o.Timeout, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	e := &Exporter{o: o, http: direct, queue: make(chan item, room), stop: stop, closing: make(chan struct{}), done: make(chan struct{})}
	go e.run(ctx)
	return e
}

// Take takes durable records of a cluster, which is known by a name that its nodes share. It never waits.
func (e *Exporter) Take(cluster string, records []record.Record) {
	for _, r := range records {
		if root, yes := ended(r); !yes || !wanted(traceOf(cluster, root), e.o.Ratio) {
			continue
		}
		select {
		case e.queue <- item{cluster, r}:
		default:
			e.dropped.Add(1)
		}
	}
}

// Dropped is how many spans were not sent, for want of room or of somebody who takes them.
func (e *Exporter) Dropped() int64 { return e.dropped.Load() }

// Traceparent is the span of a job as W3C's trace context writes it.
func (e *Exporter) Traceparent(cluster string, root, job int64) string {
	trace, flags := traceOf(cluster, root), 0
	if wanted(trace, e.o.Ratio) {
		flags = sampled
	}
	return fmt.Sprintf("00-%s-%s-%02x", hex.EncodeToString(trace[:]), spanID(job), flags)
}

// Close sends what waits, until ctx is done. Nothing may be taken any more.
func (e *Exporter) Close(ctx context.Context) {
	e.once.Do(func() { close(e.closing) })
	defer context.AfterFunc(ctx, e.stop)()
	<-e.done
	e.stop()
}

func (e *Exporter) run(ctx context.Context) {
	defer close(e.done)
	tick := time.NewTicker(pause)
	defer tick.Stop()
	var spans []span
	send := func() {
		if len(spans) > 0 {
			e.send(ctx, spans)
		}
		spans = spans[:0]
	}
	for {
		select {
		case i := <-e.queue:
			if spans = append(spans, spanOf(i.cluster, i.record)); len(spans) >= batch {
				send()
			}
		case <-tick.C:
			send()
		case <-e.closing:
			for len(e.queue) > 0 {
				i := <-e.queue
				if spans = append(spans, spanOf(i.cluster, i.record)); len(spans) >= batch {
					send()
				}
			}
			send()
			return
		}
	}
}

// send sends spans, several times if need be. Those that nobody takes are dropped: others wait behind them.
func (e *Exporter) send(ctx context.Context, spans []span) {
	var attributes []attribute
	for name, text := range e.o.Attributes {
		attributes = append(attributes, attribute{name, value{text}})
	}
	type object = map[string]any
	body, err := json.Marshal(object{"resourceSpans": []object{{"resource": object{"attributes": attributes},
		"scopeSpans": []object{{"scope": object{"name": "github.com/tutti-io/tutti"}, "spans": spans}}}}})
	for try, again := 0, err == nil; again && try < tries && (try == 0 || e.wait(ctx, pause<<try)); try++ {
		if again, err = e.post(ctx, body); err == nil {
			return
		}
	}
	e.dropped.Add(int64(len(spans)))
	if time.Since(e.told) > silence {
		e.told = time.Now()
		e.o.Logger.Warn("Traces were dropped: nobody takes them where OTEL_EXPORTER_OTLP_ENDPOINT says.", "endpoint", withoutLogin(e.o.Endpoint), "dropped", e.Dropped(), "error", err)
	}
}

// wait waits between two tries, unless the end has come.
func (e *Exporter) wait(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
	case <-e.closing:
	}
	return false
}

// post makes one request, and tells whether another one could do better.
func (e *Exporter) post(ctx context.Context, body []byte) (again bool, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, e.o.Endpoint, bytes.NewReader(body))
	if err != nil {
		return false, err
	}
	for name, text := range e.o.Headers {
		r.Header.Set(name, text)
	}
	r.Header.Set("Content-Type", "application/json")
	answer, err := e.http.Do(r)
	if err != nil {
		return true, err
	}
	defer answer.Body.Close()
	_, _ = io.Copy(io.Discard, io.LimitReader(answer.Body, 64<<10)) // so that the connection can be used again
	switch answer.StatusCode {
	case http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return true, fmt.Errorf("the answer is %s", answer.Status)
	}
	if to := answer.Header.Get("Location"); answer.StatusCode/100 == 3 && to != "" {
		return false, fmt.Errorf("the answer is %s: the endpoint has moved to %s", answer.Status, withoutLogin(to))
	}
	if answer.StatusCode/100 != 2 {
		return false, fmt.Errorf("the answer is %s", answer.Status)
	}
	return false, nil
}
