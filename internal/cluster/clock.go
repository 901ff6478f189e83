package cluster

import (
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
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

// MaxTime is the last millisecond of the year 9999, the latest time that the API can represent.
const MaxTime = 253_402_300_799_999

// Now returns the cluster time in Unix milliseconds: the system time, unless the clock is pinned or has an offset.
func (c *Cluster) Now() int64 {
	var meta state.Meta
	_ = c.journal.View(1, func(tx *state.Tx) { meta = tx.Meta() })
	return meta.Now(c.opts.Now())
}

// AdvanceClock adds millis, which may be negative, to the cluster time and waits until the due timers have fired. A
// running clock keeps running, and a pinned clock stays pinned.
func (c *Cluster) AdvanceClock(ctx context.Context, millis int64) error {
	c.clockMu.Lock()
	defer c.clockMu.Unlock()
	var meta state.Meta
	if err := errors.Join(c.WaitApplied(ctx), c.journal.View(1, func(tx *state.Tx) { meta = tx.Meta() })); err != nil {
		return err
	}
	if now := meta.Now(c.opts.Now()); millis < -now || millis > MaxTime-now {
		return engine.Reject(engine.InvalidArgument,
			"An offset of %d milliseconds would move the clock outside the years 1970 to 9999.", millis)
	}
	// The commands carry the total, so the next change repairs one that did not reach all partitions.
	var cmd engine.Command = &engine.OffsetClock{Millis: meta.Clock + millis}
	if meta.ClockPinned {
		cmd = &engine.PinClock{At: meta.Clock + millis}
	}
	_, err := c.executeOnAll(ctx, engine.Caller{}, cmd)
	return err
}
