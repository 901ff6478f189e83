// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

import (
	"encoding/json"
	"time"
)

// APITokenFilter: Selects API tokens.
type APITokenFilter struct {
	// The id of the token.
	TokenID Filter[string] `json:"tokenId,omitzero"`
	// The name of the token.
	Name Filter[string] `json:"name,omitzero"`
	// The owner of the token.
	Username Filter[string] `json:"username,omitzero"`
}

// APITokenPermission: Names permissions that an API token may use.
type APITokenPermission struct {
	// The type of the resource.
	ResourceType ResourceType `json:"resourceType"`
	// The id of a resource, or * for all.
	ResourceID string `json:"resourceId"`
	// The permissions on the resource.
	PermissionTypes []PermissionType `json:"permissionTypes,omitzero"`
}

// APITokenRequest: Describes a new API token.
type APITokenRequest struct {
	// What the token is for. It is unique among the tokens of a user.
	Name string `json:"name"`
	// The owner of the token; the caller by default.
	Username string `json:"username,omitzero"`
	// When the token stops working: in 90 days by default, and in 366 days at most.
	ExpirationDate time.Time `json:"expirationDate,omitzero"`
	// Restricts the token to these permissions, as far as its owner has them. Without this field, the token has all
	// permissions of its owner.
	Permissions []APITokenPermission `json:"permissions,omitzero"`
	// Restricts the token to these tenants of its owner. Without this field, the token has all tenants of its owner.
	TenantIDs []string `json:"tenantIds,omitzero"`
}

// APITokenSearchQuery is the request body of [Client.SearchAPITokens].
type APITokenSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[APITokenSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter APITokenFilter `json:"filter,omitzero"`
}

// AdHocSubProcessActivateActivitiesInstruction is the request body of [Client.ActivateAdHocSubProcessActivities].
type AdHocSubProcessActivateActivitiesInstruction struct {
	Elements []AdHocSubProcessActivateActivityReference `json:"elements,omitzero"`
	// Whether to terminate the active elements of the sub-process first.
	CancelRemainingInstances bool `json:"cancelRemainingInstances,omitzero"`
}

// AdHocSubProcessActivateActivityReference is used in [AdHocSubProcessActivateActivitiesInstruction.Elements].
type AdHocSubProcessActivateActivityReference struct {
	ElementID string `json:"elementId"`
	Variables Object `json:"variables,omitzero"`
}

// AgentDefinitionFilter is the filter of [Client.SearchAgentDefinitions]. All conditions that are set must match.
type AgentDefinitionFilter struct {
	AgentDefinitionKey          Filter[AgentDefinitionKey]   `json:"agentDefinitionKey,omitzero"`
	AgentType                   Filter[AgentDefinitionType]  `json:"agentType,omitzero"`
	Name                        Filter[string]               `json:"name,omitzero"`
	ElementID                   Filter[string]               `json:"elementId,omitzero"`
	ProcessDefinitionID         Filter[string]               `json:"processDefinitionId,omitzero"`
	ProcessDefinitionKey        Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
	ProcessDefinitionVersion    Filter[int]                  `json:"processDefinitionVersion,omitzero"`
	ProcessDefinitionVersionTag Filter[string]               `json:"processDefinitionVersionTag,omitzero"`
	TenantID                    Filter[string]               `json:"tenantId,omitzero"`
}

// AgentDefinitionSearchQuery is the request body of [Client.SearchAgentDefinitions].
type AgentDefinitionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[AgentDefinitionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter AgentDefinitionFilter `json:"filter,omitzero"`
}

// AgentInstanceCreationRequest is the request body of [Client.CreateAgentInstance].
type AgentInstanceCreationRequest struct {
	ElementInstanceKey ElementInstanceKey `json:"elementInstanceKey"`
	JobKey             JobKey             `json:"jobKey"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string                     `json:"jobLeaseToken"`
	History       []AgentInstanceHistoryItem `json:"history,omitzero"`
}

// AgentInstanceFilter is the filter of [Client.SearchAgentInstances]. All conditions that are set must match.
type AgentInstanceFilter struct {
	AgentInstanceKey   Filter[AgentInstanceKey]    `json:"agentInstanceKey,omitzero"`
	AgentDefinitionKey Filter[AgentDefinitionKey]  `json:"agentDefinitionKey,omitzero"`
	Status             Filter[AgentInstanceStatus] `json:"status,omitzero"`
	ElementID          Filter[string]              `json:"elementId,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]  `json:"processInstanceKey,omitzero"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey      Filter[ProcessInstanceKey]   `json:"rootProcessInstanceKey,omitzero"`
	ProcessDefinitionKey        Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
	TenantID                    Filter[string]               `json:"tenantId,omitzero"`
	CreationDate                Filter[time.Time]            `json:"creationDate,omitzero"`
	LastUpdatedDate             Filter[time.Time]            `json:"lastUpdatedDate,omitzero"`
	CompletionDate              Filter[time.Time]            `json:"completionDate,omitzero"`
	ElementInstanceKeys         []Filter[ElementInstanceKey] `json:"elementInstanceKeys,omitzero"`
	ProcessDefinitionID         Filter[string]               `json:"processDefinitionId,omitzero"`
	ProcessDefinitionVersion    Filter[int]                  `json:"processDefinitionVersion,omitzero"`
	ProcessDefinitionVersionTag Filter[string]               `json:"processDefinitionVersionTag,omitzero"`
}

// AgentInstanceHistoryFilter is the filter of [Client.SearchAgentInstanceHistory]. All conditions that are set must
// match.
type AgentInstanceHistoryFilter struct {
	HistoryItemKey     Filter[AgentHistoryItemKey]      `json:"historyItemKey,omitzero"`
	Role               Filter[AgentInstanceHistoryRole] `json:"role,omitzero"`
	ElementInstanceKey Filter[ElementInstanceKey]       `json:"elementInstanceKey,omitzero"`
	JobKey             Filter[JobKey]                   `json:"jobKey,omitzero"`
	// The number of the agent's loop iteration.
	LoopIteration Filter[int] `json:"loopIteration,omitzero"`
	// PENDING until the job ends; then COMMITTED if the job completed under the item's lease, otherwise DISCARDED.
	CommitStatus Filter[AgentInstanceHistoryCommitStatus] `json:"commitStatus,omitzero"`
	ProducedAt   Filter[time.Time]                        `json:"producedAt,omitzero"`
}

// AgentInstanceHistoryItem is used in [AgentInstanceCreationRequest.History].
type AgentInstanceHistoryItem struct {
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID string `json:"historyItemId"`
	// The number of the agent's loop iteration.
	LoopIteration int                                     `json:"loopIteration"`
	Role          AgentInstanceHistoryRole                `json:"role"`
	Content       []AgentInstanceMessageContent           `json:"content,omitzero"`
	ToolCalls     []AgentInstanceToolCall                 `json:"toolCalls,omitzero"`
	Metrics       *AgentInstanceHistoryItemMetricsRequest `json:"metrics,omitzero"`
	ProducedAt    time.Time                               `json:"producedAt"`
	Tools         []AgentTool                             `json:"tools,omitzero"`
	Model         string                                  `json:"model,omitzero"`
	Provider      string                                  `json:"provider,omitzero"`
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits       *AgentInstanceLimits          `json:"limits,omitzero"`
	SystemPrompt []AgentInstanceMessageContent `json:"systemPrompt,omitzero"`
}

// AgentInstanceHistoryItemMetricsRequest is used in [AgentInstanceHistoryItem.Metrics].
type AgentInstanceHistoryItemMetricsRequest struct {
	InputTokens             Nullable[int64] `json:"inputTokens,omitzero"`
	OutputTokens            Nullable[int64] `json:"outputTokens,omitzero"`
	DurationMs              Nullable[int64] `json:"durationMs,omitzero"`
	ReasoningTokenCount     Nullable[int64] `json:"reasoningTokenCount,omitzero"`
	CacheCreationTokenCount Nullable[int64] `json:"cacheCreationTokenCount,omitzero"`
	CacheReadTokenCount     Nullable[int64] `json:"cacheReadTokenCount,omitzero"`
}

// AgentInstanceHistorySearchQuery is the request body of [Client.SearchAgentInstanceHistory].
type AgentInstanceHistorySearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[AgentInstanceHistorySortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter AgentInstanceHistoryFilter `json:"filter,omitzero"`
}

// AgentInstanceLimits is used in [AgentInstanceHistoryItem.Limits].
type AgentInstanceLimits struct {
	MaxModelCalls int   `json:"maxModelCalls"`
	MaxToolCalls  int   `json:"maxToolCalls"`
	MaxTokens     int64 `json:"maxTokens"`
}

// AgentInstanceMessageContent is used in [AgentInstanceHistoryItem.Content]. It is one of [AgentInstanceTextContent],
// [AgentInstanceDocumentContent] or [AgentInstanceObjectContent].
type AgentInstanceMessageContent interface {
	isAgentInstanceMessageContent()
}

// AgentInstanceTextContent is a variant of AgentInstanceMessageContent.
type AgentInstanceTextContent struct {
	Text string `json:"text"`
}

func (AgentInstanceTextContent) isAgentInstanceMessageContent() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v AgentInstanceTextContent) MarshalJSON() ([]byte, error) {
	type plain AgentInstanceTextContent
	return json.Marshal(struct {
		Choice string `json:"contentType"`
		plain
	}{"TEXT", plain(v)})
}

// AgentInstanceDocumentContent is a variant of AgentInstanceMessageContent.
type AgentInstanceDocumentContent struct {
	DocumentReference DocumentReference `json:"documentReference"`
}

func (AgentInstanceDocumentContent) isAgentInstanceMessageContent() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v AgentInstanceDocumentContent) MarshalJSON() ([]byte, error) {
	type plain AgentInstanceDocumentContent
	return json.Marshal(struct {
		Choice string `json:"contentType"`
		plain
	}{"DOCUMENT", plain(v)})
}

// AgentInstanceObjectContent is a variant of AgentInstanceMessageContent.
type AgentInstanceObjectContent struct {
	Object Value `json:"object"`
}

func (AgentInstanceObjectContent) isAgentInstanceMessageContent() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v AgentInstanceObjectContent) MarshalJSON() ([]byte, error) {
	type plain AgentInstanceObjectContent
	return json.Marshal(struct {
		Choice string `json:"contentType"`
		plain
	}{"OBJECT", plain(v)})
}

func (UnknownVariant) isAgentInstanceMessageContent() {}

func decodeAgentInstanceMessageContent(data json.RawMessage) (AgentInstanceMessageContent, error) {
	variant, err := readVariant(data, "contentType")
	switch variant.Type {
	case "TEXT":
		return decodeAs[AgentInstanceTextContent](data)
	case "DOCUMENT":
		return decodeAs[AgentInstanceDocumentContent](data)
	case "OBJECT":
		return decodeAs[AgentInstanceObjectContent](data)
	}
	return variant, err
}

// AgentInstanceSearchQuery is the request body of [Client.SearchAgentInstances].
type AgentInstanceSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[AgentInstanceSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter AgentInstanceFilter `json:"filter,omitzero"`
}

// AgentInstanceToolCall is used in [AgentInstanceHistoryItem.ToolCalls].
type AgentInstanceToolCall struct {
	ToolCallID string           `json:"toolCallId"`
	ToolName   string           `json:"toolName"`
	ElementID  Nullable[string] `json:"elementId"`
	Arguments  Object           `json:"arguments"`
}

