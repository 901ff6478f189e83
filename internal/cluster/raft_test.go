//go:build integration

package cluster

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// restart stops nodes and starts them concurrently with a new RetainLogBytes.
func (f *testCluster) restart(keep uint64, nodes ...int) {
	f.t.Helper()
	f.retainLogBytes = keep
	for _, i := range nodes {
		f.stop(i)
	}
	var starting sync.WaitGroup
	for _, i := range nodes {
		starting.Go(func() { f.start(i) })
	}
	starting.Wait()
}

func TestEmptyNodeReplacesLostNode(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 5)
	f.stop(1)
	f.create(2, 5)
	f.dirs[1] = t.TempDir()
	f.start(1)
	f.create(1, 5)
	f.expectInstances(15)
	if nodes := f.nodes[0].Nodes(t.Context()); len(nodes) != 3 {
		t.Errorf("the cluster has the nodes %+v", nodes)
	}
}

func TestLaggingNodeCatchesUpFromSnapshot(t *testing.T) {
	f := newTestCluster(t, 3, 2)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 1)
	f.stop(2)
	f.restart(1, 0, 1) // compact the log immediately
	f.create(1, 20)
	first := func(i int) uint64 {
		if err := f.nodes[i].journal.Flush(); err != nil {
			t.Fatal(err)
		}
		return f.nodes[i].raft.log.Load().Status().First
	}
	for mark := f.nodes[0].raft.log.Load().Status().Commit; first(0) < mark || first(1) < mark; {
		f.create(0, 1)
	}
	f.restart(0, 0, 1) // restore the default
	f.start(2)
	f.create(2, 1)
	f.expectInstances(f.countInstances(0))
}

func TestSingleNodeScalesOutToThree(t *testing.T) {
	f := newTestCluster(t, 0, 2)
	dir := t.TempDir()
	one := openIn(t, dir, 2)
	deploy(t, one, "testdata/one-task.bpmn")
	create(t, one, "one-task")
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	f.add(3)
	f.dirs[1] = dir
	f.startAll()
	f.create(2, 1)
	f.expectInstances(2)
	if _, err := Open(Options{Dir: dir, Partitions: 2}); err == nil {
		t.Error("a replicated directory opened without replication")
	}
}

