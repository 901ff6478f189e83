package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Transition is a change of a user task that waits for task listeners. It is applied after the last listener.
type Transition struct {
	Event     byte            // a bpmn.TaskListenerEvent
	Target    record.UserTask // the task after the change, including corrections so far
	Variables []byte          // variables of a completion or update
	Local     bool            // the variables of an update are local to the task
	Listeners []TaskListener  // in execution order, fixed at the start
	Finished  int32           // number of completed listeners
	Request   uint64          // request to respond to at the end; 0 if none
	Corrected bool            // a listener has sent corrections
	Audit     record.Audit    // entry of the command, without its outcome; zero if the command is not audited
	// MigratedListeners holds the job types of the listeners that had started before a migration. Listeners omits them,
	// and Finished is -1 while the last of them runs.
	MigratedListeners []string
}

// TaskListener refers to a listener of the model or describes a global listener.
type TaskListener struct {
	Model   int32  // index+1 among the element's task listeners; 0 for a global listener
	Type    string // job type of a global listener
	Retries int32
}

// Fields implements codec.Fields.
func (t *Transition) Fields(c *codec.Codec) {
	c.Byte(&t.Event)
	c.Nested(t.Target.Fields)
	c.Bytes(&t.Variables)
	c.Bool(&t.Local)
	codec.Slice(c, &t.Listeners, func(c *codec.Codec, l *TaskListener) {
		c.Int32(&l.Model)
		c.String(&l.Type)
		c.Int32(&l.Retries)
	})
	c.Int32(&t.Finished)
	c.Uint64(&t.Request)
	c.Bool(&t.Corrected)
	c.Nested(t.Audit.Fields)
	c.Strings(&t.MigratedListeners)
}

// Transition returns the transition in progress for a user task, or nil.
func (tx *Tx) Transition(task int64) *Transition {
	t := new(Transition)
	if !tx.get(appendKey(tx.prefix(tableTransition), task), t) {
		return nil
	}
	return t
}

// PutTransition writes the transition of a user task.
func (tx *Tx) PutTransition(task int64, t *Transition) {
	tx.put(appendKey(tx.prefix(tableTransition), task), t)
}

// DeleteTransition removes the transition of a user task.
func (tx *Tx) DeleteTransition(task int64) { tx.delete(appendKey(tx.prefix(tableTransition), task)) }
