package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
)

// TestBusinessIDIsUniquePerProcess also covers instances created before the option was enabled, and migrated ones.
func TestBusinessIDIsUniquePerProcess(t *testing.T) {
	tc := newTestCluster(1)
	for _, id := range []string{"p", "q"} {
		if _, rejection, err := tc.deploy(fileOf(t, id+".bpmn",
			"process "+id+"\nstart s -> service a type=a -> end e\nprocess "+id+"caller\nstart cs -> call c process="+id+
				" -> end ce")); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
	}
	create := func(process, business string) (int64, string) {
		r := tc.replies[tc.send(1, &engine.CreateInstance{ProcessID: process, Version: -1, BusinessID: business})[0]]
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if r.rejection != nil {
			return 0, string(r.rejection.Code)
		}
		return r.value.(*engine.Created).Key, ""
	}
	old, _ := create("p", "b")
	if _, rejection := create("p", "b"); rejection != "" {
		t.Error("duplicate business id rejected with the option off: ", rejection)
	}
	tc.partitions[0].engine.Options().UniqueBusinessIDs = true
	for _, c := range []struct{ process, business, want string }{
		{"p", "b", "ALREADY_EXISTS"},
		{"p", "", ""},
		{"p", "", ""},
		{"p", "c", ""},
		{"q", "b", ""},
		{"q", "b", "ALREADY_EXISTS"},
		{"qcaller", "b", ""},
	} {
		if _, rejection := create(c.process, c.business); rejection != c.want {
			t.Errorf("%s with %q: %q, want %q", c.process, c.business, rejection, c.want)
		}
	}
	target := tc.partitions[0].state().Deployments.DefinitionVersion(engine.DefaultTenant, "q", -1).Key
	for _, p := range takeSnapshot(tc.partitions[0]).processes {
		if p.ProcessID == "p" && p.BusinessID == "c" {
			tc.send(1, &migration.MigrateInstance{
				Key:     p.Key,
				Target:  target,
				Mapping: []migration.Mapping{{From: "a", To: "a"}},
			})
		}
	}
	tc.send(1, &engine.CancelInstance{Key: old})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ process, business, want string }{
		{"p", "c", ""},
		{"q", "c", "ALREADY_EXISTS"},
		{"p", "b", "ALREADY_EXISTS"},
	} {
		if _, rejection := create(c.process, c.business); rejection != c.want {
			t.Errorf("after a migration and one cancellation, %s with %q: %q, want %q", c.process, c.business, rejection, c.want)
		}
	}
	if left, err := tc.cancelAll(); err != nil || len(left) > 0 {
		t.Error(err, left)
	}
	if _, rejection := create("p", "b"); rejection != "" {
		t.Error("when all have ended: ", rejection)
	}
}

func TestOversizedJobRaisesIncidentWithoutBlockingOthers(t *testing.T) {
	tc := newTestCluster(1)
	if _, rejection, err := tc.deploy(fileOf(t, "p.bpmn",
		"process p\nstart s -> service a type=a -> end e")); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	big := tc.replies[tc.send(1, &engine.CreateInstance{
		ProcessID: "p",
		Version:   -1,
		Variables: []byte(`{"x":"` + strings.Repeat("x", engine.MaxActivationBytes) + `"}`),
	})[0]].value.(*engine.Created).Key
	tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	activate := func() int {
		r := tc.replies[tc.send(1, &engine.ActivateJobs{Type: "a", Worker: "w", Timeout: 60_000, Max: 10})[0]]
		if r.rejection != nil {
			t.Fatal(r.rejection)
		}
		return len(r.value.(*engine.Activated).Jobs)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs were activated, want only the small one", got)
	}
	incidents := takeSnapshot(tc.partitions[0]).incidents
	if len(incidents) != 1 {
		t.Fatalf("there are %d incidents", len(incidents))
	}
	tc.send(1, &engine.SetVariables{Scope: big, Variables: []byte(`{"x":1}`)})
	for key, i := range incidents {
		if i.ErrorType != "MESSAGE_SIZE_EXCEEDED" {
			t.Errorf("the incident is %+v", i)
		}
		tc.send(1, &engine.ResolveIncident{Key: key})
	}
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs are activated when the variables are small", got)
	}
}
