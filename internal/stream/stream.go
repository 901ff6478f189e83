// Package stream delivers the lifecycle events in the partitions' logs to exporters: at least once, in order per
// partition, and without ever blocking the engine.
//
// The partition leader calls Runner.Start before it executes commands, Notify after each durable batch, and Stop
// when it releases the partition. It trims the log no further than TrimLimit.
//
// Each exporter has a cursor per partition: the last position whose events were all delivered. Stored cursors do not
// hold back trimming by themselves; only those of configured exporters do, and only up to a byte limit. An exporter
// that finds entries missing after its cursor delivers a Gap in their place. A gap thus needs no storage of its own,
// and is reported even after a crash.
package stream

import (
	"context"
	"errors"
	"iter"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// NoCursor is the position of a consumer that has no cursor.
const NoCursor int64 = -1

// ErrCursorMoved is returned by Source.Advance if the cursor does not have the expected position.
var ErrCursorMoved = errors.New("the cursor was moved concurrently")

// Source is the log of all partitions with the cursors of its consumers. It must be safe for concurrent use. Any call
// may fail, and a failed Advance may have taken effect.
type Source interface {
	// Read yields all untrimmed entries after a position in order, including those without records. A missing position
	// counts as trimmed. The caller stops at the last acknowledged position, or after a few megabytes.
	Read(ctx context.Context, partition int32, after int64) iter.Seq2[journal.Entry, error]
	// Backlog measures the untrimmed entries after a position.
	Backlog(ctx context.Context, partition int32, after int64) (Backlog, error)
	// Cursor returns a consumer's position, or NoCursor.
	Cursor(ctx context.Context, consumer string, partition int32) (int64, error)
	// Advance sets a cursor by compare-and-swap. It creates the cursor if from is NoCursor.
	Advance(ctx context.Context, consumer string, partition int32, from, to int64) error
}

// GapStore is implemented by a Source that remembers the undelivered positions of a log that was purged or restored. A
// cluster needs it instead of Runner.Abandon, because the partition's next leader may be another node.
type GapStore interface {
	// Gap returns the gap that a consumer has not reported yet, or nil.
	Gap(ctx context.Context, consumer string, partition int32) (*Gap, error)
	DeleteGap(ctx context.Context, consumer string, partition int32) error
}

// Backlog describes the untrimmed entries after a position. Bytes may be an estimate.
type Backlog struct {
	journal.LogExtent
	Head int64 // last position of the partition
}

// Event is a lifecycle transition or a gap. Partition, Position, Writer and Index identify it.
type Event struct {
	record.Event // zero for a gap

	Partition int32
	Position  int64
	Writer    uint64 // see journal.Entry; random for a gap
	Index     int    // within the batch
	Time      int64  // Unix milliseconds
	Gap       *Gap
}

// Gap is a range of positions, inclusive, whose events may not have been delivered and no longer can be.
type Gap struct{ First, Last int64 }

// Sink sends events to another system. Calls for different partitions are concurrent.
type Sink interface {
	// Export delivers a prefix of events, which are all of one partition, and returns its length. The prefix may be
	// empty only with an error. The rest is offered again, after a delay if there was an error.
	Export(ctx context.Context, events []Event) (delivered int, err error)
}

// Exporter is a named sink with its delivery settings. Successive runners can share it.
type Exporter struct {
	Name   string // identifies the cursors
	Target string // describes the destination to operators, without credentials
	Sink   Sink

	Kinds   record.KindSet          // the entities whose events the engine must record
	Accepts func(record.Event) bool // selects the events to deliver

	MaxBacklogBytes int64 // per partition
	Backpressure    bool  // beyond MaxBacklogBytes, refuse new work instead of skipping the oldest events

	abandoned sync.Map // partition number to the Gap that Runner.Abandon left for the next runner
}

// The exporting statuses, as the API names them.
const (
	Exporting  = "EXPORTING"
	Paused     = "PAUSED"      // nothing is delivered
	SoftPaused = "SOFT_PAUSED" // events are delivered, but cursors do not advance
)
