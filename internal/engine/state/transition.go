package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Transition is a change of a user task that is under way while its listeners run. The task itself stays as it was until the last has.
type Transition struct {
	Event     byte            // a bpmn.TaskListenerEvent
	Will      record.UserTask // what the task will be, with the corrections so far
	Variables []byte          // of a completion or an update
	Local     bool            // whether an update's variables stay with the task
	Listeners []TaskListener  // in their order, as they were when it began
	Done      int32           // how many have run
	Request   uint64          // who is answered at the end; 0: nobody
	Corrected bool            // a listener has sent corrections
}

// TaskListener is one listener of a transition: of the model, or a global one.
type TaskListener struct {
	Model   int32  // index+1 among the element's task listeners; 0: it is a global one
	Type    string // of a global one
	Retries int32
}

// Fields visits the fields.
func (t *Transition) Fields(c *codec.Codec) {
	c.Byte(&t.Event)
	c.Nested(t.Will.Fields)
	c.Bytes(&t.Variables)
	c.Bool(&t.Local)
	codec.Slice(c, &t.Listeners, func(c *codec.Codec, l *TaskListener) {
		c.Int32(&l.Model)
		c.String(&l.Type)
		c.Int32(&l.Retries)
	})
	c.Int32(&t.Done)
	c.Uint64(&t.Request)
	c.Bool(&t.Corrected)
}

// Transition reads what is under way for a user task, nil when nothing is.
func (tx *Tx) Transition(task int64) *Transition {
	t := new(Transition)
	if !tx.get(appendKey(tx.at(tableTransition), task), t) {
		return nil
	}
	return t
}

// PutTransition writes it.
func (tx *Tx) PutTransition(task int64, t *Transition) {
	tx.put(appendKey(tx.at(tableTransition), task), t)
}

// DeleteTransition ends it.
func (tx *Tx) DeleteTransition(task int64) { tx.delete(appendKey(tx.at(tableTransition), task)) }
