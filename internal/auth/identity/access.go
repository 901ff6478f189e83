package identity

import (
	"slices"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Principal is an authenticated caller.
type Principal struct {
	Ref              // a user or a client
	Rules  []string  // ids of the mapping rules that match the caller's token
	Groups *[]string // group ids from the token; nil means look them up in the directory
	Role   string    // role of a built-in component, such as the connector runtime; empty otherwise
	Tool   string    // the MCP tool that made the request, for the audit log; it grants nothing

	APITokenID string // empty unless the user authenticated with an API token
}

// Profile lists a principal's direct and inherited memberships.
type Profile struct {
	Groups, Roles, Tenants []string // sorted ids
	owners                 []Ref    // the principal first, then every owner whose authorizations it inherits
	usesToken              bool
	token                  *APIToken // nil if usesToken is false or the token was revoked
	isBlocked              bool
}

// IsBlocked reports whether the principal is a disabled user or uses a revoked API token.
func (p *Profile) IsBlocked() bool { return p.isBlocked }

// IsAdmin reports whether the principal has the role admin. An API token with restrictions does not count.
func (p *Profile) IsAdmin() bool {
	return slices.Contains(p.Roles, Admin) && !p.isBlocked && !p.token.IsRestricted()
}

// Profile resolves the memberships of p. Groups are inherited through mapping rules, roles through both, and tenants
// through all three. An API token can restrict the tenants.
func (d *Directory) Profile(p Principal) *Profile {
	out := &Profile{owners: []Ref{p.Ref}, usesToken: p.APITokenID != "", token: d.APIToken(p.APITokenID)}
	out.isBlocked = d.IsDisabled(p.Ref) || out.usesToken && out.token == nil
	for _, id := range p.Rules {
		out.owners = append(out.owners, Ref{TypeMappingRule, id})
	}
	if p.Groups != nil {
		out.Groups = slices.Compact(slices.Sorted(slices.Values(*p.Groups)))
	} else {
		out.Groups = d.parentIDs(out.owners, TypeGroup)
	}
	out.addOwners(TypeGroup, out.Groups)
	out.Roles = d.parentIDs(out.owners, TypeRole)
	if p.Role != "" && !slices.Contains(out.Roles, p.Role) {
		out.Roles = slices.Sorted(slices.Values(append(out.Roles, p.Role)))
	}
	out.addOwners(TypeRole, out.Roles)
	out.Tenants = d.parentIDs(out.owners, TypeTenant)
	if out.token != nil && len(out.token.Tenants) > 0 {
		out.Tenants = slices.DeleteFunc(out.Tenants, func(id string) bool { return !slices.Contains(out.token.Tenants, id) })
	}
	return out
}

// addOwners adds entries, such as groups or roles, whose authorizations apply to the profile.
func (p *Profile) addOwners(t Type, ids []string) {
	for _, id := range ids {
		p.owners = append(p.owners, Ref{t, id})
	}
}

// parentIDs returns the sorted ids of the containers of type t that have any of the members.
func (d *Directory) parentIDs(members []Ref, t Type) (ids []string) {
	for _, m := range members {
		for _, container := range d.MemberOf(m, t) {
			ids = append(ids, container.ID)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Checks selects the access checks that a cluster enforces.
type Checks struct {
	Authorizations bool // callers need an authorization for each operation
	Tenants        bool // callers can access only the data of their tenants
}

// Access holds the effective permissions of one caller. The zero value grants no permissions.
type Access struct {
	user                string // username; empty for a client
	usesToken           bool   // the user authenticated with an API token
	groups              []string
	grants              []*Authorization
	skipsAuthorizations bool     // authorization checks are disabled
	checksTenants       bool     // tenant checks are enabled
	tenants             []string // sorted ids
}

// Access collects the authorizations of a principal and of its groups, roles and mapping rules. It returns nil, which
// means unrestricted, if all checks are disabled. The restrictions of an API token apply even then.
func (d *Directory) Access(p *Profile, c Checks) *Access {
	switch {
	case p.isBlocked:
		return &Access{checksTenants: c.Tenants, tenants: p.Tenants} // without grants
	case c == (Checks{}) && !p.token.IsRestricted():
		return nil
	}
	a := &Access{
		usesToken: p.usesToken, groups: p.Groups, grants: d.EffectiveGrants(p), skipsAuthorizations: !c.Authorizations,
		checksTenants: c.Tenants || p.token != nil && len(p.token.Tenants) > 0, tenants: p.Tenants,
	}
	if p.owners[0].Type == TypeUser {
		a.user = p.owners[0].ID
	}
	if a.skipsAuthorizations && p.token.IsRestricted() {
		a.skipsAuthorizations, a.grants = false, p.token.restrict(allGrants)
	}
	return a
}

// EffectiveGrants returns the authorizations of a principal and of its groups, roles and mapping rules, as far as its
// API token may use them.
func (d *Directory) EffectiveGrants(p *Profile) (grants []*Authorization) {
	for _, owner := range p.owners {
		grants = append(grants, d.Grants(owner)...)
	}
	return p.token.restrict(grants)
}

// ChecksAuthorizations reports whether operations require authorizations. a may be nil.
func (a *Access) ChecksAuthorizations() bool { return a != nil && !a.skipsAuthorizations }

// Caller returns the caller's username (empty for a client) and group ids.
func (a *Access) Caller() (username string, groups []string) { return a.user, a.groups }

// Tenants reports whether the caller can access all tenants. If not, ids lists the accessible ones.
func (a *Access) Tenants() (all bool, ids []string) { return !a.checksTenants, a.tenants }

// HasTenant reports whether the caller can access a tenant. Data without a tenant (an empty id) is always accessible.
func (a *Access) HasTenant(tenant string) bool {
	if !a.checksTenants || tenant == "" {
		return true
	}
	_, is := slices.BinarySearch(a.tenants, tenant)
	return is
}

// HasPermission reports whether the caller has a permission on a resource. Pass All as the id to require the permission
// on every resource of the type.
func (a *Access) HasPermission(permission Permission, resource Resource, id string) bool {
	if a.skipsAuthorizations {
		return true
	}
	for _, g := range a.grants {
		if g.Resource == resource && (g.ID == All || g.ID == id && id != "") && slices.Contains(g.Permissions, permission) {
			return true
		}
	}
	return false
}

// Subject is the resource that an operation acts on. ID is All if the operation has no specific resource. The zero
// value stands for a resource that does not exist.
type Subject struct {
	ID     string
	Tenant string // empty if the resource has no tenant or the tenant is not known yet
	Task   *Task
	Only   []Permission // restricts which of the rule's permissions apply; nil means all
}

// Task holds the user task properties that property-based authorizations match.
type Task struct {
	Assignee        string
	CandidateUsers  []string
	CandidateGroups []string
}

// Permits reports whether the caller satisfies rule for s. If s does not exist, the permission on any resource of the
// type is enough, so that such callers get 404 instead of 403.
func (a *Access) Permits(rule Rule, s Subject) bool {
	if rule.Public || rule.Authenticated || a.skipsAuthorizations {
		return true
	}
	if rule.AllowsSelf && a.user != "" && !a.usesToken && (s.ID == a.user || s.ID == "") {
		return true
	}
	counts := func(p Permission) bool { return s.Only == nil || slices.Contains(s.Only, p) }
	for _, permission := range rule.Any {
		if !counts(permission) {
			continue
		}
		if a.HasPermission(permission, rule.Resource, s.ID) {
			return true
		}
		if _, some := a.PermittedIDs(permission, rule.Resource); s.ID == "" && len(some) > 0 {
			return true
		}
	}
	for _, permission := range rule.OnTask {
		if counts(permission) && (a.HasPermission(permission, contract.ResourceTypeUserTask, All) ||
			slices.ContainsFunc(a.TaskProperties(permission), func(property string) bool {
				return s.ID == "" || s.Task != nil && a.matchesTaskProperty(s.Task, property)
			})) {
			return true
		}
	}
	return false
}

func (a *Access) matchesTaskProperty(t *Task, property string) bool {
	switch property {
	case "assignee":
		return a.user != "" && t.Assignee == a.user
	case "candidateUsers":
		return a.user != "" && slices.Contains(t.CandidateUsers, a.user)
	}
	return slices.ContainsFunc(t.CandidateGroups, func(g string) bool { return slices.Contains(a.groups, g) })
}

// PermittedIDs reports whether the caller has a permission on all resources of a type. If not, ids lists the resources
// on which it does, sorted.
func (a *Access) PermittedIDs(permission Permission, resource Resource) (all bool, ids []string) {
	if a.skipsAuthorizations {
		return true, nil
	}
	for _, g := range a.grants {
		switch {
		case g.Resource != resource || g.ID == "" || !slices.Contains(g.Permissions, permission):
		case g.ID == All:
			return true, nil
		default:
			ids = append(ids, g.ID)
		}
	}
	slices.Sort(ids)
	return false, slices.Compact(ids)
}

// TaskProperties returns the properties, such as "assignee", through which the caller has a permission on user tasks.
func (a *Access) TaskProperties(permission Permission) (properties []string) {
	for _, g := range a.grants {
		if g.Resource == contract.ResourceTypeUserTask && g.Property != "" && slices.Contains(g.Permissions, permission) {
			properties = append(properties, g.Property)
		}
	}
	slices.Sort(properties)
	return slices.Compact(properties)
}
