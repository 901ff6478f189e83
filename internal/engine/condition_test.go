package engine_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// Each of thousands waits for a condition, and has variables of its own. That it opens concerns nobody else; what all wait for reaches them in pieces.
func TestManyWaitForConditions(t *testing.T) {
	const waiting, chunk = 1000, 50
	for _, c := range []struct{ name, condition string }{
		{"on what all see", "go > 1"},
		{"on what is their own as well", "item > 0 and go > 1"},
	} {
		n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), c.name)
		n.parts[0].e.Tuning().ScanChunk = chunk
		n.deployed(fmt.Sprintf(`process many
start ms -> sub mu each="=for i in 1..n return i" as=item {
  start us -> user ut -> end ue
  boundary ub on ut when="=%s" -> end ub2
} -> end me`, c.condition))
		vars := []byte(fmt.Sprintf(`{"n":%d,"go":0}`, waiting))
		_, opened := n.longestStep(func(tx *engine.Tx) {
			tx.Process(&engine.CreateInstance{ProcessID: "many", Version: -1, Variables: vars}, engine.Call{Request: 1 << 40})
		})
		key := n.replies[1<<40].value.(*engine.Created).Key
		if got := len(takePicture(n.parts[0]).conditions); got != waiting {
			t.Fatalf("%s: %d wait, want %d", c.name, got, waiting)
		}
		if opened > 100*waiting {
			t.Errorf("%s: to open %d has read %d rows", c.name, waiting, opened)
		}
		if _, other := n.longestStep(func(tx *engine.Tx) {
			tx.Process(&engine.SetVariables{Scope: key, Variables: []byte(`{"other":1}`)}, engine.Call{})
		}); other > 100 {
			t.Errorf("%s: a variable that no condition reads has made the engine read %d rows", c.name, other)
		}
		longest, _ := n.longestStep(func(tx *engine.Tx) {
			tx.Process(&engine.SetVariables{Scope: key, Variables: []byte(`{"go":2}`)}, engine.Call{})
		})
		if longest > 20*chunk {
			t.Errorf("%s: a single step has read %d rows", c.name, longest)
		}
		if n.lives(key) {
			t.Errorf("%s: not all have gone on", c.name)
		}
	}
}
