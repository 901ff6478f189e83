// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

import (
	"time"
)

// APITokenCreateResult: Describes a new API token, with its secret.
type APITokenCreateResult struct {
	TokenID string
	// What the token is for.
	Name string
	// The owner of the token.
	Username string
	// When the token was created.
	CreationDate time.Time
	// When the token stops working.
	ExpirationDate time.Time
	// The permissions to which the token is restricted; empty if it has all permissions of its owner.
	Permissions []APITokenPermission
	// The tenants to which the token is restricted; empty if it has all tenants of its owner.
	TenantIDs []string
	// The secret to send as a bearer token. It cannot be read again.
	Token string
}

// APITokenFilter: Selects API tokens.
type APITokenFilter struct {
	// The id of the token.
	TokenID Filter[string]
	// The name of the token.
	Name Filter[string]
	// The owner of the token.
	Username Filter[string]
}

// APITokenPermission: Names permissions that an API token may use.
type APITokenPermission struct {
	// The type of the resource.
	ResourceType ResourceType
	// The id of a resource, or * for all.
	ResourceID string
	// The permissions on the resource.
	PermissionTypes []PermissionType
}

// APITokenRequest: Describes a new API token.
type APITokenRequest struct {
	// What the token is for. It is unique among the tokens of a user.
	Name string
	// The owner of the token; the caller by default.
	Username Opt[string]
	// When the token stops working: in 90 days by default, and in 366 days at most.
	ExpirationDate Opt[time.Time]
	// Restricts the token to these permissions, as far as its owner has them. Without this field, the token has all
	// permissions of its owner.
	Permissions []APITokenPermission
	// Restricts the token to these tenants of its owner. Without this field, the token has all tenants of its owner.
	TenantIDs []string
}

// APITokenResult: Describes an API token, without its secret.
type APITokenResult struct {
	TokenID string
	// What the token is for.
	Name string
	// The owner of the token.
	Username string
	// When the token was created.
	CreationDate time.Time
	// When the token stops working.
	ExpirationDate time.Time
	// The permissions to which the token is restricted; empty if it has all permissions of its owner.
	Permissions []APITokenPermission
	// The tenants to which the token is restricted; empty if it has all tenants of its owner.
	TenantIDs []string
}

type APITokenSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *APITokenFilter
}

type APITokenSearchResult struct {
	Page  SearchQueryPageResponse
	Items []APITokenResult
}

type ActivatedJobResult struct {
	Type                     string
	ProcessDefinitionID      string
	ProcessDefinitionVersion int32
	ElementID                string
	// The task headers defined in the model.
	CustomHeaders JSON
	Worker        string
	Retries       int32
	// When the worker's lock on the job expires, in Unix milliseconds.
	Deadline  int64
	Variables JSON
	TenantID  string
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID     string
	JobKey               JobKey
	ProcessInstanceKey   ProcessInstanceKey
	ProcessDefinitionKey ProcessDefinitionKey
	ElementInstanceKey   ElementInstanceKey
	Kind                 JobKind
	ListenerEventType    JobListenerEventType
	UserTask             *UserTaskProperties
	Tags                 []string
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	BusinessID             Opt[string]
	// Jobs with a higher priority are activated first within a partition.
	Priority int32
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Opt[string]
}

type AdHocSubProcessActivateActivitiesInstruction struct {
	Elements []AdHocSubProcessActivateActivityReference
	// Whether to terminate the active elements of the sub-process first.
	CancelRemainingInstances bool
}

type AdHocSubProcessActivateActivityReference struct {
	ElementID string
	Variables JSON
}

type AgentDefinitionFilter struct {
	AgentDefinitionKey          Filter[AgentDefinitionKey]
	AgentType                   Filter[AgentDefinitionType]
	Name                        Filter[string]
	ElementID                   Filter[string]
	ProcessDefinitionID         Filter[string]
	ProcessDefinitionKey        Filter[ProcessDefinitionKey]
	ProcessDefinitionVersion    Filter[int32]
	ProcessDefinitionVersionTag Filter[string]
	TenantID                    Filter[string]
}

type AgentDefinitionResult struct {
	AgentDefinitionKey          AgentDefinitionKey
	AgentType                   AgentDefinitionType
	Name                        string
	ElementID                   string
	ProcessDefinitionID         string
	ProcessDefinitionKey        ProcessDefinitionKey
	ProcessDefinitionVersion    int32
	ProcessDefinitionVersionTag Opt[string]
	TenantID                    string
}

type AgentDefinitionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *AgentDefinitionFilter
}

type AgentDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []AgentDefinitionResult
}

type AgentInstanceCreatedHistoryItem struct {
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID  string
	HistoryItemKey AgentHistoryItemKey
	// Whether the item had been reported before; historyItemKey is then the earlier key.
	IsDuplicate bool
}

type AgentInstanceCreationRequest struct {
	ElementInstanceKey ElementInstanceKey
	JobKey             JobKey
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string
	History       []AgentInstanceHistoryItem
}

type AgentInstanceCreationResult struct {
	AgentInstanceKey AgentInstanceKey
	CreatedHistory   []AgentInstanceCreatedHistoryItem
}

type AgentInstanceDefinitionResult struct {
	Model        string
	Provider     string
	SystemPrompt []AgentInstanceMessageContent
}

type AgentInstanceFilter struct {
	AgentInstanceKey   Filter[AgentInstanceKey]
	AgentDefinitionKey Filter[AgentDefinitionKey]
	Status             Filter[AgentInstanceStatus]
	ElementID          Filter[string]
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey      Filter[ProcessInstanceKey]
	ProcessDefinitionKey        Filter[ProcessDefinitionKey]
	TenantID                    Filter[string]
	CreationDate                Filter[time.Time]
	LastUpdatedDate             Filter[time.Time]
	CompletionDate              Filter[time.Time]
	ElementInstanceKeys         []Filter[ElementInstanceKey]
	ProcessDefinitionID         Filter[string]
	ProcessDefinitionVersion    Filter[int32]
	ProcessDefinitionVersionTag Filter[string]
}

type AgentInstanceHistoryFilter struct {
	HistoryItemKey     Filter[AgentHistoryItemKey]
	Role               Filter[AgentInstanceHistoryRole]
	ElementInstanceKey Filter[ElementInstanceKey]
	JobKey             Filter[JobKey]
	// The number of the agent's loop iteration.
	LoopIteration Filter[int32]
	// PENDING until the job ends; then COMMITTED if the job completed under the item's lease, otherwise DISCARDED.
	CommitStatus Filter[AgentInstanceHistoryCommitStatus]
	ProducedAt   Filter[time.Time]
}

type AgentInstanceHistoryItem struct {
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID string
	// The number of the agent's loop iteration.
	LoopIteration int32
	Role          AgentInstanceHistoryRole
	Content       []AgentInstanceMessageContent
	ToolCalls     []AgentInstanceToolCall
	Metrics       *AgentInstanceHistoryItemMetricsRequest
	ProducedAt    time.Time
	Tools         []AgentTool
	Model         Opt[string]
	Provider      Opt[string]
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits       *AgentInstanceLimits
	SystemPrompt []AgentInstanceMessageContent
}

type AgentInstanceHistoryItemMetrics struct {
	InputTokens             Opt[int64]
	OutputTokens            Opt[int64]
	DurationMs              Opt[int64]
	ReasoningTokenCount     Opt[int64]
	CacheCreationTokenCount Opt[int64]
	CacheReadTokenCount     Opt[int64]
}

type AgentInstanceHistoryItemMetricsRequest struct {
	InputTokens             Opt[int64]
	OutputTokens            Opt[int64]
	DurationMs              Opt[int64]
	ReasoningTokenCount     Opt[int64]
	CacheCreationTokenCount Opt[int64]
	CacheReadTokenCount     Opt[int64]
}

type AgentInstanceHistoryItemResult struct {
	HistoryItemKey AgentHistoryItemKey
	// An id chosen by the worker, unique within the agent instance, so that reports can be retried.
	HistoryItemID      string
	AgentInstanceKey   AgentInstanceKey
	ElementInstanceKey ElementInstanceKey
	JobKey             JobKey
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string
	// The number of the agent's loop iteration.
	LoopIteration int32
	Role          AgentInstanceHistoryRole
	Content       []AgentInstanceMessageContent
	ToolCalls     []AgentInstanceToolCall
	Metrics       *AgentInstanceHistoryItemMetrics
	// PENDING until the job ends; then COMMITTED if the job completed under the item's lease, otherwise DISCARDED.
	CommitStatus AgentInstanceHistoryCommitStatus
	ProducedAt   time.Time
	Tools        []AgentTool
	Model        Opt[string]
	Provider     Opt[string]
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits       AgentInstanceLimits
	SystemPrompt []AgentInstanceMessageContent
}

type AgentInstanceHistorySearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *AgentInstanceHistoryFilter
}

type AgentInstanceHistorySearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []AgentInstanceHistoryItemResult
}

type AgentInstanceLimits struct {
	MaxModelCalls int32
	MaxToolCalls  int32
	MaxTokens     int64
}

// AgentInstanceMessageContent is a union. ContentType selects the variant: "TEXT", "DOCUMENT", "OBJECT".
type AgentInstanceMessageContent struct {
	ContentType       Opt[string]
	Text              Opt[string]
	DocumentReference *DocumentReference
	Object            JSON
}

type AgentInstanceMetrics struct {
	InputTokens             int64
	OutputTokens            int64
	ModelCalls              int32
	ToolCalls               int32
	ReasoningTokenCount     int64
	CacheCreationTokenCount int64
	CacheReadTokenCount     int64
}

type AgentInstanceResult struct {
	AgentInstanceKey   AgentInstanceKey
	AgentDefinitionKey AgentDefinitionKey
	Status             AgentInstanceStatus
	Definition         AgentInstanceDefinitionResult
	Metrics            AgentInstanceMetrics
	// The limits that the worker applies; -1 means none. The engine does not enforce them.
	Limits             AgentInstanceLimits
	Tools              []AgentTool
	ElementID          string
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey      ProcessInstanceKey
	ProcessDefinitionKey        ProcessDefinitionKey
	ProcessDefinitionID         string
	ProcessDefinitionVersion    int32
	ProcessDefinitionVersionTag Opt[string]
	TenantID                    string
	CreationDate                time.Time
	LastUpdatedDate             time.Time
	CompletionDate              Opt[time.Time]
	ElementInstanceKeys         []ElementInstanceKey
}

type AgentInstanceSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *AgentInstanceFilter
}

type AgentInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []AgentInstanceResult
}

type AgentInstanceToolCall struct {
	ToolCallID string
	ToolName   string
	ElementID  Opt[string]
	Arguments  JSON
}

type AgentInstanceUpdateRequest struct {
	ElementInstanceKey ElementInstanceKey
	Status             Opt[AgentInstanceUpdateStatus]
	JobKey             JobKey
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken string
	History       []AgentInstanceHistoryItem
}

type AgentInstanceUpdateResult struct {
	CreatedHistory []AgentInstanceCreatedHistoryItem
}

type AgentTool struct {
	Name        string
	Description Opt[string]
	ElementID   Opt[string]
}

// AncestorScopeInstruction is the scope in which to activate, when there may be several: a given one, the source's
// parent, or the source's nearest ancestor that encloses the target.
// AncestorScopeType selects the variant: "direct", "inferred", "sourceParent".
type AncestorScopeInstruction struct {
	AncestorScopeType Opt[string]
	// The scope in which to activate, when there may be several.
	AncestorElementInstanceKey Opt[ElementInstanceKey]
}

