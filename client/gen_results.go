// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

import (
	"encoding/json"
	"time"
)

// APITokenCreateResult: Describes a new API token, with its secret.
type APITokenCreateResult struct {
	TokenID string `json:"tokenId"`
	// What the token is for.
	Name string `json:"name"`
	// The owner of the token.
	Username string `json:"username"`
	// When the token was created.
	CreationDate time.Time `json:"creationDate"`
	// When the token stops working.
	ExpirationDate time.Time `json:"expirationDate"`
	// The permissions to which the token is restricted; empty if it has all permissions of its owner.
	Permissions []APITokenPermission `json:"permissions,omitzero"`
	// The tenants to which the token is restricted; empty if it has all tenants of its owner.
	TenantIDs []string `json:"tenantIds,omitzero"`
	// The secret to send as a bearer token. It cannot be read again.
	Token string `json:"token"`
}

// APITokenResult: Describes an API token, without its secret.
type APITokenResult struct {
	TokenID string `json:"tokenId"`
	// What the token is for.
	Name string `json:"name"`
	// The owner of the token.
	Username string `json:"username"`
	// When the token was created.
	CreationDate time.Time `json:"creationDate"`
	// When the token stops working.
	ExpirationDate time.Time `json:"expirationDate"`
	// The permissions to which the token is restricted; empty if it has all permissions of its owner.
	Permissions []APITokenPermission `json:"permissions,omitzero"`
	// The tenants to which the token is restricted; empty if it has all tenants of its owner.
	TenantIDs []string `json:"tenantIds,omitzero"`
}

// APITokenSearchResult is the response of [Client.SearchAPITokens].
type APITokenSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []APITokenResult        `json:"items,omitzero"`
}

// ActivatedJobResult is used in [JobActivationResult.Jobs].
type ActivatedJobResult struct {
	Type                     string `json:"type"`
	ProcessDefinitionID      string `json:"processDefinitionId"`
	ProcessDefinitionVersion int    `json:"processDefinitionVersion"`
	ElementID                string `json:"elementId"`
	// The task headers defined in the model.
	CustomHeaders Object `json:"customHeaders"`
	Worker        string `json:"worker"`
	Retries       int    `json:"retries"`
	// When the worker's lock on the job expires, in Unix milliseconds.
	Deadline  Instant `json:"deadline"`
	Variables Object  `json:"variables"`
	TenantID  string  `json:"tenantId"`
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID     string               `json:"physicalTenantId"`
	JobKey               JobKey               `json:"jobKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ElementInstanceKey   ElementInstanceKey   `json:"elementInstanceKey"`
	Kind                 JobKind              `json:"kind"`
	ListenerEventType    JobListenerEventType `json:"listenerEventType"`
	UserTask             *UserTaskProperties  `json:"userTask"`
	Tags                 []string             `json:"tags,omitzero"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	BusinessID             Nullable[string]             `json:"businessId"`
	// Jobs with a higher priority are activated first within a partition.
	Priority int `json:"priority"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Nullable[string] `json:"jobLeaseToken"`
}

// AgentDefinitionResult is the response of [Client.GetAgentDefinition].
type AgentDefinitionResult struct {
	AgentDefinitionKey          AgentDefinitionKey   `json:"agentDefinitionKey"`
	AgentType                   AgentDefinitionType  `json:"agentType"`
	Name                        string               `json:"name"`
	ElementID                   string               `json:"elementId"`
	ProcessDefinitionID         string               `json:"processDefinitionId"`
	ProcessDefinitionKey        ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessDefinitionVersion    int                  `json:"processDefinitionVersion"`
	ProcessDefinitionVersionTag Nullable[string]     `json:"processDefinitionVersionTag"`
	TenantID                    string               `json:"tenantId"`
}

// AgentDefinitionSearchQueryResult is the response of [Client.SearchAgentDefinitions].
type AgentDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []AgentDefinitionResult `json:"items,omitzero"`
}

// AgentInstanceCreatedHistoryItem is used in [AgentInstanceCreationResult.CreatedHistory].
type AgentInstanceCreatedHistoryItem struct {
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID  string              `json:"historyItemId"`
	HistoryItemKey AgentHistoryItemKey `json:"historyItemKey"`
	// Whether the item had been reported before; historyItemKey is then the earlier key.
	IsDuplicate bool `json:"isDuplicate"`
}

// AgentInstanceCreationResult is the response of [Client.CreateAgentInstance].
type AgentInstanceCreationResult struct {
	AgentInstanceKey AgentInstanceKey                  `json:"agentInstanceKey"`
	CreatedHistory   []AgentInstanceCreatedHistoryItem `json:"createdHistory,omitzero"`
}

// AgentInstanceDefinitionResult is used in [AgentInstanceResult.Definition].
type AgentInstanceDefinitionResult struct {
	Model        string                        `json:"model"`
	Provider     string                        `json:"provider"`
	SystemPrompt []AgentInstanceMessageContent `json:"systemPrompt,omitzero"`
}

// UnmarshalJSON decodes each union to its variant, or to an [UnknownVariant].
func (v *AgentInstanceDefinitionResult) UnmarshalJSON(data []byte) error {
	type plain AgentInstanceDefinitionResult
	return json.Unmarshal(data, &struct {
		*plain
		SystemPrompt fieldDecoder `json:"systemPrompt"`
	}{
		(*plain)(v),
		unionListDecoder(&v.SystemPrompt, decodeAgentInstanceMessageContent),
	})
}

// AgentInstanceHistoryItemMetrics is used in [AgentInstanceHistoryItemResult.Metrics].
type AgentInstanceHistoryItemMetrics struct {
	InputTokens             Nullable[int64] `json:"inputTokens"`
	OutputTokens            Nullable[int64] `json:"outputTokens"`
	DurationMs              Nullable[int64] `json:"durationMs"`
	ReasoningTokenCount     Nullable[int64] `json:"reasoningTokenCount"`
	CacheCreationTokenCount Nullable[int64] `json:"cacheCreationTokenCount"`
	CacheReadTokenCount     Nullable[int64] `json:"cacheReadTokenCount"`
}

// AgentInstanceHistoryItemResult is an item returned by [Client.SearchAgentInstanceHistory].
type AgentInstanceHistoryItemResult struct {
	HistoryItemKey AgentHistoryItemKey `json:"historyItemKey"`
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID      string             `json:"historyItemId"`
	AgentInstanceKey   AgentInstanceKey   `json:"agentInstanceKey"`
	ElementInstanceKey ElementInstanceKey `json:"elementInstanceKey"`
	JobKey             JobKey             `json:"jobKey"`
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string `json:"jobLeaseToken"`
	// The number of the agent's loop iteration.
	LoopIteration int                              `json:"loopIteration"`
	Role          AgentInstanceHistoryRole         `json:"role"`
	Content       []AgentInstanceMessageContent    `json:"content,omitzero"`
	ToolCalls     []AgentInstanceToolCall          `json:"toolCalls,omitzero"`
	Metrics       *AgentInstanceHistoryItemMetrics `json:"metrics"`
	// PENDING until the job ends; then COMMITTED if the job completed under the item's lease, otherwise DISCARDED.
	CommitStatus AgentInstanceHistoryCommitStatus `json:"commitStatus"`
	ProducedAt   time.Time                        `json:"producedAt"`
	Tools        []AgentTool                      `json:"tools,omitzero"`
	Model        Nullable[string]                 `json:"model"`
	Provider     Nullable[string]                 `json:"provider"`
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits       AgentInstanceLimits           `json:"limits"`
	SystemPrompt []AgentInstanceMessageContent `json:"systemPrompt,omitzero"`
}

// UnmarshalJSON decodes each union to its variant, or to an [UnknownVariant].
func (v *AgentInstanceHistoryItemResult) UnmarshalJSON(data []byte) error {
	type plain AgentInstanceHistoryItemResult
	return json.Unmarshal(data, &struct {
		*plain
		Content      fieldDecoder `json:"content"`
		SystemPrompt fieldDecoder `json:"systemPrompt"`
	}{
		(*plain)(v),
		unionListDecoder(&v.Content, decodeAgentInstanceMessageContent),
		unionListDecoder(&v.SystemPrompt, decodeAgentInstanceMessageContent),
	})
}

// AgentInstanceHistorySearchQueryResult is the response of [Client.SearchAgentInstanceHistory].
type AgentInstanceHistorySearchQueryResult struct {
	Page  SearchQueryPageResponse          `json:"page"`
	Items []AgentInstanceHistoryItemResult `json:"items,omitzero"`
}

// AgentInstanceMetrics is used in [AgentInstanceResult.Metrics].
type AgentInstanceMetrics struct {
	InputTokens             int64 `json:"inputTokens"`
	OutputTokens            int64 `json:"outputTokens"`
	ModelCalls              int   `json:"modelCalls"`
	ToolCalls               int   `json:"toolCalls"`
	ReasoningTokenCount     int64 `json:"reasoningTokenCount"`
	CacheCreationTokenCount int64 `json:"cacheCreationTokenCount"`
	CacheReadTokenCount     int64 `json:"cacheReadTokenCount"`
}

// AgentInstanceResult is the response of [Client.GetAgentInstance].
type AgentInstanceResult struct {
	AgentInstanceKey   AgentInstanceKey              `json:"agentInstanceKey"`
	AgentDefinitionKey AgentDefinitionKey            `json:"agentDefinitionKey"`
	Status             AgentInstanceStatus           `json:"status"`
	Definition         AgentInstanceDefinitionResult `json:"definition"`
	Metrics            AgentInstanceMetrics          `json:"metrics"`
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits             AgentInstanceLimits `json:"limits"`
	Tools              []AgentTool         `json:"tools,omitzero"`
	ElementID          string              `json:"elementId"`
	ProcessInstanceKey ProcessInstanceKey  `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey      ProcessInstanceKey   `json:"rootProcessInstanceKey"`
	ProcessDefinitionKey        ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessDefinitionID         string               `json:"processDefinitionId"`
	ProcessDefinitionVersion    int                  `json:"processDefinitionVersion"`
	ProcessDefinitionVersionTag Nullable[string]     `json:"processDefinitionVersionTag"`
	TenantID                    string               `json:"tenantId"`
	CreationDate                time.Time            `json:"creationDate"`
	LastUpdatedDate             time.Time            `json:"lastUpdatedDate"`
	CompletionDate              Nullable[time.Time]  `json:"completionDate"`
	ElementInstanceKeys         []ElementInstanceKey `json:"elementInstanceKeys,omitzero"`
}

// AgentInstanceSearchQueryResult is the response of [Client.SearchAgentInstances].
type AgentInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []AgentInstanceResult   `json:"items,omitzero"`
}

// AgentInstanceUpdateResult is the response of [Client.UpdateAgentInstance].
type AgentInstanceUpdateResult struct {
	CreatedHistory []AgentInstanceCreatedHistoryItem `json:"createdHistory,omitzero"`
}

