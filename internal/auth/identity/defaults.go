package identity

import (
	"slices"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Ids of built-in entries, which cannot be deleted.
const (
	Admin         = "admin" // the role with all permissions
	DefaultTenant = "<default>"
)

// Defaults returns the directory of a new cluster: the default tenant and the built-in roles. These entries are not
// stored, so an upgrade can change them.
var Defaults = sync.OnceValue(func() *Directory {
	tenant := Ref{TypeTenant, DefaultTenant}
	changes := []Change{{Entry: &Container{Ref: tenant, Name: "Default"}}}
	key := int64(0) // cannot collide with generated keys, which start at 2^51
	role := func(id, name, description string, inTenant bool) (grant func(
		resource Resource, property string, permission ...Permission,
	)) {
		owner := Ref{TypeRole, id}
		changes = append(changes, Change{Entry: &Container{Ref: owner, Name: name, Description: description}})
		if inTenant {
			changes = append(changes, Change{Entry: &Membership{Member: owner, Container: tenant}})
		}
		return func(resource Resource, property string, permission ...Permission) {
			key++
			a := &Authorization{Key: key, Owner: owner, Resource: resource, Property: property, Permissions: permission}
			if property == "" {
				a.ID = All
			}
			changes = append(changes, Change{Entry: a})
		}
	}
	admin := role(Admin, "Admin", "Has all permissions", true)
	reader := role("readonly-admin", "Readonly Admin", "Has all read permissions", false)
	for _, r := range Resources() {
		admin(r, "", Permissions(r)...)
		if reads := slices.DeleteFunc(Permissions(r), func(p Permission) bool {
			return !strings.HasPrefix(string(p), "READ")
		}); len(reads) > 0 {
			reader(r, "", reads...)
		}
	}
	instances := []Permission{contract.PermissionTypeReadProcessDefinition, contract.PermissionTypeReadProcessInstance,
		contract.PermissionTypeCreateProcessInstance, contract.PermissionTypeUpdateProcessInstance}
	connectors := role("connectors", "Connectors", "For connector runtimes", true)
	connectors(contract.ResourceTypeProcessDefinition, "", instances...)
	connectors(contract.ResourceTypeMessage, "", contract.PermissionTypeCreate)
	connectors(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate, contract.PermissionTypeRead,
		contract.PermissionTypeDelete)
	apps := role("app-integrations", "App Integrations", "For applications that show user tasks in other tools", true)
	apps(contract.ResourceTypeProcessDefinition, "", append(instances, contract.PermissionTypeReadUserTask,
		contract.PermissionTypeUpdateUserTask,
		contract.PermissionTypeClaimUserTask, contract.PermissionTypeCompleteUserTask)...)
	apps(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate)
	rpa := role("rpa", "RPA", "For RPA workers", true)
	rpa(contract.ResourceTypeResource, "", contract.PermissionTypeRead)
	rpa(contract.ResourceTypeProcessDefinition, "", contract.PermissionTypeUpdateProcessInstance)
	worker := role("task-worker", "Task Worker", "For users who work on tasks as assignee or candidate", true)
	for _, property := range taskProperties {
		worker(contract.ResourceTypeUserTask, property, contract.PermissionTypeRead, contract.PermissionTypeClaim,
			contract.PermissionTypeComplete)
	}
	// Task forms upload and display files.
	worker(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate, contract.PermissionTypeRead)
	return new(Directory).With(changes...)
})
