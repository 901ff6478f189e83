package commands

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// authorize rejects a command if its caller is not a member of its tenants or lacks permission on its subjects.
func authorize(tx *engine.Tx, cmd engine.Command, call engine.Call) *engine.Rejection {
	if call.Caller.Access == nil || call.Operation == "" {
		return nil
	}
	for _, tenant := range tenantsOf(cmd) {
		if !call.Caller.Access.HasTenant(engine.TenantOrDefault(tenant)) {
			return engine.Reject(engine.Forbidden,
				"Permission denied for the operation %s in the tenant '%s': you are not a member of it.",
				call.Operation, engine.TenantOrDefault(tenant))
		}
	}
	if c, ok := cmd.(*globaltables.ChangeClusterVariable); ok && c.Tenant == "" && !mayAffectAllTenants(tx, call.Caller) {
		return engine.Reject(engine.Forbidden,
			"Permission denied for the operation %s: all tenants read global variables, so only an administrator or a "+
				"member of all tenants may change them. Use a variable of your tenant.", call.Operation)
	}
	return call.Authorize(subjectsOf(tx, cmd)...)
}

// mayAffectAllTenants reports whether the caller is an administrator or can access every tenant.
func mayAffectAllTenants(tx *engine.Tx, caller engine.Caller) bool {
	directory := tx.Globals.Directory()
	for tenant := range directory.Containers(identity.TypeTenant) {
		if !caller.Access.HasTenant(tenant.ID) {
			return directory.Profile(caller.Principal).IsAdmin()
		}
	}
	return true
}

// tenantsOf returns the tenants that a command names. An empty string is the default tenant.
func tenantsOf(cmd engine.Command) []string {
	switch c := cmd.(type) {
	case *engine.CreateInstance:
		return []string{c.Tenant}
	case *engine.EvaluateConditionals:
		return []string{c.Tenant}
	case *engine.EvaluateDecision:
		return []string{c.Tenant}
	case *engine.PublishMessage:
		return []string{c.Tenant}
	case *engine.CorrelateMessage:
		return []string{c.Tenant}
	case *engine.BroadcastSignal:
		return []string{c.Tenant}
	case *deployment.Deploy:
		return []string{c.Tenant}
	case *engine.ActivateJobs:
		return c.Tenants
	case *globaltables.ChangeClusterVariable:
		if c.Tenant != "" { // otherwise the variable is global
			return []string{c.Tenant}
		}
	}
	return nil
}
