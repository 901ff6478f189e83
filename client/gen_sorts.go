// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

// APITokenSortField is a sort field of [APITokenSearchQuery].
type APITokenSortField string

const (
	APITokenSortByName           APITokenSortField = "name"
	APITokenSortByUsername       APITokenSortField = "username"
	APITokenSortByCreationDate   APITokenSortField = "creationDate"
	APITokenSortByExpirationDate APITokenSortField = "expirationDate"
)

// AgentDefinitionSortField is a sort field of [AgentDefinitionSearchQuery].
type AgentDefinitionSortField string

const (
	AgentDefinitionSortByAgentDefinitionKey          AgentDefinitionSortField = "agentDefinitionKey"
	AgentDefinitionSortByAgentType                   AgentDefinitionSortField = "agentType"
	AgentDefinitionSortByName                        AgentDefinitionSortField = "name"
	AgentDefinitionSortByElementID                   AgentDefinitionSortField = "elementId"
	AgentDefinitionSortByProcessDefinitionID         AgentDefinitionSortField = "processDefinitionId"
	AgentDefinitionSortByProcessDefinitionKey        AgentDefinitionSortField = "processDefinitionKey"
	AgentDefinitionSortByProcessDefinitionVersion    AgentDefinitionSortField = "processDefinitionVersion"
	AgentDefinitionSortByProcessDefinitionVersionTag AgentDefinitionSortField = "processDefinitionVersionTag"
	AgentDefinitionSortByTenantID                    AgentDefinitionSortField = "tenantId"
)

// AgentInstanceHistorySortField is a sort field of [AgentInstanceHistorySearchQuery].
type AgentInstanceHistorySortField string

const (
	AgentInstanceHistorySortByProducedAt     AgentInstanceHistorySortField = "producedAt"
	AgentInstanceHistorySortByHistoryItemKey AgentInstanceHistorySortField = "historyItemKey"
	AgentInstanceHistorySortByLoopIteration  AgentInstanceHistorySortField = "loopIteration"
)

// AgentInstanceSortField is a sort field of [AgentInstanceSearchQuery].
type AgentInstanceSortField string

const (
	AgentInstanceSortByAgentInstanceKey       AgentInstanceSortField = "agentInstanceKey"
	AgentInstanceSortByAgentDefinitionKey     AgentInstanceSortField = "agentDefinitionKey"
	AgentInstanceSortByStatus                 AgentInstanceSortField = "status"
	AgentInstanceSortByElementID              AgentInstanceSortField = "elementId"
	AgentInstanceSortByProcessInstanceKey     AgentInstanceSortField = "processInstanceKey"
	AgentInstanceSortByRootProcessInstanceKey AgentInstanceSortField = "rootProcessInstanceKey"
	AgentInstanceSortByProcessDefinitionKey   AgentInstanceSortField = "processDefinitionKey"
	AgentInstanceSortByTenantID               AgentInstanceSortField = "tenantId"
	AgentInstanceSortByCreationDate           AgentInstanceSortField = "creationDate"
	AgentInstanceSortByLastUpdatedDate        AgentInstanceSortField = "lastUpdatedDate"
	AgentInstanceSortByCompletionDate         AgentInstanceSortField = "completionDate"
)

// AuditLogSortField is a sort field of [AuditLogSearchQueryRequest].
type AuditLogSortField string

const (
	AuditLogSortByActorID                 AuditLogSortField = "actorId"
	AuditLogSortByActorType               AuditLogSortField = "actorType"
	AuditLogSortByAuditLogKey             AuditLogSortField = "auditLogKey"
	AuditLogSortByBatchOperationKey       AuditLogSortField = "batchOperationKey"
	AuditLogSortByBatchOperationType      AuditLogSortField = "batchOperationType"
	AuditLogSortByCategory                AuditLogSortField = "category"
	AuditLogSortByDecisionDefinitionID    AuditLogSortField = "decisionDefinitionId"
	AuditLogSortByDecisionDefinitionKey   AuditLogSortField = "decisionDefinitionKey"
	AuditLogSortByDecisionEvaluationKey   AuditLogSortField = "decisionEvaluationKey"
	AuditLogSortByDecisionRequirementsID  AuditLogSortField = "decisionRequirementsId"
	AuditLogSortByDecisionRequirementsKey AuditLogSortField = "decisionRequirementsKey"
	AuditLogSortByElementInstanceKey      AuditLogSortField = "elementInstanceKey"
	AuditLogSortByEntityKey               AuditLogSortField = "entityKey"
	AuditLogSortByEntityType              AuditLogSortField = "entityType"
	AuditLogSortByJobKey                  AuditLogSortField = "jobKey"
	AuditLogSortByOperationType           AuditLogSortField = "operationType"
	AuditLogSortByProcessDefinitionID     AuditLogSortField = "processDefinitionId"
	AuditLogSortByProcessDefinitionKey    AuditLogSortField = "processDefinitionKey"
	AuditLogSortByProcessInstanceKey      AuditLogSortField = "processInstanceKey"
	AuditLogSortByInboundChannelType      AuditLogSortField = "inboundChannelType"
	AuditLogSortByInboundChannelToolName  AuditLogSortField = "inboundChannelToolName"
	AuditLogSortByResult                  AuditLogSortField = "result"
	AuditLogSortByTenantID                AuditLogSortField = "tenantId"
	AuditLogSortByTimestamp               AuditLogSortField = "timestamp"
	AuditLogSortByUserTaskKey             AuditLogSortField = "userTaskKey"
)

