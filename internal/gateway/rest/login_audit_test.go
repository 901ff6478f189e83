package rest

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// expectLoginEntries compares the entries about logins, in any order, with "ACTOR|ENTITY|RESULT|DESCRIPTION" lines.
func expectLoginEntries(t *testing.T, api *API, want ...string) {
	t.Helper()
	if _, err := api.cluster.WaitIdle(t.Context()); err != nil { // failures are written in the background
		t.Fatal(err)
	}
	everything := search.FromRequest(&contract.AuditLogSearchQueryRequest{}) // a page has 100 entries
	_, entries, err := runSearch(t.Context(), api, everything, api.unrestricted.Audits, toAudit)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, e := range entries {
		if e.OperationType == "UNKNOWN" && e.EntityType == "USER" && e.Category == "ADMIN" {
			got = append(got,
				fmt.Sprintf("%s|%s|%s|%s", e.ActorID.Value(), e.EntityKey, e.Result, e.EntityDescription.Value()))
		}
	}
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		t.Errorf("got the entries\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func basicAuthStep(username, password, want string) []string {
	r := http.Request{Header: http.Header{}}
	r.SetBasicAuth(username, password)
	return []string{"basic authentication", "GET", "/v2/topology", "", want,
		"Authorization", r.Header.Get("Authorization")}
}

func TestPasswordLoginsAreAudited(t *testing.T) {
	s := openProtected(t)
	b, sessions := s.browse(APIOptions{Protected: true})
	b.page = false
	b.runSteps(
		basicAuthStep("ada", "secret", "200"),
		basicAuthStep("ada", "outdated", "401"),
		basicAuthStep("ada", "outdated", "401"),
		loginStep("ada", "wrong", "401 username or password is wrong"),
		loginStep("my-password\n", "ada", "401 username or password is wrong"),
		loginStep("ada", "secret", "204"),
		passwordStep("guess", "next", "403"),
		[]string{"logout", "POST", "/console/logout", "", "204"},
	)
	expectLoginEntries(t, sessions.api,
		"|ada|FAIL|failed login from 127.0.0.1: wrong password",
		"|ada|FAIL|failed login from 127.0.0.1: wrong password",
		"||FAIL|failed login from 127.0.0.1: unknown user",
		"ada|ada|SUCCESS|login from 127.0.0.1",
		"ada|ada|FAIL|failed login from 127.0.0.1: wrong current password",
		"ada|ada|SUCCESS|logout from 127.0.0.1")
	s.as("ada").runScript(`POST /audit-logs/search {"filter":{"operationType":"UPDATE"}} -> 200 "totalItems":0`)
}

func TestLoginOfADisabledUserIsAudited(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	disable := &globaltables.DisableUser{}
	disable.User.Username = "bo"
	if _, err := s.cluster.Execute(t.Context(), identity.Principal{Ref: identity.Ref{Type: "USER", ID: "ada"}},
		disable); err != nil {
		t.Fatal(err)
	}
	b, sessions := s.browse(APIOptions{Protected: true})
	b.runSteps(loginStep("bo", "secret", "403"))
	b.runSteps(basicAuthStep("bo", "secret", "401"))
	const entry = "|bo|FAIL|failed login from 127.0.0.1: disabled user"
	expectLoginEntries(t, sessions.api, entry, entry)
}

func TestWrongPasswordsAreNotAuditedWithoutAuthentication(t *testing.T) {
	b, sessions := openProtected(t).browse(APIOptions{})
	b.runSteps(basicAuthStep("demo", "demo", "200"))
	expectLoginEntries(t, sessions.api)
}

func TestFloodOfFailedLoginsHidesNoLockoutOrLogin(t *testing.T) {
	b, sessions := openProtected(t).browse(APIOptions{Protected: true})
	sessions.api.passwords.compare = func(_ []byte, password string) bool { return password == "secret" }
	start := time.Now()
	sessions.api.passwords.now = func() time.Time { return start }
	r := httptest.NewRequest("GET", "/", nil)
	r.RemoteAddr = "[2001:db8::7]:99"
	guess := func(username string, passwords int) {
		for i := range passwords {
			sessions.api.passwords.login(r, username, fmt.Sprint("wrong", i))
		}
	}
	for i := range 30 {
		guess(fmt.Sprint("locked", i), maxFailures)
	}
	guess("ada", 3*maxFailures)
	for i := range maxUsernamesPerAddress {
		guess(fmt.Sprint("invented", i), 1)
	}
	b.runSteps(loginStep("ada", "secret", "204"))
	expectLoginEntries(t, sessions.api, slices.Concat(
		slices.Repeat([]string{
			"||FAIL|failed login from 2001:db8::7: unknown user",
			"||FAIL|lockout from 2001:db8::7: too many wrong passwords",
		}, 20),
		slices.Repeat([]string{"|ada|FAIL|failed login from 2001:db8::7: wrong password"}, 10),
		[]string{
			"|ada|FAIL|lockout from 2001:db8::7: too many wrong passwords",
			"||FAIL|address lockout from 2001:db8::7: too many usernames",
			"ada|ada|SUCCESS|login from 127.0.0.1",
		})...)
}

func TestDisconnectingDoesNotHideAFailedLogin(t *testing.T) {
	api := NewAPI(openProtected(t).cluster, APIOptions{Protected: true})
	ctx, disconnect := context.WithCancel(t.Context())
	defer disconnect()
	api.passwords.compare = func([]byte, string) bool { disconnect(); return false }
	r := httptest.NewRequestWithContext(ctx, "GET", "/", nil)
	api.passwords.login(r, "ada", "wrong")
	expectLoginEntries(t, api, "|ada|FAIL|failed login from 192.0.2.1: wrong password")
}

func TestProviderLoginsAreAudited(t *testing.T) {
	s, provider, o := openWithProvider(t, oidc.Config{UsernameClaim: "preferred_username"})
	b, sessions := s.browse(o)
	provider.QueueUser(&mockoidc.MockUser{Subject: "1", PreferredUsername: "ada"})
	address := "/console/login"
	for range 3 { // to the provider, to the callback, to the console
		_, header, _ := b.send("GET", address, "")
		address = header.Get("Location")
	}
	b.runSteps([]string{"a forged callback", "GET", "/sso-callback?error=chosen-text", "", "401"})
	expectLoginEntries(t, sessions.api,
		"ada|ada|SUCCESS|login from 127.0.0.1",
		"||FAIL|failed login from 127.0.0.1: no valid response of the identity provider")
}
