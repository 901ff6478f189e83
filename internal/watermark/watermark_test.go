package watermark

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
)

func TestWaitBlocksUntilTarget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m Mark[int64]
		result := make(chan error, 1)
		go func() { result <- m.Wait(t.Context(), 3, nil) }()
		synctest.Wait()
		m.Advance(2)
		if synctest.Wait(); len(result) != 0 {
			t.Fatal("Wait for position 3 returned at position 2")
		}
		m.Advance(3)
		m.Advance(1)
		if err := <-result; err != nil || m.Load() != 3 {
			t.Errorf("got %v at position %d, want nil at 3", err, m.Load())
		}
	})
}

func TestWaitIsInterruptedOnlyBelowTarget(t *testing.T) {
	var m Mark[int64]
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if err := m.Wait(canceled, 1, nil); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: got %v", err)
	}
	if err := m.Wait(t.Context(), 1, canceled.Done()); !errors.Is(err, ErrStopped) {
		t.Errorf("stopped: got %v", err)
	}
	if err := m.Wait(canceled, 0, canceled.Done()); err != nil {
		t.Errorf("reached: got %v", err)
	}
}
