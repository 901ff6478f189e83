package engine

import (
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// A change of a user task is a transition: task listeners run one behind the other, may correct what the task will be, and may deny it. Until the last
// has run the task is what it was, and every other command on it is refused. Without listeners it is over within the command.

// The states of a user task while its listeners run, by the event they are for.
var transitionStates = [...]string{bpmn.TaskCreating: "CREATING", bpmn.TaskAssigning: "ASSIGNING", bpmn.TaskUpdating: "UPDATING",
	bpmn.TaskCompleting: taskCompleting, bpmn.TaskCanceling: "CANCELING"}

// deniable are the transitions that a listener may refuse.
var deniable = map[bpmn.TaskListenerEvent]string{bpmn.TaskAssigning: "assignment", bpmn.TaskUpdating: "update", bpmn.TaskCompleting: "completion"}

// change begins a transition. It returns deferred when the answer comes once the listeners have run.
func (b *Batch) change(n *node, t *state.UserTask, event bpmn.TaskListenerEvent, tr *state.Transition) any {
	tr.Event, tr.Listeners = byte(event), b.taskListeners(n.el, event)
	if len(tr.Listeners) == 0 {
		tr.Request = 0 // the command answers
		b.changed(n, t, tr)
		return nil
	}
	t.State = transitionStates[event]
	b.tx.PutUserTask(t)
	b.tellTask(t)
	b.tx.PutTransition(t.Key, tr)
	b.continueTask(n)
	return deferred
}

// continueTask makes the job of a transition's next listener, or ends the transition.
func (b *Batch) continueTask(n *node) {
	t := b.tx.UserTask(n.inst.UserTask)
	if t == nil || n.inst.Job != 0 {
		return
	}
	tr := b.tx.Transition(t.Key)
	if tr == nil {
		return
	}
	if int(tr.Done) == len(tr.Listeners) {
		b.tx.DeleteTransition(t.Key)
		b.changed(n, t, tr)
		return
	}
	j, f := b.prepareJob(n, listenerJob(n.el, &tr.Listeners[tr.Done]))
	if f != nil {
		tr.Done = 0 // resolving the incident runs all listeners again
		b.tx.PutTransition(t.Key, tr)
		b.raise(n, f)
		return
	}
	j.JobKind, j.ListenerEvent, j.ListenerIndex, j.UserTaskKey = kindTaskJob, strings.ToUpper(bpmn.TaskListenerEvent(tr.Event).String()), tr.Done, t.Key
	j.Headers = append(overHeaders(ownHeaders(n.el), j.Headers), listenerHeaders(t, tr)...)
	b.createJob(n, j)
}

func listenerJob(el *bpmn.Element, l *state.TaskListener) *bpmn.Job {
	if l.Model == 0 {
		return &bpmn.Job{Type: bpmn.Expression{Source: l.Type, Static: true}, Retries: bpmn.Expression{Source: strconv.Itoa(int(l.Retries)), Static: true}}
	}
	own := &el.TaskListeners[l.Model-1]
	return &bpmn.Job{Type: own.Type, Retries: own.Retries, Headers: own.Headers}
}

// changed makes a user task what it was to become, and answers who asked for it.
func (b *Batch) changed(n *node, t *state.UserTask, tr *state.Transition) {
	event := bpmn.TaskListenerEvent(tr.Event)
	modelled := ""
	if event == bpmn.TaskCreating && len(b.taskListeners(n.el, bpmn.TaskAssigning)) > 0 {
		if modelled = b.modelledAssignee(n, t, tr); modelled != "" {
			tr.Will.Assignee = "" // it is assigned once it is there, as somebody listens to that
		}
	}
	if who := tr.Will.Assignee; who != "" && (who != t.Assignee || event == bpmn.TaskCreating || event == bpmn.TaskAssigning) {
		b.countAssignee(t.TenantID, who)
	}
	t.UserTask = tr.Will
	switch event {
	case bpmn.TaskCompleting:
		b.endTask(n, t, taskCompleted)
		n.inst.TriggerVars = tr.Variables
		b.push(n.inst.Root, step{Op: opComplete, Key: n.inst.Key})
	case bpmn.TaskCanceling:
		b.endTask(n, t, taskCanceled)
		if len(tr.Listeners) > 0 && n.inst.Tokens == 0 { // the element has waited for this
			b.terminated(n)
		}
	default:
		t.State = taskCreated
		b.tx.PutUserTask(t)
		b.tellTask(t)
		if len(tr.Variables) > 0 {
			b.setVariables(n, tr.Variables, tr.Local)
		}
	}
	b.reply(tr.Request, nil, nil)
	if modelled != "" {
		tr := &state.Transition{Will: t.UserTask}
		tr.Will.Assignee = modelled
		b.change(n, t, bpmn.TaskAssigning, tr)
	}
}

// modelledAssignee is whom the model gives a new user task to. Earlier versions did not keep that while listeners ran: it is computed again.
func (b *Batch) modelledAssignee(n *node, t *state.UserTask, tr *state.Transition) string {
	if t.Assignee != "" || tr.Will.Assignee != "" || len(tr.Listeners) == 0 {
		return t.Assignee
	}
	assignee, f := b.evaluateText(n.el.UserTask.Assignee, scopeVariables{b, n.inst.Key})
	if f != nil {
		return "" // the task is there, and anybody can be given it
	}
	return assignee
}

// TaskResult is what a task listener says of a transition.
type TaskResult struct {
	Denied      bool
	Reason      string
	Corrections *TaskChange // nil: none
}

// TaskChange changes attributes of a user task; nil leaves one as it is, an empty value clears it.
type TaskChange struct {
	Assignee        *string
	CandidateGroups *[]string
	CandidateUsers  *[]string
	DueDate         *string
	FollowUpDate    *string
	Priority        *int32
}

func (b *Batch) applyTaskChange(c *TaskChange, t *record.UserTask) {
	assign(&t.Assignee, c.Assignee)
	if c.CandidateGroups != nil {
		t.CandidateGroups = b.directory().ResolveGroups(*c.CandidateGroups)
	}
	assign(&t.CandidateUsers, c.CandidateUsers)
	assign(&t.DueDate, c.DueDate)
	assign(&t.FollowUpDate, c.FollowUpDate)
	assign(&t.Priority, c.Priority)
}

// checkResult refuses what a task listener may not say.
func (c *CompleteJob) checkResult(j *record.Job, t *state.UserTask, tr *state.Transition) *Rejection {
	some := false
	eachEntry(c.Variables, func(string, []byte) { some = true })
	r := c.Task
	switch {
	case some:
		return reject(InvalidArgument, "Job %d of a task listener cannot be completed with variables: they would belong to no transition. Complete it without, or correct the user task.", j.Key)
	case r == nil:
		return nil
	case r.Denied && deniable[bpmn.TaskListenerEvent(tr.Event)] == "":
		return reject(InvalidArgument, "Job %d cannot deny: it listens to '%s', and only assigning, updating and completing a user task can be denied.", j.Key, j.ListenerEvent)
	case r.Denied && r.Corrections != nil:
		return reject(InvalidArgument, "Job %d cannot deny and correct at once: what is denied does not happen. Leave out one of them.", j.Key)
	case r.Corrections != nil && r.Corrections.Assignee != nil && t.Assignee != "" && bpmn.TaskListenerEvent(tr.Event) == bpmn.TaskCreating:
		return reject(InvalidArgument, "Job %d cannot correct the assignee: the model assigns user task %d to '%s' once it is created. Leave the assignee out, "+
			"or correct it when listening to 'assigning'.", j.Key, t.Key, t.Assignee)
	case r.Corrections != nil:
		return r.Corrections.check(j.UserTaskKey)
	}
	return nil
}

// completeTaskListener takes what a listener says, and goes on with the next.
func (c *CompleteJob) completeTaskListener(b *Batch, n *node, j *record.Job) *Rejection {
	t := b.tx.UserTask(j.UserTaskKey)
	tr := b.tx.Transition(j.UserTaskKey)
	if r := c.checkResult(j, t, tr); r != nil {
		return r
	}
	if c.Task != nil && c.Task.Denied {
		j.Denied, j.DeniedReason = true, c.Task.Reason
	}
	b.endJob(n, j, jobCompleted)
	b.taskListened(n, t, tr, c.Task)
	return nil
}

// taskListened goes on behind a task listener's job.
func (b *Batch) taskListened(n *node, t *state.UserTask, tr *state.Transition, r *TaskResult) {
	switch {
	case r != nil && r.Denied:
		b.tx.DeleteTransition(t.Key)
		t.State = taskCreated
		b.tx.PutUserTask(t)
		b.tellTask(t)
		b.reply(tr.Request, nil, reject(InvalidState, "The %s of user task %d was denied by a task listener. Reason: '%s'.",
			deniable[bpmn.TaskListenerEvent(tr.Event)], t.Key, r.Reason))
		return
	case r != nil && r.Corrections != nil:
		b.applyTaskChange(r.Corrections, &tr.Will)
		tr.Corrected = tr.Corrected || *r.Corrections != TaskChange{}
	}
	tr.Done++
	b.tx.PutTransition(t.Key, tr)
	b.push(n.inst.Root, step{Op: opTask, Key: n.inst.Key})
}

// dropTransition ends what is under way for a user task whose element is being ended.
func (b *Batch) dropTransition(t *state.UserTask) {
	if tr := b.tx.Transition(t.Key); tr != nil {
		b.tx.DeleteTransition(t.Key)
		b.reply(tr.Request, nil, reject(NotFound, "User task %d was cancelled while its listeners ran.", t.Key))
	}
}

// check refuses values that a user task cannot have.
func (c *TaskChange) check(task int64) *Rejection {
	if c.Priority != nil && (*c.Priority < 0 || *c.Priority > 100) {
		return reject(InvalidArgument, "The priority of user task %d must be from 0 to 100, but got %d.", task, *c.Priority)
	}
	for _, date := range []*string{c.DueDate, c.FollowUpDate} {
		if date != nil && *date != "" {
			if _, err := schedule.ParseDate(*date); err != nil {
				return reject(InvalidArgument, "User task %d cannot get the date '%s': %v.", task, *date, err)
			}
		}
	}
	return nil
}

func assign[T any](to *T, value *T) {
	if value != nil {
		*to = *value
	}
}
