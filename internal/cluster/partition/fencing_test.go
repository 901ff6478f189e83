package partition

import (
	"errors"
	"log/slog"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// fakeLog is a replicated log that commits every proposal unless it is stalled.
type fakeLog struct {
	mu      sync.Mutex
	journal *journal.Journal
	index   uint64
	stalled bool
	waiting chan struct{} // receives one value per stalled proposal
}

func (m *fakeLog) Propose(proposal []byte) error {
	go m.commit(proposal)
	return nil
}

func (m *fakeLog) commit(proposal []byte) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.stalled {
		m.waiting <- struct{}{}
		return
	}
	m.apply(proposal)
}

func (m *fakeLog) apply(proposal []byte) {
	m.index++
	_ = m.journal.Commit([]journal.Committed{{Index: m.index, Term: 1, Data: proposal}},
		func(*journal.Proposal, []record.Record) error { return nil })
}

// The leader is fenced while a caller awaits the result of an instance whose creation is committed. ErrStopped would
// make the cluster retry and create a duplicate.
func TestFencedLeaderReportsUnknownOutcome(t *testing.T) {
	j, err := journal.Open(journal.Options{Replicated: true})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	log := &fakeLog{journal: j, waiting: make(chan struct{}, 10)}
	if err := j.EnableReplication(log, 1); err != nil {
		t.Fatal(err)
	}
	owner := func(epoch int64, node uint64) {
		p := journal.Proposal{Kind: journal.KindOwner, Partition: 1, Node: node, Epoch: epoch}
		log.mu.Lock()
		defer log.mu.Unlock()
		log.apply(p.Encode())
	}
	owner(0, 1)
	p, err := Open(Options{
		Number:     1,
		Partitions: 1,
		Journal:    j,
		Epoch:      1,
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
	log.mu.Lock()
	log.stalled = true
	log.mu.Unlock()
	if err := p.Send(&engine.CompleteJob{Key: jobs.(*engine.Activated).Jobs[0].Key},
		func(_ any, err error) { completed <- err }); err != nil {
		t.Fatal(err)
	}
	<-log.waiting
	owner(1, 2)
	if err := <-completed; !errors.Is(err, ErrStopped) {
		t.Errorf("completing the job: want ErrStopped, got %v", err)
	}
	var rejection *engine.Rejection
	if err := <-created; !errors.As(err, &rejection) || rejection.Code != engine.DeadlineExceeded {
		t.Errorf("awaiting the instance: want DeadlineExceeded, got %v", err)
	}
}
