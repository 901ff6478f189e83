// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

// AgentDefinitionKey identifies the agent of one element in one version of a process.
type AgentDefinitionKey int64

// AgentHistoryItemKey identifies an item of an agent's history.
type AgentHistoryItemKey int64

// AgentInstanceKey identifies an agent instance.
type AgentInstanceKey int64

// AuditLogKey identifies an entry of the audit log.
type AuditLogKey int64

// AuthorizationKey identifies an authorization.
type AuthorizationKey int64

// ConditionalEvaluationKey identifies an evaluation of conditions.
type ConditionalEvaluationKey int64

// DecisionDefinitionKey identifies a version of a decision.
type DecisionDefinitionKey int64

// DecisionEvaluationKey identifies an evaluation of decisions.
type DecisionEvaluationKey int64

// DecisionInstanceKey identifies an evaluation of decisions.
type DecisionInstanceKey int64

// DecisionRequirementsKey identifies a version of a decision requirements graph.
type DecisionRequirementsKey int64

// DeploymentKey identifies a deployment.
type DeploymentKey int64

// ElementInstanceKey identifies an element instance.
type ElementInstanceKey int64

// FormKey identifies a version of a form.
type FormKey int64

// IncidentKey identifies an incident.
type IncidentKey int64

// JobKey identifies a job.
type JobKey int64

// MessageKey identifies a message.
type MessageKey int64

// MessageSubscriptionKey identifies a message subscription.
type MessageSubscriptionKey int64

// ProcessDefinitionKey identifies a version of a process.
type ProcessDefinitionKey int64

// ProcessInstanceKey identifies a process instance.
type ProcessInstanceKey int64

// ResourceKey identifies a deployed process, decision requirements graph, form or file.
type ResourceKey int64

// ScopeKey identifies a scope of variables: a process instance or an element instance.
type ScopeKey int64

// SignalKey identifies a broadcast of a signal.
type SignalKey int64

// UserTaskKey identifies a user task.
type UserTaskKey int64

// VariableKey identifies a variable.
type VariableKey int64

// AgentDefinitionType: One of the values below.
type AgentDefinitionType string

const (
	AgentDefinitionTypeAiAgentSubProcess AgentDefinitionType = "AI_AGENT_SUB_PROCESS"
	AgentDefinitionTypeAiAgentTask       AgentDefinitionType = "AI_AGENT_TASK"
	AgentDefinitionTypeExternalAgent     AgentDefinitionType = "EXTERNAL_AGENT"
)

var valuesOfAgentDefinitionType = []string{"AI_AGENT_SUB_PROCESS", "AI_AGENT_TASK", "EXTERNAL_AGENT"}

// Valid reports whether the contract defines the value.
func (v AgentDefinitionType) Valid() bool { return isEnumValue(valuesOfAgentDefinitionType, string(v)) }

// AgentInstanceHistoryCommitStatus: One of the values below.
type AgentInstanceHistoryCommitStatus string

const (
	AgentInstanceHistoryCommitStatusCommitted AgentInstanceHistoryCommitStatus = "COMMITTED"
	AgentInstanceHistoryCommitStatusPending   AgentInstanceHistoryCommitStatus = "PENDING"
	AgentInstanceHistoryCommitStatusDiscarded AgentInstanceHistoryCommitStatus = "DISCARDED"
)

var valuesOfAgentInstanceHistoryCommitStatus = []string{"COMMITTED", "PENDING", "DISCARDED"}

// Valid reports whether the contract defines the value.
func (v AgentInstanceHistoryCommitStatus) Valid() bool {
	return isEnumValue(valuesOfAgentInstanceHistoryCommitStatus, string(v))
}

// AgentInstanceHistoryRole: One of the values below.
type AgentInstanceHistoryRole string

const (
	AgentInstanceHistoryRoleUser          AgentInstanceHistoryRole = "USER"
	AgentInstanceHistoryRoleAssistant     AgentInstanceHistoryRole = "ASSISTANT"
	AgentInstanceHistoryRoleToolResult    AgentInstanceHistoryRole = "TOOL_RESULT"
	AgentInstanceHistoryRoleConfiguration AgentInstanceHistoryRole = "CONFIGURATION"
)

var valuesOfAgentInstanceHistoryRole = []string{"USER", "ASSISTANT", "TOOL_RESULT", "CONFIGURATION"}

// Valid reports whether the contract defines the value.
func (v AgentInstanceHistoryRole) Valid() bool {
	return isEnumValue(valuesOfAgentInstanceHistoryRole, string(v))
}

// AgentInstanceStatus: One of the values below.
type AgentInstanceStatus string

const (
	AgentInstanceStatusUnknown       AgentInstanceStatus = "UNKNOWN"
	AgentInstanceStatusCompleted     AgentInstanceStatus = "COMPLETED"
	AgentInstanceStatusIdle          AgentInstanceStatus = "IDLE"
	AgentInstanceStatusInitializing  AgentInstanceStatus = "INITIALIZING"
	AgentInstanceStatusThinking      AgentInstanceStatus = "THINKING"
	AgentInstanceStatusToolCalling   AgentInstanceStatus = "TOOL_CALLING"
	AgentInstanceStatusToolDiscovery AgentInstanceStatus = "TOOL_DISCOVERY"
)

var valuesOfAgentInstanceStatus = []string{"UNKNOWN", "COMPLETED", "IDLE", "INITIALIZING", "THINKING", "TOOL_CALLING", "TOOL_DISCOVERY"}

// Valid reports whether the contract defines the value.
func (v AgentInstanceStatus) Valid() bool { return isEnumValue(valuesOfAgentInstanceStatus, string(v)) }

// AgentInstanceUpdateStatus: One of the values below.
type AgentInstanceUpdateStatus string

const (
	AgentInstanceUpdateStatusIdle          AgentInstanceUpdateStatus = "IDLE"
	AgentInstanceUpdateStatusThinking      AgentInstanceUpdateStatus = "THINKING"
	AgentInstanceUpdateStatusToolCalling   AgentInstanceUpdateStatus = "TOOL_CALLING"
	AgentInstanceUpdateStatusToolDiscovery AgentInstanceUpdateStatus = "TOOL_DISCOVERY"
)

var valuesOfAgentInstanceUpdateStatus = []string{"IDLE", "THINKING", "TOOL_CALLING", "TOOL_DISCOVERY"}

// Valid reports whether the contract defines the value.
func (v AgentInstanceUpdateStatus) Valid() bool {
	return isEnumValue(valuesOfAgentInstanceUpdateStatus, string(v))
}

// AuditLogActorType is the actor type of an audit log entry.
type AuditLogActorType string

const (
	AuditLogActorTypeAnonymous AuditLogActorType = "ANONYMOUS"
	AuditLogActorTypeClient    AuditLogActorType = "CLIENT"
	AuditLogActorTypeUnknown   AuditLogActorType = "UNKNOWN"
	AuditLogActorTypeUser      AuditLogActorType = "USER"
)

var valuesOfAuditLogActorType = []string{"ANONYMOUS", "CLIENT", "UNKNOWN", "USER"}

// Valid reports whether the contract defines the value.
func (v AuditLogActorType) Valid() bool { return isEnumValue(valuesOfAuditLogActorType, string(v)) }

// AuditLogCategory is the category of an audit log entry.
type AuditLogCategory string

const (
	AuditLogCategoryAdmin             AuditLogCategory = "ADMIN"
	AuditLogCategoryDeployedResources AuditLogCategory = "DEPLOYED_RESOURCES"
	AuditLogCategoryUserTasks         AuditLogCategory = "USER_TASKS"
)

var valuesOfAuditLogCategory = []string{"ADMIN", "DEPLOYED_RESOURCES", "USER_TASKS"}

// Valid reports whether the contract defines the value.
func (v AuditLogCategory) Valid() bool { return isEnumValue(valuesOfAuditLogCategory, string(v)) }

// AuditLogEntityType is the entity type of an audit log entry.
type AuditLogEntityType string

const (
	AuditLogEntityTypeAuthorization   AuditLogEntityType = "AUTHORIZATION"
	AuditLogEntityTypeBatch           AuditLogEntityType = "BATCH"
	AuditLogEntityTypeDecision        AuditLogEntityType = "DECISION"
	AuditLogEntityTypeGroup           AuditLogEntityType = "GROUP"
	AuditLogEntityTypeIncident        AuditLogEntityType = "INCIDENT"
	AuditLogEntityTypeJob             AuditLogEntityType = "JOB"
	AuditLogEntityTypeMappingRule     AuditLogEntityType = "MAPPING_RULE"
	AuditLogEntityTypeProcessInstance AuditLogEntityType = "PROCESS_INSTANCE"
	AuditLogEntityTypeResource        AuditLogEntityType = "RESOURCE"
	AuditLogEntityTypeRole            AuditLogEntityType = "ROLE"
	AuditLogEntityTypeTenant          AuditLogEntityType = "TENANT"
	AuditLogEntityTypeUser            AuditLogEntityType = "USER"
	AuditLogEntityTypeUserTask        AuditLogEntityType = "USER_TASK"
	AuditLogEntityTypeVariable        AuditLogEntityType = "VARIABLE"
	AuditLogEntityTypeClient          AuditLogEntityType = "CLIENT"
)

