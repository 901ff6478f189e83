package globaltables

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// ChangePassword replaces a password after the gateway has verified the current one. It needs no permission.
type ChangePassword struct {
	Username     string
	VerifiedHash []byte // must still be the stored hash, so that a concurrent reset is not overwritten
	NewHash      []byte
	SessionID    string // the only session of the user that stays valid; may be empty
}

// Execute implements engine.Command.
func (c *ChangePassword) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	directory := tx.Globals.Directory()
	old := directory.User(c.Username)
	if old == nil || !bytes.Equal(old.Password, c.VerifiedHash) {
		return nil, engine.Reject(engine.InvalidState,
			"Another request has changed the password of '%s' or deleted the user. Log in again.", c.Username)
	}
	user := *old
	user.Password = c.NewHash
	changes := []identity.Change{{Entry: &user}}
	if current := directory.Session(c.SessionID); current != nil && current.Username == c.Username {
		session := *current
		session.Password = c.NewHash
		changes = append(changes, identity.Change{Entry: &session})
	}
	return changeDirectory(tx, call, nil, changes...)
}
