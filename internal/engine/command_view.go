package engine

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// The bounds of what somebody keeps by name.
const (
	maxViews       = 100
	maxViewName    = 100  // characters
	maxViewAddress = 4000 // bytes
)

// KeepView keeps an address of the console by a name, in the place of another with that name, or with Gone forgets it.
type KeepView struct {
	View identity.View
	Gone bool
}

func (c *KeepView) execute(b *Batch, call Call) (any, *Rejection) {
	v, own := &c.View, b.directory().Views(c.View.Owner)
	at := slices.IndexFunc(own, func(o *identity.View) bool { return o.Name == v.Name })
	switch {
	case c.Gone && at < 0:
		return nil, reject(NotFound, "Expected to find a view named '%s', but you have none.", v.Name)
	case c.Gone:
	case strings.TrimSpace(v.Name) == "" || utf8.RuneCountInString(v.Name) > maxViewName || !utf8.ValidString(v.Name):
		return nil, reject(InvalidArgument, "Expected a name of 1 to %d characters for a view, found %q.", maxViewName, cut(v.Name))
	case !identity.Local(v.Address) || len(v.Address) > maxViewAddress || !utf8.ValidString(v.Address):
		return nil, reject(InvalidArgument, "Expected the address of a view to begin with /, to stay on this server and to have at most %d bytes, found %q.", maxViewAddress, cut(v.Address))
	case at < 0 && len(own) >= maxViews:
		return nil, reject(InvalidState, "There are %d views already: delete one before you keep another.", maxViews)
	}
	return b.changeDirectory(call, nil, identity.Change{Entry: v, Gone: c.Gone})
}