// AgentInstanceUpdateRequest is the request body of [Client.UpdateAgentInstance].
type AgentInstanceUpdateRequest struct {
	ElementInstanceKey ElementInstanceKey             `json:"elementInstanceKey"`
	Status             Opt[AgentInstanceUpdateStatus] `json:"status,omitzero"`
	JobKey             JobKey                         `json:"jobKey"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string                     `json:"jobLeaseToken"`
	History       []AgentInstanceHistoryItem `json:"history,omitzero"`
}

// AgentTool is used in [AgentInstanceHistoryItem.Tools].
type AgentTool struct {
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
	ElementID   Nullable[string] `json:"elementId"`
}

// AncestorScopeInstruction is the scope in which to activate, when there may be several: a given one, the source's
// parent, or the source's nearest ancestor that encloses the target. It is one of [DirectAncestorKeyInstruction],
// [InferredAncestorKeyInstruction] or [UseSourceParentKeyInstruction].
type AncestorScopeInstruction interface {
	isAncestorScopeInstruction()
}

// DirectAncestorKeyInstruction is a variant of AncestorScopeInstruction.
type DirectAncestorKeyInstruction struct {
	// The scope in which to activate, when there may be several.
	AncestorElementInstanceKey ElementInstanceKey `json:"ancestorElementInstanceKey"`
}

func (DirectAncestorKeyInstruction) isAncestorScopeInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v DirectAncestorKeyInstruction) MarshalJSON() ([]byte, error) {
	type plain DirectAncestorKeyInstruction
	return json.Marshal(struct {
		Choice string `json:"ancestorScopeType"`
		plain
	}{"direct", plain(v)})
}

// InferredAncestorKeyInstruction is a variant of AncestorScopeInstruction.
type InferredAncestorKeyInstruction struct {
}

func (InferredAncestorKeyInstruction) isAncestorScopeInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v InferredAncestorKeyInstruction) MarshalJSON() ([]byte, error) {
	type plain InferredAncestorKeyInstruction
	return json.Marshal(struct {
		Choice string `json:"ancestorScopeType"`
		plain
	}{"inferred", plain(v)})
}

// UseSourceParentKeyInstruction is a variant of AncestorScopeInstruction.
type UseSourceParentKeyInstruction struct {
}

func (UseSourceParentKeyInstruction) isAncestorScopeInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v UseSourceParentKeyInstruction) MarshalJSON() ([]byte, error) {
	type plain UseSourceParentKeyInstruction
	return json.Marshal(struct {
		Choice string `json:"ancestorScopeType"`
		plain
	}{"sourceParent", plain(v)})
}

// AuditLogFilter is the filter of [Client.SearchAuditLogs]. All conditions that are set must match.
type AuditLogFilter struct {
	AuditLogKey          Filter[AuditLogKey]           `json:"auditLogKey,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey]  `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	ElementInstanceKey   Filter[ElementInstanceKey]    `json:"elementInstanceKey,omitzero"`
	OperationType        Filter[AuditLogOperationType] `json:"operationType,omitzero"`
	Result               Filter[AuditLogResultEnum]    `json:"result,omitzero"`
	Timestamp            Filter[time.Time]             `json:"timestamp,omitzero"`
	// The username or client id of the actor.
	ActorID   Filter[string]            `json:"actorId,omitzero"`
	ActorType Filter[AuditLogActorType] `json:"actorType,omitzero"`
	// The element of the agent or ad-hoc sub-process whose worker performed the operation.
	AgentElementID Filter[string] `json:"agentElementId,omitzero"`
	// The key or id of the affected entity.
	EntityKey               Filter[AuditLogEntityKey]       `json:"entityKey,omitzero"`
	EntityType              Filter[AuditLogEntityType]      `json:"entityType,omitzero"`
	TenantID                Filter[string]                  `json:"tenantId,omitzero"`
	Category                Filter[AuditLogCategory]        `json:"category,omitzero"`
	DeploymentKey           Filter[DeploymentKey]           `json:"deploymentKey,omitzero"`
	FormKey                 Filter[FormKey]                 `json:"formKey,omitzero"`
	ResourceKey             Filter[ResourceKey]             `json:"resourceKey,omitzero"`
	BatchOperationType      Filter[BatchOperationType]      `json:"batchOperationType,omitzero"`
	ProcessDefinitionID     Filter[string]                  `json:"processDefinitionId,omitzero"`
	JobKey                  Filter[JobKey]                  `json:"jobKey,omitzero"`
	UserTaskKey             Filter[UserTaskKey]             `json:"userTaskKey,omitzero"`
	DecisionRequirementsID  Filter[string]                  `json:"decisionRequirementsId,omitzero"`
	DecisionRequirementsKey Filter[DecisionRequirementsKey] `json:"decisionRequirementsKey,omitzero"`
	DecisionDefinitionID    Filter[string]                  `json:"decisionDefinitionId,omitzero"`
	DecisionDefinitionKey   Filter[DecisionDefinitionKey]   `json:"decisionDefinitionKey,omitzero"`
	DecisionEvaluationKey   Filter[DecisionEvaluationKey]   `json:"decisionEvaluationKey,omitzero"`
	// The key or id of a related entity.
	RelatedEntityKey  Filter[AuditLogEntityKey]  `json:"relatedEntityKey,omitzero"`
	RelatedEntityType Filter[AuditLogEntityType] `json:"relatedEntityType,omitzero"`
	EntityDescription Filter[string]             `json:"entityDescription,omitzero"`
	// MCP if an MCP tool issued the command.
	InboundChannelType Filter[string] `json:"inboundChannelType,omitzero"`
	// The name of the MCP tool that issued the command.
	InboundChannelToolName Filter[string] `json:"inboundChannelToolName,omitzero"`
}

// AuditLogSearchQueryRequest is the request body of [Client.SearchAuditLogs].
type AuditLogSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[AuditLogSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter AuditLogFilter `json:"filter,omitzero"`
}

// AuthorizationFilter is the filter of [Client.SearchOwnAuthorizations]. All conditions that are set must match.
type AuthorizationFilter struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID               string       `json:"ownerId,omitzero"`
	OwnerType             OwnerType    `json:"ownerType,omitzero"`
	ResourceIDs           []string     `json:"resourceIds,omitzero"`
	ResourcePropertyNames []string     `json:"resourcePropertyNames,omitzero"`
	ResourceType          ResourceType `json:"resourceType,omitzero"`
}

// AuthorizationRequest is a grant of permissions on resources, selected by id or by property. It is one of
// [AuthorizationIDBasedRequest] or [AuthorizationPropertyBasedRequest].
type AuthorizationRequest interface {
	isAuthorizationRequest()
}

// AuthorizationIDBasedRequest is a variant of AuthorizationRequest.
type AuthorizationIDBasedRequest struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID   string    `json:"ownerId"`
	OwnerType OwnerType `json:"ownerType"`
	// The id of a resource, or * for all.
	ResourceID      string           `json:"resourceId"`
	ResourceType    ResourceType     `json:"resourceType"`
	PermissionTypes []PermissionType `json:"permissionTypes,omitzero"`
}

func (AuthorizationIDBasedRequest) isAuthorizationRequest() {}

// AuthorizationPropertyBasedRequest is a variant of AuthorizationRequest.
type AuthorizationPropertyBasedRequest struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID   string    `json:"ownerId"`
	OwnerType OwnerType `json:"ownerType"`
	// The property that selects the resources, instead of an id.
	ResourcePropertyName string           `json:"resourcePropertyName"`
	ResourceType         ResourceType     `json:"resourceType"`
	PermissionTypes      []PermissionType `json:"permissionTypes,omitzero"`
}

func (AuthorizationPropertyBasedRequest) isAuthorizationRequest() {}

// AuthorizationSearchQuery is the request body of [Client.SearchOwnAuthorizations].
type AuthorizationSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[AuthorizationSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter AuthorizationFilter `json:"filter,omitzero"`
}

// BaseProcessInstanceFilterFields is used in [ProcessDefinitionStatisticsFilter.Or].
type BaseProcessInstanceFilterFields struct {
	StartDate Filter[time.Time]            `json:"startDate,omitzero"`
	EndDate   Filter[time.Time]            `json:"endDate,omitzero"`
	State     Filter[ProcessInstanceState] `json:"state,omitzero"`
	// Whether it has an active incident.
	HasIncident Opt[bool] `json:"hasIncident,omitzero"`
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]             `json:"suspendedDate,omitzero"`
	TenantID           Filter[string]                `json:"tenantId,omitzero"`
	Variables          []VariableValueFilterProperty `json:"variables,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey] `json:"parentProcessInstanceKey,omitzero"`
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey] `json:"parentElementInstanceKey,omitzero"`
	// The former name of batchOperationKey.
	// Deprecated: only older clusters need it.
	BatchOperationID  Filter[string] `json:"batchOperationId,omitzero"`
	BatchOperationKey Filter[string] `json:"batchOperationKey,omitzero"`
	ErrorMessage      Filter[string] `json:"errorMessage,omitzero"`
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool] `json:"hasRetriesLeft,omitzero"`
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState] `json:"elementInstanceState,omitzero"`
	ElementID            Filter[string]               `json:"elementId,omitzero"`
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool] `json:"hasElementInstanceIncident,omitzero"`
	// Only instances with an incident of this error.
	IncidentErrorHashCode Filter[int]    `json:"incidentErrorHashCode,omitzero"`
	Tags                  []string       `json:"tags,omitzero"`
	BusinessID            Filter[string] `json:"businessId,omitzero"`
}

// BatchOperationFilter is the filter of [Client.SearchBatchOperations]. All conditions that are set must match.
type BatchOperationFilter struct {
	BatchOperationKey Filter[string]              `json:"batchOperationKey,omitzero"`
	OperationType     Filter[BatchOperationType]  `json:"operationType,omitzero"`
	State             Filter[BatchOperationState] `json:"state,omitzero"`
	ActorType         AuditLogActorType           `json:"actorType,omitzero"`
	// The username or client id of the actor.
	ActorID Filter[string] `json:"actorId,omitzero"`
}

// BatchOperationItemFilter is the filter of [Client.SearchBatchOperationItems]. All conditions that are set must match.
type BatchOperationItemFilter struct {
	BatchOperationKey  Filter[string]                  `json:"batchOperationKey,omitzero"`
	ItemKey            Filter[string]                  `json:"itemKey,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]      `json:"processInstanceKey,omitzero"`
	State              Filter[BatchOperationItemState] `json:"state,omitzero"`
	OperationType      Filter[BatchOperationType]      `json:"operationType,omitzero"`
}

// BatchOperationItemSearchQuery is the request body of [Client.SearchBatchOperationItems].
type BatchOperationItemSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[BatchOperationItemSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter BatchOperationItemFilter `json:"filter,omitzero"`
}

// BatchOperationSearchQuery is the request body of [Client.SearchBatchOperations].
type BatchOperationSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[BatchOperationSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter BatchOperationFilter `json:"filter,omitzero"`
}

// CancelProcessInstanceRequest is the request body of [Client.DeleteDecisionInstance].
type CancelProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// Changeset holds changes to a user task. Omitted or null fields are unchanged; an empty value clears a field.
type Changeset struct {
	// When the task is due.
	DueDate DateChange `json:"dueDate,omitzero"`
	// When to look at the task again.
	FollowUpDate DateChange `json:"followUpDate,omitzero"`
	// The users who may claim the task.
	CandidateUsers []string `json:"candidateUsers,omitzero"`
	// The groups whose members may claim the task.
	CandidateGroups []string `json:"candidateGroups,omitzero"`
	// From 0 to 100; the higher, the more urgent. Default: 50.
	Priority Nullable[int] `json:"priority,omitzero"`
}

// ClockPinRequest is the request body of [Client.PinClock].
type ClockPinRequest struct {
	// The time, in Unix milliseconds.
	Timestamp Instant `json:"timestamp"`
}

// ClusterRebalanceRequest is the request body of [Client.TriggerClusterRebalance].
type ClusterRebalanceRequest struct {
	ReplicationLagThreshold Opt[int64] `json:"replicationLagThreshold,omitzero"`
	ReplicationTimeout      string     `json:"replicationTimeout,omitzero"`
	MaxTransferAttempts     int        `json:"maxTransferAttempts,omitzero"`
	LeaderWaitTimeout       string     `json:"leaderWaitTimeout,omitzero"`
}

// ClusterRestoreRequest is the request body of [Client.RestoreAsClusterAdmin].
type ClusterRestoreRequest struct {
	From      time.Time                 `json:"from,omitzero"`
	To        time.Time                 `json:"to,omitzero"`
	BackupIDs []int64                   `json:"backupIds,omitzero"`
	Overrides map[string]RestoreRequest `json:"overrides,omitzero"`
}

// ClusterVariableSearchQueryFilterRequest is the filter of [Client.SearchClusterVariables]. All conditions that are set
// must match.
type ClusterVariableSearchQueryFilterRequest struct {
	Name     Filter[string]               `json:"name,omitzero"`
	Value    Filter[string]               `json:"value,omitzero"`
	Scope    Filter[ClusterVariableScope] `json:"scope,omitzero"`
	TenantID Filter[string]               `json:"tenantId,omitzero"`
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated Opt[bool]                   `json:"isTruncated,omitzero"`
	Metadata    map[string]Filter[Value]    `json:"metadata,omitzero"`
	Kind        Filter[ClusterVariableKind] `json:"kind,omitzero"`
}

// ClusterVariableSearchQueryRequest is the request body of [Client.SearchClusterVariables].
type ClusterVariableSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ClusterVariableSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ClusterVariableSearchQueryFilterRequest `json:"filter,omitzero"`
}

