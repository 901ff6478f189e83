package rest

import (
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// loginTester tries passwords with a fixed clock and counts hash comparisons.
type loginTester struct {
	*passwordVerifier
	t       *testing.T
	address string
	hashed  int
}

func newLoginTester(t *testing.T, s *testServer) *loginTester {
	g := &loginTester{
		passwordVerifier: newPasswordVerifier(s.cluster.Directory, slog.New(slog.DiscardHandler)),
		t:                t,
		address:          "192.0.2.1:99",
	}
	g.compare = func(hash []byte, password string) bool { g.hashed++; return identity.VerifyPassword(hash, password) }
	g.now = func() time.Time { return time.Unix(0, 0) }
	return g
}

// try returns the authenticated username, or the status and detail of the failure.
func (g *loginTester) try(username, password string) string {
	r, err := http.NewRequest("GET", "/", nil)
	if err != nil {
		g.t.Fatal(err)
	}
	r.SetBasicAuth(username, password)
	r.RemoteAddr = g.address
	principal, problem := g.authenticate(r)
	if problem == nil {
		return principal.ID
	}
	return fmt.Sprint(problem.Status, " ", problem.Detail)
}

func TestWrongPasswordsLockLoginForOneMinute(t *testing.T) {
	g := newLoginTester(t, openProtected(t))
	for i := range maxFailures {
		for _, username := range []string{"ada", "unknown"} {
			if got := g.try(username, fmt.Sprint("wrong", i)); got != "401 username or password is wrong" {
				t.Errorf("%s: %s", username, got)
			}
		}
	}
	if g.hashed != 2*maxFailures { // hashing dominates the response time
		t.Errorf("%d passwords were compared, so timing reveals which users exist", g.hashed)
	}
	for _, username := range []string{"ada", "unknown"} {
		if got := g.try(username, "secret"); !strings.Contains(got, "too many attempts") {
			t.Errorf("%s is not locked: %s", username, got)
		}
	}
	g.now = func() time.Time { return time.Unix(0, 0).Add(failureWindow) }
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("a minute later: %s", got)
	}
	if got := g.try("ada", "wrong"); got == "ada" {
		t.Error("after the right password a wrong one is accepted")
	}
}

func TestCachedStrongPasswordSurvivesLockout(t *testing.T) {
	s := openProtected(t)
	const long = "n7Qd-2vXe-9pLw-4kTz"
	s.as("ada").runScript(`POST /users {"username":"worker","password":"` + long + `"} -> 201`)
	g := newLoginTester(t, s)
	for range 2 * maxFailures {
		if got := g.try("worker", "old"); got != "401 username or password is wrong" {
			t.Fatal(got)
		}
	}
	if g.hashed != 1 {
		t.Errorf("the same wrong password was hashed %d times", g.hashed)
	}
	for _, principal := range [][2]string{{"worker", long}, {"ada", "secret"}} {
		if got := g.try(principal[0], principal[1]); got != principal[0] {
			t.Fatal(got)
		}
		for i := range maxFailures {
			g.try(principal[0], fmt.Sprint("wrong", i))
		}
	}
	hashed := g.hashed
	if got := g.try("worker", long); got != "worker" {
		t.Errorf("the worker is locked out: %s", got)
	}
	if got := g.try("ada", "secret"); !strings.Contains(got, "too many attempts") {
		t.Errorf("a short password can be guessed without a limit: %s", got)
	}
	if got := g.try("worker", long+"!"); !strings.Contains(got, "too many attempts") || g.hashed != hashed {
		t.Errorf("guesses are hashed while the user is locked: %s", got)
	}
}

func TestConcurrentLoginsAreLimited(t *testing.T) {
	g := newLoginTester(t, openProtected(t))
	if got := g.try("ada", "secret"); got != "ada" {
		t.Fatal(got)
	}
	flood := func(address string) (waiting int) {
		for {
			a := loginAttempt{loginSource: loginSource{fmt.Sprint(waiting), address}}
			if known, _ := g.begin(a); known != attemptNew {
				return waiting
			}
			waiting++
		}
	}
	if n := flood("192.0.2.1"); n != maxChecksPerAddress {
		t.Errorf("%d logins of one address wait, want %d", n, maxChecksPerAddress)
	}
	if got := g.try("eve", "x"); !strings.HasPrefix(got, "503 too many logins") {
		t.Errorf("one more gets %s", got)
	}
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("a cached login gets %s", got)
	}
	g.address = "[2001:db8::1]:99"
	if got := g.try("ada", "other"); !strings.HasPrefix(got, "401") {
		t.Errorf("another address gets %s", got)
	}
	all := maxChecksPerAddress
	for i := range maxChecks {
		all += flood(fmt.Sprint("198.51.100.", i))
	}
	if all != maxChecks {
		t.Errorf("%d logins wait, want %d", all, maxChecks)
	}
	if got := g.try("eve", "x"); !strings.HasPrefix(got, "503") {
		t.Errorf("one more gets %s", got)
	}
}
