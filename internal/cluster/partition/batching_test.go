package partition

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

const longDecision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="drg" name="Long" namespace="n">
<decision id="long" name="Long"><literalExpression id="l"><text>count(for i in 1..30000 return i)</text></literalExpression></decision></definitions>`

func TestCheapCommandOvertakesExpensiveCommands(t *testing.T) {
	r, err := openFixture(vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	defer r.journal.Close()
	defer r.partition.Close()
	deploy, rejection := deployment.Prepare("", []*deployment.File{{Name: "long.dmn", Content: []byte(longDecision)}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	if _, err := r.do(deploy); err != nil {
		t.Fatal(err)
	}
	if _, err := r.do(&engine.EvaluateDecision{ID: "long"}); err != nil { // marks the decision as expensive
		t.Fatal(err)
	}
	const many = 50
	responses := make(chan string, many+1)
	send := func(name string, cmd engine.Command) {
		if err := r.partition.Send(cmd, func(_ any, err error) {
			if err != nil {
				name = err.Error()
			}
			responses <- name
		}); err != nil {
			t.Fatal(err)
		}
	}
	for range many {
		send("long", &engine.EvaluateDecision{ID: "long"})
	}
	send("short", &engine.CheckIdle{})
	place := 0
	for i := range many + 1 {
		switch got := <-responses; got {
		case "short":
			place = i
		case "long":
		default:
			t.Fatal(got)
		}
	}
	if place == many {
		t.Error("a short command has waited for all the long ones before it")
	}
}