type AuditLogFilter struct {
	AuditLogKey          Filter[AuditLogKey]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	ElementInstanceKey   Filter[ElementInstanceKey]
	OperationType        Filter[AuditLogOperationType]
	Result               Filter[AuditLogResultEnum]
	Timestamp            Filter[time.Time]
	// The username or client id of the actor.
	ActorID   Filter[string]
	ActorType Filter[AuditLogActorType]
	// The element of the agent or ad-hoc sub-process whose worker performed the operation.
	AgentElementID Filter[string]
	// The key or id of the affected entity.
	EntityKey               Filter[string]
	EntityType              Filter[AuditLogEntityType]
	TenantID                Filter[string]
	Category                Filter[AuditLogCategory]
	DeploymentKey           Filter[DeploymentKey]
	FormKey                 Filter[FormKey]
	ResourceKey             Filter[ResourceKey]
	BatchOperationType      Filter[BatchOperationType]
	ProcessDefinitionID     Filter[string]
	JobKey                  Filter[JobKey]
	UserTaskKey             Filter[UserTaskKey]
	DecisionRequirementsID  Filter[string]
	DecisionRequirementsKey Filter[DecisionRequirementsKey]
	DecisionDefinitionID    Filter[string]
	DecisionDefinitionKey   Filter[DecisionDefinitionKey]
	DecisionEvaluationKey   Filter[DecisionEvaluationKey]
	// The key or id of a related entity.
	RelatedEntityKey  Filter[string]
	RelatedEntityType Filter[AuditLogEntityType]
	EntityDescription Filter[string]
	// MCP if an MCP tool issued the command.
	InboundChannelType Filter[string]
	// The name of the MCP tool that issued the command.
	InboundChannelToolName Filter[string]
}

type AuditLogResult struct {
	AuditLogKey AuditLogKey
	// The key or id of the affected entity.
	EntityKey          string
	EntityType         AuditLogEntityType
	OperationType      AuditLogOperationType
	BatchOperationKey  Opt[string]
	BatchOperationType Opt[BatchOperationType]
	Timestamp          time.Time
	// The username or client id of the actor.
	ActorID   Opt[string]
	ActorType Opt[AuditLogActorType]
	// The element of the agent or ad-hoc sub-process whose worker performed the operation.
	AgentElementID       Opt[string]
	TenantID             Opt[string]
	Result               AuditLogResultEnum
	Category             AuditLogCategory
	ProcessDefinitionID  Opt[string]
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	ProcessInstanceKey   Opt[ProcessInstanceKey]
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey  Opt[ProcessInstanceKey]
	ElementInstanceKey      Opt[ElementInstanceKey]
	JobKey                  Opt[JobKey]
	UserTaskKey             Opt[UserTaskKey]
	DecisionRequirementsID  Opt[string]
	DecisionRequirementsKey Opt[DecisionRequirementsKey]
	DecisionDefinitionID    Opt[string]
	DecisionDefinitionKey   Opt[DecisionDefinitionKey]
	DecisionEvaluationKey   Opt[DecisionEvaluationKey]
	DeploymentKey           Opt[DeploymentKey]
	FormKey                 Opt[FormKey]
	ResourceKey             Opt[ResourceKey]
	// The key or id of a related entity.
	RelatedEntityKey  Opt[string]
	RelatedEntityType Opt[AuditLogEntityType]
	EntityDescription Opt[string]
	// MCP if an MCP tool issued the command.
	InboundChannelType Opt[string]
	// The name of the MCP tool that issued the command.
	InboundChannelToolName Opt[string]
}

type AuditLogSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *AuditLogFilter
}

type AuditLogSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []AuditLogResult
}

type AuthenticationConfigurationResponse struct {
	// Whether the session can be ended here.
	CanLogout        bool
	IsLoginDelegated bool
}

type AuthorizationCreateResult struct {
	AuthorizationKey AuthorizationKey
}

type AuthorizationFilter struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID               Opt[string]
	OwnerType             Opt[OwnerType]
	ResourceIDs           []string
	ResourcePropertyNames []string
	ResourceType          Opt[ResourceType]
}

// AuthorizationRequest is a grant of permissions on resources, selected by id or by property.
// It has one of: resourceId, resourcePropertyName.
type AuthorizationRequest struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID   string
	OwnerType OwnerType
	// The id of a resource, or * for all.
	ResourceID      Opt[string]
	ResourceType    ResourceType
	PermissionTypes []PermissionType
	// The property that selects the resources, instead of an id.
	ResourcePropertyName Opt[string]
}

type AuthorizationResult struct {
	// The username, or the id of the client, role, group or mapping rule.
	OwnerID      string
	OwnerType    OwnerType
	ResourceType ResourceType
	// The id of a resource, or * for all.
	ResourceID Opt[string]
	// The property that selects the resources, instead of an id.
	ResourcePropertyName Opt[string]
	PermissionTypes      []PermissionType
	AuthorizationKey     AuthorizationKey
}

type AuthorizationSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *AuthorizationFilter
}

type AuthorizationSearchResult struct {
	Page  SearchQueryPageResponse
	Items []AuthorizationResult
}

type BackupInfo struct {
	BackupID      int64
	State         StateCode
	FailureReason Opt[string]
	Details       []PartitionBackupInfo
}

type BaseProcessInstanceFilterFields struct {
	StartDate Filter[time.Time]
	EndDate   Filter[time.Time]
	State     Filter[ProcessInstanceState]
	// Whether it has an active incident.
	HasIncident Opt[bool]
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]
	TenantID           Filter[string]
	Variables          []VariableValueFilterProperty
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey]
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey]
	// The former name of batchOperationKey.
	// Only for older clients.
	BatchOperationID  Filter[string]
	BatchOperationKey Filter[string]
	ErrorMessage      Filter[string]
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool]
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState]
	ElementID            Filter[string]
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool]
	// Only instances with an incident of this error.
	IncidentErrorHashCode Filter[int32]
	Tags                  []string
	BusinessID            Filter[string]
}

type BatchOperationCreatedResult struct {
	BatchOperationKey  string
	BatchOperationType BatchOperationType
}

type BatchOperationError struct {
	// The number of the partition, from 1.
	PartitionID int32
	Type        BatchOperationErrorType
	Message     string
}

type BatchOperationFilter struct {
	BatchOperationKey Filter[string]
	OperationType     Filter[BatchOperationType]
	State             Filter[BatchOperationState]
	ActorType         Opt[AuditLogActorType]
	// The username or client id of the actor.
	ActorID Filter[string]
}

type BatchOperationItemFilter struct {
	BatchOperationKey  Filter[string]
	ItemKey            Filter[string]
	ProcessInstanceKey Filter[ProcessInstanceKey]
	State              Filter[BatchOperationItemState]
	OperationType      Filter[BatchOperationType]
}

type BatchOperationItemResponse struct {
	OperationType      BatchOperationType
	BatchOperationKey  string
	ItemKey            string
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	State                  BatchOperationItemResponseState
	ProcessedDate          Opt[time.Time]
	ErrorMessage           Opt[string]
}

type BatchOperationItemSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *BatchOperationItemFilter
}

type BatchOperationItemSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []BatchOperationItemResponse
}

type BatchOperationResponse struct {
	BatchOperationKey  string
	State              BatchOperationState
	BatchOperationType BatchOperationType
	StartDate          Opt[time.Time]
	EndDate            Opt[time.Time]
	ActorType          Opt[AuditLogActorType]
	// The username or client id of the actor.
	ActorID                  Opt[string]
	OperationsTotalCount     int32
	OperationsFailedCount    int32
	OperationsCompletedCount int32
	// Errors of the batch operation as a whole.
	Errors []BatchOperationError
}

type BatchOperationSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *BatchOperationFilter
}

type BatchOperationSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []BatchOperationResponse
}

type BrokerInfo struct {
	// Only for older clients.
	NodeID     int32
	BrokerID   string
	Host       string
	Port       int32
	Partitions []Partition
	Version    string
}

type CamundaUserResult struct {
	Username    string
	DisplayName Opt[string]
	Email       Opt[string]
	// The components the user may open.
	AuthorizedComponents []string
	Tenants              []TenantResult
	Groups               []string
	Roles                []string
	// The plan the cluster was bought under.
	SalesPlanType Opt[string]
	// Links to the components, by name.
	C8Links map[string]string
	// Whether the session can be ended here.
	CanLogout bool
}

type CancelProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

// Changeset: Changes to a user task. Omitted or null fields are unchanged; an empty value clears a field.
type Changeset struct {
	// When the task is due.
	DueDate Opt[time.Time]
	// When to look at the task again.
	FollowUpDate Opt[time.Time]
	// The users who may claim the task.
	CandidateUsers []string
	// The groups whose members may claim the task.
	CandidateGroups []string
	// From 0 to 100; the higher, the more urgent.
	Priority Opt[int32]
}

type ClockPinRequest struct {
	// The time, in Unix milliseconds.
	Timestamp int64
}

type CloudConfigurationResponse struct {
	Stage Opt[CloudStage]
}

type ClusterBalanceResponse struct {
	State                  ClusterBalanceState
	Partitions             []ClusterRebalancePartition
	RunningRebalance       *ClusterRunningRebalance
	LastCompletedRebalance *ClusterCompletedRebalance
}

type ClusterBrokerInfo struct {
	BrokerID string
	Host     string
	Port     int32
	Version  string
}

type ClusterCompletedRebalance struct {
	RebalanceID int64
	Partitions  []ClusterRebalanceOperationPartition
	StartedAt   time.Time
	FinishedAt  time.Time
	Result      ClusterCompletedRebalanceResult
}

type ClusterHistoryBackupInfo struct {
	BackupID        int64
	PhysicalTenants []ClusterHistoryBackupTenantInfo
}

type ClusterHistoryBackupTakeResult struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID   string
	ScheduledSnapshots []string
}

type ClusterHistoryBackupTenantInfo struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	State            ClusterHistoryBackupTenantState
	FailureReason    Opt[string]
	Details          []HistoryBackupSnapshotInfo
}

type ClusterModeChangeOperation struct {
	Operation string
	Mode      Opt[string]
}

type ClusterModeChangePlannedChange struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID Opt[string]
	Operations       []ClusterModeChangeOperation
}

type ClusterModeChangeResponse struct {
	ChangeID       string
	PlannedChanges []ClusterModeChangePlannedChange
}

type ClusterRebalanceOperationPartition struct {
	// The number of the partition, from 1.
	PartitionID int32
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	CurrentLeader    Opt[string]
	DesiredLeader    string
	Progress         ClusterRebalanceOperationPartitionProgress
	Result           Opt[ClusterRebalanceOperationPartitionResult]
}

type ClusterRebalancePartition struct {
	// The number of the partition, from 1.
	PartitionID int32
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	CurrentLeader    Opt[string]
	DesiredLeader    string
	State            ClusterRebalancePartitionState
}

type ClusterRebalanceRequest struct {
	ReplicationLagThreshold Opt[int64]
	ReplicationTimeout      Opt[string]
	MaxTransferAttempts     Opt[int32]
	LeaderWaitTimeout       Opt[string]
}

type ClusterRestoreAwaitModeChangeOperation struct {
	Operation string
	BrokerID  string
	Mode      string
}

type ClusterRestoreBrokerOperation struct {
	Operation string
	BrokerID  string
}

type ClusterRestoreModeChangeOperation struct {
	Operation string
	BrokerID  string
	Mode      string
}

// ClusterRestoreOperation is a union. It is one of [ClusterRestoreBrokerOperation], [ClusterRestorePartitionOperation],
// [ClusterRestorePartitionRestoreOperation], [ClusterRestoreModeChangeOperation] or
// [ClusterRestoreAwaitModeChangeOperation].
type ClusterRestoreOperation struct{ Variant }

