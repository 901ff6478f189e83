package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const nounElementInstance = "element instance"

func (qh queryHandlers) registerElementInstances(h *contract.Handlers) {
	h.SearchElementInstances = func(
		ctx context.Context, in *contract.SearchElementInstancesInput,
	) (*contract.ElementInstanceSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).ElementInstances,
			toElementInstance)
		return &contract.ElementInstanceSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetElementInstance = func(
		ctx context.Context, in *contract.GetElementInstanceInput,
	) (*contract.ElementInstanceResult, error) {
		return getByKey(ctx, qh.api, nounElementInstance, in.ElementInstanceKey, qh.api.view(ctx).ElementInstance,
			returningPointer(toElementInstance))
	}
	h.SearchElementInstanceIncidents = func(
		ctx context.Context, in *contract.SearchElementInstanceIncidentsInput,
	) (*contract.IncidentSearchQueryResult, error) {
		page, items, err := runSearchWithin(ctx, qh.api, nounElementInstance, in.ElementInstanceKey,
			search.FromRequest(&in.Body),
			qh.api.view(ctx).ElementInstanceIncidents, toIncident)
		return &contract.IncidentSearchQueryResult{Page: page, Items: items}, err
	}
}

func toElementInstance(r *record.ElementInstance) contract.ElementInstanceResult {
	return contract.ElementInstanceResult{
		ElementInstanceKey:     contract.ElementInstanceKey(r.Key),
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ProcessDefinitionKey:   contract.ProcessDefinitionKey(r.DefinitionKey),
		ProcessDefinitionID:    r.DefinitionID,
		StartDate:              toTime(r.StartedAt),
		EndDate:                optionalTime(r.EndedAt),
		ElementID:              r.ElementID,
		ElementName:            r.ElementName,
		Type:                   contract.ElementInstanceType(r.Type),
		State:                  contract.ElementInstanceState(r.State),
		HasIncident:            r.HasIncident,
		IncidentKey:            optionalKey[contract.IncidentKey](r.IncidentKey),
		TenantID:               r.TenantID,
	}
}
