package globaltables

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// Limits on the saved views of one user.
const (
	maxViews       = 100
	maxViewName    = 100  // characters
	maxViewAddress = 4000 // bytes
)

// SaveView creates, replaces or deletes a saved view, which is a named URL of the console.
type SaveView struct {
	View   identity.View
	Delete bool
}

// Execute implements engine.Command.
func (c *SaveView) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	v, own := &c.View, tx.Globals.Directory().Views(c.View.Owner)
	at := slices.IndexFunc(own, func(o *identity.View) bool { return o.Name == v.Name })
	switch {
	case c.Delete && at < 0:
		return nil, engine.Reject(engine.NotFound, "You have no saved view named '%s'.", v.Name)
	case c.Delete:
	case strings.TrimSpace(v.Name) == "" || utf8.RuneCountInString(v.Name) > maxViewName || !utf8.ValidString(v.Name):
		return nil, engine.Reject(engine.InvalidArgument, "Expected a name of 1 to %d characters for a view, found %q.",
			maxViewName, engine.TruncateMessage(v.Name))
	case !identity.IsLocalURL(v.Address) || len(v.Address) > maxViewAddress || !utf8.ValidString(v.Address):
		return nil, engine.Reject(engine.InvalidArgument,
			"Expected the address of a view to begin with /, to stay on this server and to have at most %d bytes, found %q.",
			maxViewAddress, engine.TruncateMessage(v.Address))
	case at < 0 && len(own) >= maxViews:
		return nil, engine.Reject(engine.InvalidState, "You have reached the limit of %d saved views. Delete one first.",
			maxViews)
	}
	return changeDirectory(tx, call, nil, identity.Change{Entry: v, Deleted: c.Delete})
}
