package search

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The counts of blocks must equal those from reading every instance, after each kind of change.
func TestElementStatisticsOfAPeriod(t *testing.T) {
	const instances = 20 // four in each block; instance i starts at 100+i
	key := func(i int64) int64 { return firstKey + (i+4)<<(projection.BlockBits-2) }
	instance := func(i, definition int64, state string) []record.Record {
		p := &record.ProcessInstance{Key: key(i), RootKey: key(i), State: state, StartedAt: 100 + i,
			Definition: record.Definition{Key: definition, ID: "p"}}
		if state != "ACTIVE" {
			p.EndedAt = 200 + i
		}
		return []record.Record{p, &record.ElementInstance{Key: key(i) + 1, ProcessInstance: key(i), ElementID: "work",
			DefinitionKey: definition, DefinitionID: "p", State: state, HasIncident: state == "ACTIVE" && i%3 == 0}}
	}
	v := project(t, &record.ProcessDefinition{Key: 1, ID: "p"}, &record.ProcessDefinition{Key: 2, ID: "p"})
	store, position := v.reader.store, int64(1)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	count := func(definition int64, conditions ...Condition) []ElementCount {
		counts, err := v.Statistics().DefinitionElements(t.Context(), definition, Query{Conditions: conditions})
		must(err)
		return counts
	}
	check := func(step string, records ...record.Record) {
		position++
		must(store.Feed(projection.Batch{Partition: 1, Position: position, Records: records}))
		must(store.Wait(t.Context(), 1, position))
		for i := range int64(4 * instances) {
			from, to := where("startDate", Gt+Op(i/2%2), 96+i/4), where("startDate", Lt+Op(i/2%2), 105+i/4)
			got, want := count(1+i%2, from, to), count(1+i%2, from, to, where("state", Exists, true))
			if !slices.Equal(got, want) {
				t.Fatalf("%s, %v to %v: got %v, want %v", step, from, to, got, want)
			}
		}
	}
	var started, ended []record.Record
	for i := range int64(instances) {
		started = append(started, instance(i, 1, "ACTIVE")...)
		if i < 14 {
			ended = append(ended, instance(i, 1, []string{"COMPLETED", "TERMINATED"}[i%2])...)
		}
	}
	check("started", started...)
	check("ended", ended...)
	want := []ElementCount{{ElementID: "work", Active: 4, Incidents: 2, Completed: 6, Canceled: 6}}
	if got := count(1, where("startDate", Gte, 102)); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	check("written again", ended...)
	check("migrated", &record.Deletion{Of: record.KindProcessInstance, Key: key(17), Rewrite: true},
		instance(17, 2, "ACTIVE")[0])
	check("deleted", &record.Deletion{Of: record.KindProcessInstance, Key: key(9)})
	_, err := store.DeleteExpired(t.Context(), 206)
	must(err)
	check("expired")
	must(store.Purge(t.Context()))
	check("purged", append(started, &record.ProcessDefinition{Key: 1, ID: "p"},
		&record.ProcessDefinition{Key: 2, ID: "p"})...)
}
