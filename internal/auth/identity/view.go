package identity

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// View is an address of the console that somebody keeps by a name: a filter, say.
type View struct {
	Owner   string // who logged in; empty: everybody, where nobody has to
	Name    string
	Address string // path and query
}

func (v *View) id() string { return v.Owner + "\x00" + v.Name }

// Fields visits the fields.
func (v *View) Fields(c *codec.Codec) {
	c.String(&v.Owner)
	c.String(&v.Name)
	c.String(&v.Address)
}

// Local tells whether an address is one on this server, whoever reads it: browsers take //host and /\host for other servers.
func Local(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Host == "" && u.Scheme == "" && strings.HasPrefix(address, "/") && !strings.HasPrefix(address, "//") && !strings.ContainsAny(address, "\\\r\n\t")
}

// Views are those of somebody, by name.
func (d *Directory) Views(owner string) []*View {
	list, _ := d.views.get(owner)
	return slices.SortedFunc(slices.Values(list), func(a, b *View) int { return cmp.Compare(a.Name, b.Name) })
}
