package rest

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// identify returns the caller of a request. With authentication off, credentials that cannot be verified make the
// caller anonymous, because tools such as c8ctl send default credentials to every server.
func (a *API) identify(r *http.Request) (identity.Principal, identity.Claims, *Problem) {
	if problem := awaitRevocations(a, r); problem != nil {
		return identity.Principal{}, nil, problem
	}
	principal, claims, problem := a.verifyCaller(r)
	if problem == nil {
		problem = identityHandlers{a}.rejectDisabled(principal)
	}
	if problem != nil && !a.options.Protected {
		return identity.Principal{}, nil, nil
	}
	return principal, claims, problem
}

// awaitRevocations rejects a request with credentials if this node may have missed a revocation and cannot catch up.
// Some operations, such as those on buckets, would succeed without the database.
func awaitRevocations(a *API, r *http.Request) *Problem {
	hasCredentials := r.Header.Get("Authorization") != "" || r.Context().Value(sessionKey{}) != nil
	if !a.options.Protected || !hasCredentials {
		return nil
	}
	if err := a.cluster.DatabaseErr(); err != nil && a.cluster.WaitApplied(r.Context()) != nil {
		return unverifiableCaller(err)
	}
	return nil
}

func unverifiableCaller(cause error) *Problem {
	return problemf(http.StatusServiceUnavailable, "UNAVAILABLE", "this node cannot verify the caller: %v", cause)
}

// verifyCaller returns the caller of a request from its credentials or, without credentials, from its session. A
// request with neither is anonymous, which is not an error. The claims are set for token authentication.
func (a *API) verifyCaller(r *http.Request) (principal identity.Principal, claims identity.Claims, problem *Problem) {
	if part, ok := r.Context().Value(internalClientKey{}).(identity.Principal); ok {
		return part, nil, nil
	}
	if text := apiTokenText(r); text != "" {
		principal, problem = apiTokens{a}.authenticate(text)
		return principal, nil, problem
	}
	token := bearerToken(r)
	switch {
	case r.Header.Get("Authorization") == "":
		return a.principalFromSession(r.Context())
	case a.options.Provider == nil && token != "":
		return principal, nil, a.unauthorized(
			"the bearer token is not a complete API token, which has the form tutti_ID_SECRET")
	case a.options.Provider == nil:
		principal, problem = a.passwords.authenticate(r)
		return principal, nil, problem
	case token == "":
		return principal, nil, a.unauthorized(
			"the Authorization header must use the Bearer scheme with an API token or an access token from the " +
				"identity provider")
	}
	claims, err := a.options.Provider.Verify(r.Context(), token)
	switch {
	case errors.Is(err, oidc.ErrUnreachable):
		a.logProviderOutage("A token could not be checked.", err)
		return principal, nil, &Problem{
			Status:     http.StatusServiceUnavailable,
			Title:      "UNAVAILABLE",
			RetryAfter: 5 * time.Second,
			Detail:     "the token cannot be verified because the identity provider is unreachable; nothing was executed",
		}
	case err != nil:
		return principal, nil, a.unauthorized("the token is invalid: " + err.Error())
	}
	return a.principalFromClaims(claims, false)
}

// bearerToken returns the token of an Authorization header with the Bearer scheme, or "".
func bearerToken(r *http.Request) string {
	if scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " "); strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	return ""
}

type internalClientKey struct{}

// AsInternalClient authenticates every request as the client name with the given role. It is for in-process components;
// never expose the returned handler to the network.
func AsInternalClient(name, role string, next http.Handler) http.Handler {
	principal := identity.Principal{Ref: identity.Ref{Type: identity.TypeClient, ID: name}, Role: role}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), internalClientKey{}, principal)))
	})
}

// logProviderOutage logs an identity provider failure at most once a minute.
func (a *API) logProviderOutage(message string, err error) {
	now, lastLogged := time.Now().Unix(), a.outageLoggedAt.Load()
	if now-lastLogged >= 60 && a.outageLoggedAt.CompareAndSwap(lastLogged, now) {
		a.options.Logger.Warn(message, "error", err)
	}
}

// principalFromClaims returns the principal that a token identifies. Browser logins set isUser, which ignores the
// client claim.
func (a *API) principalFromClaims(
	claims identity.Claims, isUser bool,
) (principal identity.Principal, _ identity.Claims, _ *Problem) {
	c := a.options.Provider.Config()
	user, client := claims.Value(c.UsernameClaim), ""
	if c.ClientClaim != "" && !isUser {
		client = claims.Value(c.ClientClaim)
	}
	switch {
	case client != "" && (user == "" || !c.PreferUser):
		principal.Ref = identity.Ref{Type: identity.TypeClient, ID: client}
	case user != "":
		principal.Ref = identity.Ref{Type: identity.TypeUser, ID: user}
	default:
		return principal, nil, a.unauthorized("the token identifies no user or client: it has no claim " + c.UsernameClaim)
	}
	if c.GroupsClaim != "" {
		groups := claims.Values(c.GroupsClaim)
		principal.Groups = &groups
	}
	principal.Rules = a.cluster.Directory().MatchingRules(claims)
	return principal, claims, nil
}

// principalFromSession returns the user of the request's session. A password change invalidates the session.
func (a *API) principalFromSession(ctx context.Context) (principal identity.Principal, _ identity.Claims, _ *Problem) {
	s, _ := ctx.Value(sessionKey{}).(*identity.Session)
	if s == nil || s.IsExternal() != (a.options.Provider != nil) {
		return principal, nil, nil // there is no session, or it was created under another authentication method
	}
	// A long request can outlive its session.
	if s = a.cluster.Directory().Session(s.ID); s == nil {
		return principal, nil, a.unauthorized("the session has ended: log in again")
	}
	claims := s.Claims()
	if reason := sessionEndReason(a, s, claims); reason != "" {
		return principal, nil, a.unauthorized("the session has ended because " + reason + ": log in again")
	}
	if s.IsExternal() {
		return a.principalFromClaims(claims, true)
	}
	return identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: s.Username}}, nil, nil
}

// unauthorized returns a 401 problem with the challenge of the configured authentication method.
func (a *API) unauthorized(detail string) *Problem {
	if a.options.Provider == nil {
		return unauthorized(detail)
	}
	return &Problem{
		Status:    http.StatusUnauthorized,
		Title:     TitleUnauthorized,
		Detail:    detail,
		Challenge: `Bearer realm="tutti"`,
	}
}

// rejectExternallyManaged rejects operations on users and groups that the identity provider manages.
func (a *API) rejectExternallyManaged(op *contract.Operation) *Problem {
	switch {
	case a.options.Provider == nil:
	case op.Tag == "User" || op.ID == "createAdminUser":
		return problemf(http.StatusForbidden, TitleForbidden,
			"users are managed by the identity provider, not by this cluster")
	case op.Tag == "Group" && a.options.Provider.Config().GroupsClaim != "":
		return problemf(http.StatusForbidden, TitleForbidden,
			"groups are managed by the identity provider, not by this cluster")
	}
	return nil
}

// ExternalTypes returns the member types that the identity provider manages. Their IDs are not checked for existence.
func (a *API) ExternalTypes() (types []identity.Type) {
	if a.options.Provider != nil {
		if types = append(types, identity.TypeUser); a.options.Provider.Config().GroupsClaim != "" {
			types = append(types, identity.TypeGroup)
		}
	}
	return types
}
