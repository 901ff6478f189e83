package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// What one step or command takes along has a bound in bytes: one that takes the memory of all ends the server, and again at its next start.

// grow gives an instance variables of a megabyte each.
func grow(t *testing.T, w *world, key int64, megabytes int) {
	t.Helper()
	for i := range megabytes {
		w.send(1, &engine.SetVariables{Scope: key, Variables: fmt.Appendf(nil, `{"v%d":"%s"}`, i, strings.Repeat("x", 1<<20))})
	}
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
}

// heavyWorld has a process whose instances wait once, so that they can be made heavy, and an observer of incidents.
func heavyWorld(t *testing.T, behind string) (w *world, incidents *[]string) {
	w, incidents = newWorld(1), new([]string)
	deployText(t, w, "process tiny\nstart s -> end e")
	deployText(t, w, "process p\nstart s -> catch m message=go key=\"=1\" -> "+behind)
	w.observed = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok && i.State == "ACTIVE" {
			*incidents = append(*incidents, i.ErrorType+" at "+i.ElementID)
		}
	}
	return w, incidents
}

func TestWhatIsTooHeavyIsAnIncident(t *testing.T) {
	for behind, want := range map[string]string{
		"call c process=tiny -> end e": "MESSAGE_SIZE_EXCEEDED at c",
		// every round of the loop is noted with the variables of the sub-process
		`sub q in.big="=v0 + v1" in.i="=0" {
			start x -> exclusive a
			a -> script c expr="=i + 1" result=i -> exclusive b
			b -> [=i < 30] a
			b -> [default] end y
			boundary z on c compensation handler=undo
			service undo type=undo for-compensation
		} -> end e`: "MESSAGE_SIZE_EXCEEDED at q",
	} {
		w, incidents := heavyWorld(t, behind)
		key := startP(t, w, 1)
		grow(t, w, key, 33)
		w.send(1, &engine.PublishMessage{Name: "go", CorrelationKey: "1"})
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if len(*incidents) != 1 || (*incidents)[0] != want {
			t.Errorf("the incidents are %v, want %s", *incidents, want)
		}
		w.send(1, &engine.CancelInstance{Key: key})
		if err := w.settle(); err != nil || countProcesses(w) != 0 {
			t.Errorf("the instance is still there: %v", err)
		}
	}
}

// TestAHeavySignalComesInPieces that fit into memory, and reaches everybody.
func TestAHeavySignalComesInPieces(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, "process p\nstart s -> catch c signal=sig -> end e")
	const waiting = 40
	for range waiting {
		startP(t, w, 1)
	}
	w.send(1, &engine.BroadcastSignal{Name: "sig", Variables: []byte(`{"v":"` + strings.Repeat("x", 2<<20) + `"}`)})
	if left := countProcesses(w); left < waiting/2 {
		t.Errorf("%d instances took 2 MB each in one batch", waiting-left)
	}
	if err := w.settle(); err != nil || countProcesses(w) != 0 {
		t.Errorf("%d instances did not get the signal: %v", countProcesses(w), err)
	}
}

// TestJobsThatNobodyCanHaveDoNotHoldUpOthers: a partition looks at so many for one command, and says where to go on.
func TestJobsThatNobodyCanHaveDoNotHoldUpOthers(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, `process p
start s -> service a type=work each="=items" -> end e`)
	id := w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"items":[1,2,3,4,5,6,7,8,9,10]}`)})[0]
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	grow(t, w, w.replies[id].value.(*engine.Created).Key, 5)
	startP(t, w, 1)
	w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"items":[1]}`)})
	var from *engine.JobCursor
	for asked := 1; ; asked++ {
		r := w.replies[w.send(1, &engine.ActivateJobs{Type: "work", Worker: "w", Timeout: 60_000, Max: 1, From: from})[0]].value.(*engine.Activated)
		if len(r.Jobs) == 1 {
			if asked == 1 {
				t.Error("one command looked at 50 MB")
			}
			return
		}
		if from = r.Next; from == nil {
			t.Fatal("the job behind those that are too big is not found")
		}
	}
}

// TestManyIncidentsAreResolvedInPieces, each of which leaves room for others.
func TestManyIncidentsAreResolvedInPieces(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, `process p
start s -> service a type="=kind" each="=for i in 1..500 return i" -> end e`)
	key := startP(t, w, 1)
	w.send(1, &engine.SetVariables{Scope: key, Variables: []byte(`{"kind":"work"}`)})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	var before *batchop.IncidentsResolved
	for chunks := 1; ; chunks++ {
		before = w.replies[w.send(1, &batchop.ResolveInstanceIncidents{ProcessInstance: key, Previous: before})[0]].value.(*batchop.IncidentsResolved)
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if before.Last == 0 {
			if o := before.Operation; o.Total != 500 || o.Completed != 500 || chunks < 2 {
				t.Errorf("after %d pieces the operation is %+v, want 500 resolved in several", chunks, o)
			}
			return
		}
	}
}
