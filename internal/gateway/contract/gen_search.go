// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

// Conditions returns the filter's conditions, all of which must match.
func (v *APITokenFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "tokenId", v.TokenID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "username", v.Username, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *AgentDefinitionFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "agentDefinitionKey", v.AgentDefinitionKey, numberValue[AgentDefinitionKey])
	c = addFilter(c, "agentType", v.AgentType, stringValue[AgentDefinitionType])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processDefinitionVersion", v.ProcessDefinitionVersion, numberValue[int32])
	c = addFilter(c, "processDefinitionVersionTag", v.ProcessDefinitionVersionTag, stringValue[string])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *AgentInstanceFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "agentInstanceKey", v.AgentInstanceKey, numberValue[AgentInstanceKey])
	c = addFilter(c, "agentDefinitionKey", v.AgentDefinitionKey, numberValue[AgentDefinitionKey])
	c = addFilter(c, "status", v.Status, stringValue[AgentInstanceStatus])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "rootProcessInstanceKey", v.RootProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "creationDate", v.CreationDate, timeValue)
	c = addFilter(c, "lastUpdatedDate", v.LastUpdatedDate, timeValue)
	c = addFilter(c, "completionDate", v.CompletionDate, timeValue)
	for _, f := range v.ElementInstanceKeys {
		c = addFilter(c, "elementInstanceKeys", f, numberValue[ElementInstanceKey])
	}
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionVersion", v.ProcessDefinitionVersion, numberValue[int32])
	c = addFilter(c, "processDefinitionVersionTag", v.ProcessDefinitionVersionTag, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *AgentInstanceHistoryFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "historyItemKey", v.HistoryItemKey, numberValue[AgentHistoryItemKey])
	c = addFilter(c, "role", v.Role, stringValue[AgentInstanceHistoryRole])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "jobKey", v.JobKey, numberValue[JobKey])
	c = addFilter(c, "loopIteration", v.LoopIteration, numberValue[int32])
	c = addFilter(c, "commitStatus", v.CommitStatus, stringValue[AgentInstanceHistoryCommitStatus])
	c = addFilter(c, "producedAt", v.ProducedAt, timeValue)
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *AuditLogFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "auditLogKey", v.AuditLogKey, numberValue[AuditLogKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "operationType", v.OperationType, stringValue[AuditLogOperationType])
	c = addFilter(c, "result", v.Result, stringValue[AuditLogResultEnum])
	c = addFilter(c, "timestamp", v.Timestamp, timeValue)
	c = addFilter(c, "actorId", v.ActorID, stringValue[string])
	c = addFilter(c, "actorType", v.ActorType, stringValue[AuditLogActorType])
	c = addFilter(c, "agentElementId", v.AgentElementID, stringValue[string])
	c = addFilter(c, "entityKey", v.EntityKey, stringValue[string])
	c = addFilter(c, "entityType", v.EntityType, stringValue[AuditLogEntityType])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "category", v.Category, stringValue[AuditLogCategory])
	c = addFilter(c, "deploymentKey", v.DeploymentKey, numberValue[DeploymentKey])
	c = addFilter(c, "formKey", v.FormKey, numberValue[FormKey])
	c = addFilter(c, "resourceKey", v.ResourceKey, numberValue[ResourceKey])
	c = addFilter(c, "batchOperationType", v.BatchOperationType, stringValue[BatchOperationType])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "jobKey", v.JobKey, numberValue[JobKey])
	c = addFilter(c, "userTaskKey", v.UserTaskKey, numberValue[UserTaskKey])
	c = addFilter(c, "decisionRequirementsId", v.DecisionRequirementsID, stringValue[string])
	c = addFilter(c, "decisionRequirementsKey", v.DecisionRequirementsKey, numberValue[DecisionRequirementsKey])
	c = addFilter(c, "decisionDefinitionId", v.DecisionDefinitionID, stringValue[string])
	c = addFilter(c, "decisionDefinitionKey", v.DecisionDefinitionKey, numberValue[DecisionDefinitionKey])
	c = addFilter(c, "decisionEvaluationKey", v.DecisionEvaluationKey, numberValue[DecisionEvaluationKey])
	c = addFilter(c, "relatedEntityKey", v.RelatedEntityKey, stringValue[string])
	c = addFilter(c, "relatedEntityType", v.RelatedEntityType, stringValue[AuditLogEntityType])
	c = addFilter(c, "entityDescription", v.EntityDescription, stringValue[string])
	c = addFilter(c, "inboundChannelType", v.InboundChannelType, stringValue[string])
	c = addFilter(c, "inboundChannelToolName", v.InboundChannelToolName, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *AuthorizationFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "ownerId", v.OwnerID, stringValue[string])
	c = addEqual(c, "ownerType", v.OwnerType, stringValue[OwnerType])
	c = addList(c, "resourceIds", OpIn, v.ResourceIDs, stringValue[string])
	c = addList(c, "resourcePropertyNames", OpIn, v.ResourcePropertyNames, stringValue[string])
	c = addEqual(c, "resourceType", v.ResourceType, stringValue[ResourceType])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *BaseProcessInstanceFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addFilter(c, "state", v.State, stringValue[ProcessInstanceState])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addFilter(c, "suspendedDate", v.SuspendedDate, timeValue)
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addVariables(c, "variables", v.Variables)
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentProcessInstanceKey", v.ParentProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentElementInstanceKey", v.ParentElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "batchOperationId", v.BatchOperationID, stringValue[string])
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addEqual(c, "hasRetriesLeft", v.HasRetriesLeft, boolValue)
	c = addFilter(c, "elementInstanceState", v.ElementInstanceState, stringValue[ElementInstanceState])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addEqual(c, "hasElementInstanceIncident", v.HasElementInstanceIncident, boolValue)
	c = addFilter(c, "incidentErrorHashCode", v.IncidentErrorHashCode, numberValue[int32])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *BatchOperationFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "operationType", v.OperationType, stringValue[BatchOperationType])
	c = addFilter(c, "state", v.State, stringValue[BatchOperationState])
	c = addEqual(c, "actorType", v.ActorType, stringValue[AuditLogActorType])
	c = addFilter(c, "actorId", v.ActorID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *BatchOperationItemFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "itemKey", v.ItemKey, stringValue[string])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "state", v.State, stringValue[BatchOperationItemState])
	c = addFilter(c, "operationType", v.OperationType, stringValue[BatchOperationType])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ClusterVariableSearchQueryFilterRequest) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "value", v.Value, stringValue[string])
	c = addFilter(c, "scope", v.Scope, stringValue[ClusterVariableScope])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "isTruncated", v.IsTruncated, boolValue)
	c = addEntries(c, "metadata", v.Metadata)
	c = addFilter(c, "kind", v.Kind, stringValue[ClusterVariableKind])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *CorrelatedMessageSubscriptionFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "correlationKey", v.CorrelationKey, stringValue[string])
	c = addFilter(c, "correlationTime", v.CorrelationTime, timeValue)
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "messageKey", v.MessageKey, numberValue[MessageKey])
	c = addFilter(c, "messageName", v.MessageName, stringValue[string])
	c = addFilter(c, "partitionId", v.PartitionID, numberValue[int32])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "subscriptionKey", v.SubscriptionKey, numberValue[MessageSubscriptionKey])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *DecisionDefinitionFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "decisionDefinitionId", v.DecisionDefinitionID, stringValue[string])
	c = addEqual(c, "name", v.Name, stringValue[string])
	c = addEqual(c, "isLatestVersion", v.IsLatestVersion, boolValue)
	c = addEqual(c, "version", v.Version, numberValue[int32])
	c = addEqual(c, "decisionRequirementsId", v.DecisionRequirementsID, stringValue[string])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "decisionDefinitionKey", v.DecisionDefinitionKey, numberValue[DecisionDefinitionKey])
	c = addEqual(c, "decisionRequirementsKey", v.DecisionRequirementsKey, numberValue[DecisionRequirementsKey])
	c = addEqual(c, "decisionRequirementsName", v.DecisionRequirementsName, stringValue[string])
	c = addEqual(c, "decisionRequirementsVersion", v.DecisionRequirementsVersion, numberValue[int32])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *DecisionInstanceFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "decisionEvaluationInstanceKey", v.DecisionEvaluationInstanceKey, stringValue[string])
	c = addFilter(c, "state", v.State, stringValue[DecisionInstanceState])
	c = addEqual(c, "evaluationFailure", v.EvaluationFailure, stringValue[string])
	c = addFilter(c, "evaluationDate", v.EvaluationDate, timeValue)
	c = addEqual(c, "decisionDefinitionId", v.DecisionDefinitionID, stringValue[string])
	c = addEqual(c, "decisionDefinitionName", v.DecisionDefinitionName, stringValue[string])
	c = addEqual(c, "decisionDefinitionVersion", v.DecisionDefinitionVersion, numberValue[int32])
	c = addEqual(c, "decisionDefinitionType", v.DecisionDefinitionType, stringValue[DecisionDefinitionType])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "decisionEvaluationKey", v.DecisionEvaluationKey, numberValue[DecisionEvaluationKey])
	c = addEqual(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addEqual(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "decisionDefinitionKey", v.DecisionDefinitionKey, numberValue[DecisionDefinitionKey])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "rootDecisionDefinitionKey", v.RootDecisionDefinitionKey, numberValue[DecisionDefinitionKey])
	c = addFilter(c, "decisionRequirementsKey", v.DecisionRequirementsKey, numberValue[DecisionRequirementsKey])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *DecisionRequirementsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "decisionRequirementsName", v.DecisionRequirementsName, stringValue[string])
	c = addEqual(c, "decisionRequirementsId", v.DecisionRequirementsID, stringValue[string])
	c = addEqual(c, "decisionRequirementsKey", v.DecisionRequirementsKey, numberValue[DecisionRequirementsKey])
	c = addEqual(c, "version", v.Version, numberValue[int32])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "resourceName", v.ResourceName, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *DisabledUserFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "username", v.Username, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ElementInstanceFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "state", v.State, stringValue[ElementInstanceState])
	c = addEqual(c, "type", v.Type, stringValue[ElementInstanceType])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementName", v.ElementName, stringValue[string])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addEqual(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addEqual(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addEqual(c, "incidentKey", v.IncidentKey, numberValue[IncidentKey])
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addEqual(c, "elementInstanceScopeKey", v.ElementInstanceScopeKey, numberValue[ScopeKey])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ElementInstanceFilterFields) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "state", v.State, stringValue[ElementInstanceState])
	c = addEqual(c, "type", v.Type, stringValue[ElementInstanceType])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementName", v.ElementName, stringValue[string])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addEqual(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addEqual(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addEqual(c, "incidentKey", v.IncidentKey, numberValue[IncidentKey])
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addEqual(c, "elementInstanceScopeKey", v.ElementInstanceScopeKey, numberValue[ScopeKey])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ElementInstanceWaitStateFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "rootProcessInstanceKey", v.RootProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementType", v.ElementType, stringValue[WaitStateElementType])
	c = addFilter(c, "waitStateType", v.WaitStateType, stringValue[WaitStateType])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *GlobalTaskListenerSearchQueryFilterRequest) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "id", v.ID, stringValue[string])
	c = addFilter(c, "type", v.Type, stringValue[string])
	c = addFilter(c, "retries", v.Retries, numberValue[int32])
	for _, f := range v.EventTypes {
		c = addFilter(c, "eventTypes", f, stringValue[GlobalTaskListenerEventType])
	}
	c = addEqual(c, "afterNonGlobal", v.AfterNonGlobal, boolValue)
	c = addFilter(c, "priority", v.Priority, numberValue[int32])
	c = addFilter(c, "source", v.Source, stringValue[GlobalListenerSource])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *GroupFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "groupId", v.GroupID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *GroupFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "groupId", v.GroupID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *IncidentFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "errorType", v.ErrorType, stringValue[IncidentErrorType])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "creationTime", v.CreationTime, timeValue)
	c = addFilter(c, "state", v.State, stringValue[IncidentState])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "incidentKey", v.IncidentKey, numberValue[IncidentKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "jobKey", v.JobKey, numberValue[JobKey])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *IncidentProcessInstanceStatisticsByDefinitionFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "errorHashCode", Some(v.ErrorHashCode), numberValue[int32])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *JobErrorStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "from", Some(v.From), timeValue)
	c = addEqual(c, "to", Some(v.To), timeValue)
	c = addEqual(c, "jobType", Some(v.JobType), stringValue[string])
	c = addFilter(c, "errorCode", v.ErrorCode, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *JobFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "deadline", v.Deadline, timeValue)
	c = addFilter(c, "deniedReason", v.DeniedReason, stringValue[string])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "endTime", v.EndTime, timeValue)
	c = addFilter(c, "errorCode", v.ErrorCode, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addEqual(c, "hasFailedWithRetriesLeft", v.HasFailedWithRetriesLeft, boolValue)
	c = addEqual(c, "isDenied", v.IsDenied, boolValue)
	c = addFilter(c, "jobKey", v.JobKey, numberValue[JobKey])
	c = addFilter(c, "kind", v.Kind, stringValue[JobKind])
	c = addFilter(c, "listenerEventType", v.ListenerEventType, stringValue[JobListenerEventType])
	c = addFilter(c, "priority", v.Priority, numberValue[int32])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "retries", v.Retries, numberValue[int32])
	c = addFilter(c, "state", v.State, stringValue[JobState])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "type", v.Type, stringValue[string])
	c = addFilter(c, "worker", v.Worker, stringValue[string])
	c = addFilter(c, "creationTime", v.CreationTime, timeValue)
	c = addFilter(c, "lastUpdateTime", v.LastUpdateTime, timeValue)
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *JobTimeSeriesStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "from", Some(v.From), timeValue)
	c = addEqual(c, "to", Some(v.To), timeValue)
	c = addEqual(c, "jobType", Some(v.JobType), stringValue[string])
	c = addEqual(c, "resolution", v.Resolution, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *JobTypeStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "from", Some(v.From), timeValue)
	c = addEqual(c, "to", Some(v.To), timeValue)
	c = addFilter(c, "jobType", v.JobType, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *JobWorkerStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "from", Some(v.From), timeValue)
	c = addEqual(c, "to", Some(v.To), timeValue)
	c = addEqual(c, "jobType", Some(v.JobType), stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *MappingRuleFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "claimName", v.ClaimName, stringValue[string])
	c = addEqual(c, "claimValue", v.ClaimValue, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "mappingRuleId", v.MappingRuleID, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *MappingRuleFilterFields) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "claimName", v.ClaimName, stringValue[string])
	c = addEqual(c, "claimValue", v.ClaimValue, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "mappingRuleId", v.MappingRuleID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *MessageSubscriptionFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "messageSubscriptionKey", v.MessageSubscriptionKey, numberValue[MessageSubscriptionKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "messageSubscriptionState", v.MessageSubscriptionState, stringValue[MessageSubscriptionState])
	c = addFilter(c, "lastUpdatedDate", v.LastUpdatedDate, timeValue)
	c = addFilter(c, "messageName", v.MessageName, stringValue[string])
	c = addFilter(c, "correlationKey", v.CorrelationKey, stringValue[string])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "messageSubscriptionType", v.MessageSubscriptionType, stringValue[MessageSubscriptionType])
	c = addFilter(c, "processDefinitionName", v.ProcessDefinitionName, stringValue[string])
	c = addFilter(c, "processDefinitionVersion", v.ProcessDefinitionVersion, numberValue[int32])
	c = addFilter(c, "toolName", v.ToolName, stringValue[string])
	c = addFilter(c, "inboundConnectorType", v.InboundConnectorType, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessDefinitionFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addEqual(c, "isLatestVersion", v.IsLatestVersion, boolValue)
	c = addEqual(c, "resourceName", v.ResourceName, stringValue[string])
	c = addEqual(c, "version", v.Version, numberValue[int32])
	c = addEqual(c, "versionTag", v.VersionTag, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addEqual(c, "hasStartForm", v.HasStartForm, boolValue)
	c = addEqual(c, "state", v.State, stringValue[ProcessDefinitionState])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessDefinitionInstanceVersionStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "processDefinitionId", Some(v.ProcessDefinitionID), stringValue[string])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessDefinitionStatisticsFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addFilter(c, "state", v.State, stringValue[ProcessInstanceState])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addFilter(c, "suspendedDate", v.SuspendedDate, timeValue)
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addVariables(c, "variables", v.Variables)
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentProcessInstanceKey", v.ParentProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentElementInstanceKey", v.ParentElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "batchOperationId", v.BatchOperationID, stringValue[string])
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addEqual(c, "hasRetriesLeft", v.HasRetriesLeft, boolValue)
	c = addFilter(c, "elementInstanceState", v.ElementInstanceState, stringValue[ElementInstanceState])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addEqual(c, "hasElementInstanceIncident", v.HasElementInstanceIncident, boolValue)
	c = addFilter(c, "incidentErrorHashCode", v.IncidentErrorHashCode, numberValue[int32])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessDefinitionVariableNameFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "name", v.Name, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessInstanceFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addFilter(c, "state", v.State, stringValue[ProcessInstanceState])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addFilter(c, "suspendedDate", v.SuspendedDate, timeValue)
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addVariables(c, "variables", v.Variables)
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentProcessInstanceKey", v.ParentProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentElementInstanceKey", v.ParentElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "batchOperationId", v.BatchOperationID, stringValue[string])
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addEqual(c, "hasRetriesLeft", v.HasRetriesLeft, boolValue)
	c = addFilter(c, "elementInstanceState", v.ElementInstanceState, stringValue[ElementInstanceState])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addEqual(c, "hasElementInstanceIncident", v.HasElementInstanceIncident, boolValue)
	c = addFilter(c, "incidentErrorHashCode", v.IncidentErrorHashCode, numberValue[int32])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionName", v.ProcessDefinitionName, stringValue[string])
	c = addFilter(c, "processDefinitionVersion", v.ProcessDefinitionVersion, numberValue[int32])
	c = addFilter(c, "processDefinitionVersionTag", v.ProcessDefinitionVersionTag, stringValue[string])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ProcessInstanceFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "startDate", v.StartDate, timeValue)
	c = addFilter(c, "endDate", v.EndDate, timeValue)
	c = addFilter(c, "state", v.State, stringValue[ProcessInstanceState])
	c = addEqual(c, "hasIncident", v.HasIncident, boolValue)
	c = addFilter(c, "suspendedDate", v.SuspendedDate, timeValue)
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addVariables(c, "variables", v.Variables)
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentProcessInstanceKey", v.ParentProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addFilter(c, "parentElementInstanceKey", v.ParentElementInstanceKey, numberValue[ElementInstanceKey])
	c = addFilter(c, "batchOperationId", v.BatchOperationID, stringValue[string])
	c = addFilter(c, "batchOperationKey", v.BatchOperationKey, stringValue[string])
	c = addFilter(c, "errorMessage", v.ErrorMessage, stringValue[string])
	c = addEqual(c, "hasRetriesLeft", v.HasRetriesLeft, boolValue)
	c = addFilter(c, "elementInstanceState", v.ElementInstanceState, stringValue[ElementInstanceState])
	c = addFilter(c, "elementId", v.ElementID, stringValue[string])
	c = addEqual(c, "hasElementInstanceIncident", v.HasElementInstanceIncident, boolValue)
	c = addFilter(c, "incidentErrorHashCode", v.IncidentErrorHashCode, numberValue[int32])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "processDefinitionName", v.ProcessDefinitionName, stringValue[string])
	c = addFilter(c, "processDefinitionVersion", v.ProcessDefinitionVersion, numberValue[int32])
	c = addFilter(c, "processDefinitionVersionTag", v.ProcessDefinitionVersionTag, stringValue[string])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *ResourceFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "resourceKey", v.ResourceKey, numberValue[ResourceKey])
	c = addFilter(c, "resourceName", v.ResourceName, stringValue[string])
	c = addFilter(c, "resourceId", v.ResourceID, stringValue[string])
	c = addFilter(c, "version", v.Version, numberValue[int32])
	c = addFilter(c, "versionTag", v.VersionTag, stringValue[string])
	c = addFilter(c, "deploymentKey", v.DeploymentKey, numberValue[DeploymentKey])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *RoleFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "roleId", v.RoleID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *RoleFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "roleId", v.RoleID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *SessionFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "username", v.Username, stringValue[string])
	c = addFilter(c, "ipAddress", v.IPAddress, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *TenantFilter) Conditions() []Condition {
	var c []Condition
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "name", v.Name, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "username", v.Username, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "email", v.Email, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "username", v.Username, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "email", v.Email, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserTaskAuditLogFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "operationType", v.OperationType, stringValue[AuditLogOperationType])
	c = addFilter(c, "result", v.Result, stringValue[AuditLogResultEnum])
	c = addFilter(c, "timestamp", v.Timestamp, timeValue)
	c = addFilter(c, "actorType", v.ActorType, stringValue[AuditLogActorType])
	c = addFilter(c, "actorId", v.ActorID, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserTaskFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "state", v.State, stringValue[UserTaskState])
	c = addFilter(c, "assignee", v.Assignee, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "priority", v.Priority, numberValue[int32])
	c = addEqual(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "candidateGroup", v.CandidateGroup, stringValue[string])
	c = addFilter(c, "candidateUser", v.CandidateUser, stringValue[string])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "creationDate", v.CreationDate, timeValue)
	c = addFilter(c, "completionDate", v.CompletionDate, timeValue)
	c = addFilter(c, "followUpDate", v.FollowUpDate, timeValue)
	c = addFilter(c, "dueDate", v.DueDate, timeValue)
	c = addVariables(c, "processInstanceVariables", v.ProcessInstanceVariables)
	c = addVariables(c, "localVariables", v.LocalVariables)
	c = addEqual(c, "userTaskKey", v.UserTaskKey, numberValue[UserTaskKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addEqual(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	if len(v.Or) > 0 {
		or := Condition{Field: "$or", Op: OpOr}
		for i := range v.Or {
			or.Any = append(or.Any, v.Or[i].Conditions())
		}
		c = append(c, or)
	}
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserTaskFilterFields) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "state", v.State, stringValue[UserTaskState])
	c = addFilter(c, "assignee", v.Assignee, stringValue[string])
	c = addFilter(c, "businessId", v.BusinessID, stringValue[string])
	c = addFilter(c, "priority", v.Priority, numberValue[int32])
	c = addEqual(c, "elementId", v.ElementID, stringValue[string])
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "candidateGroup", v.CandidateGroup, stringValue[string])
	c = addFilter(c, "candidateUser", v.CandidateUser, stringValue[string])
	c = addFilter(c, "tenantId", v.TenantID, stringValue[string])
	c = addFilter(c, "processDefinitionId", v.ProcessDefinitionID, stringValue[string])
	c = addFilter(c, "creationDate", v.CreationDate, timeValue)
	c = addFilter(c, "completionDate", v.CompletionDate, timeValue)
	c = addFilter(c, "followUpDate", v.FollowUpDate, timeValue)
	c = addFilter(c, "dueDate", v.DueDate, timeValue)
	c = addVariables(c, "processInstanceVariables", v.ProcessInstanceVariables)
	c = addVariables(c, "localVariables", v.LocalVariables)
	c = addEqual(c, "userTaskKey", v.UserTaskKey, numberValue[UserTaskKey])
	c = addFilter(c, "processDefinitionKey", v.ProcessDefinitionKey, numberValue[ProcessDefinitionKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	c = addEqual(c, "elementInstanceKey", v.ElementInstanceKey, numberValue[ElementInstanceKey])
	c = addList(c, "tags", OpHasAll, v.Tags, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *UserTaskVariableFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "name", v.Name, stringValue[string])
	return c
}

// Conditions returns the filter's conditions, all of which must match.
func (v *VariableFilter) Conditions() []Condition {
	var c []Condition
	c = addFilter(c, "name", v.Name, stringValue[string])
	c = addFilter(c, "value", v.Value, stringValue[string])
	c = addEqual(c, "tenantId", v.TenantID, stringValue[string])
	c = addEqual(c, "isTruncated", v.IsTruncated, boolValue)
	c = addFilter(c, "variableKey", v.VariableKey, numberValue[VariableKey])
	c = addFilter(c, "scopeKey", v.ScopeKey, numberValue[ScopeKey])
	c = addFilter(c, "processInstanceKey", v.ProcessInstanceKey, numberValue[ProcessInstanceKey])
	return c
}

// Paging returns the requested page.
func (v *APITokenSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *APITokenSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *APITokenSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *AgentDefinitionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *AgentDefinitionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *AgentDefinitionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *AgentInstanceHistorySearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *AgentInstanceHistorySearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *AgentInstanceHistorySearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *AgentInstanceSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *AgentInstanceSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *AgentInstanceSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *AuditLogSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *AuditLogSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *AuditLogSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *AuthorizationSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *AuthorizationSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *AuthorizationSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *BatchOperationItemSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *BatchOperationItemSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *BatchOperationItemSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *BatchOperationSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *BatchOperationSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *BatchOperationSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ClusterVariableSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ClusterVariableSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ClusterVariableSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *CorrelatedMessageSubscriptionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *CorrelatedMessageSubscriptionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *CorrelatedMessageSubscriptionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *DecisionDefinitionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *DecisionDefinitionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *DecisionDefinitionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *DecisionInstanceSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *DecisionInstanceSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *DecisionInstanceSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *DecisionRequirementsSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *DecisionRequirementsSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *DecisionRequirementsSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *DisabledUserSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *DisabledUserSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *DisabledUserSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ElementInstanceSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ElementInstanceSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ElementInstanceSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ElementInstanceWaitStateQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ElementInstanceWaitStateQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ElementInstanceWaitStateQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *GlobalTaskListenerSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *GlobalTaskListenerSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *GlobalTaskListenerSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *GroupSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *GroupSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *GroupSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *IncidentProcessInstanceStatisticsByDefinitionQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *IncidentProcessInstanceStatisticsByDefinitionQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *IncidentProcessInstanceStatisticsByDefinitionQuery) Conditions() []Condition {
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *IncidentProcessInstanceStatisticsByErrorQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *IncidentProcessInstanceStatisticsByErrorQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *IncidentProcessInstanceStatisticsByErrorQuery) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *IncidentSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *IncidentSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *IncidentSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *JobErrorStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *JobErrorStatisticsQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *JobErrorStatisticsQuery) Conditions() []Condition {
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *JobSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *JobSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *JobSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *JobTimeSeriesStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *JobTimeSeriesStatisticsQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *JobTimeSeriesStatisticsQuery) Conditions() []Condition {
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *JobTypeStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *JobTypeStatisticsQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *JobTypeStatisticsQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *JobWorkerStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *JobWorkerStatisticsQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *JobWorkerStatisticsQuery) Conditions() []Condition {
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *MappingRuleSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *MappingRuleSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *MappingRuleSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *MessageSubscriptionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *MessageSubscriptionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *MessageSubscriptionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ProcessDefinitionInstanceStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessDefinitionInstanceStatisticsQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessDefinitionInstanceStatisticsQuery) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *ProcessDefinitionInstanceVersionStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessDefinitionInstanceVersionStatisticsQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessDefinitionInstanceVersionStatisticsQuery) Conditions() []Condition {
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ProcessDefinitionMessageSubscriptionStatisticsQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessDefinitionMessageSubscriptionStatisticsQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessDefinitionMessageSubscriptionStatisticsQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ProcessDefinitionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessDefinitionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessDefinitionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ProcessDefinitionVariableNameSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessDefinitionVariableNameSearchQuery) Sorting() []SortField { return nil }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessDefinitionVariableNameSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ProcessInstanceSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ProcessInstanceSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ProcessInstanceSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *ResourceSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *ResourceSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *ResourceSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *RoleClientSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *RoleClientSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *RoleClientSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *RoleGroupSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *RoleGroupSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *RoleGroupSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *RoleSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *RoleSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *RoleSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *RoleUserSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *RoleUserSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *RoleUserSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *SessionSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *SessionSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *SessionSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *TenantClientSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *TenantClientSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *TenantClientSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *TenantGroupSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *TenantGroupSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *TenantGroupSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *TenantSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *TenantSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *TenantSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *TenantUserSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *TenantUserSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *TenantUserSearchQueryRequest) Conditions() []Condition {
	return nil
}

// Paging returns the requested page.
func (v *UserSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *UserSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *UserSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *UserTaskAuditLogSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *UserTaskAuditLogSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *UserTaskAuditLogSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *UserTaskEffectiveVariableSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *UserTaskEffectiveVariableSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *UserTaskEffectiveVariableSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *UserTaskSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *UserTaskSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *UserTaskSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *UserTaskVariableSearchQueryRequest) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *UserTaskVariableSearchQueryRequest) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *UserTaskVariableSearchQueryRequest) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}

// Paging returns the requested page.
func (v *VariableSearchQuery) Paging() Page { return v.Page.paging() }

// Sorting returns the requested order; empty means any stable order.
func (v *VariableSearchQuery) Sorting() []SortField { return v.Sort }

// Conditions returns the search's conditions, all of which must match.
func (v *VariableSearchQuery) Conditions() []Condition {
	if v.Filter == nil {
		return nil
	}
	return v.Filter.Conditions()
}
