package rest

import (
	"context"
	"fmt"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// tenanted checks the tenants that commands name before they begin. Deployments, whose tenant is a part of a form, do so themselves.
func (a *API) tenanted(h *contract.Handlers) {
	h.CreateProcessInstance = after(h.CreateProcessInstance, func(ctx context.Context, in *contract.CreateProcessInstanceInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.EvaluateConditionals = after(h.EvaluateConditionals, func(ctx context.Context, in *contract.EvaluateConditionalsInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.EvaluateDecision = after(h.EvaluateDecision, func(ctx context.Context, in *contract.EvaluateDecisionInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.PublishMessage = after(h.PublishMessage, func(ctx context.Context, in *contract.PublishMessageInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.CorrelateMessage = after(h.CorrelateMessage, func(ctx context.Context, in *contract.CorrelateMessageInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
	h.BroadcastSignal = after(h.BroadcastSignal, func(ctx context.Context, in *contract.BroadcastSignalInput) error {
		return a.checkTenant(ctx, in.Body.TenantID.Value())
	})
}

// after lets an operation begin once its input has passed a check.
func after[I, O any](next func(context.Context, *I) (O, error), check func(context.Context, *I) error) func(context.Context, *I) (O, error) {
	return func(ctx context.Context, in *I) (out O, err error) {
		if err := check(ctx, in); err != nil {
			return out, err
		}
		return next(ctx, in)
	}
}

// checkTenant refuses a command for a tenant that is not there: what a mistyped one is sent would vanish. Where there is only the default tenant, it
// need not be named. Whether the caller is a member is for the engine to say, who tells no stranger which tenants there are.
func (a *API) checkTenant(ctx context.Context, id string) error {
	switch {
	case !a.o.Tenants:
		if id != "" && id != engine.DefaultTenant {
			return invalid("tenantId", fmt.Sprintf("must be left out or %s, as this server keeps no tenants apart, but is '%s'", engine.DefaultTenant, id))
		}
	case id == "":
		return invalid("tenantId", "must name a tenant, as this server keeps tenants apart")
	case a.cluster.Access(requestOf(ctx).who) == nil && a.cluster.Directory().Container(identity.Ref{Type: identity.TypeTenant, ID: id}) == nil:
		return invalid("tenantId", fmt.Sprintf("must name a tenant that exists, but is '%s'", id))
	}
	return nil
}

// workersTenants are those whose jobs a worker gets: the ones that it names or, when it asks for that, all that it is a member of.
func (a *API) workersTenants(ctx context.Context, r *contract.JobActivationRequest) ([]string, error) {
	if r.TenantFilter == contract.TenantFilterEnumAssigned {
		if access := a.cluster.Access(requestOf(ctx).who); access != nil {
			if all, some := access.Tenants(); !all {
				return some, nil
			}
		}
		ids := []string{engine.DefaultTenant}
		if a.o.Tenants {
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

// expressionsTenant is the one whose cluster variables an expression sees.
func (a *API) expressionsTenant(ctx context.Context, id string) (string, error) {
	if id == "" {
		id = engine.DefaultTenant
	}
	if access := a.cluster.Access(requestOf(ctx).who); access != nil && !access.HasTenant(id) {
		return "", problemf(http.StatusForbidden, TitleForbidden, "you may not evaluate expressions for the tenant '%s': you are not a member of it", id)
	}
	return id, nil
}
