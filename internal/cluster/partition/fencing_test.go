package partition

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// fakeLog accepts all rows until it is fenced.
type fakeLog struct {
	journal.Log
	isFenced atomic.Bool
}

func (l *fakeLog) Append(context.Context, []journal.Row) ([]int32, error) {
	if l.isFenced.Load() {
		return []int32{1}, nil
	}
	return nil, nil
}

// The leader is fenced while a caller awaits the result of an instance whose creation is committed. ErrStopped would
// make the cluster retry and create a duplicate.
func TestFencedLeaderReportsUnknownOutcome(t *testing.T) {
	j, err := journal.Open(journal.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	log := &fakeLog{}
	appender := journal.NewAppender(log)
	defer appender.Close()
	j.AppendTo(appender, &journal.Row{Partition: 1})
	p, err := Open(Options{
		Number:     1,
		Partitions: 1,
		Journal:    j,
		Now:        func() int64 { return 1_000_000 },
		Logger:     slog.New(slog.DiscardHandler),
		Lag:        func() time.Duration { return 0 },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	r := &fixture{j, p}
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
	created, completed := make(chan error, 1), make(chan error, 1)
	if err := p.Send(&engine.CreateInstance{ProcessID: "one-task", Version: -1, Await: true},
		func(_ any, err error) { created <- err }); err != nil {
		t.Fatal(err)
	}
	jobs, err := r.do(&engine.ActivateJobs{
		Type:    "work",
		Worker:  "w",
		Timeout: 60_000,
		Max:     1,
		Tenants: []string{engine.DefaultTenant},
	})
	if err != nil || len(jobs.(*engine.Activated).Jobs) != 1 {
		t.Fatalf("there is no job: %v", err)
	}
	log.isFenced.Store(true)
	if err := p.Send(&engine.CompleteJob{Key: jobs.(*engine.Activated).Jobs[0].Key},
		func(_ any, err error) { completed <- err }); err != nil {
		t.Fatal(err)
	}
	if err := <-completed; !errors.Is(err, ErrStopped) {
		t.Errorf("completing the job: want ErrStopped, got %v", err)
	}
	var rejection *engine.Rejection
	if err := <-created; !errors.As(err, &rejection) || rejection.Code != engine.DeadlineExceeded {
		t.Errorf("awaiting the instance: want DeadlineExceeded, got %v", err)
	}
}
