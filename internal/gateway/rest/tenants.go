package rest

import (
	"context"
	"fmt"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// addTenantChecks wraps the commands that name a tenant with checkTenant. Deployments check after reading their form.
func (a *API) addTenantChecks(h *contract.Handlers) {
	h.CreateProcessInstance = withCheck(h.CreateProcessInstance, func(
		ctx context.Context, in *contract.CreateProcessInstanceInput,
	) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.EvaluateConditionals = withCheck(h.EvaluateConditionals, func(
		ctx context.Context, in *contract.EvaluateConditionalsInput,
	) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.EvaluateDecision = withCheck(h.EvaluateDecision, func(
		ctx context.Context, in *contract.EvaluateDecisionInput,
	) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.PublishMessage = withCheck(h.PublishMessage, func(ctx context.Context, in *contract.PublishMessageInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.CorrelateMessage = withCheck(h.CorrelateMessage, func(
		ctx context.Context, in *contract.CorrelateMessageInput,
	) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.BroadcastSignal = withCheck(h.BroadcastSignal, func(ctx context.Context, in *contract.BroadcastSignalInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
}

// withCheck returns a handler that calls next only if check succeeds.
func withCheck[I, O any](
	next func(context.Context, *I) (O, error), check func(context.Context, *I) error,
) func(context.Context, *I) (O, error) {
	return func(ctx context.Context, in *I) (out O, err error) {
		if err := check(ctx, in); err != nil {
			return out, err
		}
		return next(ctx, in)
	}
}

// checkTenant rejects a missing or unknown tenant. Without multi-tenancy, the tenant may be omitted. For callers with
// restricted access the engine checks membership instead, which does not reveal whether a tenant exists. It also
// counts the request against the tenant's request rate.
func (a *API) checkTenant(ctx context.Context, id string) error {
	switch {
	case !a.options.Tenants:
		if id != "" && id != engine.DefaultTenant {
			return invalidField("tenantId", fmt.Sprintf("must be omitted or %s because multi-tenancy is disabled, but is '%s'",
				engine.DefaultTenant, id))
		}
	case id == "":
		return invalidField("tenantId", "must name a tenant because multi-tenancy is enabled")
	case a.cluster.Access(requestInfoFrom(ctx).principal) == nil &&
		a.cluster.Directory().Container(identity.Ref{Type: identity.TypeTenant, ID: id}) == nil:
		return invalidField("tenantId", fmt.Sprintf("must name a tenant that exists, but is '%s'", id))
	}
	return countAgainstTenant(ctx, id)
}

// activationTenants returns the tenants to activate jobs for: the listed ones or, with the ASSIGNED filter, the
// caller's.
func (a *API) activationTenants(ctx context.Context, r *contract.JobActivationRequest) ([]string, error) {
	named := r.TenantIDs
	if r.TenantFilter == contract.TenantFilterEnumAssigned {
		named = nil
	}
	if err := countAgainstTenant(ctx, named...); err != nil {
		return nil, err
	}
	if r.TenantFilter == contract.TenantFilterEnumAssigned {
		if access := a.cluster.Access(requestInfoFrom(ctx).principal); access != nil {
			if all, some := access.Tenants(); !all {
				return some, nil
			}
		}
		ids := []string{engine.DefaultTenant}
		if a.options.Tenants {
			ids = ids[:0]
			for t := range a.cluster.Directory().Containers(identity.TypeTenant) {
				ids = append(ids, t.ID)
			}
		}
		return ids, nil
	}
	if len(r.TenantIDs) == 0 {
		return []string{engine.DefaultTenant}, a.checkTenant(ctx, "")
	}
	for _, id := range r.TenantIDs {
		if err := a.checkTenant(ctx, id); err != nil {
			return nil, err
		}
	}
	return r.TenantIDs, nil
}

// expressionTenant returns the tenant whose cluster variables an expression may read, after checking membership.
func (a *API) expressionTenant(ctx context.Context, id string) (string, error) {
	if id == "" {
		id = engine.DefaultTenant
	}
	if access := a.cluster.Access(requestInfoFrom(ctx).principal); access != nil && !access.HasTenant(id) {
		return "", problemf(http.StatusForbidden, TitleForbidden,
			"you may not evaluate expressions for the tenant '%s': you are not a member of it", id)
	}
	return id, nil
}
