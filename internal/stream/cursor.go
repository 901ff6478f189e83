package stream

import (
	"context"
	"errors"
	"math"
	"time"
)

// maintain stores the cursor and enforces the backlog limit.
func (c *consumer) maintain() {
	ctx, cancel := context.WithTimeout(c.background.Context(), sourceTimeout)
	defer cancel()
	err := errors.Join(c.storeCursor(ctx), c.limitBacklog(ctx))
	if err != nil && !c.background.IsStopping() && time.Since(c.sourceLoggedAt) > errorLogInterval {
		c.sourceLoggedAt = time.Now()
		c.log.Warn("cannot update the exporter's cursor or backlog; retrying", "error", err)
	}
}

// storeCursor advances the cursor to the delivered position. After a failure it first reads the cursor again, because
// the failed call or a previous leader may have moved it.
func (c *consumer) storeCursor(ctx context.Context) error {
	if c.isCursorStale {
		cursor, err := c.opts.Source.Cursor(ctx, c.exporter.Name, c.partition)
		if err != nil {
			return err
		}
		c.cursor.Store(cursor)
		c.isCursorStale = false
	}
	from, to := c.cursor.Load(), c.delivered.Load()
	if to <= from || c.opts.Status() == SoftPaused {
		return nil
	}
	if err := c.opts.Source.Advance(ctx, c.exporter.Name, c.partition, from, to); err != nil {
		c.isCursorStale = true
		return err
	}
	c.cursor.Store(to)
	return nil
}

func (c *consumer) trimLimit() int64 {
	return max(min(c.cursor.Load(), c.delivered.Load()), c.released.Load())
}

// limitBacklog measures the backlog, unless the consumer keeps up. Beyond the limit it releases the oldest entries.
func (c *consumer) limitBacklog(ctx context.Context) error {
	after, head := c.trimLimit(), c.head.Load()
	keepsUp := after >= c.previousHead
	c.previousHead = head
	if keepsUp {
		c.backlog.Store(&Backlog{})
		return nil
	}
	b, err := c.opts.Source.Backlog(ctx, c.partition, after)
	if err != nil {
		return err
	}
	c.backlog.Store(&b)
	if excess := b.Bytes - c.exporter.MaxBacklogBytes; excess > 0 && !c.exporter.Backpressure {
		// This assumes entries of equal size. If it releases too few, the next call continues.
		after = max(after, b.First-1)
		upTo := after + int64(math.Ceil(float64(head-after)*float64(excess)/float64(b.Bytes)))
		c.released.Store(upTo)
		c.recordSkipped(Gap{c.fetched.Load() + 1, upTo})
	}
	return nil
}

// recordSkipped counts and logs the part of a gap that it has not seen before.
func (c *consumer) recordSkipped(gap Gap) {
	c.skipMu.Lock()
	defer c.skipMu.Unlock()
	first := max(gap.First, c.skippedUpTo+1)
	if first > gap.Last {
		return
	}
	c.skipped.Add(gap.Last - first + 1)
	c.skippedUpTo = gap.Last
	if time.Since(c.skipLoggedAt) > errorLogInterval {
		c.skipLoggedAt = time.Now()
		c.log.Error("skipping events: the backlog exceeded its limit, or the server ran without this exporter",
			"firstPosition", gap.First, "lastPosition", gap.Last)
	}
}
