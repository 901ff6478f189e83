package bpmn

import (
	"slices"

	"github.com/tutti-io/tutti/feel"
)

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

// missingVariables evaluates x without variables, and returns those that it tries to read, except the cluster variable
// namespace camunda. FEEL.Variables would also list names that x defines itself.
func missingVariables(x *FEEL) []string {
	var read nameRecorder
	_, _, _ = x.Evaluate(&read, &feel.Environment{Limits: feel.Limits{Steps: 10_000, Bytes: 1 << 20, Time: -1}})
	return slices.DeleteFunc(read, func(name string) bool { return name == "camunda" })
}

// nameRecorder is a set of variables that is empty and records the names that are looked up.
type nameRecorder []string

func (r *nameRecorder) Lookup(name string) (feel.Value, bool) {
	*r = append(*r, name)
	return feel.Null, false
}
