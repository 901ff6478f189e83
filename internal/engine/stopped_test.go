package engine

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// A process instance on which the engine failed stays stopped when somebody tries to cancel a part of it; cancelling the whole ends it.
func TestStoppedInstanceStaysStopped(t *testing.T) {
	w := newWorld(1)
	xml, err := modelXML("process p\nstart s -> call k process=q -> end e\nprocess q\nstart qs -> service a type=a -> end qe")
	if err != nil {
		t.Fatal(err)
	}
	if _, refused, err := w.deploy(&File{Name: "m.bpmn", Content: []byte(xml)}); err != nil || refused != nil {
		t.Fatal(err, refused)
	}
	root := w.replies[w.send(1, &CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*Created).Key
	tx := w.parts[0].tx()
	call := tx.Instance(tx.Children(root)[0])
	task := tx.Instance(tx.Children(call.Called)[0])
	broken := true
	w.parts[0].e.disturb = func(s step) {
		if broken && s.Op == opComplete {
			panic("a defect")
		}
	}
	w.send(1, &CompleteJob{Key: task.Job})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	broken = false
	for _, part := range []int64{call.Key, call.Called, task.Key} {
		if r := w.replies[w.send(1, &CancelInstance{Key: part})[0]]; r.refused == nil || !w.parts[0].tx().Stopped(root) {
			t.Errorf("cancelling the part %d: refused %v, still stopped: %v", part, r.refused, w.parts[0].tx().Stopped(root))
		}
	}
	w.send(1, &CancelInstance{Key: root})
	if err := w.settle(); err != nil || w.parts[0].tx().Instance(root) != nil {
		t.Errorf("the instance cannot be cancelled: %v", err)
	}
}

// What was cancelled can neither be suspended nor resumed while its last items are being worked on.
func TestCancelledBatchStaysCancelled(t *testing.T) {
	w := newWorld(2)
	key := w.replies[w.send(1, &CreateBatch{Type: BatchCancel})[0]].value.(int64)
	w.send(1, &AddItems{Batch: key, Items: []BatchThing{{Key: Key(2, 1)}}}) // the other partition has not answered
	for _, cmd := range []Command{&CancelBatch{Key: key}, &SuspendBatch{Key: key}, &ResumeBatch{Key: key}} {
		r := w.replies[w.send(1, cmd)[0]]
		if _, first := cmd.(*CancelBatch); first != (r.refused == nil) {
			t.Errorf("%T: refused %v", cmd, r.refused)
		}
	}
	if err := w.settle(); err != nil || w.parts[0].tx().BatchOperation(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

// Whoever looks for the items of a batch operation may end with the server. What is left to be found is kept, so that another can go on; nothing is added twice. It ends
// when the last items are known or cannot be found.
func TestTheSearchForTheItemsOfABatchOperationIsKept(t *testing.T) {
	for _, last := range []Command{&AddItems{Page: 2}, &AbandonBatch{}} {
		w := newWorld(1)
		key := w.replies[w.send(1, &CreateBatch{Type: BatchCancel})[0]].value.(int64)
		open := func(rest string) {
			t.Helper()
			if err := w.settle(); err != nil {
				t.Fatal(err)
			}
			if got := BatchSearches(w.parts[0].tx()); len(got) != 1 || got[0].Batch != key || got[0].Type != BatchCancel || string(got[0].Rest) != rest {
				t.Errorf("searches that are not over: %+v, want one for %q", got, rest)
			}
		}
		open("")
		nowhere := []BatchThing{{Key: Key(1, 7)}}
		w.send(1, &AddItems{Batch: key, Items: nowhere, Rest: []byte("behind 1")})
		open("behind 1")
		twice := w.send(1, &AddItems{Batch: key, Page: 1, Items: nowhere, Rest: []byte("behind 2")}, &AddItems{Batch: key, Page: 1, Items: nowhere, Rest: []byte("elsewhere")})
		if known, _ := w.replies[twice[1]].value.([]byte); string(known) != "behind 2" {
			t.Errorf("who finds a page that another one has found is told to go on from %q", known)
		}
		open("behind 2")
		state := batchCompleted
		if a, ok := last.(*AbandonBatch); ok {
			a.Key, state = key, batchFailed
		} else {
			last.(*AddItems).Batch = key
		}
		w.send(1, last)
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		told := w.readModel[recordID{record.KindBatchOperation, key}].(*record.BatchOperation)
		if told.State != state || told.Total != 2 || told.Completed != 2 || w.parts[0].tx().BatchOperation(key) != nil || len(BatchSearches(w.parts[0].tx())) > 0 {
			t.Errorf("the batch operation is %+v", told)
		}
		if r := w.replies[w.send(1, &AddItems{Batch: key, Page: 3})[0]]; r.refused == nil {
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
		p.e.disturb = func(s step) {
			if s.Op != opLetter {
				return
			}
			if item, ok := new(Batch).letterOf(&s).(*workItem); ok && item.Item == Key(2, 1) {
				panic("a defect")
			}
		}
	}
	key := w.replies[w.send(1, &CreateBatch{Type: BatchCancel})[0]].value.(int64)
	w.send(1, &AddItems{Batch: key, Items: []BatchThing{{Key: Key(2, 1)}, {Key: Key(2, 2)}}})
	if err := w.settle(); err != nil || w.parts[0].tx().BatchOperation(key) != nil {
		t.Errorf("the batch operation has not ended: %v", err)
	}
}

// An item whose key names no partition has failed, and so has one that was on its way to there: the batch operation ends.
func TestItemsThatLeadNowhereHaveFailed(t *testing.T) {
	w := newWorld(2)
	key := w.replies[w.send(1, &CreateBatch{Type: BatchCancel})[0]].value.(int64)
	w.send(1, &AddItems{Batch: key, Items: []BatchThing{{Key: 7}, {Key: Key(3, 1)}, {Key: Key(2, 1)}}})
	part := w.parts[0]
	sent := part.tx().Unconfirmed()
	if len(sent) != 1 || sent[0].To != 2 {
		t.Fatalf("sent are %v, want the item of partition 2", sent)
	}
	w.send(1, &Confirm{To: 2, Seq: sent[0].Seq, Returned: sent[0].Payload}) // as if there were no such partition
	told := w.readModel[recordID{record.KindBatchOperation, key}].(*record.BatchOperation)
	if told.State != batchCompleted || told.Failed != 3 || !part.tx().NothingUnconfirmed() || part.tx().Meta().Aside != 1 {
		t.Errorf("the batch operation is %+v, %d letters lie aside", told, part.tx().Meta().Aside)
	}
}
