package cluster

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// RetentionPolicy defines how long history is kept.
type RetentionPolicy struct {
	defaultAge time.Duration
	byProcess  map[string]time.Duration
}

// Retention returns the configured policy.
func (c *Cluster) Retention() RetentionPolicy {
	return RetentionPolicy{c.opts.Retention, c.opts.ProcessRetention}
}

// Of returns how long the finished root instances of a process are kept; 0 means forever. A called instance is
// deleted with its root.
func (p RetentionPolicy) Of(processID string) time.Duration {
	if age, exists := p.byProcess[processID]; exists {
		return age
	}
	return p.defaultAge
}

// All returns the distinct retentions of all processes, in ascending order.
func (p RetentionPolicy) All() []time.Duration {
	ages := append(slices.Collect(maps.Values(p.byProcess)), p.defaultAge)
	slices.Sort(ages)
	return slices.Compact(ages)
}

// applyRetention deletes expired history.
func (h *housekeeper) applyRetention() {
	for _, age := range h.c.Retention().All() {
		if age > 0 {
			h.deleteHistory(age)
		}
	}
	if age := h.c.opts.Retention; age > 0 {
		h.deleteStandaloneHistory(age)
	}
}

// deletionTimeout limits each deletion of one pass. The next pass continues it.
const deletionTimeout = 5 * time.Second

// deleteStandaloneHistory deletes the expired history that belongs to no process instance.
func (h *housekeeper) deleteStandaloneHistory(age time.Duration) {
	c := h.c
	ctx, cancel := context.WithTimeout(c.background.Context(), deletionTimeout)
	defer cancel()
	before := c.opts.Now() - age.Milliseconds()
	removed, err := c.store.DeleteExpiredStandalone(ctx, before)
	if removed > 0 {
		c.opts.Logger.Info("old history without a process instance was removed", "rows", removed,
			"endedBefore", time.UnixMilli(before).UTC())
	}
	if err != nil && ctx.Err() == nil {
		c.opts.Logger.Warn("cannot remove old history without a process instance", "error", err)
	}
}

// deleteHistory deletes the expired instances of the processes with the given retention.
func (h *housekeeper) deleteHistory(age time.Duration) {
	c := h.c
	ctx, cancel := context.WithTimeout(c.background.Context(), deletionTimeout)
	defer cancel()
	before := c.opts.Now() - age.Milliseconds()
	var removed int
	var err error
	if len(c.opts.ProcessRetention) == 0 {
		removed, err = c.store.DeleteExpired(ctx, before)
	} else {
		hasAge := func(p projection.Process) bool { return c.Retention().Of(p.ID) == age }
		removed, err = c.store.DeleteExpiredOf(ctx, before, hasAge)
	}
	if removed > 0 {
		c.opts.Logger.Info("old instances were removed", "processInstances", removed,
			"endedBefore", time.UnixMilli(before).UTC())
	}
	if err != nil && ctx.Err() == nil {
		c.opts.Logger.Warn("cannot remove old instances", "error", err)
	}
}
