package clientcmd

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// resource is an API resource type. Its commands are derived from operation IDs in the catalog: "list process-instance"
// calls searchProcessInstances.
type resource struct {
	name          string   // "process-instance"
	aliases       []string // in addition to the plural
	columns       string   // default table columns as field=HEADING; the first is the key
	operationName string   // the name used in operation IDs, if different
}

var resources = []resource{
	{"process-instance", []string{"pi"}, "processInstanceKey=KEY processDefinitionId=PROCESS " +
		"processDefinitionVersion=VERSION state=STATE hasIncident=INCIDENT startDate=STARTED", ""},
	{"process-definition", []string{"pd"},
		"processDefinitionKey=KEY processDefinitionId=PROCESS version=VERSION name=NAME resourceName=FILE tenantId=TENANT",
		""},
	{"user-task", []string{"ut"}, "userTaskKey=KEY name=TASK processDefinitionId=PROCESS state=STATE assignee=ASSIGNEE " +
		"candidateGroups=GROUPS creationDate=CREATED", ""},
	{"incident", []string{"inc"}, "incidentKey=KEY processInstanceKey=INSTANCE processDefinitionId=PROCESS " +
		"elementId=ELEMENT state=STATE creationTime=CREATED errorMessage=ERROR", ""},
	{"job", nil, "jobKey=KEY type=TYPE processDefinitionId=PROCESS elementId=ELEMENT state=STATE retries=RETRIES", ""},
	{"element-instance", []string{"ei"},
		"elementInstanceKey=KEY elementId=ELEMENT type=TYPE state=STATE processInstanceKey=INSTANCE startDate=STARTED", ""},
	{"variable", []string{"var", "vars"},
		"variableKey=KEY name=NAME value=VALUE processInstanceKey=INSTANCE scopeKey=SCOPE", ""},
	{"decision-definition", []string{"dd"},
		"decisionDefinitionKey=KEY decisionDefinitionId=DECISION version=VERSION name=NAME tenantId=TENANT", ""},
	{"decision-requirements", []string{"dr"},
		"decisionRequirementsKey=KEY decisionRequirementsId=MODEL version=VERSION resourceName=FILE tenantId=TENANT", ""},
	{"decision-instance", []string{"di"}, "decisionEvaluationInstanceKey=KEY decisionDefinitionId=DECISION state=STATE " +
		"processInstanceKey=INSTANCE evaluationDate=EVALUATED", ""},
	{"message-subscription", []string{"ms"}, "messageSubscriptionKey=KEY messageName=MESSAGE " +
		"correlationKey=CORRELATION processInstanceKey=INSTANCE elementId=ELEMENT messageSubscriptionState=STATE", ""},
	{"agent-definition", nil, "agentDefinitionKey=KEY name=NAME agentType=TYPE processDefinitionId=PROCESS " +
		"processDefinitionVersion=VERSION elementId=ELEMENT", ""},
	{"agent-instance", nil, "agentInstanceKey=KEY status=STATUS processDefinitionId=PROCESS elementId=ELEMENT " +
		"processInstanceKey=INSTANCE lastUpdatedDate=UPDATED", ""},
	{"agent-instance-history", nil, "historyItemKey=KEY loopIteration=ITERATION role=ROLE commitStatus=STATUS " +
		"content=CONTENT", ""},
	{"batch-operation", []string{"bo"}, "batchOperationKey=KEY batchOperationType=TYPE state=STATE " +
		"operationsTotalCount=TOTAL operationsCompletedCount=COMPLETED operationsFailedCount=FAILED", ""},
	{"audit-log", []string{"al"}, "auditLogKey=KEY timestamp=TIME actorId=ACTOR operationType=OPERATION " +
		"entityType=TYPE entityKey=ENTITY result=RESULT entityDescription=DETAILS", ""},
	{"cluster-variable", []string{"cv"}, "name=NAME value=VALUE scope=SCOPE tenantId=TENANT", "GlobalClusterVariable"},
	{"user", nil, "username=USERNAME name=NAME email=EMAIL", ""},
	{"role", nil, "roleId=ROLE name=NAME description=DESCRIPTION", ""},
	{"group", nil, "groupId=GROUP name=NAME description=DESCRIPTION", ""},
	{"tenant", nil, "tenantId=TENANT name=NAME description=DESCRIPTION", ""},
	{"mapping-rule", []string{"mr"}, "mappingRuleId=RULE name=NAME claimName=CLAIM claimValue=VALUE", ""},
	{"authorization", []string{"auth"}, "authorizationKey=KEY ownerType=OWNER-TYPE ownerId=OWNER " +
		"resourceType=RESOURCE-TYPE resourceId=RESOURCE permissionTypes=PERMISSIONS", ""},
	{"api-token", []string{"token", "tokens"},
		"tokenId=ID name=NAME username=OWNER creationDate=CREATED expirationDate=EXPIRES tenantIds=TENANTS " +
			"permissions=PERMISSIONS", ""},
	{"session", nil, "sessionId=SESSION username=USERNAME ipAddress=ADDRESS creationDate=CREATED", ""},
	{"disabled-user", nil, "username=USERNAME disabledDate=DISABLED", ""},
	{"user-sessions", nil, "", ""},
	{"resource", nil, "resourceKey=KEY resourceId=ID version=VERSION resourceName=FILE tenantId=TENANT", ""},
	{"wait-state", nil, "elementInstanceKey=KEY processInstanceKey=INSTANCE elementId=ELEMENT details=DETAILS", ""},
	{"variable-name", nil, "name=NAME", ""},
	{"own-authorization", nil, "authorizationKey=KEY ownerType=OWNER-TYPE ownerId=OWNER " +
		"resourceType=RESOURCE-TYPE resourceId=RESOURCE permissionTypes=PERMISSIONS", ""},
	{"deployed-form", nil, "", "FormByKey"},
	{"topology", nil, "", ""},
	{"form", nil, "", ""},
	{"start-form", nil, "", ""},
	{"message", []string{"msg"}, "", ""},
}

