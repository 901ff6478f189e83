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

// damage makes the models of a file unreadable.
func (w *world) damage(file string) { w.file(file, []byte("damaged")) }

// file gives the content of a file, and changes it where another one is given.
func (w *world) file(name string, content []byte) (before []byte) {
	for _, p := range w.parts {
		p.e.ResetCaches()
		p.e.Tuning().BeforeStep = func(engine.Step) {}
		p.tx().Inspect(func(e state.Entry) {
			if r, ok := e.Value.(*state.Resource); ok && r.Name == name {
				if before = slices.Clone(r.Content); content == nil {
					return
				}
				r.Content = content
				p.tx().Deployments.PutResource(r)
				w.batch(p, func(tx *engine.Tx) { tx.Definitions.EmitResource(r) })
			}
		})
	}
	return before
}

// An instance whose model cannot be read any more can do nothing, but it can be cancelled: nothing is left of it, and the read model has its end.
func TestAnInstanceWithoutItsModelCanBeCancelled(t *testing.T) {
	w := newWorld(1)
	w.lazy = true
	xml, err := modelXML(variedModels[1:])
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := w.deploy(&deployment.File{Name: "m.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	part := w.parts[0]
	root := w.replies[w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	done := takePicture(part)
	for _, j := range done.jobs {
		if j.Type == "done" || j.Type == "a" && j.Key%3 == 0 { // a token waits at the join, and results for their collection
			w.send(1, &engine.CompleteJob{Key: j.Key})
		}
	}
	if len(done.incidents) == 0 || len(done.tasks) != 2 || len(done.subs) < 2 || len(done.timers) == 0 || len(done.signals) == 0 {
		t.Fatalf("too little goes on: %+v", done)
	}

	w.damage("m.bpmn")
	for _, task := range done.tasks {
		if r := w.replies[w.send(1, &engine.CompleteTask{Key: task.Key})[0]]; r.refused == nil {
			t.Error("a task of it can be completed")
		}
	}
	if r := w.replies[w.send(1, &engine.CancelInstance{Key: root})[0]]; r.refused != nil {
		t.Error(r.refused)
	}
	left, err := w.clear()
	if err != nil || len(left) > 0 {
		t.Errorf("%v; left behind: %v", err, left)
	}
	for id, r := range w.readModel {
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

// A process that cannot be read any more starts nothing, but harms nobody: signals, messages and conditions reach the others, who calls it has an
// incident, the read model can be made anew, and a version that can be read takes its place.
func TestAProcessThatCannotBeReadHarmsNoOther(t *testing.T) {
	w := newWorld(2)
	deploy := func(name, model string) {
		t.Helper()
		if _, rejection, err := w.deploy(fileOf(t, name, model)); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	do := func(c engine.Command) {
		t.Helper()
		for _, request := range w.send(1, c) {
			if err := w.settle(); err != nil || w.replies[request].refused != nil {
				t.Error(err, w.replies[request].refused)
			}
		}
	}
	bad := "process bad\nstart bn -> service x type=x -> end be\nstart bs signal=go -> x\nstart bm message=come -> x"
	deploy("bad.bpmn", bad)
	deploy("ok.bpmn", "process ok\nstart s signal=go -> service got type=got -> end e\nstart m message=come -> got")
	deploy("caller.bpmn", "process caller\nstart s -> call k process=bad -> end e")
	w.damage("bad.bpmn")

	do(&engine.BroadcastSignal{Name: "go"})
	do(&engine.PublishMessage{Name: "come"})
	if got := jobsOf(w.parts[0]); got != "map[got:2]" {
		t.Errorf("a signal and a message started %s", got)
	}
	do(&engine.CreateInstance{ProcessID: "caller", Version: -1})
	if got := takePicture(w.parts[0]).incidents; len(got) != 1 {
		t.Errorf("who calls it has the incidents %v", got)
	}
	compareRetold(t, 0, w)

	deploy("bad.bpmn", strings.Replace(bad, "process bad", "process bad name=Mended", 1))
	do(&engine.BroadcastSignal{Name: "go"})
	do(&engine.PublishMessage{Name: "come"})
	if got := jobsOf(w.parts[0]); got != "map[got:4 x:2]" {
		t.Errorf("with a mended version there are the jobs %s", got)
	}
	compareRetold(t, 0, w)
}

// A timer that starts a process which cannot be read any more fails aloud and alone: what else is due at that time happens, and so does the next time, once the
// file can be read again.
func TestATimerCannotStartAProcessThatCannotBeRead(t *testing.T) {
	w := newWorld(1)
	w.lazy = true
	deploy := func(name, model string) {
		t.Helper()
		if _, rejection, err := w.deploy(fileOf(t, name, model)); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	deploy("bad.bpmn", "process bad\nstart s cycle=R/PT1M -> service x type=x -> end e")
	deploy("ok.bpmn", "process ok\nstart s cycle=R/PT1M -> service got type=got -> end e")
	sound := w.file("bad.bpmn", nil)
	minute := func(jobs string, alarms int) {
		t.Helper()
		w.alarms = nil
		if err := w.advance(60_000); err != nil {
			t.Fatal(err)
		}
		if got := jobsOf(w.parts[0]); got != jobs || len(w.alarms) != alarms || alarms > 0 && !strings.Contains(w.alarms[0], "'bad'") {
			t.Errorf("there are the jobs %s and the alarms %q, want %s and %d", got, w.alarms, jobs, alarms)
		}
	}
	minute("map[got:1 x:1]", 0)
	w.damage("bad.bpmn")
	minute("map[got:2 x:1]", 1)
	minute("map[got:3 x:1]", 1)
	w.file("bad.bpmn", sound)
	minute("map[got:4 x:2]", 0)
}
