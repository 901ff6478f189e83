package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// init registers the behavior of user tasks.
func init() {
	register(bpmn.UserTaskType, elementKind{behavior: userTask{}})
}

// User task states as the API names them.
const (
	taskCreated    = "CREATED"
	taskCompleted  = "COMPLETED"
	taskCanceled   = "CANCELED"
	taskCompleting = "COMPLETING"
)

const defaultPriority = 50

// userTask is the behavior of user tasks. Without zeebe:userTask in the model, the task is a job.
type userTask struct{ passThrough }

func (t userTask) begin(tx *Tx, n *Node) (bool, *Failure) {
	task, f := tx.UserTasks.Prepare(n)
	if f != nil {
		return false, f
	}
	if !n.Element.UserTask.Native {
		return true, tx.UserTasks.createAsJob(n, task)
	}
	task.Key = tx.NewKey()
	n.Instance.UserTask = task.Key
	tx.Instances.MarkDirty(n.Instance)
	tx.UserTasks.beginTransition(n, task, bpmn.TaskCreating, &state.Transition{Target: task.UserTask})
	return true, nil
}

// createAsJob creates the job of a job-based user task, with the task's attributes as headers.
func (ut *UserTasks) createAsJob(n *Node, t *state.UserTask) *Failure {
	j, f := ut.tx.Jobs.prepare(n, n.Element.Job)
	if f != nil {
		return f
	}
	j.Headers = append(j.Headers, taskHeaders(&t.UserTask)...)
	if t.ExternalForm != "" {
		j.Headers = append(j.Headers, record.Header{Name: TaskHeaderPrefix + "formKey", Value: t.ExternalForm})
	}
	ut.tx.Jobs.create(n, j)
	return nil
}

// terminate cancels the task. The element instance remains until the canceling listeners have run.
func (userTask) terminate(tx *Tx, n *Node) bool {
	t := tx.State.UserTask(n.Instance.UserTask)
	if n.Instance.UserTask == 0 || t == nil {
		return true
	}
	tx.UserTasks.abortTransition(t)
	if n.Instance.Forced {
		tx.UserTasks.finish(n, t, taskCanceled)
		return true
	}
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskCanceling, &state.Transition{Target: t.UserTask}) == nil
}

// Prepare evaluates the attributes of a user task and returns a task that is not stored yet.
func (ut *UserTasks) Prepare(n *Node) (*state.UserTask, *Failure) {
	def, vars := n.Element.UserTask, ut.tx.Variables.InScope(n.Instance.Key)
	p := ut.tx.Instances.Process(n.Instance.Process)
	t := &state.UserTask{UserTask: record.UserTask{
		Name:              n.Element.Name,
		State:             taskCreated,
		CreatedAt:         ut.tx.now,
		DefinitionKey:     n.Model.Definition.Key,
		DefinitionID:      n.Model.Definition.ID,
		DefinitionVersion: n.Model.Definition.Version,
		ProcessName:       n.Model.Definition.Name,
		ProcessInstance:   n.Instance.Process,
		RootInstance:      n.Instance.Root,
		ElementInstance:   n.Instance.Key,
		ElementID:         n.Element.ID,
		TenantID:          p.Tenant,
		Tags:              p.Tags,
		BusinessID:        p.BusinessID,
	}}
	if t.Name == "" {
		t.Name = n.Element.ID
	}
	for _, h := range def.Headers {
		t.Headers = append(t.Headers, record.Header{Name: h.Key, Value: h.Value})
	}
	var f *Failure
	if t.Assignee, f = ut.tx.Expressions.evaluateOptionalString(def.Assignee, vars); f != nil {
		return nil, f
	}
	if t.CandidateGroups, f = ut.tx.Expressions.evaluateStrings(def.CandidateGroups, vars); f != nil {
		return nil, f
	}
	t.CandidateGroups = ut.tx.Globals.Directory().ResolveGroups(t.CandidateGroups)
	if t.CandidateUsers, f = ut.tx.Expressions.evaluateStrings(def.CandidateUsers, vars); f != nil {
		return nil, f
	}
	if t.DueDate, f = ut.tx.Expressions.evaluateDate(def.DueDate, vars); f != nil {
		return nil, f
	}
	if t.FollowUpDate, f = ut.tx.Expressions.evaluateDate(def.FollowUpDate, vars); f != nil {
		return nil, f
	}
	priority, f := ut.tx.Expressions.evaluateInt(def.Priority, vars, defaultPriority)
	if f != nil {
		return nil, f
	}
	if priority < 0 || priority > 100 {
		return nil, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The priority of user task '%s' must be from 0 to 100, but '%s' returned %d.",
			n.Element.ID, def.Priority.Source, priority)}
	}
	t.Priority = int32(priority)
	return t, ut.resolveForm(n, t, vars)
}

// resolveForm sets the form key or the external form reference of t.
func (ut *UserTasks) resolveForm(n *Node, t *state.UserTask, vars ScopeVariables) *Failure {
	form := n.Element.UserTask.Form
	if form == nil {
		return nil
	}
	if !form.ExternalReference.IsZero() {
		ref, f := ut.tx.Expressions.evaluateString(form.ExternalReference, vars)
		t.ExternalForm = ref
		return f
	}
	if form.ID.IsZero() {
		t.ExternalForm = form.Key
		return nil
	}
	id, f := ut.tx.Expressions.evaluateString(form.ID, vars)
	if f != nil {
		return f
	}
	r := ut.tx.Definitions.boundResource(n.Model, record.ResourceForm, id, form.Binding, form.VersionTag)
	if r == nil {
		return &Failure{Type: "FORM_NOT_FOUND", Message: fmt.Sprintf(
			"User task '%s' uses form '%s'%s, but no such form is deployed. Deploy it and resolve the incident.",
			n.Element.ID, id, describeBinding(form.Binding, form.VersionTag))}
	}
	t.FormKey = r.Key
	return nil
}
