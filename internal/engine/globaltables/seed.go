package globaltables

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// SeedIdentity creates the configured identity entries that do not exist yet, and leaves existing ones unchanged. If
// any entry is invalid, it changes nothing and reports all errors.
type SeedIdentity struct {
	Entries       []identity.Entry // an entry may refer to earlier ones
	ExternalTypes []identity.Type  // see ChangeMembership
}

// Execute implements engine.Command.
func (c *SeedIdentity) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	d, errs := tx.Globals.Directory(), violations(nil)
	var changes []identity.Change
	for _, e := range c.Entries {
		r := prepareSeedEntry(tx, d, &e, c.ExternalTypes)
		switch {
		case r != nil:
			errs = append(errs, strings.TrimSuffix(r.Message, "."))
		case e != nil:
			changes = append(changes, identity.Change{Entry: e})
			d = d.With(changes[len(changes)-1])
		}
	}
	if r := errs.rejection(); r != nil || len(changes) == 0 {
		return nil, r
	}
	return changeDirectory(tx, call, nil, changes...)
}

// prepareSeedEntry validates *entry and reduces it to the part that d lacks, which may be nil.
func prepareSeedEntry(
	tx *engine.Tx, d *identity.Directory, entry *identity.Entry, externalTypes []identity.Type,
) *engine.Rejection {
	isPresent := false
	switch e := (*entry).(type) {
	case *identity.User:
		if isPresent = d.User(e.Username) != nil; !isPresent {
			return checkUser(tx, e)
		}
	case *identity.Container:
		if isPresent = d.Container(e.Ref) != nil; !isPresent {
			numbered := *e
			numberTenant(d, &numbered)
			*entry = &numbered
			return checkContainer(tx, e)
		}
	case *identity.MappingRule:
		if isPresent = d.MappingRule(e.RuleID) != nil; !isPresent {
			return checkMappingRule(tx, d, e)
		}
	case *identity.Membership:
		for _, r := range []identity.Ref{e.Container, e.Member} {
			if !exists(d, r, externalTypes) {
				return rejectMissing(r)
			}
		}
		isPresent = d.IsMember(e.Member, e.Container)
	case *identity.Authorization:
		if r := checkAuthorization(e); r != nil {
			return r
		}
		if !exists(d, e.Owner, externalTypes) {
			return rejectMissing(e.Owner)
		}
		left := *e
		left.Permissions = slices.DeleteFunc(slices.Clone(e.Permissions), func(p identity.Permission) bool {
			return findDuplicateGrant(d, &left, p) != nil
		})
		left.Key = tx.NewKey()
		*entry, isPresent = &left, len(left.Permissions) == 0
	default:
		return engine.Reject(engine.InvalidArgument, "%T is not an identity entry.", e)
	}
	if isPresent {
		*entry = nil
	}
	return nil
}
