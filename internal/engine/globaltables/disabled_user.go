package globaltables

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

const maxDisabledUsers = 100_000

// DisableUser disables a user and ends the user's sessions.
type DisableUser struct {
	User          identity.DisabledUser
	ExternalTypes []identity.Type // see ChangeMembership
}

// Execute implements engine.Command.
func (c *DisableUser) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	d, user := tx.Globals.Directory(), identity.Ref{Type: identity.TypeUser, ID: c.User.Username}
	change := identity.Change{Entry: &c.User}
	switch {
	case !exists(d, user, c.ExternalTypes):
		return nil, rejectMissing(user)
	case d.IsDisabled(user):
		return nil, nil
	case call.Caller.Ref == user:
		return nil, engine.Reject(engine.InvalidState, "You cannot disable yourself. Ask another administrator.")
	case d.DisabledUserCount() >= maxDisabledUsers:
		return nil, engine.Reject(engine.InvalidState,
			"The cluster has reached the limit of %d disabled users. Delete or enable some first.", maxDisabledUsers)
	case d.HasEnabledAdmin() && !d.With(change).HasEnabledAdmin(): // also without access checks, which may be turned on
		return nil, engine.Reject(engine.InvalidState,
			"The last administrator cannot be disabled. Assign the role '%s' to another user or client first.", identity.Admin)
	}
	return changeDirectory(tx, call, nil, append(sessionDeletions(d, user.ID), change)...)
}

// EnableUser reverses DisableUser, except that the ended sessions stay ended.
type EnableUser struct {
	Username      string
	ExternalTypes []identity.Type // see ChangeMembership
}

// Execute implements engine.Command.
func (c *EnableUser) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	d, user := tx.Globals.Directory(), identity.Ref{Type: identity.TypeUser, ID: c.Username}
	switch {
	case d.IsDisabled(user):
		entry := &identity.DisabledUser{Username: user.ID}
		return changeDirectory(tx, call, nil, identity.Change{Entry: entry, Deleted: true})
	case !exists(d, user, c.ExternalTypes):
		return nil, rejectMissing(user)
	}
	return nil, nil
}
