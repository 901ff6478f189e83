package cluster

import (
	"testing"
	"time"
)

func TestRebalancerRunsOnlyAfterMembershipChange(t *testing.T) {
	var s rebalancer
	now := time.Unix(1000, 0)
	expectMove := func(what string, from, to uint64, load map[uint64]int) {
		t.Helper()
		if f, o := s.next(load, now); f != from || o != to {
			t.Errorf("%s: one goes from %d to %d, expected from %d to %d", what, f, o, from, to)
		}
	}
	expectMove("one node has all", 0, 0, map[uint64]int{1: 4})
	expectMove("another joined", 1, 2, map[uint64]int{1: 4, 2: 0})
	expectMove("at once after that", 0, 0, map[uint64]int{1: 3, 2: 1})
	now = now.Add(rebalanceInterval)
	expectMove("a moment later", 1, 2, map[uint64]int{1: 3, 2: 1})
	now = now.Add(rebalanceInterval)
	expectMove("balanced", 0, 0, map[uint64]int{1: 2, 2: 2})
	now = now.Add(time.Hour)
	expectMove("after a manual move", 0, 0, map[uint64]int{1: 3, 2: 1})
	expectMove("a third joined", 1, 3, map[uint64]int{1: 3, 2: 1, 3: 0})
}
