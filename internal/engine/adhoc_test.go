package engine_test

import (
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// TestCancelRemainingSparesNewActivities covers a cancellation that takes many steps.
func TestCancelRemainingSparesNewActivities(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "ad-hoc")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = 50
	xml, err := modelXML("process p\nstart s -> adhoc h active=\"=for i in 1..1500 return \\\"a\\\"\" done=\"=false\" " +
		"{\nservice a type=a\nservice b type=b\nservice c type=c\n} -> end e")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "p.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	for range 5 { // some activations are still queued afterwards
		n.tickOne()
	}
	adHoc := part.state().Children(key)[0]
	for _, c := range []*engine.ActivateActivities{
		{Activities: []engine.Activity{{ElementID: "b"}}, CancelRemaining: true},
		{Activities: []engine.Activity{{ElementID: "c"}}},
	} {
		c.AdHoc = adHoc
		if r := n.replies[n.send(1, c)[0]]; r.rejection != nil {
			t.Fatal(r.rejection)
		}
		n.tickOne()
	}
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	live := map[string]int{}
	part.state().Inspect(func(e state.Entry) {
		if i, ok := e.Value.(*state.Instance); ok && i.Job != 0 {
			live[part.state().Job(i.Job).ElementID]++
		}
	})
	if live["a"] != 0 || live["b"] != 1 || live["c"] != 1 {
		t.Errorf("active elements are %v, want none of a and one each of the others", live)
	}
}
