package client

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net/http/httptrace"
	"sync/atomic"
	"time"
)

// freeCapacity returns how many more jobs the worker can accept.
func (w *Worker) freeCapacity() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.options.concurrency - len(w.running)
}

// capacityWait is how long a nearly full worker waits for more capacity, so that it polls less often.
const capacityWait = 10 * time.Millisecond

// awaitCapacity returns the number of jobs to request, or 0 if ctx is done. It waits for a quarter of the slots, but at
// most capacityWait once one is free.
func (w *Worker) awaitCapacity(ctx context.Context) int {
	enough := max(w.options.concurrency/4, 1)
	var late <-chan time.Time
	for {
		n := w.freeCapacity()
		if n >= enough {
			return n
		}
		if n > 0 && late == nil {
			timer := time.NewTimer(capacityWait)
			defer timer.Stop()
			late = timer.C
		}
		select {
		case <-w.freed:
		case <-late:
			return w.freeCapacity()
		case <-ctx.Done():
			return 0
		}
	}
}

// poll activates and starts jobs until ctx is done.
func (w *Worker) poll(ctx, handlerCtx context.Context) {
	if w.options.jitter > 0 && sleep(ctx, w.stopping, rand.N(w.options.jitter)) != nil {
		return
	}
	idle, failures := 0, 0
	for ctx.Err() == nil {
		n := w.awaitCapacity(ctx)
		if n == 0 {
			return
		}
		start := w.client.now()
		jobs, err := w.activate(ctx, n, w.options.poll)
		switch {
		case err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)):
			return
		case err != nil:
			failures++
			w.backOffAfterError(ctx, failures, err)
			continue
		}
		failures = 0
		for i := range jobs {
			w.startJob(handlerCtx, &jobs[i])
		}
		// Back off if the cluster does not support long polling.
		if len(jobs) == 0 && w.client.now().Sub(start) < max(w.options.poll/4, minLongPoll) {
			idle++
			if sleep(ctx, w.stopping, min(50*time.Millisecond<<min(idle, 7), 5*time.Second)) != nil {
				return
			}
			continue
		}
		idle = 0
	}
}

// minLongPoll is the duration below which an empty poll triggers backoff.
const minLongPoll = 20 * time.Millisecond

func (w *Worker) activate(ctx context.Context, n int, timeout time.Duration) ([]ActivatedJobResult, error) {
	body := JobActivationRequest{
		Type: w.jobType, Worker: w.options.name, Timeout: Duration(w.options.timeout), MaxJobsToActivate: n,
		FetchVariable: w.options.fetch, TenantIDs: w.options.tenants, RequestTimeout: Duration(timeout),
	}
	if w.options.lease {
		body.WithLease = NotNull(true)
	}
	if w.options.assigned {
		body.TenantIDs, body.TenantFilter = nil, TenantFilterAssigned
	}
	arriving, done := cancelUntilResponse(context.WithValue(ctx, workerKey{}, w))
	defer done()
	resp, err := w.client.ActivateJobs(arriving, body, NoRetry())
	if err != nil {
		return nil, err
	}
	return resp.Jobs, nil
}

type workerKey struct{}

// WorkerFromContext returns the worker that sent a job activation request, or nil for other requests. It is for [Hooks]
// and transports.
func WorkerFromContext(ctx context.Context) *Worker {
	w, _ := ctx.Value(workerKey{}).(*Worker)
	return w
}

// cancelUntilResponse returns a context that follows ctx's cancellation only until the first response byte. Dropping a
// response would leave its jobs locked until they time out.
func cancelUntilResponse(ctx context.Context) (context.Context, context.CancelFunc) {
	inner, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var responded atomic.Bool
	ended := context.AfterFunc(ctx, func() {
		if !responded.Load() {
			cancel()
		}
	})
	trace := &httptrace.ClientTrace{
		GetConn: func(string) {
			responded.Store(false)
			if ctx.Err() != nil {
				cancel()
			}
		},
		GotFirstResponseByte: func() { responded.Store(true) },
	}
	return httptrace.WithClientTrace(inner, trace), func() { ended(); cancel() }
}

// backOffAfterError logs a failed poll and sleeps with exponential backoff.
func (w *Worker) backOffAfterError(ctx context.Context, times int, err error) {
	level := slog.LevelWarn
	if times > 1 {
		level = slog.LevelDebug // warn once per outage
	}
	w.client.log.LogAttrs(ctx, level, "job activation failed; retrying", slog.String("type", w.jobType),
		slog.Any("error", err))
	limit := Retry{Base: 100 * time.Millisecond, Max: 10 * time.Second}
	_ = sleep(ctx, w.stopping, max(limit.delay(times, retryAfter(headerOf(err), w.client.now())), 20*time.Millisecond))
}
