//go:build unix

package search

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"modernc.org/sqlite"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The benchmark history has one million instances of 4,000 processes, half of them active. One process has half of the
// instances, and the others are increasingly rare. For speed, only one active and one finished instance of each process
// are written through the store; SQL copies them with other keys and times.
const (
	millionInstances = 1_000_000
	millionProcesses = 4_000
	copiesFrom       = firstKey + 10_000_000
	millionStart     = int64(1_763_885_000_000)
	millisPerCopy    = 8_640 // spreads the start dates over 100 days
)

// templateKey returns the key of a process's active (0) or finished (1) template instance.
func templateKey(process, finished int64) int64 {
	return firstKey + 100_000 + 40*process + 20*finished
}

// templateRecords returns the records of a template instance.
func templateRecords(process, finished int64) []record.Record {
	first := templateKey(process, finished)
	d := record.Definition{Key: firstKey + 1 + process, ID: fmt.Sprintf("process-%d", process), Version: 1}
	d.Name = fmt.Sprint("Process ", process)
	p := &record.ProcessInstance{
		Key:        first,
		Definition: d,
		State:      "ACTIVE",
		StartedAt:  1,
		RootKey:    first,
		BusinessID: fmt.Sprint("ORD-", first%100_000_000),
		TenantID:   "<default>",
	}
	element := func(i int64, id, kind, state string) *record.ElementInstance {
		e := &record.ElementInstance{
			Key:             first + i,
			DefinitionKey:   d.Key,
			DefinitionID:    d.ID,
			ProcessInstance: first,
			RootInstance:    first,
			ScopeKey:        first,
			ElementID:       id,
			ElementName:     id,
			Type:            kind,
			State:           state,
			StartedAt:       1,
			TenantID:        "<default>",
		}
		if state != "ACTIVE" {
			e.EndedAt = 2
		}
		return e
	}
	variable := func(i int64, name, value string) *record.Variable {
		return &record.Variable{
			Key:             first + i,
			Name:            name,
			Value:           []byte(value),
			ScopeKey:        first,
			ProcessInstance: first,
			RootInstance:    first,
			DefinitionKey:   d.Key,
			DefinitionID:    d.ID,
			TenantID:        "<default>",
		}
	}
	task := element(2, "work", "SERVICE_TASK", "ACTIVE")
	job := &record.Job{
		Key:               first + 3,
		Type:              fmt.Sprintf("work-%d", process%100),
		JobKind:           "BPMN_ELEMENT",
		ListenerEvent:     "UNSPECIFIED",
		State:             "CREATED",
		Retries:           3,
		CreatedAt:         1,
		DefinitionKey:     d.Key,
		DefinitionID:      d.ID,
		DefinitionVersion: 1,
		ProcessInstance:   first,
		RootInstance:      first,
		ElementInstance:   task.Key,
		ElementID:         "work",
		TenantID:          "<default>",
	}
	person := &record.UserTask{
		Key:             first + 4,
		Name:            "Check",
		State:           "CREATED",
		Assignee:        "template",
		CandidateGroups: []string{"template"},
		Priority:        50,
		CreatedAt:       1,
		DefinitionKey:   d.Key,
		DefinitionID:    d.ID,
		ProcessInstance: first,
		RootInstance:    first,
		ElementInstance: task.Key,
		ElementID:       "work",
		TenantID:        "<default>",
	}
	incident := &record.Incident{
		Key:             first + 5,
		DefinitionKey:   d.Key,
		DefinitionID:    d.ID,
		ProcessInstance: first,
		RootInstance:    first,
		ElementInstance: task.Key,
		ElementID:       "work",
		JobKey:          job.Key,
		ErrorType:       "JOB_NO_RETRIES",
		Message:         "connection refused",
		State:           "ACTIVE",
		CreatedAt:       1,
		TenantID:        "<default>",
	}
	out := []record.Record{&record.ProcessDefinition{
		Key:      d.Key,
		ID:       d.ID,
		Name:     d.Name,
		Version:  1,
		State:    "ACTIVE",
		TenantID: "<default>",
		Latest:   true,
	}, p,
		element(1, "start", "START_EVENT", "COMPLETED"), task, job, person, incident, variable(6, "orderId", `"none"`),
		variable(7, "amount", "42")}
	out = append(out, variable(9, "approved", "true"), variable(10, "channel", `"web"`),
		&record.MessageSubscription{Key: first + 11, DefinitionKey: d.Key, DefinitionID: d.ID, ElementID: "work",
			ProcessInstance: first, ElementInstance: task.Key, MessageName: "paid", State: "CREATED", UpdatedAt: 1,
			TenantID: p.TenantID},
		&record.Correlation{Key: first + 12, DefinitionKey: d.Key, DefinitionID: d.ID, ElementID: "work",
			ProcessInstance: first, ElementInstance: task.Key, MessageName: "paid", CorrelatedAt: 1,
			TenantID: p.TenantID},
		&record.DecisionInstance{Key: first + 13, EvaluationKey: first + 13, DefinitionID: "discount",
			ProcessInstanceKey: first, State: "EVALUATED", EvaluatedAt: 1, TenantID: p.TenantID},
		&record.Audit{Key: first + 14, DefinitionKey: d.Key, DefinitionID: d.ID, ProcessInstance: first, At: 1,
			Operation: "CREATE", EntityType: "PROCESS_INSTANCE", ActorID: "ada", TenantID: p.TenantID},
		&record.BatchItem{Key: first + 15, Batch: firstKey, Item: first, ProcessInstance: first, State: "COMPLETED",
			DefinitionID: d.ID, TenantID: p.TenantID})
	if finished == 1 {
		p.State, p.EndedAt, task.State, task.EndedAt, job.State, job.EndedAt = "COMPLETED", 3, "COMPLETED", 2, "COMPLETED", 2
		person.State, person.CompletedAt, incident.State, incident.ResolvedAt = "COMPLETED", 2, "RESOLVED", 2
		out = append(out, element(8, "end", "END_EVENT", "COMPLETED"))
	}
	return out
}