type ClusterRestorePartitionOperation struct {
	Operation string
	BrokerID  string
	// The number of the partition, from 1.
	PartitionID int32
}

type ClusterRestorePartitionRestoreOperation struct {
	Operation string
	BrokerID  string
	// The number of the partition, from 1.
	PartitionID int32
	BackupIDs   []int64
}

type ClusterRestorePlannedChange struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID Opt[string]
	Operations       []ClusterRestoreOperation
}

type ClusterRestoreRequest struct {
	From      Opt[time.Time]
	To        Opt[time.Time]
	BackupIDs []int64
	Overrides map[string]RestoreRequest
}

type ClusterRestoreResponse struct {
	ChangeID       string
	PlannedChanges []ClusterRestorePlannedChange
}

type ClusterRunningRebalance struct {
	RebalanceID     int64
	Partitions      []ClusterRebalanceOperationPartition
	StartedAt       time.Time
	DryRun          bool
	CancelRequested bool
}

type ClusterRuntimeBackupInfo struct {
	BackupID        int64
	State           StateCode
	FailureReason   Opt[string]
	PhysicalTenants []ClusterRuntimeBackupTenantInfo
}

type ClusterRuntimeBackupState struct {
	PhysicalTenants []ClusterRuntimeBackupTenantState
}

type ClusterRuntimeBackupTakeResult struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	BackupID         Opt[int64]
	Outcome          ClusterRuntimeBackupTakeOutcome
	Reason           Opt[string]
}

type ClusterRuntimeBackupTenantInfo struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	State            StateCode
	FailureReason    Opt[string]
	Details          []PartitionBackupInfo
}

type ClusterRuntimeBackupTenantState struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	State            RuntimeBackupState
}

type ClusterStatusResponse struct {
	Status ClusterStatusStatus
}

type ClusterTakeHistoryBackupResponse struct {
	BackupID        int64
	PhysicalTenants []ClusterHistoryBackupTakeResult
}

type ClusterTakeRuntimeBackupResponse struct {
	PhysicalTenants []ClusterRuntimeBackupTakeResult
}

type ClusterTopologyResponse struct {
	Brokers     []ClusterBrokerInfo
	ClusterID   Opt[string]
	ClusterSize int32
	// The version of the server.
	GatewayVersion  Opt[string]
	PhysicalTenants []PhysicalTenantTopology
}

type ClusterUpgradeStatusResponse struct {
	Status ClusterUpgradeStatusStatus
}

type ClusterVariableResult struct {
	Name     string
	Scope    ClusterVariableScope
	TenantID Opt[string]
	Metadata map[string]JSON
	Kind     ClusterVariableKind
	// The value as JSON text.
	Value string
}

type ClusterVariableSearchQueryFilterRequest struct {
	Name     Filter[string]
	Value    Filter[string]
	Scope    Filter[ClusterVariableScope]
	TenantID Filter[string]
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated Opt[bool]
	Metadata    map[string]Filter[JSON]
	Kind        Filter[ClusterVariableKind]
}

type ClusterVariableSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ClusterVariableSearchQueryFilterRequest
}

type ClusterVariableSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ClusterVariableSearchResult
}

type ClusterVariableSearchResult struct {
	Name     string
	Scope    ClusterVariableScope
	TenantID Opt[string]
	Metadata map[string]JSON
	Kind     ClusterVariableKind
	// The value as JSON text, possibly truncated.
	Value string
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated bool
}

type ComponentsConfigurationResponse struct {
	Active []WebappComponent
}

type ConditionWaitStateDetails struct {
	WaitStateType string
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string
	Events     []ConditionWaitStateDetailsEvents
}

type ConditionalEvaluationInstruction struct {
	TenantID             Opt[string]
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	Variables            JSON
}

type CorrelatedMessageSubscriptionFilter struct {
	BusinessID Filter[string]
	// The value that matches a message to a subscription.
	CorrelationKey     Filter[string]
	CorrelationTime    Filter[time.Time]
	ElementID          Filter[string]
	ElementInstanceKey Filter[ElementInstanceKey]
	MessageKey         Filter[MessageKey]
	MessageName        Filter[string]
	// The number of the partition, from 1.
	PartitionID          Filter[int32]
	ProcessDefinitionID  Filter[string]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	SubscriptionKey      Filter[MessageSubscriptionKey]
	TenantID             Filter[string]
}

type CorrelatedMessageSubscriptionResult struct {
	BusinessID Opt[string]
	// The value that matches a message to a subscription.
	CorrelationKey     Opt[string]
	CorrelationTime    time.Time
	ElementID          string
	ElementInstanceKey Opt[ElementInstanceKey]
	MessageKey         MessageKey
	MessageName        string
	// The number of the partition, from 1.
	PartitionID          int32
	ProcessDefinitionID  string
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	SubscriptionKey        MessageSubscriptionKey
	TenantID               string
}

type CorrelatedMessageSubscriptionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *CorrelatedMessageSubscriptionFilter
}

type CorrelatedMessageSubscriptionSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []CorrelatedMessageSubscriptionResult
}

type CreateClusterVariableRequest struct {
	Name string
	// Any JSON value.
	Value JSON
	// Up to 100 strings or numbers to search by. Expressions cannot read them.
	Metadata map[string]JSON
	// SECRET_REFERENCE if the value may contain secret references. The default is JSON.
	Kind Opt[ClusterVariableKind]
}

type CreateDeploymentRequest struct {
	// The files, each with its name.
	Resources [][]byte
	TenantID  Opt[string]
}

type CreateDocumentRequest struct {
	// The file.
	File []byte
	// The metadata of the file.
	Metadata *DocumentMetadata
}

type CreateDocumentsRequest struct {
	// The files.
	Files [][]byte
	// The metadata of each file, in the order of the files.
	MetadataList []DocumentMetadata
}

type CreateGlobalTaskListenerRequest struct {
	// The type of the jobs.
	Type string
	// How often a job may be tried.
	Retries Opt[int32]
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool]
	// Listeners of a higher priority run first.
	Priority Opt[int32]
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType
	ID         string
}

type CreateProcessInstanceResult struct {
	ProcessDefinitionID      string
	ProcessDefinitionVersion int32
	TenantID                 string
	// The variables at the end when awaited, and none otherwise.
	Variables            JSON
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
	Tags                 []string
	BusinessID           Opt[string]
}

type DecisionDefinitionFilter struct {
	DecisionDefinitionID Opt[string]
	Name                 Opt[string]
	// Only the latest version of each.
	IsLatestVersion             Opt[bool]
	Version                     Opt[int32]
	DecisionRequirementsID      Opt[string]
	TenantID                    Opt[string]
	DecisionDefinitionKey       Opt[DecisionDefinitionKey]
	DecisionRequirementsKey     Opt[DecisionRequirementsKey]
	DecisionRequirementsName    Opt[string]
	DecisionRequirementsVersion Opt[int32]
}

type DecisionDefinitionResult struct {
	DecisionDefinitionID        string
	DecisionDefinitionKey       DecisionDefinitionKey
	DecisionRequirementsID      string
	DecisionRequirementsKey     DecisionRequirementsKey
	DecisionRequirementsName    string
	DecisionRequirementsVersion int32
	Name                        string
	TenantID                    string
	Version                     int32
}

type DecisionDefinitionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *DecisionDefinitionFilter
}

type DecisionDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []DecisionDefinitionResult
}

// DecisionEvaluationInstruction is a request to evaluate a decision, by id or key.
// It has one of: decisionDefinitionId, decisionDefinitionKey.
type DecisionEvaluationInstruction struct {
	DecisionDefinitionID  Opt[string]
	Variables             JSON
	TenantID              Opt[string]
	DecisionDefinitionKey Opt[DecisionDefinitionKey]
}

type DecisionInstanceDeletionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter DecisionInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type DecisionInstanceFilter struct {
	DecisionEvaluationInstanceKey Filter[string]
	State                         Filter[DecisionInstanceState]
	EvaluationFailure             Opt[string]
	EvaluationDate                Filter[time.Time]
	DecisionDefinitionID          Opt[string]
	DecisionDefinitionName        Opt[string]
	DecisionDefinitionVersion     Opt[int32]
	DecisionDefinitionType        Opt[DecisionDefinitionType]
	TenantID                      Opt[string]
	DecisionEvaluationKey         Opt[DecisionEvaluationKey]
	ProcessDefinitionKey          Opt[ProcessDefinitionKey]
	ProcessInstanceKey            Opt[ProcessInstanceKey]
	BusinessID                    Filter[string]
	DecisionDefinitionKey         Filter[DecisionDefinitionKey]
	ElementInstanceKey            Filter[ElementInstanceKey]
	RootDecisionDefinitionKey     Filter[DecisionDefinitionKey]
	DecisionRequirementsKey       Filter[DecisionRequirementsKey]
}

type DecisionInstanceGetQueryResult struct {
	BusinessID                    Opt[string]
	DecisionDefinitionID          string
	DecisionDefinitionKey         DecisionDefinitionKey
	DecisionDefinitionName        string
	DecisionDefinitionType        DecisionDefinitionType
	DecisionDefinitionVersion     int32
	DecisionEvaluationInstanceKey string
	DecisionEvaluationKey         DecisionEvaluationKey
	ElementInstanceKey            Opt[ElementInstanceKey]
	EvaluationDate                time.Time
	EvaluationFailure             Opt[string]
	ProcessDefinitionKey          Opt[ProcessDefinitionKey]
	ProcessInstanceKey            Opt[ProcessInstanceKey]
	Result                        string
	RootDecisionDefinitionKey     DecisionDefinitionKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	State                  DecisionInstanceState
	TenantID               string
	EvaluatedInputs        []EvaluatedDecisionInputItem
	MatchedRules           []MatchedDecisionRuleItem
}

type DecisionInstanceResult struct {
	BusinessID                    Opt[string]
	DecisionDefinitionID          string
	DecisionDefinitionKey         DecisionDefinitionKey
	DecisionDefinitionName        string
	DecisionDefinitionType        DecisionDefinitionType
	DecisionDefinitionVersion     int32
	DecisionEvaluationInstanceKey string
	DecisionEvaluationKey         DecisionEvaluationKey
	ElementInstanceKey            Opt[ElementInstanceKey]
	EvaluationDate                time.Time
	EvaluationFailure             Opt[string]
	ProcessDefinitionKey          Opt[ProcessDefinitionKey]
	ProcessInstanceKey            Opt[ProcessInstanceKey]
	Result                        string
	RootDecisionDefinitionKey     DecisionDefinitionKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	State                  DecisionInstanceState
	TenantID               string
}

type DecisionInstanceSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *DecisionInstanceFilter
}

type DecisionInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []DecisionInstanceResult
}

type DecisionRequirementsFilter struct {
	DecisionRequirementsName Opt[string]
	DecisionRequirementsID   Opt[string]
	DecisionRequirementsKey  Opt[DecisionRequirementsKey]
	Version                  Opt[int32]
	TenantID                 Opt[string]
	ResourceName             Opt[string]
}

type DecisionRequirementsResult struct {
	DecisionRequirementsID   string
	DecisionRequirementsKey  DecisionRequirementsKey
	DecisionRequirementsName string
	ResourceName             string
	TenantID                 string
	Version                  int32
}

type DecisionRequirementsSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *DecisionRequirementsFilter
}

type DecisionRequirementsSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []DecisionRequirementsResult
}

type DeleteResourceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
	// Whether to remove the history of the instances as well.
	DeleteHistory bool
}

type DeleteResourceResponse struct {
	ResourceKey    ResourceKey
	BatchOperation *BatchOperationCreatedResult
}

