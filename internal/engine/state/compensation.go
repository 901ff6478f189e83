package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Done is an activity that has completed and could be compensated, noted in the scope in which that would happen.
type Done struct {
	Number   int64  // in the order of completion
	Boundary int32  // index of its compensation boundary event
	Activity int32  // index of the activity in its scope: itself, or the sub-process that held it
	Locals   []byte // the variables of the sub-processes that held it, as they were; a document
}

// Fields visits the fields.
func (d *Done) Fields(c *codec.Codec) {
	c.Int64(&d.Number)
	c.Int32(&d.Boundary)
	c.Int32(&d.Activity)
	c.Bytes(&d.Locals)
}

// PutDone notes a completed activity.
func (tx *Tx) PutDone(scope int64, d *Done) {
	tx.put(appendKey(appendKey(tx.at(tableDone), scope), d.Number), d)
}

// DeleteDone forgets it.
func (tx *Tx) DeleteDone(scope, number int64) {
	tx.delete(appendKey(appendKey(tx.at(tableDone), scope), number))
}

// DoneIn lists what has completed in a scope, in the order of completion.
func (tx *Tx) DoneIn(scope int64) (out []*Done) {
	tx.scan(appendKey(tx.at(tableDone), scope), func(_, v []byte) bool {
		d := new(Done)
		mustDecode(v, d)
		out = append(out, d)
		return true
	})
	return out
}
