package client

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// RunOnce activates up to [Concurrency] available jobs without waiting, processes them sequentially on the caller's
// goroutine and returns their number. It suits tests and scheduled programs, needs no Start and may be called
// repeatedly.
//
// It returns activation and context errors. Handler errors are treated as in [Worker.Run].
func (w *Worker) RunOnce(ctx context.Context) (int, error) {
	if w.jobType == "" || w.handler == nil {
		return 0, fmt.Errorf("running the worker for %q: a job type and a handler are required", w.jobType)
	}
	jobs, err := w.activate(ctx, w.options.concurrency, -time.Millisecond)
	if err != nil || len(jobs) == 0 {
		return 0, err
	}
	handlerCtx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	var own sync.WaitGroup
	defer own.Wait()
	extending, stopExtending := context.WithCancel(handlerCtx)
	defer stopExtending()
	if w.options.extend {
		own.Go(func() { w.extendLocks(extending) })
	}
	taken := make([]*Job, len(jobs))
	for i := range jobs {
		taken[i] = w.trackJob(handlerCtx, &jobs[i])
	}
	defer func() { // also runs after runtime.Goexit in a handler
		for _, job := range taken {
			w.untrackJob(job)
		}
	}()
	for i, job := range taken {
		if ctx.Err() != nil {
			return i, ctx.Err()
		}
		w.processJob(handlerCtx, job)
	}
	return len(taken), nil
}
