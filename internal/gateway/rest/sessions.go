package rest

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/basepath"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

const (
	// sessionIdleTimeout ends unused sessions. maxSessionAge ends all sessions, so that users removed from the identity
	// provider lose access.
	sessionIdleTimeout = 8 * time.Hour
	maxSessionAge      = 24 * time.Hour
	// maxLoginBody limits a login request in bytes. loginTimeout limits a login at the identity provider.
	maxLoginBody = 4 << 10
	loginTimeout = 10 * time.Minute

	maxUserAgent    = 256  // bytes that a session keeps
	maxReturnURL    = 1000 // bytes; the URL is stored in a cookie during login
	sessionCookie   = "tutti-session"
	attemptCookie   = "tutti-login" // holds the state of an OIDC login in progress
	loggedOutMarker = "left"        // value of attemptCookie that prevents an automatic login after logout
)

type sessionKey struct{}

// Sessions is middleware for browser logins with an HttpOnly cookie. Sessions are stored in the cluster and survive
// restarts.
type Sessions struct {
	api      *API
	next     http.Handler
	cross    *http.CrossOriginProtection
	now      func() time.Time
	mu       sync.Mutex
	lastUsed map[string]time.Time // by session ID; kept in memory because every request updates it
}

// Sessions wraps next with session handling and the login, logout and setup endpoints.
func (a *API) Sessions(next http.Handler) *Sessions {
	return &Sessions{
		api:      a,
		next:     next,
		cross:    http.NewCrossOriginProtection(),
		now:      time.Now,
		lastUsed: map[string]time.Time{},
	}
}

// ServeHTTP serves a request.
func (s *Sessions) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.TLS != nil && strings.Contains(hostname(r.Host), ".") { // HSTS on localhost would affect other programs.
		w.Header().Set("Strict-Transport-Security", "max-age=31536000")
	}
	switch r.Method + " " + r.URL.Path {
	case "POST /console/login", "POST /login":
		s.login(w, r)
		return
	case "POST /console/logout", "POST /logout":
		s.logout(w, r)
		return
	case "GET /console/login":
		s.beginProviderLogin(w, r)
		return
	case "GET /setup", "POST /setup":
		s.serveSetup(w, r)
		return
	case "GET " + s.callbackPath(r):
		s.finishProviderLogin(w, r)
		return
	}
	found, ok := s.findSession(r)
	if !ok && s.api.options.Protected && isNavigation(r) && s.redirectToLogin(w, r) {
		return
	}
	if ok && r.Header.Get("Authorization") == "" {
		if p := s.checkSessionUse(r); p != nil {
			s.reject(w, r, p)
			return
		}
		r = r.WithContext(context.WithValue(r.Context(), sessionKey{}, found))
	}
	if isScriptRequest(r) {
		w = &noChallengeWriter{ResponseWriter: w}
	}
	s.next.ServeHTTP(w, r)
}

