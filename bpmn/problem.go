package bpmn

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

// addf records a problem at n, or at the file if n is nil. The problem names the nearest enclosing element with an ID.
func (p *problems) addf(n *node, format string, args ...any) {
	p.Add(func() Problem {
		at := Problem{Message: fmt.Sprintf(format, args...)}
		if n != nil {
			at.ElementType, at.Line = n.name, n.line
			for m := n; m != nil; m = m.parent {
				if id := m.attr("id"); id != "" && m.space == spaceBPMN {
					at.ElementID = id
					if m != n {
						at.ElementType = m.name
						at.Message = relativePath(m, n) + ": " + at.Message
					}
					break
				}
			}
		}
		return at
	})
}

// relativePath returns the path from outer to its descendant n.
func relativePath(outer, n *node) string {
	name := n.name
	if n.space == spaceZeebe {
		name = "zeebe:" + name
	}
	for m := n.parent; m != nil && m != outer; m = m.parent {
		if m.name != "extensionElements" && m.space == spaceBPMN {
			name = m.name + " > " + name
		}
	}
	return name
}
