package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerIncidents(h *contract.Handlers) {
	h.SearchIncidents = func(
		ctx context.Context, in *contract.SearchIncidentsInput,
	) (*contract.IncidentSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).Incidents, toIncident)
		return &contract.IncidentSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetIncident = func(ctx context.Context, in *contract.GetIncidentInput) (*contract.IncidentResult, error) {
		return getByKey(ctx, qh.api, "incident", in.IncidentKey, qh.api.view(ctx).Incident, returningPointer(toIncident))
	}
}

func toIncident(r *record.Incident) contract.IncidentResult {
	return contract.IncidentResult{
		IncidentKey:            contract.IncidentKey(r.Key),
		ErrorType:              contract.IncidentErrorType(r.ErrorType),
		ErrorMessage:           r.Message,
		State:                  contract.IncidentState(r.State),
		CreationTime:           toTime(r.CreatedAt),
		ElementID:              r.ElementID,
		ElementInstanceKey:     contract.ElementInstanceKey(r.ElementInstance),
		JobKey:                 optionalKey[contract.JobKey](r.JobKey),
		ProcessDefinitionKey:   contract.ProcessDefinitionKey(r.DefinitionKey),
		ProcessDefinitionID:    r.DefinitionID,
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		TenantID:               r.TenantID,
	}
}
