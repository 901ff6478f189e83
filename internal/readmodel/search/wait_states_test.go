package search

import (
	"regexp"
	"strings"
	"testing"
)

func TestWaitStatesReadOnlyOpenRowsOrOneInstance(t *testing.T) {
	requireSQLite(t)
	v := project(t)
	check := func(q Query, indexes ...string) {
		p, err := planWaitStates(v.newPlanContext(), q)
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range []statement{p.positions, p.total} {
			steps := strings.Join(explain(t, v, s), "\n")
			for _, index := range indexes {
				if !regexp.MustCompile("INDEX " + index + ` \(`).MatchString(steps) {
					t.Errorf("%+v does not seek in %s:\n%s", q, index, steps)
				}
			}
		}
	}
	open := []string{"job_(ended|unfinished)", "user_task_waiting"}
	check(Query{}, open...)
	for _, name := range []string{"elementId", "elementType", "waitStateType"} {
		check(Query{Conditions: []Condition{{Field: name, Values: []any{"USER_TASK"}}}}, open...)
	}
	for _, name := range []string{"processInstanceKey", "rootProcessInstanceKey", "elementInstanceKey"} {
		check(Query{Sort: []SortField{{Field: name}}}, open...)
		check(Query{Conditions: []Condition{{Field: name, Values: []any{7}}}},
			"job_instance", "user_task_instance", "event_wait_instance")
	}
}
