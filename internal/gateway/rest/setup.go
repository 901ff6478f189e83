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
	"github.com/tutti-io/tutti/internal/gateway/basepath"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// setupKeyHeader carries the setup key in a createAdminUser request.
const setupKeyHeader = "X-Setup-Key"

// SetSetupKey sets the key required to create the first administrator. Call it before serving requests.
func (a *API) SetSetupKey(key string) { a.setupKey = key }

// isSetupKey reports whether key permits creating the first administrator. If authentication is off, any key does.
func (a *API) isSetupKey(key string) bool {
	return !a.options.Protected || a.setupKey != "" && subtle.ConstantTimeCompare([]byte(key), []byte(a.setupKey)) == 1
}

func (a *API) checkSetupKey(op *contract.Operation, r *http.Request) *Problem {
	if op.ID != "createAdminUser" || a.isSetupKey(r.Header.Get(setupKeyHeader)) {
		return nil
	}
	return problemf(http.StatusForbidden, TitleForbidden, "creating the first administrator requires the setup key "+
		"that the server printed at startup: send it in the header %s", setupKeyHeader)
}

// pageTemplate renders the setup, logout and login error pages.
var pageTemplate = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Tutti</title>
<style>
:root{color-scheme:light dark;--page:#eff2f0;--sheet:#fff;--ink:#12211d;--ink2:#43534e;--line:#b9c5c0;--error:#c2311b}
@media(prefers-color-scheme:dark){
  :root{--page:#0d1513;--sheet:#141e1b;--ink:#e8f0ed;--ink2:#b3c3bd;--line:#41544d;--error:#ff8369}}
body{font:15px/1.5 system-ui,sans-serif;background:var(--page);color:var(--ink);margin:0}
header{background:#10201c;color:#e9f1ee;display:flex;gap:10px;align-items:center;
  height:48px;padding:0 16px;font-weight:650}
main{background:var(--sheet);border-radius:12px;box-sizing:border-box;width:min(24rem,100% - 24px);
  margin:12vh auto;padding:24px 32px 32px;overflow-wrap:anywhere}
h1{font-size:21px;margin:0}p{color:var(--ink2);margin:8px 0 0}label{display:block;margin:16px 0}
input{display:block;width:100%;box-sizing:border-box;font:inherit;color:inherit;background:var(--page);
  border:1px solid var(--line);border-radius:7px;padding:6px 10px}
button,a{display:inline-block;font:inherit;text-decoration:none;color:var(--sheet);background:var(--ink);
  border:0;border-radius:7px;padding:7px 16px}a{margin-top:8px}
[role=alert]{color:var(--error)}
</style>
<header><svg width="22" height="20" viewBox="0 0 22 20" fill="none" stroke-linecap="round" aria-hidden="true">
<path d="M2.500 1v18" stroke="currentColor" stroke-width="3"/>
<path d="M7 3.500h9M7 8h13M7 12.500h6M7 17h10" stroke="#45d0b5" stroke-width="2.400"/></svg>Tutti</header>
<main><h1>{{.Title}}</h1>
{{with .Text}}<p>{{.}}</p>{{end}}{{with .Error}}<p role="alert">{{.}}</p>{{end}}
{{with .Link}}<p><a href="{{.}}">Log in</a></p>{{end}}
{{if .Form}}<form method="post" action="setup"><input type="hidden" name="key" value="{{.Key}}">
<label>Username<input name="username" value="{{.Username}}" autocomplete="username" required autofocus></label>
<label>Password<input name="password" type="password" autocomplete="new-password" required></label>
<button>Create administrator</button></form>{{end}}</main>
</html>
`))

// pageContent is the data for pageTemplate.
type pageContent struct {
	Title, Text, Error, Link string
	Form                     bool
	Key, Username            string
}

func renderPage(w http.ResponseWriter, status int, content pageContent) {
	setSecurityHeaders(w.Header())
	w.Header().Set("Content-Security-Policy",
		"default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'")
	// The URL contains the key. "no-referrer" would make the form's Origin null.
	w.Header().Set("Referrer-Policy", "same-origin")
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_ = pageTemplate.Execute(w, content)
}

// needsSetup reports whether the first administrator still has to be created.
func (a *API) needsSetup() bool {
	return a.options.Protected && a.options.Provider == nil && !a.cluster.Directory().HasAdmin()
}

// serveSetup serves the form that creates the first administrator and logs that user in.
func (s *Sessions) serveSetup(w http.ResponseWriter, r *http.Request) {
	content := pageContent{
		Title: "Create the first administrator",
		Text:  "This user has all permissions and can add other users.",
		Form:  true,
	}
	switch p := s.checkOrigin(r); {
	case p != nil:
		s.reject(w, r, p)
		return
	case !s.api.needsSetup():
		basepath.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxLoginBody)
	content.Key, content.Username = r.FormValue("key"), strings.TrimSpace(r.PostFormValue("username"))
	if !s.api.isSetupKey(content.Key) {
		rejection := pageContent{Title: "Setup key required",
			Text: "To create the first administrator, open the link that the server printed at startup. " +
				"The key is also in the file setup-key in the data directory."}
		if content.Key != "" {
			rejection.Error = "The setup key in this URL is invalid. It may be incomplete or outdated."
		}
		renderPage(w, http.StatusForbidden, rejection)
		return
	}
	if r.Method == http.MethodGet {
		renderPage(w, http.StatusOK, content)
		return
	}
	password := r.PostFormValue("password")
	if isBlank(password) {
		content.Error = "A password is required."
		renderPage(w, http.StatusBadRequest, content)
		return
	}
	hash, problem := identityHandlers{s.api}.hashNewPassword("password", password)
	if problem != nil {
		content.Error = "The administrator was not created: " + problem.Detail + "."
		renderPage(w, http.StatusBadRequest, content)
		return
	}
	user := identity.User{Username: content.Username, Password: hash}
	if _, err := s.api.cluster.Execute(r.Context(), identity.Principal{},
		&globaltables.CreateAdmin{User: user}); err != nil {
		var rejection *engine.Rejection
		if content.Error = "The administrator could not be created. Try again."; errors.As(err, &rejection) {
			content.Error = rejection.Message
		}
		renderPage(w, http.StatusBadRequest, content)
		return
	}
	if p := s.startSession(w, r, identity.Session{Username: user.Username, Password: user.Password}); p != nil {
		s.reject(w, r, p)
		return
	}
	basepath.Redirect(w, r, "/", http.StatusSeeOther)
}

// redirectToLogin sends an anonymous browser to setup or to the identity provider, and reports whether it responded.
// The console handles password logins itself.
func (s *Sessions) redirectToLogin(w http.ResponseWriter, r *http.Request) bool {
	switch {
	case s.api.needsSetup():
		basepath.Redirect(w, r, "/setup", http.StatusSeeOther)
		return true
	case s.api.options.Provider == nil || r.Header.Get("Authorization") != "":
		return false
	}
	if stored, err := r.Cookie(attemptCookie); err == nil && stored.Value == loggedOutMarker {
		renderPage(w, http.StatusOK, pageContent{Title: "You are logged out", Link: basepath.Of(r) + "/console/login"})
		return true
	}
	query := r.URL.Query()
	query.Set("to", r.URL.RequestURI())
	r = r.Clone(r.Context())
	r.URL.RawQuery = query.Encode()
	s.beginProviderLogin(w, r)
	return true
}
