package rest

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const nounProcessInstance = "process instance"

func (qh queryHandlers) registerProcessInstances(h *contract.Handlers) {
	h.SearchProcessInstances = func(
		ctx context.Context, in *contract.SearchProcessInstancesInput,
	) (*contract.ProcessInstanceSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).ProcessInstances,
			toProcessInstance)
		return &contract.ProcessInstanceSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetProcessInstance = func(
		ctx context.Context, in *contract.GetProcessInstanceInput,
	) (*contract.ProcessInstanceResult, error) {
		return getByKey(ctx, qh.api, nounProcessInstance, in.ProcessInstanceKey, qh.api.view(ctx).ProcessInstance,
			returningPointer(toProcessInstance))
	}
	h.GetProcessInstanceCallHierarchy = func(
		ctx context.Context, in *contract.GetProcessInstanceCallHierarchyInput,
	) (*contract.GetProcessInstanceCallHierarchyResult, error) {
		return getByKey(ctx, qh.api, nounProcessInstance, in.ProcessInstanceKey, qh.api.view(ctx).CallHierarchy,
			toCallHierarchy)
	}
	h.GetProcessInstanceSequenceFlows = qh.sequenceFlows
	h.SearchProcessInstanceIncidents = func(
		ctx context.Context, in *contract.SearchProcessInstanceIncidentsInput,
	) (*contract.IncidentSearchQueryResult, error) {
		page, items, err := runSearchWithin(ctx, qh.api, nounProcessInstance, in.ProcessInstanceKey,
			search.FromRequest(&in.Body),
			qh.api.view(ctx).ProcessInstanceIncidents, toIncident)
		return &contract.IncidentSearchQueryResult{Page: page, Items: items}, err
	}
}

// sequenceFlows returns the sequence flows that an instance has taken. As in Camunda 8, an unknown instance yields an
// empty list.
func (qh queryHandlers) sequenceFlows(
	ctx context.Context, in *contract.GetProcessInstanceSequenceFlowsInput,
) (*contract.ProcessInstanceSequenceFlowsQueryResult, error) {
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	out := &contract.ProcessInstanceSequenceFlowsQueryResult{Items: []contract.ProcessInstanceSequenceFlowResult{}}
	i, err := qh.api.view(ctx).ProcessInstance(ctx, int64(in.ProcessInstanceKey))
	if errors.Is(err, search.ErrNotFound) {
		return out, nil
	}
	if err != nil {
		return nil, searchProblem(err)
	}
	flows, err := qh.api.view(ctx).SequenceFlows(ctx, i)
	if err != nil {
		return nil, searchProblem(err)
	}
	for _, id := range flows {
		out.Items = append(out.Items, contract.ProcessInstanceSequenceFlowResult{
			SequenceFlowID:         fmt.Sprintf("%d_%s", i.Key, id),
			ElementID:              id,
			ProcessInstanceKey:     in.ProcessInstanceKey,
			RootProcessInstanceKey: contract.NonZero(contract.ProcessInstanceKey(i.RootKey)),
			ProcessDefinitionKey:   contract.ProcessDefinitionKey(i.Definition.Key),
			ProcessDefinitionID:    i.Definition.ID,
			TenantID:               i.TenantID,
		})
	}
	return out, nil
}

func toProcessInstance(r *record.ProcessInstance) contract.ProcessInstanceResult {
	return contract.ProcessInstanceResult{
		ProcessInstanceKey:          contract.ProcessInstanceKey(r.Key),
		ProcessDefinitionKey:        contract.ProcessDefinitionKey(r.Definition.Key),
		ProcessDefinitionID:         r.Definition.ID,
		ProcessDefinitionName:       contract.NonZero(r.Definition.Name),
		ProcessDefinitionVersion:    r.Definition.Version,
		ProcessDefinitionVersionTag: contract.NonZero(r.Definition.VersionTag),
		StartDate:                   toTime(r.StartedAt),
		SuspendedDate:               optionalTime(r.SuspendedAt),
		EndDate:                     optionalTime(r.EndedAt),
		State:                       contract.ProcessInstanceState(r.State),
		HasIncident:                 r.HasIncident,
		TenantID:                    r.TenantID,
		ParentProcessInstanceKey:    optionalKey[contract.ProcessInstanceKey](r.ParentKey),
		ParentElementInstanceKey:    optionalKey[contract.ElementInstanceKey](r.ParentElement),
		RootProcessInstanceKey:      optionalKey[contract.ProcessInstanceKey](r.RootKey),
		Tags:                        r.Tags,
		BusinessID:                  contract.NonZero(r.BusinessID),
	}
}

// toCallHierarchy converts a chain of instances. An unnamed process is shown by its ID.
func toCallHierarchy(chain []record.ProcessInstance) *contract.GetProcessInstanceCallHierarchyResult {
	out := make(contract.GetProcessInstanceCallHierarchyResult, len(chain))
	for i, r := range chain {
		name := r.Definition.Name
		if name == "" {
			name = r.Definition.ID
		}
		out[i] = contract.ProcessInstanceCallHierarchyEntry{ProcessInstanceKey: contract.ProcessInstanceKey(r.Key),
			ProcessDefinitionKey: contract.ProcessDefinitionKey(r.Definition.Key), ProcessDefinitionName: name}
	}
	return &out
}