var valuesOfAuditLogEntityType = []string{"AUTHORIZATION", "BATCH", "DECISION", "GROUP", "INCIDENT", "JOB", "MAPPING_RULE", "PROCESS_INSTANCE", "RESOURCE", "ROLE", "TENANT", "USER", "USER_TASK", "VARIABLE", "CLIENT"}

// Valid reports whether the contract defines the value.
func (v AuditLogEntityType) Valid() bool { return isEnumValue(valuesOfAuditLogEntityType, string(v)) }

// AuditLogOperationType is the operation of an audit log entry.
type AuditLogOperationType string

const (
	AuditLogOperationTypeAssign   AuditLogOperationType = "ASSIGN"
	AuditLogOperationTypeCancel   AuditLogOperationType = "CANCEL"
	AuditLogOperationTypeComplete AuditLogOperationType = "COMPLETE"
	AuditLogOperationTypeCreate   AuditLogOperationType = "CREATE"
	AuditLogOperationTypeDelete   AuditLogOperationType = "DELETE"
	AuditLogOperationTypeEvaluate AuditLogOperationType = "EVALUATE"
	AuditLogOperationTypeMigrate  AuditLogOperationType = "MIGRATE"
	AuditLogOperationTypeModify   AuditLogOperationType = "MODIFY"
	AuditLogOperationTypeResolve  AuditLogOperationType = "RESOLVE"
	AuditLogOperationTypeResume   AuditLogOperationType = "RESUME"
	AuditLogOperationTypeSuspend  AuditLogOperationType = "SUSPEND"
	AuditLogOperationTypeUnassign AuditLogOperationType = "UNASSIGN"
	AuditLogOperationTypeUnknown  AuditLogOperationType = "UNKNOWN"
	AuditLogOperationTypeUpdate   AuditLogOperationType = "UPDATE"
)

var valuesOfAuditLogOperationType = []string{"ASSIGN", "CANCEL", "COMPLETE", "CREATE", "DELETE", "EVALUATE", "MIGRATE", "MODIFY", "RESOLVE", "RESUME", "SUSPEND", "UNASSIGN", "UNKNOWN", "UPDATE"}

// Valid reports whether the contract defines the value.
func (v AuditLogOperationType) Valid() bool {
	return isEnumValue(valuesOfAuditLogOperationType, string(v))
}

// AuditLogResultEnum is the result of an audited operation.
type AuditLogResultEnum string

const (
	AuditLogResultEnumFail    AuditLogResultEnum = "FAIL"
	AuditLogResultEnumSuccess AuditLogResultEnum = "SUCCESS"
)

var valuesOfAuditLogResultEnum = []string{"FAIL", "SUCCESS"}

// Valid reports whether the contract defines the value.
func (v AuditLogResultEnum) Valid() bool { return isEnumValue(valuesOfAuditLogResultEnum, string(v)) }

// BackupType: One of the values below.
type BackupType string

const (
	BackupTypeManualBackup    BackupType = "MANUAL_BACKUP"
	BackupTypeScheduledBackup BackupType = "SCHEDULED_BACKUP"
)

var valuesOfBackupType = []string{"MANUAL_BACKUP", "SCHEDULED_BACKUP"}

// Valid reports whether the contract defines the value.
func (v BackupType) Valid() bool { return isEnumValue(valuesOfBackupType, string(v)) }

// BatchOperationErrorType: One of the values below.
type BatchOperationErrorType string

const (
	BatchOperationErrorTypeQueryFailed              BatchOperationErrorType = "QUERY_FAILED"
	BatchOperationErrorTypeResultBufferSizeExceeded BatchOperationErrorType = "RESULT_BUFFER_SIZE_EXCEEDED"
)

var valuesOfBatchOperationErrorType = []string{"QUERY_FAILED", "RESULT_BUFFER_SIZE_EXCEEDED"}

// Valid reports whether the contract defines the value.
func (v BatchOperationErrorType) Valid() bool {
	return isEnumValue(valuesOfBatchOperationErrorType, string(v))
}

// BatchOperationItemResponseState: One of the values below.
type BatchOperationItemResponseState string

const (
	BatchOperationItemResponseStateActive    BatchOperationItemResponseState = "ACTIVE"
	BatchOperationItemResponseStateCompleted BatchOperationItemResponseState = "COMPLETED"
	BatchOperationItemResponseStateSkipped   BatchOperationItemResponseState = "SKIPPED"
	BatchOperationItemResponseStateCanceled  BatchOperationItemResponseState = "CANCELED"
	BatchOperationItemResponseStateFailed    BatchOperationItemResponseState = "FAILED"
)

var valuesOfBatchOperationItemResponseState = []string{"ACTIVE", "COMPLETED", "SKIPPED", "CANCELED", "FAILED"}

// Valid reports whether the contract defines the value.
func (v BatchOperationItemResponseState) Valid() bool {
	return isEnumValue(valuesOfBatchOperationItemResponseState, string(v))
}

// BatchOperationItemState is the state of an item of a batch operation.
type BatchOperationItemState string

const (
	BatchOperationItemStateActive    BatchOperationItemState = "ACTIVE"
	BatchOperationItemStateCompleted BatchOperationItemState = "COMPLETED"
	BatchOperationItemStateCanceled  BatchOperationItemState = "CANCELED"
	BatchOperationItemStateFailed    BatchOperationItemState = "FAILED"
)

var valuesOfBatchOperationItemState = []string{"ACTIVE", "COMPLETED", "CANCELED", "FAILED"}

// Valid reports whether the contract defines the value.
func (v BatchOperationItemState) Valid() bool {
	return isEnumValue(valuesOfBatchOperationItemState, string(v))
}

// BatchOperationState is the state of a batch operation.
type BatchOperationState string

const (
	BatchOperationStateActive             BatchOperationState = "ACTIVE"
	BatchOperationStateCanceled           BatchOperationState = "CANCELED"
	BatchOperationStateCompleted          BatchOperationState = "COMPLETED"
	BatchOperationStateCreated            BatchOperationState = "CREATED"
	BatchOperationStateFailed             BatchOperationState = "FAILED"
	BatchOperationStatePartiallyCompleted BatchOperationState = "PARTIALLY_COMPLETED"
	BatchOperationStateSuspended          BatchOperationState = "SUSPENDED"
)

var valuesOfBatchOperationState = []string{"ACTIVE", "CANCELED", "COMPLETED", "CREATED", "FAILED", "PARTIALLY_COMPLETED", "SUSPENDED"}

// Valid reports whether the contract defines the value.
func (v BatchOperationState) Valid() bool { return isEnumValue(valuesOfBatchOperationState, string(v)) }

// BatchOperationType is the type of a batch operation.
type BatchOperationType string

const (
	BatchOperationTypeAddVariable              BatchOperationType = "ADD_VARIABLE"
	BatchOperationTypeCancelProcessInstance    BatchOperationType = "CANCEL_PROCESS_INSTANCE"
	BatchOperationTypeDeleteDecisionDefinition BatchOperationType = "DELETE_DECISION_DEFINITION"
	BatchOperationTypeDeleteDecisionInstance   BatchOperationType = "DELETE_DECISION_INSTANCE"
	BatchOperationTypeDeleteProcessDefinition  BatchOperationType = "DELETE_PROCESS_DEFINITION"
	BatchOperationTypeDeleteProcessInstance    BatchOperationType = "DELETE_PROCESS_INSTANCE"
	BatchOperationTypeMigrateProcessInstance   BatchOperationType = "MIGRATE_PROCESS_INSTANCE"
	BatchOperationTypeModifyProcessInstance    BatchOperationType = "MODIFY_PROCESS_INSTANCE"
	BatchOperationTypeResolveIncident          BatchOperationType = "RESOLVE_INCIDENT"
	BatchOperationTypeResumeProcessInstance    BatchOperationType = "RESUME_PROCESS_INSTANCE"
	BatchOperationTypeSuspendProcessInstance   BatchOperationType = "SUSPEND_PROCESS_INSTANCE"
	BatchOperationTypeUpdateJob                BatchOperationType = "UPDATE_JOB"
	BatchOperationTypeUpdateVariable           BatchOperationType = "UPDATE_VARIABLE"
)

var valuesOfBatchOperationType = []string{"ADD_VARIABLE", "CANCEL_PROCESS_INSTANCE", "DELETE_DECISION_DEFINITION", "DELETE_DECISION_INSTANCE", "DELETE_PROCESS_DEFINITION", "DELETE_PROCESS_INSTANCE", "MIGRATE_PROCESS_INSTANCE", "MODIFY_PROCESS_INSTANCE", "RESOLVE_INCIDENT", "RESUME_PROCESS_INSTANCE", "SUSPEND_PROCESS_INSTANCE", "UPDATE_JOB", "UPDATE_VARIABLE"}

