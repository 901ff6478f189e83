package search

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"modernc.org/sqlite"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func where(field string, op Op, values ...any) Condition {
	return Condition{Field: field, Op: op, Values: values}
}

func whereVariable(name string, op Op, values ...any) Condition {
	return Condition{Field: "variables", Name: name, Op: op, Values: values}
}

// checkSmallPages compares the first pages with the oracle. With small pages, a few matches make a value common.
func checkSmallPages[T any](t *testing.T, w *dataset, v *View, e *entity[T], o *oracle[T], q Query) {
	t.Helper()
	want := o.find(q)
	err := checkPages(w, v, e, q, want)
	for q.Page.Limit = 1; q.Page.Limit <= 3 && err == nil; q.Page.Limit++ {
		var res Result[T]
		if res, err = find(t.Context(), v, e, q, nil); err != nil {
			break
		}
		if total := int64(len(o.find(q))); res.Total != total {
			t.Fatalf("%s %+v: total %d, want %d", e.name, q, res.Total, total)
		}
		n := min(q.Page.Limit, len(want))
		if err = equal("small page", res.Items, want[:n]); n == 0 {
			break
		}
		want, q.Page.After = want[n:], res.End
	}
	if err != nil {
		t.Fatalf("%s %+v: %v", e.name, q, err)
	}
}

func TestAdaptivePlansAgainstBruteForce(t *testing.T) {
	w := newDataset(7, 120)
	long := strings.Repeat("ä", 39) // one character less than the index stores
	for i := range w.variables {
		v := &w.variables[i]
		v.Name, v.Value = pick(w, "a", "a", "ab"), []byte(pick(w, "1", "1", "1", long, long+"*", long+"*x", long+"*y"))
		if i < len(w.variables)/3 {
			v.Value = []byte("12") // common, but only among the oldest
		}
	}
	for i := range w.jobs {
		w.jobs[i].Worker = pick(w, "1", "1", "1", "12", "")
	}
	v := project(t, w.records()...)
	for _, c := range []Condition{where("", Eq, "1"), where("", Eq, "12"), where("", Eq, long), where("", Eq, long+"*"),
		where("", In, long+"*x", "1"), where("", Like, "1*"), where("", Like, "1?"), where("", Like, long+`\*`),
		where("", Like, long+`\*x*`), where("", Like, long+"*"), where("", Like, "*y"), where("", Neq, "1")} {
		query := func(field, name string, sorts []string, others ...Condition) Query {
			c.Field, c.Name = field, name
			others = slices.DeleteFunc(others, func(Condition) bool { return w.rand.IntN(3) > 0 })
			return Query{Conditions: append(others, c), Sort: []SortField{{pick(w, sorts...), w.rand.IntN(2) == 0}}}
		}
		for range 5 {
			checkSmallPages(t, w, v, processInstances, w.processInstances(), query("variables", "a",
				[]string{"processInstanceKey", "startDate", "endDate", "state"},
				where("state", Eq, "ACTIVE"), whereVariable("ab", Like, "1*")))
			checkSmallPages(t, w, v, fullVariables, w.variableRows(), query("value", "",
				[]string{"variableKey", "name"},
				where("name", Eq, "a"), where("name", Like, "a*"), where("tenantId", Eq, "<default>")))
			checkSmallPages(t, w, v, jobs, w.jobRows(), query("worker", "",
				[]string{"jobKey", "endTime", "type"}, where("state", Neq, "CREATED")))
			checkSmallPages(t, w, v, userTasks, w.userTasks(), query(
				pick(w, "localVariables", "processInstanceVariables"), "a", []string{"creationDate", "priority"}))
		}
	}
}

