package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Scheduler runs steps in order and queues those that do not fit into the current time slice. scheduler_round.go
// explains how queues share the partition.
type Scheduler struct {
	tx *Tx

	pending      []Step // scheduled by the current command or time slice
	urgent       []Step // run before all other steps of their owners; see runUrgentSteps
	started      int    // number of pending steps that have started
	currentOwner int64  // Step.Root of the running step
	hops         int32  // Step.Hops of the running step

	sliceOwner   int64       // owner of the queue that holds the time slice
	steps        int         // steps run in the time slice
	stepLimit    int         // steps after which the time slice ends
	bytesWritten int         // size of the variables written in the transaction
	hasTime      func() bool // see LimitTime; nil if time is unlimited

	inRound    bool // the transaction is a scheduling round
	lowOnSpace bool // see SetLowOnSpace
	contended  bool // see SetContended

	queues     map[int64]*stepQueue // loaded queues by owner
	queueOrder []*stepQueue         // the same in load order, so that writes are deterministic
}

// HasPendingSteps reports whether root has steps in memory that have neither run nor been queued.
func (sc *Scheduler) HasPendingSteps(root int64) bool {
	return slices.ContainsFunc(sc.pending[sc.started:], func(s Step) bool { return s.Root == root })
}

// drain runs the pending steps. The first dequeued of them were read from the queue that holds the current time slice.
// Other steps are queued instead of run if the slice has ended or if their owner already has queued steps, which
// preserves each owner's order.
func (sc *Scheduler) drain(dequeued int) {
	over := !sc.runUrgentSteps() || sc.tx.recovery.isolating
	for i := 0; i < len(sc.pending); i++ {
		s := &sc.pending[i]
		// a dequeued step runs even without time, to guarantee progress
		if (i > 0 || dequeued == 0) && !over && sc.isSliceOver() {
			over = true
		}
		switch {
		case i < dequeued && over && i > 0 && !sc.tx.recovery.isolating:
			sc.EnqueueFront(s.Root, sc.pending[i:dequeued])
			i = dequeued - 1
		case i >= dequeued && sc.isStopped(s.Root):
			sc.divertStoppedStep(*s)
		case i >= dequeued && (over || sc.hasQueuedSteps(s.Root) || sc.isExpensive(s.Root)):
			sc.enqueue(*s)
		default:
			sc.steps++
			sc.started = i + 1
			sc.runStep(*s)
			sc.recordStepCost(s.Root)
			over = !sc.runUrgentSteps() || over
		}
	}
	sc.queueUrgentSteps()
	clear(sc.pending)
	sc.pending, sc.started, sc.hops, sc.currentOwner = sc.pending[:0], 0, 0, sc.sliceOwner
}

// isSliceOver reports whether the current time slice has used up its steps, bytes or time.
func (sc *Scheduler) isSliceOver() bool {
	return sc.steps >= sc.stepLimit || sc.bytesWritten > maxBytesWritten || sc.hasTime != nil && !sc.hasTime()
}

// maxBytesWritten is the volume of variables after which a transaction stops running steps, to bound its memory.
const maxBytesWritten = 32 << 20

// scheduleEvent schedules a step that triggers an event of i. During a migration the event is first mapped to the
// target definition, or dropped if it has no mapping.
func (sc *Scheduler) scheduleEvent(i *state.Instance, s Step) {
	keep := true
	if active := sc.ActiveMigration(i.Root); active != nil && i.Process == active.Key {
		s, keep = sc.tx.engine.extensions.MigrateEvent(sc.tx, *active, s)
	}
	if keep {
		sc.tx.Schedule(i.Root, s)
	}
}

// LimitTime bounds the next command or scheduling round. Once hasTime returns false, the remaining steps are queued.
// The caller supplies the function because the engine does not read a clock.
func (sc *Scheduler) LimitTime(hasTime func() bool) { sc.hasTime = hasTime }

// InlineLimit returns the number of element instances that a migration may process within its command.
func (sc *Scheduler) InlineLimit() int { return sc.tx.engine.tuning.InlineLimit }
