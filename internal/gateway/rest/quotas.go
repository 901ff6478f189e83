package rest

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/quota"
)

// requestKind describes how the requests of an operation or console route count against request rates.
type requestKind struct {
	operation         string // whose permission the request needs; empty for most console routes
	class             quota.Class
	hasTenantInBody   bool // its handler calls checkTenant with the tenant in the body
	hasTenantInHeader bool // tenantHeader restricts its result or selects the tenant of its documents
	isAdministration  bool // administrators have no limit
}

// workOperations are the operations that running instances need in order to finish.
var workOperations = []string{
	"activateJobs", "failJob", "updateJob", "createAgentInstance", "updateAgentInstance",
	"activateAdHocSubProcessActivities", "createElementInstanceVariables", "resolveIncident",
	"resolveProcessInstanceIncidents", "cancelProcessInstance", "resumeProcessInstance", "resolveSecrets",
}

// completions end a job or task, so existing work bounds the successful ones. Only rejected ones count, because a
// refusal would make a worker repeat or fail a job that it has done.
var completions = []string{"completeJob", "throwJobError", "completeUserTask"}

var administrationTags = []string{"Audit Log", "Backup", "Clock", "Cluster", "Exporting", "Recovery", "System"}

func kindOfOperation(op *contract.Operation) requestKind {
	k := requestKind{
		operation: op.ID, class: quota.General, hasTenantInHeader: op.EventuallyConsistent && !directoryTags[op.Tag],
	}
	switch {
	case op.ID == "getAuthentication":
		k.class = quota.Profile
	case slices.Contains(completions, op.ID):
		k.class = quota.Completion
	case op.Tag == "Message" || op.Tag == "Signal":
		k.class, k.hasTenantInBody = quota.Message, true
	case op.Tag == "User task" || op.Tag == "Document" || slices.Contains(workOperations, op.ID):
		k.class, k.hasTenantInHeader = quota.Work, k.hasTenantInHeader || op.Tag == "Document"
		k.hasTenantInBody = op.ID == "activateJobs"
	case slices.Contains([]string{"createProcessInstance", "evaluateConditionals", "evaluateDecision",
		"createDeployment"}, op.ID):
		k.hasTenantInBody = true
	}
	k.isAdministration = directoryTags[op.Tag] && op.Tag != "Secret" || slices.Contains(administrationTags, op.Tag)
	return k
}

// kindOfConsoleRoute classifies a path below /console/.
func kindOfConsoleRoute(path string) requestKind {
	switch route, _, _ := strings.Cut(path, "/"); route {
	case "permissions":
		return requestKind{class: quota.Profile, isAdministration: true}
	case "identity", "nodes", "exporters":
		return requestKind{class: quota.General, isAdministration: true}
	case "tasks":
		return requestKind{operation: "searchUserTasks", class: quota.Work}
	}
	return requestKind{class: quota.General}
}

// RateLimiter enforces the quotas of request rates. gRPC, MCP and webhooks call the REST handler, so it covers them.
type RateLimiter struct {
	api   *API
	rates *quota.Rates // nil if no rate is limited
	now   func() time.Time
}

// NewRateLimiter returns the limiter for the quotas of a. now is the clock by which requests become available again.
func NewRateLimiter(a *API, now func() time.Time) *RateLimiter {
	return &RateLimiter{api: a, rates: quota.NewRates(&a.options.Quotas), now: now}
}

// Authenticate is API.Authenticate followed by the limit, which applies before the body is read.
func (l *RateLimiter) Authenticate(op *contract.Operation, next http.Handler) http.Handler {
	if l.rates == nil {
		return l.api.Authenticate(op, next)
	}
	kind := kindOfOperation(op)
	return l.api.Authenticate(op, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if local.CallerResultFrom(r.Context()) != nil { // a gateway only verifies the credentials of a later request
			next.ServeHTTP(w, r)
			return
		}
		l.serve(w, r, requestInfoFrom(r.Context()).principal, kind, next)
	}))
}

// Console limits the requests for the console's own routes, and passes all others to next.
func (l *RateLimiter) Console(next http.Handler) http.Handler {
	if l.rates == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path, ok := strings.CutPrefix(r.URL.Path, "/console/")
		if !ok {
			next.ServeHTTP(w, r)
		} else if principal, problem := l.api.requireCaller(r); problem != nil {
			setSecurityHeaders(w.Header())
			WriteProblem(w, r, problem)
		} else {
			l.serve(w, r, principal, kindOfConsoleRoute(path), next)
		}
	})
}

