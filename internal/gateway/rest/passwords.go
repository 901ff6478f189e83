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
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/fairshare"
)

// Limits on the work that unauthenticated clients can cause.
const (
	maxCacheEntries = 10_000 // for each cache of correct passwords
	// maxChecks limits running and queued password checks; maxChecksPerAddress limits those of one address.
	maxChecks, maxChecksPerAddress = 64, 16
	// strongPasswordLength is the length in bytes from which a password stays valid during a lockout, at an address that
	// has used it before. Those lookups are not throttled, so shorter passwords could be guessed that way.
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
	onFailure func(r *http.Request, actor identity.Principal, failure audit.RecordLogin)

	mu              sync.Mutex
	verified        map[passwordDigest]bool // cache of correct passwords
	exempt          map[loginAttempt]bool   // successful logins with a strong password
	loggedIn        map[loginSource]bool    // sources of successful logins
	guesses         guessTable
	checks          map[loginAttempt]chan struct{} // checks in progress; closed when finished
	checksByAddress map[netip.Prefix]int           // number of checks in progress
}

// passwordDigest is a cache key: an HMAC of a password and the stored hash it was compared with.
type passwordDigest [sha256.Size]byte

type loginAttempt struct {
	loginSource
	password passwordDigest
	isStrong bool
}

func newPasswordVerifier(directory func() *identity.Directory, logger *slog.Logger) *passwordVerifier {
	l := &passwordVerifier{
		directory:       directory,
		logger:          logger,
		now:             time.Now,
		slots:           make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)),
		secret:          make([]byte, 32),
		compare:         identity.VerifyPassword,
		onFailure:       func(*http.Request, identity.Principal, audit.RecordLogin) {},
		verified:        map[passwordDigest]bool{},
		exempt:          map[loginAttempt]bool{},
		loggedIn:        map[loginSource]bool{},
		guesses:         newGuessTable(),
		checks:          map[loginAttempt]chan struct{}{},
		checksByAddress: map[netip.Prefix]int{},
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
		return principal, unauthorized(
			"the Authorization header must use the Basic scheme with username and password, or Bearer with an API token")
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

// login is verify for a client that is not authenticated yet.
func (l *passwordVerifier) login(r *http.Request, username, password string) (*identity.User, *Problem) {
	return l.verify(r, identity.Principal{}, username, password)
}

// verify checks a password that actor has sent, and returns the user. It takes equally long for unknown users.
func (l *passwordVerifier) verify(
	r *http.Request, actor identity.Principal, username, password string,
) (*identity.User, *Problem) {
	user, hash := l.directory().User(username), dummyHash()
	if user != nil {
		hash = user.Password
	}
	a := loginAttempt{
		loginSource{username, fairshare.AddressKey(r.RemoteAddr, nil)},
		l.digest(hash, password),
		len(password) >= strongPasswordLength,
	}
	state, isGuess := l.resolve(r.Context(), a, func() bool { return l.compare(hash, password) && user != nil })
	if state == attemptCorrect {
		return user, nil
	}
	failure := audit.RecordLogin{Event: audit.FailedLogin, Reason: failureReason(state, user, actor)}
	if user != nil {
		failure.Username = user.Username
	}
	if isGuess {
		l.onFailure(r, actor, failure)
	}
	l.reportLockout(r, actor, a.loginSource, failure.Username)
	switch state {
	case attemptWrong:
		return nil, unauthorized("username or password is wrong")
	case attemptLocked:
		return nil, unauthorized(lockoutDetail)
	case attemptThrottled:
		return nil, resourceExhausted("too many logins are in progress; retry in a second")
	}
	return nil, resourceExhausted("the client disconnected before its password was checked")
}

// resolve returns the final state of an attempt, or attemptPending if ctx is done first. isGuess is false if the
// password is already known to be wrong, is being checked for another request, or was refused by the lockout.
func (l *passwordVerifier) resolve(
	ctx context.Context, a loginAttempt, compare func() bool,
) (state attemptState, isGuess bool) {
	for ctx.Err() == nil {
		switch state, done := l.begin(a); state {
		case attemptNew:
			isGuess = true
			if l.check(ctx, a, compare) == guessWrong {
				return attemptWrong, true
			}
		case attemptPending:
			select {
			case <-done:
			case <-ctx.Done():
			}
		default:
			return state, isGuess || state == attemptThrottled
		}
	}
	return attemptPending, isGuess
}

