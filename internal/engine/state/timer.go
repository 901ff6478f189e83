package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Timer is a scheduled timer event.
type Timer struct {
	Key        int64
	DueAt      int64
	Instance   int64 // element instance that waits; 0 for a start event
	Element    int32 // index of the timer event
	Process    int64
	Definition int64
	Repeats    int32  // remaining firings; -1 for unlimited
	Cycle      string // cycle expression; empty if the timer fires once
}

// Fields implements codec.Fields.
func (t *Timer) Fields(c *codec.Codec) {
	c.Int64(&t.Key)
	c.Int64(&t.DueAt)
	c.Int64(&t.Instance)
	c.Int32(&t.Element)
	c.Int64(&t.Process)
	c.Int64(&t.Definition)
	c.Int32(&t.Repeats)
	c.String(&t.Cycle)
}

// owner returns the key that indexes t: its element instance, or the definition of a start event.
func (t *Timer) owner() int64 {
	if t.Instance != 0 {
		return t.Instance
	}
	return t.Definition
}

// Timer returns a timer, or nil.
func (tx *Tx) Timer(key int64) *Timer {
	t := new(Timer)
	if !tx.get(appendKey(tx.prefix(tableTimer), key), t) {
		return nil
	}
	return t
}

// PutTimer writes a timer and its index entries.
func (tx *Tx) PutTimer(t *Timer) {
	tx.put(appendKey(tx.prefix(tableTimer), t.Key), t)
	tx.putIndex(appendKey(appendKey(tx.prefix(tableTimerByElement), t.owner()), t.Key))
	tx.AddDue(Due{t.DueAt, DueTimer, t.Key})
}

// DeleteTimer removes a timer and its index entries.
func (tx *Tx) DeleteTimer(t *Timer) {
	tx.delete(appendKey(tx.prefix(tableTimer), t.Key))
	tx.delete(appendKey(appendKey(tx.prefix(tableTimerByElement), t.owner()), t.Key))
	tx.RemoveDue(Due{t.DueAt, DueTimer, t.Key})
}

// TimersOf lists the timers of an element instance, or of a definition's start events.
func (tx *Tx) TimersOf(owner int64) []*Timer {
	var out []*Timer
	tx.scan(appendKey(tx.prefix(tableTimerByElement), owner), func(k, _ []byte) bool {
		if t := tx.Timer(lastKey(k)); t != nil {
			out = append(out, t)
		}
		return true
	})
	return out
}