// checkSessionUse rejects a command with a session cookie unless a script of this server's origin sent it. Browsers
// attach cookies automatically, also to the HTML forms of this origin, which cannot set a header.
func (s *Sessions) checkSessionUse(r *http.Request) *Problem {
	if p := s.checkOrigin(r); p != nil {
		return p
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead && r.Header.Get("X-Requested-With") == "" {
		return problemf(http.StatusForbidden, TitleForbidden,
			"a %s request with a session cookie needs the header X-Requested-With: send it with any value, "+
				"or send an Authorization header", r.Method)
	}
	return nil
}

func (s *Sessions) checkOrigin(r *http.Request) *Problem {
	if err := s.cross.Check(r); err != nil && r.Context().Value(proxiedOriginKey{}) == nil {
		return problemf(http.StatusForbidden, TitleForbidden,
			"a page of another origin may not use sessions: send an Authorization header instead of cookies")
	}
	return nil
}

func (s *Sessions) reject(w http.ResponseWriter, r *http.Request, p *Problem) {
	setSecurityHeaders(w.Header())
	WriteProblem(&noChallengeWriter{ResponseWriter: w}, r, p)
}

// sessionID hashes a session token, so that stored data cannot be used to hijack a session.
func sessionID(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}

// findSession returns the request's unexpired session and marks it as used.
func (s *Sessions) findSession(r *http.Request) (*identity.Session, bool) {
	cookie, err := r.Cookie(sessionCookie)
	if err != nil {
		return nil, false
	}
	found := s.api.cluster.Directory().Session(sessionID(cookie.Value))
	if found == nil && s.api.cluster.WaitApplied(r.Context()) == nil { // Another node may just have created the session.
		found = s.api.cluster.Directory().Session(sessionID(cookie.Value))
	}
	if found == nil {
		return nil, false
	}
	now := s.now()
	s.mu.Lock()
	defer s.mu.Unlock()
	used, seen := s.lastUsed[found.ID]
	if seen && now.Sub(used) > sessionIdleTimeout || isPastMaxAge(found, now) {
		return nil, false
	}
	if !seen && len(s.lastUsed) >= globaltables.MaxSessions {
		for id := range s.lastUsed {
			if s.api.cluster.Directory().Session(id) == nil {
				delete(s.lastUsed, id)
			}
		}
	}
	s.lastUsed[found.ID] = now
	return found, true
}

func isPastMaxAge(s *identity.Session, now time.Time) bool {
	return now.UnixMilli()-s.CreatedAt > maxSessionAge.Milliseconds()
}

// login starts a session from a username and password, sent as JSON or as a form.
func (s *Sessions) login(w http.ResponseWriter, r *http.Request) {
	if p := s.checkOrigin(r); p != nil {
		s.reject(w, r, p)
		return
	}
	if s.api.options.Provider != nil {
		s.reject(w, r, s.api.unauthorized("log in at the identity provider: reload this page or open /console/login"))
		return
	}
	username, password := readCredentials(w, r)
	if username == "" {
		s.reject(w, r, problemf(http.StatusBadRequest, TitleBadRequest, `expected {"username": …, "password": …}`))
		return
	}
	user, p := s.api.passwords.login(r, username, password)
	if p != nil {
		s.reject(w, r, p)
		return
	}
	if p := s.startSession(w, r, identity.Session{Username: username, Password: user.Password}); p != nil {
		s.reject(w, r, p)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func readCredentials(w http.ResponseWriter, r *http.Request) (username, password string) {
	r.Body = http.MaxBytesReader(w, r.Body, maxLoginBody)
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind == "application/x-www-form-urlencoded" {
		return r.PostFormValue("username"), r.PostFormValue("password")
	}
	var given struct{ Username, Password string }
	if json.NewDecoder(r.Body).Decode(&given) != nil {
		return "", ""
	}
	return given.Username, given.Password
}

// startSession stores a session and sets its cookie. The token is always new, which prevents session fixation.
func (s *Sessions) startSession(w http.ResponseWriter, r *http.Request, session identity.Session) *Problem {
	token, now := rand.Text()+rand.Text(), s.now()
	if p := s.api.logins.checkLoginRate(session.Username, now); p != nil {
		return p
	}
	if session.IDToken != nil {
		session.IDToken = sessionCipher(token).Seal(nil, nil, session.IDToken, nil)
	}
	session.ID, session.CreatedAt = sessionID(token), now.UnixMilli()
	session.Address = clientAddress(r)
	session.UserAgent = strings.ToValidUTF8(r.UserAgent()[:min(len(r.UserAgent()), maxUserAgent)], "")
	if err := s.api.executeAs(r, identity.Principal{}, &globaltables.OpenSession{
		Session:      session,
		ExpireBefore: now.Add(-maxSessionAge).UnixMilli(),
	}); err != nil {
		if err.Status == http.StatusForbidden {
			s.api.logins.recordDisabledUser(r, session.Username)
		}
		return err
	}
	if p := s.api.logins.recordLoginOrLogout(r, audit.Login, session.Username); p != nil {
		return p
	}
	http.SetCookie(w, newCookie(r, sessionCookie, token, 0))
	return nil
}

// executeAs runs a command that has no operation in the contract.
func (a *API) executeAs(r *http.Request, principal identity.Principal, cmd engine.Command) *Problem {
	ctx, cancel := context.WithTimeout(r.Context(), a.options.RequestTimeout)
	defer cancel()
	if _, err := a.cluster.Execute(ctx, principal, cmd); err != nil {
		p, _ := errors.AsType[*Problem](commandProblem(err))
		return p
	}
	return nil
}

// newCookie returns an HttpOnly, SameSite=Lax cookie.
func newCookie(r *http.Request, name, value string, age int) *http.Cookie {
	return &http.Cookie{
		Name:     name,
		Value:    value,
		Path:     basepath.Of(r) + "/",
		MaxAge:   age,
		HttpOnly: true,
		Secure:   externalURL(r).Scheme == "https",
		SameSite: http.SameSiteLaxMode,
	}
}

// externalURL returns the scheme, host and base path that the browser used, honoring X-Forwarded-Proto.
func externalURL(r *http.Request) *url.URL {
	at := &url.URL{Scheme: "http", Host: r.Host, Path: basepath.Of(r) + "/"}
	if r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https" {
		at.Scheme = "https"
	}
	return at
}

// callbackPath returns the path of the OIDC redirect URL, without the base path.
func (s *Sessions) callbackPath(r *http.Request) string {
	if s.api.options.Provider != nil {
		if u, err := url.Parse(s.api.options.Provider.Config().RedirectURL); err == nil && len(u.Path) > 1 {
			return "/" + strings.TrimPrefix(strings.TrimPrefix(u.Path, basepath.Of(r)+"/"), "/")
		}
	}
	return "/sso-callback"
}

// beginProviderLogin redirects a browser to the identity provider. For scripts it only reports whether a provider is
// configured.
func (s *Sessions) beginProviderLogin(w http.ResponseWriter, r *http.Request) {
	provider := s.api.options.Provider
	if isScriptRequest(r) || provider == nil {
		setSecurityHeaders(w.Header())
		_ = writeBody(w, http.StatusOK, jsonContentType, fmt.Appendf(nil, `{"provider": %t}`, provider != nil))
		return
	}
	address, attempt, err := provider.Begin(r.Context(), externalURL(r).JoinPath(s.callbackPath(r)).String())
	if err != nil {
		s.renderProviderOutage(w, err)
		return
	}
	value := url.Values{
		"state":    {attempt.State},
		"nonce":    {attempt.Nonce},
		"verifier": {attempt.Verifier},
		"redirect": {attempt.Redirect},
		"to":       {safeReturnURL(r.URL.Query().Get("to"))},
	}
	http.SetCookie(w, newCookie(r, attemptCookie, value.Encode(), int(loginTimeout.Seconds())))
	http.Redirect(w, r, address, http.StatusFound)
}

// renderProviderOutage shows a generic error page. The cause is only logged, because it can contain internal addresses.
func (s *Sessions) renderProviderOutage(w http.ResponseWriter, err error) {
	s.api.logProviderOutage("Login through the identity provider is unavailable.", err)
	w.Header().Set("Retry-After", "5")
	renderPage(w, http.StatusServiceUnavailable, pageContent{
		Title: "Login is unavailable",
		Text:  "The identity provider is not responding correctly. Try again in a moment.",
	})
}

// finishProviderLogin handles the OIDC callback and starts a session.
func (s *Sessions) finishProviderLogin(w http.ResponseWriter, r *http.Request) {
	if s.api.options.Provider == nil {
		s.next.ServeHTTP(w, r)
		return
	}
	begun := url.Values{}
	if stored, err := r.Cookie(attemptCookie); err == nil {
		begun, _ = url.ParseQuery(stored.Value)
	}
	http.SetCookie(w, newCookie(r, attemptCookie, "", -1))
	claims, idToken, err := s.api.options.Provider.Finish(r.Context(), oidc.Attempt{
		State:    begun.Get("state"),
		Nonce:    begun.Get("nonce"),
		Verifier: begun.Get("verifier"),
		Redirect: begun.Get("redirect"),
	}, r.URL.Query())
	if errors.Is(err, oidc.ErrUnreachable) {
		s.renderProviderOutage(w, err)
		return
	}
	if err != nil {
		s.rejectProviderLogin(w, r, s.api.unauthorized("the login failed: "+err.Error()))
		return
	}
	principal, _, p := s.api.principalFromClaims(claims, true)
	if p != nil {
		s.rejectProviderLogin(w, r, p)
		return
	}
	token, err := json.Marshal(claims)
	if err != nil {
		panic(err) // the claims were decoded from JSON
	}
	session := identity.Session{Username: principal.ID, Token: token, IDToken: []byte(idToken)}
	if p := s.startSession(w, r, session); p != nil {
		s.reject(w, r, p)
		return
	}
	basepath.Redirect(w, r, safeReturnURL(begun.Get("to")), http.StatusSeeOther)
}

// safeReturnURL returns to if it is a path on this server, and "/" otherwise.
func safeReturnURL(to string) string {
	if len(to) > maxReturnURL || !identity.IsLocalURL(to) {
		return "/"
	}
	return to
}

// isNavigation reports whether r is a browser navigation. Plain HTTP has no Sec-Fetch-Mode, so Accept is the fallback.
func isNavigation(r *http.Request) bool {
	if r.Method != http.MethodGet || contract.IsAPIPath(r.URL.Path) {
		return false
	}
	mode := r.Header.Get("Sec-Fetch-Mode")
	return mode == "navigate" || mode == "" && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// isScriptRequest reports whether a script in a browser sent r.
func isScriptRequest(r *http.Request) bool {
	return r.Header.Get("Sec-Fetch-Dest") == "empty" || r.Header.Get("X-Requested-With") != "" ||
		strings.HasPrefix(r.Header.Get("Accept"), "text/event-stream")
}

// noChallengeWriter removes WWW-Authenticate from a 401, which would make the browser show its own password dialog.
type noChallengeWriter struct{ http.ResponseWriter }

func (q *noChallengeWriter) WriteHeader(code int) {
	if code == http.StatusUnauthorized {
		q.Header().Del("Www-Authenticate")
	}
	q.ResponseWriter.WriteHeader(code)
}

// Unwrap lets http.ResponseController reach the connection.
func (q *noChallengeWriter) Unwrap() http.ResponseWriter { return q.ResponseWriter }
