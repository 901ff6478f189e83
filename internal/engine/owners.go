package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// maxRow is how many steps are stored in one row.
const maxRow = 64

// owner is a root process instance, its letters, or with 0 the partition, with its stored steps as this batch sees them.
type owner struct {
	root    int64
	queue   state.Queue
	written state.Queue // as the state has it
	behind  []step      // stored in this batch, behind the rows
	stopped bool
}

func (o *owner) empty() bool { return o.queue.First == 0 && len(o.behind) == 0 }

// owner finds whose steps these are. Most batches never ask, as nobody waits and nobody is stopped.
func (b *Batch) owner(root int64) *owner {
	if o := b.owners[root]; o != nil {
		return o
	}
	q := b.tx.Queue(root)
	o := &owner{root: root, queue: q, written: q, stopped: b.meta.Stopped > 0 && b.tx.Stopped(root)}
	b.owners[root] = o
	b.asked = append(b.asked, o)
	return o
}

// queued tells whether steps of an owner are stored.
func (b *Batch) queued(root int64) bool {
	return (b.meta.Waiting > 0 || b.meta.Stopped > 0) && !b.owner(root).empty()
}

// migrating finds the step of a migration that goes on in a root process instance, nil when there is none: it stands before all others.
func (b *Batch) migrating(root int64) *step {
	if !b.queued(root) || b.owner(root).queue.First == 0 {
		return nil
	}
	steps := decodeSteps(b.tx.Steps(root, b.owner(root).queue.First))
	if len(steps) > 0 && steps[0].Op == opMigrate { // a migration may have forgotten all steps of a row
		return &steps[0]
	}
	return nil
}

// stopped tells whether the engine failed on a root process instance.
func (b *Batch) stopped(root int64) bool { return b.meta.Stopped > 0 && b.owner(root).stopped }

// store keeps a step behind all others of its owner.
func (b *Batch) store(s step) {
	if s.load != nil {
		s.Data, s.load = encodeLoad(s.load), nil
	}
	o := b.owner(s.Root)
	o.behind = append(o.behind, s)
	b.takePlace(o)
}

func encodeLoad(load codec.Fields) []byte {
	if l, ok := load.(letter); ok {
		return encodeLetter(l)
	}
	return codec.Encode(load)
}

// takePlace puts an owner with stored steps at the end of the round.
func (b *Batch) takePlace(o *owner) {
	if o.queue.Place == 0 && !o.stopped {
		b.meta.Place++
		b.meta.Waiting++
		o.queue.Place = b.meta.Place
		switch {
		case b.inRound && o.root != 0: // what the partition does itself is for everybody
			o.queue.Place += lastRow
		case b.costly(o.root):
			o.queue.Place += costlyRow
		}
	}
}

// Where the places begin of those who are likely to take long, and of those who have had a turn.
const (
	costlyRow = 1 << 61
	lastRow   = 1 << 62
)

func (b *Batch) leavePlace(o *owner) {
	if o.queue.Place != 0 {
		o.queue.Place = 0
		b.meta.Waiting--
	}
}

// putBack keeps steps for which a turn had no time before all others of their owner.
func (b *Batch) putBack(root int64, steps []step) {
	o := b.owner(root)
	row := o.queue.First - 1
	if o.queue.First == 0 {
		row = firstRow
		o.queue.Last = row
	}
	o.queue.First = row
	b.tx.PutSteps(root, row, encodeSteps(steps))
	b.takePlace(o)
}

// firstRow leaves room before it for steps that are put back.
const firstRow = 1 << 40

// next takes the first row of an owner's steps.
func (b *Batch) next(o *owner) []step {
	if o.queue.First == 0 {
		n := min(len(o.behind), maxRow)
		steps := o.behind[:n:n]
		o.behind = o.behind[n:]
		return steps
	}
	steps := decodeSteps(b.tx.TakeSteps(o.root, o.queue.First))
	if o.queue.First++; o.queue.First > o.queue.Last {
		o.queue.First, o.queue.Last = 0, 0
	}
	return steps
}

type row struct{ steps []step }

// Fields visits the steps.
func (r *row) Fields(c *codec.Codec) {
	codec.Slice(c, &r.steps, func(c *codec.Codec, s *step) { s.Fields(c) })
}

func encodeSteps(steps []step) []byte { return codec.Encode(&row{steps}) }

func decodeSteps(data []byte) []step {
	var r row
	if err := codec.Decode(data, &r); err != nil {
		panic(err)
	}
	return r.steps
}

// writeOwners brings the state up to what this batch has stored and taken.
func (b *Batch) writeOwners() {
	for _, o := range b.asked {
		for len(o.behind) > 0 {
			n := min(len(o.behind), maxRow)
			if o.queue.First == 0 {
				o.queue.First, o.queue.Last = firstRow, firstRow-1
			}
			o.queue.Last++
			b.tx.PutSteps(o.root, o.queue.Last, encodeSteps(o.behind[:n]))
			o.behind = o.behind[n:]
		}
		if o.queue == o.written {
			continue
		}
		if o.queue.Place != o.written.Place {
			if o.written.Place != 0 {
				b.tx.RemoveTurn(o.written.Place, o.root)
			}
			if o.queue.Place != 0 {
				b.tx.AddTurn(o.queue.Place, o.root)
			}
		}
		b.tx.SetQueue(o.root, &o.queue)
		o.written = o.queue
	}
}
