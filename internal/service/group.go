// Package service provides the lifecycle of background goroutines. A component creates a [Group] when it opens, starts
// its goroutines with Go or Every, and calls Stop and Wait when it closes.
package service

import (
	"context"
	"sync"
	"time"
)

// Group is a set of goroutines that stop together. It is safe for concurrent use and cannot be restarted.
type Group struct {
	ctx     context.Context
	cancel  context.CancelFunc
	mu      sync.Mutex // orders Go and Stop, so that no goroutine starts after Stop
	running sync.WaitGroup
}

// NewGroup returns an empty group.
func NewGroup() *Group {
	g := &Group{}
	g.ctx, g.cancel = context.WithCancel(context.Background())
	return g
}

// Go calls run in a new goroutine, which must return soon after Stop. After Stop, Go does nothing and returns false.
func (g *Group) Go(run func()) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.IsStopping() {
		return false
	}
	g.running.Go(run)
	return true
}

// Every calls run in the background after each interval until the group stops. Calls never overlap.
func (g *Group) Every(interval time.Duration, run func()) {
	g.Go(func() {
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for !g.IsStopping() {
			select {
			case <-ticker.C:
				run()
			case <-g.Stopping():
			}
		}
	})
}

// Context returns a context that Stop cancels.
func (g *Group) Context() context.Context { return g.ctx }

// WithStop returns a child of ctx that is also canceled when the group stops.
func (g *Group) WithStop(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	detach := context.AfterFunc(g.ctx, cancel)
	return ctx, func() {
		detach()
		cancel()
	}
}

// Stopping returns a channel that Stop closes.
func (g *Group) Stopping() <-chan struct{} { return g.ctx.Done() }

// IsStopping reports whether Stop has been called.
func (g *Group) IsStopping() bool { return g.ctx.Err() != nil }

// Stop signals the goroutines to return and reports whether this was the first call. It does not wait, so the group's
// own goroutines may call it.
func (g *Group) Stop() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	first := !g.IsStopping()
	g.cancel()
	return first
}

// Wait blocks until all goroutines of the group have returned.
func (g *Group) Wait() { g.running.Wait() }
