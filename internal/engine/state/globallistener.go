package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// GlobalListeners is the table of task listeners that belong to no model.
const GlobalListeners = Replicated(tableGlobalListener)

// GlobalListener is a task listener for the user tasks of all processes.
type GlobalListener struct {
	ID         string
	Type       string // of its jobs
	Retries    int32
	Priority   int32    // the higher first
	After      bool     // behind the listeners of the model instead of before
	Events     []string // as the API spells them; all for every one
	Configured bool     // by the configuration, not by the API
}

// Fields visits the fields.
func (l *GlobalListener) Fields(c *codec.Codec) {
	c.String(&l.ID)
	c.String(&l.Type)
	c.Int32(&l.Retries)
	c.Int32(&l.Priority)
	c.Bool(&l.After)
	c.Strings(&l.Events)
	c.Bool(&l.Configured)
}

// GlobalListenerRow is the row of one, or the end of it.
func GlobalListenerRow(l *GlobalListener, deleted bool) Row {
	if deleted {
		return Row{Table: GlobalListeners, ID: []byte(l.ID), Deleted: true}
	}
	return Row{Table: GlobalListeners, ID: []byte(l.ID), Value: codec.Encode(l)}
}

// AllGlobalListeners reads them, in the order of their ids.
func (tx *Tx) AllGlobalListeners() []*GlobalListener {
	all := []*GlobalListener{}
	tx.EachReplicated(GlobalListeners, func(_, value []byte) {
		l := new(GlobalListener)
		mustDecode(value, l)
		all = append(all, l)
	})
	return all
}