// AuditLogResult is an item returned by [Client.SearchAuditLogs].
type AuditLogResult struct {
	AuditLogKey AuditLogKey `json:"auditLogKey"`
	// The key or id of the affected entity.
	EntityKey          AuditLogEntityKey            `json:"entityKey"`
	EntityType         AuditLogEntityType           `json:"entityType"`
	OperationType      AuditLogOperationType        `json:"operationType"`
	BatchOperationKey  Nullable[BatchOperationKey]  `json:"batchOperationKey"`
	BatchOperationType Nullable[BatchOperationType] `json:"batchOperationType"`
	Timestamp          time.Time                    `json:"timestamp"`
	// The username or client id of the actor.
	ActorID   Nullable[string]            `json:"actorId"`
	ActorType Nullable[AuditLogActorType] `json:"actorType"`
	// The element of the agent or ad-hoc sub-process whose worker performed the operation.
	AgentElementID       Nullable[string]               `json:"agentElementId"`
	TenantID             Nullable[string]               `json:"tenantId"`
	Result               AuditLogResultEnum             `json:"result"`
	Category             AuditLogCategory               `json:"category"`
	ProcessDefinitionID  Nullable[string]               `json:"processDefinitionId"`
	ProcessDefinitionKey Nullable[ProcessDefinitionKey] `json:"processDefinitionKey"`
	ProcessInstanceKey   Nullable[ProcessInstanceKey]   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey  Nullable[ProcessInstanceKey]      `json:"rootProcessInstanceKey"`
	ElementInstanceKey      Nullable[ElementInstanceKey]      `json:"elementInstanceKey"`
	JobKey                  Nullable[JobKey]                  `json:"jobKey"`
	UserTaskKey             Nullable[UserTaskKey]             `json:"userTaskKey"`
	DecisionRequirementsID  Nullable[string]                  `json:"decisionRequirementsId"`
	DecisionRequirementsKey Nullable[DecisionRequirementsKey] `json:"decisionRequirementsKey"`
	DecisionDefinitionID    Nullable[string]                  `json:"decisionDefinitionId"`
	DecisionDefinitionKey   Nullable[DecisionDefinitionKey]   `json:"decisionDefinitionKey"`
	DecisionEvaluationKey   Nullable[DecisionEvaluationKey]   `json:"decisionEvaluationKey"`
	DeploymentKey           Nullable[DeploymentKey]           `json:"deploymentKey"`
	FormKey                 Nullable[FormKey]                 `json:"formKey"`
	ResourceKey             Nullable[ResourceKey]             `json:"resourceKey"`
	// The key or id of a related entity.
	RelatedEntityKey  Nullable[AuditLogEntityKey]  `json:"relatedEntityKey"`
	RelatedEntityType Nullable[AuditLogEntityType] `json:"relatedEntityType"`
	EntityDescription Nullable[string]             `json:"entityDescription"`
	// MCP if an MCP tool issued the command.
	InboundChannelType Nullable[string] `json:"inboundChannelType"`
	// The name of the MCP tool that issued the command.
	InboundChannelToolName Nullable[string] `json:"inboundChannelToolName"`
}

// AuditLogSearchQueryResult is the response of [Client.SearchAuditLogs].
type AuditLogSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []AuditLogResult        `json:"items,omitzero"`
}

// AuthenticationConfigurationResponse is used in [SystemConfigurationResponse.Authentication].
type AuthenticationConfigurationResponse struct {
	// Whether the session can be ended here.
	CanLogout        bool `json:"canLogout"`
	IsLoginDelegated bool `json:"isLoginDelegated"`
}

// AuthorizationCreateResult is the response of [Client.CreateAuthorization].
type AuthorizationCreateResult struct {
	AuthorizationKey AuthorizationKey `json:"authorizationKey"`
}

// AuthorizationResult is an item returned by [Client.SearchOwnAuthorizations].
type AuthorizationResult struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID      string       `json:"ownerId"`
	OwnerType    OwnerType    `json:"ownerType"`
	ResourceType ResourceType `json:"resourceType"`
	// The id of a resource, or * for all.
	ResourceID Nullable[string] `json:"resourceId"`
	// The property that selects the resources, instead of an id.
	ResourcePropertyName Nullable[string] `json:"resourcePropertyName"`
	PermissionTypes      []PermissionType `json:"permissionTypes,omitzero"`
	AuthorizationKey     AuthorizationKey `json:"authorizationKey"`
}

// AuthorizationSearchResult is the response of [Client.SearchAuthorizations].
type AuthorizationSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []AuthorizationResult   `json:"items,omitzero"`
}

// BackupInfo is the response of [Client.GetRuntimeBackup].
type BackupInfo struct {
	BackupID      int64                 `json:"backupId"`
	State         StateCode             `json:"state"`
	FailureReason Nullable[string]      `json:"failureReason"`
	Details       []PartitionBackupInfo `json:"details,omitzero"`
}

// BatchOperationCreatedResult is the response of [Client.DeleteDecisionInstancesBatchOperation].
type BatchOperationCreatedResult struct {
	BatchOperationKey  BatchOperationKey  `json:"batchOperationKey"`
	BatchOperationType BatchOperationType `json:"batchOperationType"`
}

// BatchOperationError is used in [BatchOperationResponse.Errors].
type BatchOperationError struct {
	// The number of the partition, from 1.
	PartitionID int                     `json:"partitionId"`
	Type        BatchOperationErrorType `json:"type"`
	Message     string                  `json:"message"`
}

