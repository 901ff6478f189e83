package engine

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// CheckIdle asks whether the partition has nothing to do until a command arrives or the clock advances.
type CheckIdle struct{}

// IdleStatus is the response to CheckIdle. A partition that is not idle will pass Position without further commands.
type IdleStatus struct {
	IsIdle   bool
	Position int64 // position of the last finished transaction
	NextDue  int64 // next due time in Unix milliseconds; 0 if none
	NewJobs  bool  // jobs became activatable since the previous CheckIdle
}

// Execute implements Command.
func (c *CheckIdle) Execute(tx *Tx, _ Call) (any, *Rejection) {
	r := &IdleStatus{
		IsIdle:   tx.meta.WaitingQueues == 0 && tx.State.Outbox.IsEmpty(),
		Position: tx.meta.Position,
		NewJobs:  tx.engine.newJobs,
	}
	tx.engine.newJobs = false
	tx.State.EachDue(tx.engine.earliestDue, func(d state.Due) bool {
		r.IsIdle, r.NextDue, tx.engine.earliestDue = r.IsIdle && d.At > tx.now, d.At, d.At
		return false
	})
	return r, nil
}

// Purge deletes all data of an idle partition and resets its clock. Keys are not reused. It emits no records, so the
// caller must clear the read model.
type Purge struct{}

// Execute implements Command.
func (c *Purge) Execute(tx *Tx, _ Call) (any, *Rejection) {
	if len(tx.Instances.dirtyKeys) > 0 {
		return nil, Reject(InvalidState, "The partition cannot be purged because it is not idle. Nothing was removed.")
	}
	tx.State.Purge()
	tx.meta = state.Meta{LastKey: tx.meta.LastKey, Position: tx.meta.Position, LastTicket: tx.meta.LastTicket}
	tx.engine.ResetCaches()
	tx.out.Identity = identity.Defaults()
	return nil, nil
}
