package audit

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// Limits on audited denials per windowLength. Each entry causes a disk write.
const (
	maxDenials          = 600
	maxDenialsPerCaller = 60
)

// DenialLimiter rate-limits audit entries for denied requests, so that a caller cannot fill the disk. Each gateway and
// each partition has its own. The zero value is ready to use. It is not safe for concurrent use.
type DenialLimiter struct{ window window[identity.Ref] }

// Allow reports whether a denial at the time now, in Unix milliseconds, may be audited. At the start of a window it
// also returns the number dropped in the previous one.
func (l *DenialLimiter) Allow(caller identity.Ref, now int64) (keep bool, missed int) {
	return l.window.allow(caller, now, maxDenialsPerCaller, maxDenials)
}

// RecordDenial audits a request that the gateway rejected for missing permissions before it became a command.
type RecordDenial struct {
	Operation string // API operation id
	Entity    string // key or id from the request path, if any
	Key       int64  // Entity as a key of an existing partition, which executes the command; otherwise 0
}

// Execute implements engine.Command.
func (c *RecordDenial) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	if a, is := Actions[c.Operation]; is {
		entry := &record.Audit{EntityKey: c.Entity, TenantID: tenantOfKey(tx, c.Key)}
		Write(tx, entry, a, call.Caller, &engine.Rejection{Code: engine.Forbidden})
	}
	return nil, nil
}

// tenantOfKey returns the tenant of the active or deployed entity with a key, or "" if there is none.
func tenantOfKey(tx *engine.Tx, key int64) string {
	if key == 0 {
		return ""
	}
	if i := tx.Instances.Get(key); i != nil {
		return tx.Instances.Process(i.Process).Tenant
	}
	if t := tx.State.UserTask(key); t != nil {
		return t.TenantID
	}
	if i := tx.State.Incident(key); i != nil {
		return i.TenantID
	}
	if a := tx.State.Agents.Get(key); a != nil {
		return a.TenantID
	}
	if d := tx.State.Deployments.Definition(key); d != nil {
		return d.TenantID
	}
	if r := tx.State.Deployments.Resource(key); r != nil {
		return r.TenantID
	}
	return ""
}
