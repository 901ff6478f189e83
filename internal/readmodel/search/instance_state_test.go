package search

import (
	"strings"
	"testing"
)

func TestRunningInstancesAreReadFromPartialIndexes(t *testing.T) {
	requireSQLite(t)
	r := project(t)
	for _, c := range []struct {
		op     Op
		states []any
		index  string
	}{
		{Eq, []any{"ACTIVE"}, "process_instance_live"},
		{In, []any{"SUSPENDED", "ACTIVE"}, "process_instance_live"},
		{Eq, []any{"SUSPENDED"}, "process_instance_suspended"},
	} {
		q := Query{Conditions: []Condition{{Field: "state", Op: c.op, Values: c.states}}}
		q.Sort = []SortField{{"startDate", true}}
		p, err := processInstances.plan(r.newPlanContext(), q, nil)
		if err != nil {
			t.Fatal(err)
		}
		if plan := strings.Join(explain(t, r, p.page), "\n"); !strings.Contains(plan, c.index) {
			t.Errorf("%v: want the index %s in the plan:\n%s", c.states, c.index, plan)
		}
	}
}
