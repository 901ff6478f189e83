package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Compensable records a completed activity that has a compensation handler.
type Compensable struct {
	Number   int64  // increases in order of completion
	Boundary int32  // index of its compensation boundary event
	Activity int32  // index of the scope's direct child that is or contains the activity
	Locals   []byte // JSON snapshot of the local variables of the enclosing sub-processes
}

// Fields implements codec.Fields.
func (d *Compensable) Fields(c *codec.Codec) {
	c.Int64(&d.Number)
	c.Int32(&d.Boundary)
	c.Int32(&d.Activity)
	c.Bytes(&d.Locals)
}

// PutCompensable writes a compensation record of a scope.
func (tx *Tx) PutCompensable(scope int64, d *Compensable) {
	tx.put(appendKey(appendKey(tx.prefix(tableCompensable), scope), d.Number), d)
}

// DeleteCompensable removes a compensation record of a scope.
func (tx *Tx) DeleteCompensable(scope, number int64) {
	tx.delete(appendKey(appendKey(tx.prefix(tableCompensable), scope), number))
}

// Compensables returns the compensation records of a scope in order of completion.
func (tx *Tx) Compensables(scope int64) (out []*Compensable) {
	tx.scan(appendKey(tx.prefix(tableCompensable), scope), func(_, v []byte) bool {
		d := new(Compensable)
		mustDecode(v, d)
		out = append(out, d)
		return true
	})
	return out
}
