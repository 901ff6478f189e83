package engine_test

import (
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// What is cancelled to make room for something new takes many steps where it is wide. The new is not among it, nor what is started meanwhile.
func TestWhatIsStartedInTheirPlaceOutlivesTheRest(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "ad-hoc")
	part := n.parts[0]
	part.e.Tuning().StepLimit = 50
	xml, err := modelXML("process p\nstart s -> adhoc h active=\"=for i in 1..1500 return \\\"a\\\"\" done=\"=false\" {\nservice a type=a\nservice b type=b\nservice c type=c\n} -> end e")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "p.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("p", `{}`)
	for range 5 { // some of them have not begun yet
		n.tickOne()
	}
	adHoc := part.tx().Children(key)[0]
	for _, c := range []*engine.ActivateActivities{{Activities: []engine.Activity{{ElementID: "b"}}, CancelRemaining: true}, {Activities: []engine.Activity{{ElementID: "c"}}}} {
		c.AdHoc = adHoc
		if r := n.replies[n.send(1, c)[0]]; r.refused != nil {
			t.Fatal(r.refused)
		}
		n.tickOne()
	}
	if err := n.settle(); err != nil {
		t.Fatal(err)
	}
	live := map[string]int{}
	part.tx().Inspect(func(e state.Entry) {
		if i, ok := e.Value.(*state.Instance); ok && i.Job != 0 {
			live[part.tx().Job(i.Job).ElementID]++
		}
	})
	if live["a"] != 0 || live["b"] != 1 || live["c"] != 1 {
		t.Errorf("of a, b and c live %v, want none of a and one each of the others", live)
	}
}
