package stream

import (
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// maxBufferBytes limits the entries that wait in memory for one consumer, and those that it reads at once.
const maxBufferBytes = 8 << 20

// batch is the part of a log entry that exporters need.
type batch struct {
	position, time int64
	writer         uint64
	events         []record.Event
	lacksEvents    bool // it was written while no exporter was configured
	bytes          int  // approximate memory use
}

func newBatch(e journal.Entry) batch {
	const overhead = 300 // per batch and per event
	b := batch{position: e.Position, time: e.Time, writer: e.Writer, bytes: overhead}
	records, events := record.SplitEvents(e.Records)
	if events == nil {
		b.lacksEvents = len(records) > 0
		return b
	}
	b.events = events.List
	for _, event := range b.events {
		b.bytes += overhead
		switch r := event.Entity.(type) {
		case *record.Variable:
			b.bytes += len(r.Value)
		case *record.Incident:
			b.bytes += len(r.Message)
		case *record.Audit:
			b.bytes += len(r.EntityKey) + len(r.RelatedKey) + len(r.Description) + len(r.ToolName)
		}
	}
	return b
}

// buffer holds the latest consecutive batches, so that a consumer that keeps up does not read from the Source.
type buffer struct {
	mu      sync.Mutex
	batches []batch
	bytes   int
}

// add appends a batch. It first empties the buffer if that is full or does not end with the previous position.
func (f *buffer) add(b batch) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if n := len(f.batches); n > 0 && (f.bytes+b.bytes > maxBufferBytes || f.batches[n-1].position+1 != b.position) {
		f.batches, f.bytes = nil, 0
	}
	f.batches, f.bytes = append(f.batches, b), f.bytes+b.bytes
}

// take removes and returns the batches after a position. It returns none unless it has the first of them.
func (f *buffer) take(after int64) []batch {
	f.mu.Lock()
	defer f.mu.Unlock()
	all := f.batches
	if len(all) == 0 || all[0].position > after+1 {
		return nil
	}
	f.batches, f.bytes = nil, 0
	return all[min(int64(len(all)), after+1-all[0].position):]
}
