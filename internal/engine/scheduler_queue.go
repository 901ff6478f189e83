package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// maxStepsPerRow is the number of steps stored in one row of a queue.
const maxStepsPerRow = 64

// stepQueue is the transaction's view of the queued steps of one owner; see Step.Root.
type stepQueue struct {
	root         int64
	header       state.Queue
	storedHeader state.Queue // header as last read from or written to the state
	unflushed    []Step      // steps queued in this transaction, which follow the stored rows
	stopped      bool
}

func (queue *stepQueue) isEmpty() bool { return queue.header.First == 0 && len(queue.unflushed) == 0 }

// queueOf returns the queue of an owner, loading it on first use.
func (sc *Scheduler) queueOf(root int64) *stepQueue {
	if queue := sc.queues[root]; queue != nil {
		return queue
	}
	q := sc.tx.State.Queues.Header(root)
	queue := &stepQueue{
		root:         root,
		header:       q,
		storedHeader: q,
		stopped:      sc.tx.meta.Stopped > 0 && sc.tx.State.Queues.IsStopped(root),
	}
	sc.queues[root] = queue
	sc.queueOrder = append(sc.queueOrder, queue)
	return queue
}

// hasQueuedSteps reports whether an owner's queue is not empty.
func (sc *Scheduler) hasQueuedSteps(root int64) bool {
	// the queue that holds the time slice does not count as waiting
	return (sc.tx.meta.WaitingQueues > 0 || sc.tx.meta.Stopped > 0 || sc.inRound) && !sc.queueOf(root).isEmpty()
}

// ActiveMigration returns the step of the migration in progress under root, or nil. It is always first in the queue.
func (sc *Scheduler) ActiveMigration(root int64) *Step {
	if !sc.hasQueuedSteps(root) || sc.queueOf(root).header.First == 0 {
		return nil
	}
	steps := DecodeSteps(sc.tx.State.Queues.Steps(root, sc.queueOf(root).header.First))
	if len(steps) > 0 && steps[0].Op == OpMigrate { // a migration may have dropped all steps of a row
		return &steps[0]
	}
	return nil
}

// isStopped reports whether a root process instance was stopped after a panic.
func (sc *Scheduler) isStopped(root int64) bool {
	return sc.tx.meta.Stopped > 0 && sc.queueOf(root).stopped
}

// enqueue appends s to its owner's queue.
func (sc *Scheduler) enqueue(s Step) {
	if s.Payload != nil {
		s.Data, s.Payload = encodePayload(s.Payload), nil
	}
	queue := sc.queueOf(s.Root)
	queue.unflushed = append(queue.unflushed, s)
	sc.drawTicket(queue)
}

func encodePayload(payload codec.Fields) []byte {
	if l, ok := payload.(PartitionMessage); ok {
		return encodeMessage(l)
	}
	return codec.Encode(payload)
}

// drawTicket adds a queue to the end of its lane, unless it is already waiting or is stopped.
func (sc *Scheduler) drawTicket(queue *stepQueue) {
	if queue.header.Ticket == 0 && !queue.stopped {
		sc.tx.meta.LastTicket++
		sc.tx.meta.WaitingQueues++
		queue.header.Ticket = sc.tx.meta.LastTicket
		switch {
		case sc.inRound && queue.root != 0: // the partition's own steps always stay in the foreground
			queue.header.Ticket += backgroundLane
		case sc.isExpensive(queue.root):
			queue.header.Ticket += expensiveLane
		}
	}
}

// Offsets of the lanes' tickets. The foreground lane starts at 0.
const (
	expensiveLane  = 1 << 61
	backgroundLane = 1 << 62
)

func (sc *Scheduler) releaseTicket(queue *stepQueue) {
	if queue.header.Ticket != 0 {
		queue.header.Ticket = 0
		sc.tx.meta.WaitingQueues--
	}
}

// EnqueueFront inserts steps at the front of an owner's queue.
func (sc *Scheduler) EnqueueFront(root int64, steps []Step) {
	queue := sc.queueOf(root)
	row := queue.header.First - 1
	if queue.header.First == 0 {
		row = firstRow
		queue.header.Last = row
	}
	queue.header.First = row
	sc.tx.State.Queues.PutSteps(root, row, EncodeSteps(steps))
	sc.drawTicket(queue)
}

// firstRow is the initial row number of a queue. It leaves room for EnqueueFront.
const firstRow = 1 << 40

// dequeueRow removes and returns the first row of steps.
func (sc *Scheduler) dequeueRow(queue *stepQueue) []Step {
	if queue.header.First == 0 {
		n := min(len(queue.unflushed), sc.tx.engine.tuning.StepsPerRow)
		steps := queue.unflushed[:n:n]
		queue.unflushed = queue.unflushed[n:]
		return steps
	}
	steps := DecodeSteps(sc.tx.State.Queues.TakeSteps(queue.root, queue.header.First))
	if queue.header.First++; queue.header.First > queue.header.Last {
		queue.header.First, queue.header.Last = 0, 0
	}
	return steps
}

// stepRow is the stored form of a list of steps.
type stepRow struct{ steps []Step }

func (r *stepRow) Fields(c *codec.Codec) {
	codec.Slice(c, &r.steps, func(c *codec.Codec, s *Step) { s.Fields(c) })
}

// EncodeSteps encodes one row of a queue.
func EncodeSteps(steps []Step) []byte { return codec.Encode(&stepRow{steps}) }

// DecodeSteps decodes one row of a queue. It panics if the data is corrupt.
func DecodeSteps(data []byte) []Step {
	var r stepRow
	if err := codec.Decode(data, &r); err != nil {
		panic(err)
	}
	return r.steps
}

// flush writes the changed queues and tickets to the state.
func (sc *Scheduler) flush() {
	for _, queue := range sc.queueOrder {
		for len(queue.unflushed) > 0 {
			n := min(len(queue.unflushed), sc.tx.engine.tuning.StepsPerRow)
			if queue.header.First == 0 {
				queue.header.First, queue.header.Last = firstRow, firstRow-1
			}
			queue.header.Last++
			sc.tx.State.Queues.PutSteps(queue.root, queue.header.Last, EncodeSteps(queue.unflushed[:n]))
			queue.unflushed = queue.unflushed[n:]
		}
		if queue.header == queue.storedHeader {
			continue
		}
		if queue.header.Ticket != queue.storedHeader.Ticket {
			if queue.storedHeader.Ticket != 0 {
				sc.tx.State.Queues.RemoveTicket(queue.storedHeader.Ticket, queue.root)
			}
			if queue.header.Ticket != 0 {
				sc.tx.State.Queues.AddTicket(queue.header.Ticket, queue.root)
			}
		}
		sc.tx.State.Queues.SetHeader(queue.root, &queue.header)
		queue.storedHeader = queue.header
	}
}

// QueuedRange writes the queued steps of root to the state and returns the range of their rows.
func (sc *Scheduler) QueuedRange(root int64) state.Queue {
	if !sc.hasQueuedSteps(root) && sc.sliceOwner != root { // the queue that holds the time slice has no ticket
		return state.Queue{}
	}
	sc.flush()
	return sc.queueOf(root).header
}
