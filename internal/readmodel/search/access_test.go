package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// visibleRecords returns the records that an access permits.
func visibleRecords[T any](a *Access, e *entity[T], items []T) (some []T) {
	for i := range items {
		of := e.rows.Owner(&items[i])
		task, _ := any(&items[i]).(*record.UserTask)
		if a.authorize(e.rule.permission, of) == nil || task != nil && e.rule.includesOwnTasks && a.Tenants.Has(of.Tenant) &&
			a.isOwnTask(task.Assignee, task.CandidateUsers, task.CandidateGroups) {
			some = append(some, items[i])
		}
	}
	return some
}

// visibleTo returns the subset of the dataset that an access permits.
func (w *dataset) visibleTo(a *Access) *dataset {
	part := *w
	part.definitions = visibleRecords(a, processDefinitions, w.definitions)
	part.instances = visibleRecords(a, processInstances, w.instances)
	part.elements = visibleRecords(a, elementInstances, w.elements)
	part.variables = visibleRecords(a, variables, w.variables)
	part.jobs = visibleRecords(a, jobs, w.jobs)
	part.incidents = visibleRecords(a, incidents, w.incidents)
	part.subscriptions = visibleRecords(a, messageSubscriptions, w.subscriptions)
	part.correlations = visibleRecords(a, correlations, w.correlations)
	part.audits = visibleRecords(a, audits, w.audits)
	part.decisions = visibleRecords(a, decisionDefinitions, w.decisions)
	part.requirements = visibleRecords(a, decisionRequirements, w.requirements)
	part.evaluations = visibleRecords(a, decisionInstances, w.evaluations)
	return &part
}

func (w *dataset) randomAccess() Access {
	ids := func(some ...string) IDSet {
		return IDSet{
			All:  w.rand.IntN(4) == 0,
			Some: slices.DeleteFunc(some, func(string) bool { return w.rand.IntN(2) == 0 }),
		}
	}
	processes, decisions := ids("a", "b", "ab", "order", "none"), ids("a", "b", "ab", "order", "Ä")
	a := Access{
		Tenants:  ids("<default>", "t1", "t2"),
		User:     "a",
		Groups:   []string{"b", "x:y"},
		OwnTasks: TaskProperties{Assignee: true, CandidateUsers: w.rand.IntN(2) == 0, CandidateGroups: w.rand.IntN(2) == 0},
	}
	a.Permissions = map[Permission]IDSet{
		ReadProcessDefinition:    processes,
		ReadProcessInstance:      processes,
		ReadUserTask:             processes,
		ReadDecisionDefinition:   decisions,
		ReadDecisionInstance:     decisions,
		ReadDecisionRequirements: decisions,
	}
	return a
}

// A restricted view of a full dataset must return the same pages, totals, cursors and statistics as an unrestricted
// view of only the permitted records.
func TestRestrictedViewEqualsFilteredDataset(t *testing.T) {
	seeds := uint64(4)
	if !isExhaustive {
		seeds = 1
	}
	for seed := range seeds {
		w := newDataset(seed+100, 60)
		a := w.randomAccess()
		part := w.visibleTo(&a)
		restricted, whole := project(t, w.records()...).reader.For(a), project(t, part.records()...)
		compareViews(t, w, restricted, whole, processDefinitions, w.processDefinitions())
		compareViews(t, w, restricted, whole, processInstances, w.processInstances())
		compareViews(t, w, restricted, whole, elementInstances, w.elementInstances())
		compareViews(t, w, restricted, whole, jobs, w.jobRows())
		compareViews(t, w, restricted, whole, variables, w.variableRows())
		compareViews(t, w, restricted, whole, incidents, w.incidentRows())
		compareViews(t, w, restricted, whole, messageSubscriptions, w.messageSubscriptions())
		compareViews(t, w, restricted, whole, correlations, w.correlationRows())
		compareViews(t, w, restricted, whole, audits, w.auditRows())
		compareViews(t, w, restricted, whole, decisionDefinitions, w.decisionDefinitions())
		compareViews(t, w, restricted, whole, decisionRequirements, w.decisionRequirements())
		// A decision instance or user task can be visible without its process, so their related rows must remain.
		evaluations := *w
		evaluations.evaluations = visibleRecords(&a, decisionInstances, w.evaluations)
		compareViews(t, w, restricted, project(t, evaluations.records()...), decisionInstances, w.decisionInstances())
		tasks := *w
		tasks.tasks = visibleRecords(&a, userTasks, w.tasks)
		compareViews(t, w, restricted, project(t, tasks.records()...), userTasks, w.userTasks())
		compareByKey(t, w, restricted, whole)
		compareStatistics(t, w, restricted, whole)
		if t.Failed() {
			t.Fatalf("seed %d: %+v", seed, a)
		}
	}
}

