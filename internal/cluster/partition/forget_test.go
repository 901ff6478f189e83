package partition

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine"
)

// TestCallersThatGoLeaveNothing has callers whose time is over before their command, or about when it, is executed. Nobody is
// waited for in the end, and no place is kept.
func TestCallersThatGoLeaveNothing(t *testing.T) {
	r, err := openFixture(vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	defer r.close()
	p := r.partition
	var callers sync.WaitGroup
	for range 8 {
		callers.Go(func() {
			for i := range 200 {
				ctx, cancel := context.WithCancel(t.Context())
				if i%2 == 0 {
					cancel()
				} else {
					go cancel()
				}
				_, err := p.Do(ctx, engine.Caller{}, &engine.CheckIdle{})
				var rejection *engine.Rejection
				if err != nil && !errors.As(err, &rejection) { // too late, or too much at once
					t.Error(err)
				}
				cancel()
			}
		})
	}
	callers.Wait()
	for { // behind all others, once there is room
		if _, err := p.Do(t.Context(), engine.Caller{}, &engine.BroadcastSignal{Name: "last"}); err == nil {
			break
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, inFlight := p.Limit(); len(p.waiting) != 0 || inFlight != 0 {
		t.Errorf("%d callers are waited for, %d places are taken", len(p.waiting), inFlight)
	}
}

// TestACommandThatNobodyWaitsForIsNotExecuted puts one into a batch after its caller has gone.
func TestACommandThatNobodyWaitsForIsNotExecuted(t *testing.T) {
	r, err := openFixture(vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	defer r.close()
	p := r.partition
	reply := func(any, error) {}
	gone := &request{cmd: &engine.PinClock{At: 1}, priority: Finishing, size: 10, reply: reply}
	waits := &request{cmd: &engine.CheckIdle{}, priority: Finishing, reply: reply}
	for _, it := range []*request{gone, waits} {
		if !p.limiter.acquire(it.priority, it.size) {
			t.Fatal("no place")
		}
	}
	p.abandon(gone)
	if batch := p.registerRequests([]*request{gone, waits}); len(batch) != 1 || batch[0] != waits || p.waiting[waits.id] != waits || gone.id != 0 {
		t.Errorf("%d commands are admitted", len(batch))
	}
	if _, inFlight := p.Limit(); inFlight != 1 {
		t.Errorf("%d places are taken, want 1", inFlight)
	}
}
