package identity

import (
	"iter"
	"slices"
)

// Directory is an immutable snapshot of all identity data. The zero value is empty. Its iterators yield entries in no
// particular order.
type Directory struct {
	users          table[string, *User]
	containers     table[Ref, *Container]
	rules          table[string, *MappingRule]
	memberOf       table[Ref, []Ref] // the containers of each member
	authorizations table[int64, *Authorization]
	grants         table[Ref, []*Authorization] // by owner
	sessions       table[string, *Session]
	tokens         table[string, *APIToken]
	disabled       table[string, *DisabledUser]
	views          table[string, []*View] // by owner
}

// Change adds, replaces or deletes an entry.
type Change struct {
	Entry   Entry
	Deleted bool
}

// With returns a copy of d with the changes applied. Deletions do not cascade: the caller must also delete dependent
// memberships and authorizations.
func (d *Directory) With(changes ...Change) *Directory {
	next := *d
	for _, c := range changes {
		switch e := c.Entry.(type) {
		case *User:
			next.users = setOrDelete(next.users, e.Username, e, c.Deleted)
		case *Container:
			next.containers = setOrDelete(next.containers, e.Ref, e, c.Deleted)
		case *Session:
			next.sessions = setOrDelete(next.sessions, e.ID, e, c.Deleted)
		case *APIToken:
			next.tokens = setOrDelete(next.tokens, e.ID, e, c.Deleted)
		case *DisabledUser:
			next.disabled = setOrDelete(next.disabled, e.Username, e, c.Deleted)
		case *View:
			next.views = updateList(next.views, e.Owner, e, c.Deleted, func(v *View) bool { return v.Name == e.Name })
		case *MappingRule:
			next.rules = setOrDelete(next.rules, e.RuleID, e, c.Deleted)
		case *Membership:
			next.memberOf = updateList(next.memberOf, e.Member, e.Container, c.Deleted, func(b Ref) bool {
				return b == e.Container
			})
		case *Authorization:
			if old, ok := next.authorizations.get(e.Key); ok { // the owner may have changed
				next.grants = updateList(next.grants, old.Owner, old, true, func(a *Authorization) bool { return a.Key == e.Key })
			}
			next.authorizations = setOrDelete(next.authorizations, e.Key, e, c.Deleted)
			if !c.Deleted {
				next.grants = updateList(next.grants, e.Owner, e, false, func(a *Authorization) bool { return a.Key == e.Key })
			}
		}
	}
	return &next
}

func setOrDelete[K comparable, V any](t table[K, V], k K, v V, deleted bool) table[K, V] {
	if deleted {
		return t.without(k)
	}
	return t.with(k, v)
}

// updateList removes the matching items from the list under k, and appends v unless it is being deleted.
func updateList[K comparable, V any](t table[K, []V], k K, v V, deleted bool, matches func(V) bool) table[K, []V] {
	old, _ := t.get(k)
	list := slices.DeleteFunc(slices.Clone(old), matches)
	if !deleted {
		list = append(list, v)
	}
	if len(list) == 0 {
		return t.without(k)
	}
	return t.with(k, list)
}

// User returns the user with a username, or nil.
func (d *Directory) User(username string) *User { u, _ := d.users.get(username); return u }

// Container returns a group, role or tenant, or nil.
func (d *Directory) Container(r Ref) *Container { b, _ := d.containers.get(r); return b }

// MappingRule returns the mapping rule with an id, or nil.
func (d *Directory) MappingRule(id string) *MappingRule { r, _ := d.rules.get(id); return r }

// Authorization returns the authorization with a key, or nil.
func (d *Directory) Authorization(key int64) *Authorization {
	a, _ := d.authorizations.get(key)
	return a
}

// Users iterates over all users.
func (d *Directory) Users() iter.Seq[*User] { return d.users.values() }

// Containers iterates over all groups, roles or tenants, depending on t.
func (d *Directory) Containers(t Type) iter.Seq[*Container] {
	return func(yield func(*Container) bool) {
		for b := range d.containers.values() {
			if b.Type == t && !yield(b) {
				return
			}
		}
	}
}

// MappingRules iterates over all mapping rules.
func (d *Directory) MappingRules() iter.Seq[*MappingRule] { return d.rules.values() }

// Authorizations iterates over all authorizations.
func (d *Directory) Authorizations() iter.Seq[*Authorization] { return d.authorizations.values() }

// Grants returns the authorizations granted directly to owner.
func (d *Directory) Grants(owner Ref) []*Authorization { list, _ := d.grants.get(owner); return list }

// MemberOf returns the containers of type t that member belongs to directly. An empty t matches all types.
func (d *Directory) MemberOf(member Ref, t Type) (out []Ref) {
	list, _ := d.memberOf.get(member)
	for _, r := range list {
		if t == "" || r.Type == t {
			out = append(out, r)
		}
	}
	return out
}

// IsMember reports whether member belongs directly to container.
func (d *Directory) IsMember(member, container Ref) bool {
	list, _ := d.memberOf.get(member)
	return slices.Contains(list, container)
}

// Members returns a container's direct members of type t, sorted. An empty t matches all types. It scans all
// memberships.
func (d *Directory) Members(container Ref, t Type) (out []Ref) {
	for member, list := range d.memberOf.entries() {
		if (t == "" || member.Type == t) && slices.Contains(list, container) {
			out = append(out, member)
		}
	}
	slices.SortFunc(out, Ref.compare)
	return out
}

// HasAdmin reports whether the admin role has a member. Empty groups do not count, but groups that an identity provider
// manages do.
func (d *Directory) HasAdmin() bool { return d.hasAdmin(func(Ref) bool { return true }) }

// HasEnabledAdmin is like HasAdmin, but does not count disabled users.
func (d *Directory) HasEnabledAdmin() bool {
	return d.hasAdmin(func(r Ref) bool { return !d.IsDisabled(r) })
}

func (d *Directory) hasAdmin(counts func(Ref) bool) bool {
	return slices.ContainsFunc(d.Members(Ref{TypeRole, Admin}, ""), func(m Ref) bool {
		if m.Type == TypeGroup && d.Container(m) != nil {
			return slices.ContainsFunc(d.Members(m, ""), counts)
		}
		return counts(m)
	})
}

// ResolveGroups replaces group names by group ids. An entry stays as it is if it is the id of a group, or if it is not
// the name of exactly one group: it may belong to an identity provider. The argument is not modified.
func (d *Directory) ResolveGroups(idsOrNames []string) []string {
	resolved := slices.Clone(idsOrNames)
	var idsByName map[string][]string
	for i, entry := range resolved {
		if d.Container(Ref{Type: TypeGroup, ID: entry}) != nil {
			continue
		}
		if idsByName == nil {
			idsByName = map[string][]string{}
			for group := range d.Containers(TypeGroup) {
				idsByName[group.Name] = append(idsByName[group.Name], group.ID)
			}
		}
		if ids := idsByName[entry]; len(ids) == 1 {
			resolved[i] = ids[0]
		}
	}
	return resolved
}
