package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
)

// Where it is asked for, a process has one active instance for each business id. It may be reused when that has ended, another process may have it too, and whoever
// had it before the setting counts.
func TestABusinessIDIsThereOnce(t *testing.T) {
	w := newWorld(1)
	for _, id := range []string{"p", "q"} {
		if _, rejection, err := w.deploy(fileOf(t, id+".bpmn", "process "+id+"\nstart s -> service a type=a -> end e\nprocess "+id+"caller\nstart cs -> call c process="+id+" -> end ce")); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	create := func(process, business string) (int64, string) {
		r := w.replies[w.send(1, &engine.CreateInstance{ProcessID: process, Version: -1, BusinessID: business})[0]]
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if r.refused != nil {
			return 0, string(r.refused.Code)
		}
		return r.value.(*engine.Created).Key, ""
	}
	old, _ := create("p", "b")
	if _, rejection := create("p", "b"); rejection != "" {
		t.Error("business ids are unique though nobody asked for that: ", rejection)
	}
	w.parts[0].e.Options().UniqueBusinessIDs = true
	for _, c := range []struct{ process, business, want string }{{"p", "b", "ALREADY_EXISTS"}, {"p", "", ""}, {"p", "", ""}, {"p", "c", ""}, {"q", "b", ""}, {"q", "b", "ALREADY_EXISTS"},
		{"qcaller", "b", ""}} {
		if _, rejection := create(c.process, c.business); rejection != c.want {
			t.Errorf("%s with %q: %q, want %q", c.process, c.business, rejection, c.want)
		}
	}
	target := w.parts[0].tx().Deployments.DefinitionVersion(engine.DefaultTenant, "q", -1).Key
	for _, p := range takePicture(w.parts[0]).processes {
		if p.ProcessID == "p" && p.BusinessID == "c" {
			w.send(1, &migration.MigrateInstance{Key: p.Key, Target: target, Mapping: []migration.Mapping{{From: "a", To: "a"}}})
		}
	}
	w.send(1, &engine.CancelInstance{Key: old})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ process, business, want string }{{"p", "c", ""}, {"q", "c", "ALREADY_EXISTS"}, {"p", "b", "ALREADY_EXISTS"}} {
		if _, rejection := create(c.process, c.business); rejection != c.want {
			t.Errorf("behind a migration, and with one of two ended, %s with %q: %q, want %q", c.process, c.business, rejection, c.want)
		}
	}
	if left, err := w.clear(); err != nil || len(left) > 0 {
		t.Error(err, left)
	}
	if _, rejection := create("p", "b"); rejection != "" {
		t.Error("when all have ended: ", rejection)
	}
}

// A job whose variables fit into no answer holds up no other: it waits behind an incident until they are smaller.
func TestAJobThatFitsIntoNoAnswer(t *testing.T) {
	w := newWorld(1)
	if _, rejection, err := w.deploy(fileOf(t, "p.bpmn", "process p\nstart s -> service a type=a -> end e")); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	big := w.replies[w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"x":"` + strings.Repeat("x", engine.MaxActivationBytes) + `"}`)})[0]].value.(*engine.Created).Key
	w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	activate := func() int {
		r := w.replies[w.send(1, &engine.ActivateJobs{Type: "a", Worker: "w", Timeout: 60_000, Max: 10})[0]]
		if r.refused != nil {
			t.Fatal(r.refused)
		}
		return len(r.value.(*engine.Activated).Jobs)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs are activated beside the big one", got)
	}
	incidents := takePicture(w.parts[0]).incidents
	if len(incidents) != 1 {
		t.Fatalf("there are %d incidents", len(incidents))
	}
	w.send(1, &engine.SetVariables{Scope: big, Variables: []byte(`{"x":1}`)})
	for key, i := range incidents {
		if i.ErrorType != "MESSAGE_SIZE_EXCEEDED" {
			t.Errorf("the incident is %+v", i)
		}
		w.send(1, &engine.ResolveIncident{Key: key})
	}
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs are activated when the variables are small", got)
	}
}