// AuthorizationSortField is a sort field of [AuthorizationSearchQuery].
type AuthorizationSortField string

const (
	AuthorizationSortByOwnerID              AuthorizationSortField = "ownerId"
	AuthorizationSortByOwnerType            AuthorizationSortField = "ownerType"
	AuthorizationSortByResourceID           AuthorizationSortField = "resourceId"
	AuthorizationSortByResourcePropertyName AuthorizationSortField = "resourcePropertyName"
	AuthorizationSortByResourceType         AuthorizationSortField = "resourceType"
)

// BatchOperationItemSortField is a sort field of [BatchOperationItemSearchQuery].
type BatchOperationItemSortField string

const (
	BatchOperationItemSortByBatchOperationKey  BatchOperationItemSortField = "batchOperationKey"
	BatchOperationItemSortByItemKey            BatchOperationItemSortField = "itemKey"
	BatchOperationItemSortByProcessInstanceKey BatchOperationItemSortField = "processInstanceKey"
	BatchOperationItemSortByProcessedDate      BatchOperationItemSortField = "processedDate"
	BatchOperationItemSortByState              BatchOperationItemSortField = "state"
)

// BatchOperationSortField is a sort field of [BatchOperationSearchQuery].
type BatchOperationSortField string

const (
	BatchOperationSortByBatchOperationKey BatchOperationSortField = "batchOperationKey"
	BatchOperationSortByOperationType     BatchOperationSortField = "operationType"
	BatchOperationSortByState             BatchOperationSortField = "state"
	BatchOperationSortByStartDate         BatchOperationSortField = "startDate"
	BatchOperationSortByEndDate           BatchOperationSortField = "endDate"
	BatchOperationSortByActorType         BatchOperationSortField = "actorType"
	BatchOperationSortByActorID           BatchOperationSortField = "actorId"
)

// ClusterVariableSortField is a sort field of [ClusterVariableSearchQueryRequest].
type ClusterVariableSortField string

const (
	ClusterVariableSortByName     ClusterVariableSortField = "name"
	ClusterVariableSortByValue    ClusterVariableSortField = "value"
	ClusterVariableSortByTenantID ClusterVariableSortField = "tenantId"
	ClusterVariableSortByScope    ClusterVariableSortField = "scope"
)

// CorrelatedMessageSubscriptionSortField is a sort field of [CorrelatedMessageSubscriptionSearchQuery].
type CorrelatedMessageSubscriptionSortField string

const (
	CorrelatedMessageSubscriptionSortByBusinessID           CorrelatedMessageSubscriptionSortField = "businessId"
	CorrelatedMessageSubscriptionSortByCorrelationKey       CorrelatedMessageSubscriptionSortField = "correlationKey"
	CorrelatedMessageSubscriptionSortByCorrelationTime      CorrelatedMessageSubscriptionSortField = "correlationTime"
	CorrelatedMessageSubscriptionSortByElementID            CorrelatedMessageSubscriptionSortField = "elementId"
	CorrelatedMessageSubscriptionSortByElementInstanceKey   CorrelatedMessageSubscriptionSortField = "elementInstanceKey"
	CorrelatedMessageSubscriptionSortByMessageKey           CorrelatedMessageSubscriptionSortField = "messageKey"
	CorrelatedMessageSubscriptionSortByMessageName          CorrelatedMessageSubscriptionSortField = "messageName"
	CorrelatedMessageSubscriptionSortByPartitionID          CorrelatedMessageSubscriptionSortField = "partitionId"
	CorrelatedMessageSubscriptionSortByProcessDefinitionID  CorrelatedMessageSubscriptionSortField = "processDefinitionId"
	CorrelatedMessageSubscriptionSortByProcessDefinitionKey CorrelatedMessageSubscriptionSortField = "processDefinitionKey"
	CorrelatedMessageSubscriptionSortByProcessInstanceKey   CorrelatedMessageSubscriptionSortField = "processInstanceKey"
	CorrelatedMessageSubscriptionSortBySubscriptionKey      CorrelatedMessageSubscriptionSortField = "subscriptionKey"
	CorrelatedMessageSubscriptionSortByTenantID             CorrelatedMessageSubscriptionSortField = "tenantId"
)

