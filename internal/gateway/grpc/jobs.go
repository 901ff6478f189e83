package grpc

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

const (
	streamActivationSize = 32          // jobs per activation; they stay locked while the worker is busy
	streamPollMillis     = 300_000     // long-poll timeout of a stream
	minPollInterval      = time.Second // minimum time between empty polls of a stream
	targetMessageSize    = 1 << 20     // bytes of jobs per response; many clients accept at most 4 MiB
)

// ActivateJobs activates jobs for a worker, long-polling if there are none.
func (g *Gateway) ActivateJobs(r *protocol.ActivateJobsRequest, stream protocol.Gateway_ActivateJobsServer) error {
	body := fields{
		"type":              r.Type,
		"worker":            nonZero(r.Worker),
		"timeout":           r.Timeout,
		"maxJobsToActivate": r.MaxJobsToActivate,
		"fetchVariable":     nonEmpty(r.FetchVariable),
		"requestTimeout":    nonZero(r.RequestTimeout),
		"tenantIds":         nonEmpty(r.TenantIds),
		"tenantFilter":      r.TenantFilter.String(),
		"withLease":         nonZero(r.WithLease),
	}
	return g.activate(stream.Context(), body, func(jobs []*protocol.ActivatedJob) (delivered int, err error) {
		for delivered < len(jobs) && err == nil {
			n, bytes := 0, 0
			for _, j := range jobs[delivered:] {
				if bytes += proto.Size(j); n > 0 && bytes > targetMessageSize {
					break
				}
				n++
			}
			if err = stream.Send(&protocol.ActivateJobsResponse{Jobs: jobs[delivered : delivered+n]}); err == nil {
				delivered += n
			}
		}
		return delivered, err
	})
}

// StreamActivatedJobs pushes jobs to a worker, subject to flow control, until the worker disconnects.
func (g *Gateway) StreamActivatedJobs(
	r *protocol.StreamActivatedJobsRequest, stream protocol.Gateway_StreamActivatedJobsServer,
) error {
	body := fields{
		"type":              r.Type,
		"worker":            nonZero(r.Worker),
		"timeout":           r.Timeout,
		"maxJobsToActivate": streamActivationSize,
		"fetchVariable":     nonEmpty(r.FetchVariable),
		"requestTimeout":    streamPollMillis,
		"tenantIds":         nonEmpty(r.TenantIds),
		"tenantFilter":      r.TenantFilter.String(),
		"withLease":         nonZero(r.WithLease),
	}
	for {
		began, gotJobs := time.Now(), false
		err := g.activate(stream.Context(), body, func(jobs []*protocol.ActivatedJob) (delivered int, err error) {
			gotJobs = true
			for _, j := range jobs {
				if err := stream.Send(j); err != nil { // blocks while the worker is not reading
					return delivered, err
				}
				delivered++
			}
			return delivered, nil
		})
		// The server releases the jobs of an activation that has timed out, so the stream can continue. It also
		// outlasts a refused activation.
		isRefused := status.Code(err) == codes.ResourceExhausted && !gotJobs
		if err != nil && (status.Code(err) != codes.DeadlineExceeded && !isRefused || stream.Context().Err() != nil) {
			return err
		}
		// The poll returned early because the limit on waiting polls or a quota is reached.
		if !gotJobs && time.Since(began) < minPollInterval {
			select {
			case <-stream.Context().Done():
			case <-time.After(minPollInterval):
			}
		}
	}
}

// deliveryError reports that only some activated jobs reached the worker.
type deliveryError struct {
	error
	delivered int
}

// Delivered returns the number of jobs that were sent.
func (b *deliveryError) Delivered() int { return b.delivered }

func (b *deliveryError) Unwrap() error { return b.error }

// GRPCStatus returns the status of the underlying error.
func (b *deliveryError) GRPCStatus() *status.Status { return status.Convert(b.error) }

const activationPath = "/jobs/activation"

