package lint

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
)

// ignoredExtensionRule reports the BPMN parser's warnings about extensions that have no effect.
var ignoredExtensionRule = Rule{
	Name: "ignored-extension", Title: "Every extension has an effect",
	Description: `The engine ignores zeebe: elements and attributes that are unknown or misplaced, and the extensions
of other engines such as Camunda 7 and Flowable. It treats a JUEL expression such as ${name} as literal text.

Correct the spelling, convert the extension or expression, or remove it.`,
}

var unquotedWordRule = Rule{
	Name: "unquoted-word", Title: "Text in a decision table is quoted",
	Description: `A word without quotes in an input entry is a variable name. If the variable is not set, the entry never
matches the text, and it matches every missing input.

Put the word in double quotes. If it is a variable, declare it as input data in the DMN file.`,
}

var overlappingRulesRule = Rule{
	Name: "overlapping-rules", Title: "At most one rule of a UNIQUE decision table matches",
	Description: `The evaluation fails if several rules of a table with the hit policy UNIQUE match. Only entries
that consist of literals and ranges are compared.

Narrow one of the rules, or use the hit policy FIRST.`,
}

// toFindings converts a parser's problems to findings of a rule, unless the rule is skipped.
func toFindings(rule string, problems []bpmn.Problem, skipped []string) (found []Finding) {
	if slices.Contains(skipped, rule) {
		return nil
	}
	for _, p := range problems {
		if p.Part != "" {
			p.Message = p.Part + ": " + p.Message
		}
		found = append(found, Finding{p.File, max(1, p.Line), p.ElementID, rule, p.Message})
	}
	return found
}

// DeploymentWarnings returns the parsers' warnings, which are those that the server logs for a deployment.
func DeploymentWarnings(models []*bpmn.Definitions, decisions []*dmn.Requirements) (found []Finding) {
	for _, m := range models {
		found = append(found, toFindings(ignoredExtensionRule.Name, m.Warnings, nil)...)
	}
	for _, m := range decisions {
		found = append(found, toFindings(unquotedWordRule.Name, m.Warnings, nil)...)
	}
	return found
}

// ErrorFindings returns the problems of an invalid BPMN or DMN file as findings with the rule name "error".
func ErrorFindings(invalid *bpmn.InvalidError) []Finding {
	problems := slices.Clone(invalid.Problems)
	if invalid.More > 0 {
		problems = append(problems, bpmn.Problem{File: invalid.File, Message: fmt.Sprintf("%d more errors", invalid.More)})
	}
	return toFindings("error", problems, nil)
}

// FindInDecisions returns the findings in DMN files, except those of skipped rules.
func FindInDecisions(models []*dmn.Requirements, skipped []string) (found []Finding) {
	for _, model := range models {
		found = append(found, toFindings(unquotedWordRule.Name, model.Warnings, skipped)...)
		if !slices.Contains(skipped, overlappingRulesRule.Name) { // slow for large tables
			found = append(found, toFindings(overlappingRulesRule.Name, model.OverlappingRules(), nil)...)
		}
	}
	return found
}