// DecisionDefinitionSortField is a sort field of [DecisionDefinitionSearchQuery].
type DecisionDefinitionSortField string

const (
	DecisionDefinitionSortByDecisionDefinitionKey       DecisionDefinitionSortField = "decisionDefinitionKey"
	DecisionDefinitionSortByDecisionDefinitionID        DecisionDefinitionSortField = "decisionDefinitionId"
	DecisionDefinitionSortByName                        DecisionDefinitionSortField = "name"
	DecisionDefinitionSortByVersion                     DecisionDefinitionSortField = "version"
	DecisionDefinitionSortByDecisionRequirementsID      DecisionDefinitionSortField = "decisionRequirementsId"
	DecisionDefinitionSortByDecisionRequirementsKey     DecisionDefinitionSortField = "decisionRequirementsKey"
	DecisionDefinitionSortByDecisionRequirementsName    DecisionDefinitionSortField = "decisionRequirementsName"
	DecisionDefinitionSortByDecisionRequirementsVersion DecisionDefinitionSortField = "decisionRequirementsVersion"
	DecisionDefinitionSortByTenantID                    DecisionDefinitionSortField = "tenantId"
)

// DecisionInstanceSortField is a sort field of [DecisionInstanceSearchQuery].
type DecisionInstanceSortField string

const (
	DecisionInstanceSortByBusinessID                    DecisionInstanceSortField = "businessId"
	DecisionInstanceSortByDecisionDefinitionID          DecisionInstanceSortField = "decisionDefinitionId"
	DecisionInstanceSortByDecisionDefinitionKey         DecisionInstanceSortField = "decisionDefinitionKey"
	DecisionInstanceSortByDecisionDefinitionName        DecisionInstanceSortField = "decisionDefinitionName"
	DecisionInstanceSortByDecisionDefinitionType        DecisionInstanceSortField = "decisionDefinitionType"
	DecisionInstanceSortByDecisionDefinitionVersion     DecisionInstanceSortField = "decisionDefinitionVersion"
	DecisionInstanceSortByDecisionEvaluationInstanceKey DecisionInstanceSortField = "decisionEvaluationInstanceKey"
	DecisionInstanceSortByDecisionEvaluationKey         DecisionInstanceSortField = "decisionEvaluationKey"
	DecisionInstanceSortByElementInstanceKey            DecisionInstanceSortField = "elementInstanceKey"
	DecisionInstanceSortByEvaluationDate                DecisionInstanceSortField = "evaluationDate"
	DecisionInstanceSortByEvaluationFailure             DecisionInstanceSortField = "evaluationFailure"
	DecisionInstanceSortByProcessDefinitionKey          DecisionInstanceSortField = "processDefinitionKey"
	DecisionInstanceSortByProcessInstanceKey            DecisionInstanceSortField = "processInstanceKey"
	DecisionInstanceSortByRootDecisionDefinitionKey     DecisionInstanceSortField = "rootDecisionDefinitionKey"
	DecisionInstanceSortByState                         DecisionInstanceSortField = "state"
	DecisionInstanceSortByTenantID                      DecisionInstanceSortField = "tenantId"
)

// DecisionRequirementsSortField is a sort field of [DecisionRequirementsSearchQuery].
type DecisionRequirementsSortField string

const (
	DecisionRequirementsSortByDecisionRequirementsKey  DecisionRequirementsSortField = "decisionRequirementsKey"
	DecisionRequirementsSortByDecisionRequirementsName DecisionRequirementsSortField = "decisionRequirementsName"
	DecisionRequirementsSortByVersion                  DecisionRequirementsSortField = "version"
	DecisionRequirementsSortByDecisionRequirementsID   DecisionRequirementsSortField = "decisionRequirementsId"
	DecisionRequirementsSortByTenantID                 DecisionRequirementsSortField = "tenantId"
)

