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
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

const (
	// idle ends a session that nobody uses; longest ends each, so that somebody whom the identity provider forgot has to go.
	idle    = 8 * time.Hour
	longest = 24 * time.Hour
	// maxLogin bounds the body of a login, and attemptSpan the time that it may take at the identity provider.
	maxLogin    = 4 << 10
	attemptSpan = 10 * time.Minute

	maxTo         = 1000 // bytes of the address to go on to after a login, which goes into a cookie
	sessionCookie = "tutti-session"
	attemptCookie = "tutti-login"
	left          = "left" // in the place of an attempt: somebody logged out, and is not to be logged in again at once
)

type sessionKey struct{}

// Sessions let people log in once, by a browser: it holds a cookie that no script can read. The cluster keeps them, so they outlive a server.
type Sessions struct {
	api   *API
	next  http.Handler
	cross *http.CrossOriginProtection
	now   func() time.Time
	mu    sync.Mutex
	used  map[string]time.Time // when, by the id of a session; this server's matter, as it changes with each request
}

// Sessions puts sessions in front of all that a server has.
func (a *API) Sessions(next http.Handler) *Sessions {
	return &Sessions{api: a, next: next, cross: http.NewCrossOriginProtection(), now: time.Now, used: map[string]time.Time{}}
}

// ServeHTTP serves a request.
func (s *Sessions) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.TLS != nil && strings.Contains(hostname(r.Host), ".") { // not for localhost, where other programs listen too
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
		s.begin(w, r)
		return
	case "GET /setup", "POST /setup":
		s.setup(w, r)
		return
	case "GET " + s.comeBack():
		s.finish(w, r)
		return
	}
	found, ok := s.find(r)
	if !ok && s.api.o.Protected && opensPage(r) && s.lead(w, r) {
		return
	}
	if ok && r.Header.Get("Authorization") == "" {
		// A browser sends its cookie whoever asks it to, so what comes with one must come from our own pages.
		if p := s.foreign(r); p != nil {
			s.refuse(w, r, p)
			return
		}
		r = r.WithContext(context.WithValue(r.Context(), sessionKey{}, found))
	}
	if fromScript(r) {
		w = &quiet{ResponseWriter: w}
	}
	s.next.ServeHTTP(w, r)
}

func (s *Sessions) foreign(r *http.Request) *Problem {
	if err := s.cross.Check(r); err != nil {
		return problemf(http.StatusForbidden, TitleForbidden, "a page of another origin may not use sessions: %v", err)
	}
	return nil
}

func (s *Sessions) refuse(w http.ResponseWriter, r *http.Request, p *Problem) {
	setHeaders(w.Header())
	WriteProblem(&quiet{ResponseWriter: w}, r, p)
}

// digest is what the cluster knows of a cookie, so that who reads its data can use nobody's session.
func digest(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}

func (s *Sessions) find(r *http.Request) (*identity.Session, bool) {
	cookie, err := r.Cookie(sessionCookie)
	if err != nil {
		return nil, false
	}
	found := s.api.cluster.Directory().Session(digest(cookie.Value))
	if found == nil && s.api.cluster.Current(r.Context()) == nil { // it may have begun at another node a moment ago
		found = s.api.cluster.Directory().Session(digest(cookie.Value))
	}
	if found == nil {
		return nil, false
	}
	now := s.now()
	s.mu.Lock()
	defer s.mu.Unlock()
	used, seen := s.used[found.ID]
	if seen && now.Sub(used) > idle || now.UnixMilli()-found.CreatedAt > longest.Milliseconds() {
		return nil, false
	}
	if !seen && len(s.used) >= globaltables.MaxSessions {
		for id := range s.used {
			if s.api.cluster.Directory().Session(id) == nil {
				delete(s.used, id)
			}
		}
	}
	s.used[found.ID] = now
	return found, true
}