// ConditionalEvaluationInstruction is the request body of [Client.EvaluateConditionals].
type ConditionalEvaluationInstruction struct {
	TenantID             string               `json:"tenantId,omitzero"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey,omitzero"`
	Variables            Object               `json:"variables"`
}

// CorrelatedMessageSubscriptionFilter is the filter of [Client.SearchCorrelatedMessageSubscriptions]. All conditions
// that are set must match.
type CorrelatedMessageSubscriptionFilter struct {
	BusinessID Filter[string] `json:"businessId,omitzero"`
	// The value that matches a message to a subscription.
	CorrelationKey     Filter[string]             `json:"correlationKey,omitzero"`
	CorrelationTime    Filter[time.Time]          `json:"correlationTime,omitzero"`
	ElementID          Filter[string]             `json:"elementId,omitzero"`
	ElementInstanceKey Filter[ElementInstanceKey] `json:"elementInstanceKey,omitzero"`
	MessageKey         Filter[MessageKey]         `json:"messageKey,omitzero"`
	MessageName        Filter[string]             `json:"messageName,omitzero"`
	// The number of the partition, from 1.
	PartitionID          Filter[int]                    `json:"partitionId,omitzero"`
	ProcessDefinitionID  Filter[string]                 `json:"processDefinitionId,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey]   `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]     `json:"processInstanceKey,omitzero"`
	SubscriptionKey      Filter[MessageSubscriptionKey] `json:"subscriptionKey,omitzero"`
	TenantID             Filter[string]                 `json:"tenantId,omitzero"`
}

// CorrelatedMessageSubscriptionSearchQuery is the request body of [Client.SearchCorrelatedMessageSubscriptions].
type CorrelatedMessageSubscriptionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[CorrelatedMessageSubscriptionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter CorrelatedMessageSubscriptionFilter `json:"filter,omitzero"`
}

// CreateClusterVariableRequest is the request body of [Client.CreateGlobalClusterVariable].
type CreateClusterVariableRequest struct {
	Name string `json:"name"`
	// Any JSON value.
	Value Value `json:"value"`
	// Up to 100 strings or numbers to search by. Expressions cannot read them.
	Metadata map[string]Value `json:"metadata,omitzero"`
	// SECRET_REFERENCE if the value may contain secret references. The default is JSON.
	Kind ClusterVariableKind `json:"kind,omitzero"`
}

// CreateDeploymentRequest is a create deployment request. It is sent as multipart/form-data; files are streamed.
type CreateDeploymentRequest struct {
	// The files, each with its name.
	Resources []File
	TenantID  string
}

func (r CreateDeploymentRequest) parts(w *formWriter) {
	for _, f := range r.Resources {
		w.file("resources", f)
	}
	if r.TenantID != "" {
		w.text("tenantId", r.TenantID)
	}
}

// CreateDocumentRequest is a create document request. It is sent as multipart/form-data; files are streamed.
type CreateDocumentRequest struct {
	// The file.
	File File
	// The metadata of the file.
	Metadata *DocumentMetadata
}

func (r CreateDocumentRequest) parts(w *formWriter) {
	w.file("file", r.File)
	if r.Metadata != nil {
		w.json("metadata", r.Metadata)
	}
}

// CreateDocumentsRequest is a create documents request. It is sent as multipart/form-data; files are streamed.
type CreateDocumentsRequest struct {
	// The files.
	Files []File
	// The metadata of each file, in the order of the files.
	MetadataList []DocumentMetadata
}

func (r CreateDocumentsRequest) parts(w *formWriter) {
	for _, f := range r.Files {
		w.file("files", f)
	}
	for _, v := range r.MetadataList {
		w.json("metadataList", v)
	}
}

// CreateGlobalTaskListenerRequest is the request body of [Client.CreateGlobalTaskListener].
type CreateGlobalTaskListenerRequest struct {
	// The type of the jobs.
	Type string `json:"type"`
	// How often a job may be tried.
	Retries Opt[int] `json:"retries,omitzero"`
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool] `json:"afterNonGlobal,omitzero"`
	// Listeners of a higher priority run first.
	Priority Opt[int] `json:"priority,omitzero"`
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType `json:"eventTypes,omitzero"`
	ID         string                        `json:"id"`
}

// DecisionDefinitionFilter is the filter of [Client.SearchDecisionDefinitions]. All conditions that are set must match.
type DecisionDefinitionFilter struct {
	DecisionDefinitionID string `json:"decisionDefinitionId,omitzero"`
	Name                 string `json:"name,omitzero"`
	// Only the latest version of each.
	IsLatestVersion             Opt[bool]               `json:"isLatestVersion,omitzero"`
	Version                     int                     `json:"version,omitzero"`
	DecisionRequirementsID      string                  `json:"decisionRequirementsId,omitzero"`
	TenantID                    string                  `json:"tenantId,omitzero"`
	DecisionDefinitionKey       DecisionDefinitionKey   `json:"decisionDefinitionKey,omitzero"`
	DecisionRequirementsKey     DecisionRequirementsKey `json:"decisionRequirementsKey,omitzero"`
	DecisionRequirementsName    string                  `json:"decisionRequirementsName,omitzero"`
	DecisionRequirementsVersion int                     `json:"decisionRequirementsVersion,omitzero"`
}

// DecisionDefinitionSearchQuery is the request body of [Client.SearchDecisionDefinitions].
type DecisionDefinitionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[DecisionDefinitionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter DecisionDefinitionFilter `json:"filter,omitzero"`
}

// DecisionEvaluationInstruction is a request to evaluate a decision, by id or key. It is one of
// [DecisionEvaluationByID] or [DecisionEvaluationByKey].
type DecisionEvaluationInstruction interface {
	isDecisionEvaluationInstruction()
	inTenant(*Client) DecisionEvaluationInstruction
}

// DecisionEvaluationByID is a variant of DecisionEvaluationInstruction.
type DecisionEvaluationByID struct {
	DecisionDefinitionID string `json:"decisionDefinitionId"`
	Variables            Object `json:"variables,omitzero"`
	TenantID             string `json:"tenantId,omitzero"`
}

func (DecisionEvaluationByID) isDecisionEvaluationInstruction() {}

func (v DecisionEvaluationByID) inTenant(c *Client) DecisionEvaluationInstruction {
	v.TenantID = c.tenant(v.TenantID)
	return v
}

// DecisionEvaluationByKey is a variant of DecisionEvaluationInstruction.
type DecisionEvaluationByKey struct {
	DecisionDefinitionKey DecisionDefinitionKey `json:"decisionDefinitionKey"`
	Variables             Object                `json:"variables,omitzero"`
	TenantID              string                `json:"tenantId,omitzero"`
}

func (DecisionEvaluationByKey) isDecisionEvaluationInstruction() {}

func (v DecisionEvaluationByKey) inTenant(c *Client) DecisionEvaluationInstruction {
	v.TenantID = c.tenant(v.TenantID)
	return v
}

// DecisionInstanceDeletionBatchOperationRequest is the request body of [Client.DeleteDecisionInstancesBatchOperation].
type DecisionInstanceDeletionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter DecisionInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// DecisionInstanceFilter is the filter of [Client.SearchDecisionInstances]. All conditions that are set must match.
type DecisionInstanceFilter struct {
	DecisionEvaluationInstanceKey Filter[DecisionEvaluationInstanceKey] `json:"decisionEvaluationInstanceKey,omitzero"`
	State                         Filter[DecisionInstanceState]         `json:"state,omitzero"`
	EvaluationFailure             string                                `json:"evaluationFailure,omitzero"`
	EvaluationDate                Filter[time.Time]                     `json:"evaluationDate,omitzero"`
	DecisionDefinitionID          string                                `json:"decisionDefinitionId,omitzero"`
	DecisionDefinitionName        string                                `json:"decisionDefinitionName,omitzero"`
	DecisionDefinitionVersion     int                                   `json:"decisionDefinitionVersion,omitzero"`
	DecisionDefinitionType        DecisionDefinitionType                `json:"decisionDefinitionType,omitzero"`
	TenantID                      string                                `json:"tenantId,omitzero"`
	DecisionEvaluationKey         DecisionEvaluationKey                 `json:"decisionEvaluationKey,omitzero"`
	ProcessDefinitionKey          ProcessDefinitionKey                  `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey            ProcessInstanceKey                    `json:"processInstanceKey,omitzero"`
	BusinessID                    Filter[string]                        `json:"businessId,omitzero"`
	DecisionDefinitionKey         Filter[DecisionDefinitionKey]         `json:"decisionDefinitionKey,omitzero"`
	ElementInstanceKey            Filter[ElementInstanceKey]            `json:"elementInstanceKey,omitzero"`
	RootDecisionDefinitionKey     Filter[DecisionDefinitionKey]         `json:"rootDecisionDefinitionKey,omitzero"`
	DecisionRequirementsKey       Filter[DecisionRequirementsKey]       `json:"decisionRequirementsKey,omitzero"`
}

// DecisionInstanceSearchQuery is the request body of [Client.SearchDecisionInstances].
type DecisionInstanceSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[DecisionInstanceSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter DecisionInstanceFilter `json:"filter,omitzero"`
}

// DecisionRequirementsFilter is the filter of [Client.SearchDecisionRequirements]. All conditions that are set must
// match.
type DecisionRequirementsFilter struct {
	DecisionRequirementsName string                  `json:"decisionRequirementsName,omitzero"`
	DecisionRequirementsID   string                  `json:"decisionRequirementsId,omitzero"`
	DecisionRequirementsKey  DecisionRequirementsKey `json:"decisionRequirementsKey,omitzero"`
	Version                  int                     `json:"version,omitzero"`
	TenantID                 string                  `json:"tenantId,omitzero"`
	ResourceName             string                  `json:"resourceName,omitzero"`
}

// DecisionRequirementsSearchQuery is the request body of [Client.SearchDecisionRequirements].
type DecisionRequirementsSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[DecisionRequirementsSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter DecisionRequirementsFilter `json:"filter,omitzero"`
}

// DeleteResourceRequest is the request body of [Client.DeleteResource].
type DeleteResourceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// Whether to remove the history of the instances as well.
	DeleteHistory bool `json:"deleteHistory,omitzero"`
}

// DisabledUserFilter: Selects disabled users.
type DisabledUserFilter struct {
	// The username of the user.
	Username Filter[string] `json:"username,omitzero"`
}

// DisabledUserSearchQuery is the request body of [Client.SearchDisabledUsers].
type DisabledUserSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[DisabledUserSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter DisabledUserFilter `json:"filter,omitzero"`
}

// DocumentLinkRequest is the request body of [Client.CreateDocumentLink].
type DocumentLinkRequest struct {
	// How long the link is valid. Default: 1h0m0s.
	TimeToLive Duration `json:"timeToLive,omitzero"`
}

// DocumentMetadata is a document metadata.
type DocumentMetadata struct {
	ContentType string `json:"contentType,omitzero"`
	FileName    string `json:"fileName,omitzero"`
	// When the document is to be removed.
	ExpiresAt time.Time `json:"expiresAt,omitzero"`
	// In bytes.
	Size                Opt[int64]         `json:"size,omitzero"`
	ProcessDefinitionID string             `json:"processDefinitionId,omitzero"`
	ProcessInstanceKey  ProcessInstanceKey `json:"processInstanceKey,omitzero"`
	// Caller-defined metadata of the file.
	CustomProperties Object `json:"customProperties,omitzero"`
}

// DocumentMetadataResponse is used in [DocumentReference.Metadata].
type DocumentMetadataResponse struct {
	ContentType string `json:"contentType"`
	FileName    string `json:"fileName"`
	// When it stops being available; never when null.
	ExpiresAt Nullable[time.Time] `json:"expiresAt"`
	// In bytes.
	Size                int64                        `json:"size"`
	ProcessDefinitionID Nullable[string]             `json:"processDefinitionId"`
	ProcessInstanceKey  Nullable[ProcessInstanceKey] `json:"processInstanceKey"`
	// Caller-defined metadata of the file.
	CustomProperties Object `json:"customProperties"`
}

// DocumentReference is the response of [Client.CreateDocument].
type DocumentReference struct {
	// Marks the object as a document reference.
	CamundaDocumentType DocumentReferenceCamundaDocumentType `json:"camunda.document.type"`
	// The store that has the file.
	StoreID    string `json:"storeId"`
	DocumentID string `json:"documentId"`
	// The hash of the content.
	ContentHash Nullable[string]         `json:"contentHash"`
	Metadata    DocumentMetadataResponse `json:"metadata"`
}

// ElementInstanceFilter is the filter of [Client.SearchElementInstances]. All conditions that are set must match.
type ElementInstanceFilter struct {
	ProcessDefinitionID string                       `json:"processDefinitionId,omitzero"`
	State               Filter[ElementInstanceState] `json:"state,omitzero"`
	Type                ElementInstanceType          `json:"type,omitzero"`
	ElementID           Filter[string]               `json:"elementId,omitzero"`
	ElementName         Filter[string]               `json:"elementName,omitzero"`
	// Whether it has an active incident.
	HasIncident          Opt[bool]            `json:"hasIncident,omitzero"`
	TenantID             string               `json:"tenantId,omitzero"`
	ElementInstanceKey   ElementInstanceKey   `json:"elementInstanceKey,omitzero"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey,omitzero"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey,omitzero"`
	IncidentKey          IncidentKey          `json:"incidentKey,omitzero"`
	StartDate            Filter[time.Time]    `json:"startDate,omitzero"`
	EndDate              Filter[time.Time]    `json:"endDate,omitzero"`
	// The scope an element instance runs in.
	ElementInstanceScopeKey ScopeKey `json:"elementInstanceScopeKey,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []ElementInstanceFilterFields `json:"$or,omitzero"`
}

