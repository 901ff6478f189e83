package engine

import (
	"math"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Steps that do not fit into their command's time slice are queued by owner. Each queue draws a ticket and gets one
// time slice per scheduling round, so an endless loop or an instance with 50,000 elements delays others by only one
// slice.
//
// Tickets belong to one of three lanes, which are served alternately:
//   - foreground: work left over from a command or a due entry, usually short
//   - expensive: the same, for processes whose expressions were slow recently
//   - background: work left over from, or created in, an earlier round
//
// Instances that multiply without end therefore lengthen only the background lane.

// RunRound gives one time slice to every queue that was waiting when the round began, or stops when time runs out. Run
// it in its own transaction, so that no response to a command waits for it.
func (tx *Tx) RunRound() {
	tx.Scheduler.inRound = true
	last := tx.meta.LastTicket
	if tx.engine.hasSkipped {
		if _, _, more := tx.State.Queues.NextTicket(tx.engine.backgroundCursor, math.MaxInt64); !more ||
			!tx.Scheduler.lowOnSpace {
			tx.engine.backgroundCursor, tx.engine.hasSkipped = backgroundLane, false
		}
	}
	for foreground, expensive, background := true, true, true; foreground || expensive || background; {
		foreground = foreground && tx.Scheduler.runNextSlice(&tx.engine.foregroundCursor, last)
		expensive = expensive && tx.Scheduler.runNextSlice(&tx.engine.expensiveCursor, expensiveLane+last)
		background = background && tx.Scheduler.runNextSlice(&tx.engine.backgroundCursor, backgroundLane+last)
		if tx.Scheduler.bytesWritten > maxBytesWritten || tx.Scheduler.hasTime != nil && !tx.Scheduler.hasTime() {
			break
		}
	}
}

// runNextSlice runs the first queue with a ticket from *cursor to last, and reports whether there was one.
func (sc *Scheduler) runNextSlice(cursor *int64, last int64) bool {
	for range maxSkipped {
		ticket, root, found := sc.tx.State.Queues.NextTicket(*cursor, last)
		if !found {
			*cursor = max(*cursor, last+1) // tickets are never reissued
			return false
		}
		*cursor = ticket + 1
		if !sc.lowOnSpace || ticket < backgroundLane || !sc.mayGrow(root) {
			sc.runSlice(root)
			return true
		}
		sc.tx.engine.hasSkipped = true
	}
	return false
}

// maxSkipped bounds the queues examined for one time slice while disk space is low.
const maxSkipped = 1000

// SetLowOnSpace makes the round skip background work that may use more disk space. Terminations and batch operations
// still run, because they free space.
func (sc *Scheduler) SetLowOnSpace() { sc.lowOnSpace = true }

// mayGrow reports whether the steps of an owner may increase the size of the state.
func (sc *Scheduler) mayGrow(root int64) bool {
	key := max(root, -root)
	if i := sc.tx.Instances.Get(key); i != nil {
		return i.Stage != state.Terminate
	}
	return root < 0 && sc.tx.State.BatchOperations.Get(key) == nil // messages sent by an instance that has ended
}

// runSlice runs an owner's queued steps for one time slice.
func (sc *Scheduler) runSlice(root int64) {
	queue := sc.queueOf(root)
	sc.releaseTicket(queue)
	sc.sliceOwner, sc.currentOwner, sc.steps, sc.stepLimit = root, root, 0,
		min(sc.tx.engine.tuning.StepLimit, maxSliceSteps)
	switch {
	case root <= 0 && sc.tx.recovery.isolating:
		sc.runIsolatedStep(queue)
	case beginWorkUnit(sc.tx, workUnit{root: root}):
		sc.stop(root)
		sc.drain(0) // queue the rejections of its messages
	default:
		for !queue.isEmpty() && (sc.steps == 0 || !sc.isSliceOver() && !sc.tx.recovery.isolating) {
			sc.pending = append(sc.pending, sc.dequeueRow(queue)...)
			sc.drain(len(sc.pending))
		}
	}
	if queue.isEmpty() {
		sc.releaseTicket(queue) // it may have drawn a ticket for a step that has run since
	} else {
		sc.drawTicket(queue)
	}
	sc.sliceOwner, sc.currentOwner = 0, 0
}

// runIsolatedStep runs a single step that belongs to no process instance, so that a panic can be attributed to it.
func (sc *Scheduler) runIsolatedStep(queue *stepQueue) {
	steps := sc.dequeueRow(queue)
	if len(steps) == 0 { // Repartition has moved them
		return
	}
	if len(steps) > 1 {
		sc.EnqueueFront(queue.root, steps[1:])
	}
	if sc.tx.recovery.partitionSteps++; beginWorkUnit(sc.tx, workUnit{partitionStep: sc.tx.recovery.partitionSteps}) {
		addDeadLetter(sc.tx, "a step of the partition itself", EncodeSteps(steps[:1]))
		if steps[0].Op == opMessage {
			sc.tx.Outbox.reportFailure(sc.tx.Outbox.messageOf(&steps[0]), int32(steps[0].Key))
			sc.drain(0) // queue the steps that the report has scheduled
		}
		return
	}
	sc.pending = append(sc.pending, steps[0])
	sc.drain(1)
}
