package audit

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// revealSecret uses the entity type RESOURCE, because the API has none for secrets.
var revealSecret = Action{operation: "RESOLVE", Entity: "RESOURCE", Category: "ADMIN"}

// RecordSecretAccess audits a request for the values of secrets, with one entry per reference.
type RecordSecretAccess struct{ Revealed, Denied []string }

// Execute implements engine.Command.
func (c *RecordSecretAccess) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	for _, reference := range c.Revealed {
		Write(tx, &record.Audit{EntityKey: reference, Description: "reveal secret"}, revealSecret, call.Caller, nil)
	}
	for _, reference := range c.Denied {
		Write(tx, &record.Audit{EntityKey: reference}, revealSecret, call.Caller, &engine.Rejection{Code: engine.Forbidden})
	}
	return nil, nil
}