// openMillion opens the benchmark history in a directory, and generates it on first use.
func openMillion(b *testing.B, dir string) *projection.Store {
	done := filepath.Join(dir, "made")
	if _, err := os.Stat(done); errors.Is(err, os.ErrNotExist) {
		s, err := projection.Open(projection.Options{Dir: dir})
		if err != nil {
			b.Fatal(err)
		}
		for p := range int64(millionProcesses) {
			if err := s.Feed(projection.Batch{
				Partition: 1,
				Position:  p + 1,
				Records:   append(templateRecords(p, 0), templateRecords(p, 1)...),
			}); err != nil {
				b.Fatal(err)
			}
		}
		if err := s.Close(); err != nil {
			b.Fatal(err)
		}
		if err := copyTemplates(filepath.Join(dir, "read.db")); err != nil {
			b.Fatal(err)
		}
		if err := os.WriteFile(done, nil, 0o600); err != nil {
			b.Fatal(err)
		}
	}
	s, err := projection.Open(projection.Options{Dir: dir})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := s.Close(); err != nil {
			b.Error(err)
		}
	})
	return s
}

// The key and time columns that are offset for each copy.
const (
	shiftedKeys  = " key process_instance root element_instance job incident owner evaluation item "
	shiftedTimes = " started_at ended_at created_at completed_at resolved_at updated_at correlated_at evaluated_at at "
)

// copiedValue gives variables different distributions: unique, 0.1 %, 1 %, 5 %, 99 %, and only in the oldest 2 %.
const copiedValue = `CASE t.name WHEN 'orderId' THEN '"order-' || i || '"' WHEN 'amount' THEN i % 1000
	WHEN 'approved' THEN iif(i % 100 = 7, 'false', 'true')
	ELSE CASE WHEN i < 20000 THEN '"fax"' WHEN i % 20 = 3 THEN '"phone"' ELSE '"web"' END END`

