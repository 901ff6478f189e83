package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// enclosingScopes returns an element instance and its ancestors up to the process instance.
func (w *dataset) enclosingScopes(element int64) (scopes []int64) {
	for scopes = []int64{element}; ; {
		i := slices.IndexFunc(w.elements, func(e record.ElementInstance) bool { return e.Key == scopes[len(scopes)-1] })
		if i < 0 {
			return scopes
		}
		scopes = append(scopes, w.elements[i].ScopeKey)
	}
}

// callers returns a process instance and its ancestors, nearest first, and the scopes of their call activities.
func (w *dataset) callers(instance int64) (instances, elements []int64) {
	for instance != 0 {
		instances = append(instances, instance)
		i := slices.IndexFunc(w.instances, func(p record.ProcessInstance) bool { return p.Key == instance })
		if w.instances[i].ParentElement != 0 {
			elements = append(elements, w.enclosingScopes(w.instances[i].ParentElement)...)
		}
		instance = w.instances[i].ParentKey
	}
	return instances, elements
}

func byKey[T any](items []T, key func(T) int64) []T {
	slices.SortFunc(items, func(a, b T) int { return cmp.Compare(key(a), key(b)) })
	return items
}

func filter[T any](items []T, keep func(T) bool) (kept []T) {
	for _, item := range items {
		if keep(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

// truncateValues truncates variables as a search response does.
func truncateValues(list []record.Variable) []record.Variable {
	list = slices.Clone(list)
	for i := range list {
		value, _ := TruncateValue(list[i].Value)
		list[i].Value = []byte(value)
	}
	return list
}

func TestUserTaskVariablesFollowScopes(t *testing.T) {
	w := newDataset(11, 80)
	r := project(t, w.records()...)
	ctx := context.Background()
	key := func(v record.Variable) int64 { return v.Key }
	for _, task := range w.tasks {
		scopes := w.enclosingScopes(task.ElementInstance)
		want := byKey(filter(w.variables, func(v record.Variable) bool { return slices.Contains(scopes, v.ScopeKey) }), key)
		got, err := r.UserTaskVariables(ctx, task.Key, Query{})
		if err != nil {
			t.Fatal(err)
		}
		if err := equal("variables of a task", truncateValues(got.Items), truncateValues(want)); err != nil {
			t.Error(err)
		}
		effective := filter(want, func(v record.Variable) bool {
			return !slices.ContainsFunc(want, func(inner record.Variable) bool {
				return inner.Name == v.Name && (slices.Index(scopes, inner.ScopeKey) < slices.Index(scopes, v.ScopeKey))
			})
		})
		// Unlike the engine, the dataset can repeat a name within a scope. Any of the duplicates is acceptable.
		once := map[string]bool{}
		for _, v := range effective {
			once[v.Name+fmt.Sprint(v.ScopeKey)] = true
		}
		if got, err = r.EffectiveVariables(ctx, task.Key, Query{}); err != nil {
			t.Fatal(err)
		}
		if len(got.Items) != len(once) {
			t.Errorf("%d effective variables, want %d", len(got.Items), len(once))
		}
		for _, v := range got.Items {
			if !once[v.Name+fmt.Sprint(v.ScopeKey)] {
				t.Errorf("%s of scope %d is not effective", v.Name, v.ScopeKey)
			}
		}
	}
	if _, err := r.UserTaskVariables(ctx, 1, Query{}); !errors.Is(err, ErrNotFound) {
		t.Errorf("variables of an unknown task: %v", err)
	}
}

func TestIncidentSearchIncludesDescendants(t *testing.T) {
	w := newDataset(12, 80)
	r := project(t, w.records()...)
	ctx := context.Background()
	key := func(i record.Incident) int64 { return i.Key }
	nested := 0
	for _, p := range w.instances {
		want := byKey(filter(w.incidents, func(i record.Incident) bool {
			instances, _ := w.callers(i.ProcessInstance)
			return slices.Contains(instances, p.Key)
		}), key)
		got, err := r.ProcessInstanceIncidents(ctx, p.Key, Query{Page: Page{Limit: 1000}})
		if err != nil {
			t.Fatal(err)
		}
		if err := equal("incidents of an instance", got.Items, want); err != nil {
			t.Error(err)
		}
		up, err := r.CallHierarchy(ctx, p.Key)
		if err != nil {
			t.Fatal(err)
		}
		instances, _ := w.callers(p.Key)
		nested = max(nested, len(instances))
		slices.Reverse(instances)
		for i := range up {
			if up[i].Key != instances[i] {
				t.Errorf("call hierarchy of %d: %v, want %v", p.Key, up, instances)
			}
		}
	}
	if nested < 3 {
		t.Error("the dataset has no nested calls")
	}
	for _, e := range w.elements {
		want := byKey(filter(w.incidents, func(i record.Incident) bool {
			_, elements := w.callers(i.ProcessInstance)
			return slices.Contains(append(elements, w.enclosingScopes(i.ElementInstance)...), e.Key)
		}), key)
		got, err := r.ElementInstanceIncidents(ctx, e.Key, Query{Page: Page{Limit: 1000}})
		if err != nil {
			t.Fatal(err)
		}
		if err := equal("incidents of an element", got.Items, want); err != nil {
			t.Error(err)
		}
	}
	if _, err := r.ProcessInstanceIncidents(ctx, 1, Query{}); !errors.Is(err, ErrNotFound) {
		t.Errorf("incidents of an unknown instance: %v", err)
	}
}

func TestStatistics(t *testing.T) {
	w := newDataset(13, 120)
	r := project(t, w.records()...)
	ctx := context.Background()
	versions := map[int64]DefinitionCount{}
	byVersion, err := r.Statistics().ActiveByVersion(ctx)
	if err != nil || len(byVersion) != len(w.definitions) {
		t.Fatalf("by version: %v, %v", byVersion, err)
	}
	for _, c := range byVersion {
		versions[c.Definition.Key] = c
	}
	for _, d := range w.definitions {
		mine := filter(w.instances, func(p record.ProcessInstance) bool {
			return p.Definition.Key == d.Key && (p.State == "ACTIVE" || p.State == "SUSPENDED")
		})
		failed := filter(mine, func(p record.ProcessInstance) bool { return p.HasIncident })
		if c := versions[d.Key]; c.WithIncident != int64(len(failed)) || c.WithoutIncident != int64(len(mine)-len(failed)) ||
			c.Definition.ID != d.ID {
			t.Errorf("active instances of %d: %+v, want %d and %d", d.Key, c, len(failed), len(mine)-len(failed))
		}
	}
	byProcess, err := r.Statistics().ActiveByProcess(ctx)
	if err != nil {
		t.Fatal(err)
	}
	var sum, want int64
	for _, c := range byProcess {
		sum += c.Versions
	}
	if sum != int64(len(w.definitions)) {
		t.Errorf("by process: %+v", byProcess)
	}
	errs, err := r.Statistics().Errors(ctx)
	if err != nil || len(errs) == 0 {
		t.Fatalf("errors: %v, %v", errs, err)
	}
	for _, e := range errs {
		of, err := r.Statistics().ErrorsByDefinition(ctx, e.Hash)
		if err != nil {
			t.Fatal(err)
		}
		sum = 0
		for _, d := range of {
			sum += d.Instances
		}
		if sum != e.Instances {
			t.Errorf("error %q: %d instances, but %d by definition", e.Message, e.Instances, sum)
		}
	}
	open, err := r.Statistics().SubscriptionsByDefinition(ctx, Query{})
	if err != nil {
		t.Fatal(err)
	}
	sum = 0
	for _, c := range open {
		sum += c.Subscriptions
	}
	for _, s := range w.subscriptions {
		if s.State == "CREATED" {
			want++
		}
	}
	if sum != want {
		t.Errorf("%d open subscriptions, want %d", sum, want)
	}
}

func TestResourceAndFormLookups(t *testing.T) {
	r := project(t,
		&record.Resource{Key: 1, Name: "a.bpmn", Type: "bpmn", Content: []byte("<bpmn/>")}, &record.Resource{
			Key:     2,
			Name:    "d.dmn",
			Type:    "dmn",
			Content: []byte("<dmn/>"),
			Deleted: true,
		},
		&record.ProcessDefinition{Key: 10, ID: "a", ResourceKey: 1, StartFormID: "f", TenantID: "t"},
		&record.ProcessDefinition{Key: 11, ID: "b", ResourceKey: 1},
		&record.DecisionRequirements{Key: 20, ResourceKey: 2}, &record.DecisionDefinition{Key: 21, RequirementsKey: 20},
		&record.DecisionDefinition{Key: 22, RequirementsKey: 20, Deleted: true},
		&record.Form{Key: 30, ID: "f", Version: 1, TenantID: "t", Schema: "{}"}, &record.Form{
			Key:      31,
			ID:       "f",
			Version:  2,
			TenantID: "t",
			Schema:   `{"v":2}`,
		},
		&record.Form{Key: 32, ID: "f", Version: 3, TenantID: "t", Deleted: true},
		&record.Form{Key: 33, ID: "f", Version: 9, TenantID: "other"},
		&record.UserTask{Key: 40, FormKey: 30}, &record.UserTask{Key: 41},
		&record.DecisionInstance{Key: 50, EvaluationInstanceKey: "49-1", Result: "1"})
	ctx := context.Background()
	text := func(data []byte, err error) any { return fmt.Sprint(string(data), err) }
	form := func(f *record.Form, err error) any {
		if f == nil {
			return err
		}
		return f.Key
	}
	found := func(v any, err error) any { return err }
	for _, c := range []struct {
		what      string
		got, want any
	}{
		{"BPMN", text(r.ProcessDefinitionXML(ctx, 10)), "<bpmn/><nil>"},
		{"DMN of a decision", text(r.DecisionDefinitionXML(ctx, 21)), "<dmn/><nil>"},
		{"DMN of requirements", text(r.DecisionRequirementsXML(ctx, 20)), "<dmn/><nil>"},
		{"BPMN of an unknown key", text(r.ProcessDefinitionXML(ctx, 99)), "not found"},
		{"start form", form(r.StartForm(ctx, 10)), int64(31)},
		{"no start form", form(r.StartForm(ctx, 11)), nil},
		{"start form of an unknown key", form(r.StartForm(ctx, 99)), ErrNotFound},
		{"task form", form(r.UserTaskForm(ctx, 40)), int64(30)},
		{"no task form", form(r.UserTaskForm(ctx, 41)), nil},
		{"task form of an unknown key", form(r.UserTaskForm(ctx, 99)), ErrNotFound},
		{"resource", found(r.Resource(ctx, 1)), nil},
		{"deleted resource", found(r.Resource(ctx, 2)), ErrNotFound},
		{"decision", found(r.DecisionDefinition(ctx, 21)), nil},
		{"deleted decision", found(r.DecisionDefinition(ctx, 22)), ErrNotFound},
		{"decision instance", found(r.DecisionInstance(ctx, "49-1")), nil},
		{"no decision instance", found(r.DecisionInstance(ctx, "49-2")), ErrNotFound},
	} {
		if c.got != c.want {
			t.Errorf("%s: %v, want %v", c.what, c.got, c.want)
		}
	}
}

func TestTotalCapAndTimeout(t *testing.T) {
	var records []record.Record
	for i := range int64(MaxTotal + 50) {
		records = append(records, &record.Job{
			Key:    firstKey + i,
			Type:   "t",
			State:  "CREATED",
			Worker: strings.Repeat("w", int(i%7)),
		})
	}
	r := project(t, records...)
	ctx := context.Background()
	for _, c := range []struct {
		query Query
		total int64
		more  bool
		items int
	}{
		{Query{}, MaxTotal, true, DefaultLimit},
		{Query{Page: Page{Limit: MaxLimit}}, MaxTotal, true, MaxLimit},
		{Query{Page: Page{From: MaxTotal, Limit: MaxLimit}}, MaxTotal, true, 50},
		{Query{Page: Page{From: 20_000}}, MaxTotal, true, 0},
		{
			Query{Conditions: []Condition{{Field: "jobKey", Op: Lt, Values: []any{firstKey + MaxTotal}}}},
			MaxTotal,
			false,
			DefaultLimit,
		},
	} {
		res, err := r.Jobs(ctx, c.query)
		if err != nil || res.Total != c.total || res.More != c.more || len(res.Items) != c.items {
			t.Errorf("%+v: total %d, more %v, %d items, %v", c.query, res.Total, res.More, len(res.Items), err)
		}
	}
	hurried := NewReader(r.reader.store, time.Nanosecond).For(FullAccess())
	if _, err := hurried.Jobs(ctx, Query{Sort: []SortField{{"worker", false}}}); !errors.Is(err, ErrTooSlow) {
		t.Errorf("expired timeout: %v", err)
	}
	gone, cancel := context.WithCancel(ctx)
	cancel()
	if _, err := r.Jobs(gone, Query{}); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled context: %v", err)
	}
}

func TestVariablesByValueInAllBuckets(t *testing.T) {
	const n = 50_000 // a bucket holds 16,384 variables
	var records []record.Record
	for i := range int64(n) {
		records = append(records, &record.Variable{
			Key:             firstKey + i,
			Name:            "v",
			Value:           fmt.Append(nil, i),
			ProcessInstance: firstKey - i,
			ScopeKey:        firstKey - i,
		})
		if i%5000 == 0 {
			records = append(records, &record.ProcessInstance{Key: firstKey - i, State: "ACTIVE"})
		}
	}
	r := project(t, records...)
	if buckets := countRows(t, r, "SELECT count(DISTINCT bucket) FROM variable"); buckets != 4 {
		t.Errorf("%d buckets, want 4", buckets)
	}
	for i := int64(0); i < n; i += 5000 {
		value := fmt.Sprint(i)
		found, err := r.Variables(context.Background(), Query{
			Conditions: []Condition{{Field: "name", Op: Eq, Values: []any{"v"}}, {Field: "value", Op: Eq, Values: []any{value}}},
		})
		if err != nil || len(found.Items) != 1 || found.Items[0].Key != firstKey+i {
			t.Errorf("value %s: %+v, %v", value, found.Items, err)
		}
		owners, err := r.ProcessInstances(context.Background(), Query{
			Conditions: []Condition{{Field: "variables", Name: "v", Op: In, Values: []any{"x", value}}},
		})
		if err != nil || len(owners.Items) != 1 || owners.Items[0].Key != firstKey-i {
			t.Errorf("instances with value %s: %+v, %v", value, owners.Items, err)
		}
	}
}

func countRows(t *testing.T, r *View, query string) (n int64) {
	t.Helper()
	if err := r.reader.store.Readers().QueryRow(query).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

func TestTruncateValue(t *testing.T) {
	for _, c := range []struct {
		value string
		shown int
		cut   bool
	}{
		{"", 0, false},
		{strings.Repeat("x", projection.ValueLimit), projection.ValueLimit, false},
		{strings.Repeat("x", projection.ValueLimit+1), projection.ValueLimit, true},
		{strings.Repeat("ä", projection.ValueLimit), 2 * projection.ValueLimit, false},
		{strings.Repeat("ä", projection.ValueLimit+5), 2 * projection.ValueLimit, true},
	} {
		shown, cut := TruncateValue([]byte(c.value))
		if len(shown) != c.shown || cut != c.cut {
			t.Errorf("%d bytes: shown %d, cut %v", len(c.value), len(shown), cut)
		}
		if c.cut {
			r := project(t, &record.Variable{Key: 1, Name: "v", Value: []byte(c.value)})
			res, err := r.Variables(context.Background(), Query{})
			if err != nil || len(res.Items) != 1 {
				t.Fatal(res, err)
			}
			if again, cut := TruncateValue(res.Items[0].Value); again != shown || !cut {
				t.Errorf("search result: shown %d, cut %v", len(again), cut)
			}
		}
	}
}