// Valid reports whether the contract defines the value.
func (v BatchOperationType) Valid() bool { return isEnumValue(valuesOfBatchOperationType, string(v)) }

// CheckpointType: One of the values below.
type CheckpointType string

const (
	CheckpointTypeMarker          CheckpointType = "MARKER"
	CheckpointTypeScheduledBackup CheckpointType = "SCHEDULED_BACKUP"
	CheckpointTypeManualBackup    CheckpointType = "MANUAL_BACKUP"
)

var valuesOfCheckpointType = []string{"MARKER", "SCHEDULED_BACKUP", "MANUAL_BACKUP"}

// Valid reports whether the contract defines the value.
func (v CheckpointType) Valid() bool { return isEnumValue(valuesOfCheckpointType, string(v)) }

// CloudStage: One of the values below.
type CloudStage string

const (
	CloudStageDev  CloudStage = "dev"
	CloudStageInt  CloudStage = "int"
	CloudStageProd CloudStage = "prod"
)

var valuesOfCloudStage = []string{"dev", "int", "prod"}

// Valid reports whether the contract defines the value.
func (v CloudStage) Valid() bool { return isEnumValue(valuesOfCloudStage, string(v)) }

// ClusterBalanceState: One of the values below.
type ClusterBalanceState string

const (
	ClusterBalanceStateBalanced   ClusterBalanceState = "BALANCED"
	ClusterBalanceStateBalancing  ClusterBalanceState = "BALANCING"
	ClusterBalanceStateUnbalanced ClusterBalanceState = "UNBALANCED"
)

var valuesOfClusterBalanceState = []string{"BALANCED", "BALANCING", "UNBALANCED"}

// Valid reports whether the contract defines the value.
func (v ClusterBalanceState) Valid() bool { return isEnumValue(valuesOfClusterBalanceState, string(v)) }

// ClusterCompletedRebalanceResult: One of the values below.
type ClusterCompletedRebalanceResult string

const (
	ClusterCompletedRebalanceResultCancelled ClusterCompletedRebalanceResult = "CANCELLED"
	ClusterCompletedRebalanceResultCompleted ClusterCompletedRebalanceResult = "COMPLETED"
	ClusterCompletedRebalanceResultFailed    ClusterCompletedRebalanceResult = "FAILED"
)

var valuesOfClusterCompletedRebalanceResult = []string{"CANCELLED", "COMPLETED", "FAILED"}

// Valid reports whether the contract defines the value.
func (v ClusterCompletedRebalanceResult) Valid() bool {
	return isEnumValue(valuesOfClusterCompletedRebalanceResult, string(v))
}

// ClusterHistoryBackupTenantState: One of the values below.
type ClusterHistoryBackupTenantState string

const (
	ClusterHistoryBackupTenantStateInProgress   ClusterHistoryBackupTenantState = "IN_PROGRESS"
	ClusterHistoryBackupTenantStateCompleted    ClusterHistoryBackupTenantState = "COMPLETED"
	ClusterHistoryBackupTenantStateFailed       ClusterHistoryBackupTenantState = "FAILED"
	ClusterHistoryBackupTenantStateIncomplete   ClusterHistoryBackupTenantState = "INCOMPLETE"
	ClusterHistoryBackupTenantStateIncompatible ClusterHistoryBackupTenantState = "INCOMPATIBLE"
	ClusterHistoryBackupTenantStateNotFound     ClusterHistoryBackupTenantState = "NOT_FOUND"
)

var valuesOfClusterHistoryBackupTenantState = []string{"IN_PROGRESS", "COMPLETED", "FAILED", "INCOMPLETE", "INCOMPATIBLE", "NOT_FOUND"}

// Valid reports whether the contract defines the value.
func (v ClusterHistoryBackupTenantState) Valid() bool {
	return isEnumValue(valuesOfClusterHistoryBackupTenantState, string(v))
}

// ClusterRebalanceOperationPartitionProgress: One of the values below.
type ClusterRebalanceOperationPartitionProgress string

const (
	ClusterRebalanceOperationPartitionProgressCompleted    ClusterRebalanceOperationPartitionProgress = "COMPLETED"
	ClusterRebalanceOperationPartitionProgressPending      ClusterRebalanceOperationPartitionProgress = "PENDING"
	ClusterRebalanceOperationPartitionProgressTransferring ClusterRebalanceOperationPartitionProgress = "TRANSFERRING"
)

var valuesOfClusterRebalanceOperationPartitionProgress = []string{"COMPLETED", "PENDING", "TRANSFERRING"}

// Valid reports whether the contract defines the value.
func (v ClusterRebalanceOperationPartitionProgress) Valid() bool {
	return isEnumValue(valuesOfClusterRebalanceOperationPartitionProgress, string(v))
}

// ClusterRebalanceOperationPartitionResult: One of the values below.
type ClusterRebalanceOperationPartitionResult string

const (
	ClusterRebalanceOperationPartitionResultAlreadyLeader                 ClusterRebalanceOperationPartitionResult = "ALREADY_LEADER"
	ClusterRebalanceOperationPartitionResultCancelled                     ClusterRebalanceOperationPartitionResult = "CANCELLED"
	ClusterRebalanceOperationPartitionResultConfigurationChangeInProgress ClusterRebalanceOperationPartitionResult = "CONFIGURATION_CHANGE_IN_PROGRESS"
	ClusterRebalanceOperationPartitionResultLagTooHigh                    ClusterRebalanceOperationPartitionResult = "LAG_TOO_HIGH"
	ClusterRebalanceOperationPartitionResultLeaderChanged                 ClusterRebalanceOperationPartitionResult = "LEADER_CHANGED"
	ClusterRebalanceOperationPartitionResultLeaderInitializing            ClusterRebalanceOperationPartitionResult = "LEADER_INITIALIZING"
	ClusterRebalanceOperationPartitionResultNotCoordinator                ClusterRebalanceOperationPartitionResult = "NOT_COORDINATOR"
	ClusterRebalanceOperationPartitionResultNotMember                     ClusterRebalanceOperationPartitionResult = "NOT_MEMBER"
	ClusterRebalanceOperationPartitionResultNotReplicating                ClusterRebalanceOperationPartitionResult = "NOT_REPLICATING"
	ClusterRebalanceOperationPartitionResultNoLeader                      ClusterRebalanceOperationPartitionResult = "NO_LEADER"
	ClusterRebalanceOperationPartitionResultNoResponse                    ClusterRebalanceOperationPartitionResult = "NO_RESPONSE"
	ClusterRebalanceOperationPartitionResultPauseFailed                   ClusterRebalanceOperationPartitionResult = "PAUSE_FAILED"
	ClusterRebalanceOperationPartitionResultPhysicalTenantDisabled        ClusterRebalanceOperationPartitionResult = "PHYSICAL_TENANT_DISABLED"
	ClusterRebalanceOperationPartitionResultPhysicalTenantRecovering      ClusterRebalanceOperationPartitionResult = "PHYSICAL_TENANT_RECOVERING"
	ClusterRebalanceOperationPartitionResultReplicationTimedOut           ClusterRebalanceOperationPartitionResult = "REPLICATION_TIMED_OUT"
	ClusterRebalanceOperationPartitionResultStaleConfiguration            ClusterRebalanceOperationPartitionResult = "STALE_CONFIGURATION"
	ClusterRebalanceOperationPartitionResultTimeoutNowExhausted           ClusterRebalanceOperationPartitionResult = "TIMEOUT_NOW_EXHAUSTED"
	ClusterRebalanceOperationPartitionResultTransferred                   ClusterRebalanceOperationPartitionResult = "TRANSFERRED"
	ClusterRebalanceOperationPartitionResultTransferInProgress            ClusterRebalanceOperationPartitionResult = "TRANSFER_IN_PROGRESS"
	ClusterRebalanceOperationPartitionResultUnreachable                   ClusterRebalanceOperationPartitionResult = "UNREACHABLE"
)

var valuesOfClusterRebalanceOperationPartitionResult = []string{"ALREADY_LEADER", "CANCELLED", "CONFIGURATION_CHANGE_IN_PROGRESS", "LAG_TOO_HIGH", "LEADER_CHANGED", "LEADER_INITIALIZING", "NOT_COORDINATOR", "NOT_MEMBER", "NOT_REPLICATING", "NO_LEADER", "NO_RESPONSE", "PAUSE_FAILED", "PHYSICAL_TENANT_DISABLED", "PHYSICAL_TENANT_RECOVERING", "REPLICATION_TIMED_OUT", "STALE_CONFIGURATION", "TIMEOUT_NOW_EXHAUSTED", "TRANSFERRED", "TRANSFER_IN_PROGRESS", "UNREACHABLE"}

// Valid reports whether the contract defines the value.
func (v ClusterRebalanceOperationPartitionResult) Valid() bool {
	return isEnumValue(valuesOfClusterRebalanceOperationPartitionResult, string(v))
}

// ClusterRebalancePartitionState: One of the values below.
type ClusterRebalancePartitionState string

