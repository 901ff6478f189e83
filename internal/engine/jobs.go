package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Jobs manages the lifecycle of jobs and their availability to workers.
type Jobs struct {
	tx        *Tx
	announced map[JobQueue]bool // the set of Outcome.AvailableJobs
}

// announce records in the outcome that a job of j's type is activatable.
func (js *Jobs) announce(j *record.Job) {
	js.tx.engine.newJobs = true
	w := state.QueueOf(j)
	if !js.announced[w] {
		js.announced[w] = true
		js.tx.out.AvailableJobs = append(js.tx.out.AvailableJobs, w)
	}
}

// retractAnnouncement undoes announce after all jobs of a queue were activated in the same transaction.
func (js *Jobs) retractAnnouncement(w JobQueue) {
	if js.announced[w] {
		delete(js.announced, w)
		js.tx.out.AvailableJobs = slices.DeleteFunc(js.tx.out.AvailableJobs, func(other JobQueue) bool { return other == w })
	}
}

// Job states as the API names them. A state is the last event of a job; Activated and Withheld control its
// availability.
const (
	jobCreated        = "CREATED"
	jobCompleted      = "COMPLETED"
	jobFailed         = "FAILED"
	jobErrorThrown    = "ERROR_THROWN"
	jobTimedOut       = "TIMED_OUT"
	jobCanceled       = "CANCELED"
	jobRetriesUpdated = "RETRIES_UPDATED"

	jobTimeoutUpdated  = "TIMEOUT_UPDATED"
	jobPriorityUpdated = "PRIORITY_UPDATED"
)

// prepare evaluates a job definition and returns a job that is not stored yet.
func (js *Jobs) prepare(n *Node, def *bpmn.Job) (*record.Job, *Failure) {
	vars := js.tx.Variables.InScope(n.Instance.Key)
	jobType, f := js.tx.Expressions.evaluateString(def.Type, vars)
	if f != nil {
		return nil, f
	}
	if jobType == "" {
		return nil, &Failure{Type: ExtractValueError, Message: "The job type of '" + n.Element.ID +
			"' must not be empty, but the expression '" + def.Type.Source + "' returned an empty string."}
	}
	retries, f := js.tx.Expressions.evaluateInt32(def.Retries, vars, 3)
	if f != nil {
		return nil, f
	}
	priority, f := js.tx.Expressions.evaluateInt32(def.Priority, vars, 0)
	if f != nil {
		return nil, f
	}
	p := js.tx.Instances.Process(n.Instance.Process)
	j := &record.Job{
		Type:              jobType,
		JobKind:           kindElementJob,
		ListenerEvent:     "UNSPECIFIED",
		State:             jobCreated,
		Retries:           retries,
		Priority:          priority,
		CreatedAt:         js.tx.now,
		UpdatedAt:         js.tx.now,
		DefinitionKey:     n.Model.Definition.Key,
		DefinitionID:      n.Model.Definition.ID,
		DefinitionVersion: n.Model.Definition.Version,
		ProcessInstance:   n.Instance.Process,
		RootInstance:      n.Instance.Root,
		ElementInstance:   n.Instance.Key,
		ElementID:         n.Element.ID,
		TenantID:          p.Tenant,
		Tags:              p.Tags,
		BusinessID:        p.BusinessID,
	}
	for _, h := range def.Headers {
		j.Headers = append(j.Headers, record.Header{Name: h.Key, Value: h.Value})
	}
	return j, nil
}

// create stores a prepared job as the job of n and makes it activatable.
func (js *Jobs) create(n *Node, j *record.Job) {
	j.Key = js.tx.NewKey()
	n.Instance.Job = j.Key
	js.tx.Instances.MarkDirty(n.Instance)
	js.tx.State.PutJob(j)
	js.makeActivatable(j)
	js.tx.Emit(j)
	js.tx.metrics.countJob(j, jobCreated)
}

// makeActivatable adds j to the index from which workers activate jobs.
func (js *Jobs) makeActivatable(j *record.Job) {
	if js.tx.Suspensions.deferJob(j) {
		return
	}
	js.tx.State.AddActivatable(j)
	q := state.QueueOf(j)
	if ranges, ok := js.tx.engine.jobRanges[q]; ok {
		js.tx.engine.jobRanges[q] = ranges.add(state.PositionOf(j))
	}
	js.announce(j)
}