func TestMovePartitionAndRemoveNode(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	for len(f.nodes[0].Nodes(t.Context())) < 3 {
		if err := f.nodes[0].WaitVisible(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	for node := range int32(3) {
		if err := f.nodes[0].MovePartition(t.Context(), 1, node); err != nil {
			t.Fatal(err)
		}
		f.create(int(node), 1)
	}
	nodes := f.nodes[0].Nodes(t.Context())
	at := slices.IndexFunc(nodes, func(n NodeStatus) bool { return n.Address == f.addresses[2] })
	if at != 2 || nodes[at].Number != 2 {
		t.Errorf("the nodes are numbered otherwise than in their list: %+v", nodes)
	}
	f.stop(2)
	if err := f.nodes[0].RemoveNode(t.Context(), nodes[at].Number); err != nil {
		t.Fatal(err)
	}
	if nodes := f.nodes[1].Nodes(t.Context()); len(nodes) != 2 {
		t.Errorf("after one was removed the nodes are %+v", nodes)
	}
	f.expectInstances(3)
}

// A removed node gets no log entries, but must detect its removal both while running and at startup.
func TestRemovedNodeReportsRemoval(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 1)
	leader := f.nodes[0].raft.log.Load().Status().Leader
	at := slices.IndexFunc(f.nodes, func(c *Cluster) bool { return c.raft.id != leader })
	gone := f.nodes[at]
	if err := gone.WaitVisible(t.Context()); err != nil {
		t.Fatal(err)
	}
	for len(gone.Nodes(t.Context())) < 3 {
		if err := gone.WaitVisible(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.nodes[(at+1)%3].RemoveNode(t.Context(), int32(at)); err != nil {
		t.Fatal(err)
	}
	for !errors.Is(gone.Err(), ErrRemoved) {
		select {
		case <-gone.raft.log.Load().Leading():
		case <-time.After(10 * time.Millisecond):
		case <-t.Context().Done():
			t.Fatal("the node does not notice that it was removed")
		}
	}
	if err := gone.WaitVisible(t.Context()); err == nil {
		t.Error("a node that was removed answers searches")
	}
	if problem, restart := gone.ReplicationHealth(); !errors.Is(problem, ErrRemoved) || restart {
		t.Errorf("health is %v, restart %v; want %v, false", problem, restart, ErrRemoved)
	}
	f.stop(at)
	_, err := Open(Options{
		Dir:        f.dirs[at],
		Partitions: 3,
		Replication: &ReplicationOptions{
			Nodes:          f.addresses,
			Self:           f.addresses[at],
			Listen:         func() (net.Listener, error) { return net.Listen("tcp", f.addresses[at]) },
			FailureTimeout: 300 * time.Millisecond,
		},
	})
	if !errors.Is(err, ErrRemoved) {
		t.Errorf("after a restart got %v, expected %v", err, ErrRemoved)
	}
	f.dirs[at] = t.TempDir()
	f.start(at)
	f.create(at, 1)
	f.expectInstances(2)
}

func TestSearchCompletesDespiteLoopingInstances(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deployProcess(t, f.nodes[0], "nothing", manualTask)
	deployProcess(t, f.nodes[0], "round", endlessLoop)
	for i := range 6 {
		create(t, f.nodes[i%3], "round")
	}
	for range 4 {
		for i := range f.nodes {
			if n := f.countInstances(i); n < 6 { // the search must not wait forever
				t.Errorf("node %d finds %d instances, expected 6 and what they call", i, n)
			}
		}
	}
}

func TestRecoverAsSingleNodeAfterQuorumLoss(t *testing.T) {
	f := newTestCluster(t, 3, 2)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(1, 6)
	if _, err := InspectNode(f.dirs[2]); err == nil || !strings.Contains(err.Error(), "stop that node first") {
		t.Errorf("inspecting a running node returned %v", err)
	}
	f.stop(0)
	if problem, _ := f.nodes[2].ReplicationHealth(); problem != nil {
		t.Errorf("with two of three nodes the health has %v", problem)
	}
	f.stop(1)
	for problem, restart := f.nodes[2].ReplicationHealth(); problem == nil ||
		restart; problem, restart = f.nodes[2].ReplicationHealth() {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-t.Context().Done():
			t.Fatalf("the only node that is left has %v in its health, a restart helps: %v", problem, restart)
		}
	}
	f.stop(2)
	s, err := InspectNode(f.dirs[2])
	if err != nil || s.Index == 0 || len(s.Others) != 2 || len(s.Reachable) > 0 {
		t.Fatalf("the survivor has %+v, %v", s, err)
	}
	if err := RecoverAsSingleNode(f.dirs[2], slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	one := openIn(t, f.dirs[2], 2)
	defer one.Close()
	if n := completeJobs(t, one, 10, 0); n != 6 {
		t.Errorf("%d jobs are left, expected 6", n)
	}
}

func TestWaitAppliedBlocksOnLaggingNode(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	owner := slices.IndexFunc(f.nodes, func(c *Cluster) bool { return c.partitions[0].local.Load() != nil })
	for ; owner < 0; owner = slices.IndexFunc(f.nodes, func(c *Cluster) bool {
		return c.partitions[0].local.Load() != nil
	}) {
		<-time.After(10 * time.Millisecond)
	}
	lagging := f.nodes[(owner+1)%3]
	lagging.jobs.polls.mu.Lock() // blocks the node from applying Raft entries
	for _, name := range []string{"ada", "bob"} {
		mustExecute(t, f.nodes[owner], &globaltables.ChangeUser{
			Change: globaltables.Create,
			User:   identity.User{Username: name, Password: []byte("x")},
		})
	}
	short, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if err := lagging.WaitApplied(short); err == nil {
		t.Error("WaitApplied returned on a lagging node")
	}
	lagging.jobs.polls.mu.Unlock()
	if err := lagging.WaitApplied(t.Context()); err != nil {
		t.Fatal(err)
	}
	if lagging.Directory().User("bob") == nil {
		t.Error("an acknowledged user is missing")
	}
}
