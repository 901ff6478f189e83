package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// ChangeBody creates, updates or deletes a group, a role or a tenant. It answers with the *identity.Body, nil when that was deleted.
type ChangeBody struct {
	Change Change
	Body   identity.Body
}

// spelled is how the names of operations spell a type.
var spelled = map[identity.Type]string{identity.IsUser: "User", identity.IsClient: "Client", identity.IsGroup: "Group", identity.IsRole: "Role",
	identity.IsTenant: "Tenant", identity.IsMappingRule: "MappingRule"}

func (c *ChangeBody) operation() string { return c.Change.verb() + spelled[c.Body.Type] }

func (c *ChangeBody) execute(b *Batch, call Call) (any, *Rejection) {
	old := b.directory().Body(c.Body.Ref)
	if c.Change != Create {
		if old == nil {
			return nil, missing(c.Body.Ref)
		}
		if identity.Defaults().Body(c.Body.Ref) != nil {
			return nil, reject(Forbidden, "The %s '%s' is one that every cluster has: it cannot be changed or deleted. Its members can.", noun(c.Body.Type), c.Body.ID)
		}
	}
	if c.Change == Delete {
		return b.changeDirectory(call, nil, b.withoutTraces(old, c.Body.Ref)...)
	}
	if r := b.checkBody(&c.Body); r != nil {
		return nil, r
	}
	if old != nil && c.Change == Create {
		return nil, reject(AlreadyExists, "The %s '%s' exists already. Update it, or choose another id.", noun(c.Body.Type), c.Body.ID)
	}
	body := c.Body
	return b.changeDirectory(call, &body, identity.Change{Entry: &body})
}

// checkBody checks a group, role or tenant.
func (b *Batch) checkBody(body *identity.Body) *Rejection {
	var wrong violations
	if b.directory().Body(body.Ref) == nil { // existing ids stay valid when the pattern changes
		wrong.id(noun(body.Type)+"Id", body.ID, b.e.opts.IDPattern)
	}
	wrong.text("name", body.Name)
	return wrong.refusal()
}

// ChangeMembership makes somebody a member of a group, role or tenant, or ends that.
type ChangeMembership struct {
	Change     Change // Create or Delete
	Membership identity.Membership
	Elsewhere  []identity.Type // kept by somebody else, so that each of them exists
}

func (c *ChangeMembership) operation() string {
	doing, to := "assign", "To"
	if c.Change == Delete {
		doing, to = "unassign", "From"
	}
	member, body := spelled[c.Membership.Member.Type], spelled[c.Membership.Body.Type]
	if c.Membership.Body.Type == identity.IsRole {
		return doing + body + to + member
	}
	return doing + member + to + body
}

func (c *ChangeMembership) execute(b *Batch, call Call) (any, *Rejection) {
	m := c.Membership
	if !known(b.directory(), m.Body, nil) {
		return nil, missing(m.Body)
	}
	is := b.directory().IsMember(m.Member, m.Body)
	switch {
	case c.Change == Delete && !is:
		return nil, reject(NotFound, "The %s '%s' is no member of the %s '%s'.", noun(m.Member.Type), m.Member.ID, noun(m.Body.Type), m.Body.ID)
	case c.Change == Delete && identity.Defaults().IsMember(m.Member, m.Body):
		return nil, reject(Forbidden, "In every cluster the %s '%s' is a member of the %s '%s': this cannot be ended.", noun(m.Member.Type), m.Member.ID, noun(m.Body.Type), m.Body.ID)
	case c.Change == Delete:
		return b.changeDirectory(call, nil, identity.Change{Entry: &m, Gone: true})
	case !known(b.directory(), m.Member, c.Elsewhere):
		return nil, missing(m.Member)
	case is:
		return nil, reject(AlreadyExists, "The %s '%s' is a member of the %s '%s' already.", noun(m.Member.Type), m.Member.ID, noun(m.Body.Type), m.Body.ID)
	}
	return b.changeDirectory(call, nil, identity.Change{Entry: &m})
}

// ChangeMappingRule creates, updates or deletes a mapping rule. It answers with the *identity.MappingRule, nil when that was deleted.
type ChangeMappingRule struct {
	Change Change
	Rule   identity.MappingRule
}

func (c *ChangeMappingRule) operation() string { return c.Change.verb() + "MappingRule" }

func (c *ChangeMappingRule) execute(b *Batch, call Call) (any, *Rejection) {
	rule, ref := c.Rule, identity.Ref{Type: identity.IsMappingRule, ID: c.Rule.RuleID}
	old := b.directory().MappingRule(rule.RuleID)
	switch {
	case c.Change != Create && old == nil:
		return nil, missing(ref)
	case c.Change == Delete:
		return b.changeDirectory(call, nil, b.withoutTraces(old, ref)...)
	}
	if old != nil && c.Change == Create {
		return nil, reject(AlreadyExists, "The mapping rule '%s' exists already. Update it, or choose another id.", rule.RuleID)
	}
	if r := b.checkRule(b.directory(), &rule); r != nil {
		return nil, r
	}
	return b.changeDirectory(call, &rule, identity.Change{Entry: &rule})
}

