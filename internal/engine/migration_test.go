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

// TestEndlessLoopCanBeMigrated migrates the tokens in queued steps to a definition that exits the loop.
func TestEndlessLoopCanBeMigrated(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "migration")
	n.partitions[0].engine.Tuning().MaxHops = engine.MaxHops
	key := n.start("round", `{}`)
	xml, err := modelXML("process round\nstart rs2 -> exclusive rm -> call rc process=nothing -> exclusive rg\nrg -> " +
		"[=false] rm\nrg -> [default] end re")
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
	if n.partitions[0].state().Meta().WaitingQueues == 0 || !n.isActive(key) {
		t.Fatal("the instance is not looping")
	}
	migrate := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key}
	if r := n.replies[n.send(1, migrate)[0]]; r.rejection == nil {
		t.Error("a migration without mappings was accepted")
	}
	migrate.Mapping = []migration.Mapping{{From: "rm", To: "rm"}, {From: "rc", To: "rc"}, {From: "rg", To: "rg"}}
	if r := n.replies[n.send(1, migrate)[0]]; r.rejection != nil {
		t.Fatal(r.rejection)
	}
	n.checkInvariants(n.partitions[0])
	if err := n.runUntilIdle(); err != nil || n.isActive(key) || len(n.violations) > 0 {
		t.Errorf("the instance has not ended: %v %v", err, n.violations)
	}
}

func TestMigrationAtAnyStepKeepsResult(t *testing.T) {
	withQueuedSteps := 0
	for at := range 80 {
		n, stop := newFixture(t, rand.New(rand.NewPCG(1, 1)), "migration"), at/2
		part := n.partitions[0]
		part.engine.Tuning().StepLimit = 1
		if at%2 == 1 { // incremental migration
			part.engine.Tuning().InlineLimit = 1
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
		if part.state().Meta().WaitingQueues > 0 {
			withQueuedSteps++
		}
		d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", strings.Replace(model, "process p", "process p name=Another",
			1)))
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		migrate := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key}
		for _, id := range []string{"f", "u", "us", "x", "ue", "j", "last", "e", "h", "b", "c", "i", "bu"} {
			migrate.Mapping = append(migrate.Mapping, migration.Mapping{From: id, To: id})
		}
		id := n.send(1, migrate)[0]
		n.checkInvariants(part)
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if r, responded := n.replies[id]; !responded || r.rejection != nil {
			t.Fatalf("after %d rounds: responded: %t, %v", stop, responded, r.rejection)
		}
		out, got := part.state().Variable(key, "out"), part.state().Variable(key, "got")
		if n.jobOf(key) == 0 || out == nil || string(out.Value) != "[10,20,30]" || got == nil ||
			string(got.Value) != "[7,7]" {
			t.Fatalf("after %d rounds: job %d, out %+v, got %+v", stop, n.jobOf(key), out, got)
		}
		if left, err := n.cancelAll(); err != nil || len(left) > 0 || len(n.violations) > 0 {
			t.Fatalf("after %d rounds: %v; left %v; %v", stop, err, left, n.violations)
		}
	}
	if withQueuedSteps < 40 {
		t.Errorf("only %d of the migrations ran with queued steps", withQueuedSteps)
	}
}

func TestMigrationRequiresMappingForPendingError(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "error")
	part := n.partitions[0]
	model := "process p\nstart s -> service a type=a -> end e\nboundary b on a error=E -> service late type=late -> end le"
	if _, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model)); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", strings.Replace(model, "start s ->", "start s -> manual first ->",
		1)))
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.ThrowError{Key: n.jobOf(key), Code: "E"}, engine.Call{})
	})
	migrate := &migration.MigrateInstance{
		Key:     key,
		Target:  d.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "a", To: "a"}},
	}
	if r := n.replies[n.send(1, migrate)[0]]; r.rejection == nil || !strings.Contains(r.rejection.Message, "'b'") {
		t.Errorf("without a mapping of the event the response is %v", r.rejection)
	}
	migrate.Mapping = append(migrate.Mapping, migration.Mapping{From: "b", To: "b"})
	if r := n.replies[n.send(1, migrate)[0]]; r.rejection != nil {
		t.Error(r.rejection)
	}
	if err := n.runUntilIdle(); err != nil || jobCounts(part) != "map[late:1]" {
		t.Errorf("%v; jobs %s, want the one after the event", err, jobCounts(part))
	}
}

func TestBatchMigrationMapsSignalOfSameTimeSlice(t *testing.T) {
	tc := newTestCluster(2)
	tc.skipChecks = true
	deploy := func(model string) *deployment.Deployed {
		d, rejection, err := tc.deploy(fileOf(t, "p.bpmn", model))
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		return d
	}
	const model = "process p\nstart s -> service a type=a -> end e\nboundary b on a signal=sig -> service late " +
		"type=late -> end le"
	deploy(model)
	part := tc.partition(2)
	key := tc.replies[tc.send(2, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	d := deploy(strings.Replace(model, "start s ->",
		"start s -> service x0 type=x -> service x1 type=x -> service x2 type=x ->", 1))
	taken := part.state().Outbox.LastReceived(1)
	tc.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		for i, l := range []engine.PartitionMessage{&engine.SignalMessage{
			Key:    engine.Key(1, 1<<40),
			Name:   "sig",
			Tenant: engine.DefaultTenant,
		},
			&batchop.ItemRequest{
				Batch: 1,
				Key:   2,
				Type:  record.BatchMigrate,
				Item:  key,
				Plan: batchop.EncodePlan(&batchop.Create{
					Target:   d.Processes[0].Key,
					Mappings: []migration.Mapping{{From: "a", To: "a"}, {From: "b", To: "b"}},
				}),
			}} {
			tx.Process(&engine.Receive{From: 1, Seq: taken + 1 + int64(i), Payload: engine.EncodeMessage(l)}, engine.Call{})
		}
	})
	for range 5 {
		tc.transact(part, (*engine.Tx).RunRound)
	}
	if got := jobCounts(part); got != "map[late:1]" || len(tc.violations) > 0 {
		t.Errorf("jobs %s, want the one after the signal; %v", got, tc.violations)
	}
}

func TestCommandSucceedsAfterMigrationDropsEvent(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "forgotten")
	part := n.partitions[0]
	model := "process p\nstart s -> service a type=a -> end e"
	if _, rejection, err := n.deployNow(fileOf(t, "p.bpmn",
		model+"\nboundary b on a signal=sig -> service late type=late -> end le")); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(t, "p.bpmn", model))
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.BroadcastSignal{Name: "sig"}, engine.Call{})
	})
	for part.state().Queues.Header(key).First == 0 && part.state().Meta().WaitingQueues > 0 {
		n.transact(part, func(tx *engine.Tx) { tx.Scheduler.LimitTime(func() bool { return false }); tx.RunRound() })
	}
	for _, c := range []engine.Command{&migration.MigrateInstance{
		Key:     key,
		Target:  d.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "a", To: "a"}},
	}, &engine.SetVariables{Scope: key, Variables: []byte(`{"x":1}`)}} {
		if r := n.replies[n.send(1, c)[0]]; r.rejection != nil {
			t.Errorf("%T: %v", c, r.rejection)
		}
	}
	if err := n.runUntilIdle(); err != nil || jobCounts(part) != "map[a:1]" {
		t.Errorf("%v; jobs %s, want the original job", err, jobCounts(part))
	}
}