// copiedColumns holds the expressions for other columns that vary. i is the number of the copy.
var copiedColumns = map[string]string{
	"variable.value":                copiedValue,
	"variable.hash":                 "variable_hash(t.name, " + copiedValue + ")",
	"variable.bucket":               "i / 4096",
	"job.worker":                    "iif(i % 50000 = 1, 'rare', 'common')",
	"process_instance.has_incident": "i % 1000 = 0",
	"element_instance.has_incident": "t.state = 1 AND i % 1000 = 0",
	"element_instance.incident":     "NULL",
	"user_task.assignee":            "'user-' || (i / 10 % 1000)",
	"label.value":                   "'group-' || (i / 10 % 200)",
}

// copyConditions limits some tables to a fraction of the copies.
var copyConditions = map[string]string{"user_task": "i % 10 = 0", "label": "i % 10 = 0", "incident": "i % 1000 = 0",
	"message_subscription": "i % 10 = 0", "correlation": "i % 10 = 0", "decision_instance": "i % 10 = 0",
	"audit": "i % 10 = 0", "batch_item": "i % 10 = 0"}

func copyTemplates(file string) error {
	sqlite.MustRegisterDeterministicScalarFunction("variable_hash", 2,
		func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
			return projection.VariableHash(fmt.Sprint(args[0]), fmt.Sprint(args[1])), nil
		})
	db, err := sql.Open("sqlite", "file:"+file+
		"?_pragma=journal_mode(delete)&_pragma=journal_mode(off)&_pragma=synchronous(off)&_pragma=cache_size(-400000)")
	if err != nil {
		return err
	}
	defer db.Close()
	db.SetMaxOpenConns(1)
	var indexes []string
	if err := queryStrings(db, "SELECT sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL",
		&indexes); err != nil {
		return err
	}
	statements := []string{"CREATE TEMP TABLE planned AS SELECT * FROM sqlite_stat1"}
	for _, index := range indexes {
		if name := strings.Fields(index)[2]; !strings.HasPrefix(name, "element_id") && name != "element_instance_instance" &&
			!strings.HasPrefix(name, "definition") {
			statements = append(statements, "DROP INDEX "+name)
		}
	}
	for _, table := range []string{"process_instance", "element_instance", "variable", "job", "user_task", "incident",
		"label", "message_subscription", "correlation", "decision_instance", "audit", "batch_item"} {
		var columns, values []string
		if err := queryStrings(db, "SELECT name FROM pragma_table_info('"+table+"')", &columns); err != nil {
			return err
		}
		for _, c := range columns {
			value := "t." + c
			switch {
			case copiedColumns[table+"."+c] != "":
				value = copiedColumns[table+"."+c]
			case strings.Contains(shiftedKeys, " "+c+" "):
				value += fmt.Sprintf(" - pattern + %d + 20 * i", copiesFrom)
			case strings.Contains(shiftedTimes, " "+c+" "):
				value += fmt.Sprintf(" + %d + %d * i", millionStart, millisPerCopy)
			}
			values = append(values, value)
		}
		from, key, where := table, "key", "1"
		if table == "label" {
			key = "owner"
		}
		if copyConditions[table] != "" {
			where = copyConditions[table]
		}
		// Half of all instances belong to the first process; the n-th other one has about 1/sqrt(n) of the second's.
		statements = append(statements, fmt.Sprintf(`INSERT INTO %s (%s)
			WITH RECURSIVE number(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM number WHERE i < %d),
			chance(i, c) AS (SELECT i, i * 2654435761 %% 4294967296 FROM number WHERE %s),
			copy(i, pattern) AS (SELECT i, %d + 20 * (i %% 2) + 40 * (CASE WHEN c < 2147483648 THEN 0 ELSE 1 + (c - 2147483648) * (c - 2147483648) / 2147483648 * %d / 2147483648 END) FROM chance)
			SELECT %s FROM copy CROSS JOIN %s t ON t.%s BETWEEN pattern AND pattern + 19`,
			table, strings.Join(columns, ","), millionInstances-1, where, templateKey(0, 0), millionProcesses-1,
			strings.Join(values, ","), from, key))
	}
	for _, index := range indexes {
		statements = append(statements, strings.Replace(index, "CREATE INDEX", "CREATE INDEX IF NOT EXISTS", 1))
	}
	// Without counts the store counts its rows when it is opened.
	statements = append(statements, "DELETE FROM tally", "DELETE FROM sqlite_stat1",
		"INSERT INTO sqlite_stat1 SELECT * FROM planned")
	for _, s := range statements {
		begin := time.Now()
		if _, err := db.ExecContext(context.Background(), s); err != nil {
			return fmt.Errorf("%s: %w", s, err)
		}
		if took := time.Since(begin); took > time.Second {
			fmt.Printf("%v %.60s\n", took.Round(time.Second), s)
		}
	}
	return nil
}

