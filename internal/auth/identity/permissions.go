package identity

import (
	"maps"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Resource and Permission are short names for the API's resource and permission types.
type (
	Resource   = contract.ResourceType
	Permission = contract.PermissionType
)

// All is the wildcard resource id.
const All = "*"

const crud = "CREATE READ UPDATE DELETE"

// permissions lists the valid permissions of each resource type.
var permissions = func() map[Resource][]Permission {
	m := map[Resource][]Permission{}
	for resource, list := range map[Resource]string{
		contract.ResourceTypeAuditLog:      "READ",
		contract.ResourceTypeAuthorization: crud,
		contract.ResourceTypeBackup:        "CREATE READ DELETE RESTORE",
		contract.ResourceTypeBatch: "CREATE READ UPDATE CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE " +
			"CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE " +
			"CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE " +
			"CREATE_BATCH_OPERATION_RESOLVE_INCIDENT " +
			"CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE CREATE_BATCH_OPERATION_UPDATE_JOB " +
			"CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION " +
			"CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION",
		contract.ResourceTypeClusterVariable: crud,
		contract.ResourceTypeComponent:       "ACCESS",
		contract.ResourceTypeDecisionDefinition: "CREATE_DECISION_INSTANCE READ_DECISION_DEFINITION " +
			"READ_DECISION_INSTANCE DELETE_DECISION_INSTANCE",
		contract.ResourceTypeDecisionRequirementsDefinition: "READ",
		contract.ResourceTypeDocument:                       "CREATE READ DELETE",
		contract.ResourceTypeExporter:                       "PAUSE",
		contract.ResourceTypeExpression:                     "EVALUATE",
		contract.ResourceTypeGlobalListener: "CREATE_TASK_LISTENER READ_TASK_LISTENER " +
			"UPDATE_TASK_LISTENER DELETE_TASK_LISTENER",
		contract.ResourceTypeGroup:       crud,
		contract.ResourceTypeMappingRule: crud,
		contract.ResourceTypeMessage:     "CREATE READ",
		contract.ResourceTypeProcessDefinition: "CREATE_PROCESS_INSTANCE READ_PROCESS_DEFINITION READ_PROCESS_INSTANCE " +
			"UPDATE_PROCESS_INSTANCE MODIFY_PROCESS_INSTANCE SUSPEND_PROCESS_INSTANCE " +
			"CANCEL_PROCESS_INSTANCE DELETE_PROCESS_INSTANCE READ_USER_TASK UPDATE_USER_TASK CLAIM_USER_TASK COMPLETE_USER_TASK",
		contract.ResourceTypeResource: "CREATE READ DELETE_PROCESS DELETE_DRD DELETE_FORM DELETE_RESOURCE",
		contract.ResourceTypeRole:     crud,
		contract.ResourceTypeSecret:   "READ REVEAL",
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

// Resources returns all resource types, sorted.
func Resources() []Resource { return slices.Sorted(maps.Keys(permissions)) }

// Permissions returns the valid permissions of a resource type.
func Permissions(r Resource) []Permission { return slices.Clone(permissions[r]) }

// taskProperties select user tasks by their relation to the caller, because task keys are not known in advance.
var taskProperties = []string{"assignee", "candidateUsers", "candidateGroups"}

// Properties returns the properties that an authorization on r can use instead of a resource id.
func Properties(r Resource) []string {
	if r == contract.ResourceTypeUserTask {
		return slices.Clone(taskProperties)
	}
	return nil
}