// DisabledUserSortField is a sort field of [DisabledUserSearchQuery].
type DisabledUserSortField string

const (
	DisabledUserSortByUsername     DisabledUserSortField = "username"
	DisabledUserSortByDisabledDate DisabledUserSortField = "disabledDate"
)

// ElementInstanceSortField is a sort field of [ElementInstanceSearchQuery].
type ElementInstanceSortField string

const (
	ElementInstanceSortByElementInstanceKey   ElementInstanceSortField = "elementInstanceKey"
	ElementInstanceSortByProcessInstanceKey   ElementInstanceSortField = "processInstanceKey"
	ElementInstanceSortByProcessDefinitionKey ElementInstanceSortField = "processDefinitionKey"
	ElementInstanceSortByProcessDefinitionID  ElementInstanceSortField = "processDefinitionId"
	ElementInstanceSortByStartDate            ElementInstanceSortField = "startDate"
	ElementInstanceSortByEndDate              ElementInstanceSortField = "endDate"
	ElementInstanceSortByElementID            ElementInstanceSortField = "elementId"
	ElementInstanceSortByElementName          ElementInstanceSortField = "elementName"
	ElementInstanceSortByType                 ElementInstanceSortField = "type"
	ElementInstanceSortByState                ElementInstanceSortField = "state"
	ElementInstanceSortByIncidentKey          ElementInstanceSortField = "incidentKey"
	ElementInstanceSortByTenantID             ElementInstanceSortField = "tenantId"
)

// ElementInstanceWaitStateSortField is a sort field of [ElementInstanceWaitStateQuery].
type ElementInstanceWaitStateSortField string

const (
	ElementInstanceWaitStateSortByElementInstanceKey     ElementInstanceWaitStateSortField = "elementInstanceKey"
	ElementInstanceWaitStateSortByProcessInstanceKey     ElementInstanceWaitStateSortField = "processInstanceKey"
	ElementInstanceWaitStateSortByRootProcessInstanceKey ElementInstanceWaitStateSortField = "rootProcessInstanceKey"
	ElementInstanceWaitStateSortByElementID              ElementInstanceWaitStateSortField = "elementId"
)

// GlobalTaskListenerSortField is a sort field of [GlobalTaskListenerSearchQueryRequest].
type GlobalTaskListenerSortField string

const (
	GlobalTaskListenerSortByID             GlobalTaskListenerSortField = "id"
	GlobalTaskListenerSortByType           GlobalTaskListenerSortField = "type"
	GlobalTaskListenerSortByAfterNonGlobal GlobalTaskListenerSortField = "afterNonGlobal"
	GlobalTaskListenerSortByPriority       GlobalTaskListenerSortField = "priority"
	GlobalTaskListenerSortBySource         GlobalTaskListenerSortField = "source"
)

// GroupSortField is a sort field of [GroupSearchQueryRequest].
type GroupSortField string

const (
	GroupSortByName    GroupSortField = "name"
	GroupSortByGroupID GroupSortField = "groupId"
)

// IncidentProcessInstanceStatisticsByDefinitionSortField is a sort field of [IncidentProcessInstanceStatisticsByDefinitionQuery].
type IncidentProcessInstanceStatisticsByDefinitionSortField string

const (
	IncidentProcessInstanceStatisticsByDefinitionSortByActiveInstancesWithErrorCount IncidentProcessInstanceStatisticsByDefinitionSortField = "activeInstancesWithErrorCount"
	IncidentProcessInstanceStatisticsByDefinitionSortByProcessDefinitionKey          IncidentProcessInstanceStatisticsByDefinitionSortField = "processDefinitionKey"
	IncidentProcessInstanceStatisticsByDefinitionSortByTenantID                      IncidentProcessInstanceStatisticsByDefinitionSortField = "tenantId"
)

// IncidentProcessInstanceStatisticsByErrorSortField is a sort field of [IncidentProcessInstanceStatisticsByErrorQuery].
type IncidentProcessInstanceStatisticsByErrorSortField string

const (
	IncidentProcessInstanceStatisticsByErrorSortByErrorMessage                  IncidentProcessInstanceStatisticsByErrorSortField = "errorMessage"
	IncidentProcessInstanceStatisticsByErrorSortByActiveInstancesWithErrorCount IncidentProcessInstanceStatisticsByErrorSortField = "activeInstancesWithErrorCount"
)