type DeploymentConfigurationResponse struct {
	IsMultiTenancyEnabled bool
	MaxRequestSize        int64
}

type DeploymentDecisionRequirementsResult struct {
	DecisionRequirementsID   string
	DecisionRequirementsName string
	Version                  int32
	ResourceName             string
	TenantID                 string
	DecisionRequirementsKey  DecisionRequirementsKey
}

type DeploymentDecisionResult struct {
	DecisionDefinitionID    string
	Version                 int32
	Name                    string
	TenantID                string
	DecisionRequirementsID  string
	DecisionDefinitionKey   DecisionDefinitionKey
	DecisionRequirementsKey DecisionRequirementsKey
}

type DeploymentFormResult struct {
	FormID       string
	Version      int32
	ResourceName string
	TenantID     string
	FormKey      FormKey
}

// DeploymentMetadataResult: One deployed resource. Exactly one field is set.
type DeploymentMetadataResult struct {
	ProcessDefinition    *DeploymentProcessResult
	DecisionDefinition   *DeploymentDecisionResult
	DecisionRequirements *DeploymentDecisionRequirementsResult
	Form                 *DeploymentFormResult
	// A file that is neither process, decision nor form.
	Resource *DeploymentResourceResult
}

type DeploymentProcessResult struct {
	ProcessDefinitionID      string
	ProcessDefinitionVersion int32
	ResourceName             string
	TenantID                 string
	ProcessDefinitionKey     ProcessDefinitionKey
}

type DeploymentResourceResult struct {
	// The id of a resource, or * for all.
	ResourceID   string
	ResourceName string
	Version      int32
	TenantID     string
	ResourceKey  ResourceKey
}

type DeploymentResult struct {
	DeploymentKey DeploymentKey
	TenantID      string
	// The deployed resources.
	Deployments []DeploymentMetadataResult
}

// DisabledUserFilter: Selects disabled users.
type DisabledUserFilter struct {
	// The username of the user.
	Username Filter[string]
}

// DisabledUserResult: Describes a disabled user.
type DisabledUserResult struct {
	Username string
	// When the user was disabled.
	DisabledDate time.Time
}

type DisabledUserSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *DisabledUserFilter
}

type DisabledUserSearchResult struct {
	Page  SearchQueryPageResponse
	Items []DisabledUserResult
}

type DocumentCreationBatchResponse struct {
	FailedDocuments  []DocumentCreationFailureDetail
	CreatedDocuments []DocumentReference
}

type DocumentCreationFailureDetail struct {
	FileName string
	Status   int32
	Title    string
	Detail   string
}

type DocumentLink struct {
	URL string
	// When it stops being available; never when null.
	ExpiresAt time.Time
}

type DocumentLinkRequest struct {
	// How long the link is valid, in milliseconds.
	TimeToLive int64
}

type DocumentMetadata struct {
	ContentType Opt[string]
	FileName    Opt[string]
	// When the document is to be removed.
	ExpiresAt Opt[time.Time]
	// In bytes.
	Size                Opt[int64]
	ProcessDefinitionID Opt[string]
	ProcessInstanceKey  Opt[ProcessInstanceKey]
	// Caller-defined metadata of the file.
	CustomProperties JSON
}

type DocumentMetadataResponse struct {
	ContentType string
	FileName    string
	// When it stops being available; never when null.
	ExpiresAt Opt[time.Time]
	// In bytes.
	Size                int64
	ProcessDefinitionID Opt[string]
	ProcessInstanceKey  Opt[ProcessInstanceKey]
	// Caller-defined metadata of the file.
	CustomProperties JSON
}

type DocumentReference struct {
	// Marks the object as a document reference.
	CamundaDocumentType DocumentReferenceCamundaDocumentType
	// The store that has the file.
	StoreID    string
	DocumentID string
	// The hash of the content.
	ContentHash Opt[string]
	Metadata    DocumentMetadataResponse
}

type ElementInstanceFilter struct {
	ProcessDefinitionID Opt[string]
	State               Filter[ElementInstanceState]
	Type                Opt[ElementInstanceType]
	ElementID           Filter[string]
	ElementName         Filter[string]
	// Whether it has an active incident.
	HasIncident          Opt[bool]
	TenantID             Opt[string]
	ElementInstanceKey   Opt[ElementInstanceKey]
	ProcessInstanceKey   Opt[ProcessInstanceKey]
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	IncidentKey          Opt[IncidentKey]
	StartDate            Filter[time.Time]
	EndDate              Filter[time.Time]
	// The scope an element instance runs in.
	ElementInstanceScopeKey Opt[ScopeKey]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []ElementInstanceFilterFields
}

type ElementInstanceFilterFields struct {
	ProcessDefinitionID Opt[string]
	State               Filter[ElementInstanceState]
	Type                Opt[ElementInstanceType]
	ElementID           Filter[string]
	ElementName         Filter[string]
	// Whether it has an active incident.
	HasIncident          Opt[bool]
	TenantID             Opt[string]
	ElementInstanceKey   Opt[ElementInstanceKey]
	ProcessInstanceKey   Opt[ProcessInstanceKey]
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	IncidentKey          Opt[IncidentKey]
	StartDate            Filter[time.Time]
	EndDate              Filter[time.Time]
	// The scope an element instance runs in.
	ElementInstanceScopeKey Opt[ScopeKey]
}

type ElementInstanceResult struct {
	ProcessDefinitionID string
	StartDate           time.Time
	EndDate             Opt[time.Time]
	ElementID           string
	ElementName         string
	Type                ElementInstanceType
	State               ElementInstanceState
	// Whether it has an active incident.
	HasIncident        bool
	TenantID           string
	ElementInstanceKey ElementInstanceKey
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	ProcessDefinitionKey   ProcessDefinitionKey
	IncidentKey            Opt[IncidentKey]
}

type ElementInstanceSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ElementInstanceFilter
}

type ElementInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ElementInstanceResult
}

type ElementInstanceWaitStateFilter struct {
	ElementInstanceKey Filter[ElementInstanceKey]
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Filter[ProcessInstanceKey]
	ElementID              Filter[string]
	ElementType            Filter[WaitStateElementType]
	WaitStateType          Filter[WaitStateType]
}

type ElementInstanceWaitStateQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ElementInstanceWaitStateFilter
}

type ElementInstanceWaitStateQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ElementInstanceWaitStateResult
}

type ElementInstanceWaitStateResult struct {
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	ProcessInstanceKey     ProcessInstanceKey
	ElementInstanceKey     ElementInstanceKey
	ElementID              string
	ElementType            WaitStateElementType
	TenantID               string
	BPMNProcessID          string
	Details                WaitStateDetails
}

type EvaluateConditionalResult struct {
	ConditionalEvaluationKey ConditionalEvaluationKey
	TenantID                 string
	ProcessInstances         []ProcessInstanceReference
}

type EvaluateDecisionResult struct {
	DecisionDefinitionID      string
	DecisionDefinitionKey     DecisionDefinitionKey
	DecisionDefinitionName    string
	DecisionDefinitionVersion int32
	DecisionEvaluationKey     DecisionEvaluationKey
	// Only for older clients.
	DecisionInstanceKey     DecisionInstanceKey
	DecisionRequirementsID  string
	DecisionRequirementsKey DecisionRequirementsKey
	EvaluatedDecisions      []EvaluatedDecisionResult
	// The decision whose evaluation failed.
	FailedDecisionDefinitionID Opt[string]
	// Why the evaluation failed.
	FailureMessage Opt[string]
	// The result as JSON text.
	Output   string
	TenantID string
}

type EvaluatedDecisionInputItem struct {
	InputID    string
	InputName  string
	InputValue string
}

type EvaluatedDecisionOutputItem struct {
	OutputID    string
	OutputName  string
	OutputValue string
	RuleID      Opt[string]
	// The position of the rule in its table, from 1.
	RuleIndex Opt[int32]
}

type EvaluatedDecisionResult struct {
	DecisionDefinitionID      string
	DecisionDefinitionName    string
	DecisionDefinitionVersion int32
	DecisionDefinitionType    string
	// The result as JSON text.
	Output                        string
	TenantID                      string
	MatchedRules                  []MatchedDecisionRuleItem
	EvaluatedInputs               []EvaluatedDecisionInputItem
	DecisionDefinitionKey         DecisionDefinitionKey
	DecisionEvaluationInstanceKey string
}

type ExportingStatusResponse struct {
	Status ExportingStatusCode
}

type ExpressionEvaluationRequest struct {
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string
	TenantID   Opt[string]
	// An active process or element instance whose variables the expression can read. The request's variables take
	// precedence.
	ScopeKey  Opt[ScopeKey]
	Variables JSON
}

type ExpressionEvaluationResult struct {
	// A FEEL expression if it starts with =. Otherwise it is a literal number or string.
	Expression string
	Result     JSON
	// The warnings of the evaluation.
	Warnings []ExpressionEvaluationWarningItem
	// The secrets that the expression refers to. The result contains their placeholders, never their values.
	ReferencedSecrets []ExpressionSecretReferenceItem
}

type ExpressionEvaluationWarningItem struct {
	Message string
}

type ExpressionSecretReferenceItem struct {
	// The store that has the file.
	StoreID    string
	SecretName string
}

type FormResult struct {
	TenantID string
	FormID   string
	// The form as JSON text.
	Schema  string
	Version int64
	FormKey FormKey
}

type GlobalJobStatisticsQueryResult struct {
	Created   StatusMetric
	Completed StatusMetric
	Failed    StatusMetric
	// Whether counts are missing because a cardinality limit was reached.
	IsIncomplete bool
}

type GlobalTaskListenerResult struct {
	// The type of the jobs.
	Type string
	// How often a job may be tried.
	Retries int32
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal bool
	// Listeners of a higher priority run first.
	Priority int32
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType
	ID         string
	Source     GlobalListenerSource
}

type GlobalTaskListenerSearchQueryFilterRequest struct {
	ID      Filter[string]
	Type    Filter[string]
	Retries Filter[int32]
	// The events the listener is for.
	EventTypes []Filter[GlobalTaskListenerEventType]
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool]
	Priority       Filter[int32]
	Source         Filter[GlobalListenerSource]
}

type GlobalTaskListenerSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *GlobalTaskListenerSearchQueryFilterRequest
}

type GlobalTaskListenerSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []GlobalTaskListenerResult
}

type GroupCreateRequest struct {
	GroupID     string
	Name        string
	Description Opt[string]
}

type GroupCreateResult struct {
	GroupID     string
	Name        string
	Description Opt[string]
}

type GroupFilter struct {
	GroupID Filter[string]
	Name    Filter[string]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []GroupFilterFields
}

type GroupFilterFields struct {
	GroupID Filter[string]
	Name    Filter[string]
}

type GroupResult struct {
	Name        string
	GroupID     string
	Description Opt[string]
}

type GroupRoleSearchResult struct {
	Page  SearchQueryPageResponse
	Items []RoleResult
}

type GroupSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *GroupFilter
}

type GroupSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []GroupResult
}

type GroupUpdateRequest struct {
	Name        string
	Description Opt[string]
}

type GroupUpdateResult struct {
	GroupID     string
	Name        string
	Description Opt[string]
}

type HistoryBackupInfo struct {
	BackupID      int64
	State         HistoryBackupStateCode
	FailureReason Opt[string]
	Details       []HistoryBackupSnapshotInfo
}

type HistoryBackupSnapshotInfo struct {
	SnapshotName string
	State        Opt[string]
	StartTime    Opt[time.Time]
	Failures     []string
}

