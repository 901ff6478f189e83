//go:build integration

package cluster

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
)

// With one of three nodes down, removing a healthy node must fail.
func TestRemoveNodePreservesQuorum(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	status := func(i int) consensus.Status { return f.nodes[i].raft.log.Load().Status() }
	await := func(what string, reached func() bool) {
		t.Helper()
		for begin := time.Now(); !reached(); <-time.After(10 * time.Millisecond) {
			if time.Since(begin) > time.Minute {
				t.Fatalf("timed out waiting for %s", what)
			}
		}
	}
	await("the third vote", func() bool { return len(status(0).Members.GetVoters()) == 3 })
	leads := func(i int) bool { return f.nodes[i] != nil && status(i).Leader == f.nodes[i].raft.id }
	leader := 0
	await("a leader", func() bool { leader = slices.IndexFunc([]int{0, 1, 2}, leads); return leader >= 0 })
	needed, lost := (leader+1)%3, (leader+2)%3
	f.stop(lost)
	await("failure detection", func() bool {
		return slices.ContainsFunc(f.nodes[leader].Nodes(t.Context()), func(n NodeStatus) bool {
			return n.Number == int32(lost) && n.Unreachable
		})
	})
	if err := f.nodes[leader].RemoveNode(t.Context(), int32(needed)); err == nil ||
		!strings.Contains(err.Error(), "too few") {
		t.Errorf("removing a node that the others need: %v", err)
	}
	f.create(needed, 1)
	if err := f.nodes[leader].RemoveNode(t.Context(), int32(lost)); err != nil {
		t.Errorf("removing the node that is lost: %v", err)
	}
	f.create(needed, 1)
	f.expectInstances(2)
}
