package lint

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
)

var missingFormRule = Rule{
	Name: "missing-form", Title: "Every linked form is in the linted files",
	Description: `A user task creates an incident if its form is not deployed.

Check the form ID, or use --skip missing-form if that form is deployed separately. This rule
applies only when at least one form is linted.`,
}

var missingDecisionRule = Rule{
	Name: "missing-decision", Title: "Every called decision is in the linted files",
	Description: `A business rule task creates an incident if its decision is not deployed.

Check the decision ID, or use --skip missing-decision if that decision is deployed separately.
This rule applies only when at least one decision is linted.`,
}

// FindMissingReferences reports the static form and decision IDs that none of the linted files defines.
func FindMissingReferences(
	models []*bpmn.Definitions, decisions []*dmn.Requirements, formIDs, skipped []string,
) (found []Finding) {
	var decisionIDs []string
	for _, file := range decisions {
		for _, d := range file.Decisions() {
			decisionIDs = append(decisionIDs, d.ID)
		}
	}
	for _, m := range models {
		check := func(rule Rule, e *bpmn.Element, usage string, id bpmn.Expression, known []string) {
			if id.Static && len(known) > 0 && !slices.Contains(known, id.Source) && !slices.Contains(skipped, rule.Name) {
				found = append(found, Finding{m.File, e.Line, e.ID, rule.Name,
					fmt.Sprintf("%s %q, which is not in the linted files", usage, id.Source)})
			}
		}
		for _, p := range m.Processes {
			for _, e := range p.Elements {
				switch {
				case e == p.NoneStart && p.StartForm != nil:
					check(missingFormRule, e, "links form", p.StartForm.ID, formIDs)
				case e.UserTask != nil && e.UserTask.Form != nil:
					check(missingFormRule, e, "links form", e.UserTask.Form.ID, formIDs)
				case e.Decision != nil:
					check(missingDecisionRule, e, "calls decision", e.Decision.ID, decisionIDs)
				}
			}
		}
	}
	return found
}
