// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

// AgentDefinitionType is one of the values below; a newer server may return others.
type AgentDefinitionType string

const (
	AgentDefinitionTypeAiAgentSubProcess AgentDefinitionType = "AI_AGENT_SUB_PROCESS"
	AgentDefinitionTypeAiAgentTask       AgentDefinitionType = "AI_AGENT_TASK"
	AgentDefinitionTypeExternalAgent     AgentDefinitionType = "EXTERNAL_AGENT"
)

// AgentInstanceHistoryCommitStatus is one of the values below; a newer server may return others.
type AgentInstanceHistoryCommitStatus string

const (
	AgentInstanceHistoryCommitStatusCommitted AgentInstanceHistoryCommitStatus = "COMMITTED"
	AgentInstanceHistoryCommitStatusPending   AgentInstanceHistoryCommitStatus = "PENDING"
	AgentInstanceHistoryCommitStatusDiscarded AgentInstanceHistoryCommitStatus = "DISCARDED"
)

// AgentInstanceHistoryRole is one of the values below; a newer server may return others.
type AgentInstanceHistoryRole string

const (
	AgentInstanceHistoryRoleUser          AgentInstanceHistoryRole = "USER"
	AgentInstanceHistoryRoleAssistant     AgentInstanceHistoryRole = "ASSISTANT"
	AgentInstanceHistoryRoleToolResult    AgentInstanceHistoryRole = "TOOL_RESULT"
	AgentInstanceHistoryRoleConfiguration AgentInstanceHistoryRole = "CONFIGURATION"
)

// AgentInstanceStatus is one of the values below; a newer server may return others.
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

// AgentInstanceUpdateStatus is one of the values below; a newer server may return others.
type AgentInstanceUpdateStatus string

const (
	AgentInstanceUpdateStatusIdle          AgentInstanceUpdateStatus = "IDLE"
	AgentInstanceUpdateStatusThinking      AgentInstanceUpdateStatus = "THINKING"
	AgentInstanceUpdateStatusToolCalling   AgentInstanceUpdateStatus = "TOOL_CALLING"
	AgentInstanceUpdateStatusToolDiscovery AgentInstanceUpdateStatus = "TOOL_DISCOVERY"
)

// AuditLogActorType is the actor type of an audit log entry.
type AuditLogActorType string

const (
	AuditLogActorTypeAnonymous AuditLogActorType = "ANONYMOUS"
	AuditLogActorTypeClient    AuditLogActorType = "CLIENT"
	AuditLogActorTypeUnknown   AuditLogActorType = "UNKNOWN"
	AuditLogActorTypeUser      AuditLogActorType = "USER"
)

// AuditLogCategory is the category of an audit log entry.
type AuditLogCategory string

const (
	AuditLogCategoryAdmin             AuditLogCategory = "ADMIN"
	AuditLogCategoryDeployedResources AuditLogCategory = "DEPLOYED_RESOURCES"
	AuditLogCategoryUserTasks         AuditLogCategory = "USER_TASKS"
)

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

// AuditLogResultEnum is the result of an audited operation.
type AuditLogResultEnum string

const (
	AuditLogResultFail    AuditLogResultEnum = "FAIL"
	AuditLogResultSuccess AuditLogResultEnum = "SUCCESS"
)

// BackupType is one of the values below; a newer server may return others.
type BackupType string

const (
	BackupTypeManualBackup    BackupType = "MANUAL_BACKUP"
	BackupTypeScheduledBackup BackupType = "SCHEDULED_BACKUP"
)

// BatchOperationErrorType is one of the values below; a newer server may return others.
type BatchOperationErrorType string

const (
	BatchOperationErrorTypeQueryFailed              BatchOperationErrorType = "QUERY_FAILED"
	BatchOperationErrorTypeResultBufferSizeExceeded BatchOperationErrorType = "RESULT_BUFFER_SIZE_EXCEEDED"
)

// BatchOperationItemResponseState is one of the values below; a newer server may return others.
type BatchOperationItemResponseState string

const (
	BatchOperationItemResponseActive    BatchOperationItemResponseState = "ACTIVE"
	BatchOperationItemResponseCompleted BatchOperationItemResponseState = "COMPLETED"
	BatchOperationItemResponseSkipped   BatchOperationItemResponseState = "SKIPPED"
	BatchOperationItemResponseCanceled  BatchOperationItemResponseState = "CANCELED"
	BatchOperationItemResponseFailed    BatchOperationItemResponseState = "FAILED"
)

