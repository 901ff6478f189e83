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

// Limits on the work that unauthenticated clients can cause.
const (
	maxFailures     = 10 // distinct wrong passwords per user and address in a failureWindow
	failureWindow   = time.Minute
	maxCacheEntries = 10_000 // for each of the success and failure caches
	// maxChecks limits running and queued password checks; maxChecksPerAddress limits those of one address.
	maxChecks, maxChecksPerAddress = 64, 16
	// strongPasswordLength is the length in bytes from which a cached password is accepted during a lockout. Cache lookups
	// are not throttled, so shorter passwords could be guessed that way.
	strongPasswordLength = 16

	lockoutDetail = "too many attempts with a wrong password; wait a minute before the next one"
)

// passwordVerifier checks passwords, caches the results and throttles guessing.
type passwordVerifier struct {
	directory func() *identity.Directory
	now       func() time.Time
	slots     chan struct{} // limits hashing (about 50 ms each) to half the CPUs
	secret    []byte        // per-process HMAC key for passwordDigest
	logger    *slog.Logger
	compare   func(hash []byte, password string) bool

	mu              sync.Mutex
	verified        map[passwordDigest]bool // cache of correct passwords
	failures        map[loginSource]failures
	checks          map[loginAttempt]chan struct{} // checks in progress; closed when finished
	checksByAddress map[string]int                 // number of checks in progress
}

// passwordDigest is a cache key: an HMAC of a password and the stored hash it was compared with.
type passwordDigest [sha256.Size]byte

// loginSource is the key by which failed logins are counted.
type loginSource struct{ username, address string }

type loginAttempt struct {
	loginSource
	password passwordDigest
	isStrong bool
}

// failures holds the wrong passwords from one loginSource in the current failureWindow.
type failures struct {
	wrong []passwordDigest
	since time.Time
}

func newPasswordVerifier(directory func() *identity.Directory, logger *slog.Logger) *passwordVerifier {
	l := &passwordVerifier{
		directory:       directory,
		logger:          logger,
		now:             time.Now,
		slots:           make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)),
		secret:          make([]byte, 32),
		compare:         identity.VerifyPassword,
		verified:        map[passwordDigest]bool{},
		failures:        map[loginSource]failures{},
		checks:          map[loginAttempt]chan struct{}{},
		checksByAddress: map[string]int{},
	}
	_, _ = rand.Read(l.secret) // never fails
	return l
}

// dummyHash is compared for unknown users, so that timing does not reveal which users exist.
var dummyHash = sync.OnceValue(func() []byte { return identity.HashPassword("unknown") })

// authenticate verifies the Basic credentials of a request.
func (l *passwordVerifier) authenticate(r *http.Request) (principal identity.Principal, _ *Problem) {
	username, password, ok := r.BasicAuth()
	if !ok {
		return principal, unauthorized("the Authorization header must use the Basic scheme with username and password")
	}
	user, problem := l.login(r, username, password)
	if problem == nil {
		principal.Ref = identity.Ref{Type: identity.TypeUser, ID: user.Username}
	}
	return principal, problem
}

// attemptState is the state of a login attempt before any hashing.
type attemptState int

const (
	attemptNew       attemptState = iota // the caller must check the password
	attemptCorrect                       // the password is cached as correct
	attemptWrong                         // the password is cached as wrong
	attemptLocked                        // too many wrong passwords were tried
	attemptThrottled                     // too many checks are running or queued
	attemptPending                       // the caller must wait for a running check
)

// login verifies a password and returns the user. It takes equally long for unknown users.
func (l *passwordVerifier) login(r *http.Request, username, password string) (*identity.User, *Problem) {
	user, hash := l.directory().User(username), dummyHash()
	if user != nil {
		hash = user.Password
	}
	a := loginAttempt{
		loginSource{username, clientAddress(r)},
		l.digest(hash, password),
		len(password) >= strongPasswordLength,
	}
	for r.Context().Err() == nil {
		switch known, done := l.begin(a); known {
		case attemptNew:
			l.check(r.Context(), a, func() bool { return l.compare(hash, password) && user != nil })
		case attemptPending:
			select {
			case <-done:
			case <-r.Context().Done():
			}
		case attemptCorrect:
			return user, nil
		case attemptWrong:
			return nil, unauthorized("username or password is wrong")
		case attemptLocked:
			return nil, unauthorized(lockoutDetail)
		case attemptThrottled:
			return nil, resourceExhausted("too many logins are in progress; retry in a second")
		}
	}
	return nil, resourceExhausted("the client disconnected before its password was checked")
}

func (l *passwordVerifier) digest(hash []byte, password string) passwordDigest {
	digest := hmac.New(sha256.New, l.secret)
	digest.Write(hash)
	digest.Write([]byte(password))
	return passwordDigest(digest.Sum(nil))
}

// clientAddress returns the address used for throttling: an IPv4 address or an IPv6 /64 network.
func clientAddress(r *http.Request) string {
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

// begin returns the state of an attempt and registers a new one. For attemptPending it also returns a channel to wait
// on.
func (l *passwordVerifier) begin(a loginAttempt) (attemptState, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.failuresOf(a.loginSource)
	locked := len(f.wrong) >= maxFailures
	switch {
	case l.verified[a.password] && (a.isStrong || !locked):
		return attemptCorrect, nil
	case slices.Contains(f.wrong, a.password):
		return attemptWrong, nil // repeating an outdated password does not count as guessing
	case locked:
		return attemptLocked, nil
	case l.checks[a] != nil:
		return attemptPending, l.checks[a]
	case len(l.checks) >= maxChecks || l.checksByAddress[a.address] >= maxChecksPerAddress:
		return attemptThrottled, nil
	}
	l.checks[a] = make(chan struct{})
	l.checksByAddress[a.address]++
	return attemptNew, nil
}

// check waits for a hashing slot, compares the password and caches the result. It gives up if ctx is done first.
func (l *passwordVerifier) check(ctx context.Context, a loginAttempt, compare func() bool) {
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
	if l.checksByAddress[a.address]--; l.checksByAddress[a.address] == 0 {
		delete(l.checksByAddress, a.address)
	}
	switch {
	case right:
		if len(l.verified) >= maxCacheEntries {
			clear(l.verified)
		}
		l.verified[a.password] = true
	case compared:
		l.recordFailure(a)
	}
}

func (l *passwordVerifier) failuresOf(c loginSource) failures {
	f := l.failures[c]
	if now := l.now(); now.Sub(f.since) >= failureWindow {
		return failures{since: now}
	}
	return f
}

func (l *passwordVerifier) recordFailure(a loginAttempt) {
	f := l.failuresOf(a.loginSource)
	if f.wrong = append(f.wrong, a.password); len(f.wrong) == maxFailures {
		l.logger.Warn("Login is temporarily locked after too many wrong passwords.", "username", a.username, "address",
			a.address)
	}
	if len(l.failures) >= maxCacheEntries {
		clear(l.failures)
	}
	l.failures[a.loginSource] = f
}
