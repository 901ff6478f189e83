package cluster

import (
	"context"
	"errors"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/service"
)

// IdleState describes a cluster that has no work in progress.
type IdleState struct {
	NextDue int64 // next deadline in Unix milliseconds, or 0 if there is none
	NewJobs bool  // whether jobs became available since the previous WaitIdle
}

// WaitIdle blocks until there are no due timers, queued steps or undelivered inter-partition messages. Under continuous
// load it blocks until ctx is done.
//
// One pass over the partitions is not enough, because a message may reach a partition that was already checked. If two
// passes find the same positions, all partitions were idle between them.
func (c *Cluster) WaitIdle(ctx context.Context) (IdleState, error) {
	var before []int64
	for idle := (IdleState{}); ; {
		tasks := c.tasks.started.Load() // partitions and tasks can start further tasks
		if err := c.tasks.wait(ctx); err != nil {
			return idle, err
		}
		idle.NextDue = 0
		positions := make([]int64, 0, len(c.partitions()))
		for _, p := range c.partitions() {
			position, err := c.waitPartitionIdle(ctx, p, &idle)
			if err != nil {
				return idle, err
			}
			positions = append(positions, position)
		}
		if c.member != nil && c.member.isSearchingBatchItems(ctx) {
			service.Sleep(ctx, pollInterval)
			continue
		}
		if tasks == c.tasks.started.Load() && (len(positions) == 1 && c.member == nil || slices.Equal(positions, before)) {
			return idle, nil
		}
		before = positions
	}
}

// isSearchingBatchItems reports whether a task on any node may still be adding items to a batch operation.
func (m *member) isSearchingBatchItems(ctx context.Context) bool {
	if m.c.WaitApplied(ctx) != nil {
		return true
	}
	pending, err := m.c.BatchSearches()
	return err != nil || len(pending) > 0
}

// waitPartitionIdle blocks until p is idle, merges its status into idle and returns its position.
func (c *Cluster) waitPartitionIdle(
	ctx context.Context, p *partitionHandle, idle *IdleState,
) (position int64, err error) {
	for {
		v, err := p.Do(ctx, engine.Caller{}, &engine.CheckIdle{})
		if err != nil {
			return 0, err
		}
		r := v.(*engine.IdleStatus)
		idle.NewJobs = idle.NewJobs || r.NewJobs
		if r.IsIdle {
			if r.NextDue != 0 && (idle.NextDue == 0 || r.NextDue < idle.NextDue) {
				idle.NextDue = r.NextDue
			}
			return r.Position, nil
		}
		if c.member != nil { // the partition may be remote
			service.Sleep(ctx, pollInterval)
		} else if err := c.store.Wait(ctx, p.number, r.Position+1); err != nil {
			return 0, err
		}
	}
}

// Purge waits until an in-memory cluster is idle and deletes all its data. Key counters are not reset. The cluster must
// not be used concurrently.
func (c *Cluster) Purge(ctx context.Context) error {
	if c.opts.Dir != "" {
		return errors.New("a cluster with a data directory cannot be purged: close it and remove the directory")
	}
	if _, err := c.WaitIdle(ctx); err != nil {
		return err
	}
	if _, err := c.Execute(ctx, identity.Principal{}, &engine.Purge{}); err != nil {
		return err
	}
	if err := c.WaitVisible(ctx); err != nil {
		return err
	}
	if err := c.store.Purge(ctx); err != nil {
		return err
	}
	return c.documents.Purge(ctx)
}