// activate activates jobs and passes them to deliver. Jobs that are not delivered are released.
func (g *Gateway) activate(
	ctx context.Context, body fields, deliver func([]*protocol.ActivatedJob) (delivered int, err error),
) error {
	return callTyped(ctx, g, activationPath, body, func(found *contract.JobActivationResult) error {
		jobs := make([]*protocol.ActivatedJob, len(found.Jobs))
		for i := range jobs {
			jobs[i] = toActivatedJob(&found.Jobs[i])
		}
		if len(jobs) == 0 {
			return nil
		}
		if delivered, err := deliver(jobs); err != nil {
			return &deliveryError{err, delivered}
		}
		return nil
	})
}

func toActivatedJob(j *contract.ActivatedJobResult) *protocol.ActivatedJob {
	out := &protocol.ActivatedJob{
		Key:                      int64(j.JobKey),
		Type:                     j.Type,
		ProcessInstanceKey:       int64(j.ProcessInstanceKey),
		BpmnProcessId:            j.ProcessDefinitionID,
		ProcessDefinitionVersion: j.ProcessDefinitionVersion,
		ProcessDefinitionKey:     int64(j.ProcessDefinitionKey),
		ElementId:                j.ElementID,
		ElementInstanceKey:       int64(j.ElementInstanceKey),
		CustomHeaders:            string(j.CustomHeaders),
		Worker:                   j.Worker,
		Retries:                  j.Retries,
		Deadline:                 j.Deadline,
		Variables:                string(j.Variables),
		TenantId:                 j.TenantID,
		Tags:                     j.Tags,
		Priority:                 j.Priority,
		BusinessId:               j.BusinessID.Value(),
		JobLeaseToken:            optional(j.JobLeaseToken),
		PhysicalTenantId:         j.PhysicalTenantID,
		Kind:                     protocol.ActivatedJob_JobKind(protocol.ActivatedJob_JobKind_value[string(j.Kind)]),
		ListenerEventType: protocol.ActivatedJob_ListenerEventType(
			protocol.ActivatedJob_ListenerEventType_value[string(j.ListenerEventType)]),
	}
	if t := j.UserTask; t != nil {
		out.UserTask = &protocol.UserTaskProperties{
			Action:            &t.Action,
			Assignee:          optional(t.Assignee),
			CandidateGroups:   t.CandidateGroups,
			CandidateUsers:    t.CandidateUsers,
			ChangedAttributes: t.ChangedAttributes,
			DueDate:           optional(t.DueDate),
			FollowUpDate:      optional(t.FollowUpDate),
			FormKey:           optionalKey(t.FormKey),
			UserTaskKey:       optionalKey(t.UserTaskKey),
			Priority:          optional(t.Priority),
		}
	}
	return out
}

// parseKey converts a REST key to an integer. An empty key becomes 0.
func parseKey[K ~string](k K) int64 {
	n, _ := strconv.ParseInt(string(k), 10, 64)
	return n
}

func optional[T any](v contract.Opt[T]) *T {
	if value, ok := v.Get(); ok {
		return &value
	}
	return nil
}

func optionalKey[K ~int64](k contract.Opt[K]) *int64 {
	if value, ok := k.Get(); ok {
		n := int64(value)
		return &n
	}
	return nil
}

// CompleteJob completes a job.
func (g *Gateway) CompleteJob(
	ctx context.Context, r *protocol.CompleteJobRequest,
) (*protocol.CompleteJobResponse, error) {
	body := fields{
		"variables":     rawJSON(r.Variables),
		"jobLeaseToken": nonZero(r.GetJobLeaseToken()),
		"businessId":    deref(r.BusinessId),
	}
	if r.Result != nil {
		body["result"] = jobResult(r.Result)
	}
	return &protocol.CompleteJobResponse{}, g.call(ctx, http.MethodPost, "/jobs/"+formatKey(r.JobKey)+"/completion", body,
		nil)
}

