package engine

import (
	"cmp"
	"maps"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// A BPMN message and the subscriptions to it are stored on the partition of their correlation key. The waiting instance
// may be on another partition, so the two exchange inter-partition messages:
//
//	instance's partition                     message's partition
//	openSubscription ──────────────────────► look for a buffered message
//	                 ◄────────────────────── delivery
//	deliveryAccepted or deliveryRejected ──► close, or try the next message or subscription
//	closeSubscription ─────────────────────► delete the subscription, and free a message that is in flight
//
// A message is correlated at most once per process id. The message's partition chooses the instance.
// backlog.go explains how buffered messages for several subscriptions keep their order.

// partitionOf returns the partition of a correlation key.
func (ss *Subscriptions) partitionOf(correlationKey string) int32 {
	return ss.tx.Routing().CorrelationPartition(correlationKey)
}

// openMessage subscribes n to a message. backlog may be 0.
func (ss *Subscriptions) openMessage(n *Node, c *EventSpec, businessID string, backlog int64) {
	ss.openWithNewKey(n, &state.ProcessSub{Instance: n.Instance.Key, Element: int32(c.el.Index), Name: c.name,
		CorrelationKey: c.key, Partition: ss.partitionOf(c.key), Interrupting: TriggersOnce(n.Element, c.el),
		BusinessID: businessID, Backlog: backlog})
}

// openWithNewKey opens a new or closed message subscription of n on both partitions.
func (ss *Subscriptions) openWithNewKey(n *Node, s *state.ProcessSub) {
	s.Key, s.State, s.UpdatedAt = ss.tx.NewKey(), "CREATED", ss.tx.now
	var after int64
	if s.Moved { // the messages that s has received are marked as correlated only to its former process id
		after = s.LastMessage
	}
	ss.tx.State.Subscriptions.PutProcessSub(s)
	ss.Emit(n, s, "CREATED")
	if s.Backlog != 0 {
		ss.tx.backlogs.expectReply(s.Backlog)
	}
	ss.tx.Outbox.SendAs(n.Instance.Root, s.Partition, &openSubscription{
		state.MessageSub{
			Key:            s.Key,
			Name:           s.Name,
			CorrelationKey: s.CorrelationKey,
			Tenant:         n.Model.Definition.TenantID,
			ProcessID:      n.Model.Definition.ID,
			Process:        n.Instance.Process,
			Instance:       n.Instance.Key,
			Element:        s.Element,
			Interrupting:   s.Interrupting,
			Partition:      ss.tx.engine.opts.Partition,
			BusinessID:     s.BusinessID,
			After:          after,
			Moved:          s.Moved,
			Backlog:        s.Backlog,
		},
	})
}

// TriggersOnce reports whether host stops waiting for event after it has been triggered.
func TriggersOnce(host, event *bpmn.Element) bool {
	return event == host || event.Interrupting || event.AfterEventGateway
}

// closeMessage closes a message subscription on both partitions.
func (ss *Subscriptions) closeMessage(s *state.ProcessSub) {
	ss.tx.State.Subscriptions.DeleteProcessSub(s)
	n := ss.tx.Instances.Node(s.Instance)
	ss.Emit(n, s, "DELETED")
	ss.tx.Outbox.SendAs(n.Instance.Root, s.Partition, &closeSubscription{Key: s.Key})
}

// openSubscription creates a subscription on the message's partition.
type openSubscription struct{ state.MessageSub }

func (*openSubscription) Kind() byte { return kindOpenSubscription }

func (m *openSubscription) Handle(tx *Tx, from int32) {
	s := m.MessageSub
	s.Partition, s.After = from, max(s.After, tx.engine.correlatedUpTo[s.Target()])
	tx.State.Subscriptions.PutMessage(&s)
	sendNext(tx, from, m.Backlog, nextBuffered(tx, &s))
}

// nextBuffered begins the delivery of the oldest buffered message that has not been correlated to the process of s. It
// returns nil if there is none.
func nextBuffered(tx *Tx, s *state.MessageSub) *delivery {
	if m := oldestBuffered(tx, s.Tenant, s.Name, s.CorrelationKey, s.ProcessID, s.After, s.Accepts); m != nil {
		return beginDelivery(tx, s, m, 0)
	}
	return nil
}

// sendNext sends a subscription's next delivery, which may be nil, to the instance's partition. A backlog other than 0
// gets a reply in any case.
func sendNext(tx *Tx, to int32, backlog int64, next *delivery) {
	switch {
	case backlog != 0:
		tx.Send(to, &backlogReply{backlog, *cmp.Or(next, &delivery{})})
	case next != nil:
		tx.Send(to, next)
	}
}

// deliverMessage sends m to the subscribed instance.
func deliverMessage(tx *Tx, s *state.MessageSub, m *state.Message, request uint64) {
	tx.Send(s.Partition, beginDelivery(tx, s, m, request))
}

// beginDelivery returns the delivery of m to s. The subscription gets no other message until the instance responds.
func beginDelivery(tx *Tx, s *state.MessageSub, m *state.Message, request uint64) *delivery {
	markCorrelated(tx, m, s.ProcessID)
	s.After = max(s.After, m.Key) // an idle subscription has already received all older messages
	if !s.Moved {
		evictIfFull(tx.engine.correlatedUpTo, tx.engine.tuning.CacheEntries)
		tx.engine.correlatedUpTo[s.Target()] = s.After
	}
	s.Message, s.Request, s.MessageVars, s.ByBusinessID = m.Key, request, m.Variables, m.BusinessID != ""
	tx.State.Subscriptions.PutMessage(s)
	return &delivery{
		Key:         s.Key,
		Instance:    s.Instance,
		Element:     s.Element,
		Message:     m.Key,
		Variables:   m.Variables,
		PublishedAt: cmp.Or(m.PublishedAt, tx.now),
	}
}

// markCorrelated records that m was correlated to a process. Unbuffered messages need no such record.
func markCorrelated(tx *Tx, m *state.Message, processID string) {
	if m.ExpiresAt > tx.now {
		tx.State.Messages.MarkCorrelated(m.Key, processID)
	}
}

// closeSubscription deletes a subscription on the message's partition.
type closeSubscription struct{ Key int64 }

func (*closeSubscription) Kind() byte              { return kindCloseSubscription }
func (m *closeSubscription) Fields(c *codec.Codec) { c.Int64(&m.Key) }

func (m *closeSubscription) Handle(tx *Tx, _ int32) {
	s := tx.State.Subscriptions.Message(m.Key)
	if s == nil {
		return
	}
	// Inter-partition messages arrive in order, so the instance has not accepted a delivery that is still in flight.
	if s.Message != 0 {
		abandonDelivery(tx, s)
		return
	}
	tx.State.Subscriptions.DeleteMessage(s)
}

// delivery carries a BPMN message to the subscribed element instance.
type delivery struct {
	Key       int64
	Instance  int64
	Element   int32
	Message   int64
	Variables []byte

	PublishedAt int64 // Unix milliseconds
	Backlog     int64 // backlog that has released the delivery, or 0
}

func (*delivery) Kind() byte { return kindDelivery }

func (m *delivery) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Int64(&m.Instance)
	c.Int32(&m.Element)
	c.Int64(&m.Message)
	c.Bytes(&m.Variables)
	c.Int64(&m.PublishedAt)
	c.Int64(&m.Backlog)
}

