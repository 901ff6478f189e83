package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func TestCallDepthLimitRaisesIncident(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, "process p\nstart s -> call c process=p -> end e")
	var incidents []*record.Incident
	tc.onRecord = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok {
			incidents = append(incidents, i)
		}
	}
	first := startAndWait(t, tc, 1)
	if n := countProcesses(tc); n != engine.MaxCallDepth+1 {
		t.Errorf("%d instances are active, want the first and %d that were called", n, engine.MaxCallDepth)
	}
	if len(incidents) != 1 || incidents[0].ErrorType != engine.CalledElementError ||
		!strings.Contains(incidents[0].Message, "call depth 1001") {
		t.Errorf("the incidents are %+v, want one for the call depth", incidents)
	}
	tc.send(1, &engine.CancelInstance{Key: first})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	if n := countProcesses(tc); n != 0 {
		t.Errorf("%d instances are left after the first was canceled", n)
	}
}

// startAndWait starts the process "p" on a partition, runs until idle and returns the instance's key.
func startAndWait(t *testing.T, tc *testCluster, partition int32) int64 {
	t.Helper()
	id := tc.send(partition, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	return tc.replies[id].value.(*engine.Created).Key
}

func countProcesses(tc *testCluster) (n int) {
	tc.partition(1).state().Inspect(func(e state.Entry) {
		if _, ok := e.Value.(*state.Process); ok {
			n++
		}
	})
	return n
}

// TestKeysEncodePartitionAndIncrease checks the layout that clients rely on: the partition is in the upper 13 bits.
func TestKeysEncodePartitionAndIncrease(t *testing.T) {
	tc := newTestCluster(3)
	deployText(t, tc, "process p\nstart s -> user u -> end e")
	for p := int32(1); p <= 3; p++ {
		last := int64(p) << 51
		for range 3 {
			key := startAndWait(t, tc, p)
			if key <= last || key>>51 != int64(p) || engine.PartitionOf(key) != p {
				t.Errorf("partition %d gave the key %d after %d", p, key, last)
			}
			last = key
		}
	}
}

func TestLongErrorMessageIsTruncated(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, "process p\nstart s -> service a type=a -> end e")
	startAndWait(t, tc, 1)
	var job *record.Job
	tc.partition(1).state().Inspect(func(e state.Entry) {
		if j, ok := e.Value.(*record.Job); ok {
			job = j
		}
	})
	var snapshot *record.Incident
	tc.onRecord = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok {
			snapshot = i
		}
	}
	tc.send(1, &engine.FailJob{Key: job.Key, Message: strings.Repeat("é", 10_000)})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	if snapshot == nil || len(snapshot.Message) > engine.MaxMessageBytes+len("...") ||
		!strings.HasSuffix(snapshot.Message, "é...") {
		t.Errorf("the incident is %+.100v, want one with a truncated message", snapshot)
	}
}

func TestCompletionIsRejectedWhileCancellationIsQueued(t *testing.T) {
	for _, kind := range []string{"service u type=work", "user u"} {
		tc := newTestCluster(1)
		deployText(t, tc, "process p\nstart s -> sub q {\nstart x -> "+kind+" -> end y\n} -> end e")
		tc.partition(1).engine.Tuning().StepLimit = 1 // one step per transaction
		key := startAndWait(t, tc, 1)
		var complete engine.Command
		tc.partition(1).state().Inspect(func(e state.Entry) {
			switch v := e.Value.(type) {
			case *record.Job:
				complete = &engine.CompleteJob{Key: v.Key}
			case *state.UserTask:
				complete = &engine.CompleteTask{Key: v.Key}
			}
		})
		tc.send(1, &engine.CancelInstance{Key: key})
		done := tc.send(1, complete)[0]
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if r := tc.replies[done].rejection; r == nil || r.Code != engine.NotFound {
			t.Errorf("%s: completion returned %v, want NOT_FOUND", kind, r)
		}
		if n := countProcesses(tc); n != 0 {
			t.Errorf("%s: the instance is still active", kind)
		}
	}
}