// IncidentSortField is a sort field of [IncidentSearchQuery].
type IncidentSortField string

const (
	IncidentSortByIncidentKey          IncidentSortField = "incidentKey"
	IncidentSortByProcessDefinitionKey IncidentSortField = "processDefinitionKey"
	IncidentSortByProcessDefinitionID  IncidentSortField = "processDefinitionId"
	IncidentSortByProcessInstanceKey   IncidentSortField = "processInstanceKey"
	IncidentSortByErrorType            IncidentSortField = "errorType"
	IncidentSortByElementID            IncidentSortField = "elementId"
	IncidentSortByElementInstanceKey   IncidentSortField = "elementInstanceKey"
	IncidentSortByCreationTime         IncidentSortField = "creationTime"
	IncidentSortByState                IncidentSortField = "state"
	IncidentSortByJobKey               IncidentSortField = "jobKey"
	IncidentSortByTenantID             IncidentSortField = "tenantId"
)

// JobSortField is a sort field of [JobSearchQuery].
type JobSortField string

const (
	JobSortByCreationTime             JobSortField = "creationTime"
	JobSortByDeadline                 JobSortField = "deadline"
	JobSortByDeniedReason             JobSortField = "deniedReason"
	JobSortByElementID                JobSortField = "elementId"
	JobSortByElementInstanceKey       JobSortField = "elementInstanceKey"
	JobSortByEndTime                  JobSortField = "endTime"
	JobSortByErrorCode                JobSortField = "errorCode"
	JobSortByErrorMessage             JobSortField = "errorMessage"
	JobSortByHasFailedWithRetriesLeft JobSortField = "hasFailedWithRetriesLeft"
	JobSortByIsDenied                 JobSortField = "isDenied"
	JobSortByJobKey                   JobSortField = "jobKey"
	JobSortByKind                     JobSortField = "kind"
	JobSortByListenerEventType        JobSortField = "listenerEventType"
	JobSortByPriority                 JobSortField = "priority"
	JobSortByProcessDefinitionID      JobSortField = "processDefinitionId"
	JobSortByProcessDefinitionKey     JobSortField = "processDefinitionKey"
	JobSortByProcessInstanceKey       JobSortField = "processInstanceKey"
	JobSortByRetries                  JobSortField = "retries"
	JobSortByState                    JobSortField = "state"
	JobSortByTenantID                 JobSortField = "tenantId"
	JobSortByType                     JobSortField = "type"
	JobSortByWorker                   JobSortField = "worker"
)

// MappingRuleSortField is a sort field of [MappingRuleSearchQueryRequest].
type MappingRuleSortField string

const (
	MappingRuleSortByMappingRuleID MappingRuleSortField = "mappingRuleId"
	MappingRuleSortByClaimName     MappingRuleSortField = "claimName"
	MappingRuleSortByClaimValue    MappingRuleSortField = "claimValue"
	MappingRuleSortByName          MappingRuleSortField = "name"
)

// MessageSubscriptionSortField is a sort field of [MessageSubscriptionSearchQuery].
type MessageSubscriptionSortField string

const (
	MessageSubscriptionSortByMessageSubscriptionKey   MessageSubscriptionSortField = "messageSubscriptionKey"
	MessageSubscriptionSortByProcessDefinitionID      MessageSubscriptionSortField = "processDefinitionId"
	MessageSubscriptionSortByProcessDefinitionName    MessageSubscriptionSortField = "processDefinitionName"
	MessageSubscriptionSortByProcessDefinitionVersion MessageSubscriptionSortField = "processDefinitionVersion"
	MessageSubscriptionSortByProcessInstanceKey       MessageSubscriptionSortField = "processInstanceKey"
	MessageSubscriptionSortByElementID                MessageSubscriptionSortField = "elementId"
	MessageSubscriptionSortByElementInstanceKey       MessageSubscriptionSortField = "elementInstanceKey"
	MessageSubscriptionSortByMessageSubscriptionState MessageSubscriptionSortField = "messageSubscriptionState"
	MessageSubscriptionSortByMessageSubscriptionType  MessageSubscriptionSortField = "messageSubscriptionType"
	MessageSubscriptionSortByLastUpdatedDate          MessageSubscriptionSortField = "lastUpdatedDate"
	MessageSubscriptionSortByMessageName              MessageSubscriptionSortField = "messageName"
	MessageSubscriptionSortByCorrelationKey           MessageSubscriptionSortField = "correlationKey"
	MessageSubscriptionSortByTenantID                 MessageSubscriptionSortField = "tenantId"
	MessageSubscriptionSortByToolName                 MessageSubscriptionSortField = "toolName"
	MessageSubscriptionSortByInboundConnectorType     MessageSubscriptionSortField = "inboundConnectorType"
	MessageSubscriptionSortByBusinessID               MessageSubscriptionSortField = "businessId"
)

