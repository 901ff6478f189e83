package identity

import (
	"maps"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Resource is a type of what something may be done with; Permission is what may be done.
type (
	Resource   = contract.ResourceType
	Permission = contract.PermissionType
)

// All as the id of a resource means every one.
const All = "*"

const crud = "CREATE READ UPDATE DELETE"

// permissions are those that a type of resource has.
var permissions = func() map[Resource][]Permission {
	m := map[Resource][]Permission{}
	for resource, list := range map[Resource]string{
		contract.ResourceTypeAuditLog:      "READ",
		contract.ResourceTypeAuthorization: crud,
		contract.ResourceTypeBatch: "CREATE READ UPDATE CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE " +
			"CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE CREATE_BATCH_OPERATION_RESOLVE_INCIDENT " +
			"CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION",
		contract.ResourceTypeClusterVariable:                crud,
		contract.ResourceTypeComponent:                      "ACCESS",
		contract.ResourceTypeDecisionDefinition:             "CREATE_DECISION_INSTANCE READ_DECISION_DEFINITION READ_DECISION_INSTANCE DELETE_DECISION_INSTANCE",
		contract.ResourceTypeDecisionRequirementsDefinition: "READ",
		contract.ResourceTypeDocument:                       "CREATE READ DELETE",
		contract.ResourceTypeExpression:                     "EVALUATE",
		contract.ResourceTypeGlobalListener:                 "CREATE_TASK_LISTENER READ_TASK_LISTENER UPDATE_TASK_LISTENER DELETE_TASK_LISTENER",
		contract.ResourceTypeGroup:                          crud,
		contract.ResourceTypeMappingRule:                    crud,
		contract.ResourceTypeMessage:                        "CREATE READ",
		contract.ResourceTypeProcessDefinition: "CREATE_PROCESS_INSTANCE READ_PROCESS_DEFINITION READ_PROCESS_INSTANCE UPDATE_PROCESS_INSTANCE MODIFY_PROCESS_INSTANCE " +
			"CANCEL_PROCESS_INSTANCE DELETE_PROCESS_INSTANCE READ_USER_TASK UPDATE_USER_TASK CLAIM_USER_TASK COMPLETE_USER_TASK",
		contract.ResourceTypeResource: "CREATE READ DELETE_PROCESS DELETE_DRD DELETE_FORM DELETE_RESOURCE",
		contract.ResourceTypeRole:     crud,
		contract.ResourceTypeSystem:   "READ READ_USAGE_METRIC READ_JOB_METRIC UPDATE",
		contract.ResourceTypeTenant:   crud,
		contract.ResourceTypeUser:     crud,
		contract.ResourceTypeUserTask: "READ UPDATE CLAIM COMPLETE",
	} {
		for _, p := range strings.Fields(list) {
			m[resource] = append(m[resource], Permission(p))
		}
	}
	return m
}()

// Resources are all types of resources, in order.
func Resources() []Resource { return slices.Sorted(maps.Keys(permissions)) }

// Permissions are what may be done with a type of resource.
func Permissions(r Resource) []Permission { return slices.Clone(permissions[r]) }

// taskProperties say which user tasks are meant, as these have no id that anybody knows beforehand: those that are assigned to the caller,
// and those that offer themselves to the caller or one of its groups.
var taskProperties = []string{"assignee", "candidateUsers", "candidateGroups"}

// Properties are by what a type of resource can be named instead of by id.
func Properties(r Resource) []string {
	if r == contract.ResourceTypeUserTask {
		return slices.Clone(taskProperties)
	}
	return nil
}
