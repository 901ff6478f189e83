package clientcmd

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// resource is a kind of thing that the API has, by the names that people know. What can be done to it, and with what, follows from the
// operations of the catalog: to list process instances is searchProcessInstances.
type resource struct {
	name    string   // "process-instance"
	aliases []string // beside the plural
	columns string   // of a table, as member=HEADING; the first identifies it
	as      string   // the name in the operations' ids, where it is another one
}

var resources = []resource{
	{"process-instance", []string{"pi"}, "processInstanceKey=KEY processDefinitionId=PROCESS processDefinitionVersion=VERSION state=STATE hasIncident=INCIDENT startDate=STARTED", ""},
	{"process-definition", []string{"pd"}, "processDefinitionKey=KEY processDefinitionId=PROCESS version=VERSION name=NAME resourceName=FILE tenantId=TENANT", ""},
	{"user-task", []string{"ut"}, "userTaskKey=KEY name=TASK processDefinitionId=PROCESS state=STATE assignee=ASSIGNEE candidateGroups=GROUPS creationDate=CREATED", ""},
	{"incident", []string{"inc"}, "incidentKey=KEY processInstanceKey=INSTANCE processDefinitionId=PROCESS elementId=ELEMENT state=STATE creationTime=SINCE errorMessage=WHY", ""},
	{"job", nil, "jobKey=KEY type=TYPE processDefinitionId=PROCESS elementId=ELEMENT state=STATE retries=RETRIES", ""},
	{"element-instance", []string{"ei"}, "elementInstanceKey=KEY elementId=ELEMENT type=TYPE state=STATE processInstanceKey=INSTANCE startDate=STARTED", ""},
	{"variable", []string{"var", "vars"}, "variableKey=KEY name=NAME value=VALUE processInstanceKey=INSTANCE scopeKey=SCOPE", ""},
	{"decision-definition", []string{"dd"}, "decisionDefinitionKey=KEY decisionDefinitionId=DECISION version=VERSION name=NAME tenantId=TENANT", ""},
	{"decision-requirements", []string{"dr"}, "decisionRequirementsKey=KEY decisionRequirementsId=MODEL version=VERSION resourceName=FILE tenantId=TENANT", ""},
	{"decision-instance", []string{"di"}, "decisionEvaluationInstanceKey=KEY decisionDefinitionId=DECISION state=STATE processInstanceKey=INSTANCE evaluationDate=EVALUATED", ""},
	{"message-subscription", []string{"ms"}, "messageSubscriptionKey=KEY messageName=MESSAGE correlationKey=CORRELATION processInstanceKey=INSTANCE elementId=ELEMENT messageSubscriptionState=STATE", ""},
	{"batch-operation", []string{"bo"}, "batchOperationKey=KEY batchOperationType=TYPE state=STATE operationsTotalCount=ALL operationsCompletedCount=DONE operationsFailedCount=FAILED", ""},
	{"audit-log", []string{"al"}, "auditLogKey=KEY timestamp=WHEN actorId=WHO operationType=DID entityType=TO entityKey=ENTITY result=RESULT", ""},
	{"cluster-variable", []string{"cv"}, "name=NAME value=VALUE scope=SCOPE tenantId=TENANT", "GlobalClusterVariable"},
	{"user", nil, "username=USERNAME name=NAME email=EMAIL", ""},
	{"role", nil, "roleId=ROLE name=NAME description=DESCRIPTION", ""},
	{"group", nil, "groupId=GROUP name=NAME description=DESCRIPTION", ""},
	{"tenant", nil, "tenantId=TENANT name=NAME description=DESCRIPTION", ""},
	{"mapping-rule", []string{"mr"}, "mappingRuleId=RULE name=NAME claimName=CLAIM claimValue=VALUE", ""},
	{"authorization", []string{"auth"}, "authorizationKey=KEY ownerType=OWNER ownerId=ID resourceType=RESOURCE resourceId=WHICH permissionTypes=PERMISSIONS", ""},
	{"resource", nil, "resourceKey=KEY resourceId=ID version=VERSION resourceName=FILE tenantId=TENANT", ""},
	{"topology", nil, "", ""},
	{"form", nil, "", ""},
	{"start-form", nil, "", ""},
	{"message", []string{"msg"}, "", ""},
}

// operation is what a verb does to a resource, or nil.
func (r resource) operation(verb string) *catalog.Operation {
	one := cmp.Or(r.as, camel(r.name))
	name := strings.ToUpper(one[:1]) + one[1:]
	if verb == "search" {
		name = camel("-" + r.name)
	}
	return cmp.Or(catalog.ByID(verb+name+"s"), catalog.ByID(verb+name))
}

// key is the member that identifies one of them.
func (r resource) key() string {
	key, _, _ := strings.Cut(r.columns, "=")
	return key
}

// names are all by which people call the resource, but for the first.
func (r resource) names() []string {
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
	panic("there is no resource " + name)
}

// action is a verb that fits some resources only: the operation, and which members stand as words behind those of its path.
type action struct {
	verb, resource, operation string
	words                     []string
	preset                    map[string]any // what is sent where no flag says another thing
}

var actions = []action{
	{"cancel", "batch-operation", "cancelBatchOperation", nil, nil},
	{"complete", "user-task", "completeUserTask", nil, nil},
	{"complete", "job", "completeJob", nil, nil},
	{"fail", "job", "failJob", nil, nil},
	{"publish", "message", "publishMessage", []string{"name"}, nil},
	{"correlate", "message", "correlateMessage", []string{"name"}, nil},
	{"activate", "job", "activateJobs", []string{"type"}, map[string]any{"timeout": 60_000, "maxJobsToActivate": 10, "worker": "tutti"}},
	{"await", "process-instance", "createProcessInstance", nil, map[string]any{"awaitCompletion": true}},
	{"set", "variable", "createElementInstanceVariables", nil, nil},
	{"assign", "user-task", "assignUserTask", []string{"assignee"}, nil},
	{"unassign", "user-task", "unassignUserTask", nil, nil},
	{"get", "form", "getUserTaskForm", nil, nil},
	{"get", "start-form", "getStartProcessForm", nil, nil},
	{"delete", "process-definition", "deleteResource", nil, nil},
	{"delete", "decision-requirements", "deleteResource", nil, nil},
}

// generalVerbs do to every resource what its operations allow.
var generalVerbs = []struct{ verb, operation string }{{"list", "search"}, {"get", "get"}, {"create", "create"}, {"update", "update"}, {"delete", "delete"}}

// camel writes "process-instance" as "processInstance".
func camel(name string) string {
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

// spaced writes "processInstanceKey" as "process instance key".
func spaced(name string) string {
	var b strings.Builder
	for i, r := range name {
		if unicode.IsUpper(r) && i > 0 {
			b.WriteByte(' ')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}
