package state

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Message is a published message that is kept, for its time to live or while it is being correlated.
type Message struct {
	Key            int64
	Name           string
	CorrelationKey string
	ID             string
	Tenant         string
	Variables      []byte
	ExpiresAt      int64
	PendingStarts  []string // ids of the processes that had a matching start event at publication but did not start
}

// Fields visits the fields.
func (m *Message) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.String(&m.Name)
	c.String(&m.CorrelationKey)
	c.String(&m.ID)
	c.String(&m.Tenant)
	c.Bytes(&m.Variables)
	c.Int64(&m.ExpiresAt)
	codec.Slice(c, &m.PendingStarts, (*codec.Codec).String)
}

// Message reads a message, nil when there is none of that key.
func (tx *Tx) Message(key int64) *Message {
	m := new(Message)
	if !tx.get(appendKey(tx.at(tableMessage), key), m) {
		return nil
	}
	return m
}

func (tx *Tx) correlationPrefix(t table, tenant, name, correlationKey string) []byte {
	return appendText(appendText(appendText(tx.at(t), tenant), name), correlationKey)
}

// PutMessage buffers a message.
func (tx *Tx) PutMessage(m *Message) {
	tx.put(appendKey(tx.at(tableMessage), m.Key), m)
	tx.mark(appendKey(tx.correlationPrefix(tableMessageByName, m.Tenant, m.Name, m.CorrelationKey), m.Key))
	if m.ID != "" {
		tx.mark(tx.messageIDKey(m.Tenant, m.Name, m.CorrelationKey, m.ID))
	}
	tx.AddDue(Due{m.ExpiresAt, DueMessage, m.Key})
}

func (tx *Tx) messageIDKey(tenant, name, correlationKey, id string) []byte {
	return appendText(tx.correlationPrefix(tableMessageByID, tenant, name, correlationKey), id)
}

// MessageIDTaken tells whether a buffered message of this name and correlation key has this id.
func (tx *Tx) MessageIDTaken(tenant, name, correlationKey, id string) bool {
	return tx.has(tx.messageIDKey(tenant, name, correlationKey, id))
}

// DeleteMessage removes a message and the notes of whom it reached.
func (tx *Tx) DeleteMessage(m *Message) {
	tx.delete(appendKey(tx.at(tableMessage), m.Key))
	tx.delete(appendKey(tx.correlationPrefix(tableMessageByName, m.Tenant, m.Name, m.CorrelationKey), m.Key))
	if m.ID != "" {
		tx.delete(tx.messageIDKey(m.Tenant, m.Name, m.CorrelationKey, m.ID))
	}
	tx.RemoveDue(Due{m.ExpiresAt, DueMessage, m.Key})
	var keys [][]byte
	tx.scan(appendKey(tx.at(tableMessageReached), m.Key), func(k, _ []byte) bool {
		keys = append(keys, append([]byte(nil), k...))
		return true
	})
	for _, k := range keys {
		tx.kv.Delete(k)
	}
}

// EachBuffered visits the keys of the buffered messages of a name and correlation key that are greater than after, oldest first, until visit
// returns false. The visitor may use the Tx.
func (tx *Tx) EachBuffered(tenant, name, correlationKey string, after int64, visit func(key int64) bool) {
	tx.scanFrom(tx.correlationPrefix(tableMessageByName, tenant, name, correlationKey), after+1, func(k, _ []byte) bool { return visit(lastKey(k)) })
}

func (tx *Tx) reachedKey(message int64, processID string) []byte {
	return appendText(appendKey(tx.at(tableMessageReached), message), processID)
}

// MarkReached notes that a message reached an instance of a process.
func (tx *Tx) MarkReached(message int64, processID string) {
	tx.mark(tx.reachedKey(message, processID))
}

// UnmarkReached takes that back: the instance was gone when the message came.
func (tx *Tx) UnmarkReached(message int64, processID string) {
	tx.delete(tx.reachedKey(message, processID))
}

// Reached tells whether a message reached an instance of a process.
func (tx *Tx) Reached(message int64, processID string) bool {
	return tx.has(tx.reachedKey(message, processID))
}

