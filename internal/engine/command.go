package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// DefaultTenant is the tenant of commands that do not name one.
const DefaultTenant = "<default>"

// TenantOrDefault returns t, or DefaultTenant if t is empty.
func TenantOrDefault(t string) string {
	if t == "" {
		return DefaultTenant
	}
	return t
}

// Call describes the request that carries a command.
type Call struct {
	Caller    Caller
	Request   uint64 // id for the Reply; 0 if no reply is expected
	Operation string // API operation id; empty for internal commands
}

// Caller is the sender of a command. The zero value is the cluster itself, or any client if authentication is off.
type Caller struct {
	identity.Principal
	Access *identity.Access // the caller's permissions; nil allows everything
}

// Actor returns the actor type and id that the API shows for c.
func (c Caller) Actor() (kind, id string) {
	if c.ID == "" {
		return "ANONYMOUS", ""
	}
	return string(c.Type), c.ID
}

// Command is a request to a partition. Execute returns the response value, a DeferredReply if a later step responds, or
// a Rejection. Every command type needs a row in the table of package commands.
type Command interface {
	Execute(tx *Tx, call Call) (any, *Rejection)
}

// DeferredReply is the result of a command whose response is sent by a later step.
type DeferredReply struct {
	Partial     any   // the part of the response that is already known
	AuditsLater bool  // the command may still be rejected, so it is audited when its outcome is known
	UserTask    int64 // the user task whose listeners decide the outcome, or 0
}

var deferred any = DeferredReply{}

// Authorize rejects the call unless its caller may perform the operation on all subjects. A subject of a tenant that
// the caller does not belong to is treated as if it did not exist.
func (c Call) Authorize(subjects ...identity.Subject) *Rejection {
	if c.Caller.Access == nil {
		return nil
	}
	access, rule := c.Caller.Access, identity.RuleOf(c.Operation)
	for _, s := range subjects {
		tenant := s.Tenant
		if !access.HasTenant(tenant) {
			s = identity.Subject{}
		}
		if !access.Permits(rule, s) {
			return PermissionDenied(c.Operation, rule, s)
		}
		if all, _ := access.Tenants(); !all && s.ID == "" && !rule.AllowsSelf { // tokens and sessions have no tenant
			rejection := Reject(NotFound, "The operation %s found no matching entity in your tenants.", c.Operation)
			rejection.otherTenant = tenant != ""
			return rejection
		}
	}
	return nil
}

// PermissionDenied returns the rejection that names the permissions missing for an operation on s.
func PermissionDenied(operation string, rule identity.Rule, s identity.Subject) *Rejection {
	on := fmt.Sprintf("'%s' of type %s", identity.All, rule.Resource)
	switch {
	case s.ID != "" && s.ID != identity.All:
		on = fmt.Sprintf("'%s' or %s", s.ID, on)
	// the id is unknown
	case s.Only == nil && (rule.Resource == "PROCESS_DEFINITION" || rule.Resource == "DECISION_DEFINITION"):
		on = fmt.Sprintf("the id of the affected %s, or on '%s' for all of them", rule.Resource, identity.All)
	}
	need := rule.Any
	if s.Only != nil {
		need = s.Only
	}
	return Reject(Forbidden, "Permission denied: the operation %s needs one of the permissions %v on %s.",
		operation, need, on)
}

// canWorkOn reports whether the caller may activate the jobs of a process.
func (c Caller) canWorkOn(processID string) bool {
	return c.Access == nil || c.Access.HasPermission("UPDATE_PROCESS_INSTANCE", "PROCESS_DEFINITION", processID)
}
