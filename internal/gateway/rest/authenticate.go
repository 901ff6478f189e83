package rest

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

func unauthorized(detail string) *Problem {
	return &Problem{
		Status:    http.StatusUnauthorized,
		Title:     TitleUnauthorized,
		Detail:    detail,
		Challenge: `Basic realm="tutti", charset="UTF-8"`,
	}
}

// requestInfo holds the operation and the authenticated caller of a request.
type requestInfo struct {
	operation string
	principal identity.Principal
	claims    identity.Claims // token claims, if any
	tenant    string          // value of tenantHeader; empty means all of the caller's tenants
	rawQuery  string
	directory *identity.Directory // as it was just before the caller was authenticated
}

// requestKey is the context key of requestInfo.
type requestKey struct{}

func requestInfoFrom(ctx context.Context) requestInfo {
	r, _ := ctx.Value(requestKey{}).(requestInfo)
	return r
}

// Authenticate wraps an operation's handler and rejects callers without valid credentials or without any permission for
// the operation. With authentication off it still identifies callers that send credentials.
func (a *API) Authenticate(op *contract.Operation, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if directoryTags[op.Tag] && !a.awaitCurrent(w, r) {
			return
		}
		directory := a.cluster.Directory()
		principal, claims, problem := a.admit(op.ID, r)
		// Retry after catching up: another node may just have created the user or the permission.
		isBehind := problem != nil && !directoryTags[op.Tag] && a.cluster.WaitApplied(r.Context()) == nil
		// The delivery checks compare with directory, so it must not be older than the credentials.
		if isBehind || problem == nil && directory != a.cluster.Directory() {
			directory = a.cluster.Directory()
			principal, claims, problem = a.admit(op.ID, r)
		}
		principal.Tool = local.ToolCallFrom(r.Context()).Name
		if problem == nil {
			problem = cmp.Or(a.rejectExternallyManaged(op), a.checkSetupKey(op, r))
		}
		if problem != nil {
			if problem.Status == http.StatusForbidden {
				a.auditDenial(op, r, principal)
			} else if directory.IsDisabled(principal.Ref) {
				a.logins.recordDisabledUser(r, principal.ID)
			}
			WriteProblem(w, r, problem)
			return
		}
		if caller := local.CallerResultFrom(r.Context()); caller != nil && a.options.Protected {
			*caller = principal.Ref.String()
		}
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), requestKey{},
			requestInfo{op.ID, principal, claims, r.Header.Get(tenantHeader), r.URL.RawQuery, directory})))
	})
}

// directoryTags are the tags of operations that read the node's in-memory tables instead of the read model.
var directoryTags = map[string]bool{
	"API token":       true,
	"Authentication":  true,
	"Authorization":   true,
	"Disabled user":   true,
	"Global listener": true,
	"Group":           true,
	"Mapping rule":    true,
	"Secret":          true,
	"Session":         true,
	"Role":            true,
	"Tenant":          true,
	"User":            true,
}

// awaitCurrent waits until this node has applied all acknowledged changes. On failure it responds with 503 and returns
// false.
func (a *API) awaitCurrent(w http.ResponseWriter, r *http.Request) bool {
	ctx, cancel := context.WithTimeout(r.Context(), a.options.RequestTimeout)
	defer cancel()
	err := a.cluster.WaitApplied(ctx)
	if err != nil {
		WriteProblem(w, r, problemf(http.StatusServiceUnavailable, "UNAVAILABLE",
			"this node could not catch up with the cluster: %v", err))
	}
	return err == nil
}

