package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
)

// WaitApplied blocks until the node's identity data, global listeners and clock include every command acknowledged
// before the call. Without a database it returns immediately.
func (c *Cluster) WaitApplied(ctx context.Context) error {
	if c.member == nil {
		return nil
	}
	heads, err := c.member.heads.Do(ctx)
	if err == nil {
		err = c.member.follower.waitFor(ctx, heads[1].Last)
	}
	if err != nil {
		return unavailable(err)
	}
	return nil
}

// WaitVisible blocks until the read model includes every command that any node acknowledged before the call.
func (c *Cluster) WaitVisible(ctx context.Context) error {
	if c.member != nil {
		return c.member.visibility.waitForAll(ctx)
	}
	for _, h := range c.partitions() {
		if err := h.flush(ctx, 0); err != nil {
			return err
		}
	}
	return nil
}

// WaitKeyVisible is WaitVisible for reading one entity. With a database it waits only for the key's partition and for
// the definitions in partition 1.
func (c *Cluster) WaitKeyVisible(ctx context.Context, key int64) error {
	if c.member == nil {
		return c.WaitVisible(ctx)
	}
	var lag errorState
	err := c.member.visibility.wait(ctx, func(n int32) bool { return n == 1 || n == engine.PartitionOf(key) }, &lag)
	return addLagToTimeout(err, &lag)
}

// flush waits until the read model has a local partition's acknowledged batches, and at least those up to position.
func (h *partitionHandle) flush(ctx context.Context, position int64) error {
	p := h.local.Load()
	if p == nil {
		return partition.ErrStopped
	}
	if err := p.WaitScheduled(ctx); err != nil {
		return err
	}
	return h.c.store.Wait(ctx, h.number, max(position, p.Position()))
}

// visibility provides read-your-writes consistency across nodes. The heads of the logs say what must be visible, so a
// leader that was fenced cannot cause a stale read. Leaders are called only so that they write without delay.
type visibility struct {
	m      *member
	rounds *service.Coalescer[none]
	lag    errorState // the last LagError since a round succeeded
}

// LagError lists the partitions whose read model was behind when a wait timed out.
type LagError struct{ Partitions []int32 }

func (e *LagError) Error() string {
	return fmt.Sprintf("partitions %v are behind: check /actuator/health on each node", e.Partitions)
}

func newVisibility(m *member) *visibility {
	v := &visibility{m: m}
	v.rounds = service.NewCoalescer(m.background, func(ctx context.Context) (none, error) {
		ctx, cancel := context.WithTimeout(ctx, 3*m.opts.Lease)
		defer cancel()
		err := v.wait(ctx, func(int32) bool { return true }, &v.lag)
		if err == nil {
			v.lag.set(nil)
		}
		return none{}, err
	})
	return v
}

// waitForAll shares a round over all partitions with concurrent searches.
func (v *visibility) waitForAll(ctx context.Context) error {
	for {
		_, err := v.rounds.Do(ctx)
		if !errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil || v.m.Err() != nil {
			return addLagToTimeout(err, &v.lag)
		}
	}
}

// addLagToTimeout joins the last LagError to err if err is a timeout.
func addLagToTimeout(err error, lag *errorState) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.Join(err, lag.Err())
	}
	return err
}

// wait blocks until the read model has reached the current heads of the selected partitions. Meanwhile it
// stores a LagError in lag.
func (v *visibility) wait(ctx context.Context, isSelected func(partition int32) bool, lag *errorState) error {
	m := v.m
	heads, err := m.heads.Do(ctx)
	if err != nil {
		return err
	}
	missing := projection.Positions{}
	for number, head := range heads {
		if isSelected(number) {
			missing[number] = head.Last
		}
	}
	for v.flushLeaders(ctx, missing); len(missing) > 0; v.flushLeaders(ctx, missing) {
		projected, err := m.session.Log.Projected(ctx) // a leader is unreachable or missing
		if err != nil {
			return err
		}
		maps.DeleteFunc(missing, func(number int32, head int64) bool { return projected[number] >= head })
		if len(missing) == 0 {
			break
		}
		lag.set(&LagError{slices.Sorted(maps.Keys(missing))})
		if !m.pause(ctx) {
			return errors.Join(ctx.Err(), m.Err())
		}
	}
	if err := m.follower.waitFor(ctx, heads[1].Last); err != nil {
		return err
	}
	return m.c.store.Refresh(ctx)
}

// flushLeaders calls each leader of the missing partitions once, and removes the partitions that are visible then.
func (v *visibility) flushLeaders(ctx context.Context, missing projection.Positions) {
	ctx, cancel := context.WithTimeout(ctx, min(v.m.opts.Lease, DefaultLease))
	defer cancel()
	byLeader := map[*peer]projection.Positions{} // nil is this node
	for _, h := range v.m.c.partitions() {
		if head, isMissing := missing[h.number]; isMissing && h.hasLeader() {
			leader := h.remote.Load()
			if byLeader[leader] == nil {
				byLeader[leader] = projection.Positions{}
			}
			byLeader[leader][h.number] = head
		}
	}
	var calls sync.WaitGroup
	var mu sync.Mutex
	for leader, heads := range byLeader {
		calls.Go(func() {
			if v.flushLeader(ctx, leader, heads) == nil {
				mu.Lock()
				defer mu.Unlock()
				for number := range heads {
					delete(missing, number)
				}
			}
		})
	}
	calls.Wait()
}

func (v *visibility) flushLeader(ctx context.Context, leader *peer, heads projection.Positions) (err error) {
	if leader == nil {
		_, err = v.handleFlush(ctx, v.m.id, heads)
	} else {
		_, err = callFlush.send(ctx, leader, heads)
	}
	return err
}

func (v *visibility) handleFlush(ctx context.Context, _ int64, heads projection.Positions) (none, error) {
	for number, head := range heads {
		h, err := v.m.c.handleOf(ctx, number)
		if err == nil {
			err = h.flush(ctx, head)
		}
		if err != nil {
			return none{}, err
		}
	}
	return none{}, nil
}
