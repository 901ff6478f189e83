package partition

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

var everyPoint = flag.Bool("everypoint", false, "crash at every operation on the file system, not at some of them")

// sampledCrashPoints is the number of crash points tested without -everypoint.
const sampledCrashPoints = 60

// faultInjector counts file system operations and calls act from operation number at onward.
type faultInjector struct {
	count atomic.Int64
	at    int64
	act   func(errorfs.Op) error
	kinds func(errorfs.Op) bool // selects the operations to count; nil means all
}

func (w *faultInjector) String() string { return "watch" }

// MaybeError implements errorfs.Injector.
func (w *faultInjector) MaybeError(op errorfs.Op) error {
	if w.kinds != nil && !w.kinds(op) {
		return nil
	}
	if n := w.count.Add(1); w.act != nil && n >= w.at {
		return w.act(op)
	}
	return nil
}

// acknowledged records the results that the workload received.
type acknowledged struct {
	mu       sync.Mutex
	active   map[int64]bool // by instance key; false once completed
	messages []string
}

func (p *acknowledged) copy() *acknowledged {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := &acknowledged{active: map[int64]bool{}, messages: append([]string(nil), p.messages...)}
	for k, v := range p.active {
		c.active[k] = v
	}
	return c
}

// fixture is an open partition and its journal.
type fixture struct {
	journal   *journal.Journal
	partition *Partition
}

func openFixture(fs vfs.FS) (*fixture, error) {
	j, err := journal.Open(journal.Options{Dir: "data", FS: fs, CacheBytes: 1 << 20})
	if err != nil {
		return nil, err
	}
	p, err := Open(Options{
		Number:           1,
		Partitions:       1,
		Journal:          j,
		Now:              func() int64 { return 1_000_000 },
		Logger:           slog.New(slog.DiscardHandler),
		Feed:             func(int64, []record.Record) error { return nil },
		Lag:              func() time.Duration { return 0 },
		Deliver:          func([]state.Outgoing) {},
		OnJobsAvailable:  func([]engine.JobQueue) {},
		OnIdentityChange: func(*identity.Directory) {},
	})
	if err != nil {
		return nil, errors.Join(err, j.Close())
	}
	return &fixture{j, p}, nil
}

func (r *fixture) close() {
	_ = r.partition.Close()
	_ = r.journal.Close()
}

func (r *fixture) do(cmd engine.Command) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	return r.partition.Do(ctx, engine.Caller{}, cmd)
}

// runWorkload deploys a process, creates instances, completes some jobs and publishes messages. It stops at the first
// error.
func runWorkload(r *fixture, p *acknowledged) error {
	content, err := os.ReadFile("../testdata/one-task.bpmn")
	if err != nil {
		return err
	}
	deploy, rejection := deployment.Prepare("", []*deployment.File{{Name: "one-task.bpmn", Content: content}})
	if rejection != nil {
		return rejection
	}
	if _, err := r.do(deploy); err != nil {
		return err
	}
	for i := range 12 {
		v, err := r.do(&engine.CreateInstance{ProcessID: "one-task", Version: -1, Variables: []byte(`{"n":1}`)})
		if err != nil {
			return err
		}
		p.mu.Lock()
		p.active[v.(*engine.Created).Key] = true
		p.mu.Unlock()
		if i%2 == 0 {
			if err := workOne(r, p); err != nil {
				return err
			}
		}
		id := fmt.Sprint("m-", i)
		if _, err := r.do(&engine.PublishMessage{Name: "news", CorrelationKey: id, ID: id, TimeToLive: 1 << 40}); err != nil {
			return err
		}
		p.mu.Lock()
		p.messages = append(p.messages, id)
		p.mu.Unlock()
	}
	return nil
}

func workOne(r *fixture, p *acknowledged) error {
	v, err := r.do(&engine.ActivateJobs{Type: "work", Timeout: 60_000, Max: 1, Tenants: []string{engine.DefaultTenant}})
	if err != nil {
		return err
	}
	for _, j := range v.(*engine.Activated).Jobs {
		p.mu.Lock()
		delete(p.active, j.ProcessInstance) // the outcome is unknown until the response
		p.mu.Unlock()
		if _, err := r.do(&engine.CompleteJob{Key: j.Key}); err != nil {
			return err
		}
		p.mu.Lock()
		p.active[j.ProcessInstance] = false
		p.mu.Unlock()
	}
	return nil
}

