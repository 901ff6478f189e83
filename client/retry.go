package client

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync"
	"time"
)

// Retry is a retry policy. The zero value makes three attempts with exponential backoff from 100 ms to 2 s.
//
// Any call is retried if it was certainly not executed: after a 429, a 503 titled RESOURCE_EXHAUSTED, or a connection
// failure before sending. Read-only and [Idempotent] calls are also retried after a broken connection, 502, 503 and
// 504.
type Retry struct {
	// Attempts is the maximum number of attempts, including the first. The default is 3.
	Attempts int
	// Base is the maximum delay before the first retry and doubles for each further one. Delays use full jitter. The
	// default is 100 ms.
	Base time.Duration
	// Max caps the delay. The default is 2 s. A Retry-After header is honored up to ten times Max.
	Max time.Duration
	// Budget limits retries to a fraction of recent calls, plus ten initial retries. The default, 0.2, allows 120 requests
	// per 100 calls. A negative value removes the limit.
	Budget float64
}

func (r Retry) withDefaults() Retry {
	if r.Attempts == 0 {
		r.Attempts = 3
	}
	if r.Base == 0 {
		r.Base = 100 * time.Millisecond
	}
	if r.Max == 0 {
		r.Max = 2 * time.Second
	}
	if r.Budget == 0 {
		r.Budget = 0.2
	}
	return r
}

// delay returns the backoff after the given number of attempts. A positive serverDelay (Retry-After) takes precedence.
func (r Retry) delay(attempts int, serverDelay time.Duration) time.Duration {
	limit := r.Base
	for i := 1; i < attempts && limit < r.Max; i++ {
		limit *= 2
	}
	limit = min(limit, r.Max)
	jitter := time.Duration(rand.Int64N(max(int64(limit), 0) + 1))
	if serverDelay > 0 {
		return min(serverDelay, 10*r.Max) + jitter/4
	}
	return jitter
}

// retryBudget is a token bucket that prevents retry storms. Each call adds a fraction of a token and each retry costs
// one.
type retryBudget struct {
	mu     sync.Mutex
	rate   float64
	tokens float64
}

const (
	budgetFloor   = 10
	budgetCeiling = 100
)

func newRetryBudget(rate float64) *retryBudget { return &retryBudget{rate: rate, tokens: budgetFloor} }

func (b *retryBudget) deposit() {
	b.mu.Lock()
	b.tokens = min(b.tokens+b.rate, budgetCeiling)
	b.mu.Unlock()
}

func (b *retryBudget) withdraw() bool {
	if b.rate < 0 {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.tokens < 1 {
		return false
	}
	b.tokens--
	return true
}

// isRetryable reports whether the request may be resent after err.
func (r *request) isRetryable(err error) bool {
	if !r.isReplayable() {
		return false
	}
	safe := r.op.safe || r.options.idempotent
	if errors.Is(err, ErrBackpressure) {
		return true
	}
	var transport *TransportError
	if errors.As(err, &transport) {
		return errors.Is(err, ErrNetwork) && (safe || !transport.Sent)
	}
	return safe && isTransientStatus(statusOf(err))
}

// responseOf returns the HTTP status and headers in err, or 0 and nil.
func responseOf(err error) (status int, header http.Header) {
	var failure *APIError
	if errors.As(err, &failure) {
		return failure.Status, failure.Header
	}
	var resp *UnexpectedResponseError
	if errors.As(err, &resp) {
		return resp.Status, resp.Header
	}
	return 0, nil
}

func statusOf(err error) int {
	status, _ := responseOf(err)
	return status
}

func headerOf(err error) http.Header {
	_, header := responseOf(err)
	return header
}

func isTransientStatus(status int) bool {
	return status == http.StatusBadGateway || status == http.StatusServiceUnavailable ||
		status == http.StatusGatewayTimeout
}

// retryAfter returns the delay in the Retry-After header, or 0.
func retryAfter(header http.Header, now time.Time) time.Duration {
	text := header.Get("Retry-After")
	if text == "" {
		return 0
	}
	if seconds, err := strconv.ParseInt(text, 10, 64); err == nil || errors.Is(err, strconv.ErrRange) {
		return time.Duration(min(max(0, seconds), math.MaxInt32)) * time.Second
	}
	if when, err := http.ParseTime(text); err == nil {
		return max(0, when.Sub(now))
	}
	return 0
}

func isContextError(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}