// login takes a username and a password, as JSON or as a form.
func (s *Sessions) login(w http.ResponseWriter, r *http.Request) {
	if p := s.foreign(r); p != nil {
		s.refuse(w, r, p)
		return
	}
	if s.api.o.Provider != nil {
		s.refuse(w, r, s.api.unauthorized("log in at the identity provider: open this page anew, or /console/login"))
		return
	}
	username, password := credentials(w, r)
	if username == "" {
		s.refuse(w, r, problemf(http.StatusBadRequest, TitleBadRequest, `expected {"username": …, "password": …}`))
		return
	}
	user, p := s.api.logins.login(r, username, password)
	if p != nil {
		s.refuse(w, r, p)
		return
	}
	if p := s.enter(w, r, identity.Session{Username: username, Password: user.Password}); p != nil {
		s.refuse(w, r, p)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func credentials(w http.ResponseWriter, r *http.Request) (username, password string) {
	r.Body = http.MaxBytesReader(w, r.Body, maxLogin)
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind == "application/x-www-form-urlencoded" {
		return r.PostFormValue("username"), r.PostFormValue("password")
	}
	var given struct{ Username, Password string }
	if json.NewDecoder(r.Body).Decode(&given) != nil {
		return "", ""
	}
	return given.Username, given.Password
}

// enter begins a session. Its name is always a new one, so nobody can have put it into the browser before.
func (s *Sessions) enter(w http.ResponseWriter, r *http.Request, who identity.Session) *Problem {
	token, now := rand.Text()+rand.Text(), s.now()
	who.ID, who.CreatedAt = digest(token), now.UnixMilli()
	if err := s.api.execute(r, identity.Principal{}, &globaltables.OpenSession{Session: who, ExpireBefore: now.Add(-longest).UnixMilli()}); err != nil {
		return err
	}
	http.SetCookie(w, cookie(r, sessionCookie, token, 0))
	return nil
}

// execute carries out a command that is no operation of the API.
func (a *API) execute(r *http.Request, who identity.Principal, cmd engine.Command) *Problem {
	ctx, cancel := context.WithTimeout(r.Context(), a.o.RequestTimeout)
	defer cancel()
	if _, err := a.cluster.Execute(ctx, who, cmd); err != nil {
		p, _ := errors.AsType[*Problem](problemOf(err))
		return p
	}
	return nil
}

func (s *Sessions) logout(w http.ResponseWriter, r *http.Request) {
	if p := s.foreign(r); p != nil {
		s.refuse(w, r, p)
		return
	}
	if found, ok := s.find(r); ok {
		if p := s.api.execute(r, identity.Principal{}, &globaltables.EndSession{ID: found.ID}); p != nil {
			s.refuse(w, r, p)
			return
		}
	}
	http.SetCookie(w, cookie(r, sessionCookie, "", -1))
	if s.api.o.Provider != nil {
		http.SetCookie(w, cookie(r, attemptCookie, left, int(attemptSpan.Seconds())))
	}
	w.WriteHeader(http.StatusNoContent)
}

// cookie is one that no script can read. Lax: it comes along when somebody follows a link to here, and with nothing that other pages send.
func cookie(r *http.Request, name, value string, age int) *http.Cookie {
	return &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: age, HttpOnly: true, Secure: origin(r).Scheme == "https", SameSite: http.SameSiteLaxMode}
}

// origin is the address that a browser came by, in front of a proxy too.
func origin(r *http.Request) *url.URL {
	at := &url.URL{Scheme: "http", Host: r.Host}
	if r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https" {
		at.Scheme = "https"
	}
	return at
}

// comeBack is the path that the identity provider sends browsers back to.
func (s *Sessions) comeBack() string {
	if s.api.o.Provider != nil {
		if u, err := url.Parse(s.api.o.Provider.Config().RedirectURL); err == nil && len(u.Path) > 1 {
			return u.Path
		}
	}
	return "/sso-callback"
}