// ElementInstanceFilterFields is used in [ElementInstanceFilter.Or].
type ElementInstanceFilterFields struct {
	ProcessDefinitionID string                       `json:"processDefinitionId,omitzero"`
	State               Filter[ElementInstanceState] `json:"state,omitzero"`
	Type                ElementInstanceType          `json:"type,omitzero"`
	ElementID           Filter[string]               `json:"elementId,omitzero"`
	ElementName         Filter[string]               `json:"elementName,omitzero"`
	// Whether it has an active incident.
	HasIncident          Opt[bool]            `json:"hasIncident,omitzero"`
	TenantID             string               `json:"tenantId,omitzero"`
	ElementInstanceKey   ElementInstanceKey   `json:"elementInstanceKey,omitzero"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey,omitzero"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey,omitzero"`
	IncidentKey          IncidentKey          `json:"incidentKey,omitzero"`
	StartDate            Filter[time.Time]    `json:"startDate,omitzero"`
	EndDate              Filter[time.Time]    `json:"endDate,omitzero"`
	// The scope an element instance runs in.
	ElementInstanceScopeKey ScopeKey `json:"elementInstanceScopeKey,omitzero"`
}

// ElementInstanceSearchQuery is the request body of [Client.SearchElementInstances].
type ElementInstanceSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ElementInstanceSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ElementInstanceFilter `json:"filter,omitzero"`
}

// ElementInstanceWaitStateFilter is the filter of [Client.SearchElementInstanceWaitStates]. All conditions that are set
// must match.
type ElementInstanceWaitStateFilter struct {
	ElementInstanceKey Filter[ElementInstanceKey] `json:"elementInstanceKey,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey] `json:"processInstanceKey,omitzero"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Filter[ProcessInstanceKey]   `json:"rootProcessInstanceKey,omitzero"`
	ElementID              Filter[string]               `json:"elementId,omitzero"`
	ElementType            Filter[WaitStateElementType] `json:"elementType,omitzero"`
	WaitStateType          Filter[WaitStateType]        `json:"waitStateType,omitzero"`
}

// ElementInstanceWaitStateQuery is the request body of [Client.SearchElementInstanceWaitStates].
type ElementInstanceWaitStateQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ElementInstanceWaitStateSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ElementInstanceWaitStateFilter `json:"filter,omitzero"`
}

// ExpressionEvaluationRequest is the request body of [Client.EvaluateExpression].
type ExpressionEvaluationRequest struct {
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string `json:"expression"`
	TenantID   string `json:"tenantId,omitzero"`
	// An active process or element instance whose variables the expression can read. The request's variables take
	// precedence.
	ScopeKey  ScopeKey `json:"scopeKey,omitzero"`
	Variables Object   `json:"variables,omitzero"`
}

// GlobalTaskListenerSearchQueryFilterRequest is the filter of [Client.SearchGlobalTaskListeners]. All conditions that
// are set must match.
type GlobalTaskListenerSearchQueryFilterRequest struct {
	ID      Filter[string] `json:"id,omitzero"`
	Type    Filter[string] `json:"type,omitzero"`
	Retries Filter[int]    `json:"retries,omitzero"`
	// The events the listener is for.
	EventTypes []Filter[GlobalTaskListenerEventType] `json:"eventTypes,omitzero"`
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool]                    `json:"afterNonGlobal,omitzero"`
	Priority       Filter[int]                  `json:"priority,omitzero"`
	Source         Filter[GlobalListenerSource] `json:"source,omitzero"`
}

// GlobalTaskListenerSearchQueryRequest is the request body of [Client.SearchGlobalTaskListeners].
type GlobalTaskListenerSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[GlobalTaskListenerSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter GlobalTaskListenerSearchQueryFilterRequest `json:"filter,omitzero"`
}

// GroupCreateRequest is the request body of [Client.CreateGroup].
type GroupCreateRequest struct {
	GroupID     string `json:"groupId"`
	Name        string `json:"name"`
	Description string `json:"description,omitzero"`
}

// GroupFilter is the filter of [Client.SearchGroups]. All conditions that are set must match.
type GroupFilter struct {
	GroupID Filter[string] `json:"groupId,omitzero"`
	Name    Filter[string] `json:"name,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []GroupFilterFields `json:"$or,omitzero"`
}

// GroupFilterFields is used in [GroupFilter.Or].
type GroupFilterFields struct {
	GroupID Filter[string] `json:"groupId,omitzero"`
	Name    Filter[string] `json:"name,omitzero"`
}

// GroupSearchQueryRequest is the request body of [Client.SearchGroups].
type GroupSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[GroupSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter GroupFilter `json:"filter,omitzero"`
}

// GroupUpdateRequest is the request body of [Client.UpdateGroup].
type GroupUpdateRequest struct {
	Name        string      `json:"name"`
	Description Opt[string] `json:"description,omitzero"`
}

// IncidentFilter is the filter of [Client.SearchElementInstanceIncidents]. All conditions that are set must match.
type IncidentFilter struct {
	ProcessDefinitionID  Filter[string]               `json:"processDefinitionId,omitzero"`
	ErrorType            Filter[IncidentErrorType]    `json:"errorType,omitzero"`
	ErrorMessage         Filter[string]               `json:"errorMessage,omitzero"`
	ElementID            Filter[string]               `json:"elementId,omitzero"`
	CreationTime         Filter[time.Time]            `json:"creationTime,omitzero"`
	State                Filter[IncidentState]        `json:"state,omitzero"`
	TenantID             Filter[string]               `json:"tenantId,omitzero"`
	IncidentKey          Filter[IncidentKey]          `json:"incidentKey,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]   `json:"processInstanceKey,omitzero"`
	ElementInstanceKey   Filter[ElementInstanceKey]   `json:"elementInstanceKey,omitzero"`
	JobKey               Filter[JobKey]               `json:"jobKey,omitzero"`
}

// IncidentProcessInstanceStatisticsByDefinitionFilter is the filter of
// [Client.GetProcessInstanceStatisticsByDefinition]. All conditions that are set must match.
type IncidentProcessInstanceStatisticsByDefinitionFilter struct {
	// A hash of the error message.
	ErrorHashCode int `json:"errorHashCode"`
}

// IncidentProcessInstanceStatisticsByDefinitionQuery is the request body of
// [Client.GetProcessInstanceStatisticsByDefinition].
type IncidentProcessInstanceStatisticsByDefinitionQuery struct {
	// The search conditions, all of which must match.
	Filter IncidentProcessInstanceStatisticsByDefinitionFilter `json:"filter"`
	Page   OffsetPage                                          `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[IncidentProcessInstanceStatisticsByDefinitionSortField] `json:"sort,omitzero"`
}

// IncidentProcessInstanceStatisticsByErrorQuery is the request body of [Client.GetProcessInstanceStatisticsByError].
type IncidentProcessInstanceStatisticsByErrorQuery struct {
	Page OffsetPage `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[IncidentProcessInstanceStatisticsByErrorSortField] `json:"sort,omitzero"`
}

// IncidentResolutionRequest is the request body of [Client.ResolveIncident].
type IncidentResolutionRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// IncidentSearchQuery is the request body of [Client.SearchElementInstanceIncidents].
type IncidentSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[IncidentSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter IncidentFilter `json:"filter,omitzero"`
}

// JobActivationRequest is the request body of [Client.ActivateJobs].
type JobActivationRequest struct {
	Type string `json:"type"`
	// The name of the worker, shown in searches and statistics.
	Worker string `json:"worker,omitzero"`
	// How long the jobs are locked for the worker.
	Timeout Duration `json:"timeout"`
	// The maximum number of jobs to return.
	MaxJobsToActivate int `json:"maxJobsToActivate"`
	// The variables to return with each job; all visible variables if omitted.
	FetchVariable []string `json:"fetchVariable,omitzero"`
	// How long to wait for jobs when there are none. Zero: the server's default; negative: not at all.
	RequestTimeout Duration `json:"requestTimeout,omitzero"`
	// The tenants whose jobs to activate.
	TenantIDs []string `json:"tenantIds,omitzero"`
	// Default: PROVIDED.
	TenantFilter TenantFilterEnum `json:"tenantFilter,omitzero"`
	// Whether each activated job gets a lease token. A job that was leased once is only activated with a lease again.
	WithLease Nullable[bool] `json:"withLease,omitzero"`
}

func (v JobActivationRequest) waits() time.Duration { return time.Duration(v.RequestTimeout) }

// JobBatchUpdateRequest is the request body of [Client.UpdateJobsBatchOperation].
type JobBatchUpdateRequest struct {
	// The search conditions, all of which must match.
	Filter    JobFilter    `json:"filter"`
	Changeset JobChangeset `json:"changeset"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// JobChangeset holds changes to a job; at least one is needed.
type JobChangeset struct {
	Retries Nullable[int] `json:"retries,omitzero"`
	// The new lock duration from now.
	Timeout Nullable[Duration] `json:"timeout,omitzero"`
	// The new priority: any 32-bit integer, higher first.
	Priority Nullable[int] `json:"priority,omitzero"`
}

// JobCompletionRequest is the request body of [Client.CompleteJob].
type JobCompletionRequest struct {
	// The result variables of the job.
	Variables Object    `json:"variables,omitzero"`
	Result    JobResult `json:"result,omitzero"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string `json:"jobLeaseToken,omitzero"`
	// Assigned to the process instance together with the completion. If the assignment is rejected, the job stays open.
	BusinessID string `json:"businessId,omitzero"`
}

// JobErrorRequest is the request body of [Client.ThrowJobError].
type JobErrorRequest struct {
	// The code by which the error is caught.
	ErrorCode    string `json:"errorCode"`
	ErrorMessage string `json:"errorMessage,omitzero"`
	// Variables to set where the error is caught.
	Variables Object `json:"variables,omitzero"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string `json:"jobLeaseToken,omitzero"`
}

// JobErrorStatisticsFilter is the filter of [Client.GetJobErrorStatistics]. All conditions that are set must match.
type JobErrorStatisticsFilter struct {
	From         time.Time      `json:"from"`
	To           time.Time      `json:"to"`
	JobType      string         `json:"jobType"`
	ErrorCode    Filter[string] `json:"errorCode,omitzero"`
	ErrorMessage Filter[string] `json:"errorMessage,omitzero"`
}

// JobErrorStatisticsQuery is the request body of [Client.GetJobErrorStatistics].
type JobErrorStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobErrorStatisticsFilter `json:"filter"`
	Page   CursorPage               `json:"page,omitzero"`
}

// JobFailRequest is the request body of [Client.FailJob].
type JobFailRequest struct {
	// The remaining retries. Zero raises an incident.
	Retries      int    `json:"retries,omitzero"`
	ErrorMessage string `json:"errorMessage,omitzero"`
	// The delay before the job can be activated again.
	RetryBackOff Duration `json:"retryBackOff,omitzero"`
	// Variables to set at the job's element.
	Variables Object `json:"variables,omitzero"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string `json:"jobLeaseToken,omitzero"`
}

