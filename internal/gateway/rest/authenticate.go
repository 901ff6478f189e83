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
)

func unauthorized(detail string) *Problem {
	return &Problem{Status: http.StatusUnauthorized, Title: TitleUnauthorized, Detail: detail, Challenge: `Basic realm="tutti", charset="UTF-8"`}
}

// request is what is known of a request besides what it says.
type request struct {
	operation string
	who       identity.Principal
	claims    identity.Claims // of its token, if it has one
	tenant    string          // that its answer is to be about; empty: all of the caller's
}

type requestKey struct{}

func requestOf(ctx context.Context) request {
	r, _ := ctx.Value(requestKey{}).(request)
	return r
}

// Around lets in who may use an operation. Where the API is open, who logs in is known all the same.
func (a *API) Around(op *contract.Operation, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if kept[op.Tag] && !a.isCurrent(w, r) {
			return
		}
		who, claims, problem := a.enter(op.ID, r)
		if problem != nil && !kept[op.Tag] && a.cluster.Current(r.Context()) == nil { // another node may have let them in a moment ago
			who, claims, problem = a.enter(op.ID, r)
		}
		if problem == nil {
			problem = cmp.Or(a.keptElsewhere(op), a.locked(op, r))
		}
		if problem != nil {
			if problem.Status == http.StatusForbidden {
				a.keepRefusal(op, r, who)
			}
			WriteProblem(w, r, problem)
			return
		}
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), requestKey{}, request{op.ID, who, claims, r.Header.Get(tenantHeader)})))
	})
}

// kept are the tags of operations that read what each node holds for itself, and not by a search.
var kept = map[string]bool{"Authentication": true, "Authorization": true, "Global listener": true, "Group": true, "Mapping rule": true, "Role": true, "Tenant": true, "User": true}

// isCurrent waits until this node has what others have acknowledged, or refuses the request.
func (a *API) isCurrent(w http.ResponseWriter, r *http.Request) bool {
	ctx, cancel := context.WithTimeout(r.Context(), a.o.RequestTimeout)
	defer cancel()
	err := a.cluster.Current(ctx)
	if err != nil {
		WriteProblem(w, r, problemf(http.StatusServiceUnavailable, "UNAVAILABLE", "this node cannot tell what is true now: %v", err))
	}
	return err == nil
}

// Private lets nobody under a path who may not see all processes of all tenants. It is for what shows them besides the API. The paths in shared are
// for all who may come in: they look at what each may See.
func (a *API) Private(path string, next http.Handler, shared ...string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, path) {
			who, problem := a.somebody(r)
			if problem == nil && !slices.Contains(shared, r.URL.Path) && !a.seesAll(who) {
				problem = denied("searchProcessInstances", identity.Subject{ID: identity.All})
			}
			if problem != nil {
				setHeaders(w.Header())
				WriteProblem(w, r, problem)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// seesAll tells whether somebody may see all processes of all tenants.
func (a *API) seesAll(who identity.Principal) bool {
	access := a.cluster.Access(who)
	if access == nil {
		return true
	}
	all, _ := access.Tenants()
	return all && access.Permits(identity.RuleOf("searchProcessInstances"), identity.Subject{ID: identity.All})
}

// enter finds out who wants to use an operation, and refuses who may not use it with anything.
func (a *API) enter(operation string, r *http.Request) (identity.Principal, identity.Claims, *Problem) {
	rule := identity.RuleOf(operation)
	who, claims, problem := a.caller(r)
	if problem != nil {
		return who, nil, problem
	}
	switch access := a.cluster.Access(who); {
	case a.o.Protected && !rule.Public && who.ID == "":
		problem = a.unauthorized(a.credentials())
	case access != nil && !filtered[operation] && !access.Permits(rule, identity.Subject{}):
		problem = denied(operation, identity.Subject{ID: identity.All})
	}
	return who, claims, problem
}

// somebody finds out who asks for what every login gives, and refuses nobody where there has to be one.
func (a *API) somebody(r *http.Request) (identity.Principal, *Problem) {
	who, _, problem := a.caller(r)
	if problem == nil && a.o.Protected && who.ID == "" {
		problem = a.unauthorized(a.credentials())
	}
	return who, problem
}

// credentials tells what to send.
func (a *API) credentials() string {
	if a.o.Provider != nil {
		return "this operation needs a login: send a token of the identity provider with the request"
	}
	return "this operation needs a login: send username and password with the request"
}

// filtered are the operations that give to each what they may see, to some nothing. Those that ask for what belongs to one thing refuse who may
// not see it.
var filtered = func() map[string]bool {
	m := map[string]bool{"activateJobs": true, "getUsageMetrics": true}
	for _, op := range contract.Operations {
		if (strings.HasPrefix(op.ID, "search") || strings.Contains(op.ID, "Statistics")) && !strings.Contains(op.Path, "Key}") {
			m[op.ID] = true
		}
	}
	return m
}()

func denied(operation string, s identity.Subject) *Problem {
	refused := engine.PermissionDenied(operation, identity.RuleOf(operation), s)
	return &Problem{Status: http.StatusForbidden, Title: string(refused.Code), Detail: refused.Message}
}

// may refuses a request for something that its caller may not see.
func (a *API) may(ctx context.Context, s identity.Subject) error {
	r := requestOf(ctx)
	if access := a.cluster.Access(r.who); access != nil && !access.Permits(identity.RuleOf(r.operation), s) {
		return denied(r.operation, s)
	}
	return nil
}

// authentication tells who is logged in. Nobody is not somebody without rights: clients learn from the 401 that there is nobody.
func (a *API) authentication(ctx context.Context, _ *contract.GetAuthenticationInput) (*contract.CamundaUserResult, error) {
	r, d := requestOf(ctx), a.cluster.Directory()
	who, name, email := r.who, r.claims.Value("name"), r.claims.Value("email")
	if user := d.User(who.ID); user != nil && r.claims == nil {
		name, email = user.Name, user.Email
	}
	if who.ID == "" {
		return nil, a.unauthorized("nobody is logged in: " + a.credentials())
	}
	if r.claims != nil && name == "" {
		name = who.ID
	}
	profile := d.Profile(who)
	out := &contract.CamundaUserResult{Username: who.ID, DisplayName: contract.NonZero(name), Email: contract.NonZero(email),
		Groups: profile.Groups, Roles: profile.Roles, C8Links: map[string]string{}, CanLogout: true, AuthorizedComponents: []string{identity.All}}
	for _, id := range profile.Tenants {
		out.Tenants = append(out.Tenants, showTenant(d.Container(identity.Ref{Type: identity.TypeTenant, ID: id})))
	}
	if access := a.cluster.Access(who); access != nil {
		if all, ids := access.PermittedIDs(contract.PermissionTypeAccess, contract.ResourceTypeComponent); !all {
			out.AuthorizedComponents = ids
		}
	}
	return out, nil
}
