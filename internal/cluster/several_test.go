package cluster

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// testCluster is a cluster of several nodes in one process, which speak over loopback.
type testCluster struct {
	t              testing.TB
	addresses      []string
	dirs           []string
	nodes          []*Cluster
	partitions     int32
	retainLogBytes uint64
	clocks         []time.Duration              // how far each node's is ahead; nil: they are in step
	ownFirst       bool                         // each node has itself first in its list
	rebuild        bool                         // nodes make their read models anew
	log            slog.Handler                 // nil: nobody reads what they say
	space          []func() (disk.Space, error) // of each node's disk; nil: the machine is asked
}

func newTestCluster(t testing.TB, nodes int, partitions int32) *testCluster {
	f := &testCluster{t: t, partitions: partitions}
	t.TempDir() // what it removes at the end, it removes after the nodes have stopped
	t.Cleanup(func() {
		for i := range f.nodes {
			f.stop(i)
		}
	})
	f.add(nodes)
	f.startAll()
	return f
}

// add finds places for more nodes.
func (f *testCluster) add(nodes int) {
	for range nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			f.t.Fatal(err)
		}
		f.addresses, f.dirs, f.nodes = append(f.addresses, l.Addr().String()), append(f.dirs, f.t.TempDir()), append(f.nodes, nil)
		_ = l.Close()
	}
}

func (f *testCluster) startAll() {
	f.t.Helper()
	var starting sync.WaitGroup
	for i := range f.nodes {
		starting.Go(func() { f.start(i) })
	}
	starting.Wait()
	if f.t.Failed() {
		f.t.FailNow()
	}
}

// start opens a node, again or for the first time.
func (f *testCluster) start(i int) {
	f.t.Helper()
	c, err := f.open(i)
	if err != nil {
		f.t.Errorf("node %d: %v", i, err)
		return
	}
	f.nodes[i] = c
}

func (f *testCluster) open(i int) (*Cluster, error) {
	log := slog.New(slog.DiscardHandler)
	if os.Getenv("TUTTI_TEST_LOG") != "" {
		log = slog.New(slog.NewTextHandler(os.Stderr, nil)).With("node", i)
	}
	if f.log != nil {
		log = slog.New(f.log)
	}
	list := f.addresses
	if f.ownFirst {
		list = slices.Concat(f.addresses[i:], f.addresses[:i])
	}
	o := Options{Dir: f.dirs[i], Partitions: f.partitions, Logger: log, RebuildSearch: f.rebuild,
		Replication: &ReplicationOptions{Nodes: list, Self: f.addresses[i], Listen: func() (net.Listener, error) { return net.Listen("tcp", f.addresses[i]) }, FailureTimeout: 300 * time.Millisecond, RetainLogBytes: f.retainLogBytes}}
	if f.clocks != nil {
		o.Now = func() int64 { return time.Now().Add(f.clocks[i]).UnixMilli() }
	}
	if f.space != nil {
		o.Space = f.space[i]
	}
	return Open(o)
}

// restart closes nodes and opens them again together, with another length of the log that they keep.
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

func (f *testCluster) stop(i int) {
	if c := f.nodes[i]; c != nil {
		f.nodes[i] = nil
		if err := c.Close(); err != nil {
			f.t.Errorf("closing node %d: %v", i, err)
		}
	}
}

// countInstances is how many process instances a node's searches find, with everything that was acknowledged before.
func (f *testCluster) countInstances(i int) (n int) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := f.nodes[i].WaitVisible(ctx); err != nil {
		f.t.Fatalf("node %d cannot search: %v", i, err)
	}
	if err := f.nodes[i].Store().Readers().QueryRowContext(ctx, "SELECT count(*) FROM process_instance").Scan(&n); err != nil {
		f.t.Fatal(err)
	}
	return n
}

func (f *testCluster) create(i, times int) {
	f.t.Helper()
	for range times {
		create(f.t, f.nodes[i], "one-task")
	}
}

// expectInstances checks that every node that runs finds so many instances.
func (f *testCluster) expectInstances(want int) {
	f.t.Helper()
	for i, c := range f.nodes {
		if c == nil {
			continue
		}
		if n := f.countInstances(i); n != want {
			f.t.Errorf("node %d finds %d instances, expected %d", i, n, want)
		}
	}
}

