package engine

import (
	"fmt"
	"math"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// maxActivationBytes bounds the variables in one response to ActivateJobs.
const maxActivationBytes = 4 << 20

// ActivateJobs locks up to Max jobs for a worker until the timeout passes. The response is an *Activated.
type ActivateJobs struct {
	Type    string
	Worker  string
	Timeout int64 // milliseconds
	Max     int
	Fetch   []string // variables to return; empty for all
	Tenants []string
	Wait    int64      // long-polling timeout in milliseconds, applied by the cluster and not by the engine
	From    *JobCursor // position to resume from; nil starts at the oldest job
}

// JobCursor is a position in a partition's activatable jobs.
type JobCursor struct {
	Tenant int   // index into ActivateJobs.Tenants
	Job    int64 // key of the first job not examined yet
}

// ActivatedJob is a job with the data that its worker receives.
type ActivatedJob struct {
	*record.Job
	Variables []byte        // JSON object
	UserTask  *ListenerTask // set for task listener jobs
}

// Activated is the response to ActivateJobs.
type Activated struct {
	Jobs []ActivatedJob
	Next *JobCursor // set if the scan stopped at a limit other than Max, so more jobs may follow
}

// Limits on the jobs that one ActivateJobs skips: those that the caller may not work on, and those too large to return.
const (
	maxForbiddenJobs  = 2000
	maxOversizedBytes = 16 << 20
)

// Execute implements Command.
func (c *ActivateJobs) Execute(tx *Tx, call Call) (any, *Rejection) {
	out, forbidden := &Activated{}, 0
	from := c.From
	if from == nil {
		from = &JobCursor{}
	}
	tenants := c.Tenants
	if len(tenants) == 0 {
		tenants = []string{DefaultTenant}
	}
	h := &activationBuilder{ActivateJobs: c, out: out}
	for t := from.Tenant; t < len(tenants) && out.Next == nil; t++ {
		w := JobQueue{tenants[t], c.Type}
		begin := tx.engine.firstActivatable[w]
		if t == from.Tenant {
			begin = max(begin, from.Job)
		}
		oldest, left := int64(math.MaxInt64), int64(math.MaxInt64) // left: the oldest skipped job
		tx.State.EachActivatable(w.Tenant, c.Type, begin, func(key int64) bool {
			if oldest = key; len(out.Jobs) >= c.Max {
				return false
			}
			j := tx.State.Job(key)
			switch {
			case forbidden >= maxForbiddenJobs || h.oversizedBytes >= maxOversizedBytes:
				out.Next = &JobCursor{t, key}
			case j == nil:
			case !call.Caller.canWorkOn(j.DefinitionID):
				left = min(left, key)
				forbidden++
			case !h.add(tx, j):
				out.Next = &JobCursor{t, key}
			default:
				oldest = math.MaxInt64 // the job is no longer activatable
			}
			return out.Next == nil
		})
		if begin <= tx.engine.firstActivatable[w] { // a resumed scan has not seen the older jobs
			tx.engine.setFirstActivatable(w, min(oldest, left))
			if out.Next == nil && min(oldest, left) == math.MaxInt64 {
				tx.Jobs.retractAnnouncement(w)
			}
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
}

// add activates j, or withholds it if no worker can process it. It returns false if the response is full.
func (h *activationBuilder) add(tx *Tx, j *record.Job) bool {
	if tx.Scheduler.isStopped(j.RootInstance) { // the job could not be completed
		tx.State.RemoveActivatable(j)
		j.Withheld = true
		tx.State.PutJob(j)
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
	if size > maxActivationBytes {
		h.oversizedBytes += size
		tx.Jobs.withholdOversized(j, size)
		return true
	}
	if h.bytes += size; h.bytes > maxActivationBytes {
		return false
	}
	tx.Jobs.activate(j, h.ActivateJobs)
	h.out.Jobs = append(h.out.Jobs, ActivatedJob{Job: j, Variables: vars, UserTask: task})
	return true
}

// ReturnJobs makes activated jobs that never reached their worker activatable again.
type ReturnJobs struct{ Jobs []ActivatedJob } // all of one partition

// Execute implements Command.
func (c *ReturnJobs) Execute(tx *Tx, _ Call) (any, *Rejection) {
	for _, activated := range c.Jobs {
		if j := tx.State.Job(activated.Key); j != nil && j.Activated && j.Deadline == activated.Deadline {
			tx.Jobs.unindex(j)
			j.Activated = false
			tx.State.PutJob(j)
			tx.Jobs.makeActivatable(j)
		}
	}
	return nil, nil
}

// setFirstActivatable records that no activatable job of a queue has a key below oldest.
func (e *Engine) setFirstActivatable(w JobQueue, oldest int64) {
	evictIfFull(e.firstActivatable)
	e.firstActivatable[w] = oldest
}

// activate locks j for the worker of c.
func (js *Jobs) activate(j *record.Job, c *ActivateJobs) {
	js.tx.State.RemoveActivatable(j)
	j.Activated, j.Worker, j.Deadline = true, c.Worker, js.tx.now+c.Timeout
	js.tx.out.Counts.Jobs[jobActivated]++
	js.tx.State.PutJob(j)
	scheduleDue(js.tx, state.Due{At: j.Deadline, Kind: state.DueJob, Key: j.Key})
}

// withholdOversized raises an incident for a job whose variables exceed maxActivationBytes.
func (js *Jobs) withholdOversized(j *record.Job, size int) {
	n := js.tx.Instances.Node(j.ElementInstance)
	js.tx.State.RemoveActivatable(j)
	j.State, j.RetryAt, j.Withheld, j.UpdatedAt = jobFailed, 0, true, js.tx.now
	js.tx.State.PutJob(j)
	js.tx.Emit(j)
	js.tx.Incidents.Raise(n, &Failure{Type: messageSizeExceeded, Job: j.Key, Message: fmt.Sprintf(
		"Job %d cannot be activated: its variables take at least %d bytes, and a response is limited to %d. "+
			"Make the variables smaller, or let the worker fetch only what it needs, and resolve the incident.",
		j.Key, size, maxActivationBytes)})
}
