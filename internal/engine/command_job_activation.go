package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/secret"
)

// MaxActivationBytes bounds the variables in one response to ActivateJobs.
const MaxActivationBytes = 4 << 20

// ActivateJobs locks up to Max jobs for a worker until the timeout passes. The response is an *Activated.
type ActivateJobs struct {
	Type    string
	Worker  string
	Timeout int64 // milliseconds
	Max     int
	Fetch   []string // variables to return; empty for all
	Tenants []string
	Wait    int64      // long-polling timeout in milliseconds, applied by the cluster and not by the engine
	From    *JobCursor // position to resume from; nil starts at the first job

	WithLease bool // issue a lease token for each job, and include jobs that were leased before
}

// JobCursor is the position of the first job that an activation has not examined yet.
type JobCursor = state.JobPosition

// Queues returns the distinct queues from which c activates jobs.
func (c *ActivateJobs) Queues() (queues []JobQueue) {
	tenants := c.Tenants
	if len(tenants) > 1 {
		tenants = slices.Compact(slices.Sorted(slices.Values(tenants)))
	}
	for _, tenant := range tenants {
		queues = append(queues, JobQueue{Tenant: tenant, Type: c.Type})
		if c.WithLease {
			queues = append(queues, JobQueue{Tenant: tenant, Type: c.Type, Leased: true})
		}
	}
	return queues
}

// ActivatedJob is a job with the data that its worker receives.
type ActivatedJob struct {
	*record.Job
	Variables []byte           // JSON object
	UserTask  *ListenerTask    // set for task listener jobs
	Secrets   []secret.Binding // placeholders in Variables, which the gateway substitutes
}

// Activated is the response to ActivateJobs.
type Activated struct {
	Jobs []ActivatedJob
	Next *JobCursor // set if the scan stopped at a limit other than Max, so more jobs may follow

	IsExhausted bool // the queues are now empty for all callers
}

// Limits on the jobs that one ActivateJobs skips: those that the caller may not work on, and those too large to return.
const (
	maxForbiddenJobs  = 2000
	maxOversizedBytes = 16 << 20
	maxSuspendedJobs  = 2000 // found before the suspension of their instance has withdrawn them
)

// Execute implements Command.
func (c *ActivateJobs) Execute(tx *Tx, call Call) (any, *Rejection) {
	if len(c.Tenants) == 0 {
		withTenant := *c
		withTenant.Tenants = []string{DefaultTenant}
		return withTenant.Execute(tx, call)
	}
	queues := c.Queues()
	readers := make([]jobQueueReader, len(queues))
	for i, q := range queues {
		readers[i] = tx.Jobs.readQueue(q, c.From, min(max(c.Max, 0)/len(c.Tenants), MaxChunk)+1)
	}
	out, forbidden := &Activated{}, 0
	h := &activationBuilder{ActivateJobs: c, out: out}
	for r := nextJobReader(readers); r != nil && len(out.Jobs) < c.Max && out.Next == nil; r = nextJobReader(readers) {
		switch j := tx.State.Job(r.peek().Key); {
		case j == nil:
			r.consume()
		case forbidden >= maxForbiddenJobs || h.oversizedBytes >= maxOversizedBytes:
			out.Next = &JobCursor{Priority: j.Priority, Key: j.Key}
		case !call.Caller.canWorkOn(j.DefinitionID):
			r.skip()
			forbidden++
		case !h.add(tx, j):
			out.Next = &JobCursor{Priority: j.Priority, Key: j.Key}
		default:
			r.consume()
		}
	}
	out.IsExhausted = c.From == nil
	for i, q := range queues {
		if readers[i].finish() {
			tx.Jobs.retractAnnouncement(q)
		} else {
			out.IsExhausted = false
		}
		if !c.WithLease {
			tx.Jobs.countLeaseSkip(q)
		}
	}
	return out, nil
}

