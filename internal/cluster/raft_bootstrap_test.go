//go:build integration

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

// Each node lists itself first.
func TestBootstrapIgnoresMemberListOrder(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.ownFirst = true
	f.add(2)
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(1, 1)
	f.expectInstances(1)
}

// The node must be rejected before it becomes a member.
func TestJoinRejectsWrongPartitionCount(t *testing.T) {
	f := newTestCluster(t, 1, 1)
	f.add(1)
	f.partitions = 3
	c, err := f.open(1)
	if err == nil {
		mustClose(t, c)
	}
	if err == nil || !strings.Contains(err.Error(), "start with --partitions 1") {
		t.Errorf("got %v, want an error that names the partition count", err)
	}
	if all := f.nodes[0].raft.sortedNodes(); len(all) > 1 {
		t.Errorf("the cluster has %v", all)
	}
	f.partitions = 1
	f.start(1)
}

// A node crashed after downloading a snapshot, then ran standalone, and now bootstraps a cluster.
func TestBootstrapDiscardsStaleSnapshot(t *testing.T) {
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

// A node started with another node's --node must not register that address.
func TestNodeDetectsAddressConflict(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 3)
	f.stop(2)
	c, err := Open(Options{
		Dir:        f.dirs[2],
		Partitions: 3,
		Replication: &ReplicationOptions{
			Nodes:          f.addresses,
			Self:           f.addresses[1],
			Listen:         func() (net.Listener, error) { return net.Listen("tcp", f.addresses[2]) },
			FailureTimeout: 300 * time.Millisecond,
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	f.nodes[2] = c
	problem, _ := c.ReplicationHealth()
	for begin := time.Now(); !errors.Is(problem, errAddressConflict); problem, _ = c.ReplicationHealth() {
		if time.Since(begin) > time.Minute {
			t.Fatalf("health is %v, expected %v", problem, errAddressConflict)
		}
		<-time.After(10 * time.Millisecond)
	}
	f.create(0, 3)
	f.stop(2)
	f.start(2)
	f.create(2, 3)
	f.expectInstances(9)
}