// ProcessDefinitionInstanceStatisticsSortField is a sort field of [ProcessDefinitionInstanceStatisticsQuery].
type ProcessDefinitionInstanceStatisticsSortField string

const (
	ProcessDefinitionInstanceStatisticsSortByProcessDefinitionID                 ProcessDefinitionInstanceStatisticsSortField = "processDefinitionId"
	ProcessDefinitionInstanceStatisticsSortByActiveInstancesWithIncidentCount    ProcessDefinitionInstanceStatisticsSortField = "activeInstancesWithIncidentCount"
	ProcessDefinitionInstanceStatisticsSortByActiveInstancesWithoutIncidentCount ProcessDefinitionInstanceStatisticsSortField = "activeInstancesWithoutIncidentCount"
)

// ProcessDefinitionInstanceVersionStatisticsSortField is a sort field of [ProcessDefinitionInstanceVersionStatisticsQuery].
type ProcessDefinitionInstanceVersionStatisticsSortField string

const (
	ProcessDefinitionInstanceVersionStatisticsSortByProcessDefinitionID                 ProcessDefinitionInstanceVersionStatisticsSortField = "processDefinitionId"
	ProcessDefinitionInstanceVersionStatisticsSortByProcessDefinitionKey                ProcessDefinitionInstanceVersionStatisticsSortField = "processDefinitionKey"
	ProcessDefinitionInstanceVersionStatisticsSortByProcessDefinitionName               ProcessDefinitionInstanceVersionStatisticsSortField = "processDefinitionName"
	ProcessDefinitionInstanceVersionStatisticsSortByProcessDefinitionVersion            ProcessDefinitionInstanceVersionStatisticsSortField = "processDefinitionVersion"
	ProcessDefinitionInstanceVersionStatisticsSortByActiveInstancesWithIncidentCount    ProcessDefinitionInstanceVersionStatisticsSortField = "activeInstancesWithIncidentCount"
	ProcessDefinitionInstanceVersionStatisticsSortByActiveInstancesWithoutIncidentCount ProcessDefinitionInstanceVersionStatisticsSortField = "activeInstancesWithoutIncidentCount"
)

// ProcessDefinitionSortField is a sort field of [ProcessDefinitionSearchQuery].
type ProcessDefinitionSortField string

const (
	ProcessDefinitionSortByProcessDefinitionKey ProcessDefinitionSortField = "processDefinitionKey"
	ProcessDefinitionSortByName                 ProcessDefinitionSortField = "name"
	ProcessDefinitionSortByResourceName         ProcessDefinitionSortField = "resourceName"
	ProcessDefinitionSortByVersion              ProcessDefinitionSortField = "version"
	ProcessDefinitionSortByVersionTag           ProcessDefinitionSortField = "versionTag"
	ProcessDefinitionSortByProcessDefinitionID  ProcessDefinitionSortField = "processDefinitionId"
	ProcessDefinitionSortByTenantID             ProcessDefinitionSortField = "tenantId"
)

// ProcessInstanceSortField is a sort field of [ProcessInstanceSearchQuery].
type ProcessInstanceSortField string

const (
	ProcessInstanceSortByProcessInstanceKey          ProcessInstanceSortField = "processInstanceKey"
	ProcessInstanceSortByProcessDefinitionID         ProcessInstanceSortField = "processDefinitionId"
	ProcessInstanceSortByProcessDefinitionName       ProcessInstanceSortField = "processDefinitionName"
	ProcessInstanceSortByProcessDefinitionVersion    ProcessInstanceSortField = "processDefinitionVersion"
	ProcessInstanceSortByProcessDefinitionVersionTag ProcessInstanceSortField = "processDefinitionVersionTag"
	ProcessInstanceSortByProcessDefinitionKey        ProcessInstanceSortField = "processDefinitionKey"
	ProcessInstanceSortByParentProcessInstanceKey    ProcessInstanceSortField = "parentProcessInstanceKey"
	ProcessInstanceSortByParentElementInstanceKey    ProcessInstanceSortField = "parentElementInstanceKey"
	ProcessInstanceSortByStartDate                   ProcessInstanceSortField = "startDate"
	ProcessInstanceSortByEndDate                     ProcessInstanceSortField = "endDate"
	ProcessInstanceSortBySuspendedDate               ProcessInstanceSortField = "suspendedDate"
	ProcessInstanceSortByState                       ProcessInstanceSortField = "state"
	ProcessInstanceSortByHasIncident                 ProcessInstanceSortField = "hasIncident"
	ProcessInstanceSortByTenantID                    ProcessInstanceSortField = "tenantId"
	ProcessInstanceSortByBusinessID                  ProcessInstanceSortField = "businessId"
)

