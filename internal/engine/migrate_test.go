package engine_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// An instance that goes round without ever waiting has tokens on their way at any moment. They go with it to a definition that has a way out.
func TestAnInstanceThatGoesRoundCanBeMigrated(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "migration")
	n.parts[0].e.Tuning().MaxHops = engine.MaxHops
	key := n.start("round", `{}`)
	xml, err := modelXML("process round\nstart rs2 -> exclusive rm -> call rc process=nothing -> exclusive rg\nrg -> [=false] rm\nrg -> [default] end re")
	if err != nil {
		t.Fatal(err)
	}
	d, rejection, err := n.deployNow(&deployment.File{Name: "out.bpmn", Content: []byte(xml)})
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	for range 7 {
		n.tickOne()
	}
	if n.parts[0].tx().Meta().WaitingQueues == 0 || !n.lives(key) {
		t.Fatal("it does not go round")
	}
	migrate := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key}
	if r := n.replies[n.send(1, migrate)[0]]; r.refused == nil {
		t.Error("without a mapping it was migrated")
	}
	migrate.Mapping = []migration.Mapping{{From: "rm", To: "rm"}, {From: "rc", To: "rc"}, {From: "rg", To: "rg"}}
	if r := n.replies[n.send(1, migrate)[0]]; r.refused != nil {
		t.Fatal(r.refused)
	}
	n.check(n.parts[0])
	if err := n.settle(); err != nil || n.lives(key) || len(n.broken) > 0 {
		t.Errorf("it has not ended: %v %v", err, n.broken)
	}
}

// Whatever is on its way in an instance, a migration in the midst of it changes nothing of what comes out.
func TestMigratingInTheMidstChangesNoResult(t *testing.T) {
	midst := 0
	for at := range 80 {
		n, stop := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "migration"), at/2
		part := n.parts[0]
		part.e.Tuning().StepLimit = 1
		if at%2 == 1 { // piece by piece
			part.e.Tuning().InlineLimit = 1
		}
		model := `
process p
start s -> parallel f -> sub u each="=[1,2,3]" as=it collect=out value="=it * 10" {
  start us -> script x expr="=it" result=r -> end ue
} -> parallel j -> service last type=last -> end e
f -> adhoc h active="=[\"b\",\"c\"]" gather=got result="=q" {
  script b expr="=7" result=q
  script c expr="=7" result=q
} -> inclusive i -> j
boundary bu on u timer=PT1H -> end late`
		if _, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model)); err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		key := n.start("p", `{}`)
		for range stop {
			n.tickOne()
		}
		if part.tx().Meta().WaitingQueues > 0 {
			midst++
		}
		d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", strings.Replace(model, "process p", "process p name=Another", 1)))
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		migrate := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key}
		for _, id := range []string{"f", "u", "us", "x", "ue", "j", "last", "e", "h", "b", "c", "i", "bu"} {
			migrate.Mapping = append(migrate.Mapping, migration.Mapping{From: id, To: id})
		}
		id := n.send(1, migrate)[0]
		n.check(part)
		if err := n.settle(); err != nil {
			t.Fatal(err)
		}
		if r, responded := n.replies[id]; !responded || r.refused != nil {
			t.Fatalf("after %d turns: answered: %t, %v", stop, responded, r.refused)
		}
		out, got := part.tx().Variable(key, "out"), part.tx().Variable(key, "got")
		if n.jobOf(key) == 0 || out == nil || string(out.Value) != "[10,20,30]" || got == nil || string(got.Value) != "[7,7]" {
			t.Fatalf("after %d turns: job %d, out %+v, got %+v", stop, n.jobOf(key), out, got)
		}
		if left, err := n.clear(); err != nil || len(left) > 0 || len(n.broken) > 0 {
			t.Fatalf("after %d turns: %v; left %v; %v", stop, err, left, n.broken)
		}
	}
	if midst < 40 {
		t.Errorf("only %d of the migrations came in the midst of something", midst)
	}
}

