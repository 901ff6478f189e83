package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestOutputCollectionWritesAreLinear(t *testing.T) {
	const model = `process p
start s -> script a expr="=it" result=r each="=items" as=it collect=out value="=r" -> end e`
	written := map[int]int{}
	for _, n := range []int{500, 4000} {
		tc := newTestCluster(1)
		tc.skipChecks = true
		deployText(t, tc, model)
		tc.onRecord = func(r record.Record) {
			if v, ok := r.(*record.Variable); ok && v.Name == "out" {
				written[n] += len(v.Value)
			}
		}
		tc.send(1, &engine.CreateInstance{
			ProcessID: "p",
			Version:   -1,
			Variables: []byte(`{"items":[1` + strings.Repeat(",1", n-1) + `]}`),
		})
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if len(tc.activeRoots()) > 0 || written[n] == 0 {
			t.Fatalf("%d items: the instance has not ended, or has no results", n)
		}
	}
	if written[4000] > 12*written[500] { // eight times as many
		t.Errorf("%d bytes were written of 4,000 results and %d of 500", written[4000], written[500])
	}
}

func TestTerminationKeepsBufferedResultsInTheHistory(t *testing.T) {
	const model = `process p
start s -> service a type=work each="=items" as=it collect=out value="=r" -> end e`
	tc := newTestCluster(1)
	deployText(t, tc, model)
	var jobs []int64
	var collection string
	tc.onRecord = func(r record.Record) {
		switch r := r.(type) {
		case *record.Job:
			jobs = append(jobs, r.Key)
		case *record.Variable:
			if r.Name == "out" {
				collection = string(r.Value)
			}
		}
	}
	tc.send(1, &engine.CreateInstance{
		ProcessID: "p", Version: -1, Variables: []byte(`{"items":[1` + strings.Repeat(",1", 299) + `]}`),
	})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	for _, key := range jobs[:3] {
		tc.send(1, &engine.CompleteJob{Key: key, Variables: []byte(`{"r":7}`)})
	}
	if _, err := tc.cancelAll(); err != nil {
		t.Fatal(err)
	}
	if want := "[7,7,7" + strings.Repeat(",null", 297) + "]"; collection != want {
		t.Errorf("the history has %.40s…, want %.40s…", collection, want)
	}
}

// A large body terminates its iterations in chunks. Those that remain must not react to a change of variables.
func TestTerminationTriggersNoEventInsideTheActivity(t *testing.T) {
	const model = `process p
start s -> sub m each="=items" as=it collect=out value="=it" {
  start ms -> service a type=work -> end me
  boundary late on a when="=go" -> end le
} -> end e
boundary stop on m signal=stop -> end se`
	tc := newTestCluster(1)
	tc.skipChecks = true
	deployText(t, tc, model)
	passed := map[string]bool{}
	tc.onRecord = func(r record.Record) {
		if r, ok := r.(*record.ElementInstance); ok {
			passed[r.ElementID] = true
		}
	}
	run := func(cmd engine.Command) {
		tc.send(1, cmd)
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
	}
	run(&engine.CreateInstance{
		ProcessID: "p", Version: -1, Variables: []byte(`{"items":[1` + strings.Repeat(",1", 1999) + `]}`),
	})
	tc.partition(1).engine.Tuning().StepLimit = 10 // the termination is still in progress at the next command
	root := tc.activeRoots()[0]
	tc.send(1, &engine.BroadcastSignal{Name: "stop", Tenant: engine.DefaultTenant})
	run(&engine.SetVariables{Scope: root, Variables: []byte(`{"go":true}`)})
	if !passed["se"] || passed["late"] {
		t.Errorf("the activity was interrupted: %t, want true; an event inside it occurred: %t, want false",
			passed["se"], passed["late"])
	}
}
