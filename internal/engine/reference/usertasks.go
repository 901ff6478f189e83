package reference

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// userTask is a user task and the transition that waits for its listeners.
type userTask struct {
	Task
	modelAssignee string // assigned after the creation
	next          Task   // the attributes after the transition
	variables     Variables
	isLocal       bool // an update sets the variables locally
}

const defaultPriority = 50

func (t *userTask) isInTransition() bool { return strings.HasSuffix(t.State, "ING") }

func (w *world) createTask(i *instance) {
	// Tutti: a null assignee means unassigned.
	assignee, _ := evaluate(i.el.UserTask.Assignee, i)
	i.task.modelAssignee, _ = assignee.AsString()
	w.beginTransition(i, bpmn.TaskCreating, Task{Priority: defaultPriority}, nil)
}

func (w *world) beginTransition(i *instance, event bpmn.TaskListenerEvent, next Task, variables Variables) {
	i.task.State, i.task.next, i.task.variables = strings.ToUpper(event.String()), next, variables
	i.listeners = nil
	for _, l := range i.el.TaskListeners {
		if l.Event == event {
			i.listeners = append(i.listeners, l.Type.Source)
		}
	}
	w.runListeners(i)
}

func (w *world) commitTransition(i *instance) {
	t := &i.task
	transition := t.State
	t.Task = Task{"CREATED", t.next.Assignee, t.next.Priority}
	switch transition {
	case "CREATING":
		if t.modelAssignee != "" {
			w.beginTransition(i, bpmn.TaskAssigning, Task{Assignee: t.modelAssignee, Priority: t.Priority}, nil)
		}
	case "UPDATING":
		w.setVariables(i, t.variables, t.isLocal)
	case "COMPLETING":
		t.State, i.result = "COMPLETED", t.variables
		w.finish(i)
	case "CANCELING":
		t.State = "CANCELED"
		w.end(i, terminated)
	}
}

// completeTaskListener applies the denial or the corrections of a listener, and reports whether they are valid.
func (w *world) completeTaskListener(i *instance, c Command) bool {
	t := &i.task
	if len(c.Variables) > 0 || c.Deny && (t.State == "CREATING" || t.State == "CANCELING") ||
		c.Assignee != "" && t.State == "CREATING" && t.modelAssignee != "" {
		return false
	}
	i.job = Job{}
	if c.Deny {
		t.State, i.listeners = "CREATED", nil
		return true
	}
	t.next, i.listeners = c.change(t.next), i.listeners[1:]
	w.runListeners(i)
	return true
}

// change returns the task with the attributes that the command gives.
func (c Command) change(t Task) Task {
	if c.Assignee != "" {
		t.Assignee = c.Assignee
	}
	if c.Priority != 0 {
		t.Priority = c.Priority
	}
	return t
}

func (w *world) changeTask(i *instance, c Command) bool {
	t := i.task.Task
	if t.State != "CREATED" || c.NoOverride && t.Assignee != "" && t.Assignee != c.Assignee {
		return false
	}
	switch c.Name {
	case "assign", "unassign":
		t.Assignee = c.Assignee
		w.beginTransition(i, bpmn.TaskAssigning, t, nil)
	case "update-task", "set":
		i.task.isLocal = c.Local
		w.beginTransition(i, bpmn.TaskUpdating, c.change(t), c.Variables)
	case "complete-task":
		w.beginTransition(i, bpmn.TaskCompleting, t, c.Variables)
	}
	return true
}
