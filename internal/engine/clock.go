package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// scheduleDue adds d to the index of due times.
func scheduleDue(tx *Tx, d state.Due) {
	tx.State.AddDue(d)
	noteDueTime(tx, d.At)
}

// noteDueTime makes sure that the partition sends a Tick at the given time.
func noteDueTime(tx *Tx, at int64) {
	tx.engine.earliestDue = min(tx.engine.earliestDue, at)
	if tx.out.NextDue == 0 || at < tx.out.NextDue {
		tx.out.NextDue = at
	}
}

// PinClock fixes the partition's clock at a time and processes the entries due then. The response is a *Ticked.
type PinClock struct{ At int64 } // Unix milliseconds

// Execute implements Command.
func (c *PinClock) Execute(tx *Tx, _ Call) (any, *Rejection) {
	if c.At < 0 {
		return nil, Reject(InvalidArgument,
			"The clock cannot be pinned to a time before 1970, but the timestamp is %d milliseconds.", c.At)
	}
	tx.meta.Clock, tx.meta.ClockPinned, tx.now = c.At, true, c.At
	return processDue(tx), nil
}

// OffsetClock makes the partition's clock run at a distance from the system clock and processes the entries due then.
// The response is a *Ticked.
type OffsetClock struct{ Millis int64 }

// Execute implements Command.
func (c *OffsetClock) Execute(tx *Tx, _ Call) (any, *Rejection) {
	tx.meta.Clock, tx.meta.ClockPinned, tx.now = c.Millis, false, tx.systemTime+c.Millis
	return processDue(tx), nil
}

// ResetClock makes the partition follow the system clock again.
type ResetClock struct{}

// Execute implements Command.
func (c *ResetClock) Execute(tx *Tx, _ Call) (any, *Rejection) {
	tx.meta.Clock, tx.meta.ClockPinned, tx.now = 0, false, tx.systemTime
	return nil, nil
}

// Tick processes due timers, job deadlines, retry backoffs and message expiries. The partition sends it to itself.
type Tick struct{}

// Ticked is the response to Tick, PinClock and OffsetClock, which process a bounded number of due entries.
type Ticked struct {
	Next       int64 // due time of the first entry that was not processed, or 0
	HasBacklog bool  // that entry is already due
}

// Execute implements Command.
func (c *Tick) Execute(tx *Tx, _ Call) (any, *Rejection) { return processDue(tx), nil }

// processDue processes up to maxDuePerTick due entries.
func processDue(tx *Tx) *Ticked {
	var todo []state.Due
	next := int64(0)
	tx.State.EachDue(tx.engine.earliestDue, func(d state.Due) bool {
		if d.At > tx.now || len(todo) == tx.engine.tuning.DuePerTick {
			next = d.At
			return false
		}
		todo = append(todo, d)
		return true
	})
	if next > 0 {
		tx.engine.earliestDue = next
	}
	for _, d := range todo {
		tx.State.RemoveDue(d)
		if tx.recovery.dueEntries++; beginWorkUnit(tx, workUnit{due: tx.recovery.dueEntries}) {
			addDeadLetter(tx, fmt.Sprintf("the entry due at %d: kind %d, key %d", d.At, d.Kind, d.Key), nil)
			continue
		}
		handleDue(tx, d)
		tx.Scheduler.drain(0)
		tx.Scheduler.steps = 0
	}
	return &Ticked{Next: next, HasBacklog: next != 0 && next <= tx.now}
}

// handleDue handles one due entry. Any effect on a process instance is scheduled as a step.
func handleDue(tx *Tx, d state.Due) {
	switch d.Kind {
	case state.DueTimer:
		fireTimer(tx, d.Key)
	case state.DueJob:
		tx.Jobs.timeOut(d.Key, d.At)
	case state.DueBackoff:
		tx.Jobs.endBackoff(d.Key, d.At)
	case state.DueMessage:
		expireMessage(tx, d.Key)
	case state.DueDocumentCharge:
		tx.State.Quotas.ExpireCharge(d.Key)
	}
}

// fireTimer deletes a due timer and schedules the step that triggers its event.
func fireTimer(tx *Tx, key int64) {
	t := tx.State.Timer(key)
	if t == nil {
		return
	}
	tx.State.DeleteTimer(t)
	if t.Instance == 0 {
		tx.Subscriptions.countStartTimerFiring(t)
	}
	s := Step{Op: OpTimer, Key: t.Instance, Payload: t}
	if i := tx.Instances.Get(t.Instance); i != nil {
		tx.Scheduler.scheduleEvent(i, s)
	} else {
		tx.Schedule(0, s)
	}
}
