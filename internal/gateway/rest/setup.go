package rest

import (
	"crypto/subtle"
	"errors"
	"html/template"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// setupKeyHeader brings the key with a request for createAdminUser.
const setupKeyHeader = "X-Setup-Key"

// LockSetup sets the key that makes the first administrator of a protected cluster. It is to be called before anything is served.
func (a *API) LockSetup(key string) { a.setupKey = key }

// opens tells whether a key is the one for making the first administrator. Where no key was set none is.
func (a *API) opens(key string) bool {
	return !a.o.Protected || a.setupKey != "" && subtle.ConstantTimeCompare([]byte(key), []byte(a.setupKey)) == 1
}

func (a *API) locked(op *contract.Operation, r *http.Request) *Problem {
	if op.ID != "createAdminUser" || a.opens(r.Header.Get(setupKeyHeader)) {
		return nil
	}
	return problemf(http.StatusForbidden, TitleForbidden, "the first administrator needs the key from the link that the server showed when it started: send it in the header %s", setupKeyHeader)
}

// page is what somebody sees before they can see the console.
var page = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Tutti</title>
<style>
:root{color-scheme:light dark;--page:#eff2f0;--sheet:#fff;--ink:#12211d;--ink2:#43534e;--line:#b9c5c0;--hurt:#c2311b}
@media(prefers-color-scheme:dark){:root{--page:#0d1513;--sheet:#141e1b;--ink:#e8f0ed;--ink2:#b3c3bd;--line:#41544d;--hurt:#ff8369}}
body{font:15px/1.5 system-ui,sans-serif;background:var(--page);color:var(--ink);margin:0}
header{background:#10201c;color:#e9f1ee;display:flex;gap:10px;align-items:center;height:48px;padding:0 16px;font-weight:650}
main{background:var(--sheet);border-radius:12px;box-sizing:border-box;width:min(24rem,100% - 24px);margin:12vh auto;padding:24px 32px 32px;overflow-wrap:anywhere}
h1{font-size:21px;margin:0}p{color:var(--ink2);margin:8px 0 0}label{display:block;margin:16px 0}
input{display:block;width:100%;box-sizing:border-box;font:inherit;color:inherit;background:var(--page);border:1px solid var(--line);border-radius:7px;padding:6px 10px}
button,a{display:inline-block;font:inherit;text-decoration:none;color:var(--sheet);background:var(--ink);border:0;border-radius:7px;padding:7px 16px}a{margin-top:8px}
[role=alert]{color:var(--hurt)}
</style>
<header><svg width="22" height="20" viewBox="0 0 22 20" fill="none" stroke-linecap="round" aria-hidden="true"><path d="M2.500 1v18" stroke="currentColor" stroke-width="3"/><path d="M7 3.500h9M7 8h13M7 12.500h6M7 17h10" stroke="#45d0b5" stroke-width="2.400"/></svg>Tutti</header>
<main><h1>{{.Title}}</h1>
{{with .Text}}<p>{{.}}</p>{{end}}{{with .Wrong}}<p role="alert">{{.}}</p>{{end}}
{{with .Link}}<p><a href="{{.}}">Log in</a></p>{{end}}
{{if .Form}}<form method="post" action="/setup"><input type="hidden" name="key" value="{{.Key}}">
<label>Username<input name="username" value="{{.Username}}" autocomplete="username" required autofocus></label>
<label>Password<input name="password" type="password" autocomplete="new-password" required></label>
<button>Begin</button></form>{{end}}</main>
</html>
`))

type pageContent struct {
	Title, Text, Wrong, Link string
	Form                     bool
	Key, Username            string
}

func showPage(w http.ResponseWriter, status int, content pageContent) {
	setHeaders(w.Header())
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'")
	w.Header().Set("Referrer-Policy", "same-origin") // the address has the key; with "no-referrer" the form would come from nowhere
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_ = page.Execute(w, content)
}

// isNew tells whether the cluster waits for its first administrator.
func (a *API) isNew() bool {
	return a.o.Protected && a.o.Provider == nil && !a.cluster.Directory().HasAdmin()
}

// setup makes the first administrator, and logs them in.
func (s *Sessions) setup(w http.ResponseWriter, r *http.Request) {
	content := pageContent{Title: "Who is in charge here?", Text: "You will be able to do everything, and to let others in.", Form: true}
	switch p := s.foreign(r); {
	case p != nil:
		s.refuse(w, r, p)
		return
	case !s.api.isNew():
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxLogin)
	content.Key, content.Username = r.FormValue("key"), strings.TrimSpace(r.PostFormValue("username"))
	if !s.api.opens(content.Key) {
		refused := pageContent{Title: "This cluster is new",
			Text: "Open the link that the server showed when it started: only who has it can make the first administrator. Its key is also in the file setup-key of the data folder."}
		if content.Key != "" {
			refused.Wrong = "The key in this address is not the right one. It may be of another start, or not be whole."
		}
		showPage(w, http.StatusForbidden, refused)
		return
	}
	if r.Method == http.MethodGet {
		showPage(w, http.StatusOK, content)
		return
	}
	password := r.PostFormValue("password")
	if password == "" {
		content.Wrong = "A password is needed."
		showPage(w, http.StatusBadRequest, content)
		return
	}
	user := identity.User{Username: content.Username, Password: identity.HashPassword(password)}
	if _, err := s.api.cluster.Execute(r.Context(), identity.Principal{}, &globaltables.CreateAdmin{User: user}); err != nil {
		var refused *engine.Rejection
		if content.Wrong = "That did not work: try again."; errors.As(err, &refused) {
			content.Wrong = refused.Message
		}
		showPage(w, http.StatusBadRequest, content)
		return
	}
	if p := s.enter(w, r, identity.Session{Username: user.Username, Password: user.Password}); p != nil {
		s.refuse(w, r, p)
		return
	}
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

// lead takes somebody who opens a page and is not logged in to where they can. It tells whether it did: the console has a login of its own for
// passwords.
func (s *Sessions) lead(w http.ResponseWriter, r *http.Request) bool {
	switch {
	case s.api.isNew():
		http.Redirect(w, r, "/setup", http.StatusSeeOther)
		return true
	case s.api.o.Provider == nil || r.Header.Get("Authorization") != "":
		return false
	}
	if kept, err := r.Cookie(attemptCookie); err == nil && kept.Value == left {
		showPage(w, http.StatusOK, pageContent{Title: "You are logged out", Link: "/console/login"})
		return true
	}
	query := r.URL.Query()
	query.Set("to", r.URL.RequestURI())
	r = r.Clone(r.Context())
	r.URL.RawQuery = query.Encode()
	s.begin(w, r)
	return true
}