const (
	ClusterRebalancePartitionStateBalanced     ClusterRebalancePartitionState = "BALANCED"
	ClusterRebalancePartitionStateTransferring ClusterRebalancePartitionState = "TRANSFERRING"
	ClusterRebalancePartitionStateUnbalanced   ClusterRebalancePartitionState = "UNBALANCED"
)

var valuesOfClusterRebalancePartitionState = []string{"BALANCED", "TRANSFERRING", "UNBALANCED"}

// Valid reports whether the contract defines the value.
func (v ClusterRebalancePartitionState) Valid() bool {
	return isEnumValue(valuesOfClusterRebalancePartitionState, string(v))
}

// ClusterRuntimeBackupTakeOutcome: One of the values below.
type ClusterRuntimeBackupTakeOutcome string

const (
	ClusterRuntimeBackupTakeOutcomeTriggered ClusterRuntimeBackupTakeOutcome = "TRIGGERED"
	ClusterRuntimeBackupTakeOutcomeFailed    ClusterRuntimeBackupTakeOutcome = "FAILED"
	ClusterRuntimeBackupTakeOutcomeUnknown   ClusterRuntimeBackupTakeOutcome = "UNKNOWN"
)

var valuesOfClusterRuntimeBackupTakeOutcome = []string{"TRIGGERED", "FAILED", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v ClusterRuntimeBackupTakeOutcome) Valid() bool {
	return isEnumValue(valuesOfClusterRuntimeBackupTakeOutcome, string(v))
}

// ClusterStatusStatus: One of the values below.
type ClusterStatusStatus string

const (
	ClusterStatusStatusHealthy  ClusterStatusStatus = "HEALTHY"
	ClusterStatusStatusDegraded ClusterStatusStatus = "DEGRADED"
	ClusterStatusStatusDown     ClusterStatusStatus = "DOWN"
)

var valuesOfClusterStatusStatus = []string{"HEALTHY", "DEGRADED", "DOWN"}

// Valid reports whether the contract defines the value.
func (v ClusterStatusStatus) Valid() bool { return isEnumValue(valuesOfClusterStatusStatus, string(v)) }

// ClusterUpgradeStatusStatus: One of the values below.
type ClusterUpgradeStatusStatus string

const (
	ClusterUpgradeStatusStatusMigrated            ClusterUpgradeStatusStatus = "MIGRATED"
	ClusterUpgradeStatusStatusMigrationInProgress ClusterUpgradeStatusStatus = "MIGRATION_IN_PROGRESS"
	ClusterUpgradeStatusStatusUnknown             ClusterUpgradeStatusStatus = "UNKNOWN"
)

var valuesOfClusterUpgradeStatusStatus = []string{"MIGRATED", "MIGRATION_IN_PROGRESS", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v ClusterUpgradeStatusStatus) Valid() bool {
	return isEnumValue(valuesOfClusterUpgradeStatusStatus, string(v))
}

// ClusterVariableKind: One of the values below.
type ClusterVariableKind string

const (
	ClusterVariableKindJSON            ClusterVariableKind = "JSON"
	ClusterVariableKindSecretReference ClusterVariableKind = "SECRET_REFERENCE"
)

var valuesOfClusterVariableKind = []string{"JSON", "SECRET_REFERENCE"}

// Valid reports whether the contract defines the value.
func (v ClusterVariableKind) Valid() bool { return isEnumValue(valuesOfClusterVariableKind, string(v)) }

// ClusterVariableScope is the scope of a cluster variable: global or tenant.
type ClusterVariableScope string

const (
	ClusterVariableScopeGlobal ClusterVariableScope = "GLOBAL"
	ClusterVariableScopeTenant ClusterVariableScope = "TENANT"
)

var valuesOfClusterVariableScope = []string{"GLOBAL", "TENANT"}

// Valid reports whether the contract defines the value.
func (v ClusterVariableScope) Valid() bool {
	return isEnumValue(valuesOfClusterVariableScope, string(v))
}

// ConditionWaitStateDetailsEvents: One of the values below.
type ConditionWaitStateDetailsEvents string

const (
	ConditionWaitStateDetailsEventsCreate ConditionWaitStateDetailsEvents = "create"
	ConditionWaitStateDetailsEventsUpdate ConditionWaitStateDetailsEvents = "update"
)

var valuesOfConditionWaitStateDetailsEvents = []string{"create", "update"}

// Valid reports whether the contract defines the value.
func (v ConditionWaitStateDetailsEvents) Valid() bool {
	return isEnumValue(valuesOfConditionWaitStateDetailsEvents, string(v))
}

// DecisionDefinitionType is the type of a decision's logic.
type DecisionDefinitionType string

const (
	DecisionDefinitionTypeDecisionTable     DecisionDefinitionType = "DECISION_TABLE"
	DecisionDefinitionTypeLiteralExpression DecisionDefinitionType = "LITERAL_EXPRESSION"
	DecisionDefinitionTypeUnspecified       DecisionDefinitionType = "UNSPECIFIED"
	DecisionDefinitionTypeUnknown           DecisionDefinitionType = "UNKNOWN"
)

var valuesOfDecisionDefinitionType = []string{"DECISION_TABLE", "LITERAL_EXPRESSION", "UNSPECIFIED", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v DecisionDefinitionType) Valid() bool {
	return isEnumValue(valuesOfDecisionDefinitionType, string(v))
}

// DecisionInstanceState is the outcome of a decision evaluation.
type DecisionInstanceState string

const (
	DecisionInstanceStateEvaluated   DecisionInstanceState = "EVALUATED"
	DecisionInstanceStateFailed      DecisionInstanceState = "FAILED"
	DecisionInstanceStateUnspecified DecisionInstanceState = "UNSPECIFIED"
	DecisionInstanceStateUnknown     DecisionInstanceState = "UNKNOWN"
)

var valuesOfDecisionInstanceState = []string{"EVALUATED", "FAILED", "UNSPECIFIED", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v DecisionInstanceState) Valid() bool {
	return isEnumValue(valuesOfDecisionInstanceState, string(v))
}

// DocumentReferenceCamundaDocumentType: Marks the object as a document reference.
type DocumentReferenceCamundaDocumentType string

const (
	DocumentReferenceCamundaDocumentTypeCamunda DocumentReferenceCamundaDocumentType = "camunda"
)

var valuesOfDocumentReferenceCamundaDocumentType = []string{"camunda"}

// Valid reports whether the contract defines the value.
func (v DocumentReferenceCamundaDocumentType) Valid() bool {
	return isEnumValue(valuesOfDocumentReferenceCamundaDocumentType, string(v))
}

// ElementInstanceState is the state of an element instance.
type ElementInstanceState string

const (
	ElementInstanceStateActive     ElementInstanceState = "ACTIVE"
	ElementInstanceStateCompleted  ElementInstanceState = "COMPLETED"
	ElementInstanceStateTerminated ElementInstanceState = "TERMINATED"
)

var valuesOfElementInstanceState = []string{"ACTIVE", "COMPLETED", "TERMINATED"}

// Valid reports whether the contract defines the value.
func (v ElementInstanceState) Valid() bool {
	return isEnumValue(valuesOfElementInstanceState, string(v))
}

// ElementInstanceType: One of the values below.
type ElementInstanceType string

const (
	ElementInstanceTypeUnspecified                  ElementInstanceType = "UNSPECIFIED"
	ElementInstanceTypeProcess                      ElementInstanceType = "PROCESS"
	ElementInstanceTypeSubProcess                   ElementInstanceType = "SUB_PROCESS"
	ElementInstanceTypeEventSubProcess              ElementInstanceType = "EVENT_SUB_PROCESS"
	ElementInstanceTypeAdHocSubProcess              ElementInstanceType = "AD_HOC_SUB_PROCESS"
	ElementInstanceTypeAdHocSubProcessInnerInstance ElementInstanceType = "AD_HOC_SUB_PROCESS_INNER_INSTANCE"
	ElementInstanceTypeStartEvent                   ElementInstanceType = "START_EVENT"
	ElementInstanceTypeIntermediateCatchEvent       ElementInstanceType = "INTERMEDIATE_CATCH_EVENT"
	ElementInstanceTypeIntermediateThrowEvent       ElementInstanceType = "INTERMEDIATE_THROW_EVENT"
	ElementInstanceTypeBoundaryEvent                ElementInstanceType = "BOUNDARY_EVENT"
	ElementInstanceTypeEndEvent                     ElementInstanceType = "END_EVENT"
	ElementInstanceTypeServiceTask                  ElementInstanceType = "SERVICE_TASK"
	ElementInstanceTypeReceiveTask                  ElementInstanceType = "RECEIVE_TASK"
	ElementInstanceTypeUserTask                     ElementInstanceType = "USER_TASK"
	ElementInstanceTypeManualTask                   ElementInstanceType = "MANUAL_TASK"
	ElementInstanceTypeTask                         ElementInstanceType = "TASK"
	ElementInstanceTypeExclusiveGateway             ElementInstanceType = "EXCLUSIVE_GATEWAY"
	ElementInstanceTypeInclusiveGateway             ElementInstanceType = "INCLUSIVE_GATEWAY"
	ElementInstanceTypeParallelGateway              ElementInstanceType = "PARALLEL_GATEWAY"
	ElementInstanceTypeEventBasedGateway            ElementInstanceType = "EVENT_BASED_GATEWAY"
	ElementInstanceTypeSequenceFlow                 ElementInstanceType = "SEQUENCE_FLOW"
	ElementInstanceTypeMultiInstanceBody            ElementInstanceType = "MULTI_INSTANCE_BODY"
	ElementInstanceTypeCallActivity                 ElementInstanceType = "CALL_ACTIVITY"
	ElementInstanceTypeBusinessRuleTask             ElementInstanceType = "BUSINESS_RULE_TASK"
	ElementInstanceTypeScriptTask                   ElementInstanceType = "SCRIPT_TASK"
	ElementInstanceTypeSendTask                     ElementInstanceType = "SEND_TASK"
	ElementInstanceTypeUnknown                      ElementInstanceType = "UNKNOWN"
)

