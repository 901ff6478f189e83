package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

// RunInBackground starts a finite task that outlives the current request. Close cancels its context, and both Close and
// WaitIdle wait for it. If the cluster is already closing, RunInBackground does nothing and returns false.
func (c *Cluster) RunInBackground(task func(context.Context)) bool {
	return c.tasks.start(c.background, task)
}

// RunPeriodically calls task after each interval until the cluster closes. WaitIdle does not wait for it.
func (c *Cluster) RunPeriodically(interval time.Duration, task func()) {
	c.background.Every(interval, task)
}

// taskSet tracks finite background tasks so that WaitIdle can wait for them.
type taskSet struct {
	mu   sync.Mutex
	done []<-chan struct{} // one per task, closed when it returns

	started atomic.Int64 // number of tasks so far
}

// start runs task in group and reports whether the group accepted it.
func (s *taskSet) start(group *service.Group, task func(context.Context)) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	done := make(chan struct{})
	started := group.Go(func() {
		defer close(done)
		task(group.Context())
	})
	if started {
		s.started.Add(1)
		s.done = append(slices.DeleteFunc(s.done, isClosed), done)
	}
	return started
}

// wait blocks until all tasks started before the call have returned.
func (s *taskSet) wait(ctx context.Context) error {
	s.mu.Lock()
	pending := slices.Clone(s.done)
	s.mu.Unlock()
	for _, done := range pending {
		select {
		case <-done:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