// MessageSub is what a waiting element tells the partition where its messages arrive.
type MessageSub struct {
	Key            int64
	Name           string
	CorrelationKey string
	Tenant         string
	ProcessID      string
	Process        int64 // process instance
	Instance       int64 // element instance that waits
	Element        int32
	Interrupting   bool
	Partition      int32 // where the instance lives
	Message        int64 // being delivered; 0: open
	Request        uint64
	MessageVars    []byte // of a message that is not buffered, while it is delivered
	Closed         bool   // the element waits no longer; what became of the message is still to come
	After          int64  // buffered messages up to this one have reached the process
	Moved          bool   // by a migration from another process: that is the one they have reached
}

// Fields visits the fields.
func (s *MessageSub) Fields(c *codec.Codec) {
	c.Int64(&s.Key)
	c.String(&s.Name)
	c.String(&s.CorrelationKey)
	c.String(&s.Tenant)
	c.String(&s.ProcessID)
	c.Int64(&s.Process)
	c.Int64(&s.Instance)
	c.Int32(&s.Element)
	c.Bool(&s.Interrupting)
	c.Int32(&s.Partition)
	c.Int64(&s.Message)
	c.Uint64(&s.Request)
	c.Bytes(&s.MessageVars)
	c.Bool(&s.Closed)
	c.Int64(&s.After)
	c.Bool(&s.Moved)
}

// subNameKey is where a subscription is found by what it waits for, and by its process: one instance of each gets a message.
func (tx *Tx) subNameKey(s *MessageSub) []byte {
	return appendKey(appendText(tx.correlationPrefix(tableMessageSubByName, s.Tenant, s.Name, s.CorrelationKey), s.ProcessID), s.Key)
}

// MessageSub reads a subscription, nil when there is none of that key.
func (tx *Tx) MessageSub(key int64) *MessageSub {
	s := new(MessageSub)
	if !tx.get(appendKey(tx.at(tableMessageSub), key), s) {
		return nil
	}
	return s
}

// PutMessageSub writes a subscription.
func (tx *Tx) PutMessageSub(s *MessageSub) {
	tx.put(appendKey(tx.at(tableMessageSub), s.Key), s)
	tx.mark(tx.subNameKey(s))
}

// DeleteMessageSub removes a subscription.
func (tx *Tx) DeleteMessageSub(s *MessageSub) {
	tx.delete(appendKey(tx.at(tableMessageSub), s.Key))
	tx.delete(tx.subNameKey(s))
}

// OpenSubs lists for each process that waits for a message name and correlation key the oldest subscription to which no message is on its way,
// oldest first. Those behind it are not looked at, however many there are.
func (tx *Tx) OpenSubs(tenant, name, correlationKey string) []*MessageSub {
	prefix := append([]byte(nil), tx.correlationPrefix(tableMessageSubByName, tenant, name, correlationKey)...)
	upper := successor(prefix)
	var out []*MessageSub
	for lower := prefix; lower != nil; {
		s := tx.firstOpen(lower, upper)
		if s == nil {
			break
		}
		out = append(out, s)
		lower = successor(appendText(append([]byte(nil), prefix...), s.ProcessID))
	}
	slices.SortFunc(out, func(a, b *MessageSub) int { return cmp.Compare(a.Key, b.Key) })
	return out
}

// OpenSub is the oldest of them of one process, nil when there is none.
func (tx *Tx) OpenSub(tenant, name, correlationKey, processID string) *MessageSub {
	prefix := append([]byte(nil), appendText(tx.correlationPrefix(tableMessageSubByName, tenant, name, correlationKey), processID)...)
	return tx.firstOpen(prefix, successor(prefix))
}

func (tx *Tx) firstOpen(lower, upper []byte) (found *MessageSub) {
	tx.kv.Scan(lower, upper, func(k, _ []byte) bool {
		if s := tx.MessageSub(lastKey(k)); s != nil && s.Message == 0 {
			found = s
		}
		return found == nil
	})
	return found
}

// EachSub visits the subscriptions of a process to a message name and correlation key, oldest first.
func (tx *Tx) EachSub(tenant, name, correlationKey, processID string, visit func(*MessageSub)) {
	tx.scan(appendText(tx.correlationPrefix(tableMessageSubByName, tenant, name, correlationKey), processID), func(k, _ []byte) bool {
		if s := tx.MessageSub(lastKey(k)); s != nil {
			visit(s)
		}
		return true
	})
}

// Wanted is what a process waits for: messages of a name with a correlation key.
type Wanted struct{ Tenant, Name, CorrelationKey, ProcessID string }

// For is what the subscription is for.
func (s *MessageSub) For() Wanted { return Wanted{s.Tenant, s.Name, s.CorrelationKey, s.ProcessID} }

