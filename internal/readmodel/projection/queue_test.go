package projection

import (
	"context"
	"runtime"
	"testing"
	"time"
)

func TestWriterTasksDoNotWaitForLinger(t *testing.T) {
	s, err := Open(Options{Linger: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Feed(Batch{Partition: 1, Position: 1}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for isLingering := false; !isLingering && ctx.Err() == nil; runtime.Gosched() {
		s.mu.Lock()
		isLingering = s.isLingering
		s.mu.Unlock()
	}
	if err := s.Checkpoint(ctx); err != nil {
		t.Error(err)
	}
}