// JobFilter is the filter of [Client.SearchJobs]. All conditions that are set must match.
type JobFilter struct {
	// When the worker's lock on the job expires.
	Deadline Filter[time.Time] `json:"deadline,omitzero"`
	// The listener's reason for denying.
	DeniedReason       Filter[string]             `json:"deniedReason,omitzero"`
	ElementID          Filter[string]             `json:"elementId,omitzero"`
	ElementInstanceKey Filter[ElementInstanceKey] `json:"elementInstanceKey,omitzero"`
	EndTime            Filter[time.Time]          `json:"endTime,omitzero"`
	ErrorCode          Filter[string]             `json:"errorCode,omitzero"`
	ErrorMessage       Filter[string]             `json:"errorMessage,omitzero"`
	// Whether the job failed before and may be tried again.
	HasFailedWithRetriesLeft Opt[bool] `json:"hasFailedWithRetriesLeft,omitzero"`
	// Whether a task listener denied the transition.
	IsDenied          Nullable[bool]               `json:"isDenied,omitzero"`
	JobKey            Filter[JobKey]               `json:"jobKey,omitzero"`
	Kind              Filter[JobKind]              `json:"kind,omitzero"`
	ListenerEventType Filter[JobListenerEventType] `json:"listenerEventType,omitzero"`
	// The job's priority.
	Priority             Filter[int]                  `json:"priority,omitzero"`
	ProcessDefinitionID  Filter[string]               `json:"processDefinitionId,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]   `json:"processInstanceKey,omitzero"`
	Retries              Filter[int]                  `json:"retries,omitzero"`
	State                Filter[JobState]             `json:"state,omitzero"`
	TenantID             Filter[string]               `json:"tenantId,omitzero"`
	Type                 Filter[string]               `json:"type,omitzero"`
	Worker               Filter[string]               `json:"worker,omitzero"`
	CreationTime         Filter[time.Time]            `json:"creationTime,omitzero"`
	LastUpdateTime       Filter[time.Time]            `json:"lastUpdateTime,omitzero"`
}

// JobResult is the additional result of a task listener job or an ad-hoc sub-process job. It is one of
// [JobResultUserTask] or [JobResultAdHocSubProcess].
type JobResult interface {
	isJobResult()
}

// JobResultUserTask is the result of a task listener's job.
type JobResultUserTask struct {
	// Whether the listener denies the transition of the user task.
	Denied Nullable[bool] `json:"denied,omitzero"`
	// The listener's reason for denying.
	DeniedReason string                `json:"deniedReason,omitzero"`
	Corrections  *JobResultCorrections `json:"corrections,omitzero"`
}

func (JobResultUserTask) isJobResult() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v JobResultUserTask) MarshalJSON() ([]byte, error) {
	type plain JobResultUserTask
	return json.Marshal(struct {
		Choice string `json:"type"`
		plain
	}{"userTask", plain(v)})
}

// JobResultAdHocSubProcess is the result of an ad-hoc sub-process's job.
type JobResultAdHocSubProcess struct {
	ActivateElements []JobResultActivateElement `json:"activateElements,omitzero"`
	// Whether the sub-process is done.
	IsCompletionConditionFulfilled bool `json:"isCompletionConditionFulfilled,omitzero"`
	// Whether to terminate the active elements of the sub-process.
	IsCancelRemainingInstances bool `json:"isCancelRemainingInstances,omitzero"`
}

func (JobResultAdHocSubProcess) isJobResult() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v JobResultAdHocSubProcess) MarshalJSON() ([]byte, error) {
	type plain JobResultAdHocSubProcess
	return json.Marshal(struct {
		Choice string `json:"type"`
		plain
	}{"adHocSubProcess", plain(v)})
}

// JobResultActivateElement is used in [JobResult.ActivateElements].
type JobResultActivateElement struct {
	ElementID string `json:"elementId,omitzero"`
	Variables Object `json:"variables,omitzero"`
}

// JobResultCorrections holds changes that a listener makes to a user task. Omitted fields are unchanged; an empty value
// clears a field.
type JobResultCorrections struct {
	Assignee Nullable[string] `json:"assignee,omitzero"`
	// When the task is due.
	DueDate DateChange `json:"dueDate,omitzero"`
	// When to look at the task again.
	FollowUpDate DateChange `json:"followUpDate,omitzero"`
	// The users who may claim the task.
	CandidateUsers []string `json:"candidateUsers,omitzero"`
	// The groups whose members may claim the task.
	CandidateGroups []string `json:"candidateGroups,omitzero"`
	// From 0 to 100; the higher, the more urgent.
	Priority Nullable[int] `json:"priority,omitzero"`
}

// JobSearchQuery is the request body of [Client.SearchJobs].
type JobSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[JobSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter JobFilter `json:"filter,omitzero"`
}

// JobTimeSeriesStatisticsFilter is the filter of [Client.GetJobTimeSeriesStatistics]. All conditions that are set must
// match.
type JobTimeSeriesStatisticsFilter struct {
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	JobType string    `json:"jobType"`
	// The length of a time bucket, as an ISO 8601 duration.
	Resolution string `json:"resolution,omitzero"`
}

// JobTimeSeriesStatisticsQuery is the request body of [Client.GetJobTimeSeriesStatistics].
type JobTimeSeriesStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobTimeSeriesStatisticsFilter `json:"filter"`
	Page   CursorPage                    `json:"page,omitzero"`
}

// JobTypeStatisticsFilter is the filter of [Client.GetJobTypeStatistics]. All conditions that are set must match.
type JobTypeStatisticsFilter struct {
	From    time.Time      `json:"from"`
	To      time.Time      `json:"to"`
	JobType Filter[string] `json:"jobType,omitzero"`
}

// JobTypeStatisticsQuery is the request body of [Client.GetJobTypeStatistics].
type JobTypeStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobTypeStatisticsFilter `json:"filter,omitzero"`
	Page   CursorPage              `json:"page,omitzero"`
}

// JobUpdateRequest is the request body of [Client.UpdateJob].
type JobUpdateRequest struct {
	Changeset JobChangeset `json:"changeset"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string `json:"jobLeaseToken,omitzero"`
}

// JobWorkerStatisticsFilter is the filter of [Client.GetJobWorkerStatistics]. All conditions that are set must match.
type JobWorkerStatisticsFilter struct {
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	JobType string    `json:"jobType"`
}

// JobWorkerStatisticsQuery is the request body of [Client.GetJobWorkerStatistics].
type JobWorkerStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobWorkerStatisticsFilter `json:"filter"`
	Page   CursorPage                `json:"page,omitzero"`
}

// MappingRuleCreateRequest is the request body of [Client.CreateMappingRule].
type MappingRuleCreateRequest struct {
	// The name of the token claim.
	ClaimName string `json:"claimName"`
	// The value the claim must have.
	ClaimValue    string `json:"claimValue"`
	Name          string `json:"name"`
	MappingRuleID string `json:"mappingRuleId"`
}

// MappingRuleCreateUpdateRequest is the request body of [Client.UpdateMappingRule].
type MappingRuleCreateUpdateRequest struct {
	// The name of the token claim.
	ClaimName string `json:"claimName"`
	// The value the claim must have.
	ClaimValue string `json:"claimValue"`
	Name       string `json:"name"`
}

// MappingRuleFilter is the filter of [Client.SearchMappingRulesForGroup]. All conditions that are set must match.
type MappingRuleFilter struct {
	// The name of the token claim.
	ClaimName string `json:"claimName,omitzero"`
	// The value the claim must have.
	ClaimValue    string         `json:"claimValue,omitzero"`
	Name          Filter[string] `json:"name,omitzero"`
	MappingRuleID Filter[string] `json:"mappingRuleId,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []MappingRuleFilterFields `json:"$or,omitzero"`
}

// MappingRuleFilterFields is used in [MappingRuleFilter.Or].
type MappingRuleFilterFields struct {
	// The name of the token claim.
	ClaimName string `json:"claimName,omitzero"`
	// The value the claim must have.
	ClaimValue    string         `json:"claimValue,omitzero"`
	Name          Filter[string] `json:"name,omitzero"`
	MappingRuleID Filter[string] `json:"mappingRuleId,omitzero"`
}

// MappingRuleSearchQueryRequest is the request body of [Client.SearchMappingRulesForGroup].
type MappingRuleSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[MappingRuleSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter MappingRuleFilter `json:"filter,omitzero"`
}

// MessageCorrelationRequest is the request body of [Client.CorrelateMessage].
type MessageCorrelationRequest struct {
	Name string `json:"name"`
	// The value that matches a message to a subscription.
	CorrelationKey string `json:"correlationKey,omitzero"`
	Variables      Object `json:"variables,omitzero"`
	TenantID       string `json:"tenantId,omitzero"`
	// The business id of the instance that the message starts. Running instances receive the message only if they have this
	// id.
	BusinessID string `json:"businessId,omitzero"`
}

// MessagePublicationRequest is the request body of [Client.PublishMessage].
type MessagePublicationRequest struct {
	Name string `json:"name"`
	// The value that matches a message to a subscription.
	CorrelationKey string `json:"correlationKey,omitzero"`
	// How long the message is buffered.
	TimeToLive Duration `json:"timeToLive,omitzero"`
	// A unique id. A duplicate is rejected while this message is buffered.
	MessageID string `json:"messageId,omitzero"`
	Variables Object `json:"variables,omitzero"`
	TenantID  string `json:"tenantId,omitzero"`
	// The business id of the instance that the message starts. Running instances receive the message only if they have this
	// id.
	BusinessID string `json:"businessId,omitzero"`
}

// MessageSubscriptionFilter is the filter of [Client.SearchMessageSubscriptions]. All conditions that are set must
// match.
type MessageSubscriptionFilter struct {
	MessageSubscriptionKey   Filter[MessageSubscriptionKey]   `json:"messageSubscriptionKey,omitzero"`
	ProcessDefinitionKey     Filter[ProcessDefinitionKey]     `json:"processDefinitionKey,omitzero"`
	ProcessDefinitionID      Filter[string]                   `json:"processDefinitionId,omitzero"`
	ProcessInstanceKey       Filter[ProcessInstanceKey]       `json:"processInstanceKey,omitzero"`
	ElementID                Filter[string]                   `json:"elementId,omitzero"`
	ElementInstanceKey       Filter[ElementInstanceKey]       `json:"elementInstanceKey,omitzero"`
	MessageSubscriptionState Filter[MessageSubscriptionState] `json:"messageSubscriptionState,omitzero"`
	LastUpdatedDate          Filter[time.Time]                `json:"lastUpdatedDate,omitzero"`
	MessageName              Filter[string]                   `json:"messageName,omitzero"`
	// The value that matches a message to a subscription.
	CorrelationKey           Filter[string]                  `json:"correlationKey,omitzero"`
	TenantID                 Filter[string]                  `json:"tenantId,omitzero"`
	MessageSubscriptionType  Filter[MessageSubscriptionType] `json:"messageSubscriptionType,omitzero"`
	ProcessDefinitionName    Filter[string]                  `json:"processDefinitionName,omitzero"`
	ProcessDefinitionVersion Filter[int]                     `json:"processDefinitionVersion,omitzero"`
	ToolName                 Filter[string]                  `json:"toolName,omitzero"`
	// The element's extension property inbound.type.
	InboundConnectorType Filter[string] `json:"inboundConnectorType,omitzero"`
	BusinessID           Filter[string] `json:"businessId,omitzero"`
}

// MessageSubscriptionSearchQuery is the request body of [Client.SearchMessageSubscriptions].
type MessageSubscriptionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[MessageSubscriptionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter MessageSubscriptionFilter `json:"filter,omitzero"`
}

// MigrateProcessInstanceMappingInstruction is used in [ProcessInstanceMigrationInstruction.MappingInstructions].
type MigrateProcessInstanceMappingInstruction struct {
	SourceElementID string `json:"sourceElementId"`
	TargetElementID string `json:"targetElementId"`
}

// ModifyProcessInstanceVariableInstruction is used in
// [ProcessInstanceModificationMoveInstruction.VariableInstructions].
type ModifyProcessInstanceVariableInstruction struct {
	Variables Object `json:"variables"`
	// The element at which to set the variables; the process when empty.
	ScopeID string `json:"scopeId,omitzero"`
}

// ProcessDefinitionElementStatisticsQuery is the request body of [Client.GetProcessDefinitionStatistics].
type ProcessDefinitionElementStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter ProcessDefinitionStatisticsFilter `json:"filter,omitzero"`
}

// ProcessDefinitionFilter is the filter of [Client.SearchProcessDefinitions]. All conditions that are set must match.
type ProcessDefinitionFilter struct {
	Name Filter[string] `json:"name,omitzero"`
	// Only the latest version of each.
	IsLatestVersion Opt[bool] `json:"isLatestVersion,omitzero"`
	ResourceName    string    `json:"resourceName,omitzero"`
	Version         int       `json:"version,omitzero"`
	// The version tag from the model.
	VersionTag           string               `json:"versionTag,omitzero"`
	ProcessDefinitionID  Filter[string]       `json:"processDefinitionId,omitzero"`
	TenantID             string               `json:"tenantId,omitzero"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey,omitzero"`
	// Whether the none start event has a form.
	HasStartForm Opt[bool]              `json:"hasStartForm,omitzero"`
	State        ProcessDefinitionState `json:"state,omitzero"`
}