// BatchOperationItemState is the state of an item of a batch operation.
type BatchOperationItemState string

const (
	BatchOperationItemActive    BatchOperationItemState = "ACTIVE"
	BatchOperationItemCompleted BatchOperationItemState = "COMPLETED"
	BatchOperationItemCanceled  BatchOperationItemState = "CANCELED"
	BatchOperationItemFailed    BatchOperationItemState = "FAILED"
)

// BatchOperationState is the state of a batch operation.
type BatchOperationState string

const (
	BatchOperationActive             BatchOperationState = "ACTIVE"
	BatchOperationCanceled           BatchOperationState = "CANCELED"
	BatchOperationCompleted          BatchOperationState = "COMPLETED"
	BatchOperationCreated            BatchOperationState = "CREATED"
	BatchOperationFailed             BatchOperationState = "FAILED"
	BatchOperationPartiallyCompleted BatchOperationState = "PARTIALLY_COMPLETED"
	BatchOperationSuspended          BatchOperationState = "SUSPENDED"
)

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

// CheckpointType is one of the values below; a newer server may return others.
type CheckpointType string

const (
	CheckpointTypeMarker          CheckpointType = "MARKER"
	CheckpointTypeScheduledBackup CheckpointType = "SCHEDULED_BACKUP"
	CheckpointTypeManualBackup    CheckpointType = "MANUAL_BACKUP"
)

// CloudStage is one of the values below; a newer server may return others.
type CloudStage string

const (
	CloudStageDev  CloudStage = "dev"
	CloudStageInt  CloudStage = "int"
	CloudStageProd CloudStage = "prod"
)

// ClusterBalanceState is one of the values below; a newer server may return others.
type ClusterBalanceState string

const (
	ClusterBalanceBalanced   ClusterBalanceState = "BALANCED"
	ClusterBalanceBalancing  ClusterBalanceState = "BALANCING"
	ClusterBalanceUnbalanced ClusterBalanceState = "UNBALANCED"
)

// ClusterCompletedRebalanceResult is one of the values below; a newer server may return others.
type ClusterCompletedRebalanceResult string

const (
	ClusterCompletedRebalanceResultCancelled ClusterCompletedRebalanceResult = "CANCELLED"
	ClusterCompletedRebalanceResultCompleted ClusterCompletedRebalanceResult = "COMPLETED"
	ClusterCompletedRebalanceResultFailed    ClusterCompletedRebalanceResult = "FAILED"
)

// ClusterHistoryBackupTenantState is one of the values below; a newer server may return others.
type ClusterHistoryBackupTenantState string

const (
	ClusterHistoryBackupTenantInProgress   ClusterHistoryBackupTenantState = "IN_PROGRESS"
	ClusterHistoryBackupTenantCompleted    ClusterHistoryBackupTenantState = "COMPLETED"
	ClusterHistoryBackupTenantFailed       ClusterHistoryBackupTenantState = "FAILED"
	ClusterHistoryBackupTenantIncomplete   ClusterHistoryBackupTenantState = "INCOMPLETE"
	ClusterHistoryBackupTenantIncompatible ClusterHistoryBackupTenantState = "INCOMPATIBLE"
	ClusterHistoryBackupTenantNotFound     ClusterHistoryBackupTenantState = "NOT_FOUND"
)

// ClusterRebalanceOperationPartitionProgress is one of the values below; a newer server may return others.
type ClusterRebalanceOperationPartitionProgress string

const (
	ClusterRebalanceOperationPartitionProgressCompleted    ClusterRebalanceOperationPartitionProgress = "COMPLETED"
	ClusterRebalanceOperationPartitionProgressPending      ClusterRebalanceOperationPartitionProgress = "PENDING"
	ClusterRebalanceOperationPartitionProgressTransferring ClusterRebalanceOperationPartitionProgress = "TRANSFERRING"
)

// ClusterRebalanceOperationPartitionResult is one of the values below; a newer server may return others.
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

// ClusterRebalancePartitionState is one of the values below; a newer server may return others.
type ClusterRebalancePartitionState string

const (
	ClusterRebalancePartitionBalanced     ClusterRebalancePartitionState = "BALANCED"
	ClusterRebalancePartitionTransferring ClusterRebalancePartitionState = "TRANSFERRING"
	ClusterRebalancePartitionUnbalanced   ClusterRebalancePartitionState = "UNBALANCED"
)

