package engine

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// The partition to which a business id hashes enforces its uniqueness. A message starts its instance on the partition
// of its correlation key, so it reserves the id first:
//
//	message's partition                 business id's partition
//	request ──────────────────────────► reserve the id, or queue the message if it is buffered
//	start the instance ◄─────────────── granted or refused; grantedLater once the id is free
//	release ──────────────────────────► free the id, because the instance has ended or could not start
//	withdraw ─────────────────────────► dequeue the message, because it has expired
//
// A queued message does not hold the start lock of its correlation key, so it does not block other messages.

// Steps of the reservation protocol. The numbers are stored.
const (
	reservationRequest byte = iota
	reservationGranted
	reservationRefused
	reservationGrantedLater
	reservationRelease
	reservationWithdraw
)

// reservation is the inter-partition message for all steps of the reservation protocol.
type reservation struct {
	Step      byte
	ProcessID string
	Message   state.Message // complete in a request and its response, because it may not be buffered

	// For CorrelateMessage, which tries one process after the other.
	Request     uint64   // 0 once the caller has a response
	Starts      []string // further processes to start
	Subscribers []string // processes whose subscriptions get the message afterwards, unless it has started them
}

// newReservation returns a step that identifies its message only by key.
func newReservation(step byte, id state.BusinessID, message int64) *reservation {
	return &reservation{
		Step:      step,
		ProcessID: id.ProcessID,
		Message:   state.Message{Key: message, Tenant: id.Tenant, BusinessID: id.ID},
	}
}

func (*reservation) Kind() byte { return kindReservation }

func (r *reservation) Fields(c *codec.Codec) {
	c.Byte(&r.Step)
	c.String(&r.ProcessID)
	c.Nested(r.Message.Fields)
	c.Uint64(&r.Request)
	c.Strings(&r.Starts)
	c.Strings(&r.Subscribers)
}

func (r *reservation) businessID() state.BusinessID {
	return state.BusinessID{Tenant: r.Message.Tenant, ProcessID: r.ProcessID, ID: r.Message.BusinessID}
}

// send sends r to a partition. All steps have the same sender, so that they stay in order.
func (r *reservation) send(tx *Tx, to int32) { tx.Outbox.SendAs(0, to, r) }

// needsReservation reports whether m must reserve its business id before it starts an instance.
func needsReservation(tx *Tx, m *state.Message) bool {
	return m.BusinessID != "" && tx.Options().UniqueBusinessIDs
}

// requestReservation begins to start a process with a published message.
func requestReservation(tx *Tx, m *state.Message, processID string) {
	if m.ExpiresAt > tx.now {
		if len(m.Reservations) == 0 {
			m.RequestedAt = tx.now
		}
		m.PendingStarts = withoutProcess(m.PendingStarts, processID)
		m.Reservations = append(withoutProcess(m.Reservations, processID), processID)
		tx.State.Messages.Put(m)
	}
	r := &reservation{Step: reservationRequest, ProcessID: processID, Message: *m}
	r.send(tx, tx.Subscriptions.partitionOf(m.BusinessID))
}

// withoutProcess returns a copy of ids without processID.
func withoutProcess(ids []string, processID string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return id == processID })
}

// withdrawReservations removes an expired message from the queues in which it may still wait.
func withdrawReservations(tx *Tx, m *state.Message) {
	for _, processID := range m.Reservations {
		id := state.BusinessID{Tenant: m.Tenant, ProcessID: processID, ID: m.BusinessID}
		r := newReservation(reservationWithdraw, id, m.Key)
		r.Message.RequestedAt = m.RequestedAt
		r.send(tx, tx.Subscriptions.partitionOf(m.BusinessID))
	}
}

// correlateWithReservations executes CorrelateMessage for a message that needs reservations. It lists the processes
// now, because the caller was authorized for exactly these.
func correlateWithReservations(tx *Tx, m *state.Message, request uint64) {
	r := &reservation{Message: *m, Request: request}
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if model := tx.Definitions.ReadableModel(s.Definition); model != nil && !isStartLocked(tx, m, model.Definition.ID) {
			r.Starts = append(r.Starts, model.Definition.ID)
		}
	}
	for _, s := range tx.State.Subscriptions.IdlePerProcess(m) {
		r.Subscribers = append(r.Subscribers, s.ProcessID)
	}
	r.continueCorrelation(tx)
}

// continueCorrelation requests the next reservation, or after the last one delivers the message to its subscribers.
func (r *reservation) continueCorrelation(tx *Tx) {
	m := &r.Message
	if len(r.Starts) > 0 {
		next := *r
		next.Step, next.ProcessID, next.Starts = reservationRequest, r.Starts[0], r.Starts[1:]
		next.send(tx, tx.Subscriptions.partitionOf(m.BusinessID))
		return
	}
	for _, processID := range r.Subscribers {
		if s := tx.State.Subscriptions.OldestIdle(m, processID); s != nil {
			deliverMessage(tx, s, m, r.Request)
			r.Request = 0
		}
	}
	switch {
	case r.Request == 0:
	case r.Step == reservationRefused:
		tx.Reply(r.Request, nil, Reject(NotFound, "The message '%s' cannot start process '%s': an active instance has "+
			"the business id '%s'. Publish the message (POST /v2/messages/publication) to let it wait for the id.",
			m.Name, r.ProcessID, m.BusinessID))
	default:
		tx.Reply(r.Request, nil, rejectNoSubscription(m))
	}
}

