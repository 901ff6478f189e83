package client

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync"
	"time"
)

// Backpressure is a policy that limits concurrent calls while the cluster is overloaded.
//
// There is no limit until the first overload signal: a 429, or a 503 titled RESOURCE_EXHAUSTED. Each signal lowers the
// limit, consecutive signals more steeply. At the minimum limit, calls are also delayed. The limit grows every second
// without a signal until it is removed. The first attempt to complete a job, fail it or throw its error is exempt,
// because these calls reduce the cluster's load.
type Backpressure struct {
	name         string
	initialLimit int     // set by the first signal
	softFactor   float64 // multiplies the limit at severity Soft
	severeFactor float64 // multiplies the limit at severity Severe
	minLimit     int
	observeOnly  bool // count signals but never throttle
	strict       bool // always apply a limit, with no exempt calls
}

// The backpressure policies. Balanced is the default. Legacy counts signals but never throttles. Strict allows at most
// 16 concurrent calls, including job completions.
var (
	Balanced     = Backpressure{name: "BALANCED", initialLimit: 16, softFactor: 0.70, severeFactor: 0.50, minLimit: 1}
	Conservative = Backpressure{name: "CONSERVATIVE", initialLimit: 12, softFactor: 0.60, severeFactor: 0.40, minLimit: 1}
	Aggressive   = Backpressure{name: "AGGRESSIVE", initialLimit: 24, softFactor: 0.80, severeFactor: 0.60, minLimit: 2}
	Legacy       = Backpressure{name: "LEGACY", observeOnly: true}
	Strict       = Backpressure{
		name:         "STRICT",
		initialLimit: 16,
		softFactor:   0.60,
		severeFactor: 0.40,
		minLimit:     1,
		strict:       true,
	}
)

// ParseBackpressure returns the policy with the given name, ignoring case.
func ParseBackpressure(name string) (Backpressure, error) {
	for _, p := range []Backpressure{Balanced, Conservative, Aggressive, Legacy, Strict} {
		if strings.EqualFold(p.name, name) {
			return p, nil
		}
	}
	return Backpressure{}, fmt.Errorf("expected BALANCED, CONSERVATIVE, AGGRESSIVE, LEGACY or STRICT, found %q", name)
}

// String returns the policy's name.
func (b Backpressure) String() string { return b.name }

// Load is a snapshot of the client's backpressure state.
type Load struct {
	Severity Severity
	Limit    int    // maximum concurrent calls; 0 means unlimited
	InFlight int    // running calls that count toward Limit
	Waiting  int    // queued calls
	Signals  uint64 // overload responses received so far
}

// Severity classifies how overloaded the cluster is.
type Severity int

// The severities: no recent overload signal, isolated signals, and consecutive signals.
const (
	Healthy Severity = iota
	Soft
	Severe
)

// String returns the severity's name.
func (s Severity) String() string { return [...]string{"healthy", "soft", "severe"}[s] }

const (
	severeThreshold  = 3 // consecutive signals that raise the severity to Severe
	growInterval     = time.Second
	decayInterval    = 2 * time.Second       // time without a signal that lowers the severity by one level
	unlimitedAfter   = 30 * time.Second      // time at Healthy after which the limit is removed
	growthFactor     = 1.5                   // multiplies the limit at each interval while Healthy
	minThrottleDelay = 25 * time.Millisecond // delays calls at the minimum limit; doubles with each signal
	maxThrottleDelay = 2000 * time.Millisecond
	maxWaiters       = 1000
)

// limiter is an adaptive concurrency limiter. It has no goroutine: callers update it lazily through advance, and
// waiters do so once per growInterval.
type limiter struct {
	mu           sync.Mutex
	policy       Backpressure
	now          func() time.Time
	onChange     func(Load) // called with mu held when the severity or limit changes
	severity     Severity
	limit        float64 // 0 means unlimited
	inFlight     int
	waiting      []*waiter
	signals      uint64
	streak       int           // consecutive signals
	delay        time.Duration // applied to each call at the minimum limit
	nextDecay    time.Time
	nextGrowth   time.Time
	healthySince time.Time
}

type waiter struct {
	ready   chan struct{}
	granted bool
}

func newLimiter(policy Backpressure, now func() time.Time, changed func(Load)) *limiter {
	l := &limiter{policy: policy, now: now, onChange: changed}
	if policy.strict {
		l.limit = float64(policy.initialLimit)
	}
	return l
}

// applies reports whether a call is subject to the limit.
func (l *limiter) applies(exempt bool) bool {
	return !l.policy.observeOnly && (!exempt || l.policy.strict)
}

// acquire waits for a slot. The returned function releases the slot and must be called exactly once.
func (l *limiter) acquire(ctx context.Context, closed <-chan struct{}, exempt bool) (func(), error) {
	if !l.applies(exempt) {
		return func() {}, nil
	}
	l.mu.Lock()
	l.advance()
	if len(l.waiting) == 0 && l.hasCapacity() {
		l.inFlight++
		delay := l.delay
		l.mu.Unlock()
		return l.throttle(ctx, closed, delay)
	}
	if len(l.waiting) >= maxWaiters {
		l.mu.Unlock()
		return nil, ErrQueueFull
	}
	w := &waiter{ready: make(chan struct{})}
	l.waiting = append(l.waiting, w)
	l.mu.Unlock()
	if err := l.await(ctx, closed, w); err != nil {
		return nil, err
	}
	l.mu.Lock()
	delay := l.delay
	l.mu.Unlock()
	return l.throttle(ctx, closed, delay)
}