var valuesOfElementInstanceType = []string{"UNSPECIFIED", "PROCESS", "SUB_PROCESS", "EVENT_SUB_PROCESS", "AD_HOC_SUB_PROCESS", "AD_HOC_SUB_PROCESS_INNER_INSTANCE", "START_EVENT", "INTERMEDIATE_CATCH_EVENT", "INTERMEDIATE_THROW_EVENT", "BOUNDARY_EVENT", "END_EVENT", "SERVICE_TASK", "RECEIVE_TASK", "USER_TASK", "MANUAL_TASK", "TASK", "EXCLUSIVE_GATEWAY", "INCLUSIVE_GATEWAY", "PARALLEL_GATEWAY", "EVENT_BASED_GATEWAY", "SEQUENCE_FLOW", "MULTI_INSTANCE_BODY", "CALL_ACTIVITY", "BUSINESS_RULE_TASK", "SCRIPT_TASK", "SEND_TASK", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v ElementInstanceType) Valid() bool { return isEnumValue(valuesOfElementInstanceType, string(v)) }

// ExportingStatusCode: One of the values below.
type ExportingStatusCode string

const (
	ExportingStatusCodeExporting  ExportingStatusCode = "EXPORTING"
	ExportingStatusCodePaused     ExportingStatusCode = "PAUSED"
	ExportingStatusCodeSoftPaused ExportingStatusCode = "SOFT_PAUSED"
	ExportingStatusCodeMixed      ExportingStatusCode = "MIXED"
)

var valuesOfExportingStatusCode = []string{"EXPORTING", "PAUSED", "SOFT_PAUSED", "MIXED"}

// Valid reports whether the contract defines the value.
func (v ExportingStatusCode) Valid() bool { return isEnumValue(valuesOfExportingStatusCode, string(v)) }

// GlobalListenerSource is the origin of a global listener: configuration or API.
type GlobalListenerSource string

const (
	GlobalListenerSourceConfiguration GlobalListenerSource = "CONFIGURATION"
	GlobalListenerSourceAPI           GlobalListenerSource = "API"
)

var valuesOfGlobalListenerSource = []string{"CONFIGURATION", "API"}

// Valid reports whether the contract defines the value.
func (v GlobalListenerSource) Valid() bool {
	return isEnumValue(valuesOfGlobalListenerSource, string(v))
}

// GlobalTaskListenerEventType is the event of a task that a listener is for.
type GlobalTaskListenerEventType string

const (
	GlobalTaskListenerEventTypeAll        GlobalTaskListenerEventType = "all"
	GlobalTaskListenerEventTypeCreating   GlobalTaskListenerEventType = "creating"
	GlobalTaskListenerEventTypeAssigning  GlobalTaskListenerEventType = "assigning"
	GlobalTaskListenerEventTypeUpdating   GlobalTaskListenerEventType = "updating"
	GlobalTaskListenerEventTypeCompleting GlobalTaskListenerEventType = "completing"
	GlobalTaskListenerEventTypeCanceling  GlobalTaskListenerEventType = "canceling"
)

var valuesOfGlobalTaskListenerEventType = []string{"all", "creating", "assigning", "updating", "completing", "canceling"}

// Valid reports whether the contract defines the value.
func (v GlobalTaskListenerEventType) Valid() bool {
	return isEnumValue(valuesOfGlobalTaskListenerEventType, string(v))
}

// HistoryBackupStateCode: One of the values below.
type HistoryBackupStateCode string

const (
	HistoryBackupStateCodeInProgress   HistoryBackupStateCode = "IN_PROGRESS"
	HistoryBackupStateCodeCompleted    HistoryBackupStateCode = "COMPLETED"
	HistoryBackupStateCodeFailed       HistoryBackupStateCode = "FAILED"
	HistoryBackupStateCodeIncomplete   HistoryBackupStateCode = "INCOMPLETE"
	HistoryBackupStateCodeIncompatible HistoryBackupStateCode = "INCOMPATIBLE"
)

var valuesOfHistoryBackupStateCode = []string{"IN_PROGRESS", "COMPLETED", "FAILED", "INCOMPLETE", "INCOMPATIBLE"}

// Valid reports whether the contract defines the value.
func (v HistoryBackupStateCode) Valid() bool {
	return isEnumValue(valuesOfHistoryBackupStateCode, string(v))
}

// IncidentErrorType is the error type of an incident.
type IncidentErrorType string

const (
	IncidentErrorTypeAdHocSubProcessNoRetries   IncidentErrorType = "AD_HOC_SUB_PROCESS_NO_RETRIES"
	IncidentErrorTypeCalledDecisionError        IncidentErrorType = "CALLED_DECISION_ERROR"
	IncidentErrorTypeCalledElementError         IncidentErrorType = "CALLED_ELEMENT_ERROR"
	IncidentErrorTypeConditionError             IncidentErrorType = "CONDITION_ERROR"
	IncidentErrorTypeDecisionEvaluationError    IncidentErrorType = "DECISION_EVALUATION_ERROR"
	IncidentErrorTypeExecutionListenerNoRetries IncidentErrorType = "EXECUTION_LISTENER_NO_RETRIES"
	IncidentErrorTypeExtractValueError          IncidentErrorType = "EXTRACT_VALUE_ERROR"
	IncidentErrorTypeFormNotFound               IncidentErrorType = "FORM_NOT_FOUND"
	IncidentErrorTypeIoMappingError             IncidentErrorType = "IO_MAPPING_ERROR"
	IncidentErrorTypeJobNoRetries               IncidentErrorType = "JOB_NO_RETRIES"
	IncidentErrorTypeMessageSizeExceeded        IncidentErrorType = "MESSAGE_SIZE_EXCEEDED"
	IncidentErrorTypeResourceNotFound           IncidentErrorType = "RESOURCE_NOT_FOUND"
	IncidentErrorTypeSecretResolutionError      IncidentErrorType = "SECRET_RESOLUTION_ERROR"
	IncidentErrorTypeTaskListenerNoRetries      IncidentErrorType = "TASK_LISTENER_NO_RETRIES"
	IncidentErrorTypeUnhandledErrorEvent        IncidentErrorType = "UNHANDLED_ERROR_EVENT"
	IncidentErrorTypeUnknown                    IncidentErrorType = "UNKNOWN"
	IncidentErrorTypeUnspecified                IncidentErrorType = "UNSPECIFIED"
)

var valuesOfIncidentErrorType = []string{"AD_HOC_SUB_PROCESS_NO_RETRIES", "CALLED_DECISION_ERROR", "CALLED_ELEMENT_ERROR", "CONDITION_ERROR", "DECISION_EVALUATION_ERROR", "EXECUTION_LISTENER_NO_RETRIES", "EXTRACT_VALUE_ERROR", "FORM_NOT_FOUND", "IO_MAPPING_ERROR", "JOB_NO_RETRIES", "MESSAGE_SIZE_EXCEEDED", "RESOURCE_NOT_FOUND", "SECRET_RESOLUTION_ERROR", "TASK_LISTENER_NO_RETRIES", "UNHANDLED_ERROR_EVENT", "UNKNOWN", "UNSPECIFIED"}

// Valid reports whether the contract defines the value.
func (v IncidentErrorType) Valid() bool { return isEnumValue(valuesOfIncidentErrorType, string(v)) }

// IncidentState is the state of an incident.
type IncidentState string

const (
	IncidentStateActive   IncidentState = "ACTIVE"
	IncidentStateMigrated IncidentState = "MIGRATED"
	IncidentStatePending  IncidentState = "PENDING"
	IncidentStateResolved IncidentState = "RESOLVED"
	IncidentStateUnknown  IncidentState = "UNKNOWN"
)

var valuesOfIncidentState = []string{"ACTIVE", "MIGRATED", "PENDING", "RESOLVED", "UNKNOWN"}

// Valid reports whether the contract defines the value.
func (v IncidentState) Valid() bool { return isEnumValue(valuesOfIncidentState, string(v)) }

