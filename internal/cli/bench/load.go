package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

// maxFailures is the number of consecutive failures after which a run is aborted.
const maxFailures = 200

// window holds the measurement interval, pacing and error counters of one load.
type window struct {
	from, to  time.Time
	interval  time.Duration // between creations across all connections; 0 means unlimited
	scheduled atomic.Int64

	refused             atomic.Int64
	failed              atomic.Int64
	consecutiveFailures atomic.Int64
	first               sync.Once
	firstErr            string
	cancel              context.CancelFunc
}

func (r *run) newWindow(cancel context.CancelFunc, rate float64) *window {
	w := &window{cancel: cancel}
	w.from = time.Now().Add(r.Warmup)
	w.to = w.from.Add(r.Duration)
	if rate > 0 {
		w.interval = time.Duration(float64(time.Second) / rate)
	}
	return w
}

func (w *window) contains(t time.Time) bool { return !t.Before(w.from) && t.Before(w.to) }

// waitForNext waits until the next creation is due and returns that time. It returns false after the window ends.
func (w *window) waitForNext(ctx context.Context, warmup time.Duration) (time.Time, bool) {
	now := time.Now()
	if w.interval > 0 {
		due := w.from.Add(-warmup).Add(time.Duration(w.scheduled.Add(1)) * w.interval)
		if !service.Sleep(ctx, due.Sub(now)) {
			return due, false
		}
		now = due
	}
	return now, now.Before(w.to) && ctx.Err() == nil
}

func (w *window) recordFailure(err error) {
	w.first.Do(func() { w.firstErr = err.Error() })
	w.failed.Add(1)
	if w.consecutiveFailures.Add(1) > maxFailures {
		w.cancel()
	}
}

// send performs a request, retrying on backpressure. It reports whether the request succeeded, and counts failures.
func (w *window) send(ctx context.Context, request func() error) bool {
	for attempt := 0; ; attempt++ {
		switch err := request(); {
		case err == nil:
			if w.consecutiveFailures.Load() != 0 {
				w.consecutiveFailures.Store(0)
			}
			return true
		case ctx.Err() != nil:
			return false
		case !errors.Is(err, errBackpressure):
			w.recordFailure(err)
			service.Sleep(ctx, 10*time.Millisecond)
			return false
		}
		w.refused.Add(1)
		longest := min(5<<min(attempt, 6), 200)
		if !service.Sleep(ctx, time.Duration(1+rand.IntN(longest))*time.Millisecond) {
			return false
		}
	}
}

// summarize returns the measurements common to all scenarios.
func (r *run) summarize(
	w *window, connections int, rate float64,
	usagePerInstance func(instances int64) (cpu, generator *float64, written *int64), instances int64,
) Load {
	l := Load{
		Seconds: round(r.Duration.Seconds(), 3), Connections: connections, Rate: rate,
		Rejected: w.refused.Load(), Failed: w.failed.Load(), FirstError: w.firstErr,
	}
	l.ServerCPU, l.GeneratorCPU, l.Written = usagePerInstance(instances)
	return l
}

// measureUsage samples the server's and the generator's resource usage at both ends of the window. The returned
// function waits for the second sample and returns the usage per instance.
func (r *run) measureUsage(ctx context.Context, w *window) func(int64) (cpu, generator *float64, written *int64) {
	type sample struct {
		server, own usage
		ok, ownOK   bool
	}
	take := func(at time.Time) sample {
		service.Sleep(ctx, time.Until(at))
		var s sample
		s.server, s.ok = readUsage(r.PID)
		s.own, s.ownOK = readUsage(os.Getpid())
		return s
	}
	var before, after sample
	done := make(chan struct{})
	go func() {
		before = take(w.from)
		after = take(w.to)
		close(done)
	}()
	return func(instances int64) (cpu, generator *float64, written *int64) {
		<-done
		if instances == 0 {
			return nil, nil, nil
		}
		share := func(d time.Duration) *float64 {
			ms := round(float64(d)/float64(time.Millisecond)/float64(instances), 4)
			return &ms
		}
		if before.ok && after.ok {
			bytes := (after.server.written - before.server.written) / instances
			cpu, written = share(after.server.cpu-before.server.cpu), &bytes
		}
		if before.ownOK && after.ownOK {
			generator = share(after.own.cpu - before.own.cpu)
		}
		return cpu, generator, written
	}
}

// abortError returns the reason why the load was aborted, or nil.
func (w *window) abortError(ctx context.Context) error {
	if w.consecutiveFailures.Load() > maxFailures {
		return fmt.Errorf("gave up after %d failures in a row, the first: %s", maxFailures, w.firstErr)
	}
	return ctx.Err()
}
