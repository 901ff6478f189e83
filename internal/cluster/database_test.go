//go:build integration

package cluster

import (
	"bytes"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/document"
)

func TestDatabaseNodesShareWorkAndReadEachOthersWrites(t *testing.T) {
	f := newTestCluster(t, 3, 7)
	deploy(t, f.nodes[2], "testdata/one-task.bpmn")
	used := map[int32]int{}
	for i := range 12 {
		number := engine.PartitionOf(create(t, f.nodes[i%3], "one-task"))
		if used[number]++; f.nodes[i%3].localPartition(number) == nil || number == 1 || used[number] > 2 {
			t.Errorf("node %d created an instance on partition %d; counts: %v", i%3, number, used)
		}
		expectInstances(t, f.nodes[(i+1)%3], "ACTIVE", i+1)
	}
	if got := completeJobs(t, f.nodes[1], 100, 0); got != 12 {
		t.Errorf("one poll got %d jobs, want all 12", got)
	}
	expectInstances(t, f.nodes[0], "COMPLETED", 12)
}

func TestDatabaseRollupsCatchUpOnAllNodes(t *testing.T) {
	f := newTestCluster(t, 2, 5)
	c := f.nodes[0]
	deploy(t, c, "testdata/one-task.bpmn")
	for _, node := range f.nodes {
		create(t, node, "one-task")
	}
	completeJobs(t, c, 2, 0)
	expectInstances(t, c, "COMPLETED", 2)
	const definition, unknownDefinition = 1, 99
	_, err := callRollups.send(t.Context(), c.peers()[0], []int64{unknownDefinition}) // CatchUpRollups ignores errors
	check(t, err)
	c.CatchUpRollups(t.Context(), []int64{definition})
	eventually(t, "both rollups are stored", func() bool {
		var stored int
		check(t, c.store.Readers().QueryRowContext(t.Context(), "SELECT count(*) FROM analytics_rollup").Scan(&stored))
		return stored == 2
	})
}

func TestDatabaseMessagesAndTimersCrossNodes(t *testing.T) {
	f := newTestCluster(t, 2, 5)
	deploy(t, f.nodes[0], "testdata/paid.bpmn")
	startAndCorrelate(t, f.nodes[1], 0, 40)
	_, err := f.nodes[0].WaitIdle(t.Context())
	check(t, err)
	expectInstances(t, f.nodes[0], "ACTIVE", 40)
	later := time.Now().Add(2 * time.Hour).UnixMilli()
	mustExecute(t, f.nodes[0], &engine.PinClock{At: later})
	if got := f.nodes[1].Now(); got != later {
		t.Errorf("the other node's clock shows %d, want %d", got, later)
	}
	expectInstances(t, f.nodes[0], "COMPLETED", 40)
}

