package rest

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"log/slog"
	"net/http"
	"net/netip"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// The bounds of what strangers can make the server do.
const (
	maxFailures = 10 // different wrong passwords for one user from one address, in a failureSpan
	failureSpan = time.Minute
	maxKnown    = 10_000 // passwords that were right lately, and pairs of user and address that failed
	// maxChecks bounds the passwords that are hashed or wait for it, and maxChecksFrom those of one address.
	maxChecks, maxChecksFrom = 64, 16
	// unguessable is the length in bytes from which on a password that was right lately passes while its user is locked. A shorter one does not: as
	// nothing is hashed for it, somebody could try as many as the server answers requests.
	unguessable = 16
)

// logins asks everybody who they are.
type logins struct {
	directory func() *identity.Directory
	now       func() time.Time
	slots     chan struct{} // hashing takes a processor for some 50 ms: never all of them
	secret    []byte        // of this process, for what it remembers of passwords
	logger    *slog.Logger
	compare   func(hash []byte, password string) bool

	mu       sync.Mutex
	right    map[passwordDigest]bool // passwords that were right
	failures map[caller]failures
	checks   map[attempt]chan struct{} // under way; closed when there is an answer
	from     map[string]int            // how many of them, by address
}

// passwordDigest is what is remembered of a password, together with the hash that it was checked with.
type passwordDigest [sha256.Size]byte

type caller struct{ username, address string }

type attempt struct {
	caller
	password passwordDigest
	long     bool
}

type failures struct {
	wrong []passwordDigest
	since time.Time
}

func newLogins(directory func() *identity.Directory, logger *slog.Logger) *logins {
	l := &logins{directory: directory, logger: logger, now: time.Now, slots: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)), secret: make([]byte, 32), compare: identity.VerifyPassword,
		right: map[passwordDigest]bool{}, failures: map[caller]failures{}, checks: map[attempt]chan struct{}{}, from: map[string]int{}}
	_, _ = rand.Read(l.secret) // never fails
	return l
}

// nobody's hash is compared where there is no user, so that an answer takes as long as for one that exists.
var nobody = sync.OnceValue(func() []byte { return identity.HashPassword("nobody") })

// authenticate finds out who sent a request with a username and a password.
func (l *logins) authenticate(r *http.Request) (who identity.Principal, _ *Problem) {
	username, password, ok := r.BasicAuth()
	if !ok {
		return who, unauthorized("the Authorization header must be of the kind Basic, with username and password")
	}
	user, problem := l.login(r, username, password)
	if problem == nil {
		who.Ref = identity.Ref{Type: identity.TypeUser, ID: user.Username}
	}
	return who, problem
}

// verdict is what is known of an attempt before anything is hashed.
type verdict int

const (
	isNew verdict = iota // and is to be checked by who asked
	isRight
	isWrong
	isLocked
	isCrowded
	isUnderWay
)

// login finds the user of a password. It takes as long where there is none.
func (l *logins) login(r *http.Request, username, password string) (*identity.User, *Problem) {
	user, hash := l.directory().User(username), nobody()
	if user != nil {
		hash = user.Password
	}
	a := attempt{caller{username, addressOf(r)}, l.digest(hash, password), len(password) >= unguessable}
	for r.Context().Err() == nil {
		switch known, answered := l.begin(a); known {
		case isNew:
			l.check(r.Context(), a, func() bool { return l.compare(hash, password) && user != nil })
		case isUnderWay:
			select {
			case <-answered:
			case <-r.Context().Done():
			}
		case isRight:
			return user, nil
		case isWrong:
			return nil, unauthorized("username or password is wrong")
		case isLocked:
			return nil, unauthorized("too many attempts with a wrong password; wait a minute before the next one")
		case isCrowded:
			return nil, crowded("too many others log in at this moment; try again in a second")
		}
	}
	return nil, crowded("the client left before its password was checked")
}

func (l *logins) digest(hash []byte, password string) passwordDigest {
	digest := hmac.New(sha256.New, l.secret)
	digest.Write(hash)
	digest.Write([]byte(password))
	return passwordDigest(digest.Sum(nil))
}

// addressOf is where a request comes from. Who has one address of IPv6 has all of its network.
func addressOf(r *http.Request) string {
	at, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	address := at.Addr().Unmap().WithZone("")
	if network, err := address.Prefix(64); err == nil {
		return network.String()
	}
	return address.String() // IPv4 has no such prefix
}

// begin tells what is known of an attempt. Where that is nothing it is to be checked: by the caller, or by somebody who is at it already.
func (l *logins) begin(a attempt) (verdict, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.failuresOf(a.caller)
	locked := len(f.wrong) >= maxFailures
	switch {
	case l.right[a.password] && (a.long || !locked):
		return isRight, nil
	case slices.Contains(f.wrong, a.password):
		return isWrong, nil // again: a program with an old password is no guesser
	case locked:
		return isLocked, nil
	case l.checks[a] != nil:
		return isUnderWay, l.checks[a]
	case len(l.checks) >= maxChecks || l.from[a.address] >= maxChecksFrom:
		return isCrowded, nil
	}
	l.checks[a] = make(chan struct{})
	l.from[a.address]++
	return isNew, nil
}

// check hashes a password when it is its turn, and remembers what came of it unless the client left before.
func (l *logins) check(ctx context.Context, a attempt, compare func() bool) {
	compared, right := false, false
	select {
	case l.slots <- struct{}{}:
		compared, right = true, compare()
		<-l.slots
	case <-ctx.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	close(l.checks[a])
	delete(l.checks, a)
	if l.from[a.address]--; l.from[a.address] == 0 {
		delete(l.from, a.address)
	}
	switch {
	case right:
		if len(l.right) >= maxKnown {
			clear(l.right)
		}
		l.right[a.password] = true
	case compared:
		l.failed(a)
	}
}

func (l *logins) failuresOf(c caller) failures {
	f := l.failures[c]
	if now := l.now(); now.Sub(f.since) >= failureSpan {
		return failures{since: now}
	}
	return f
}

func (l *logins) failed(a attempt) {
	f := l.failuresOf(a.caller)
	if f.wrong = append(f.wrong, a.password); len(f.wrong) == maxFailures {
		l.logger.Warn("Somebody tried too many passwords.", "username", a.username, "address", a.address)
	}
	if len(l.failures) >= maxKnown {
		clear(l.failures)
	}
	l.failures[a.caller] = f
}