// An error that was thrown and waits its turn to be caught is not lost: a migration has to say what becomes of the event that catches it.
func TestAThrownErrorOutlivesAMigration(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "error")
	part := n.parts[0]
	model := "process p\nstart s -> service a type=a -> end e\nboundary b on a error=E -> service late type=late -> end le"
	if _, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model)); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	if err := n.settle(); err != nil {
		t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", strings.Replace(model, "start s ->", "start s -> manual first ->", 1)))
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.ThrowError{Key: n.jobOf(key), Code: "E"}, engine.Call{})
	})
	migrate := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key, Mapping: []migration.Mapping{{From: "a", To: "a"}}}
	if r := n.replies[n.send(1, migrate)[0]]; r.refused == nil || !strings.Contains(r.refused.Message, "'b'") {
		t.Errorf("without a mapping of the event the answer is %v", r.refused)
	}
	migrate.Mapping = append(migrate.Mapping, migration.Mapping{From: "b", To: "b"})
	if r := n.replies[n.send(1, migrate)[0]]; r.refused != nil {
		t.Error(r.refused)
	}
	if err := n.settle(); err != nil || jobsOf(part) != "map[late:1]" {
		t.Errorf("%v; jobs %s, want the one behind the event", err, jobsOf(part))
	}
}

// A signal and a batch operation's migration come from another partition in one turn: the event that the signal is goes with the instance.
func TestASignalAndAMigrationInOneTurn(t *testing.T) {
	w := newWorld(2)
	w.lazy = true
	deploy := func(model string) *deployment.Deployed {
		d, rejection, err := w.deploy(fileOf(t, "p.bpmn", model))
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		return d
	}
	const model = "process p\nstart s -> service a type=a -> end e\nboundary b on a signal=sig -> service late type=late -> end le"
	deploy(model)
	part := w.part(2)
	key := w.replies[w.send(2, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	d := deploy(strings.Replace(model, "start s ->", "start s -> service x0 type=x -> service x1 type=x -> service x2 type=x ->", 1))
	taken := part.tx().Outbox.LastReceived(1)
	w.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		for i, l := range []engine.PartitionMessage{&engine.SignalMessage{Key: engine.Key(1, 1<<40), Name: "sig", Tenant: engine.DefaultTenant},
			&batchop.ItemRequest{Batch: 1, Key: 2, Type: record.BatchMigrate, Item: key, Plan: batchop.EncodePlan(&batchop.Create{Target: d.Processes[0].Key, Mappings: []migration.Mapping{{From: "a", To: "a"}, {From: "b", To: "b"}}})}} {
			tx.Process(&engine.Receive{From: 1, Seq: taken + 1 + int64(i), Payload: engine.EncodeMessage(l)}, engine.Call{})
		}
	})
	for range 5 {
		w.batch(part, (*engine.Tx).RunRound)
	}
	if got := jobsOf(part); got != "map[late:1]" || len(w.broken) > 0 {
		t.Errorf("jobs %s, want the one behind the signal; %v", got, w.broken)
	}
}

// What happened to an event that a migration closes is forgotten, and the process instance takes further commands at once.
func TestACommandBehindAForgottenEvent(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "forgotten")
	part := n.parts[0]
	model := "process p\nstart s -> service a type=a -> end e"
	if _, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model+"\nboundary b on a signal=sig -> service late type=late -> end le")); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	if err := n.settle(); err != nil {
		t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model))
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.BroadcastSignal{Name: "sig"}, engine.Call{})
	})
	for part.tx().Queues.Header(key).First == 0 && part.tx().Meta().WaitingQueues > 0 {
		n.batch(part, func(tx *engine.Tx) { tx.Scheduler.LimitTime(func() bool { return false }); tx.RunRound() })
	}
	for _, c := range []engine.Command{&migration.MigrateInstance{Key: key, Target: d.Processes[0].Key, Mapping: []migration.Mapping{{From: "a", To: "a"}}}, &engine.SetVariables{Scope: key, Variables: []byte(`{"x":1}`)}} {
		if r := n.replies[n.send(1, c)[0]]; r.refused != nil {
			t.Errorf("%T: %v", c, r.refused)
		}
	}
	if err := n.settle(); err != nil || jobsOf(part) != "map[a:1]" {
		t.Errorf("%v; jobs %s, want the one that was there", err, jobsOf(part))
	}
}
