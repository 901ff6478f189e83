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
