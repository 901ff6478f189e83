package identity

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// TokenPermission names permissions that an API token may use, provided that its owner has them.
type TokenPermission struct {
	Resource Resource
	ID       string // resource id, or All
	Types    []Permission
}

func (t *TokenPermission) fields(c *codec.Codec) {
	c.String((*string)(&t.Resource))
	c.String(&t.ID)
	codec.Slice(c, &t.Types, func(c *codec.Codec, p *Permission) { c.String((*string)(p)) })
}

// Intersect returns the part of an authorization that t names, or nil if there is none.
func (t TokenPermission) Intersect(a *Authorization) *Authorization {
	// An authorization on a task property has no id, so only the id All includes it.
	if a.Resource != t.Resource || t.ID != All && a.ID != All && a.ID != t.ID {
		return nil
	}
	part := *a
	if a.ID == All {
		part.ID = t.ID
	}
	part.Permissions = slices.DeleteFunc(slices.Clone(a.Permissions), func(p Permission) bool {
		return !slices.Contains(t.Types, p)
	})
	if len(part.Permissions) == 0 {
		return nil
	}
	return &part
}

// IsRestricted reports whether the token lists permissions or tenants. t may be nil.
func (t *APIToken) IsRestricted() bool { return t != nil && len(t.Permissions)+len(t.Tenants) > 0 }

// restrict returns the parts of its owner's authorizations that the token may use. t may be nil.
func (t *APIToken) restrict(grants []*Authorization) []*Authorization {
	if t != nil && len(t.Permissions) > 0 {
		grants = intersect(grants, t.Permissions)
	}
	if t != nil && len(t.Tenants) > 0 {
		grants = intersect(grants, permissionsWithinTenants)
	}
	return grants
}

func intersect(grants []*Authorization, permitted []TokenPermission) (parts []*Authorization) {
	for _, grant := range grants {
		for _, p := range permitted {
			if part := p.Intersect(grant); part != nil {
				parts = append(parts, part)
			}
		}
	}
	return parts
}

// ChangesWholeCluster reports whether a permission changes something that has no tenant. A token that is restricted to
// tenants never has such a permission, because it could then join other tenants or disturb them.
func ChangesWholeCluster(r Resource, p Permission) bool {
	switch r {
	case contract.ResourceTypeUser, contract.ResourceTypeGroup, contract.ResourceTypeRole, contract.ResourceTypeTenant,
		contract.ResourceTypeMappingRule, contract.ResourceTypeAuthorization, contract.ResourceTypeBackup,
		contract.ResourceTypeExporter, contract.ResourceTypeGlobalListener, contract.ResourceTypeSystem:
		return !strings.HasPrefix(string(p), "READ")
	}
	return r == contract.ResourceTypeBatch && p == contract.PermissionTypeUpdate
}

// permissionsWithinTenants lists all permissions except those that change the whole cluster.
var permissionsWithinTenants = func() (all []TokenPermission) {
	for _, r := range Resources() {
		types := slices.DeleteFunc(Permissions(r), func(p Permission) bool { return ChangesWholeCluster(r, p) })
		all = append(all, TokenPermission{r, All, types})
	}
	return all
}()

// allGrants has every permission on every resource, as every user does if authorizations are not checked.
var allGrants = func() (all []*Authorization) {
	for _, r := range Resources() {
		all = append(all, &Authorization{Resource: r, ID: All, Permissions: Permissions(r)})
	}
	return all
}()
