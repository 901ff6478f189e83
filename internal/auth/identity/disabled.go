package identity

import (
	"iter"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// DisabledUser marks a user whose credentials are refused. It is not a field of User, because the users of an identity
// provider can be disabled too.
type DisabledUser struct {
	Username   string
	DisabledAt int64 // Unix milliseconds of system time
}

func (u *DisabledUser) id() string { return u.Username }

// Fields implements codec.Fields.
func (u *DisabledUser) Fields(c *codec.Codec) {
	c.String(&u.Username)
	c.Int64(&u.DisabledAt)
}

// IsDisabled reports whether r is a disabled user.
func (d *Directory) IsDisabled(r Ref) bool {
	_, isListed := d.disabled.get(r.ID)
	return isListed && r.Type == TypeUser
}

// DisabledUsers iterates over all disabled users.
func (d *Directory) DisabledUsers() iter.Seq[*DisabledUser] { return d.disabled.values() }

// DisabledUserCount returns the number of disabled users.
func (d *Directory) DisabledUserCount() int { return d.disabled.count }