// ClusterRuntimeBackupTakeOutcome is one of the values below; a newer server may return others.
type ClusterRuntimeBackupTakeOutcome string

const (
	ClusterRuntimeBackupTakeOutcomeTriggered ClusterRuntimeBackupTakeOutcome = "TRIGGERED"
	ClusterRuntimeBackupTakeOutcomeFailed    ClusterRuntimeBackupTakeOutcome = "FAILED"
	ClusterRuntimeBackupTakeOutcomeUnknown   ClusterRuntimeBackupTakeOutcome = "UNKNOWN"
)

// ClusterStatusStatus is one of the values below; a newer server may return others.
type ClusterStatusStatus string

const (
	ClusterStatusStatusHealthy  ClusterStatusStatus = "HEALTHY"
	ClusterStatusStatusDegraded ClusterStatusStatus = "DEGRADED"
	ClusterStatusStatusDown     ClusterStatusStatus = "DOWN"
)

// ClusterUpgradeStatusStatus is one of the values below; a newer server may return others.
type ClusterUpgradeStatusStatus string

const (
	ClusterUpgradeStatusStatusMigrated            ClusterUpgradeStatusStatus = "MIGRATED"
	ClusterUpgradeStatusStatusMigrationInProgress ClusterUpgradeStatusStatus = "MIGRATION_IN_PROGRESS"
	ClusterUpgradeStatusStatusUnknown             ClusterUpgradeStatusStatus = "UNKNOWN"
)

// ClusterVariableKind is one of the values below; a newer server may return others.
type ClusterVariableKind string

const (
	ClusterVariableKindJSON            ClusterVariableKind = "JSON"
	ClusterVariableKindSecretReference ClusterVariableKind = "SECRET_REFERENCE"
)

// ClusterVariableScope is the scope of a cluster variable: global or tenant.
type ClusterVariableScope string

const (
	ClusterVariableScopeGlobal ClusterVariableScope = "GLOBAL"
	ClusterVariableScopeTenant ClusterVariableScope = "TENANT"
)

// ConditionWaitStateDetailsEvents is one of the values below; a newer server may return others.
type ConditionWaitStateDetailsEvents string

const (
	ConditionWaitStateDetailsEventsCreate ConditionWaitStateDetailsEvents = "create"
	ConditionWaitStateDetailsEventsUpdate ConditionWaitStateDetailsEvents = "update"
)

// DecisionDefinitionType is the type of a decision's logic.
type DecisionDefinitionType string

const (
	DecisionDefinitionTypeDecisionTable     DecisionDefinitionType = "DECISION_TABLE"
	DecisionDefinitionTypeLiteralExpression DecisionDefinitionType = "LITERAL_EXPRESSION"
	DecisionDefinitionTypeUnspecified       DecisionDefinitionType = "UNSPECIFIED"
	DecisionDefinitionTypeUnknown           DecisionDefinitionType = "UNKNOWN"
)

// DecisionInstanceState is the outcome of a decision evaluation.
type DecisionInstanceState string

const (
	DecisionInstanceEvaluated   DecisionInstanceState = "EVALUATED"
	DecisionInstanceFailed      DecisionInstanceState = "FAILED"
	DecisionInstanceUnspecified DecisionInstanceState = "UNSPECIFIED"
	DecisionInstanceUnknown     DecisionInstanceState = "UNKNOWN"
)

// DocumentReferenceCamundaDocumentType: Marks the object as a document reference.
type DocumentReferenceCamundaDocumentType string

const (
	DocumentReferenceCamundaDocumentTypeCamunda DocumentReferenceCamundaDocumentType = "camunda"
)

// ElementInstanceState is the state of an element instance.
type ElementInstanceState string

const (
	ElementInstanceActive     ElementInstanceState = "ACTIVE"
	ElementInstanceCompleted  ElementInstanceState = "COMPLETED"
	ElementInstanceTerminated ElementInstanceState = "TERMINATED"
)

// ElementInstanceType is one of the values below; a newer server may return others.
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

// ExportingStatusCode is one of the values below; a newer server may return others.
type ExportingStatusCode string

const (
	ExportingStatusCodeExporting  ExportingStatusCode = "EXPORTING"
	ExportingStatusCodePaused     ExportingStatusCode = "PAUSED"
	ExportingStatusCodeSoftPaused ExportingStatusCode = "SOFT_PAUSED"
	ExportingStatusCodeMixed      ExportingStatusCode = "MIXED"
)

