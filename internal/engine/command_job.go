package engine

import (
	"fmt"
	"math"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// maxActivationBytes bounds the variables in one answer to ActivateJobs.
const maxActivationBytes = 4 << 20

// ActivateJobs hands jobs to a worker, for a time.
type ActivateJobs struct {
	Type    string
	Worker  string
	Timeout int64 // milliseconds
	Max     int
	Fetch   []string // variables wanted; empty: all
	Tenants []string
	Wait    int64   // milliseconds that the cluster waits for jobs while there are none; a partition answers at once
	From    *Sought // where to go on looking; nil: at the oldest
}

// Sought is how far a partition has looked for jobs.
type Sought struct {
	Tenant int   // which of the command's
	Job    int64 // the first that was not looked at
}

// ActivatedJob is a job with what its worker needs.
type ActivatedJob struct {
	*record.Job
	Variables []byte        // a document
	UserTask  *ListenedTask // of a task listener
}

// Activated answers ActivateJobs.
type Activated struct {
	Jobs []ActivatedJob
	Next *Sought // there may be more from here on; nil: that was all, or as many as were wanted
}

// A partition looks at so much for one command, so that others get their turn: at jobs that are not for the worker, and at bytes that fit into no answer.
const (
	maxStrange     = 2000
	maxStrangeSize = 16 << 20
)

func (c *ActivateJobs) execute(b *Batch, call Call) (any, *Rejection) {
	out, strange := &Activated{}, 0
	from := c.From
	if from == nil {
		from = &Sought{}
	}
	tenants := c.Tenants
	if len(tenants) == 0 {
		tenants = []string{DefaultTenant}
	}
	h := &handout{ActivateJobs: c, out: out}
	for t := from.Tenant; t < len(tenants) && out.Next == nil; t++ {
		w := Work{tenants[t], c.Type}
		begin := b.e.offered[w]
		if t == from.Tenant {
			begin = max(begin, from.Job)
		}
		oldest, left := int64(math.MaxInt64), int64(math.MaxInt64) // left: on offer still, for somebody who may work on it
		b.tx.EachActivatable(w.Tenant, c.Type, begin, func(key int64) bool {
			if oldest = key; len(out.Jobs) >= c.Max {
				return false
			}
			j := b.tx.Job(key)
			switch {
			case strange >= maxStrange || h.refused >= maxStrangeSize:
				out.Next = &Sought{t, key}
			case j == nil:
			case !call.Caller.mayWork(j.DefinitionID):
				left = min(left, key)
				strange++
			case !h.add(b, j):
				out.Next = &Sought{t, key}
			default:
				oldest = math.MaxInt64 // it is on offer no more
			}
			return out.Next == nil
		})
		if begin <= b.e.offered[w] { // else there may be some before
			b.e.offeredFrom(w, min(oldest, left))
			if out.Next == nil && min(oldest, left) == math.MaxInt64 {
				b.gone(w)
			}
		}
	}
	return out, nil
}

// handout is an answer with jobs that is being filled.
type handout struct {
	*ActivateJobs
	out     *Activated
	bytes   int // of variables in it
	refused int // of those that fit into no answer
}

// add takes a job off the offers: into the answer, or out of the way where nobody can have it. It returns false when the answer is full.
func (h *handout) add(b *Batch, j *record.Job) bool {
	if b.stopped(j.RootInstance) { // nobody could finish it
		b.tx.RemoveActivatable(j)
		j.Withheld = true
		b.tx.PutJob(j)
		return true
	}
	vars, f := b.visible(j.ElementInstance, h.Fetch)
	size := len(vars)
	if f != nil {
		size = maxDocument
	}
	var task *ListenedTask
	if j.UserTaskKey != 0 && f == nil {
		var coming documentVariables
		task, coming = b.listenedTask(j.UserTaskKey)
		vars = overDocument(vars, coming.only(h.Fetch))
		size = len(vars)
	}
	if size > maxActivationBytes {
		h.refused += size
		b.tooBig(j, size)
		return true
	}
	if h.bytes += size; h.bytes > maxActivationBytes {
		return false
	}
	b.activateJob(j, h.ActivateJobs)
	h.out.Jobs = append(h.out.Jobs, ActivatedJob{Job: j, Variables: vars, UserTask: task})
	return true
}

// ReturnJobs takes back jobs that never reached their worker, as if nobody had asked for them.
type ReturnJobs struct{ Jobs []ActivatedJob } // of one partition

func (c *ReturnJobs) execute(b *Batch, _ Call) (any, *Rejection) {
	for _, lent := range c.Jobs {
		if j := b.tx.Job(lent.Key); j != nil && j.Activated && j.Deadline == lent.Deadline {
			b.withdraw(j)
			j.Activated = false
			b.tx.PutJob(j)
			b.offer(j)
		}
	}
	return nil, nil
}

// offeredFrom notes that no job of a kind on offer has a key smaller than oldest.
func (e *Engine) offeredFrom(w Work, oldest int64) {
	makeRoom(e.offered)
	e.offered[w] = oldest
}

func (b *Batch) activateJob(j *record.Job, c *ActivateJobs) {
	b.tx.RemoveActivatable(j)
	j.Activated, j.Worker, j.Deadline = true, c.Worker, b.now+c.Timeout
	b.out.Happened.Jobs[jobActivated]++
	b.tx.PutJob(j)
	b.due(state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
}

// tooBig takes a job whose variables fit into no answer out of the offers and says so in an incident.
func (b *Batch) tooBig(j *record.Job, size int) {
	n := b.node(j.ElementInstance)
	b.tx.RemoveActivatable(j)
	j.State, j.RetryAt, j.Withheld, j.UpdatedAt = jobFailed, 0, true, b.now
	b.tx.PutJob(j)
	b.emit(j)
	b.raise(n, &failure{Type: messageSizeExceeded, Job: j.Key, Message: fmt.Sprintf(
		"Job %d cannot be activated: its variables take at least %d bytes, and an answer holds at most %d. "+
			"Make the variables smaller, or let the worker fetch only what it needs, and resolve the incident.",
		j.Key, size, maxActivationBytes)})
}

// openJob finds a job that a worker may finish.
func (b *Batch) openJob(key int64, doing string) (*node, *record.Job, *Rejection) {
	j := b.tx.Job(key)
	if j == nil {
		return nil, nil, reject(NotFound, "Job %d cannot be %s: no such job is open. It does not exist, or was finished or cancelled.", key, doing)
	}
	if j.Withheld {
		return nil, nil, reject(InvalidState, "Job %d cannot be %s: it is in state '%s'. Expected a job that is activatable or activated.", key, doing, j.State)
	}
	open := b.open
	if doing == "completed" && j.JobKind == kindElementJob { // what a worker has done must not be lost
		open = b.openStill
	}
	n, r := open(j.ElementInstance)
	if r != nil {
		return nil, nil, r
	}
	if n == nil || j.JobKind != kindTaskJob && (n.inst.Stage == state.Terminate || b.ending(n.inst)) {
		return nil, nil, reject(NotFound, "Job %d cannot be %s: its element instance %d has ended.", key, doing, j.ElementInstance)
	}
	return n, j, nil
}

// CompleteJob ends a job well: its element completes with the variables.
type CompleteJob struct {
	Key       int64
	Variables []byte
	Task      *TaskResult  // of a task listener
	AdHoc     *AdHocResult // of an ad-hoc sub-process
}

func (c *CompleteJob) execute(b *Batch, _ Call) (any, *Rejection) {
	n, j, r := b.openJob(c.Key, "completed")
	if r == nil {
		r = c.checkKind(j)
	}
	if r != nil {
		return nil, r
	}
	switch j.JobKind {
	case kindTaskJob:
		return nil, c.completeTaskListener(b, n, j)
	case kindAdHocJob:
		return nil, c.completeAdHocJob(b, n, j)
	}
	b.endJob(n, j, jobCompleted)
	if j.JobKind == kindExecutionJob {
		b.listened(n, c.Variables)
		return nil, nil
	}
	n.inst.TriggerVars = c.Variables
	b.push(n.inst.Root, step{Op: opComplete, Key: n.inst.Key})
	return nil, nil
}

// checkKind refuses a result that means nothing to a job: a denial that nobody heard would look like consent.
func (c *CompleteJob) checkKind(j *record.Job) *Rejection {
	switch {
	case j.JobKind != kindTaskJob && c.Task != nil && *c.Task != (TaskResult{}):
		return reject(InvalidArgument, "Job %d is of kind %s, but its result denies or corrects a change of a user task, as only that of a job of kind %s can. Leave that out.",
			j.Key, j.JobKind, kindTaskJob)
	case j.JobKind != kindAdHocJob && c.AdHoc != nil && (len(c.AdHoc.Activate) > 0 || c.AdHoc.Fulfilled || c.AdHoc.CancelRest):
		return reject(InvalidArgument, "Job %d is of kind %s, but its result says how an ad-hoc sub-process goes on, as only that of a job of kind %s can. Leave that out.",
			j.Key, j.JobKind, kindAdHocJob)
	}
	return nil
}

// noRetries are the incidents of jobs that fail for the last time, by the kind of the job.
var noRetries = map[string]string{kindElementJob: "JOB_NO_RETRIES", kindExecutionJob: "EXECUTION_LISTENER_NO_RETRIES",
	kindTaskJob: "TASK_LISTENER_NO_RETRIES", kindAdHocJob: "AD_HOC_SUB_PROCESS_NO_RETRIES"}

// FailJob gives a job back. With retries left it can be activated again, at once or after a backoff; without, an incident says so.
type FailJob struct {
	Key       int64
	Retries   int32
	Message   string
	Backoff   int64 // milliseconds
	Variables []byte
}

func (c *FailJob) execute(b *Batch, _ Call) (any, *Rejection) {
	n, j, r := b.openJob(c.Key, "failed")
	if r != nil {
		return nil, r
	}
	b.withdraw(j)
	b.countJob(j, jobFailed)
	j.State, j.Activated, j.Retries, j.UpdatedAt, j.RetryAt = jobFailed, false, c.Retries, b.now, 0
	j.ErrorMessage = cut(c.Message)
	j.FailedRetriesLeft, j.Withheld = j.Retries > 0, j.Retries <= 0 || c.Backoff > 0
	b.setLocals(n, c.Variables)
	switch {
	case j.Retries <= 0:
		message := j.ErrorMessage
		if message == "" {
			message = "The job failed and has no retries left."
		}
		b.raise(n, &failure{Type: noRetries[j.JobKind], Message: message, Job: j.Key})
	case c.Backoff > 0:
		j.RetryAt = b.now + c.Backoff
		b.due(state.Due{At: j.RetryAt, Kind: state.DueBackoff, Key: j.Key})
	default:
		b.offer(j)
	}
	b.tx.PutJob(j)
	b.emit(j)
	return nil, nil
}

// UpdateJob changes a job's retries, its time-out, or both.
type UpdateJob struct {
	Key     int64
	Retries *int32
	Timeout *int64 // milliseconds from now
}

func (c *UpdateJob) execute(b *Batch, _ Call) (any, *Rejection) {
	j := b.tx.Job(c.Key)
	if j == nil {
		return nil, reject(NotFound, "Job %d cannot be updated: no such job is open. It does not exist, or was finished or cancelled.", c.Key)
	}
	if c.Retries != nil && *c.Retries < 1 {
		return nil, reject(InvalidArgument, "Job %d needs a positive number of retries, but got %d.", c.Key, *c.Retries)
	}
	if c.Timeout != nil && !j.Activated {
		return nil, reject(InvalidArgument, "The time-out of job %d cannot be changed: no worker has activated it.", c.Key)
	}
	if c.Retries != nil {
		j.State, j.Retries = jobRetriesUpdated, *c.Retries
	}
	if c.Timeout != nil {
		b.tx.RemoveDue(state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
		j.Deadline = b.now + *c.Timeout
		b.due(state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
	}
	j.UpdatedAt = b.now
	b.tx.PutJob(j)
	b.emit(j)
	return nil, nil
}

// timeOut lets another worker have a job whose worker did not finish in time.
func (b *Batch) timeOut(key, at int64) {
	j := b.tx.Job(key)
	if j == nil || !j.Activated || j.Deadline != at {
		return
	}
	b.countJob(j, jobTimedOut)
	j.State, j.Activated, j.UpdatedAt = jobTimedOut, false, b.now
	b.tx.PutJob(j)
	b.offer(j)
	b.emit(j)
}

// backedOff offers a failed job again.
func (b *Batch) backedOff(key, at int64) {
	j := b.tx.Job(key)
	if j == nil || !j.Withheld || j.RetryAt != at {
		return
	}
	j.Withheld, j.RetryAt = false, 0
	b.tx.PutJob(j)
	b.offer(j)
}
