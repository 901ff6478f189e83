package identity

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// View is a console URL, typically with filters, that a user has saved under a name.
type View struct {
	Owner   string // username; empty if authentication is off
	Name    string
	Address string // path and query
}

func (v *View) id() string { return v.Owner + "\x00" + v.Name }

// Fields implements codec.Fields.
func (v *View) Fields(c *codec.Codec) {
	c.String(&v.Owner)
	c.String(&v.Name)
	c.String(&v.Address)
}

// IsLocalURL reports whether address is a path on this server. It rejects //host and /\host, which browsers resolve to
// other hosts.
func IsLocalURL(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Host == "" && u.Scheme == "" && strings.HasPrefix(address, "/") &&
		!strings.HasPrefix(address, "//") && !strings.ContainsAny(address, "\\\r\n\t")
}

// Views returns a user's saved views, sorted by name.
func (d *Directory) Views(owner string) []*View {
	list, _ := d.views.get(owner)
	return slices.SortedFunc(slices.Values(list), func(a, b *View) int { return cmp.Compare(a.Name, b.Name) })
}
