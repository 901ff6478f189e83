// Package memory limits the total memory of large requests and responses in flight across all gateways. It only does
// the accounting: it allocates nothing and never blocks.
//
// A gateway that calls the REST handler in process attaches its reservation to the context. The handler grows that
// reservation, and the gateway releases it after sending its own response.
package memory

import (
	"context"
	"sync"
	"sync/atomic"
)

// PerByte is the memory charged per message byte: the encoded form, the decoded value and buffer growth.
const PerByte = 3

// Process is the 256 MiB budget shared by all gateways and clusters in this process.
var Process = NewBudget(256 << 20)

// Budget is an amount of memory shared by reservations.
type Budget struct {
	size int64
	used atomic.Int64
}

// NewBudget returns a budget of size bytes.
func NewBudget(size int64) *Budget { return &Budget{size: size} }

// Reserve returns an empty reservation.
func (b *Budget) Reserve() *Reservation { return &Reservation{budget: b} }

// Reservation is the share of a budget held by one request and its response.
type Reservation struct {
	budget *Budget

	mu            sync.Mutex
	used          int64
	overcommitted bool
	released      bool
}

// MaxMessageSize returns the size in bytes of a message that would use the whole budget.
func (c *Reservation) MaxMessageSize() int64 { return c.budget.size / PerByte }

// Fits reports whether the reservation could grow by bytes if no other reservation existed.
func (c *Reservation) Fits(bytes int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.used+int64(bytes)*PerByte <= c.budget.size
}

// Grow reserves memory for more message bytes and reports whether it succeeded. The only non-empty reservation may
// exceed the budget.
func (c *Reservation) Grow(bytes int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.released {
		return c.overcommitted
	}
	n := int64(bytes) * PerByte
	if all := c.budget.used.Add(n); all > c.budget.size && all > c.used+n && !c.overcommitted {
		c.budget.used.Add(-n)
		return false
	}
	c.used += n
	return true
}

// Overcommit makes all further Grow calls succeed, even beyond the budget. Use it once a command has been executed and
// its response must be sent.
func (c *Reservation) Overcommit() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.overcommitted = true
}

// Release returns all reserved memory to the budget. Later Grow calls reserve nothing.
func (c *Reservation) Release() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.budget.used.Add(-c.used)
	c.used, c.released = 0, true
}

type contextKey struct{}

// Attach returns a context whose in-process requests are charged to this reservation.
func (c *Reservation) Attach(ctx context.Context) context.Context {
	return context.WithValue(ctx, contextKey{}, c)
}

// FromContext returns the reservation attached to ctx, or nil.
func FromContext(ctx context.Context) *Reservation {
	c, _ := ctx.Value(contextKey{}).(*Reservation)
	return c
}
