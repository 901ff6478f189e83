package tuttitest

import (
	"slices"

	"github.com/tutti-io/tutti/client"
)

// Job is a job that the test handles manually instead of through a mock.
type Job struct {
	i      *Instance
	result client.JobSearchResult
}

// Job returns the oldest open job at an element. It stops the test if there is none.
func (i *Instance) Job(elementID string) *Job {
	i.c.t.Helper()
	i.c.waitIfDirty()
	q := client.JobSearchQuery{
		Page:   client.Limit(pageSize),
		Filter: client.JobFilter{ProcessInstanceKey: client.Eq(i.key), ElementID: client.Eq(elementID)}.OnlyOpen(),
	}
	open := collect(i.c, "jobs", i.c.internalClient.AllJobs(i.c.ctx, q))
	if len(open) == 0 {
		i.c.t.Fatalf("%s: expected a job at %s, but there is none%s", i, elementID, i.summary())
	}
	return &Job{i, slices.MinFunc(open, func(a, b client.JobSearchResult) int { return compareKeys(a.JobKey, b.JobKey) })}
}

// Result returns the job's data at the time of the lookup.
func (j *Job) Result() client.JobSearchResult { return j.result }

// HasType asserts the job's type.
func (j *Job) HasType(jobType string) *Job {
	j.i.c.t.Helper()
	if j.result.Type != jobType {
		j.i.fail("job at %s: expected the type %q, but it is %q", j.result.ElementID.Or(""), jobType, j.result.Type)
	}
	return j
}

// HasHeader asserts a header of the job.
func (j *Job) HasHeader(name, value string) *Job {
	j.i.c.t.Helper()
	if got, ok := j.result.CustomHeaders[name]; !ok || got != value {
		j.i.fail("job at %s: expected the header %s to be %q, but it is %q", j.result.ElementID.Or(""), name, value, got)
	}
	return j
}

// HasRetries asserts the job's remaining retries.
func (j *Job) HasRetries(n int) *Job {
	j.i.c.t.Helper()
	if j.result.Retries != n {
		j.i.fail("job at %s: expected %s, but there are %d", j.result.ElementID.Or(""), plural(n, "retry", "retries"),
			j.result.Retries)
	}
	return j
}

// HasPriority asserts the job's priority.
func (j *Job) HasPriority(priority int) *Job {
	j.i.c.t.Helper()
	if j.result.Priority != priority {
		j.i.fail("job at %s: expected the priority %d, but it is %d", j.result.ElementID.Or(""), priority, j.result.Priority)
	}
	return j
}

// Complete completes the job. variables may be nil.
func (j *Job) Complete(variables any) {
	j.i.c.t.Helper()
	j.CompleteWith(client.JobCompletionRequest{Variables: j.i.c.vars(variables)})
}

// CompleteWith completes the job with a full request, which may include a listener or ad-hoc sub-process result.
func (j *Job) CompleteWith(body client.JobCompletionRequest) {
	j.i.c.t.Helper()
	j.checkAndWait("completing", j.i.c.client.CompleteJob(j.i.c.ctx, j.result.JobKey, body))
}

// Fail fails the job and decrements its retries.
func (j *Job) Fail(message string) {
	j.i.c.t.Helper()
	body := client.JobFailRequest{Retries: max(j.result.Retries-1, 0), ErrorMessage: message}
	j.checkAndWait("failing", j.i.c.client.FailJob(j.i.c.ctx, j.result.JobKey, body))
}

// Throw ends the job with a BPMN error. The variables, if any, become those of the event that catches it.
func (j *Job) Throw(code string, variables any) {
	j.i.c.t.Helper()
	body := client.JobErrorRequest{ErrorCode: code, Variables: j.i.c.vars(variables)}
	j.checkAndWait("throwing an error from", j.i.c.client.ThrowJobError(j.i.c.ctx, j.result.JobKey, body))
}

// checkAndWait stops the test if a job command failed, and otherwise waits until the cluster is idle.
func (j *Job) checkAndWait(what string, err error) {
	j.i.c.t.Helper()
	if err != nil {
		j.i.c.t.Fatalf("%s: %s the job at %s: %v", j.i, what, j.result.ElementID.Or(""), err)
	}
	j.i.c.WaitIdle()
}