// BatchOperationItemResponse is an item returned by [Client.SearchBatchOperationItems].
type BatchOperationItemResponse struct {
	OperationType      BatchOperationType `json:"operationType"`
	BatchOperationKey  BatchOperationKey  `json:"batchOperationKey"`
	ItemKey            string             `json:"itemKey"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey]    `json:"rootProcessInstanceKey"`
	State                  BatchOperationItemResponseState `json:"state"`
	ProcessedDate          Nullable[time.Time]             `json:"processedDate"`
	ErrorMessage           Nullable[string]                `json:"errorMessage"`
}

// BatchOperationItemSearchQueryResult is the response of [Client.SearchBatchOperationItems].
type BatchOperationItemSearchQueryResult struct {
	Page  SearchQueryPageResponse      `json:"page"`
	Items []BatchOperationItemResponse `json:"items,omitzero"`
}

// BatchOperationResponse is an item returned by [Client.SearchBatchOperations].
type BatchOperationResponse struct {
	BatchOperationKey  BatchOperationKey           `json:"batchOperationKey"`
	State              BatchOperationState         `json:"state"`
	BatchOperationType BatchOperationType          `json:"batchOperationType"`
	StartDate          Nullable[time.Time]         `json:"startDate"`
	EndDate            Nullable[time.Time]         `json:"endDate"`
	ActorType          Nullable[AuditLogActorType] `json:"actorType"`
	// The username or client id of the actor.
	ActorID                  Nullable[string] `json:"actorId"`
	OperationsTotalCount     int              `json:"operationsTotalCount"`
	OperationsFailedCount    int              `json:"operationsFailedCount"`
	OperationsCompletedCount int              `json:"operationsCompletedCount"`
	// Errors of the batch operation as a whole.
	Errors []BatchOperationError `json:"errors,omitzero"`
}

// BatchOperationSearchQueryResult is the response of [Client.SearchBatchOperations].
type BatchOperationSearchQueryResult struct {
	Page  SearchQueryPageResponse  `json:"page"`
	Items []BatchOperationResponse `json:"items,omitzero"`
}

// BrokerInfo is used in [TopologyResponse.Brokers].
type BrokerInfo struct {
	// Deprecated: only older clusters need it.
	NodeID     int         `json:"nodeId"`
	BrokerID   string      `json:"brokerId"`
	Host       string      `json:"host"`
	Port       int         `json:"port"`
	Partitions []Partition `json:"partitions,omitzero"`
	Version    string      `json:"version"`
}

// CamundaUserResult is the response of [Client.GetAuthentication].
type CamundaUserResult struct {
	Username    string           `json:"username"`
	DisplayName Nullable[string] `json:"displayName"`
	Email       Nullable[string] `json:"email"`
	// The components the user may open.
	AuthorizedComponents []string       `json:"authorizedComponents,omitzero"`
	Tenants              []TenantResult `json:"tenants,omitzero"`
	Groups               []string       `json:"groups,omitzero"`
	Roles                []string       `json:"roles,omitzero"`
	// The plan the cluster was bought under.
	SalesPlanType Nullable[string] `json:"salesPlanType"`
	// Links to the components, by name.
	C8Links map[string]string `json:"c8Links,omitzero"`
	// Whether the session can be ended here.
	CanLogout bool `json:"canLogout"`
}

// CloudConfigurationResponse is used in [SystemConfigurationResponse.Cloud].
type CloudConfigurationResponse struct {
	Stage Nullable[CloudStage] `json:"stage"`
}

// ClusterBalanceResponse is the response of [Client.TriggerClusterRebalance].
type ClusterBalanceResponse struct {
	State                  ClusterBalanceState         `json:"state"`
	Partitions             []ClusterRebalancePartition `json:"partitions,omitzero"`
	RunningRebalance       *ClusterRunningRebalance    `json:"runningRebalance"`
	LastCompletedRebalance *ClusterCompletedRebalance  `json:"lastCompletedRebalance"`
}

// ClusterBrokerInfo is used in [ClusterTopologyResponse.Brokers].
type ClusterBrokerInfo struct {
	BrokerID string `json:"brokerId"`
	Host     string `json:"host"`
	Port     int    `json:"port"`
	Version  string `json:"version"`
}

// ClusterCompletedRebalance is used in [ClusterBalanceResponse.LastCompletedRebalance].
type ClusterCompletedRebalance struct {
	RebalanceID int64                                `json:"rebalanceId"`
	Partitions  []ClusterRebalanceOperationPartition `json:"partitions,omitzero"`
	StartedAt   time.Time                            `json:"startedAt"`
	FinishedAt  time.Time                            `json:"finishedAt"`
	Result      ClusterCompletedRebalanceResult      `json:"result"`
}

// ClusterHistoryBackupInfo is the response of [Client.GetHistoryBackupAsClusterAdmin].
type ClusterHistoryBackupInfo struct {
	BackupID        int64                            `json:"backupId"`
	PhysicalTenants []ClusterHistoryBackupTenantInfo `json:"physicalTenants,omitzero"`
}

// ClusterHistoryBackupTakeResult is used in [ClusterTakeHistoryBackupResponse.PhysicalTenants].
type ClusterHistoryBackupTakeResult struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID   string   `json:"physicalTenantId"`
	ScheduledSnapshots []string `json:"scheduledSnapshots,omitzero"`
}

// ClusterHistoryBackupTenantInfo is used in [ClusterHistoryBackupInfo.PhysicalTenants].
type ClusterHistoryBackupTenantInfo struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string                          `json:"physicalTenantId"`
	State            ClusterHistoryBackupTenantState `json:"state"`
	FailureReason    Nullable[string]                `json:"failureReason"`
	Details          []HistoryBackupSnapshotInfo     `json:"details,omitzero"`
}

// ClusterModeChangeOperation is used in [ClusterModeChangePlannedChange.Operations].
type ClusterModeChangeOperation struct {
	Operation string           `json:"operation"`
	Mode      Nullable[string] `json:"mode"`
}

// ClusterModeChangePlannedChange is used in [ClusterModeChangeResponse.PlannedChanges].
type ClusterModeChangePlannedChange struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID Nullable[string]             `json:"physicalTenantId"`
	Operations       []ClusterModeChangeOperation `json:"operations,omitzero"`
}

// ClusterModeChangeResponse is the response of [Client.ChangeClusterMode].
type ClusterModeChangeResponse struct {
	ChangeID       string                           `json:"changeId"`
	PlannedChanges []ClusterModeChangePlannedChange `json:"plannedChanges,omitzero"`
}

// ClusterRebalanceOperationPartition is used in [ClusterCompletedRebalance.Partitions].
type ClusterRebalanceOperationPartition struct {
	// The number of the partition, from 1.
	PartitionID int `json:"partitionId"`
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string                                             `json:"physicalTenantId"`
	CurrentLeader    Nullable[string]                                   `json:"currentLeader"`
	DesiredLeader    string                                             `json:"desiredLeader"`
	Progress         ClusterRebalanceOperationPartitionProgress         `json:"progress"`
	Result           Nullable[ClusterRebalanceOperationPartitionResult] `json:"result"`
}

// ClusterRebalancePartition is used in [ClusterBalanceResponse.Partitions].
type ClusterRebalancePartition struct {
	// The number of the partition, from 1.
	PartitionID int `json:"partitionId"`
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string                         `json:"physicalTenantId"`
	CurrentLeader    Nullable[string]               `json:"currentLeader"`
	DesiredLeader    string                         `json:"desiredLeader"`
	State            ClusterRebalancePartitionState `json:"state"`
}

// ClusterRestoreOperation is used in [ClusterRestorePlannedChange.Operations]. It is one of
// [ClusterRestoreBrokerOperation], [ClusterRestorePartitionOperation], [ClusterRestorePartitionRestoreOperation],
// [ClusterRestoreModeChangeOperation] or [ClusterRestoreAwaitModeChangeOperation].
type ClusterRestoreOperation interface {
	isClusterRestoreOperation()
}

// ClusterRestoreBrokerOperation is a variant of ClusterRestoreOperation.
type ClusterRestoreBrokerOperation struct {
	BrokerID string `json:"brokerId"`
}

func (ClusterRestoreBrokerOperation) isClusterRestoreOperation() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ClusterRestoreBrokerOperation) MarshalJSON() ([]byte, error) {
	type plain ClusterRestoreBrokerOperation
	return json.Marshal(struct {
		Choice string `json:"operation"`
		plain
	}{"UpdateIncarnationNumberOperation", plain(v)})
}

// ClusterRestorePartitionOperation is a variant of ClusterRestoreOperation.
type ClusterRestorePartitionOperation struct {
	BrokerID string `json:"brokerId"`
	// The number of the partition, from 1.
	PartitionID int `json:"partitionId"`
}

func (ClusterRestorePartitionOperation) isClusterRestoreOperation() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ClusterRestorePartitionOperation) MarshalJSON() ([]byte, error) {
	type plain ClusterRestorePartitionOperation
	return json.Marshal(struct {
		Choice string `json:"operation"`
		plain
	}{"PartitionPreRestoreOperation", plain(v)})
}

// ClusterRestorePartitionRestoreOperation is a variant of ClusterRestoreOperation.
type ClusterRestorePartitionRestoreOperation struct {
	BrokerID string `json:"brokerId"`
	// The number of the partition, from 1.
	PartitionID int     `json:"partitionId"`
	BackupIDs   []int64 `json:"backupIds,omitzero"`
}

func (ClusterRestorePartitionRestoreOperation) isClusterRestoreOperation() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ClusterRestorePartitionRestoreOperation) MarshalJSON() ([]byte, error) {
	type plain ClusterRestorePartitionRestoreOperation
	return json.Marshal(struct {
		Choice string `json:"operation"`
		plain
	}{"PartitionRestoreOperation", plain(v)})
}

// ClusterRestoreModeChangeOperation is a variant of ClusterRestoreOperation.
type ClusterRestoreModeChangeOperation struct {
	BrokerID string `json:"brokerId"`
	Mode     string `json:"mode"`
}

func (ClusterRestoreModeChangeOperation) isClusterRestoreOperation() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ClusterRestoreModeChangeOperation) MarshalJSON() ([]byte, error) {
	type plain ClusterRestoreModeChangeOperation
	return json.Marshal(struct {
		Choice string `json:"operation"`
		plain
	}{"ModeChangeOperation", plain(v)})
}

// ClusterRestoreAwaitModeChangeOperation is a variant of ClusterRestoreOperation.
type ClusterRestoreAwaitModeChangeOperation struct {
	BrokerID string `json:"brokerId"`
	Mode     string `json:"mode"`
}

func (ClusterRestoreAwaitModeChangeOperation) isClusterRestoreOperation() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ClusterRestoreAwaitModeChangeOperation) MarshalJSON() ([]byte, error) {
	type plain ClusterRestoreAwaitModeChangeOperation
	return json.Marshal(struct {
		Choice string `json:"operation"`
		plain
	}{"AwaitModeChangeOperation", plain(v)})
}

func (UnknownVariant) isClusterRestoreOperation() {}

func decodeClusterRestoreOperation(data json.RawMessage) (ClusterRestoreOperation, error) {
	variant, err := readVariant(data, "operation")
	switch variant.Type {
	case "UpdateIncarnationNumberOperation":
		return decodeAs[ClusterRestoreBrokerOperation](data)
	case "PartitionPreRestoreOperation":
		return decodeAs[ClusterRestorePartitionOperation](data)
	case "PartitionRestoreOperation":
		return decodeAs[ClusterRestorePartitionRestoreOperation](data)
	case "ModeChangeOperation":
		return decodeAs[ClusterRestoreModeChangeOperation](data)
	case "AwaitModeChangeOperation":
		return decodeAs[ClusterRestoreAwaitModeChangeOperation](data)
	}
	return variant, err
}

// ClusterRestorePlannedChange is used in [ClusterRestoreResponse.PlannedChanges].
type ClusterRestorePlannedChange struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID Nullable[string]          `json:"physicalTenantId"`
	Operations       []ClusterRestoreOperation `json:"operations,omitzero"`
}

// UnmarshalJSON decodes each union to its variant, or to an [UnknownVariant].
func (v *ClusterRestorePlannedChange) UnmarshalJSON(data []byte) error {
	type plain ClusterRestorePlannedChange
	return json.Unmarshal(data, &struct {
		*plain
		Operations fieldDecoder `json:"operations"`
	}{
		(*plain)(v),
		unionListDecoder(&v.Operations, decodeClusterRestoreOperation),
	})
}

// ClusterRestoreResponse is the response of [Client.Restore].
type ClusterRestoreResponse struct {
	ChangeID       string                        `json:"changeId"`
	PlannedChanges []ClusterRestorePlannedChange `json:"plannedChanges,omitzero"`
}

// ClusterRunningRebalance is used in [ClusterBalanceResponse.RunningRebalance].
type ClusterRunningRebalance struct {
	RebalanceID     int64                                `json:"rebalanceId"`
	Partitions      []ClusterRebalanceOperationPartition `json:"partitions,omitzero"`
	StartedAt       time.Time                            `json:"startedAt"`
	DryRun          bool                                 `json:"dryRun"`
	CancelRequested bool                                 `json:"cancelRequested"`
}

// ClusterRuntimeBackupInfo is the response of [Client.GetRuntimeBackupAsClusterAdmin].
type ClusterRuntimeBackupInfo struct {
	BackupID        int64                            `json:"backupId"`
	State           StateCode                        `json:"state"`
	FailureReason   Nullable[string]                 `json:"failureReason"`
	PhysicalTenants []ClusterRuntimeBackupTenantInfo `json:"physicalTenants,omitzero"`
}

// ClusterRuntimeBackupState is the response of [Client.GetRuntimeBackupStateAsClusterAdmin].
type ClusterRuntimeBackupState struct {
	PhysicalTenants []ClusterRuntimeBackupTenantState `json:"physicalTenants,omitzero"`
}

// ClusterRuntimeBackupTakeResult is used in [ClusterTakeRuntimeBackupResponse.PhysicalTenants].
type ClusterRuntimeBackupTakeResult struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string                          `json:"physicalTenantId"`
	BackupID         Nullable[int64]                 `json:"backupId"`
	Outcome          ClusterRuntimeBackupTakeOutcome `json:"outcome"`
	Reason           Nullable[string]                `json:"reason"`
}

// ClusterRuntimeBackupTenantInfo is used in [ClusterRuntimeBackupInfo.PhysicalTenants].
type ClusterRuntimeBackupTenantInfo struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string                `json:"physicalTenantId"`
	State            StateCode             `json:"state"`
	FailureReason    Nullable[string]      `json:"failureReason"`
	Details          []PartitionBackupInfo `json:"details,omitzero"`
}

// ClusterRuntimeBackupTenantState is used in [ClusterRuntimeBackupState.PhysicalTenants].
type ClusterRuntimeBackupTenantState struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string             `json:"physicalTenantId"`
	State            RuntimeBackupState `json:"state"`
}

// ClusterStatusResponse is the response of [Client.GetClusterStatus].
type ClusterStatusResponse struct {
	Status ClusterStatusStatus `json:"status"`
}

// ClusterTakeHistoryBackupResponse is the response of [Client.TakeHistoryBackupAsClusterAdmin].
type ClusterTakeHistoryBackupResponse struct {
	BackupID        int64                            `json:"backupId"`
	PhysicalTenants []ClusterHistoryBackupTakeResult `json:"physicalTenants,omitzero"`
}

// ClusterTakeRuntimeBackupResponse is the response of [Client.TakeRuntimeBackupAsClusterAdmin].
type ClusterTakeRuntimeBackupResponse struct {
	PhysicalTenants []ClusterRuntimeBackupTakeResult `json:"physicalTenants,omitzero"`
}

// ClusterTopologyResponse is the response of [Client.GetClusterTopology].
type ClusterTopologyResponse struct {
	Brokers     []ClusterBrokerInfo `json:"brokers,omitzero"`
	ClusterID   Nullable[string]    `json:"clusterId"`
	ClusterSize int                 `json:"clusterSize"`
	// The version of the server.
	GatewayVersion  Nullable[string]         `json:"gatewayVersion"`
	PhysicalTenants []PhysicalTenantTopology `json:"physicalTenants,omitzero"`
}

// ClusterUpgradeStatusResponse is the response of [Client.GetClusterUpgradeStatus].
type ClusterUpgradeStatusResponse struct {
	Status ClusterUpgradeStatusStatus `json:"status"`
}

// ClusterVariableResult is the response of [Client.CreateGlobalClusterVariable].
type ClusterVariableResult struct {
	Name     string               `json:"name"`
	Scope    ClusterVariableScope `json:"scope"`
	TenantID Nullable[string]     `json:"tenantId"`
	Metadata map[string]Value     `json:"metadata,omitzero"`
	Kind     ClusterVariableKind  `json:"kind"`
	// The value as JSON text.
	Value string `json:"value"`
}

// ClusterVariableSearchQueryResult is the response of [Client.SearchClusterVariables].
type ClusterVariableSearchQueryResult struct {
	Page  SearchQueryPageResponse       `json:"page"`
	Items []ClusterVariableSearchResult `json:"items,omitzero"`
}

// ClusterVariableSearchResult is an item returned by [Client.SearchClusterVariables].
type ClusterVariableSearchResult struct {
	Name     string               `json:"name"`
	Scope    ClusterVariableScope `json:"scope"`
	TenantID Nullable[string]     `json:"tenantId"`
	Metadata map[string]Value     `json:"metadata,omitzero"`
	Kind     ClusterVariableKind  `json:"kind"`
	// The value as JSON text, possibly truncated.
	Value string `json:"value"`
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated bool `json:"isTruncated"`
}

// ComponentsConfigurationResponse is used in [SystemConfigurationResponse.Components].
type ComponentsConfigurationResponse struct {
	Active []WebappComponent `json:"active,omitzero"`
}

// CorrelatedMessageSubscriptionResult is an item returned by [Client.SearchCorrelatedMessageSubscriptions].
type CorrelatedMessageSubscriptionResult struct {
	BusinessID Nullable[string] `json:"businessId"`
	// The value that matches a message to a subscription.
	CorrelationKey     Nullable[string]             `json:"correlationKey"`
	CorrelationTime    time.Time                    `json:"correlationTime"`
	ElementID          string                       `json:"elementId"`
	ElementInstanceKey Nullable[ElementInstanceKey] `json:"elementInstanceKey"`
	MessageKey         MessageKey                   `json:"messageKey"`
	MessageName        string                       `json:"messageName"`
	// The number of the partition, from 1.
	PartitionID          int                  `json:"partitionId"`
	ProcessDefinitionID  string               `json:"processDefinitionId"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	SubscriptionKey        MessageSubscriptionKey       `json:"subscriptionKey"`
	TenantID               string                       `json:"tenantId"`
}

// CorrelatedMessageSubscriptionSearchQueryResult is the response of [Client.SearchCorrelatedMessageSubscriptions].
type CorrelatedMessageSubscriptionSearchQueryResult struct {
	Page  SearchQueryPageResponse               `json:"page"`
	Items []CorrelatedMessageSubscriptionResult `json:"items,omitzero"`
}