// checkRule checks a mapping rule that is to be in a directory.
func (b *Batch) checkRule(d *identity.Directory, rule *identity.MappingRule) *Rejection {
	var wrong violations
	if d.MappingRule(rule.RuleID) == nil {
		wrong.id("mappingRuleId", rule.RuleID, b.e.opts.IDPattern)
	}
	wrong.text("claimName", rule.ClaimName)
	wrong.text("claimValue", rule.ClaimValue)
	wrong.text("name", rule.Name)
	if r := wrong.refusal(); r != nil {
		return r
	}
	for other := range d.MappingRules() {
		if other.RuleID != rule.RuleID && other.ClaimName == rule.ClaimName && other.ClaimValue == rule.ClaimValue {
			return reject(AlreadyExists, "The mapping rule '%s' has the claim '%s' with the value '%s' already. One rule is enough for it.",
				other.RuleID, rule.ClaimName, rule.ClaimValue)
		}
	}
	return nil
}

// ChangeAuthorization creates, replaces or deletes an authorization. It answers with the *identity.Authorization, nil when that was deleted.
type ChangeAuthorization struct {
	Change        Change
	Authorization identity.Authorization // its key is made where it is created
	Elsewhere     []identity.Type        // as for ChangeMembership
}

func (c *ChangeAuthorization) operation() string { return c.Change.verb() + "Authorization" }

func (c *ChangeAuthorization) execute(b *Batch, call Call) (any, *Rejection) {
	a := c.Authorization
	if c.Change != Create {
		old := b.directory().Authorization(a.Key)
		if old == nil {
			return nil, reject(NotFound, "Expected to find the authorization with the key %d, but there is none.", a.Key)
		}
		if identity.Defaults().Authorization(a.Key) != nil {
			return nil, reject(Forbidden, "The authorization with the key %d belongs to a role that every cluster has: it cannot be changed or deleted.", a.Key)
		}
		if c.Change == Delete {
			return b.changeDirectory(call, nil, identity.Change{Entry: old, Gone: true})
		}
	}
	if r := checkAuthorization(&a); r != nil {
		return nil, r
	}
	if !known(b.directory(), a.Owner, c.Elsewhere) {
		return nil, missing(a.Owner)
	}
	for _, p := range a.Permissions {
		if other := given(b.directory(), &a, p); other != nil {
			return nil, reject(AlreadyExists, "The authorization with the key %d gives the %s '%s' the permission %s on this resource already. Update it instead.",
				other.Key, noun(a.Owner.Type), a.Owner.ID, p)
		}
	}
	if c.Change == Create {
		a.Key = b.newKey()
	}
	return b.changeDirectory(call, &a, identity.Change{Entry: &a})
}

// given finds another authorization that gives the same owner a permission on the same resource.
func given(d *identity.Directory, a *identity.Authorization, p identity.Permission) *identity.Authorization {
	for _, other := range d.Grants(a.Owner) {
		if other.Key != a.Key && other.Resource == a.Resource && other.ID == a.ID && other.Property == a.Property && slices.Contains(other.Permissions, p) {
			return other
		}
	}
	return nil
}

func checkAuthorization(a *identity.Authorization) *Rejection {
	var wrong violations
	wrong.text("ownerId", a.Owner.ID)
	if strings.Contains(a.Owner.ID, identity.All) {
		wrong = append(wrong, "'ownerId' does not support wildcards, but is '"+a.Owner.ID+"': use a group or role")
	}
	if a.ID != identity.All && strings.Contains(a.ID, identity.All) {
		wrong = append(wrong, "'resourceId' does not support partial wildcards, but is '"+a.ID+
			"': use an exact id, or * for all resources")
	}
	if spelled[a.Owner.Type] == "" || a.Owner.Type == identity.IsTenant {
		wrong = append(wrong, "'ownerType' must be one of USER, CLIENT, ROLE, GROUP and MAPPING_RULE, but is '"+string(a.Owner.Type)+"'")
	}
	switch properties := identity.Properties(a.Resource); {
	case a.Property == "":
		wrong.text("resourceId", a.ID)
	case a.ID != "":
		wrong = append(wrong, "there may be 'resourceId' or 'resourcePropertyName', but there are both")
	case len(properties) == 0:
		wrong = append(wrong, "'resourcePropertyName' is for user tasks only: name a resource of type "+string(a.Resource)+" by its id")
	case !slices.Contains(properties, a.Property):
		wrong = append(wrong, "'resourcePropertyName' must be one of "+strings.Join(properties, ", ")+", but is '"+a.Property+"'")
	}
	if len(a.Permissions) == 0 {
		wrong = append(wrong, "'permissionTypes' must have at least one permission")
	}
	for _, p := range a.Permissions {
		if has := identity.Permissions(a.Resource); !slices.Contains(has, p) {
			wrong = append(wrong, fmt.Sprintf("'permissionTypes' has %s, but resources of type %s have only %v", p, a.Resource, has))
		}
	}
	return wrong.refusal()
}
