package service

import (
	"testing"
	"time"
)

func TestStopEndsGoroutinesAndRejectsNewOnes(t *testing.T) {
	g, finished := NewGroup(), false
	ctx, cancel := g.WithStop(t.Context())
	defer cancel()
	g.Go(func() {
		<-ctx.Done()
		finished = true
	})
	if first, second := g.Stop(), g.Stop(); !first || second {
		t.Errorf("Stop returned %v, then %v; want true, then false", first, second)
	}
	if g.Go(func() { t.Error("a goroutine started after Stop") }) {
		t.Error("Go returned true after Stop")
	}
	if g.Wait(); !finished {
		t.Error("Wait returned before the goroutine")
	}
}

func TestEveryRepeatsUntilStop(t *testing.T) {
	g, calls := NewGroup(), 0
	g.Every(time.Microsecond, func() {
		if calls++; calls == 3 {
			g.Stop()
		}
	})
	if g.Wait(); calls != 3 {
		t.Errorf("got %d calls, want 3", calls)
	}
}