// jobResult converts the result of a task listener job or an ad-hoc sub-process job.
func jobResult(r *protocol.JobResult) fields {
	var elements []fields
	for _, e := range r.ActivateElements {
		elements = append(elements, fields{"elementId": e.ElementId, "variables": rawJSON(e.Variables)})
	}
	out := fields{
		"type":                           nonZero(r.GetType()),
		"denied":                         deref(r.Denied),
		"deniedReason":                   deref(r.DeniedReason),
		"activateElements":               nonEmpty(elements),
		"isCompletionConditionFulfilled": deref(r.IsCompletionConditionFulfilled),
		"isCancelRemainingInstances":     deref(r.IsCancelRemainingInstances),
	}
	if c := r.Corrections; c != nil {
		corrections := fields{
			"assignee":     deref(c.Assignee),
			"dueDate":      deref(c.DueDate),
			"followUpDate": deref(c.FollowUpDate),
			"priority":     deref(c.Priority),
		}
		if c.CandidateUsers != nil {
			corrections["candidateUsers"] = append([]string{}, c.CandidateUsers.Values...)
		}
		if c.CandidateGroups != nil {
			corrections["candidateGroups"] = append([]string{}, c.CandidateGroups.Values...)
		}
		out["corrections"] = corrections
	}
	return out
}

// FailJob marks a job as failed and sets its remaining retries.
func (g *Gateway) FailJob(ctx context.Context, r *protocol.FailJobRequest) (*protocol.FailJobResponse, error) {
	return &protocol.FailJobResponse{}, g.call(ctx, http.MethodPost, "/jobs/"+formatKey(r.JobKey)+"/failure", fields{
		"retries":       r.Retries,
		"errorMessage":  nonZero(r.ErrorMessage),
		"retryBackOff":  nonZero(r.RetryBackOff),
		"variables":     rawJSON(r.Variables),
		"jobLeaseToken": nonZero(r.GetJobLeaseToken()),
	}, nil)
}

// ThrowError throws a BPMN error from a job.
func (g *Gateway) ThrowError(ctx context.Context, r *protocol.ThrowErrorRequest) (*protocol.ThrowErrorResponse, error) {
	return &protocol.ThrowErrorResponse{}, g.call(ctx, http.MethodPost, "/jobs/"+formatKey(r.JobKey)+"/error", fields{
		"errorCode":     r.ErrorCode,
		"errorMessage":  nonZero(r.ErrorMessage),
		"variables":     rawJSON(r.Variables),
		"jobLeaseToken": nonZero(r.GetJobLeaseToken()),
	}, nil)
}

// UpdateJobRetries sets the remaining retries of a job.
func (g *Gateway) UpdateJobRetries(
	ctx context.Context, r *protocol.UpdateJobRetriesRequest,
) (*protocol.UpdateJobRetriesResponse, error) {
	return &protocol.UpdateJobRetriesResponse{}, g.updateJob(ctx, r.JobKey, fields{"retries": r.Retries},
		r.OperationReference, r.GetJobLeaseToken())
}

// UpdateJobTimeout changes the deadline of an activated job.
func (g *Gateway) UpdateJobTimeout(
	ctx context.Context, r *protocol.UpdateJobTimeoutRequest,
) (*protocol.UpdateJobTimeoutResponse, error) {
	return &protocol.UpdateJobTimeoutResponse{}, g.updateJob(ctx, r.JobKey, fields{"timeout": r.Timeout},
		r.OperationReference, r.GetJobLeaseToken())
}

// UpdateJobPriority changes the priority of a job.
func (g *Gateway) UpdateJobPriority(
	ctx context.Context, r *protocol.UpdateJobPriorityRequest,
) (*protocol.UpdateJobPriorityResponse, error) {
	if r.Priority == nil {
		return nil, status.Error(codes.InvalidArgument, "the field priority is required")
	}
	return &protocol.UpdateJobPriorityResponse{}, g.updateJob(ctx, r.JobKey, fields{"priority": *r.Priority},
		r.OperationReference, r.GetJobLeaseToken())
}

func (g *Gateway) updateJob(ctx context.Context, job int64, changeset fields, reference *uint64, lease string) error {
	return g.call(ctx, http.MethodPatch, "/jobs/"+formatKey(job), fields{
		"changeset":          changeset,
		"operationReference": deref(reference),
		"jobLeaseToken":      nonZero(lease),
	}, nil)
}

// ResolveIncident resolves an incident and retries the failed step.
func (g *Gateway) ResolveIncident(
	ctx context.Context, r *protocol.ResolveIncidentRequest,
) (*protocol.ResolveIncidentResponse, error) {
	return &protocol.ResolveIncidentResponse{}, g.call(ctx, http.MethodPost,
		"/incidents/"+formatKey(r.IncidentKey)+"/resolution", fields{"operationReference": deref(r.OperationReference)}, nil)
}
