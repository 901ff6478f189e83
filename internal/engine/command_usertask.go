package engine

import (
	"cmp"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// forCommand returns a user task that a command may change, with its element instance. verb is used in rejections.
func (ut *UserTasks) forCommand(key int64, verb string) (*Node, *state.UserTask, *Rejection) {
	t := ut.tx.State.UserTask(key)
	if t == nil {
		return nil, nil, Reject(NotFound,
			"User task %d cannot be %s: no such task is open. It does not exist, or was completed or canceled.", key, verb)
	}
	if r := ut.tx.Suspensions.RejectIfSuspended(t.ProcessInstance); r != nil {
		return nil, nil, r
	}
	if t.State != taskCreated {
		return nil, nil, rejectTaskState(t, verb)
	}
	n, r := ut.tx.Instances.ForCommand(t.ElementInstance)
	if r != nil {
		return nil, nil, r
	}
	if n == nil || n.Instance.Stage == state.Terminate || ut.tx.Instances.isTerminationPending(n.Instance) {
		return nil, nil, Reject(NotFound, "User task %d cannot be %s: its element instance %d has ended.",
			key, verb, t.ElementInstance)
	}
	return n, t, nil
}

func rejectTaskState(t *state.UserTask, verb string) *Rejection {
	return Reject(InvalidState, "User task %d cannot be %s: it is in state '%s', but state '%s' was expected.",
		t.Key, verb, t.State, taskCreated)
}

// AssignTask assigns a user task. Without AllowOverride it is rejected if the task has another assignee.
type AssignTask struct {
	Key           int64
	Assignee      string
	AllowOverride bool
	Action        string
}

// RequiredPermissions returns the permissions that allow overriding an assignee. For a claim it returns nil, which
// accepts any permission of the operation.
func (c *AssignTask) RequiredPermissions() []identity.Permission {
	if c.AllowOverride {
		return []identity.Permission{"UPDATE_USER_TASK", "UPDATE"}
	}
	return nil
}

// Execute implements Command.
func (c *AssignTask) Execute(tx *Tx, call Call) (any, *Rejection) {
	n, t, r := tx.UserTasks.forCommand(c.Key, "assigned")
	if r != nil {
		return nil, r
	}
	if !c.AllowOverride && t.Assignee != "" && t.Assignee != c.Assignee {
		return nil, Reject(InvalidState,
			"User task %d cannot be assigned to '%s': it is in state '%s' and already assigned to '%s', but a task "+
				"without assignee was expected. Unassign it first, or allow the override.", c.Key, c.Assignee, t.State, t.Assignee)
	}
	tr := &state.Transition{Target: t.UserTask, Request: call.Request}
	tr.Target.Assignee, tr.Target.Action = c.Assignee, cmp.Or(c.Action, "assign")
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskAssigning, tr), nil
}

// UnassignTask removes the assignee of a user task.
type UnassignTask struct{ Key int64 }

// Execute implements Command.
func (c *UnassignTask) Execute(tx *Tx, call Call) (any, *Rejection) {
	n, t, r := tx.UserTasks.forCommand(c.Key, "unassigned")
	if r != nil {
		return nil, r
	}
	tr := &state.Transition{Target: t.UserTask, Request: call.Request}
	tr.Target.Assignee, tr.Target.Action = "", "unassign"
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskAssigning, tr), nil
}

// UpdateTask changes attributes of a user task.
type UpdateTask struct {
	Key int64
	TaskChange
	Action string
}

// Execute implements Command.
func (c *UpdateTask) Execute(tx *Tx, call Call) (any, *Rejection) {
	n, t, r := tx.UserTasks.forCommand(c.Key, "updated")
	if r != nil && r.Code != InvalidState {
		return nil, r
	}
	if c.TaskChange == (TaskChange{}) && c.Action == "" {
		return nil, Reject(InvalidArgument, "The field 'changeset' must change at least one of candidateGroups, "+
			"candidateUsers, dueDate, followUpDate and priority "+
			"of user task %d, or the request must have an action, but there is neither.", c.Key)
	}
	if r := c.validate(c.Key); r != nil {
		return nil, r
	}
	if r != nil { // reported last, because a conflict suggests that the same request can succeed later
		return nil, r
	}
	tr := &state.Transition{Target: t.UserTask, Request: call.Request}
	tx.UserTasks.applyChange(&c.TaskChange, &tr.Target)
	tr.Target.Action = cmp.Or(c.Action, "update")
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskUpdating, tr), nil
}

// CompleteTask completes a user task and passes its variables to the element.
type CompleteTask struct {
	Key       int64
	Variables []byte
	Action    string
}

// Execute implements Command.
func (c *CompleteTask) Execute(tx *Tx, call Call) (any, *Rejection) {
	n, t, r := tx.UserTasks.forCommand(c.Key, "completed")
	if r != nil {
		return nil, r
	}
	tr := &state.Transition{Target: t.UserTask, Variables: c.Variables, Request: call.Request}
	tr.Target.Action = cmp.Or(c.Action, "complete")
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskCompleting, tr), nil
}
