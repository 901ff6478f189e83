package globaltables

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// Limits on browser sessions. The limit per user prevents one user from evicting the sessions of all others.
const (
	MaxSessions        = 10_000
	maxSessionsPerUser = 100
)

// OpenSession stores a browser session. It deletes expired sessions, and the oldest one if a limit is reached.
type OpenSession struct {
	Session      identity.Session
	ExpireBefore int64 // Unix milliseconds of system time, because the cluster's clock may be pinned
}

// Execute implements engine.Command.
func (c *OpenSession) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	if tx.Globals.Directory().IsDisabled(identity.Ref{Type: identity.TypeUser, ID: c.Session.Username}) {
		return nil, engine.Reject(engine.Forbidden, "The user is disabled. Ask an administrator to enable it.")
	}
	changes := []identity.Change{{Entry: &c.Session}}
	var all, own sessionTally
	for s := range tx.Globals.Directory().Sessions() {
		if s.CreatedAt < c.ExpireBefore {
			changes = append(changes, identity.Change{Entry: s, Deleted: true})
			continue
		}
		if all.add(s); s.Username == c.Session.Username {
			own.add(s)
		}
	}
	switch {
	case own.count >= maxSessionsPerUser:
		changes = append(changes, identity.Change{Entry: own.oldest, Deleted: true})
	case all.count >= MaxSessions:
		changes = append(changes, identity.Change{Entry: all.oldest, Deleted: true})
	}
	changeSessions(tx, sortChanges(changes)...)
	return nil, nil
}

// changeSessions applies changes on partition 1 only, because no other partition reads sessions.
func changeSessions(tx *engine.Tx, changes ...identity.Change) {
	next := tx.Globals.Directory().With(changes...)
	(&Replication{Rows: identityRows(changes)}).apply(tx)
	tx.Globals.SetDirectory(next)
}

// sessionTally counts sessions and tracks the oldest.
type sessionTally struct {
	oldest *identity.Session
	count  int
}

// add counts s and tracks the oldest session.
func (o *sessionTally) add(s *identity.Session) {
	if o.count++; o.oldest == nil || s.CreatedAt < o.oldest.CreatedAt ||
		s.CreatedAt == o.oldest.CreatedAt && s.ID < o.oldest.ID {
		o.oldest = s
	}
}

// LogOut deletes the session whose cookie a browser has presented, if it exists. It needs no permission.
type LogOut struct{ ID string }

// Execute implements engine.Command.
func (c *LogOut) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	if s := tx.Globals.Directory().Session(c.ID); s != nil {
		changeSessions(tx, identity.Change{Entry: s, Deleted: true})
	}
	return nil, nil
}

// EndSession deletes a session on behalf of its user or an administrator.
type EndSession struct{ ID string }

// Execute implements engine.Command.
func (c *EndSession) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	s := tx.Globals.Directory().Session(c.ID)
	if s == nil {
		return nil, engine.Reject(engine.NotFound, "No session with this id exists.")
	}
	changeSessions(tx, identity.Change{Entry: s, Deleted: true})
	return nil, nil
}

// EndUserSessions deletes all sessions of a user.
type EndUserSessions struct {
	Username      string
	ExternalTypes []identity.Type // see ChangeMembership
}

// Execute implements engine.Command.
func (c *EndUserSessions) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	d, user := tx.Globals.Directory(), identity.Ref{Type: identity.TypeUser, ID: c.Username}
	if !exists(d, user, c.ExternalTypes) {
		return nil, rejectMissing(user)
	}
	changeSessions(tx, sessionDeletions(d, c.Username)...)
	return nil, nil
}

// sessionDeletions returns the deletions of all sessions of a user.
func sessionDeletions(d *identity.Directory, username string) (deletions []identity.Change) {
	for s := range d.Sessions() {
		if s.Username == username {
			deletions = append(deletions, identity.Change{Entry: s, Deleted: true})
		}
	}
	return sortChanges(deletions)
}
