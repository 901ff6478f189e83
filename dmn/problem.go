package dmn

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/diagnostic"
)

// Problem is an error or warning with its location. Packages bpmn and dmn share this type.
type Problem = diagnostic.Problem

// InvalidError lists the problems of a rejected file. Packages bpmn and dmn share this type.
type InvalidError = diagnostic.InvalidError

// problems collects problems located at XML nodes.
type problems struct{ diagnostic.Collector }

// addf records a problem at n. part is the location within the enclosing decision, or "".
func (p *problems) addf(n *node, part, format string, args ...any) {
	p.Add(func() Problem {
		problem := Problem{Part: part, Message: fmt.Sprintf(format, args...)}
		if n != nil {
			problem.Line = n.line
		}
		for m := n; m != nil; m = m.parent {
			if m.is("decision") || m.is("businessKnowledgeModel") || m.is("decisionService") {
				if problem.ElementID = m.attr("id"); problem.ElementID == "" {
					problem.ElementID = m.attr("name")
				}
			}
		}
		return problem
	})
}
