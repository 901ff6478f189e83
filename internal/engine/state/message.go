package state

import (
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Messages stores buffered BPMN messages and the locks of message start events.
type Messages struct{ tx *Tx }

// Message is a published BPMN message.
type Message struct {
	Key            int64
	Name           string
	CorrelationKey string
	ID             string
	Tenant         string
	Variables      []byte
	ExpiresAt      int64
	PendingStarts  []string // ids of the processes that had a matching start event at publication but did not start
	BusinessID     string
	Reservations   []string // ids of the processes for which a reservation of BusinessID was requested
	RequestedAt    int64    // time of the first such request
	PublishedAt    int64    // Unix milliseconds; 0 for a message that is correlated without buffering

	Creator quota.Owner // for the instances that it starts; see Process.Creator
}

// Fields implements codec.Fields.
func (m *Message) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.String(&m.Name)
	c.String(&m.CorrelationKey)
	c.String(&m.ID)
	c.String(&m.Tenant)
	c.Bytes(&m.Variables)
	c.Int64(&m.ExpiresAt)
	codec.Slice(c, &m.PendingStarts, (*codec.Codec).String)
	c.String(&m.BusinessID)
	c.Strings(&m.Reservations)
	c.Int64(&m.RequestedAt)
	c.Int64(&m.PublishedAt)
	if c.Reading() || m.Creator != "" {
		ownerField(c, &m.Creator)
	}
}

// Get returns a buffered message, or nil.
func (ms *Messages) Get(key int64) *Message {
	m := new(Message)
	if !ms.tx.get(appendKey(ms.tx.prefix(tableMessage), key), m) {
		return nil
	}
	return m
}

func (tx *Tx) correlationPrefix(t table, tenant, name, correlationKey string) []byte {
	return appendString(appendString(appendString(tx.prefix(t), tenant), name), correlationKey)
}

// Put buffers a message and schedules its expiry.
func (ms *Messages) Put(m *Message) {
	ms.tx.put(appendKey(ms.tx.prefix(tableMessage), m.Key), m)
	ms.tx.putIndex(appendKey(ms.tx.correlationPrefix(tableMessageByName, m.Tenant, m.Name, m.CorrelationKey), m.Key))
	if m.ID != "" {
		ms.tx.putIndex(ms.idKey(m.Tenant, m.Name, m.CorrelationKey, m.ID))
	}
	ms.tx.AddDue(Due{m.ExpiresAt, DueMessage, m.Key})
}

func (ms *Messages) idKey(tenant, name, correlationKey, id string) []byte {
	return appendString(ms.tx.correlationPrefix(tableMessageByID, tenant, name, correlationKey), id)
}

// HasID reports whether a message with the given name, correlation key and id is buffered.
func (ms *Messages) HasID(tenant, name, correlationKey, id string) bool {
	return ms.tx.has(ms.idKey(tenant, name, correlationKey, id))
}

// Delete removes a message with its index entries and correlation marks.
func (ms *Messages) Delete(m *Message) {
	ms.tx.delete(appendKey(ms.tx.prefix(tableMessage), m.Key))
	ms.tx.delete(appendKey(ms.tx.correlationPrefix(tableMessageByName, m.Tenant, m.Name, m.CorrelationKey), m.Key))
	if m.ID != "" {
		ms.tx.delete(ms.idKey(m.Tenant, m.Name, m.CorrelationKey, m.ID))
	}
	ms.tx.RemoveDue(Due{m.ExpiresAt, DueMessage, m.Key})
	var keys [][]byte
	ms.tx.scan(appendKey(ms.tx.prefix(tableMessageCorrelated), m.Key), func(k, _ []byte) bool {
		keys = append(keys, append([]byte(nil), k...))
		return true
	})
	for _, k := range keys {
		ms.tx.kv.Delete(k)
	}
}

// Each visits the keys above after of the messages with a name and correlation key, oldest first, until visit returns
// false. visit may use the Tx.
func (ms *Messages) Each(tenant, name, correlationKey string, after int64, visit func(key int64) bool) {
	ms.tx.scanFrom(ms.tx.correlationPrefix(tableMessageByName, tenant, name, correlationKey), after+1,
		func(k, _ []byte) bool { return visit(lastKey(k)) })
}

func (ms *Messages) correlatedKey(message int64, processID string) []byte {
	return appendString(appendKey(ms.tx.prefix(tableMessageCorrelated), message), processID)
}

// MarkCorrelated records that a message was correlated to an instance of a process.
func (ms *Messages) MarkCorrelated(message int64, processID string) {
	ms.tx.putIndex(ms.correlatedKey(message, processID))
}

// UnmarkCorrelated reverses MarkCorrelated after a rejected delivery.
func (ms *Messages) UnmarkCorrelated(message int64, processID string) {
	ms.tx.delete(ms.correlatedKey(message, processID))
}

// IsCorrelated reports whether a message was correlated to an instance of a process.
func (ms *Messages) IsCorrelated(message int64, processID string) bool {
	return ms.tx.has(ms.correlatedKey(message, processID))
}

func (ms *Messages) startLockKey(tenant, processID, correlationKey string) []byte {
	return ms.tx.correlationPrefix(tableMessageStartLock, tenant, processID, correlationKey)
}

// LockStart prevents messages with a correlation key from starting the process while instance is active.
func (ms *Messages) LockStart(tenant, processID, correlationKey string, instance int64) {
	ms.tx.put(ms.startLockKey(tenant, processID, correlationKey), &reference{instance})
}

// IsStartLocked reports whether LockStart is in effect for a process and correlation key.
func (ms *Messages) IsStartLocked(tenant, processID, correlationKey string) bool {
	return ms.tx.has(ms.startLockKey(tenant, processID, correlationKey))
}

// UnlockStart reverses LockStart and reports whether instance held the lock.
func (ms *Messages) UnlockStart(tenant, processID, correlationKey string, instance int64) bool {
	var holder reference
	key := ms.startLockKey(tenant, processID, correlationKey)
	if !ms.tx.get(key, &holder) || holder.Key != instance {
		return false
	}
	ms.tx.delete(key)
	return true
}
