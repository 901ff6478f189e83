package service

import (
	"context"
	"errors"
	"sync"
)

// ErrStopped is returned by a Coalescer whose group has stopped.
var ErrStopped = errors.New("the node has stopped")

// Coalescer lets concurrent callers share one run of a function. Unlike with singleflight, a caller gets the result of
// a run that began after its call, so the result reflects everything that happened before the call. Runs never overlap.
type Coalescer[T any] struct {
	group *Group
	wake  chan struct{}

	mu   sync.Mutex
	next *sharedRun[T] // the run that has not begun yet; nil if no caller waits for one
}

type sharedRun[T any] struct {
	done  chan struct{}
	value T
	err   error
}

// NewCoalescer returns a coalescer that calls run in a goroutine of group, with the group's context.
func NewCoalescer[T any](group *Group, run func(context.Context) (T, error)) *Coalescer[T] {
	c := &Coalescer[T]{group: group, wake: make(chan struct{}, 1)}
	group.Go(func() {
		for {
			select {
			case <-c.wake:
			case <-group.Stopping():
				return
			}
			c.mu.Lock()
			r := c.next
			c.next = nil
			c.mu.Unlock()
			r.value, r.err = run(group.Context())
			close(r.done)
		}
	})
	return c
}

// Trigger requests a run without waiting for it.
func (c *Coalescer[T]) Trigger() { c.nextRun() }

func (c *Coalescer[T]) nextRun() *sharedRun[T] {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next == nil {
		c.next = &sharedRun[T]{done: make(chan struct{})}
		Signal(c.wake)
	}
	return c.next
}

// Do returns the result of the next run, ctx's error, or ErrStopped.
func (c *Coalescer[T]) Do(ctx context.Context) (none T, _ error) {
	r := c.nextRun()
	select {
	case <-r.done:
		if r.err == nil || !c.group.IsStopping() {
			return r.value, r.err
		}
	case <-ctx.Done():
		return none, ctx.Err()
	case <-c.group.Stopping():
	}
	return none, ErrStopped
}