// GlobalListenerSource is the origin of a global listener: configuration or API.
type GlobalListenerSource string

const (
	GlobalListenerSourceConfiguration GlobalListenerSource = "CONFIGURATION"
	GlobalListenerSourceAPI           GlobalListenerSource = "API"
)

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

// HistoryBackupStateCode is one of the values below; a newer server may return others.
type HistoryBackupStateCode string

const (
	HistoryBackupStateCodeInProgress   HistoryBackupStateCode = "IN_PROGRESS"
	HistoryBackupStateCodeCompleted    HistoryBackupStateCode = "COMPLETED"
	HistoryBackupStateCodeFailed       HistoryBackupStateCode = "FAILED"
	HistoryBackupStateCodeIncomplete   HistoryBackupStateCode = "INCOMPLETE"
	HistoryBackupStateCodeIncompatible HistoryBackupStateCode = "INCOMPATIBLE"
)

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

// IncidentState is the state of an incident.
type IncidentState string

const (
	IncidentActive   IncidentState = "ACTIVE"
	IncidentMigrated IncidentState = "MIGRATED"
	IncidentPending  IncidentState = "PENDING"
	IncidentResolved IncidentState = "RESOLVED"
	IncidentUnknown  IncidentState = "UNKNOWN"
)

// JobKind is the kind of a job.
type JobKind string

const (
	JobKindBPMNElement       JobKind = "BPMN_ELEMENT"
	JobKindExecutionListener JobKind = "EXECUTION_LISTENER"
	JobKindTaskListener      JobKind = "TASK_LISTENER"
	JobKindAdHocSubProcess   JobKind = "AD_HOC_SUB_PROCESS"
)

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

// JobState is the state of a job.
type JobState string

const (
	JobCanceled        JobState = "CANCELED"
	JobCompleted       JobState = "COMPLETED"
	JobCreated         JobState = "CREATED"
	JobErrorThrown     JobState = "ERROR_THROWN"
	JobFailed          JobState = "FAILED"
	JobMigrated        JobState = "MIGRATED"
	JobPriorityUpdated JobState = "PRIORITY_UPDATED"
	JobRetriesUpdated  JobState = "RETRIES_UPDATED"
	JobTimeoutUpdated  JobState = "TIMEOUT_UPDATED"
	JobTimedOut        JobState = "TIMED_OUT"
)

// MessageSubscriptionState is the state of a message subscription.
type MessageSubscriptionState string

const (
	MessageSubscriptionCorrelated MessageSubscriptionState = "CORRELATED"
	MessageSubscriptionCreated    MessageSubscriptionState = "CREATED"
	MessageSubscriptionDeleted    MessageSubscriptionState = "DELETED"
	MessageSubscriptionMigrated   MessageSubscriptionState = "MIGRATED"
)

// MessageSubscriptionType is one of the values below; a newer server may return others.
type MessageSubscriptionType string

const (
	MessageSubscriptionTypeStartEvent   MessageSubscriptionType = "START_EVENT"
	MessageSubscriptionTypeProcessEvent MessageSubscriptionType = "PROCESS_EVENT"
)

// Mode is one of the values below; a newer server may return others.
type Mode string

const (
	ModeProcessing Mode = "PROCESSING"
	ModeRecovering Mode = "RECOVERING"
)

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

// PartitionHealth is one of the values below; a newer server may return others.
type PartitionHealth string

const (
	PartitionHealthHealthy   PartitionHealth = "healthy"
	PartitionHealthUnhealthy PartitionHealth = "unhealthy"
	PartitionHealthDead      PartitionHealth = "dead"
)

// PartitionRole is one of the values below; a newer server may return others.
type PartitionRole string

const (
	PartitionRoleLeader   PartitionRole = "leader"
	PartitionRoleFollower PartitionRole = "follower"
	PartitionRoleInactive PartitionRole = "inactive"
)

// PartitionState is one of the values below; a newer server may return others.
type PartitionState string

const (
	PartitionUnknown    PartitionState = "unknown"
	PartitionJoining    PartitionState = "joining"
	PartitionActive     PartitionState = "active"
	PartitionLeaving    PartitionState = "leaving"
	PartitionRecovering PartitionState = "recovering"
	PartitionLearner    PartitionState = "learner"
)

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

