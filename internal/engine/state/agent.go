package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Agents stores the agent instances of running process instances and their pending history.
type Agents struct{ tx *Tx }

// AgentItemRef refers to the latest history item with a given id, to detect repeated reports.
type AgentItemRef struct {
	Key        int64
	Job        int64
	LeaseToken string
	Committed  bool
}

// Fields implements codec.Fields.
func (r *AgentItemRef) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.Job)
	c.String(&r.LeaseToken)
	c.Bool(&r.Committed)
}

// Get returns an agent instance, or nil.
func (s Agents) Get(key int64) *record.AgentInstance {
	a := new(record.AgentInstance)
	if !s.tx.get(appendKey(s.tx.prefix(tableAgent), key), a) {
		return nil
	}
	return a
}

// Put writes an agent instance and indexes it by its last element instance.
func (s Agents) Put(a *record.AgentInstance) {
	s.tx.put(appendKey(s.tx.prefix(tableAgent), a.Key), a)
	s.tx.put(s.elementKey(a.ProcessInstance, a.LastElementInstance), &reference{a.Key})
}

// Delete removes an agent instance with its indexes.
func (s Agents) Delete(a *record.AgentInstance) {
	s.tx.delete(appendKey(s.tx.prefix(tableAgent), a.Key))
	for _, element := range a.ElementInstances {
		s.tx.delete(s.elementKey(a.ProcessInstance, element))
	}
	s.tx.scan(appendKey(s.tx.prefix(tableAgentItemByID), a.Key), func(k, _ []byte) bool {
		s.tx.delete(append([]byte(nil), k...))
		return true
	})
}

func (s Agents) elementKey(process, element int64) []byte {
	return appendKey(appendKey(s.tx.prefix(tableAgentByElement), process), element)
}

// KeyOfElement returns the key of the agent instance that an element instance has reported to, or 0.
func (s Agents) KeyOfElement(process, element int64) int64 {
	var r reference
	s.tx.get(s.elementKey(process, element), &r)
	return r.Key
}

// OfProcess returns the agent instances of a process instance.
func (s Agents) OfProcess(process int64) (agents []*record.AgentInstance) {
	seen := map[int64]bool{}
	s.tx.scan(appendKey(s.tx.prefix(tableAgentByElement), process), func(_, v []byte) bool {
		var r reference
		if mustDecode(v, &r); !seen[r.Key] {
			seen[r.Key] = true
			agents = append(agents, s.Get(r.Key))
		}
		return true
	})
	return agents
}

// ItemByID returns the latest history item of an agent instance with the given id, or nil.
func (s Agents) ItemByID(agent int64, id string) *AgentItemRef {
	r := new(AgentItemRef)
	if !s.tx.get(appendString(appendKey(s.tx.prefix(tableAgentItemByID), agent), id), r) {
		return nil
	}
	return r
}

// IndexItem makes item the result of ItemByID.
func (s Agents) IndexItem(item *record.AgentHistoryItem, committed bool) {
	s.tx.put(appendString(appendKey(s.tx.prefix(tableAgentItemByID), item.AgentInstance), item.ID),
		&AgentItemRef{item.Key, item.Job, item.LeaseToken, committed})
}

// PutPending writes a pending history item.
func (s Agents) PutPending(item *record.AgentHistoryItem) {
	s.tx.put(appendKey(appendKey(s.tx.prefix(tableAgentPendingItem), item.Job), item.Key), item)
}

// TakePending removes the pending history items of a job and returns them in the order in which they were reported.
func (s Agents) TakePending(job int64) (items []*record.AgentHistoryItem) {
	s.tx.scan(appendKey(s.tx.prefix(tableAgentPendingItem), job), func(k, v []byte) bool {
		item := new(record.AgentHistoryItem)
		mustDecode(v, item)
		items = append(items, item)
		s.tx.delete(append([]byte(nil), k...))
		return true
	})
	return items
}
