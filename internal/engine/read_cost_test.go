package engine_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// These tests check that the rows a command reads do not grow with unrelated state.

func TestCallActivityDoesNotReadOlderVersions(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "versions")
	n.partitions[0].engine.Tuning().StepLimit = engine.MaxCommandSteps
	n.mustDeploy("process caller\nstart cs -> call cc process=called -> end ce")
	reads := map[int]int{}
	for version := range 201 {
		n.mustDeploy(fmt.Sprintf("process called\nstart s -> end e%d", version))
		if version%200 > 0 {
			continue
		}
		n.partitions[0].engine.ResetCaches() // as after a restart
		_, reads[version] = n.measureReads(func(tx *engine.Tx) {
			tx.Process(&engine.CreateInstance{ProcessID: "caller", Version: -1}, engine.Call{})
		})
	}
	if reads[200] > reads[0]+20 {
		t.Errorf("a call reads %d rows where there is one version, and %d where there are 201", reads[0], reads[200])
	}
}

func TestMessageReadsOneSubscriptionPerProcess(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "waiting")
	n.partitions[0].engine.Tuning().StepLimit = engine.MaxCommandSteps
	n.mustDeploy("process waits\nstart ws -> catch wc message=go key=\"=1\" -> end we")
	reads := map[int]int{}
	for _, waiting := range []int{5, 300} {
		for range waiting {
			n.start("waits", `{}`)
		}
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		before := countProcesses(n.testCluster)
		_, reads[waiting] = n.measureReads(func(tx *engine.Tx) {
			tx.Process(&engine.PublishMessage{Name: "go", CorrelationKey: "1"}, engine.Call{})
		})
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if left := countProcesses(n.testCluster); left != before-1 {
			t.Errorf("%d instances waited, and %d do after one message", before, left)
		}
	}
	if reads[300] > reads[5]+20 {
		t.Errorf("a message reads %d rows where 5 wait for it, and %d where 304 do", reads[5], reads[300])
	}
}

func TestCancelListenerSearchIsBounded(t *testing.T) {
	reads := map[int]int{}
	for _, tasks := range []int{300, 600} {
		n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "canceling")
		n.skipChecks = true
		n.partitions[0].engine.Tuning().StepLimit = engine.MaxCommandSteps
		n.mustDeploy(`start s -> user u when.canceling=listener each="=for i in 1..n return i"`)
		d := commandDriver{t: t, testCluster: n.testCluster}
		cancel := &engine.CancelInstance{Key: d.create("", fmt.Sprintf(`{"n":%d}`, tasks))}
		d.accept(cancel)
		_, reads[tasks] = n.measureReads(func(tx *engine.Tx) { engine.FindCancelListener(tx, tx.Instances.Get(cancel.Key)) })
	}
	if reads[600] > reads[300]+20 {
		t.Errorf("it reads %d rows with 300 waiting tasks, and %d with 600", reads[300], reads[600])
	}
}