type IncidentFilter struct {
	ProcessDefinitionID  Filter[string]
	ErrorType            Filter[IncidentErrorType]
	ErrorMessage         Filter[string]
	ElementID            Filter[string]
	CreationTime         Filter[time.Time]
	State                Filter[IncidentState]
	TenantID             Filter[string]
	IncidentKey          Filter[IncidentKey]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	ElementInstanceKey   Filter[ElementInstanceKey]
	JobKey               Filter[JobKey]
}

type IncidentProcessInstanceStatisticsByDefinitionFilter struct {
	// A hash of the error message.
	ErrorHashCode int32
}

type IncidentProcessInstanceStatisticsByDefinitionQuery struct {
	// The search conditions, all of which must match.
	Filter IncidentProcessInstanceStatisticsByDefinitionFilter
	Page   Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type IncidentProcessInstanceStatisticsByDefinitionQueryResult struct {
	Page  SearchQueryPageResponse
	Items []IncidentProcessInstanceStatisticsByDefinitionResult
}

type IncidentProcessInstanceStatisticsByDefinitionResult struct {
	ProcessDefinitionID           string
	ProcessDefinitionKey          ProcessDefinitionKey
	ProcessDefinitionName         string
	ProcessDefinitionVersion      int32
	TenantID                      string
	ActiveInstancesWithErrorCount int64
}

type IncidentProcessInstanceStatisticsByErrorQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type IncidentProcessInstanceStatisticsByErrorQueryResult struct {
	Page  SearchQueryPageResponse
	Items []IncidentProcessInstanceStatisticsByErrorResult
}

type IncidentProcessInstanceStatisticsByErrorResult struct {
	// A hash of the error message.
	ErrorHashCode                 int32
	ErrorMessage                  string
	ActiveInstancesWithErrorCount int64
}

type IncidentResolutionRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type IncidentResult struct {
	ProcessDefinitionID  string
	ErrorType            IncidentErrorType
	ErrorMessage         string
	ElementID            string
	CreationTime         time.Time
	State                IncidentState
	TenantID             string
	IncidentKey          IncidentKey
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	ElementInstanceKey     ElementInstanceKey
	JobKey                 Opt[JobKey]
}

type IncidentSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *IncidentFilter
}

type IncidentSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []IncidentResult
}

type JobActivationRequest struct {
	Type string
	// The name of the worker, shown in searches and statistics.
	Worker Opt[string]
	// How long the jobs are locked for the worker, in milliseconds.
	Timeout int64
	// The maximum number of jobs to return.
	MaxJobsToActivate int32
	// The variables to return with each job; all visible variables if omitted.
	FetchVariable []string
	// How long to wait for jobs when there are none, in milliseconds. Zero: the server's default; negative: not at all.
	RequestTimeout Opt[int64]
	// The tenants whose jobs to activate.
	TenantIDs    []string
	TenantFilter TenantFilterEnum
	// Whether each activated job gets a lease token. A job that was leased once is only activated with a lease again.
	WithLease Opt[bool]
}

type JobActivationResult struct {
	Jobs []ActivatedJobResult
}

type JobBatchUpdateRequest struct {
	// The search conditions, all of which must match.
	Filter    JobFilter
	Changeset JobChangeset
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

// JobChangeset: Changes to a job; at least one is needed.
type JobChangeset struct {
	Retries Opt[int32]
	// The new lock duration from now, in milliseconds.
	Timeout Opt[int64]
	// The new priority: any 32-bit integer, higher first.
	Priority Opt[int32]
}

type JobCompletionRequest struct {
	// The result variables of the job.
	Variables JSON
	Result    *JobResult
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Opt[string]
	// Assigned to the process instance together with the completion. If the assignment is rejected, the job stays open.
	BusinessID Opt[string]
}

type JobErrorRequest struct {
	// The code by which the error is caught.
	ErrorCode    string
	ErrorMessage Opt[string]
	// Variables to set where the error is caught.
	Variables JSON
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Opt[string]
}

type JobErrorStatisticsFilter struct {
	From         time.Time
	To           time.Time
	JobType      string
	ErrorCode    Filter[string]
	ErrorMessage Filter[string]
}

type JobErrorStatisticsItem struct {
	ErrorCode    string
	ErrorMessage string
	// The number of distinct workers.
	Workers int32
}

type JobErrorStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobErrorStatisticsFilter
	Page   Page
}

type JobErrorStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []JobErrorStatisticsItem
}

type JobFailRequest struct {
	// The remaining retries. Zero raises an incident.
	Retries      int32
	ErrorMessage Opt[string]
	// The delay before the job can be activated again, in milliseconds.
	RetryBackOff int64
	// Variables to set at the job's element.
	Variables JSON
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Opt[string]
}

type JobFilter struct {
	// When the worker's lock on the job expires.
	Deadline Filter[time.Time]
	// The listener's reason for denying.
	DeniedReason       Filter[string]
	ElementID          Filter[string]
	ElementInstanceKey Filter[ElementInstanceKey]
	EndTime            Filter[time.Time]
	ErrorCode          Filter[string]
	ErrorMessage       Filter[string]
	// Whether the job failed before and may be tried again.
	HasFailedWithRetriesLeft Opt[bool]
	// Whether a task listener denied the transition.
	IsDenied          Opt[bool]
	JobKey            Filter[JobKey]
	Kind              Filter[JobKind]
	ListenerEventType Filter[JobListenerEventType]
	// The job's priority.
	Priority             Filter[int32]
	ProcessDefinitionID  Filter[string]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	Retries              Filter[int32]
	State                Filter[JobState]
	TenantID             Filter[string]
	Type                 Filter[string]
	Worker               Filter[string]
	CreationTime         Filter[time.Time]
	LastUpdateTime       Filter[time.Time]
}

type JobMetricsConfigurationResponse struct {
	Enabled bool
	// How often counts are written, as an ISO 8601 duration.
	ExportInterval      string
	MaxWorkerNameLength int32
	MaxJobTypeLength    int32
	MaxTenantIDLength   int32
	MaxUniqueKeys       int32
}

// JobResult is the additional result of a task listener job or an ad-hoc sub-process job.
// Type selects the variant: "userTask", "adHocSubProcess".
type JobResult struct {
	// Whether the listener denies the transition of the user task.
	Denied Opt[bool]
	// The listener's reason for denying.
	DeniedReason     Opt[string]
	Corrections      *JobResultCorrections
	Type             Opt[string]
	ActivateElements []JobResultActivateElement
	// Whether the sub-process is done.
	IsCompletionConditionFulfilled bool
	// Whether to terminate the active elements of the sub-process.
	IsCancelRemainingInstances bool
}

type JobResultActivateElement struct {
	ElementID Opt[string]
	Variables JSON
}

// JobResultCorrections: Changes that a listener makes to a user task. Omitted fields are unchanged; an empty value
// clears a field.
type JobResultCorrections struct {
	Assignee Opt[string]
	// When the task is due.
	DueDate Opt[time.Time]
	// When to look at the task again.
	FollowUpDate Opt[time.Time]
	// The users who may claim the task.
	CandidateUsers []string
	// The groups whose members may claim the task.
	CandidateGroups []string
	// From 0 to 100; the higher, the more urgent.
	Priority Opt[int32]
}

type JobSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *JobFilter
}

type JobSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []JobSearchResult
}

type JobSearchResult struct {
	// The task headers defined in the model.
	CustomHeaders map[string]string
	// When the worker's lock on the job expires.
	Deadline Opt[time.Time]
	// The listener's reason for denying.
	DeniedReason       Opt[string]
	ElementID          Opt[string]
	ElementInstanceKey ElementInstanceKey
	EndTime            Opt[time.Time]
	ErrorCode          Opt[string]
	ErrorMessage       Opt[string]
	// Whether the job failed before and may be tried again.
	HasFailedWithRetriesLeft bool
	// Whether a task listener denied the transition.
	IsDenied             Opt[bool]
	JobKey               JobKey
	Kind                 JobKind
	ListenerEventType    JobListenerEventType
	ProcessDefinitionID  string
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	BusinessID             Opt[string]
	Retries                int32
	State                  JobState
	TenantID               string
	Type                   string
	Worker                 string
	CreationTime           Opt[time.Time]
	LastUpdateTime         Opt[time.Time]
	// Jobs with a higher priority are activated first within a partition.
	Priority int32
}

type JobTimeSeriesStatisticsFilter struct {
	From    time.Time
	To      time.Time
	JobType string
	// The length of a time bucket, as an ISO 8601 duration.
	Resolution Opt[string]
}

type JobTimeSeriesStatisticsItem struct {
	Time      time.Time
	Created   StatusMetric
	Completed StatusMetric
	Failed    StatusMetric
}

type JobTimeSeriesStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobTimeSeriesStatisticsFilter
	Page   Page
}

type JobTimeSeriesStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []JobTimeSeriesStatisticsItem
}

type JobTypeStatisticsFilter struct {
	From    time.Time
	To      time.Time
	JobType Filter[string]
}

type JobTypeStatisticsItem struct {
	JobType   string
	Created   StatusMetric
	Completed StatusMetric
	Failed    StatusMetric
	// The number of distinct workers.
	Workers int32
}

type JobTypeStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter *JobTypeStatisticsFilter
	Page   Page
}

type JobTypeStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []JobTypeStatisticsItem
}

type JobUpdateRequest struct {
	Changeset JobChangeset
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
	// Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.
	JobLeaseToken Opt[string]
}

type JobWaitStateDetails struct {
	WaitStateType     string
	JobKey            JobKey
	JobType           string
	JobKind           JobKind
	ListenerEventType Opt[JobListenerEventType]
	Retries           Opt[int32]
}

type JobWorkerStatisticsFilter struct {
	From    time.Time
	To      time.Time
	JobType string
}

type JobWorkerStatisticsItem struct {
	Worker    string
	Created   StatusMetric
	Completed StatusMetric
	Failed    StatusMetric
}

type JobWorkerStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter JobWorkerStatisticsFilter
	Page   Page
}

type JobWorkerStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []JobWorkerStatisticsItem
}

type LicenseResponse struct {
	ValidLicense bool
	LicenseType  string
	IsCommercial bool
	// When it stops being available; never when null.
	ExpiresAt Opt[time.Time]
}

type MappingRuleCreateRequest struct {
	// The name of the token claim.
	ClaimName string
	// The value the claim must have.
	ClaimValue    string
	Name          string
	MappingRuleID string
}

type MappingRuleCreateUpdateRequest struct {
	// The name of the token claim.
	ClaimName string
	// The value the claim must have.
	ClaimValue string
	Name       string
}

type MappingRuleCreateUpdateResult struct {
	// The name of the token claim.
	ClaimName string
	// The value the claim must have.
	ClaimValue    string
	Name          string
	MappingRuleID string
}

type MappingRuleFilter struct {
	// The name of the token claim.
	ClaimName Opt[string]
	// The value the claim must have.
	ClaimValue    Opt[string]
	Name          Filter[string]
	MappingRuleID Filter[string]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []MappingRuleFilterFields
}

type MappingRuleFilterFields struct {
	// The name of the token claim.
	ClaimName Opt[string]
	// The value the claim must have.
	ClaimValue    Opt[string]
	Name          Filter[string]
	MappingRuleID Filter[string]
}

type MappingRuleResult struct {
	// The name of the token claim.
	ClaimName string
	// The value the claim must have.
	ClaimValue    string
	Name          string
	MappingRuleID string
}

type MappingRuleSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *MappingRuleFilter
}

type MatchedDecisionRuleItem struct {
	RuleID string
	// The position of the rule in its table, from 1.
	RuleIndex        int32
	EvaluatedOutputs []EvaluatedDecisionOutputItem
}

type MessageCorrelationRequest struct {
	Name string
	// The value that matches a message to a subscription.
	CorrelationKey string
	Variables      JSON
	TenantID       Opt[string]
	// The business id of the instance that the message starts. Running instances receive the message only if they have this
	// id.
	BusinessID Opt[string]
}