// ProcessDefinitionInstanceStatisticsQuery is the request body of [Client.GetProcessDefinitionInstanceStatistics].
type ProcessDefinitionInstanceStatisticsQuery struct {
	Page OffsetPage `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ProcessDefinitionInstanceStatisticsSortField] `json:"sort,omitzero"`
}

// ProcessDefinitionInstanceVersionStatisticsFilter is the filter of
// [Client.GetProcessDefinitionInstanceVersionStatistics]. All conditions that are set must match.
type ProcessDefinitionInstanceVersionStatisticsFilter struct {
	ProcessDefinitionID string `json:"processDefinitionId"`
	TenantID            string `json:"tenantId,omitzero"`
}

// ProcessDefinitionInstanceVersionStatisticsQuery is the request body of
// [Client.GetProcessDefinitionInstanceVersionStatistics].
type ProcessDefinitionInstanceVersionStatisticsQuery struct {
	Page OffsetPage `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ProcessDefinitionInstanceVersionStatisticsSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ProcessDefinitionInstanceVersionStatisticsFilter `json:"filter"`
}

// ProcessDefinitionMessageSubscriptionStatisticsQuery is the request body of
// [Client.GetProcessDefinitionMessageSubscriptionStatistics].
type ProcessDefinitionMessageSubscriptionStatisticsQuery struct {
	Page CursorPage `json:"page,omitzero"`
	// The search conditions, all of which must match.
	Filter MessageSubscriptionFilter `json:"filter,omitzero"`
}

// ProcessDefinitionSearchQuery is the request body of [Client.SearchProcessDefinitions].
type ProcessDefinitionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ProcessDefinitionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ProcessDefinitionFilter `json:"filter,omitzero"`
}

// ProcessDefinitionStatisticsFilter is used in [ProcessDefinitionElementStatisticsQuery.Filter].
type ProcessDefinitionStatisticsFilter struct {
	StartDate Filter[time.Time]            `json:"startDate,omitzero"`
	EndDate   Filter[time.Time]            `json:"endDate,omitzero"`
	State     Filter[ProcessInstanceState] `json:"state,omitzero"`
	// Whether it has an active incident.
	HasIncident Opt[bool] `json:"hasIncident,omitzero"`
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]             `json:"suspendedDate,omitzero"`
	TenantID           Filter[string]                `json:"tenantId,omitzero"`
	Variables          []VariableValueFilterProperty `json:"variables,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey] `json:"parentProcessInstanceKey,omitzero"`
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey] `json:"parentElementInstanceKey,omitzero"`
	// The former name of batchOperationKey.
	// Deprecated: only older clusters need it.
	BatchOperationID  Filter[string] `json:"batchOperationId,omitzero"`
	BatchOperationKey Filter[string] `json:"batchOperationKey,omitzero"`
	ErrorMessage      Filter[string] `json:"errorMessage,omitzero"`
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool] `json:"hasRetriesLeft,omitzero"`
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState] `json:"elementInstanceState,omitzero"`
	ElementID            Filter[string]               `json:"elementId,omitzero"`
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool] `json:"hasElementInstanceIncident,omitzero"`
	// Only instances with an incident of this error.
	IncidentErrorHashCode Filter[int]    `json:"incidentErrorHashCode,omitzero"`
	Tags                  []string       `json:"tags,omitzero"`
	BusinessID            Filter[string] `json:"businessId,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []BaseProcessInstanceFilterFields `json:"$or,omitzero"`
}

// ProcessDefinitionVariableNameFilter is the filter of [Client.SearchProcessDefinitionVariableNames]. All conditions
// that are set must match.
type ProcessDefinitionVariableNameFilter struct {
	Name Filter[string] `json:"name,omitzero"`
}

// ProcessDefinitionVariableNameSearchQuery is the request body of [Client.SearchProcessDefinitionVariableNames].
type ProcessDefinitionVariableNameSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The search conditions, all of which must match.
	Filter ProcessDefinitionVariableNameFilter `json:"filter,omitzero"`
}

// ProcessInstanceBusinessIDAssignmentInstruction is the request body of [Client.AssignProcessInstanceBusinessID].
type ProcessInstanceBusinessIDAssignmentInstruction struct {
	BusinessID string `json:"businessId"`
}

// ProcessInstanceCancellationBatchOperationRequest is the request body of
// [Client.CancelProcessInstancesBatchOperation].
type ProcessInstanceCancellationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceCreationInstruction is a request to start a process instance, by process id or definition key. It is
// one of [ProcessInstanceCreationInstructionByKey], [ProcessInstanceCreationInstructionByID] or
// [ProcessInstanceCreationInstructionByVersionTag].
type ProcessInstanceCreationInstruction interface {
	isProcessInstanceCreationInstruction()
	inTenant(*Client) ProcessInstanceCreationInstruction
}

// ProcessInstanceCreationInstructionByKey is a variant of ProcessInstanceCreationInstruction.
type ProcessInstanceCreationInstructionByKey struct {
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	// Ignored, because the key determines the version. Default: -1.
	ProcessDefinitionVersion int    `json:"processDefinitionVersion,omitzero"`
	Variables                Object `json:"variables,omitzero"`
	// Elements to start at, instead of the none start event.
	StartInstructions []ProcessInstanceCreationStartInstruction `json:"startInstructions,omitzero"`
	// Instructions that apply while the instance runs.
	RuntimeInstructions []ProcessInstanceCreationRuntimeInstruction `json:"runtimeInstructions,omitzero"`
	TenantID            string                                      `json:"tenantId,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// Whether to respond only when the instance has completed.
	AwaitCompletion bool `json:"awaitCompletion,omitzero"`
	// How long to wait for the response. Zero selects the server's default.
	RequestTimeout Duration `json:"requestTimeout,omitzero"`
	// The variables to return when awaiting; all of the root scope if omitted.
	FetchVariables []string `json:"fetchVariables,omitzero"`
	Tags           []string `json:"tags,omitzero"`
	BusinessID     string   `json:"businessId,omitzero"`
}

func (ProcessInstanceCreationInstructionByKey) isProcessInstanceCreationInstruction() {}

func (v ProcessInstanceCreationInstructionByKey) inTenant(c *Client) ProcessInstanceCreationInstruction {
	v.TenantID = c.tenant(v.TenantID)
	return v
}

func (v ProcessInstanceCreationInstructionByKey) waits() time.Duration {
	return time.Duration(v.RequestTimeout)
}

// ProcessInstanceCreationInstructionByID is a variant of ProcessInstanceCreationInstruction.
type ProcessInstanceCreationInstructionByID struct {
	ProcessDefinitionID string `json:"processDefinitionId"`
	// The version to start; -1 is the latest. Default: -1.
	ProcessDefinitionVersion int    `json:"processDefinitionVersion,omitzero"`
	Variables                Object `json:"variables,omitzero"`
	TenantID                 string `json:"tenantId,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// Elements to start at, instead of the none start event.
	StartInstructions []ProcessInstanceCreationStartInstruction `json:"startInstructions,omitzero"`
	// Instructions that apply while the instance runs.
	RuntimeInstructions []ProcessInstanceCreationRuntimeInstruction `json:"runtimeInstructions,omitzero"`
	// Whether to respond only when the instance has completed.
	AwaitCompletion bool `json:"awaitCompletion,omitzero"`
	// The variables to return when awaiting; all of the root scope if omitted.
	FetchVariables []string `json:"fetchVariables,omitzero"`
	// How long to wait for the response. Zero selects the server's default.
	RequestTimeout Duration `json:"requestTimeout,omitzero"`
	Tags           []string `json:"tags,omitzero"`
	BusinessID     string   `json:"businessId,omitzero"`
}

func (ProcessInstanceCreationInstructionByID) isProcessInstanceCreationInstruction() {}

func (v ProcessInstanceCreationInstructionByID) inTenant(c *Client) ProcessInstanceCreationInstruction {
	v.TenantID = c.tenant(v.TenantID)
	return v
}

func (v ProcessInstanceCreationInstructionByID) waits() time.Duration {
	return time.Duration(v.RequestTimeout)
}

// ProcessInstanceCreationInstructionByVersionTag is a variant of ProcessInstanceCreationInstruction.
type ProcessInstanceCreationInstructionByVersionTag struct {
	ProcessDefinitionID string `json:"processDefinitionId"`
	// Selects the most recently deployed version with this tag.
	ProcessDefinitionVersionTag string `json:"processDefinitionVersionTag"`
	Variables                   Object `json:"variables,omitzero"`
	TenantID                    string `json:"tenantId,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// Elements to start at, instead of the none start event.
	StartInstructions []ProcessInstanceCreationStartInstruction `json:"startInstructions,omitzero"`
	// Instructions that apply while the instance runs.
	RuntimeInstructions []ProcessInstanceCreationRuntimeInstruction `json:"runtimeInstructions,omitzero"`
	// Whether to respond only when the instance has completed.
	AwaitCompletion bool `json:"awaitCompletion,omitzero"`
	// The variables to return when awaiting; all of the root scope if omitted.
	FetchVariables []string `json:"fetchVariables,omitzero"`
	// How long to wait for the response. Zero selects the server's default.
	RequestTimeout Duration `json:"requestTimeout,omitzero"`
	Tags           []string `json:"tags,omitzero"`
	BusinessID     string   `json:"businessId,omitzero"`
}

func (ProcessInstanceCreationInstructionByVersionTag) isProcessInstanceCreationInstruction() {}

func (v ProcessInstanceCreationInstructionByVersionTag) inTenant(c *Client) ProcessInstanceCreationInstruction {
	v.TenantID = c.tenant(v.TenantID)
	return v
}

func (v ProcessInstanceCreationInstructionByVersionTag) waits() time.Duration {
	return time.Duration(v.RequestTimeout)
}

// ProcessInstanceCreationRuntimeInstruction is an instruction that applies while the instance runs. The only variant is
// [ProcessInstanceCreationTerminateInstruction].
type ProcessInstanceCreationRuntimeInstruction interface {
	isProcessInstanceCreationRuntimeInstruction()
}

// ProcessInstanceCreationTerminateInstruction is an instruction to terminate the instance after an element has ended.
type ProcessInstanceCreationTerminateInstruction struct {
	// The element after which the instance ends.
	AfterElementID string `json:"afterElementId"`
}

func (ProcessInstanceCreationTerminateInstruction) isProcessInstanceCreationRuntimeInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ProcessInstanceCreationTerminateInstruction) MarshalJSON() ([]byte, error) {
	type plain ProcessInstanceCreationTerminateInstruction
	return json.Marshal(struct {
		Choice string `json:"type"`
		plain
	}{"TERMINATE_PROCESS_INSTANCE", plain(v)})
}

// ProcessInstanceCreationStartInstruction is an element to start at, instead of the none start event.
type ProcessInstanceCreationStartInstruction struct {
	ElementID string `json:"elementId"`
}

// ProcessInstanceDeletionBatchOperationRequest is the request body of [Client.DeleteProcessInstancesBatchOperation].
type ProcessInstanceDeletionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceFilter is the filter of [Client.SearchProcessInstances]. All conditions that are set must match.
type ProcessInstanceFilter struct {
	StartDate Filter[time.Time]            `json:"startDate,omitzero"`
	EndDate   Filter[time.Time]            `json:"endDate,omitzero"`
	State     Filter[ProcessInstanceState] `json:"state,omitzero"`
	// Whether it has an active incident.
	HasIncident Opt[bool] `json:"hasIncident,omitzero"`
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]             `json:"suspendedDate,omitzero"`
	TenantID           Filter[string]                `json:"tenantId,omitzero"`
	Variables          []VariableValueFilterProperty `json:"variables,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey] `json:"parentProcessInstanceKey,omitzero"`
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey] `json:"parentElementInstanceKey,omitzero"`
	// The former name of batchOperationKey.
	// Deprecated: only older clusters need it.
	BatchOperationID  Filter[string] `json:"batchOperationId,omitzero"`
	BatchOperationKey Filter[string] `json:"batchOperationKey,omitzero"`
	ErrorMessage      Filter[string] `json:"errorMessage,omitzero"`
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool] `json:"hasRetriesLeft,omitzero"`
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState] `json:"elementInstanceState,omitzero"`
	ElementID            Filter[string]               `json:"elementId,omitzero"`
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool] `json:"hasElementInstanceIncident,omitzero"`
	// Only instances with an incident of this error.
	IncidentErrorHashCode       Filter[int]                  `json:"incidentErrorHashCode,omitzero"`
	Tags                        []string                     `json:"tags,omitzero"`
	BusinessID                  Filter[string]               `json:"businessId,omitzero"`
	ProcessDefinitionID         Filter[string]               `json:"processDefinitionId,omitzero"`
	ProcessDefinitionName       Filter[string]               `json:"processDefinitionName,omitzero"`
	ProcessDefinitionVersion    Filter[int]                  `json:"processDefinitionVersion,omitzero"`
	ProcessDefinitionVersionTag Filter[string]               `json:"processDefinitionVersionTag,omitzero"`
	ProcessDefinitionKey        Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []ProcessInstanceFilterFields `json:"$or,omitzero"`
}

