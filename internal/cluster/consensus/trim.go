package consensus

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// maxMarks bounds what is remembered: every second one goes when there are more.
const maxMarks = 1000

// trimmer remembers how the log grew.
type trimmer struct {
	marks []mark // in order
}

// mark says that the log ended at an index when so many bytes had been written, at a tick.
type mark struct{ index, bytes, tick uint64 }

func (t *trimmer) grown(now mark) {
	if n := len(t.marks); n > 0 && t.marks[n-1].index >= now.index {
		return
	}
	if t.marks = append(t.marks, now); len(t.marks) > maxMarks {
		for i := range maxMarks / 2 {
			t.marks[i] = t.marks[2*i+1]
		}
		t.marks = t.marks[:maxMarks/2]
	}
}

// behind returns the last index known to have so many bytes, or ticks, behind it; 0: none.
func (t *trimmer) behind(now mark, bytes, ticks uint64) (index uint64) {
	for _, m := range t.marks {
		if now.bytes-m.bytes < bytes && now.tick-m.tick < ticks {
			break
		}
		index = m.index
	}
	return index
}

// trim forgets what nobody needs: neither this node after a crash, nor one that was away and is to catch up.
func (c *core) trim() error {
	start, last := c.store.bounds()
	t, now := &c.trimmer, mark{last, c.store.written, c.now}
	t.grown(now)
	to := t.behind(now, c.bounds.always, math.MaxUint64)
	if c.leads() {
		slowest := last
		c.raft.WithProgress(func(_ uint64, _ raft.ProgressType, p tracker.Progress) { slowest = min(slowest, p.Match) })
		to = max(min(to, slowest), t.behind(now, c.bounds.atMost, c.bounds.ticks))
	}
	to = min(to, c.applier.settled(), c.store.hard.GetCommit())
	if to <= start {
		return nil
	}
	t.marks = slices.DeleteFunc(t.marks, func(m mark) bool { return m.index < to })
	return c.store.trim(to)
}
