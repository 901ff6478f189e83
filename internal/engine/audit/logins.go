package audit

import (
	"math"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// loginAction has the operation UNKNOWN, because the API has none for logins and any other would be mistaken for a
// change of the user.
var loginAction = Action{operation: "UNKNOWN", Entity: "USER", Category: "ADMIN"}

// LoginEvent is the start of the description of an entry about a login. The console shows it as the operation.
type LoginEvent string

// The login events.
const (
	Login          LoginEvent = "login"
	Logout         LoginEvent = "logout"
	FailedLogin    LoginEvent = "failed login"
	Lockout        LoginEvent = "lockout"         // of one username at one address
	AddressLockout LoginEvent = "address lockout" // of an address that has tried too many usernames
)

// RecordLogin audits a login event with the description "EVENT from ADDRESS" or "EVENT from ADDRESS: REASON". No field
// may contain text that an anonymous client has chosen.
type RecordLogin struct {
	Event    LoginEvent
	Username string // empty unless the user exists, because an unknown username may be a mistyped password
	Address  string // the client's IP address
	Reason   string // optional
}

// Execute implements engine.Command.
func (c *RecordLogin) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	entry := &record.Audit{EntityKey: c.Username, Description: string(c.Event) + " from " + c.Address}
	if c.Reason != "" {
		entry.Description += ": " + c.Reason
	}
	if c.Event != Login && c.Event != Logout {
		entry.Result = "FAIL"
	}
	Write(tx, entry, loginAction, call.Caller, nil)
	return nil, nil
}

// Limits on the entries of one failureClass per windowLength.
const (
	maxLoginFailures           = 100
	maxLoginFailuresPerAddress = 20
)

// failureClass separates the limits, so that frequent failures do not use up those of rare ones.
type failureClass struct {
	event       LoginEvent
	hasUsername bool
}

// LoginLimiter rate-limits the entries for failed logins and lockouts, which anonymous clients cause. The zero value is
// ready to use. It is not safe for concurrent use.
type LoginLimiter struct {
	byClass     map[failureClass]*window[string]
	firstOfUser window[[2]string] // by event and username, so it is bounded by the number of users
	logins      window[string]    // likewise
}

// MaxLoginsPerUser limits the successful logins of a user per minute, each of which is audited.
const MaxLoginsPerUser = 120

// AllowLogin counts a login at the time now, in Unix milliseconds, and reports whether it is within MaxLoginsPerUser.
func (l *LoginLimiter) AllowLogin(username string, now int64) bool {
	isAllowed, _ := l.logins.allow(username, now, MaxLoginsPerUser, math.MaxInt)
	return isAllowed
}

// Allow is like DenialLimiter.Allow for a failure that an address has caused. It always allows the first failure and
// lockout of each existing user in a period, so that no flood can hide an attack on a user.
func (l *LoginLimiter) Allow(c *RecordLogin, address string, now int64) (keep bool, missed int) {
	class := failureClass{c.Event, c.Username != ""}
	if class.hasUsername {
		if isFirst, _ := l.firstOfUser.allow([2]string{string(c.Event), c.Username}, now, 1, math.MaxInt); isFirst {
			return true, 0
		}
	}
	if l.byClass == nil {
		l.byClass = map[failureClass]*window[string]{}
	}
	if l.byClass[class] == nil {
		l.byClass[class] = &window[string]{}
	}
	return l.byClass[class].allow(address, now, maxLoginFailuresPerAddress, maxLoginFailures)
}
