package cluster

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestListsInAnotherOrderMakeOneCluster: people name each machine first in its own list.
func TestListsInAnotherOrderMakeOneCluster(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.ownFirst = true
	f.add(2)
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(1, 1)
	f.expectInstances(1)
}

// TestANodeForAnotherNumberOfPartitions is refused before it is one of the cluster's nodes, whom the others would wait for.
func TestANodeForAnotherNumberOfPartitions(t *testing.T) {
	f := newTestCluster(t, 1, 1)
	f.add(1)
	f.partitions = 3
	c, err := f.open(1)
	if err == nil {
		mustClose(t, c)
	}
	if err == nil || !strings.Contains(err.Error(), "start with --partitions 1") {
		t.Errorf("expected it to be told how to start, found %v", err)
	}
	if all := f.nodes[0].raft.sortedNodes(); len(all) > 1 {
		t.Errorf("the cluster has %v", all)
	}
	f.partitions = 1
	f.start(1)
}

// TestWhatWasFetchedInVainIsNotTakenUpLater: a node was killed when it had just fetched the data of others, then worked by itself, and is to found a
// cluster now.
func TestWhatWasFetchedInVainIsNotTakenUpLater(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.add(2)
	trimAndClose(t, openIn(t, f.dirs[0], 1))
	fetched := filepath.Join(f.dirs[0], snapshotDir)
	if err := os.Mkdir(fetched, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{"journal", "read.db"} {
		replace(t, filepath.Join(fetched, part), filepath.Join(f.dirs[0], part))
	}
	one := openIn(t, f.dirs[0], 1)
	deploy(t, one, "testdata/one-task.bpmn")
	create(t, one, "one-task")
	mustClose(t, one)
	f.startAll()
	f.expectInstances(1)
}

// TestANodeThatTakesItselfForAnother was started with the --node of its neighbour. Were the others told, they would look for its partitions there.
func TestANodeThatTakesItselfForAnother(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 3)
	f.stop(2)
	c, err := Open(Options{Dir: f.dirs[2], Partitions: 3, Replication: &ReplicationOptions{Nodes: f.addresses, Self: f.addresses[1],
		Listen: func() (net.Listener, error) { return net.Listen("tcp", f.addresses[2]) }, FailureTimeout: 300 * time.Millisecond}})
	if err != nil {
		t.Fatal(err)
	}
	f.nodes[2] = c
	problem, _ := c.ReplicationHealth()
	for begin := time.Now(); !errors.Is(problem, errAddressConflict); problem, _ = c.ReplicationHealth() {
		if time.Since(begin) > time.Minute {
			t.Fatalf("its health has %v, expected %v", problem, errAddressConflict)
		}
		<-time.After(10 * time.Millisecond)
	}
	f.create(0, 3)
	f.stop(2)
	f.start(2)
	f.create(2, 3)
	f.expectInstances(9)
}
