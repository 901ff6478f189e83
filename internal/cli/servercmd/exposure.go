package servercmd

import (
	"net"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// remoteAccessFlag returns the flag of a setting that implies callers on other machines, or "" if there is none.
func (s *server) remoteAccessFlag() string {
	switch {
	case isExposed(s.apiListener):
		return "--listen"
	case isExposed(s.grpcListener):
		return "--grpc"
	case isExposed(s.managementListener):
		return "--management"
	case isExposed(s.webhookListener):
		return "--connectors-listen"
	}
	return s.cfg.RemoteAccessFlag()
}

// isExposed reports whether a listener, which may be nil, has an address other than loopback.
func isExposed(l net.Listener) bool { return l != nil && management.IsExposed(l.Addr()) }

// managementGuard returns the middleware that restricts management endpoints to administrators, or nil if they are
// open. The listener's address decides, not the client's: connections through a sidecar proxy come from loopback.
func (s *server) managementGuard() func(http.Handler) http.Handler {
	if !s.authEnabled || !isExposed(s.managementListener) {
		return nil
	}
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, cluster := s.lifecycle.get(); cluster != nil {
				cluster.RequireAdmin(next).ServeHTTP(w, r)
				return
			}
			problem := rest.NewProblem(http.StatusServiceUnavailable, "UNAVAILABLE",
				"the server is starting and cannot verify credentials yet: retry when it is ready, or check its log")
			problem.RetryAfter = time.Second
			rest.WriteProblem(w, r, problem)
		})
	}
}

// minRemotePasswordLength is the default of tutti.min-password-length for a server with remote callers.
const minRemotePasswordLength = 8

// minPasswordLength returns the least number of characters in a new password.
func (s *server) minPasswordLength() int {
	if s.cfg.MinPasswordLength == 0 && s.authEnabled && s.remoteAccessFlag() != "" {
		return minRemotePasswordLength
	}
	return s.cfg.MinPasswordLength
}

// usersWithShortPasswords returns the configured users whose passwords are below minPasswordLength. They are created
// all the same, because configurations for Camunda 8 commonly have such a user.
func (s *server) usersWithShortPasswords() (usernames []string) {
	check := func(username, password string) {
		if password != "" && utf8.RuneCountInString(password) < s.minPasswordLength() {
			usernames = append(usernames, username)
		}
	}
	username, password, _ := strings.Cut(s.cfg.Admin, ":")
	check(username, password)
	for _, entry := range s.cfg.InitialIdentity {
		check(entry.Value("username"), entry.Value("password"))
	}
	return usernames
}
