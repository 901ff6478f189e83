package state

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Subscriptions stores message, signal and conditional subscriptions.
type Subscriptions struct{ tx *Tx }

// MessageSub is a message subscription as stored on the partition of its correlation key.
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
	Partition      int32 // partition of the instance
	Message        int64 // key of the message being delivered; 0 if the subscription is idle
	Request        uint64
	MessageVars    []byte // payload of that message, for redelivery if it is not buffered
	After          int64  // buffered messages up to this key have been correlated to the process
	Moved          bool   // migrated from another process id, to which After refers
	BusinessID     string // of the process instance when the subscription was created
	ByBusinessID   bool   // the message being delivered has a business id, which equals BusinessID
	Backlog        int64  // key of the Backlog with which it was opened, or 0
}

// Fields implements codec.Fields.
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
	c.Bool(new(bool)) // unused; keeps the stored layout
	c.Int64(&s.After)
	c.Bool(&s.Moved)
	c.String(&s.BusinessID)
	c.Bool(&s.ByBusinessID)
	c.Int64(&s.Backlog)
}

// Accepts reports whether the business id of m, if it has one, is that of s.
func (s *MessageSub) Accepts(m *Message) bool {
	return m.BusinessID == "" || m.BusinessID == s.BusinessID
}

// messagePrefix returns the index prefix of the subscriptions that match a message. businessID may be empty.
func (ss *Subscriptions) messagePrefix(tenant, name, correlationKey, businessID string) []byte {
	if businessID == "" {
		return ss.tx.correlationPrefix(tableMessageSubByName, tenant, name, correlationKey)
	}
	return appendString(ss.tx.correlationPrefix(tableSubByBusinessID, tenant, name, correlationKey), businessID)
}

// messageIndexKey returns the index key under which messages with the given business id, or without one, find s.
func (ss *Subscriptions) messageIndexKey(s *MessageSub, businessID string) []byte {
	return appendKey(appendString(ss.messagePrefix(s.Tenant, s.Name, s.CorrelationKey, businessID), s.ProcessID), s.Key)
}

// Message returns a message subscription, or nil.
func (ss *Subscriptions) Message(key int64) *MessageSub {
	s := new(MessageSub)
	if !ss.tx.get(appendKey(ss.tx.prefix(tableMessageSub), key), s) {
		return nil
	}
	return s
}

// PutMessage writes a message subscription.
func (ss *Subscriptions) PutMessage(s *MessageSub) {
	ss.tx.put(appendKey(ss.tx.prefix(tableMessageSub), s.Key), s)
	ss.tx.putIndex(ss.messageIndexKey(s, ""))
	if s.BusinessID != "" {
		ss.tx.putIndex(ss.messageIndexKey(s, s.BusinessID))
	}
}

// DeleteMessage removes a message subscription.
func (ss *Subscriptions) DeleteMessage(s *MessageSub) {
	ss.tx.delete(appendKey(ss.tx.prefix(tableMessageSub), s.Key))
	ss.tx.delete(ss.messageIndexKey(s, ""))
	if s.BusinessID != "" {
		ss.tx.delete(ss.messageIndexKey(s, s.BusinessID))
	}
}

// IdlePerProcess returns each process's oldest idle subscription to a message, oldest first. It does not read the newer
// subscriptions.
func (ss *Subscriptions) IdlePerProcess(m *Message) []*MessageSub {
	prefix := slices.Clone(ss.messagePrefix(m.Tenant, m.Name, m.CorrelationKey, m.BusinessID))
	upper := successor(prefix)
	var out []*MessageSub
	for lower := prefix; lower != nil; {
		s := ss.firstIdle(lower, upper)
		if s == nil {
			break
		}
		out = append(out, s)
		lower = successor(appendString(append([]byte(nil), prefix...), s.ProcessID))
	}
	slices.SortFunc(out, func(a, b *MessageSub) int { return cmp.Compare(a.Key, b.Key) })
	return out
}

// OldestIdle returns one process's oldest idle subscription to a message, or nil.
func (ss *Subscriptions) OldestIdle(m *Message, processID string) *MessageSub {
	prefix := slices.Clone(appendString(ss.messagePrefix(m.Tenant, m.Name, m.CorrelationKey, m.BusinessID), processID))
	return ss.firstIdle(prefix, successor(prefix))
}

func (ss *Subscriptions) firstIdle(lower, upper []byte) (found *MessageSub) {
	ss.tx.kv.Scan(lower, upper, func(k, _ []byte) bool {
		if s := ss.Message(lastKey(k)); s != nil && s.Message == 0 {
			found = s
		}
		return found == nil
	})
	return found
}

