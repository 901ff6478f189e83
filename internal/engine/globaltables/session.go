package globaltables

import (
	"slices"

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
	slices.SortFunc(changes[1:], func(x, y identity.Change) int {
		return slices.Compare(identity.RowID(x.Entry), identity.RowID(y.Entry))
	})
	changeSessions(tx, changes...)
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

// EndSession deletes a session if it exists.
type EndSession struct{ ID string }

// Execute implements engine.Command.
func (c *EndSession) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	if s := tx.Globals.Directory().Session(c.ID); s != nil {
		changeSessions(tx, identity.Change{Entry: s, Deleted: true})
	}
	return nil, nil
}
