package globaltables

import (
	"cmp"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// ChangeUser creates, updates or deletes a user. An update keeps the fields that are left empty. The response is the
// *identity.User, or nil after a deletion.
type ChangeUser struct {
	Change Change
	User   identity.User
}

// Operation returns the API operation id of the command.
func (c *ChangeUser) Operation() string { return c.Change.verb() + "User" }

// Execute implements engine.Command.
func (c *ChangeUser) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	old, ref := tx.Globals.Directory().User(c.User.Username), identity.Ref{Type: identity.TypeUser, ID: c.User.Username}
	switch {
	case c.Change != Create && old == nil:
		return nil, rejectMissing(ref)
	case c.Change == Delete:
		return changeDirectory(tx, call, nil, cascadeDelete(tx, old, ref)...)
	}
	user := c.User
	if r := checkUser(tx, &user); r != nil {
		return nil, r
	}
	if old != nil && c.Change == Create {
		return nil, engine.Reject(engine.AlreadyExists,
			"The user '%s' already exists. Update it, or choose another username.", user.Username)
	}
	if old != nil {
		user.Name, user.Email = cmp.Or(user.Name, old.Name), cmp.Or(user.Email, old.Email)
		if len(user.Password) == 0 {
			user.Password = old.Password
		}
	}
	return changeDirectory(tx, call, &user, identity.Change{Entry: &user})
}

func checkUser(tx *engine.Tx, u *identity.User) *engine.Rejection {
	var errs violations
	if tx.Globals.Directory().User(u.Username) == nil {
		errs.checkID("username", u.Username, tx.Options().IDPattern)
	}
	if strings.Contains(u.Username, ":") {
		errs = append(errs, "'username' must not contain ':', which separates it from the password at login")
	}
	name, domain, ok := strings.Cut(u.Email, "@")
	if u.Email != "" && (!ok || name == "" || domain == "" || strings.ContainsAny(u.Email, " \t\r\n")) {
		errs = append(errs, "'email' must be an email address, but is '"+u.Email+"'")
	}
	return errs.rejection()
}

// CreateAdmin creates the first administrator and is rejected if one exists. The response is the *identity.User.
type CreateAdmin struct{ User identity.User }

// Execute implements engine.Command.
func (c *CreateAdmin) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	user, admin := c.User, identity.Ref{Type: identity.TypeRole, ID: identity.Admin}
	if tx.Globals.Directory().HasAdmin() {
		return nil, engine.Reject(engine.Forbidden,
			"The cluster already has an administrator. Only an administrator can create more users.")
	}
	if r := checkUser(tx, &user); r != nil {
		return nil, r
	}
	if tx.Globals.Directory().User(user.Username) != nil {
		return nil, engine.Reject(engine.AlreadyExists,
			"The user '%s' already exists. Choose another username.", user.Username)
	}
	member := identity.Ref{Type: identity.TypeUser, ID: user.Username}
	return changeDirectory(tx, call, &user, identity.Change{Entry: &user}, identity.Change{
		Entry: &identity.Membership{Member: member, Container: admin},
	})
}
