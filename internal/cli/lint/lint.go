// Package lint finds what is legal in a model and yet seldom meant: ways that wait for ever, work that is done twice, errors that nobody catches. What a
// cluster refuses to deploy is the business of package bpmn; only models that it takes come here.
//
// A rule is one value with its check and its explanation. The names are those of bpmnlint where a rule means the same. A rule says nothing where it is
// not sure: one that cries wolf is worse than none.
package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// Rule is something that models should keep to.
type Rule struct {
	Name  string `json:"name"`
	Title string `json:"title"` // what it asks for, in a line
	Why   string `json:"why"`   // what happens otherwise, and what to do

	check func(*checked) // nil if a parser reports the findings
}

// Finding is a place where a model does not keep to a rule.
type Finding struct {
	File      string `json:"file"`
	Line      int    `json:"line"`
	ElementID string `json:"elementId"`
	Rule      string `json:"rule"`
	Message   string `json:"message"`
}

// String says it in a line.
func (f Finding) String() string {
	return fmt.Sprintf("%s:%d: %s: %s (%s)", f.File, f.Line, f.ElementID, f.Message, f.Rule)
}

// checked is a process while it is looked at.
type checked struct {
	*bpmn.Process
	file   string
	beside map[string]bool // ids of all processes of the files
	rule   string
	found  []Finding
}

func (c *checked) add(e *bpmn.Element, format string, args ...any) {
	c.found = append(c.found, Finding{c.file, e.Line, e.ID, c.rule, fmt.Sprintf(format, args...)})
}

// nodes are the elements that flows lead through: not the process itself, and of an activity that is carried out many times the whole.
func (c *checked) nodes() (list []*bpmn.Element) {
	for _, e := range c.Elements {
		if e.Scope != nil && e.Scope.Type != bpmn.MultiInstanceBody && e.Type != bpmn.AdHocInnerInstance {
			list = append(list, e)
		}
	}
	return list
}

// Find looks through models that belong together. Rules that are left out are not looked at.
func Find(models []*bpmn.Definitions, leftOut []string) (found []Finding) {
	beside := map[string]bool{}
	for _, m := range models {
		for _, p := range m.Processes {
			beside[p.ID] = true
		}
	}
	for _, m := range models {
		found = append(found, findIgnoredExtensions(m, leftOut)...)
		for _, p := range m.Processes {
			for _, rule := range Rules {
				if rule.check != nil && !slices.Contains(leftOut, rule.Name) {
					c := &checked{Process: p, file: m.File, beside: beside, rule: rule.Name}
					rule.check(c)
					found = append(found, c.found...)
				}
			}
		}
	}
	slices.SortStableFunc(found, func(a, b Finding) int { return cmp.Or(strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line)) })
	return found
}

// Named finds a rule, or returns nil.
func Named(name string) *Rule {
	for i := range Rules {
		if Rules[i].Name == name {
			return &Rules[i]
		}
	}
	return nil
}
