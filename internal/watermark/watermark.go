// Package watermark lets goroutines wait until an increasing position, such as a log index, reaches a target.
package watermark

import (
	"context"
	"errors"
	"sync"
)

// ErrStopped is returned by Wait if the stop channel is closed before the target is reached.
var ErrStopped = errors.New("stopped before the position was reached")

// Mark is a position that never decreases. The zero value is at position 0. It is safe for concurrent use.
type Mark[P int64 | uint64] struct {
	mu       sync.Mutex
	position P
	advanced chan struct{} // created by the first waiter, so that Advance never allocates
}

// Load returns the current position.
func (m *Mark[P]) Load() P {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.position
}

// Advance raises the position and wakes the waiters. Lower positions are ignored.
func (m *Mark[P]) Advance(position P) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if position <= m.position {
		return
	}
	m.position = position
	if m.advanced != nil {
		close(m.advanced)
		m.advanced = nil
	}
}

// Wait blocks until the position is at least target. It returns ctx.Err() if ctx is done first, and ErrStopped if stop
// is closed first. stop may be nil.
func (m *Mark[P]) Wait(ctx context.Context, target P, stop <-chan struct{}) error {
	var err error
	for {
		advanced := m.watch(target)
		if advanced == nil {
			return nil
		}
		if err != nil { // checked second, so that reaching the target takes precedence
			return err
		}
		select {
		case <-advanced:
		case <-ctx.Done():
			err = ctx.Err()
		case <-stop:
			err = ErrStopped
		}
	}
}

// watch returns a channel that the next Advance closes, or nil if target has been reached.
func (m *Mark[P]) watch(target P) <-chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.position >= target {
		return nil
	}
	if m.advanced == nil {
		m.advanced = make(chan struct{})
	}
	return m.advanced
}