// ProcessSub is the waiting element's own side of a MessageSub.
type ProcessSub struct {
	Key            int64 // the MessageSub's key
	Instance       int64
	Element        int32
	Name           string
	CorrelationKey string
	Partition      int32 // where the MessageSub is
	Interrupting   bool
	State          string // as searches show it: CREATED or CORRELATED
	UpdatedAt      int64
}

// Fields visits the fields.
func (s *ProcessSub) Fields(c *codec.Codec) {
	c.Int64(&s.Key)
	c.Int64(&s.Instance)
	c.Int32(&s.Element)
	c.String(&s.Name)
	c.String(&s.CorrelationKey)
	c.Int32(&s.Partition)
	c.Bool(&s.Interrupting)
	c.String(&s.State)
	c.Int64(&s.UpdatedAt)
}

func (tx *Tx) processSubKey(instance int64, element int32) []byte {
	return appendKey(appendKey(tx.at(tableProcessSub), instance), int64(element))
}

// ProcessSub reads what an element instance waits for at a catch event, nil when there is none.
func (tx *Tx) ProcessSub(instance int64, element int32) *ProcessSub {
	s := new(ProcessSub)
	if !tx.get(tx.processSubKey(instance, element), s) {
		return nil
	}
	return s
}

// PutProcessSub writes it.
func (tx *Tx) PutProcessSub(s *ProcessSub) { tx.put(tx.processSubKey(s.Instance, s.Element), s) }

// DeleteProcessSub removes it.
func (tx *Tx) DeleteProcessSub(s *ProcessSub) { tx.delete(tx.processSubKey(s.Instance, s.Element)) }

// StartSub is the subscription of a message or signal start event. Key is 0 for a signal's.
type StartSub struct {
	Key        int64
	Definition int64
	Element    int32
	Name       string
	Tenant     string
	CreatedAt  int64
}

// Fields visits the fields.
func (s *StartSub) Fields(c *codec.Codec) {
	c.Int64(&s.Key)
	c.Int64(&s.Definition)
	c.Int32(&s.Element)
	c.String(&s.Name)
	c.String(&s.Tenant)
	c.Int64(&s.CreatedAt)
}

func (tx *Tx) messageStartKey(s *StartSub) []byte {
	k := appendText(appendText(tx.at(tableMessageStart), s.Tenant), s.Name)
	return appendKey(appendKey(k, s.Definition), int64(s.Element))
}

// PutMessageStart writes the subscription of a message start event.
func (tx *Tx) PutMessageStart(s *StartSub) { tx.put(tx.messageStartKey(s), s) }

// DeleteMessageStart removes it.
func (tx *Tx) DeleteMessageStart(s *StartSub) { tx.delete(tx.messageStartKey(s)) }

// MessageStarts lists the start events that a message name starts, oldest definition first.
func (tx *Tx) MessageStarts(tenant, name string) []*StartSub {
	var out []*StartSub
	tx.scan(appendText(appendText(tx.at(tableMessageStart), tenant), name), func(_, v []byte) bool {
		s := new(StartSub)
		mustDecode(v, s)
		out = append(out, s)
		return true
	})
	return out
}

// MessageStartsOf lists the message start events that are open for a process definition of a tenant.
func (tx *Tx) MessageStartsOf(tenant string, definition int64) []*StartSub {
	var out []*StartSub
	tx.scan(appendText(tx.at(tableMessageStart), tenant), func(k, v []byte) bool {
		if keyAt(k, len(k)-16) == definition {
			s := new(StartSub)
			mustDecode(v, s)
			out = append(out, s)
		}
		return true
	})
	return out
}

func (tx *Tx) startLockKey(tenant, processID, correlationKey string) []byte {
	return tx.correlationPrefix(tableMessageStartLock, tenant, processID, correlationKey)
}

// LockStart notes that an instance made by a message start event holds a correlation key of its process.
func (tx *Tx) LockStart(tenant, processID, correlationKey string, instance int64) {
	tx.put(tx.startLockKey(tenant, processID, correlationKey), &reference{instance})
}

// StartLocked tells whether such an instance is active.
func (tx *Tx) StartLocked(tenant, processID, correlationKey string) bool {
	return tx.has(tx.startLockKey(tenant, processID, correlationKey))
}

// UnlockStart lets the next message of the key start an instance.
func (tx *Tx) UnlockStart(tenant, processID, correlationKey string) {
	tx.delete(tx.startLockKey(tenant, processID, correlationKey))
}