// throttle sleeps for delay while holding a slot. It releases the slot if the sleep is interrupted.
func (l *limiter) throttle(ctx context.Context, closed <-chan struct{}, delay time.Duration) (func(), error) {
	if err := sleep(ctx, closed, delay); err != nil {
		l.release()
		return nil, err
	}
	return l.release, nil
}

func (l *limiter) await(ctx context.Context, closed <-chan struct{}, w *waiter) error {
	timer := time.NewTimer(growInterval)
	defer timer.Stop()
	for {
		select {
		case <-w.ready:
			return nil
		case <-timer.C:
			l.mu.Lock()
			l.advance()
			l.grant()
			l.mu.Unlock()
			timer.Reset(growInterval)
		case <-ctx.Done():
			l.cancelWaiter(w)
			return ctx.Err()
		case <-closed:
			l.cancelWaiter(w)
			return ErrClosed
		}
	}
}

// cancelWaiter removes w from the queue, or releases its slot if it was already granted one.
func (l *limiter) cancelWaiter(w *waiter) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if w.granted {
		l.inFlight--
		l.grant()
		return
	}
	for i, other := range l.waiting {
		if other == w {
			l.waiting = append(l.waiting[:i], l.waiting[i+1:]...)
			return
		}
	}
}

func (l *limiter) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.inFlight--
	l.advance()
	l.grant()
}

func (l *limiter) hasCapacity() bool { return l.limit == 0 || l.inFlight < int(l.limit) }

// grant assigns free slots to waiters in FIFO order.
func (l *limiter) grant() {
	for len(l.waiting) > 0 && l.hasCapacity() {
		w := l.waiting[0]
		l.waiting = l.waiting[1:]
		l.inFlight++
		w.granted = true
		close(w.ready)
	}
}

// recordOverload raises the severity and lowers the limit after an overload response.
func (l *limiter) recordOverload() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.advance()
	now := l.now()
	l.signals++
	l.streak++
	before := l.load()
	if l.streak >= severeThreshold {
		l.severity = Severe
	} else if l.severity == Healthy {
		l.severity = Soft
	}
	switch {
	case l.policy.observeOnly:
	case l.limit == 0 || before.Severity == Healthy && l.limit > float64(l.policy.initialLimit):
		l.limit = float64(l.policy.initialLimit)
	case l.limit <= float64(l.policy.minLimit):
		l.delay = min(max(2*l.delay, minThrottleDelay), maxThrottleDelay)
	case l.severity == Severe:
		l.limit = max(math.Floor(l.limit*l.policy.severeFactor), float64(l.policy.minLimit))
	default:
		l.limit = max(math.Floor(l.limit*l.policy.softFactor), float64(l.policy.minLimit))
	}
	l.nextDecay, l.nextGrowth = now.Add(decayInterval), now.Add(growInterval)
	l.notifyChange(before)
}

// recordResponse resets the signal streak after a response that does not indicate overload.
func (l *limiter) recordResponse() {
	l.mu.Lock()
	l.streak, l.delay = 0, 0
	l.mu.Unlock()
}

// advance applies, in chronological order, the severity decay and limit growth that are due.
func (l *limiter) advance() {
	if l.severity == Healthy && (l.limit == 0 || l.policy.strict && l.limit == float64(l.policy.initialLimit)) {
		return
	}
	before, now := l.load(), l.now()
	for {
		calms := l.severity > Healthy && !now.Before(l.nextDecay)
		grows := l.limit > 0 && !now.Before(l.nextGrowth)
		switch {
		case calms && (!grows || !l.nextGrowth.Before(l.nextDecay)):
			l.decaySeverity()
		case grows && l.severity == Healthy && !l.policy.strict && l.nextGrowth.Sub(l.healthySince) >= unlimitedAfter:
			l.limit = 0
		case grows:
			l.growLimit()
		default:
			l.notifyChange(before)
			return
		}
	}
}

func (l *limiter) decaySeverity() {
	l.severity--
	l.streak, l.delay = 0, 0
	l.healthySince = l.nextDecay
	l.nextDecay = l.nextDecay.Add(decayInterval)
}

func (l *limiter) growLimit() {
	if l.severity == Healthy {
		l.limit = math.Ceil(l.limit * growthFactor)
	} else {
		l.limit++
	}
	if l.policy.strict {
		l.limit = min(l.limit, float64(l.policy.initialLimit))
	}
	l.nextGrowth = l.nextGrowth.Add(growInterval)
}

func (l *limiter) notifyChange(before Load) {
	if after := l.load(); l.onChange != nil && (after.Severity != before.Severity || after.Limit != before.Limit) {
		l.onChange(after)
	}
}

func (l *limiter) load() Load {
	return Load{
		Severity: l.severity,
		Limit:    int(l.limit),
		InFlight: l.inFlight,
		Waiting:  len(l.waiting),
		Signals:  l.signals,
	}
}

// Load returns the current backpressure state.
func (c *Client) Load() Load {
	c.limiter.mu.Lock()
	defer c.limiter.mu.Unlock()
	c.limiter.advance()
	return c.limiter.load()
}

// sleep waits for d. It returns an error early if ctx is done or closed is closed.
func sleep(ctx context.Context, closed <-chan struct{}, d time.Duration) error {
	if d <= 0 {
		return nil
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-closed:
		return ErrClosed
	}
}
