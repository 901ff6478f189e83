package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerMessages(h *contract.Handlers) {
	h.SearchMessageSubscriptions = func(
		ctx context.Context, in *contract.SearchMessageSubscriptionsInput,
	) (*contract.MessageSubscriptionSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).MessageSubscriptions,
			qh.toMessageSubscription)
		return &contract.MessageSubscriptionSearchQueryResult{Page: page, Items: items}, err
	}
	h.SearchCorrelatedMessageSubscriptions = func(
		ctx context.Context, in *contract.SearchCorrelatedMessageSubscriptionsInput,
	) (*contract.CorrelatedMessageSubscriptionSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).Correlations, toCorrelation)
		return &contract.CorrelatedMessageSubscriptionSearchQueryResult{Page: page, Items: items}, err
	}
}

func (qh queryHandlers) toMessageSubscription(r *record.MessageSubscription) contract.MessageSubscriptionResult {
	kind := contract.MessageSubscriptionTypeProcessEvent
	if r.ElementInstance == 0 {
		kind = contract.MessageSubscriptionTypeStartEvent
	}
	definition, properties := qh.api.unrestricted.DefinitionOf(r), make(map[string]string, len(r.ToolProperties))
	for _, p := range r.ToolProperties {
		properties[p.Name] = p.Value
	}
	return contract.MessageSubscriptionResult{
		ProcessDefinitionName:    contract.NonZero(definition.Name),
		ProcessDefinitionVersion: contract.NonZero(definition.Version),
		ToolName:                 contract.NonZero(r.ToolName),
		ToolProperties:           properties,
		InboundConnectorType:     contract.NonZero(r.ConnectorType),
		MessageSubscriptionType:  kind,
		MessageSubscriptionKey:   contract.MessageSubscriptionKey(r.Key),
		MessageSubscriptionState: contract.MessageSubscriptionState(r.State),
		MessageName:              r.MessageName,
		CorrelationKey:           contract.NonZero(r.CorrelationKey),
		LastUpdatedDate:          toTime(r.UpdatedAt),
		ProcessDefinitionKey:     optionalKey[contract.ProcessDefinitionKey](r.DefinitionKey),
		ProcessDefinitionID:      r.DefinitionID,
		ProcessInstanceKey:       optionalKey[contract.ProcessInstanceKey](r.ProcessInstance),
		RootProcessInstanceKey:   optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ElementID:                r.ElementID,
		ElementInstanceKey:       optionalKey[contract.ElementInstanceKey](r.ElementInstance),
		BusinessID:               contract.NonZero(r.BusinessID),
		TenantID:                 r.TenantID,
	}
}

func toCorrelation(r *record.Correlation) contract.CorrelatedMessageSubscriptionResult {
	return contract.CorrelatedMessageSubscriptionResult{
		SubscriptionKey:        contract.MessageSubscriptionKey(r.SubscriptionKey),
		MessageKey:             contract.MessageKey(r.MessageKey),
		MessageName:            r.MessageName,
		CorrelationKey:         contract.NonZero(r.CorrelationKey),
		CorrelationTime:        toTime(r.CorrelatedAt),
		PartitionID:            r.Partition,
		ProcessDefinitionKey:   contract.ProcessDefinitionKey(r.DefinitionKey),
		ProcessDefinitionID:    r.DefinitionID,
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ElementID:              r.ElementID,
		ElementInstanceKey:     optionalKey[contract.ElementInstanceKey](r.ElementInstance),
		BusinessID:             contract.NonZero(r.BusinessID),
		TenantID:               r.TenantID,
	}
}
