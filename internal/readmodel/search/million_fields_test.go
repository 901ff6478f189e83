//go:build unix

package search

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

func benchmarkSearch[T any](b *testing.B, v *View, e *entity[T], name string, sort []SortField, filter ...Condition) {
	b.Run(e.name+" "+name, func(b *testing.B) {
		measure(b, 5, func() (int64, error) {
			res, err := find(b.Context(), v, e, Query{Conditions: filter, Sort: sort}, nil)
			return res.Total, err
		})
	})
}

// BenchmarkMillionDistributions measures searches whose best plan depends on how many rows match, and where they are.
// The target for the first page of 100 with its total is 100 ms, except for a leading wildcard.
func BenchmarkMillionDistributions(b *testing.B) {
	v := millionReader(b, time.Minute).For(FullAccess())
	newest, completed := []SortField{{"startDate", true}}, where("state", Eq, "COMPLETED")
	for _, c := range [][3]string{{"unique", "orderId", `"order-7"`}, {"0.1%", "amount", "7"},
		{"1%", "approved", "false"}, {"oldest 2%", "channel", `"fax"`}, {"5%", "channel", `"phone"`},
		{"99%", "approved", "true"}} {
		filter := whereVariable(c[1], Eq, c[2])
		benchmarkSearch(b, v, processInstances, "by variable "+c[0], newest, filter)
		benchmarkSearch(b, v, processInstances, "by state and variable "+c[0], newest, filter, completed)
	}
	benchmarkSearch(b, v, processInstances, "by common and rare variable", newest,
		whereVariable("approved", Eq, "true"), whereVariable("amount", Eq, "8"))
	for _, pattern := range []string{`"absent*`, `"order-99999*`, `"order-9*`, `"order-*`} {
		like := where("value", Like, pattern)
		benchmarkSearch(b, v, variables, "by value "+pattern, nil, like)
		benchmarkSearch(b, v, variables, "by name and value "+pattern, nil, like, where("name", Eq, "orderId"))
	}
	for _, pattern := range []string{"none*", "order*"} {
		benchmarkSearch(b, v, variables, "by name "+pattern, nil, where("name", Like, pattern))
	}
	benchmarkSearch(b, v, variables, "by leading wildcard", nil, where("value", Like, "*99999*"))
	for _, desc := range []bool{false, true} {
		byName, suffix := []SortField{{"processDefinitionName", desc}}, fmt.Sprint(" desc=", desc)
		benchmarkSearch(b, v, processInstances, "sorted by name"+suffix, byName)
		benchmarkSearch(b, v, processInstances, "by state sorted by name"+suffix, byName, completed)
		benchmarkSearch(b, v, processInstances, "sorted by name and start"+suffix, slices.Concat(byName, newest))
		benchmarkSearch(b, v, jobs, "sorted by end"+suffix, []SortField{{"endTime", desc}})
	}
	for _, worker := range []string{"rare", "common"} {
		benchmarkSearch(b, v, jobs, "by worker "+worker, nil, where("worker", Eq, worker))
		benchmarkSearch(b, v, jobs, "by worker prefix "+worker, nil, where("worker", Like, worker+"*"))
		benchmarkSearch(b, v, jobs, "sorted by end by worker "+worker, []SortField{{"endTime", true}},
			where("worker", Eq, worker))
	}
	for _, days := range []int64{1, 50, 99} {
		const day = 86_400_000
		b.Run(fmt.Sprint("element statistics days=", days), func(b *testing.B) {
			measure(b, 5, elementStatisticsQuery(v, firstKey+1, where("startDate", Gte, millionStart+day),
				where("startDate", Lt, millionStart+day+days*day)))
		})
	}
}

// BenchmarkMillionDerived measures the searches that are not served by a single entity.
func BenchmarkMillionDerived(b *testing.B) {
	v := millionReader(b, time.Minute).For(FullAccess())
	for name, q := range map[string]Query{
		"unfiltered":             {},
		"by root":                {Conditions: []Condition{where("rootProcessInstanceKey", Eq, templateKey(1, 0))}},
		"by type":                {Conditions: []Condition{where("waitStateType", Eq, "USER_TASK")}},
		"by absent element type": {Conditions: []Condition{where("elementType", Eq, "SEND_TASK")}},
		"sorted by element":      {Sort: []SortField{{Field: "elementId"}}},
	} {
		b.Run("wait states "+name, func(b *testing.B) {
			measure(b, 3, func() (int64, error) {
				res, err := v.WaitStates(b.Context(), q)
				return res.Total, err
			})
		})
	}
	b.Run("variable names", func(b *testing.B) {
		measure(b, 3, func() (int64, error) {
			res, err := v.VariableNames(b.Context(), firstKey+1, Query{})
			return res.Total, err
		})
	})
}

