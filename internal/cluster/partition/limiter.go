package partition

import (
	"sync"
	"time"
)

// limiter is an adaptive limit on the commands in flight. The limit falls while queue latency or read model lag exceeds
// its target, and otherwise rises while it is nearly used up.
//
// Finishing commands may exceed the limit by half, because they reduce load. Internal commands are exempt, because each
// results from an admitted command.
type limiter struct {
	lag func() time.Duration

	mu          sync.Mutex
	inFlight    int
	bytes       int
	limit       float64
	saturated   bool // whether usage neared the limit since the last adjustment
	maxLatency  time.Duration
	windowStart time.Time
}

const (
	waitTarget   = 200 * time.Millisecond // acceptable queue latency
	lagTarget    = 500 * time.Millisecond // acceptable read model lag
	limitWindow  = 50 * time.Millisecond  // time between adjustments
	minLimit     = 8
	maxLimit     = queueCapacity / 2
	initialLimit = 512
	maxBytes     = 256 << 20 // total size of the commands in flight
)

func newLimiter(lag func() time.Duration) *limiter {
	return &limiter{lag: lag, limit: initialLimit}
}

// acquire reserves capacity for a command and reports whether it is admitted.
func (l *limiter) acquire(priority Priority, size int) bool {
	if priority == Internal {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	limit := l.limit
	if priority == Finishing {
		limit += limit/2 + minLimit
	}
	if float64(l.inFlight) >= limit || l.bytes+size > maxBytes {
		l.saturated = true
		return false
	}
	if float64(l.inFlight) >= l.limit*0.8 {
		l.saturated = true
	}
	l.inFlight++
	l.bytes += size
	return true
}

// release returns the capacity reserved by acquire.
func (l *limiter) release(priority Priority, size int) {
	if priority == Internal {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.inFlight--
	l.bytes -= size
}

// observe records a command's queue latency and adjusts the limit once per limitWindow.
func (l *limiter) observe(waited time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.maxLatency = max(l.maxLatency, waited)
	now := time.Now()
	if now.Sub(l.windowStart) < limitWindow {
		return
	}
	l.windowStart = now
	l.adjust(l.maxLatency, l.lag())
	l.maxLatency, l.saturated = 0, false
}

func (l *limiter) adjust(waited, lag time.Duration) {
	switch {
	case waited > waitTarget || lag > lagTarget:
		l.limit = max(minLimit, min(l.limit, float64(l.inFlight)+1)*0.9)
	case l.saturated:
		l.limit = min(maxLimit, l.limit*1.05+1)
	}
}

func (l *limiter) state() (limit, inFlight int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return int(l.limit), l.inFlight
}
