package partition

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine"
)

// Requests are canceled before or during execution.
func TestCanceledRequestsDoNotLeak(t *testing.T) {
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
				if err != nil && !errors.As(err, &rejection) { // timeouts and backpressure are expected
					t.Error(err)
				}
				cancel()
			}
		})
	}
	callers.Wait()
	for { // a last command flushes the queues
		if _, err := p.Do(t.Context(), engine.Caller{}, &engine.BroadcastSignal{Name: "last"}); err == nil {
			break
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, inFlight := p.Limit(); len(p.waiting) != 0 || inFlight != 0 {
		t.Errorf("leaked %d requests and %d permits", len(p.waiting), inFlight)
	}
}

func TestAbandonedRequestIsNotExecuted(t *testing.T) {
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
			t.Fatal("the limiter rejected the request")
		}
	}
	p.abandon(gone)
	if batch := p.registerRequests([]*request{gone, waits}); len(batch) != 1 || batch[0] != waits ||
		p.waiting[waits.id] != waits || gone.id != 0 {
		t.Errorf("%d commands are admitted", len(batch))
	}
	if _, inFlight := p.Limit(); inFlight != 1 {
		t.Errorf("%d permits are held, want 1", inFlight)
	}
}