// ProcessDefinitionState is one of the values below; a newer server may return others.
type ProcessDefinitionState string

const (
	ProcessDefinitionActive   ProcessDefinitionState = "ACTIVE"
	ProcessDefinitionDraining ProcessDefinitionState = "DRAINING"
	ProcessDefinitionDeleted  ProcessDefinitionState = "DELETED"
)

// ProcessInstanceState is the state of a process instance.
type ProcessInstanceState string

const (
	ProcessInstanceActive     ProcessInstanceState = "ACTIVE"
	ProcessInstanceCompleted  ProcessInstanceState = "COMPLETED"
	ProcessInstanceSuspended  ProcessInstanceState = "SUSPENDED"
	ProcessInstanceTerminated ProcessInstanceState = "TERMINATED"
)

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

// RestorePartitionStatusState is one of the values below; a newer server may return others.
type RestorePartitionStatusState string

const (
	RestorePartitionStatusPending   RestorePartitionStatusState = "PENDING"
	RestorePartitionStatusRestoring RestorePartitionStatusState = "RESTORING"
	RestorePartitionStatusRestored  RestorePartitionStatusState = "RESTORED"
)

// RestoreStatusStatus is one of the values below; a newer server may return others.
type RestoreStatusStatus string

const (
	RestoreStatusStatusInProgress RestoreStatusStatus = "IN_PROGRESS"
	RestoreStatusStatusCompleted  RestoreStatusStatus = "COMPLETED"
	RestoreStatusStatusFailed     RestoreStatusStatus = "FAILED"
	RestoreStatusStatusCancelled  RestoreStatusStatus = "CANCELLED"
)

// SecretErrorCode is one of the values below; a newer server may return others.
type SecretErrorCode string

const (
	SecretErrorCodeNotFound         SecretErrorCode = "NOT_FOUND"
	SecretErrorCodeAccessDenied     SecretErrorCode = "ACCESS_DENIED"
	SecretErrorCodeInvalidReference SecretErrorCode = "INVALID_REFERENCE"
	SecretErrorCodeUnreadable       SecretErrorCode = "UNREADABLE"
)

// StateCode is one of the values below; a newer server may return others.
type StateCode string

const (
	StateCodeDoesNotExist StateCode = "DOES_NOT_EXIST"
	StateCodeInProgress   StateCode = "IN_PROGRESS"
	StateCodeCompleted    StateCode = "COMPLETED"
	StateCodeFailed       StateCode = "FAILED"
	StateCodeIncomplete   StateCode = "INCOMPLETE"
	StateCodeDeleted      StateCode = "DELETED"
)

// TenantFilterEnum indicates whether to use the tenants in the request or those assigned to the caller.
type TenantFilterEnum string

const (
	TenantFilterProvided TenantFilterEnum = "PROVIDED"
	TenantFilterAssigned TenantFilterEnum = "ASSIGNED"
)

// UserTaskState is the state of a user task. Those that end in -ING last until its listeners are done.
type UserTaskState string

const (
	UserTaskCreating   UserTaskState = "CREATING"
	UserTaskCreated    UserTaskState = "CREATED"
	UserTaskAssigning  UserTaskState = "ASSIGNING"
	UserTaskUpdating   UserTaskState = "UPDATING"
	UserTaskCompleting UserTaskState = "COMPLETING"
	UserTaskCompleted  UserTaskState = "COMPLETED"
	UserTaskCanceling  UserTaskState = "CANCELING"
	UserTaskCanceled   UserTaskState = "CANCELED"
	UserTaskFailed     UserTaskState = "FAILED"
)

// WaitStateElementType is one of the values below; a newer server may return others.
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

// WaitStateType is one of the values below; a newer server may return others.
type WaitStateType string

const (
	WaitStateTypeJob       WaitStateType = "JOB"
	WaitStateTypeMessage   WaitStateType = "MESSAGE"
	WaitStateTypeUserTask  WaitStateType = "USER_TASK"
	WaitStateTypeTimer     WaitStateType = "TIMER"
	WaitStateTypeSignal    WaitStateType = "SIGNAL"
	WaitStateTypeCondition WaitStateType = "CONDITION"
)

// WebappComponent is one of the values below; a newer server may return others.
type WebappComponent string

const (
	WebappComponentOperate  WebappComponent = "operate"
	WebappComponentTasklist WebappComponent = "tasklist"
	WebappComponentAdmin    WebappComponent = "admin"
)
