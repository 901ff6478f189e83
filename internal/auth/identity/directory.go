package identity

import (
	"iter"
	"slices"
)

// Directory is everything that is known at one moment. The zero value knows nothing.
type Directory struct {
	users          table[string, *User]
	bodies         table[Ref, *Body]
	rules          table[string, *MappingRule]
	places         table[Ref, []Ref] // of a member: the bodies that it is in
	authorizations table[int64, *Authorization]
	grants         table[Ref, []*Authorization] // of an owner
	sessions       table[string, *Session]
	views          table[string, []*View] // of an owner
}

// Change is an entry as it will be.
type Change struct {
	Entry Entry
	Gone  bool
}

// With is the directory after some changes. What becomes of the entries that lean on one that is gone is for the caller to say.
func (d *Directory) With(changes ...Change) *Directory {
	next := *d
	for _, c := range changes {
		switch e := c.Entry.(type) {
		case *User:
			next.users = changed(next.users, e.Username, e, c.Gone)
		case *Body:
			next.bodies = changed(next.bodies, e.Ref, e, c.Gone)
		case *Session:
			next.sessions = changed(next.sessions, e.ID, e, c.Gone)
		case *View:
			next.views = listed(next.views, e.Owner, e, c.Gone, func(v *View) bool { return v.Name == e.Name })
		case *MappingRule:
			next.rules = changed(next.rules, e.RuleID, e, c.Gone)
		case *Membership:
			next.places = listed(next.places, e.Member, e.Body, c.Gone, func(b Ref) bool { return b == e.Body })
		case *Authorization:
			if old, ok := next.authorizations.get(e.Key); ok { // its owner may be another now
				next.grants = listed(next.grants, old.Owner, old, true, func(a *Authorization) bool { return a.Key == e.Key })
			}
			next.authorizations = changed(next.authorizations, e.Key, e, c.Gone)
			if !c.Gone {
				next.grants = listed(next.grants, e.Owner, e, false, func(a *Authorization) bool { return a.Key == e.Key })
			}
		}
	}
	return &next
}

func changed[K comparable, V any](t table[K, V], k K, v V, gone bool) table[K, V] {
	if gone {
		return t.without(k)
	}
	return t.with(k, v)
}

// listed puts an item into the list of a key or takes it out, where is tells which one it is.
func listed[K comparable, V any](t table[K, []V], k K, v V, gone bool, is func(V) bool) table[K, []V] {
	old, _ := t.get(k)
	list := slices.DeleteFunc(slices.Clone(old), is)
	if !gone {
		list = append(list, v)
	}
	if len(list) == 0 {
		return t.without(k)
	}
	return t.with(k, list)
}

// User finds a user, nil when there is none.
func (d *Directory) User(username string) *User { u, _ := d.users.get(username); return u }

// Body finds a group, role or tenant, nil when there is none.
func (d *Directory) Body(r Ref) *Body { b, _ := d.bodies.get(r); return b }

// MappingRule finds a mapping rule, nil when there is none.
func (d *Directory) MappingRule(id string) *MappingRule { r, _ := d.rules.get(id); return r }

// Authorization finds an authorization, nil when there is none.
func (d *Directory) Authorization(key int64) *Authorization {
	a, _ := d.authorizations.get(key)
	return a
}

// Users visits all users, in no order.
func (d *Directory) Users() iter.Seq[*User] { return d.users.all() }

// Bodies visits all groups, roles or tenants, in no order.
func (d *Directory) Bodies(t Type) iter.Seq[*Body] {
	return func(yield func(*Body) bool) {
		for b := range d.bodies.all() {
			if b.Type == t && !yield(b) {
				return
			}
		}
	}
}

// MappingRules visits all mapping rules, in no order.
func (d *Directory) MappingRules() iter.Seq[*MappingRule] { return d.rules.all() }

// Authorizations visits all authorizations, in no order.
func (d *Directory) Authorizations() iter.Seq[*Authorization] { return d.authorizations.all() }

// Grants are the authorizations of an owner itself.
func (d *Directory) Grants(owner Ref) []*Authorization { list, _ := d.grants.get(owner); return list }

// Places are the bodies of a type that a member is in by itself; of all types when t is empty.
func (d *Directory) Places(member Ref, t Type) (out []Ref) {
	list, _ := d.places.get(member)
	for _, r := range list {
		if t == "" || r.Type == t {
			out = append(out, r)
		}
	}
	return out
}

// IsMember tells whether a member is in a body by itself.
func (d *Directory) IsMember(member, body Ref) bool {
	list, _ := d.places.get(member)
	return slices.Contains(list, body)
}

// Members are the members of a type that a body has, in order; of all types when t is empty. It looks at everybody.
func (d *Directory) Members(body Ref, t Type) (out []Ref) {
	for member, list := range d.places.entries() {
		if (t == "" || member.Type == t) && slices.Contains(list, body) {
			out = append(out, member)
		}
	}
	slices.SortFunc(out, Ref.compare)
	return out
}

// HasAdmin tells whether the role admin reaches anybody. A group that nobody is in does not count, unless it is kept elsewhere.
func (d *Directory) HasAdmin() bool {
	for _, m := range d.Members(Ref{IsRole, Admin}, "") {
		if m.Type != IsGroup || d.Body(m) == nil || len(d.Members(m, "")) > 0 {
			return true
		}
	}
	return false
}

// ResolveGroups replaces group names by group ids. An entry stays as it is if it is the id of a group, or if it is not
// the name of exactly one group: it may belong to an identity provider. The argument is not modified.
func (d *Directory) ResolveGroups(idsOrNames []string) []string {
	resolved := slices.Clone(idsOrNames)
	var idsByName map[string][]string
	for i, entry := range resolved {
		if d.Body(Ref{Type: IsGroup, ID: entry}) != nil {
			continue
		}
		if idsByName == nil {
			idsByName = map[string][]string{}
			for group := range d.Bodies(IsGroup) {
				idsByName[group.Name] = append(idsByName[group.Name], group.ID)
			}
		}
		if ids := idsByName[entry]; len(ids) == 1 {
			resolved[i] = ids[0]
		}
	}
	return resolved
}
