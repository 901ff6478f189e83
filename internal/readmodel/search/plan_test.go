package search

import (
	"context"
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// The test compares the SQL of typical queries with a golden file, and checks their plans for full table scans.
func TestStatementsMatchGoldenFile(t *testing.T) {
	requireSQLite(t)
	d := record.Definition{Key: firstKey, ID: "order", Version: 1}
	r := project(t, &record.ProcessDefinition{Key: firstKey + 1, ID: "another", TenantID: "<default>"},
		&record.ProcessInstance{Key: 100, Definition: d, State: "ACTIVE", TenantID: "<default>"},
		&record.ElementInstance{
			Key:             101,
			DefinitionKey:   d.Key,
			DefinitionID:    d.ID,
			ProcessInstance: 100,
			ElementID:       "work",
			Type:            "SERVICE_TASK",
			State:           "ACTIVE",
			TenantID:        "<default>",
		},
		&record.Job{
			Key:             102,
			DefinitionKey:   d.Key,
			DefinitionID:    d.ID,
			ProcessInstance: 100,
			ElementInstance: 101,
			ElementID:       "work",
			Type:            "ship",
			State:           "CREATED",
			TenantID:        "<default>",
		})
	pc := r.newPlanContext()
	eq := func(field string, value any) Condition { return Condition{Field: field, Op: Eq, Values: []any{value}} }
	op := func(field string, op Op, values ...any) Condition {
		return Condition{Field: field, Op: op, Values: values}
	}
	instances := func(q Query) (*plan, error) { return processInstances.plan(pc, q, nil) }
	newest := []SortField{{"startDate", true}}
	order, err := processInstances.order([]SortField{{"endDate", false}, {"state", true}})
	if err != nil {
		t.Fatal(err)
	}
	cursor := order.encode(cursor{[]any{nil, "ACTIVE"}, 42})
	// These plans may contain a scan. It stops when the page is full, or never starts if the condition is constant false.
	mayScan := []string{"everything", "completed instances, newest first", "unknown process", "negations",
		"after a cursor, two fields with empty values", "before a cursor"}
	cases := []struct {
		name string
		plan func() (*plan, error)
	}{
		{"everything", func() (*plan, error) { return instances(Query{}) }},
		{"active instances of a process, newest first", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{eq("processDefinitionId", "order"), eq("state", "ACTIVE")},
				Sort:       newest,
			})
		}},
		{"instances of a definition with an incident", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{eq("processDefinitionKey", firstKey), eq("hasIncident", true)},
				Sort:       newest,
				Page:       Page{From: 10, Limit: 20},
			})
		}},
		{"completed instances, newest first", func() (*plan, error) {
			return instances(Query{Conditions: []Condition{eq("state", "COMPLETED")}, Sort: newest})
		}},
		{"unknown process", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{eq("processDefinitionId", "unknown"), op("tenantId", In, "<default>", "unknown")},
			})
		}},
		{"instances of a process that wait at an element", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{eq("processDefinitionId", "order"), eq("elementId", "work"),
					eq("elementInstanceState", "ACTIVE")},
				Sort: newest,
			})
		}},
		{"instances of a process that failed at an element", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{eq("processDefinitionKey", firstKey), eq("elementId", "work"),
					eq("hasElementInstanceIncident", true), eq("errorMessage", "refused")},
				Sort: newest,
			})
		}},
		{"elements of a process", func() (*plan, error) {
			return elementInstances.plan(pc, Query{
				Conditions: []Condition{eq("processDefinitionId", "order"), eq("elementId", "work"), eq("state", "COMPLETED")},
				Sort:       newest,
			}, nil)
		}},
		{"jobs that wait, of a type", func() (*plan, error) {
			return jobs.plan(pc, Query{Conditions: []Condition{eq("type", "ship"), eq("state", "CREATED")}}, nil)
		}},
		{"by two variables and a tag", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{
					{Field: "variables", Name: "a", Op: Eq, Values: []any{"1"}},
					{Field: "variables", Name: "b", Op: Like, Values: []any{`x*\*?[`}},
					eq("tags", "vip"),
				},
			})
		}},
		{"waiting at an element or failed", func() (*plan, error) {
			return instances(Query{
				Or: [][]Condition{
					{eq("elementId", "work"), eq("elementInstanceState", "ACTIVE")},
					{op("errorMessage", Like, "*refused*"), eq("hasRetriesLeft", false)},
				},
			})
		}},
		{"negations", func() (*plan, error) {
			return instances(Query{
				Conditions: []Condition{op("state", Neq, "ACTIVE"), op("processDefinitionVersionTag", NotIn, "a", ""),
					op("parentProcessInstanceKey", Exists, false), op("businessId", Neq, "x")},
			})
		}},
		{"after a cursor, two fields with empty values", func() (*plan, error) {
			return instances(Query{Sort: []SortField{{"endDate", false}, {"state", true}}, Page: Page{After: cursor}})
		}},
		{"before a cursor", func() (*plan, error) {
			return instances(Query{Sort: []SortField{{"endDate", false}, {"state", true}}, Page: Page{Before: cursor}})
		}},
		{"jobs of an element instance", func() (*plan, error) {
			return jobs.plan(pc, Query{Conditions: []Condition{eq("elementInstanceKey", "7"), eq("type", "ship")}}, nil)
		}},
		{"tasks of a group, by due date", func() (*plan, error) {
			return userTasks.plan(pc, Query{
				Conditions: []Condition{op("candidateGroup", In, "a", "b"), op("candidateUser", Neq, "c"), eq("state", "CREATED")},
				Sort:       []SortField{{"dueDate", false}},
			}, nil)
		}},
		{"a variable by name and value", func() (*plan, error) {
			return variables.plan(pc, Query{
				Conditions: []Condition{eq("name", "orderId"), eq("value", `"x"`), eq("scopeKey", int64(5))},
			}, nil)
		}},
	}
	var b strings.Builder
	for _, c := range cases {
		p, err := c.plan()
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		page := keySelection(p)
		count, err := p.count()
		if err != nil {
			t.Fatal(err)
		}
		scanned := fullScans(t, r, p.page) + fullScans(t, r, count)
		if permitted := slices.Contains(mayScan, c.name); (scanned != "") != permitted {
			t.Errorf("%s: full scans %q, expected any: %v\n%s", c.name, scanned, permitted, p.page.sql)
		}
		fmt.Fprintf(&b, "# %s\n%s\n%v\n%s\n%v\n\n", c.name, page, p.page.args, count.sql, count.args)
	}
	file := filepath.Join("testdata", "statements.txt")
	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if b.String() != string(want) {
		t.Errorf("the SQL has changed; if that is intended, run the test with -update and read the difference.\n%s",
			b.String())
	}
}

