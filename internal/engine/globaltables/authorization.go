package globaltables

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/secret"
)

// ChangeAuthorization creates, replaces or deletes an authorization. The response is the *identity.Authorization, or
// nil after a deletion.
type ChangeAuthorization struct {
	Change        Change
	Authorization identity.Authorization // Create generates the key
	ExternalTypes []identity.Type        // see ChangeMembership
}

// Operation returns the API operation id of the command.
func (c *ChangeAuthorization) Operation() string { return c.Change.verb() + "Authorization" }

// Execute implements engine.Command.
func (c *ChangeAuthorization) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	a := c.Authorization
	if c.Change != Create {
		old := tx.Globals.Directory().Authorization(a.Key)
		if old == nil {
			return nil, engine.Reject(engine.NotFound, "No authorization with key %d exists.", a.Key)
		}
		if identity.Defaults().Authorization(a.Key) != nil {
			return nil, engine.Reject(engine.Forbidden,
				"The authorization with the key %d belongs to a built-in role and cannot be changed or deleted.", a.Key)
		}
		if c.Change == Delete {
			return changeDirectory(tx, call, nil, identity.Change{Entry: old, Deleted: true})
		}
	}
	if r := checkAuthorization(&a); r != nil {
		return nil, r
	}
	if !exists(tx.Globals.Directory(), a.Owner, c.ExternalTypes) {
		return nil, rejectMissing(a.Owner)
	}
	for _, p := range a.Permissions {
		if other := findDuplicateGrant(tx.Globals.Directory(), &a, p); other != nil {
			return nil, engine.Reject(engine.AlreadyExists, "The authorization with the key %d already grants the %s '%s' "+
				"the permission %s on this resource. Update it instead.",
				other.Key, displayName(a.Owner.Type), a.Owner.ID, p)
		}
	}
	if c.Change == Create {
		a.Key = tx.NewKey()
	}
	return changeDirectory(tx, call, &a, identity.Change{Entry: &a})
}

// findDuplicateGrant returns another authorization that grants p to the same owner on the same resource, or nil.
func findDuplicateGrant(
	d *identity.Directory, a *identity.Authorization, p identity.Permission,
) *identity.Authorization {
	for _, other := range d.Grants(a.Owner) {
		if other.Key != a.Key && other.Resource == a.Resource && other.ID == a.ID && other.Property == a.Property &&
			slices.Contains(other.Permissions, p) {
			return other
		}
	}
	return nil
}

func checkAuthorization(a *identity.Authorization) *engine.Rejection {
	var errs violations
	errs.checkNotBlank("ownerId", a.Owner.ID)
	if strings.Contains(a.Owner.ID, identity.All) {
		errs = append(errs, "'ownerId' does not support wildcards, but is '"+a.Owner.ID+"': use a group or role")
	}
	if operationNouns[a.Owner.Type] == "" || a.Owner.Type == identity.TypeTenant {
		errs = append(errs, "'ownerType' must be one of USER, CLIENT, ROLE, GROUP and MAPPING_RULE, but is '"+
			string(a.Owner.Type)+"'")
	}
	switch properties := identity.Properties(a.Resource); {
	case a.Property == "":
		errs.checkNotBlank("resourceId", a.ID)
	case a.ID != "":
		errs = append(errs, "only one of 'resourceId' and 'resourcePropertyName' may be set")
	case len(properties) == 0:
		errs = append(errs, "'resourcePropertyName' is for user tasks only: name a resource of type "+string(a.Resource)+
			" by its id")
	case !slices.Contains(properties, a.Property):
		errs = append(errs, "'resourcePropertyName' must be one of "+strings.Join(properties, ", ")+", but is '"+a.Property+
			"'")
	}
	errs.checkPermissions(a.Resource, a.ID, a.Permissions)
	return errs.rejection()
}

// checkPermissions checks the resource id and the permissions of an authorization or of an API token.
func (v *violations) checkPermissions(resource identity.Resource, id string, permissions []identity.Permission) {
	if id != identity.All && strings.Contains(id, identity.All) {
		*v = append(*v, "'resourceId' does not support partial wildcards, but is '"+id+
			"': use an exact id, or * for all resources")
	}
	if _, ok := secret.ParseReference(id); resource == "SECRET" && id != identity.All && !ok {
		*v = append(*v, "'resourceId' must be * or a reference such as "+secret.Prefix+"API_KEY, but is '"+id+"'")
	}
	if len(permissions) == 0 {
		*v = append(*v, "'permissionTypes' must have at least one permission")
	}
	for _, p := range permissions {
		if has := identity.Permissions(resource); !slices.Contains(has, p) {
			*v = append(*v, fmt.Sprintf("'permissionTypes' contains %s, but resources of type %s support only %v",
				p, resource, has))
		}
	}
}