// EachMessage visits the subscriptions of a process to a message name and correlation key, oldest first.
func (ss *Subscriptions) EachMessage(tenant, name, correlationKey, processID string, visit func(*MessageSub)) {
	ss.tx.scan(appendString(ss.tx.correlationPrefix(tableMessageSubByName, tenant, name, correlationKey), processID),
		func(k, _ []byte) bool {
			if s := ss.Message(lastKey(k)); s != nil {
				visit(s)
			}
			return true
		})
}

// CorrelationTarget identifies the subscriptions of one process that match the same messages.
type CorrelationTarget struct{ Tenant, Name, CorrelationKey, ProcessID, BusinessID string }

// Target returns the CorrelationTarget of s.
func (s *MessageSub) Target() CorrelationTarget {
	return CorrelationTarget{s.Tenant, s.Name, s.CorrelationKey, s.ProcessID, s.BusinessID}
}

// ProcessSub is a message subscription as stored on the partition of the waiting element instance.
type ProcessSub struct {
	Key            int64 // the MessageSub's key
	Instance       int64
	Element        int32
	Name           string
	CorrelationKey string
	Partition      int32 // partition of the MessageSub
	Interrupting   bool
	State          string // CREATED or CORRELATED; DELETED while a suspension has closed it
	UpdatedAt      int64
	BusinessID     string // see MessageSub
	LastMessage    int64  // highest key of the messages received so far
	Moved          bool   // see MessageSub
	Backlog        int64  // see MessageSub
}

// Fields implements codec.Fields.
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
	c.String(&s.BusinessID)
	c.Int64(&s.LastMessage)
	c.Bool(&s.Moved)
	c.Int64(&s.Backlog)
}

func (ss *Subscriptions) processSubKey(instance int64, element int32) []byte {
	return appendKey(appendKey(ss.tx.prefix(tableProcessSub), instance), int64(element))
}

// ProcessSub returns the subscription of an element instance for one message event, or nil.
func (ss *Subscriptions) ProcessSub(instance int64, element int32) *ProcessSub {
	s := new(ProcessSub)
	if !ss.tx.get(ss.processSubKey(instance, element), s) {
		return nil
	}
	return s
}

// PutProcessSub writes the instance's side of a message subscription.
func (ss *Subscriptions) PutProcessSub(s *ProcessSub) {
	ss.tx.put(ss.processSubKey(s.Instance, s.Element), s)
}

// DeleteProcessSub removes the instance's side of a message subscription.
func (ss *Subscriptions) DeleteProcessSub(s *ProcessSub) {
	ss.tx.delete(ss.processSubKey(s.Instance, s.Element))
}

// StartSub is the subscription of a message start event.
type StartSub struct {
	Key        int64
	Definition int64
	Element    int32
	Name       string
	Tenant     string
	CreatedAt  int64
}

// Fields implements codec.Fields.
func (s *StartSub) Fields(c *codec.Codec) {
	c.Int64(&s.Key)
	c.Int64(&s.Definition)
	c.Int32(&s.Element)
	c.String(&s.Name)
	c.String(&s.Tenant)
	c.Int64(&s.CreatedAt)
}

func (ss *Subscriptions) messageStartKey(s *StartSub) []byte {
	k := appendString(appendString(ss.tx.prefix(tableMessageStart), s.Tenant), s.Name)
	return appendKey(appendKey(k, s.Definition), int64(s.Element))
}

// PutMessageStart writes the subscription of a message start event.
func (ss *Subscriptions) PutMessageStart(s *StartSub) { ss.tx.put(ss.messageStartKey(s), s) }

// DeleteMessageStart removes the subscription of a message start event.
func (ss *Subscriptions) DeleteMessageStart(s *StartSub) { ss.tx.delete(ss.messageStartKey(s)) }

// MessageStarts returns the start event subscriptions for a message name, oldest definition first.
func (ss *Subscriptions) MessageStarts(tenant, name string) []*StartSub {
	var out []*StartSub
	ss.tx.scan(appendString(appendString(ss.tx.prefix(tableMessageStart), tenant), name), func(_, v []byte) bool {
		s := new(StartSub)
		mustDecode(v, s)
		out = append(out, s)
		return true
	})
	return out
}

// MessageStartsOf returns the message start event subscriptions of a process definition.
func (ss *Subscriptions) MessageStartsOf(tenant string, definition int64) []*StartSub {
	var out []*StartSub
	ss.tx.scan(appendString(ss.tx.prefix(tableMessageStart), tenant), func(k, v []byte) bool {
		if keyAt(k, len(k)-16) == definition {
			s := new(StartSub)
			mustDecode(v, s)
			out = append(out, s)
		}
		return true
	})
	return out
}