// keySelection returns the part of a page's statement that finds the keys.
func keySelection(p *plan) string {
	return strings.TrimPrefix(p.page.sql[:strings.LastIndex(p.page.sql, ") SELECT ")], "WITH q AS MATERIALIZED (")
}

func queryStrings(db *sql.DB, query string, into *[]string) error {
	rows, err := db.QueryContext(context.Background(), query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var s string
		if err := rows.Scan(&s); err != nil {
			return err
		}
		*into = append(*into, s)
	}
	return rows.Err()
}

// Sorting all matches instead of reading an index in order takes seconds for millions of rows.
func TestElementStartOrderUsesAnIndex(t *testing.T) {
	requireSQLite(t)
	var records []record.Record
	for i, process := range []string{"order", "invoice"} {
		d := record.Definition{Key: firstKey + int64(i), ID: process, Version: 1}
		for j := range int64(30) {
			records = append(records, &record.ElementInstance{
				Key:             1000*int64(i+1) + j,
				DefinitionKey:   d.Key,
				DefinitionID:    d.ID,
				ProcessInstance: 100,
				ElementID:       "work",
				Type:            "SERVICE_TASK",
				State:           []string{"ACTIVE", "COMPLETED"}[j%2],
				StartedAt:       j,
				TenantID:        "<default>",
			})
		}
	}
	r := project(t, records...)
	eq := func(field string, value any) Condition { return Condition{Field: field, Op: Eq, Values: []any{value}} }
	for name, conditions := range map[string][]Condition{
		"all":                           nil,
		"ended":                         {eq("state", "COMPLETED")},
		"of an id in several processes": {eq("elementId", "work")},
		"ended, of an id in several":    {eq("elementId", "work"), eq("state", "COMPLETED")},
		"waiting, of an id in several":  {eq("elementId", "work"), eq("state", "ACTIVE")},
	} {
		for _, newest := range []bool{true, false} {
			p, err := elementInstances.plan(r.newPlanContext(), Query{
				Conditions: conditions,
				Sort:       []SortField{{"startDate", newest}},
				Page:       Page{Limit: 2},
			}, nil)
			if err != nil {
				t.Fatal(err)
			}
			steps := explain(t, r, statement{keySelection(p), p.page.args})
			if slices.Contains(steps, "USE TEMP B-TREE FOR ORDER BY") {
				t.Errorf("%s, newest first: %v: the database sorts them:\n%s", name, newest, strings.Join(steps, "\n"))
			}
		}
	}
}

