package cluster

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/cluster/database"
)

// eligibleNodes returns the ids of the nodes that accept partitions, ordered by number.
func eligibleNodes(m *database.Membership) (ids []int64) {
	for _, node := range m.Nodes {
		if !node.IsDraining {
			ids = append(ids, node.ID)
		}
	}
	return ids
}

// planLeaders returns the id of the node that should lead each partition. All nodes compute the same plan and take what
// it gives them, so there is no coordinator.
//
// The plan moves as few partitions as possible until the nodes' shares differ by at most one. Partition 1 has little
// work and does not count. While an operator has pinned a partition, only those without an eligible leader move.
func planLeaders(m *database.Membership) []int64 {
	nodes, shouldBalance := eligibleNodes(m), true
	if len(nodes) == 0 { // a draining leader is better than none
		shouldBalance = false
		for _, node := range m.Nodes {
			nodes = append(nodes, node.ID)
		}
	}
	plan, load := make([]int64, len(m.Leases)), map[int64]int{}
	if len(nodes) == 0 {
		return plan
	}
	assign := func(i int, node int64) {
		if i > 0 {
			load[plan[i]]--
			load[node]++
		}
		plan[i] = node
	}
	for i, lease := range m.Leases {
		if slices.Contains(nodes, lease.PinnedNode) {
			shouldBalance = false
			assign(i, lease.PinnedNode)
		} else if slices.Contains(nodes, lease.Node) {
			assign(i, lease.Node)
		}
	}
	byLoad := func(a, b int64) int { return cmp.Compare(load[a], load[b]) }
	for i, node := range slices.Backward(plan) {
		if node == 0 {
			assign(i, slices.MinFunc(nodes, byLoad))
		}
	}
	for shouldBalance {
		from, to := slices.MaxFunc(nodes, byLoad), slices.MinFunc(nodes, byLoad)
		if load[from]-load[to] < 2 {
			break
		}
		assign(1+slices.Index(plan[1:], from), to)
	}
	return plan
}
