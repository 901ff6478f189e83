package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// ConditionSub is a subscription to a conditional event. Process and Instance are 0 for a start event.
type ConditionSub struct {
	Process    int64 // process instance
	Instance   int64 // element instance that waits
	Element    int32
	Definition int64 // set for a start event, as is Tenant
	Tenant     string
}

// Fields implements codec.Fields.
func (s *ConditionSub) Fields(c *codec.Codec) {
	c.Int64(&s.Process)
	c.Int64(&s.Instance)
	c.Int32(&s.Element)
	c.Int64(&s.Definition)
	c.String(&s.Tenant)
}

func (ss *Subscriptions) conditionKey(s *ConditionSub) []byte {
	k := appendKey(appendKey(ss.tx.prefix(tableCondition), s.Process), s.Instance)
	return appendKey(appendKey(k, s.Definition), int64(s.Element))
}

// PutCondition writes a conditional subscription.
func (ss *Subscriptions) PutCondition(s *ConditionSub) { ss.tx.put(ss.conditionKey(s), s) }

// DeleteCondition removes a conditional subscription.
func (ss *Subscriptions) DeleteCondition(s *ConditionSub) { ss.tx.delete(ss.conditionKey(s)) }

// Conditions returns the conditional subscriptions of a process instance, oldest first, or those of start events for 0.
func (ss *Subscriptions) Conditions(process int64) []*ConditionSub {
	return ss.scanConditions(appendKey(ss.tx.prefix(tableCondition), process))
}

// ConditionsAfter returns up to limit conditional subscriptions that follow after in its process instance.
func (ss *Subscriptions) ConditionsAfter(after ConditionSub, limit int) (out []*ConditionSub) {
	lower := append(append([]byte(nil), ss.conditionKey(&after)...), 0)
	ss.tx.kv.Scan(lower, successor(appendKey(ss.tx.prefix(tableCondition), after.Process)), func(_, v []byte) bool {
		s := new(ConditionSub)
		mustDecode(v, s)
		out = append(out, s)
		return len(out) < limit
	})
	return out
}

// ConditionsOf returns the conditional subscriptions of an element instance.
func (ss *Subscriptions) ConditionsOf(process, instance int64) []*ConditionSub {
	return ss.scanConditions(appendKey(appendKey(ss.tx.prefix(tableCondition), process), instance))
}

func (ss *Subscriptions) scanConditions(prefix []byte) (out []*ConditionSub) {
	ss.tx.scan(prefix, func(_, v []byte) bool {
		s := new(ConditionSub)
		mustDecode(v, s)
		out = append(out, s)
		return true
	})
	return out
}
