package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// MaxSessions bounds those who are logged in by a browser at the same time, maxSessionsOf the sessions of one user, who could end those of all
// others else.
const (
	MaxSessions   = 10_000
	maxSessionsOf = 100
)

// OpenSession notes that somebody logged in by a browser. Sessions that began before a time end; where there are too many, so does the oldest.
type OpenSession struct {
	Session identity.Session
	Before  int64 // Unix milliseconds, by the clock of those who log in: the cluster's may be pinned
}

func (c *OpenSession) execute(b *Batch, call Call) (any, *Rejection) {
	changes := []identity.Change{{Entry: &c.Session}}
	var all, own oldest
	for s := range b.directory().Sessions() {
		if s.Began < c.Before {
			changes = append(changes, identity.Change{Entry: s, Gone: true})
			continue
		}
		if all.see(s); s.Username == c.Session.Username {
			own.see(s)
		}
	}
	switch {
	case own.count >= maxSessionsOf:
		changes = append(changes, identity.Change{Entry: own.session, Gone: true})
	case all.count >= MaxSessions:
		changes = append(changes, identity.Change{Entry: all.session, Gone: true})
	}
	slices.SortFunc(changes[1:], func(x, y identity.Change) int {
		return slices.Compare(identity.RowID(x.Entry), identity.RowID(y.Entry))
	})
	return b.changeDirectory(call, nil, changes...)
}

// oldest counts sessions, and keeps the one that began first.
type oldest struct {
	session *identity.Session
	count   int
}

func (o *oldest) see(s *identity.Session) {
	if o.count++; o.session == nil || s.Began < o.session.Began || s.Began == o.session.Began && s.ID < o.session.ID {
		o.session = s
	}
}

// EndSession ends a session, if there is one.
type EndSession struct{ ID string }

func (c *EndSession) execute(b *Batch, call Call) (any, *Rejection) {
	s := b.directory().Session(c.ID)
	if s == nil {
		return nil, nil
	}
	return b.changeDirectory(call, nil, identity.Change{Entry: s, Gone: true})
}