// ProcessInstanceFilterFields is used in [ProcessInstanceFilter.Or].
type ProcessInstanceFilterFields struct {
	StartDate Filter[time.Time]            `json:"startDate,omitzero"`
	EndDate   Filter[time.Time]            `json:"endDate,omitzero"`
	State     Filter[ProcessInstanceState] `json:"state,omitzero"`
	// Whether it has an active incident.
	HasIncident Opt[bool] `json:"hasIncident,omitzero"`
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]             `json:"suspendedDate,omitzero"`
	TenantID           Filter[string]                `json:"tenantId,omitzero"`
	Variables          []VariableValueFilterProperty `json:"variables,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey] `json:"parentProcessInstanceKey,omitzero"`
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey] `json:"parentElementInstanceKey,omitzero"`
	// The former name of batchOperationKey.
	// Deprecated: only older clusters need it.
	BatchOperationID  Filter[string] `json:"batchOperationId,omitzero"`
	BatchOperationKey Filter[string] `json:"batchOperationKey,omitzero"`
	ErrorMessage      Filter[string] `json:"errorMessage,omitzero"`
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool] `json:"hasRetriesLeft,omitzero"`
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState] `json:"elementInstanceState,omitzero"`
	ElementID            Filter[string]               `json:"elementId,omitzero"`
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool] `json:"hasElementInstanceIncident,omitzero"`
	// Only instances with an incident of this error.
	IncidentErrorHashCode       Filter[int]                  `json:"incidentErrorHashCode,omitzero"`
	Tags                        []string                     `json:"tags,omitzero"`
	BusinessID                  Filter[string]               `json:"businessId,omitzero"`
	ProcessDefinitionID         Filter[string]               `json:"processDefinitionId,omitzero"`
	ProcessDefinitionName       Filter[string]               `json:"processDefinitionName,omitzero"`
	ProcessDefinitionVersion    Filter[int]                  `json:"processDefinitionVersion,omitzero"`
	ProcessDefinitionVersionTag Filter[string]               `json:"processDefinitionVersionTag,omitzero"`
	ProcessDefinitionKey        Filter[ProcessDefinitionKey] `json:"processDefinitionKey,omitzero"`
}

// ProcessInstanceIncidentResolutionBatchOperationRequest is the request body of
// [Client.ResolveIncidentsBatchOperation].
type ProcessInstanceIncidentResolutionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceMigrationBatchOperationPlan is used in [ProcessInstanceMigrationBatchOperationRequest.MigrationPlan].
type ProcessInstanceMigrationBatchOperationPlan struct {
	TargetProcessDefinitionKey ProcessDefinitionKey `json:"targetProcessDefinitionKey"`
	// The mapping from source elements to target elements.
	MappingInstructions []MigrateProcessInstanceMappingInstruction `json:"mappingInstructions,omitzero"`
}

// ProcessInstanceMigrationBatchOperationRequest is the request body of [Client.MigrateProcessInstancesBatchOperation].
type ProcessInstanceMigrationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter        ProcessInstanceFilter                      `json:"filter"`
	MigrationPlan ProcessInstanceMigrationBatchOperationPlan `json:"migrationPlan"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceMigrationInstruction is the request body of [Client.MigrateProcessInstance].
type ProcessInstanceMigrationInstruction struct {
	TargetProcessDefinitionKey ProcessDefinitionKey `json:"targetProcessDefinitionKey"`
	// The mapping from source elements to target elements.
	MappingInstructions []MigrateProcessInstanceMappingInstruction `json:"mappingInstructions,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceModificationActivateInstruction is used in
// [ProcessInstanceModificationInstruction.ActivateInstructions].
type ProcessInstanceModificationActivateInstruction struct {
	ElementID            string                                     `json:"elementId"`
	VariableInstructions []ModifyProcessInstanceVariableInstruction `json:"variableInstructions,omitzero"`
	// The scope in which to activate, when there may be several.
	AncestorElementInstanceKey ElementInstanceKey `json:"ancestorElementInstanceKey,omitzero"`
}

// ProcessInstanceModificationBatchOperationRequest is the request body of
// [Client.ModifyProcessInstancesBatchOperation].
type ProcessInstanceModificationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// The tokens to move.
	MoveInstructions []ProcessInstanceModificationMoveBatchOperationInstruction `json:"moveInstructions,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceModificationInstruction is the request body of [Client.ModifyProcessInstance].
type ProcessInstanceModificationInstruction struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
	// The elements to activate.
	ActivateInstructions []ProcessInstanceModificationActivateInstruction `json:"activateInstructions,omitzero"`
	// The tokens to move.
	MoveInstructions []ProcessInstanceModificationMoveInstruction `json:"moveInstructions,omitzero"`
	// The element instances to terminate.
	TerminateInstructions []ProcessInstanceModificationTerminateInstruction `json:"terminateInstructions,omitzero"`
}

// ProcessInstanceModificationMoveBatchOperationInstruction is used in
// [ProcessInstanceModificationBatchOperationRequest.MoveInstructions].
type ProcessInstanceModificationMoveBatchOperationInstruction struct {
	SourceElementID string `json:"sourceElementId"`
	TargetElementID string `json:"targetElementId"`
}

// ProcessInstanceModificationMoveInstruction is used in [ProcessInstanceModificationInstruction.MoveInstructions].
type ProcessInstanceModificationMoveInstruction struct {
	SourceElementInstruction SourceElementInstruction                   `json:"sourceElementInstruction,omitzero"`
	TargetElementID          string                                     `json:"targetElementId"`
	AncestorScopeInstruction AncestorScopeInstruction                   `json:"ancestorScopeInstruction,omitzero"`
	VariableInstructions     []ModifyProcessInstanceVariableInstruction `json:"variableInstructions,omitzero"`
}

// ProcessInstanceModificationTerminateInstruction is an instruction to terminate one or all instances of an element. It
// is one of [ProcessInstanceModificationTerminateByIDInstruction] or
// [ProcessInstanceModificationTerminateByKeyInstruction].
type ProcessInstanceModificationTerminateInstruction interface {
	isProcessInstanceModificationTerminateInstruction()
}

// ProcessInstanceModificationTerminateByIDInstruction is a variant of ProcessInstanceModificationTerminateInstruction.
type ProcessInstanceModificationTerminateByIDInstruction struct {
	ElementID string `json:"elementId"`
}

func (ProcessInstanceModificationTerminateByIDInstruction) isProcessInstanceModificationTerminateInstruction() {
}

// ProcessInstanceModificationTerminateByKeyInstruction is a variant of ProcessInstanceModificationTerminateInstruction.
type ProcessInstanceModificationTerminateByKeyInstruction struct {
	ElementInstanceKey ElementInstanceKey `json:"elementInstanceKey"`
}

func (ProcessInstanceModificationTerminateByKeyInstruction) isProcessInstanceModificationTerminateInstruction() {
}

// ProcessInstanceResumptionBatchOperationRequest is the request body of [Client.ResumeProcessInstancesBatchOperation].
type ProcessInstanceResumptionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ProcessInstanceSearchQuery is the request body of [Client.SearchProcessInstances].
type ProcessInstanceSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ProcessInstanceSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter,omitzero"`
}

// ProcessInstanceSuspensionBatchOperationRequest is the request body of [Client.SuspendProcessInstancesBatchOperation].
type ProcessInstanceSuspensionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter `json:"filter"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// ResourceFilter is the filter of [Client.SearchResources]. All conditions that are set must match.
type ResourceFilter struct {
	ResourceKey  Filter[ResourceKey] `json:"resourceKey,omitzero"`
	ResourceName Filter[string]      `json:"resourceName,omitzero"`
	// The id of a resource, or * for all.
	ResourceID Filter[string] `json:"resourceId,omitzero"`
	Version    Filter[int]    `json:"version,omitzero"`
	// The version tag from the model.
	VersionTag    Filter[string]        `json:"versionTag,omitzero"`
	DeploymentKey Filter[DeploymentKey] `json:"deploymentKey,omitzero"`
	TenantID      string                `json:"tenantId,omitzero"`
}

// ResourceSearchQuery is the request body of [Client.SearchResources].
type ResourceSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[ResourceSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter ResourceFilter `json:"filter,omitzero"`
}

// RestoreRequest is the request body of [Client.Restore].
type RestoreRequest struct {
	From      time.Time `json:"from,omitzero"`
	To        time.Time `json:"to,omitzero"`
	BackupIDs []int64   `json:"backupIds,omitzero"`
}

// ResumeProcessInstanceRequest is the request body of [Client.ResumeProcessInstance].
type ResumeProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// RoleClientSearchQueryRequest is the request body of [Client.SearchClientsForGroup].
type RoleClientSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[RoleClientSortField] `json:"sort,omitzero"`
}

// RoleCreateRequest is the request body of [Client.CreateRole].
type RoleCreateRequest struct {
	RoleID      string `json:"roleId"`
	Name        string `json:"name"`
	Description string `json:"description,omitzero"`
}

// RoleFilter is the filter of [Client.SearchRolesForGroup]. All conditions that are set must match.
type RoleFilter struct {
	RoleID Filter[string] `json:"roleId,omitzero"`
	Name   Filter[string] `json:"name,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []RoleFilterFields `json:"$or,omitzero"`
}

// RoleFilterFields is used in [RoleFilter.Or].
type RoleFilterFields struct {
	RoleID Filter[string] `json:"roleId,omitzero"`
	Name   Filter[string] `json:"name,omitzero"`
}

// RoleGroupSearchQueryRequest is the request body of [Client.SearchGroupsForRole].
type RoleGroupSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[RoleGroupSortField] `json:"sort,omitzero"`
}

// RoleSearchQueryRequest is the request body of [Client.SearchRolesForGroup].
type RoleSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[RoleSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter RoleFilter `json:"filter,omitzero"`
}

// RoleUpdateRequest is the request body of [Client.UpdateRole].
type RoleUpdateRequest struct {
	Name        string      `json:"name"`
	Description Opt[string] `json:"description,omitzero"`
}

// RoleUserSearchQueryRequest is the request body of [Client.SearchUsersForGroup].
type RoleUserSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[RoleUserSortField] `json:"sort,omitzero"`
}

// SecretListRequest is the request body of [Client.ListSecrets].
type SecretListRequest struct {
}

// SecretResolveRequest is the request body of [Client.ResolveSecrets].
type SecretResolveRequest struct {
	// Secret references, such as camunda.secrets.API_KEY.
	References []string `json:"references,omitzero"`
}

// SessionFilter: Selects sessions.
type SessionFilter struct {
	// The user who logged in.
	Username Filter[string] `json:"username,omitzero"`
	// The IP address from which the user logged in.
	IPAddress Filter[string] `json:"ipAddress,omitzero"`
}

// SessionSearchQuery is the request body of [Client.SearchSessions].
type SessionSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[SessionSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter SessionFilter `json:"filter,omitzero"`
}

// SetVariableRequest is the request body of [Client.CreateElementInstanceVariables].
type SetVariableRequest struct {
	Variables Object `json:"variables"`
	// Whether to write the variables to this scope without propagating them.
	Local bool `json:"local,omitzero"`
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// SignalBroadcastRequest is the request body of [Client.BroadcastSignal].
type SignalBroadcastRequest struct {
	SignalName string `json:"signalName"`
	Variables  Object `json:"variables,omitzero"`
	TenantID   string `json:"tenantId,omitzero"`
}

// SourceElementInstruction is the source of a move: one or all instances of an element. It is one of
// [SourceElementIDInstruction] or [SourceElementInstanceKeyInstruction].
type SourceElementInstruction interface {
	isSourceElementInstruction()
}

// SourceElementIDInstruction is a variant of SourceElementInstruction.
type SourceElementIDInstruction struct {
	SourceElementID string `json:"sourceElementId"`
}

func (SourceElementIDInstruction) isSourceElementInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v SourceElementIDInstruction) MarshalJSON() ([]byte, error) {
	type plain SourceElementIDInstruction
	return json.Marshal(struct {
		Choice string `json:"sourceType"`
		plain
	}{"byId", plain(v)})
}

