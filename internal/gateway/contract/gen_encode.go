// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

// AppendJSON appends the value as JSON.
func (v *APITokenCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tokenId":`...)
	b = appendString(b, v.TokenID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"creationDate":`...)
	b = appendTime(b, v.CreationDate)
	b = append(b, `,"expirationDate":`...)
	b = appendTime(b, v.ExpirationDate)
	b = append(b, `,"permissions":`...)
	b = appendObjects(b, v.Permissions)
	b = append(b, `,"tenantIds":`...)
	b = appendList(b, v.TenantIDs, appendString)
	b = append(b, `,"token":`...)
	b = appendString(b, v.Token)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *APITokenPermission) AppendJSON(b []byte) []byte {
	b = append(b, `{"resourceType":`...)
	b = appendString(b, v.ResourceType)
	b = append(b, `,"resourceId":`...)
	b = appendString(b, v.ResourceID)
	b = append(b, `,"permissionTypes":`...)
	b = appendList(b, v.PermissionTypes, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *APITokenResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tokenId":`...)
	b = appendString(b, v.TokenID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"creationDate":`...)
	b = appendTime(b, v.CreationDate)
	b = append(b, `,"expirationDate":`...)
	b = appendTime(b, v.ExpirationDate)
	b = append(b, `,"permissions":`...)
	b = appendObjects(b, v.Permissions)
	b = append(b, `,"tenantIds":`...)
	b = appendList(b, v.TenantIDs, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *APITokenSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ActivatedJobResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"type":`...)
	b = appendString(b, v.Type)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"customHeaders":`...)
	b = appendJSONObject(b, v.CustomHeaders)
	b = append(b, `,"worker":`...)
	b = appendString(b, v.Worker)
	b = append(b, `,"retries":`...)
	b = appendInt(b, v.Retries)
	b = append(b, `,"deadline":`...)
	b = appendInt(b, v.Deadline)
	b = append(b, `,"variables":`...)
	b = appendJSONObject(b, v.Variables)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"jobKey":`...)
	b = appendKey(b, v.JobKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"kind":`...)
	b = appendString(b, v.Kind)
	b = append(b, `,"listenerEventType":`...)
	b = appendString(b, v.ListenerEventType)
	b = append(b, `,"userTask":`...)
	if v.UserTask == nil {
		b = appendNull(b)
	} else {
		b = v.UserTask.AppendJSON(b)
	}
	b = append(b, `,"tags":`...)
	b = appendList(b, v.Tags, appendString)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"priority":`...)
	b = appendInt(b, v.Priority)
	b = append(b, `,"jobLeaseToken":`...)
	b = appendOpt(b, v.JobLeaseToken, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentDefinitionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"agentDefinitionKey":`...)
	b = appendKey(b, v.AgentDefinitionKey)
	b = append(b, `,"agentType":`...)
	b = appendString(b, v.AgentType)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"processDefinitionVersionTag":`...)
	b = appendOpt(b, v.ProcessDefinitionVersionTag, appendString)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentDefinitionSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceCreatedHistoryItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"historyItemId":`...)
	b = appendString(b, v.HistoryItemID)
	b = append(b, `,"historyItemKey":`...)
	b = appendKey(b, v.HistoryItemKey)
	b = append(b, `,"isDuplicate":`...)
	b = appendBool(b, v.IsDuplicate)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceCreationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"agentInstanceKey":`...)
	b = appendKey(b, v.AgentInstanceKey)
	b = append(b, `,"createdHistory":`...)
	b = appendObjects(b, v.CreatedHistory)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceDefinitionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"model":`...)
	b = appendString(b, v.Model)
	b = append(b, `,"provider":`...)
	b = appendString(b, v.Provider)
	b = append(b, `,"systemPrompt":`...)
	b = appendObjects(b, v.SystemPrompt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceHistoryItemMetrics) AppendJSON(b []byte) []byte {
	b = append(b, `{"inputTokens":`...)
	b = appendOpt(b, v.InputTokens, appendInt)
	b = append(b, `,"outputTokens":`...)
	b = appendOpt(b, v.OutputTokens, appendInt)
	b = append(b, `,"durationMs":`...)
	b = appendOpt(b, v.DurationMs, appendInt)
	b = append(b, `,"reasoningTokenCount":`...)
	b = appendOpt(b, v.ReasoningTokenCount, appendInt)
	b = append(b, `,"cacheCreationTokenCount":`...)
	b = appendOpt(b, v.CacheCreationTokenCount, appendInt)
	b = append(b, `,"cacheReadTokenCount":`...)
	b = appendOpt(b, v.CacheReadTokenCount, appendInt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceHistoryItemResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"historyItemKey":`...)
	b = appendKey(b, v.HistoryItemKey)
	b = append(b, `,"historyItemId":`...)
	b = appendString(b, v.HistoryItemID)
	b = append(b, `,"agentInstanceKey":`...)
	b = appendKey(b, v.AgentInstanceKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"jobKey":`...)
	b = appendKey(b, v.JobKey)
	b = append(b, `,"jobLeaseToken":`...)
	b = appendString(b, v.JobLeaseToken)
	b = append(b, `,"loopIteration":`...)
	b = appendInt(b, v.LoopIteration)
	b = append(b, `,"role":`...)
	b = appendString(b, v.Role)
	b = append(b, `,"content":`...)
	b = appendObjects(b, v.Content)
	b = append(b, `,"toolCalls":`...)
	b = appendObjects(b, v.ToolCalls)
	b = append(b, `,"metrics":`...)
	if v.Metrics == nil {
		b = appendNull(b)
	} else {
		b = v.Metrics.AppendJSON(b)
	}
	b = append(b, `,"commitStatus":`...)
	b = appendString(b, v.CommitStatus)
	b = append(b, `,"producedAt":`...)
	b = appendTime(b, v.ProducedAt)
	b = append(b, `,"tools":`...)
	b = appendObjects(b, v.Tools)
	b = append(b, `,"model":`...)
	b = appendOpt(b, v.Model, appendString)
	b = append(b, `,"provider":`...)
	b = appendOpt(b, v.Provider, appendString)
	b = append(b, `,"limits":`...)
	b = v.Limits.AppendJSON(b)
	b = append(b, `,"systemPrompt":`...)
	b = appendObjects(b, v.SystemPrompt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceHistorySearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceLimits) AppendJSON(b []byte) []byte {
	b = append(b, `{"maxModelCalls":`...)
	b = appendInt(b, v.MaxModelCalls)
	b = append(b, `,"maxToolCalls":`...)
	b = appendInt(b, v.MaxToolCalls)
	b = append(b, `,"maxTokens":`...)
	b = appendInt(b, v.MaxTokens)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceMessageContent) AppendJSON(b []byte) []byte {
	b = append(b, '{')
	if v.ContentType.IsSet() {
		b = appendName(b, "contentType")
		b = appendOpt(b, v.ContentType, appendString)
	}
	if v.Text.IsSet() {
		b = appendName(b, "text")
		b = appendOpt(b, v.Text, appendString)
	}
	if v.DocumentReference != nil {
		b = appendName(b, "documentReference")
		b = v.DocumentReference.AppendJSON(b)
	}
	if v.Object != nil {
		b = appendName(b, "object")
		b = appendJSON(b, v.Object)
	}
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceMetrics) AppendJSON(b []byte) []byte {
	b = append(b, `{"inputTokens":`...)
	b = appendInt(b, v.InputTokens)
	b = append(b, `,"outputTokens":`...)
	b = appendInt(b, v.OutputTokens)
	b = append(b, `,"modelCalls":`...)
	b = appendInt(b, v.ModelCalls)
	b = append(b, `,"toolCalls":`...)
	b = appendInt(b, v.ToolCalls)
	b = append(b, `,"reasoningTokenCount":`...)
	b = appendInt(b, v.ReasoningTokenCount)
	b = append(b, `,"cacheCreationTokenCount":`...)
	b = appendInt(b, v.CacheCreationTokenCount)
	b = append(b, `,"cacheReadTokenCount":`...)
	b = appendInt(b, v.CacheReadTokenCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"agentInstanceKey":`...)
	b = appendKey(b, v.AgentInstanceKey)
	b = append(b, `,"agentDefinitionKey":`...)
	b = appendKey(b, v.AgentDefinitionKey)
	b = append(b, `,"status":`...)
	b = appendString(b, v.Status)
	b = append(b, `,"definition":`...)
	b = v.Definition.AppendJSON(b)
	b = append(b, `,"metrics":`...)
	b = v.Metrics.AppendJSON(b)
	b = append(b, `,"limits":`...)
	b = v.Limits.AppendJSON(b)
	b = append(b, `,"tools":`...)
	b = appendObjects(b, v.Tools)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendKey(b, v.RootProcessInstanceKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"processDefinitionVersionTag":`...)
	b = appendOpt(b, v.ProcessDefinitionVersionTag, appendString)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"creationDate":`...)
	b = appendTime(b, v.CreationDate)
	b = append(b, `,"lastUpdatedDate":`...)
	b = appendTime(b, v.LastUpdatedDate)
	b = append(b, `,"completionDate":`...)
	b = appendOpt(b, v.CompletionDate, appendTime)
	b = append(b, `,"elementInstanceKeys":`...)
	b = appendList(b, v.ElementInstanceKeys, appendKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceToolCall) AppendJSON(b []byte) []byte {
	b = append(b, `{"toolCallId":`...)
	b = appendString(b, v.ToolCallID)
	b = append(b, `,"toolName":`...)
	b = appendString(b, v.ToolName)
	b = append(b, `,"elementId":`...)
	b = appendOpt(b, v.ElementID, appendString)
	b = append(b, `,"arguments":`...)
	b = appendJSON(b, v.Arguments)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentInstanceUpdateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"createdHistory":`...)
	b = appendObjects(b, v.CreatedHistory)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AgentTool) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	b = append(b, `,"elementId":`...)
	b = appendOpt(b, v.ElementID, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuditLogResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"auditLogKey":`...)
	b = appendKey(b, v.AuditLogKey)
	b = append(b, `,"entityKey":`...)
	b = appendString(b, v.EntityKey)
	b = append(b, `,"entityType":`...)
	b = appendString(b, v.EntityType)
	b = append(b, `,"operationType":`...)
	b = appendString(b, v.OperationType)
	b = append(b, `,"batchOperationKey":`...)
	b = appendOpt(b, v.BatchOperationKey, appendString)
	b = append(b, `,"batchOperationType":`...)
	b = appendOpt(b, v.BatchOperationType, appendString)
	b = append(b, `,"timestamp":`...)
	b = appendTime(b, v.Timestamp)
	b = append(b, `,"actorId":`...)
	b = appendOpt(b, v.ActorID, appendString)
	b = append(b, `,"actorType":`...)
	b = appendOpt(b, v.ActorType, appendString)
	b = append(b, `,"agentElementId":`...)
	b = appendOpt(b, v.AgentElementID, appendString)
	b = append(b, `,"tenantId":`...)
	b = appendOpt(b, v.TenantID, appendString)
	b = append(b, `,"result":`...)
	b = appendString(b, v.Result)
	b = append(b, `,"category":`...)
	b = appendString(b, v.Category)
	b = append(b, `,"processDefinitionId":`...)
	b = appendOpt(b, v.ProcessDefinitionID, appendString)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendOpt(b, v.ProcessDefinitionKey, appendKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendOpt(b, v.ProcessInstanceKey, appendKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendOpt(b, v.ElementInstanceKey, appendKey)
	b = append(b, `,"jobKey":`...)
	b = appendOpt(b, v.JobKey, appendKey)
	b = append(b, `,"userTaskKey":`...)
	b = appendOpt(b, v.UserTaskKey, appendKey)
	b = append(b, `,"decisionRequirementsId":`...)
	b = appendOpt(b, v.DecisionRequirementsID, appendString)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendOpt(b, v.DecisionRequirementsKey, appendKey)
	b = append(b, `,"decisionDefinitionId":`...)
	b = appendOpt(b, v.DecisionDefinitionID, appendString)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendOpt(b, v.DecisionDefinitionKey, appendKey)
	b = append(b, `,"decisionEvaluationKey":`...)
	b = appendOpt(b, v.DecisionEvaluationKey, appendKey)
	b = append(b, `,"deploymentKey":`...)
	b = appendOpt(b, v.DeploymentKey, appendKey)
	b = append(b, `,"formKey":`...)
	b = appendOpt(b, v.FormKey, appendKey)
	b = append(b, `,"resourceKey":`...)
	b = appendOpt(b, v.ResourceKey, appendKey)
	b = append(b, `,"relatedEntityKey":`...)
	b = appendOpt(b, v.RelatedEntityKey, appendString)
	b = append(b, `,"relatedEntityType":`...)
	b = appendOpt(b, v.RelatedEntityType, appendString)
	b = append(b, `,"entityDescription":`...)
	b = appendOpt(b, v.EntityDescription, appendString)
	b = append(b, `,"inboundChannelType":`...)
	b = appendOpt(b, v.InboundChannelType, appendString)
	b = append(b, `,"inboundChannelToolName":`...)
	b = appendOpt(b, v.InboundChannelToolName, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuditLogSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuthenticationConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"canLogout":`...)
	b = appendBool(b, v.CanLogout)
	b = append(b, `,"isLoginDelegated":`...)
	b = appendBool(b, v.IsLoginDelegated)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuthorizationCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"authorizationKey":`...)
	b = appendKey(b, v.AuthorizationKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuthorizationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"ownerId":`...)
	b = appendString(b, v.OwnerID)
	b = append(b, `,"ownerType":`...)
	b = appendString(b, v.OwnerType)
	b = append(b, `,"resourceType":`...)
	b = appendString(b, v.ResourceType)
	b = append(b, `,"resourceId":`...)
	b = appendOpt(b, v.ResourceID, appendString)
	b = append(b, `,"resourcePropertyName":`...)
	b = appendOpt(b, v.ResourcePropertyName, appendString)
	b = append(b, `,"permissionTypes":`...)
	b = appendList(b, v.PermissionTypes, appendString)
	b = append(b, `,"authorizationKey":`...)
	b = appendKey(b, v.AuthorizationKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *AuthorizationSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BackupInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"details":`...)
	b = appendObjects(b, v.Details)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationCreatedResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"batchOperationKey":`...)
	b = appendString(b, v.BatchOperationKey)
	b = append(b, `,"batchOperationType":`...)
	b = appendString(b, v.BatchOperationType)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationError) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"type":`...)
	b = appendString(b, v.Type)
	b = append(b, `,"message":`...)
	b = appendString(b, v.Message)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationItemResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"operationType":`...)
	b = appendString(b, v.OperationType)
	b = append(b, `,"batchOperationKey":`...)
	b = appendString(b, v.BatchOperationKey)
	b = append(b, `,"itemKey":`...)
	b = appendString(b, v.ItemKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"processedDate":`...)
	b = appendOpt(b, v.ProcessedDate, appendTime)
	b = append(b, `,"errorMessage":`...)
	b = appendOpt(b, v.ErrorMessage, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationItemSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"batchOperationKey":`...)
	b = appendString(b, v.BatchOperationKey)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"batchOperationType":`...)
	b = appendString(b, v.BatchOperationType)
	b = append(b, `,"startDate":`...)
	b = appendOpt(b, v.StartDate, appendTime)
	b = append(b, `,"endDate":`...)
	b = appendOpt(b, v.EndDate, appendTime)
	b = append(b, `,"actorType":`...)
	b = appendOpt(b, v.ActorType, appendString)
	b = append(b, `,"actorId":`...)
	b = appendOpt(b, v.ActorID, appendString)
	b = append(b, `,"operationsTotalCount":`...)
	b = appendInt(b, v.OperationsTotalCount)
	b = append(b, `,"operationsFailedCount":`...)
	b = appendInt(b, v.OperationsFailedCount)
	b = append(b, `,"operationsCompletedCount":`...)
	b = appendInt(b, v.OperationsCompletedCount)
	b = append(b, `,"errors":`...)
	b = appendObjects(b, v.Errors)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BatchOperationSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *BrokerInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"nodeId":`...)
	b = appendInt(b, v.NodeID)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"host":`...)
	b = appendString(b, v.Host)
	b = append(b, `,"port":`...)
	b = appendInt(b, v.Port)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	b = append(b, `,"version":`...)
	b = appendString(b, v.Version)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *CamundaUserResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"displayName":`...)
	b = appendOpt(b, v.DisplayName, appendString)
	b = append(b, `,"email":`...)
	b = appendOpt(b, v.Email, appendString)
	b = append(b, `,"authorizedComponents":`...)
	b = appendList(b, v.AuthorizedComponents, appendString)
	b = append(b, `,"tenants":`...)
	b = appendObjects(b, v.Tenants)
	b = append(b, `,"groups":`...)
	b = appendList(b, v.Groups, appendString)
	b = append(b, `,"roles":`...)
	b = appendList(b, v.Roles, appendString)
	b = append(b, `,"salesPlanType":`...)
	b = appendOpt(b, v.SalesPlanType, appendString)
	b = append(b, `,"c8Links":`...)
	b = appendMap(b, v.C8Links, appendString)
	b = append(b, `,"canLogout":`...)
	b = appendBool(b, v.CanLogout)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *CloudConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"stage":`...)
	b = appendOpt(b, v.Stage, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterBalanceResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	b = append(b, `,"runningRebalance":`...)
	if v.RunningRebalance == nil {
		b = appendNull(b)
	} else {
		b = v.RunningRebalance.AppendJSON(b)
	}
	b = append(b, `,"lastCompletedRebalance":`...)
	if v.LastCompletedRebalance == nil {
		b = appendNull(b)
	} else {
		b = v.LastCompletedRebalance.AppendJSON(b)
	}
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterBrokerInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"host":`...)
	b = appendString(b, v.Host)
	b = append(b, `,"port":`...)
	b = appendInt(b, v.Port)
	b = append(b, `,"version":`...)
	b = appendString(b, v.Version)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterCompletedRebalance) AppendJSON(b []byte) []byte {
	b = append(b, `{"rebalanceId":`...)
	b = appendInt(b, v.RebalanceID)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	b = append(b, `,"startedAt":`...)
	b = appendTime(b, v.StartedAt)
	b = append(b, `,"finishedAt":`...)
	b = appendTime(b, v.FinishedAt)
	b = append(b, `,"result":`...)
	b = appendString(b, v.Result)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterHistoryBackupInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterHistoryBackupTakeResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"scheduledSnapshots":`...)
	b = appendList(b, v.ScheduledSnapshots, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterHistoryBackupTenantInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"details":`...)
	b = appendObjects(b, v.Details)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterModeChangeOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"mode":`...)
	b = appendOpt(b, v.Mode, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterModeChangePlannedChange) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendOpt(b, v.PhysicalTenantID, appendString)
	b = append(b, `,"operations":`...)
	b = appendObjects(b, v.Operations)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterModeChangeResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"changeId":`...)
	b = appendString(b, v.ChangeID)
	b = append(b, `,"plannedChanges":`...)
	b = appendObjects(b, v.PlannedChanges)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRebalanceOperationPartition) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"currentLeader":`...)
	b = appendOpt(b, v.CurrentLeader, appendString)
	b = append(b, `,"desiredLeader":`...)
	b = appendString(b, v.DesiredLeader)
	b = append(b, `,"progress":`...)
	b = appendString(b, v.Progress)
	b = append(b, `,"result":`...)
	b = appendOpt(b, v.Result, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRebalancePartition) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"currentLeader":`...)
	b = appendOpt(b, v.CurrentLeader, appendString)
	b = append(b, `,"desiredLeader":`...)
	b = appendString(b, v.DesiredLeader)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestoreAwaitModeChangeOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"mode":`...)
	b = appendString(b, v.Mode)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestoreBrokerOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestoreModeChangeOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"mode":`...)
	b = appendString(b, v.Mode)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestorePartitionOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestorePartitionRestoreOperation) AppendJSON(b []byte) []byte {
	b = append(b, `{"operation":`...)
	b = appendString(b, v.Operation)
	b = append(b, `,"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"backupIds":`...)
	b = appendList(b, v.BackupIDs, appendInt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestorePlannedChange) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendOpt(b, v.PhysicalTenantID, appendString)
	b = append(b, `,"operations":`...)
	b = appendObjects(b, v.Operations)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRestoreResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"changeId":`...)
	b = appendString(b, v.ChangeID)
	b = append(b, `,"plannedChanges":`...)
	b = appendObjects(b, v.PlannedChanges)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRunningRebalance) AppendJSON(b []byte) []byte {
	b = append(b, `{"rebalanceId":`...)
	b = appendInt(b, v.RebalanceID)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	b = append(b, `,"startedAt":`...)
	b = appendTime(b, v.StartedAt)
	b = append(b, `,"dryRun":`...)
	b = appendBool(b, v.DryRun)
	b = append(b, `,"cancelRequested":`...)
	b = appendBool(b, v.CancelRequested)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRuntimeBackupInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRuntimeBackupState) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRuntimeBackupTakeResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"backupId":`...)
	b = appendOpt(b, v.BackupID, appendInt)
	b = append(b, `,"outcome":`...)
	b = appendString(b, v.Outcome)
	b = append(b, `,"reason":`...)
	b = appendOpt(b, v.Reason, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRuntimeBackupTenantInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"details":`...)
	b = appendObjects(b, v.Details)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterRuntimeBackupTenantState) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"state":`...)
	b = v.State.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterStatusResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"status":`...)
	b = appendString(b, v.Status)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterTakeHistoryBackupResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterTakeRuntimeBackupResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterTopologyResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"brokers":`...)
	b = appendObjects(b, v.Brokers)
	b = append(b, `,"clusterId":`...)
	b = appendOpt(b, v.ClusterID, appendString)
	b = append(b, `,"clusterSize":`...)
	b = appendInt(b, v.ClusterSize)
	b = append(b, `,"gatewayVersion":`...)
	b = appendOpt(b, v.GatewayVersion, appendString)
	b = append(b, `,"physicalTenants":`...)
	b = appendObjects(b, v.PhysicalTenants)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterUpgradeStatusResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"status":`...)
	b = appendString(b, v.Status)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterVariableResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"scope":`...)
	b = appendString(b, v.Scope)
	b = append(b, `,"tenantId":`...)
	b = appendOpt(b, v.TenantID, appendString)
	b = append(b, `,"metadata":`...)
	b = appendMap(b, v.Metadata, appendJSON)
	b = append(b, `,"kind":`...)
	b = appendString(b, v.Kind)
	b = append(b, `,"value":`...)
	b = appendString(b, v.Value)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterVariableSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ClusterVariableSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"scope":`...)
	b = appendString(b, v.Scope)
	b = append(b, `,"tenantId":`...)
	b = appendOpt(b, v.TenantID, appendString)
	b = append(b, `,"metadata":`...)
	b = appendMap(b, v.Metadata, appendJSON)
	b = append(b, `,"kind":`...)
	b = appendString(b, v.Kind)
	b = append(b, `,"value":`...)
	b = appendString(b, v.Value)
	b = append(b, `,"isTruncated":`...)
	b = appendBool(b, v.IsTruncated)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ComponentsConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"active":`...)
	b = appendList(b, v.Active, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ConditionWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"expression":`...)
	b = appendString(b, v.Expression)
	b = append(b, `,"events":`...)
	b = appendList(b, v.Events, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *CorrelatedMessageSubscriptionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"correlationKey":`...)
	b = appendOpt(b, v.CorrelationKey, appendString)
	b = append(b, `,"correlationTime":`...)
	b = appendTime(b, v.CorrelationTime)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendOpt(b, v.ElementInstanceKey, appendKey)
	b = append(b, `,"messageKey":`...)
	b = appendKey(b, v.MessageKey)
	b = append(b, `,"messageName":`...)
	b = appendString(b, v.MessageName)
	b = append(b, `,"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"subscriptionKey":`...)
	b = appendKey(b, v.SubscriptionKey)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *CorrelatedMessageSubscriptionSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *CreateProcessInstanceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"variables":`...)
	b = appendJSONObject(b, v.Variables)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"tags":`...)
	b = appendList(b, v.Tags, appendString)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionDefinitionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionRequirementsId":`...)
	b = appendString(b, v.DecisionRequirementsID)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendKey(b, v.DecisionRequirementsKey)
	b = append(b, `,"decisionRequirementsName":`...)
	b = appendString(b, v.DecisionRequirementsName)
	b = append(b, `,"decisionRequirementsVersion":`...)
	b = appendInt(b, v.DecisionRequirementsVersion)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionDefinitionSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionInstanceGetQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionDefinitionName":`...)
	b = appendString(b, v.DecisionDefinitionName)
	b = append(b, `,"decisionDefinitionType":`...)
	b = appendString(b, v.DecisionDefinitionType)
	b = append(b, `,"decisionDefinitionVersion":`...)
	b = appendInt(b, v.DecisionDefinitionVersion)
	b = append(b, `,"decisionEvaluationInstanceKey":`...)
	b = appendString(b, v.DecisionEvaluationInstanceKey)
	b = append(b, `,"decisionEvaluationKey":`...)
	b = appendKey(b, v.DecisionEvaluationKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendOpt(b, v.ElementInstanceKey, appendKey)
	b = append(b, `,"evaluationDate":`...)
	b = appendTime(b, v.EvaluationDate)
	b = append(b, `,"evaluationFailure":`...)
	b = appendOpt(b, v.EvaluationFailure, appendString)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendOpt(b, v.ProcessDefinitionKey, appendKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendOpt(b, v.ProcessInstanceKey, appendKey)
	b = append(b, `,"result":`...)
	b = appendString(b, v.Result)
	b = append(b, `,"rootDecisionDefinitionKey":`...)
	b = appendKey(b, v.RootDecisionDefinitionKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"evaluatedInputs":`...)
	b = appendObjects(b, v.EvaluatedInputs)
	b = append(b, `,"matchedRules":`...)
	b = appendObjects(b, v.MatchedRules)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionInstanceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionDefinitionName":`...)
	b = appendString(b, v.DecisionDefinitionName)
	b = append(b, `,"decisionDefinitionType":`...)
	b = appendString(b, v.DecisionDefinitionType)
	b = append(b, `,"decisionDefinitionVersion":`...)
	b = appendInt(b, v.DecisionDefinitionVersion)
	b = append(b, `,"decisionEvaluationInstanceKey":`...)
	b = appendString(b, v.DecisionEvaluationInstanceKey)
	b = append(b, `,"decisionEvaluationKey":`...)
	b = appendKey(b, v.DecisionEvaluationKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendOpt(b, v.ElementInstanceKey, appendKey)
	b = append(b, `,"evaluationDate":`...)
	b = appendTime(b, v.EvaluationDate)
	b = append(b, `,"evaluationFailure":`...)
	b = appendOpt(b, v.EvaluationFailure, appendString)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendOpt(b, v.ProcessDefinitionKey, appendKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendOpt(b, v.ProcessInstanceKey, appendKey)
	b = append(b, `,"result":`...)
	b = appendString(b, v.Result)
	b = append(b, `,"rootDecisionDefinitionKey":`...)
	b = appendKey(b, v.RootDecisionDefinitionKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionInstanceSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionRequirementsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionRequirementsId":`...)
	b = appendString(b, v.DecisionRequirementsID)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendKey(b, v.DecisionRequirementsKey)
	b = append(b, `,"decisionRequirementsName":`...)
	b = appendString(b, v.DecisionRequirementsName)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DecisionRequirementsSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeleteResourceResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"resourceKey":`...)
	b = appendKey(b, v.ResourceKey)
	b = append(b, `,"batchOperation":`...)
	if v.BatchOperation == nil {
		b = appendNull(b)
	} else {
		b = v.BatchOperation.AppendJSON(b)
	}
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"isMultiTenancyEnabled":`...)
	b = appendBool(b, v.IsMultiTenancyEnabled)
	b = append(b, `,"maxRequestSize":`...)
	b = appendInt(b, v.MaxRequestSize)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentDecisionRequirementsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionRequirementsId":`...)
	b = appendString(b, v.DecisionRequirementsID)
	b = append(b, `,"decisionRequirementsName":`...)
	b = appendString(b, v.DecisionRequirementsName)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendKey(b, v.DecisionRequirementsKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentDecisionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"decisionRequirementsId":`...)
	b = appendString(b, v.DecisionRequirementsID)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendKey(b, v.DecisionRequirementsKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentFormResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"formId":`...)
	b = appendString(b, v.FormID)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"formKey":`...)
	b = appendKey(b, v.FormKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentMetadataResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinition":`...)
	if v.ProcessDefinition == nil {
		b = appendNull(b)
	} else {
		b = v.ProcessDefinition.AppendJSON(b)
	}
	b = append(b, `,"decisionDefinition":`...)
	if v.DecisionDefinition == nil {
		b = appendNull(b)
	} else {
		b = v.DecisionDefinition.AppendJSON(b)
	}
	b = append(b, `,"decisionRequirements":`...)
	if v.DecisionRequirements == nil {
		b = appendNull(b)
	} else {
		b = v.DecisionRequirements.AppendJSON(b)
	}
	b = append(b, `,"form":`...)
	if v.Form == nil {
		b = appendNull(b)
	} else {
		b = v.Form.AppendJSON(b)
	}
	b = append(b, `,"resource":`...)
	if v.Resource == nil {
		b = appendNull(b)
	} else {
		b = v.Resource.AppendJSON(b)
	}
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentProcessResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentResourceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"resourceId":`...)
	b = appendString(b, v.ResourceID)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"resourceKey":`...)
	b = appendKey(b, v.ResourceKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DeploymentResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"deploymentKey":`...)
	b = appendKey(b, v.DeploymentKey)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"deployments":`...)
	b = appendObjects(b, v.Deployments)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DisabledUserResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"disabledDate":`...)
	b = appendTime(b, v.DisabledDate)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DisabledUserSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DocumentCreationBatchResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"failedDocuments":`...)
	b = appendObjects(b, v.FailedDocuments)
	b = append(b, `,"createdDocuments":`...)
	b = appendObjects(b, v.CreatedDocuments)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DocumentCreationFailureDetail) AppendJSON(b []byte) []byte {
	b = append(b, `{"fileName":`...)
	b = appendString(b, v.FileName)
	b = append(b, `,"status":`...)
	b = appendInt(b, v.Status)
	b = append(b, `,"title":`...)
	b = appendString(b, v.Title)
	b = append(b, `,"detail":`...)
	b = appendString(b, v.Detail)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DocumentLink) AppendJSON(b []byte) []byte {
	b = append(b, `{"url":`...)
	b = appendString(b, v.URL)
	b = append(b, `,"expiresAt":`...)
	b = appendTime(b, v.ExpiresAt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DocumentMetadataResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"contentType":`...)
	b = appendString(b, v.ContentType)
	b = append(b, `,"fileName":`...)
	b = appendString(b, v.FileName)
	b = append(b, `,"expiresAt":`...)
	b = appendOpt(b, v.ExpiresAt, appendTime)
	b = append(b, `,"size":`...)
	b = appendInt(b, v.Size)
	b = append(b, `,"processDefinitionId":`...)
	b = appendOpt(b, v.ProcessDefinitionID, appendString)
	b = append(b, `,"processInstanceKey":`...)
	b = appendOpt(b, v.ProcessInstanceKey, appendKey)
	b = append(b, `,"customProperties":`...)
	b = appendJSONObject(b, v.CustomProperties)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *DocumentReference) AppendJSON(b []byte) []byte {
	b = append(b, `{"camunda.document.type":`...)
	b = appendString(b, v.CamundaDocumentType)
	b = append(b, `,"storeId":`...)
	b = appendString(b, v.StoreID)
	b = append(b, `,"documentId":`...)
	b = appendString(b, v.DocumentID)
	b = append(b, `,"contentHash":`...)
	b = appendOpt(b, v.ContentHash, appendString)
	b = append(b, `,"metadata":`...)
	b = v.Metadata.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ElementInstanceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"startDate":`...)
	b = appendTime(b, v.StartDate)
	b = append(b, `,"endDate":`...)
	b = appendOpt(b, v.EndDate, appendTime)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"elementName":`...)
	b = appendString(b, v.ElementName)
	b = append(b, `,"type":`...)
	b = appendString(b, v.Type)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"hasIncident":`...)
	b = appendBool(b, v.HasIncident)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"incidentKey":`...)
	b = appendOpt(b, v.IncidentKey, appendKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ElementInstanceSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ElementInstanceWaitStateQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ElementInstanceWaitStateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"elementType":`...)
	b = appendString(b, v.ElementType)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"bpmnProcessId":`...)
	b = appendString(b, v.BPMNProcessID)
	b = append(b, `,"details":`...)
	b = v.Details.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *EvaluateConditionalResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"conditionalEvaluationKey":`...)
	b = appendKey(b, v.ConditionalEvaluationKey)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processInstances":`...)
	b = appendObjects(b, v.ProcessInstances)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *EvaluateDecisionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionDefinitionName":`...)
	b = appendString(b, v.DecisionDefinitionName)
	b = append(b, `,"decisionDefinitionVersion":`...)
	b = appendInt(b, v.DecisionDefinitionVersion)
	b = append(b, `,"decisionEvaluationKey":`...)
	b = appendKey(b, v.DecisionEvaluationKey)
	b = append(b, `,"decisionInstanceKey":`...)
	b = appendKey(b, v.DecisionInstanceKey)
	b = append(b, `,"decisionRequirementsId":`...)
	b = appendString(b, v.DecisionRequirementsID)
	b = append(b, `,"decisionRequirementsKey":`...)
	b = appendKey(b, v.DecisionRequirementsKey)
	b = append(b, `,"evaluatedDecisions":`...)
	b = appendObjects(b, v.EvaluatedDecisions)
	b = append(b, `,"failedDecisionDefinitionId":`...)
	b = appendOpt(b, v.FailedDecisionDefinitionID, appendString)
	b = append(b, `,"failureMessage":`...)
	b = appendOpt(b, v.FailureMessage, appendString)
	b = append(b, `,"output":`...)
	b = appendString(b, v.Output)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *EvaluatedDecisionInputItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"inputId":`...)
	b = appendString(b, v.InputID)
	b = append(b, `,"inputName":`...)
	b = appendString(b, v.InputName)
	b = append(b, `,"inputValue":`...)
	b = appendString(b, v.InputValue)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *EvaluatedDecisionOutputItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"outputId":`...)
	b = appendString(b, v.OutputID)
	b = append(b, `,"outputName":`...)
	b = appendString(b, v.OutputName)
	b = append(b, `,"outputValue":`...)
	b = appendString(b, v.OutputValue)
	b = append(b, `,"ruleId":`...)
	b = appendOpt(b, v.RuleID, appendString)
	b = append(b, `,"ruleIndex":`...)
	b = appendOpt(b, v.RuleIndex, appendInt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *EvaluatedDecisionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"decisionDefinitionId":`...)
	b = appendString(b, v.DecisionDefinitionID)
	b = append(b, `,"decisionDefinitionName":`...)
	b = appendString(b, v.DecisionDefinitionName)
	b = append(b, `,"decisionDefinitionVersion":`...)
	b = appendInt(b, v.DecisionDefinitionVersion)
	b = append(b, `,"decisionDefinitionType":`...)
	b = appendString(b, v.DecisionDefinitionType)
	b = append(b, `,"output":`...)
	b = appendString(b, v.Output)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"matchedRules":`...)
	b = appendObjects(b, v.MatchedRules)
	b = append(b, `,"evaluatedInputs":`...)
	b = appendObjects(b, v.EvaluatedInputs)
	b = append(b, `,"decisionDefinitionKey":`...)
	b = appendKey(b, v.DecisionDefinitionKey)
	b = append(b, `,"decisionEvaluationInstanceKey":`...)
	b = appendString(b, v.DecisionEvaluationInstanceKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ExportingStatusResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"status":`...)
	b = appendString(b, v.Status)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ExpressionEvaluationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"expression":`...)
	b = appendString(b, v.Expression)
	b = append(b, `,"result":`...)
	b = appendJSON(b, v.Result)
	b = append(b, `,"warnings":`...)
	b = appendObjects(b, v.Warnings)
	b = append(b, `,"referencedSecrets":`...)
	b = appendObjects(b, v.ReferencedSecrets)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ExpressionEvaluationWarningItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"message":`...)
	b = appendString(b, v.Message)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ExpressionSecretReferenceItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"storeId":`...)
	b = appendString(b, v.StoreID)
	b = append(b, `,"secretName":`...)
	b = appendString(b, v.SecretName)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *FormResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"formId":`...)
	b = appendString(b, v.FormID)
	b = append(b, `,"schema":`...)
	b = appendString(b, v.Schema)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"formKey":`...)
	b = appendKey(b, v.FormKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GlobalJobStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"created":`...)
	b = v.Created.AppendJSON(b)
	b = append(b, `,"completed":`...)
	b = v.Completed.AppendJSON(b)
	b = append(b, `,"failed":`...)
	b = v.Failed.AppendJSON(b)
	b = append(b, `,"isIncomplete":`...)
	b = appendBool(b, v.IsIncomplete)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GlobalTaskListenerResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"type":`...)
	b = appendString(b, v.Type)
	b = append(b, `,"retries":`...)
	b = appendInt(b, v.Retries)
	b = append(b, `,"afterNonGlobal":`...)
	b = appendBool(b, v.AfterNonGlobal)
	b = append(b, `,"priority":`...)
	b = appendInt(b, v.Priority)
	b = append(b, `,"eventTypes":`...)
	b = appendList(b, v.EventTypes, appendString)
	b = append(b, `,"id":`...)
	b = appendString(b, v.ID)
	b = append(b, `,"source":`...)
	b = appendString(b, v.Source)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GlobalTaskListenerSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GroupCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"groupId":`...)
	b = appendString(b, v.GroupID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GroupResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"groupId":`...)
	b = appendString(b, v.GroupID)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GroupRoleSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GroupSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *GroupUpdateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"groupId":`...)
	b = appendString(b, v.GroupID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *HistoryBackupInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"details":`...)
	b = appendObjects(b, v.Details)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *HistoryBackupSnapshotInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"snapshotName":`...)
	b = appendString(b, v.SnapshotName)
	b = append(b, `,"state":`...)
	b = appendOpt(b, v.State, appendString)
	b = append(b, `,"startTime":`...)
	b = appendOpt(b, v.StartTime, appendTime)
	b = append(b, `,"failures":`...)
	b = appendList(b, v.Failures, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentProcessInstanceStatisticsByDefinitionQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentProcessInstanceStatisticsByDefinitionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionName":`...)
	b = appendString(b, v.ProcessDefinitionName)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"activeInstancesWithErrorCount":`...)
	b = appendInt(b, v.ActiveInstancesWithErrorCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentProcessInstanceStatisticsByErrorQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentProcessInstanceStatisticsByErrorResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"errorHashCode":`...)
	b = appendInt(b, v.ErrorHashCode)
	b = append(b, `,"errorMessage":`...)
	b = appendString(b, v.ErrorMessage)
	b = append(b, `,"activeInstancesWithErrorCount":`...)
	b = appendInt(b, v.ActiveInstancesWithErrorCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"errorType":`...)
	b = appendString(b, v.ErrorType)
	b = append(b, `,"errorMessage":`...)
	b = appendString(b, v.ErrorMessage)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"creationTime":`...)
	b = appendTime(b, v.CreationTime)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"incidentKey":`...)
	b = appendKey(b, v.IncidentKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"jobKey":`...)
	b = appendOpt(b, v.JobKey, appendKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *IncidentSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobActivationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"jobs":`...)
	b = appendObjects(b, v.Jobs)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobErrorStatisticsItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"errorCode":`...)
	b = appendString(b, v.ErrorCode)
	b = append(b, `,"errorMessage":`...)
	b = appendString(b, v.ErrorMessage)
	b = append(b, `,"workers":`...)
	b = appendInt(b, v.Workers)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobErrorStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobMetricsConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"enabled":`...)
	b = appendBool(b, v.Enabled)
	b = append(b, `,"exportInterval":`...)
	b = appendString(b, v.ExportInterval)
	b = append(b, `,"maxWorkerNameLength":`...)
	b = appendInt(b, v.MaxWorkerNameLength)
	b = append(b, `,"maxJobTypeLength":`...)
	b = appendInt(b, v.MaxJobTypeLength)
	b = append(b, `,"maxTenantIdLength":`...)
	b = appendInt(b, v.MaxTenantIDLength)
	b = append(b, `,"maxUniqueKeys":`...)
	b = appendInt(b, v.MaxUniqueKeys)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"customHeaders":`...)
	b = appendMap(b, v.CustomHeaders, appendString)
	b = append(b, `,"deadline":`...)
	b = appendOpt(b, v.Deadline, appendTime)
	b = append(b, `,"deniedReason":`...)
	b = appendOpt(b, v.DeniedReason, appendString)
	b = append(b, `,"elementId":`...)
	b = appendOpt(b, v.ElementID, appendString)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"endTime":`...)
	b = appendOpt(b, v.EndTime, appendTime)
	b = append(b, `,"errorCode":`...)
	b = appendOpt(b, v.ErrorCode, appendString)
	b = append(b, `,"errorMessage":`...)
	b = appendOpt(b, v.ErrorMessage, appendString)
	b = append(b, `,"hasFailedWithRetriesLeft":`...)
	b = appendBool(b, v.HasFailedWithRetriesLeft)
	b = append(b, `,"isDenied":`...)
	b = appendOpt(b, v.IsDenied, appendBool)
	b = append(b, `,"jobKey":`...)
	b = appendKey(b, v.JobKey)
	b = append(b, `,"kind":`...)
	b = appendString(b, v.Kind)
	b = append(b, `,"listenerEventType":`...)
	b = appendString(b, v.ListenerEventType)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"retries":`...)
	b = appendInt(b, v.Retries)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"type":`...)
	b = appendString(b, v.Type)
	b = append(b, `,"worker":`...)
	b = appendString(b, v.Worker)
	b = append(b, `,"creationTime":`...)
	b = appendOpt(b, v.CreationTime, appendTime)
	b = append(b, `,"lastUpdateTime":`...)
	b = appendOpt(b, v.LastUpdateTime, appendTime)
	b = append(b, `,"priority":`...)
	b = appendInt(b, v.Priority)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobTimeSeriesStatisticsItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"time":`...)
	b = appendTime(b, v.Time)
	b = append(b, `,"created":`...)
	b = v.Created.AppendJSON(b)
	b = append(b, `,"completed":`...)
	b = v.Completed.AppendJSON(b)
	b = append(b, `,"failed":`...)
	b = v.Failed.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobTimeSeriesStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobTypeStatisticsItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"jobType":`...)
	b = appendString(b, v.JobType)
	b = append(b, `,"created":`...)
	b = v.Created.AppendJSON(b)
	b = append(b, `,"completed":`...)
	b = v.Completed.AppendJSON(b)
	b = append(b, `,"failed":`...)
	b = v.Failed.AppendJSON(b)
	b = append(b, `,"workers":`...)
	b = appendInt(b, v.Workers)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobTypeStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"jobKey":`...)
	b = appendKey(b, v.JobKey)
	b = append(b, `,"jobType":`...)
	b = appendString(b, v.JobType)
	b = append(b, `,"jobKind":`...)
	b = appendString(b, v.JobKind)
	b = append(b, `,"listenerEventType":`...)
	b = appendOpt(b, v.ListenerEventType, appendString)
	b = append(b, `,"retries":`...)
	b = appendOpt(b, v.Retries, appendInt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobWorkerStatisticsItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"worker":`...)
	b = appendString(b, v.Worker)
	b = append(b, `,"created":`...)
	b = v.Created.AppendJSON(b)
	b = append(b, `,"completed":`...)
	b = v.Completed.AppendJSON(b)
	b = append(b, `,"failed":`...)
	b = v.Failed.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *JobWorkerStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *LicenseResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"validLicense":`...)
	b = appendBool(b, v.ValidLicense)
	b = append(b, `,"licenseType":`...)
	b = appendString(b, v.LicenseType)
	b = append(b, `,"isCommercial":`...)
	b = appendBool(b, v.IsCommercial)
	b = append(b, `,"expiresAt":`...)
	b = appendOpt(b, v.ExpiresAt, appendTime)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MappingRuleCreateUpdateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"claimName":`...)
	b = appendString(b, v.ClaimName)
	b = append(b, `,"claimValue":`...)
	b = appendString(b, v.ClaimValue)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"mappingRuleId":`...)
	b = appendString(b, v.MappingRuleID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MappingRuleResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"claimName":`...)
	b = appendString(b, v.ClaimName)
	b = append(b, `,"claimValue":`...)
	b = appendString(b, v.ClaimValue)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"mappingRuleId":`...)
	b = appendString(b, v.MappingRuleID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MatchedDecisionRuleItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"ruleId":`...)
	b = appendString(b, v.RuleID)
	b = append(b, `,"ruleIndex":`...)
	b = appendInt(b, v.RuleIndex)
	b = append(b, `,"evaluatedOutputs":`...)
	b = appendObjects(b, v.EvaluatedOutputs)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MessageCorrelationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"messageKey":`...)
	b = appendKey(b, v.MessageKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MessagePublicationResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"messageKey":`...)
	b = appendKey(b, v.MessageKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MessageSubscriptionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"messageSubscriptionKey":`...)
	b = appendKey(b, v.MessageSubscriptionKey)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendOpt(b, v.ProcessDefinitionKey, appendKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendOpt(b, v.ProcessInstanceKey, appendKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendOpt(b, v.ElementInstanceKey, appendKey)
	b = append(b, `,"messageSubscriptionState":`...)
	b = appendString(b, v.MessageSubscriptionState)
	b = append(b, `,"lastUpdatedDate":`...)
	b = appendTime(b, v.LastUpdatedDate)
	b = append(b, `,"messageName":`...)
	b = appendString(b, v.MessageName)
	b = append(b, `,"correlationKey":`...)
	b = appendOpt(b, v.CorrelationKey, appendString)
	b = append(b, `,"messageSubscriptionType":`...)
	b = appendString(b, v.MessageSubscriptionType)
	b = append(b, `,"toolProperties":`...)
	b = appendMap(b, v.ToolProperties, appendString)
	b = append(b, `,"processDefinitionName":`...)
	b = appendOpt(b, v.ProcessDefinitionName, appendString)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendOpt(b, v.ProcessDefinitionVersion, appendInt)
	b = append(b, `,"toolName":`...)
	b = appendOpt(b, v.ToolName, appendString)
	b = append(b, `,"inboundConnectorType":`...)
	b = appendOpt(b, v.InboundConnectorType, appendString)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MessageSubscriptionSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *MessageWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"messageName":`...)
	b = appendString(b, v.MessageName)
	b = append(b, `,"correlationKey":`...)
	b = appendOpt(b, v.CorrelationKey, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *OwnAuthorizationSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	b = append(b, `,"authorizationsEnabled":`...)
	b = appendBool(b, v.AuthorizationsEnabled)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *Partition) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"role":`...)
	b = appendString(b, v.Role)
	b = append(b, `,"health":`...)
	b = appendString(b, v.Health)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PartitionBackupInfo) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"failureReason":`...)
	b = appendOpt(b, v.FailureReason, appendString)
	b = append(b, `,"createdAt":`...)
	b = appendOpt(b, v.CreatedAt, appendTime)
	b = append(b, `,"lastUpdatedAt":`...)
	b = appendOpt(b, v.LastUpdatedAt, appendTime)
	b = append(b, `,"snapshotId":`...)
	b = appendOpt(b, v.SnapshotID, appendString)
	b = append(b, `,"firstLogPosition":`...)
	b = appendOpt(b, v.FirstLogPosition, appendInt)
	b = append(b, `,"checkpointPosition":`...)
	b = appendOpt(b, v.CheckpointPosition, appendInt)
	b = append(b, `,"brokerId":`...)
	b = appendOpt(b, v.BrokerID, appendInt)
	b = append(b, `,"brokerVersion":`...)
	b = appendOpt(b, v.BrokerVersion, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PartitionBackupRange) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"start":`...)
	if v.Start == nil {
		b = appendNull(b)
	} else {
		b = v.Start.AppendJSON(b)
	}
	b = append(b, `,"end":`...)
	if v.End == nil {
		b = appendNull(b)
	} else {
		b = v.End.AppendJSON(b)
	}
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PartitionBackupState) AppendJSON(b []byte) []byte {
	b = append(b, `{"checkpointId":`...)
	b = appendInt(b, v.CheckpointID)
	b = append(b, `,"checkpointType":`...)
	b = appendString(b, v.CheckpointType)
	b = append(b, `,"partitionId":`...)
	b = appendOpt(b, v.PartitionID, appendInt)
	b = append(b, `,"checkpointPosition":`...)
	b = appendInt(b, v.CheckpointPosition)
	b = append(b, `,"firstLogPosition":`...)
	b = appendInt(b, v.FirstLogPosition)
	b = append(b, `,"checkpointTimestamp":`...)
	b = appendTime(b, v.CheckpointTimestamp)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PartitionCheckpointState) AppendJSON(b []byte) []byte {
	b = append(b, `{"checkpointId":`...)
	b = appendInt(b, v.CheckpointID)
	b = append(b, `,"checkpointType":`...)
	b = appendString(b, v.CheckpointType)
	b = append(b, `,"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"checkpointPosition":`...)
	b = appendInt(b, v.CheckpointPosition)
	b = append(b, `,"checkpointTimestamp":`...)
	b = appendTime(b, v.CheckpointTimestamp)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PhysicalTenantBrokerTopology) AppendJSON(b []byte) []byte {
	b = append(b, `{"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *PhysicalTenantTopology) AppendJSON(b []byte) []byte {
	b = append(b, `{"physicalTenantId":`...)
	b = appendString(b, v.PhysicalTenantID)
	b = append(b, `,"partitionsCount":`...)
	b = appendInt(b, v.PartitionsCount)
	b = append(b, `,"replicationFactor":`...)
	b = appendInt(b, v.ReplicationFactor)
	b = append(b, `,"lastCompletedChangeId":`...)
	b = appendString(b, v.LastCompletedChangeID)
	b = append(b, `,"brokers":`...)
	b = appendObjects(b, v.Brokers)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionElementStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionInstanceStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionInstanceStatisticsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"latestProcessDefinitionName":`...)
	b = appendOpt(b, v.LatestProcessDefinitionName, appendString)
	b = append(b, `,"hasMultipleVersions":`...)
	b = appendBool(b, v.HasMultipleVersions)
	b = append(b, `,"activeInstancesWithoutIncidentCount":`...)
	b = appendInt(b, v.ActiveInstancesWithoutIncidentCount)
	b = append(b, `,"activeInstancesWithIncidentCount":`...)
	b = appendInt(b, v.ActiveInstancesWithIncidentCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionInstanceVersionStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionInstanceVersionStatisticsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionName":`...)
	b = appendOpt(b, v.ProcessDefinitionName, appendString)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"activeInstancesWithIncidentCount":`...)
	b = appendInt(b, v.ActiveInstancesWithIncidentCount)
	b = append(b, `,"activeInstancesWithoutIncidentCount":`...)
	b = appendInt(b, v.ActiveInstancesWithoutIncidentCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionMessageSubscriptionStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionMessageSubscriptionStatisticsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstancesWithActiveSubscriptions":`...)
	b = appendInt(b, v.ProcessInstancesWithActiveSubscriptions)
	b = append(b, `,"activeSubscriptions":`...)
	b = appendInt(b, v.ActiveSubscriptions)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendOpt(b, v.Name, appendString)
	b = append(b, `,"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"versionTag":`...)
	b = appendOpt(b, v.VersionTag, appendString)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"hasStartForm":`...)
	b = appendBool(b, v.HasStartForm)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionVariableNameSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessDefinitionVariableNameSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessElementStatisticsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"active":`...)
	b = appendInt(b, v.Active)
	b = append(b, `,"canceled":`...)
	b = appendInt(b, v.Canceled)
	b = append(b, `,"incidents":`...)
	b = appendInt(b, v.Incidents)
	b = append(b, `,"completed":`...)
	b = appendInt(b, v.Completed)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceCallHierarchyEntry) AppendJSON(b []byte) []byte {
	b = append(b, `{"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionName":`...)
	b = appendString(b, v.ProcessDefinitionName)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceElementStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceReference) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"processDefinitionName":`...)
	b = appendOpt(b, v.ProcessDefinitionName, appendString)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"processDefinitionVersionTag":`...)
	b = appendOpt(b, v.ProcessDefinitionVersionTag, appendString)
	b = append(b, `,"startDate":`...)
	b = appendTime(b, v.StartDate)
	b = append(b, `,"endDate":`...)
	b = appendOpt(b, v.EndDate, appendTime)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"suspendedDate":`...)
	b = appendOpt(b, v.SuspendedDate, appendTime)
	b = append(b, `,"hasIncident":`...)
	b = appendBool(b, v.HasIncident)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"parentProcessInstanceKey":`...)
	b = appendOpt(b, v.ParentProcessInstanceKey, appendKey)
	b = append(b, `,"parentElementInstanceKey":`...)
	b = appendOpt(b, v.ParentElementInstanceKey, appendKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"tags":`...)
	b = appendList(b, v.Tags, appendString)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceSequenceFlowResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"sequenceFlowId":`...)
	b = appendString(b, v.SequenceFlowID)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceSequenceFlowsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceWaitStateStatisticsQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ProcessInstanceWaitStateStatisticsResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"waitingCount":`...)
	b = appendInt(b, v.WaitingCount)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RebalanceCancellationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"wasRunning":`...)
	b = appendBool(b, v.WasRunning)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ResolvedSecret) AppendJSON(b []byte) []byte {
	b = append(b, `{"reference":`...)
	b = appendString(b, v.Reference)
	b = append(b, `,"value":`...)
	b = appendString(b, v.Value)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ResourceResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"resourceName":`...)
	b = appendString(b, v.ResourceName)
	b = append(b, `,"version":`...)
	b = appendInt(b, v.Version)
	b = append(b, `,"versionTag":`...)
	b = appendOpt(b, v.VersionTag, appendString)
	b = append(b, `,"resourceId":`...)
	b = appendString(b, v.ResourceID)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"resourceKey":`...)
	b = appendKey(b, v.ResourceKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *ResourceSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RestoreBrokerStatus) AppendJSON(b []byte) []byte {
	b = append(b, `{"brokerId":`...)
	b = appendString(b, v.BrokerID)
	b = append(b, `,"partitionsRestored":`...)
	b = appendInt(b, v.PartitionsRestored)
	b = append(b, `,"partitionsToRestore":`...)
	b = appendInt(b, v.PartitionsToRestore)
	b = append(b, `,"partitions":`...)
	b = appendObjects(b, v.Partitions)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RestorePartitionStatus) AppendJSON(b []byte) []byte {
	b = append(b, `{"partitionId":`...)
	b = appendInt(b, v.PartitionID)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"backupIds":`...)
	b = appendList(b, v.BackupIDs, appendInt)
	b = append(b, `,"completedAt":`...)
	b = appendOpt(b, v.CompletedAt, appendTime)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RestoreStatusResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"status":`...)
	b = appendString(b, v.Status)
	b = append(b, `,"changeId":`...)
	b = appendString(b, v.ChangeID)
	b = append(b, `,"startedAt":`...)
	b = appendOpt(b, v.StartedAt, appendTime)
	b = append(b, `,"brokers":`...)
	b = appendObjects(b, v.Brokers)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleClientResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"clientId":`...)
	b = appendString(b, v.ClientID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleClientSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"roleId":`...)
	b = appendString(b, v.RoleID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleGroupResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"groupId":`...)
	b = appendString(b, v.GroupID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleGroupSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleMappingRuleSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"roleId":`...)
	b = appendString(b, v.RoleID)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleUpdateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	b = append(b, `,"roleId":`...)
	b = appendString(b, v.RoleID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleUserResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"username":`...)
	b = appendString(b, v.Username)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RoleUserSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *RuntimeBackupState) AppendJSON(b []byte) []byte {
	b = append(b, `{"checkpointStates":`...)
	b = appendObjects(b, v.CheckpointStates)
	b = append(b, `,"backupStates":`...)
	b = appendObjects(b, v.BackupStates)
	b = append(b, `,"ranges":`...)
	b = appendObjects(b, v.Ranges)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SearchQueryPageResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"totalItems":`...)
	b = appendInt(b, v.TotalItems)
	b = append(b, `,"hasMoreTotalItems":`...)
	b = appendBool(b, v.HasMoreTotalItems)
	b = append(b, `,"startCursor":`...)
	b = appendOpt(b, v.StartCursor, appendString)
	b = append(b, `,"endCursor":`...)
	b = appendOpt(b, v.EndCursor, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SecretListResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"references":`...)
	b = appendList(b, v.References, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SecretResolutionError) AppendJSON(b []byte) []byte {
	b = append(b, `{"reference":`...)
	b = appendString(b, v.Reference)
	b = append(b, `,"code":`...)
	b = appendString(b, v.Code)
	b = append(b, `,"message":`...)
	b = appendString(b, v.Message)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SecretResolveResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"resolved":`...)
	b = appendObjects(b, v.Resolved)
	b = append(b, `,"errors":`...)
	b = appendObjects(b, v.Errors)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SessionResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"sessionId":`...)
	b = appendString(b, v.SessionID)
	b = append(b, `,"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"creationDate":`...)
	b = appendTime(b, v.CreationDate)
	b = append(b, `,"expirationDate":`...)
	b = appendTime(b, v.ExpirationDate)
	b = append(b, `,"ipAddress":`...)
	b = appendString(b, v.IPAddress)
	b = append(b, `,"userAgent":`...)
	b = appendString(b, v.UserAgent)
	b = append(b, `,"isCurrent":`...)
	b = appendBool(b, v.IsCurrent)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SessionSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SignalBroadcastResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"signalKey":`...)
	b = appendKey(b, v.SignalKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SignalWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"signalName":`...)
	b = appendString(b, v.SignalName)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *StatusMetric) AppendJSON(b []byte) []byte {
	b = append(b, `{"count":`...)
	b = appendInt(b, v.Count)
	b = append(b, `,"lastUpdatedAt":`...)
	b = appendOpt(b, v.LastUpdatedAt, appendTime)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *SystemConfigurationResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"jobMetrics":`...)
	b = v.JobMetrics.AppendJSON(b)
	b = append(b, `,"components":`...)
	b = v.Components.AppendJSON(b)
	b = append(b, `,"deployment":`...)
	b = v.Deployment.AppendJSON(b)
	b = append(b, `,"authentication":`...)
	b = v.Authentication.AppendJSON(b)
	b = append(b, `,"cloud":`...)
	b = v.Cloud.AppendJSON(b)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TakeHistoryBackupResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	b = append(b, `,"scheduledSnapshots":`...)
	b = appendList(b, v.ScheduledSnapshots, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TakeRuntimeBackupResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"backupId":`...)
	b = appendInt(b, v.BackupID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantGroupResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"groupId":`...)
	b = appendString(b, v.GroupID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantGroupSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TenantUpdateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"description":`...)
	b = appendOpt(b, v.Description, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TimerWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"dueDate":`...)
	b = appendOpt(b, v.DueDate, appendInt)
	b = append(b, `,"repetitions":`...)
	b = appendOpt(b, v.Repetitions, appendInt)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *TopologyResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"brokers":`...)
	b = appendObjects(b, v.Brokers)
	b = append(b, `,"clusterId":`...)
	b = appendOpt(b, v.ClusterID, appendString)
	b = append(b, `,"clusterSize":`...)
	b = appendInt(b, v.ClusterSize)
	b = append(b, `,"partitionsCount":`...)
	b = appendInt(b, v.PartitionsCount)
	b = append(b, `,"replicationFactor":`...)
	b = appendInt(b, v.ReplicationFactor)
	b = append(b, `,"gatewayVersion":`...)
	b = appendString(b, v.GatewayVersion)
	b = append(b, `,"lastCompletedChangeId":`...)
	b = appendString(b, v.LastCompletedChangeID)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UsageMetricsResponse) AppendJSON(b []byte) []byte {
	b = append(b, `{"processInstances":`...)
	b = appendInt(b, v.ProcessInstances)
	b = append(b, `,"decisionInstances":`...)
	b = appendInt(b, v.DecisionInstances)
	b = append(b, `,"assignees":`...)
	b = appendInt(b, v.Assignees)
	b = append(b, `,"activeTenants":`...)
	b = appendInt(b, v.ActiveTenants)
	b = append(b, `,"tenants":`...)
	b = appendMap(b, v.Tenants, func(b []byte, v UsageMetricsResponseItem) []byte { return v.AppendJSON(b) })
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UsageMetricsResponseItem) AppendJSON(b []byte) []byte {
	b = append(b, `{"processInstances":`...)
	b = appendInt(b, v.ProcessInstances)
	b = append(b, `,"decisionInstances":`...)
	b = appendInt(b, v.DecisionInstances)
	b = append(b, `,"assignees":`...)
	b = appendInt(b, v.Assignees)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserCreateResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"name":`...)
	b = appendOpt(b, v.Name, appendString)
	b = append(b, `,"email":`...)
	b = appendOpt(b, v.Email, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"username":`...)
	b = appendString(b, v.Username)
	b = append(b, `,"name":`...)
	b = appendOpt(b, v.Name, appendString)
	b = append(b, `,"email":`...)
	b = appendOpt(b, v.Email, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserTaskProperties) AppendJSON(b []byte) []byte {
	b = append(b, `{"action":`...)
	b = appendString(b, v.Action)
	b = append(b, `,"assignee":`...)
	b = appendOpt(b, v.Assignee, appendString)
	b = append(b, `,"candidateGroups":`...)
	b = appendList(b, v.CandidateGroups, appendString)
	b = append(b, `,"candidateUsers":`...)
	b = appendList(b, v.CandidateUsers, appendString)
	b = append(b, `,"changedAttributes":`...)
	b = appendList(b, v.ChangedAttributes, appendString)
	b = append(b, `,"dueDate":`...)
	b = appendOpt(b, v.DueDate, appendString)
	b = append(b, `,"followUpDate":`...)
	b = appendOpt(b, v.FollowUpDate, appendString)
	b = append(b, `,"formKey":`...)
	b = appendOpt(b, v.FormKey, appendKey)
	b = append(b, `,"priority":`...)
	b = appendOpt(b, v.Priority, appendInt)
	b = append(b, `,"userTaskKey":`...)
	b = appendOpt(b, v.UserTaskKey, appendKey)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserTaskResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendOpt(b, v.Name, appendString)
	b = append(b, `,"state":`...)
	b = appendString(b, v.State)
	b = append(b, `,"assignee":`...)
	b = appendOpt(b, v.Assignee, appendString)
	b = append(b, `,"elementId":`...)
	b = appendString(b, v.ElementID)
	b = append(b, `,"candidateGroups":`...)
	b = appendList(b, v.CandidateGroups, appendString)
	b = append(b, `,"candidateUsers":`...)
	b = appendList(b, v.CandidateUsers, appendString)
	b = append(b, `,"processDefinitionId":`...)
	b = appendString(b, v.ProcessDefinitionID)
	b = append(b, `,"creationDate":`...)
	b = appendTime(b, v.CreationDate)
	b = append(b, `,"completionDate":`...)
	b = appendOpt(b, v.CompletionDate, appendTime)
	b = append(b, `,"followUpDate":`...)
	b = appendOpt(b, v.FollowUpDate, appendTime)
	b = append(b, `,"dueDate":`...)
	b = appendOpt(b, v.DueDate, appendTime)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"externalFormReference":`...)
	b = appendOpt(b, v.ExternalFormReference, appendString)
	b = append(b, `,"processDefinitionVersion":`...)
	b = appendInt(b, v.ProcessDefinitionVersion)
	b = append(b, `,"customHeaders":`...)
	b = appendMap(b, v.CustomHeaders, appendString)
	b = append(b, `,"priority":`...)
	b = appendInt(b, v.Priority)
	b = append(b, `,"userTaskKey":`...)
	b = appendKey(b, v.UserTaskKey)
	b = append(b, `,"elementInstanceKey":`...)
	b = appendKey(b, v.ElementInstanceKey)
	b = append(b, `,"processName":`...)
	b = appendOpt(b, v.ProcessName, appendString)
	b = append(b, `,"processDefinitionKey":`...)
	b = appendKey(b, v.ProcessDefinitionKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"businessId":`...)
	b = appendOpt(b, v.BusinessID, appendString)
	b = append(b, `,"formKey":`...)
	b = appendOpt(b, v.FormKey, appendKey)
	b = append(b, `,"tags":`...)
	b = appendList(b, v.Tags, appendString)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserTaskSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *UserTaskWaitStateDetails) AppendJSON(b []byte) []byte {
	b = append(b, `{"waitStateType":`...)
	b = appendString(b, v.WaitStateType)
	b = append(b, `,"taskKey":`...)
	b = appendKey(b, v.TaskKey)
	b = append(b, `,"dueDate":`...)
	b = appendOpt(b, v.DueDate, appendTime)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *VariableResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"variableKey":`...)
	b = appendKey(b, v.VariableKey)
	b = append(b, `,"scopeKey":`...)
	b = appendKey(b, v.ScopeKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"value":`...)
	b = appendString(b, v.Value)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *VariableSearchQueryResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"page":`...)
	b = v.Page.AppendJSON(b)
	b = append(b, `,"items":`...)
	b = appendObjects(b, v.Items)
	return append(b, '}')
}

// AppendJSON appends the value as JSON.
func (v *VariableSearchResult) AppendJSON(b []byte) []byte {
	b = append(b, `{"name":`...)
	b = appendString(b, v.Name)
	b = append(b, `,"tenantId":`...)
	b = appendString(b, v.TenantID)
	b = append(b, `,"variableKey":`...)
	b = appendKey(b, v.VariableKey)
	b = append(b, `,"scopeKey":`...)
	b = appendKey(b, v.ScopeKey)
	b = append(b, `,"processInstanceKey":`...)
	b = appendKey(b, v.ProcessInstanceKey)
	b = append(b, `,"rootProcessInstanceKey":`...)
	b = appendOpt(b, v.RootProcessInstanceKey, appendKey)
	b = append(b, `,"value":`...)
	b = appendString(b, v.Value)
	b = append(b, `,"isTruncated":`...)
	b = appendBool(b, v.IsTruncated)
	return append(b, '}')
}

// appendName appends a field name, preceded by a comma unless it is the first.
func appendName(b []byte, name string) []byte {
	if b[len(b)-1] != '{' {
		b = append(b, ',')
	}
	return append(append(append(b, '"'), name...), '"', ':')
}

// ListRuntimeBackupsResult is the result of listRuntimeBackups.
type ListRuntimeBackupsResult []BackupInfo

// AppendJSON appends the value as JSON.
func (v *ListRuntimeBackupsResult) AppendJSON(b []byte) []byte {
	return appendObjects(b, *v)
}

// ListHistoryBackupsResult is the result of listHistoryBackups.
type ListHistoryBackupsResult []HistoryBackupInfo

// AppendJSON appends the value as JSON.
func (v *ListHistoryBackupsResult) AppendJSON(b []byte) []byte {
	return appendObjects(b, *v)
}

// GetProcessInstanceCallHierarchyResult is the result of getProcessInstanceCallHierarchy.
type GetProcessInstanceCallHierarchyResult []ProcessInstanceCallHierarchyEntry

// AppendJSON appends the value as JSON.
func (v *GetProcessInstanceCallHierarchyResult) AppendJSON(b []byte) []byte {
	return appendObjects(b, *v)
}

// ListRuntimeBackupsAsClusterAdminResult is the result of listRuntimeBackupsAsClusterAdmin.
type ListRuntimeBackupsAsClusterAdminResult []ClusterRuntimeBackupInfo

// AppendJSON appends the value as JSON.
func (v *ListRuntimeBackupsAsClusterAdminResult) AppendJSON(b []byte) []byte {
	return appendObjects(b, *v)
}

// ListHistoryBackupsAsClusterAdminResult is the result of listHistoryBackupsAsClusterAdmin.
type ListHistoryBackupsAsClusterAdminResult []ClusterHistoryBackupInfo

// AppendJSON appends the value as JSON.
func (v *ListHistoryBackupsAsClusterAdminResult) AppendJSON(b []byte) []byte {
	return appendObjects(b, *v)
}
