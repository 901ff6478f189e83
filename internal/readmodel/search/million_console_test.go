//go:build unix

package search

import (
	"context"
	"testing"
	"time"
)

// BenchmarkMillionConsole measures the first page of each list in the console, with its default filter and order and
// with its text search. Identity lists are held in memory and do not depend on the number of instances.
func BenchmarkMillionConsole(b *testing.B) {
	v := millionReader(b, time.Minute).For(FullAccess())
	where := func(field string, op Op, values ...any) Condition {
		return Condition{Field: field, Op: op, Values: values}
	}
	contains := func(field string) Condition { return where(field, Like, "(?i)*ess 39*") }
	query := func(sort []SortField, conditions ...Condition) Query {
		return Query{Conditions: conditions, Sort: sort, Page: Page{Limit: 100}}
	}
	newest := func(field string) []SortField { return []SortField{{field, true}} }
	active, created := where("state", Eq, "ACTIVE"), where("state", Eq, "CREATED")
	latest, byName := where("isLatestVersion", Eq, true), []SortField{{"name", false}}
	urgent := []SortField{{"dueDate", false}, {"priority", true}, {"creationDate", false}}
	taskText := query(urgent, created)
	taskText.Or = [][]Condition{{contains("name")}, {contains("businessId")}, {contains("processDefinitionId")}}
	const slot = 6 * 3_600_000
	for _, c := range []benchmarkQuery{
		{"processes", firstPage(v.ProcessDefinitions, query(byName, latest))},
		{"processes by name", firstPage(v.ProcessDefinitions, query(byName, latest, contains("name")))},
		{"instances", firstPage(v.ProcessInstances, query(newest("startDate")))},
		{"running instances", firstPage(v.ProcessInstances,
			query(newest("startDate"), where("state", In, "ACTIVE", "SUSPENDED")))},
		{"instances by business id", firstPage(v.ProcessInstances, query(newest("startDate"), contains("businessId")))},
		{"instances by a rare business id", firstPage(v.ProcessInstances,
			query(newest("startDate"), where("businessId", Like, "(?i)*12345*")))},
		{"instances by a common business id", firstPage(v.ProcessInstances,
			query(newest("startDate"), where("businessId", Like, "(?i)*ord*")))},
		{"incidents", firstPage(v.Incidents, query(newest("creationTime"), active))},
		{"incident causes", allRows(v.Statistics().IncidentGroups, query(nil, active))},
		{"open tasks", firstPage(v.UserTasks, query(urgent, created))},
		{"own tasks", firstPage(v.UserTasks, query(urgent, created, where("assignee", Eq, "user-300")))},
		{"unassigned tasks", firstPage(v.UserTasks, query(urgent, created, where("assignee", Exists, false)))},
		{"completed tasks", firstPage(v.UserTasks, query(newest("completionDate"), where("state", Eq, "COMPLETED")))},
		{"tasks by text", firstPage(v.UserTasks, taskText)},
		{"job-based tasks", firstPage(v.Jobs, query([]SortField{{"creationTime", false}}, where("type", Eq, "work-50"),
			where("endTime", Exists, false), where("state", Neq, "ERROR_THROWN")))},
		{"workload by assignee", func() (int64, error) {
			rows, err := TaskList{View: v}.WorkloadByAssignee(b.Context(), query(nil, created), millionStart)
			return int64(len(rows)), err
		}},
		{"workload by group", func() (int64, error) {
			rows, err := TaskList{View: v}.WorkloadByGroup(b.Context(), query(nil, created), millionStart)
			return int64(len(rows)), err
		}},
		{"suspended instances", allRows(v.Statistics().InstancesByProcess, query(nil, where("state", Eq, "SUSPENDED")))},
		{"jobs without a worker", func() (int64, error) {
			idle, err := v.IdleJobs(b.Context(), time.Now().UnixMilli())
			return int64(len(idle)), err
		}},
		{"job backlog", allRows(v.Statistics().JobBacklogs, Query{})},
		{"decision instances", firstPage(v.DecisionInstances, query(newest("evaluationDate")))},
		{"batch items", firstPage(v.BatchItems, query(nil, where("batchOperationKey", Eq, int64(firstKey))))},
		{"audit log", firstPage(v.Audits, query(newest("timestamp")))},
		{"durations of a typical process", allRows(v.Statistics().ElementDurations,
			query(nil, where("processDefinitionId", Eq, "process-500")))},
		{"durations of a large process", allRows(v.Statistics().ElementDurations,
			query(nil, where("processDefinitionId", Eq, "process-0")))},
		{"timeline of 30 days", func() (int64, error) {
			slots, err := v.SlotsOfLength(b.Context(), millionStart/slot, millionStart/slot+120, slot)
			return int64(len(slots)), err
		}},
	} {
		b.Run(c.name, func(b *testing.B) { measure(b, 3, c.run) })
	}
}

func firstPage[T any](search func(context.Context, Query) (Result[T], error), q Query) func() (int64, error) {
	return func() (int64, error) {
		result, err := search(context.Background(), q)
		return result.Total, err
	}
}

func allRows[T any](aggregate func(context.Context, Query) ([]T, error), q Query) func() (int64, error) {
	return func() (int64, error) {
		rows, err := aggregate(context.Background(), q)
		return int64(len(rows)), err
	}
}
