package engine

import (
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// UserTasks manages the lifecycle of user tasks. Every change is a transition: task listeners run sequentially and may
// correct or deny it. Until the last has finished, the task keeps its attributes and rejects other commands.
type UserTasks struct{ tx *Tx }

// transitionStates maps a listener event to the state of the user task while those listeners run.
var transitionStates = [...]string{
	bpmn.TaskCreating:   "CREATING",
	bpmn.TaskAssigning:  "ASSIGNING",
	bpmn.TaskUpdating:   "UPDATING",
	bpmn.TaskCompleting: taskCompleting,
	bpmn.TaskCanceling:  "CANCELING",
}

// deniableTransitions maps the events that a listener may deny to their names in rejections.
var deniableTransitions = map[bpmn.TaskListenerEvent]string{
	bpmn.TaskAssigning:  "assignment",
	bpmn.TaskUpdating:   "update",
	bpmn.TaskCompleting: "completion",
}

// beginTransition starts a change of t. It returns a DeferredReply if listeners must run first, and otherwise nil.
func (ut *UserTasks) beginTransition(
	n *Node, t *state.UserTask, event bpmn.TaskListenerEvent, tr *state.Transition,
) any {
	tr.Event, tr.Listeners = byte(event), ut.Listeners(n.Element, event)
	if len(tr.Listeners) == 0 {
		tr.Request = 0 // the command responds directly
		ut.commitTransition(n, t, tr)
		return nil
	}
	t.State = transitionStates[event]
	ut.tx.State.PutUserTask(t)
	ut.Emit(t)
	ut.tx.Records.AddEvent(record.Action(event.String()))
	ut.tx.State.PutTransition(t.Key, tr)
	ut.continueTransition(n)
	return DeferredReply{AuditsLater: true, UserTask: t.Key}
}

// respond responds to the command that began tr and audits its outcome. lastKey is the last key that was generated
// before the transition wrote its variables.
func (ut *UserTasks) respond(tr *state.Transition, lastKey int64, rejection *Rejection) {
	ut.tx.Reply(tr.Request, nil, rejection)
	if tr.Audit.Operation != "" {
		ut.tx.engine.extensions.AuditTransition(ut.tx, tr, lastKey, rejection)
	}
}

// continueTransition creates the job of the next task listener, or commits the transition after the last one.
func (ut *UserTasks) continueTransition(n *Node) {
	t := ut.tx.State.UserTask(n.Instance.UserTask)
	if t == nil || n.Instance.Job != 0 {
		return
	}
	tr := ut.tx.State.Transition(t.Key)
	if tr == nil {
		return
	}
	if int(tr.Finished) == len(tr.Listeners) {
		ut.tx.State.DeleteTransition(t.Key)
		ut.commitTransition(n, t, tr)
		return
	}
	j, f := ut.tx.Jobs.prepare(n, listenerJob(n.Element, &tr.Listeners[tr.Finished]))
	if f != nil {
		tr.Finished = 0 // resolving the incident runs all listeners again
		ut.tx.State.PutTransition(t.Key, tr)
		ut.tx.Incidents.Raise(n, f)
		return
	}
	j.JobKind, j.ListenerEvent, j.UserTaskKey = kindTaskJob, strings.ToUpper(bpmn.TaskListenerEvent(tr.Event).String()),
		t.Key
	j.ListenerIndex = tr.Finished + int32(len(tr.MigratedListeners))
	j.Headers = append(mergeHeaders(elementHeaders(n.Element), j.Headers), listenerHeaders(t, tr)...)
	ut.tx.Jobs.create(n, j)
}

func listenerJob(el *bpmn.Element, l *state.TaskListener) *bpmn.Job {
	if l.Model == 0 {
		return &bpmn.Job{
			Type:    bpmn.Expression{Source: l.Type, Static: true},
			Retries: bpmn.Expression{Source: strconv.Itoa(int(l.Retries)), Static: true},
		}
	}
	own := &el.TaskListeners[l.Model-1]
	return &bpmn.Job{Type: own.Type, Retries: own.Retries, Headers: own.Headers}
}

// commitTransition applies a transition to t and responds to its request.
func (ut *UserTasks) commitTransition(n *Node, t *state.UserTask, tr *state.Transition) {
	event := bpmn.TaskListenerEvent(tr.Event)
	initialAssignee := ""
	if event == bpmn.TaskCreating && len(ut.Listeners(n.Element, bpmn.TaskAssigning)) > 0 {
		if initialAssignee = t.Assignee; initialAssignee != "" {
			tr.Target.Assignee = "" // assigned in a second transition, so that the assigning listeners run
		}
	}
	if assignee := tr.Target.Assignee; assignee != "" &&
		(assignee != t.Assignee || event == bpmn.TaskCreating || event == bpmn.TaskAssigning) {
		ut.tx.metrics.countAssignee(t.TenantID, assignee)
	}
	oldAssignee, lastKey := t.Assignee, ut.tx.LastKey()
	t.UserTask = tr.Target
	t.Action = "" // it belongs to the transition
	if t.Assignee == "" {
		t.AssignedAt = 0
	} else if oldAssignee == "" || event == bpmn.TaskCreating {
		t.AssignedAt = ut.tx.now
	}
	switch event {
	case bpmn.TaskCompleting:
		ut.finish(n, t, taskCompleted)
		n.Instance.Payload = tr.Variables
		ut.tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	case bpmn.TaskCanceling:
		ut.finish(n, t, taskCanceled)
		if len(tr.Listeners) > 0 && n.Instance.Tokens == 0 { // the element's termination waited for the listeners
			ut.tx.Lifecycle.finishTermination(n)
		}
	default:
		t.State = taskCreated
		ut.tx.State.PutUserTask(t)
		ut.Emit(t)
		ut.tx.Records.addTaskEvents(event, oldAssignee, t.Assignee)
		if len(tr.Variables) > 0 {
			ut.tx.Variables.set(n, tr.Variables, tr.Local)
		}
	}
	ut.respond(tr, lastKey, nil)
	if initialAssignee != "" {
		tr := &state.Transition{Target: t.UserTask}
		tr.Target.Assignee = initialAssignee
		ut.beginTransition(n, t, bpmn.TaskAssigning, tr)
	}
}

// TaskResult is the result of a task listener job.
type TaskResult struct {
	Denied      bool
	Reason      string
	Corrections *TaskChange // optional
}

// TaskChange lists changes to a user task. A nil field keeps the attribute and an empty value clears it.
type TaskChange struct {
	Assignee        *string
	CandidateGroups *[]string
	CandidateUsers  *[]string
	DueDate         *string
	FollowUpDate    *string
	Priority        *int32
}

func (ut *UserTasks) applyChange(c *TaskChange, t *record.UserTask) {
	setIfPresent(&t.Assignee, c.Assignee)
	if c.CandidateGroups != nil {
		t.CandidateGroups = ut.tx.Globals.Directory().ResolveGroups(*c.CandidateGroups)
	}
	setIfPresent(&t.CandidateUsers, c.CandidateUsers)
	setIfPresent(&t.DueDate, c.DueDate)
	setIfPresent(&t.FollowUpDate, c.FollowUpDate)
	setIfPresent(&t.Priority, c.Priority)
}

// checkResult rejects a result that is not allowed for a task listener job.
func (c *CompleteJob) checkResult(j *record.Job, t *state.UserTask, tr *state.Transition) *Rejection {
	hasVariables := false
	EachField(c.Variables, func(string, []byte) { hasVariables = true })
	r := c.Task
	switch {
	case hasVariables:
		return Reject(InvalidArgument, "Job %d of a task listener cannot be completed with variables. "+
			"Remove them, or use corrections to change the user task.", j.Key)
	case r == nil:
		return nil
	case r.Denied && deniableTransitions[bpmn.TaskListenerEvent(tr.Event)] == "":
		return Reject(InvalidArgument,
			"Job %d cannot deny: it listens to '%s', and only assigning, updating and completing a user task can be denied.",
			j.Key, j.ListenerEvent)
	case r.Denied && r.Corrections != nil:
		return Reject(InvalidArgument, "Job %d cannot both deny and correct a change. Remove one of the two.", j.Key)
	case r.Corrections != nil && r.Corrections.Assignee != nil && t.Assignee != "" &&
		bpmn.TaskListenerEvent(tr.Event) == bpmn.TaskCreating:
		return Reject(InvalidArgument, "Job %d cannot correct the assignee: the model assigns user task %d to '%s' once "+
			"it is created. Leave the assignee out, "+
			"or correct it when listening to 'assigning'.", j.Key, t.Key, t.Assignee)
	case r.Corrections != nil:
		return r.Corrections.validate(j.UserTaskKey)
	}
	return nil
}

// completeTaskListener completes a task listener job and continues the transition.
func (c *CompleteJob) completeTaskListener(tx *Tx, n *Node, j *record.Job) *Rejection {
	t := tx.State.UserTask(j.UserTaskKey)
	tr := tx.State.Transition(j.UserTaskKey)
	if r := c.checkResult(j, t, tr); r != nil {
		return r
	}
	if c.Task != nil && c.Task.Denied {
		j.Denied, j.DeniedReason = true, c.Task.Reason
	}
	c.finishJob(tx, n, j)
	tx.UserTasks.applyListenerResult(n, t, tr, c.Task)
	return nil
}

// applyListenerResult aborts a denied transition, or applies the corrections and schedules the next listener.
func (ut *UserTasks) applyListenerResult(n *Node, t *state.UserTask, tr *state.Transition, r *TaskResult) {
	switch {
	case r != nil && r.Denied:
		ut.tx.State.DeleteTransition(t.Key)
		t.State = taskCreated
		ut.tx.State.PutUserTask(t)
		ut.Emit(t)
		ut.tx.Records.AddEvent(record.Denied)
		ut.respond(tr, 0,
			Reject(InvalidState, "The %s of user task %d was denied by a task listener. Reason: '%s'.",
				deniableTransitions[bpmn.TaskListenerEvent(tr.Event)], t.Key, r.Reason))
		return
	case r != nil && r.Corrections != nil:
		ut.applyChange(r.Corrections, &tr.Target)
		tr.Corrected = tr.Corrected || *r.Corrections != TaskChange{}
	}
	tr.Finished++
	ut.tx.State.PutTransition(t.Key, tr)
	ut.tx.Schedule(n.Instance.Root, Step{Op: OpTask, Key: n.Instance.Key})
}

// abortTransition rejects the transition in progress, if any, of a task that is being canceled.
func (ut *UserTasks) abortTransition(t *state.UserTask) {
	if tr := ut.tx.State.Transition(t.Key); tr != nil {
		ut.tx.State.DeleteTransition(t.Key)
		ut.respond(tr, 0, Reject(NotFound, "User task %d was canceled while its listeners ran.", t.Key))
	}
}

// validate rejects an invalid priority or date.
func (c *TaskChange) validate(task int64) *Rejection {
	if c.Priority != nil && (*c.Priority < 0 || *c.Priority > 100) {
		return Reject(InvalidArgument, "The priority of user task %d must be from 0 to 100, but got %d.", task, *c.Priority)
	}
	for _, date := range []*string{c.DueDate, c.FollowUpDate} {
		if date != nil && *date != "" {
			if _, err := schedule.ParseDate(*date); err != nil {
				return Reject(InvalidArgument, "User task %d has an invalid date '%s': %v.", task, *date, err)
			}
		}
	}
	return nil
}

func setIfPresent[T any](to *T, value *T) {
	if value != nil {
		*to = *value
	}
}

// Emit sends a copy of t to the read model.
func (ut *UserTasks) Emit(t *state.UserTask) {
	snapshot := t.UserTask
	ut.tx.Emit(&snapshot)
}

// finish deletes the user task of n and emits its final state.
func (ut *UserTasks) finish(n *Node, t *state.UserTask, st string) {
	t.State, t.CompletedAt = st, ut.tx.now
	ut.Emit(t)
	ut.tx.Records.addEndEvent(st)
	ut.tx.State.DeleteUserTask(t.Key)
	n.Instance.UserTask = 0
	ut.tx.Instances.MarkDirty(n.Instance)
}

// Listeners returns the listeners for an event in execution order: global ones, those of the model, and global ones
// marked After.
func (ut *UserTasks) Listeners(el *bpmn.Element, event bpmn.TaskListenerEvent) (out []state.TaskListener) {
	global := func(after bool) {
		for _, l := range ut.tx.Globals.TaskListeners() {
			if l.After == after && (l.Events[0] == AllEvents || slices.Contains(l.Events, event.String())) {
				out = append(out, state.TaskListener{Type: l.Type, Retries: l.Retries})
			}
		}
	}
	global(false)
	for i, l := range el.TaskListeners {
		if l.Event == event {
			out = append(out, state.TaskListener{Model: int32(i) + 1})
		}
	}
	global(true)
	return out
}
