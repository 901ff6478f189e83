package identity

import (
	"slices"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Principal is who calls, as its credentials tell.
type Principal struct {
	Ref              // a user or a client
	Rules  []string  // mapping rules that its token fulfils
	Groups *[]string // where the token tells them; nil: those that the directory knows
	Role   string    // that a part of this program has by itself; empty: none
}

// Profile is what a principal is part of, through whatever it is in.
type Profile struct {
	Groups, Roles, Tenants []string // in order
	owners                 []Ref    // whose authorizations count
}

// Profile follows memberships: rules, then groups, then roles, then tenants, each by all before it.
func (d *Directory) Profile(p Principal) *Profile {
	out := &Profile{owners: []Ref{p.Ref}}
	for _, id := range p.Rules {
		out.owners = append(out.owners, Ref{IsMappingRule, id})
	}
	if p.Groups != nil {
		out.Groups = slices.Compact(slices.Sorted(slices.Values(*p.Groups)))
	} else {
		out.Groups = d.reached(out.owners, IsGroup)
	}
	out.add(IsGroup, out.Groups)
	out.Roles = d.reached(out.owners, IsRole)
	if p.Role != "" && !slices.Contains(out.Roles, p.Role) {
		out.Roles = slices.Sorted(slices.Values(append(out.Roles, p.Role)))
	}
	out.add(IsRole, out.Roles)
	out.Tenants = d.reached(out.owners, IsTenant)
	return out
}

func (p *Profile) add(t Type, ids []string) {
	for _, id := range ids {
		p.owners = append(p.owners, Ref{t, id})
	}
}

func (d *Directory) reached(members []Ref, t Type) (ids []string) {
	for _, m := range members {
		for _, place := range d.Places(m, t) {
			ids = append(ids, place.ID)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Checks say what limits those who use a cluster.
type Checks struct {
	Authorizations bool // they may do what authorizations give them, and nothing else
	Tenants        bool // they meet what belongs to their tenants, and nothing else
}

// Access is what one caller may do. The zero value may do nothing, in any tenant.
type Access struct {
	user    string // empty: a program
	groups  []string
	grants  []*Authorization
	free    bool     // authorizations do not count
	limited bool     // only what belongs to tenants is there
	tenants []string // in order
}

// Access puts together what the authorizations of a principal, its groups, roles and mapping rules allow, in its tenants. It is nil, which stands for
// everything, where nothing is checked.
func (d *Directory) Access(p *Profile, c Checks) *Access {
	if c == (Checks{}) {
		return nil
	}
	a := &Access{groups: p.Groups, free: !c.Authorizations, limited: c.Tenants, tenants: p.Tenants}
	if p.owners[0].Type == IsUser {
		a.user = p.owners[0].ID
	}
	for _, owner := range p.owners {
		a.grants = append(a.grants, d.Grants(owner)...)
	}
	return a
}

// Caller is whose access it is: the username, empty for a program, and the groups.
func (a *Access) Caller() (username string, groups []string) { return a.user, a.groups }

// Tenants are those whose things are there for the caller: all, or some.
func (a *Access) Tenants() (all bool, ids []string) { return !a.limited, a.tenants }

// In tells whether what belongs to a tenant is there for the caller. What belongs to none (an empty id) is there for everybody.
func (a *Access) In(tenant string) bool {
	if !a.limited || tenant == "" {
		return true
	}
	_, is := slices.BinarySearch(a.tenants, tenant)
	return is
}

// May tells whether something may be done with a resource. Where no certain one is meant, id is All.
func (a *Access) May(do Permission, with Resource, id string) bool {
	if a.free {
		return true
	}
	for _, g := range a.grants {
		if g.Resource == with && (g.ID == All || g.ID == id && id != "") && slices.Contains(g.Permissions, do) {
			return true
		}
	}
	return false
}

// Subject is what an operation is about: a resource by its id, All where it is about no certain one. Of a user task it also tells whose it is.
// The zero value is something that does not exist.
type Subject struct {
	ID     string
	Tenant string // whose it is; empty: nobody's, or not known yet
	Task   *Task
	Only   []Permission // those of the rule that count for this one; nil: all
}

// Task tells whose a user task is.
type Task struct {
	Assignee        string
	CandidateUsers  []string
	CandidateGroups []string
}

// Permits tells whether a rule lets the caller do something with a subject. Who may do it with anything at all may learn that something does not
// exist; others may not.
func (a *Access) Permits(rule Rule, s Subject) bool {
	if rule.Open || rule.LoggedIn || a.free {
		return true
	}
	counts := func(p Permission) bool { return s.Only == nil || slices.Contains(s.Only, p) }
	for _, do := range rule.Any {
		if !counts(do) {
			continue
		}
		if a.May(do, rule.With, s.ID) {
			return true
		}
		if _, some := a.Which(do, rule.With); s.ID == "" && len(some) > 0 {
			return true
		}
	}
	for _, do := range rule.Own {
		if counts(do) && (a.May(do, contract.ResourceTypeUserTask, All) || slices.ContainsFunc(a.Own(do), func(property string) bool {
			return s.ID == "" || s.Task != nil && a.isOwn(s.Task, property)
		})) {
			return true
		}
	}
	return false
}

func (a *Access) isOwn(t *Task, property string) bool {
	switch property {
	case "assignee":
		return a.user != "" && t.Assignee == a.user
	case "candidateUsers":
		return a.user != "" && slices.Contains(t.CandidateUsers, a.user)
	}
	return slices.ContainsFunc(t.CandidateGroups, func(g string) bool { return slices.Contains(a.groups, g) })
}

// Which tells with which resources something may be done: with all, or with those of some ids.
func (a *Access) Which(do Permission, with Resource) (all bool, ids []string) {
	if a.free {
		return true, nil
	}
	for _, g := range a.grants {
		switch {
		case g.Resource != with || g.ID == "" || !slices.Contains(g.Permissions, do):
		case g.ID == All:
			return true, nil
		default:
			ids = append(ids, g.ID)
		}
	}
	slices.Sort(ids)
	return false, slices.Compact(ids)
}

// Own tells by which properties something may be done with user tasks.
func (a *Access) Own(do Permission) (properties []string) {
	for _, g := range a.grants {
		if g.Resource == contract.ResourceTypeUserTask && g.Property != "" && slices.Contains(g.Permissions, do) {
			properties = append(properties, g.Property)
		}
	}
	slices.Sort(properties)
	return slices.Compact(properties)
}
