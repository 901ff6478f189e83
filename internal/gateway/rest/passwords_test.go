package rest

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/fairshare"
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
	if got := g.try("worker", long); got != "worker" {
		t.Errorf("the worker is locked out: %s", got)
	}
	g.address = "192.0.2.2:99"
	for i := range maxFailures {
		g.try("worker", fmt.Sprint("wrong", i))
	}
	if got := g.try("worker", long); !strings.Contains(got, "too many attempts") {
		t.Errorf("an address that never had the password can guess it without a limit: %s", got)
	}
	g.address = "192.0.2.1:99"
	hashed := g.hashed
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
			a := loginAttempt{loginSource: loginSource{fmt.Sprint(waiting), fairshare.AddressKey(address+":1", nil)}}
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

// TestUncheckedGuessesCount never lets a guess reach the hash comparison. The missing immediate success still tells the
// client that the guess is not the cached password.
func TestUncheckedGuessesCount(t *testing.T) {
	s := openProtected(t)
	for name, guess := range map[string]func(*loginTester, loginAttempt){
		"abandoned": func(g *loginTester, a loginAttempt) {
			if state, _ := g.begin(a); state != attemptNew {
				t.Fatalf("the attempt has the state %d", state)
			}
			gone, cancel := context.WithCancel(t.Context())
			cancel()
			g.check(gone, a, func() bool { panic("there is no hashing slot") })
		},
		"refused": func(g *loginTester, a loginAttempt) {
			g.checksByAddress[a.address] = maxChecksPerAddress
			if state, _ := g.begin(a); state != attemptThrottled {
				t.Fatalf("the attempt has the state %d", state)
			}
		},
	} {
		g := newLoginTester(t, s)
		var log strings.Builder
		g.logger = slog.New(slog.NewTextHandler(&log, nil))
		g.try("ada", "secret")
		g.slots = nil
		for i := range maxFailures {
			if got := g.try("ada", "secret"); got != "ada" {
				t.Fatalf("after %d %s guesses: %s", i, name, got)
			}
			source := loginSource{"ada", fairshare.AddressKey(g.address, nil)}
			guess(g, loginAttempt{loginSource: source, password: passwordDigest{byte(i)}})
		}
		if got := g.try("ada", "secret"); !strings.Contains(got, "too many attempts") {
			t.Errorf("%s guesses cause no lockout: %s", name, got)
		}
		if !strings.Contains(log.String(), "username=ada address=192.0.2.1") {
			t.Errorf("%s guesses are logged as %q", name, log.String())
		}
	}
}

func TestInventedUsernamesDoNotLockOutKnownUsers(t *testing.T) {
	g := newLoginTester(t, openProtected(t))
	g.try("ada", "secret")
	for i := range 2 * maxUsernamesPerAddress {
		g.begin(loginAttempt{loginSource: loginSource{fmt.Sprint(i), fairshare.AddressKey(g.address, nil)}})
	}
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("a user who has logged in from the address gets %s", got)
	}
	if got := g.try("another", "secret"); !strings.Contains(got, "too many attempts") {
		t.Errorf("another username gets %s", got)
	}
}

func TestOtherUsernamesDoNotEndALockout(t *testing.T) {
	g := newLoginTester(t, openProtected(t))
	g.try("ada", "secret")
	address := fairshare.AddressKey(g.address, nil)
	for i := range maxFailures {
		g.begin(loginAttempt{loginSource: loginSource{"ada", address}, password: passwordDigest{byte(i)}})
	}
	for i := range 2 * maxTrackedUsernames {
		g.begin(loginAttempt{loginSource: loginSource{fmt.Sprint(i), address}})
	}
	if got := g.try("ada", "secret"); !strings.Contains(got, "too many attempts") {
		t.Errorf("the lockout has ended: %s", got)
	}
	g.address = "192.0.2.2:99"
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("another address gets %s", got)
	}
	for i := range 2 * maxTrackedUsernames {
		from := netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(i >> 16), byte(i >> 8), byte(i)}), 32)
		g.begin(loginAttempt{loginSource: loginSource{"ada", from}})
	}
	if n := len(g.guesses.byAddress); n > maxTrackedUsernames {
		t.Errorf("the guesses of %d addresses are kept", n)
	}
}
