package engine_test

import (
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

func TestExpensiveProcessYieldsUnderContention(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "expensive")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = engine.MaxCommandSteps
	xml, err := modelXML("process heavy\nstart hs -> script ha expr=\"=count(for i in 1..(if cheap then 1 else 30000) " +
		"return i)\" result=r -> service hb type=heavy -> end he")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "heavy.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	create := func(tx *engine.Tx, process, vars string) {
		tx.Process(&engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(vars)}, engine.Call{})
	}
	jobs := func() int { return len(takeSnapshot(part).jobs) }
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		for range 20 {
			create(tx, "heavy", `{"cheap":false}`)
		}
		create(tx, "good", `{}`)
	})
	if got := jobs(); got != 1 { // the first expensive instance marks the process and is queued too
		t.Errorf("20 expensive instances and a cheap one created %d jobs, want 1", got)
	}
	rounds := 0
	for ; jobs() < 21; rounds++ {
		if rounds == 100 {
			t.Fatalf("after %d rounds there are %d jobs, want 21", rounds, jobs())
		}
		n.transact(part, func(tx *engine.Tx) {
			tx.Scheduler.LimitTime(func() bool { return false })
			tx.RunRound()
		})
	}
	if rounds < 19 {
		t.Errorf("19 expensive steps ran in %d rounds, want one per round", rounds)
	}
	for range engine.ExpensivePenalty { // cheap runs remove the mark
		n.transact(part, func(tx *engine.Tx) { create(tx, "heavy", `{"cheap":true}`) })
	}
	before := jobs()
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		create(tx, "heavy", `{"cheap":true}`)
	})
	if jobs() != before+1 {
		t.Error("a process that has become cheap is still queued")
	}
}

func TestExpensiveProcessCompletesWhenLowOnSpace(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "expensive")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = engine.MaxCommandSteps
	xml, err := modelXML("process heavy\nstart hs -> script ha expr=\"=count(for i in 1..30000 return i)\" result=r -> " +
		"service hb type=heavy -> end he")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "heavy.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("heavy", `{}`)
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		tx.Process(&engine.CompleteJob{Key: n.jobOf(key)}, engine.Call{})
	})
	if !n.isActive(key) {
		t.Fatal("the expensive instance was not queued")
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.SetLowOnSpace()
		tx.RunRound()
	})
	if n.isActive(key) {
		t.Error("the instance did not complete after its last job")
	}
}
