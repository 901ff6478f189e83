package globaltables

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Change is the kind of change that a command makes to a table entry.
type Change byte

// Kinds of changes.
const (
	Create Change = iota + 1
	Update
	Delete
)

// verb returns the prefix of the API operation id for c.
func (c Change) verb() string {
	return [...]string{Create: "create", Update: "update", Delete: "delete"}[c]
}

// Replication is the inter-partition message that applies changed rows atomically.
type Replication struct {
	Key  int64
	Rows []state.Row
}

// Kind implements engine.PartitionMessage.
func (*Replication) Kind() byte { return engine.KindReplication }

// Fields implements codec.Fields.
func (m *Replication) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	codec.Slice(c, &m.Rows, func(c *codec.Codec, r *state.Row) { r.Fields(c) })
}

// Validate returns an error if a row belongs to a table that is not replicated.
func (m *Replication) Validate(*engine.Tx) error {
	for _, r := range m.Rows {
		if r.Table != state.ClusterVariables && r.Table != state.Identity && r.Table != state.GlobalListeners {
			return fmt.Errorf("table %d is not replicated", r.Table)
		}
	}
	return nil
}

// Handle implements engine.PartitionMessage.
func (m *Replication) Handle(tx *engine.Tx, from int32) {
	m.apply(tx)
	tx.Send(from, &engine.DistributionAck{Key: m.Key})
}

func (m *Replication) apply(tx *engine.Tx) {
	for i := range m.Rows {
		tx.Globals.ApplyRow(&m.Rows[i])
	}
}

// replicate applies rows on all partitions. The caller receives value once all have applied them.
func replicate(tx *engine.Tx, call engine.Call, value any, rows ...state.Row) (any, *engine.Rejection) {
	m := &Replication{tx.NewKey(), rows}
	m.apply(tx)
	return tx.Outbox.Distribute(m.Key, m, call, value)
}
