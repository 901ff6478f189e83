package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// PublishMessage makes a message known: it starts and continues what waits for it, and is buffered for its time to live.
type PublishMessage struct {
	Name           string
	CorrelationKey string
	ID             string
	TimeToLive     int64 // milliseconds
	Variables      []byte
	Tenant         string
}

// Published answers PublishMessage.
type Published struct {
	Key    int64
	Tenant string
}

func (c *PublishMessage) execute(b *Batch, _ Call) (any, *Rejection) {
	tenant := tenantOr(c.Tenant)
	if c.ID != "" && b.tx.MessageIDTaken(tenant, c.Name, c.CorrelationKey, c.ID) {
		return nil, reject(AlreadyExists, "A message with id '%s', name '%s' and correlation key '%s' is still buffered. "+
			"Message ids are unique while a message lives.", c.ID, c.Name, c.CorrelationKey)
	}
	m := &state.Message{Key: b.newKey(), Name: c.Name, CorrelationKey: c.CorrelationKey, ID: c.ID, Tenant: tenant,
		Variables: c.Variables, ExpiresAt: b.now + c.TimeToLive}
	if c.TimeToLive > 0 {
		b.tx.PutMessage(m)
		b.dueAt(m.ExpiresAt)
	}
	b.startByMessage(m, b.sendToWaiting(m, 0, nil))
	if c.TimeToLive > 0 && len(m.PendingStarts) > 0 {
		b.tx.PutMessage(m)
	}
	return &Published{m.Key, tenant}, nil
}

// sendToWaiting gives a message to one waiting instance of each process that is not in reached yet, and returns the list with these.
// The first of them answers the request.
func (b *Batch) sendToWaiting(m *state.Message, request uint64, reached []string) []string {
	for _, s := range b.tx.OpenSubs(m.Tenant, m.Name, m.CorrelationKey) {
		if slices.Contains(reached, s.ProcessID) {
			continue
		}
		reached = append(reached, s.ProcessID)
		b.deliver(s, m, request)
		request = 0
	}
	return reached
}

// startByMessage starts the processes that a message starts and that are not in reached yet. It returns the first new instance,
// and the list with the processes. It records skipped processes in m.PendingStarts.
func (b *Batch) startByMessage(m *state.Message, reached []string) (first int64, all []string) {
	for _, s := range b.tx.MessageStarts(m.Tenant, m.Name) {
		model := b.readable(s.Definition)
		if model == nil {
			continue
		}
		if slices.Contains(reached, model.def.ID) ||
			m.CorrelationKey != "" && b.tx.StartLocked(m.Tenant, model.def.ID, m.CorrelationKey) {
			m.PendingStarts = append(m.PendingStarts, model.def.ID)
			continue
		}
		reached = append(reached, model.def.ID)
		key := b.startAt(model, s.Element, m)
		if first == 0 {
			first = key
		}
	}
	return first, reached
}

// startAt makes a process instance that begins at a message start event.
func (b *Batch) startAt(model *model, element int32, m *state.Message) int64 {
	b.markReached(m, model.def.ID)
	p := &state.Process{Tenant: m.Tenant, ProcessID: model.def.ID, MessageName: m.Name, CorrelationKey: m.CorrelationKey, StartedBy: m.Key}
	n := b.createInstance(model, p, 0)
	if m.CorrelationKey != "" {
		b.tx.LockStart(m.Tenant, model.def.ID, m.CorrelationKey, n.inst.Key)
	}
	b.startProcess(n, state.Start{Element: element, Variables: m.Variables})
	return n.inst.Key
}

// unlockStart lets the oldest buffered message of an ended instance's correlation key start another: a message of any name that
// starts the newest version of the process.
func (b *Batch) unlockStart(p *state.Process, ended *model) {
	b.tx.UnlockStart(p.Tenant, p.ProcessID, p.CorrelationKey)
	model := b.readable(b.newestKey(p.Tenant, p.ProcessID))
	if model == nil {
		return
	}
	after := int64(0)
	if model.def.Key == ended.def.Key { // another version may start by messages that the ended one did not know
		after = p.StartedBy
	}
	isPending := func(m *state.Message) bool { return slices.Contains(m.PendingStarts, p.ProcessID) }
	var next *state.Message
	var element int32
	for _, el := range model.process.MessageStarts {
		name, f := b.evaluateText(el.Message.NameExpr, documentVariables(nil))
		if f != nil {
			continue
		}
		m := b.oldestBuffered(p.Tenant, name, p.CorrelationKey, p.ProcessID, after, isPending)
		if m != nil && (next == nil || m.Key < next.Key) {
			next, element = m, int32(el.Index)
		}
	}
	if next != nil {
		b.startAt(model, element, next)
	}
}

// oldestBuffered returns the oldest buffered message with a key above after that has not been correlated to the process
// and passes the optional filter. It returns nil if there is none.
func (b *Batch) oldestBuffered(
	tenant, name, correlationKey, processID string, after int64, filter func(*state.Message) bool,
) (oldest *state.Message) {
	b.tx.EachBuffered(tenant, name, correlationKey, after, func(key int64) bool {
		if b.tx.Reached(key, processID) { // most of them, where an instance waits for one after the other
			return true
		}
		if m := b.tx.Message(key); m != nil && m.ExpiresAt > b.now && (filter == nil || filter(m)) {
			oldest = m
		}
		return oldest == nil
	})
	return oldest
}

// CorrelateMessage gives a message to what waits for it now, and tells what that was. It is never buffered.
type CorrelateMessage struct {
	Name           string
	CorrelationKey string
	Variables      []byte
	Tenant         string
}

// Correlated answers CorrelateMessage.
type Correlated struct {
	Message         int64
	ProcessInstance int64
	Tenant          string
}

func (c *CorrelateMessage) execute(b *Batch, call Call) (any, *Rejection) {
	m := &state.Message{Name: c.Name, CorrelationKey: c.CorrelationKey, Tenant: tenantOr(c.Tenant), Variables: c.Variables}
	if !b.correlatable(m) {
		return nil, noSubscription(c.Name, c.CorrelationKey)
	}
	m.Key = b.newKey()
	started, reached := b.startByMessage(m, nil)
	request := call.Request
	if started != 0 {
		request = 0 // a new instance answers before one that waited
	}
	b.sendToWaiting(m, request, reached)
	if started != 0 {
		return &Correlated{m.Key, started, m.Tenant}, nil
	}
	return deferred, nil
}

// correlatable tells whether anything would take a message.
func (b *Batch) correlatable(m *state.Message) bool {
	for _, s := range b.tx.MessageStarts(m.Tenant, m.Name) {
		if model := b.readable(s.Definition); model != nil &&
			(m.CorrelationKey == "" || !b.tx.StartLocked(m.Tenant, model.def.ID, m.CorrelationKey)) {
			return true
		}
	}
	return len(b.tx.OpenSubs(m.Tenant, m.Name, m.CorrelationKey)) > 0
}

// expire removes a message whose time is over.
func (b *Batch) expire(key int64) {
	if m := b.tx.Message(key); m != nil {
		b.tx.DeleteMessage(m)
	}
}