// CreateProcessInstanceResult is the response of [Client.CreateProcessInstance].
type CreateProcessInstanceResult struct {
	ProcessDefinitionID      string `json:"processDefinitionId"`
	ProcessDefinitionVersion int    `json:"processDefinitionVersion"`
	TenantID                 string `json:"tenantId"`
	// The variables at the end when awaited, and none otherwise.
	Variables            Object               `json:"variables"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	Tags                 []string             `json:"tags,omitzero"`
	BusinessID           Nullable[string]     `json:"businessId"`
}

// DecisionDefinitionResult is an item returned by [Client.SearchDecisionDefinitions].
type DecisionDefinitionResult struct {
	DecisionDefinitionID        string                  `json:"decisionDefinitionId"`
	DecisionDefinitionKey       DecisionDefinitionKey   `json:"decisionDefinitionKey"`
	DecisionRequirementsID      string                  `json:"decisionRequirementsId"`
	DecisionRequirementsKey     DecisionRequirementsKey `json:"decisionRequirementsKey"`
	DecisionRequirementsName    string                  `json:"decisionRequirementsName"`
	DecisionRequirementsVersion int                     `json:"decisionRequirementsVersion"`
	Name                        string                  `json:"name"`
	TenantID                    string                  `json:"tenantId"`
	Version                     int                     `json:"version"`
}

// DecisionDefinitionSearchQueryResult is the response of [Client.SearchDecisionDefinitions].
type DecisionDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse    `json:"page"`
	Items []DecisionDefinitionResult `json:"items,omitzero"`
}

// DecisionInstanceGetQueryResult is the response of [Client.GetDecisionInstance].
type DecisionInstanceGetQueryResult struct {
	BusinessID                    Nullable[string]               `json:"businessId"`
	DecisionDefinitionID          string                         `json:"decisionDefinitionId"`
	DecisionDefinitionKey         DecisionDefinitionKey          `json:"decisionDefinitionKey"`
	DecisionDefinitionName        string                         `json:"decisionDefinitionName"`
	DecisionDefinitionType        DecisionDefinitionType         `json:"decisionDefinitionType"`
	DecisionDefinitionVersion     int                            `json:"decisionDefinitionVersion"`
	DecisionEvaluationInstanceKey DecisionEvaluationInstanceKey  `json:"decisionEvaluationInstanceKey"`
	DecisionEvaluationKey         DecisionEvaluationKey          `json:"decisionEvaluationKey"`
	ElementInstanceKey            Nullable[ElementInstanceKey]   `json:"elementInstanceKey"`
	EvaluationDate                time.Time                      `json:"evaluationDate"`
	EvaluationFailure             Nullable[string]               `json:"evaluationFailure"`
	ProcessDefinitionKey          Nullable[ProcessDefinitionKey] `json:"processDefinitionKey"`
	ProcessInstanceKey            Nullable[ProcessInstanceKey]   `json:"processInstanceKey"`
	Result                        string                         `json:"result"`
	RootDecisionDefinitionKey     DecisionDefinitionKey          `json:"rootDecisionDefinitionKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	State                  DecisionInstanceState        `json:"state"`
	TenantID               string                       `json:"tenantId"`
	EvaluatedInputs        []EvaluatedDecisionInputItem `json:"evaluatedInputs,omitzero"`
	MatchedRules           []MatchedDecisionRuleItem    `json:"matchedRules,omitzero"`
}

// DecisionInstanceResult is an item returned by [Client.SearchDecisionInstances].
type DecisionInstanceResult struct {
	BusinessID                    Nullable[string]               `json:"businessId"`
	DecisionDefinitionID          string                         `json:"decisionDefinitionId"`
	DecisionDefinitionKey         DecisionDefinitionKey          `json:"decisionDefinitionKey"`
	DecisionDefinitionName        string                         `json:"decisionDefinitionName"`
	DecisionDefinitionType        DecisionDefinitionType         `json:"decisionDefinitionType"`
	DecisionDefinitionVersion     int                            `json:"decisionDefinitionVersion"`
	DecisionEvaluationInstanceKey DecisionEvaluationInstanceKey  `json:"decisionEvaluationInstanceKey"`
	DecisionEvaluationKey         DecisionEvaluationKey          `json:"decisionEvaluationKey"`
	ElementInstanceKey            Nullable[ElementInstanceKey]   `json:"elementInstanceKey"`
	EvaluationDate                time.Time                      `json:"evaluationDate"`
	EvaluationFailure             Nullable[string]               `json:"evaluationFailure"`
	ProcessDefinitionKey          Nullable[ProcessDefinitionKey] `json:"processDefinitionKey"`
	ProcessInstanceKey            Nullable[ProcessInstanceKey]   `json:"processInstanceKey"`
	Result                        string                         `json:"result"`
	RootDecisionDefinitionKey     DecisionDefinitionKey          `json:"rootDecisionDefinitionKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	State                  DecisionInstanceState        `json:"state"`
	TenantID               string                       `json:"tenantId"`
}

// DecisionInstanceSearchQueryResult is the response of [Client.SearchDecisionInstances].
type DecisionInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse  `json:"page"`
	Items []DecisionInstanceResult `json:"items,omitzero"`
}

// DecisionRequirementsResult is an item returned by [Client.SearchDecisionRequirements].
type DecisionRequirementsResult struct {
	DecisionRequirementsID   string                  `json:"decisionRequirementsId"`
	DecisionRequirementsKey  DecisionRequirementsKey `json:"decisionRequirementsKey"`
	DecisionRequirementsName string                  `json:"decisionRequirementsName"`
	ResourceName             string                  `json:"resourceName"`
	TenantID                 string                  `json:"tenantId"`
	Version                  int                     `json:"version"`
}

// DecisionRequirementsSearchQueryResult is the response of [Client.SearchDecisionRequirements].
type DecisionRequirementsSearchQueryResult struct {
	Page  SearchQueryPageResponse      `json:"page"`
	Items []DecisionRequirementsResult `json:"items,omitzero"`
}

// DeleteResourceResponse is the response of [Client.DeleteResource].
type DeleteResourceResponse struct {
	ResourceKey    ResourceKey                  `json:"resourceKey"`
	BatchOperation *BatchOperationCreatedResult `json:"batchOperation"`
}

// DeploymentConfigurationResponse is used in [SystemConfigurationResponse.Deployment].
type DeploymentConfigurationResponse struct {
	IsMultiTenancyEnabled bool  `json:"isMultiTenancyEnabled"`
	MaxRequestSize        int64 `json:"maxRequestSize"`
}

// DeploymentDecisionRequirementsResult is used in [DeploymentMetadataResult.DecisionRequirements].
type DeploymentDecisionRequirementsResult struct {
	DecisionRequirementsID   string                  `json:"decisionRequirementsId"`
	DecisionRequirementsName string                  `json:"decisionRequirementsName"`
	Version                  int                     `json:"version"`
	ResourceName             string                  `json:"resourceName"`
	TenantID                 string                  `json:"tenantId"`
	DecisionRequirementsKey  DecisionRequirementsKey `json:"decisionRequirementsKey"`
}

// DeploymentDecisionResult is used in [DeploymentMetadataResult.DecisionDefinition].
type DeploymentDecisionResult struct {
	DecisionDefinitionID    string                  `json:"decisionDefinitionId"`
	Version                 int                     `json:"version"`
	Name                    string                  `json:"name"`
	TenantID                string                  `json:"tenantId"`
	DecisionRequirementsID  string                  `json:"decisionRequirementsId"`
	DecisionDefinitionKey   DecisionDefinitionKey   `json:"decisionDefinitionKey"`
	DecisionRequirementsKey DecisionRequirementsKey `json:"decisionRequirementsKey"`
}

// DeploymentFormResult is used in [DeploymentMetadataResult.Form].
type DeploymentFormResult struct {
	FormID       string  `json:"formId"`
	Version      int     `json:"version"`
	ResourceName string  `json:"resourceName"`
	TenantID     string  `json:"tenantId"`
	FormKey      FormKey `json:"formKey"`
}

// DeploymentMetadataResult is one deployed resource. Exactly one field is set.
type DeploymentMetadataResult struct {
	ProcessDefinition    *DeploymentProcessResult              `json:"processDefinition"`
	DecisionDefinition   *DeploymentDecisionResult             `json:"decisionDefinition"`
	DecisionRequirements *DeploymentDecisionRequirementsResult `json:"decisionRequirements"`
	Form                 *DeploymentFormResult                 `json:"form"`
	// A file that is neither process, decision nor form.
	Resource *DeploymentResourceResult `json:"resource"`
}

// DeploymentProcessResult is used in [DeploymentMetadataResult.ProcessDefinition].
type DeploymentProcessResult struct {
	ProcessDefinitionID      string               `json:"processDefinitionId"`
	ProcessDefinitionVersion int                  `json:"processDefinitionVersion"`
	ResourceName             string               `json:"resourceName"`
	TenantID                 string               `json:"tenantId"`
	ProcessDefinitionKey     ProcessDefinitionKey `json:"processDefinitionKey"`
}

// DeploymentResourceResult is used in [DeploymentMetadataResult.Resource].
type DeploymentResourceResult struct {
	// The id of a resource, or * for all.
	ResourceID   string      `json:"resourceId"`
	ResourceName string      `json:"resourceName"`
	Version      int         `json:"version"`
	TenantID     string      `json:"tenantId"`
	ResourceKey  ResourceKey `json:"resourceKey"`
}

// DeploymentResult is the response of [Client.CreateDeployment].
type DeploymentResult struct {
	DeploymentKey DeploymentKey `json:"deploymentKey"`
	TenantID      string        `json:"tenantId"`
	// The deployed resources.
	Deployments []DeploymentMetadataResult `json:"deployments,omitzero"`
}

// DisabledUserResult: Describes a disabled user.
type DisabledUserResult struct {
	Username string `json:"username"`
	// When the user was disabled.
	DisabledDate time.Time `json:"disabledDate"`
}

// DisabledUserSearchResult is the response of [Client.SearchDisabledUsers].
type DisabledUserSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []DisabledUserResult    `json:"items,omitzero"`
}

// DocumentCreationBatchResponse is the response of [Client.CreateDocuments].
type DocumentCreationBatchResponse struct {
	FailedDocuments  []DocumentCreationFailureDetail `json:"failedDocuments,omitzero"`
	CreatedDocuments []DocumentReference             `json:"createdDocuments,omitzero"`
}

// DocumentCreationFailureDetail is used in [DocumentCreationBatchResponse.FailedDocuments].
type DocumentCreationFailureDetail struct {
	FileName string `json:"fileName"`
	Status   int    `json:"status"`
	Title    string `json:"title"`
	Detail   string `json:"detail"`
}

// DocumentLink is the response of [Client.CreateDocumentLink].
type DocumentLink struct {
	URL string `json:"url"`
	// When it stops being available; never when null.
	ExpiresAt time.Time `json:"expiresAt"`
}

// ElementInstanceResult is an item returned by [Client.SearchElementInstances].
type ElementInstanceResult struct {
	ProcessDefinitionID string               `json:"processDefinitionId"`
	StartDate           time.Time            `json:"startDate"`
	EndDate             Nullable[time.Time]  `json:"endDate"`
	ElementID           string               `json:"elementId"`
	ElementName         string               `json:"elementName"`
	Type                ElementInstanceType  `json:"type"`
	State               ElementInstanceState `json:"state"`
	// Whether it has an active incident.
	HasIncident        bool               `json:"hasIncident"`
	TenantID           string             `json:"tenantId"`
	ElementInstanceKey ElementInstanceKey `json:"elementInstanceKey"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	ProcessDefinitionKey   ProcessDefinitionKey         `json:"processDefinitionKey"`
	IncidentKey            Nullable[IncidentKey]        `json:"incidentKey"`
}

// ElementInstanceSearchQueryResult is the response of [Client.SearchElementInstances].
type ElementInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []ElementInstanceResult `json:"items,omitzero"`
}

// ElementInstanceWaitStateQueryResult is the response of [Client.SearchElementInstanceWaitStates].
type ElementInstanceWaitStateQueryResult struct {
	Page  SearchQueryPageResponse          `json:"page"`
	Items []ElementInstanceWaitStateResult `json:"items,omitzero"`
}

// ElementInstanceWaitStateResult is an item returned by [Client.SearchElementInstanceWaitStates].
type ElementInstanceWaitStateResult struct {
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	ProcessInstanceKey     ProcessInstanceKey           `json:"processInstanceKey"`
	ElementInstanceKey     ElementInstanceKey           `json:"elementInstanceKey"`
	ElementID              string                       `json:"elementId"`
	ElementType            WaitStateElementType         `json:"elementType"`
	TenantID               string                       `json:"tenantId"`
	BPMNProcessID          string                       `json:"bpmnProcessId"`
	Details                WaitStateDetails             `json:"details,omitzero"`
}

// UnmarshalJSON decodes each union to its variant, or to an [UnknownVariant].
func (v *ElementInstanceWaitStateResult) UnmarshalJSON(data []byte) error {
	type plain ElementInstanceWaitStateResult
	return json.Unmarshal(data, &struct {
		*plain
		Details fieldDecoder `json:"details"`
	}{
		(*plain)(v),
		unionDecoder(&v.Details, decodeWaitStateDetails),
	})
}

// EvaluateConditionalResult is the response of [Client.EvaluateConditionals].
type EvaluateConditionalResult struct {
	ConditionalEvaluationKey ConditionalEvaluationKey   `json:"conditionalEvaluationKey"`
	TenantID                 string                     `json:"tenantId"`
	ProcessInstances         []ProcessInstanceReference `json:"processInstances,omitzero"`
}

