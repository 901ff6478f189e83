package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// SignalSub is a subscription to a signal. Instance is 0 for a start event.
type SignalSub struct {
	Name       string
	Tenant     string
	Instance   int64
	Definition int64
	Element    int32
}

// Fields implements codec.Fields.
func (s *SignalSub) Fields(c *codec.Codec) {
	c.String(&s.Name)
	c.String(&s.Tenant)
	c.Int64(&s.Instance)
	c.Int64(&s.Definition)
	c.Int32(&s.Element)
}

func (ss *Subscriptions) signalKey(s *SignalSub) []byte {
	k := appendString(appendString(ss.tx.prefix(tableSignalSub), s.Tenant), s.Name)
	return appendKey(appendKey(appendKey(k, s.Instance), s.Definition), int64(s.Element))
}

func (ss *Subscriptions) signalElementKey(s *SignalSub) []byte {
	k := appendKey(appendKey(ss.tx.prefix(tableSignalSubByElement), s.Instance), s.Definition)
	return appendKey(k, int64(s.Element))
}

// PutSignal writes a signal subscription.
func (ss *Subscriptions) PutSignal(s *SignalSub) {
	ss.tx.put(ss.signalKey(s), s)
	ss.tx.put(ss.signalElementKey(s), s)
}

// DeleteSignal removes a signal subscription.
func (ss *Subscriptions) DeleteSignal(s *SignalSub) {
	ss.tx.delete(ss.signalKey(s))
	ss.tx.delete(ss.signalElementKey(s))
}

// Signals returns up to limit subscriptions to a signal that follow after: start events first, then the others by age.
func (ss *Subscriptions) Signals(tenant, name string, after SignalSub, limit int) []*SignalSub {
	prefix := append([]byte(nil), appendString(appendString(ss.tx.prefix(tableSignalSub), tenant), name)...)
	lower := prefix
	if after.Definition != 0 {
		lower = append(append([]byte(nil), ss.signalKey(&after)...), 0)
	}
	var out []*SignalSub
	ss.tx.kv.Scan(lower, successor(prefix), func(_, v []byte) bool {
		s := new(SignalSub)
		mustDecode(v, s)
		out = append(out, s)
		return len(out) < limit
	})
	return out
}

// SignalsOf returns the signal subscriptions of an element instance or, for instance 0, of a definition's start events.
func (ss *Subscriptions) SignalsOf(instance, definition int64) []*SignalSub {
	k := appendKey(ss.tx.prefix(tableSignalSubByElement), instance)
	if instance == 0 {
		k = appendKey(k, definition)
	}
	return ss.scanSignals(k)
}

func (ss *Subscriptions) scanSignals(prefix []byte) []*SignalSub {
	var out []*SignalSub
	ss.tx.scan(prefix, func(_, v []byte) bool {
		s := new(SignalSub)
		mustDecode(v, s)
		out = append(out, s)
		return true
	})
	return out
}
