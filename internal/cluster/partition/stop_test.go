package partition

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// justStopped returns a closed partition whose Err is still nil, as seen by a command that races with Close.
func justStopped(t *testing.T) *fixture {
	r, err := openFixture(vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.journal.Close() })
	_ = r.partition.Close()
	r.partition.failed.Store(nil)
	return r
}

func TestCommandRacingWithCloseGetsResponse(t *testing.T) {
	r := justStopped(t)
	for range 50 {
		responded := false
		err := r.partition.Send(&engine.CheckIdle{}, func(any, error) { responded = true })
		if err == nil && !responded {
			t.Fatal("an accepted command got no response")
		}
	}
}

func TestAvailableResponseWinsOverCancellation(t *testing.T) {
	r := justStopped(t)
	over, end := context.WithCancel(t.Context())
	end()
	for range 50 {
		if _, err := r.partition.Do(over, engine.Caller{}, &engine.CheckIdle{}); !errors.Is(err, ErrStopped) {
			t.Fatalf("expected %v, got %v", ErrStopped, err)
		}
	}
}

// The caller awaits the result of an instance that was already created, so ErrStopped would be wrong.
func TestCloseReportsUnknownOutcomeForStartedCommand(t *testing.T) {
	r, err := openFixture(vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	defer r.journal.Close()
	content, err := os.ReadFile("../testdata/one-task.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	deploy, refused := deployment.Prepare("", []*deployment.File{{Name: "one-task.bpmn", Content: content}})
	if refused != nil {
		t.Fatal(refused)
	}
	if _, err := r.do(deploy); err != nil {
		t.Fatal(err)
	}
	answer := make(chan error, 1)
	if err := r.partition.Send(&engine.CreateInstance{ProcessID: "one-task", Version: -1, Await: true},
		func(_ any, err error) { answer <- err }); err != nil {
		t.Fatal(err)
	}
	if _, err := r.do(&engine.CheckIdle{}); err != nil { // waits for the creation
		t.Fatal(err)
	}
	_ = r.partition.Close()
	var rejection *engine.Rejection
	if err := <-answer; !errors.As(err, &rejection) || rejection.Code != engine.DeadlineExceeded {
		t.Errorf("want DeadlineExceeded, got %v", err)
	}
}

// At startup the partition has a pending outbox message and an overdue deadline.
func TestOpenResendsOutboxFirst(t *testing.T) {
	j, err := journal.Open(journal.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	b := j.Begin()
	tx := state.NewTx(b, 1)
	tx.Outbox.Append(2, []byte("old"))
	tx.Messages.Put(&state.Message{Key: 1, Name: "over", ExpiresAt: 1})
	tx.SetMeta(&state.Meta{Position: 1, LastKey: 10})
	if err := errors.Join(b.Apply(1, 1, 1, nil), b.Wait()); err != nil {
		t.Fatal(err)
	}
	due := make(chan struct{}, 10)
	p, err := Open(Options{
		Number:     1,
		Partitions: 2,
		Journal:    j,
		Now:        func() int64 { return 1_000 },
		Logger:     slog.New(slog.DiscardHandler),
		Lag:        func() time.Duration { return 0 },
		Feed:       func(int64, []record.Record) error { due <- struct{}{}; return nil },
		Deliver: func([]state.Outgoing) {
			select {
			case <-due:
				t.Error("the deadline fired before the pending message was resent")
			case <-time.After(50 * time.Millisecond): // gives the deadline a chance to fire too early
			}
		},
		OnJobsAvailable: func([]engine.JobQueue) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	if _, err := p.Do(ctx, engine.Caller{}, &engine.CheckIdle{}); err != nil {
		t.Error(err)
	}
	_ = p.Close()
}