// EvaluateDecisionResult is the response of [Client.EvaluateDecision].
type EvaluateDecisionResult struct {
	DecisionDefinitionID      string                `json:"decisionDefinitionId"`
	DecisionDefinitionKey     DecisionDefinitionKey `json:"decisionDefinitionKey"`
	DecisionDefinitionName    string                `json:"decisionDefinitionName"`
	DecisionDefinitionVersion int                   `json:"decisionDefinitionVersion"`
	DecisionEvaluationKey     DecisionEvaluationKey `json:"decisionEvaluationKey"`
	// Deprecated: only older clusters need it.
	DecisionInstanceKey     DecisionInstanceKey       `json:"decisionInstanceKey"`
	DecisionRequirementsID  string                    `json:"decisionRequirementsId"`
	DecisionRequirementsKey DecisionRequirementsKey   `json:"decisionRequirementsKey"`
	EvaluatedDecisions      []EvaluatedDecisionResult `json:"evaluatedDecisions,omitzero"`
	// The decision whose evaluation failed.
	FailedDecisionDefinitionID Nullable[string] `json:"failedDecisionDefinitionId"`
	// Why the evaluation failed.
	FailureMessage Nullable[string] `json:"failureMessage"`
	// The result as JSON text.
	Output   string `json:"output"`
	TenantID string `json:"tenantId"`
}

// EvaluatedDecisionInputItem is used in [DecisionInstanceGetQueryResult.EvaluatedInputs].
type EvaluatedDecisionInputItem struct {
	InputID    string `json:"inputId"`
	InputName  string `json:"inputName"`
	InputValue string `json:"inputValue"`
}

// EvaluatedDecisionOutputItem is used in [MatchedDecisionRuleItem.EvaluatedOutputs].
type EvaluatedDecisionOutputItem struct {
	OutputID    string           `json:"outputId"`
	OutputName  string           `json:"outputName"`
	OutputValue string           `json:"outputValue"`
	RuleID      Nullable[string] `json:"ruleId"`
	// The position of the rule in its table, from 1.
	RuleIndex Nullable[int] `json:"ruleIndex"`
}

// EvaluatedDecisionResult is used in [EvaluateDecisionResult.EvaluatedDecisions].
type EvaluatedDecisionResult struct {
	DecisionDefinitionID      string `json:"decisionDefinitionId"`
	DecisionDefinitionName    string `json:"decisionDefinitionName"`
	DecisionDefinitionVersion int    `json:"decisionDefinitionVersion"`
	DecisionDefinitionType    string `json:"decisionDefinitionType"`
	// The result as JSON text.
	Output                        string                        `json:"output"`
	TenantID                      string                        `json:"tenantId"`
	MatchedRules                  []MatchedDecisionRuleItem     `json:"matchedRules,omitzero"`
	EvaluatedInputs               []EvaluatedDecisionInputItem  `json:"evaluatedInputs,omitzero"`
	DecisionDefinitionKey         DecisionDefinitionKey         `json:"decisionDefinitionKey"`
	DecisionEvaluationInstanceKey DecisionEvaluationInstanceKey `json:"decisionEvaluationInstanceKey"`
}

// ExportingStatusResponse is the response of [Client.GetExportingStatus].
type ExportingStatusResponse struct {
	Status ExportingStatusCode `json:"status"`
}

// ExpressionEvaluationResult is the response of [Client.EvaluateExpression].
type ExpressionEvaluationResult struct {
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string `json:"expression"`
	Result     Value  `json:"result"`
	// The warnings of the evaluation.
	Warnings []ExpressionEvaluationWarningItem `json:"warnings,omitzero"`
	// The secrets that the expression refers to. The result contains their placeholders, never their values.
	ReferencedSecrets []ExpressionSecretReferenceItem `json:"referencedSecrets,omitzero"`
}

// ExpressionEvaluationWarningItem is used in [ExpressionEvaluationResult.Warnings].
type ExpressionEvaluationWarningItem struct {
	Message string `json:"message"`
}

// ExpressionSecretReferenceItem is used in [ExpressionEvaluationResult.ReferencedSecrets].
type ExpressionSecretReferenceItem struct {
	// The store that has the file.
	StoreID    string `json:"storeId"`
	SecretName string `json:"secretName"`
}

// FormResult is the response of [Client.GetFormByKey].
type FormResult struct {
	TenantID string `json:"tenantId"`
	FormID   string `json:"formId"`
	// The form as JSON text.
	Schema  string  `json:"schema"`
	Version int64   `json:"version"`
	FormKey FormKey `json:"formKey"`
}

// GlobalJobStatisticsQueryResult is the response of [Client.GetGlobalJobStatistics].
type GlobalJobStatisticsQueryResult struct {
	Created   StatusMetric `json:"created"`
	Completed StatusMetric `json:"completed"`
	Failed    StatusMetric `json:"failed"`
	// Whether counts are missing because a cardinality limit was reached.
	IsIncomplete bool `json:"isIncomplete"`
}

// GlobalTaskListenerResult is the response of [Client.CreateGlobalTaskListener].
type GlobalTaskListenerResult struct {
	// The type of the jobs.
	Type string `json:"type"`
	// How often a job may be tried.
	Retries int `json:"retries"`
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal bool `json:"afterNonGlobal"`
	// Listeners of a higher priority run first.
	Priority int `json:"priority"`
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType `json:"eventTypes,omitzero"`
	ID         string                        `json:"id"`
	Source     GlobalListenerSource          `json:"source"`
}

// GlobalTaskListenerSearchQueryResult is the response of [Client.SearchGlobalTaskListeners].
type GlobalTaskListenerSearchQueryResult struct {
	Page  SearchQueryPageResponse    `json:"page"`
	Items []GlobalTaskListenerResult `json:"items,omitzero"`
}

// GroupCreateResult is the response of [Client.CreateGroup].
type GroupCreateResult struct {
	GroupID     string           `json:"groupId"`
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
}

// GroupResult is an item returned by [Client.SearchGroups].
type GroupResult struct {
	Name        string           `json:"name"`
	GroupID     string           `json:"groupId"`
	Description Nullable[string] `json:"description"`
}

// GroupRoleSearchResult is the response of [Client.SearchRolesForGroup].
type GroupRoleSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []RoleResult            `json:"items,omitzero"`
}

// GroupSearchQueryResult is the response of [Client.SearchGroups].
type GroupSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []GroupResult           `json:"items,omitzero"`
}

// GroupUpdateResult is the response of [Client.UpdateGroup].
type GroupUpdateResult struct {
	GroupID     string           `json:"groupId"`
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
}

// HistoryBackupInfo is the response of [Client.GetHistoryBackup].
type HistoryBackupInfo struct {
	BackupID      int64                       `json:"backupId"`
	State         HistoryBackupStateCode      `json:"state"`
	FailureReason Nullable[string]            `json:"failureReason"`
	Details       []HistoryBackupSnapshotInfo `json:"details,omitzero"`
}

// HistoryBackupSnapshotInfo is used in [ClusterHistoryBackupTenantInfo.Details].
type HistoryBackupSnapshotInfo struct {
	SnapshotName string              `json:"snapshotName"`
	State        Nullable[string]    `json:"state"`
	StartTime    Nullable[time.Time] `json:"startTime"`
	Failures     []string            `json:"failures,omitzero"`
}

// IncidentProcessInstanceStatisticsByDefinitionQueryResult is the response of
// [Client.GetProcessInstanceStatisticsByDefinition].
type IncidentProcessInstanceStatisticsByDefinitionQueryResult struct {
	Page  SearchQueryPageResponse                               `json:"page"`
	Items []IncidentProcessInstanceStatisticsByDefinitionResult `json:"items,omitzero"`
}

// IncidentProcessInstanceStatisticsByDefinitionResult is an item returned by
// [Client.GetProcessInstanceStatisticsByDefinition].
type IncidentProcessInstanceStatisticsByDefinitionResult struct {
	ProcessDefinitionID           string               `json:"processDefinitionId"`
	ProcessDefinitionKey          ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessDefinitionName         string               `json:"processDefinitionName"`
	ProcessDefinitionVersion      int                  `json:"processDefinitionVersion"`
	TenantID                      string               `json:"tenantId"`
	ActiveInstancesWithErrorCount int64                `json:"activeInstancesWithErrorCount"`
}

// IncidentProcessInstanceStatisticsByErrorQueryResult is the response of [Client.GetProcessInstanceStatisticsByError].
type IncidentProcessInstanceStatisticsByErrorQueryResult struct {
	Page  SearchQueryPageResponse                          `json:"page"`
	Items []IncidentProcessInstanceStatisticsByErrorResult `json:"items,omitzero"`
}

// IncidentProcessInstanceStatisticsByErrorResult is an item returned by [Client.GetProcessInstanceStatisticsByError].
type IncidentProcessInstanceStatisticsByErrorResult struct {
	// A hash of the error message.
	ErrorHashCode                 int    `json:"errorHashCode"`
	ErrorMessage                  string `json:"errorMessage"`
	ActiveInstancesWithErrorCount int64  `json:"activeInstancesWithErrorCount"`
}

// IncidentResult is an item returned by [Client.SearchElementInstanceIncidents].
type IncidentResult struct {
	ProcessDefinitionID  string               `json:"processDefinitionId"`
	ErrorType            IncidentErrorType    `json:"errorType"`
	ErrorMessage         string               `json:"errorMessage"`
	ElementID            string               `json:"elementId"`
	CreationTime         time.Time            `json:"creationTime"`
	State                IncidentState        `json:"state"`
	TenantID             string               `json:"tenantId"`
	IncidentKey          IncidentKey          `json:"incidentKey"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	ElementInstanceKey     ElementInstanceKey           `json:"elementInstanceKey"`
	JobKey                 Nullable[JobKey]             `json:"jobKey"`
}

// IncidentSearchQueryResult is the response of [Client.SearchElementInstanceIncidents].
type IncidentSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []IncidentResult        `json:"items,omitzero"`
}

// JobActivationResult is the response of [Client.ActivateJobs].
type JobActivationResult struct {
	Jobs []ActivatedJobResult `json:"jobs,omitzero"`
}

// JobErrorStatisticsItem is an item returned by [Client.GetJobErrorStatistics].
type JobErrorStatisticsItem struct {
	ErrorCode    string `json:"errorCode"`
	ErrorMessage string `json:"errorMessage"`
	// The number of distinct workers.
	Workers int `json:"workers"`
}

// JobErrorStatisticsQueryResult is the response of [Client.GetJobErrorStatistics].
type JobErrorStatisticsQueryResult struct {
	Page  SearchQueryPageResponse  `json:"page"`
	Items []JobErrorStatisticsItem `json:"items,omitzero"`
}

// JobMetricsConfigurationResponse is used in [SystemConfigurationResponse.JobMetrics].
type JobMetricsConfigurationResponse struct {
	Enabled bool `json:"enabled"`
	// How often counts are written, as an ISO 8601 duration.
	ExportInterval      string `json:"exportInterval"`
	MaxWorkerNameLength int    `json:"maxWorkerNameLength"`
	MaxJobTypeLength    int    `json:"maxJobTypeLength"`
	MaxTenantIDLength   int    `json:"maxTenantIdLength"`
	MaxUniqueKeys       int    `json:"maxUniqueKeys"`
}

// JobSearchQueryResult is the response of [Client.SearchJobs].
type JobSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []JobSearchResult       `json:"items,omitzero"`
}

// JobSearchResult is an item returned by [Client.SearchJobs].
type JobSearchResult struct {
	// The task headers defined in the model.
	CustomHeaders map[string]string `json:"customHeaders,omitzero"`
	// When the worker's lock on the job expires.
	Deadline Nullable[time.Time] `json:"deadline"`
	// The listener's reason for denying.
	DeniedReason       Nullable[string]    `json:"deniedReason"`
	ElementID          Nullable[string]    `json:"elementId"`
	ElementInstanceKey ElementInstanceKey  `json:"elementInstanceKey"`
	EndTime            Nullable[time.Time] `json:"endTime"`
	ErrorCode          Nullable[string]    `json:"errorCode"`
	ErrorMessage       Nullable[string]    `json:"errorMessage"`
	// Whether the job failed before and may be tried again.
	HasFailedWithRetriesLeft bool `json:"hasFailedWithRetriesLeft"`
	// Whether a task listener denied the transition.
	IsDenied             Nullable[bool]       `json:"isDenied"`
	JobKey               JobKey               `json:"jobKey"`
	Kind                 JobKind              `json:"kind"`
	ListenerEventType    JobListenerEventType `json:"listenerEventType"`
	ProcessDefinitionID  string               `json:"processDefinitionId"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	BusinessID             Nullable[string]             `json:"businessId"`
	Retries                int                          `json:"retries"`
	State                  JobState                     `json:"state"`
	TenantID               string                       `json:"tenantId"`
	Type                   string                       `json:"type"`
	Worker                 string                       `json:"worker"`
	CreationTime           Nullable[time.Time]          `json:"creationTime"`
	LastUpdateTime         Nullable[time.Time]          `json:"lastUpdateTime"`
	// Jobs with a higher priority are activated first within a partition.
	Priority int `json:"priority"`
}

