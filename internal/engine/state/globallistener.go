package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// GlobalListeners is the replicated table of global task listeners.
const GlobalListeners = ReplicatedTable(tableGlobalListener)

// GlobalListener is a task listener for the user tasks of all processes.
type GlobalListener struct {
	ID         string
	Type       string // job type
	Retries    int32
	Priority   int32    // higher priorities run first
	After      bool     // run after the model's listeners instead of before them
	Events     []string // event types as the API names them, or "all"
	Configured bool     // defined in the server configuration, not through the API
}

// Fields implements codec.Fields.
func (l *GlobalListener) Fields(c *codec.Codec) {
	c.String(&l.ID)
	c.String(&l.Type)
	c.Int32(&l.Retries)
	c.Int32(&l.Priority)
	c.Bool(&l.After)
	c.Strings(&l.Events)
	c.Bool(&l.Configured)
}

// GlobalListenerRow returns the row that stores or deletes l.
func GlobalListenerRow(l *GlobalListener, deleted bool) Row {
	if deleted {
		return Row{Table: GlobalListeners, ID: []byte(l.ID), Deleted: true}
	}
	return Row{Table: GlobalListeners, ID: []byte(l.ID), Value: codec.Encode(l)}
}

// AllGlobalListeners returns all global task listeners, ordered by id. The result is never nil.
func (tx *Tx) AllGlobalListeners() []*GlobalListener {
	all := []*GlobalListener{}
	tx.EachReplicated(GlobalListeners, func(_, value []byte) {
		l := new(GlobalListener)
		mustDecode(value, l)
		all = append(all, l)
	})
	return all
}
