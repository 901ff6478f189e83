package engine

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// Introduce sees to it that some people, programs and what they may do are known: how a cluster is set up before anybody can log in. What is there
// already stays as it is, whatever it is called or may do. With one mistake nothing is done, and all are told.
type Introduce struct {
	Entries   []identity.Entry // each may lean on those before it
	Elsewhere []identity.Type  // kept by somebody else, so that each of them exists
}

func (c *Introduce) execute(b *Batch, call Call) (any, *Rejection) {
	d, wrong := b.directory(), violations(nil)
	var changes []identity.Change
	for _, e := range c.Entries {
		r := b.introduce(d, &e, c.Elsewhere)
		switch {
		case r != nil:
			wrong = append(wrong, strings.TrimSuffix(r.Message, "."))
		case e != nil:
			changes = append(changes, identity.Change{Entry: e})
			d = d.With(changes[len(changes)-1])
		}
	}
	if r := wrong.refusal(); r != nil || len(changes) == 0 {
		return nil, r
	}
	return b.changeDirectory(call, nil, changes...)
}

// introduce checks an entry, and leaves of it what is not there yet: nil when all is.
func (b *Batch) introduce(d *identity.Directory, entry *identity.Entry, elsewhere []identity.Type) *Rejection {
	there := false
	switch e := (*entry).(type) {
	case *identity.User:
		if there = d.User(e.Username) != nil; !there {
			return b.checkUser(e)
		}
	case *identity.Body:
		if there = d.Body(e.Ref) != nil; !there {
			return b.checkBody(e)
		}
	case *identity.MappingRule:
		if there = d.MappingRule(e.RuleID) != nil; !there {
			return b.checkRule(d, e)
		}
	case *identity.Membership:
		for _, r := range []identity.Ref{e.Body, e.Member} {
			if !known(d, r, elsewhere) {
				return missing(r)
			}
		}
		there = d.IsMember(e.Member, e.Body)
	case *identity.Authorization:
		if r := checkAuthorization(e); r != nil {
			return r
		}
		if !known(d, e.Owner, elsewhere) {
			return missing(e.Owner)
		}
		left := *e
		left.Permissions = slices.DeleteFunc(slices.Clone(e.Permissions), func(p identity.Permission) bool { return given(d, &left, p) != nil })
		left.Key = b.newKey()
		*entry, there = &left, len(left.Permissions) == 0
	default:
		return reject(InvalidArgument, "%T is no entry of the directory.", e)
	}
	if there {
		*entry = nil
	}
	return nil
}