func (r *reservation) Handle(tx *Tx, from int32) {
	switch m := &r.Message; r.Step {
	case reservationRequest:
		r.reserve(tx, from)
	case reservationGranted, reservationRefused:
		r.handleResponse(tx, from)
	case reservationGrantedLater:
		if buffered := tx.State.Messages.Get(m.Key); buffered != nil && buffered.ExpiresAt > tx.now {
			r.start(tx, buffered, from)
		} else {
			r.release(tx, from)
		}
	case reservationRelease:
		freeBusinessID(tx, r.businessID(), m.Key)
	case reservationWithdraw:
		tx.State.BusinessIDs.RemoveWaiter(r.businessID(), m.RequestedAt, m.Key)
	}
}

// reserve handles a request on the partition of the business id.
func (r *reservation) reserve(tx *Tx, from int32) {
	id, response := r.businessID(), *r
	response.Step = reservationRefused
	switch {
	case tx.State.BusinessIDs.Holder(id) == 0:
		tx.State.BusinessIDs.Add(id, r.Message.Key)
		response.Step = reservationGranted
	case len(r.Message.Reservations) > 0: // the message is buffered and will be withdrawn when it expires
		tx.State.BusinessIDs.AddWaiter(id, r.Message.RequestedAt, r.Message.Key, from)
	}
	response.send(tx, from)
}

// handleResponse handles the immediate response to a request.
func (r *reservation) handleResponse(tx *Tx, from int32) {
	m, started := &r.Message, int64(0)
	if r.Step == reservationGranted {
		started = r.start(tx, m, from)
	}
	switch {
	case started != 0:
		tx.Reply(r.Request, &Correlated{m.Key, started, m.Tenant}, nil)
		r.Request, r.Subscribers = 0, withoutProcess(r.Subscribers, r.ProcessID)
	case m.CorrelationKey != "" && !isStartLocked(tx, m, r.ProcessID): // others may be waiting for the unused lock
		startPendingMessage(tx, m.Tenant, r.ProcessID, m.CorrelationKey, m.Key)
	}
	r.continueCorrelation(tx)
}

// start starts the instance for which a partition has reserved the id, and returns its key. If m can no longer start
// the process, it releases the id and returns 0.
func (r *reservation) start(tx *Tx, m *state.Message, reservedOn int32) int64 {
	model, element := findMessageStart(tx, m, r.ProcessID)
	switch {
	case model == nil || tx.State.Messages.IsCorrelated(m.Key, r.ProcessID):
	case isStartLocked(tx, m, r.ProcessID):
		if buffered := tx.State.Messages.Get(m.Key); buffered != nil {
			buffered.PendingStarts = append(buffered.PendingStarts, r.ProcessID)
			tx.State.Messages.Put(buffered)
		}
	case reservedOn == tx.Options().Partition: // the instance can hold the id itself
		tx.State.BusinessIDs.Remove(r.businessID(), m.Key)
		return startAtMessageEvent(tx, model, element, m, 0)
	default:
		return startAtMessageEvent(tx, model, element, m, reservedOn)
	}
	r.release(tx, reservedOn)
	return 0
}

func (r *reservation) release(tx *Tx, reservedOn int32) {
	newReservation(reservationRelease, r.businessID(), r.Message.Key).send(tx, reservedOn)
}

// findMessageStart returns the start event of a process that subscribes to m. The model is nil if there is none.
func findMessageStart(tx *Tx, m *state.Message, processID string) (*Model, int32) {
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if model := tx.Definitions.ReadableModel(s.Definition); model != nil && model.Definition.ID == processID {
			return model, s.Element
		}
	}
	return nil, 0
}

// BusinessIDHolder returns the key under which the business id of a root instance is indexed.
func BusinessIDHolder(p *state.Process) int64 {
	if p.BusinessIDPartition == 0 {
		return p.Key
	}
	return cmp.Or(p.StartedBy, p.Key) // Repartition also separates ids from instances that no message started
}

// ReleaseBusinessID frees the business id of a root instance that ends or migrates to another process.
func ReleaseBusinessID(tx *Tx, p *state.Process) {
	if p.BusinessIDPartition == 0 {
		freeBusinessID(tx, p.ScopedBusinessID(), p.Key)
		return
	}
	newReservation(reservationRelease, p.ScopedBusinessID(), BusinessIDHolder(p)).send(tx, p.BusinessIDPartition)
	p.BusinessIDPartition = 0
}

// CancelReservation frees a business id that its partition has reserved for holder.
func CancelReservation(tx *Tx, id state.BusinessID, holder int64) {
	newReservation(reservationRelease, id, holder).send(tx, tx.Subscriptions.partitionOf(id.ID))
}

// freeBusinessID removes a holder of id, and reserves the id for the message that has waited longest.
func freeBusinessID(tx *Tx, id state.BusinessID, holder int64) {
	ids := &tx.State.BusinessIDs
	ids.Remove(id, holder)
	if !tx.Options().UniqueBusinessIDs {
		return
	}
	if since, message, partition := ids.OldestWaiter(id); message != 0 && ids.Holder(id) == 0 {
		ids.RemoveWaiter(id, since, message)
		ids.Add(id, message)
		newReservation(reservationGrantedLater, id, message).send(tx, cmp.Or(partition, PartitionOf(message)))
	}
}
