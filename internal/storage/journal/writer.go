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

// ErrDeposed is how a batch ends whose partition another node has taken over. It counts nowhere, and never will.
var ErrDeposed = errors.New("another node has taken over the partition")

// ErrLeft is how a batch ends on a node that takes part in the log no longer. Whether it counts is not known here.
var ErrLeft = errors.New("the node has left the cluster's work")

// overlayBytes is how long an overlay becomes before it is made anew from what is under way.
const overlayBytes = 1 << 20

// Writer is the hand that decides for a partition. It is used by one goroutine.
//
// Where several nodes share a log, a batch is not in the store before a majority has it. The next one is decided on an overlay meanwhile: an
// indexed batch of Pebble into which one after the other is written. It has every write since a point that the store has passed, and the last
// write wins, so that overlay over store is the state with what is under way.
type Writer struct {
	j         *Journal
	partition int32
	epoch     int64
	line      *line

	overlay *pebble.Batch
	closed  int    // bytes of the overlay that belong to closed batches
	count   uint32 // and their writes
	stale   bool   // it has writes that were thrown away
}

// Writer opens the hand of a partition's owner. epoch is the one in which it is, 0 where nodes share no log.
func (j *Journal) Writer(partition int32, epoch int64) *Writer {
	w := &Writer{j: j, partition: partition, epoch: epoch}
	if j.shared != nil {
		w.line = j.shared.line(partition)
	}
	return w
}

// Begin opens a batch. Only one is open at a time.
func (w *Writer) Begin() (*Batch, error) {
	if w.line == nil {
		return w.j.Begin(), nil
	}
	under, err := w.line.underWay(w.epoch)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, o := range under {
		size += len(o.proposal.write)
	}
	if w.overlay == nil || w.stale || len(under) == 0 && w.closed > 0 || w.closed > overlayBytes+2*size {
		if err := w.renew(under); err != nil {
			return nil, err
		}
	}
	return &Batch{j: w.j, b: w.overlay, w: w}, nil
}

// Deposed tells whether another node decides for the partition by now.
func (w *Writer) Deposed() bool {
	if w.line == nil {
		return false
	}
	_, err := w.line.underWay(w.epoch)
	return err != nil
}

// renew begins another overlay with what is under way.
func (w *Writer) renew(under []*pending) error {
	if w.overlay != nil {
		_ = w.overlay.Close() // it was never meant for the store
	}
	w.overlay = w.j.db.NewIndexedBatch()
	for _, o := range under {
		if err := w.j.add(w.overlay, o.proposal.write); err != nil {
			return err
		}
	}
	w.mark()
	return nil
}

func (w *Writer) mark() { w.closed, w.count, w.stale = w.overlay.Len(), w.overlay.Count(), false }

// apply closes a batch and hands it to the log.
func (w *Writer) apply(b *Batch, position int64, log []byte, records []record.Record) error {
	b.open = &pending{records: records, done: make(chan error, 1), proposal: Proposal{Kind: OfBatch, Partition: w.partition, Epoch: w.epoch,
		Position: position, Note: b.note, log: log, write: w.written()}}
	w.mark()
	return w.line.enter(b.open, w.j.shared.log)
}

// Close frees what the hand holds. Batches under way go on.
func (w *Writer) Close() {
	if w.overlay != nil {
		_ = w.overlay.Close()
		w.overlay = nil
	}
}

// written is what was written into the overlay since the last batch, in Pebble's form.
func (w *Writer) written() []byte {
	whole := w.overlay.Repr()
	bytes := make([]byte, batchrepr.HeaderLen, batchrepr.HeaderLen+len(whole)-w.closed)
	batchrepr.SetCount(bytes, w.overlay.Count()-w.count)
	return append(bytes, whole[w.closed:]...)
}

// add puts the writes of a batch behind those of another.
func (j *Journal) add(to *pebble.Batch, write []byte) error {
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

// pending is a closed batch that a majority does not have yet, as far as this node knows.
type pending struct {
	proposal Proposal
	records  []record.Record
	sent     time.Time
	times    int // it was sent
	done     chan error
}

// send proposes a batch; the line is locked. Where it surely was not taken it is sent again later, as one that was lost is.
func (o *pending) send(log Log) {
	o.sent, o.times = time.Now(), o.times+1
	_ = log.Propose(o.proposal.Encode())
}

// line is what is known of a partition by the log: who decides for it, how far it has come, and what is under way.
type line struct {
	mu       sync.Mutex
	owner    Owner
	position int64
	time     int64      // of the last batch, in Unix milliseconds
	open     []*pending // in order
	left     bool       // this node takes part no longer
}

// closedTo says why the owner of an epoch decides no longer; mu is held.
func (l *line) closedTo(epoch int64) error {
	switch {
	case l.left:
		return ErrLeft
	case l.owner.Epoch != epoch:
		return ErrDeposed
	}
	return nil
}

func (l *line) underWay(epoch int64) ([]*pending, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.closedTo(epoch); err != nil {
		return nil, err
	}
	return slices.Clone(l.open), nil
}

// enter takes a batch among those under way, and proposes it.
func (l *line) enter(o *pending, log Log) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.closedTo(o.proposal.Epoch); err != nil {
		return err
	}
	l.open = append(l.open, o)
	o.send(log)
	return nil
}

// depose ends what is under way of an owner who was deposed: it can never count. What counted before that has landed.
func (l *line) depose() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, o := range l.open {
		o.done <- ErrDeposed
	}
	l.open = nil
}

// land takes the batch at a position out, if it is one of this node's.
func (l *line) land(position int64) *pending {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.open) == 0 || l.open[0].proposal.Position != position {
		return nil
	}
	o := l.open[0]
	l.open = slices.Delete(l.open, 0, 1)
	return o
}
