package audit

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// Actions maps each audited API operation to its Action. A line reads "OPERATION ENTITY: operation ids".
var Actions = parseActions(`
CREATE PROCESS_INSTANCE: createProcessInstance
CANCEL PROCESS_INSTANCE: cancelProcessInstance
SUSPEND PROCESS_INSTANCE: suspendProcessInstance
RESUME PROCESS_INSTANCE: resumeProcessInstance
MODIFY PROCESS_INSTANCE: modifyProcessInstance
MIGRATE PROCESS_INSTANCE: migrateProcessInstance
DELETE PROCESS_INSTANCE: deleteProcessInstance
UPDATE PROCESS_INSTANCE: assignProcessInstanceBusinessId
CREATE VARIABLE: createElementInstanceVariables
RESOLVE INCIDENT: resolveIncident
CREATE BATCH: resolveProcessInstanceIncidents deleteDecisionInstancesBatchOperation resolveIncidentsBatchOperation
CREATE BATCH: suspendProcessInstancesBatchOperation resumeProcessInstancesBatchOperation
CREATE BATCH: updateJobsBatchOperation
CREATE BATCH: cancelProcessInstancesBatchOperation migrateProcessInstancesBatchOperation
CREATE BATCH: modifyProcessInstancesBatchOperation deleteProcessInstancesBatchOperation
SUSPEND BATCH: suspendBatchOperation
RESUME BATCH: resumeBatchOperation
CANCEL BATCH: cancelBatchOperation
CREATE RESOURCE: createDeployment
DELETE RESOURCE: deleteResource
UPDATE JOB: createAgentInstance updateAgentInstance
EVALUATE DECISION: evaluateDecision
DELETE DECISION: deleteDecisionInstance
ASSIGN USER_TASK: assignUserTask
UNASSIGN USER_TASK: unassignUserTask
UPDATE USER_TASK: updateUserTask
COMPLETE USER_TASK: completeUserTask
CREATE USER: createUser createAdminUser
UPDATE USER: updateUser disableUser enableUser createApiToken revokeApiToken endSession endUserSessions
DELETE USER: deleteUser
CREATE GROUP: createGroup
UPDATE GROUP: updateGroup
DELETE GROUP: deleteGroup
ASSIGN GROUP: assignUserToGroup assignClientToGroup assignMappingRuleToGroup
UNASSIGN GROUP: unassignUserFromGroup unassignClientFromGroup unassignMappingRuleFromGroup
CREATE ROLE: createRole
UPDATE ROLE: updateRole
DELETE ROLE: deleteRole
ASSIGN ROLE: assignRoleToUser assignRoleToClient assignRoleToGroup assignRoleToMappingRule
UNASSIGN ROLE: unassignRoleFromUser unassignRoleFromClient unassignRoleFromGroup unassignRoleFromMappingRule
CREATE TENANT: createTenant
UPDATE TENANT: updateTenant
DELETE TENANT: deleteTenant
ASSIGN TENANT: assignUserToTenant assignClientToTenant assignGroupToTenant assignMappingRuleToTenant assignRoleToTenant
UNASSIGN TENANT: unassignUserFromTenant unassignClientFromTenant unassignGroupFromTenant
UNASSIGN TENANT: unassignMappingRuleFromTenant unassignRoleFromTenant
CREATE MAPPING_RULE: createMappingRule
UPDATE MAPPING_RULE: updateMappingRule
DELETE MAPPING_RULE: deleteMappingRule
CREATE AUTHORIZATION: createAuthorization
UPDATE AUTHORIZATION: updateAuthorization
DELETE AUTHORIZATION: deleteAuthorization
`)

// Action is the classification of an API operation in the audit log.
type Action struct{ operation, Entity, Category string }

func parseActions(text string) map[string]Action {
	m := map[string]Action{}
	for line := range strings.Lines(strings.TrimSpace(text)) {
		what, operations, _ := strings.Cut(line, ":")
		operation, entity, _ := strings.Cut(what, " ")
		a := Action{operation, entity, "DEPLOYED_RESOURCES"}
		switch entity {
		case "USER_TASK":
			a.Category = "USER_TASKS"
		case "USER", "GROUP", "ROLE", "TENANT", "MAPPING_RULE", "AUTHORIZATION":
			a.Category = "ADMIN"
		}
		for _, name := range strings.Fields(operations) {
			m[name] = a
		}
	}
	return m
}

