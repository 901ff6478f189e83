package dmn

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/feel"
)

func TestInputVariableNamesTheInputValue(t *testing.T) {
	rule := func(entry, output string) string {
		return `<rule><inputEntry><text>` + entry + `</text></inputEntry><outputEntry><text>` + output + `</text></outputEntry></rule>`
	}
	for _, padding := range []int{0, 200} { // a large table is indexed
		model, err := Parse("d.dmn", wrap(`<decision id="d" name="d"><decisionTable hitPolicy="FIRST">
			<input xmlns:c="http://camunda.org/schema/1.0/dmn" c:inputVariable="x">
			<inputExpression><text>name</text></inputExpression></input><output/>`+strings.Repeat(rule(`"none"`, "0"), padding)+
			rule(`starts with(x, "A")`, `"match"`)+rule("-", "x")+`</decisionTable></decision>`))
		if err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]string{"Ada": `"match"`, "Bob": `"Another"`} { // outputs see the caller's x
			result, err := model.Evaluate("d", feel.VariablesMap{"name": feel.String(name), "x": feel.String("Another")}, nil)
			if err != nil || result.Output.String() != want {
				t.Errorf("%s with %d more rules: got %v, %v, want %s", name, padding, result.Output, err, want)
			}
		}
	}
}
