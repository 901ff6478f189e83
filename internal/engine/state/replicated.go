package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Replicated names a table that all partitions hold alike: the first partition decides, the others copy.
type Replicated table

// The replicated tables.
const (
	ClusterVariables = Replicated(tableClusterVariable)
	Identity         = Replicated(tableIdentity) // the rows of internal/auth/identity
)

// Row is a row of a replicated table as it will be.
type Row struct {
	Table   Replicated
	ID      []byte // its key within the table
	Value   []byte // as internal/storage/codec writes the row's type
	Deleted bool
}

// Fields visits the fields.
func (r *Row) Fields(c *codec.Codec) {
	c.Byte((*byte)(&r.Table))
	c.Bytes(&r.ID)
	c.Bytes(&r.Value)
	c.Bool(&r.Deleted)
}

// Replicate writes or removes a row of a replicated table.
func (tx *Tx) Replicate(r *Row) {
	key := append(tx.at(table(r.Table)), r.ID...)
	if r.Deleted {
		tx.delete(key)
		return
	}
	tx.writes++
	tx.key = key[:0]
	tx.kv.Set(key, r.Value)
}

// EachReplicated visits the rows of a replicated table, in the order of their ids, which are valid only during the call, as values are.
func (tx *Tx) EachReplicated(t Replicated, visit func(id, value []byte)) {
	tx.scan(tx.at(table(t)), func(k, value []byte) bool {
		visit(k[3:], value)
		return true
	})
}
