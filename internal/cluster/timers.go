package cluster

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Timer is a scheduled timer event.
type Timer struct {
	Element string // BPMN id of the event
	Of      int64  // key of the element instance that owns the timer
	DueAt   int64  // in Unix milliseconds
}

// Timers returns the timers of the given element instances, earliest first. All must belong to one process instance. It
// reads the engine state, since the read model has no timers.
func (c *Cluster) Timers(ctx context.Context, keys ...int64) ([]Timer, error) {
	if len(keys) == 0 {
		return nil, nil
	}
	h, err := c.handleOf(ctx, engine.PartitionOf(keys[0]))
	if errors.Is(err, errNoSuchPartition) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	if leader := h.remote.Load(); leader != nil {
		return callTimers.sendWithinLease(ctx, leader, keys)
	}
	if c.member != nil {
		return c.member.handleTimers(ctx, c.member.id, keys)
	}
	return readTimers(func(read func(*state.Tx)) error { return c.journal.View(h.number, read) }, keys)
}

func (m *member) handleTimers(_ context.Context, _ int64, keys []int64) ([]Timer, error) {
	l := m.leaders.get(engine.PartitionOf(keys[0]))
	if l == nil || !l.hasOpened.Load() {
		return nil, ErrStopped
	}
	return readTimers(l.replica.View, keys)
}

func readTimers(view func(func(*state.Tx)) error, keys []int64) (found []Timer, err error) {
	err = view(func(tx *state.Tx) {
		var names []string // element ids of the process definition
		for _, instance := range keys {
			for _, t := range tx.TimersOf(instance) {
				if names == nil {
					names = elementsOf(tx, t.Definition)
				}
				event := ""
				if int(t.Element) < len(names) {
					event = names[t.Element]
				}
				found = append(found, Timer{event, instance, t.DueAt})
			}
		}
	})
	slices.SortStableFunc(found, func(a, b Timer) int { return cmp.Compare(a.DueAt, b.DueAt) })
	return found, err
}

func elementsOf(tx *state.Tx, definition int64) []string {
	def := tx.Deployments.Definition(definition)
	if def == nil {
		return nil
	}
	numbers, err := def.Indexes()
	if err != nil {
		return nil
	}
	return numbers.Elements
}
