package search

import (
	"context"
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// SlotMillis is the default length of a Slot.
const SlotMillis = 30_000

// Slot counts the events of one process within a time slot.
type Slot struct {
	Slot      int64 // Unix milliseconds divided by the slot length
	Process   projection.Process
	Started   int64
	Ended     int64
	Incidents int64 // created in the slot and still active
}

// Slots returns the event counts for the slots [from, to). The caller must add up entries with the same slot and
// process.
func (v *View) Slots(ctx context.Context, from, to int64) ([]Slot, error) {
	return v.SlotsOfLength(ctx, from, to, SlotMillis)
}

// SlotsOfLength is Slots for slots of any length in milliseconds.
func (v *View) SlotsOfLength(ctx context.Context, from, to, length int64) (slots []Slot, err error) {
	within := func(field string, more ...Condition) Query {
		return Query{
			Conditions: append(more, Condition{Field: field, Op: Gte, Values: []any{from * length}},
				Condition{Field: field, Op: Lt, Values: []any{to * length}}),
		}
	}
	count := func(number func(*Slot) *int64) func(scan func(...any) error) error {
		return func(scan func(...any) error) error {
			var s Slot
			var process int64
			err := scan(&s.Slot, &process, number(&s))
			s.Process = v.dict().Process(process)
			slots = append(slots, s)
			return err
		}
	}
	const counted = "SELECT t.%s / %d, t.process, count(*) FROM %s t"
	err = aggregate(ctx, v, processInstances, within("startDate"), fmt.Sprintf(counted, "started_at", length,
		"process_instance"), " GROUP BY 1, 2", count(func(s *Slot) *int64 { return &s.Started }))
	if err == nil {
		err = aggregate(ctx, v, processInstances, within("endDate"), fmt.Sprintf(counted, "ended_at", length,
			"process_instance"), " GROUP BY 1, 2", count(func(s *Slot) *int64 { return &s.Ended }))
	}
	if err == nil {
		err = aggregate(ctx, v, incidents, within("creationTime", activeIncidents.Conditions...), fmt.Sprintf(counted,
			"created_at", length, "incident"), " GROUP BY 1, 2", count(func(s *Slot) *int64 { return &s.Incidents }))
	}
	return slots, err
}
