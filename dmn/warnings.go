package dmn

import (
	"strings"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/diagnostic"
)

// warnUnquotedWord warns about an input entry such as `gold`, `gold, silver` or `not(gold)`. FEEL reads the word as a
// variable, which is null if it is missing and then equals every missing input.
func (b *builder) warnUnquotedWord(n *node, at, text string, tests *feel.Expression) {
	if tests == nil || len(b.warnings.Problems) >= diagnostic.MaxReported {
		return
	}
	undeclared := map[string]bool{}
	for _, name := range tests.Variables() {
		undeclared[name] = name != "?" && !b.doc.declared[name]
	}
	if inner, ok := strings.CutPrefix(text, "not("); ok {
		text = strings.TrimSuffix(inner, ")")
	}
	for word := range strings.SplitSeq(text, ",") {
		if word = strings.TrimSpace(word); undeclared[word] {
			b.warnings.addf(n, at, "%s is read as a variable, which equals every missing input if it is not set; "+
				"write %[1]q to compare with text", clip(word))
			return
		}
	}
}

// declareVariable records the names under which n is visible to expressions, if any.
func (d *document) declareVariable(n *node) {
	switch n.name {
	case "inputData", "variable", "formalParameter":
		d.declared[n.attr("name")] = true
	case "decision":
		d.declared[n.attr("name")], d.declared[n.attr("id")] = true, true
	}
}
