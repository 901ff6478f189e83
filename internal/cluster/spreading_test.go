package cluster

import (
	"testing"
	"time"
)

func TestPartitionsAreSpreadWhenNodesComeAndStayWhereSomebodyMovesThem(t *testing.T) {
	var s rebalancer
	now := time.Unix(1000, 0)
	look := func(what string, from, to uint64, load map[uint64]int) {
		t.Helper()
		if f, o := s.next(load, now); f != from || o != to {
			t.Errorf("%s: one goes from %d to %d, expected from %d to %d", what, f, o, from, to)
		}
	}
	look("one node has all", 0, 0, map[uint64]int{1: 4})
	look("another has come", 1, 2, map[uint64]int{1: 4, 2: 0})
	look("at once after that", 0, 0, map[uint64]int{1: 3, 2: 1})
	now = now.Add(rebalanceInterval)
	look("a moment later", 1, 2, map[uint64]int{1: 3, 2: 1})
	now = now.Add(rebalanceInterval)
	look("both have as much", 0, 0, map[uint64]int{1: 2, 2: 2})
	now = now.Add(time.Hour)
	look("somebody has moved one", 0, 0, map[uint64]int{1: 3, 2: 1})
	look("a third has come", 1, 3, map[uint64]int{1: 3, 2: 1, 3: 0})
}