// failureReason returns the reason of a failed attempt for the audit log. user is nil if it does not exist.
func failureReason(state attemptState, user *identity.User, actor identity.Principal) string {
	switch {
	case user == nil:
		return "unknown user"
	case state != attemptWrong:
		return "password check not completed"
	case actor.ID != "":
		return "wrong current password"
	}
	return "wrong password"
}

// reportLockout calls onFailure if source or its address is locked, once per lockout. username is empty if the user
// does not exist.
func (l *passwordVerifier) reportLockout(
	r *http.Request, actor identity.Principal, source loginSource, username string,
) {
	l.mu.Lock()
	isUsernameLocked, isAddressLocked := l.guesses.takeNewLockouts(source)
	l.mu.Unlock()
	if isUsernameLocked {
		l.onFailure(r, actor,
			audit.RecordLogin{Event: audit.Lockout, Username: username, Reason: "too many wrong passwords"})
	}
	if isAddressLocked {
		l.onFailure(r, actor, audit.RecordLogin{Event: audit.AddressLockout, Reason: "too many usernames"})
	}
}

func (l *passwordVerifier) digest(hash []byte, password string) passwordDigest {
	digest := hmac.New(sha256.New, l.secret)
	digest.Write(hash)
	digest.Write([]byte(password))
	return passwordDigest(digest.Sum(nil))
}

// begin returns the state of an attempt and registers a new one. For attemptPending it also returns a channel to wait
// on.
//
// A password counts towards the lockout from its arrival until it proves correct. Any response other than an immediate
// success shows that a password is not the cached one, so refused and abandoned checks are guesses too.
func (l *passwordVerifier) begin(a loginAttempt) (attemptState, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.exempt[a] {
		return attemptCorrect, nil
	}
	now := l.now()
	tried, isAddressFull := l.guesses.lookup(a.loginSource, now)
	// Invented usernames must not lock out the users who share the address.
	isLocked := len(tried) >= maxFailures || isAddressFull && !l.loggedIn[a.loginSource]
	guess, isCounted := tried[a.password]
	switch {
	case guess == guessWrong:
		return attemptWrong, nil // repeating an outdated password does not count as guessing
	case isLocked && !isCounted:
		return attemptLocked, nil
	case l.verified[a.password]:
		l.guesses.remove(a.loginSource, a.password)
		addToCache(l.loggedIn, a.loginSource)
		if a.isStrong {
			addToCache(l.exempt, a)
		}
		return attemptCorrect, nil
	}
	if !isCounted && l.guesses.add(a.loginSource, a.password, now) == maxFailures {
		l.logger.Warn("Login is temporarily locked after too many wrong passwords.",
			"username", engine.TruncateMessage(a.username), "address", a.address.Addr().String())
	}
	switch {
	case l.checks[a] != nil:
		return attemptPending, l.checks[a]
	case len(l.checks) >= maxChecks || l.checksByAddress[a.address] >= maxChecksPerAddress:
		return attemptThrottled, nil
	}
	l.checks[a] = make(chan struct{})
	l.checksByAddress[a.address]++
	return attemptNew, nil
}

// check waits for a hashing slot, compares the password and caches the result. It gives up if ctx is done first. It
// returns guessWrong only if the comparison has failed.
func (l *passwordVerifier) check(ctx context.Context, a loginAttempt, compare func() bool) guessState {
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
	if right {
		addToCache(l.verified, a.password)
	}
	if right || !compared {
		return guessUnconfirmed
	}
	// If the window has ended meanwhile, the next call of begin counts the password again.
	tried, _ := l.guesses.lookup(a.loginSource, l.now())
	if _, isCounted := tried[a.password]; isCounted {
		tried[a.password] = guessWrong
	}
	return guessWrong
}

func addToCache[K comparable](cache map[K]bool, key K) {
	if len(cache) >= maxCacheEntries {
		clear(cache)
	}
	cache[key] = true
}