func compareViews[T any](t *testing.T, w *dataset, restricted, whole *View, e *entity[T], o *oracle[T]) {
	t.Helper()
	for i := range 60 {
		q := randomQuery(w, e, o)
		q.Page.Limit = 1 + w.rand.IntN(20)
		for page := range 3 {
			got, err1 := find(context.Background(), restricted, e, q, nil)
			want, err2 := find(context.Background(), whole, e, q, nil)
			if err1 != nil || err2 != nil || !reflect.DeepEqual(got, want) {
				p, _ := e.plan(restricted.newPlanContext(), q, nil)
				t.Fatalf("%s, query %d, page %d: %+v\n got %+v, %v\nwant %+v, %v\n%s\n%v",
					e.name, i, page, q, got, err1, want, err2, p.page.sql, p.page.args)
			}
			if q.Page.After = got.End; got.End == "" {
				break
			}
		}
	}
}

// compareByKey expects ErrNotFound for another tenant's instance and a ForbiddenError for a missing permission.
func compareByKey(t *testing.T, w *dataset, restricted, whole *View) {
	t.Helper()
	ctx := context.Background()
	for _, p := range w.instances {
		got, err := restricted.ProcessInstance(ctx, p.Key)
		want, missing := whole.ProcessInstance(ctx, p.Key)
		var forbidden *ForbiddenError
		switch {
		case missing == nil:
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%+v: %v, want %+v", got, err, want)
			}
		case !restricted.access.Tenants.Has(p.TenantID):
			if !errors.Is(err, ErrNotFound) {
				t.Errorf("another tenant's instance: %v", err)
			}
		case !errors.As(err, &forbidden) || forbidden.ID != p.Definition.ID || forbidden.Permission != ReadProcessInstance:
			t.Errorf("an instance of %s: %v", p.Definition.ID, err)
		}
	}
}

func compareStatistics(t *testing.T, w *dataset, restricted, whole *View) {
	t.Helper()
	ctx := context.Background()
	same := func(what string, query func(v *View) (any, error)) {
		got, err1 := query(restricted)
		want, err2 := query(whole)
		if err1 != nil || err2 != nil || fmt.Sprintf("%+v", got) != fmt.Sprintf("%+v", want) {
			t.Errorf("%s\n got %+v, %v\nwant %+v, %v", what, got, err1, want, err2)
		}
	}
	byDefinition := func(counts []ErrorCount, err error) (any, error) {
		slices.SortFunc(counts, func(a, b ErrorCount) int { return cmp.Compare(a.Definition.Key, b.Definition.Key) })
		return counts, err
	}
	same("active by process", func(v *View) (any, error) { return v.Statistics().ActiveByProcess(ctx) })
	same("active by version", func(v *View) (any, error) { return v.Statistics().ActiveByVersion(ctx) })
	same("errors", func(v *View) (any, error) { return v.Statistics().Errors(ctx) })
	same("errors by definition", func(v *View) (any, error) {
		return byDefinition(v.Statistics().ErrorsByDefinition(ctx, projection.MessageHash("a")))
	})
	same("subscriptions", func(v *View) (any, error) {
		counts, err := v.Statistics().SubscriptionsByDefinition(ctx, Query{})
		slices.SortFunc(counts, func(a, b DefinitionCount) int { return cmp.Compare(a.Definition.Key, b.Definition.Key) })
		return counts, err
	})
	for _, d := range w.definitions {
		if _, err := whole.ProcessDefinition(ctx, d.Key); err == nil {
			same("elements", func(v *View) (any, error) { return v.Statistics().DefinitionElements(ctx, d.Key, Query{}) })
		} else if _, err := restricted.Statistics().DefinitionElements(ctx, d.Key, Query{}); err == nil {
			t.Errorf("the elements of %s are counted", d.ID)
		}
	}
}

