// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

import (
	"context"
	"iter"
)

// AllAgentDefinitions iterates over all pages of [Client.SearchAgentDefinitions]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllAgentDefinitions(ctx context.Context, body AgentDefinitionSearchQuery, opts ...CallOption) iter.Seq2[AgentDefinitionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AgentDefinitionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAgentDefinitions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllAgentInstances iterates over all pages of [Client.SearchAgentInstances]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllAgentInstances(ctx context.Context, body AgentInstanceSearchQuery, opts ...CallOption) iter.Seq2[AgentInstanceResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AgentInstanceResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAgentInstances(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllAgentInstanceHistory iterates over all pages of [Client.SearchAgentInstanceHistory]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllAgentInstanceHistory(ctx context.Context, agentInstanceKey AgentInstanceKey, body AgentInstanceHistorySearchQuery, opts ...CallOption) iter.Seq2[AgentInstanceHistoryItemResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AgentInstanceHistoryItemResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAgentInstanceHistory(ctx, agentInstanceKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllAuditLogs iterates over all pages of [Client.SearchAuditLogs]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllAuditLogs(ctx context.Context, body AuditLogSearchQueryRequest, opts ...CallOption) iter.Seq2[AuditLogResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AuditLogResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAuditLogs(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllOwnAuthorizations iterates over all pages of [Client.SearchOwnAuthorizations]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllOwnAuthorizations(ctx context.Context, body AuthorizationSearchQuery, opts ...CallOption) iter.Seq2[AuthorizationResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AuthorizationResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchOwnAuthorizations(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllAuthorizations iterates over all pages of [Client.SearchAuthorizations]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllAuthorizations(ctx context.Context, body AuthorizationSearchQuery, opts ...CallOption) iter.Seq2[AuthorizationResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AuthorizationResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAuthorizations(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllBatchOperationItems iterates over all pages of [Client.SearchBatchOperationItems]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllBatchOperationItems(ctx context.Context, body BatchOperationItemSearchQuery, opts ...CallOption) iter.Seq2[BatchOperationItemResponse, error] {
	return pagesOf(body.Page, func(page Page) ([]BatchOperationItemResponse, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchBatchOperationItems(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllBatchOperations iterates over all pages of [Client.SearchBatchOperations]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllBatchOperations(ctx context.Context, body BatchOperationSearchQuery, opts ...CallOption) iter.Seq2[BatchOperationResponse, error] {
	return pagesOf(body.Page, func(page Page) ([]BatchOperationResponse, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchBatchOperations(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllClusterVariables iterates over all pages of [Client.SearchClusterVariables]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllClusterVariables(ctx context.Context, body ClusterVariableSearchQueryRequest, opts ...CallOption) iter.Seq2[ClusterVariableSearchResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ClusterVariableSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchClusterVariables(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllCorrelatedMessageSubscriptions iterates over all pages of [Client.SearchCorrelatedMessageSubscriptions].
// body.Page.Limit sets the page size. Iteration stops after the first error.
func (c *Client) AllCorrelatedMessageSubscriptions(ctx context.Context, body CorrelatedMessageSubscriptionSearchQuery, opts ...CallOption) iter.Seq2[CorrelatedMessageSubscriptionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]CorrelatedMessageSubscriptionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchCorrelatedMessageSubscriptions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllDecisionDefinitions iterates over all pages of [Client.SearchDecisionDefinitions]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllDecisionDefinitions(ctx context.Context, body DecisionDefinitionSearchQuery, opts ...CallOption) iter.Seq2[DecisionDefinitionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]DecisionDefinitionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchDecisionDefinitions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllDecisionInstances iterates over all pages of [Client.SearchDecisionInstances]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllDecisionInstances(ctx context.Context, body DecisionInstanceSearchQuery, opts ...CallOption) iter.Seq2[DecisionInstanceResult, error] {
	return pagesOf(body.Page, func(page Page) ([]DecisionInstanceResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchDecisionInstances(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllDecisionRequirements iterates over all pages of [Client.SearchDecisionRequirements]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllDecisionRequirements(ctx context.Context, body DecisionRequirementsSearchQuery, opts ...CallOption) iter.Seq2[DecisionRequirementsResult, error] {
	return pagesOf(body.Page, func(page Page) ([]DecisionRequirementsResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchDecisionRequirements(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllElementInstanceWaitStates iterates over all pages of [Client.SearchElementInstanceWaitStates]. body.Page.Limit
// sets the page size. Iteration stops after the first error.
func (c *Client) AllElementInstanceWaitStates(ctx context.Context, body ElementInstanceWaitStateQuery, opts ...CallOption) iter.Seq2[ElementInstanceWaitStateResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ElementInstanceWaitStateResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchElementInstanceWaitStates(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllElementInstances iterates over all pages of [Client.SearchElementInstances]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllElementInstances(ctx context.Context, body ElementInstanceSearchQuery, opts ...CallOption) iter.Seq2[ElementInstanceResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ElementInstanceResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchElementInstances(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllElementInstanceIncidents iterates over all pages of [Client.SearchElementInstanceIncidents]. body.Page.Limit sets
// the page size. Iteration stops after the first error.
func (c *Client) AllElementInstanceIncidents(ctx context.Context, elementInstanceKey ElementInstanceKey, body IncidentSearchQuery, opts ...CallOption) iter.Seq2[IncidentResult, error] {
	return pagesOf(body.Page, func(page Page) ([]IncidentResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchElementInstanceIncidents(ctx, elementInstanceKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllGlobalTaskListeners iterates over all pages of [Client.SearchGlobalTaskListeners]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllGlobalTaskListeners(ctx context.Context, body GlobalTaskListenerSearchQueryRequest, opts ...CallOption) iter.Seq2[GlobalTaskListenerResult, error] {
	return pagesOf(body.Page, func(page Page) ([]GlobalTaskListenerResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchGlobalTaskListeners(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllGroups iterates over all pages of [Client.SearchGroups]. body.Page.Limit sets the page size. Iteration stops after
// the first error.
func (c *Client) AllGroups(ctx context.Context, body GroupSearchQueryRequest, opts ...CallOption) iter.Seq2[GroupResult, error] {
	return pagesOf(body.Page, func(page Page) ([]GroupResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchGroups(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllClientsForGroup iterates over all pages of [Client.SearchClientsForGroup]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllClientsForGroup(ctx context.Context, groupID string, body RoleClientSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleClientResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleClientResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchClientsForGroup(ctx, groupID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllMappingRulesForGroup iterates over all pages of [Client.SearchMappingRulesForGroup]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllMappingRulesForGroup(ctx context.Context, groupID string, body MappingRuleSearchQueryRequest, opts ...CallOption) iter.Seq2[MappingRuleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]MappingRuleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchMappingRulesForGroup(ctx, groupID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllRolesForGroup iterates over all pages of [Client.SearchRolesForGroup]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllRolesForGroup(ctx context.Context, groupID string, body RoleSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchRolesForGroup(ctx, groupID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUsersForGroup iterates over all pages of [Client.SearchUsersForGroup]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllUsersForGroup(ctx context.Context, groupID string, body RoleUserSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleUserResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleUserResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUsersForGroup(ctx, groupID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllIncidents iterates over all pages of [Client.SearchIncidents]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllIncidents(ctx context.Context, body IncidentSearchQuery, opts ...CallOption) iter.Seq2[IncidentResult, error] {
	return pagesOf(body.Page, func(page Page) ([]IncidentResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchIncidents(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessInstanceStatisticsByDefinition iterates over all pages of
// [Client.GetProcessInstanceStatisticsByDefinition]. body.Page.Limit sets the page size. Iteration stops after the
// first error.
func (c *Client) AllProcessInstanceStatisticsByDefinition(ctx context.Context, body IncidentProcessInstanceStatisticsByDefinitionQuery, opts ...CallOption) iter.Seq2[IncidentProcessInstanceStatisticsByDefinitionResult, error] {
	return pagesOf(body.Page, func(page OffsetPage) ([]IncidentProcessInstanceStatisticsByDefinitionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetProcessInstanceStatisticsByDefinition(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessInstanceStatisticsByError iterates over all pages of [Client.GetProcessInstanceStatisticsByError].
// body.Page.Limit sets the page size. Iteration stops after the first error.
func (c *Client) AllProcessInstanceStatisticsByError(ctx context.Context, body IncidentProcessInstanceStatisticsByErrorQuery, opts ...CallOption) iter.Seq2[IncidentProcessInstanceStatisticsByErrorResult, error] {
	return pagesOf(body.Page, func(page OffsetPage) ([]IncidentProcessInstanceStatisticsByErrorResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetProcessInstanceStatisticsByError(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllJobs iterates over all pages of [Client.SearchJobs]. body.Page.Limit sets the page size. Iteration stops after the
// first error.
func (c *Client) AllJobs(ctx context.Context, body JobSearchQuery, opts ...CallOption) iter.Seq2[JobSearchResult, error] {
	return pagesOf(body.Page, func(page Page) ([]JobSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchJobs(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllJobTypeStatistics iterates over all pages of [Client.GetJobTypeStatistics]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllJobTypeStatistics(ctx context.Context, body JobTypeStatisticsQuery, opts ...CallOption) iter.Seq2[JobTypeStatisticsItem, error] {
	return pagesOf(body.Page, func(page CursorPage) ([]JobTypeStatisticsItem, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetJobTypeStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllJobWorkerStatistics iterates over all pages of [Client.GetJobWorkerStatistics]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllJobWorkerStatistics(ctx context.Context, body JobWorkerStatisticsQuery, opts ...CallOption) iter.Seq2[JobWorkerStatisticsItem, error] {
	return pagesOf(body.Page, func(page CursorPage) ([]JobWorkerStatisticsItem, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetJobWorkerStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllJobTimeSeriesStatistics iterates over all pages of [Client.GetJobTimeSeriesStatistics]. body.Page.Limit sets the
// page size. Iteration stops after the first error.
func (c *Client) AllJobTimeSeriesStatistics(ctx context.Context, body JobTimeSeriesStatisticsQuery, opts ...CallOption) iter.Seq2[JobTimeSeriesStatisticsItem, error] {
	return pagesOf(body.Page, func(page CursorPage) ([]JobTimeSeriesStatisticsItem, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetJobTimeSeriesStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllJobErrorStatistics iterates over all pages of [Client.GetJobErrorStatistics]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllJobErrorStatistics(ctx context.Context, body JobErrorStatisticsQuery, opts ...CallOption) iter.Seq2[JobErrorStatisticsItem, error] {
	return pagesOf(body.Page, func(page CursorPage) ([]JobErrorStatisticsItem, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetJobErrorStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllMappingRule iterates over all pages of [Client.SearchMappingRule]. body.Page.Limit sets the page size. Iteration
// stops after the first error.
func (c *Client) AllMappingRule(ctx context.Context, body MappingRuleSearchQueryRequest, opts ...CallOption) iter.Seq2[MappingRuleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]MappingRuleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchMappingRule(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllMessageSubscriptions iterates over all pages of [Client.SearchMessageSubscriptions]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllMessageSubscriptions(ctx context.Context, body MessageSubscriptionSearchQuery, opts ...CallOption) iter.Seq2[MessageSubscriptionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]MessageSubscriptionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchMessageSubscriptions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessDefinitions iterates over all pages of [Client.SearchProcessDefinitions]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllProcessDefinitions(ctx context.Context, body ProcessDefinitionSearchQuery, opts ...CallOption) iter.Seq2[ProcessDefinitionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ProcessDefinitionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchProcessDefinitions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessDefinitionMessageSubscriptionStatistics iterates over all pages of
// [Client.GetProcessDefinitionMessageSubscriptionStatistics]. body.Page.Limit sets the page size. Iteration stops after
// the first error.
func (c *Client) AllProcessDefinitionMessageSubscriptionStatistics(ctx context.Context, body ProcessDefinitionMessageSubscriptionStatisticsQuery, opts ...CallOption) iter.Seq2[ProcessDefinitionMessageSubscriptionStatisticsResult, error] {
	return pagesOf(body.Page, func(page CursorPage) ([]ProcessDefinitionMessageSubscriptionStatisticsResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetProcessDefinitionMessageSubscriptionStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessDefinitionInstanceStatistics iterates over all pages of [Client.GetProcessDefinitionInstanceStatistics].
// body.Page.Limit sets the page size. Iteration stops after the first error.
func (c *Client) AllProcessDefinitionInstanceStatistics(ctx context.Context, body ProcessDefinitionInstanceStatisticsQuery, opts ...CallOption) iter.Seq2[ProcessDefinitionInstanceStatisticsResult, error] {
	return pagesOf(body.Page, func(page OffsetPage) ([]ProcessDefinitionInstanceStatisticsResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetProcessDefinitionInstanceStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessDefinitionVariableNames iterates over all pages of [Client.SearchProcessDefinitionVariableNames].
// body.Page.Limit sets the page size. Iteration stops after the first error.
func (c *Client) AllProcessDefinitionVariableNames(ctx context.Context, processDefinitionKey ProcessDefinitionKey, body ProcessDefinitionVariableNameSearchQuery, opts ...CallOption) iter.Seq2[ProcessDefinitionVariableNameSearchResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ProcessDefinitionVariableNameSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchProcessDefinitionVariableNames(ctx, processDefinitionKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessDefinitionInstanceVersionStatistics iterates over all pages of
// [Client.GetProcessDefinitionInstanceVersionStatistics]. body.Page.Limit sets the page size. Iteration stops after the
// first error.
func (c *Client) AllProcessDefinitionInstanceVersionStatistics(ctx context.Context, body ProcessDefinitionInstanceVersionStatisticsQuery, opts ...CallOption) iter.Seq2[ProcessDefinitionInstanceVersionStatisticsResult, error] {
	return pagesOf(body.Page, func(page OffsetPage) ([]ProcessDefinitionInstanceVersionStatisticsResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.GetProcessDefinitionInstanceVersionStatistics(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessInstances iterates over all pages of [Client.SearchProcessInstances]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllProcessInstances(ctx context.Context, body ProcessInstanceSearchQuery, opts ...CallOption) iter.Seq2[ProcessInstanceResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ProcessInstanceResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchProcessInstances(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllProcessInstanceIncidents iterates over all pages of [Client.SearchProcessInstanceIncidents]. body.Page.Limit sets
// the page size. Iteration stops after the first error.
func (c *Client) AllProcessInstanceIncidents(ctx context.Context, processInstanceKey ProcessInstanceKey, body IncidentSearchQuery, opts ...CallOption) iter.Seq2[IncidentResult, error] {
	return pagesOf(body.Page, func(page Page) ([]IncidentResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchProcessInstanceIncidents(ctx, processInstanceKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllResources iterates over all pages of [Client.SearchResources]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllResources(ctx context.Context, body ResourceSearchQuery, opts ...CallOption) iter.Seq2[ResourceResult, error] {
	return pagesOf(body.Page, func(page Page) ([]ResourceResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchResources(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllRoles iterates over all pages of [Client.SearchRoles]. body.Page.Limit sets the page size. Iteration stops after
// the first error.
func (c *Client) AllRoles(ctx context.Context, body RoleSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchRoles(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllClientsForRole iterates over all pages of [Client.SearchClientsForRole]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllClientsForRole(ctx context.Context, roleID string, body RoleClientSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleClientResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleClientResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchClientsForRole(ctx, roleID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllGroupsForRole iterates over all pages of [Client.SearchGroupsForRole]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllGroupsForRole(ctx context.Context, roleID string, body RoleGroupSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleGroupResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleGroupResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchGroupsForRole(ctx, roleID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllMappingRulesForRole iterates over all pages of [Client.SearchMappingRulesForRole]. body.Page.Limit sets the page
// size. Iteration stops after the first error.
func (c *Client) AllMappingRulesForRole(ctx context.Context, roleID string, body MappingRuleSearchQueryRequest, opts ...CallOption) iter.Seq2[MappingRuleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]MappingRuleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchMappingRulesForRole(ctx, roleID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUsersForRole iterates over all pages of [Client.SearchUsersForRole]. body.Page.Limit sets the page size. Iteration
// stops after the first error.
func (c *Client) AllUsersForRole(ctx context.Context, roleID string, body RoleUserSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleUserResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleUserResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUsersForRole(ctx, roleID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllTenants iterates over all pages of [Client.SearchTenants]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllTenants(ctx context.Context, body TenantSearchQueryRequest, opts ...CallOption) iter.Seq2[TenantResult, error] {
	return pagesOf(body.Page, func(page Page) ([]TenantResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchTenants(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllClientsForTenant iterates over all pages of [Client.SearchClientsForTenant]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllClientsForTenant(ctx context.Context, tenantID string, body TenantClientSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleClientResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleClientResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchClientsForTenant(ctx, tenantID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllGroupIDsForTenant iterates over all pages of [Client.SearchGroupIDsForTenant]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllGroupIDsForTenant(ctx context.Context, tenantID string, body TenantGroupSearchQueryRequest, opts ...CallOption) iter.Seq2[TenantGroupResult, error] {
	return pagesOf(body.Page, func(page Page) ([]TenantGroupResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchGroupIDsForTenant(ctx, tenantID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllMappingRulesForTenant iterates over all pages of [Client.SearchMappingRulesForTenant]. body.Page.Limit sets the
// page size. Iteration stops after the first error.
func (c *Client) AllMappingRulesForTenant(ctx context.Context, tenantID string, body MappingRuleSearchQueryRequest, opts ...CallOption) iter.Seq2[MappingRuleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]MappingRuleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchMappingRulesForTenant(ctx, tenantID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllRolesForTenant iterates over all pages of [Client.SearchRolesForTenant]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllRolesForTenant(ctx context.Context, tenantID string, body RoleSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchRolesForTenant(ctx, tenantID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUsersForTenant iterates over all pages of [Client.SearchUsersForTenant]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllUsersForTenant(ctx context.Context, tenantID string, body TenantUserSearchQueryRequest, opts ...CallOption) iter.Seq2[RoleUserResult, error] {
	return pagesOf(body.Page, func(page Page) ([]RoleUserResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUsersForTenant(ctx, tenantID, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUsers iterates over all pages of [Client.SearchUsers]. body.Page.Limit sets the page size. Iteration stops after
// the first error.
func (c *Client) AllUsers(ctx context.Context, body UserSearchQueryRequest, opts ...CallOption) iter.Seq2[UserResult, error] {
	return pagesOf(body.Page, func(page Page) ([]UserResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUsers(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUserTasks iterates over all pages of [Client.SearchUserTasks]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllUserTasks(ctx context.Context, body UserTaskSearchQuery, opts ...CallOption) iter.Seq2[UserTaskResult, error] {
	return pagesOf(body.Page, func(page Page) ([]UserTaskResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUserTasks(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUserTaskAuditLogs iterates over all pages of [Client.SearchUserTaskAuditLogs]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllUserTaskAuditLogs(ctx context.Context, userTaskKey UserTaskKey, body UserTaskAuditLogSearchQueryRequest, opts ...CallOption) iter.Seq2[AuditLogResult, error] {
	return pagesOf(body.Page, func(page Page) ([]AuditLogResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUserTaskAuditLogs(ctx, userTaskKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUserTaskEffectiveVariables iterates over all pages of [Client.SearchUserTaskEffectiveVariables]. body.Page.Limit
// sets the page size. Iteration stops after the first error.
func (c *Client) AllUserTaskEffectiveVariables(ctx context.Context, userTaskKey UserTaskKey, body UserTaskEffectiveVariableSearchQueryRequest, opts ...CallOption) iter.Seq2[VariableSearchResult, error] {
	return pagesOf(body.Page, func(page OffsetPage) ([]VariableSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUserTaskEffectiveVariables(ctx, userTaskKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllUserTaskVariables iterates over all pages of [Client.SearchUserTaskVariables]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllUserTaskVariables(ctx context.Context, userTaskKey UserTaskKey, body UserTaskVariableSearchQueryRequest, opts ...CallOption) iter.Seq2[VariableSearchResult, error] {
	return pagesOf(body.Page, func(page Page) ([]VariableSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchUserTaskVariables(ctx, userTaskKey, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllVariables iterates over all pages of [Client.SearchVariables]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllVariables(ctx context.Context, body VariableSearchQuery, opts ...CallOption) iter.Seq2[VariableSearchResult, error] {
	return pagesOf(body.Page, func(page Page) ([]VariableSearchResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchVariables(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllAPITokens iterates over all pages of [Client.SearchAPITokens]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllAPITokens(ctx context.Context, body APITokenSearchQuery, opts ...CallOption) iter.Seq2[APITokenResult, error] {
	return pagesOf(body.Page, func(page Page) ([]APITokenResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchAPITokens(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllSessions iterates over all pages of [Client.SearchSessions]. body.Page.Limit sets the page size. Iteration stops
// after the first error.
func (c *Client) AllSessions(ctx context.Context, body SessionSearchQuery, opts ...CallOption) iter.Seq2[SessionResult, error] {
	return pagesOf(body.Page, func(page Page) ([]SessionResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchSessions(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}

// AllDisabledUsers iterates over all pages of [Client.SearchDisabledUsers]. body.Page.Limit sets the page size.
// Iteration stops after the first error.
func (c *Client) AllDisabledUsers(ctx context.Context, body DisabledUserSearchQuery, opts ...CallOption) iter.Seq2[DisabledUserResult, error] {
	return pagesOf(body.Page, func(page Page) ([]DisabledUserResult, SearchQueryPageResponse, error) {
		body.Page = page
		found, err := c.SearchDisabledUsers(ctx, body, opts...)
		if err != nil {
			return nil, SearchQueryPageResponse{}, err
		}
		return found.Items, found.Page, nil
	})
}