func (m *delivery) receiver() int64 { return m.Instance }

func (m *delivery) reject(tx *Tx, from int32) {
	tx.Send(from, &deliveryRejected{Key: m.Key, Message: m.Message, Backlog: m.Backlog})
}

// forDelivery returns the subscription that m targets, or nil. It updates m.Element if a migration has changed it.
func (ss *Subscriptions) forDelivery(n *Node, m *delivery) *state.ProcessSub {
	s := ss.tx.State.Subscriptions.ProcessSub(m.Instance, m.Element)
	if n == nil || s != nil && s.Key == m.Key {
		return s
	}
	for _, el := range CatchEvents(n.Element) {
		if s := ss.tx.State.Subscriptions.ProcessSub(m.Instance, int32(el.Index)); s != nil && s.Key == m.Key {
			m.Element = s.Element
			return s
		}
	}
	return nil
}

func (m *delivery) Handle(tx *Tx, from int32) {
	n := tx.Instances.Node(m.Instance)
	s := tx.Subscriptions.forDelivery(n, m)
	if n == nil || s == nil || s.Key != m.Key || tx.Suspensions.deferSubscription(n, s) {
		m.reject(tx, from)
		return
	}
	if m.Backlog == 0 && tx.backlogs.hold(s.Backlog, m, from) { // older messages may still be on their way
		return
	}
	from = s.Partition // the subscription may have been moved while the delivery was held
	// the rejection also deletes the subscription on the message's partition
	if !tx.Subscriptions.canTrigger(n, m.Element) {
		tx.State.Subscriptions.DeleteProcessSub(s)
		tx.Subscriptions.Emit(n, s, "DELETED")
		m.reject(tx, from)
		return
	}
	c := newCorrelation(tx, n, m.Element)
	c.MessageKey, c.MessageName, c.CorrelationKey, c.BusinessID = m.Message, s.Name, s.CorrelationKey, s.BusinessID
	c.SubscriptionKey, c.ElementInstance = s.Key, n.Instance.Key
	tx.Emit(c)
	if s.Interrupting { // the response deletes it on the message's partition
		tx.State.Subscriptions.DeleteProcessSub(s)
	} else {
		s.State, s.UpdatedAt, s.LastMessage = "CORRELATED", tx.now, max(s.LastMessage, m.Message)
		tx.State.Subscriptions.PutProcessSub(s)
	}
	tx.Subscriptions.Emit(n, s, "CORRELATED")
	tx.Send(from, &deliveryAccepted{Key: m.Key, Message: m.Message, Process: n.Instance.Process, Open: !s.Interrupting,
		Backlog: m.Backlog})
	tx.Subscriptions.trigger(n, m.Element, m.Variables)
}