// begin leads a browser to the identity provider. A page asks only whether there is one.
func (s *Sessions) begin(w http.ResponseWriter, r *http.Request) {
	provider := s.api.o.Provider
	if fromScript(r) || provider == nil {
		setHeaders(w.Header())
		_ = writeBody(w, http.StatusOK, jsonType, fmt.Appendf(nil, `{"provider": %t}`, provider != nil))
		return
	}
	address, attempt, err := provider.Begin(r.Context(), origin(r).JoinPath(s.comeBack()).String())
	if err != nil {
		s.apologize(w, err)
		return
	}
	value := url.Values{"state": {attempt.State}, "nonce": {attempt.Nonce}, "verifier": {attempt.Verifier}, "redirect": {attempt.Redirect}, "to": {local(r.URL.Query().Get("to"))}}
	http.SetCookie(w, cookie(r, attemptCookie, value.Encode(), int(attemptSpan.Seconds())))
	http.Redirect(w, r, address, http.StatusFound)
}

// apologize tells somebody who wants to log in that it is not their fault. The reason is for the log: it has addresses that are not for strangers.
func (s *Sessions) apologize(w http.ResponseWriter, err error) {
	s.api.outage("Nobody can log in.", err)
	w.Header().Set("Retry-After", "5")
	showPage(w, http.StatusServiceUnavailable, pageContent{Title: "Nobody can log in now", Text: "The identity provider does not answer as it should. Try again in a moment."})
}

// finish takes in who comes back from the identity provider.
func (s *Sessions) finish(w http.ResponseWriter, r *http.Request) {
	if s.api.o.Provider == nil {
		s.next.ServeHTTP(w, r)
		return
	}
	begun := url.Values{}
	if kept, err := r.Cookie(attemptCookie); err == nil {
		begun, _ = url.ParseQuery(kept.Value)
	}
	http.SetCookie(w, cookie(r, attemptCookie, "", -1))
	claims, err := s.api.o.Provider.Finish(r.Context(), oidc.Attempt{State: begun.Get("state"), Nonce: begun.Get("nonce"), Verifier: begun.Get("verifier"),
		Redirect: begun.Get("redirect")}, r.URL.Query())
	if errors.Is(err, oidc.ErrUnreachable) {
		s.apologize(w, err)
		return
	}
	if err != nil {
		s.refuse(w, r, s.api.unauthorized("the login failed: "+err.Error()))
		return
	}
	who, _, p := s.api.bearer(claims, true)
	if p != nil {
		s.refuse(w, r, p)
		return
	}
	token, err := json.Marshal(claims)
	if err != nil {
		panic(err) // it was JSON before
	}
	if p := s.enter(w, r, identity.Session{Username: who.ID, Token: token}); p != nil {
		s.refuse(w, r, p)
		return
	}
	http.Redirect(w, r, local(begun.Get("to")), http.StatusSeeOther)
}

// local is an address on this server, and / for any other.
func local(to string) string {
	if len(to) > maxTo || !identity.IsLocalURL(to) {
		return "/"
	}
	return to
}

// opensPage tells whether somebody opens an address in a browser. Over plain HTTP it does not say so, but wants HTML all the same.
func opensPage(r *http.Request) bool {
	if r.Method != http.MethodGet || strings.HasPrefix(r.URL.Path, Base+"/") {
		return false
	}
	mode := r.Header.Get("Sec-Fetch-Mode")
	return mode == "navigate" || mode == "" && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// fromScript tells whether a page asks, and not a person who opens an address or a program.
func fromScript(r *http.Request) bool {
	return r.Header.Get("Sec-Fetch-Dest") == "empty" || r.Header.Get("X-Requested-With") != "" || strings.HasPrefix(r.Header.Get("Accept"), "text/event-stream")
}

// quiet leaves out the challenge of a 401. With it a browser covers the page with a window of its own that asks for a password.
type quiet struct{ http.ResponseWriter }

func (q *quiet) WriteHeader(code int) {
	if code == http.StatusUnauthorized {
		q.Header().Del("Www-Authenticate")
	}
	q.ResponseWriter.WriteHeader(code)
}

// Unwrap lets http.ResponseController reach the connection.
func (q *quiet) Unwrap() http.ResponseWriter { return q.ResponseWriter }
