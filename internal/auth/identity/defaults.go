package identity

import (
	"slices"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// What every cluster has, and nobody can take away.
const (
	Admin         = "admin" // the role that may do everything
	DefaultTenant = "<default>"
)

// Defaults is the directory of a cluster that was told nothing yet: the tenant of everything that names none, and roles for what is
// usually wanted. It is not stored, so a new version may know better.
var Defaults = sync.OnceValue(func() *Directory {
	tenant := Ref{IsTenant, DefaultTenant}
	changes := []Change{{Entry: &Body{Ref: tenant, Name: "Default"}}}
	key := int64(0) // those of partitions are far above
	role := func(id, name, description string, inTenant bool) (grant func(with Resource, property string, do ...Permission)) {
		owner := Ref{IsRole, id}
		changes = append(changes, Change{Entry: &Body{Ref: owner, Name: name, Description: description}})
		if inTenant {
			changes = append(changes, Change{Entry: &Membership{Member: owner, Body: tenant}})
		}
		return func(with Resource, property string, do ...Permission) {
			key++
			a := &Authorization{Key: key, Owner: owner, Resource: with, Property: property, Permissions: do}
			if property == "" {
				a.ID = All
			}
			changes = append(changes, Change{Entry: a})
		}
	}
	admin := role(Admin, "Admin", "May do everything", true)
	reader := role("readonly-admin", "Readonly Admin", "May see everything", false)
	for _, r := range Resources() {
		admin(r, "", Permissions(r)...)
		if reads := slices.DeleteFunc(Permissions(r), func(p Permission) bool { return !strings.HasPrefix(string(p), "READ") }); len(reads) > 0 {
			reader(r, "", reads...)
		}
	}
	instances := []Permission{contract.PermissionTypeReadProcessDefinition, contract.PermissionTypeReadProcessInstance,
		contract.PermissionTypeCreateProcessInstance, contract.PermissionTypeUpdateProcessInstance}
	connectors := role("connectors", "Connectors", "For programs that connect processes with other systems", true)
	connectors(contract.ResourceTypeProcessDefinition, "", instances...)
	connectors(contract.ResourceTypeMessage, "", contract.PermissionTypeCreate)
	connectors(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate, contract.PermissionTypeRead, contract.PermissionTypeDelete)
	apps := role("app-integrations", "App Integrations", "For programs that bring user tasks to people elsewhere", true)
	apps(contract.ResourceTypeProcessDefinition, "", append(instances, contract.PermissionTypeReadUserTask, contract.PermissionTypeUpdateUserTask,
		contract.PermissionTypeClaimUserTask, contract.PermissionTypeCompleteUserTask)...)
	apps(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate)
	rpa := role("rpa", "RPA", "For programs that run robotic scripts", true)
	rpa(contract.ResourceTypeResource, "", contract.PermissionTypeRead)
	rpa(contract.ResourceTypeProcessDefinition, "", contract.PermissionTypeUpdateProcessInstance)
	worker := role("task-worker", "Task Worker", "For people who work on the tasks that are theirs or offered to them", true)
	for _, property := range taskProperties {
		worker(contract.ResourceTypeUserTask, property, contract.PermissionTypeRead, contract.PermissionTypeClaim, contract.PermissionTypeComplete)
	}
	// Task forms upload and display files.
	worker(contract.ResourceTypeDocument, "", contract.PermissionTypeCreate, contract.PermissionTypeRead)
	return new(Directory).With(changes...)
})