func TestThreeNodesAreOneCluster(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[2], "testdata/one-task.bpmn")
	for i := range 3 {
		f.create(i, 3)
	}
	done := 0
	for i := 0; done < 9; i = (i + 1) % 3 {
		done += completeJobs(t, f.nodes[i], 3, 10*time.Second)
	}
	f.expectInstances(9)
}

func TestALostNodeIsReplacedAtItsAddress(t *testing.T) {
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

// TestANodeThatWasAwayForLong comes back when the others have forgotten what it lacks.
func TestANodeThatWasAwayForLong(t *testing.T) {
	f := newTestCluster(t, 3, 2)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 1)
	f.stop(2)
	f.restart(1, 0, 1) // the others forget at once from now on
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
	f.restart(0, 0, 1) // what is forgotten stays so
	f.start(2)
	f.create(2, 1)
	f.expectInstances(f.countInstances(0))
}

func TestAClusterOfOneNodeBecomesOneOfThree(t *testing.T) {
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
		t.Error("a node of several is opened by itself")
	}
}

func TestPartitionsMoveAndNodesLeaveForGood(t *testing.T) {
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

// TestARemovedNodeSaysSo while it runs, and when it is started again: the log tells members only.
func TestARemovedNodeSaysSo(t *testing.T) {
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
		t.Errorf("its health has %v, a restart helps: %v; expected %v, which no restart mends", problem, restart, ErrRemoved)
	}
	f.stop(at)
	_, err := Open(Options{Dir: f.dirs[at], Partitions: 3, Replication: &ReplicationOptions{Nodes: f.addresses, Self: f.addresses[at],
		Listen: func() (net.Listener, error) { return net.Listen("tcp", f.addresses[at]) }, FailureTimeout: 300 * time.Millisecond}})
	if !errors.Is(err, ErrRemoved) {
		t.Errorf("started again it says %v, expected %v", err, ErrRemoved)
	}
	f.dirs[at] = t.TempDir()
	f.start(at)
	f.create(at, 1)
	f.expectInstances(2)
}

// TestNodesSearchBesideInstancesThatGoRound: every node writes down what the partitions of all do, and a search waits for that.
func TestNodesSearchBesideInstancesThatGoRound(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deployProcess(t, f.nodes[0], "nothing", manualTask)
	deployProcess(t, f.nodes[0], "round", endlessLoop)
	for i := range 6 {
		create(t, f.nodes[i%3], "round")
	}
	for range 4 {
		for i := range f.nodes {
			if n := f.countInstances(i); n < 6 { // each search waits for what was acknowledged, and ends
				t.Errorf("node %d finds %d instances, expected 6 and what they call", i, n)
			}
		}
	}
}

func TestWhenMostNodesAreGoneForGood(t *testing.T) {
	f := newTestCluster(t, 3, 2)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(1, 6)
	if _, err := InspectNode(f.dirs[2]); err == nil || !strings.Contains(err.Error(), "stop that node first") {
		t.Errorf("looking at a node that runs says %v", err)
	}
	f.stop(0)
	if problem, _ := f.nodes[2].ReplicationHealth(); problem != nil {
		t.Errorf("with two of three nodes the health has %v", problem)
	}
	f.stop(1)
	for problem, restart := f.nodes[2].ReplicationHealth(); problem == nil || restart; problem, restart = f.nodes[2].ReplicationHealth() {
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

// TestWhatANodeHoldsIsCurrent lets a node fall behind while another one makes a user.
func TestWhatANodeHoldsIsCurrent(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	owner := slices.IndexFunc(f.nodes, func(c *Cluster) bool { return c.partitions[0].local.Load() != nil })
	for ; owner < 0; owner = slices.IndexFunc(f.nodes, func(c *Cluster) bool { return c.partitions[0].local.Load() != nil }) {
		<-time.After(10 * time.Millisecond)
	}
	lagging := f.nodes[(owner+1)%3]
	lagging.jobs.polls.mu.Lock() // who tells of new jobs waits for it
	for _, name := range []string{"ada", "bob"} {
		mustExecute(t, f.nodes[owner], &globaltables.ChangeUser{Change: globaltables.Create, User: identity.User{Username: name, Password: []byte("x")}})
	}
	short, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if err := lagging.WaitApplied(short); err == nil {
		t.Error("a node that is behind says that it has everything")
	}
	lagging.jobs.polls.mu.Unlock()
	if err := lagging.WaitApplied(t.Context()); err != nil {
		t.Fatal(err)
	}
	if lagging.Directory().User("bob") == nil {
		t.Error("a user is not there who was acknowledged")
	}
}
