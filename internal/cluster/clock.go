package cluster

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// MaxTime is the last millisecond of the year 9999, the latest time that the API can represent.
const MaxTime = 253_402_300_799_999

// Now returns the cluster time in Unix milliseconds: the system time, unless the clock is pinned or has an offset.
func (c *Cluster) Now() int64 {
	var meta state.Meta
	_ = c.viewGlobals(func(tx *state.Tx) { meta = tx.Meta() })
	return meta.Now(c.opts.Now())
}

// AdvanceClock adds millis, which may be negative, to the cluster time and waits until the due timers have fired. A
// running clock keeps running, and a pinned clock stays pinned.
func (c *Cluster) AdvanceClock(ctx context.Context, millis int64) error {
	c.clockMu.Lock()
	defer c.clockMu.Unlock()
	var meta state.Meta
	if err := errors.Join(c.WaitApplied(ctx), c.viewGlobals(func(tx *state.Tx) { meta = tx.Meta() })); err != nil {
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
	_, err := c.changeGlobals(ctx, func() (any, error) { return c.executeOnAll(ctx, engine.Caller{}, cmd) })
	return err
}