// Blocks overlap in time when there are several partitions or the clock is set back.
func TestStartOrderAcrossBlocks(t *testing.T) {
	w := newDataset(9, 1)
	instance := w.instances[0]
	w.variables = nil
	for i := range int64(150) {
		instance.Key, instance.StartedAt = firstKey+(i+4)<<(projection.BlockBits-2), 1+i%75/2+w.rand.Int64N(6)
		instance.RootKey, instance.State = instance.Key, pick(w, "ACTIVE", "COMPLETED")
		w.instances = append(w.instances, instance)
		w.variables = append(w.variables, record.Variable{Key: instance.Key + 1, ProcessInstance: instance.Key,
			ScopeKey: instance.Key, Name: "a", Value: fmt.Append(nil, w.rand.IntN(5))})
	}
	v := project(t, w.records()...)
	for i := range 20 {
		filter := []Condition{whereVariable("a", Eq, fmt.Sprint(i%5)), where("state", Eq, "ACTIVE")}
		checkSmallPages(t, w, v, processInstances, w.processInstances(),
			Query{Conditions: filter[:1+i/10], Sort: []SortField{{"startDate", i%2 == 0}}})
	}
}

func TestDefinitionOrderAgainstBruteForce(t *testing.T) {
	w := newDataset(8, 80)
	v := project(t, w.records()...)
	for range 60 {
		d := pick(w, w.definitions...)
		filter := []Condition{where("state", Eq, pick(w, "ACTIVE", "COMPLETED", "TERMINATED")),
			pick(w, where("processDefinitionId", Neq, d.ID), where("processDefinitionKey", Eq, d.Key),
				where("tenantId", Eq, d.TenantID))}
		sort := []SortField{{pick(w, "processDefinitionName", "processDefinitionId", "processDefinitionVersion",
			"processDefinitionVersionTag", "processDefinitionKey", "tenantId"), w.rand.IntN(2) == 0},
			{pick(w, "startDate", "endDate"), w.rand.IntN(2) == 0}}
		checkSmallPages(t, w, v, processInstances, w.processInstances(),
			Query{Conditions: filter[:w.rand.IntN(3)], Sort: sort[:1+w.rand.IntN(2)]})
	}
}

func TestCountDistinctReadsPastDuplicates(t *testing.T) {
	var records []record.Record
	for i := range int64(50) { // ten variables in each of five instances
		records = append(records, &record.Variable{Key: i + 1, ProcessInstance: 100 + i/10})
	}
	s := &snapshot{ctx: t.Context(), reader: project(t, records...).reader}
	for limit, want := range map[int64]int64{3: 3, 6: 5} {
		expect(t, want)(s.countDistinct(statement{sql: "process_instance AS k FROM variable"}, limit))
	}
}

// onRowVisited is called by the SQL function visit_row.
var onRowVisited func()

func init() {
	sqlite.MustRegisterScalarFunction("visit_row", 1, func(*sqlite.FunctionContext, []driver.Value) (driver.Value, error) {
		onRowVisited()
		return true, nil
	})
}

// The scan must stop even though its first row matches. After the cancellation, the next row starts a subquery that
// never ends, so the test hangs unless the statement is interrupted.
func TestLeadingWildcardCanBeCancelled(t *testing.T) {
	requireSQLite(t)
	var records []record.Record
	for key := range int64(3) {
		records = append(records, &record.Variable{Key: key + 1, Name: "a", Value: fmt.Append(nil, "x", key)})
	}
	v := project(t, records...)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	onRowVisited = func() {
		cancel()
		runtime.Gosched()
	}
	endless := *variables
	endless.baseCondition = `(t.key = 1 OR (WITH RECURSIVE n(i) AS (SELECT t.key UNION ALL SELECT i FROM n WHERE visit_row(i))
		SELECT count(*) FROM n))`
	q := Query{Conditions: []Condition{where("value", Like, "*x*")}}
	if _, err := find(ctx, v, &endless, q, nil); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want a cancellation", err)
	}
	if res, err := v.Variables(t.Context(), q); err != nil || res.Total != 3 {
		t.Errorf("the next search found %d, %v; want 3", res.Total, err)
	}
}