// JobKind is the kind of a job.
type JobKind string

const (
	JobKindBPMNElement       JobKind = "BPMN_ELEMENT"
	JobKindExecutionListener JobKind = "EXECUTION_LISTENER"
	JobKindTaskListener      JobKind = "TASK_LISTENER"
	JobKindAdHocSubProcess   JobKind = "AD_HOC_SUB_PROCESS"
)

var valuesOfJobKind = []string{"BPMN_ELEMENT", "EXECUTION_LISTENER", "TASK_LISTENER", "AD_HOC_SUB_PROCESS"}

// Valid reports whether the contract defines the value.
func (v JobKind) Valid() bool { return isEnumValue(valuesOfJobKind, string(v)) }

// JobListenerEventType is the event a listener's job is for.
type JobListenerEventType string

const (
	JobListenerEventTypeAssigning   JobListenerEventType = "ASSIGNING"
	JobListenerEventTypeBeforeAll   JobListenerEventType = "BEFORE_ALL"
	JobListenerEventTypeCancel      JobListenerEventType = "CANCEL"
	JobListenerEventTypeCanceling   JobListenerEventType = "CANCELING"
	JobListenerEventTypeCompleting  JobListenerEventType = "COMPLETING"
	JobListenerEventTypeCreating    JobListenerEventType = "CREATING"
	JobListenerEventTypeEnd         JobListenerEventType = "END"
	JobListenerEventTypeStart       JobListenerEventType = "START"
	JobListenerEventTypeUnspecified JobListenerEventType = "UNSPECIFIED"
	JobListenerEventTypeUpdating    JobListenerEventType = "UPDATING"
)

var valuesOfJobListenerEventType = []string{"ASSIGNING", "BEFORE_ALL", "CANCEL", "CANCELING", "COMPLETING", "CREATING", "END", "START", "UNSPECIFIED", "UPDATING"}

// Valid reports whether the contract defines the value.
func (v JobListenerEventType) Valid() bool {
	return isEnumValue(valuesOfJobListenerEventType, string(v))
}

// JobState is the state of a job.
type JobState string

const (
	JobStateCanceled        JobState = "CANCELED"
	JobStateCompleted       JobState = "COMPLETED"
	JobStateCreated         JobState = "CREATED"
	JobStateErrorThrown     JobState = "ERROR_THROWN"
	JobStateFailed          JobState = "FAILED"
	JobStateMigrated        JobState = "MIGRATED"
	JobStatePriorityUpdated JobState = "PRIORITY_UPDATED"
	JobStateRetriesUpdated  JobState = "RETRIES_UPDATED"
	JobStateTimeoutUpdated  JobState = "TIMEOUT_UPDATED"
	JobStateTimedOut        JobState = "TIMED_OUT"
)

var valuesOfJobState = []string{"CANCELED", "COMPLETED", "CREATED", "ERROR_THROWN", "FAILED", "MIGRATED", "PRIORITY_UPDATED", "RETRIES_UPDATED", "TIMEOUT_UPDATED", "TIMED_OUT"}

// Valid reports whether the contract defines the value.
func (v JobState) Valid() bool { return isEnumValue(valuesOfJobState, string(v)) }

// MessageSubscriptionState is the state of a message subscription.
type MessageSubscriptionState string

const (
	MessageSubscriptionStateCorrelated MessageSubscriptionState = "CORRELATED"
	MessageSubscriptionStateCreated    MessageSubscriptionState = "CREATED"
	MessageSubscriptionStateDeleted    MessageSubscriptionState = "DELETED"
	MessageSubscriptionStateMigrated   MessageSubscriptionState = "MIGRATED"
)

var valuesOfMessageSubscriptionState = []string{"CORRELATED", "CREATED", "DELETED", "MIGRATED"}

// Valid reports whether the contract defines the value.
func (v MessageSubscriptionState) Valid() bool {
	return isEnumValue(valuesOfMessageSubscriptionState, string(v))
}

// MessageSubscriptionType: One of the values below.
type MessageSubscriptionType string

const (
	MessageSubscriptionTypeStartEvent   MessageSubscriptionType = "START_EVENT"
	MessageSubscriptionTypeProcessEvent MessageSubscriptionType = "PROCESS_EVENT"
)

var valuesOfMessageSubscriptionType = []string{"START_EVENT", "PROCESS_EVENT"}

// Valid reports whether the contract defines the value.
func (v MessageSubscriptionType) Valid() bool {
	return isEnumValue(valuesOfMessageSubscriptionType, string(v))
}

// Mode: One of the values below.
type Mode string

const (
	ModeProcessing Mode = "PROCESSING"
	ModeRecovering Mode = "RECOVERING"
)

var valuesOfMode = []string{"PROCESSING", "RECOVERING"}

// Valid reports whether the contract defines the value.
func (v Mode) Valid() bool { return isEnumValue(valuesOfMode, string(v)) }

// OwnerType is the type of an authorization's owner.
type OwnerType string

const (
	OwnerTypeUser        OwnerType = "USER"
	OwnerTypeClient      OwnerType = "CLIENT"
	OwnerTypeRole        OwnerType = "ROLE"
	OwnerTypeGroup       OwnerType = "GROUP"
	OwnerTypeMappingRule OwnerType = "MAPPING_RULE"
	OwnerTypeUnspecified OwnerType = "UNSPECIFIED"
)

var valuesOfOwnerType = []string{"USER", "CLIENT", "ROLE", "GROUP", "MAPPING_RULE", "UNSPECIFIED"}

// Valid reports whether the contract defines the value.
func (v OwnerType) Valid() bool { return isEnumValue(valuesOfOwnerType, string(v)) }

// PartitionHealth: One of the values below.
type PartitionHealth string

const (
	PartitionHealthHealthy   PartitionHealth = "healthy"
	PartitionHealthUnhealthy PartitionHealth = "unhealthy"
	PartitionHealthDead      PartitionHealth = "dead"
)

var valuesOfPartitionHealth = []string{"healthy", "unhealthy", "dead"}

// Valid reports whether the contract defines the value.
func (v PartitionHealth) Valid() bool { return isEnumValue(valuesOfPartitionHealth, string(v)) }

// PartitionRole: One of the values below.
type PartitionRole string

const (
	PartitionRoleLeader   PartitionRole = "leader"
	PartitionRoleFollower PartitionRole = "follower"
	PartitionRoleInactive PartitionRole = "inactive"
)

var valuesOfPartitionRole = []string{"leader", "follower", "inactive"}

// Valid reports whether the contract defines the value.
func (v PartitionRole) Valid() bool { return isEnumValue(valuesOfPartitionRole, string(v)) }

// PartitionState: One of the values below.
type PartitionState string

const (
	PartitionStateUnknown    PartitionState = "unknown"
	PartitionStateJoining    PartitionState = "joining"
	PartitionStateActive     PartitionState = "active"
	PartitionStateLeaving    PartitionState = "leaving"
	PartitionStateRecovering PartitionState = "recovering"
	PartitionStateLearner    PartitionState = "learner"
)

var valuesOfPartitionState = []string{"unknown", "joining", "active", "leaving", "recovering", "learner"}

// Valid reports whether the contract defines the value.
func (v PartitionState) Valid() bool { return isEnumValue(valuesOfPartitionState, string(v)) }

// PermissionType is a permission on a resource.
type PermissionType string

