package stream

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

const (
	lingerTime       = 50 * time.Millisecond // pause after catching up, so that the sink receives larger batches
	minRetryDelay    = 100 * time.Millisecond
	maxRetryDelay    = 10 * time.Second
	cursorInterval   = 500 * time.Millisecond
	sourceTimeout    = 30 * time.Second
	errorLogInterval = time.Minute
)

// consumer delivers one partition to one exporter. One goroutine delivers. Another stores the cursor and limits the
// backlog, which must continue while the sink hangs.
type consumer struct {
	opts       *Options
	exporter   *Exporter
	partition  int32
	log        *slog.Logger
	background *service.Group
	buffer     buffer
	wake       chan struct{}

	// Positions.
	head      atomic.Int64 // acknowledged by the partition
	fetched   atomic.Int64 // converted to events
	delivered atomic.Int64
	cursor    atomic.Int64 // known to be stored
	released  atomic.Int64 // may be trimmed without delivery, because of the backlog limit

	backlog                     atomic.Pointer[Backlog]
	failure                     atomic.Pointer[error] // of the latest attempt; nil after a success
	exported, failures, skipped atomic.Int64

	// Owned by the delivering goroutine.
	pending, storage []Event // pending is the undelivered suffix of storage
	storedGap        *Gap    // from a GapStore; nil once it is delivered
	failureLoggedAt  time.Time
	recoveryLoggedAt time.Time

	// Owned by the goroutine that runs maintain.
	isCursorStale  bool
	previousHead   int64
	sourceLoggedAt time.Time

	skipMu       sync.Mutex
	skippedUpTo  int64
	skipLoggedAt time.Time
}

func newConsumer(ctx context.Context, o *Options, e *Exporter, partition int32, head int64) (*consumer, error) {
	cursor, err := o.Source.Cursor(ctx, e.Name, partition)
	if err == nil && (cursor == NoCursor || cursor > head) {
		cursor, err = head, o.Source.Advance(ctx, e.Name, partition, cursor, head)
	}
	if err != nil {
		return nil, err
	}
	c := &consumer{
		opts: o, exporter: e, partition: partition, log: o.Logger.With("exporter", e.Name, "partition", partition),
		background: service.NewGroup(), wake: make(chan struct{}, 1), previousHead: head,
	}
	c.head.Store(head)
	c.fetched.Store(cursor)
	c.delivered.Store(cursor)
	c.cursor.Store(cursor)
	c.backlog.Store(&Backlog{})
	if gaps, ok := o.Source.(GapStore); ok {
		c.storedGap, err = gaps.Gap(ctx, e.Name, partition)
	}
	return c, err
}

func (c *consumer) start() {
	gap := c.storedGap
	if abandoned, ok := c.exporter.abandoned.LoadAndDelete(c.partition); ok {
		gap = new(abandoned.(Gap))
	}
	if gap != nil {
		c.pending = []Event{c.newGapEvent(c.fetched.Load()+1, *gap)}
		c.skipped.Add(gap.Last - gap.First + 1)
	}
	c.background.Go(c.run)
	c.background.Every(cursorInterval, c.maintain)
}

// stop ends the goroutines. It spends at most half of the time until ctx's deadline on catching up.
func (c *consumer) stop(ctx context.Context) {
	deadline, hasDeadline := ctx.Deadline()
	deadline = deadline.Add(-time.Until(deadline) / 2)
	for ctx.Err() == nil && (!hasDeadline || time.Now().Before(deadline)) &&
		c.delivered.Load() < c.head.Load() && c.failure.Load() == nil && c.opts.Status() != Paused {
		service.Sleep(ctx, 5*time.Millisecond)
	}
	c.background.Stop()
	c.background.Wait()
	if ctx.Err() != nil {
		return
	}
	if err := c.storeCursor(ctx); err != nil {
		c.log.Warn("cannot store the exporter's cursor; some events will be delivered again", "error", err)
	}
}

func (c *consumer) notify(e journal.Entry) {
	c.buffer.add(newBatch(e))
	c.head.Store(e.Position)
	service.Signal(c.wake)
}

// run delivers events until the consumer stops.
func (c *consumer) run() {
	ctx, retryDelay := c.background.Context(), minRetryDelay
	for ctx.Err() == nil {
		if len(c.pending) == 0 && c.fetched.Load() >= c.head.Load() {
			select {
			case <-c.wake:
			case <-ctx.Done():
			}
			continue
		}
		err := c.step(ctx)
		if err == nil {
			retryDelay = minRetryDelay
		} else if ctx.Err() == nil {
			c.recordFailure(err)
			service.Sleep(ctx, retryDelay/2+rand.N(retryDelay/2))
			retryDelay = min(2*retryDelay, maxRetryDelay)
		}
	}
}

