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

	mu      sync.Mutex
	inside  int
	bytes   int
	limit   float64
	reached bool // whether usage neared the limit since the last adjustment
	worst   time.Duration
	window  time.Time
}

const (
	waitTarget  = 200 * time.Millisecond // acceptable queue latency
	lagTarget   = 500 * time.Millisecond // acceptable read model lag
	limitWindow = 50 * time.Millisecond  // time between adjustments
	minLimit    = 8
	maxLimit    = laneCapacity / 2
	firstLimit  = 512
	maxBytes    = 256 << 20 // total size of the commands in flight
)

func newLimiter(lag func() time.Duration) *limiter {
	return &limiter{lag: lag, limit: firstLimit}
}

// acquire reserves capacity for a command and reports whether it is admitted.
func (l *limiter) enter(lane Lane, size int) bool {
	if lane == Internal {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	limit := l.limit
	if lane == Finishing {
		limit += limit/2 + minLimit
	}
	if float64(l.inside) >= limit || l.bytes+size > maxBytes {
		l.reached = true
		return false
	}
	if float64(l.inside) >= l.limit*0.8 {
		l.reached = true
	}
	l.inside++
	l.bytes += size
	return true
}

// release returns the capacity reserved by acquire.
func (l *limiter) leave(lane Lane, size int) {
	if lane == Internal {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.inside--
	l.bytes -= size
}

// observe records a command's queue latency and adjusts the limit once per limitWindow.
func (l *limiter) observe(waited time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.worst = max(l.worst, waited)
	now := time.Now()
	if now.Sub(l.window) < limitWindow {
		return
	}
	l.window = now
	l.adjust(l.worst, l.lag())
	l.worst, l.reached = 0, false
}

func (l *limiter) adjust(waited, lag time.Duration) {
	switch {
	case waited > waitTarget || lag > lagTarget:
		l.limit = max(minLimit, min(l.limit, float64(l.inside)+1)*0.9)
	case l.reached:
		l.limit = min(maxLimit, l.limit*1.05+1)
	}
}

func (l *limiter) state() (limit, inside int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return int(l.limit), l.inside
}
