package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerAgents(h *contract.Handlers) {
	a := qh.api
	h.SearchAgentDefinitions = func(
		ctx context.Context, in *contract.SearchAgentDefinitionsInput,
	) (*contract.AgentDefinitionSearchQueryResult, error) {
		page, items, err := runSearch(ctx, a, search.FromRequest(&in.Body), a.view(ctx).AgentDefinitions, toAgentDefinition)
		return &contract.AgentDefinitionSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetAgentDefinition = func(
		ctx context.Context, in *contract.GetAgentDefinitionInput,
	) (*contract.AgentDefinitionResult, error) {
		return getByKey(ctx, a, "agent definition", in.AgentDefinitionKey, a.view(ctx).AgentDefinition,
			returningPointer(toAgentDefinition))
	}
	h.SearchAgentInstances = func(
		ctx context.Context, in *contract.SearchAgentInstancesInput,
	) (*contract.AgentInstanceSearchQueryResult, error) {
		page, items, err := runSearch(ctx, a, search.FromRequest(&in.Body), a.view(ctx).AgentInstances, toAgentInstance)
		return &contract.AgentInstanceSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetAgentInstance = func(
		ctx context.Context, in *contract.GetAgentInstanceInput,
	) (*contract.AgentInstanceResult, error) {
		return getByKey(ctx, a, "agent instance", in.AgentInstanceKey, a.view(ctx).AgentInstance,
			returningPointer(toAgentInstance))
	}
	h.SearchAgentInstanceHistory = func(
		ctx context.Context, in *contract.SearchAgentInstanceHistoryInput,
	) (*contract.AgentInstanceHistorySearchQueryResult, error) {
		page, items, err := runSearchWithin(ctx, a, "agent instance", in.AgentInstanceKey, search.FromRequest(&in.Body),
			a.view(ctx).AgentHistory, toAgentHistoryItem)
		return &contract.AgentInstanceHistorySearchQueryResult{Page: page, Items: items}, err
	}
}

func toAgentDefinition(r *record.AgentDefinition) contract.AgentDefinitionResult {
	return contract.AgentDefinitionResult{
		AgentDefinitionKey:          contract.AgentDefinitionKey(r.Key),
		AgentType:                   contract.AgentDefinitionType(r.Type),
		Name:                        r.Name,
		ElementID:                   r.ElementID,
		ProcessDefinitionID:         r.Definition.ID,
		ProcessDefinitionKey:        contract.ProcessDefinitionKey(r.Definition.Key),
		ProcessDefinitionVersion:    r.Definition.Version,
		ProcessDefinitionVersionTag: contract.NonZero(r.Definition.VersionTag),
		TenantID:                    r.TenantID,
	}
}

func toAgentInstance(r *record.AgentInstance) contract.AgentInstanceResult {
	elements := make([]contract.ElementInstanceKey, len(r.ElementInstances))
	for i, key := range r.ElementInstances {
		elements[i] = contract.ElementInstanceKey(key)
	}
	c := &r.Configuration
	return contract.AgentInstanceResult{
		AgentInstanceKey:   contract.AgentInstanceKey(r.Key),
		AgentDefinitionKey: contract.AgentDefinitionKey(r.AgentDefinition),
		Status:             contract.AgentInstanceStatus(r.Status),
		Definition: contract.AgentInstanceDefinitionResult{
			Model:        c.Model,
			Provider:     c.Provider,
			SystemPrompt: contract.MustDecodeEach[contract.AgentInstanceMessageContent](c.SystemPrompt...),
		},
		Metrics: contract.AgentInstanceMetrics{
			InputTokens:             r.Usage.InputTokens,
			OutputTokens:            r.Usage.OutputTokens,
			ModelCalls:              r.Usage.ModelCalls,
			ToolCalls:               r.Usage.ToolCalls,
			ReasoningTokenCount:     r.Usage.ReasoningTokens,
			CacheCreationTokenCount: r.Usage.CacheCreationTokens,
			CacheReadTokenCount:     r.Usage.CacheReadTokens,
		},
		Limits:                      toAgentLimits(c),
		Tools:                       contract.MustDecodeEach[contract.AgentTool](c.Tools...),
		ProcessInstanceKey:          contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey:      contract.ProcessInstanceKey(r.RootInstance),
		ElementID:                   r.ElementID,
		ProcessDefinitionID:         r.Definition.ID,
		ProcessDefinitionKey:        contract.ProcessDefinitionKey(r.Definition.Key),
		ProcessDefinitionVersion:    r.Definition.Version,
		ProcessDefinitionVersionTag: contract.NonZero(r.Definition.VersionTag),
		TenantID:                    r.TenantID,
		CreationDate:                toTime(r.CreatedAt),
		LastUpdatedDate:             toTime(r.UpdatedAt),
		CompletionDate:              optionalTime(r.CompletedAt),
		ElementInstanceKeys:         elements,
	}
}

func toAgentLimits(c *record.AgentConfiguration) contract.AgentInstanceLimits {
	if !c.HasLimits {
		return contract.AgentInstanceLimits{MaxModelCalls: -1, MaxToolCalls: -1, MaxTokens: -1}
	}
	return contract.AgentInstanceLimits{
		MaxModelCalls: c.MaxModelCalls, MaxToolCalls: c.MaxToolCalls, MaxTokens: c.MaxTokens,
	}
}

func toAgentHistoryItem(r *record.AgentHistoryItem) contract.AgentInstanceHistoryItemResult {
	c := &r.Body.Configuration
	item := contract.AgentInstanceHistoryItemResult{
		HistoryItemKey:     contract.AgentHistoryItemKey(r.Key),
		HistoryItemID:      r.ID,
		AgentInstanceKey:   contract.AgentInstanceKey(r.AgentInstance),
		ElementInstanceKey: contract.ElementInstanceKey(r.ElementInstance),
		JobKey:             contract.JobKey(r.Job),
		JobLeaseToken:      r.LeaseToken,
		LoopIteration:      r.LoopIteration,
		Role:               contract.AgentInstanceHistoryRole(r.Role),
		Content:            contract.MustDecodeEach[contract.AgentInstanceMessageContent](r.Body.Content...),
		ToolCalls:          contract.MustDecodeEach[contract.AgentInstanceToolCall](r.Body.ToolCalls...),
		CommitStatus:       contract.AgentInstanceHistoryCommitStatus(r.CommitStatus),
		ProducedAt:         toTime(r.ProducedAt),
		Tools:              contract.MustDecodeEach[contract.AgentTool](c.Tools...),
		Model:              contract.NonZero(c.Model),
		Provider:           contract.NonZero(c.Provider),
		Limits:             toAgentLimits(c),
		SystemPrompt:       contract.MustDecodeEach[contract.AgentInstanceMessageContent](c.SystemPrompt...),
	}
	if r.Body.Metrics != "" {
		reported := contract.MustDecodeEach[contract.AgentInstanceHistoryItemMetricsRequest](r.Body.Metrics)
		item.Metrics = (*contract.AgentInstanceHistoryItemMetrics)(&reported[0])
	}
	return item
}
