package lint

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
)

// ignoredExtensionRule reports the BPMN parser's warnings about extensions that have no effect.
var ignoredExtensionRule = Rule{
	Name: "ignored-extension", Title: "Every extension has an effect",
	Why: `The engine ignores zeebe: elements and attributes that are unknown or misplaced, and the extensions of other
engines such as Camunda 7 and Flowable. It treats a JUEL expression such as ${name} as literal text.

Correct the spelling, convert the extension or expression, or remove it.`,
}

var unquotedWordRule = Rule{
	Name: "unquoted-word", Title: "Text in a decision table is quoted",
	Why: `A word without quotes in an input entry is a variable name. If the variable is not set, the entry never
matches the text, and it matches every missing input.

Put the word in double quotes. If it is a variable, declare it as input data in the DMN file.`,
}

func findIgnoredExtensions(model *bpmn.Definitions, skipped []string) (found []Finding) {
	if slices.Contains(skipped, ignoredExtensionRule.Name) {
		return nil
	}
	for _, w := range model.Warnings {
		found = append(found, Finding{w.File, w.Line, w.ElementID, ignoredExtensionRule.Name, w.Message})
	}
	return found
}

// FindInDecisions returns the findings in DMN files, except those of skipped rules.
func FindInDecisions(models []*dmn.Requirements, skipped []string) (found []Finding) {
	if slices.Contains(skipped, unquotedWordRule.Name) {
		return nil
	}
	for _, model := range models {
		for _, w := range model.Warnings {
			found = append(found, Finding{w.File, w.Line, w.ElementID, unquotedWordRule.Name, w.Part + ": " + w.Message})
		}
	}
	return found
}
