package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// These tests check the memory bounds of a step. A step that exhausts memory would crash the server on every restart.

// addLargeVariables sets variables of 1 MB each on an instance.
func addLargeVariables(t *testing.T, tc *testCluster, key int64, megabytes int) {
	t.Helper()
	for i := range megabytes {
		tc.send(1, &engine.SetVariables{
			Scope:     key,
			Variables: fmt.Appendf(nil, `{"v%d":"%s"}`, i, strings.Repeat("x", 1<<20)),
		})
	}
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
}

// newPayloadCluster deploys a process that waits for a message and then runs the given elements. It records incidents.
func newPayloadCluster(t *testing.T, elements string) (tc *testCluster, incidents *[]string) {
	tc, incidents = newTestCluster(1), new([]string)
	deployText(t, tc, "process tiny\nstart s -> end e")
	deployText(t, tc, "process p\nstart s -> catch m message=go key=\"=1\" -> "+elements)
	tc.onRecord = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok && i.State == "ACTIVE" {
			*incidents = append(*incidents, i.ErrorType+" at "+i.ElementID)
		}
	}
	return tc, incidents
}

func TestOversizedPayloadRaisesIncident(t *testing.T) {
	for elements, want := range map[string]string{
		"call c process=tiny -> end e": "MESSAGE_SIZE_EXCEEDED at c",
		// each iteration stores a compensation snapshot of the variables
		`sub q in.big="=v0 + v1" in.i="=0" {
			start x -> exclusive a
			a -> script c expr="=i + 1" result=i -> exclusive b
			b -> [=i < 30] a
			b -> [default] end y
			boundary z on c compensation handler=undo
			service undo type=undo for-compensation
		} -> end e`: "MESSAGE_SIZE_EXCEEDED at q",
	} {
		tc, incidents := newPayloadCluster(t, elements)
		key := startAndWait(t, tc, 1)
		addLargeVariables(t, tc, key, 33)
		tc.send(1, &engine.PublishMessage{Name: "go", CorrelationKey: "1"})
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if len(*incidents) != 1 || (*incidents)[0] != want {
			t.Errorf("the incidents are %v, want %s", *incidents, want)
		}
		tc.send(1, &engine.CancelInstance{Key: key})
		if err := tc.runUntilIdle(); err != nil || countProcesses(tc) != 0 {
			t.Errorf("the instance is still active: %v", err)
		}
	}
}

func TestLargeSignalIsDeliveredInChunks(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, "process p\nstart s -> catch c signal=sig -> end e")
	const waiting = 40
	for range waiting {
		startAndWait(t, tc, 1)
	}
	tc.send(1, &engine.BroadcastSignal{Name: "sig", Variables: []byte(`{"v":"` + strings.Repeat("x", 2<<20) + `"}`)})
	if left := countProcesses(tc); left < waiting/2 {
		t.Errorf("%d instances took 2 MB each in one batch", waiting-left)
	}
	if err := tc.runUntilIdle(); err != nil || countProcesses(tc) != 0 {
		t.Errorf("%d instances did not get the signal: %v", countProcesses(tc), err)
	}
}

func TestActivationResumesAfterOversizedJobs(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `process p
start s -> service a type=work each="=items" -> end e`)
	id := tc.send(1, &engine.CreateInstance{
		ProcessID: "p",
		Version:   -1,
		Variables: []byte(`{"items":[1,2,3,4,5,6,7,8,9,10]}`),
	})[0]
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	addLargeVariables(t, tc, tc.replies[id].value.(*engine.Created).Key, 5)
	startAndWait(t, tc, 1)
	tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"items":[1]}`)})
	var from *engine.JobCursor
	for asked := 1; ; asked++ {
		r := tc.replies[tc.send(1, &engine.ActivateJobs{
			Type:    "work",
			Worker:  "w",
			Timeout: 60_000,
			Max:     1,
			From:    from,
		})[0]].value.(*engine.Activated)
		if len(r.Jobs) == 1 {
			if asked == 1 {
				t.Error("one command read 50 MB")
			}
			return
		}
		if from = r.Next; from == nil {
			t.Fatal("the job after the oversized ones was not found")
		}
	}
}

func TestManyIncidentsAreResolvedInChunks(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `process p
start s -> service a type="=kind" each="=for i in 1..500 return i" -> end e`)
	key := startAndWait(t, tc, 1)
	tc.send(1, &engine.SetVariables{Scope: key, Variables: []byte(`{"kind":"work"}`)})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	var before *batchop.IncidentsResolved
	for chunks := 1; ; chunks++ {
		before = tc.replies[tc.send(1,
			&batchop.ResolveInstanceIncidents{ProcessInstance: key, Previous: before})[0]].value.(*batchop.IncidentsResolved)
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if before.Last == 0 {
			if o := before.Operation; o.Total != 500 || o.Completed != 500 || chunks < 2 {
				t.Errorf("after %d commands the operation is %+v, want 500 resolved in several", chunks, o)
			}
			return
		}
	}
}
