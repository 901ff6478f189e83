package peer_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/peer"
)

func TestCallsAreAnswered(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	var callers sync.WaitGroup
	for i := range 200 {
		callers.Go(func() {
			answer, err := a.Call(t.Context(), b.address, "echo", fmt.Append(nil, i))
			if want := fmt.Sprintf("1 says %d", i); err != nil || string(answer) != want {
				t.Errorf("got %q, %v, want %q", answer, err, want)
			}
		})
	}
	callers.Wait()
	var refused *peer.Refusal
	if _, err := a.Call(t.Context(), b.address, "refuse", nil); !errors.As(err, &refused) || refused.Text != "not today" {
		t.Errorf("a refused call: %v", err)
	}
	if _, err := a.Call(t.Context(), b.address, "unheard of", nil); !errors.Is(err, peer.ErrUnreachable) {
		t.Errorf("a call that nobody answers: %v", err)
	}
	if _, err := a.Call(t.Context(), a.address, "echo", nil); err != nil {
		t.Errorf("a call to oneself: %v", err)
	}
}

func TestSmallCallsPassLargeOnes(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	large := bytes.Repeat([]byte("0123456789abcdef"), 1<<20)
	var callers sync.WaitGroup
	for range 2 {
		callers.Go(func() {
			if answer, err := a.Call(t.Context(), b.address, "same", large); err != nil || !bytes.Equal(answer, large) {
				t.Errorf("%d bytes came back as %d, %v", len(large), len(answer), err)
			}
		})
	}
	for range 100 {
		if _, err := a.Call(t.Context(), b.address, "echo", []byte("small")); err != nil {
			t.Fatal(err)
		}
	}
	callers.Wait()
	var refused *peer.Refusal
	if _, err := a.Call(t.Context(), b.address, "size", make([]byte, peer.MaxBody+1)); !errors.As(err, &refused) {
		t.Errorf("a request that is too large: %v, want a refusal", err)
	}
}

// hang serves a call that waits for its end and tells how its context ended.
func hang(n *node) (begun chan bool, ended chan error) {
	begun, ended = make(chan bool, 10), make(chan error, 10)
	n.Serve("hang", func(ctx context.Context, _ uint64, _ []byte) ([]byte, error) {
		_, timed := ctx.Deadline()
		begun <- timed
		<-ctx.Done()
		ended <- ctx.Err()
		return nil, ctx.Err()
	})
	return begun, ended
}

func TestCancellingACallReachesItsHandler(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	begun, ended := hang(b)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-begun
		cancel()
	}()
	_, err := a.Call(ctx, b.address, "hang", nil)
	if !errors.Is(err, peer.ErrBroken) || !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want that nobody knows, because of the cancelling", err)
	}
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the handler's context ended with %v", err)
	}
	if _, err := a.Call(ctx, b.address, "echo", nil); !errors.Is(err, peer.ErrUnreachable) {
		t.Errorf("a call that is cancelled before it begins: %v", err)
	}
}

func TestDeadlinesTravel(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	begun, ended := hang(b)
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if _, err := a.Call(ctx, b.address, "hang", nil); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want the end of the time", err)
	}
	select {
	case timed := <-begun:
		if !timed {
			t.Error("the handler does not know that its time is bounded")
		}
		<-ended
	default: // the machine was too busy to connect within the time
	}
}

func TestANodeThatClosesAnswersWhatItHasBegun(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	begun := make(chan bool)
	b.Serve("finish", func(ctx context.Context, _ uint64, _ []byte) ([]byte, error) {
		begun <- true
		<-ctx.Done()
		return []byte("done all the same"), nil
	})
	stopped, _ := hang(b)
	var callers sync.WaitGroup
	callers.Go(func() {
		if answer, err := a.Call(t.Context(), b.address, "finish", nil); err != nil || string(answer) != "done all the same" {
			t.Errorf("got %q, %v", answer, err)
		}
	})
	callers.Go(func() {
		if _, err := a.Call(t.Context(), b.address, "hang", nil); !errors.Is(err, peer.ErrBroken) {
			t.Errorf("a call that was stopped in the middle: %v, want ErrBroken", err)
		}
	})
	<-begun
	<-stopped
	if err := b.Close(); err != nil {
		t.Error(err)
	}
	callers.Wait()
}

func TestAPanicIsNoAnswer(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	b.Serve("panic", func(context.Context, uint64, []byte) ([]byte, error) { panic("oh") })
	if _, err := a.Call(t.Context(), b.address, "panic", nil); !errors.Is(err, peer.ErrBroken) {
		t.Errorf("got %v, want ErrBroken", err)
	}
	if _, err := a.Call(t.Context(), b.address, "echo", nil); err != nil {
		t.Errorf("the next call: %v", err)
	}
}
