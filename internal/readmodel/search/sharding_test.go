package search

import (
	"context"
	"reflect"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// These tests keep sharding of the read model possible: a global page can be merged from one page per shard, and a
// cursor is valid for every shard because it is a position in the order, not a reference to a row.

// shardOf assigns a record to the shard of its root process instance. Definitions are in every shard.
func shardOf(w *dataset, r record.Record, shards int64) (shard int, everywhere bool) {
	fields := reflect.ValueOf(r).Elem()
	instance := fields.FieldByName("Key")
	if r.Kind() != record.KindProcessInstance {
		if instance = fields.FieldByName("ProcessInstance"); !instance.IsValid() {
			return 0, true
		}
	}
	if at := slices.IndexFunc(w.instances, func(p record.ProcessInstance) bool {
		return p.Key == instance.Int()
	}); at >= 0 {
		return int(w.instances[at].RootKey % shards), false
	}
	return 0, false
}

// shardItem is an item with its position in the order.
type shardItem[T any] struct {
	item T
	at   cursor
	text string // the encoded cursor
}

// mergePages builds a global page from one page of each shard.
func mergePages[T any](shards []*View, e *entity[T], q Query) (items []T, total int64, end string, err error) {
	o, err := e.order(q.Sort)
	if err != nil {
		return nil, 0, "", err
	}
	var all []shardItem[T]
	for _, shard := range shards {
		one := q
		one.Page.Limit = 1 // a result has cursors only for its first and last item
		for n := range q.Page.Limit {
			found, err := find(context.Background(), shard, e, one, nil)
			if err != nil {
				return nil, 0, "", err
			}
			if n == 0 {
				total += found.Total
			}
			if len(found.Items) == 0 {
				break
			}
			at, err := o.decode(found.End)
			if err != nil {
				return nil, 0, "", err
			}
			all = append(all, shardItem[T]{found.Items[0], at, found.End})
			one.Page.After = found.End
		}
	}
	slices.SortFunc(all, func(a, b shardItem[T]) int { return o.compare(a.at, b.at) })
	for _, p := range all[:min(len(all), q.Page.Limit)] {
		items, end = append(items, p.item), p.text
	}
	return items, total, end, nil
}

func TestPagesOfShardsCanBeMerged(t *testing.T) {
	w := newDataset(7, 40)
	parts := make([][]record.Record, 3)
	for _, r := range w.records() {
		shard, everywhere := shardOf(w, r, int64(len(parts)))
		for i := range parts {
			if i == shard || everywhere {
				parts[i] = append(parts[i], r)
			}
		}
	}
	var shards []*View
	for _, records := range parts {
		shards = append(shards, project(t, records...))
	}
	checkMergedPages(t, w, shards, processInstances, w.processInstances())
	checkMergedPages(t, w, shards, elementInstances, w.elementInstances())
	checkMergedPages(t, w, shards, fullVariables, w.variableRows())
	checkMergedPages(t, w, shards, jobs, w.jobRows())
	checkMergedPages(t, w, shards, userTasks, w.userTasks())
	checkMergedPages(t, w, shards, incidents, w.incidentRows())
}

// checkMergedPages compares the merged pages of random queries with the oracle.
func checkMergedPages[T any](t *testing.T, w *dataset, shards []*View, e *entity[T], o *oracle[T]) {
	t.Helper()
	some := 0
	for range 25 {
		q := randomQuery(w, e, o)
		want := o.find(q)
		q.Page = Page{Limit: 1 + w.rand.IntN(9)}
		var got []T
		for {
			items, total, end, err := mergePages(shards, e, q)
			if err != nil {
				t.Fatalf("%s: %v\n%+v", e.name, err, q)
			}
			if total != int64(len(want)) {
				t.Fatalf("%s: the shards have %d matches, want %d\n%+v", e.name, total, len(want), q)
			}
			if len(items) == 0 {
				break
			}
			got, q.Page.After = append(got, items...), end
		}
		if err := equal("merged", got, want); err != nil {
			t.Fatalf("%s: %v\n%+v", e.name, err, q)
		}
		some += min(len(want), 1)
	}
	if some == 0 {
		t.Errorf("%s: no query had a match", e.name)
	}
}