func TestDatabaseRollingRestartFailsNoCommand(t *testing.T) {
	f := newTestCluster(t, 2, 7)
	front := f.nodes[0]
	deploy(t, front, "testdata/one-task.bpmn")
	var clients sync.WaitGroup
	var isDone atomic.Bool
	var created atomic.Int64
	for _, h := range front.partitions() {
		clients.Go(func() {
			for n := 0; n < 1000 && !isDone.Load(); n++ {
				_, err := h.Do(t.Context(), engine.Caller{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
				if err != nil {
					t.Error(err)
					return
				}
				created.Add(1)
			}
		})
	}
	for i := 1; i <= 2; i++ {
		check(t, f.nodes[i].Close())
		f.start()
	}
	isDone.Store(true)
	clients.Wait()
	expectInstances(t, f.nodes[3], "ACTIVE", int(created.Load()))
}

func TestDatabaseCallerAwaitsResultAcrossHandovers(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	front := f.nodes[2]
	deploy(t, front, "testdata/one-task.bpmn")
	var caller sync.WaitGroup
	caller.Go(func() {
		cmd := &engine.CreateInstance{ProcessID: "one-task", Version: -1, Await: true}
		result, err := front.Execute(t.Context(), identity.Principal{}, cmd)
		if err != nil || string(result.(*engine.Created).Variables) != `{"done":true}` {
			t.Errorf("got %+v, %v, want the variables of the job", result, err)
		}
	})
	job := activateOne(t, front)
	check(t, f.nodes[0].Close())
	check(t, f.nodes[1].Close())
	mustExecute(t, front,
		&engine.CompleteJob{Key: job.Key, LeaseToken: job.LeaseToken, Variables: []byte(`{"done":true}`)})
	caller.Wait()
}

func activateOne(t *testing.T, c *Cluster) engine.ActivatedJob {
	t.Helper()
	return mustExecute(t, c, &engine.ActivateJobs{
		Type: "work", Timeout: 600_000, Max: 1, Tenants: []string{engine.DefaultTenant}, Wait: 60_000, WithLease: true,
	}).(*engine.Activated).Jobs[0]
}

func TestDatabaseFailoverKeepsSuspensionsAndJobLeases(t *testing.T) {
	f := newTestCluster(t, 2, 1)
	failing, survivor := f.nodes[0], f.nodes[1]
	deploy(t, failing, "testdata/one-task.bpmn")
	suspended := create(t, failing, "one-task")
	mustExecute(t, failing, &engine.SuspendInstance{Key: suspended})
	create(t, failing, "one-task")
	job := activateOne(t, failing)
	f.fail(failing)
	eventually(t, "the survivor has taken over", survivor.LeadsFirstPartition)

	stale := &engine.CompleteJob{Key: job.Key, LeaseToken: "stale"}
	if _, err := survivor.Execute(t.Context(), identity.Principal{}, stale); err == nil {
		t.Error("a wrong lease token was accepted")
	}
	mustExecute(t, survivor, &engine.CompleteJob{Key: job.Key, LeaseToken: job.LeaseToken})
	expectInstances(t, survivor, "SUSPENDED", 1)
	if completeJobs(t, survivor, 1, 0) != 0 {
		t.Error("the job of the suspended instance was activated")
	}
	mustExecute(t, survivor, &engine.ResumeInstance{Key: suspended})
	completeJobs(t, survivor, 1, time.Minute)
	expectInstances(t, survivor, "COMPLETED", 2)
}

func TestDatabaseNodeLoadsSnapshotAfterTrimming(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.configure = func(o *Options) { o.Database.SnapshotBytes = 1 }
	first, created := f.start(), 0
	deploy(t, first, "testdata/one-task.bpmn")
	eventually(t, "the log is trimmed", func() bool {
		create(t, first, "one-task")
		created++
		check(t, first.WaitApplied(t.Context()))
		for row, err := range first.member.session.Log.Read(t.Context(), 1, 0) {
			return err == nil && row.First > 3
		}
		return false
	})
	f.fail(first)
	if got := completeJobs(t, f.start(), 10_000, 0); got != created {
		t.Errorf("the new node has %d jobs, want %d", got, created)
	}
}

func TestDatabaseDocumentsAreShared(t *testing.T) {
	f := newTestCluster(t, 2, 1)
	here, there := f.nodes[0].Documents(), f.nodes[1].Documents()
	for _, size := range []int{0, 5, 1 << 20, 2<<20 + 1} {
		content := bytes.Repeat([]byte("abcdefg"), size)[:size]
		for _, want := range []error{nil, document.ErrExists} {
			draft, err := here.NewDraft(bytes.NewReader(content))
			check(t, err)
			if _, err := here.Commit(t.Context(), draft, document.Document{ID: "a\x00b"}); !errors.Is(err, want) {
				t.Fatalf("storing %d bytes: got %v, want %v", size, err, want)
			}
		}
		file, err := there.Open(t.Context(), "a\x00b")
		check(t, err)
		check(t, there.Delete(t.Context(), "a\x00b"))
		check(t, f.nodes[0].member.session.Admin.CollectGarbage(t.Context()))
		if got, err := io.ReadAll(file); err != nil || !bytes.Equal(got, content) {
			t.Errorf("read %d of %d bytes from an open document that was deleted: %v", len(got), size, err)
		}
		if _, err := here.Open(t.Context(), "a\x00b"); !errors.Is(err, document.ErrNotFound) {
			t.Errorf("opening a deleted document: %v", err)
		}
	}
}

func TestDatabaseRetentionPerProcess(t *testing.T) {
	checkRetentionPerProcess(t, newTestCluster(t, 1, 3).nodes[0])
}

func TestDatabaseLeaderAppliesTheChecksOfTheReceivingNode(t *testing.T) {
	f := newTestCluster(t, 1, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.configure = func(o *Options) { o.Checks.Authorizations = true }
	var stranger identity.Principal
	stranger.Type, stranger.ID = identity.TypeUser, "eve"
	_, err := f.start().Execute(t.Context(), stranger, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
	if rejection, ok := errors.AsType[*engine.Rejection](err); !ok || rejection.Code != engine.Forbidden {
		t.Errorf("got %v, want a rejection for the missing permission", err)
	}
}
