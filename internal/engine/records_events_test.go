package engine_test

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// stateAfter lists the entities with events, and the state that some of their actions must result in.
var stateAfter = map[record.Kind]map[record.Action]string{
	record.KindProcessInstance: {"created": "ACTIVE", "suspended": "SUSPENDED", "resumed": "ACTIVE",
		"completed": "COMPLETED", "terminated": "TERMINATED"},
	record.KindElementInstance: {"created": "ACTIVE", "completed": "COMPLETED", "terminated": "TERMINATED"},
	record.KindUserTask: {"created": "CREATED", "assigned": "CREATED", "denied": "CREATED", "creating": "CREATING",
		"completed": "COMPLETED", "canceled": "CANCELED"},
	record.KindIncident: {"created": "ACTIVE", "resolved": "RESOLVED"},
	record.KindVariable: {},
}

// checkEvents verifies, for every transaction of every test, that the events account for all changes of the records. It
// must run before the records are projected.
func (tc *testCluster) checkEvents(records []record.Record, events []record.Event) {
	fail := func(problem string, r record.Record) {
		tc.violations = append(tc.violations, fmt.Sprintf("events: %s: %T%+v", problem, r, r))
	}
	latest := map[entityID]record.Event{}
	for _, e := range events {
		id := entityID{e.Entity.Kind(), e.Entity.RecordKey()}
		previous := latest[id].Entity
		if previous == nil {
			previous = tc.readModel[id]
		}
		isFirst := e.Action == "creating" || e.Action == record.Created && recordState(previous) != "CREATING"
		hasEnded := slices.Contains([]string{"COMPLETED", "TERMINATED", "CANCELED", "RESOLVED"}, recordState(previous))
		want, hasState := stateAfter[id.kind][e.Action]
		if isFirst != (previous == nil) || hasEnded || hasState && recordState(e.Entity) != want {
			fail(fmt.Sprintf("unexpected action %s after the state %q", e.Action, recordState(previous)), e.Entity)
		}
		latest[id] = e
	}
	for _, r := range records {
		id := entityID{r.Kind(), r.RecordKey()}
		known := latest[id].Entity
		if known == nil {
			known = tc.readModel[id]
		}
		if v, ok := known.(*record.Variable); ok && slices.Equal(v.Value, r.(*record.Variable).Value) {
			continue // a migration changes only fields that the API does not show
		}
		if stateAfter[id.kind] != nil && known != r && !reflect.DeepEqual(known, r) {
			fail("a change has no event", r)
		}
	}
}

// recordState returns the field State of r, or "" if there is none.
func recordState(r record.Record) string {
	if r == nil || r.Kind() == record.KindVariable || r.Kind() == record.KindAudit {
		return ""
	}
	return reflect.ValueOf(r).Elem().FieldByName("State").String()
}