type MessageCorrelationResult struct {
	TenantID           string
	MessageKey         MessageKey
	ProcessInstanceKey ProcessInstanceKey
}

type MessagePublicationRequest struct {
	Name string
	// The value that matches a message to a subscription.
	CorrelationKey string
	// How long the message is buffered, in milliseconds.
	TimeToLive int64
	// A unique id. A duplicate is rejected while this message is buffered.
	MessageID Opt[string]
	Variables JSON
	TenantID  Opt[string]
	// The business id of the instance that the message starts. Running instances receive the message only if they have this
	// id.
	BusinessID Opt[string]
}

type MessagePublicationResult struct {
	TenantID   string
	MessageKey MessageKey
}

type MessageSubscriptionFilter struct {
	MessageSubscriptionKey   Filter[MessageSubscriptionKey]
	ProcessDefinitionKey     Filter[ProcessDefinitionKey]
	ProcessDefinitionID      Filter[string]
	ProcessInstanceKey       Filter[ProcessInstanceKey]
	ElementID                Filter[string]
	ElementInstanceKey       Filter[ElementInstanceKey]
	MessageSubscriptionState Filter[MessageSubscriptionState]
	LastUpdatedDate          Filter[time.Time]
	MessageName              Filter[string]
	// The value that matches a message to a subscription.
	CorrelationKey           Filter[string]
	TenantID                 Filter[string]
	MessageSubscriptionType  Filter[MessageSubscriptionType]
	ProcessDefinitionName    Filter[string]
	ProcessDefinitionVersion Filter[int32]
	ToolName                 Filter[string]
	// The element's extension property inbound.type.
	InboundConnectorType Filter[string]
	BusinessID           Filter[string]
}

type MessageSubscriptionResult struct {
	MessageSubscriptionKey MessageSubscriptionKey
	ProcessDefinitionID    string
	ProcessDefinitionKey   Opt[ProcessDefinitionKey]
	ProcessInstanceKey     Opt[ProcessInstanceKey]
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey   Opt[ProcessInstanceKey]
	ElementID                string
	ElementInstanceKey       Opt[ElementInstanceKey]
	MessageSubscriptionState MessageSubscriptionState
	LastUpdatedDate          time.Time
	MessageName              string
	// The value that matches a message to a subscription.
	CorrelationKey          Opt[string]
	MessageSubscriptionType MessageSubscriptionType
	// The element's extension properties whose names start with io.camunda.tool:.
	ToolProperties           map[string]string
	ProcessDefinitionName    Opt[string]
	ProcessDefinitionVersion Opt[int32]
	// The element's extension property io.camunda.tool:name.
	ToolName Opt[string]
	// The element's extension property inbound.type.
	InboundConnectorType Opt[string]
	TenantID             string
	BusinessID           Opt[string]
}

type MessageSubscriptionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *MessageSubscriptionFilter
}

type MessageSubscriptionSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []MessageSubscriptionResult
}

type MessageWaitStateDetails struct {
	WaitStateType string
	MessageName   string
	// The value that matches a message to a subscription.
	CorrelationKey Opt[string]
}

type MigrateProcessInstanceMappingInstruction struct {
	SourceElementID string
	TargetElementID string
}

type ModifyProcessInstanceVariableInstruction struct {
	Variables JSON
	// The element at which to set the variables; the process when empty.
	ScopeID string
}

type OwnAuthorizationSearchResult struct {
	Page                  SearchQueryPageResponse
	Items                 []AuthorizationResult
	AuthorizationsEnabled bool
}

type Partition struct {
	// The number of the partition, from 1.
	PartitionID int32
	Role        PartitionRole
	Health      PartitionHealth
	State       PartitionState
}

type PartitionBackupInfo struct {
	// The number of the partition, from 1.
	PartitionID        int32
	State              StateCode
	FailureReason      Opt[string]
	CreatedAt          Opt[time.Time]
	LastUpdatedAt      Opt[time.Time]
	SnapshotID         Opt[string]
	FirstLogPosition   Opt[int64]
	CheckpointPosition Opt[int64]
	BrokerID           Opt[int32]
	BrokerVersion      Opt[string]
}

type PartitionBackupRange struct {
	// The number of the partition, from 1.
	PartitionID int32
	Start       *PartitionBackupState
	End         *PartitionBackupState
}

type PartitionBackupState struct {
	CheckpointID   int64
	CheckpointType BackupType
	// The number of the partition, from 1.
	PartitionID         Opt[int32]
	CheckpointPosition  int64
	FirstLogPosition    int64
	CheckpointTimestamp time.Time
}

type PartitionCheckpointState struct {
	CheckpointID   int64
	CheckpointType CheckpointType
	// The number of the partition, from 1.
	PartitionID         int32
	CheckpointPosition  int64
	CheckpointTimestamp time.Time
}

type PhysicalTenantBrokerTopology struct {
	BrokerID   string
	Partitions []Partition
}

type PhysicalTenantTopology struct {
	// The isolated engine within the cluster. Tutti has one, "default".
	PhysicalTenantID string
	PartitionsCount  int32
	// The number of replicas of each partition.
	ReplicationFactor int32
	// The last change of the topology.
	LastCompletedChangeID string
	Brokers               []PhysicalTenantBrokerTopology
}

type ProcessDefinitionElementStatisticsQuery struct {
	// The search conditions, all of which must match.
	Filter *ProcessDefinitionStatisticsFilter
}

type ProcessDefinitionElementStatisticsQueryResult struct {
	Items []ProcessElementStatisticsResult
}

type ProcessDefinitionFilter struct {
	Name Filter[string]
	// Only the latest version of each.
	IsLatestVersion Opt[bool]
	ResourceName    Opt[string]
	Version         Opt[int32]
	// The version tag from the model.
	VersionTag           Opt[string]
	ProcessDefinitionID  Filter[string]
	TenantID             Opt[string]
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	// Whether the none start event has a form.
	HasStartForm Opt[bool]
	State        Opt[ProcessDefinitionState]
}

type ProcessDefinitionInstanceStatisticsQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type ProcessDefinitionInstanceStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessDefinitionInstanceStatisticsResult
}

type ProcessDefinitionInstanceStatisticsResult struct {
	ProcessDefinitionID                 string
	TenantID                            string
	LatestProcessDefinitionName         Opt[string]
	HasMultipleVersions                 bool
	ActiveInstancesWithoutIncidentCount int64
	ActiveInstancesWithIncidentCount    int64
}

type ProcessDefinitionInstanceVersionStatisticsFilter struct {
	ProcessDefinitionID string
	TenantID            Opt[string]
}

type ProcessDefinitionInstanceVersionStatisticsQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter ProcessDefinitionInstanceVersionStatisticsFilter
}

type ProcessDefinitionInstanceVersionStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessDefinitionInstanceVersionStatisticsResult
}

type ProcessDefinitionInstanceVersionStatisticsResult struct {
	ProcessDefinitionID                 string
	ProcessDefinitionKey                ProcessDefinitionKey
	ProcessDefinitionName               Opt[string]
	TenantID                            string
	ProcessDefinitionVersion            int32
	ActiveInstancesWithIncidentCount    int64
	ActiveInstancesWithoutIncidentCount int64
}

type ProcessDefinitionMessageSubscriptionStatisticsQuery struct {
	Page Page
	// The search conditions, all of which must match.
	Filter *MessageSubscriptionFilter
}

type ProcessDefinitionMessageSubscriptionStatisticsQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessDefinitionMessageSubscriptionStatisticsResult
}

type ProcessDefinitionMessageSubscriptionStatisticsResult struct {
	ProcessDefinitionID                     string
	TenantID                                string
	ProcessDefinitionKey                    ProcessDefinitionKey
	ProcessInstancesWithActiveSubscriptions int64
	ActiveSubscriptions                     int64
}

type ProcessDefinitionResult struct {
	Name         Opt[string]
	ResourceName string
	Version      int32
	// The version tag from the model.
	VersionTag           Opt[string]
	ProcessDefinitionID  string
	TenantID             string
	ProcessDefinitionKey ProcessDefinitionKey
	// Whether the none start event has a form.
	HasStartForm bool
	State        ProcessDefinitionState
}

type ProcessDefinitionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ProcessDefinitionFilter
}

type ProcessDefinitionSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessDefinitionResult
}

type ProcessDefinitionStatisticsFilter struct {
	StartDate Filter[time.Time]
	EndDate   Filter[time.Time]
	State     Filter[ProcessInstanceState]
	// Whether it has an active incident.
	HasIncident Opt[bool]
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]
	TenantID           Filter[string]
	Variables          []VariableValueFilterProperty
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey]
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey]
	// The former name of batchOperationKey.
	// Only for older clients.
	BatchOperationID  Filter[string]
	BatchOperationKey Filter[string]
	ErrorMessage      Filter[string]
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool]
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState]
	ElementID            Filter[string]
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool]
	// Only instances with an incident of this error.
	IncidentErrorHashCode Filter[int32]
	Tags                  []string
	BusinessID            Filter[string]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []BaseProcessInstanceFilterFields
}

type ProcessDefinitionVariableNameFilter struct {
	Name Filter[string]
}

type ProcessDefinitionVariableNameSearchQuery struct {
	Page Page
	// The search conditions, all of which must match.
	Filter *ProcessDefinitionVariableNameFilter
}

type ProcessDefinitionVariableNameSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessDefinitionVariableNameSearchResult
}

type ProcessDefinitionVariableNameSearchResult struct {
	Name string
}

type ProcessElementStatisticsResult struct {
	ElementID string
	Active    int64
	Canceled  int64
	Incidents int64
	Completed int64
}

type ProcessInstanceBusinessIDAssignmentInstruction struct {
	BusinessID string
}

type ProcessInstanceCallHierarchyEntry struct {
	ProcessInstanceKey    ProcessInstanceKey
	ProcessDefinitionKey  ProcessDefinitionKey
	ProcessDefinitionName string
}

type ProcessInstanceCancellationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

// ProcessInstanceCreationInstruction is a request to start a process instance, by process id or definition key.
// It has one of: processDefinitionKey, processDefinitionId, processDefinitionId and processDefinitionVersionTag.
type ProcessInstanceCreationInstruction struct {
	ProcessDefinitionKey Opt[ProcessDefinitionKey]
	// Ignored, because the key determines the version.
	ProcessDefinitionVersion int32
	Variables                JSON
	// Elements to start at, instead of the none start event.
	StartInstructions []ProcessInstanceCreationStartInstruction
	// Instructions that apply while the instance runs.
	RuntimeInstructions []ProcessInstanceCreationRuntimeInstruction
	TenantID            Opt[string]
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
	// Whether to respond only when the instance has completed.
	AwaitCompletion bool
	// How long to wait for the response, in milliseconds. Zero selects the server's default.
	RequestTimeout int64
	// The variables to return when awaiting; all of the root scope if omitted.
	FetchVariables      []string
	Tags                []string
	BusinessID          Opt[string]
	ProcessDefinitionID Opt[string]
	// Selects the most recently deployed version with this tag.
	ProcessDefinitionVersionTag Opt[string]
}

// ProcessInstanceCreationRuntimeInstruction is an instruction that applies while the instance runs.
// Type selects the variant: "TERMINATE_PROCESS_INSTANCE".
type ProcessInstanceCreationRuntimeInstruction struct {
	Type Opt[string]
	// The element after which the instance ends.
	AfterElementID Opt[string]
}

// ProcessInstanceCreationStartInstruction is an element to start at, instead of the none start event.
type ProcessInstanceCreationStartInstruction struct {
	ElementID string
}

type ProcessInstanceDeletionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceElementStatisticsQueryResult struct {
	Items []ProcessElementStatisticsResult
}

type ProcessInstanceFilter struct {
	StartDate Filter[time.Time]
	EndDate   Filter[time.Time]
	State     Filter[ProcessInstanceState]
	// Whether it has an active incident.
	HasIncident Opt[bool]
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]
	TenantID           Filter[string]
	Variables          []VariableValueFilterProperty
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey]
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey]
	// The former name of batchOperationKey.
	// Only for older clients.
	BatchOperationID  Filter[string]
	BatchOperationKey Filter[string]
	ErrorMessage      Filter[string]
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool]
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState]
	ElementID            Filter[string]
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool]
	// Only instances with an incident of this error.
	IncidentErrorHashCode       Filter[int32]
	Tags                        []string
	BusinessID                  Filter[string]
	ProcessDefinitionID         Filter[string]
	ProcessDefinitionName       Filter[string]
	ProcessDefinitionVersion    Filter[int32]
	ProcessDefinitionVersionTag Filter[string]
	ProcessDefinitionKey        Filter[ProcessDefinitionKey]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []ProcessInstanceFilterFields
}

type ProcessInstanceFilterFields struct {
	StartDate Filter[time.Time]
	EndDate   Filter[time.Time]
	State     Filter[ProcessInstanceState]
	// Whether it has an active incident.
	HasIncident Opt[bool]
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate      Filter[time.Time]
	TenantID           Filter[string]
	Variables          []VariableValueFilterProperty
	ProcessInstanceKey Filter[ProcessInstanceKey]
	// The instance that called this one.
	ParentProcessInstanceKey Filter[ProcessInstanceKey]
	// The call activity that called this one.
	ParentElementInstanceKey Filter[ElementInstanceKey]
	// The former name of batchOperationKey.
	// Only for older clients.
	BatchOperationID  Filter[string]
	BatchOperationKey Filter[string]
	ErrorMessage      Filter[string]
	// Whether a job of the instance failed and may be tried again.
	HasRetriesLeft Opt[bool]
	// Only instances with an element in this state.
	ElementInstanceState Filter[ElementInstanceState]
	ElementID            Filter[string]
	// Only instances with an element that has an incident.
	HasElementInstanceIncident Opt[bool]
	// Only instances with an incident of this error.
	IncidentErrorHashCode       Filter[int32]
	Tags                        []string
	BusinessID                  Filter[string]
	ProcessDefinitionID         Filter[string]
	ProcessDefinitionName       Filter[string]
	ProcessDefinitionVersion    Filter[int32]
	ProcessDefinitionVersionTag Filter[string]
	ProcessDefinitionKey        Filter[ProcessDefinitionKey]
}

type ProcessInstanceIncidentResolutionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceMigrationBatchOperationPlan struct {
	TargetProcessDefinitionKey ProcessDefinitionKey
	// The mapping from source elements to target elements.
	MappingInstructions []MigrateProcessInstanceMappingInstruction
}

type ProcessInstanceMigrationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter        ProcessInstanceFilter
	MigrationPlan ProcessInstanceMigrationBatchOperationPlan
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceMigrationInstruction struct {
	TargetProcessDefinitionKey ProcessDefinitionKey
	// The mapping from source elements to target elements.
	MappingInstructions []MigrateProcessInstanceMappingInstruction
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceModificationActivateInstruction struct {
	ElementID            string
	VariableInstructions []ModifyProcessInstanceVariableInstruction
	// The scope in which to activate, when there may be several.
	AncestorElementInstanceKey Opt[ElementInstanceKey]
}

type ProcessInstanceModificationBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// The tokens to move.
	MoveInstructions []ProcessInstanceModificationMoveBatchOperationInstruction
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceModificationInstruction struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
	// The elements to activate.
	ActivateInstructions []ProcessInstanceModificationActivateInstruction
	// The tokens to move.
	MoveInstructions []ProcessInstanceModificationMoveInstruction
	// The element instances to terminate.
	TerminateInstructions []ProcessInstanceModificationTerminateInstruction
}

type ProcessInstanceModificationMoveBatchOperationInstruction struct {
	SourceElementID string
	TargetElementID string
}

type ProcessInstanceModificationMoveInstruction struct {
	SourceElementInstruction SourceElementInstruction
	TargetElementID          string
	AncestorScopeInstruction *AncestorScopeInstruction
	VariableInstructions     []ModifyProcessInstanceVariableInstruction
}

// ProcessInstanceModificationTerminateInstruction is an instruction to terminate one or all instances of an element.
// It has one of: elementId, elementInstanceKey.
type ProcessInstanceModificationTerminateInstruction struct {
	ElementID          Opt[string]
	ElementInstanceKey Opt[ElementInstanceKey]
}

type ProcessInstanceReference struct {
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
}

type ProcessInstanceResult struct {
	ProcessDefinitionID         string
	ProcessDefinitionName       Opt[string]
	ProcessDefinitionVersion    int32
	ProcessDefinitionVersionTag Opt[string]
	StartDate                   time.Time
	EndDate                     Opt[time.Time]
	State                       ProcessInstanceState
	// When the instance was suspended; set only while it is suspended.
	SuspendedDate Opt[time.Time]
	// Whether it has an active incident.
	HasIncident          bool
	TenantID             string
	ProcessInstanceKey   ProcessInstanceKey
	ProcessDefinitionKey ProcessDefinitionKey
	// The instance that called this one.
	ParentProcessInstanceKey Opt[ProcessInstanceKey]
	// The call activity that called this one.
	ParentElementInstanceKey Opt[ElementInstanceKey]
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	Tags                   []string
	BusinessID             Opt[string]
}

type ProcessInstanceResumptionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ProcessInstanceFilter
}

type ProcessInstanceSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ProcessInstanceResult
}

type ProcessInstanceSequenceFlowResult struct {
	SequenceFlowID     string
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	ProcessDefinitionKey   ProcessDefinitionKey
	ProcessDefinitionID    string
	ElementID              string
	TenantID               string
}

type ProcessInstanceSequenceFlowsQueryResult struct {
	Items []ProcessInstanceSequenceFlowResult
}

type ProcessInstanceSuspensionBatchOperationRequest struct {
	// The search conditions, all of which must match.
	Filter ProcessInstanceFilter
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type ProcessInstanceWaitStateStatisticsQueryResult struct {
	Items []ProcessInstanceWaitStateStatisticsResult
}

type ProcessInstanceWaitStateStatisticsResult struct {
	ElementID    string
	WaitingCount int64
}

type RebalanceCancellationResponse struct {
	WasRunning bool
}

type ResolvedSecret struct {
	Reference string
	Value     string
}

type ResourceFilter struct {
	ResourceKey  Filter[ResourceKey]
	ResourceName Filter[string]
	// The id of a resource, or * for all.
	ResourceID Filter[string]
	Version    Filter[int32]
	// The version tag from the model.
	VersionTag    Filter[string]
	DeploymentKey Filter[DeploymentKey]
	TenantID      Opt[string]
}

type ResourceResult struct {
	ResourceName string
	Version      int32
	// The version tag from the model.
	VersionTag Opt[string]
	// The id of a resource, or * for all.
	ResourceID  string
	TenantID    string
	ResourceKey ResourceKey
}

type ResourceSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *ResourceFilter
}

type ResourceSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []ResourceResult
}

type RestoreBrokerStatus struct {
	BrokerID            string
	PartitionsRestored  int32
	PartitionsToRestore int32
	Partitions          []RestorePartitionStatus
}

type RestorePartitionStatus struct {
	// The number of the partition, from 1.
	PartitionID int32
	State       RestorePartitionStatusState
	BackupIDs   []int64
	CompletedAt Opt[time.Time]
}

type RestoreRequest struct {
	From      Opt[time.Time]
	To        Opt[time.Time]
	BackupIDs []int64
}

type RestoreStatusResponse struct {
	Status    RestoreStatusStatus
	ChangeID  string
	StartedAt Opt[time.Time]
	Brokers   []RestoreBrokerStatus
}

type ResumeProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type RoleClientResult struct {
	ClientID string
}

type RoleClientSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type RoleClientSearchResult struct {
	Page  SearchQueryPageResponse
	Items []RoleClientResult
}

type RoleCreateRequest struct {
	RoleID      string
	Name        string
	Description Opt[string]
}

type RoleCreateResult struct {
	RoleID      string
	Name        string
	Description Opt[string]
}

type RoleFilter struct {
	RoleID Filter[string]
	Name   Filter[string]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []RoleFilterFields
}

type RoleFilterFields struct {
	RoleID Filter[string]
	Name   Filter[string]
}

type RoleGroupResult struct {
	GroupID string
}

type RoleGroupSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type RoleGroupSearchResult struct {
	Page  SearchQueryPageResponse
	Items []RoleGroupResult
}

type RoleMappingRuleSearchResult struct {
	Page  SearchQueryPageResponse
	Items []MappingRuleResult
}

type RoleResult struct {
	Name        string
	RoleID      string
	Description Opt[string]
}

type RoleSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *RoleFilter
}

type RoleSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []RoleResult
}

type RoleUpdateRequest struct {
	Name        string
	Description Opt[string]
}

type RoleUpdateResult struct {
	Name        string
	Description Opt[string]
	RoleID      string
}

type RoleUserResult struct {
	Username string
}

type RoleUserSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type RoleUserSearchResult struct {
	Page  SearchQueryPageResponse
	Items []RoleUserResult
}

type RuntimeBackupState struct {
	CheckpointStates []PartitionCheckpointState
	BackupStates     []PartitionBackupState
	Ranges           []PartitionBackupRange
}

// SearchQueryPageResponse is the total count and the cursors of a result page.
type SearchQueryPageResponse struct {
	// The number of matching items, capped at a limit.
	TotalItems int64
	// Whether totalItems was capped.
	HasMoreTotalItems bool
	// The cursor for requesting the previous page; null if this page is empty.
	StartCursor Opt[string]
	// The cursor for requesting the next page; null if this page is empty.
	EndCursor Opt[string]
}

type SecretListRequest struct {
}

type SecretListResult struct {
	// Secret references, such as camunda.secrets.API_KEY.
	References []string
}

type SecretResolutionError struct {
	Reference string
	Code      SecretErrorCode
	Message   string
}

type SecretResolveRequest struct {
	// Secret references, such as camunda.secrets.API_KEY.
	References []string
}

type SecretResolveResult struct {
	Resolved []ResolvedSecret
	// Errors of the batch operation as a whole.
	Errors []SecretResolutionError
}

// SessionFilter: Selects sessions.
type SessionFilter struct {
	// The user who logged in.
	Username Filter[string]
	// The IP address from which the user logged in.
	IPAddress Filter[string]
}

// SessionResult: Describes a login in a browser.
type SessionResult struct {
	SessionID string
	// The user who logged in.
	Username string
	// When the user logged in.
	CreationDate time.Time
	// When the session ends at the latest.
	ExpirationDate time.Time
	// The IP address from which the user logged in.
	IPAddress string
	// The first 256 bytes of the browser's User-Agent header at login.
	UserAgent string
	// Whether this request uses the session.
	IsCurrent bool
}

type SessionSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *SessionFilter
}

type SessionSearchResult struct {
	Page  SearchQueryPageResponse
	Items []SessionResult
}

