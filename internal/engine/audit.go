package engine

import (
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// audited says which operations the audit log keeps: what was done, with what kind of entity.
var audited = readAudited(`
CREATE PROCESS_INSTANCE: createProcessInstance
CANCEL PROCESS_INSTANCE: cancelProcessInstance
MODIFY PROCESS_INSTANCE: modifyProcessInstance
MIGRATE PROCESS_INSTANCE: migrateProcessInstance
DELETE PROCESS_INSTANCE: deleteProcessInstance
CREATE VARIABLE: createElementInstanceVariables
RESOLVE INCIDENT: resolveIncident
CREATE BATCH: resolveProcessInstanceIncidents deleteDecisionInstancesBatchOperation resolveIncidentsBatchOperation
CREATE BATCH: cancelProcessInstancesBatchOperation migrateProcessInstancesBatchOperation modifyProcessInstancesBatchOperation deleteProcessInstancesBatchOperation
SUSPEND BATCH: suspendBatchOperation
RESUME BATCH: resumeBatchOperation
CANCEL BATCH: cancelBatchOperation
CREATE RESOURCE: createDeployment
DELETE RESOURCE: deleteResource
EVALUATE DECISION: evaluateDecision
DELETE DECISION: deleteDecisionInstance
ASSIGN USER_TASK: assignUserTask
UNASSIGN USER_TASK: unassignUserTask
UPDATE USER_TASK: updateUserTask
COMPLETE USER_TASK: completeUserTask
CREATE USER: createUser createAdminUser
UPDATE USER: updateUser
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
UNASSIGN TENANT: unassignUserFromTenant unassignClientFromTenant unassignGroupFromTenant unassignMappingRuleFromTenant unassignRoleFromTenant
CREATE MAPPING_RULE: createMappingRule
UPDATE MAPPING_RULE: updateMappingRule
DELETE MAPPING_RULE: deleteMappingRule
CREATE AUTHORIZATION: createAuthorization
UPDATE AUTHORIZATION: updateAuthorization
DELETE AUTHORIZATION: deleteAuthorization
`)

// auditing is how an operation stands in the audit log.
type auditing struct{ operation, entity, category string }

func readAudited(text string) map[string]auditing {
	m := map[string]auditing{}
	for line := range strings.Lines(strings.TrimSpace(text)) {
		what, operations, _ := strings.Cut(line, ":")
		operation, entity, _ := strings.Cut(what, " ")
		a := auditing{operation, entity, "DEPLOYED_RESOURCES"}
		switch entity {
		case "USER_TASK":
			a.category = "USER_TASKS"
		case "USER", "GROUP", "ROLE", "TENANT", "MAPPING_RULE", "AUTHORIZATION":
			a.category = "ADMIN"
		}
		for _, name := range strings.Fields(operations) {
			m[name] = a
		}
	}
	return m
}

// carryOut lets a command do its work, if its caller may give it, and keeps in the audit log what somebody did: an entry for each entity, in the
// same batch as the change. Of refusals only those are kept that tell something about an entity which is there: that it was in the wrong state,
// or that somebody tried what they may not do.
func (b *Batch) carryOut(cmd Command, call Call) (any, *Rejection) {
	a, kept := audited[call.Operation]
	if _, creates := cmd.(*CreateInstance); creates && call.Caller.ID == "" {
		kept = false // that somebody began it the instance tells itself, and such commands are by far the most
	}
	var entries []record.Audit
	if kept {
		entries = b.entriesBefore(cmd)
	}
	refused := b.permit(cmd, call)
	var value any
	if refused == nil {
		last := b.meta.LastKey
		if value, refused = cmd.execute(b, call); refused == nil && kept && entries == nil {
			entries = b.entriesAfter(cmd, answerOf(value), last)
		}
	}
	if d, ok := value.(deferredReply); ok && d.audits {
		kept = false
	}
	if !kept || refused != nil && refused.Code != Forbidden && !refused.elsewhere && (refused.Code != InvalidState || a.category != "USER_TASKS" && a.entity != "INCIDENT") {
		return value, refused
	}
	if entries == nil { // of what was not allowed and is not there
		entries = directoryEntry(cmd, nil)
	}
	for i := range entries {
		b.keep(&entries[i], a, call.Caller, refused)
	}
	return value, refused
}

func (b *Batch) keep(e *record.Audit, a auditing, by Caller, refused *Rejection) {
	e.Key, e.At, e.EntityType, e.Category = b.newKey(), b.now, orElse(e.EntityType, a.entity), a.category
	e.Operation, e.Result = orElse(e.Operation, a.operation), orElse(e.Result, "SUCCESS")
	if refused != nil {
		e.Result, e.Description = "FAIL", string(refused.Code)
	}
	e.ActorType, e.ActorID = by.actor()
	b.emit(e)
}

// answerOf is what a caller will get, also where that is held back or comes later.
func answerOf(value any) any {
	switch v := value.(type) {
	case HoldUntilDone:
		return v.Value
	case deferredReply:
		return v.about
	}
	return value
}

func number(key int64) string {
	if key == 0 {
		return ""
	}
	return strconv.FormatInt(key, 10)
}

// entriesBefore tells of entities that a command ends, or that nothing can happen to without their being there.
func (b *Batch) entriesBefore(cmd Command) []record.Audit {
	switch c := cmd.(type) {
	case *AssignTask:
		e := b.taskEntry(c.Key, orElse(c.Action, "assign"))
		if e != nil {
			e[0].RelatedType, e[0].RelatedKey = string(identity.IsUser), c.Assignee
		}
		return e
	case *UnassignTask:
		return b.taskEntry(c.Key, "unassign")
	case *UpdateTask:
		return b.taskEntry(c.Key, orElse(c.Action, "update"))
	case *CompleteTask:
		return b.taskEntry(c.Key, orElse(c.Action, "complete"))
	case *ResolveIncident:
		if i := b.tx.Incident(c.Key); i != nil {
			return []record.Audit{{EntityKey: number(i.Key), DefinitionKey: i.DefinitionKey, DefinitionID: i.DefinitionID, ProcessInstance: i.ProcessInstance,
				RootInstance: i.RootInstance, ElementInstance: i.ElementInstance, JobKey: i.JobKey, TenantID: i.TenantID}}
		}
	case *CancelInstance:
		return b.instanceEntry(c.Key)
	case *ModifyInstance:
		return b.instanceEntry(c.Key)
	case *MigrateInstance:
		return b.instanceEntry(c.Key)
	case *SuspendBatch:
		return b.batchEntry(c.Key)
	case *ResumeBatch:
		return b.batchEntry(c.Key)
	case *CancelBatch:
		return b.batchEntry(c.Key)
	case *DeleteResource:
		if d := b.tx.Definition(c.Key); d != nil {
			return []record.Audit{{EntityKey: number(c.Key), DefinitionKey: d.Key, DefinitionID: d.ID, Description: d.Name, TenantID: d.TenantID}}
		}
		if r := b.tx.Resource(c.Key); r != nil {
			return []record.Audit{{EntityKey: number(c.Key), ResourceKey: r.Key, Description: r.Name, TenantID: r.TenantID}}
		}
	}
	return nil
}

func (b *Batch) batchEntry(key int64) []record.Audit {
	o := b.tx.BatchOperation(key)
	if o == nil {
		return nil
	}
	return []record.Audit{{EntityKey: number(key), BatchKey: number(key), BatchType: o.Type}}
}

func (b *Batch) taskEntry(key int64, description string) []record.Audit {
	t := b.tx.UserTask(key)
	if t == nil {
		return nil
	}
	return []record.Audit{{EntityKey: number(t.Key), Description: description, DefinitionKey: t.DefinitionKey, DefinitionID: t.DefinitionID,
		ProcessInstance: t.ProcessInstance, RootInstance: t.RootInstance, ElementInstance: t.ElementInstance, UserTaskKey: t.Key, FormKey: t.FormKey,
		TenantID: t.TenantID}}
}

// instanceEntry tells of an element instance or process instance.
func (b *Batch) instanceEntry(key int64) []record.Audit {
	i := b.instance(key)
	if i == nil {
		return nil
	}
	p := b.process(i.Process)
	e := record.Audit{EntityKey: number(key), DefinitionKey: i.Definition, DefinitionID: p.ProcessID, ProcessInstance: i.Process, RootInstance: i.Root, TenantID: p.Tenant}
	if key != i.Process {
		e.ElementInstance = key
	}
	return []record.Audit{e}
}
