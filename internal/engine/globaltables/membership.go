package globaltables

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// ChangeContainer creates, updates or deletes a group, role or tenant. The response is the entry, or nil after a
// deletion.
type ChangeContainer struct {
	Change    Change
	Container identity.Container

	KeepsDescription bool // for Update
}

// operationNouns maps a type to its spelling in API operation ids.
var operationNouns = map[identity.Type]string{
	identity.TypeUser:        "User",
	identity.TypeClient:      "Client",
	identity.TypeGroup:       "Group",
	identity.TypeRole:        "Role",
	identity.TypeTenant:      "Tenant",
	identity.TypeMappingRule: "MappingRule",
}

// Operation returns the API operation id of the command.
func (c *ChangeContainer) Operation() string {
	return c.Change.verb() + operationNouns[c.Container.Type]
}

// Execute implements engine.Command.
func (c *ChangeContainer) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	old := tx.Globals.Directory().Container(c.Container.Ref)
	if c.Change != Create {
		if old == nil {
			return nil, rejectMissing(c.Container.Ref)
		}
		if identity.Defaults().Container(c.Container.Ref) != nil {
			return nil, engine.Reject(engine.Forbidden,
				"The %s '%s' is built in and cannot be changed or deleted. Only its members can be changed.",
				displayName(c.Container.Type), c.Container.ID)
		}
	}
	if c.Change == Delete {
		return changeDirectory(tx, call, nil, cascadeDelete(tx, old, c.Container.Ref)...)
	}
	if r := checkContainer(tx, &c.Container); r != nil {
		return nil, r
	}
	if old != nil && c.Change == Create {
		return nil, engine.Reject(engine.AlreadyExists, "The %s '%s' already exists. Update it, or choose another id.",
			displayName(c.Container.Type), c.Container.ID)
	}
	container := c.Container
	if old == nil {
		numberTenant(tx.Globals.Directory(), &container)
	} else if container.Number = old.Number; c.KeepsDescription {
		container.Description = old.Description
	}
	return changeDirectory(tx, call, &container, identity.Change{Entry: &container})
}

// numberTenant gives a new tenant a number above those of all tenants in d. It ignores groups and roles.
func numberTenant(d *identity.Directory, container *identity.Container) {
	if container.Type != identity.TypeTenant {
		return
	}
	for other := range d.Containers(identity.TypeTenant) {
		container.Number = max(container.Number, other.Number+1)
	}
}

// checkContainer validates a group, role or tenant.
func checkContainer(tx *engine.Tx, container *identity.Container) *engine.Rejection {
	var errs violations
	if tx.Globals.Directory().Container(container.Ref) == nil { // existing ids stay valid when the pattern changes
		if err := tx.Options().IDPattern.CheckTenant(container.ID); err != nil && container.Type == identity.TypeTenant {
			return engine.Reject(engine.InvalidArgument, "'tenantId' %v.", err)
		}
		errs.checkID(displayName(container.Type)+"Id", container.ID, tx.Options().IDPattern)
	}
	errs.checkNotBlank("name", container.Name)
	return errs.rejection()
}

// ChangeMembership adds a member to a group, role or tenant, or removes it.
type ChangeMembership struct {
	Change        Change // Create or Delete
	Membership    identity.Membership
	ExternalTypes []identity.Type // managed by an identity provider, so assumed to exist
}

// Operation returns the API operation id of the command.
func (c *ChangeMembership) Operation() string {
	verb, to := "assign", "To"
	if c.Change == Delete {
		verb, to = "unassign", "From"
	}
	member, container := operationNouns[c.Membership.Member.Type], operationNouns[c.Membership.Container.Type]
	if c.Membership.Container.Type == identity.TypeRole {
		return verb + container + to + member
	}
	return verb + member + to + container
}

// Execute implements engine.Command.
func (c *ChangeMembership) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	m := c.Membership
	if !exists(tx.Globals.Directory(), m.Container, nil) {
		return nil, rejectMissing(m.Container)
	}
	isMember := tx.Globals.Directory().IsMember(m.Member, m.Container)
	switch {
	case c.Change == Delete && !isMember:
		return nil, engine.Reject(engine.NotFound, "The %s '%s' is not a member of the %s '%s'.",
			displayName(m.Member.Type), m.Member.ID, displayName(m.Container.Type), m.Container.ID)
	case c.Change == Delete && identity.Defaults().IsMember(m.Member, m.Container):
		return nil, engine.Reject(engine.Forbidden, "The %s '%s' is a built-in member of the %s '%s' and cannot be removed.",
			displayName(m.Member.Type), m.Member.ID, displayName(m.Container.Type), m.Container.ID)
	case c.Change == Delete:
		return changeDirectory(tx, call, nil, identity.Change{Entry: &m, Deleted: true})
	case !exists(tx.Globals.Directory(), m.Member, c.ExternalTypes):
		return nil, rejectMissing(m.Member)
	case isMember:
		return nil, engine.Reject(engine.AlreadyExists, "The %s '%s' is already a member of the %s '%s'.",
			displayName(m.Member.Type), m.Member.ID, displayName(m.Container.Type), m.Container.ID)
	}
	return changeDirectory(tx, call, nil, identity.Change{Entry: &m})
}
