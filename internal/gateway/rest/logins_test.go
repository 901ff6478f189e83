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

// guesser tries passwords, from one address unless told another, at a time that stands still.
type guesser struct {
	*logins
	t       *testing.T
	address string
	hashed  int
}

func guessing(t *testing.T, s *site) *guesser {
	g := &guesser{logins: newLogins(s.cluster.Directory, slog.New(slog.DiscardHandler)), t: t, address: "192.0.2.1:99"}
	g.compare = func(hash []byte, password string) bool { g.hashed++; return identity.VerifyPassword(hash, password) }
	g.now = func() time.Time { return time.Unix(0, 0) }
	return g
}

// try gives who is logged in, or why nobody is.
func (g *guesser) try(username, password string) string {
	r, err := http.NewRequest("GET", "/", nil)
	if err != nil {
		g.t.Fatal(err)
	}
	r.SetBasicAuth(username, password)
	r.RemoteAddr = g.address
	who, problem := g.authenticate(r)
	if problem == nil {
		return who.ID
	}
	return fmt.Sprint(problem.Status, " ", problem.Detail)
}

// TestGuessingPasswords ends after ten attempts, and goes on a minute later.
func TestGuessingPasswords(t *testing.T) {
	g := guessing(t, protected(t))
	for i := range maxFailures {
		for _, username := range []string{"ada", "nobody"} {
			if got := g.try(username, fmt.Sprint("wrong", i)); got != "401 username or password is wrong" {
				t.Errorf("%s: %s", username, got)
			}
		}
	}
	if g.hashed != 2*maxFailures { // which takes nearly all of the time
		t.Errorf("%d passwords were compared, so an answer tells by its time who exists", g.hashed)
	}
	for _, username := range []string{"ada", "nobody"} {
		if got := g.try(username, "secret"); !strings.Contains(got, "too many attempts") {
			t.Errorf("%s goes on guessing: %s", username, got)
		}
	}
	g.now = func() time.Time { return time.Unix(0, 0).Add(failureSpan) }
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("a minute later: %s", got)
	}
	if got := g.try("ada", "wrong"); got == "ada" {
		t.Error("after the right password any other is right")
	}
}

// TestAWorkerIsNotLockedOut by a stranger behind the same proxy, nor by another worker with an old password.
func TestAWorkerIsNotLockedOut(t *testing.T) {
	s := protected(t)
	const long = "n7Qd-2vXe-9pLw-4kTz"
	s.as("ada").walk(`POST /users {"username":"worker","password":"` + long + `"} -> 201`)
	g := guessing(t, s)
	for range 2 * maxFailures {
		if got := g.try("worker", "old"); got != "401 username or password is wrong" {
			t.Fatal(got)
		}
	}
	if g.hashed != 1 {
		t.Errorf("the same wrong password was hashed %d times", g.hashed)
	}
	for _, who := range [][2]string{{"worker", long}, {"ada", "secret"}} {
		if got := g.try(who[0], who[1]); got != who[0] {
			t.Fatal(got)
		}
		for i := range maxFailures {
			g.try(who[0], fmt.Sprint("wrong", i))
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

// TestAFloodOfLogins has so many waiting, in all and from one address, and tells the others to come again. Who was there before notices nothing.
func TestAFloodOfLogins(t *testing.T) {
	g := guessing(t, protected(t))
	if got := g.try("ada", "secret"); got != "ada" {
		t.Fatal(got)
	}
	flood := func(address string) (waiting int) {
		for {
			a := attempt{caller: caller{fmt.Sprint(waiting), address}}
			if known, _ := g.begin(a); known != isNew {
				return waiting
			}
			waiting++
		}
	}
	if n := flood("192.0.2.1"); n != maxChecksFrom {
		t.Errorf("%d logins of one address wait, want %d", n, maxChecksFrom)
	}
	if got := g.try("eve", "x"); !strings.HasPrefix(got, "503 too many others") {
		t.Errorf("one more gets %s", got)
	}
	if got := g.try("ada", "secret"); got != "ada" {
		t.Errorf("who is known gets %s", got)
	}
	g.address = "[2001:db8::1]:99"
	if got := g.try("ada", "other"); !strings.HasPrefix(got, "401") {
		t.Errorf("somebody from elsewhere gets %s", got)
	}
	all := maxChecksFrom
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
