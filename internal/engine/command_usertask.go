package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// openTask finds a user task that a command may change.
func (b *Batch) openTask(key int64, doing string) (*node, *state.UserTask, *Rejection) {
	t := b.tx.UserTask(key)
	if t == nil {
		return nil, nil, reject(NotFound, "User task %d cannot be %s: no such task is open. It does not exist, or was completed or cancelled.", key, doing)
	}
	if t.State != taskCreated {
		return nil, nil, taskState(t, doing)
	}
	n, r := b.open(t.ElementInstance)
	if r != nil {
		return nil, nil, r
	}
	if n == nil || n.inst.Stage == state.Terminate || b.ending(n.inst) {
		return nil, nil, reject(NotFound, "User task %d cannot be %s: its element instance %d has ended.", key, doing, t.ElementInstance)
	}
	return n, t, nil
}

func taskState(t *state.UserTask, doing string) *Rejection {
	return reject(InvalidState, "User task %d cannot be %s: it is in state '%s', but state '%s' was expected.", t.Key, doing, t.State, taskCreated)
}

// AssignTask gives a user task to a person. Without AllowOverride only a task that has no assignee is given.
type AssignTask struct {
	Key           int64
	Assignee      string
	AllowOverride bool
	Action        string
}

// needs tells which permissions count: claiming, which takes a task from nobody, is allowed to more people.
func (c *AssignTask) needs() []identity.Permission {
	if c.AllowOverride {
		return []identity.Permission{"UPDATE_USER_TASK", "UPDATE"}
	}
	return nil
}

func (c *AssignTask) execute(b *Batch, call Call) (any, *Rejection) {
	n, t, r := b.openTask(c.Key, "assigned")
	if r != nil {
		return nil, r
	}
	if !c.AllowOverride && t.Assignee != "" && t.Assignee != c.Assignee {
		return nil, reject(InvalidState, "User task %d cannot be assigned to '%s': it is in state '%s' and assigned to '%s' already, but a task "+
			"without assignee was expected. Unassign it first, or allow the override.", c.Key, c.Assignee, t.State, t.Assignee)
	}
	tr := &state.Transition{Will: t.UserTask, Request: call.Request}
	tr.Will.Assignee, tr.Will.Action = c.Assignee, orElse(c.Action, "assign")
	return b.change(n, t, bpmn.TaskAssigning, tr), nil
}

// UnassignTask takes a user task away from its assignee.
type UnassignTask struct{ Key int64 }

func (c *UnassignTask) execute(b *Batch, call Call) (any, *Rejection) {
	n, t, r := b.openTask(c.Key, "unassigned")
	if r != nil {
		return nil, r
	}
	tr := &state.Transition{Will: t.UserTask, Request: call.Request}
	tr.Will.Assignee, tr.Will.Action = "", "unassign"
	return b.change(n, t, bpmn.TaskAssigning, tr), nil
}

// UpdateTask changes attributes of a user task.
type UpdateTask struct {
	Key int64
	TaskChange
	Action string
}

func (c *UpdateTask) execute(b *Batch, call Call) (any, *Rejection) {
	n, t, r := b.openTask(c.Key, "updated")
	if r != nil {
		return nil, r
	}
	if c.TaskChange == (TaskChange{}) && c.Action == "" {
		return nil, reject(InvalidArgument, "The field 'changeset' must change at least one of candidateGroups, candidateUsers, dueDate, followUpDate and priority "+
			"of user task %d, or the request must have an action, but there is neither.", c.Key)
	}
	if r := c.check(c.Key); r != nil {
		return nil, r
	}
	tr := &state.Transition{Will: t.UserTask, Request: call.Request}
	b.applyTaskChange(&c.TaskChange, &tr.Will)
	tr.Will.Action = orElse(c.Action, "update")
	return b.change(n, t, bpmn.TaskUpdating, tr), nil
}

// CompleteTask ends a user task well: its element completes with the variables.
type CompleteTask struct {
	Key       int64
	Variables []byte
	Action    string
}

func (c *CompleteTask) execute(b *Batch, call Call) (any, *Rejection) {
	n, t, r := b.openTask(c.Key, "completed")
	if r != nil {
		return nil, r
	}
	tr := &state.Transition{Will: t.UserTask, Variables: c.Variables, Request: call.Request}
	tr.Will.Action = orElse(c.Action, "complete")
	return b.change(n, t, bpmn.TaskCompleting, tr), nil
}