// fullScans returns the plan steps that scan a large table, or "".
func fullScans(t *testing.T, r *View, s statement) (found string) {
	t.Helper()
	partial := map[string]bool{}
	var indexes []string
	if err := queryStrings(r.reader.store.Readers(),
		"SELECT name FROM sqlite_schema WHERE type = 'index' AND sql LIKE '% WHERE %'", &indexes); err != nil {
		t.Fatal(err)
	}
	for _, name := range indexes {
		partial[name] = true
	}
	for _, step := range explain(t, r, s) {
		// Other aliases refer to small inputs: the page, the dictionary and lists. Partial indexes are small too.
		words := strings.Fields(step)
		if words[0] == "SCAN" && slices.Contains([]string{"t", "x", "v"}, words[1]) && !partial[words[len(words)-1]] {
			found += step + "; "
		}
	}
	return found
}

// explain returns the steps of a statement's query plan.
func explain(t *testing.T, r *View, s statement) (steps []string) {
	t.Helper()
	rows, err := r.reader.store.Readers().Query("EXPLAIN QUERY PLAN "+s.sql, s.args...)
	if err != nil {
		t.Fatalf("%v\n%s", err, s.sql)
	}
	defer rows.Close()
	for rows.Next() {
		var id, parent, unused int
		var step string
		if err := rows.Scan(&id, &parent, &unused, &step); err != nil {
			t.Fatal(err)
		}
		steps = append(steps, step)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return steps
}

func TestPlanRejectsInvalidQueries(t *testing.T) {
	pc := project(t).newPlanContext()
	many := make([]any, maxValues+1)
	for i := range many {
		many[i] = "x"
	}
	for name, c := range map[string]struct {
		query Query
		field string
	}{
		"unknown field": {Query{Conditions: []Condition{{Field: "color", Op: Eq, Values: []any{"x"}}}}, "color"},
		"unknown sort":  {Query{Sort: []SortField{{Field: "tags"}}}, "sort.tags"},
		"string for a key": {
			Query{Conditions: []Condition{{Field: "processInstanceKey", Op: Eq, Values: []any{"x"}}}},
			"processInstanceKey",
		},
		"key out of range": {
			Query{Conditions: []Condition{{Field: "processInstanceKey", Op: Eq, Values: []any{"9223372036854775808"}}}},
			"processInstanceKey",
		},
		"string for a time": {
			Query{Conditions: []Condition{{Field: "startDate", Op: Gt, Values: []any{"yesterday"}}}},
			"startDate",
		},
		"number for a string": {
			Query{Conditions: []Condition{{Field: "state", Op: Eq, Values: []any{int64(1)}}}},
			"state",
		},
		"no value": {Query{Conditions: []Condition{{Field: "state", Op: Eq}}}, "state"},
		"like on a key": {
			Query{Conditions: []Condition{{Field: "processInstanceKey", Op: Like, Values: []any{"2*"}}}},
			"processInstanceKey",
		},
		"long pattern": {
			Query{Conditions: []Condition{{Field: "state", Op: Like, Values: []any{strings.Repeat("x", maxPattern+1)}}}},
			"state",
		},
		"exists takes a boolean": {
			Query{Conditions: []Condition{{Field: "endDate", Op: Exists, Values: []any{"yes"}}}},
			"endDate",
		},
		"too many values":     {Query{Conditions: []Condition{{Field: "state", Op: In, Values: many}}}, "state"},
		"too many conditions": {Query{Or: [][]Condition{make([]Condition, maxConditions)}}, "filter"},
		"unknown operator":    {Query{Conditions: []Condition{{Field: "state", Op: 99, Values: []any{"x"}}}}, "state"},
		"variable without name": {
			Query{Conditions: []Condition{{Field: "variables", Op: Eq, Values: []any{"1"}}}},
			"variables",
		},
		"limit":         {Query{Page: Page{Limit: MaxLimit + 1}}, "page.limit"},
		"negative from": {Query{Page: Page{From: -1}}, "page.from"},
		"two cursors":   {Query{Page: Page{After: "a", Before: "b"}}, "page"},
	} {
		_, err := processInstances.plan(pc, c.query, nil)
		var wrong *FieldError
		if !errors.As(err, &wrong) || wrong.Field != c.field {
			t.Errorf("%s: %v, want an error at %s", name, err, c.field)
		}
	}
}

func TestCursorsOfAnotherOrderAreRefused(t *testing.T) {
	pc := project(t).newPlanContext()
	byState, _ := processInstances.order([]SortField{{"state", false}})
	byStart, _ := processInstances.order([]SortField{{"startDate", true}})
	for name, text := range map[string]string{
		"another order": byState.encode(cursor{[]any{"ACTIVE"}, 1}),
		"wrong kind":    byStart.encode(cursor{[]any{"ACTIVE"}, 1}),
		"no value":      byStart.encode(cursor{[]any{nil}, 1}),
		"not base64":    "!",
		"not JSON":      "AAAA",
		"huge":          strings.Repeat("A", maxCursorLength+1),
	} {
		if _, err := processInstances.plan(pc, Query{
			Sort: []SortField{{"startDate", true}},
			Page: Page{After: text},
		}, nil); !errors.Is(err, ErrCursor) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
