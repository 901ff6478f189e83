package cluster

import (
	"time"

	"github.com/tutti-io/tutti/internal/engine/state"
)

const (
	skewWarningThreshold = time.Second      // smallest skew that is logged
	skewWarningInterval  = 10 * time.Minute // time between repeated warnings
)

// clockSkew returns the largest amount by which a partition's last batch is ahead of the local clock, and that
// partition's leader. A clock that is behind cannot be distinguished from a delayed batch.
func (n *raftNode) clockSkew() (by time.Duration, owner uint64) {
	now := n.c.Now()
	for _, handle := range n.c.partitions {
		if other := time.Duration(n.c.journal.Time(handle.number)-now) * time.Millisecond; other > by {
			by, owner = other, n.c.journal.Owner(handle.number).Node
		}
	}
	return by, owner
}

// warnOnClockSkew logs a warning if another node's clock is ahead, since timers fire by the partition leader's clock.
func (n *raftNode) warnOnClockSkew() {
	by, owner := n.clockSkew()
	if by < skewWarningThreshold || owner == n.id || !n.warned.IsZero() && time.Since(n.warned) < skewWarningInterval {
		return
	}
	n.warned = time.Now()
	n.c.opts.Logger.Warn("node clocks differ, so timers may fire early or late; synchronize them, for example with NTP",
		"node", n.address(owner), "ahead", by.Round(time.Millisecond))
}

// Now returns the cluster time in Unix milliseconds: the pinned time, if any, or else the system time.
func (c *Cluster) Now() int64 {
	now := c.opts.Now()
	_ = c.journal.View(1, func(tx *state.Tx) {
		if m := tx.Meta(); m.ClockPinned {
			now = m.ClockPin
		}
	})
	return now
}