// newCorrelation returns the record of a correlation to an event of n, without the message and the subscription.
func newCorrelation(tx *Tx, n *Node, event int32) *record.Correlation {
	return &record.Correlation{
		Key:             tx.NewKey(),
		CorrelatedAt:    tx.now,
		Partition:       tx.engine.opts.Partition,
		DefinitionKey:   n.Model.Definition.Key,
		DefinitionID:    n.Model.Definition.ID,
		ProcessInstance: n.Instance.Process,
		RootInstance:    n.Instance.Root,
		ElementID:       n.Model.Process.Elements[event].ID,
		TenantID:        n.Model.Definition.TenantID,
	}
}

// deliveryAccepted reports that an instance has consumed a message.
type deliveryAccepted struct {
	Key     int64
	Message int64
	Process int64
	Open    bool  // the subscription stays open for further messages
	Backlog int64 // backlog that awaits a reply, or 0
}

func (*deliveryAccepted) Kind() byte { return kindDeliveryAccepted }

func (m *deliveryAccepted) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Int64(&m.Message)
	c.Int64(&m.Process)
	c.Bool(&m.Open)
	c.Int64(&m.Backlog)
}

func (m *deliveryAccepted) Handle(tx *Tx, from int32) {
	var next *delivery
	if s := tx.State.Subscriptions.Message(m.Key); s != nil {
		tx.Reply(s.Request, &Correlated{Message: m.Message, ProcessInstance: m.Process, Tenant: s.Tenant}, nil)
		if m.Open {
			s.Message, s.Request, s.MessageVars = 0, 0, nil
			tx.State.Subscriptions.PutMessage(s)
			next = nextBuffered(tx, s)
		} else {
			tx.State.Subscriptions.DeleteMessage(s)
		}
	}
	sendNext(tx, from, m.Backlog, next)
}

