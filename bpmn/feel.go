package bpmn

import "github.com/tutti-io/tutti/feel"

// FEEL is a parsed expression.
type FEEL = feel.Expression

// constantString returns x's value if it is a constant string, and otherwise the reason why it is not.
func constantString(x *FEEL) (text, reason string) {
	v, ok := x.Constant()
	if !ok {
		return "", "depends on variables or on the time"
	}
	if text, ok = v.AsString(); !ok {
		return "", "does not return a string"
	}
	return text, ""
}

// variablesOf returns the variables that x reads, except the cluster variable namespace camunda.
func variablesOf(x *FEEL) []string {
	var out []string
	for _, name := range x.Variables() {
		if name != "camunda" {
			out = append(out, name)
		}
	}
	return out
}