// Write completes an entry with the action, caller and result, and emits it.
//
// All tenants see an entry without a tenant, so only the entries about identities and existing batch operations may
// lack one. Any other entry whose entity is unknown belongs to the caller's first tenant.
func Write(tx *engine.Tx, e *record.Audit, a Action, caller engine.Caller, rejection *engine.Rejection) {
	Describe(e, a, caller)
	if e.TenantID == "" && e.Category != "ADMIN" && e.BatchKey == "" {
		e.TenantID = firstTenant(caller)
	}
	Emit(tx, e, rejection)
}

// firstTenant returns the caller's tenant with the lowest id, or the default tenant if it has none.
func firstTenant(caller engine.Caller) string {
	if caller.Access != nil {
		if all, ids := caller.Access.Tenants(); !all && len(ids) > 0 {
			return ids[0]
		}
	}
	return engine.DefaultTenant
}

// Describe adds the action and the caller to an entry.
func Describe(e *record.Audit, a Action, caller engine.Caller) {
	e.EntityType, e.Category = cmp.Or(e.EntityType, a.Entity), cmp.Or(e.Category, a.Category)
	e.Operation = cmp.Or(e.Operation, a.operation)
	e.ActorType, e.ActorID = caller.Actor()
	if caller.Tool != "" {
		e.ChannelType, e.ToolName = "MCP", caller.Tool
	}
}

// Emit adds the key, the time and the result to an entry that Describe has filled in, and emits it.
func Emit(tx *engine.Tx, e *record.Audit, rejection *engine.Rejection) {
	e.Key, e.At, e.Result = tx.NewKey(), tx.Now(), cmp.Or(e.Result, "SUCCESS")
	if rejection != nil {
		e.Result, e.Description = "FAIL", string(rejection.Code)
	}
	for _, text := range []*string{&e.EntityKey, &e.RelatedKey, &e.Description, &e.ToolName} {
		if len(*text) > maxTextBytes {
			*text = strings.ToValidUTF8((*text)[:maxTextBytes], "") + "..."
		}
	}
	tx.Emit(e)
	tx.Records.AddEvent(record.Created)
}

// maxTextBytes limits each text of an entry that a caller chooses. An id of 256 characters always fits.
const maxTextBytes = 1024

// FormatKey formats a key for an audit entry; 0 becomes "".
func FormatKey(key int64) string {
	if key == 0 {
		return ""
	}
	return strconv.FormatInt(key, 10)
}

// InstanceEntry returns a single entry for an element instance or process instance, or nil if it does not exist.
func InstanceEntry(tx *engine.Tx, key int64) []record.Audit {
	i := tx.Instances.Get(key)
	if i == nil {
		return nil
	}
	p := tx.Instances.Process(i.Process)
	e := record.Audit{
		EntityKey:       FormatKey(key),
		DefinitionKey:   i.Definition,
		DefinitionID:    p.ProcessID,
		ProcessInstance: i.Process,
		RootInstance:    i.Root,
		TenantID:        p.Tenant,
	}
	if key != i.Process {
		e.ElementInstance = key
	}
	return []record.Audit{e}
}

// IncidentEntry returns a single entry for an incident, or nil if it does not exist.
func IncidentEntry(tx *engine.Tx, key int64) []record.Audit {
	if i := tx.State.Incident(key); i != nil {
		return []record.Audit{
			{
				EntityKey:       FormatKey(i.Key),
				DefinitionKey:   i.DefinitionKey,
				DefinitionID:    i.DefinitionID,
				ProcessInstance: i.ProcessInstance,
				RootInstance:    i.RootInstance,
				ElementInstance: i.ElementInstance,
				JobKey:          i.JobKey,
				TenantID:        i.TenantID,
			},
		}
	}
	return nil
}

// WriteBatchItem audits a completed item of a batch operation like the single-item operation of call, adding the key
// and type of the batch operation.
func WriteBatchItem(tx *engine.Tx, entries []record.Audit, batchKey int64, batchType string, call engine.Call) {
	for i := range entries {
		entries[i].BatchKey, entries[i].BatchType = FormatKey(batchKey), batchType
		Write(tx, &entries[i], Actions[call.Operation], call.Caller, nil)
	}
}

// IsAudited reports whether an API operation is recorded in the audit log.
func IsAudited(operation string) bool {
	_, is := Actions[operation]
	return is
}