// ResourceSortField is a sort field of [ResourceSearchQuery].
type ResourceSortField string

const (
	ResourceSortByResourceKey   ResourceSortField = "resourceKey"
	ResourceSortByResourceName  ResourceSortField = "resourceName"
	ResourceSortByResourceID    ResourceSortField = "resourceId"
	ResourceSortByVersion       ResourceSortField = "version"
	ResourceSortByVersionTag    ResourceSortField = "versionTag"
	ResourceSortByDeploymentKey ResourceSortField = "deploymentKey"
	ResourceSortByTenantID      ResourceSortField = "tenantId"
)

// RoleClientSortField is a sort field of [RoleClientSearchQueryRequest].
type RoleClientSortField string

const (
	RoleClientSortByClientID RoleClientSortField = "clientId"
)

// RoleGroupSortField is a sort field of [RoleGroupSearchQueryRequest].
type RoleGroupSortField string

const (
	RoleGroupSortByGroupID RoleGroupSortField = "groupId"
)

// RoleSortField is a sort field of [RoleSearchQueryRequest].
type RoleSortField string

const (
	RoleSortByName   RoleSortField = "name"
	RoleSortByRoleID RoleSortField = "roleId"
)

// RoleUserSortField is a sort field of [RoleUserSearchQueryRequest].
type RoleUserSortField string

const (
	RoleUserSortByUsername RoleUserSortField = "username"
)

// SessionSortField is a sort field of [SessionSearchQuery].
type SessionSortField string

const (
	SessionSortByUsername     SessionSortField = "username"
	SessionSortByCreationDate SessionSortField = "creationDate"
)

// TenantClientSortField is a sort field of [TenantClientSearchQueryRequest].
type TenantClientSortField string

const (
	TenantClientSortByClientID TenantClientSortField = "clientId"
)

// TenantGroupSortField is a sort field of [TenantGroupSearchQueryRequest].
type TenantGroupSortField string

const (
	TenantGroupSortByGroupID TenantGroupSortField = "groupId"
)

// TenantSortField is a sort field of [TenantSearchQueryRequest].
type TenantSortField string

const (
	TenantSortByKey      TenantSortField = "key"
	TenantSortByName     TenantSortField = "name"
	TenantSortByTenantID TenantSortField = "tenantId"
)

// TenantUserSortField is a sort field of [TenantUserSearchQueryRequest].
type TenantUserSortField string

const (
	TenantUserSortByUsername TenantUserSortField = "username"
)

// UserSortField is a sort field of [UserSearchQueryRequest].
type UserSortField string

const (
	UserSortByUsername UserSortField = "username"
	UserSortByName     UserSortField = "name"
	UserSortByEmail    UserSortField = "email"
)

// UserTaskAuditLogSortField is a sort field of [UserTaskAuditLogSearchQueryRequest].
type UserTaskAuditLogSortField string