// deliveryRejected reports that the instance no longer waits for the message.
type deliveryRejected struct {
	Key, Message int64
	Backlog      int64 // backlog that awaits a reply, or 0
}

func (*deliveryRejected) Kind() byte { return kindDeliveryRejected }

func (m *deliveryRejected) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Int64(&m.Message)
	c.Int64(&m.Backlog)
}

func (m *deliveryRejected) Handle(tx *Tx, from int32) {
	if s := tx.State.Subscriptions.Message(m.Key); s != nil {
		abandonDelivery(tx, s)
	}
	sendNext(tx, from, m.Backlog, nil)
}

// abandonDelivery deletes s and offers the message that is in flight to another subscription of the same process.
func abandonDelivery(tx *Tx, s *state.MessageSub) {
	tx.State.Subscriptions.DeleteMessage(s)
	tx.State.Messages.UnmarkCorrelated(s.Message, s.ProcessID)
	maps.DeleteFunc(tx.engine.correlatedUpTo, func(t state.CorrelationTarget, _ int64) bool {
		return t.CorrelationKey == s.CorrelationKey && t.Name == s.Name // for every business id
	})
	message := tx.State.Messages.Get(s.Message)
	if message == nil { // not buffered: rebuild it for the other subscriptions
		message = &state.Message{
			Key:            s.Message,
			Name:           s.Name,
			CorrelationKey: s.CorrelationKey,
			Tenant:         s.Tenant,
			Variables:      s.MessageVars,
		}
		if s.ByBusinessID {
			message.BusinessID = s.BusinessID
		}
	}
	if other := tx.State.Subscriptions.OldestIdle(message, s.ProcessID); other != nil {
		deliverMessage(tx, other, message, s.Request)
		return
	}
	tx.State.Subscriptions.EachMessage(s.Tenant, s.Name, s.CorrelationKey, s.ProcessID, func(other *state.MessageSub) {
		if other.After >= message.Key { // make the message eligible again after their current delivery
			other.After = message.Key - 1
			tx.State.Subscriptions.PutMessage(other)
		}
	})
	tx.Reply(s.Request, nil, rejectNoSubscription(message))
}

func rejectNoSubscription(m *state.Message) *Rejection {
	businessID := ""
	if m.BusinessID != "" {
		businessID = ", business id '" + m.BusinessID + "'"
	}
	return Reject(NotFound, "No subscription matches the message with name '%s'%s and correlation key '%s'. "+
		"A correlated message is not buffered; publish it (POST /v2/messages/publication) to keep it for later.", m.Name,
		businessID, m.CorrelationKey)
}

// MoveSubscription updates a subscription on the message's partition after its element instance was migrated.
type MoveSubscription struct {
	Key          int64
	Element      int32
	ProcessID    string
	Interrupting bool
}

// Kind implements PartitionMessage.
func (*MoveSubscription) Kind() byte { return kindMoveSubscription }

// Fields implements codec.Fields.
func (m *MoveSubscription) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Int32(&m.Element)
	c.String(&m.ProcessID)
	c.Bool(&m.Interrupting)
}

// Handle implements PartitionMessage.
func (m *MoveSubscription) Handle(tx *Tx, _ int32) {
	if s := tx.State.Subscriptions.Message(m.Key); s != nil {
		tx.State.Subscriptions.DeleteMessage(s)
		s.Moved = s.Moved || s.ProcessID != m.ProcessID
		s.Element, s.ProcessID, s.Interrupting = m.Element, m.ProcessID, m.Interrupting
		tx.State.Subscriptions.PutMessage(s)
	}
}
