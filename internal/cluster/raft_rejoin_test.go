//go:build integration

package cluster

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"
)

// The node stopped after writing its id but before initializing the Raft log.
func TestInterruptedBootstrapResumes(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.add(3)
	if err := writeNodeID(f.dirs[0], newNodeID()); err != nil {
		t.Fatal(err)
	}
	if err := writeFileSync(f.dirs[0], initMarkerFile, markerBootstrap); err != nil {
		t.Fatal(err)
	}
	f.startAll()
	deploy(t, f.nodes[1], "testdata/one-task.bpmn")
	f.create(0, 1)
	f.expectInstances(1)
}

// First one node changes its address, then all do.
func TestNodeRejoinsWithNewAddress(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 1)
	g := newTestCluster(t, 0, 1)
	g.add(3)
	f.stop(1)
	f.addresses[1] = g.addresses[1]
	f.start(1)
	f.create(1, 1)
	f.expectInstances(2)
	for i := range 3 {
		f.stop(i)
	}
	f.addresses = g.addresses
	f.startAll()
	f.create(2, 1)
	f.expectInstances(3)
}

// The first attempt is interrupted once the old node's row is deleted.
func TestInterruptedNodeReplacementResumes(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	var leader *raftNode
	lost := 0
	for deadline := time.Now().Add(30 * time.Second); leader == nil; <-time.After(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the nodes did not form a cluster")
		}
		for i, c := range f.nodes {
			if s := c.raft.log.Load().Status(); s.Leader == c.raft.id && len(s.Members.Voters) == 3 &&
				len(c.raft.sortedNodes()) == 3 {
				leader, lost = c.raft, (i+1)%3
			}
		}
	}
	gone := f.nodes[lost].raft.id
	f.stop(lost)
	body, err := wireEncoder.Marshal(Node{ID: newNodeID(), Address: f.addresses[lost]})
	if err != nil {
		t.Fatal(err)
	}
	first, end := context.WithCancel(t.Context())
	go func() {
		defer end()
		for _, known := leader.nodeByID(gone); known && first.Err() == nil; _, known = leader.nodeByID(gone) {
			<-time.After(time.Millisecond)
		}
	}()
	// Joining fails until the old node's failure timeout expires.
	for err := errors.New("not yet"); err != nil && first.Err() == nil; <-time.After(10 * time.Millisecond) {
		_, err = leader.handleJoin(first, 0, body)
	}
	second, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	if _, err := leader.handleJoin(second, 0, body); err != nil {
		t.Fatal(err)
	}
	if m := leader.log.Load().Status().Members; slices.Contains(m.Voters, gone) {
		t.Errorf("removed node %x still votes: %v", gone, m)
	}
}