// JobTimeSeriesStatisticsItem is an item returned by [Client.GetJobTimeSeriesStatistics].
type JobTimeSeriesStatisticsItem struct {
	Time      time.Time    `json:"time"`
	Created   StatusMetric `json:"created"`
	Completed StatusMetric `json:"completed"`
	Failed    StatusMetric `json:"failed"`
}

// JobTimeSeriesStatisticsQueryResult is the response of [Client.GetJobTimeSeriesStatistics].
type JobTimeSeriesStatisticsQueryResult struct {
	Page  SearchQueryPageResponse       `json:"page"`
	Items []JobTimeSeriesStatisticsItem `json:"items,omitzero"`
}

// JobTypeStatisticsItem is an item returned by [Client.GetJobTypeStatistics].
type JobTypeStatisticsItem struct {
	JobType   string       `json:"jobType"`
	Created   StatusMetric `json:"created"`
	Completed StatusMetric `json:"completed"`
	Failed    StatusMetric `json:"failed"`
	// The number of distinct workers.
	Workers int `json:"workers"`
}

// JobTypeStatisticsQueryResult is the response of [Client.GetJobTypeStatistics].
type JobTypeStatisticsQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []JobTypeStatisticsItem `json:"items,omitzero"`
}

// JobWorkerStatisticsItem is an item returned by [Client.GetJobWorkerStatistics].
type JobWorkerStatisticsItem struct {
	Worker    string       `json:"worker"`
	Created   StatusMetric `json:"created"`
	Completed StatusMetric `json:"completed"`
	Failed    StatusMetric `json:"failed"`
}

// JobWorkerStatisticsQueryResult is the response of [Client.GetJobWorkerStatistics].
type JobWorkerStatisticsQueryResult struct {
	Page  SearchQueryPageResponse   `json:"page"`
	Items []JobWorkerStatisticsItem `json:"items,omitzero"`
}

// LicenseResponse is the response of [Client.GetLicense].
type LicenseResponse struct {
	ValidLicense bool   `json:"validLicense"`
	LicenseType  string `json:"licenseType"`
	IsCommercial bool   `json:"isCommercial"`
	// When it stops being available; never when null.
	ExpiresAt Nullable[time.Time] `json:"expiresAt"`
}

// MappingRuleCreateUpdateResult is the response of [Client.CreateMappingRule].
type MappingRuleCreateUpdateResult struct {
	// The name of the token claim.
	ClaimName string `json:"claimName"`
	// The value the claim must have.
	ClaimValue    string `json:"claimValue"`
	Name          string `json:"name"`
	MappingRuleID string `json:"mappingRuleId"`
}

// MappingRuleResult is an item returned by [Client.SearchMappingRulesForGroup].
type MappingRuleResult struct {
	// The name of the token claim.
	ClaimName string `json:"claimName"`
	// The value the claim must have.
	ClaimValue    string `json:"claimValue"`
	Name          string `json:"name"`
	MappingRuleID string `json:"mappingRuleId"`
}

// MatchedDecisionRuleItem is used in [DecisionInstanceGetQueryResult.MatchedRules].
type MatchedDecisionRuleItem struct {
	RuleID string `json:"ruleId"`
	// The position of the rule in its table, from 1.
	RuleIndex        int                           `json:"ruleIndex"`
	EvaluatedOutputs []EvaluatedDecisionOutputItem `json:"evaluatedOutputs,omitzero"`
}

// MessageCorrelationResult is the response of [Client.CorrelateMessage].
type MessageCorrelationResult struct {
	TenantID           string             `json:"tenantId"`
	MessageKey         MessageKey         `json:"messageKey"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
}

// MessagePublicationResult is the response of [Client.PublishMessage].
type MessagePublicationResult struct {
	TenantID   string     `json:"tenantId"`
	MessageKey MessageKey `json:"messageKey"`
}

// MessageSubscriptionResult is an item returned by [Client.SearchMessageSubscriptions].
type MessageSubscriptionResult struct {
	MessageSubscriptionKey MessageSubscriptionKey         `json:"messageSubscriptionKey"`
	ProcessDefinitionID    string                         `json:"processDefinitionId"`
	ProcessDefinitionKey   Nullable[ProcessDefinitionKey] `json:"processDefinitionKey"`
	ProcessInstanceKey     Nullable[ProcessInstanceKey]   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey   Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	ElementID                string                       `json:"elementId"`
	ElementInstanceKey       Nullable[ElementInstanceKey] `json:"elementInstanceKey"`
	MessageSubscriptionState MessageSubscriptionState     `json:"messageSubscriptionState"`
	LastUpdatedDate          time.Time                    `json:"lastUpdatedDate"`
	MessageName              string                       `json:"messageName"`
	// The value that matches a message to a subscription.
	CorrelationKey          Nullable[string]        `json:"correlationKey"`
	MessageSubscriptionType MessageSubscriptionType `json:"messageSubscriptionType"`
	// The element's extension properties whose names start with io.camunda.tool:.
	ToolProperties           map[string]string `json:"toolProperties,omitzero"`
	ProcessDefinitionName    Nullable[string]  `json:"processDefinitionName"`
	ProcessDefinitionVersion Nullable[int]     `json:"processDefinitionVersion"`
	// The element's extension property io.camunda.tool:name.
	ToolName Nullable[string] `json:"toolName"`
	// The element's extension property inbound.type.
	InboundConnectorType Nullable[string] `json:"inboundConnectorType"`
	TenantID             string           `json:"tenantId"`
	BusinessID           Nullable[string] `json:"businessId"`
}

// MessageSubscriptionSearchQueryResult is the response of [Client.SearchMessageSubscriptions].
type MessageSubscriptionSearchQueryResult struct {
	Page  SearchQueryPageResponse     `json:"page"`
	Items []MessageSubscriptionResult `json:"items,omitzero"`
}

// OwnAuthorizationSearchResult is the response of [Client.SearchOwnAuthorizations].
type OwnAuthorizationSearchResult struct {
	Page                  SearchQueryPageResponse `json:"page"`
	Items                 []AuthorizationResult   `json:"items,omitzero"`
	AuthorizationsEnabled bool                    `json:"authorizationsEnabled"`
}

// Partition is used in [BrokerInfo.Partitions].
type Partition struct {
	// The number of the partition, from 1.
	PartitionID int             `json:"partitionId"`
	Role        PartitionRole   `json:"role"`
	Health      PartitionHealth `json:"health"`
	State       PartitionState  `json:"state"`
}

// PartitionBackupInfo is used in [BackupInfo.Details].
type PartitionBackupInfo struct {
	// The number of the partition, from 1.
	PartitionID        int                 `json:"partitionId"`
	State              StateCode           `json:"state"`
	FailureReason      Nullable[string]    `json:"failureReason"`
	CreatedAt          Nullable[time.Time] `json:"createdAt"`
	LastUpdatedAt      Nullable[time.Time] `json:"lastUpdatedAt"`
	SnapshotID         Nullable[string]    `json:"snapshotId"`
	FirstLogPosition   Nullable[int64]     `json:"firstLogPosition"`
	CheckpointPosition Nullable[int64]     `json:"checkpointPosition"`
	BrokerID           Nullable[int]       `json:"brokerId"`
	BrokerVersion      Nullable[string]    `json:"brokerVersion"`
}

// PartitionBackupRange is used in [RuntimeBackupState.Ranges].
type PartitionBackupRange struct {
	// The number of the partition, from 1.
	PartitionID int                   `json:"partitionId"`
	Start       *PartitionBackupState `json:"start"`
	End         *PartitionBackupState `json:"end"`
}

// PartitionBackupState is used in [RuntimeBackupState.BackupStates].
type PartitionBackupState struct {
	CheckpointID   int64      `json:"checkpointId"`
	CheckpointType BackupType `json:"checkpointType"`
	// The number of the partition, from 1.
	PartitionID         Nullable[int] `json:"partitionId"`
	CheckpointPosition  int64         `json:"checkpointPosition"`
	FirstLogPosition    int64         `json:"firstLogPosition"`
	CheckpointTimestamp time.Time     `json:"checkpointTimestamp"`
}

// PartitionCheckpointState is used in [RuntimeBackupState.CheckpointStates].
type PartitionCheckpointState struct {
	CheckpointID   int64          `json:"checkpointId"`
	CheckpointType CheckpointType `json:"checkpointType"`
	// The number of the partition, from 1.
	PartitionID         int       `json:"partitionId"`
	CheckpointPosition  int64     `json:"checkpointPosition"`
	CheckpointTimestamp time.Time `json:"checkpointTimestamp"`
}

// PhysicalTenantBrokerTopology is used in [PhysicalTenantTopology.Brokers].
type PhysicalTenantBrokerTopology struct {
	BrokerID   string      `json:"brokerId"`
	Partitions []Partition `json:"partitions,omitzero"`
}

// PhysicalTenantTopology is used in [ClusterTopologyResponse.PhysicalTenants].
type PhysicalTenantTopology struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string `json:"physicalTenantId"`
	PartitionsCount  int    `json:"partitionsCount"`
	// The number of replicas of each partition.
	ReplicationFactor int `json:"replicationFactor"`
	// The last change of the topology.
	LastCompletedChangeID string                         `json:"lastCompletedChangeId"`
	Brokers               []PhysicalTenantBrokerTopology `json:"brokers,omitzero"`
}

// ProcessDefinitionElementStatisticsQueryResult is the response of [Client.GetProcessDefinitionStatistics].
type ProcessDefinitionElementStatisticsQueryResult struct {
	Items []ProcessElementStatisticsResult `json:"items,omitzero"`
}

// ProcessDefinitionInstanceStatisticsQueryResult is the response of [Client.GetProcessDefinitionInstanceStatistics].
type ProcessDefinitionInstanceStatisticsQueryResult struct {
	Page  SearchQueryPageResponse                     `json:"page"`
	Items []ProcessDefinitionInstanceStatisticsResult `json:"items,omitzero"`
}

// ProcessDefinitionInstanceStatisticsResult is an item returned by [Client.GetProcessDefinitionInstanceStatistics].
type ProcessDefinitionInstanceStatisticsResult struct {
	ProcessDefinitionID                 string           `json:"processDefinitionId"`
	TenantID                            string           `json:"tenantId"`
	LatestProcessDefinitionName         Nullable[string] `json:"latestProcessDefinitionName"`
	HasMultipleVersions                 bool             `json:"hasMultipleVersions"`
	ActiveInstancesWithoutIncidentCount int64            `json:"activeInstancesWithoutIncidentCount"`
	ActiveInstancesWithIncidentCount    int64            `json:"activeInstancesWithIncidentCount"`
}

// ProcessDefinitionInstanceVersionStatisticsQueryResult is the response of
// [Client.GetProcessDefinitionInstanceVersionStatistics].
type ProcessDefinitionInstanceVersionStatisticsQueryResult struct {
	Page  SearchQueryPageResponse                            `json:"page"`
	Items []ProcessDefinitionInstanceVersionStatisticsResult `json:"items,omitzero"`
}

// ProcessDefinitionInstanceVersionStatisticsResult is an item returned by
// [Client.GetProcessDefinitionInstanceVersionStatistics].
type ProcessDefinitionInstanceVersionStatisticsResult struct {
	ProcessDefinitionID                 string               `json:"processDefinitionId"`
	ProcessDefinitionKey                ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessDefinitionName               Nullable[string]     `json:"processDefinitionName"`
	TenantID                            string               `json:"tenantId"`
	ProcessDefinitionVersion            int                  `json:"processDefinitionVersion"`
	ActiveInstancesWithIncidentCount    int64                `json:"activeInstancesWithIncidentCount"`
	ActiveInstancesWithoutIncidentCount int64                `json:"activeInstancesWithoutIncidentCount"`
}

// ProcessDefinitionMessageSubscriptionStatisticsQueryResult is the response of
// [Client.GetProcessDefinitionMessageSubscriptionStatistics].
type ProcessDefinitionMessageSubscriptionStatisticsQueryResult struct {
	Page  SearchQueryPageResponse                                `json:"page"`
	Items []ProcessDefinitionMessageSubscriptionStatisticsResult `json:"items,omitzero"`
}

// ProcessDefinitionMessageSubscriptionStatisticsResult is an item returned by
// [Client.GetProcessDefinitionMessageSubscriptionStatistics].
type ProcessDefinitionMessageSubscriptionStatisticsResult struct {
	ProcessDefinitionID                     string               `json:"processDefinitionId"`
	TenantID                                string               `json:"tenantId"`
	ProcessDefinitionKey                    ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstancesWithActiveSubscriptions int64                `json:"processInstancesWithActiveSubscriptions"`
	ActiveSubscriptions                     int64                `json:"activeSubscriptions"`
}

// ProcessDefinitionResult is an item returned by [Client.SearchProcessDefinitions].
type ProcessDefinitionResult struct {
	Name         Nullable[string] `json:"name"`
	ResourceName string           `json:"resourceName"`
	Version      int              `json:"version"`
	// The version tag from the model.
	VersionTag           Nullable[string]     `json:"versionTag"`
	ProcessDefinitionID  string               `json:"processDefinitionId"`
	TenantID             string               `json:"tenantId"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	// Whether the none start event has a form.
	HasStartForm bool                   `json:"hasStartForm"`
	State        ProcessDefinitionState `json:"state"`
}

