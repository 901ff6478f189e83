//go:build integration

package cluster

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// singlePartition is a cluster with one partition on which the process one-task is deployed.
type singlePartition struct {
	*testCluster
	leader *Cluster
	sql    *pgtest.Conn
}

func newSinglePartition(t *testing.T, configure func(*Options)) singlePartition {
	f := newTestCluster(t, 0, 1)
	f.configure = configure
	deploy(t, f.start(), "testdata/one-task.bpmn")
	return singlePartition{f, f.nodes[0], pgtest.Connect(t, f.url)}
}

// fenceLeader appends the opening row of another writer, without changing the lease.
func (f singlePartition) fenceLeader() {
	r, err := f.leader.member.loadReplica(f.t.Context(), 1)
	check(f.t, err)
	check(f.t, errors.Join(r.TakeOver(f.t.Context(), f.leader.member.appender, func(*state.Meta) {}), r.Close()))
}

// stallCreation returns once the leader has applied a new instance to its cache and the append is blocked.
func (f singlePartition) stallCreation() (pgtest.Breakpoint, <-chan error) {
	isLeader := fmt.Sprint("NEW.writer = ", f.sql.Int("SELECT writer FROM tutti.heads()"))
	breakpoint, result := f.sql.SetBreakpoint("INSERT ON tutti.log", isLeader), make(chan error, 1)
	go func() {
		cmd := &engine.CreateInstance{ProcessID: "one-task", Version: -1}
		_, err := f.leader.Execute(f.t.Context(), identity.Principal{}, cmd)
		result <- err
	}()
	breakpoint.AwaitHit()
	return breakpoint, result
}

func hasUnknownOutcome(err error) bool {
	rejection, ok := errors.AsType[*engine.Rejection](err)
	return ok && rejection.Code == engine.DeadlineExceeded
}

func TestDatabaseFencedBatchHasNoEffect(t *testing.T) {
	f := newSinglePartition(t, nil)
	p, cache := f.leader.localPartition(1), f.leader.member.leaders.get(1).replica
	f.fenceLeader()
	_, err := p.Do(t.Context(), engine.Caller{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
	if !errors.Is(err, partition.ErrStopped) && !hasUnknownOutcome(err) { // the latter if the database is very slow
		t.Fatalf("a fenced leader responded with %v", err)
	}
	create(t, f.leader, "one-task") // waits until the node leads again
	expectInstances(t, f.leader, "ACTIVE", 1)
	if jobs := completeJobs(t, f.leader, 10, 0); jobs != 1 {
		t.Errorf("got %d jobs, want 1", jobs)
	}
	if err := cache.View(func(*state.Tx) {}); !errors.Is(err, replica.ErrClosed) {
		t.Errorf("the fenced cache was not deleted: %v", err)
	}
}

func TestDatabaseFencedLeaderDoesNotRespondFromItsCache(t *testing.T) {
	f := newSinglePartition(t, nil)
	p := f.leader.localPartition(1)
	f.fenceLeader()
	_, err := p.Do(t.Context(), engine.Caller{}, &engine.CreateInstance{ProcessID: "deployed-later", Version: -1})
	if !errors.Is(err, partition.ErrStopped) {
		t.Errorf("got %v, want %v", err, partition.ErrStopped)
	}
}

func TestDatabaseIdleLeaderNoticesThatItIsFenced(t *testing.T) {
	t.Parallel() // it waits for most of a lease
	f := newSinglePartition(t, nil)
	f.fenceLeader()
	f.leader.member.heartbeat.renewals.Trigger()
	eventually(t, "the node has taken over again", func() bool { return f.sql.Int("SELECT epoch FROM tutti.lease") > 1 })
	expectInstances(t, f.leader, "ACTIVE", 0)
}

func TestDatabaseFencingAfterAnAmbiguousAppendIsAnUnknownOutcome(t *testing.T) {
	f := newSinglePartition(t, nil)
	breakpoint, result := f.stallCreation()
	f.sql.Exec(`SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
		WHERE datname = current_database() AND wait_event = 'advisory'`)
	f.fenceLeader()
	breakpoint.Release()
	if err := <-result; !hasUnknownOutcome(err) {
		t.Errorf("got %v, want an unknown outcome", err)
	}
}

func TestDatabaseSnapshotWaitsForItsLastBatch(t *testing.T) {
	f := newSinglePartition(t, nil)
	breakpoint, result := f.stallCreation()
	l := f.leader.member.leaders.get(1)
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	err := l.replica.Snapshot(t.Context(), newCompactor(canceled, l, f.leader.localPartition(1)).waitCommitted)
	if !errors.Is(err, partition.ErrStopped) || f.sql.IsTrue("EXISTS (TABLE tutti.snapshot)") {
		t.Errorf("a snapshot with an uncommitted batch was not refused: %v", err)
	}
	breakpoint.Release()
	check(t, <-result)
}

func TestDatabaseCallForAnotherSessionIsNotExecuted(t *testing.T) {
	f := newSinglePartition(t, nil)
	request, err := encodeRequest(1, partitionRequest{command: &engine.CreateInstance{ProcessID: "one-task", Version: -1}})
	check(t, err)
	caller, target := f.start().member, f.leader.member
	for id, want := range map[int64]error{target.id: nil, target.id - 1: partition.ErrStopped} {
		to := &peer{m: caller, id: id, address: target.transport.Address()}
		if _, err := callExecute.send(t.Context(), to, request); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
	expectInstances(t, f.leader, "ACTIVE", 1)
}

func TestDatabaseKeysOfLostBatchesAreNotReused(t *testing.T) {
	f := newSinglePartition(t, nil)
	recoveryPoint := f.sql.Int("SELECT last FROM tutti.heads()")
	lost := create(t, f.leader, "one-task")
	f.fail(f.leader)
	f.sql.Exec("DELETE FROM tutti.log WHERE first > $1", recoveryPoint)
	f.sql.Exec("UPDATE tutti.cursor SET position = least(position, $1)", recoveryPoint)
	if next := create(t, f.start(), "one-task"); next <= lost {
		t.Errorf("got the key %d after %d was lost", next, lost)
	}
}

func TestDatabaseSearchWaitsForTheReadModelOfAnotherNode(t *testing.T) {
	f := newSinglePartition(t, nil)
	reader := f.start()
	expectInstances(t, reader, "ACTIVE", 0)
	breakpoint := f.sql.SetBreakpoint("INSERT OR UPDATE ON tutti.cursor", "TRUE")
	key := create(t, f.leader, "one-task")
	for name, wait := range map[string]func(context.Context) error{
		"search":      reader.WaitVisible,
		"read by key": func(ctx context.Context) error { return reader.WaitKeyVisible(ctx, key) },
	} {
		ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
		if wait(ctx) == nil {
			t.Errorf("a %s did not wait for the blocked write", name)
		}
		cancel()
	}
	breakpoint.Release()
	expectInstances(t, reader, "ACTIVE", 1)
}
