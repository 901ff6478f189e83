package identity

import (
	"slices"
	"strings"
)

// Rule describes the permissions that an API operation requires.
type Rule struct {
	Public        bool     // no authentication is needed
	Authenticated bool     // any authenticated caller is allowed
	Resource      Resource // otherwise the caller needs one permission in Any on this resource type,
	Any           []Permission
	OnTask        []Permission // or one of these on the user task
	// AllowsSelf lets users act on themselves without a permission, unless they use an API token.
	AllowsSelf bool
}

// RuleOf returns the rule of an operation id. Every operation in the contract has a rule.
func RuleOf(operation string) Rule { return rules[operation] }

// rules maps operation ids to rules. Each entry has a resource type and its alternative permissions, optionally the
// same for USER_TASK or the word self, and then the operations.
var rules = parseRules(`
authenticated: getAuthentication getSystemConfiguration getTopology getClusterTopology searchOwnAuthorizations
public: createAdminUser getLicense getStatus getClusterStatus getClusterUpgradeStatus
PROCESS_DEFINITION SUSPEND_PROCESS_INSTANCE: resumeProcessInstance suspendProcessInstance
PROCESS_DEFINITION CANCEL_PROCESS_INSTANCE: cancelProcessInstance
PROCESS_DEFINITION CREATE_PROCESS_INSTANCE,UPDATE_PROCESS_INSTANCE: broadcastSignal correlateMessage
PROCESS_DEFINITION CREATE_PROCESS_INSTANCE: createProcessInstance evaluateConditionals
PROCESS_DEFINITION DELETE_PROCESS_INSTANCE: deleteProcessInstance
PROCESS_DEFINITION MODIFY_PROCESS_INSTANCE: modifyProcessInstance
PROCESS_DEFINITION READ_PROCESS_DEFINITION: getProcessDefinition getProcessDefinitionXML getStartProcessForm
    searchProcessDefinitions getAgentDefinition searchAgentDefinitions
PROCESS_DEFINITION READ_PROCESS_INSTANCE: getElementInstance getIncident getJobErrorStatistics
    getProcessDefinitionInstanceStatistics
    getProcessDefinitionInstanceVersionStatistics getProcessDefinitionMessageSubscriptionStatistics
    getProcessDefinitionStatistics getProcessInstance
    getProcessInstanceCallHierarchy getProcessInstanceSequenceFlows getProcessInstanceStatistics
    getProcessInstanceStatisticsByDefinition
    getProcessInstanceStatisticsByError getVariable searchCorrelatedMessageSubscriptions
    searchElementInstanceIncidents searchElementInstances
    searchIncidents searchJobs searchMessageSubscriptions searchProcessInstanceIncidents searchProcessInstances
    searchVariables getAgentInstance searchAgentInstances searchAgentInstanceHistory
    searchElementInstanceWaitStates getProcessInstanceWaitStateStatistics searchProcessDefinitionVariableNames
PROCESS_DEFINITION UPDATE_PROCESS_INSTANCE: activateAdHocSubProcessActivities activateJobs completeJob
    createElementInstanceVariables failJob assignProcessInstanceBusinessId createAgentInstance updateAgentInstance
    migrateProcessInstance resolveIncident resolveProcessInstanceIncidents throwJobError updateJob
PROCESS_DEFINITION READ_USER_TASK USER_TASK READ: getUserTask getUserTaskForm searchUserTaskAuditLogs
    searchUserTaskEffectiveVariables
    searchUserTaskVariables searchUserTasks
PROCESS_DEFINITION UPDATE_USER_TASK USER_TASK UPDATE: unassignUserTask updateUserTask
PROCESS_DEFINITION UPDATE_USER_TASK,COMPLETE_USER_TASK USER_TASK UPDATE,COMPLETE: completeUserTask
PROCESS_DEFINITION UPDATE_USER_TASK,CLAIM_USER_TASK USER_TASK UPDATE,CLAIM: assignUserTask
AUDIT_LOG READ: getAuditLog searchAuditLogs
AUTHORIZATION CREATE: createAuthorization
AUTHORIZATION READ: getAuthorization searchAuthorizations
AUTHORIZATION UPDATE: updateAuthorization
AUTHORIZATION DELETE: deleteAuthorization
BACKUP CREATE: takeRuntimeBackup takeHistoryBackup syncRuntimeBackupState
    takeRuntimeBackupAsClusterAdmin takeHistoryBackupAsClusterAdmin syncRuntimeBackupStateAsClusterAdmin
BACKUP READ: listRuntimeBackups listHistoryBackups getRuntimeBackup getHistoryBackup getRuntimeBackupState
    listRuntimeBackupsAsClusterAdmin listHistoryBackupsAsClusterAdmin getRuntimeBackupAsClusterAdmin
    getHistoryBackupAsClusterAdmin getRuntimeBackupStateAsClusterAdmin
BACKUP DELETE: deleteRuntimeBackup deleteHistoryBackup deleteRuntimeBackupState
    deleteRuntimeBackupAsClusterAdmin deleteHistoryBackupAsClusterAdmin deleteRuntimeBackupStateAsClusterAdmin
BACKUP RESTORE: restore getRestoreStatus restoreAsClusterAdmin
BATCH READ: getBatchOperation searchBatchOperationItems searchBatchOperations
BATCH UPDATE: cancelBatchOperation resumeBatchOperation suspendBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE: deleteDecisionInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE: cancelProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE: deleteProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_RESOLVE_INCIDENT: resolveIncidentsBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE: migrateProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE: modifyProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE: suspendProcessInstancesBatchOperation
    resumeProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_UPDATE_JOB: updateJobsBatchOperation
CLUSTER_VARIABLE CREATE: createGlobalClusterVariable createTenantClusterVariable
CLUSTER_VARIABLE READ: getGlobalClusterVariable getTenantClusterVariable searchClusterVariables
CLUSTER_VARIABLE UPDATE: updateGlobalClusterVariable updateTenantClusterVariable
CLUSTER_VARIABLE DELETE: deleteGlobalClusterVariable deleteTenantClusterVariable
DECISION_DEFINITION CREATE_DECISION_INSTANCE: evaluateDecision
DECISION_DEFINITION READ_DECISION_DEFINITION: getDecisionDefinition getDecisionDefinitionXML searchDecisionDefinitions
DECISION_DEFINITION READ_DECISION_INSTANCE: getDecisionInstance searchDecisionInstances
DECISION_DEFINITION DELETE_DECISION_INSTANCE: deleteDecisionInstance
DECISION_REQUIREMENTS_DEFINITION READ: getDecisionRequirements getDecisionRequirementsXML searchDecisionRequirements
DOCUMENT CREATE: createDocument createDocumentLink createDocuments
DOCUMENT READ: getDocument
DOCUMENT DELETE: deleteDocument
EXPORTER PAUSE: getExportingStatus pauseExporting resumeExporting
    getClusterExportingStatus pauseClusterExporting resumeClusterExporting
EXPRESSION EVALUATE: evaluateExpression
GLOBAL_LISTENER CREATE_TASK_LISTENER: createGlobalTaskListener
GLOBAL_LISTENER READ_TASK_LISTENER: getGlobalTaskListener searchGlobalTaskListeners
GLOBAL_LISTENER UPDATE_TASK_LISTENER: updateGlobalTaskListener
GLOBAL_LISTENER DELETE_TASK_LISTENER: deleteGlobalTaskListener
GROUP CREATE: createGroup
GROUP READ: getGroup searchClientsForGroup searchGroups searchUsersForGroup
GROUP UPDATE: assignClientToGroup assignMappingRuleToGroup assignUserToGroup unassignClientFromGroup
    unassignMappingRuleFromGroup
    unassignUserFromGroup updateGroup
GROUP DELETE: deleteGroup
MAPPING_RULE READ: getMappingRule searchMappingRule searchMappingRulesForGroup searchMappingRulesForRole
    searchMappingRulesForTenant
MAPPING_RULE CREATE: createMappingRule
MAPPING_RULE UPDATE: updateMappingRule
MAPPING_RULE DELETE: deleteMappingRule
MESSAGE CREATE: publishMessage
RESOURCE CREATE: createDeployment
RESOURCE READ: getResource getResourceContent getResourceContentBinary searchResources getFormByKey
RESOURCE DELETE_PROCESS,DELETE_DRD,DELETE_FORM,DELETE_RESOURCE: deleteResource
ROLE READ: getRole searchClientsForRole searchGroupsForRole searchRoles searchRolesForGroup searchRolesForTenant
    searchUsersForRole
ROLE CREATE: createRole
ROLE UPDATE: assignRoleToClient assignRoleToGroup assignRoleToMappingRule assignRoleToUser unassignRoleFromClient
    unassignRoleFromGroup
    unassignRoleFromMappingRule unassignRoleFromUser updateRole
ROLE DELETE: deleteRole
SECRET READ: listSecrets
SECRET REVEAL: resolveSecrets
SYSTEM READ: getClusterRebalance
SYSTEM UPDATE: pinClock resetClock changeClusterMode changeClusterModeAsClusterAdmin
    triggerClusterRebalance cancelClusterRebalance
SYSTEM READ_JOB_METRIC: getGlobalJobStatistics getJobTimeSeriesStatistics getJobTypeStatistics getJobWorkerStatistics
SYSTEM READ_USAGE_METRIC: getUsageMetrics
TENANT CREATE: createTenant
TENANT READ: getTenant searchClientsForTenant searchGroupIdsForTenant searchTenants searchUsersForTenant
TENANT UPDATE: assignClientToTenant assignGroupToTenant assignMappingRuleToTenant assignRoleToTenant
    assignUserToTenant unassignClientFromTenant
    unassignGroupFromTenant unassignMappingRuleFromTenant unassignRoleFromTenant unassignUserFromTenant updateTenant
TENANT DELETE: deleteTenant
USER CREATE: createUser
USER READ: getUser searchUsers searchDisabledUsers
USER READ self: searchApiTokens searchSessions
USER UPDATE: updateUser disableUser enableUser
USER UPDATE self: createApiToken revokeApiToken endSession endUserSessions
USER DELETE: deleteUser
`)

func parseRules(text string) map[string]Rule {
	m := map[string]Rule{}
	var rule Rule
	for line := range strings.Lines(text) {
		requirement, operations, startsRule := strings.Cut(line, ":")
		switch words := strings.Fields(requirement); {
		case !startsRule:
			operations = line
		case words[0] == "public":
			rule = Rule{Public: true}
		case words[0] == "authenticated":
			rule = Rule{Authenticated: true}
		default:
			rule = Rule{Resource: Resource(words[0]), Any: permissionList(words[1])}
			rule.AllowsSelf = slices.Contains(words, "self")
			if len(words) > 2 && words[2] == "USER_TASK" {
				rule.OnTask = permissionList(words[3])
			}
		}
		for _, operation := range strings.Fields(operations) {
			m[operation] = rule
		}
	}
	return m
}

func permissionList(text string) (list []Permission) {
	for _, p := range strings.Split(text, ",") {
		list = append(list, Permission(p))
	}
	return list
}
