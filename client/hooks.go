package client

import (
	"context"
	"log/slog"
	"net/http"
	"time"
)

// Hooks are optional callbacks for tracing and metrics. They run on the caller's goroutine and must not block.
type Hooks struct {
	// Call runs before each call. It returns the context for the call and a function that runs once when the call ends.
	Call func(context.Context, Call) (context.Context, func(Outcome))
	// Attempt runs before each HTTP request and may set headers such as traceparent.
	Attempt func(ctx context.Context, r *http.Request, attempt int)
	// Retry runs before each retry delay.
	Retry func(ctx context.Context, call Call, attempt int, wait time.Duration, err error)
	// Load runs when the backpressure severity or limit changes. It must not call the client.
	Load func(Load)
}

// Call is one call of an operation.
type Call struct {
	Operation string // "updateUserTask"
	Method    string // "PATCH"
	Route     string // "/user-tasks/{userTaskKey}", for names of low cardinality
	Subject   string // the keys and ids of the path
}

// Outcome is how a call ended.
type Outcome struct {
	Status   int // HTTP status of the last response, or 0
	Attempts int
	Duration time.Duration
	Err      error
}

func (r *request) call() Call {
	return Call{Operation: r.op.id, Method: r.op.method, Route: r.op.path, Subject: r.subject}
}

func noopFinish(int, int, error) {}

// observe runs the Call hooks. The returned function reports the outcome to the hooks and the log.
func (c *Client) observe(ctx context.Context, r *request) (context.Context, func(status, attempts int, err error)) {
	logs := c.log.Enabled(ctx, slog.LevelDebug)
	if len(c.hooks) == 0 && !logs {
		return ctx, noopFinish
	}
	start, call := c.now(), r.call()
	var ends []func(Outcome)
	for _, h := range c.hooks {
		if h.Call == nil {
			continue
		}
		inner, end := h.Call(ctx, call)
		if inner != nil {
			ctx = inner
		}
		if end != nil {
			ends = append(ends, end)
		}
	}
	return ctx, func(status, attempts int, err error) {
		o := Outcome{Status: status, Attempts: attempts, Duration: c.now().Sub(start), Err: err}
		for i := len(ends) - 1; i >= 0; i-- {
			ends[i](o)
		}
		if logs {
			c.log.LogAttrs(ctx, slog.LevelDebug, "called the cluster", slog.String("operation", call.Operation),
				slog.String("subject", call.Subject),
				slog.Int("status", status), slog.Int("attempts", attempts), slog.Duration("duration", o.Duration),
				slog.Any("error", err))
		}
	}
}

func (c *Client) notifyAttempt(ctx context.Context, r *request, h *http.Request, attempt int) {
	for _, hook := range c.hooks {
		if hook.Attempt != nil {
			hook.Attempt(ctx, h, attempt)
		}
	}
}

func (c *Client) notifyRetry(ctx context.Context, r *request, attempt int, wait time.Duration, err error) {
	for _, h := range c.hooks {
		if h.Retry != nil {
			h.Retry(ctx, r.call(), attempt, wait, err)
		}
	}
	c.log.LogAttrs(ctx, slog.LevelInfo, "retrying request", slog.String("operation", r.op.id),
		slog.String("subject", r.subject),
		slog.Int("attempt", attempt), slog.Duration("wait", wait), slog.Any("error", err))
}

// notifyLoad reports a backpressure change to the hooks and the log.
func (c *Client) notifyLoad(l Load) {
	for _, h := range c.hooks {
		if h.Load != nil {
			h.Load(l)
		}
	}
	c.log.LogAttrs(context.Background(), slog.LevelDebug, "backpressure changed",
		slog.String("severity", l.Severity.String()), slog.Int("limit", l.Limit))
}
