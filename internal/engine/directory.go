package engine

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// changeDirectory changes entries on all partitions. The caller gets value when all have them. Where callers are limited, none can
// take away the last administrator: whoever came next could take the place.
func (b *Batch) changeDirectory(call Call, value any, changes ...identity.Change) (any, *Rejection) {
	next := b.directory().With(changes...)
	if call.Caller.Access != nil && slices.ContainsFunc(changes, endsMembership) && b.directory().HasAdmin() && !next.HasAdmin() {
		return nil, reject(InvalidState, "Nobody would be left who can administer the cluster. Make somebody else a member of the role '%s' first.", identity.Admin)
	}
	rows := make([]state.Row, len(changes))
	for i, c := range changes {
		rows[i] = state.Row{Table: state.Identity, ID: identity.RowID(c.Entry), Deleted: c.Gone}
		if !c.Gone {
			rows[i].Value = codec.Encode(c.Entry)
		}
	}
	value, refused := b.replicate(call, value, rows...)
	b.e.directory, b.out.Identity = next, next
	return value, refused
}

func endsMembership(c identity.Change) bool {
	_, is := c.Entry.(*identity.Membership)
	return is && c.Gone
}

// withoutTraces lists what goes with an entry: its memberships, those of its members in it, its authorizations, and the views of a user.
func (b *Batch) withoutTraces(e identity.Entry, of identity.Ref) []identity.Change {
	d := b.directory()
	gone := []identity.Change{{Entry: e, Gone: true}}
	for _, place := range d.Places(of, "") {
		gone = append(gone, identity.Change{Entry: &identity.Membership{Member: of, Body: place}, Gone: true})
	}
	for _, member := range d.Members(of, "") {
		gone = append(gone, identity.Change{Entry: &identity.Membership{Member: member, Body: of}, Gone: true})
	}
	for _, a := range d.Grants(of) {
		gone = append(gone, identity.Change{Entry: a, Gone: true})
	}
	if of.Type == identity.IsUser {
		for _, v := range d.Views(of.ID) {
			gone = append(gone, identity.Change{Entry: v, Gone: true})
		}
	}
	return gone
}

// known tells whether somebody or something is there. Of clients nothing is kept, nor of what is kept elsewhere, so each of them is.
func known(d *identity.Directory, r identity.Ref, elsewhere []identity.Type) bool {
	switch {
	case r.Type == identity.IsClient || slices.Contains(elsewhere, r.Type):
		return r.ID != ""
	case r.Type == identity.IsUser:
		return d.User(r.ID) != nil
	case r.Type == identity.IsMappingRule:
		return d.MappingRule(r.ID) != nil
	}
	return d.Body(r) != nil
}

func missing(r identity.Ref) *Rejection {
	return reject(NotFound, "Expected to find the %s '%s', but there is none with this id.", noun(r.Type), r.ID)
}

// noun is a type in a sentence.
func noun(t identity.Type) string { return strings.ReplaceAll(strings.ToLower(string(t)), "_", " ") }

const maxIdentityText = 256 // characters of an id or a name

// violations collects what is wrong with a request, to tell it all at once.
type violations []string

func (v *violations) id(field, id string, pattern identity.IDPattern) {
	switch err := pattern.Check(id); {
	case strings.TrimSpace(id) == "":
		*v = append(*v, "'"+field+"' must not be blank")
	case utf8.RuneCountInString(id) > maxIdentityText:
		*v = append(*v, "'"+field+"' must have at most 256 characters")
	case err != nil:
		*v = append(*v, "'"+field+"' "+err.Error())
	}
}

func (v *violations) text(field, text string) {
	if strings.TrimSpace(text) == "" {
		*v = append(*v, "'"+field+"' must not be blank")
	}
}

func (v violations) refusal() *Rejection {
	if len(v) == 0 {
		return nil
	}
	return reject(InvalidArgument, "The request has errors: %s.", strings.Join(slices.Compact(v), "; "))
}
