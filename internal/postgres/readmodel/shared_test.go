//go:build integration

package readmodel_test

import (
	"errors"
	"maps"
	"sync"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Three nodes intern the same processes in different orders. Each partition has two writers, as during a takeover.
func TestConcurrentStoresApplyEachBatchOnce(t *testing.T) {
	url := readmodeltest.URL(t)
	nodes := []node{connect(t, url, 1, 2), connect(t, url, 2, 3), connect(t, url, 3, 1)}
	const instances, completed = 20, 15 // per partition
	definitionOf := func(key int64) *record.ProcessDefinition { return definition(key % 17) }
	var writers sync.WaitGroup
	for _, n := range nodes {
		for partition := range n.Positions() {
			writers.Go(func() {
				for i := range int64(instances + completed) {
					key := instanceKey(partition, i%instances)
					n.write(partition, i+1, instance(key, definitionOf(key), []string{"ACTIVE", "COMPLETED"}[i/instances])...)
				}
			})
		}
	}
	writers.Wait()
	for _, n := range nodes {
		n.expectInstances("ACTIVE", 3*(instances-completed))
		n.expectInstances("COMPLETED", 3*completed)
		n.expectUsage(3 * (instances + completed))
		found, err := n.view.ElementInstances(t.Context(), search.Query{})
		check(t, err)
		for _, e := range found.Items {
			if d := definitionOf(e.ProcessInstance); e.DefinitionID != d.ID || e.TenantID != d.TenantID {
				t.Errorf("%+v does not belong to %s", e, d.ID)
			}
		}
	}
	if got := queryText(t, url, "SELECT count(*), max(id) FROM tutti.process"); got != "17|17" {
		t.Errorf("interned processes and their highest number: %s, want 17 each", got)
	}
}

func TestPartitionReturnsToItsFormerOwner(t *testing.T) {
	url := readmodeltest.URL(t)
	a, b, d := connect(t, url, 2), connect(t, url), definition(1)
	a.write(2, 1, instance(instanceKey(2, 1), d, "ACTIVE")...)
	waiting := make(chan error)
	go func() { waiting <- a.Wait(t.Context(), 2, 2) }()
	a.Release(2)
	for _, err := range []error{<-waiting, a.Feed(projection.Batch{Partition: 2, Position: 2})} {
		if !errors.Is(err, projection.ErrNotAcquired) {
			t.Errorf("after Release: %v", err)
		}
	}
	b.write(2, b.acquire(2)+1, instance(instanceKey(2, 2), d, "ACTIVE")...)
	if position := a.acquire(2); position != 2 {
		t.Fatalf("acquired at %d, want 2", position)
	}
	a.write(2, 3, instance(instanceKey(2, 2), d, "COMPLETED")...) // a has never seen this key
	a.expectInstances("ACTIVE", 1)
	a.expectInstances("COMPLETED", 1)
}

func TestStaleDictionaryRevealsNothing(t *testing.T) {
	url := readmodeltest.URL(t)
	writer, readers := connect(t, url, 2), readmodeltest.Pool(t, url)
	writer.write(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	metadata := readmodeltest.Pool(t, url)
	backend := readmodel.New(readmodel.Options{Writer: metadata, Readers: readers})
	reader := openNode(t, projection.Options{Backend: backend})
	access := search.FullAccess()
	access.Tenants = search.IDSet{Some: []string{"", "t1"}} // covers every process that the reader knows
	restricted := search.NewReader(reader.Store, time.Minute).For(access)

	writer.write(2, 2, instance(instanceKey(2, 2), definition(2), "ACTIVE")...)
	if found, err := restricted.ProcessInstances(t.Context(), search.Query{}); err != nil || found.Total != 1 {
		t.Errorf("instances: %+v, %v", found.Items, err)
	}
	if found, err := restricted.UserTasks(t.Context(), search.Query{}); err != nil || found.Total != 1 {
		t.Errorf("tasks: %+v, %v", found.Items, err)
	}
	if _, err := restricted.ProcessInstance(t.Context(), instanceKey(2, 2)); !errors.Is(err, search.ErrNotFound) {
		t.Errorf("by key: %v", err)
	}

	writer.write(2, 3, instance(instanceKey(2, 3), definition(3), "ACTIVE")...)
	if found, err := reader.view.ProcessInstance(t.Context(), instanceKey(2, 3)); err != nil || found.TenantID != "t3" {
		t.Errorf("without a Refresh: %+v, %v", found, err)
	}

	writer.write(2, 4, instance(instanceKey(2, 4), definition(4), "ACTIVE")...)
	metadata.Close()
	if found, err := restricted.ProcessInstance(t.Context(), instanceKey(2, 4)); err == nil {
		t.Errorf("the dictionary cannot be loaded, but the caller reads %+v", found)
	}
}

func TestDefinitionIsProjectedAfterItsInstance(t *testing.T) {
	url := readmodeltest.URL(t)
	a, b, d := connect(t, url, 1), connect(t, url, 5), definition(1)
	b.write(5, 1, instance(instanceKey(5, 1), d, "ACTIVE")...)
	d.Name = "Order"
	a.write(1, 1, d)
	check(t, b.Refresh(t.Context()))
	counts, err := b.view.Statistics().ActiveByVersion(t.Context())
	if err != nil || len(counts) != 1 || counts[0].Definition.Name != "Order" || counts[0].WithoutIncident != 1 {
		t.Errorf("%+v, %v", counts, err)
	}
}

func TestRetentionCoversOnlyAcquiredPartitions(t *testing.T) {
	url := readmodeltest.URL(t)
	a, d := connect(t, url, 1, 2, 3), definition(1)
	for partition := int32(1); partition <= 3; partition++ {
		a.write(partition, 1, instance(instanceKey(partition, 1), d, "COMPLETED")...)
	}
	a.write(1, 2, d, &record.Deletion{Of: record.KindProcessDefinition, Key: d.Key})
	if removed, err := connect(t, url, 1).DeleteExpired(t.Context(), 2*startedAt); err != nil || removed != 1 {
		t.Fatalf("removed %d, %v; want 1", removed, err)
	}
	a.expectInstances("COMPLETED", 2)
	_, err := a.view.ProcessDefinition(t.Context(), d.Key)
	check(t, err)

	var leaders sync.WaitGroup
	for _, n := range []node{connect(t, url, 2), connect(t, url, 2), connect(t, url, 3)} {
		leaders.Go(func() {
			if _, err := n.DeleteExpired(t.Context(), 2*startedAt); err != nil {
				t.Error(err)
			}
		})
	}
	leaders.Wait()
	a.expectInstances("COMPLETED", 0)
	for _, table := range []string{"process_definition", "pending_deletion", "block", "label"} {
		if rows := queryText(t, url, "TABLE tutti."+table); rows != "" {
			t.Errorf("%s still contains %s", table, rows)
		}
	}
}

func TestChangesReachOtherNodes(t *testing.T) {
	url := readmodeltest.URL(t)
	leader, watcher := connect(t, url, 2), connect(t, url, 1)
	polled, buffer := projection.Positions{}, make([]projection.Change, 100)
	poll := func(from node) (changes []projection.Change, isLost bool) {
		encoded, err := cbor.Marshal(from.ExportChanges(polled))
		check(t, err)
		var set projection.ChangeSet
		check(t, cbor.Unmarshal(encoded, &set))
		watcher.ImportChanges(set)
		watcher.ImportChanges(set) // has no effect
		n, _, isLost := watcher.Changes(polled, buffer)
		maps.Copy(polled, set.UpTo)
		return buffer[:n], isLost
	}
	changed := watcher.Changed()
	leader.write(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	changes, isLost := poll(leader)
	if isLost || len(changes) != 4 || watcher.Dictionary().ProcessCount() != 1 || changes[3].Assignment == nil {
		t.Fatalf("%+v, lost %v", changes, isLost)
	}
	<-changed
	changed = watcher.Changed()
	if changes, isLost := poll(leader); isLost || len(changes) > 0 || watcher.Changed() != changed {
		t.Errorf("an idle leader causes a notification or %+v, lost %v", changes, isLost)
	}
	if set := watcher.ExportChanges(nil); len(set.Changes) > 0 || len(set.UpTo) != 1 {
		t.Errorf("imported changes are exported again: %+v", set)
	}
	leader.write(2, 2, instance(instanceKey(2, 2), definition(1), "ACTIVE")...)
	if _, isLost := poll(connect(t, url, 2)); !isLost {
		t.Error("the changes before a takeover were skipped silently")
	}
}
