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

// justStopped gives a partition that has ended, as it is to a command that looked just before: it is taken, and answered at once.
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

// TestACommandThatComesLateIsAnswered sends commands at the moment at which the loop has looked for the last time.
func TestACommandThatComesLateIsAnswered(t *testing.T) {
	r := justStopped(t)
	for range 50 {
		responded := false
		err := r.partition.Send(&engine.CheckIdle{}, func(any, error) { responded = true })
		if err == nil && !responded {
			t.Fatal("a command was taken and nobody answers it")
		}
	}
}

// TestAnAnswerJustInTimeCounts: who waits no longer is given the answer that is there, and not told that nobody knows.
func TestAnAnswerJustInTimeCounts(t *testing.T) {
	r := justStopped(t)
	over, end := context.WithCancel(t.Context())
	end()
	for range 50 {
		if _, err := r.partition.Do(over, engine.Caller{}, &engine.CheckIdle{}); !errors.Is(err, ErrStopped) {
			t.Fatalf("expected %v, got %v", ErrStopped, err)
		}
	}
}

// TestStoppingDoesNotRefuseWhatHasBegun closes a partition while a caller waits for the end of an instance that was created: it must not be
// told that nothing happened.
func TestStoppingDoesNotRefuseWhatHasBegun(t *testing.T) {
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
	if err := r.partition.Send(&engine.CreateInstance{ProcessID: "one-task", Version: -1, Await: true}, func(_ any, err error) { answer <- err }); err != nil {
		t.Fatal(err)
	}
	if _, err := r.do(&engine.CheckIdle{}); err != nil { // behind it
		t.Fatal(err)
	}
	_ = r.partition.Close()
	var rejection *engine.Rejection
	if err := <-answer; !errors.As(err, &rejection) || rejection.Code != engine.DeadlineExceeded {
		t.Errorf("expected to be told that it is not known, got %v", err)
	}
}

// TestOldMessagesGoFirst opens a partition that has an old message for another one and something that is due at once, which makes a new one.
func TestOldMessagesGoFirst(t *testing.T) {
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
	p, err := Open(Options{Number: 1, Partitions: 2, Journal: j, Now: func() int64 { return 1_000 }, Logger: slog.New(slog.DiscardHandler), Lag: func() time.Duration { return 0 },
		Feed: func(int64, []record.Record) error { due <- struct{}{}; return nil },
		Deliver: func([]state.Outgoing) {
			select {
			case <-due:
				t.Error("what was due happened before the old message was handed over")
			case <-time.After(50 * time.Millisecond): // it is ready to happen, and does not
			}
		}, OnJobsAvailable: func([]engine.JobQueue) {}})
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
