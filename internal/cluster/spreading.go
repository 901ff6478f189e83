package cluster

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// rebalanceInterval is the minimum time between rebalancing moves.
const betweenMoves = time.Second

// rebalancer evens out partition leadership after the set of nodes changes. It then stays inactive, which preserves
// manual moves.
type spreading struct {
	among []uint64 // sorted ids of the eligible nodes
	over  bool     // whether rebalancing has finished for these nodes
	moved time.Time
}

// next returns the source and target of the next move, or 0, 0 if none is due. load is the partition count by node.
func (s *spreading) next(load map[uint64]int, now time.Time) (from, to uint64) {
	if among := slices.Sorted(maps.Keys(load)); !slices.Equal(among, s.among) {
		s.among, s.over = among, false
	}
	if s.over || now.Sub(s.moved) < betweenMoves {
		return 0, 0
	}
	from, to = slices.MaxFunc(s.among, byLoad(load)), least(load)
	if s.over = load[from]-load[to] < 2; s.over {
		return 0, 0
	}
	s.moved = now
	return from, to
}

// leastLoaded returns the node that leads the fewest partitions.
func least(load map[uint64]int) uint64 {
	return slices.MinFunc(slices.Sorted(maps.Keys(load)), byLoad(load))
}

func byLoad(load map[uint64]int) func(a, b uint64) int {
	return func(a, b uint64) int { return cmp.Compare(load[a], load[b]) }
}
