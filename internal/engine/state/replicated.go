package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// ReplicatedTable identifies a table that partition 1 changes and all other partitions copy.
type ReplicatedTable table

// The replicated tables.
const (
	ClusterVariables = ReplicatedTable(tableClusterVariable)
	Identity         = ReplicatedTable(tableIdentity) // the rows of internal/auth/identity
)

// Row is a write to, or a deletion from, a replicated table.
type Row struct {
	Table   ReplicatedTable
	ID      []byte // its key within the table
	Value   []byte // encoded by package codec
	Deleted bool
}

// Fields implements codec.Fields.
func (r *Row) Fields(c *codec.Codec) {
	c.Byte((*byte)(&r.Table))
	c.Bytes(&r.ID)
	c.Bytes(&r.Value)
	c.Bool(&r.Deleted)
}

// ApplyRow writes or removes a row of a replicated table.
func (tx *Tx) ApplyRow(r *Row) {
	key := append(tx.prefix(table(r.Table)), r.ID...)
	if r.Deleted {
		tx.delete(key)
		return
	}
	tx.writes++
	tx.key = key[:0]
	tx.kv.Set(key, r.Value)
}

// EachReplicated visits the rows of a replicated table in id order. id and value are valid only during the call.
func (tx *Tx) EachReplicated(t ReplicatedTable, visit func(id, value []byte)) {
	tx.scan(tx.prefix(table(t)), func(k, value []byte) bool {
		visit(k[3:], value)
		return true
	})
}

// KeyPrefix returns the bytes with which the table's keys start in a partition.
func (t ReplicatedTable) KeyPrefix(partition int32) []byte {
	return NewTx(nil, partition).prefix(table(t))
}
