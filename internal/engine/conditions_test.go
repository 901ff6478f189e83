package engine_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// TestConditionEvaluationScalesWithSubscribers bounds the rows read to open and to trigger 1,000 subscriptions.
func TestConditionEvaluationScalesWithSubscribers(t *testing.T) {
	const waiting, chunk = 1000, 50
	for _, c := range []struct{ name, condition string }{
		{"process variable", "go > 1"},
		{"process and local variable", "item > 0 and go > 1"},
	} {
		n := newFixture(t, rand.New(rand.NewPCG(1, 1)), c.name)
		n.partitions[0].engine.Tuning().ScanChunk = chunk
		n.mustDeploy(fmt.Sprintf(`process many
start ms -> sub mu each="=for i in 1..n return i" as=item {
  start us -> user ut -> end ue
  boundary ub on ut when="=%s" -> end ub2
} -> end me`, c.condition))
		vars := []byte(fmt.Sprintf(`{"n":%d,"go":0}`, waiting))
		_, opened := n.measureReads(func(tx *engine.Tx) {
			tx.Process(&engine.CreateInstance{ProcessID: "many", Version: -1, Variables: vars}, engine.Call{Request: 1 << 40})
		})
		key := n.replies[1<<40].value.(*engine.Created).Key
		if got := len(takeSnapshot(n.partitions[0]).conditions); got != waiting {
			t.Fatalf("%s: %d wait, want %d", c.name, got, waiting)
		}
		if opened > 100*waiting {
			t.Errorf("%s: opening %d subscriptions read %d rows", c.name, waiting, opened)
		}
		if _, other := n.measureReads(func(tx *engine.Tx) {
			tx.Process(&engine.SetVariables{Scope: key, Variables: []byte(`{"other":1}`)}, engine.Call{})
		}); other > 100 {
			t.Errorf("%s: a variable that no condition reads caused reads of %d rows", c.name, other)
		}
		longest, _ := n.measureReads(func(tx *engine.Tx) {
			tx.Process(&engine.SetVariables{Scope: key, Variables: []byte(`{"go":2}`)}, engine.Call{})
		})
		if longest > 20*chunk {
			t.Errorf("%s: a single step has read %d rows", c.name, longest)
		}
		if n.isActive(key) {
			t.Errorf("%s: the instance has not completed", c.name)
		}
	}
}
