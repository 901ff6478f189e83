package rest

import (
	"context"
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
	writes  sync.WaitGroup // failures that are being written
}

// recordSuccess audits a login or logout, and waits until the entry is durable. It has no rate limit.
func (l *loginAuditor) recordSuccess(r *http.Request, event audit.LoginEvent, username string) *Problem {
	actor := identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: username}}
	return l.write(detach(r), actor, &audit.RecordLogin{Event: event, Username: username, Address: clientAddress(r)})
}

// recordFailure audits a failed login or a lockout of the request's address, within the rate limits. It writes in the
// background, because the limits depend on whether the user exists, which the response time must not reveal.
func (l *loginAuditor) recordFailure(r *http.Request, actor identity.Principal, failure audit.RecordLogin) {
	if !l.api.options.Protected { // some clients send default credentials to every server
		return
	}
	address := fairshare.AddressKey(r.RemoteAddr, nil).String()
	l.mu.Lock()
	keep, missed := l.limiter.Allow(&failure, address, time.Now().UnixMilli())
	l.mu.Unlock()
	if missed > 0 {
		l.api.options.Logger.Warn("Some failed logins were not audited because of the rate limit.",
			"event", failure.Event, "missing", missed)
	}
	if keep {
		failure.Address, r = clientAddress(r), detach(r)
		l.writes.Go(func() { _ = l.write(r, actor, &failure) })
	}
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

// detach returns a copy of r that the client cannot cancel, so that disconnecting does not prevent an audit entry.
func detach(r *http.Request) *http.Request { return r.WithContext(context.WithoutCancel(r.Context())) }

func clientAddress(r *http.Request) string { return parseAddress(r.RemoteAddr).String() }
