package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const variedModels = `
process p
start s -> parallel f
f -> service a type=a each="=for i in 1..300 return i" as=it collect=out value="=it" -> parallel j
f -> user u when.canceling=gone -> j
f -> call k process=q -> j
f -> catch m message=hello key="=1" -> j
f -> service done type=done -> j
f -> sub h {
  start hs -> adhoc x active="=[\"xa\"]" {
    user xa
  } -> end he
} -> j
j -> end e
boundary bt on a timer=PT1M -> end late
boundary bm on u message=other key="=2" non-interrupting -> end later
boundary bs on k signal=s -> end latest
process q
start qs -> script sq expr="=assert(x, x != null)" result=r -> end qe`

// corruptFile makes the models of a deployed file unparsable.
func (tc *testCluster) corruptFile(file string) { tc.swapFile(file, []byte("damaged")) }

// swapFile returns the content of a deployed file and replaces it unless content is nil.
func (tc *testCluster) swapFile(name string, content []byte) (before []byte) {
	for _, p := range tc.partitions {
		p.engine.ResetCaches()
		p.engine.Tuning().BeforeStep = func(engine.Step) {}
		p.state().Inspect(func(e state.Entry) {
			if r, ok := e.Value.(*state.Resource); ok && r.Name == name {
				if before = slices.Clone(r.Content); content == nil {
					return
				}
				r.Content = content
				p.state().Deployments.PutResource(r)
				tc.transact(p, func(tx *engine.Tx) { tx.Definitions.EmitResource(r) })
			}
		})
	}
	return before
}

func TestInstanceWithUnparsableModelCanBeCanceled(t *testing.T) {
	tc := newTestCluster(1)
	tc.skipChecks = true
	xml, err := modelXML(variedModels[1:])
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := tc.deploy(&deployment.File{Name: "m.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	part := tc.partitions[0]
	root := tc.replies[tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	done := takeSnapshot(part)
	for _, j := range done.jobs {
		if j.Type == "done" || j.Type == "a" && j.Key%3 == 0 { // leaves a token at the join and buffered outputs
			tc.send(1, &engine.CompleteJob{Key: j.Key})
		}
	}
	if len(done.incidents) == 0 || len(done.tasks) != 2 || len(done.subs) < 2 || len(done.timers) == 0 ||
		len(done.signals) == 0 {
		t.Fatalf("the instance lacks some kinds of wait states: %+v", done)
	}

	tc.corruptFile("m.bpmn")
	for _, task := range done.tasks {
		if r := tc.replies[tc.send(1, &engine.CompleteTask{Key: task.Key})[0]]; r.rejection == nil {
			t.Error("a task of an unparsable model was completed")
		}
	}
	if r := tc.replies[tc.send(1, &engine.CancelInstance{Key: root})[0]]; r.rejection != nil {
		t.Error(r.rejection)
	}
	left, err := tc.cancelAll()
	if err != nil || len(left) > 0 {
		t.Errorf("%v; left behind: %v", err, left)
	}
	for id, r := range tc.readModel {
		switch r := r.(type) {
		case *record.ElementInstance:
			if r.State == engine.StateActive {
				t.Errorf("the read model shows %s (%d) as active", r.ElementID, id.key)
			}
		case *record.ProcessInstance:
			if r.State == engine.StateActive {
				t.Errorf("the read model shows %s (%d) as active", r.Definition.ID, id.key)
			}
		}
	}
}

// TestUnparsableProcessDoesNotAffectOthers covers signals, messages, call activities, Reemit and redeployment.
func TestUnparsableProcessDoesNotAffectOthers(t *testing.T) {
	tc := newTestCluster(2)
	deploy := func(name, model string) {
		t.Helper()
		if _, rejection, err := tc.deploy(fileOf(t, name, model)); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	do := func(c engine.Command) {
		t.Helper()
		for _, request := range tc.send(1, c) {
			if err := tc.runUntilIdle(); err != nil || tc.replies[request].rejection != nil {
				t.Error(err, tc.replies[request].rejection)
			}
		}
	}
	bad := "process bad\nstart bn -> service x type=x -> end be\nstart bs signal=go -> x\nstart bm message=come -> x"
	deploy("bad.bpmn", bad)
	deploy("ok.bpmn", "process ok\nstart s signal=go -> service got type=got -> end e\nstart m message=come -> got")
	deploy("caller.bpmn", "process caller\nstart s -> call k process=bad -> end e")
	tc.corruptFile("bad.bpmn")

	do(&engine.BroadcastSignal{Name: "go"})
	do(&engine.PublishMessage{Name: "come"})
	if got := jobCounts(tc.partitions[0]); got != "map[got:2]" {
		t.Errorf("a signal and a message started %s", got)
	}
	do(&engine.CreateInstance{ProcessID: "caller", Version: -1})
	if got := takeSnapshot(tc.partitions[0]).incidents; len(got) != 1 {
		t.Errorf("the calling instance has the incidents %v", got)
	}
	compareReemitted(t, 0, tc)

	deploy("bad.bpmn", strings.Replace(bad, "process bad", "process bad name=Repaired", 1))
	do(&engine.BroadcastSignal{Name: "go"})
	do(&engine.PublishMessage{Name: "come"})
	if got := jobCounts(tc.partitions[0]); got != "map[got:4 x:2]" {
		t.Errorf("with a repaired version there are the jobs %s", got)
	}
	compareReemitted(t, 0, tc)
}

// TestStartTimerOfUnparsableProcessRaisesAlarm also checks that the cycle continues once the file is repaired.
func TestStartTimerOfUnparsableProcessRaisesAlarm(t *testing.T) {
	tc := newTestCluster(1)
	tc.skipChecks = true
	deploy := func(name, model string) {
		t.Helper()
		if _, rejection, err := tc.deploy(fileOf(t, name, model)); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	deploy("bad.bpmn", "process bad\nstart s cycle=R/PT1M -> service x type=x -> end e")
	deploy("ok.bpmn", "process ok\nstart s cycle=R/PT1M -> service got type=got -> end e")
	intact := tc.swapFile("bad.bpmn", nil)
	minute := func(jobs string, alarms int) {
		t.Helper()
		tc.alarms = nil
		if err := tc.advance(60_000); err != nil {
			t.Fatal(err)
		}
		if got := jobCounts(tc.partitions[0]); got != jobs || len(tc.alarms) != alarms ||
			alarms > 0 && !strings.Contains(tc.alarms[0], "'bad'") {
			t.Errorf("there are the jobs %s and the alarms %q, want %s and %d", got, tc.alarms, jobs, alarms)
		}
	}
	minute("map[got:1 x:1]", 0)
	tc.corruptFile("bad.bpmn")
	minute("map[got:2 x:1]", 1)
	minute("map[got:3 x:1]", 1)
	tc.swapFile("bad.bpmn", intact)
	minute("map[got:4 x:2]", 0)
}
