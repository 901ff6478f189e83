package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// TestCallsAboveOneAnotherEnd lets a process call itself without end: the call that is one too many is an incident, and cancelling the first ends them all.
func TestCallsAboveOneAnotherEnd(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, "process p\nstart s -> call c process=p -> end e")
	var incidents []*record.Incident
	w.observed = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok {
			incidents = append(incidents, i)
		}
	}
	first := startP(t, w, 1)
	if n := countProcesses(w); n != engine.MaxCallDepth+1 {
		t.Errorf("%d instances are there, want the first and %d that were called", n, engine.MaxCallDepth)
	}
	if len(incidents) != 1 || incidents[0].ErrorType != engine.CalledElementError || !strings.Contains(incidents[0].Message, "call depth 1001") {
		t.Errorf("the incidents are %+v, want one of the call that is too many", incidents)
	}
	w.send(1, &engine.CancelInstance{Key: first})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	if n := countProcesses(w); n != 0 {
		t.Errorf("%d instances are left after the first was cancelled", n)
	}
}

// startP starts the process that a test has deployed, on a partition, and gives its key when it has gone as far as it can.
func startP(t *testing.T, w *world, partition int32) int64 {
	t.Helper()
	id := w.send(partition, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	return w.replies[id].value.(*engine.Created).Key
}

func countProcesses(w *world) (n int) {
	w.part(1).tx().Inspect(func(e state.Entry) {
		if _, ok := e.Value.(*state.Process); ok {
			n++
		}
	})
	return n
}

// TestKeysTellTheirPartition holds what clients take from a key: the partition stands in its upper 13 bits, the first key of the first is 2^51 + 1, and each is higher than those before.
func TestKeysTellTheirPartition(t *testing.T) {
	w := newWorld(3)
	deployText(t, w, "process p\nstart s -> user u -> end e")
	for p := int32(1); p <= 3; p++ {
		last := int64(p) << 51
		for range 3 {
			key := startP(t, w, p)
			if key <= last || key>>51 != int64(p) || engine.PartitionOf(key) != p {
				t.Errorf("partition %d gave the key %d after %d", p, key, last)
			}
			last = key
		}
	}
}

// TestLongErrorMessagesAreCut fails a job with a message that no page could show.
func TestLongErrorMessagesAreCut(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, "process p\nstart s -> service a type=a -> end e")
	startP(t, w, 1)
	var job *record.Job
	w.part(1).tx().Inspect(func(e state.Entry) {
		if j, ok := e.Value.(*record.Job); ok {
			job = j
		}
	})
	var snapshot *record.Incident
	w.observed = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok {
			snapshot = i
		}
	}
	w.send(1, &engine.FailJob{Key: job.Key, Message: strings.Repeat("é", 10_000)})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	if snapshot == nil || len(snapshot.Message) > engine.MaxMessageBytes+len("...") || !strings.HasSuffix(snapshot.Message, "é...") {
		t.Errorf("the incident is %+.100v, want one with a message that was cut", snapshot)
	}
}

// TestWhatIsBeingCancelledTakesNoWork: a cancellation that waits its turn counts already. Who completes something in the instance then must not be told that it was done.
func TestWhatIsBeingCancelledTakesNoWork(t *testing.T) {
	for _, kind := range []string{"service u type=work", "user u"} {
		w := newWorld(1)
		deployText(t, w, "process p\nstart s -> sub q {\nstart x -> "+kind+" -> end y\n} -> end e")
		w.part(1).e.Tuning().StepLimit = 1 // each step has a batch of its own
		key := startP(t, w, 1)
		var complete engine.Command
		w.part(1).tx().Inspect(func(e state.Entry) {
			switch v := e.Value.(type) {
			case *record.Job:
				complete = &engine.CompleteJob{Key: v.Key}
			case *state.UserTask:
				complete = &engine.CompleteTask{Key: v.Key}
			}
		})
		w.send(1, &engine.CancelInstance{Key: key})
		done := w.send(1, complete)[0]
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if r := w.replies[done].refused; r == nil || r.Code != engine.NotFound {
			t.Errorf("%s: completing it says %v, want that it has ended", kind, r)
		}
		if n := countProcesses(w); n != 0 {
			t.Errorf("%s: the instance is still there", kind)
		}
	}
}
