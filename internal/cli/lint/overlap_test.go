package lint_test

import (
	"html"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/cli/lint"
)

func TestOverlappingConditions(t *testing.T) {
	for _, c := range []struct{ first, second, example string }{
		{`x > 10`, `x > 5`, `{"x":11}`},
		{`order.total >= 100`, `order.total <= 100`, `{"order":{"total":100}}`},
		{`x > 1`, `x < 2`, `{"x":1.5}`},
		{`region = "north"`, `region != "south"`, `{"region":"north"}`},
		{`amount > 1000`, `vip`, `{"amount":1001,"vip":true}`},
		{`x > 10`, `x <= 10`, ""},
		{`region = "north"`, `region = "south"`, ""},
		{`approved`, `not(approved)`, ""},
		{`approved`, `rejected`, ""},
	} {
		xml := strings.NewReplacer(">=a<", ">="+html.EscapeString(c.first)+"<", ">=b<", ">="+html.EscapeString(c.second)+"<").
			Replace(buildModel("start s\nexclusive g\nend a\nend b\nend c\ns > g\ng ? a\ng ? b\ng > c"))
		model, err := bpmn.Parse("model", []byte(xml), bpmn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		got, want := "", ""
		for _, finding := range lint.Find([]*bpmn.Definitions{model}, []string{"label-required"}) {
			got += finding.Message
		}
		if c.example != "" {
			want = "the conditions of f2 and f3 are both true for " + c.example
		}
		if got != want {
			t.Errorf("%s, %s: got %q, want %q", c.first, c.second, got, want)
		}
	}
}