// Items are found and counted only if the caller may read their instances. A permission for a process does not cover a
// decision with the same ID.
func TestBatchOperationItemsAreAuthorized(t *testing.T) {
	ctx := context.Background()
	for seed := range uint64(8) {
		w := newDataset(seed+300, 60)
		for _, e := range w.evaluations {
			w.items = append(w.items, record.BatchItem{
				Key:          w.key(),
				Batch:        8,
				Type:         "DELETE_DECISION_INSTANCE",
				Item:         e.Key,
				State:        "COMPLETED",
				TenantID:     e.TenantID,
				DefinitionID: e.DefinitionID,
			})
		}
		a := w.randomAccess()
		a.Permissions[ReadBatch], a.Tenants.Some = IDSet{All: true}, append(a.Tenants.Some, "")
		var records []record.Record
		want := map[int64]*record.BatchOperation{}
		for key := range int64(3) {
			want[7+key] = &record.BatchOperation{Key: 7 + key, Total: 1000, Completed: 1000, Failed: 1000}
			o := *want[7+key]
			records, *want[7+key] = append(records, &o), record.BatchOperation{Key: o.Key}
		}
		seen := map[int64]bool{}
		for i := range w.items {
			item := &w.items[i]
			records = append(records, item)
			permission := ReadProcessInstance
			if item.Type == "DELETE_DECISION_INSTANCE" {
				permission = ReadDecisionInstance
			}
			if a.authorize(permission, projection.Process{Tenant: item.TenantID, ID: item.DefinitionID}) != nil {
				continue
			}
			seen[item.Key] = true
			o := want[item.Batch]
			switch o.Total++; item.State {
			case "COMPLETED", "SKIPPED":
				o.Completed++
			case "FAILED":
				o.Failed++
			}
		}
		whole := project(t, records...)
		view := whole.reader.For(a)
		if a.allowsAll(ReadProcessInstance) && a.allowsAll(ReadDecisionInstance) {
			continue
		}
		found, err := view.BatchItems(ctx, Query{Page: Page{Limit: 10}})
		if err != nil || int(found.Total) != len(seen) ||
			slices.ContainsFunc(found.Items, func(i record.BatchItem) bool { return !seen[i.Key] }) {
			t.Errorf("seed %d: %d items are found, %v, want %d: %+v", seed, found.Total, err, len(seen), a)
		}
		operations, err := view.BatchOperations(ctx, Query{})
		if err != nil || len(operations.Items) != 3 {
			t.Fatalf("%d batch operations, %v", len(operations.Items), err)
		}
		for _, o := range operations.Items {
			one, err := view.BatchOperation(ctx, o.Key)
			if err != nil || o != *want[o.Key] || *one != o {
				t.Errorf("seed %d: batch operation %+v, by its key %+v, %v, want %+v", seed, o, one, err, want[o.Key])
			}
		}
		if o, err := whole.BatchOperation(ctx, 7); err != nil || o.Total != 1000 {
			t.Errorf("full access: got %+v, %v, want the stored counts", o, err)
		}
		a.Permissions[ReadBatch] = IDSet{}
		if found, err := whole.reader.For(a).BatchItems(ctx, Query{}); err != nil || found.Total != 0 {
			t.Errorf("a caller without permission finds %d items, %v", found.Total, err)
		}
	}
}
