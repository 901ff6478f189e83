package rest

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/fairshare"
)

// loginAuditor writes the audit entries for logins, logouts, failed logins and lockouts.
type loginAuditor struct {
	api     *API
	mu      sync.Mutex
	limiter audit.LoginLimiter
}

// checkLoginRate refuses a login if the user has logged in too often, which would flood the audit log.
func (l *loginAuditor) checkLoginRate(username string, now time.Time) *Problem {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.limiter.AllowLogin(username, now.UnixMilli()) {
		return nil
	}
	problem := resourceExhausted(fmt.Sprintf(
		"a user can log in %d times per minute: reuse the session, or give a program an API token", audit.MaxLoginsPerUser))
	problem.RetryAfter = time.Minute
	return problem
}

// recordLoginOrLogout audits a login or logout, and waits until the entry is durable.
func (l *loginAuditor) recordLoginOrLogout(r *http.Request, event audit.LoginEvent, username string) *Problem {
	actor := identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: username}}
	return l.write(withoutCancel(r), actor,
		&audit.RecordLogin{Event: event, Username: username, Address: clientAddress(r)})
}

// recordFailure audits a failed login or a lockout of the request's address, within the rate limits. It writes in the
// background, because the limits depend on whether the user exists, which the response time must not reveal.
func (l *loginAuditor) recordFailure(r *http.Request, actor identity.Principal, failure audit.RecordLogin) {
	if !l.api.options.Protected { // some clients send default credentials to every server
		return
	}
	address := fairshare.AddressKey(r.RemoteAddr, nil).String()
	l.mu.Lock()
	keep, missed := l.limiter.Allow(&failure, address, l.api.passwords.now().UnixMilli())
	l.mu.Unlock()
	if missed > 0 {
		l.api.options.Logger.Warn("Some failed logins were not audited because of the rate limit.",
			"event", failure.Event, "missing", missed)
	}
	if keep {
		failure.Address, r = clientAddress(r), withoutCancel(r)
		l.api.cluster.RunInBackground(func(context.Context) { _ = l.write(r, actor, &failure) })
	}
}

// recordDisabledUser audits that a disabled user has presented valid credentials.
func (l *loginAuditor) recordDisabledUser(r *http.Request, username string) {
	l.recordFailure(r, identity.Principal{},
		audit.RecordLogin{Event: audit.FailedLogin, Username: username, Reason: "disabled user"})
}

// rejectProviderLogin audits a failed OIDC login and responds with p. The entry omits p's detail, which can quote the
// request.
func (s *Sessions) rejectProviderLogin(w http.ResponseWriter, r *http.Request, p *Problem) {
	s.api.logins.recordFailure(r, identity.Principal{},
		audit.RecordLogin{Event: audit.FailedLogin, Reason: "no valid response of the identity provider"})
	s.reject(w, r, p)
}

// write executes cmd, and logs the event if that fails.
func (l *loginAuditor) write(r *http.Request, actor identity.Principal, cmd *audit.RecordLogin) *Problem {
	problem := l.api.executeAs(r, actor, cmd)
	if problem != nil {
		l.api.options.Logger.Warn("A login event could not be written to the audit log.",
			"event", cmd.Event, "username", cmd.Username, "address", cmd.Address, "error", problem.Detail)
	}
	return problem
}

// withoutCancel returns a copy of r that the client cannot cancel, so that disconnecting prevents no audit entry.
func withoutCancel(r *http.Request) *http.Request {
	return r.WithContext(context.WithoutCancel(r.Context()))
}

func clientAddress(r *http.Request) string { return parseAddress(r.RemoteAddr).String() }
