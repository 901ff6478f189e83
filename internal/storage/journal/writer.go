package journal

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/batchrepr"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ErrFenced means that another node has become the partition leader. The batch will never be committed.
var ErrFenced = errors.New("another node has taken over the partition")

// ErrLeft means that this node has stopped replicating. The batch may or may not be committed.
var ErrLeft = errors.New("the node has stopped replicating")

// overlayBytes is the size above which the overlay is rebuilt from the pending batches.
const overlayBytes = 1 << 20

// Writer creates the batches of a partition leader. It is not safe for concurrent use.
//
// With replication, a batch reaches the store only after it is committed. So that the next batch can run before then,
// all batches write to an overlay: one indexed Pebble batch that contains every uncommitted write. Reads see the
// overlay on top of the store.
type Writer struct {
	j         *Journal
	partition int32
	epoch     int64
	replica   *replica

	overlay       *pebble.Batch
	proposedBytes int    // bytes of the overlay that belong to proposed batches
	count         uint32 // number of writes in those bytes
	stale         bool   // the overlay contains writes of a discarded batch
}

// Writer returns a Writer for the leader of a partition in the given epoch. The epoch is 0 without replication.
func (j *Journal) Writer(partition int32, epoch int64) *Writer {
	w := &Writer{j: j, partition: partition, epoch: epoch}
	if j.replication != nil {
		w.replica = j.replication.replica(partition)
	}
	return w
}

// Begin opens a batch. Only one is open at a time.
func (w *Writer) Begin() (*Batch, error) {
	if w.replica == nil {
		return w.j.Begin(), nil
	}
	uncommitted, err := w.replica.pendingBatches(w.epoch)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, o := range uncommitted {
		size += len(o.proposal.write)
	}
	if w.overlay == nil || w.stale || len(uncommitted) == 0 && w.proposedBytes > 0 ||
		w.proposedBytes > overlayBytes+2*size {
		if err := w.rebuildOverlay(uncommitted); err != nil {
			return nil, err
		}
	}
	return &Batch{j: w.j, b: w.overlay, w: w}, nil
}

// IsFenced reports whether this node is no longer the partition leader.
func (w *Writer) IsFenced() bool {
	if w.replica == nil {
		return false
	}
	_, err := w.replica.pendingBatches(w.epoch)
	return err != nil
}

// rebuildOverlay replaces the overlay with one that contains only the pending batches.
func (w *Writer) rebuildOverlay(uncommitted []*pending) error {
	if w.overlay != nil {
		_ = w.overlay.Close()
	}
	w.overlay = w.j.db.NewIndexedBatch()
	for _, o := range uncommitted {
		if err := w.j.appendWrites(w.overlay, o.proposal.write); err != nil {
			return err
		}
	}
	w.markProposed()
	return nil
}

func (w *Writer) markProposed() {
	w.proposedBytes, w.count, w.stale = w.overlay.Len(), w.overlay.Count(), false
}

// apply proposes b to the replicated log.
func (w *Writer) apply(b *Batch, position int64, log []byte, records []record.Record) error {
	b.pending = &pending{
		records: records,
		done:    make(chan error, 1),
		proposal: Proposal{Kind: KindBatch, Partition: w.partition, Epoch: w.epoch,
			Position: position, Payload: b.payload, log: log, write: w.newWrites()},
	}
	w.markProposed()
	return w.replica.propose(b.pending, w.j.replication.log)
}

// Close releases the overlay. Pending batches are not affected.
func (w *Writer) Close() {
	if w.overlay != nil {
		_ = w.overlay.Close()
		w.overlay = nil
	}
}

// newWrites returns the overlay's writes since the last proposal, as an encoded Pebble batch.
func (w *Writer) newWrites() []byte {
	whole := w.overlay.Repr()
	bytes := make([]byte, batchrepr.HeaderLen, batchrepr.HeaderLen+len(whole)-w.proposedBytes)
	batchrepr.SetCount(bytes, w.overlay.Count()-w.count)
	return append(bytes, whole[w.proposedBytes:]...)
}

// appendWrites appends an encoded Pebble batch to another batch.
func (j *Journal) appendWrites(to *pebble.Batch, write []byte) error {
	from := new(pebble.Batch)
	err := from.SetRepr(write)
	if err == nil {
		err = to.Apply(from, nil)
	}
	if err != nil {
		return &state.StorageError{Op: "read a batch", Err: oneLine(err)}
	}
	return nil
}

// pending is a batch that has been proposed and is not known to be committed.
type pending struct {
	proposal Proposal
	records  []record.Record
	sent     time.Time
	attempts int
	done     chan error
}

// send proposes the batch. The caller must hold the replica's lock. Errors are ignored because RetryPending sends the
// batch again.
func (o *pending) send(log Log) {
	o.sent, o.attempts = time.Now(), o.attempts+1
	_ = log.Propose(o.proposal.Encode())
}

// replica is the replication state of one partition on this node.
type replica struct {
	mu       sync.Mutex
	owner    Owner
	position int64
	time     int64      // of the last batch, in Unix milliseconds
	pending  []*pending // in position order
	left     bool       // Leave was called
}

// checkEpoch returns ErrLeft or ErrFenced if the leader of epoch may no longer write. The caller must hold l.mu.
func (l *replica) checkEpoch(epoch int64) error {
	switch {
	case l.left:
		return ErrLeft
	case l.owner.Epoch != epoch:
		return ErrFenced
	}
	return nil
}

func (l *replica) pendingBatches(epoch int64) ([]*pending, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.checkEpoch(epoch); err != nil {
		return nil, err
	}
	return slices.Clone(l.pending), nil
}

// propose adds a batch to the pending list and sends it.
func (l *replica) propose(o *pending, log Log) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.checkEpoch(o.proposal.Epoch); err != nil {
		return err
	}
	l.pending = append(l.pending, o)
	o.send(log)
	return nil
}

// fence fails all pending batches after a leader change. Batches committed before the change have already been removed.
func (l *replica) fence() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, o := range l.pending {
		o.done <- ErrFenced
	}
	l.pending = nil
}

// popPending removes and returns the pending batch at position, or nil if another node proposed it.
func (l *replica) popPending(position int64) *pending {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.pending) == 0 || l.pending[0].proposal.Position != position {
		return nil
	}
	o := l.pending[0]
	l.pending = slices.Delete(l.pending, 0, 1)
	return o
}
