package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"time"
)

const (
	stallGracePeriod = 5 * time.Second // added to the lease, so that the store can first retry on a new connection
	maxStallBackoff  = 15 * time.Minute
)

var errReadModelStalled = errors.New("this node cannot write the read model")

// stallDetector makes a node give up its partitions if it renews its lease but cannot write the read model. Such a
// node blocks the searches of all nodes. A node without partitions writes nothing and cannot detect its recovery, so it
// accepts partitions again after a backoff that doubles with every failure.
type stallDetector struct {
	m       *member
	failure errorState // set during the backoff

	// Owned by update.
	lastStalledAt time.Time // when a stall was last observed
	backoff       time.Duration
}

// update reports whether the node should leave the partitions to others. healthyFor is how long its renewals have been
// punctual, so that an outage of the whole database does not count.
func (d *stallDetector) update(healthyFor time.Duration) bool {
	store, o := d.m.c.store, d.m.opts
	if time.Since(d.lastStalledAt) > 2*maxStallBackoff {
		d.backoff = 0
	}
	if time.Since(d.lastStalledAt) >= d.backoff || store.LastCommitAt().After(d.lastStalledAt) {
		d.failure.set(nil)
	}
	now := time.Now() // read before StalledFor, so that a concurrent commit is later than lastStalledAt
	if store.StalledFor(now.Add(-healthyFor)) > cmp.Or(o.stallLimit, o.Lease+stallGracePeriod) {
		d.lastStalledAt = now
		cause := cmp.Or(errors.Unwrap(store.Err()), errors.New("the database does not respond"))
		if d.failure.set(fmt.Errorf("%w: %w", errReadModelStalled, cause)) {
			d.backoff = min(max(2*d.backoff, 10*o.Lease), maxStallBackoff)
			d.m.c.opts.Logger.Error("Cannot write the read model. Leaving the partitions to other nodes.",
				"retryIn", d.backoff, "error", cause)
		}
	}
	return d.failure.Err() != nil
}

// ReadModelErr returns the reason why the node does not write the read model, or nil.
func (c *Cluster) ReadModelErr() error {
	if c.member == nil {
		return c.store.Err()
	}
	return cmp.Or(c.member.stalls.failure.Err(), c.store.Err())
}
