package engine_test

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestCanceledBatchOperationRejectsSuspendAndResume(t *testing.T) {
	tc := newTestCluster(2)
	key := tc.replies[tc.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	// stays in progress on partition 2
	tc.send(1, &batchop.AddItems{Batch: key, Items: []batchop.Item{{Key: engine.Key(2, 1)}}})
	for _, cmd := range []engine.Command{&batchop.Cancel{Key: key}, &batchop.Suspend{Key: key},
		&batchop.Resume{Key: key}} {
		r := tc.replies[tc.send(1, cmd)[0]]
		if _, first := cmd.(*batchop.Cancel); first != (r.rejection == nil) {
			t.Errorf("%T: rejection %v", cmd, r.rejection)
		}
	}
	if err := tc.runUntilIdle(); err != nil || tc.partitions[0].state().BatchOperations.Get(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

// TestBatchOperationSearchCanBeResumed checks that the cursor is stored and that repeated pages are ignored.
func TestBatchOperationSearchCanBeResumed(t *testing.T) {
	for _, last := range []engine.Command{&batchop.AddItems{Page: 2}, &batchop.Abandon{}} {
		tc := newTestCluster(1)
		key := tc.replies[tc.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
		open := func(rest string) {
			t.Helper()
			if err := tc.runUntilIdle(); err != nil {
				t.Fatal(err)
			}
			if got := batchop.PendingSearches(tc.partitions[0].state()); len(got) != 1 || got[0].Batch != key ||
				got[0].Type != record.BatchCancel || string(got[0].Cursor) != rest {
				t.Errorf("pending searches: %+v, want one for %q", got, rest)
			}
		}
		open("")
		nowhere := []batchop.Item{{Key: engine.Key(1, 7)}}
		tc.send(1, &batchop.AddItems{Batch: key, Items: nowhere, Cursor: []byte("after 1")})
		open("after 1")
		twice := tc.send(1, &batchop.AddItems{
			Batch:  key,
			Page:   1,
			Items:  nowhere,
			Cursor: []byte("after 2"),
		}, &batchop.AddItems{Batch: key, Page: 1, Items: nowhere, Cursor: []byte("elsewhere")})
		if known, _ := tc.replies[twice[1]].value.([]byte); string(known) != "after 2" {
			t.Errorf("a repeated page returned the cursor %q", known)
		}
		open("after 2")
		state := record.BatchCompleted
		if a, ok := last.(*batchop.Abandon); ok {
			a.Key, state = key, record.BatchFailed
		} else {
			last.(*batchop.AddItems).Batch = key
		}
		tc.send(1, last)
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		snapshot := tc.readModel[entityID{record.KindBatchOperation, key}].(*record.BatchOperation)
		if snapshot.State != state || snapshot.Total != 2 || snapshot.Completed != 2 ||
			tc.partitions[0].state().BatchOperations.Get(key) != nil ||
			len(batchop.PendingSearches(tc.partitions[0].state())) > 0 {
			t.Errorf("the batch operation is %+v", snapshot)
		}
		if r := tc.replies[tc.send(1, &batchop.AddItems{Batch: key, Page: 3})[0]]; r.rejection == nil {
			t.Error("an ended batch operation accepted items")
		}
		if left, err := tc.cancelAll(); err != nil || len(left) > 0 || len(tc.violations) > 0 {
			t.Error(err, left, tc.violations)
		}
	}
}

func TestBatchOperationEndsDespitePanickingItem(t *testing.T) {
	tc := newTestCluster(2)
	for _, p := range tc.partitions {
		p.engine.Tuning().BeforeStep = func(s engine.Step) {
			if s.Op != engine.OpMessage {
				return
			}
			if item, ok := engine.MessageOf(p.engine.Begin(p.state(), tc.now), &s).(*batchop.ItemRequest); ok &&
				item.Item == engine.Key(2, 1) {
				panic("injected panic")
			}
		}
	}
	key := tc.replies[tc.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	tc.send(1, &batchop.AddItems{Batch: key, Items: []batchop.Item{{Key: engine.Key(2, 1)}, {Key: engine.Key(2, 2)}}})
	if err := tc.runUntilIdle(); err != nil || tc.partitions[0].state().BatchOperations.Get(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

func TestItemsOfUnknownPartitionsFail(t *testing.T) {
	tc := newTestCluster(2)
	key := tc.replies[tc.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	tc.send(1, &batchop.AddItems{
		Batch: key,
		Items: []batchop.Item{{Key: 7}, {Key: engine.Key(3, 1)}, {Key: engine.Key(2, 1)}},
	})
	part := tc.partitions[0]
	sent := part.state().Outbox.Pending()
	if len(sent) != 1 || sent[0].To != 2 {
		t.Fatalf("the outbox holds %v, want the item of partition 2", sent)
	}
	// as if there were no such partition
	tc.send(1, &engine.Acknowledge{To: 2, Seq: sent[0].Seq, Returned: sent[0].Payload})
	snapshot := tc.readModel[entityID{record.KindBatchOperation, key}].(*record.BatchOperation)
	if snapshot.State != record.BatchCompleted || snapshot.Failed != 3 || !part.state().Outbox.IsEmpty() ||
		part.state().Meta().DeadLetters != 1 {
		t.Errorf("the batch operation is %+v, %d dead letters", snapshot, part.state().Meta().DeadLetters)
	}
}
