package engine

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// CompleteJob completes a job and passes its variables to the element.
type CompleteJob struct {
	Key       int64
	Variables []byte
	Task      *TaskResult  // result of a task listener job
	AdHoc     *AdHocResult // result of an ad-hoc sub-process job

	LeaseToken string // required if the job is leased
	BusinessID string // optional; assigned to the process instance like AssignBusinessID
}

// Execute implements Command.
func (c *CompleteJob) Execute(tx *Tx, _ Call) (any, *Rejection) {
	n, j, r := tx.Jobs.forCommand(c.Key, c.LeaseToken, "completed")
	if r == nil {
		r = c.checkKind(j)
	}
	if r == nil && c.BusinessID != "" {
		r = checkBusinessIDAssignment(tx, j.ProcessInstance, c.BusinessID)
	}
	if r != nil {
		return nil, r
	}
	switch j.JobKind {
	case kindTaskJob:
		return nil, c.completeTaskListener(tx, n, j)
	case kindAdHocJob:
		return nil, c.completeAdHocJob(tx, n, j)
	}
	c.finishJob(tx, n, j)
	if j.JobKind == kindExecutionJob {
		completeExecutionListener(tx, n, c.Variables)
		return nil, nil
	}
	n.Instance.Payload = c.Variables
	tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	return nil, nil
}

// finishJob completes j and assigns the business id, after all checks have passed.
func (c *CompleteJob) finishJob(tx *Tx, n *Node, j *record.Job) {
	tx.Jobs.finish(n, j, jobCompleted)
	if c.BusinessID != "" {
		assignBusinessID(tx, j.ProcessInstance, c.BusinessID)
	}
}

// checkKind rejects a result that does not apply to the kind of job. Ignoring it could turn a denial into an approval.
func (c *CompleteJob) checkKind(j *record.Job) *Rejection {
	switch {
	case j.JobKind != kindTaskJob && c.Task != nil && *c.Task != (TaskResult{}):
		return Reject(InvalidArgument,
			"Job %d is of kind %s, but only jobs of kind %s can deny or correct a user task change. Remove the result.",
			j.Key, j.JobKind, kindTaskJob)
	case j.JobKind != kindAdHocJob && c.AdHoc != nil &&
		(len(c.AdHoc.Activate) > 0 || c.AdHoc.Fulfilled || c.AdHoc.CancelRemaining):
		return Reject(InvalidArgument,
			"Job %d is of kind %s, but only jobs of kind %s can control an ad-hoc sub-process. Remove the result.",
			j.Key, j.JobKind, kindAdHocJob)
	}
	return nil
}

// noRetriesErrorTypes maps a job kind to the error type of the incident raised when its retries run out.
var noRetriesErrorTypes = map[string]string{
	kindElementJob:   "JOB_NO_RETRIES",
	kindExecutionJob: "EXECUTION_LISTENER_NO_RETRIES",
	kindTaskJob:      "TASK_LISTENER_NO_RETRIES",
	kindAdHocJob:     "AD_HOC_SUB_PROCESS_NO_RETRIES",
}

// FailJob reports a failed attempt. With retries left the job becomes activatable after the backoff; otherwise an
// incident is raised.
type FailJob struct {
	Key       int64
	Retries   int32
	Message   string
	Backoff   int64 // milliseconds
	Variables []byte

	LeaseToken string // required if the job is leased
}

// Execute implements Command.
func (c *FailJob) Execute(tx *Tx, _ Call) (any, *Rejection) {
	n, j, r := tx.Jobs.forCommand(c.Key, c.LeaseToken, "failed")
	if r != nil {
		return nil, r
	}
	tx.Jobs.unindex(j)
	tx.metrics.countJob(j, jobFailed)
	j.State, j.Activated, j.Retries, j.UpdatedAt, j.RetryAt = jobFailed, false, c.Retries, tx.now, 0
	j.ErrorMessage = TruncateMessage(c.Message)
	j.FailedRetriesLeft, j.Withheld = j.Retries > 0, j.Retries <= 0 || c.Backoff > 0
	tx.Variables.SetLocals(n, c.Variables)
	switch {
	case j.Retries <= 0:
		message := j.ErrorMessage
		if message == "" {
			message = "The job failed and has no retries left."
		}
		tx.Incidents.Raise(n, &Failure{Type: noRetriesErrorTypes[j.JobKind], Message: message, Job: j.Key})
	case c.Backoff > 0:
		j.RetryAt = tx.now + c.Backoff
		scheduleDue(tx, state.Due{At: j.RetryAt, Kind: state.DueBackoff, Key: j.Key})
	default:
		tx.Jobs.makeActivatable(j)
	}
	tx.State.PutJob(j)
	tx.Emit(j)
	return nil, nil
}

// UpdateJob changes any of a job's retries, timeout and priority.
type UpdateJob struct {
	Key      int64
	Retries  *int32
	Timeout  *int64 // milliseconds from now
	Priority *int32

	LeaseToken string // optional; checked if given
}

// Execute implements Command.
func (c *UpdateJob) Execute(tx *Tx, _ Call) (any, *Rejection) {
	j := tx.State.Job(c.Key)
	if j == nil {
		return nil, Reject(NotFound,
			"Job %d cannot be updated: no such job is open. It does not exist, or was finished or canceled.", c.Key)
	}
	if c.LeaseToken != "" {
		if r := checkLease(j, c.LeaseToken, "updated"); r != nil {
			return nil, r
		}
	}
	if c.Retries != nil && *c.Retries < 1 {
		return nil, Reject(InvalidArgument, "Job %d needs a positive number of retries, but got %d.", c.Key, *c.Retries)
	}
	if r := tx.Suspensions.RejectIfSuspended(j.ProcessInstance); r != nil {
		return nil, r
	}
	if c.Timeout != nil && !j.Activated {
		return nil, Reject(InvalidState, "The timeout of job %d cannot be changed: no worker has activated it.", c.Key)
	}
	if c.Priority != nil {
		j.State = jobPriorityUpdated
		tx.Jobs.setPriority(j, *c.Priority)
	}
	if c.Timeout != nil {
		tx.State.RemoveDue(state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
		j.State, j.Deadline = jobTimeoutUpdated, tx.now+*c.Timeout
		scheduleDue(tx, state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
	}
	if c.Retries != nil {
		j.State, j.Retries = jobRetriesUpdated, *c.Retries
	}
	j.UpdatedAt = tx.now
	tx.State.PutJob(j)
	tx.Emit(j)
	return nil, nil
}