const (
	PermissionTypeAccess                                       PermissionType = "ACCESS"
	PermissionTypeCancelProcessInstance                        PermissionType = "CANCEL_PROCESS_INSTANCE"
	PermissionTypeClaim                                        PermissionType = "CLAIM"
	PermissionTypeClaimUserTask                                PermissionType = "CLAIM_USER_TASK"
	PermissionTypeComplete                                     PermissionType = "COMPLETE"
	PermissionTypeCompleteUserTask                             PermissionType = "COMPLETE_USER_TASK"
	PermissionTypeCreate                                       PermissionType = "CREATE"
	PermissionTypeCreateBatchOperationCancelProcessInstance    PermissionType = "CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE"
	PermissionTypeCreateBatchOperationDeleteDecisionDefinition PermissionType = "CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION"
	PermissionTypeCreateBatchOperationDeleteDecisionInstance   PermissionType = "CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE"
	PermissionTypeCreateBatchOperationDeleteProcessDefinition  PermissionType = "CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION"
	PermissionTypeCreateBatchOperationDeleteProcessInstance    PermissionType = "CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE"
	PermissionTypeCreateBatchOperationMigrateProcessInstance   PermissionType = "CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE"
	PermissionTypeCreateBatchOperationModifyProcessInstance    PermissionType = "CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE"
	PermissionTypeCreateBatchOperationResolveIncident          PermissionType = "CREATE_BATCH_OPERATION_RESOLVE_INCIDENT"
	PermissionTypeCreateBatchOperationSuspendProcessInstance   PermissionType = "CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE"
	PermissionTypeCreateBatchOperationUpdateJob                PermissionType = "CREATE_BATCH_OPERATION_UPDATE_JOB"
	PermissionTypeCreateDecisionInstance                       PermissionType = "CREATE_DECISION_INSTANCE"
	PermissionTypeCreateProcessInstance                        PermissionType = "CREATE_PROCESS_INSTANCE"
	PermissionTypeCreateTaskListener                           PermissionType = "CREATE_TASK_LISTENER"
	PermissionTypeDelete                                       PermissionType = "DELETE"
	PermissionTypeDeleteDecisionInstance                       PermissionType = "DELETE_DECISION_INSTANCE"
	PermissionTypeDeleteDrd                                    PermissionType = "DELETE_DRD"
	PermissionTypeDeleteForm                                   PermissionType = "DELETE_FORM"
	PermissionTypeDeleteProcess                                PermissionType = "DELETE_PROCESS"
	PermissionTypeDeleteProcessInstance                        PermissionType = "DELETE_PROCESS_INSTANCE"
	PermissionTypeDeleteResource                               PermissionType = "DELETE_RESOURCE"
	PermissionTypeDeleteTaskListener                           PermissionType = "DELETE_TASK_LISTENER"
	PermissionTypeEvaluate                                     PermissionType = "EVALUATE"
	PermissionTypeModifyProcessInstance                        PermissionType = "MODIFY_PROCESS_INSTANCE"
	PermissionTypePause                                        PermissionType = "PAUSE"
	PermissionTypeRead                                         PermissionType = "READ"
	PermissionTypeReadDecisionDefinition                       PermissionType = "READ_DECISION_DEFINITION"
	PermissionTypeReadDecisionInstance                         PermissionType = "READ_DECISION_INSTANCE"
	PermissionTypeReadJobMetric                                PermissionType = "READ_JOB_METRIC"
	PermissionTypeReadProcessDefinition                        PermissionType = "READ_PROCESS_DEFINITION"
	PermissionTypeReadProcessInstance                          PermissionType = "READ_PROCESS_INSTANCE"
	PermissionTypeReadUsageMetric                              PermissionType = "READ_USAGE_METRIC"
	PermissionTypeReadUserTask                                 PermissionType = "READ_USER_TASK"
	PermissionTypeReadTaskListener                             PermissionType = "READ_TASK_LISTENER"
	PermissionTypeRestore                                      PermissionType = "RESTORE"
	PermissionTypeReveal                                       PermissionType = "REVEAL"
	PermissionTypeSuspendProcessInstance                       PermissionType = "SUSPEND_PROCESS_INSTANCE"
	PermissionTypeUpdate                                       PermissionType = "UPDATE"
	PermissionTypeUpdateProcessInstance                        PermissionType = "UPDATE_PROCESS_INSTANCE"
	PermissionTypeUpdateUserTask                               PermissionType = "UPDATE_USER_TASK"
	PermissionTypeUpdateTaskListener                           PermissionType = "UPDATE_TASK_LISTENER"
)

var valuesOfPermissionType = []string{"ACCESS", "CANCEL_PROCESS_INSTANCE", "CLAIM", "CLAIM_USER_TASK", "COMPLETE", "COMPLETE_USER_TASK", "CREATE", "CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_RESOLVE_INCIDENT", "CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_UPDATE_JOB", "CREATE_DECISION_INSTANCE", "CREATE_PROCESS_INSTANCE", "CREATE_TASK_LISTENER", "DELETE", "DELETE_DECISION_INSTANCE", "DELETE_DRD", "DELETE_FORM", "DELETE_PROCESS", "DELETE_PROCESS_INSTANCE", "DELETE_RESOURCE", "DELETE_TASK_LISTENER", "EVALUATE", "MODIFY_PROCESS_INSTANCE", "PAUSE", "READ", "READ_DECISION_DEFINITION", "READ_DECISION_INSTANCE", "READ_JOB_METRIC", "READ_PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", "READ_USAGE_METRIC", "READ_USER_TASK", "READ_TASK_LISTENER", "RESTORE", "REVEAL", "SUSPEND_PROCESS_INSTANCE", "UPDATE", "UPDATE_PROCESS_INSTANCE", "UPDATE_USER_TASK", "UPDATE_TASK_LISTENER"}

// Valid reports whether the contract defines the value.
func (v PermissionType) Valid() bool { return isEnumValue(valuesOfPermissionType, string(v)) }

// ProcessDefinitionState: One of the values below.
type ProcessDefinitionState string

const (
	ProcessDefinitionStateActive   ProcessDefinitionState = "ACTIVE"
	ProcessDefinitionStateDraining ProcessDefinitionState = "DRAINING"
	ProcessDefinitionStateDeleted  ProcessDefinitionState = "DELETED"
)

var valuesOfProcessDefinitionState = []string{"ACTIVE", "DRAINING", "DELETED"}

// Valid reports whether the contract defines the value.
func (v ProcessDefinitionState) Valid() bool {
	return isEnumValue(valuesOfProcessDefinitionState, string(v))
}

// ProcessInstanceState is the state of a process instance.
type ProcessInstanceState string

const (
	ProcessInstanceStateActive     ProcessInstanceState = "ACTIVE"
	ProcessInstanceStateCompleted  ProcessInstanceState = "COMPLETED"
	ProcessInstanceStateSuspended  ProcessInstanceState = "SUSPENDED"
	ProcessInstanceStateTerminated ProcessInstanceState = "TERMINATED"
)

var valuesOfProcessInstanceState = []string{"ACTIVE", "COMPLETED", "SUSPENDED", "TERMINATED"}

// Valid reports whether the contract defines the value.
func (v ProcessInstanceState) Valid() bool {
	return isEnumValue(valuesOfProcessInstanceState, string(v))
}

// ResourceType is the type of resource that an authorization applies to.
type ResourceType string

const (
	ResourceTypeAuditLog                       ResourceType = "AUDIT_LOG"
	ResourceTypeAuthorization                  ResourceType = "AUTHORIZATION"
	ResourceTypeBackup                         ResourceType = "BACKUP"
	ResourceTypeBatch                          ResourceType = "BATCH"
	ResourceTypeClusterVariable                ResourceType = "CLUSTER_VARIABLE"
	ResourceTypeComponent                      ResourceType = "COMPONENT"
	ResourceTypeDecisionDefinition             ResourceType = "DECISION_DEFINITION"
	ResourceTypeDecisionRequirementsDefinition ResourceType = "DECISION_REQUIREMENTS_DEFINITION"
	ResourceTypeDocument                       ResourceType = "DOCUMENT"
	ResourceTypeExporter                       ResourceType = "EXPORTER"
	ResourceTypeExpression                     ResourceType = "EXPRESSION"
	ResourceTypeGlobalListener                 ResourceType = "GLOBAL_LISTENER"
	ResourceTypeGroup                          ResourceType = "GROUP"
	ResourceTypeMappingRule                    ResourceType = "MAPPING_RULE"
	ResourceTypeMessage                        ResourceType = "MESSAGE"
	ResourceTypeProcessDefinition              ResourceType = "PROCESS_DEFINITION"
	ResourceTypeResource                       ResourceType = "RESOURCE"
	ResourceTypeRole                           ResourceType = "ROLE"
	ResourceTypeSecret                         ResourceType = "SECRET"
	ResourceTypeSystem                         ResourceType = "SYSTEM"
	ResourceTypeTenant                         ResourceType = "TENANT"
	ResourceTypeUser                           ResourceType = "USER"
	ResourceTypeUserTask                       ResourceType = "USER_TASK"
)

var valuesOfResourceType = []string{"AUDIT_LOG", "AUTHORIZATION", "BACKUP", "BATCH", "CLUSTER_VARIABLE", "COMPONENT", "DECISION_DEFINITION", "DECISION_REQUIREMENTS_DEFINITION", "DOCUMENT", "EXPORTER", "EXPRESSION", "GLOBAL_LISTENER", "GROUP", "MAPPING_RULE", "MESSAGE", "PROCESS_DEFINITION", "RESOURCE", "ROLE", "SECRET", "SYSTEM", "TENANT", "USER", "USER_TASK"}

// Valid reports whether the contract defines the value.
func (v ResourceType) Valid() bool { return isEnumValue(valuesOfResourceType, string(v)) }

// RestorePartitionStatusState: One of the values below.
type RestorePartitionStatusState string

const (
	RestorePartitionStatusStatePending   RestorePartitionStatusState = "PENDING"
	RestorePartitionStatusStateRestoring RestorePartitionStatusState = "RESTORING"
	RestorePartitionStatusStateRestored  RestorePartitionStatusState = "RESTORED"
)

var valuesOfRestorePartitionStatusState = []string{"PENDING", "RESTORING", "RESTORED"}

// Valid reports whether the contract defines the value.
func (v RestorePartitionStatusState) Valid() bool {
	return isEnumValue(valuesOfRestorePartitionStatusState, string(v))
}

// RestoreStatusStatus: One of the values below.
type RestoreStatusStatus string