// SourceElementInstanceKeyInstruction is a variant of SourceElementInstruction.
type SourceElementInstanceKeyInstruction struct {
	SourceElementInstanceKey ElementInstanceKey `json:"sourceElementInstanceKey"`
}

func (SourceElementInstanceKeyInstruction) isSourceElementInstruction() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v SourceElementInstanceKeyInstruction) MarshalJSON() ([]byte, error) {
	type plain SourceElementInstanceKeyInstruction
	return json.Marshal(struct {
		Choice string `json:"sourceType"`
		plain
	}{"byKey", plain(v)})
}

// SuspendProcessInstanceRequest is the request body of [Client.SuspendProcessInstance].
type SuspendProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference int64 `json:"operationReference,omitzero"`
}

// TakeHistoryBackupRequest is the request body of [Client.TakeHistoryBackup].
type TakeHistoryBackupRequest struct {
	BackupID int64 `json:"backupId"`
}

// TakeRuntimeBackupRequest is the request body of [Client.TakeRuntimeBackup].
type TakeRuntimeBackupRequest struct {
	BackupID int64 `json:"backupId,omitzero"`
}

// TenantClientSearchQueryRequest is the request body of [Client.SearchClientsForTenant].
type TenantClientSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[TenantClientSortField] `json:"sort,omitzero"`
}

// TenantCreateRequest is the request body of [Client.CreateTenant].
type TenantCreateRequest struct {
	TenantID    string `json:"tenantId"`
	Name        string `json:"name"`
	Description string `json:"description,omitzero"`
}

// TenantFilter is the filter of [Client.SearchTenants]. All conditions that are set must match.
type TenantFilter struct {
	TenantID string `json:"tenantId,omitzero"`
	Name     string `json:"name,omitzero"`
}

// TenantGroupSearchQueryRequest is the request body of [Client.SearchGroupIDsForTenant].
type TenantGroupSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[TenantGroupSortField] `json:"sort,omitzero"`
}

// TenantSearchQueryRequest is the request body of [Client.SearchTenants].
type TenantSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[TenantSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter TenantFilter `json:"filter,omitzero"`
}

// TenantUpdateRequest is the request body of [Client.UpdateTenant].
type TenantUpdateRequest struct {
	Name        string      `json:"name"`
	Description Opt[string] `json:"description,omitzero"`
}

// TenantUserSearchQueryRequest is the request body of [Client.SearchUsersForTenant].
type TenantUserSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[TenantUserSortField] `json:"sort,omitzero"`
}

// UpdateClusterVariableRequest is the request body of [Client.UpdateGlobalClusterVariable].
type UpdateClusterVariableRequest struct {
	// Any JSON value.
	Value Value `json:"value"`
	// Replaces all metadata. If omitted, the metadata is kept.
	Metadata map[string]Value `json:"metadata,omitzero"`
}

// UpdateGlobalTaskListenerRequest is the request body of [Client.UpdateGlobalTaskListener].
type UpdateGlobalTaskListenerRequest struct {
	// The type of the jobs.
	Type string `json:"type"`
	// How often a job may be tried.
	Retries Opt[int] `json:"retries,omitzero"`
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool] `json:"afterNonGlobal,omitzero"`
	// Listeners of a higher priority run first.
	Priority Opt[int] `json:"priority,omitzero"`
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType `json:"eventTypes,omitzero"`
}

// UserFilter is the filter of [Client.SearchUsers]. All conditions that are set must match.
type UserFilter struct {
	Username Filter[string] `json:"username,omitzero"`
	Name     Filter[string] `json:"name,omitzero"`
	Email    Filter[string] `json:"email,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []UserFilterFields `json:"$or,omitzero"`
}

// UserFilterFields is used in [UserFilter.Or].
type UserFilterFields struct {
	Username Filter[string] `json:"username,omitzero"`
	Name     Filter[string] `json:"name,omitzero"`
	Email    Filter[string] `json:"email,omitzero"`
}

// UserRequest is the request body of [Client.CreateAdminUser].
type UserRequest struct {
	Password string `json:"password"`
	Username string `json:"username"`
	Name     string `json:"name,omitzero"`
	Email    string `json:"email,omitzero"`
}

// UserSearchQueryRequest is the request body of [Client.SearchUsers].
type UserSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[UserSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter UserFilter `json:"filter,omitzero"`
}

// UserTaskAssignmentRequest is the request body of [Client.AssignUserTask].
type UserTaskAssignmentRequest struct {
	Assignee string `json:"assignee,omitzero"`
	// Whether to replace an existing assignee. The default is true.
	AllowOverride Nullable[bool] `json:"allowOverride,omitzero"`
	// A custom action name that is passed to task listeners.
	Action string `json:"action,omitzero"`
}

// UserTaskAuditLogFilter is the filter of [Client.SearchUserTaskAuditLogs]. All conditions that are set must match.
type UserTaskAuditLogFilter struct {
	OperationType Filter[AuditLogOperationType] `json:"operationType,omitzero"`
	Result        Filter[AuditLogResultEnum]    `json:"result,omitzero"`
	Timestamp     Filter[time.Time]             `json:"timestamp,omitzero"`
	ActorType     Filter[AuditLogActorType]     `json:"actorType,omitzero"`
	// The username or client id of the actor.
	ActorID Filter[string] `json:"actorId,omitzero"`
}

// UserTaskAuditLogSearchQueryRequest is the request body of [Client.SearchUserTaskAuditLogs].
type UserTaskAuditLogSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[UserTaskAuditLogSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter UserTaskAuditLogFilter `json:"filter,omitzero"`
}

// UserTaskCompletionRequest is the request body of [Client.CompleteUserTask].
type UserTaskCompletionRequest struct {
	Variables Object `json:"variables,omitzero"`
	// A custom action name that is passed to task listeners.
	Action string `json:"action,omitzero"`
}

// UserTaskEffectiveVariableSearchQueryRequest is the request body of [Client.SearchUserTaskEffectiveVariables].
type UserTaskEffectiveVariableSearchQueryRequest struct {
	Page OffsetPage `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[UserTaskEffectiveVariableSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter UserTaskVariableFilter `json:"filter,omitzero"`
}

// UserTaskFilter is the filter of [Client.SearchUserTasks]. All conditions that are set must match.
type UserTaskFilter struct {
	State      Filter[UserTaskState] `json:"state,omitzero"`
	Assignee   Filter[string]        `json:"assignee,omitzero"`
	BusinessID Filter[string]        `json:"businessId,omitzero"`
	Priority   Filter[int]           `json:"priority,omitzero"`
	ElementID  string                `json:"elementId,omitzero"`
	Name       Filter[string]        `json:"name,omitzero"`
	// A group whose members may claim the task.
	CandidateGroup Filter[string] `json:"candidateGroup,omitzero"`
	// A user who may claim the task.
	CandidateUser       Filter[string]    `json:"candidateUser,omitzero"`
	TenantID            Filter[string]    `json:"tenantId,omitzero"`
	ProcessDefinitionID Filter[string]    `json:"processDefinitionId,omitzero"`
	CreationDate        Filter[time.Time] `json:"creationDate,omitzero"`
	CompletionDate      Filter[time.Time] `json:"completionDate,omitzero"`
	// When to look at the task again.
	FollowUpDate Filter[time.Time] `json:"followUpDate,omitzero"`
	// When the task is due.
	DueDate Filter[time.Time] `json:"dueDate,omitzero"`
	// Conditions on variables of the process instance.
	ProcessInstanceVariables []VariableValueFilterProperty `json:"processInstanceVariables,omitzero"`
	// Conditions on local variables of the task.
	LocalVariables       []VariableValueFilterProperty `json:"localVariables,omitzero"`
	UserTaskKey          UserTaskKey                   `json:"userTaskKey,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey]  `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	ElementInstanceKey   ElementInstanceKey            `json:"elementInstanceKey,omitzero"`
	Tags                 []string                      `json:"tags,omitzero"`
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []UserTaskFilterFields `json:"$or,omitzero"`
}

// UserTaskFilterFields is used in [UserTaskFilter.Or].
type UserTaskFilterFields struct {
	State      Filter[UserTaskState] `json:"state,omitzero"`
	Assignee   Filter[string]        `json:"assignee,omitzero"`
	BusinessID Filter[string]        `json:"businessId,omitzero"`
	Priority   Filter[int]           `json:"priority,omitzero"`
	ElementID  string                `json:"elementId,omitzero"`
	Name       Filter[string]        `json:"name,omitzero"`
	// A group whose members may claim the task.
	CandidateGroup Filter[string] `json:"candidateGroup,omitzero"`
	// A user who may claim the task.
	CandidateUser       Filter[string]    `json:"candidateUser,omitzero"`
	TenantID            Filter[string]    `json:"tenantId,omitzero"`
	ProcessDefinitionID Filter[string]    `json:"processDefinitionId,omitzero"`
	CreationDate        Filter[time.Time] `json:"creationDate,omitzero"`
	CompletionDate      Filter[time.Time] `json:"completionDate,omitzero"`
	// When to look at the task again.
	FollowUpDate Filter[time.Time] `json:"followUpDate,omitzero"`
	// When the task is due.
	DueDate Filter[time.Time] `json:"dueDate,omitzero"`
	// Conditions on variables of the process instance.
	ProcessInstanceVariables []VariableValueFilterProperty `json:"processInstanceVariables,omitzero"`
	// Conditions on local variables of the task.
	LocalVariables       []VariableValueFilterProperty `json:"localVariables,omitzero"`
	UserTaskKey          UserTaskKey                   `json:"userTaskKey,omitzero"`
	ProcessDefinitionKey Filter[ProcessDefinitionKey]  `json:"processDefinitionKey,omitzero"`
	ProcessInstanceKey   Filter[ProcessInstanceKey]    `json:"processInstanceKey,omitzero"`
	ElementInstanceKey   ElementInstanceKey            `json:"elementInstanceKey,omitzero"`
	Tags                 []string                      `json:"tags,omitzero"`
}

// UserTaskSearchQuery is the request body of [Client.SearchUserTasks].
type UserTaskSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[UserTaskSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter UserTaskFilter `json:"filter,omitzero"`
}

// UserTaskUpdateRequest is the request body of [Client.UpdateUserTask].
type UserTaskUpdateRequest struct {
	Changeset *Changeset `json:"changeset,omitzero"`
	// A custom action name that is passed to task listeners.
	Action string `json:"action,omitzero"`
}

// UserTaskVariableFilter is the filter of [Client.SearchUserTaskEffectiveVariables]. All conditions that are set must
// match.
type UserTaskVariableFilter struct {
	Name Filter[string] `json:"name,omitzero"`
}

// UserTaskVariableSearchQueryRequest is the request body of [Client.SearchUserTaskVariables].
type UserTaskVariableSearchQueryRequest struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[UserTaskVariableSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter UserTaskVariableFilter `json:"filter,omitzero"`
}

// UserUpdateRequest is the request body of [Client.UpdateUser].
type UserUpdateRequest struct {
	Password Opt[string] `json:"password,omitzero"`
	Name     Opt[string] `json:"name,omitzero"`
	Email    Opt[string] `json:"email,omitzero"`
}

// VariableFilter is the filter of [Client.SearchVariables]. All conditions that are set must match.
type VariableFilter struct {
	Name     Filter[string] `json:"name,omitzero"`
	Value    Filter[string] `json:"value,omitzero"`
	TenantID string         `json:"tenantId,omitzero"`
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated Opt[bool]           `json:"isTruncated,omitzero"`
	VariableKey Filter[VariableKey] `json:"variableKey,omitzero"`
	// The process instance or element instance that holds the variable.
	ScopeKey           Filter[ScopeKey]           `json:"scopeKey,omitzero"`
	ProcessInstanceKey Filter[ProcessInstanceKey] `json:"processInstanceKey,omitzero"`
}

// VariableSearchQuery is the request body of [Client.SearchVariables].
type VariableSearchQuery struct {
	Page Page `json:"page,omitzero"`
	// The sort criteria, in order of precedence.
	Sort []Sort[VariableSortField] `json:"sort,omitzero"`
	// The search conditions, all of which must match.
	Filter VariableFilter `json:"filter,omitzero"`
}

// VariableValueFilterProperty is a condition on a variable. Values are compared as JSON text, so strings include their
// quotes.
type VariableValueFilterProperty struct {
	Name  string         `json:"name"`
	Value Filter[string] `json:"value"`
}