// activationBuilder collects the response to ActivateJobs.
type activationBuilder struct {
	*ActivateJobs
	out            *Activated
	bytes          int // size of the variables in the response
	oversizedBytes int // size of the variables of jobs too large to return
	suspended      int // number of jobs withdrawn because their process instance is suspended
}

// add activates j, or withholds it if no worker can process it. It returns false if the response is full.
func (h *activationBuilder) add(tx *Tx, j *record.Job) bool {
	if tx.Suspensions.deferJob(j) {
		h.suspended++
		return h.suspended < maxSuspendedJobs
	}
	if tx.Scheduler.isStopped(j.RootInstance) { // the job could not be completed
		tx.State.RemoveActivatable(j)
		j.Withheld = true
		tx.State.PutJob(j)
		return true
	}
	if tx.Jobs.withholdIfInputsChanged(j) {
		return true
	}
	vars, f := tx.Variables.visible(j.ElementInstance, h.Fetch)
	size := len(vars)
	if f != nil {
		size = maxPayloadBytes
	}
	var task *ListenerTask
	if j.UserTaskKey != 0 && f == nil {
		var transitionVars JSONVariables
		task, transitionVars = tx.UserTasks.forListener(j.UserTaskKey)
		vars = MergeObjects(vars, transitionVars.only(h.Fetch))
		size = len(vars)
	}
	if size > MaxActivationBytes {
		h.oversizedBytes += size
		tx.Jobs.withholdOversized(j, size)
		return true
	}
	if h.bytes += size; h.bytes > MaxActivationBytes {
		return false
	}
	tx.Jobs.activate(j, h.ActivateJobs)
	h.out.Jobs = append(h.out.Jobs,
		ActivatedJob{Job: j, Variables: vars, UserTask: task, Secrets: tx.Jobs.secretBindings(j)})
	return true
}

// ReturnJobs makes activated jobs that never reached their worker activatable again.
type ReturnJobs struct{ Jobs []ActivatedJob } // all of one partition

// Execute implements Command.
func (c *ReturnJobs) Execute(tx *Tx, _ Call) (any, *Rejection) {
	for _, activated := range c.Jobs {
		if j := tx.State.Job(activated.Key); j != nil && j.Activated && j.Deadline == activated.Deadline &&
			j.LeaseToken == activated.LeaseToken {
			tx.Jobs.unindex(j)
			j.Activated = false
			tx.State.PutJob(j)
			tx.Jobs.makeActivatable(j)
		}
	}
	return nil, nil
}

// activate locks j for the worker of c.
func (js *Jobs) activate(j *record.Job, c *ActivateJobs) {
	js.tx.State.RemoveActivatable(j)
	j.Activated, j.Worker, j.Deadline = true, c.Worker, js.tx.now+c.Timeout
	if c.WithLease {
		j.LeaseToken = js.newLeaseToken()
	}
	js.tx.out.Counts.Jobs[jobActivated]++
	js.tx.State.PutJob(j)
	scheduleDue(js.tx, state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
}

// withholdOversized raises an incident for a job whose variables exceed MaxActivationBytes.
func (js *Jobs) withholdOversized(j *record.Job, size int) {
	js.withhold(j, messageSizeExceeded, fmt.Sprintf(
		"Job %d cannot be activated: its variables take at least %d bytes, and a response is limited to %d. "+
			"Make the variables smaller, or let the worker fetch only what it needs, and resolve the incident.",
		j.Key, size, MaxActivationBytes))
}

// withhold raises an incident for a job that cannot be delivered, and keeps the job from workers until it is resolved.
func (js *Jobs) withhold(j *record.Job, errorType, message string) {
	js.unindex(j)
	j.State, j.RetryAt, j.Activated, j.Withheld, j.UpdatedAt = jobFailed, 0, false, true, js.tx.now
	js.tx.State.PutJob(j)
	js.tx.Emit(j)
	js.tx.Incidents.Raise(js.tx.Instances.Node(j.ElementInstance), &Failure{Type: errorType, Job: j.Key, Message: message})
}