// unindex removes j from the index that it is in: activatable jobs, deadlines or backoffs.
func (js *Jobs) unindex(j *record.Job) {
	switch {
	case j.Activated:
		js.tx.State.RemoveDue(state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
	case j.RetryAt > 0:
		js.tx.State.RemoveDue(state.Due{At: j.RetryAt, Kind: state.DueBackoff, Key: j.Key})
	case !j.Withheld:
		js.tx.State.RemoveActivatable(j)
	}
}

// setPriority changes the priority of j and, if it is activatable, its position in its queue.
func (js *Jobs) setPriority(j *record.Job, priority int32) {
	if j.Activated || j.Withheld {
		j.Priority = priority
		return
	}
	js.tx.State.RemoveActivatable(j)
	j.Priority = priority
	js.makeActivatable(j)
}

// finish deletes the job of n and emits its final state.
func (js *Jobs) finish(n *Node, j *record.Job, st string) {
	js.tx.metrics.countJob(j, st)
	js.unindex(j)
	js.tx.State.DeleteJob(j.Key)
	j.State, j.EndedAt, j.UpdatedAt, j.Activated = st, js.tx.now, js.tx.now, false
	js.tx.Emit(j)
	js.tx.Agents.onJobEnded(j)
	n.Instance.Job = 0
	js.tx.Instances.MarkDirty(n.Instance)
}

// Cancel cancels the job of n, if any, and resolves that job's incident.
func (js *Jobs) Cancel(n *Node) {
	if n.Instance.Job == 0 {
		return
	}
	if i := js.tx.State.Incident(n.Instance.Incident); n.Instance.Incident != 0 && i.JobKey == n.Instance.Job {
		js.tx.Incidents.Clear(n)
	}
	if j := js.tx.State.Job(n.Instance.Job); j != nil {
		js.finish(n, j, jobCanceled)
	}
}

// forCommand returns a job that a worker may finish, with its element instance. verb is used in rejections.
func (js *Jobs) forCommand(key int64, leaseToken, verb string) (*Node, *record.Job, *Rejection) {
	j := js.tx.State.Job(key)
	if j == nil {
		return nil, nil, Reject(NotFound,
			"Job %d cannot be %s: no such job is open. It does not exist, or was finished or canceled.", key, verb)
	}
	if r := js.tx.Suspensions.RejectIfSuspended(j.ProcessInstance); r != nil {
		return nil, nil, r
	}
	if j.Withheld {
		return nil, nil, Reject(InvalidState,
			"Job %d cannot be %s: it is in state '%s'. Expected a job that is activatable or activated.", key, verb, j.State)
	}
	if r := checkLease(j, leaseToken, verb); r != nil {
		return nil, nil, r
	}
	open := js.tx.Instances.ForCommand
	if verb == "completed" && j.JobKind == kindElementJob { // do not lose a worker's result to a migration
		open = js.tx.Instances.forCommandDuringMigration
	}
	n, r := open(j.ElementInstance)
	if r != nil {
		return nil, nil, r
	}
	if n == nil || j.JobKind != kindTaskJob && j.ListenerEvent != eventCancel &&
		(n.Instance.Stage == state.Terminate || js.tx.Instances.isTerminationPending(n.Instance)) {
		return nil, nil, Reject(NotFound, "Job %d cannot be %s: its element instance %d has ended.",
			key, verb, j.ElementInstance)
	}
	return n, j, nil
}

// timeOut makes a job activatable again after its deadline has passed.
func (js *Jobs) timeOut(key, at int64) {
	j := js.tx.State.Job(key)
	if j == nil || !j.Activated || j.Deadline != at {
		return
	}
	js.tx.metrics.countJob(j, jobTimedOut)
	j.State, j.Activated, j.UpdatedAt = jobTimedOut, false, js.tx.now
	js.tx.State.PutJob(j)
	js.makeActivatable(j)
	js.tx.Emit(j)
}

// endBackoff makes a failed job activatable again after its retry backoff.
func (js *Jobs) endBackoff(key, at int64) {
	j := js.tx.State.Job(key)
	if j == nil || !j.Withheld || j.RetryAt != at {
		return
	}
	j.Withheld, j.RetryAt = false, 0
	js.tx.State.PutJob(j)
	js.makeActivatable(j)
}

// retry makes a job activatable again after its incident was resolved. j may be nil.
func (js *Jobs) retry(j *record.Job) {
	if j == nil {
		return
	}
	j.State, j.Activated, j.Withheld, j.UpdatedAt = jobCreated, false, false, js.tx.now
	js.tx.State.PutJob(j)
	js.makeActivatable(j)
	js.tx.Emit(j)
}
