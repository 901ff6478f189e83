package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/cli/lint"
)

func TestUnquotedWord(t *testing.T) {
	for entry, want := range map[string]int{
		`gold`: 1, `"silver", gold`: 1, `not(gold)`: 1,
		`"gold"`: 0, `"a, gold, b"`: 0, `true`: 0, `null`: 0, `-`: 0, `?`: 0, `> limit`: 0, `declared`: 0, `tier`: 0,
	} {
		model, err := dmn.Parse("d.dmn", []byte(`<definitions name="n"
			xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/"><decision id="d" name="d"><decisionTable>
			<input><inputExpression><text>tier</text></inputExpression></input><output/>
			<rule><inputEntry><text>`+entry+`</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
			</decisionTable></decision><inputData name="declared"/></definitions>`))
		if err != nil {
			t.Fatal(err)
		}
		found := lint.FindInDecisions([]*dmn.Requirements{model}, nil)
		if len(found) != want || want > 0 && (found[0].Line != 4 || !strings.Contains(found[0].Message, `"gold"`)) {
			t.Errorf("%s: got %v, want %d findings", entry, found, want)
		}
	}
}

func TestIgnoredExtension(t *testing.T) {
	text := strings.Replace(buildModel("start s\nperson p\nend e\ns > p > e"), "<zeebe:", "<zeebe:typo/><zeebe:", 1)
	model, err := bpmn.Parse("m", []byte(text), bpmn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for skip, want := range map[string]bool{"": true, "ignored-extension": false} {
		found := lint.Find([]*bpmn.Definitions{model}, []string{skip})
		if strings.Contains(fmt.Sprint(found), "p: zeebe:typo") != want {
			t.Errorf("skipping %q: got %v", skip, found)
		}
	}
}

func TestOverlappingRules(t *testing.T) {
	for _, c := range []struct {
		policy, inputs, first, second string
		want                          int
	}{
		{"UNIQUE", "a", "[1..5]", ">= 5", 1},
		{"FIRST", "a", "[1..5]", ">= 5", 0},
		{"UNIQUE", "a", "[1..5)", ">= 5", 0},
		{"UNIQUE", "a", "> 1", "> 9", 1},
		{"UNIQUE", "a", "3, 7", "(3..7)", 0},
		{"UNIQUE", "a", "3, 6", "(3..7)", 1},
		{"UNIQUE", "a", `"x", "y"`, `"y"`, 1},
		{"UNIQUE", "a", `"1"`, `1`, 0},
		{"UNIQUE", "a", `"x"`, `not("x")`, 0},
		{"UNIQUE", "a", `> date("2026-01-01")`, `&lt; date("2026-01-02")`, 0},
		{"UNIQUE", "a|b", "1|true", "1|false", 0},
		{"UNIQUE", "a|b", "1|-", "-|2", 1},
		{"UNIQUE", "a|a", "1|-", "-|2", 0},
	} {
		table := ""
		for input := range strings.SplitSeq(c.inputs, "|") {
			table += "<input><inputExpression><text>" + input + "</text></inputExpression></input>"
		}
		table += "<output/>"
		for _, rule := range []string{c.first, c.second} {
			table += "<rule><inputEntry><text>" + strings.ReplaceAll(rule, "|", "</text></inputEntry><inputEntry><text>") +
				"</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>"
		}
		model, err := dmn.Parse("d.dmn", []byte(`<definitions name="n"
			xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/"><decision id="d" name="d">
			<decisionTable hitPolicy="`+c.policy+`">`+table+`</decisionTable></decision></definitions>`))
		if err != nil {
			t.Fatal(err)
		}
		if found := lint.FindInDecisions([]*dmn.Requirements{model}, nil); len(found) != c.want {
			t.Errorf("%+v: got %v", c, found)
		}
	}
}

func TestSeveralCompensationHandlers(t *testing.T) {
	boundary := func(id string) string {
		return `<boundaryEvent id="` + id + `" attachedToRef="t"><compensateEventDefinition/></boundaryEvent>`
	}
	handler := func(id, from string) string {
		return `<task id="` + id + `" isForCompensation="true"/><association sourceRef="` + from + `" targetRef="` + id + `"/>`
	}
	first := boundary("b1") + handler("h1", "b1")
	for elements, want := range map[string]string{
		first: "", first + boundary("b2") + handler("h2", "b2"): "h2", first + handler("h2", "b1"): "h1",
	} {
		model, err := bpmn.Parse("m", []byte(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL">
			<process id="p" isExecutable="true"><startEvent id="s"/><task id="t"/>`+elements+`</process></definitions>`), bpmn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, f := range lint.Find([]*bpmn.Definitions{model}, nil) {
			if f.Rule == "single-compensation" {
				got += f.ElementID
			}
		}
		if got != want {
			t.Errorf("%s: reported %q, want %q", elements, got, want)
		}
	}
}
