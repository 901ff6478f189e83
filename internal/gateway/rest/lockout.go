package rest

import (
	"hash/maphash"
	"net/netip"
	"time"
)

// Limits on guessing passwords.
const (
	maxFailures            = 10   // distinct passwords per username and address in a failureWindow
	maxUsernamesPerAddress = 1000 // usernames with failures in a failureWindow
	maxTrackedUsernames    = 50_000
	failureWindow          = time.Minute
)

// loginSource is the key by which failed logins are counted.
type loginSource struct {
	username string
	address  netip.Prefix
}

// guessState is what is known about a password that counts towards the lockout.
type guessState int

const (
	guessUnconfirmed guessState = iota // its check is running, was refused or was abandoned
	guessWrong
)

// guesses holds the passwords that were tried for one loginSource and are not known to be correct.
type guesses map[passwordDigest]guessState

// guessTable records the guesses of the current failureWindow. One address cannot fill it, and so cannot make it forget
// a lockout. It is not safe for concurrent use.
type guessTable struct {
	seed      maphash.Seed
	byAddress map[netip.Prefix]*addressGuesses
	usernames int // entries in all byUsername maps
}

type addressGuesses struct {
	since      time.Time
	byUsername map[uint64]guesses // by hash, because clients choose the length of a username

	// The lockouts that takeNewLockouts has returned.
	lockedUsernames map[uint64]bool
	isLocked        bool
}

func newGuessTable() guessTable {
	return guessTable{seed: maphash.MakeSeed(), byAddress: map[netip.Prefix]*addressGuesses{}}
}

// lookup returns the guesses of a source, which may be nil, and whether its address can add no further username.
func (t *guessTable) lookup(source loginSource, now time.Time) (tried guesses, isAddressFull bool) {
	t.expire(source.address, now)
	from := t.byAddress[source.address]
	if from == nil {
		return nil, false
	}
	tried = from.byUsername[maphash.String(t.seed, source.username)]
	return tried, tried == nil && len(from.byUsername) >= maxUsernamesPerAddress
}

// add records a guess of a source that is not locked, and returns the number of its guesses.
func (t *guessTable) add(source loginSource, password passwordDigest, now time.Time) int {
	if t.usernames >= maxTrackedUsernames {
		t.makeRoom(now)
	}
	from := t.byAddress[source.address]
	if from == nil {
		from = &addressGuesses{since: now, byUsername: map[uint64]guesses{}, lockedUsernames: map[uint64]bool{}}
		t.byAddress[source.address] = from
	}
	username := maphash.String(t.seed, source.username)
	if from.byUsername[username] == nil {
		from.byUsername[username] = guesses{}
		t.usernames++
	}
	from.byUsername[username][password] = guessUnconfirmed
	return len(from.byUsername[username])
}

// takeNewLockouts reports whether a source and its whole address are locked. It reports each only once per
// failureWindow.
func (t *guessTable) takeNewLockouts(source loginSource) (isUsernameLocked, isAddressLocked bool) {
	from, username := t.byAddress[source.address], maphash.String(t.seed, source.username)
	if from == nil {
		return false, false
	}
	if len(from.byUsername[username]) >= maxFailures && !from.lockedUsernames[username] {
		isUsernameLocked, from.lockedUsernames[username] = true, true
	}
	if len(from.byUsername) >= maxUsernamesPerAddress && !from.isLocked {
		isAddressLocked, from.isLocked = true, true
	}
	return isUsernameLocked, isAddressLocked
}

// remove forgets a guess that was correct.
func (t *guessTable) remove(source loginSource, password passwordDigest) {
	from, username := t.byAddress[source.address], maphash.String(t.seed, source.username)
	if from == nil || from.byUsername[username] == nil {
		return
	}
	if delete(from.byUsername[username], password); len(from.byUsername[username]) == 0 {
		delete(from.byUsername, username)
		t.usernames--
	}
	if len(from.byUsername) == 0 {
		delete(t.byAddress, source.address)
	}
}

func (t *guessTable) expire(address netip.Prefix, now time.Time) {
	if from := t.byAddress[address]; from != nil && now.Sub(from.since) >= failureWindow {
		t.usernames -= len(from.byUsername)
		delete(t.byAddress, address)
	}
}

// makeRoom deletes the expired guesses, and all others too unless that frees half of the table.
func (t *guessTable) makeRoom(now time.Time) {
	for address := range t.byAddress {
		t.expire(address, now)
	}
	if t.usernames > maxTrackedUsernames/2 {
		*t = newGuessTable()
	}
}
