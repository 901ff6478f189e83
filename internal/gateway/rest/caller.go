package rest

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// caller finds out who sent a request: by its credentials or, where it has none, by the session of its browser. Somebody without either is
// nobody, which is no failure. The claims are those of the token, if it was one.
func (a *API) caller(r *http.Request) (who identity.Principal, claims identity.Claims, problem *Problem) {
	if part, ok := r.Context().Value(partKey{}).(identity.Principal); ok {
		return part, nil, nil
	}
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	switch {
	case scheme == "":
		return a.ofSession(r.Context())
	case a.o.Provider == nil:
		who, problem = a.logins.authenticate(r)
		return who, nil, problem
	case !strings.EqualFold(scheme, "Bearer"):
		return who, nil, a.unauthorized("the Authorization header must be of the kind Bearer, with a token of the identity provider")
	}
	claims, err := a.o.Provider.Verify(r.Context(), strings.TrimSpace(token))
	switch {
	case errors.Is(err, oidc.ErrUnreachable):
		a.outage("A token could not be checked.", err)
		return who, nil, &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE", RetryAfter: 5 * time.Second,
			Detail: "the token cannot be checked now, as the identity provider does not answer; nothing was executed"}
	case err != nil:
		return who, nil, a.unauthorized("the token is not good: " + err.Error())
	}
	return a.bearer(claims, false)
}

type partKey struct{}

// AsPart serves a part of this program, which needs no login: it calls by its own name and may do what a role may. Nobody else may reach the handler.
func AsPart(name, role string, next http.Handler) http.Handler {
	who := identity.Principal{Ref: identity.Ref{Type: identity.TypeClient, ID: name}, Role: role}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), partKey{}, who)))
	})
}

// outage logs what the identity provider did not do, once a minute: everybody who comes meets the same.
func (a *API) outage(what string, err error) {
	now, told := time.Now().Unix(), a.outageTold.Load()
	if now-told >= 60 && a.outageTold.CompareAndSwap(told, now) {
		a.o.Logger.Warn(what, "error", err)
	}
}

// bearer is whom the claims of a token name. Who logged in by the browser is a person, whatever program the token was made for.
func (a *API) bearer(claims identity.Claims, person bool) (who identity.Principal, _ identity.Claims, _ *Problem) {
	c := a.o.Provider.Config()
	user, client := claims.Value(c.UsernameClaim), ""
	if c.ClientClaim != "" && !person {
		client = claims.Value(c.ClientClaim)
	}
	switch {
	case client != "" && (user == "" || !c.PreferUser):
		who.Ref = identity.Ref{Type: identity.TypeClient, ID: client}
	case user != "":
		who.Ref = identity.Ref{Type: identity.TypeUser, ID: user}
	default:
		return who, nil, a.unauthorized("the token names nobody: it has no claim " + c.UsernameClaim)
	}
	if c.GroupsClaim != "" {
		groups := claims.Values(c.GroupsClaim)
		who.Groups = &groups
	}
	who.Rules = a.cluster.Directory().MatchingRules(claims)
	return who, claims, nil
}

// ofSession is who logged in by the browser. A password that was changed since ends the session.
func (a *API) ofSession(ctx context.Context) (who identity.Principal, _ identity.Claims, _ *Problem) {
	s, _ := ctx.Value(sessionKey{}).(*identity.Session)
	switch {
	case s == nil || (len(s.Token) > 0) != (a.o.Provider != nil): // none, or of a time with other settings
		return who, nil, nil
	case a.o.Provider != nil:
		return a.bearer(s.Claims(), true)
	}
	if user := a.cluster.Directory().User(s.Username); user == nil || !bytes.Equal(user.Password, s.Password) {
		if !a.o.Protected {
			return who, nil, nil
		}
		return who, nil, a.unauthorized("the session has ended, as the password was changed: log in again")
	}
	return identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: s.Username}}, nil, nil
}

// unauthorized asks for the credentials that are taken here.
func (a *API) unauthorized(detail string) *Problem {
	if a.o.Provider == nil {
		return unauthorized(detail)
	}
	return &Problem{Status: http.StatusUnauthorized, Title: TitleUnauthorized, Detail: detail, Challenge: `Bearer realm="tutti"`}
}

// keptElsewhere refuses the operations on what an identity provider keeps in the place of this cluster.
func (a *API) keptElsewhere(op *contract.Operation) *Problem {
	switch {
	case a.o.Provider == nil:
	case op.Tag == "User" || op.ID == "createAdminUser":
		return problemf(http.StatusForbidden, TitleForbidden, "users are kept by the identity provider: this cluster has none of its own")
	case op.Tag == "Group" && a.o.Provider.Config().GroupsClaim != "":
		return problemf(http.StatusForbidden, TitleForbidden, "groups come with the tokens of the identity provider: this cluster has none of its own")
	}
	return nil
}

// Elsewhere are the types of members that this cluster does not know, so that each of them exists.
func (a *API) Elsewhere() (types []identity.Type) {
	if a.o.Provider != nil {
		if types = append(types, identity.TypeUser); a.o.Provider.Config().GroupsClaim != "" {
			types = append(types, identity.TypeGroup)
		}
	}
	return types
}
