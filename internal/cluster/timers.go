package cluster

import (
	"cmp"
	"slices"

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
func (c *Cluster) Timers(keys ...int64) (found []Timer, err error) {
	if len(keys) == 0 || keys[0]>>51 < 1 || keys[0]>>51 > int64(c.opts.Partitions) {
		return nil, nil
	}
	err = c.journal.View(int32(keys[0]>>51), func(tx *state.Tx) {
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
