package audit

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// revealSecret uses the entity type RESOURCE, because the API has none for secrets.
var revealSecret = Action{operation: "RESOLVE", Entity: "RESOURCE", Category: "ADMIN"}

// Secret identifies a secret in RecordSecretAccess.
type Secret struct {
	Reference string
	Tenants   []string // at least one; "*" means all
}

// tenantFor returns the tenant of an entry about s: one that s shares with the caller, or else its first.
func (s Secret) tenantFor(caller engine.Caller) string {
	if slices.Contains(s.Tenants, "*") {
		return firstTenant(caller)
	}
	if caller.Access != nil {
		if i := slices.IndexFunc(s.Tenants, caller.Access.HasTenant); i >= 0 {
			return s.Tenants[i]
		}
	}
	return s.Tenants[0]
}

// RecordSecretAccess audits a request for the values of secrets, with one entry per secret.
type RecordSecretAccess struct{ Revealed, Denied []Secret }

// Execute implements engine.Command.
func (c *RecordSecretAccess) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	write := func(s Secret, rejection *engine.Rejection) {
		entry := &record.Audit{EntityKey: s.Reference, Description: "reveal secret", TenantID: s.tenantFor(call.Caller)}
		Write(tx, entry, revealSecret, call.Caller, rejection)
	}
	for _, s := range c.Revealed {
		write(s, nil)
	}
	for _, s := range c.Denied {
		write(s, &engine.Rejection{Code: engine.Forbidden})
	}
	return nil, nil
}