// operation returns the API operation for a verb such as "get", or nil.
func (r resource) operation(verb string) *catalog.Operation {
	one := cmp.Or(r.operationName, camelCase(r.name))
	name := strings.ToUpper(one[:1]) + one[1:]
	if verb == "search" {
		name = camelCase("-" + r.name)
	}
	return cmp.Or(catalog.ByID(verb+name+"s"), catalog.ByID(verb+name))
}

// keyField returns the name of the field that identifies a resource.
func (r resource) keyField() string {
	key, _, _ := strings.Cut(r.columns, "=")
	return key
}

// commandAliases returns the resource's abbreviations and its plural.
func (r resource) commandAliases() []string {
	if strings.HasSuffix(r.name, "s") || r.name == "topology" {
		return r.aliases
	}
	return append(slices.Clone(r.aliases), r.name+"s")
}

func resourceNamed(name string) resource {
	for _, r := range resources {
		if r.name == name {
			return r
		}
	}
	panic("unknown resource " + name)
}

// action maps a resource-specific command to an API operation.
type action struct {
	verb, resource, operation string
	// body fields passed as arguments after the path parameters
	positional []string
	preset     map[string]any // default body fields
}

var actions = []action{
	{"list", "wait-state", "searchElementInstanceWaitStates", nil, nil},
	{"list", "variable-name", "searchProcessDefinitionVariableNames", nil, nil},
	{"suspend", "batch-operation", "suspendBatchOperation", nil, nil},
	{"resume", "batch-operation", "resumeBatchOperation", nil, nil},
	{"cancel", "batch-operation", "cancelBatchOperation", nil, nil},
	{"complete", "user-task", "completeUserTask", nil, nil},
	{"complete", "job", "completeJob", nil, nil},
	{"fail", "job", "failJob", nil, nil},
	{"publish", "message", "publishMessage", []string{"name"}, nil},
	{"correlate", "message", "correlateMessage", []string{"name"}, nil},
	{"activate", "job", "activateJobs", []string{"type"}, map[string]any{
		"timeout":           60_000,
		"maxJobsToActivate": 10,
		"worker":            "tutti",
	}},
	{"await", "process-instance", "createProcessInstance", nil, map[string]any{"awaitCompletion": true}},
	{"set", "variable", "createElementInstanceVariables", nil, nil},
	{"assign", "user-task", "assignUserTask", []string{"assignee"}, nil},
	{"unassign", "user-task", "unassignUserTask", nil, nil},
	{"get", "form", "getUserTaskForm", nil, nil},
	{"get", "start-form", "getStartProcessForm", nil, nil},
	{"delete", "api-token", "revokeApiToken", nil, nil},
	{"delete", "session", "endSession", nil, nil},
	{"delete", "user-sessions", "endUserSessions", nil, nil},
	{"disable", "user", "disableUser", nil, nil},
	{"enable", "user", "enableUser", nil, nil},
	{"delete", "process-definition", "deleteResource", nil, nil},
	{"delete", "decision-requirements", "deleteResource", nil, nil},
}

// crudVerbs maps the commands that all resources can have to their operation ID prefixes.
var crudVerbs = []struct{ verb, operation string }{
	{"list", "search"},
	{"get", "get"},
	{"create", "create"},
	{"update", "update"},
	{"delete", "delete"},
}

// camelCase converts "process-instance" to "processInstance".
func camelCase(name string) string {
	var b strings.Builder
	up := false
	for _, r := range name {
		if r == '-' {
			up = true
			continue
		}
		if up {
			r, up = unicode.ToUpper(r), false
		}
		b.WriteRune(r)
	}
	return b.String()
}

// splitCamelCase converts "processInstanceKey" to "process instance key".
func splitCamelCase(name string) string {
	var b strings.Builder
	for i, r := range name {
		if unicode.IsUpper(r) && i > 0 {
			b.WriteByte(' ')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}
