package cluster

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"
)

// rebalanceInterval is the minimum time between rebalancing moves.
const rebalanceInterval = time.Second

// rebalancer evens out partition leadership after the set of nodes changes. It then stays inactive, which preserves
// manual moves.
type rebalancer struct {
	nodes    []uint64 // sorted ids of the eligible nodes
	balanced bool     // whether rebalancing has finished for these nodes
	lastMove time.Time
}

// next returns the source and target of the next move, or 0, 0 if none is due. load is the partition count by node.
func (s *rebalancer) next(load map[uint64]int, now time.Time) (from, to uint64) {
	if candidates := slices.Sorted(maps.Keys(load)); !slices.Equal(candidates, s.nodes) {
		s.nodes, s.balanced = candidates, false
	}
	if s.balanced || now.Sub(s.lastMove) < rebalanceInterval {
		return 0, 0
	}
	from, to = slices.MaxFunc(s.nodes, byLoad(load)), leastLoaded(load)
	if s.balanced = load[from]-load[to] < 2; s.balanced {
		return 0, 0
	}
	s.lastMove = now
	return from, to
}

// leastLoaded returns the node that leads the fewest partitions.
func leastLoaded(load map[uint64]int) uint64 {
	return slices.MinFunc(slices.Sorted(maps.Keys(load)), byLoad(load))
}

func byLoad(load map[uint64]int) func(a, b uint64) int {
	return func(a, b uint64) int { return cmp.Compare(load[a], load[b]) }
}

// NoLeader is the current leader of a partition that no reachable node leads.
const NoLeader = -1

// Leader holds the node numbers of a partition's leader, now and after rebalancing.
type Leader struct{ Current, Desired int32 }

// Leaders returns the leaders in the order of the partitions.
func (c *Cluster) Leaders(ctx context.Context) []Leader {
	if c.raft == nil {
		return make([]Leader, len(c.partitions))
	}
	return planLeaders(c.Nodes(ctx), len(c.partitions))
}

// planLeaders moves partitions until the reachable nodes' partition counts differ by at most one.
func planLeaders(nodes []NodeStatus, partitions int) []Leader {
	leaders, load := slices.Repeat([]Leader{{NoLeader, NoLeader}}, partitions), map[uint64]int{}
	for _, n := range nodes {
		if !n.Unreachable || n.IsLocal {
			load[uint64(n.Number)] = len(n.Partitions)
			for _, p := range n.Partitions {
				leaders[p-1] = Leader{n.Number, n.Number}
			}
		}
	}
	for moved := len(load) > 0; moved; {
		moved = false
		for i, l := range leaders {
			to := leastLoaded(load)
			if l.Desired != NoLeader {
				if load[uint64(l.Desired)]-load[to] < 2 {
					continue
				}
				load[uint64(l.Desired)]--
			}
			load[to]++
			leaders[i].Desired, moved = int32(to), true
		}
	}
	return leaders
}