// ProcessDefinitionSearchQueryResult is the response of [Client.SearchProcessDefinitions].
type ProcessDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse   `json:"page"`
	Items []ProcessDefinitionResult `json:"items,omitzero"`
}

// ProcessDefinitionVariableNameSearchQueryResult is the response of [Client.SearchProcessDefinitionVariableNames].
type ProcessDefinitionVariableNameSearchQueryResult struct {
	Page  SearchQueryPageResponse                     `json:"page"`
	Items []ProcessDefinitionVariableNameSearchResult `json:"items,omitzero"`
}

// ProcessDefinitionVariableNameSearchResult is an item returned by [Client.SearchProcessDefinitionVariableNames].
type ProcessDefinitionVariableNameSearchResult struct {
	Name string `json:"name"`
}

// ProcessElementStatisticsResult is an item returned by [Client.GetProcessDefinitionStatistics].
type ProcessElementStatisticsResult struct {
	ElementID string `json:"elementId"`
	Active    int64  `json:"active"`
	Canceled  int64  `json:"canceled"`
	Incidents int64  `json:"incidents"`
	Completed int64  `json:"completed"`
}

// ProcessInstanceCallHierarchyEntry is a process instance call hierarchy entry.
type ProcessInstanceCallHierarchyEntry struct {
	ProcessInstanceKey    ProcessInstanceKey   `json:"processInstanceKey"`
	ProcessDefinitionKey  ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessDefinitionName string               `json:"processDefinitionName"`
}

// ProcessInstanceElementStatisticsQueryResult is the response of [Client.GetProcessInstanceStatistics].
type ProcessInstanceElementStatisticsQueryResult struct {
	Items []ProcessElementStatisticsResult `json:"items,omitzero"`
}

// ProcessInstanceReference is used in [EvaluateConditionalResult.ProcessInstances].
type ProcessInstanceReference struct {
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
}

// ProcessInstanceResult is an item returned by [Client.SearchProcessInstances].
type ProcessInstanceResult struct {
	ProcessDefinitionID         string               `json:"processDefinitionId"`
	ProcessDefinitionName       Nullable[string]     `json:"processDefinitionName"`
	ProcessDefinitionVersion    int                  `json:"processDefinitionVersion"`
	ProcessDefinitionVersionTag Nullable[string]     `json:"processDefinitionVersionTag"`
	StartDate                   time.Time            `json:"startDate"`
	EndDate                     Nullable[time.Time]  `json:"endDate"`
	State                       ProcessInstanceState `json:"state"`
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate Nullable[time.Time] `json:"suspendedDate"`
	// Whether it has an active incident.
	HasIncident          bool                 `json:"hasIncident"`
	TenantID             string               `json:"tenantId"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	// The instance that called this one.
	ParentProcessInstanceKey Nullable[ProcessInstanceKey] `json:"parentProcessInstanceKey"`
	// The call activity that called this one.
	ParentElementInstanceKey Nullable[ElementInstanceKey] `json:"parentElementInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	Tags                   []string                     `json:"tags,omitzero"`
	BusinessID             Nullable[string]             `json:"businessId"`
}

// ProcessInstanceSearchQueryResult is the response of [Client.SearchProcessInstances].
type ProcessInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []ProcessInstanceResult `json:"items,omitzero"`
}

// ProcessInstanceSequenceFlowResult is an item returned by [Client.GetProcessInstanceSequenceFlows].
type ProcessInstanceSequenceFlowResult struct {
	SequenceFlowID     string             `json:"sequenceFlowId"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	ProcessDefinitionKey   ProcessDefinitionKey         `json:"processDefinitionKey"`
	ProcessDefinitionID    string                       `json:"processDefinitionId"`
	ElementID              string                       `json:"elementId"`
	TenantID               string                       `json:"tenantId"`
}

// ProcessInstanceSequenceFlowsQueryResult is the response of [Client.GetProcessInstanceSequenceFlows].
type ProcessInstanceSequenceFlowsQueryResult struct {
	Items []ProcessInstanceSequenceFlowResult `json:"items,omitzero"`
}

// ProcessInstanceWaitStateStatisticsQueryResult is the response of [Client.GetProcessInstanceWaitStateStatistics].
type ProcessInstanceWaitStateStatisticsQueryResult struct {
	Items []ProcessInstanceWaitStateStatisticsResult `json:"items,omitzero"`
}

// ProcessInstanceWaitStateStatisticsResult is an item returned by [Client.GetProcessInstanceWaitStateStatistics].
type ProcessInstanceWaitStateStatisticsResult struct {
	ElementID    string `json:"elementId"`
	WaitingCount int64  `json:"waitingCount"`
}

// RebalanceCancellationResponse is the response of [Client.CancelClusterRebalance].
type RebalanceCancellationResponse struct {
	WasRunning bool `json:"wasRunning"`
}

// ResolvedSecret is used in [SecretResolveResult.Resolved].
type ResolvedSecret struct {
	Reference string `json:"reference"`
	Value     string `json:"value"`
}

// ResourceResult is an item returned by [Client.SearchResources].
type ResourceResult struct {
	ResourceName string `json:"resourceName"`
	Version      int    `json:"version"`
	// The version tag from the model.
	VersionTag Nullable[string] `json:"versionTag"`
	// The id of a resource, or * for all.
	ResourceID  string      `json:"resourceId"`
	TenantID    string      `json:"tenantId"`
	ResourceKey ResourceKey `json:"resourceKey"`
}

// ResourceSearchQueryResult is the response of [Client.SearchResources].
type ResourceSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []ResourceResult        `json:"items,omitzero"`
}

// RestoreBrokerStatus is used in [RestoreStatusResponse.Brokers].
type RestoreBrokerStatus struct {
	BrokerID            string                   `json:"brokerId"`
	PartitionsRestored  int                      `json:"partitionsRestored"`
	PartitionsToRestore int                      `json:"partitionsToRestore"`
	Partitions          []RestorePartitionStatus `json:"partitions,omitzero"`
}

// RestorePartitionStatus is used in [RestoreBrokerStatus.Partitions].
type RestorePartitionStatus struct {
	// The number of the partition, from 1.
	PartitionID int                         `json:"partitionId"`
	State       RestorePartitionStatusState `json:"state"`
	BackupIDs   []int64                     `json:"backupIds,omitzero"`
	CompletedAt Nullable[time.Time]         `json:"completedAt"`
}

// RestoreStatusResponse is the response of [Client.GetRestoreStatus].
type RestoreStatusResponse struct {
	Status    RestoreStatusStatus   `json:"status"`
	ChangeID  string                `json:"changeId"`
	StartedAt Nullable[time.Time]   `json:"startedAt"`
	Brokers   []RestoreBrokerStatus `json:"brokers,omitzero"`
}

// RoleClientResult is an item returned by [Client.SearchClientsForGroup].
type RoleClientResult struct {
	ClientID string `json:"clientId"`
}

// RoleClientSearchResult is the response of [Client.SearchClientsForGroup].
type RoleClientSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []RoleClientResult      `json:"items,omitzero"`
}

// RoleCreateResult is the response of [Client.CreateRole].
type RoleCreateResult struct {
	RoleID      string           `json:"roleId"`
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
}

// RoleGroupResult is an item returned by [Client.SearchGroupsForRole].
type RoleGroupResult struct {
	GroupID string `json:"groupId"`
}

// RoleGroupSearchResult is the response of [Client.SearchGroupsForRole].
type RoleGroupSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []RoleGroupResult       `json:"items,omitzero"`
}

// RoleMappingRuleSearchResult is the response of [Client.SearchMappingRulesForGroup].
type RoleMappingRuleSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []MappingRuleResult     `json:"items,omitzero"`
}

// RoleResult is an item returned by [Client.SearchRolesForGroup].
type RoleResult struct {
	Name        string           `json:"name"`
	RoleID      string           `json:"roleId"`
	Description Nullable[string] `json:"description"`
}

// RoleSearchQueryResult is the response of [Client.SearchRoles].
type RoleSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []RoleResult            `json:"items,omitzero"`
}

// RoleUpdateResult is the response of [Client.UpdateRole].
type RoleUpdateResult struct {
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
	RoleID      string           `json:"roleId"`
}

// RoleUserResult is an item returned by [Client.SearchUsersForGroup].
type RoleUserResult struct {
	Username string `json:"username"`
}

// RoleUserSearchResult is the response of [Client.SearchUsersForGroup].
type RoleUserSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []RoleUserResult        `json:"items,omitzero"`
}

// RuntimeBackupState is the response of [Client.GetRuntimeBackupState].
type RuntimeBackupState struct {
	CheckpointStates []PartitionCheckpointState `json:"checkpointStates,omitzero"`
	BackupStates     []PartitionBackupState     `json:"backupStates,omitzero"`
	Ranges           []PartitionBackupRange     `json:"ranges,omitzero"`
}

// SearchQueryPageResponse is the total count and the cursors of a result page.
type SearchQueryPageResponse struct {
	// The number of matching items, capped at a limit.
	TotalItems int64 `json:"totalItems"`
	// Whether totalItems was capped.
	HasMoreTotalItems bool `json:"hasMoreTotalItems"`
	// The cursor for requesting the previous page; null if this page is empty.
	StartCursor Nullable[string] `json:"startCursor"`
	// The cursor for requesting the next page; null if this page is empty.
	EndCursor Nullable[string] `json:"endCursor"`
}

// SecretListResult is the response of [Client.ListSecrets].
type SecretListResult struct {
	// Secret references, such as camunda.secrets.API_KEY.
	References []string `json:"references,omitzero"`
}

// SecretResolutionError is used in [SecretResolveResult.Errors].
type SecretResolutionError struct {
	Reference string          `json:"reference"`
	Code      SecretErrorCode `json:"code"`
	Message   string          `json:"message"`
}

// SecretResolveResult is the response of [Client.ResolveSecrets].
type SecretResolveResult struct {
	Resolved []ResolvedSecret `json:"resolved,omitzero"`
	// Errors of the batch operation as a whole.
	Errors []SecretResolutionError `json:"errors,omitzero"`
}

// SessionResult: Describes a login in a browser.
type SessionResult struct {
	SessionID string `json:"sessionId"`
	// The user who logged in.
	Username string `json:"username"`
	// When the user logged in.
	CreationDate time.Time `json:"creationDate"`
	// When the session ends at the latest.
	ExpirationDate time.Time `json:"expirationDate"`
	// The IP address from which the user logged in.
	IPAddress string `json:"ipAddress"`
	// The first 256 bytes of the browser's User-Agent header at login.
	UserAgent string `json:"userAgent"`
	// Whether this request uses the session.
	IsCurrent bool `json:"isCurrent"`
}

// SessionSearchResult is the response of [Client.SearchSessions].
type SessionSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []SessionResult         `json:"items,omitzero"`
}

// SignalBroadcastResult is the response of [Client.BroadcastSignal].
type SignalBroadcastResult struct {
	TenantID  string    `json:"tenantId"`
	SignalKey SignalKey `json:"signalKey"`
}

// StatusMetric is a count, and when it last changed.
type StatusMetric struct {
	Count         int64               `json:"count"`
	LastUpdatedAt Nullable[time.Time] `json:"lastUpdatedAt"`
}

// SystemConfigurationResponse is the response of [Client.GetSystemConfiguration].
type SystemConfigurationResponse struct {
	JobMetrics     JobMetricsConfigurationResponse     `json:"jobMetrics"`
	Components     ComponentsConfigurationResponse     `json:"components"`
	Deployment     DeploymentConfigurationResponse     `json:"deployment"`
	Authentication AuthenticationConfigurationResponse `json:"authentication"`
	Cloud          CloudConfigurationResponse          `json:"cloud"`
}

// TakeHistoryBackupResponse is the response of [Client.TakeHistoryBackup].
type TakeHistoryBackupResponse struct {
	BackupID           int64    `json:"backupId"`
	ScheduledSnapshots []string `json:"scheduledSnapshots,omitzero"`
}

// TakeRuntimeBackupResponse is the response of [Client.TakeRuntimeBackup].
type TakeRuntimeBackupResponse struct {
	BackupID int64 `json:"backupId"`
}

// TenantCreateResult is the response of [Client.CreateTenant].
type TenantCreateResult struct {
	TenantID    string           `json:"tenantId"`
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
}

// TenantGroupResult is an item returned by [Client.SearchGroupIDsForTenant].
type TenantGroupResult struct {
	GroupID string `json:"groupId"`
}

// TenantGroupSearchResult is the response of [Client.SearchGroupIDsForTenant].
type TenantGroupSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []TenantGroupResult     `json:"items,omitzero"`
}

// TenantResult is an item returned by [Client.SearchTenants].
type TenantResult struct {
	Name        string           `json:"name"`
	TenantID    string           `json:"tenantId"`
	Description Nullable[string] `json:"description"`
}

// TenantSearchQueryResult is the response of [Client.SearchTenants].
type TenantSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []TenantResult          `json:"items,omitzero"`
}

// TenantUpdateResult is the response of [Client.UpdateTenant].
type TenantUpdateResult struct {
	TenantID    string           `json:"tenantId"`
	Name        string           `json:"name"`
	Description Nullable[string] `json:"description"`
}

// TopologyResponse is the response of [Client.GetTopology].
type TopologyResponse struct {
	Brokers         []BrokerInfo     `json:"brokers,omitzero"`
	ClusterID       Nullable[string] `json:"clusterId"`
	ClusterSize     int              `json:"clusterSize"`
	PartitionsCount int              `json:"partitionsCount"`
	// The number of replicas of each partition.
	ReplicationFactor int `json:"replicationFactor"`
	// The version of the server.
	GatewayVersion string `json:"gatewayVersion"`
	// The last change of the topology.
	LastCompletedChangeID string `json:"lastCompletedChangeId"`
}

// UsageMetricsResponse is the response of [Client.GetUsageMetrics].
type UsageMetricsResponse struct {
	ProcessInstances  int64 `json:"processInstances"`
	DecisionInstances int64 `json:"decisionInstances"`
	Assignees         int64 `json:"assignees"`
	// How many tenants had any activity.
	ActiveTenants int64                               `json:"activeTenants"`
	Tenants       map[string]UsageMetricsResponseItem `json:"tenants,omitzero"`
}

// UsageMetricsResponseItem is used in [UsageMetricsResponse.Tenants].
type UsageMetricsResponseItem struct {
	ProcessInstances  int64 `json:"processInstances"`
	DecisionInstances int64 `json:"decisionInstances"`
	Assignees         int64 `json:"assignees"`
}

// UserCreateResult is the response of [Client.CreateAdminUser].
type UserCreateResult struct {
	Username string           `json:"username"`
	Name     Nullable[string] `json:"name"`
	Email    Nullable[string] `json:"email"`
}

// UserResult is an item returned by [Client.SearchUsers].
type UserResult struct {
	Username string           `json:"username"`
	Name     Nullable[string] `json:"name"`
	Email    Nullable[string] `json:"email"`
}

// UserSearchResult is the response of [Client.SearchUsers].
type UserSearchResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []UserResult            `json:"items,omitzero"`
}

// UserTaskProperties is used in [ActivatedJobResult.UserTask].
type UserTaskProperties struct {
	// A custom action name that is passed to task listeners.
	Action   string           `json:"action"`
	Assignee Nullable[string] `json:"assignee"`
	// The groups whose members may claim the task.
	CandidateGroups []string `json:"candidateGroups,omitzero"`
	// The users who may claim the task.
	CandidateUsers []string `json:"candidateUsers,omitzero"`
	// The names of the attributes that the transition changes.
	ChangedAttributes []string `json:"changedAttributes,omitzero"`
	// When the task is due.
	DueDate Nullable[string] `json:"dueDate"`
	// When to look at the task again.
	FollowUpDate Nullable[string]  `json:"followUpDate"`
	FormKey      Nullable[FormKey] `json:"formKey"`
	// From 0 to 100; the higher, the more urgent.
	Priority    Nullable[int]         `json:"priority"`
	UserTaskKey Nullable[UserTaskKey] `json:"userTaskKey"`
}

// UserTaskResult is an item returned by [Client.SearchUserTasks].
type UserTaskResult struct {
	Name      Nullable[string] `json:"name"`
	State     UserTaskState    `json:"state"`
	Assignee  Nullable[string] `json:"assignee"`
	ElementID string           `json:"elementId"`
	// The groups whose members may claim the task.
	CandidateGroups []string `json:"candidateGroups,omitzero"`
	// The users who may claim the task.
	CandidateUsers      []string            `json:"candidateUsers,omitzero"`
	ProcessDefinitionID string              `json:"processDefinitionId"`
	CreationDate        time.Time           `json:"creationDate"`
	CompletionDate      Nullable[time.Time] `json:"completionDate"`
	// When to look at the task again.
	FollowUpDate Nullable[time.Time] `json:"followUpDate"`
	// When the task is due.
	DueDate  Nullable[time.Time] `json:"dueDate"`
	TenantID string              `json:"tenantId"`
	// The model's reference to an external form.
	ExternalFormReference    Nullable[string] `json:"externalFormReference"`
	ProcessDefinitionVersion int              `json:"processDefinitionVersion"`
	// The task headers defined in the model.
	CustomHeaders map[string]string `json:"customHeaders,omitzero"`
	// From 0 to 100; the higher, the more urgent. Default: 50.
	Priority             int                  `json:"priority"`
	UserTaskKey          UserTaskKey          `json:"userTaskKey"`
	ElementInstanceKey   ElementInstanceKey   `json:"elementInstanceKey"`
	ProcessName          Nullable[string]     `json:"processName"`
	ProcessDefinitionKey ProcessDefinitionKey `json:"processDefinitionKey"`
	ProcessInstanceKey   ProcessInstanceKey   `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	BusinessID             Nullable[string]             `json:"businessId"`
	FormKey                Nullable[FormKey]            `json:"formKey"`
	Tags                   []string                     `json:"tags,omitzero"`
}

