package quota

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Class is a group of operations. An owner has one token bucket per class, so that a flood of one class cannot block
// another.
type Class string

// The classes of operations.
const (
	General    Class = "general"
	Work       Class = "work"              // operations that finish running instances
	Completion Class = "failed completion" // completions of jobs and tasks, which count only if they are rejected
	Message    Class = "message"           // operations that can both start and continue instances
	Webhook    Class = "webhook"           // the operations that the senders of webhooks cause
	Profile    Class = "profile"           // the requests with which the console identifies its user
)

const (
	maxBuckets = 100_000 // in each of the two maps of Rates
	// bucketLifetime is how long an unused bucket is kept at least. After one second it is as full as a new one.
	bucketLifetime = time.Minute
)

type bucketKey struct {
	owner  Owner
	class  Class
	caller Owner // only for a tenant's class Completion, in which one caller must not block the others
}

// Rates limits the request rates on one node. A bucket holds the requests of one second. It is safe for concurrent use.
type Rates struct {
	config *Config

	mu                sync.Mutex
	current, previous map[bucketKey]*rate.Limiter // used since rotatedAt, and in the period before
	rotatedAt         time.Time
}

// NewRates returns the limiter for c, or nil if c limits no request rate.
func NewRates(c *Config) *Rates {
	if !c.Has(RequestRate) {
		return nil
	}
	return &Rates{config: c}
}

// Take counts a request against its caller and one of the tenants. A refused request is not counted. Of the
// tenants that have a limit, it selects the one with the most requests left. caller and tenants may be empty.
func (r *Rates) Take(now time.Time, class Class, caller Owner, tenants []string) *Refusal {
	r.mu.Lock()
	defer r.mu.Unlock()
	buckets, refusal := r.selectBuckets(now, class, caller, tenants)
	for _, b := range buckets {
		if b != nil && refusal == nil {
			b.AllowN(now, 1)
		}
	}
	return refusal
}

// Check is like Take, but counts nothing.
func (r *Rates) Check(now time.Time, class Class, caller Owner, tenants []string) *Refusal {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, refusal := r.selectBuckets(now, class, caller, tenants)
	return refusal
}

// selectBuckets returns the buckets of the caller and the tenant, which may be nil, and a refusal if one is empty.
func (r *Rates) selectBuckets(now time.Time, class Class, caller Owner, tenants []string) ([2]*rate.Limiter, *Refusal) {
	owners, buckets := [2]Owner{caller}, [2]*rate.Limiter{r.bucket(now, bucketKey{owner: caller, class: class})}
	for _, id := range tenants {
		key := bucketKey{owner: Tenant(id), class: class}
		if class == Completion {
			key.caller = caller
		}
		b := r.bucket(now, key)
		if b != nil && (buckets[1] == nil || b.TokensAt(now) > buckets[1].TokensAt(now)) {
			owners[1], buckets[1] = Tenant(id), b
		}
	}
	for i, b := range buckets {
		if b != nil && b.TokensAt(now) < 1 {
			return buckets, &Refusal{Kind: RequestRate, Owner: owners[i], Limit: int64(b.Burst()), Class: class}
		}
	}
	return buckets, nil
}

// bucket returns the token bucket for a key, or nil if its owner has no limit.
func (r *Rates) bucket(now time.Time, key bucketKey) *rate.Limiter {
	if b := r.current[key]; b != nil {
		return b
	}
	limit := r.config.Limit(RequestRate, key.owner)
	if limit == 0 {
		return nil
	}
	b := r.previous[key]
	if b == nil {
		b = rate.NewLimiter(rate.Limit(limit), int(limit))
	}
	if r.current == nil || len(r.current) == maxBuckets || now.Sub(r.rotatedAt) > bucketLifetime {
		r.current, r.previous, r.rotatedAt = map[bucketKey]*rate.Limiter{}, r.current, now
	}
	r.current[key] = b
	return b
}
