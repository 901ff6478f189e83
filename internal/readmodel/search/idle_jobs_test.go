package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestIdleJobsFindsTypesWithoutWorkers(t *testing.T) {
	const now = 100 * minute
	key := int64(0)
	var records []record.Record
	jobs := func(kind, process, state, worker string, at int64, many int) {
		for range many {
			key++
			records = append(records, &record.Job{
				Key:             key,
				Type:            kind,
				State:           state,
				Worker:          worker,
				CreatedAt:       at,
				DefinitionKey:   firstKey,
				DefinitionID:    process,
				ProcessInstance: 1,
				TenantID:        "<default>",
			})
		}
	}
	jobs("pay", "order", "CREATED", "", now-20*minute, 2)
	jobs("pay", "order", "CREATED", "", now, 1)
	jobs("pack", "order", "CREATED", "", now-30*minute, 3)
	jobs("new", "order", "CREATED", "", now, 4)
	jobs("done", "order", "COMPLETED", "", now-20*minute, 5)
	jobs("in progress", "order", "CREATED", "worker-1", now-20*minute, 6)
	jobs("slow", "order", "CREATED", "worker-1", now-20*minute, 1)
	jobs("slow", "order", "CREATED", "", now-20*minute, 8)
	jobs("busy", "order", "CREATED", "", now-20*minute, 7)
	jobs("urgent", "order", "PRIORITY_UPDATED", "", now-20*minute, 1)
	jobs("pack", "order", "PRIORITY_UPDATED", "", now-20*minute, 1)
	records = append(records, &record.Metrics{
		Key:  1,
		At:   now,
		Jobs: []record.JobMetrics{{TenantID: "<default>", Type: "busy", Worker: "worker-1", Completed: 1}},
	})
	all := project(t, records...)

	idle := func(v *View) (found []string) {
		list, err := v.IdleJobs(t.Context(), now-minute)
		if err != nil {
			t.Fatal(err)
		}
		for _, i := range list {
			found = append(found, fmt.Sprintf("%d %s from job %d on", i.Jobs, i.First.Type, i.First.Key))
		}
		return found
	}
	want := []string{"4 pack from job 4 on", "2 pay from job 1 on", "1 urgent from job 38 on"}
	if got := idle(all); !slices.Equal(got, want) {
		t.Errorf("found %q, want %q", got, want)
	}
	other := Access{
		Tenants:     IDSet{All: true},
		Permissions: map[Permission]IDSet{ReadProcessInstance: {Some: []string{"refund"}}},
	}
	if got := idle(all.reader.For(other)); len(got) > 0 {
		t.Errorf("a caller without permission got %q", got)
	}

	if all.reader.store.IsShared() {
		return
	}
	// Without the index, the query would read all waiting jobs.
	steps := explain(t, all, statement{selectIdleTypes, []any{0, 0, 0}})
	if slices.ContainsFunc(steps, func(step string) bool {
		return strings.Contains(step, " job ") && !strings.Contains(step, "COVERING INDEX") &&
			!strings.Contains(step, "INDEX job_created (job_type=?)") && !strings.Contains(step, "INDEX job_ended")
	}) {
		t.Errorf("the types are not found by an index only:\n%s", strings.Join(steps, "\n"))
	}
}