// checkRecovery opens a crashed file system and verifies that all acknowledged results survived.
func checkRecovery(fs vfs.FS, p *acknowledged) error {
	r, err := openFixture(fs)
	if err != nil {
		return fmt.Errorf("the store does not open: %w", err)
	}
	defer r.close()
	var problems []error
	var position int64
	r.journal.View(1, func(tx *state.Tx) {
		position = tx.Meta().Position
		for key, active := range p.active {
			if got := tx.Instance(key) != nil; got != active {
				problems = append(problems, fmt.Errorf("instance %d: active %v, acknowledged %v", key, got, active))
			}
		}
		for _, id := range p.messages {
			if !tx.Messages.HasID(engine.DefaultTenant, "news", id, id) {
				problems = append(problems, fmt.Errorf("message %s is gone", id))
			}
		}
	})
	next := int64(1)
	err = r.journal.Read(1, 0, func(e journal.Entry) error {
		if e.Position != next {
			return fmt.Errorf("the log has position %d where %d was expected", e.Position, next)
		}
		next++
		return nil
	})
	if err == nil && next-1 != position {
		err = fmt.Errorf("the log ends at %d, the state at %d", next-1, position)
	}
	return errors.Join(append(problems, err)...)
}

// countOperations returns the number of file system operations for opening, and in total with the workload.
func countOperations(t *testing.T, kinds func(errorfs.Op) bool) (opening, all int64) {
	t.Helper()
	w := &faultInjector{kinds: kinds}
	r, err := openFixture(errorfs.Wrap(vfs.NewCrashableMem(), w))
	if err != nil {
		t.Fatal(err)
	}
	opening = w.count.Load()
	if err := runWorkload(r, &acknowledged{active: map[int64]bool{}}); err != nil {
		t.Fatal(err)
	}
	all = w.count.Load()
	r.close()
	return opening, all
}

// Each crash keeps the synced data and none, some or all of the unsynced data, like a power failure.
func TestAcknowledgedCommandsSurviveCrash(t *testing.T) {
	_, total := countOperations(t, nil)
	step := max(1, total/sampledCrashPoints)
	if *everyPoint {
		step = 1
	}
	t.Logf("%d operations, a crash at every %d.", total, step)
	for at := int64(1); at <= total; at += step {
		crashAt(t, at)
	}
}

func crashAt(t *testing.T, at int64) {
	t.Helper()
	disk := vfs.NewCrashableMem()
	p := &acknowledged{active: map[int64]bool{}}
	var once sync.Once
	var left *vfs.MemFS
	var acked *acknowledged
	w := &faultInjector{at: at, act: func(errorfs.Op) error {
		once.Do(func() {
			acked = p.copy() // must be copied before the disk
			percent := []int{0, 30, 100}[at%3]
			left = disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent, RNG: rand.New(rand.NewPCG(uint64(at), 7))})
		})
		return nil
	}}
	r, err := openFixture(errorfs.Wrap(disk, w))
	if err != nil {
		t.Fatal(err)
	}
	if err := runWorkload(r, p); err != nil {
		t.Fatal(err)
	}
	r.close()
	if left == nil { // this run ended before the crash point
		return
	}
	if err := checkRecovery(left, acked); err != nil {
		t.Errorf("crash at operation %d: %v", at, err)
	}
}

// After a write or sync error the partition must stop, and all acknowledged results must be durable.
func TestDiskErrorStopsPartition(t *testing.T) {
	for _, c := range []struct {
		name  string
		err   error
		kinds func(errorfs.Op) bool
	}{
		{"syncs fail", syscall.EIO, func(op errorfs.Op) bool {
			return op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData || op.Kind == errorfs.OpFileSyncTo
		}},
		{"the disk is full", syscall.ENOSPC, func(op errorfs.Op) bool {
			return op.Kind == errorfs.OpFileWrite || op.Kind == errorfs.OpFileWriteAt
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			opening, total := countOperations(t, c.kinds)
			t.Logf("%d operations to open, %d in all", opening, total)
			for at := int64(1); at <= opening; at += 3 {
				if r, err := openFixture(errorfs.Wrap(vfs.NewCrashableMem(), &faultInjector{
					at:    at,
					kinds: c.kinds,
					act:   func(errorfs.Op) error { return c.err },
				})); err == nil {
					r.close()
				}
			}
			for at := opening + 1; at <= total; at += max(1, (total-opening)/8) {
				failFrom(t, at, c.err, c.kinds)
			}
		})
	}
}

func failFrom(t *testing.T, at int64, cause error, kinds func(errorfs.Op) bool) {
	t.Helper()
	disk := vfs.NewCrashableMem()
	p := &acknowledged{active: map[int64]bool{}}
	w := &faultInjector{at: at, kinds: kinds, act: func(errorfs.Op) error { return cause }}
	r, err := openFixture(errorfs.Wrap(disk, w))
	if err != nil {
		t.Fatal(err)
	}
	failed := runWorkload(r, p)
	if failed == nil && w.count.Load() > at {
		t.Errorf("operation %d failed, and every command was acknowledged", at)
	}
	if failed != nil && r.partition.Err() == nil {
		t.Errorf("operation %d failed a command (%v), but the partition still runs", at, failed)
	}
	left := disk.CrashClone(vfs.CrashCloneCfg{})
	if err := checkRecovery(left, p.copy()); err != nil {
		t.Errorf("failure from operation %d on: %v", at, err)
	}
}
