package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// PublishMessage correlates a message to matching subscriptions and start events, and buffers it for its time to live.
type PublishMessage struct {
	Name           string
	CorrelationKey string
	ID             string
	TimeToLive     int64 // milliseconds
	Variables      []byte
	Tenant         string
	BusinessID     string // given to started instances, and required of subscriptions; optional
}

// Published is the response to PublishMessage.
type Published struct {
	Key    int64
	Tenant string
}

// Execute implements Command.
func (c *PublishMessage) Execute(tx *Tx, call Call) (any, *Rejection) {
	return c.publish(tx, call, true)
}

// publish publishes the message. Only a caller that can retry may be refused because of a quota.
func (c *PublishMessage) publish(tx *Tx, call Call, enforcesQuota bool) (any, *Rejection) {
	tenant := TenantOrDefault(c.Tenant)
	if c.ID != "" && tx.State.Messages.HasID(tenant, c.Name, c.CorrelationKey, c.ID) {
		return nil, Reject(AlreadyExists, "A message with id '%s', name '%s' and correlation key '%s' is still buffered. "+
			"The id can be reused after that message has expired.", c.ID, c.Name, c.CorrelationKey)
	}
	m := &state.Message{Name: c.Name, CorrelationKey: c.CorrelationKey, ID: c.ID, Tenant: tenant,
		Variables: c.Variables, PublishedAt: tx.now, ExpiresAt: tx.now + c.TimeToLive, BusinessID: c.BusinessID,
		Creator: creatorOf(tx, call)}
	if r := checkMessageQuota(tx, m); r != nil && enforcesQuota {
		return nil, r
	}
	m.Key = tx.NewKey()
	if c.TimeToLive > 0 {
		tx.State.Messages.Put(m)
		noteDueTime(tx, m.ExpiresAt)
	}
	startByMessage(tx, m, deliverToSubscribers(tx, m, 0, nil))
	if c.TimeToLive > 0 && len(m.PendingStarts) > 0 {
		tx.State.Messages.Put(m)
	}
	return &Published{m.Key, tenant}, nil
}

// deliverToSubscribers delivers m to one waiting instance of each process that is not in reached, and returns reached
// extended by those process ids. The first delivery responds to request.
func deliverToSubscribers(tx *Tx, m *state.Message, request uint64, reached []string) []string {
	for _, s := range tx.State.Subscriptions.IdlePerProcess(m) {
		if slices.Contains(reached, s.ProcessID) {
			continue
		}
		reached = append(reached, s.ProcessID)
		deliverMessage(tx, s, m, request)
		request = 0
	}
	return reached
}

// startByMessage starts the processes that have a start event for m and are not in reached. It returns the first new
// instance and the extended list, and records skipped processes in m.PendingStarts.
func startByMessage(tx *Tx, m *state.Message, reached []string) (first int64, all []string) {
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		model := tx.Definitions.ReadableModel(s.Definition)
		if model == nil {
			continue
		}
		if slices.Contains(reached, model.Definition.ID) || isStartLocked(tx, m, model.Definition.ID) {
			m.PendingStarts = append(m.PendingStarts, model.Definition.ID)
			continue
		}
		reached = append(reached, model.Definition.ID)
		if needsReservation(tx, m) {
			requestReservation(tx, m, model.Definition.ID)
			continue
		}
		key := startAtMessageEvent(tx, model, s.Element, m, 0)
		if first == 0 {
			first = key
		}
	}
	return first, reached
}

// isStartLocked reports whether an active instance of a process was started with the correlation key of m.
func isStartLocked(tx *Tx, m *state.Message, processID string) bool {
	return m.CorrelationKey != "" && tx.State.Messages.IsStartLocked(m.Tenant, processID, m.CorrelationKey)
}

// startAtMessageEvent creates a process instance at a message start event and returns its key. reservedOn is the other
// partition that has reserved its business id, or 0.
func startAtMessageEvent(tx *Tx, model *Model, element int32, m *state.Message, reservedOn int32) int64 {
	markCorrelated(tx, m, model.Definition.ID)
	p := &state.Process{
		Tenant:         m.Tenant,
		ProcessID:      model.Definition.ID,
		MessageName:    m.Name,
		CorrelationKey: m.CorrelationKey,
		StartedBy:      m.Key,
		Creator:        m.Creator,

		BusinessID:          m.BusinessID,
		BusinessIDPartition: reservedOn,
	}
	n := tx.Lifecycle.createInstance(model, p, 0)
	if m.CorrelationKey != "" {
		tx.State.Messages.LockStart(m.Tenant, model.Definition.ID, m.CorrelationKey, n.Instance.Key)
	}
	emitStartCorrelation(tx, n, element, m)
	tx.Lifecycle.startProcess(n, state.Start{Element: element, Variables: m.Variables})
	return n.Instance.Key
}

// emitStartCorrelation records that m has created the process instance n at a start event.
func emitStartCorrelation(tx *Tx, n *Node, element int32, m *state.Message) {
	c := newCorrelation(tx, n, element)
	c.MessageKey, c.MessageName, c.CorrelationKey, c.BusinessID = m.Key, m.Name, m.CorrelationKey, m.BusinessID
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if s.Definition == c.DefinitionKey {
			c.SubscriptionKey = s.Key
		}
	}
	tx.Emit(c)
}

