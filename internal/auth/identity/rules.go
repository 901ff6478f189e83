package identity

import "strings"

// Rule says who may ask for an operation.
type Rule struct {
	Open     bool     // everybody, logged in or not
	LoggedIn bool     // everybody who is logged in
	With     Resource // else: who may do one of Any with the resource that the operation is about,
	Any      []Permission
	Own      []Permission // or one of Own with the user task that it is about, by one of the task's properties
}

// RuleOf finds the rule of an operation, by its name in the contract. Every operation has one.
func RuleOf(operation string) Rule { return rules[operation] }

// rules is the table of who may do what. A line names the type of a resource, the permissions of which one is enough, and the operations; what
// is about user tasks has the same for these.
var rules = readRules(`
anybody who is logged in: getAuthentication getSystemConfiguration getTopology
everybody: createAdminUser getLicense getStatus
PROCESS_DEFINITION CANCEL_PROCESS_INSTANCE: cancelProcessInstance
PROCESS_DEFINITION CREATE_PROCESS_INSTANCE,UPDATE_PROCESS_INSTANCE: broadcastSignal correlateMessage
PROCESS_DEFINITION CREATE_PROCESS_INSTANCE: createProcessInstance evaluateConditionals
PROCESS_DEFINITION DELETE_PROCESS_INSTANCE: deleteProcessInstance
PROCESS_DEFINITION MODIFY_PROCESS_INSTANCE: modifyProcessInstance
PROCESS_DEFINITION READ_PROCESS_DEFINITION: getProcessDefinition getProcessDefinitionXML getStartProcessForm searchProcessDefinitions
PROCESS_DEFINITION READ_PROCESS_INSTANCE: getElementInstance getIncident getJobErrorStatistics getProcessDefinitionInstanceStatistics
    getProcessDefinitionInstanceVersionStatistics getProcessDefinitionMessageSubscriptionStatistics getProcessDefinitionStatistics getProcessInstance
    getProcessInstanceCallHierarchy getProcessInstanceSequenceFlows getProcessInstanceStatistics getProcessInstanceStatisticsByDefinition
    getProcessInstanceStatisticsByError getVariable searchCorrelatedMessageSubscriptions searchElementInstanceIncidents searchElementInstances
    searchIncidents searchJobs searchMessageSubscriptions searchProcessInstanceIncidents searchProcessInstances searchVariables
PROCESS_DEFINITION UPDATE_PROCESS_INSTANCE: activateAdHocSubProcessActivities activateJobs completeJob createElementInstanceVariables failJob
    migrateProcessInstance resolveIncident resolveProcessInstanceIncidents throwJobError updateJob
PROCESS_DEFINITION READ_USER_TASK USER_TASK READ: getUserTask getUserTaskForm searchUserTaskAuditLogs searchUserTaskEffectiveVariables
    searchUserTaskVariables searchUserTasks
PROCESS_DEFINITION UPDATE_USER_TASK USER_TASK UPDATE: unassignUserTask updateUserTask
PROCESS_DEFINITION UPDATE_USER_TASK,COMPLETE_USER_TASK USER_TASK UPDATE,COMPLETE: completeUserTask
PROCESS_DEFINITION UPDATE_USER_TASK,CLAIM_USER_TASK USER_TASK UPDATE,CLAIM: assignUserTask
AUDIT_LOG READ: getAuditLog searchAuditLogs
AUTHORIZATION CREATE: createAuthorization
AUTHORIZATION READ: getAuthorization searchAuthorizations
AUTHORIZATION UPDATE: updateAuthorization
AUTHORIZATION DELETE: deleteAuthorization
BATCH READ: getBatchOperation searchBatchOperationItems searchBatchOperations
BATCH UPDATE: cancelBatchOperation resumeBatchOperation suspendBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE: deleteDecisionInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE: cancelProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE: deleteProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_RESOLVE_INCIDENT: resolveIncidentsBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE: migrateProcessInstancesBatchOperation
BATCH CREATE,CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE: modifyProcessInstancesBatchOperation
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
EXPRESSION EVALUATE: evaluateExpression
GLOBAL_LISTENER CREATE_TASK_LISTENER: createGlobalTaskListener
GLOBAL_LISTENER READ_TASK_LISTENER: getGlobalTaskListener searchGlobalTaskListeners
GLOBAL_LISTENER UPDATE_TASK_LISTENER: updateGlobalTaskListener
GLOBAL_LISTENER DELETE_TASK_LISTENER: deleteGlobalTaskListener
GROUP CREATE: createGroup
GROUP READ: getGroup searchClientsForGroup searchGroups searchUsersForGroup
GROUP UPDATE: assignClientToGroup assignMappingRuleToGroup assignUserToGroup unassignClientFromGroup unassignMappingRuleFromGroup
    unassignUserFromGroup updateGroup
GROUP DELETE: deleteGroup
MAPPING_RULE READ: getMappingRule searchMappingRule searchMappingRulesForGroup searchMappingRulesForRole searchMappingRulesForTenant
MAPPING_RULE CREATE: createMappingRule
MAPPING_RULE UPDATE: updateMappingRule
MAPPING_RULE DELETE: deleteMappingRule
MESSAGE CREATE: publishMessage
RESOURCE CREATE: createDeployment
RESOURCE READ: getResource getResourceContent
RESOURCE DELETE_PROCESS,DELETE_DRD,DELETE_FORM,DELETE_RESOURCE: deleteResource
ROLE READ: getRole searchClientsForRole searchGroupsForRole searchRoles searchRolesForGroup searchRolesForTenant searchUsersForRole
ROLE CREATE: createRole
ROLE UPDATE: assignRoleToClient assignRoleToGroup assignRoleToMappingRule assignRoleToUser unassignRoleFromClient unassignRoleFromGroup
    unassignRoleFromMappingRule unassignRoleFromUser updateRole
ROLE DELETE: deleteRole
SYSTEM UPDATE: pinClock resetClock
SYSTEM READ_JOB_METRIC: getGlobalJobStatistics getJobTimeSeriesStatistics getJobTypeStatistics getJobWorkerStatistics
SYSTEM READ_USAGE_METRIC: getUsageMetrics
TENANT CREATE: createTenant
TENANT READ: getTenant searchClientsForTenant searchGroupIdsForTenant searchTenants searchUsersForTenant
TENANT UPDATE: assignClientToTenant assignGroupToTenant assignMappingRuleToTenant assignRoleToTenant assignUserToTenant unassignClientFromTenant
    unassignGroupFromTenant unassignMappingRuleFromTenant unassignRoleFromTenant unassignUserFromTenant updateTenant
TENANT DELETE: deleteTenant
USER CREATE: createUser
USER READ: getUser searchUsers
USER UPDATE: updateUser
USER DELETE: deleteUser
`)

func readRules(text string) map[string]Rule {
	m := map[string]Rule{}
	var rule Rule
	for line := range strings.Lines(text) {
		who, operations, begins := strings.Cut(line, ":")
		switch words := strings.Fields(who); {
		case !begins:
			operations = line
		case words[0] == "everybody":
			rule = Rule{Open: true}
		case words[0] == "anybody":
			rule = Rule{LoggedIn: true}
		default:
			rule = Rule{With: Resource(words[0]), Any: permissionList(words[1])}
			if len(words) > 2 {
				rule.Own = permissionList(words[3])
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