// RequireFullAccess restricts the URLs under path to callers that may read all processes of all tenants. The paths in
// shared require only authentication; their handlers filter with CurrentView.
func (a *API) RequireFullAccess(path string, next http.Handler, shared ...string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, path) {
			principal, problem := a.requireCaller(r)
			if problem == nil && !slices.Contains(shared, r.URL.Path) && !a.canReadAll(principal) {
				problem = permissionDenied("searchProcessInstances", identity.Subject{ID: identity.All})
			}
			if problem != nil {
				setSecurityHeaders(w.Header())
				WriteProblem(w, r, problem)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// RequireAdmin restricts next to members of the role admin or, without authorization checks, to authenticated callers.
// With authentication off it admits all callers.
func RequireAdmin(a *API, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		principal, problem := a.requireCaller(r)
		switch {
		case problem != nil || isAdmin(a, principal):
		case a.cluster.Directory().APIToken(principal.APITokenID).IsRestricted():
			problem = problemf(http.StatusForbidden, TitleForbidden,
				"access denied: an API token that is restricted to permissions or tenants cannot use this endpoint")
		default:
			problem = problemf(http.StatusForbidden, TitleForbidden,
				"access denied: this endpoint requires the role %s, which '%s' does not have", identity.Admin, principal.ID)
		}
		if problem != nil {
			setSecurityHeaders(w.Header())
			WriteProblem(w, r, problem)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// isAdmin reports whether a principal has the role admin. Without authorization checks, every caller counts as one,
// except a restricted API token.
func isAdmin(a *API, principal identity.Principal) bool {
	return !a.cluster.Access(principal).ChecksAuthorizations() || a.cluster.Directory().Profile(principal).IsAdmin()
}

// CallerKey returns a string that identifies the user or client of a request, or "" if it is anonymous.
func CallerKey(a *API, r *http.Request) string {
	if principal, _, problem := a.identify(r); problem == nil && principal.ID != "" {
		return principal.Ref.String()
	}
	return ""
}

// canReadAll reports whether a principal may read all processes of all tenants.
func (a *API) canReadAll(principal identity.Principal) bool {
	access := a.cluster.Access(principal)
	if access == nil {
		return true
	}
	all, _ := access.Tenants()
	return all && access.Permits(identity.RuleOf("searchProcessInstances"), identity.Subject{ID: identity.All})
}

// admit identifies the caller and rejects the request if the caller may not use the operation on any resource.
func (a *API) admit(operation string, r *http.Request) (identity.Principal, identity.Claims, *Problem) {
	rule := identity.RuleOf(operation)
	principal, claims, problem := a.identify(r)
	if problem != nil {
		return principal, nil, problem
	}
	switch access := a.cluster.Access(principal); {
	case a.options.Protected && !rule.Public && principal.ID == "":
		problem = a.unauthorized(a.credentialsHint())
	case access != nil && !filteredOperations[operation] && !mayAttempt(access, operation, rule):
		problem = permissionDenied(operation, identity.Subject{ID: identity.All})
	}
	return principal, claims, problem
}

// mayAttempt reports whether access permits an operation on at least one resource.
func mayAttempt(access *identity.Access, operation string, rule identity.Rule) bool {
	if operation == "getAuditLog" && mayAttempt(access, "getProcessInstance", identity.RuleOf("getProcessInstance")) {
		return true // see auditScope
	}
	switch rule.Resource {
	case contract.ResourceTypeBackup, contract.ResourceTypeExporter, contract.ResourceTypeSystem:
		// These resources have no ids, so only a wildcard grant counts. A restore requires changing the mode.
		all := identity.Subject{ID: identity.All}
		return access.Permits(rule, all) ||
			strings.HasPrefix(operation, "changeClusterMode") && access.Permits(identity.RuleOf("restore"), all)
	}
	return access.Permits(rule, identity.Subject{})
}

// requireCaller identifies the caller and rejects anonymous requests if authentication is enabled.
func (a *API) requireCaller(r *http.Request) (identity.Principal, *Problem) {
	principal, _, problem := a.identify(r)
	if problem == nil && a.options.Protected && principal.ID == "" {
		problem = a.unauthorized(a.credentialsHint())
	} else if problem != nil && principal.ID != "" && a.cluster.Directory().IsDisabled(principal.Ref) {
		a.logins.recordDisabledUser(r, principal.ID)
	}
	return principal, problem
}

// credentialsHint returns the 401 detail that says which credentials to send.
func (a *API) credentialsHint() string {
	if a.options.Provider != nil {
		return "this operation requires authentication: send a token from the identity provider with the request"
	}
	return "this operation requires authentication: send username and password, or an API token, with the request"
}

// filteredOperations return only the items that the caller may read instead of failing with 403. Searches within a
// single entity are not included.
var filteredOperations = func() map[string]bool {
	m := map[string]bool{"activateJobs": true, "getUsageMetrics": true, "listSecrets": true, "resolveSecrets": true}
	for _, op := range contract.Operations {
		if (strings.HasPrefix(op.ID, "search") || strings.Contains(op.ID, "Statistics")) &&
			!strings.Contains(op.Path, "Key}") {
			m[op.ID] = true
		}
	}
	return m
}()

func permissionDenied(operation string, s identity.Subject) *Problem {
	rejection := engine.PermissionDenied(operation, identity.RuleOf(operation), s)
	return &Problem{Status: http.StatusForbidden, Title: string(rejection.Code), Detail: rejection.Message}
}

// authorize returns a 403 problem unless the caller may use the current operation on s.
func (a *API) authorize(ctx context.Context, s identity.Subject) error {
	r := requestInfoFrom(ctx)
	if access := a.cluster.Access(r.principal); access != nil && !access.Permits(identity.RuleOf(r.operation), s) {
		return permissionDenied(r.operation, s)
	}
	return nil
}

// getAuthentication returns the caller's profile. Anonymous callers get 401, which clients use to detect that they are
// logged out.
func (a *API) getAuthentication(
	ctx context.Context, _ *contract.GetAuthenticationInput,
) (*contract.CamundaUserResult, error) {
	r, d := requestInfoFrom(ctx), a.cluster.Directory()
	principal, name, email := r.principal, r.claims.Value("name"), r.claims.Value("email")
	if user := d.User(principal.ID); user != nil && r.claims == nil && principal.Type == identity.TypeUser {
		name, email = user.Name, user.Email
	}
	if principal.ID == "" {
		return nil, a.unauthorized("not logged in: " + a.credentialsHint())
	}
	if r.claims != nil && name == "" {
		name = principal.ID
	}
	profile := d.Profile(principal)
	out := &contract.CamundaUserResult{
		Username:             principal.ID,
		DisplayName:          contract.NonZero(name),
		Email:                contract.NonZero(email),
		Groups:               profile.Groups,
		Roles:                profile.Roles,
		C8Links:              map[string]string{},
		CanLogout:            true,
		AuthorizedComponents: []string{identity.All},
	}
	for _, id := range profile.Tenants {
		out.Tenants = append(out.Tenants, toTenant(d.Container(identity.Ref{Type: identity.TypeTenant, ID: id})))
	}
	if access := a.cluster.Access(principal); access != nil {
		if all, ids := access.PermittedIDs(contract.PermissionTypeAccess, contract.ResourceTypeComponent); !all {
			out.AuthorizedComponents = ids
		}
	}
	return out, nil
}
