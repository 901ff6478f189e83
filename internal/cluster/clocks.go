package cluster

import (
	"time"

	"github.com/tutti-io/tutti/internal/engine/state"
)

const (
	clocksDiffer = time.Second      // smallest skew that is logged
	saidAgain    = 10 * time.Minute // time between repeated warnings
)

// clockSkew returns the largest amount by which a partition's last batch is ahead of the local clock, and that
// partition's leader. A clock that is behind cannot be distinguished from a delayed batch.
func (n *nodes) ahead() (by time.Duration, owner uint64) {
	now := n.c.Now()
	for _, seat := range n.c.partitions {
		if other := time.Duration(n.c.journal.Time(seat.number)-now) * time.Millisecond; other > by {
			by, owner = other, n.c.journal.Owner(seat.number).Node
		}
	}
	return by, owner
}

// warnOnClockSkew logs a warning if another node's clock is ahead, since timers fire by the partition leader's clock.
func (n *nodes) compareClocks() {
	by, owner := n.ahead()
	if by < clocksDiffer || owner == n.id || !n.warned.IsZero() && time.Since(n.warned) < saidAgain {
		return
	}
	n.warned = time.Now()
	n.c.o.Logger.Warn("node clocks differ, so timers may fire early or late; synchronize them, for example with NTP",
		"node", n.address(owner), "ahead", by.Round(time.Millisecond))
}

// Now returns the cluster time in Unix milliseconds: the pinned time, if any, or else the system time.
func (c *Cluster) Now() int64 {
	now := c.o.Now()
	_ = c.journal.View(1, func(tx *state.Tx) {
		if m := tx.Meta(); m.ClockPinned {
			now = m.ClockPin
		}
	})
	return now
}