type SetVariableRequest struct {
	Variables JSON
	// Whether to write the variables to this scope without propagating them.
	Local bool
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type SignalBroadcastRequest struct {
	SignalName string
	Variables  JSON
	TenantID   Opt[string]
}

type SignalBroadcastResult struct {
	TenantID  string
	SignalKey SignalKey
}

type SignalWaitStateDetails struct {
	WaitStateType string
	SignalName    string
}

// SourceElementInstruction is the source of a move: one or all instances of an element.
// SourceType selects the variant: "byId", "byKey".
type SourceElementInstruction struct {
	SourceType               Opt[string]
	SourceElementID          Opt[string]
	SourceElementInstanceKey Opt[ElementInstanceKey]
}

// StatusMetric is a count, and when it last changed.
type StatusMetric struct {
	Count         int64
	LastUpdatedAt Opt[time.Time]
}

type SuspendProcessInstanceRequest struct {
	// A positive number that is accepted for compatibility. It is not stored and has no effect.
	OperationReference Opt[int64]
}

type SystemConfigurationResponse struct {
	JobMetrics     JobMetricsConfigurationResponse
	Components     ComponentsConfigurationResponse
	Deployment     DeploymentConfigurationResponse
	Authentication AuthenticationConfigurationResponse
	Cloud          CloudConfigurationResponse
}

type TakeHistoryBackupRequest struct {
	BackupID int64
}

type TakeHistoryBackupResponse struct {
	BackupID           int64
	ScheduledSnapshots []string
}

type TakeRuntimeBackupRequest struct {
	BackupID Opt[int64]
}

type TakeRuntimeBackupResponse struct {
	BackupID int64
}

type TenantClientSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type TenantCreateRequest struct {
	TenantID    string
	Name        string
	Description Opt[string]
}

type TenantCreateResult struct {
	TenantID    string
	Name        string
	Description Opt[string]
}

type TenantFilter struct {
	TenantID Opt[string]
	Name     Opt[string]
}

type TenantGroupResult struct {
	GroupID string
}

type TenantGroupSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type TenantGroupSearchResult struct {
	Page  SearchQueryPageResponse
	Items []TenantGroupResult
}

type TenantResult struct {
	Name        string
	TenantID    string
	Description Opt[string]
}

type TenantSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *TenantFilter
}

type TenantSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []TenantResult
}

type TenantUpdateRequest struct {
	Name        string
	Description Opt[string]
}

type TenantUpdateResult struct {
	TenantID    string
	Name        string
	Description Opt[string]
}

type TenantUserSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
}

type TimerWaitStateDetails struct {
	WaitStateType string
	// When the timer fires, in milliseconds since 1970.
	DueDate Opt[int64]
	// 0 for a timer that fires once, -1 for an endless cycle.
	Repetitions Opt[int32]
}

type TopologyResponse struct {
	Brokers         []BrokerInfo
	ClusterID       Opt[string]
	ClusterSize     int32
	PartitionsCount int32
	// The number of replicas of each partition.
	ReplicationFactor int32
	// The version of the server.
	GatewayVersion string
	// The last change of the topology.
	LastCompletedChangeID string
}

type UpdateClusterVariableRequest struct {
	// Any JSON value.
	Value JSON
	// Replaces all metadata. If omitted, the metadata is kept.
	Metadata map[string]JSON
}

type UpdateGlobalTaskListenerRequest struct {
	// The type of the jobs.
	Type string
	// How often a job may be tried.
	Retries Opt[int32]
	// Whether the listener runs after those of the task's model, instead of before.
	AfterNonGlobal Opt[bool]
	// Listeners of a higher priority run first.
	Priority Opt[int32]
	// The events the listener is for.
	EventTypes []GlobalTaskListenerEventType
}

type UsageMetricsResponse struct {
	ProcessInstances  int64
	DecisionInstances int64
	Assignees         int64
	// How many tenants had any activity.
	ActiveTenants int64
	Tenants       map[string]UsageMetricsResponseItem
}

type UsageMetricsResponseItem struct {
	ProcessInstances  int64
	DecisionInstances int64
	Assignees         int64
}

type UserCreateResult struct {
	Username string
	Name     Opt[string]
	Email    Opt[string]
}

type UserFilter struct {
	Username Filter[string]
	Name     Filter[string]
	Email    Filter[string]
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []UserFilterFields
}

type UserFilterFields struct {
	Username Filter[string]
	Name     Filter[string]
	Email    Filter[string]
}

type UserRequest struct {
	Password string
	Username string
	Name     Opt[string]
	Email    Opt[string]
}

type UserResult struct {
	Username string
	Name     Opt[string]
	Email    Opt[string]
}

type UserSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *UserFilter
}

type UserSearchResult struct {
	Page  SearchQueryPageResponse
	Items []UserResult
}

type UserTaskAssignmentRequest struct {
	Assignee Opt[string]
	// Whether to replace an existing assignee. The default is true.
	AllowOverride Opt[bool]
	// A custom action name that is passed to task listeners.
	Action Opt[string]
}

type UserTaskAuditLogFilter struct {
	OperationType Filter[AuditLogOperationType]
	Result        Filter[AuditLogResultEnum]
	Timestamp     Filter[time.Time]
	ActorType     Filter[AuditLogActorType]
	// The username or client id of the actor.
	ActorID Filter[string]
}

type UserTaskAuditLogSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *UserTaskAuditLogFilter
}

type UserTaskCompletionRequest struct {
	Variables JSON
	// A custom action name that is passed to task listeners.
	Action Opt[string]
}

type UserTaskEffectiveVariableSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *UserTaskVariableFilter
}

type UserTaskFilter struct {
	State      Filter[UserTaskState]
	Assignee   Filter[string]
	BusinessID Filter[string]
	Priority   Filter[int32]
	ElementID  Opt[string]
	Name       Filter[string]
	// A group whose members may claim the task.
	CandidateGroup Filter[string]
	// A user who may claim the task.
	CandidateUser       Filter[string]
	TenantID            Filter[string]
	ProcessDefinitionID Filter[string]
	CreationDate        Filter[time.Time]
	CompletionDate      Filter[time.Time]
	// When to look at the task again.
	FollowUpDate Filter[time.Time]
	// When the task is due.
	DueDate Filter[time.Time]
	// Conditions on variables of the process instance.
	ProcessInstanceVariables []VariableValueFilterProperty
	// Conditions on local variables of the task.
	LocalVariables       []VariableValueFilterProperty
	UserTaskKey          Opt[UserTaskKey]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	ElementInstanceKey   Opt[ElementInstanceKey]
	Tags                 []string
	// Alternative filters. At least one must match, in addition to the other conditions.
	Or []UserTaskFilterFields
}

type UserTaskFilterFields struct {
	State      Filter[UserTaskState]
	Assignee   Filter[string]
	BusinessID Filter[string]
	Priority   Filter[int32]
	ElementID  Opt[string]
	Name       Filter[string]
	// A group whose members may claim the task.
	CandidateGroup Filter[string]
	// A user who may claim the task.
	CandidateUser       Filter[string]
	TenantID            Filter[string]
	ProcessDefinitionID Filter[string]
	CreationDate        Filter[time.Time]
	CompletionDate      Filter[time.Time]
	// When to look at the task again.
	FollowUpDate Filter[time.Time]
	// When the task is due.
	DueDate Filter[time.Time]
	// Conditions on variables of the process instance.
	ProcessInstanceVariables []VariableValueFilterProperty
	// Conditions on local variables of the task.
	LocalVariables       []VariableValueFilterProperty
	UserTaskKey          Opt[UserTaskKey]
	ProcessDefinitionKey Filter[ProcessDefinitionKey]
	ProcessInstanceKey   Filter[ProcessInstanceKey]
	ElementInstanceKey   Opt[ElementInstanceKey]
	Tags                 []string
}

type UserTaskProperties struct {
	// A custom action name that is passed to task listeners.
	Action   string
	Assignee Opt[string]
	// The groups whose members may claim the task.
	CandidateGroups []string
	// The users who may claim the task.
	CandidateUsers []string
	// The names of the attributes that the transition changes.
	ChangedAttributes []string
	// When the task is due.
	DueDate Opt[string]
	// When to look at the task again.
	FollowUpDate Opt[string]
	FormKey      Opt[FormKey]
	// From 0 to 100; the higher, the more urgent.
	Priority    Opt[int32]
	UserTaskKey Opt[UserTaskKey]
}

type UserTaskResult struct {
	Name      Opt[string]
	State     UserTaskState
	Assignee  Opt[string]
	ElementID string
	// The groups whose members may claim the task.
	CandidateGroups []string
	// The users who may claim the task.
	CandidateUsers      []string
	ProcessDefinitionID string
	CreationDate        time.Time
	CompletionDate      Opt[time.Time]
	// When to look at the task again.
	FollowUpDate Opt[time.Time]
	// When the task is due.
	DueDate  Opt[time.Time]
	TenantID string
	// The model's reference to an external form.
	ExternalFormReference    Opt[string]
	ProcessDefinitionVersion int32
	// The task headers defined in the model.
	CustomHeaders map[string]string
	// From 0 to 100; the higher, the more urgent.
	Priority             int32
	UserTaskKey          UserTaskKey
	ElementInstanceKey   ElementInstanceKey
	ProcessName          Opt[string]
	ProcessDefinitionKey ProcessDefinitionKey
	ProcessInstanceKey   ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	BusinessID             Opt[string]
	FormKey                Opt[FormKey]
	Tags                   []string
}

type UserTaskSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *UserTaskFilter
}

type UserTaskSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []UserTaskResult
}

type UserTaskUpdateRequest struct {
	Changeset *Changeset
	// A custom action name that is passed to task listeners.
	Action Opt[string]
}

type UserTaskVariableFilter struct {
	Name Filter[string]
}

type UserTaskVariableSearchQueryRequest struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *UserTaskVariableFilter
}

type UserTaskWaitStateDetails struct {
	WaitStateType string
	TaskKey       UserTaskKey
	// When the task is due.
	DueDate Opt[time.Time]
}

type UserUpdateRequest struct {
	Password Opt[string]
	Name     Opt[string]
	Email    Opt[string]
}

type VariableFilter struct {
	Name     Filter[string]
	Value    Filter[string]
	TenantID Opt[string]
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated Opt[bool]
	VariableKey Filter[VariableKey]
	// The process instance or element instance that holds the variable.
	ScopeKey           Filter[ScopeKey]
	ProcessInstanceKey Filter[ProcessInstanceKey]
}

type VariableResult struct {
	Name        string
	TenantID    string
	VariableKey VariableKey
	// The process instance or element instance that holds the variable.
	ScopeKey           ScopeKey
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	// The value as JSON text.
	Value string
}

type VariableSearchQuery struct {
	Page Page
	// The sort criteria, in order of precedence.
	Sort []SortField
	// The search conditions, all of which must match.
	Filter *VariableFilter
}

type VariableSearchQueryResult struct {
	Page  SearchQueryPageResponse
	Items []VariableSearchResult
}

type VariableSearchResult struct {
	Name        string
	TenantID    string
	VariableKey VariableKey
	// The process instance or element instance that holds the variable.
	ScopeKey           ScopeKey
	ProcessInstanceKey ProcessInstanceKey
	// The root instance of the call hierarchy; null if unknown.
	RootProcessInstanceKey Opt[ProcessInstanceKey]
	// The value as JSON text, possibly truncated.
	Value string
	// Whether the value was truncated. Get the variable to read the full value.
	IsTruncated bool
}

// VariableValueFilterProperty is a condition on a variable. Values are compared as JSON text, so strings include their
// quotes.
type VariableValueFilterProperty struct {
	Name  string
	Value Filter[string]
}

// WaitStateDetails is a union. It is one of [JobWaitStateDetails], [MessageWaitStateDetails],
// [UserTaskWaitStateDetails], [TimerWaitStateDetails], [SignalWaitStateDetails] or [ConditionWaitStateDetails].
type WaitStateDetails struct{ Variant }
