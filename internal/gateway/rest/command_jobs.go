package rest

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/service"
)

// registerJobCommands sets the handlers that job workers call.
func (a *API) registerJobCommands(h *contract.Handlers) {
	h.ActivateJobs = a.activateJobs
	h.CompleteJob = func(ctx context.Context, in *contract.CompleteJobInput) error {
		doc := cloneVariables(in.Body.Variables)
		_, err := execute[any](ctx, a, &engine.CompleteJob{
			Key:        int64(in.JobKey),
			Variables:  doc,
			Task:       taskResult(in.Body.Result),
			AdHoc:      adHocResult(in.Body.Result),
			LeaseToken: in.Body.JobLeaseToken.Value(),
			BusinessID: in.Body.BusinessID.Value(),
		})
		return err
	}
	h.FailJob = func(ctx context.Context, in *contract.FailJobInput) error {
		doc := cloneVariables(in.Body.Variables)
		_, err := execute[any](ctx, a, &engine.FailJob{Key: int64(in.JobKey), Retries: in.Body.Retries,
			Message: in.Body.ErrorMessage.Value(), Backoff: clampMillis(in.Body.RetryBackOff), Variables: doc,
			LeaseToken: in.Body.JobLeaseToken.Value()})
		return err
	}
	h.ThrowJobError = func(ctx context.Context, in *contract.ThrowJobErrorInput) error {
		doc := cloneVariables(in.Body.Variables)
		_, err := execute[any](ctx, a, &engine.ThrowError{Key: int64(in.JobKey), Code: in.Body.ErrorCode,
			Message: in.Body.ErrorMessage.Value(), Variables: doc, LeaseToken: in.Body.JobLeaseToken.Value()})
		return err
	}
	h.UpdateJob = func(ctx context.Context, in *contract.UpdateJobInput) error {
		cmd, err := jobUpdate(&in.Body.Changeset)
		if err != nil {
			return err
		}
		cmd.Key, cmd.LeaseToken = int64(in.JobKey), in.Body.JobLeaseToken.Value()
		_, err = execute[any](ctx, a, cmd)
		return err
	}
	h.UpdateJobsBatchOperation = a.batches().updateJobs
}

// jobUpdate converts a changeset to a command without a job key.
func jobUpdate(changes *contract.JobChangeset) (*engine.UpdateJob, error) {
	cmd := &engine.UpdateJob{}
	if r, ok := changes.Retries.Get(); ok {
		cmd.Retries = &r
	}
	if t, ok := changes.Timeout.Get(); ok {
		t = clampMillis(t)
		cmd.Timeout = &t
	}
	if p, ok := changes.Priority.Get(); ok {
		cmd.Priority = &p
	}
	if *cmd == (engine.UpdateJob{}) {
		return nil, invalidField("changeset", "must change retries, timeout or priority, but changes nothing")
	}
	return cmd, nil
}

// adHocResult converts the result of an ad-hoc sub-process job. It returns nil if r is nil.
func adHocResult(r *contract.JobResult) *engine.AdHocResult {
	if r == nil {
		return nil
	}
	out := &engine.AdHocResult{Fulfilled: r.IsCompletionConditionFulfilled, CancelRemaining: r.IsCancelRemainingInstances}
	for _, e := range r.ActivateElements {
		out.Activate = append(out.Activate, engine.Activity{
			ElementID: e.ElementID.Value(),
			Variables: cloneVariables(e.Variables),
		})
	}
	return out
}

// taskResult converts the result of a task listener job. It returns nil if r is nil.
func taskResult(r *contract.JobResult) *engine.TaskResult {
	if r == nil {
		return nil
	}
	out := &engine.TaskResult{Denied: r.Denied.Value(), Reason: r.DeniedReason.Value()}
	if c := r.Corrections; c != nil {
		change := engine.TaskChange{DueDate: changedDate(c.DueDate), FollowUpDate: changedDate(c.FollowUpDate)}
		if v, ok := c.Assignee.Get(); ok {
			change.Assignee = &v
		}
		if c.CandidateUsers != nil {
			change.CandidateUsers = &c.CandidateUsers
		}
		if c.CandidateGroups != nil {
			change.CandidateGroups = &c.CandidateGroups
		}
		if v, ok := c.Priority.Get(); ok {
			change.Priority = &v
		}
		if change != (engine.TaskChange{}) {
			out.Corrections = &change
		}
	}
	return out
}