// BenchmarkMillionFields filters and sorts by every field of every entity. The fields come from the column lists, so
// a new column is measured automatically. A search that is reported as stopped has used more than fieldBudget.
func BenchmarkMillionFields(b *testing.B) {
	v := millionReader(b, time.Minute).For(FullAccess())
	if v.reader.store.IsShared() {
		b.Skip("fieldBudget cannot limit the CPU time of a database server")
	}
	for _, e := range []interface{ benchmarkFields(*testing.B, *View) }{
		processInstances, elementInstances, variables, jobs, userTasks, incidents, messageSubscriptions, correlations,
		decisionInstances, audits, batchItems, batchOperations, processDefinitions, decisionDefinitions,
		decisionRequirements, clusterVariables, genericResources, jobWaits, userTaskWaits, eventWaits,
	} {
		e.benchmarkFields(b, v)
	}
}

// fieldBudget is CPU time, so that the result does not depend on the machine's load.
const fieldBudget = 100 * time.Millisecond

func (e *entity[T]) benchmarkFields(b *testing.B, v *View) {
	run := func(name string, q Query) {
		b.Run(e.rows.Table+"/"+name, func(b *testing.B) {
			measure(b, 1, func() (int64, error) {
				ctx, cancel := context.WithCancel(b.Context())
				defer cancel()
				go cancelAfterCPU(ctx, b, cancel, cpuTime(b)+fieldBudget)
				res, err := find(ctx, v, e, q, nil)
				return res.Total, err
			})
		})
	}
	for _, name := range slices.Concat(slices.Sorted(maps.Keys(e.fields)), slices.Sorted(maps.Keys(e.related))) {
		for i, value := range e.sampleValues(b, v, name) {
			c := where(name, Eq, value)
			if e.related[name].variables != nil {
				c.Name = "approved"
			}
			run(name+[]string{"/rare", "/common"}[i], Query{Conditions: []Condition{c}})
		}
		if f := e.fields[name]; f != nil && f.value != "" {
			run(name+"/ascending", Query{Sort: []SortField{{name, false}}})
			run(name+"/descending", Query{Sort: []SortField{{name, true}}})
		}
	}
}

func cancelAfterCPU(ctx context.Context, b *testing.B, cancel func(), limit time.Duration) {
	defer cancel()
	for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil && cpuTime(b) < limit; {
		<-tick
	}
}

// sampleValues returns a rare or absent value of a field and, if the field has values, a common one.
func (e *entity[T]) sampleValues(b *testing.B, v *View, name string) []any {
	f := e.fields[name]
	switch {
	case e.related[name].variables != nil:
		return []any{"null", "true"}
	case f == nil:
		values, ok := map[string][]any{"elementId": {"none", "work"}, "elementInstanceState": {"TERMINATED", "ACTIVE"},
			"hasElementInstanceIncident": {true, false}, "errorMessage": {"none", "refused"},
			"incidentErrorHashCode": {1}}[name]
		if !ok {
			b.Fatalf("add sample values for the field %s of %s", name, e.name)
		}
		return values
	case f.kind == kindBool:
		return []any{true, false}
	}
	values := []any{int64(-1)}
	if f.kind == kindString {
		values[0] = "TERMINATED" // interned but in no row; an unknown string would not read the table
	}
	if f.value == "" {
		return values
	}
	for _, direction := range []string{"ASC", "DESC"} {
		if direction == "ASC" && f.column != "t.process" && f.column != "t.definition" && f.column != "t.element" {
			continue // only unknown processes and elements need a rare value that exists
		}
		var value any
		err := v.reader.store.Readers().QueryRow("SELECT " + f.value + " AS s FROM (SELECT * FROM " + e.rows.Table +
			" ORDER BY key DESC LIMIT 500) t" + f.join + " WHERE s IS NOT NULL GROUP BY s ORDER BY count(*) " +
			direction + " LIMIT 1").Scan(&value)
		switch {
		case errors.Is(err, sql.ErrNoRows):
		case err != nil:
			b.Fatal(err)
		case direction == "ASC":
			values[0] = value
		default:
			values = append(values, value)
		}
	}
	return values
}
