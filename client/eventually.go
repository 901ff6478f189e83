package client

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Eventually polls read until wanted accepts its result. A nil wanted accepts any result. Use it with eventually
// consistent clusters; Tutti reads its own writes, so one read suffices there.
//
//	task, err := client.Eventually(ctx, c, func(ctx context.Context) (*client.UserTaskSearchQueryResult, error) {
//		return c.SearchUserTasks(ctx, query)
//	}, func(r *client.UserTaskSearchQueryResult) bool { return len(r.Items) > 0 })
//
// It keeps polling after 404, 429, 502, 503 and 504, and returns other errors immediately. When ctx or the [Within]
// timeout expires it returns an [*EventuallyError]. The interval is 500 ms unless [Every] or
// CAMUNDA_SDK_EVENTUAL_POLL_DEFAULT_MS sets it.
func Eventually[T any](
	ctx context.Context, c *Client, read func(context.Context) (T, error), wanted func(T) bool, opts ...EventuallyOption,
) (T, error) {
	o := eventuallyOptions{within: 10 * time.Second, every: c.pollInterval}
	if o.every <= 0 {
		o.every = 500 * time.Millisecond
	}
	for _, option := range opts {
		option(&o)
	}
	bounded, cancel := context.WithTimeout(ctx, o.within)
	defer cancel()
	start := c.now()
	var last error // the last error not caused by the timeout
	for reads := 1; ; reads++ {
		value, err := read(bounded)
		if err == nil && (wanted == nil || wanted(value)) {
			return value, nil
		}
		transient := errors.Is(err, ErrNotFound) || errors.Is(err, ErrBackpressure) || isTransientStatus(statusOf(err))
		if err != nil && !transient && bounded.Err() == nil {
			return value, err
		}
		if bounded.Err() == nil || !isContextError(err) {
			last = err
		}
		if sleep(bounded, c.closed, o.every) == nil && bounded.Err() == nil {
			continue
		}
		return value, &EventuallyError{Reads: reads, After: c.now().Sub(start), Err: last, context: bounded.Err()}
	}
}

// EventuallyOption changes how [Eventually] waits.
type EventuallyOption func(*eventuallyOptions)

type eventuallyOptions struct{ within, every time.Duration }

// Within sets the polling timeout. The default is 10 seconds.
func Within(d time.Duration) EventuallyOption { return func(o *eventuallyOptions) { o.within = d } }

// Every sets the polling interval.
func Every(d time.Duration) EventuallyOption { return func(o *eventuallyOptions) { o.every = d } }

// EventuallyError reports that [Eventually] stopped before its condition was met.
type EventuallyError struct {
	Reads   int
	After   time.Duration
	Err     error // the last read's error; nil if the read succeeded
	context error
}

// Error implements error.
func (e *EventuallyError) Error() string {
	text := fmt.Sprintf("condition not met after %d reads in %v", e.Reads, e.After.Round(time.Millisecond))
	if e.Err != nil {
		text += ": " + e.Err.Error()
	}
	return text
}

// Unwrap returns the last read's error and the context's error.
func (e *EventuallyError) Unwrap() []error {
	var errs []error
	for _, err := range []error{e.Err, e.context} {
		if err != nil {
			errs = append(errs, err)
		}
	}
	return errs
}