const (
	UserTaskAuditLogSortByActorID                 UserTaskAuditLogSortField = "actorId"
	UserTaskAuditLogSortByActorType               UserTaskAuditLogSortField = "actorType"
	UserTaskAuditLogSortByAuditLogKey             UserTaskAuditLogSortField = "auditLogKey"
	UserTaskAuditLogSortByBatchOperationKey       UserTaskAuditLogSortField = "batchOperationKey"
	UserTaskAuditLogSortByBatchOperationType      UserTaskAuditLogSortField = "batchOperationType"
	UserTaskAuditLogSortByCategory                UserTaskAuditLogSortField = "category"
	UserTaskAuditLogSortByDecisionDefinitionID    UserTaskAuditLogSortField = "decisionDefinitionId"
	UserTaskAuditLogSortByDecisionDefinitionKey   UserTaskAuditLogSortField = "decisionDefinitionKey"
	UserTaskAuditLogSortByDecisionEvaluationKey   UserTaskAuditLogSortField = "decisionEvaluationKey"
	UserTaskAuditLogSortByDecisionRequirementsID  UserTaskAuditLogSortField = "decisionRequirementsId"
	UserTaskAuditLogSortByDecisionRequirementsKey UserTaskAuditLogSortField = "decisionRequirementsKey"
	UserTaskAuditLogSortByElementInstanceKey      UserTaskAuditLogSortField = "elementInstanceKey"
	UserTaskAuditLogSortByEntityKey               UserTaskAuditLogSortField = "entityKey"
	UserTaskAuditLogSortByEntityType              UserTaskAuditLogSortField = "entityType"
	UserTaskAuditLogSortByJobKey                  UserTaskAuditLogSortField = "jobKey"
	UserTaskAuditLogSortByOperationType           UserTaskAuditLogSortField = "operationType"
	UserTaskAuditLogSortByProcessDefinitionID     UserTaskAuditLogSortField = "processDefinitionId"
	UserTaskAuditLogSortByProcessDefinitionKey    UserTaskAuditLogSortField = "processDefinitionKey"
	UserTaskAuditLogSortByProcessInstanceKey      UserTaskAuditLogSortField = "processInstanceKey"
	UserTaskAuditLogSortByInboundChannelType      UserTaskAuditLogSortField = "inboundChannelType"
	UserTaskAuditLogSortByInboundChannelToolName  UserTaskAuditLogSortField = "inboundChannelToolName"
	UserTaskAuditLogSortByResult                  UserTaskAuditLogSortField = "result"
	UserTaskAuditLogSortByTenantID                UserTaskAuditLogSortField = "tenantId"
	UserTaskAuditLogSortByTimestamp               UserTaskAuditLogSortField = "timestamp"
	UserTaskAuditLogSortByUserTaskKey             UserTaskAuditLogSortField = "userTaskKey"
)

// UserTaskEffectiveVariableSortField is a sort field of [UserTaskEffectiveVariableSearchQueryRequest].
type UserTaskEffectiveVariableSortField string

const (
	UserTaskEffectiveVariableSortByValue              UserTaskEffectiveVariableSortField = "value"
	UserTaskEffectiveVariableSortByName               UserTaskEffectiveVariableSortField = "name"
	UserTaskEffectiveVariableSortByTenantID           UserTaskEffectiveVariableSortField = "tenantId"
	UserTaskEffectiveVariableSortByVariableKey        UserTaskEffectiveVariableSortField = "variableKey"
	UserTaskEffectiveVariableSortByScopeKey           UserTaskEffectiveVariableSortField = "scopeKey"
	UserTaskEffectiveVariableSortByProcessInstanceKey UserTaskEffectiveVariableSortField = "processInstanceKey"
)

// UserTaskSortField is a sort field of [UserTaskSearchQuery].
type UserTaskSortField string

const (
	UserTaskSortByCreationDate   UserTaskSortField = "creationDate"
	UserTaskSortByCompletionDate UserTaskSortField = "completionDate"
	UserTaskSortByFollowUpDate   UserTaskSortField = "followUpDate"
	UserTaskSortByDueDate        UserTaskSortField = "dueDate"
	UserTaskSortByPriority       UserTaskSortField = "priority"
	UserTaskSortByName           UserTaskSortField = "name"
	UserTaskSortByBusinessID     UserTaskSortField = "businessId"
)

// UserTaskVariableSortField is a sort field of [UserTaskVariableSearchQueryRequest].
type UserTaskVariableSortField string

const (
	UserTaskVariableSortByValue              UserTaskVariableSortField = "value"
	UserTaskVariableSortByName               UserTaskVariableSortField = "name"
	UserTaskVariableSortByTenantID           UserTaskVariableSortField = "tenantId"
	UserTaskVariableSortByVariableKey        UserTaskVariableSortField = "variableKey"
	UserTaskVariableSortByScopeKey           UserTaskVariableSortField = "scopeKey"
	UserTaskVariableSortByProcessInstanceKey UserTaskVariableSortField = "processInstanceKey"
)

// VariableSortField is a sort field of [VariableSearchQuery].
type VariableSortField string

const (
	VariableSortByValue              VariableSortField = "value"
	VariableSortByName               VariableSortField = "name"
	VariableSortByTenantID           VariableSortField = "tenantId"
	VariableSortByVariableKey        VariableSortField = "variableKey"
	VariableSortByScopeKey           VariableSortField = "scopeKey"
	VariableSortByProcessInstanceKey VariableSortField = "processInstanceKey"
)
