// Package lint warns about likely mistakes in valid models, such as deadlocks and uncaught errors. Packages bpmn and
// dmn report the errors that prevent deployment.
//
// Rules use bpmnlint's names where the meaning is the same. They prefer false negatives to false positives.
package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// Rule is a lint check with its documentation.
type Rule struct {
	Name        string `json:"name"`
	Title       string `json:"title"`       // one-line summary
	Description string `json:"description"` // the consequence of a violation and how to fix it

	check func(*pass) // nil if the rule does not apply to a single process
}

// Finding is a rule violation at a location in a model.
type Finding struct {
	File      string `json:"file"`
	Line      int    `json:"line"`
	ElementID string `json:"elementId"`
	Rule      string `json:"rule"`
	Message   string `json:"message"`
}

// String formats the finding as "file:line: element: message (rule)".
func (f Finding) String() string {
	if f.ElementID == "" {
		return fmt.Sprintf("%s:%d: %s (%s)", f.File, f.Line, f.Message, f.Rule)
	}
	return fmt.Sprintf("%s:%d: %s: %s (%s)", f.File, f.Line, f.ElementID, f.Message, f.Rule)
}

// pass collects the findings of one rule for one process.
type pass struct {
	*bpmn.Process
	file       string
	processIDs map[string]bool // IDs of the processes in all linted files
	rule       string
	findings   []Finding
}

func (c *pass) report(e *bpmn.Element, format string, args ...any) {
	c.findings = append(c.findings, Finding{c.file, e.Line, e.ID, c.rule, fmt.Sprintf(format, args...)})
}

// flowNodes returns the process's flow nodes. A multi-instance activity is represented by its body.
func (c *pass) flowNodes() (list []*bpmn.Element) {
	for _, e := range c.Elements {
		if e.Scope != nil && e.Scope.Type != bpmn.MultiInstanceBody && e.Type != bpmn.AdHocInnerInstance {
			list = append(list, e)
		}
	}
	return list
}

// Find lints a set of related BPMN models with all rules except the skipped ones.
func Find(models []*bpmn.Definitions, skipped []string) (found []Finding) {
	processIDs := map[string]bool{}
	for _, m := range models {
		for _, p := range m.Processes {
			processIDs[p.ID] = true
		}
	}
	for _, m := range models {
		found = append(found, toFindings(ignoredExtensionRule.Name, m.Warnings, skipped)...)
		for _, p := range m.Processes {
			for _, rule := range Rules {
				if rule.check != nil && !slices.Contains(skipped, rule.Name) {
					c := &pass{Process: p, file: m.File, processIDs: processIDs, rule: rule.Name}
					rule.check(c)
					found = append(found, c.findings...)
				}
			}
		}
	}
	slices.SortStableFunc(found, func(a, b Finding) int {
		return cmp.Or(strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return found
}

// RuleByName returns the named rule, or nil.
func RuleByName(name string) *Rule {
	for i := range Rules {
		if Rules[i].Name == name {
			return &Rules[i]
		}
	}
	return nil
}