// startPendingMessage starts a process with the oldest message above after that waited for a start lock, which is free.
func startPendingMessage(tx *Tx, tenant, processID, correlationKey string, after int64) {
	model := tx.Definitions.ReadableModel(tx.Definitions.latestKey(tenant, processID))
	if model == nil {
		return
	}
	isPending := func(m *state.Message) bool { return slices.Contains(m.PendingStarts, processID) }
	var next *state.Message
	var element int32
	for _, el := range model.Process.MessageStarts {
		name, f := tx.Expressions.evaluateString(el.Message.NameExpr, JSONVariables(nil))
		if f != nil {
			continue
		}
		m := oldestBuffered(tx, tenant, name, correlationKey, processID, after, isPending)
		if m != nil && (next == nil || m.Key < next.Key) {
			next, element = m, int32(el.Index)
		}
	}
	switch {
	case next == nil:
	case needsReservation(tx, next):
		requestReservation(tx, next, processID)
	default:
		startAtMessageEvent(tx, model, element, next, 0)
	}
}

// oldestBuffered returns the oldest buffered message with a key above after that has not been correlated to the process
// and passes the filter. It returns nil if there is none.
func oldestBuffered(
	tx *Tx, tenant, name, correlationKey, processID string, after int64, filter func(*state.Message) bool,
) (oldest *state.Message) {
	tx.State.Messages.Each(tenant, name, correlationKey, after, func(key int64) bool {
		if tx.State.Messages.IsCorrelated(key, processID) { // checked first because it avoids decoding the message
			return true
		}
		if m := tx.State.Messages.Get(key); m != nil && m.ExpiresAt > tx.now && filter(m) {
			oldest = m
		}
		return oldest == nil
	})
	return oldest
}

// CorrelateMessage correlates a message immediately, without buffering. It is rejected if nothing subscribes to it.
type CorrelateMessage struct {
	Name           string
	CorrelationKey string
	Variables      []byte
	Tenant         string
	BusinessID     string // see PublishMessage
	// StartDefinition, if set, restricts the message to the start event of this process definition. Such a message
	// must have no correlation key and no business id.
	StartDefinition int64
}

// Correlated is the response to CorrelateMessage.
type Correlated struct {
	Message         int64
	ProcessInstance int64
	Tenant          string
}

// Message returns the message to correlate, without a key.
func (c *CorrelateMessage) Message() *state.Message {
	return &state.Message{
		Name:           c.Name,
		CorrelationKey: c.CorrelationKey,
		Tenant:         TenantOrDefault(c.Tenant),
		Variables:      c.Variables,
		BusinessID:     c.BusinessID,
	}
}

// Execute implements Command.
func (c *CorrelateMessage) Execute(tx *Tx, call Call) (any, *Rejection) {
	m := c.Message()
	m.Creator = creatorOf(tx, call)
	if c.StartDefinition != 0 {
		return startDefinitionByMessage(tx, m, c.StartDefinition)
	}
	if !canCorrelate(tx, m) {
		return nil, rejectNoSubscription(m)
	}
	if r := checkMessageQuota(tx, m); r != nil {
		return nil, r
	}
	m.Key = tx.NewKey()
	if needsReservation(tx, m) {
		correlateWithReservations(tx, m, call.Request)
		return deferred, nil
	}
	started, reached := startByMessage(tx, m, nil)
	request := call.Request
	if started != 0 {
		request = 0 // the response names a new instance in preference to a waiting one
	}
	deliverToSubscribers(tx, m, request, reached)
	if started != 0 {
		return &Correlated{m.Key, started, m.Tenant}, nil
	}
	return deferred, nil
}

// startDefinitionByMessage starts one process definition with m, provided that its start event is still subscribed.
func startDefinitionByMessage(tx *Tx, m *state.Message, definition int64) (any, *Rejection) {
	model := tx.Definitions.ReadableModel(definition)
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if s.Definition == definition && model != nil {
			if r := checkInstanceQuota(tx, m.Tenant, m.Creator); r != nil {
				return nil, r
			}
			m.Key = tx.NewKey()
			return &Correlated{m.Key, startAtMessageEvent(tx, model, s.Element, m, 0), m.Tenant}, nil
		}
	}
	return nil, rejectNoSubscription(m)
}

// canCorrelate reports whether a subscription or an unlocked start event matches m.
func canCorrelate(tx *Tx, m *state.Message) bool {
	return canStart(tx, m) || len(tx.State.Subscriptions.IdlePerProcess(m)) > 0
}

// canStart reports whether an unlocked start event matches m.
func canStart(tx *Tx, m *state.Message) bool {
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if model := tx.Definitions.ReadableModel(s.Definition); model != nil &&
			!isStartLocked(tx, m, model.Definition.ID) {
			return true
		}
	}
	return false
}

// expireMessage deletes a buffered message whose time to live has passed.
func expireMessage(tx *Tx, key int64) {
	if m := tx.State.Messages.Get(key); m != nil {
		tx.State.Messages.Delete(m)
		withdrawReservations(tx, m)
	}
}
