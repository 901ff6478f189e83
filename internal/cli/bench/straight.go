package bench

import (
	"context"
	"fmt"
	"sync"
	"time"
)

func (r *run) straightThrough(ctx context.Context) (*StraightThrough, error) {
	id := "bench-straight-" + r.id
	definition, err := r.deploy(ctx, file{id + ".bpmn", straightThroughModel(id)})
	if err != nil {
		return nil, err
	}
	s := &StraightThrough{}
	if s.One, err = r.measureAwait(ctx, definition, 1, 0); err != nil {
		return nil, err
	}
	s.Many, err = r.measureAwait(ctx, definition, r.Connections, r.Rate)
	return s, err
}

// measureAwait measures instance creation with awaitCompletion on the given number of connections.
func (r *run) measureAwait(ctx context.Context, definition []byte, connections int, rate float64) (Await, error) {
	r.Progress(fmt.Sprintf("straight-through: %d connections, %v after %v of warm-up", connections, r.Duration, r.Warmup))
	working, stop := context.WithCancel(ctx)
	defer stop()
	w := r.newWindow(stop, rate)
	usagePerInstance := r.measureUsage(working, w)
	tallies := make([]tally, connections)
	var creating sync.WaitGroup
	for i := range tallies {
		creating.Go(func() { r.createAndAwait(working, r.restClient(i), w, definition, &tallies[i]) })
	}
	creating.Wait()
	if err := w.abortError(ctx); err != nil {
		return Await{}, err
	}
	all := mergeTallies(tallies)
	return Await{
		Load:               r.summarize(w, connections, rate, usagePerInstance, all.count),
		Completed:          all.count,
		CompletedPerSecond: round(float64(all.count)/r.Duration.Seconds(), 1),
		Await:              all.latency.latency(),
	}, nil
}

// createAndAwait runs one connection's request loop.
func (r *run) createAndAwait(ctx context.Context, c *restClient, w *window, definition []byte, t *tally) {
	defer c.close()
	for {
		due, more := w.waitForNext(ctx, r.Warmup)
		if !more {
			return
		}
		if !w.send(ctx, func() error { return c.createAndAwait(ctx, definition) }) {
			continue
		}
		if now := time.Now(); w.contains(now) {
			t.count++
			t.latency.add(now.Sub(due))
		}
	}
}
