package engine

import "slices"

// A panic is a bug in the engine and must affect only the work that caused it. The transaction is discarded and retried
// in isolating mode: commands queue their steps instead of running them, and a time slice runs only steps queued
// earlier. The next panic can then be attributed to one unit of work, which the following retry skips. A root process
// instance is stopped, a command is rejected, and a message, due entry or partition step becomes a dead letter.

// PanicTracker remembers which work panicked across the retries of a transaction. The zero value is ready to use.
type PanicTracker struct {
	isolating bool
	failed    []workUnit
}

// recovery is the state with which one transaction attributes a panic.
type recovery struct {
	isolating bool       // an earlier attempt panicked
	failed    []workUnit // work to skip
	current   workUnit

	commands, dueEntries, partitionSteps int // ordinals of the latest work units
}

// workUnit identifies a part of a transaction to which a panic can be attributed. One field is set.
type workUnit struct {
	root          int64 // root process instance that holds the time slice
	partitionStep int   // ordinal of the step, starting at 1
	due           int   // ordinal of the due entry, starting at 1
	command       int   // ordinal of the command, starting at 1
}

// Prepare configures a new transaction to skip the work that panicked before.
func (a *PanicTracker) Prepare(tx *Tx) {
	tx.recovery.isolating, tx.recovery.failed = a.isolating, a.failed
}

// RecordPanic records the work at which tx panicked, and reports whether a retry can have a different result.
func (a *PanicTracker) RecordPanic(tx *Tx) (again bool) {
	switch {
	case !a.isolating:
		a.isolating = true
	case slices.Contains(a.failed, tx.recovery.current):
		return false
	default:
		a.failed = append(a.failed, tx.recovery.current)
	}
	return true
}

// beginWorkUnit marks c as the current work and reports whether it panicked in an earlier attempt.
func beginWorkUnit(tx *Tx, c workUnit) (hasFailed bool) {
	tx.recovery.current = c
	return slices.Contains(tx.recovery.failed, c)
}

// failCommand responds to a command that panicked. An inter-partition message is acknowledged and becomes a dead
// letter, so that it does not block later messages.
func failCommand(tx *Tx, cmd Command, call Call) {
	if l, ok := cmd.(*Receive); ok {
		tx.State.Outbox.SetLastReceived(l.From, l.Seq)
		addDeadLetter(tx, "a message from another partition", l.Payload)
		if read, err := tx.Outbox.decode(l.Payload); err == nil {
			tx.Outbox.reportFailure(read, l.From)
			tx.Scheduler.drain(0) // queue the steps that the report has scheduled
		}
		tx.Reply(call.Request, l.Seq, nil)
		return
	}
	tx.Reply(call.Request, nil, Reject(ProcessingError,
		"An internal error occurred while processing this command. See the server log for details. Nothing was changed."))
}

// stop stops a root process instance that caused a panic. Afterwards it can only be canceled.
func (sc *Scheduler) stop(root int64) {
	queue := sc.queueOf(root)
	if queue.stopped {
		return
	}
	sc.tx.State.Queues.MarkStopped(root)
	sc.tx.meta.Stopped++
	queue.stopped = true
	sc.releaseTicket(queue)
	sc.tx.out.Stopped = append(sc.tx.out.Stopped, root)
	var queued []Step // senders that wait for a response from this instance must get one
	for !queue.isEmpty() {
		queued = append(queued, sc.dequeueRow(queue)...)
	}
	for _, s := range queued {
		sc.divertStoppedStep(s)
	}
}

// resumeStopped lets a stopped root process instance run again, so that it can be terminated.
func (sc *Scheduler) resumeStopped(root int64) {
	if !sc.isStopped(root) {
		return
	}
	queue := sc.queueOf(root)
	sc.tx.State.Queues.UnmarkStopped(root)
	sc.tx.meta.Stopped--
	queue.stopped = false
	if !queue.isEmpty() {
		sc.drawTicket(queue)
	}
}

// divertStoppedStep handles a step of a stopped root process instance. Events are dropped, message deliveries and
// migrations are rejected, and other steps stay queued until cancellation.
func (sc *Scheduler) divertStoppedStep(s Step) {
	switch s.Op {
	case OpTimer, OpEvent:
	case OpMigrate:
		sc.tx.engine.extensions.AbortMigration(sc.tx, s, rejectStopped(s.Root))
	case opMessage:
		sc.tx.Outbox.messageOf(&s).(instanceMessage).reject(sc.tx, int32(s.Key))
	case opReleaseDeferred:
		sc.tx.backlogs.releaseAll(s.Key)
		sc.enqueue(s)
	default:
		sc.enqueue(s)
	}
}
