package engine_test

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// What was cancelled can neither be suspended nor resumed while its last items are being worked on.
func TestCancelledBatchStaysCancelled(t *testing.T) {
	w := newWorld(2)
	key := w.replies[w.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	w.send(1, &batchop.AddItems{Batch: key, Items: []batchop.Item{{Key: engine.Key(2, 1)}}}) // the other partition has not answered
	for _, cmd := range []engine.Command{&batchop.Cancel{Key: key}, &batchop.Suspend{Key: key}, &batchop.Resume{Key: key}} {
		r := w.replies[w.send(1, cmd)[0]]
		if _, first := cmd.(*batchop.Cancel); first != (r.refused == nil) {
			t.Errorf("%T: refused %v", cmd, r.refused)
		}
	}
	if err := w.settle(); err != nil || w.parts[0].tx().BatchOperations.Get(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

// Whoever looks for the items of a batch operation may end with the server. What is left to be found is kept, so that another can go on; nothing is added twice. It ends
// when the last items are known or cannot be found.
func TestTheSearchForTheItemsOfABatchOperationIsKept(t *testing.T) {
	for _, last := range []engine.Command{&batchop.AddItems{Page: 2}, &batchop.Abandon{}} {
		w := newWorld(1)
		key := w.replies[w.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
		open := func(rest string) {
			t.Helper()
			if err := w.settle(); err != nil {
				t.Fatal(err)
			}
			if got := batchop.PendingSearches(w.parts[0].tx()); len(got) != 1 || got[0].Batch != key || got[0].Type != record.BatchCancel || string(got[0].Cursor) != rest {
				t.Errorf("searches that are not over: %+v, want one for %q", got, rest)
			}
		}
		open("")
		nowhere := []batchop.Item{{Key: engine.Key(1, 7)}}
		w.send(1, &batchop.AddItems{Batch: key, Items: nowhere, Cursor: []byte("behind 1")})
		open("behind 1")
		twice := w.send(1, &batchop.AddItems{Batch: key, Page: 1, Items: nowhere, Cursor: []byte("behind 2")}, &batchop.AddItems{Batch: key, Page: 1, Items: nowhere, Cursor: []byte("elsewhere")})
		if known, _ := w.replies[twice[1]].value.([]byte); string(known) != "behind 2" {
			t.Errorf("who finds a page that another one has found is told to go on from %q", known)
		}
		open("behind 2")
		state := record.BatchCompleted
		if a, ok := last.(*batchop.Abandon); ok {
			a.Key, state = key, record.BatchFailed
		} else {
			last.(*batchop.AddItems).Batch = key
		}
		w.send(1, last)
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		snapshot := w.readModel[entityID{record.KindBatchOperation, key}].(*record.BatchOperation)
		if snapshot.State != state || snapshot.Total != 2 || snapshot.Completed != 2 || w.parts[0].tx().BatchOperations.Get(key) != nil || len(batchop.PendingSearches(w.parts[0].tx())) > 0 {
			t.Errorf("the batch operation is %+v", snapshot)
		}
		if r := w.replies[w.send(1, &batchop.AddItems{Batch: key, Page: 3})[0]]; r.refused == nil {
			t.Error("it takes more items")
		}
		if left, err := w.clear(); err != nil || len(left) > 0 || len(w.broken) > 0 {
			t.Error(err, left, w.broken)
		}
	}
}

// An item on which the engine fails is told as failed, and the batch operation ends.
func TestBatchOperationOutlivesAPanic(t *testing.T) {
	w := newWorld(2)
	for _, p := range w.parts {
		p.e.Tuning().BeforeStep = func(s engine.Step) {
			if s.Op != engine.OpMessage {
				return
			}
			if item, ok := engine.MessageOf(p.e.Begin(p.tx(), w.now), &s).(*batchop.ItemRequest); ok && item.Item == engine.Key(2, 1) {
				panic("a defect")
			}
		}
	}
	key := w.replies[w.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	w.send(1, &batchop.AddItems{Batch: key, Items: []batchop.Item{{Key: engine.Key(2, 1)}, {Key: engine.Key(2, 2)}}})
	if err := w.settle(); err != nil || w.parts[0].tx().BatchOperations.Get(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

// An item whose key names no partition has failed, and so has one that was on its way to there: the batch operation ends.
func TestItemsThatLeadNowhereHaveFailed(t *testing.T) {
	w := newWorld(2)
	key := w.replies[w.send(1, &batchop.Create{Type: record.BatchCancel})[0]].value.(int64)
	w.send(1, &batchop.AddItems{Batch: key, Items: []batchop.Item{{Key: 7}, {Key: engine.Key(3, 1)}, {Key: engine.Key(2, 1)}}})
	part := w.parts[0]
	sent := part.tx().Outbox.Pending()
	if len(sent) != 1 || sent[0].To != 2 {
		t.Fatalf("sent are %v, want the item of partition 2", sent)
	}
	w.send(1, &engine.Acknowledge{To: 2, Seq: sent[0].Seq, Returned: sent[0].Payload}) // as if there were no such partition
	snapshot := w.readModel[entityID{record.KindBatchOperation, key}].(*record.BatchOperation)
	if snapshot.State != record.BatchCompleted || snapshot.Failed != 3 || !part.tx().Outbox.IsEmpty() || part.tx().Meta().DeadLetters != 1 {
		t.Errorf("the batch operation is %+v, %d letters lie aside", snapshot, part.tx().Meta().DeadLetters)
	}
}