func (a *API) activateJobs(ctx context.Context, in *contract.ActivateJobsInput) (*contract.JobActivationResult, error) {
	body := &in.Body
	if body.Type == "" {
		return nil, invalidField("type", "must name a job type, but is empty")
	}
	if body.Timeout <= 0 {
		return nil, invalidField("timeout", "must be a positive number of milliseconds")
	}
	if body.MaxJobsToActivate <= 0 {
		return nil, invalidField("maxJobsToActivate", "must be a positive number")
	}
	tenants, err := a.activationTenants(ctx, body)
	if err != nil {
		return nil, err
	}
	cmd := &engine.ActivateJobs{
		Type:    body.Type,
		Worker:  body.Worker.Value(),
		Timeout: clampMillis(body.Timeout),
		Max:     int(body.MaxJobsToActivate),
		Fetch:   body.FetchVariable,
		Tenants: tenants,
		Wait:    capRequestTimeout(body.RequestTimeout.Value()),

		WithLease: body.WithLease.Value(),
	}
	if cmd.Wait == 0 {
		cmd.Wait = a.options.RequestTimeout.Milliseconds()
	}
	checks, delay := deliveryChecks{a}, time.Duration(0)
	if cmd.Wait > 0 && !checks.canGetJobs(ctx, cmd) { // the engine still rejects tenants of others
		delay, cmd.Wait = min(time.Duration(cmd.Wait)*time.Millisecond, deniedPollDelay), -1
	}
	jobs, err := secretHandlers{a}.activate(ctx, cmd)
	if err == nil {
		jobs, err = checks.deliverableJobs(ctx, jobs)
	}
	if err != nil {
		return nil, err
	}
	if delay > 0 && len(jobs) == 0 {
		service.Sleep(ctx, delay)
	}
	a.releaseIfUndelivered(ctx, jobs)
	result := &contract.JobActivationResult{Jobs: make([]contract.ActivatedJobResult, len(jobs))}
	for i := range jobs {
		a.addTraceHeader(&jobs[i])
		fillActivatedJob(&result.Jobs[i], &jobs[i])
	}
	return result, nil
}

// addTraceHeader adds a W3C traceparent custom header to a job, unless the model defines that header.
func (a *API) addTraceHeader(j *engine.ActivatedJob) {
	parent := a.cluster.Traceparent(j.RootInstance, j.Key)
	if parent != "" && !slices.ContainsFunc(j.Headers, func(h record.Header) bool { return h.Name == traceparentHeader }) {
		j.Headers = append(slices.Clone(j.Headers), record.Header{Name: traceparentHeader, Value: parent})
	}
}

const traceparentHeader = "traceparent"

func fillActivatedJob(r *contract.ActivatedJobResult, j *engine.ActivatedJob) {
	*r = contract.ActivatedJobResult{
		Type:                     j.Type,
		ProcessDefinitionID:      j.DefinitionID,
		ProcessDefinitionVersion: j.DefinitionVersion,
		ElementID:                j.ElementID,
		CustomHeaders:            encodeHeaders(j.Headers),
		Worker:                   j.Worker,
		Retries:                  j.Retries,
		Deadline:                 j.Deadline,
		Variables:                orEmptyObject(j.Variables),
		TenantID:                 j.TenantID,
		PhysicalTenantID:         "default",
		JobKey:                   contract.JobKey(j.Key),
		ProcessInstanceKey:       contract.ProcessInstanceKey(j.ProcessInstance),
		ProcessDefinitionKey:     contract.ProcessDefinitionKey(j.DefinitionKey),
		ElementInstanceKey:       contract.ElementInstanceKey(j.ElementInstance),
		Kind:                     contract.JobKind(j.JobKind),
		ListenerEventType:        contract.JobListenerEventType(j.ListenerEvent),
		Tags:                     j.Tags,
		Priority:                 j.Priority,
		BusinessID:               contract.NonZero(j.BusinessID),
		JobLeaseToken:            contract.NonZero(j.LeaseToken),
		RootProcessInstanceKey:   contract.NonZero(contract.ProcessInstanceKey(j.RootInstance)),
	}
	if t := j.UserTask; t != nil {
		r.UserTask = &contract.UserTaskProperties{
			Action:            t.Action,
			Assignee:          contract.NonZero(t.Assignee),
			CandidateGroups:   t.CandidateGroups,
			CandidateUsers:    t.CandidateUsers,
			ChangedAttributes: t.Changed,
			DueDate:           contract.NonZero(t.DueDate),
			FollowUpDate:      contract.NonZero(t.FollowUpDate),
			FormKey:           contract.NonZero(contract.FormKey(t.FormKey)),
			Priority:          contract.Some(t.Priority),
			UserTaskKey:       contract.Some(contract.UserTaskKey(t.Key)),
		}
	}
}

// encodeHeaders encodes custom headers as a JSON object, in model order.
func encodeHeaders(list []record.Header) contract.JSON {
	out := []byte{'{'}
	for i, h := range list {
		if i > 0 {
			out = append(out, ',')
		}
		out = append(append(append(out, quoteJSON(h.Name)...), ':'), quoteJSON(h.Value)...)
	}
	return append(out, '}')
}

func quoteJSON(s string) []byte {
	q, err := json.Marshal(s)
	if err != nil {
		return []byte(`""`)
	}
	return q
}