// namedTenantKey is the context key of a func([]string) *Problem that counts the request against one of its tenants.
type namedTenantKey struct{}

// serve counts a request and passes it to next, or refuses it.
func (l *RateLimiter) serve(
	w http.ResponseWriter, r *http.Request, principal identity.Principal, kind requestKind, next http.Handler,
) {
	if l.isExempt(principal, kind) {
		next.ServeHTTP(w, r)
		return
	}
	if principal.Role == ConnectorRole { // anonymous senders must not use up the rate of the tenant's own callers
		kind.class = quota.Webhook
	}
	access := l.api.cluster.Access(principal)
	caller, tenants := engine.QuotaOwner(principal), []string{engine.DefaultTenant}
	hasSeveralTenants := l.api.options.Tenants
	switch {
	case access != nil && kind.class == quota.Work && !mayAttempt(access, kind.operation, identity.RuleOf(kind.operation)):
		// Searches and polls need no permission, but a caller who can get nothing must not delay the tenant's workers.
		tenants, hasSeveralTenants = []string{""}, false
	case access != nil && l.api.options.Tenants:
		_, tenants = access.Tenants()
		if hasSeveralTenants = len(tenants) > 1; len(tenants) == 0 {
			tenants = []string{""}
		}
	}
	// selectTenants ignores the tenants that the caller does not belong to, whose quotas it could otherwise use up.
	selectTenants := func(own []string, named ...string) []string {
		if access == nil && kind.hasTenantInBody && len(named) > 0 {
			return named[:1]
		}
		selected := slices.DeleteFunc(slices.Clone(own), func(id string) bool { return !slices.Contains(named, id) })
		if len(selected) == 0 {
			return own
		}
		return selected
	}
	switch own := tenants; {
	case hasSeveralTenants && kind.hasTenantInBody: // the tenant is known only when the body has been read
		tenants = nil
		isCounted := false
		r = r.WithContext(context.WithValue(r.Context(), namedTenantKey{}, func(named []string) *Problem {
			if isCounted {
				return nil
			}
			isCounted = true
			return l.refuse(l.rates.Take(l.now(), kind.class, "", selectTenants(own, named...)))
		}))
	case hasSeveralTenants && kind.hasTenantInHeader:
		tenants = selectTenants(own, r.Header.Get(tenantHeader))
	}
	count := l.rates.Take
	if kind.class == quota.Completion {
		count = l.rates.Check
		w = &rejectionWriter{w, func() { l.rates.Take(l.now(), kind.class, caller, tenants) }}
	}
	if problem := l.refuse(count(l.now(), kind.class, caller, tenants)); problem != nil {
		setSecurityHeaders(w.Header())
		WriteProblem(w, r, problem)
		return
	}
	next.ServeHTTP(w, r)
}

// isExempt reports whether a request counts against no quota.
func (l *RateLimiter) isExempt(principal identity.Principal, kind requestKind) bool {
	switch {
	case principal.Role != "": // of the built-in components' requests, only those of webhooks have an outside sender
		return principal.Role != ConnectorRole || !kind.hasTenantInBody || kind.class == quota.Work
	case principal.ID == "" && l.api.options.Protected: // a public operation, which must not use up a tenant's quota
		return true
	}
	return kind.isAdministration && isAdmin(l.api, principal)
}

// rejectionWriter calls onRejection if the response has a status from 400 to 499.
type rejectionWriter struct {
	http.ResponseWriter
	onRejection func()
}

func (w *rejectionWriter) WriteHeader(status int) {
	if status >= http.StatusBadRequest && status < http.StatusInternalServerError {
		w.onRejection()
	}
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection.
func (w *rejectionWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// refuse counts a refusal and returns its problem. refusal may be nil.
func (l *RateLimiter) refuse(refusal *quota.Refusal) *Problem {
	if refusal == nil {
		return nil
	}
	l.api.options.QuotaMetrics.Count(refusal)
	return resourceExhausted(refusal.Message())
}

// countAgainstTenant counts a request against one of the tenants in its body, unless it has been counted.
func countAgainstTenant(ctx context.Context, ids ...string) error {
	if count, ok := ctx.Value(namedTenantKey{}).(func([]string) *Problem); ok {
		if problem := count(ids); problem != nil {
			return problem
		}
	}
	return nil
}
