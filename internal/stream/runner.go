package stream

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Options configures a Runner.
type Options struct {
	Source    Source
	Exporters []*Exporter
	Status    func() string // returns Exporting, Paused or SoftPaused; called often, so it must be cheap
	Now       func() int64  // the engine's clock in Unix milliseconds
	Logger    *slog.Logger
}

// Runner runs the exporters of the partitions that a node leads. Without exporters it does nothing and never calls the
// Source. It is safe for concurrent use, except that Start and Stop of one partition must not overlap.
type Runner struct {
	opts Options

	mu        sync.RWMutex
	consumers map[int32][]*consumer // by partition, in the order of Options.Exporters
}

// NewRunner returns a runner without partitions.
func NewRunner(o Options) *Runner { return &Runner{opts: o, consumers: map[int32][]*consumer{}} }

// EventKinds returns the value for engine.Options.EventKinds.
func (r *Runner) EventKinds() (kinds record.KindSet) {
	for _, e := range r.opts.Exporters {
		kinds |= e.Kinds
	}
	return kinds
}

// Start begins to export a partition whose last acknowledged position is head. A new exporter starts after head, so
// Start must succeed before the partition executes commands. It may be called again after an error.
func (r *Runner) Start(ctx context.Context, partition int32, head int64) error {
	var consumers []*consumer
	for _, e := range r.opts.Exporters {
		c, err := newConsumer(ctx, &r.opts, e, partition, head)
		if err != nil {
			return fmt.Errorf("start exporter %s on partition %d: %w", e.Name, partition, err)
		}
		consumers = append(consumers, c)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.consumers[partition] = consumers
	for _, c := range consumers {
		c.start()
	}
	return nil
}

// Stop ends the export of a partition, if it was started. Until ctx is done, it lets healthy sinks catch up and stores
// the cursors, which avoids duplicates. A fenced leader passes a canceled context.
func (r *Runner) Stop(ctx context.Context, partition int32) {
	r.mu.Lock()
	consumers := r.consumers[partition]
	delete(r.consumers, partition)
	r.mu.Unlock()
	stopAll(ctx, consumers)
}

// Close calls Stop for all partitions.
func (r *Runner) Close(ctx context.Context) {
	consumers := r.allConsumers()
	r.mu.Lock()
	clear(r.consumers)
	r.mu.Unlock()
	stopAll(ctx, consumers)
}

// Abandon is Close for a log that is about to be deleted. It logs what remains undelivered, and the next runner with
// the same exporters delivers a gap for it.
func (r *Runner) Abandon(ctx context.Context) {
	consumers := r.allConsumers()
	r.Close(ctx)
	for _, c := range consumers {
		if gap := (Gap{c.delivered.Load() + 1, c.head.Load()}); gap.First <= gap.Last {
			c.log.Error("undelivered events are deleted with the data", "firstPosition", gap.First, "lastPosition", gap.Last)
			c.exporter.abandoned.Store(c.partition, gap)
		} else if len(c.pending) > 0 && c.pending[0].Gap != nil { // the gap of an earlier call
			c.exporter.abandoned.Store(c.partition, *c.pending[0].Gap)
		}
	}
}

func stopAll(ctx context.Context, consumers []*consumer) {
	var stopping sync.WaitGroup
	for _, c := range consumers {
		stopping.Go(func() { c.stop(ctx) })
	}
	stopping.Wait()
}

func (r *Runner) consumersOf(partition int32) []*consumer {
	if len(r.opts.Exporters) == 0 {
		return nil
	}
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.consumers[partition]
}

func (r *Runner) allConsumers() []*consumer {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return slices.Concat(slices.Collect(maps.Values(r.consumers))...)
}

// Notify hands over a durable entry without blocking. Positions must ascend; omitted ones are read from the Source.
func (r *Runner) Notify(e journal.Entry) {
	for _, c := range r.consumersOf(e.Partition) {
		c.notify(e)
	}
}

// TrimLimit returns the last position that the exporters no longer need. It is 0 if there are exporters and the
// partition is not started.
func (r *Runner) TrimLimit(partition int32) int64 {
	consumers := r.consumersOf(partition)
	if len(consumers) < len(r.opts.Exporters) {
		return 0
	}
	limit := int64(math.MaxInt64)
	for _, c := range consumers {
		limit = min(limit, c.trimLimit())
	}
	return limit
}

// BlockedBy returns the name of an exporter whose backlog requires the partition to refuse new work, or "".
func (r *Runner) BlockedBy(partition int32) string {
	for _, c := range r.consumersOf(partition) {
		if c.exporter.Backpressure && c.backlog.Load().Bytes > c.exporter.MaxBacklogBytes {
			return c.exporter.Name
		}
	}
	return ""
}
