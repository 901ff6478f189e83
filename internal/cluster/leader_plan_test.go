package cluster

import (
	"slices"
	"testing"
)

func TestPlanLeaders(t *testing.T) {
	nodes := []NodeStatus{
		{Node: Node{Number: 0}, Partitions: []int32{1, 2, 3}},
		{Node: Node{Number: 1}},
		{Node: Node{Number: 2}, Partitions: []int32{4}, Unreachable: true},
	}
	if got, want := planLeaders(nodes, 4), []Leader{{0, 1}, {0, 0}, {0, 0}, {NoLeader, 1}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
