package migration

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// The unique business id of an instance that was imported or started by a message can be indexed on another partition.
// A migration to another process first reserves the id for the target process there. The instance keeps running
// meanwhile, so the migration is validated again after the response. A rejected migration cancels its reservation.

const businessIDInUse = "Process '%s' already has an active instance with the business id '%s'."

// reservedID is a business id of the target process with the key under which it is indexed.
type reservedID struct {
	state.BusinessID
	Holder int64 // 0 if nothing is reserved
}

func (r *reservedID) Fields(c *codec.Codec) {
	c.Nested(func(c *codec.Codec) {
		c.String(&r.Tenant)
		c.String(&r.ProcessID)
		c.String(&r.ID)
	})
	c.Int64(&r.Holder)
}

func (r *reservedID) cancel(tx *engine.Tx) {
	if r.Holder != 0 {
		engine.CancelReservation(tx, r.BusinessID, r.Holder)
	}
}

// Reservation is the inter-partition message that requests Progress.Reserved, and the response to it.
type Reservation struct {
	Key        int64 // of the process instance
	Progress   Progress
	IsResponse bool
	HasFailed  bool // in a response: the request caused an internal error
}

// Kind implements engine.PartitionMessage.
func (*Reservation) Kind() byte { return engine.KindTargetReservation }

// Fields implements codec.Fields.
func (r *Reservation) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Nested(r.Progress.Fields)
	c.Bool(&r.IsResponse)
	c.Bool(&r.HasFailed)
}

// Receiver returns the partition that handles the message.
func (r *Reservation) Receiver(routing state.Routing) int32 {
	if r.IsResponse {
		return engine.PartitionOf(r.Key)
	}
	return routing.CorrelationPartition(r.Progress.Reserved.ID)
}

// send queues r under the same sender as the releases of business ids, so that r cannot overtake them.
func (r *Reservation) send(tx *engine.Tx) { tx.Outbox.SendAs(0, r.Receiver(tx.Routing()), r) }

// Handle implements engine.PartitionMessage.
func (r *Reservation) Handle(tx *engine.Tx, from int32) {
	progress := r.Progress
	switch id, instance := &progress.Reserved, tx.Instances.Get(r.Key); {
	case !r.IsResponse:
		if tx.State.BusinessIDs.Holder(id.BusinessID) == 0 {
			tx.State.BusinessIDs.Add(id.BusinessID, id.Holder)
		} else {
			id.Holder = 0
		}
		(&Reservation{Key: r.Key, Progress: progress, IsResponse: true}).send(tx)
	case r.HasFailed:
		r.ReportFailure(tx, from)
	case id.Holder == 0:
		progress.respond(tx, engine.Reject(engine.InvalidState, notMigrated+businessIDInUse, r.Key, id.ProcessID, id.ID))
	case instance != nil && tx.Scheduler.HasPendingSteps(instance.Root): // only queued steps can be migrated
		tx.Outbox.Postpone(r, from)
	default:
		m, rejection := (&MigrateInstance{Key: r.Key, Target: progress.To, Mapping: progress.Mapping}).loadPlan(tx)
		if rejection != nil {
			progress.respond(tx, rejection)
			return
		}
		m.startIncremental(&progress)
	}
}

// ReportFailure rejects the migration after the message could not be handled.
func (r *Reservation) ReportFailure(tx *engine.Tx, _ int32) {
	progress := r.Progress
	if !r.IsResponse {
		progress.Reserved.Holder = 0
		(&Reservation{Key: r.Key, Progress: progress, IsResponse: true, HasFailed: true}).send(tx)
		return
	}
	progress.respond(tx, engine.Reject(engine.ProcessingError,
		notMigrated+"An internal error occurred. See the server log for details.", r.Key))
}

// targetBusinessID returns the instance's business id in the target process, and whether its index entry changes.
func (m *plan) targetBusinessID(p *state.Process) (id state.BusinessID, isChanged bool) {
	id = p.ScopedBusinessID()
	id.ProcessID = m.to.Definition.ID
	return id, id.ID != "" && p.Parent == 0 && id.ProcessID != p.ProcessID
}

// requestReservation requests a reservation if the migration needs one, and reports whether it did.
func (m *plan) requestReservation(progress *Progress) bool {
	p := m.tx.Instances.Process(m.root.Instance.Key)
	id, isChanged := m.targetBusinessID(p)
	if !isChanged || p.BusinessIDPartition == 0 || !m.tx.Options().UniqueBusinessIDs {
		return false
	}
	progress.Reserved = reservedID{id, engine.BusinessIDHolder(p)}
	(&Reservation{Key: p.Key, Progress: *progress}).send(m.tx)
	return true
}

// checkBusinessID adds a problem unless the instance can have its business id in the target process.
func (m *plan) checkBusinessID(p *state.Process) {
	switch id, isChanged := m.targetBusinessID(p); {
	case !isChanged || !m.tx.Options().UniqueBusinessIDs || m.reserved.Holder != 0:
	case m.tx.State.BusinessIDs.Holder(id) != 0:
		m.addProblem(businessIDInUse, id.ProcessID, id.ID)
	case p.BusinessIDPartition != 0 && len(m.problems) == 0:
		m.addProblem("The business id '%s' has moved to another partition during the migration. Try again.", id.ID)
	}
}

// moveBusinessID frees the business id in the source process and holds it in the target process.
func (m *plan) moveBusinessID(p *state.Process) {
	id, isChanged := m.targetBusinessID(p)
	if !isChanged {
		return
	}
	indexedOn := p.BusinessIDPartition
	engine.ReleaseBusinessID(m.tx, p)
	if m.reserved.Holder != 0 {
		if indexedOn != 0 { // the reservation becomes the index entry
			p.BusinessIDPartition = indexedOn
			return
		}
		m.tx.State.BusinessIDs.Remove(id, m.reserved.Holder) // engine.Repartition has moved the reservation here
	}
	m.tx.State.BusinessIDs.Add(id, p.Key)
}
