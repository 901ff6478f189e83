package search

import (
	"reflect"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// The API's tests cover these queries in depth. Here each of their statements runs on both databases.

// expect returns a function that compares the result of a query with want.
func expect[T any](t *testing.T, want T) func(T, error) {
	return func(got T, err error) {
		t.Helper()
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v\nwant %+v", got, err, want)
		}
	}
}

func projectOpenTask(t *testing.T) *View {
	element := func(key, endedAt int64, kind, state, flows string) *record.ElementInstance {
		return &record.ElementInstance{Key: key, ProcessInstance: 10, DefinitionKey: 1, DefinitionID: "p", ElementID: "e",
			Type: kind, State: state, StartedAt: 100, EndedAt: endedAt, Flows: flows}
	}
	incident := func(key, createdAt int64, message string) *record.Incident {
		return &record.Incident{Key: key, ProcessInstance: 10, DefinitionKey: 1, DefinitionID: "p", ElementID: "e",
			ErrorType: "UNKNOWN", State: "RESOLVED", CreatedAt: createdAt, Message: message}
	}
	variable := func(key, scope int64, value string) *record.Variable {
		return &record.Variable{Key: key, ProcessInstance: 10, ScopeKey: scope, DefinitionKey: 1, DefinitionID: "p",
			Name: "v", Value: []byte(value)}
	}
	return project(t, &record.ProcessDefinition{Key: 1, ID: "p"},
		&record.ProcessInstance{Key: 10, Definition: record.Definition{Key: 1, ID: "p"}, State: "SUSPENDED", StartedAt: 100},
		element(11, 0, "USER_TASK", "ACTIVE", ""), element(12, 104, "USER_TASK", "COMPLETED", "b"),
		element(13, 101, "USER_TASK", "COMPLETED", "a"), element(14, 0, "MULTI_INSTANCE_BODY", "ACTIVE", ""),
		incident(20, 300, "later"), incident(21, 200, "oldest"), incident(22, 400, "later"),
		variable(30, 11, "1"), variable(31, 10, "2"),
		&record.UserTask{Key: 40, ProcessInstance: 10, ElementInstance: 11, DefinitionKey: 1, DefinitionID: "p",
			ElementID: "e", State: "CREATED", CreatedAt: 100, DueDate: "1970-01-02", CandidateGroups: []string{"g"}},
		&record.Job{Key: 50, ProcessInstance: 10, ElementInstance: 11, DefinitionKey: 1, DefinitionID: "p", ElementID: "e",
			Type: "work", State: "FAILED", Worker: "w", ErrorMessage: "m", CreatedAt: 100, UpdatedAt: 200})
}

func TestConsoleQueries(t *testing.T) {
	v, ctx := projectOpenTask(t), t.Context()
	statistics, tasks := v.Statistics(), TaskList{v}
	expect(t, []IncidentGroup{{ProcessID: "p", ElementID: "e", ErrorType: "UNKNOWN", Incidents: 3, Instances: 1,
		Messages: 2, OldestAt: 200, ErrorMessage: "oldest"}})(statistics.IncidentGroups(ctx, Query{}))
	expect(t, []ElementDuration{{"e", 2, 2.5}})(statistics.ElementDurations(ctx, Query{}))
	expect(t, []JobBacklog{{Type: "work", NoRetries: 1, OldestAt: 100}})(statistics.JobBacklogs(ctx, Query{}))
	expect(t, []JobError{{"", "m", 1}})(statistics.JobErrors(ctx, Window{0, day}, "work", nil))
	expect(t, []ProcessCount{{"p", "", 1}})(statistics.InstancesByProcess(ctx, Query{}))
	expect(t, []Workload{{"", 1, 1, 0, 100}})(tasks.WorkloadByAssignee(ctx, Query{}, day))
	expect(t, []Workload{{"g", 1, 1, 1, 100}})(tasks.WorkloadByGroup(ctx, Query{}, day+1))
	expect(t, []string{"a", "b"})(v.SequenceFlows(ctx, &record.ProcessInstance{Key: 10}))
	expect(t, []WaitCount{{"e", 1}})(v.InstanceWaitStates(ctx, 10))
	expect(t, []Slot{{Slot: 3, Process: v.dict().Process(1), Started: 1}})(v.SlotsOfLength(ctx, 0, 9, 30))

	names, err := v.VariableNames(ctx, 1, Query{})
	expect(t, []string{"v"})(names.Items, err)
	waits, err := v.WaitStates(ctx, Query{Sort: []SortField{{"elementId", true}},
		Conditions: []Condition{where("elementType", Like, "USER*K"), where("rootProcessInstanceKey", Eq, 10)}})
	if err != nil || waits.Total != 2 || waits.Items[0].Subject != "work" || waits.Items[1].DueAt != day {
		t.Errorf("wait states: %+v, %v", waits, err)
	}
	listed, err := tasks.Tasks(ctx, []int64{40, 50}, []string{"v"})
	if err != nil || len(listed) != 1 || !listed[0].IsSuspended || listed[0].Variables["v"] != "1" {
		t.Errorf("tasks: %+v, %v", listed, err)
	}
}

func TestClusterVariablesByMetadata(t *testing.T) {
	var records []record.Record
	for i, metadata := range []string{`{"k":"5"}`, `{"k":5.0}`, `{"k":5.5,"x":"\u0000"}`, `{"k":"\\u0000"}`, ""} {
		records = append(records, &record.ClusterVariable{Key: int64(i + 1), Metadata: []byte(metadata)})
	}
	v := project(t, records...)
	for _, c := range []struct {
		op    Op
		value any
		want  []int64
	}{
		{Eq, `"5"`, []int64{1}}, {Eq, "5", []int64{2}}, {In, `"\\u0000"`, []int64{4}}, {Neq, "5.5", []int64{1, 2, 4, 5}},
		{Gt, "5", []int64{3}}, {Like, "5*", []int64{1}}, {Exists, false, []int64{5}},
	} {
		q := Query{Conditions: []Condition{{Field: "metadata", Name: "k", Op: c.op, Values: []any{c.value}}}}
		found, err := v.ClusterVariables(t.Context(), q, false)
		var keys []int64
		for _, item := range found.Items {
			keys = append(keys, item.Key)
		}
		expect(t, c.want)(keys, err)
	}
}