// UserTaskSearchQueryResult is the response of [Client.SearchUserTasks].
type UserTaskSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []UserTaskResult        `json:"items,omitzero"`
}

// VariableResult is the response of [Client.GetVariable].
type VariableResult struct {
	Name        string      `json:"name"`
	TenantID    string      `json:"tenantId"`
	VariableKey VariableKey `json:"variableKey"`
	// The process instance or element instance that holds the variable.
	ScopeKey           ScopeKey           `json:"scopeKey"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	// The value as JSON text.
	Value string `json:"value"`
}

// VariableSearchQueryResult is the response of [Client.SearchUserTaskEffectiveVariables].
type VariableSearchQueryResult struct {
	Page  SearchQueryPageResponse `json:"page"`
	Items []VariableSearchResult  `json:"items,omitzero"`
}

// VariableSearchResult is an item returned by [Client.SearchUserTaskEffectiveVariables].
type VariableSearchResult struct {
	Name        string      `json:"name"`
	TenantID    string      `json:"tenantId"`
	VariableKey VariableKey `json:"variableKey"`
	// The process instance or element instance that holds the variable.
	ScopeKey           ScopeKey           `json:"scopeKey"`
	ProcessInstanceKey ProcessInstanceKey `json:"processInstanceKey"`
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Nullable[ProcessInstanceKey] `json:"rootProcessInstanceKey"`
	// The value as JSON text, possibly truncated.
	Value string `json:"value"`
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated bool `json:"isTruncated"`
}

// WaitStateDetails is used in [ElementInstanceWaitStateResult.Details]. It is one of [JobWaitStateDetails],
// [MessageWaitStateDetails], [UserTaskWaitStateDetails], [TimerWaitStateDetails], [SignalWaitStateDetails] or
// [ConditionWaitStateDetails].
type WaitStateDetails interface {
	isWaitStateDetails()
}

// JobWaitStateDetails is a variant of WaitStateDetails.
type JobWaitStateDetails struct {
	JobKey            JobKey                         `json:"jobKey"`
	JobType           string                         `json:"jobType"`
	JobKind           JobKind                        `json:"jobKind"`
	ListenerEventType Nullable[JobListenerEventType] `json:"listenerEventType"`
	Retries           Nullable[int]                  `json:"retries"`
}

func (JobWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v JobWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain JobWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"JOB", plain(v)})
}

// MessageWaitStateDetails is a variant of WaitStateDetails.
type MessageWaitStateDetails struct {
	MessageName string `json:"messageName"`
	// The value that matches a message to a subscription.
	CorrelationKey Nullable[string] `json:"correlationKey"`
}

func (MessageWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v MessageWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain MessageWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"MESSAGE", plain(v)})
}

// UserTaskWaitStateDetails is a variant of WaitStateDetails.
type UserTaskWaitStateDetails struct {
	TaskKey UserTaskKey `json:"taskKey"`
	// When the task is due.
	DueDate Nullable[time.Time] `json:"dueDate"`
}

func (UserTaskWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v UserTaskWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain UserTaskWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"USER_TASK", plain(v)})
}

// TimerWaitStateDetails is a variant of WaitStateDetails.
type TimerWaitStateDetails struct {
	// When the timer fires, in milliseconds since 1970.
	DueDate Nullable[Instant] `json:"dueDate"`
	// 0 for a timer that fires once, -1 for an endless cycle.
	Repetitions Nullable[int] `json:"repetitions"`
}

func (TimerWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v TimerWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain TimerWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"TIMER", plain(v)})
}

// SignalWaitStateDetails is a variant of WaitStateDetails.
type SignalWaitStateDetails struct {
	SignalName string `json:"signalName"`
}

func (SignalWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v SignalWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain SignalWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"SIGNAL", plain(v)})
}

// ConditionWaitStateDetails is a variant of WaitStateDetails.
type ConditionWaitStateDetails struct {
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string                            `json:"expression"`
	Events     []ConditionWaitStateDetailsEvents `json:"events,omitzero"`
}

func (ConditionWaitStateDetails) isWaitStateDetails() {}

// MarshalJSON encodes the variant with its discriminator field.
func (v ConditionWaitStateDetails) MarshalJSON() ([]byte, error) {
	type plain ConditionWaitStateDetails
	return json.Marshal(struct {
		Choice string `json:"waitStateType"`
		plain
	}{"CONDITION", plain(v)})
}

func (UnknownVariant) isWaitStateDetails() {}

func decodeWaitStateDetails(data json.RawMessage) (WaitStateDetails, error) {
	variant, err := readVariant(data, "waitStateType")
	switch variant.Type {
	case "JOB":
		return decodeAs[JobWaitStateDetails](data)
	case "MESSAGE":
		return decodeAs[MessageWaitStateDetails](data)
	case "USER_TASK":
		return decodeAs[UserTaskWaitStateDetails](data)
	case "TIMER":
		return decodeAs[TimerWaitStateDetails](data)
	case "SIGNAL":
		return decodeAs[SignalWaitStateDetails](data)
	case "CONDITION":
		return decodeAs[ConditionWaitStateDetails](data)
	}
	return variant, err
}
