package cluster

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Timer is an event that goes off at its time.
type Timer struct {
	Element string // the event's id
	Of      int64  // the element instance that waits, or that the event is attached to or inside of
	DueAt   int64  // in Unix milliseconds
}

// Timers are those of some element instances of one process instance, the next one first. The state is asked, as the read model has none.
func (c *Cluster) Timers(of ...int64) (found []Timer, err error) {
	if len(of) == 0 || of[0]>>51 < 1 || of[0]>>51 > int64(c.o.Partitions) {
		return nil, nil
	}
	err = c.journal.View(int32(of[0]>>51), func(tx *state.Tx) {
		var names []string // of the elements of the one process that they all belong to
		for _, instance := range of {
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