const (
	RestoreStatusStatusInProgress RestoreStatusStatus = "IN_PROGRESS"
	RestoreStatusStatusCompleted  RestoreStatusStatus = "COMPLETED"
	RestoreStatusStatusFailed     RestoreStatusStatus = "FAILED"
	RestoreStatusStatusCancelled  RestoreStatusStatus = "CANCELLED"
)

var valuesOfRestoreStatusStatus = []string{"IN_PROGRESS", "COMPLETED", "FAILED", "CANCELLED"}

// Valid reports whether the contract defines the value.
func (v RestoreStatusStatus) Valid() bool { return isEnumValue(valuesOfRestoreStatusStatus, string(v)) }

// SecretErrorCode: One of the values below.
type SecretErrorCode string

const (
	SecretErrorCodeNotFound         SecretErrorCode = "NOT_FOUND"
	SecretErrorCodeAccessDenied     SecretErrorCode = "ACCESS_DENIED"
	SecretErrorCodeInvalidReference SecretErrorCode = "INVALID_REFERENCE"
	SecretErrorCodeUnreadable       SecretErrorCode = "UNREADABLE"
)

var valuesOfSecretErrorCode = []string{"NOT_FOUND", "ACCESS_DENIED", "INVALID_REFERENCE", "UNREADABLE"}

// Valid reports whether the contract defines the value.
func (v SecretErrorCode) Valid() bool { return isEnumValue(valuesOfSecretErrorCode, string(v)) }

// StateCode: One of the values below.
type StateCode string

const (
	StateCodeDoesNotExist StateCode = "DOES_NOT_EXIST"
	StateCodeInProgress   StateCode = "IN_PROGRESS"
	StateCodeCompleted    StateCode = "COMPLETED"
	StateCodeFailed       StateCode = "FAILED"
	StateCodeIncomplete   StateCode = "INCOMPLETE"
	StateCodeDeleted      StateCode = "DELETED"
)

var valuesOfStateCode = []string{"DOES_NOT_EXIST", "IN_PROGRESS", "COMPLETED", "FAILED", "INCOMPLETE", "DELETED"}

// Valid reports whether the contract defines the value.
func (v StateCode) Valid() bool { return isEnumValue(valuesOfStateCode, string(v)) }

// TenantFilterEnum: Whether to use the tenants in the request or those assigned to the caller.
type TenantFilterEnum string

const (
	TenantFilterEnumProvided TenantFilterEnum = "PROVIDED"
	TenantFilterEnumAssigned TenantFilterEnum = "ASSIGNED"
)

var valuesOfTenantFilterEnum = []string{"PROVIDED", "ASSIGNED"}

// Valid reports whether the contract defines the value.
func (v TenantFilterEnum) Valid() bool { return isEnumValue(valuesOfTenantFilterEnum, string(v)) }

// UserTaskState is the state of a user task. Those that end in -ING last until its listeners are done.
type UserTaskState string

const (
	UserTaskStateCreating   UserTaskState = "CREATING"
	UserTaskStateCreated    UserTaskState = "CREATED"
	UserTaskStateAssigning  UserTaskState = "ASSIGNING"
	UserTaskStateUpdating   UserTaskState = "UPDATING"
	UserTaskStateCompleting UserTaskState = "COMPLETING"
	UserTaskStateCompleted  UserTaskState = "COMPLETED"
	UserTaskStateCanceling  UserTaskState = "CANCELING"
	UserTaskStateCanceled   UserTaskState = "CANCELED"
	UserTaskStateFailed     UserTaskState = "FAILED"
)

var valuesOfUserTaskState = []string{"CREATING", "CREATED", "ASSIGNING", "UPDATING", "COMPLETING", "COMPLETED", "CANCELING", "CANCELED", "FAILED"}

// Valid reports whether the contract defines the value.
func (v UserTaskState) Valid() bool { return isEnumValue(valuesOfUserTaskState, string(v)) }

// WaitStateElementType: One of the values below.
type WaitStateElementType string

const (
	WaitStateElementTypeAdHocSubProcess              WaitStateElementType = "AD_HOC_SUB_PROCESS"
	WaitStateElementTypeAdHocSubProcessInnerInstance WaitStateElementType = "AD_HOC_SUB_PROCESS_INNER_INSTANCE"
	WaitStateElementTypeBoundaryEvent                WaitStateElementType = "BOUNDARY_EVENT"
	WaitStateElementTypeBusinessRuleTask             WaitStateElementType = "BUSINESS_RULE_TASK"
	WaitStateElementTypeCallActivity                 WaitStateElementType = "CALL_ACTIVITY"
	WaitStateElementTypeEndEvent                     WaitStateElementType = "END_EVENT"
	WaitStateElementTypeEventBasedGateway            WaitStateElementType = "EVENT_BASED_GATEWAY"
	WaitStateElementTypeEventSubProcess              WaitStateElementType = "EVENT_SUB_PROCESS"
	WaitStateElementTypeExclusiveGateway             WaitStateElementType = "EXCLUSIVE_GATEWAY"
	WaitStateElementTypeInclusiveGateway             WaitStateElementType = "INCLUSIVE_GATEWAY"
	WaitStateElementTypeIntermediateCatchEvent       WaitStateElementType = "INTERMEDIATE_CATCH_EVENT"
	WaitStateElementTypeIntermediateThrowEvent       WaitStateElementType = "INTERMEDIATE_THROW_EVENT"
	WaitStateElementTypeManualTask                   WaitStateElementType = "MANUAL_TASK"
	WaitStateElementTypeMultiInstanceBody            WaitStateElementType = "MULTI_INSTANCE_BODY"
	WaitStateElementTypeParallelGateway              WaitStateElementType = "PARALLEL_GATEWAY"
	WaitStateElementTypeProcess                      WaitStateElementType = "PROCESS"
	WaitStateElementTypeReceiveTask                  WaitStateElementType = "RECEIVE_TASK"
	WaitStateElementTypeScriptTask                   WaitStateElementType = "SCRIPT_TASK"
	WaitStateElementTypeSendTask                     WaitStateElementType = "SEND_TASK"
	WaitStateElementTypeSequenceFlow                 WaitStateElementType = "SEQUENCE_FLOW"
	WaitStateElementTypeServiceTask                  WaitStateElementType = "SERVICE_TASK"
	WaitStateElementTypeStartEvent                   WaitStateElementType = "START_EVENT"
	WaitStateElementTypeSubProcess                   WaitStateElementType = "SUB_PROCESS"
	WaitStateElementTypeTask                         WaitStateElementType = "TASK"
	WaitStateElementTypeUnknown                      WaitStateElementType = "UNKNOWN"
	WaitStateElementTypeUnspecified                  WaitStateElementType = "UNSPECIFIED"
	WaitStateElementTypeUserTask                     WaitStateElementType = "USER_TASK"
)

var valuesOfWaitStateElementType = []string{"AD_HOC_SUB_PROCESS", "AD_HOC_SUB_PROCESS_INNER_INSTANCE", "BOUNDARY_EVENT", "BUSINESS_RULE_TASK", "CALL_ACTIVITY", "END_EVENT", "EVENT_BASED_GATEWAY", "EVENT_SUB_PROCESS", "EXCLUSIVE_GATEWAY", "INCLUSIVE_GATEWAY", "INTERMEDIATE_CATCH_EVENT", "INTERMEDIATE_THROW_EVENT", "MANUAL_TASK", "MULTI_INSTANCE_BODY", "PARALLEL_GATEWAY", "PROCESS", "RECEIVE_TASK", "SCRIPT_TASK", "SEND_TASK", "SEQUENCE_FLOW", "SERVICE_TASK", "START_EVENT", "SUB_PROCESS", "TASK", "UNKNOWN", "UNSPECIFIED", "USER_TASK"}

// Valid reports whether the contract defines the value.
func (v WaitStateElementType) Valid() bool {
	return isEnumValue(valuesOfWaitStateElementType, string(v))
}

// WaitStateType: One of the values below.
type WaitStateType string

const (
	WaitStateTypeJob       WaitStateType = "JOB"
	WaitStateTypeMessage   WaitStateType = "MESSAGE"
	WaitStateTypeUserTask  WaitStateType = "USER_TASK"
	WaitStateTypeTimer     WaitStateType = "TIMER"
	WaitStateTypeSignal    WaitStateType = "SIGNAL"
	WaitStateTypeCondition WaitStateType = "CONDITION"
)

var valuesOfWaitStateType = []string{"JOB", "MESSAGE", "USER_TASK", "TIMER", "SIGNAL", "CONDITION"}

// Valid reports whether the contract defines the value.
func (v WaitStateType) Valid() bool { return isEnumValue(valuesOfWaitStateType, string(v)) }

// WebappComponent: One of the values below.
type WebappComponent string

const (
	WebappComponentOperate  WebappComponent = "operate"
	WebappComponentTasklist WebappComponent = "tasklist"
	WebappComponentAdmin    WebappComponent = "admin"
)

var valuesOfWebappComponent = []string{"operate", "tasklist", "admin"}

// Valid reports whether the contract defines the value.
func (v WebappComponent) Valid() bool { return isEnumValue(valuesOfWebappComponent, string(v)) }
