package globaltables

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// changeDirectory applies identity changes on all partitions and then responds with value. With authorization enabled
// it rejects removing the last enabled administrator, which would leave the cluster unmanageable.
func changeDirectory(tx *engine.Tx, call engine.Call, value any, changes ...identity.Change) (any, *engine.Rejection) {
	next := tx.Globals.Directory().With(changes...)
	if call.Caller.Access != nil && slices.ContainsFunc(changes, endsMembership) &&
		tx.Globals.Directory().HasEnabledAdmin() && !next.HasEnabledAdmin() {
		return nil, engine.Reject(engine.InvalidState,
			"The last administrator cannot be removed. Assign the role '%s' to another user or client first.", identity.Admin)
	}
	value, rejection := replicate(tx, call, value, identityRows(changes)...)
	tx.Globals.SetDirectory(next)
	return value, rejection
}

func identityRows(changes []identity.Change) []state.Row {
	rows := make([]state.Row, len(changes))
	for i, c := range changes {
		rows[i] = state.Row{Table: state.Identity, ID: identity.RowID(c.Entry), Deleted: c.Deleted}
		if !c.Deleted {
			rows[i].Value = codec.Encode(c.Entry)
		}
	}
	return rows
}

func endsMembership(c identity.Change) bool {
	_, is := c.Entry.(*identity.Membership)
	return is && c.Deleted
}

// sortChanges sorts changes by row, because the directory's iterators have no fixed order.
func sortChanges(changes []identity.Change) []identity.Change {
	slices.SortFunc(changes, func(x, y identity.Change) int {
		return slices.Compare(identity.RowID(x.Entry), identity.RowID(y.Entry))
	})
	return changes
}

// cascadeDelete returns the deletions of an entry and of everything that belongs to it, such as its memberships.
func cascadeDelete(tx *engine.Tx, e identity.Entry, ref identity.Ref) []identity.Change {
	d := tx.Globals.Directory()
	deletions := []identity.Change{{Entry: e, Deleted: true}}
	for _, place := range d.MemberOf(ref, "") {
		deletions = append(deletions, identity.Change{
			Entry:   &identity.Membership{Member: ref, Container: place},
			Deleted: true,
		})
	}
	for _, member := range d.Members(ref, "") {
		deletions = append(deletions, identity.Change{
			Entry:   &identity.Membership{Member: member, Container: ref},
			Deleted: true,
		})
	}
	for _, a := range d.Grants(ref) {
		deletions = append(deletions, identity.Change{Entry: a, Deleted: true})
	}
	if ref.Type == identity.TypeUser {
		deletions = append(deletions, userDataDeletions(d, ref)...)
	}
	return deletions
}

// userDataDeletions returns the deletions of a user's saved views, sessions, API tokens and disabled state. A later
// user of the same name must not inherit them.
func userDataDeletions(d *identity.Directory, user identity.Ref) []identity.Change {
	deletions := sessionDeletions(d, user.ID)
	for _, v := range d.Views(user.ID) {
		deletions = append(deletions, identity.Change{Entry: v, Deleted: true})
	}
	for token := range d.APITokens() {
		if token.Username == user.ID {
			deletions = append(deletions, identity.Change{Entry: token, Deleted: true})
		}
	}
	if d.IsDisabled(user) {
		deletions = append(deletions, identity.Change{Entry: &identity.DisabledUser{Username: user.ID}, Deleted: true})
	}
	return sortChanges(deletions)
}

// exists reports whether r exists. Clients and externally managed types are not stored, so any non-empty id exists.
func exists(d *identity.Directory, r identity.Ref, externalTypes []identity.Type) bool {
	switch {
	case r.Type == identity.TypeClient || slices.Contains(externalTypes, r.Type):
		return r.ID != ""
	case r.Type == identity.TypeUser:
		return d.User(r.ID) != nil
	case r.Type == identity.TypeMappingRule:
		return d.MappingRule(r.ID) != nil
	}
	return d.Container(r) != nil
}

func rejectMissing(r identity.Ref) *engine.Rejection {
	return engine.Reject(engine.NotFound, "The %s '%s' does not exist.", displayName(r.Type), r.ID)
}

// displayName returns the name of a type for use in messages.
func displayName(t identity.Type) string {
	return strings.ReplaceAll(strings.ToLower(string(t)), "_", " ")
}

const maxIDLength = 256 // in characters

// violations collects validation errors, so that one rejection reports all of them.
type violations []string

func (v *violations) checkID(field, id string, pattern identity.IDPattern) {
	switch err := pattern.Check(id); {
	case strings.TrimSpace(id) == "":
		*v = append(*v, "'"+field+"' must not be blank")
	case utf8.RuneCountInString(id) > maxIDLength:
		*v = append(*v, "'"+field+"' must have at most 256 characters")
	case err != nil:
		*v = append(*v, "'"+field+"' "+err.Error())
	}
}

func (v *violations) checkNotBlank(field, text string) {
	if strings.TrimSpace(text) == "" {
		*v = append(*v, "'"+field+"' must not be blank")
	}
}

// rejection returns a rejection that lists the violations, or nil if there are none.
func (v violations) rejection() *engine.Rejection {
	if len(v) == 0 {
		return nil
	}
	return engine.Reject(engine.InvalidArgument, "The request has errors: %s.", strings.Join(slices.Compact(v), "; "))
}