// These functions are replaced if the history is in PostgreSQL.
var (
	openHistory          = openMillion
	openTemporaryHistory = openMillion
	serverCPU            = func() time.Duration { return 0 }
)

// millionReader opens the history in the directory that TUTTI_MILLION names, or skips the benchmark.
func millionReader(b *testing.B, limit time.Duration) *Reader {
	dir := os.Getenv("TUTTI_MILLION")
	if dir == "" {
		b.Skip("TUTTI_MILLION is not set")
	}
	store := openHistory(b, dir)
	updateRollups(b, store)
	return NewReader(store, limit)
}

// BenchmarkMillionTypical measures the searches that the console and typical clients send.
func BenchmarkMillionTypical(b *testing.B) {
	r := millionReader(b, 20*time.Second)
	for _, c := range append(typicalQueries(r.For(FullAccess())), restrictedQueries(r)...) {
		b.Run(c.name, func(b *testing.B) { measure(b, 9, c.run) })
	}
}

// measure reports the median wall time and CPU time of up to the given number of runs.
func measure(b *testing.B, runs int, search func() (int64, error)) {
	var wall, cpu []time.Duration
	for spent := time.Duration(0); len(wall) < runs && spent < time.Second/2; spent += cpu[len(cpu)-1] {
		used, start := serverCPU()+cpuTime(b), time.Now()
		matches, err := search()
		wall, cpu = append(wall, time.Since(start)), append(cpu, cpuTime(b)+serverCPU()-used)
		if errors.Is(err, ErrTooSlow) || errors.Is(err, context.Canceled) {
			b.ReportMetric(1, "stopped")
			break
		}
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(matches), "matches")
	}
	b.ReportMetric(0, "ns/op")
	for unit, times := range map[string][]time.Duration{"ms": wall, "cpu-ms": cpu} {
		slices.Sort(times)
		b.ReportMetric(times[len(times)/2].Seconds()*1000, unit)
	}
}

