package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Replicated tables are the same on every partition. The first partition decides on a change, as its commands go there, and gives the
// rows that follow from it to the others; the caller is answered when all have them. So whatever a partition is asked next is decided
// with what was acknowledged, and a new table needs no protocol of its own.

// Change is what is done to an entry of such a table.
type Change byte

// What can be done.
const (
	Create Change = iota + 1
	Update
	Delete
)

func (c Change) verb() string {
	return [...]string{Create: "create", Update: "update", Delete: "delete"}[c]
}

// about is the subject of a change to an entry: one that is to be created has no id yet that could be allowed.
func (c Change) about(id string) []identity.Subject {
	if c == Create {
		return anything
	}
	return about(id)
}

// replica brings changed rows to a partition, all at once.
type replica struct {
	Key  int64
	Rows []state.Row
}

func (*replica) kind() byte { return kindReplica }

// Fields visits the fields.
func (m *replica) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	codec.Slice(c, &m.Rows, func(c *codec.Codec, r *state.Row) { r.Fields(c) })
}

// check refuses rows of tables that this version does not have.
func (m *replica) check(*Batch) error {
	for _, r := range m.Rows {
		if r.Table != state.ClusterVariables && r.Table != state.Identity && r.Table != state.GlobalListeners {
			return fmt.Errorf("table %d is not replicated", r.Table)
		}
	}
	return nil
}

func (m *replica) handle(b *Batch, from int32) {
	m.apply(b)
	b.send(from, &done{m.Key})
}

func (m *replica) apply(b *Batch) {
	for i := range m.Rows {
		b.tx.Replicate(&m.Rows[i])
		switch m.Rows[i].Table {
		case state.ClusterVariables:
			clear(b.e.shared)
		case state.Identity:
			b.e.directory = nil
		case state.GlobalListeners:
			b.e.listeners = nil
		}
	}
}

// replicate changes rows on all partitions. The caller gets value when all have them.
func (b *Batch) replicate(call Call, value any, rows ...state.Row) (any, *Rejection) {
	m := &replica{b.newKey(), rows}
	m.apply(b)
	return b.distribute(m.Key, m, call, value)
}
