package search

import (
	"context"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func TestWatchPassesOnlyVisibleChanges(t *testing.T) {
	ctx := context.Background()
	for seed := range uint64(6) {
		w := newDataset(seed, 40)
		whole := project(t, w.records()...)
		store := whole.reader.store
		buffer := make([]projection.Change, 1<<16)
		n, _, lost := store.Changes(nil, buffer)
		if lost || n == 0 {
			t.Fatalf("seed %d: %d changes, lost %v", seed, n, lost)
		}
		a := w.randomAccess()
		watch, err := whole.reader.For(a).Watch(ctx)
		if err != nil {
			t.Fatal(err)
		}
		got := map[record.Kind][]int64{}
		for _, c := range watch.Filter(buffer[:n]) {
			got[c.Kind] = append(got[c.Kind], c.Key)
		}
		want := map[record.Kind][]int64{}
		part := w.visibleTo(&a)
		part.tasks = visibleRecords(&a, userTasks, w.tasks)
		part.items = nil
		for _, r := range part.records() {
			want[r.Kind()] = append(want[r.Kind()], r.RecordKey())
		}
		for kind := range accessRules {
			slices.Sort(got[kind])
			slices.Sort(want[kind])
			if !slices.Equal(got[kind], slices.Compact(want[kind])) {
				t.Errorf("seed %d, kind %d: received %d, may see %d", seed, kind, len(got[kind]), len(want[kind]))
			}
		}
	}
}

// The previous assignee must receive the reassignment, but no later change.
func TestWatchReportsReassignment(t *testing.T) {
	ctx := context.Background()
	task := record.UserTask{
		Key:             firstKey + 3,
		ProcessInstance: firstKey + 1,
		ElementInstance: firstKey + 2,
		TenantID:        "<default>",
		DefinitionID:    "order",
		State:           "CREATED",
		Assignee:        "mia",
	}
	whole := project(t, &task)
	store := whole.reader.store
	mia := whole.reader.For(Access{Tenants: IDSet{All: true}, User: "mia", OwnTasks: TaskProperties{Assignee: true}})
	watch, err := mia.Watch(ctx)
	if err != nil {
		t.Fatal(err)
	}
	buffer := make([]projection.Change, 10)
	for position, wantChanges := range []int{1, 0} {
		taken := task
		taken.Assignee = "tom"
		taken.Priority = int32(position)
		next := int64(position + 2)
		if err := store.Feed(projection.Batch{Partition: 1, Position: next, Records: []record.Record{&taken}}); err != nil {
			t.Fatal(err)
		}
		if err := store.Wait(ctx, 1, next); err != nil {
			t.Fatal(err)
		}
		n, _, _ := store.Changes(projection.Positions{1: next - 1}, buffer)
		if seen := watch.Filter(buffer[:n]); len(seen) != wantChanges {
			t.Errorf("change %d: received %d, want %d", position, len(seen), wantChanges)
		}
	}
}

func TestWatchChecksProcessAndTenantOfBatchItems(t *testing.T) {
	item := func(n int64, tenant, process string) *record.BatchItem {
		return &record.BatchItem{Key: firstKey + n, Batch: firstKey, State: "ACTIVE", TenantID: tenant, DefinitionID: process}
	}
	whole := project(t, item(1, "a", "order"), item(2, "b", "order"), item(3, "a", "payroll"))
	a := Access{Tenants: IDSet{Some: []string{"a"}}, Permissions: map[Permission]IDSet{}}
	a.Permissions[ReadBatch] = IDSet{All: true}
	a.Permissions[ReadDecisionInstance] = IDSet{All: true}
	a.Permissions[ReadProcessInstance] = IDSet{Some: []string{"order"}}
	watch, err := whole.reader.For(a).Watch(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	buffer := make([]projection.Change, 10)
	n, _, _ := whole.reader.store.Changes(nil, buffer)
	if got := watch.Filter(buffer[:n]); n != 3 || len(got) != 1 || got[0].Key != firstKey+1 {
		t.Errorf("got %+v of %d changes, want only the first of 3", got, n)
	}
}

func TestWatchReportsAgents(t *testing.T) {
	definition := record.Definition{Key: firstKey, ID: "p"}
	v := project(t,
		&record.AgentDefinition{Key: firstKey + 1, Definition: definition, TenantID: "t", Type: "EXTERNAL_AGENT"},
		&record.AgentInstance{Key: firstKey + 3, ProcessInstance: firstKey + 2, Definition: definition, TenantID: "t",
			Status: "IDLE"},
		&record.AgentHistoryItem{Key: firstKey + 4, ProcessInstance: firstKey + 2, DefinitionID: "p", TenantID: "t",
			Role: "USER", CommitStatus: "PENDING"})
	for view, want := range map[*View]int{v: 3, v.reader.For(Access{}): 0} {
		changes := make([]projection.Change, 16)
		n, _, _ := v.reader.store.Changes(nil, changes)
		watch, err := view.Watch(t.Context())
		if got := watch.Filter(changes[:n]); err != nil || len(got) != want {
			t.Errorf("got %v and error %v, want %d changes", got, err, want)
		}
	}
}
