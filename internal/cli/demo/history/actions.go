package history

import (
	"context"
	"fmt"
	"iter"

	"github.com/tutti-io/tutti/client"
)

func (i *instance) start(ctx context.Context) error {
	started, err := i.Cluster.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: i.cohort.process.id, BusinessID: i.businessID, Variables: client.Vars(i.variables)})
	if err == nil {
		i.key = started.ProcessInstanceKey
	}
	return err
}

// activateJobs activates the jobs of a step. It runs directly after their creation, so no other instance has an
// available job of the type.
func (i *instance) activateJobs(ctx context.Context, s step) error {
	request := client.JobActivationRequest{
		Type: s.id(), Worker: fmt.Sprintf("%s-%d", i.cohort.process.id, 1+i.random.IntN(2)), Timeout: client.Duration(day),
		MaxJobsToActivate: i.jobCount(s), FetchVariable: []string{"reference"},
		WithLease: client.NotNull(s.kind == agentTask),
	}
	for len(i.jobs) < i.jobCount(s) {
		activated, err := i.Cluster.ActivateJobs(ctx, request)
		if err != nil {
			return err
		}
		if len(activated.Jobs) == 0 {
			return fmt.Errorf("expected a job of type %s, found none", s.id())
		}
		i.jobs = append(i.jobs, activated.Jobs...)
	}
	return nil
}

func (i *instance) nextJob() (job client.ActivatedJobResult) {
	job, i.jobs = i.jobs[0], i.jobs[1:]
	return job
}

func (i *instance) completeJob(ctx context.Context, s step) error {
	job := i.nextJob()
	if s.kind == agentTask {
		if err := i.reportConversation(ctx, job); err != nil {
			return err
		}
	}
	return i.Cluster.CompleteJob(ctx, job.JobKey,
		client.JobCompletionRequest{Variables: client.Vars(s.result), JobLeaseToken: job.JobLeaseToken.Or("")})
}

func (i *instance) failJob(ctx context.Context) error {
	return i.Cluster.FailJob(ctx, i.nextJob().JobKey, client.JobFailRequest{
		ErrorMessage: fmt.Sprintf("%s (request ID %08x)", i.cohort.errorMessage, i.random.Uint32())})
}

func (i *instance) resolveIncident(ctx context.Context) error {
	incident, err := first(i.Cluster.AllProcessInstanceIncidents(ctx, i.key, client.IncidentSearchQuery{}))
	if err != nil {
		return err
	}
	return i.users[operator].Resolve(ctx, incident.IncidentKey)
}

func (i *instance) claimTask(ctx context.Context, assignee string) error {
	task, err := first(i.Cluster.AllUserTasks(ctx, client.UserTaskSearchQuery{
		Filter: client.UserTaskFilter{ProcessInstanceKey: client.Eq(i.key)}}))
	if err != nil {
		return err
	}
	i.task = task.UserTaskKey
	return i.users[assignee].AssignUserTask(ctx, i.task,
		client.UserTaskAssignmentRequest{Assignee: assignee, AllowOverride: client.NotNull(false)})
}

func (i *instance) completeJobBasedTask(ctx context.Context, s step) error {
	job, err := first(i.Cluster.AllJobs(ctx, client.JobSearchQuery{
		Filter: client.JobFilter{ProcessInstanceKey: client.Eq(i.key), ElementID: client.Eq(s.id())}}))
	if err != nil {
		return err
	}
	return i.users[teamLead].CompleteJob(ctx, job.JobKey, client.JobCompletionRequest{Variables: client.Vars(s.result)})
}

// first returns the first search result, or an error if there is none.
func first[T any](found iter.Seq2[T, error]) (zero T, _ error) {
	for item, err := range found {
		return item, err
	}
	return zero, fmt.Errorf("expected a %T, found none", zero)
}
