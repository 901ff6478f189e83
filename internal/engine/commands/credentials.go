package commands

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// credentialCommand builds the row of a command that changes how a user can authenticate. Its subject is that user.
func credentialCommand[C engine.Command](operation string) tableRow {
	return command(func(C) Traits { return Traits{Operation: operation, Route: Route{To: FirstPartition}} },
		func(tx *engine.Tx, c C) []identity.Subject {
			username, _ := describeCredentialChange(tx, c)
			return subjectID(username)
		})
}

// describeCredentialChange returns the user whose sessions, API tokens or disabled state cmd changes, and the
// description for the audit log. Both are empty for other commands, and if the session or token does not exist.
func describeCredentialChange(tx *engine.Tx, cmd engine.Command) (username, description string) {
	switch c := cmd.(type) {
	case *globaltables.EndSession:
		if s := tx.Globals.Directory().Session(c.ID); s != nil {
			return s.Username, "session ended"
		}
	case *globaltables.EndUserSessions:
		return c.Username, "all sessions ended"
	case *globaltables.CreateAPIToken:
		return c.Token.Username, fmt.Sprintf("API token '%s' created, id %s", c.Token.Name, c.Token.ID)
	case *globaltables.RevokeAPIToken:
		if token := tx.Globals.Directory().APIToken(c.ID); token != nil {
			return token.Username, fmt.Sprintf("API token '%s' revoked, id %s", token.Name, token.ID)
		}
	case *globaltables.DisableUser:
		return c.User.Username, "user disabled"
	case *globaltables.EnableUser:
		return c.Username, "user enabled"
	}
	return "", ""
}
