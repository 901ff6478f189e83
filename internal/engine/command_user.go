package engine

import (
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// ChangeUser creates, updates or deletes a user. In an update what is empty stays as it is. It answers with the *identity.User, nil when the
// user was deleted.
type ChangeUser struct {
	Change Change
	User   identity.User
}

func (c *ChangeUser) operation() string { return c.Change.verb() + "User" }

func (c *ChangeUser) execute(b *Batch, call Call) (any, *Rejection) {
	old, ref := b.directory().User(c.User.Username), identity.Ref{Type: identity.IsUser, ID: c.User.Username}
	switch {
	case c.Change != Create && old == nil:
		return nil, missing(ref)
	case c.Change == Delete:
		return b.changeDirectory(call, nil, b.withoutTraces(old, ref)...)
	}
	user := c.User
	if r := b.checkUser(&user); r != nil {
		return nil, r
	}
	if old != nil && c.Change == Create {
		return nil, reject(AlreadyExists, "The user '%s' exists already. Update it, or choose another username.", user.Username)
	}
	if old != nil {
		user.Name, user.Email = orElse(user.Name, old.Name), orElse(user.Email, old.Email)
		if len(user.Password) == 0 {
			user.Password = old.Password
		}
	}
	return b.changeDirectory(call, &user, identity.Change{Entry: &user})
}

func (b *Batch) checkUser(u *identity.User) *Rejection {
	var wrong violations
	if b.directory().User(u.Username) == nil {
		wrong.id("username", u.Username, b.e.opts.IDPattern)
	}
	if strings.Contains(u.Username, ":") {
		wrong = append(wrong, "'username' must not contain ':', which separates it from the password at login")
	}
	name, domain, ok := strings.Cut(u.Email, "@")
	if u.Email != "" && (!ok || name == "" || domain == "" || strings.ContainsAny(u.Email, " \t\r\n")) {
		wrong = append(wrong, "'email' must be an email address, but is '"+u.Email+"'")
	}
	return wrong.refusal()
}

// CreateAdmin creates the first user, who may do everything. It is refused once anybody may. Its answer is that of ChangeUser.
type CreateAdmin struct{ User identity.User }

func (c *CreateAdmin) execute(b *Batch, call Call) (any, *Rejection) {
	user, admin := c.User, identity.Ref{Type: identity.IsRole, ID: identity.Admin}
	if b.directory().HasAdmin() {
		return nil, reject(Forbidden, "The cluster has an administrator already: only an administrator can create more users.")
	}
	if r := b.checkUser(&user); r != nil {
		return nil, r
	}
	if b.directory().User(user.Username) != nil {
		return nil, reject(Forbidden, "The user '%s' exists already. Choose another username.", user.Username)
	}
	member := identity.Ref{Type: identity.IsUser, ID: user.Username}
	return b.changeDirectory(call, &user, identity.Change{Entry: &user}, identity.Change{Entry: &identity.Membership{Member: member, Body: admin}})
}
