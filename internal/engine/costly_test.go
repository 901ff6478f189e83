package engine_test

import (
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

// Whoever comes with many instances of long expressions is served at once: a process that was costly once waits for its turn.
func TestCostlyStepsLetOthersGoFirst(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "costly")
	part := n.parts[0]
	part.e.Tuning().StepLimit = engine.MaxCommandSteps
	xml, err := modelXML("process heavy\nstart hs -> script ha expr=\"=count(for i in 1..(if cheap then 1 else 30000) return i)\" result=r -> service hb type=heavy -> end he")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "heavy.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	create := func(tx *engine.Tx, process, vars string) {
		tx.Process(&engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(vars)}, engine.Call{})
	}
	jobs := func() int { return len(takePicture(part).jobs) }
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		for range 20 {
			create(tx, "heavy", `{"cheap":false}`)
		}
		create(tx, "good", `{}`)
	})
	if got := jobs(); got != 1 { // the first costly one has taught the engine, and waits now as well
		t.Errorf("a batch with 20 costly instances and a good one has led to %d jobs, want that of the good one", got)
	}
	rounds := 0
	for ; jobs() < 21; rounds++ {
		if rounds == 100 {
			t.Fatalf("after %d rounds there are %d jobs, want 21", rounds, jobs())
		}
		n.batch(part, func(tx *engine.Tx) {
			tx.Scheduler.LimitTime(func() bool { return false })
			tx.RunRound()
		})
	}
	if rounds < 19 {
		t.Errorf("19 costly steps were done in %d rounds: somebody has waited for several", rounds)
	}
	for range engine.ExpensivePenalty { // it is cheap from now on
		n.batch(part, func(tx *engine.Tx) { create(tx, "heavy", `{"cheap":true}`) })
	}
	before := jobs()
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		create(tx, "heavy", `{"cheap":true}`)
	})
	if jobs() != before+1 {
		t.Error("a process that is costly no longer still has to wait")
	}
}

// While the disk is nearly full only those have turns who are near their end. A process that is costly is one of them, as much as any.
func TestCostlyWorkEndsWhileSpaceIsSpared(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "costly")
	part := n.parts[0]
	part.e.Tuning().StepLimit = engine.MaxCommandSteps
	xml, err := modelXML("process heavy\nstart hs -> script ha expr=\"=count(for i in 1..30000 return i)\" result=r -> service hb type=heavy -> end he")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "heavy.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("heavy", `{}`)
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.SetContended()
		tx.Process(&engine.CompleteJob{Key: n.jobOf(key)}, engine.Call{})
	})
	if !n.lives(key) {
		t.Fatal("it did not have to wait")
	}
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.SetLowOnSpace()
		tx.RunRound()
	})
	if n.lives(key) {
		t.Error("its last job was completed, but it has not ended, and keeps its space")
	}
}
