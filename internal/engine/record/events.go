package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Action names a lifecycle transition. The values are stored and are part of the public event types.
type Action string

// The actions. A user task that starts to run listeners has the listeners' event as its action, such as "assigning".
const (
	Created    Action = "created"
	Updated    Action = "updated"
	Migrated   Action = "migrated"
	Suspended  Action = "suspended"
	Resumed    Action = "resumed"
	Assigned   Action = "assigned"
	Unassigned Action = "unassigned"
	Denied     Action = "denied"
	Completed  Action = "completed"
	Terminated Action = "terminated"
	Canceled   Action = "canceled"
	Resolved   Action = "resolved"
)

// KindSet is a set of record kinds below 64.
type KindSet uint64

// With returns the set with k added.
func (s KindSet) With(k Kind) KindSet { return s | 1<<k }

// Has reports whether k is in the set.
func (s KindSet) Has(k Kind) bool { return s&(1<<k) != 0 }

// Event is a lifecycle transition with the value that the entity had right after it.
type Event struct {
	Action Action
	Entity Record
}

// Events lists the lifecycle transitions of a batch in execution order, including those that the other records omit
// because they keep only last values. While exporters are configured, it ends every batch that has records.
type Events struct{ List []Event }

// Kind implements Record.
func (*Events) Kind() Kind { return KindEvents }

// RecordKey implements Record.
func (*Events) RecordKey() int64 { return 0 }

// Fields implements codec.Fields.
func (r *Events) Fields(c *codec.Codec) {
	codec.Slice(c, &r.List, func(c *codec.Codec, e *Event) {
		var kind Kind
		if e.Entity != nil {
			kind = e.Entity.Kind()
		}
		c.String((*string)(&e.Action))
		c.Byte((*byte)(&kind))
		if c.Reading() && kind != 0 {
			if e.Entity = New(kind); e.Entity == nil || kind == KindEvents {
				c.Fail("an event has an entity of an unknown kind")
				return
			}
		}
		if e.Entity != nil {
			c.Nested(e.Entity.Fields)
		}
	})
}

// SplitEvents separates a batch into the records for the read model and its Events record, which may be nil.
func SplitEvents(batch []Record) ([]Record, *Events) {
	if last := len(batch) - 1; last >= 0 {
		if events, ok := batch[last].(*Events); ok {
			return batch[:last], events
		}
	}
	return batch, nil
}
