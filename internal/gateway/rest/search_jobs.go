package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerJobs(h *contract.Handlers) {
	h.SearchJobs = func(ctx context.Context, in *contract.SearchJobsInput) (*contract.JobSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).Jobs, toJob)
		return &contract.JobSearchQueryResult{Page: page, Items: items}, err
	}
}

func toJob(r *record.Job) contract.JobSearchResult {
	return contract.JobSearchResult{
		JobKey:                   contract.JobKey(r.Key),
		Type:                     r.Type,
		Kind:                     contract.JobKind(r.JobKind),
		ListenerEventType:        contract.JobListenerEventType(r.ListenerEvent),
		State:                    contract.JobState(r.State),
		Worker:                   r.Worker,
		Retries:                  r.Retries,
		CustomHeaders:            customHeaders(r.Headers),
		Deadline:                 optionalTime(r.Deadline),
		ErrorCode:                contract.NonZero(r.ErrorCode),
		ErrorMessage:             contract.NonZero(r.ErrorMessage),
		HasFailedWithRetriesLeft: r.FailedRetriesLeft,
		IsDenied:                 contract.Some(r.Denied),
		DeniedReason:             contract.NonZero(r.DeniedReason),
		CreationTime:             optionalTime(r.CreatedAt),
		LastUpdateTime:           optionalTime(r.UpdatedAt),
		EndTime:                  optionalTime(r.EndedAt),
		ProcessDefinitionKey:     contract.ProcessDefinitionKey(r.DefinitionKey),
		ProcessDefinitionID:      r.DefinitionID,
		ProcessInstanceKey:       contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey:   optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ElementID:                contract.NonZero(r.ElementID),
		ElementInstanceKey:       contract.ElementInstanceKey(r.ElementInstance),
		BusinessID:               contract.NonZero(r.BusinessID),
		Priority:                 r.Priority,
		TenantID:                 r.TenantID,
	}
}