// cpuTime returns the process's CPU time, which is more stable than wall time on a shared machine.
func cpuTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Error(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

type benchmarkQuery struct {
	name string
	run  func() (int64, error)
}

func typicalQueries(r *View) []benchmarkQuery {
	ctx := context.Background()
	eq := func(field string, value any) Condition { return Condition{Field: field, Op: Eq, Values: []any{value}} }
	newest := []SortField{{"startDate", true}}
	page := Page{Limit: 50}
	const large, usual, rare = "process-0", "process-500", "process-3990"
	instances := func(sort []SortField, conditions ...Condition) func() (int64, error) {
		return func() (int64, error) {
			res, err := r.ProcessInstances(ctx, Query{Conditions: conditions, Sort: sort, Page: page})
			return res.Total, err
		}
	}
	elements := func(conditions ...Condition) func() (int64, error) {
		return func() (int64, error) {
			res, err := r.ElementInstances(ctx, Query{Conditions: conditions, Sort: newest, Page: page})
			return res.Total, err
		}
	}
	day := func(from int64) []Condition {
		at := millionStart + 86_400_000*from
		return []Condition{
			{Field: "startDate", Op: Gte, Values: []any{at}},
			{Field: "startDate", Op: Lt, Values: []any{at + 86_400_000}},
		}
	}
	some := int64(copiesFrom + 20*(millionInstances/3))
	return []benchmarkQuery{
		{"instance by key", func() (int64, error) { _, err := r.ProcessInstance(ctx, some); return 1, err }},
		{"instances, newest", instances(newest)},
		{"instances, ACTIVE", instances(newest, eq("state", "ACTIVE"))},
		{"instances, COMPLETED", instances(newest, eq("state", "COMPLETED"))},
		{"instances with an incident", instances(newest, eq("hasIncident", true))},
		{"instances of a large process", instances(newest, eq("processDefinitionId", large))},
		{"instances of a large process, ACTIVE", instances(newest, eq("processDefinitionId", large), eq("state", "ACTIVE"))},
		{"instances of a large process, COMPLETED", instances(newest, eq("processDefinitionId", large),
			eq("state", "COMPLETED"))},
		{"instances of a typical process, ACTIVE", instances(newest, eq("processDefinitionId", usual),
			eq("state", "ACTIVE"))},
		{"instances of a rare process, COMPLETED", instances(newest, eq("processDefinitionId", rare),
			eq("state", "COMPLETED"))},
		{"instances of a definition", instances(newest, eq("processDefinitionKey", firstKey+1+500))},
		{"instances of a typical process and one day, oldest",
			instances([]SortField{{"startDate", false}}, append(day(50), eq("processDefinitionId", usual))...)},
		{"instances of a rare process that passed an element", instances(newest, eq("processDefinitionId", rare),
			eq("elementId", "end"))},
		{"instances of a typical process at an element", instances(newest, eq("processDefinitionId", usual),
			eq("elementId", "work"), eq("elementInstanceState", "ACTIVE"))},
		{"instances at an element", instances(newest, eq("elementId", "work"), eq("elementInstanceState", "ACTIVE"))},
		{"instances of a large process at an element", instances(newest, eq("processDefinitionId", large),
			eq("elementId", "work"), eq("elementInstanceState", "ACTIVE"))},
		{"instances of a rare process, variable like", instances(newest, eq("processDefinitionId", rare), Condition{
			Field:  "variables",
			Name:   "orderId",
			Op:     Like,
			Values: []any{"*7*"},
		})},
		{"instances of a rare process by error message", instances(newest, eq("processDefinitionId", rare),
			eq("errorMessage", "connection refused"))},
		{"instances by variable", instances(nil, whereVariable("orderId", Eq, `"order-500000"`))},
		{"elements of an instance", elements(eq("processInstanceKey", some))},
		{"elements, newest", elements()},
		{"elements, COMPLETED", elements(eq("state", "COMPLETED"))},
		{"elements of some day", elements(day(50)...)},
		{"elements by id, ACTIVE", elements(eq("elementId", "work"), eq("state", "ACTIVE"))},
		{"elements by id, COMPLETED", elements(eq("elementId", "work"), eq("state", "COMPLETED"))},
		{"elements of a typical process by id, COMPLETED", elements(eq("processDefinitionId", usual), eq("elementId", "work"),
			eq("state", "COMPLETED"))},
		{"elements of a large process by id, COMPLETED", elements(eq("processDefinitionId", large), eq("elementId", "work"),
			eq("state", "COMPLETED"))},
		{"elements of a rare process", elements(eq("processDefinitionId", rare))},
		{"jobs of a type, CREATED", func() (int64, error) {
			res, err := r.Jobs(ctx, Query{Conditions: []Condition{eq("type", "work-50"), eq("state", "CREATED")}, Page: page})
			return res.Total, err
		}},
		{"tasks of an assignee", func() (int64, error) {
			res, err := r.UserTasks(ctx, Query{
				Conditions: []Condition{eq("assignee", "user-300"), eq("state", "CREATED")},
				Sort:       []SortField{{"creationDate", true}},
				Page:       page,
			})
			return res.Total, err
		}},
		{"tasks of a candidate group", func() (int64, error) {
			res, err := r.UserTasks(ctx, Query{
				Conditions: []Condition{eq("candidateGroup", "group-2"), eq("state", "CREATED")},
				Sort:       []SortField{{"creationDate", true}},
				Page:       page,
			})
			return res.Total, err
		}},
		{"incidents, ACTIVE", func() (int64, error) {
			res, err := r.Incidents(ctx, Query{
				Conditions: []Condition{eq("state", "ACTIVE")},
				Sort:       []SortField{{"creationTime", true}},
				Page:       page,
			})
			return res.Total, err
		}},
		{"statistics by element, large process", elementStatisticsQuery(r, firstKey+1)},
		{"statistics by element, typical process", elementStatisticsQuery(r, firstKey+1+500)},
		{"statistics by element, typical process, one day", elementStatisticsQuery(r, firstKey+1+500, day(50)...)},
		{"statistics of all processes", func() (int64, error) {
			all, err := r.Statistics().ActiveByProcess(ctx)
			return int64(len(all)), err
		}},
		{"statistics of errors", func() (int64, error) {
			all, err := r.Statistics().Errors(ctx)
			return int64(len(all)), err
		}},
		{"instances, variable like (free text)", instances(nil, Condition{
			Field:  "variables",
			Name:   "orderId",
			Op:     Like,
			Values: []any{`*99999*`},
		})},
	}
}

// restrictedQueries returns queries of callers that may read only some processes.
func restrictedQueries(r *Reader) (queries []benchmarkQuery) {
	newest := Query{Sort: []SortField{{"startDate", true}}, Page: Page{Limit: 50}}
	for _, c := range []struct {
		name        string
		first, last int
	}{
		{"none", 1, 0},
		{"a rare one", 3990, 3990},
		{"a typical one", 500, 500},
		{"the large one", 0, 0},
		{"50", 500, 549},
		{"50 rare ones", 3900, 3949},
		{"2000", 1, 2000},
		{"2000 and the large one", 0, 2000},
	} {
		var ids IDSet
		for i := c.first; i <= c.last; i++ {
			ids.Some = append(ids.Some, fmt.Sprintf("process-%d", i))
		}
		v := r.For(Access{
			Tenants:     IDSet{All: true},
			Permissions: map[Permission]IDSet{ReadProcessInstance: ids, ReadUserTask: ids},
			OwnTasks:    TaskProperties{CandidateGroups: true},
			Groups:      []string{"group-1", "group-2", "group-3"},
		})
		queries = append(queries,
			benchmarkQuery{"may see " + c.name + ", instances", func() (int64, error) {
				res, err := v.ProcessInstances(context.Background(), newest)
				return res.Total, err
			}},
			benchmarkQuery{"may see " + c.name + ", elements", func() (int64, error) {
				res, err := v.ElementInstances(context.Background(), Query{Page: newest.Page})
				return res.Total, err
			}},
			benchmarkQuery{"may see " + c.name + ", tasks", func() (int64, error) {
				res, err := v.UserTasks(context.Background(), Query{
					Conditions: []Condition{{Field: "state", Op: Eq, Values: []any{"CREATED"}}},
					Sort:       []SortField{{"creationDate", true}},
					Page:       newest.Page,
				})
				return res.Total, err
			}})
	}
	return queries
}

func elementStatisticsQuery(r *View, definition int64, conditions ...Condition) func() (int64, error) {
	return func() (int64, error) {
		all, err := r.Statistics().DefinitionElements(context.Background(), definition, Query{Conditions: conditions})
		total := int64(0)
		for _, c := range all {
			total += c.Active + c.Canceled + c.Completed + c.Incidents
		}
		return total, err
	}
}
