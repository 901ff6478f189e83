package cluster

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/service"
)

const (
	renewalsPerLease     = 6
	skewWarningThreshold = time.Second      // smallest clock difference that is logged
	skewWarningInterval  = 10 * time.Minute // time between repeated warnings
)

// heartbeat renews the node's registration and publishes the membership that each renewal returns.
type heartbeat struct {
	m        *member
	renewals *service.Coalescer[*database.Membership]
	latest   atomic.Pointer[renewal]
	failure  errorState

	// Owned by renew.
	healthySince time.Time // start of the current series of punctual renewals
	skewWarnedAt time.Time
}

// renewal is a successful renewal.
type renewal struct {
	*database.Membership
	startedAt time.Time // by the monotonic clock
}

func newHeartbeat(m *member) *heartbeat {
	h := &heartbeat{m: m}
	h.latest.Store(&renewal{Membership: &database.Membership{}})
	h.renewals = service.NewCoalescer(m.background, h.renew)
	return h
}

var errLeaseExpired = errors.New("this node has not renewed its lease in time")

// Err returns an error once the last successful renewal is older than the lease.
func (h *heartbeat) Err() error {
	if time.Since(h.latest.Load().startedAt) < h.m.opts.Lease {
		return nil
	}
	if err := h.failure.Err(); err != nil {
		return err
	}
	return errLeaseExpired
}

func (h *heartbeat) renew(ctx context.Context) (*database.Membership, error) {
	m, lease, startedAt := h.m, h.m.opts.Lease, time.Now()
	ctx, cancel := context.WithTimeout(ctx, lease/2)
	defer cancel()
	// After a database outage all nodes are expired. Each therefore gives the others a whole lease to renew.
	if startedAt.Sub(h.latest.Load().startedAt) > lease/2 {
		h.healthySince = startedAt
	}
	removeExpired := startedAt.Sub(h.healthySince) > lease
	isStalled := m.stalls.update(startedAt.Sub(h.healthySince))
	isDraining := isStalled || m.isStopping.Load() || m.c.disk.IsLow() || m.leaders.hasFailedRecently()
	current, err := m.session.Leases.Renew(ctx, isDraining, removeExpired)
	if h.failure.set(err) && m.ended.Err() == nil {
		if err != nil {
			m.c.opts.Logger.Error("Cannot renew this node's lease. Retrying.", "error", err)
		} else {
			m.c.opts.Logger.Info("The database is available again.")
		}
	}
	if err != nil {
		return nil, err
	}
	m.updateRoutes(current)
	h.latest.Store(&renewal{current, startedAt})
	h.warnOnClockSkew(current.Time, time.Since(startedAt))
	m.follower.observe(current.Leases[0].Head)
	m.leaders.reconciliations.Trigger()
	return current, nil
}

// warnOnClockSkew compares the node's clock, by which its timers fire, with the database's.
func (h *heartbeat) warnOnClockSkew(databaseTime time.Time, roundTrip time.Duration) {
	skew := time.UnixMilli(h.m.c.opts.Now()).Sub(databaseTime)
	if skew.Abs() > skewWarningThreshold+roundTrip && time.Since(h.skewWarnedAt) > skewWarningInterval {
		h.skewWarnedAt = time.Now()
		h.m.c.opts.Logger.Warn("This node's clock differs from the database's, so timers may fire early or late. "+
			"Synchronize the clocks, for example with NTP.", "ahead", skew.Round(time.Millisecond))
	}
}

// errorState holds the result of the last attempt of a repeated task. It is safe for concurrent use.
type errorState struct{ last atomic.Pointer[error] }

// set stores a result and reports whether the task has begun or ceased to fail.
func (s *errorState) set(err error) (changed bool) {
	if err == nil {
		return s.last.Swap(nil) != nil
	}
	return s.last.Swap(&err) == nil
}

// Err returns the stored result.
func (s *errorState) Err() error {
	if err := s.last.Load(); err != nil {
		return *err
	}
	return nil
}
