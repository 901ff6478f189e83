package rest

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// browser is a client with cookies that does not follow redirects.
type browser struct {
	t    *testing.T
	url  string
	page bool // send navigations instead of script requests
	http.Client
}

func (s *testServer) browse(o APIOptions) (*browser, *Sessions) {
	s.t.Helper()
	api := NewAPI(s.cluster, o)
	routes := api.Permissions("/console/permissions", New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate}))
	sessions := api.Sessions(api.ConsoleIdentity("/console/identity", routes))
	server := httptest.NewServer(sessions)
	s.t.Cleanup(server.Close)
	return newBrowser(s.t.(*testing.T), server.URL), sessions
}

func newBrowser(t *testing.T, url string) *browser {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &browser{
		t:    t,
		url:  url,
		page: true,
		Client: http.Client{
			Jar:           jar,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
}

// send makes a request. A body that starts with { is JSON; any other is a form.
func (b *browser) send(method, path, body string, header ...string) (int, http.Header, string) {
	b.t.Helper()
	if !strings.HasPrefix(path, "http") {
		path = b.url + path
	}
	r, err := http.NewRequest(method, path, strings.NewReader(body))
	if err != nil {
		b.t.Fatal(err)
	}
	if body != "" {
		r.Header.Set("Content-Type",
			map[bool]string{true: jsonContentType, false: "application/x-www-form-urlencoded"}[body[0] == '{'])
	}
	if method != http.MethodGet && (body == "" || body[0] == '{') {
		r.Header.Set("X-Requested-With", "test")
	}
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	if r.Header.Set("Sec-Fetch-Mode", "cors"); b.page {
		r.Header.Set("Sec-Fetch-Mode", "navigate")
	}
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	resp, err := b.Do(r)
	if err != nil {
		b.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		b.t.Fatal(err)
	}
	return resp.StatusCode, resp.Header, string(text)
}

// runSteps sends requests and checks the responses. A step is: label, method, path, body, expectation, headers.
func (b *browser) runSteps(steps ...[]string) {
	b.t.Helper()
	for _, s := range steps {
		what, method, path, body, want, header := s[0], s[1], s[2], s[3], s[4], s[5:]
		status, text, _ := strings.Cut(want, " ")
		code, got, resp := b.send(method, path, body, header...)
		if fmt.Sprint(code) != status || !strings.Contains(resp+got.Get("Location"), text) {
			b.t.Errorf("%s: want %s, got %d %s %s", what, want, code, got.Get("Location"), resp)
		}
	}
}

func TestSessionLifecycle(t *testing.T) {
	s := openProtected(t)
	b, sessions := s.browse(APIOptions{Protected: true})
	now := time.Now()
	sessions.now = func() time.Time { return now }
	login := []string{"the right password", "POST", "/console/login", `{"username": "ada", "password": "secret"}`, "204"}
	me, anonymous := []string{"known", "GET", "/v2/authentication/me", "", `200 "username":"ada"`},
		[]string{"unknown", "GET", "/v2/topology", "", "401 requires authentication"}
	b.runSteps(
		anonymous,
		[]string{"a wrong password", "POST", "/console/login", `{"username": "ada", "password": "babbage"}`,
			"401 username or password is wrong"},
		[]string{"no login", "POST", "/console/login", `{}`, "400 expected"},
		[]string{"a login from another origin", "POST", "/console/login", `{"username": "ada", "password": "secret"}`, "403",
			"Sec-Fetch-Site", "cross-site"},
		login, me,
		[]string{"same-origin POST", "POST", "/v2/jobs/search", "{}", "200"},
		[]string{"cross-site POST", "POST", "/v2/jobs/search", "{}", "403", "Sec-Fetch-Site", "cross-site"},
		[]string{"same-site POST", "POST", "/v2/jobs/search", "{}", "403", "Sec-Fetch-Site", "same-site"},
		[]string{"an HTML form", "POST", "/v2/clock/reset", "", "403 needs the header", "X-Requested-With", ""},
		[]string{"logout by an HTML form", "POST", "/logout", "", "403 needs the header", "X-Requested-With", ""},
		[]string{"logout", "POST", "/console/logout", "", "204"},
		anonymous,
		[]string{"form login", "POST", "/login", "username=ada&password=secret", "204"}, me,
	)
	another, _ := s.browse(APIOptions{Protected: true}) // simulates a restart
	another.Jar = b.Jar
	another.runSteps(me)
	now = now.Add(sessionIdleTimeout + time.Second)
	b.runSteps(anonymous, login, me)
	for range 4 {
		now = now.Add(sessionIdleTimeout - time.Second)
		_, _, _ = b.send("GET", "/v2/authentication/me", "")
	}
	b.runSteps(anonymous, login, me)
	s.as("ada").runScript(`PUT /users/ada {"password":"other"} -> 200`)
	b.runSteps([]string{"a changed password ends sessions", "GET", "/v2/authentication/me", "",
		"401 the session has ended"})
	if _, header, _ := b.send("GET", "/v2/topology", "", "Sec-Fetch-Dest", "empty"); header.Get("Www-Authenticate") != "" {
		t.Error("a script request received WWW-Authenticate")
	}
}

func TestSessionCountIsLimited(t *testing.T) {
	s := openProtected(t)
	_, sessions := s.browse(APIOptions{Protected: true})
	r, err := http.NewRequest("GET", "/", nil)
	if err != nil {
		t.Fatal(err)
	}
	open := func() (all int) {
		for range s.cluster.Directory().Sessions() {
			all++
		}
		return all
	}
	enter := func(principal string) {
		if p := sessions.startSession(httptest.NewRecorder(), r, identity.Session{Username: principal}); p != nil {
			t.Error(p)
		}
	}
	start := time.Now()
	sessions.now = func() time.Time { return start }
	for range 120 {
		enter("ada")
	}
	if p := sessions.startSession(httptest.NewRecorder(), r, identity.Session{Username: "ada"}); p == nil {
		t.Error("a user can log in more than 120 times in a minute")
	}
	if n := open(); n != 100 {
		t.Errorf("one user has %d sessions, want 100", n)
	}
	const browsers = 16 // concurrent logins share a commit
	var logins sync.WaitGroup
	for first := range browsers {
		logins.Go(func() {
			for i := first; i < globaltables.MaxSessions && !t.Failed(); i += browsers {
				enter(fmt.Sprint(i))
			}
		})
	}
	logins.Wait()
	if n := open(); n != globaltables.MaxSessions {
		t.Errorf("%d sessions are open, want %d", n, globaltables.MaxSessions)
	}
	sessions.now = func() time.Time { return time.Now().Add(maxSessionAge + time.Minute) }
	if enter("ada"); open() != 1 {
		t.Errorf("%d sessions are open a day later, want one", open())
	}
}

func TestSetupRequiresKey(t *testing.T) {
	s := open(t, cluster.Options{Checks: identity.Checks{Authorizations: true}}, APIOptions{Protected: true})
	b, sessions := s.browse(APIOptions{Protected: true})
	sessions.api.SetSetupKey("the-key")
	if _, header, _ := b.send("GET", "/setup?key=the-key", ""); header.Get("Referrer-Policy") != "same-origin" {
		t.Error("over plain HTTP a browser sends the form with the origin null, as if another page had made it")
	}
	const create = `{"username":"eve","password":"x"}`
	b.runSteps(
		[]string{"a new cluster", "GET", "/", "", "303 /setup"},
		[]string{"without the link", "GET", "/setup", "", "403 Setup key required"},
		[]string{"a guess", "GET", "/setup?key=guess", "", "403 Setup key required"},
		[]string{"a guess by the form", "POST", "/setup", "key=guess&username=eve&password=x", "403 Setup key required"},
		[]string{"a guess by the API", "POST", "/v2/setup/user", create, "403 requires the setup key"},
		[]string{"the API with a wrong key", "POST", "/v2/setup/user", create, "403 requires the setup key", setupKeyHeader,
			"guess"},
		[]string{"the link", "GET", "/setup?key=the-key", "", `200 value="the-key"`},
		[]string{"from another origin", "POST", "/setup", "key=the-key&username=eve&password=x", "403 another origin",
			"Sec-Fetch-Site", "cross-site"},
		[]string{"no password", "POST", "/setup", "key=the-key&username=ada", "400 A password is required"},
		[]string{"invalid username", "POST", "/setup", "key=the-key&username=%3Cb%3E&password=x", "400 &lt;b&gt;"},
		[]string{"the first administrator", "POST", "/setup", "key=the-key&username=ada&password=secret", "303 /"},
		[]string{"is logged in", "GET", "/v2/authentication/me", "", `200 "roles":["admin"]`},
		[]string{"the link is used up", "GET", "/setup?key=the-key", "", "303 /"},
		[]string{"for the API too", "POST", "/v2/setup/user", create, "403 already has an administrator", setupKeyHeader,
			"the-key"},
	)
}

func TestSafeReturnURLPreventsOpenRedirects(t *testing.T) {
	for to, want := range map[string]string{
		"/tasks?a=b":                            "/tasks?a=b",
		"":                                      "/",
		"https://evil.example.com":              "/",
		"//evil.example.com":                    "/",
		"/\\evil.example.com":                   "/",
		"/\t/evil.example.com":                  "/",
		"javascript:alert(1)":                   "/",
		"tasks":                                 "/",
		"/" + strings.Repeat("x", maxReturnURL): "/",
	} {
		if got := safeReturnURL(to); got != want {
			t.Errorf("%q leads to %q", to, got)
		}
	}
	if u, err := url.Parse(safeReturnURL("/a%0d%0aSet-Cookie:x")); err != nil || u.Host != "" {
		t.Error(u, err)
	}
}