// step fetches events if none are pending, and offers them to the sink once.
func (c *consumer) step(ctx context.Context) error {
	hasCaughtUp := false
	if len(c.pending) == 0 {
		head := c.head.Load()
		if err := c.fetch(ctx, head); err != nil {
			return fmt.Errorf("read the log: %w", err)
		}
		hasCaughtUp = c.fetched.Load() >= head
	}
	if c.opts.Status() == Paused && len(c.pending) > 0 { // checked last, so that no event from after a pause escapes
		service.Sleep(ctx, minRetryDelay)
		return nil
	}
	if err := c.deliver(ctx); err != nil {
		return err
	}
	if c.failure.Swap(nil) != nil && c.failureLoggedAt.After(c.recoveryLoggedAt) {
		c.recoveryLoggedAt = time.Now()
		c.log.Info("the exporter has recovered")
	}
	if hasCaughtUp && len(c.pending) == 0 {
		service.Sleep(ctx, lingerTime)
	}
	return nil
}

func (c *consumer) deliver(ctx context.Context) (err error) {
	if len(c.pending) > 0 {
		var n int
		n, err = c.exporter.Sink.Export(ctx, c.pending)
		c.exported.Add(int64(n))
		clear(c.pending[:n])
		c.pending = c.pending[n:]
		if n > 0 && c.storedGap != nil { // if this fails, the next leader reports the gap again
			c.storedGap = nil
			_ = c.opts.Source.(GapStore).DeleteGap(ctx, c.exporter.Name, c.partition)
		}
	}
	if len(c.pending) > 0 {
		c.delivered.Store(c.pending[0].Position - 1)
	} else {
		c.delivered.Store(c.fetched.Load())
	}
	return err
}

func (c *consumer) recordFailure(err error) {
	c.failures.Add(1)
	c.failure.Store(&err)
	if time.Since(c.failureLoggedAt) > errorLogInterval {
		c.failureLoggedAt = time.Now()
		c.log.Warn("cannot export events; retrying", "error", err)
	}
}

// fetch converts the next batches to pending events.
func (c *consumer) fetch(ctx context.Context, head int64) (err error) {
	position := c.fetched.Load()
	after := max(position, c.released.Load())
	batches := c.buffer.take(after)
	if len(batches) == 0 {
		if batches, err = c.read(ctx, after, head); err != nil {
			return err
		}
	}
	if len(batches) == 0 { // everything was trimmed
		batches = []batch{{position: head, lacksEvents: true}}
	}
	c.pending = c.storage[:0]
	for _, b := range batches {
		if b.lacksEvents {
			c.addGap(Gap{position + 1, b.position})
		} else if b.position > position+1 {
			c.addGap(Gap{position + 1, b.position - 1})
		}
		position = b.position
		for i, e := range b.events {
			if c.exporter.Accepts(e) {
				c.pending = append(c.pending,
					Event{Event: e, Partition: c.partition, Position: position, Writer: b.writer, Index: i, Time: b.time})
			}
		}
	}
	c.storage = c.pending
	c.fetched.Store(position)
	return nil
}

// read returns a bounded number of batches from the Source, up to head.
func (c *consumer) read(ctx context.Context, after, head int64) (batches []batch, _ error) {
	ctx, cancel := context.WithTimeout(ctx, sourceTimeout)
	defer cancel()
	bytes := 0
	for e, err := range c.opts.Source.Read(ctx, c.partition, after) {
		if err != nil || e.Position > head {
			return batches, err
		}
		b := newBatch(e)
		batches = append(batches, b)
		if bytes += b.bytes; bytes >= maxBufferBytes || e.Position == head {
			break
		}
	}
	return batches, ctx.Err()
}

// addGap appends a gap to the pending events, or extends the one at their end.
func (c *consumer) addGap(gap Gap) {
	c.recordSkipped(gap)
	if n := len(c.pending); n > 0 && c.pending[n-1].Gap != nil {
		c.pending[n-1].Gap.Last = gap.Last
		return
	}
	c.pending = append(c.pending, c.newGapEvent(gap.First, gap))
}

func (c *consumer) newGapEvent(position int64, gap Gap) Event {
	now := time.Now().UnixMilli()
	return Event{Partition: c.partition, Position: position, Writer: rand.Uint64(), Time: now, Gap: &gap}
}
