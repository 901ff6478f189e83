package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// ConditionSub is a conditional event that an element instance waits for, or with Instance 0 one that starts a process.
type ConditionSub struct {
	Process    int64 // process instance
	Instance   int64 // element instance that waits
	Element    int32
	Definition int64 // of a start event, with its tenant
	Tenant     string
}

// Fields visits the fields.
func (s *ConditionSub) Fields(c *codec.Codec) {
	c.Int64(&s.Process)
	c.Int64(&s.Instance)
	c.Int32(&s.Element)
	c.Int64(&s.Definition)
	c.String(&s.Tenant)
}

func (tx *Tx) conditionKey(s *ConditionSub) []byte {
	k := appendKey(appendKey(tx.at(tableCondition), s.Process), s.Instance)
	return appendKey(appendKey(k, s.Definition), int64(s.Element))
}

// PutConditionSub writes a subscription.
func (tx *Tx) PutConditionSub(s *ConditionSub) { tx.put(tx.conditionKey(s), s) }

// DeleteConditionSub removes it.
func (tx *Tx) DeleteConditionSub(s *ConditionSub) { tx.delete(tx.conditionKey(s)) }

// ConditionSubs lists what the element instances of a process instance wait for, oldest first; of process instance 0, what starts processes.
func (tx *Tx) ConditionSubs(process int64) []*ConditionSub {
	return tx.conditionSubs(appendKey(tx.at(tableCondition), process))
}

// ConditionSubsFrom lists at most limit of what the element instances of a process instance wait for, behind after.
func (tx *Tx) ConditionSubsFrom(after ConditionSub, limit int) (out []*ConditionSub) {
	lower := append(append([]byte(nil), tx.conditionKey(&after)...), 0)
	tx.kv.Scan(lower, successor(appendKey(tx.at(tableCondition), after.Process)), func(_, v []byte) bool {
		s := new(ConditionSub)
		mustDecode(v, s)
		out = append(out, s)
		return len(out) < limit
	})
	return out
}

// ConditionSubsOf lists what an element instance waits for.
func (tx *Tx) ConditionSubsOf(process, instance int64) []*ConditionSub {
	return tx.conditionSubs(appendKey(appendKey(tx.at(tableCondition), process), instance))
}

func (tx *Tx) conditionSubs(prefix []byte) (out []*ConditionSub) {
	tx.scan(prefix, func(_, v []byte) bool {
		s := new(ConditionSub)
		mustDecode(v, s)
		out = append(out, s)
		return true
	})
	return out
}
