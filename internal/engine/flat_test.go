package engine_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// What a command reads does not grow with what others have left behind or wait for.

// TestACallReadsNoOlderVersions: the newest version was looked for by going through all.
func TestACallReadsNoOlderVersions(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "versions")
	n.parts[0].e.Tuning().StepLimit = engine.MaxCommandSteps
	n.deployed("process caller\nstart cs -> call cc process=called -> end ce")
	reads := map[int]int{}
	for version := range 201 {
		n.deployed(fmt.Sprintf("process called\nstart s -> end e%d", version))
		if version%200 > 0 {
			continue
		}
		n.parts[0].e.ResetCaches() // as after a start
		_, reads[version] = n.longestStep(func(tx *engine.Tx) {
			tx.Process(&engine.CreateInstance{ProcessID: "caller", Version: -1}, engine.Call{})
		})
	}
	if reads[200] > reads[0]+20 {
		t.Errorf("a call reads %d rows where there is one version, and %d where there are 201", reads[0], reads[200])
	}
}

// TestAMessageReadsNobodyItDoesNotReach: one instance of each process gets it, and all who waited were read for that.
func TestAMessageReadsNobodyItDoesNotReach(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "waiting")
	n.parts[0].e.Tuning().StepLimit = engine.MaxCommandSteps
	n.deployed("process waits\nstart ws -> catch wc message=go key=\"=1\" -> end we")
	reads := map[int]int{}
	for _, waiting := range []int{5, 300} {
		for range waiting {
			n.start("waits", `{}`)
		}
		if err := n.settle(); err != nil {
			t.Fatal(err)
		}
		before := countProcesses(n.world)
		_, reads[waiting] = n.longestStep(func(tx *engine.Tx) {
			tx.Process(&engine.PublishMessage{Name: "go", CorrelationKey: "1"}, engine.Call{})
		})
		if err := n.settle(); err != nil {
			t.Fatal(err)
		}
		if left := countProcesses(n.world); left != before-1 {
			t.Errorf("%d instances waited, and %d do after one message", before, left)
		}
	}
	if reads[300] > reads[5]+20 {
		t.Errorf("a message reads %d rows where 5 wait for it, and %d where 304 do", reads[5], reads[300])
	}
}
