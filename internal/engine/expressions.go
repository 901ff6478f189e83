package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/feel"
)

// Expressions evaluates the FEEL expressions of a model and checks the types of their results.
type Expressions struct {
	tx     *Tx
	budget *feel.Budget // shared by the current step or command; nil until first used
}

// Error types of incidents caused by expressions and variables.
const (
	messageSizeExceeded = "MESSAGE_SIZE_EXCEEDED"
	ExtractValueError   = "EXTRACT_VALUE_ERROR"
	ioMappingError      = "IO_MAPPING_ERROR"
	conditionError      = "CONDITION_ERROR"
)

// environment returns the environment for an expression that reads the given names, or any name if names is nil.
func (ex *Expressions) environment(vars feel.Variables, names []string) *feel.Environment {
	env := ex.baseEnvironment()
	if names == nil || slices.Contains(names, ContextRoot) {
		env.Reserved = contextSource{ex.tx, vars}
	}
	return env
}

// baseEnvironment returns an environment without ContextRoot.
func (ex *Expressions) baseEnvironment() *feel.Environment {
	if ex.budget == nil { // all expressions of a step share one budget, which bounds the step's duration
		ex.budget = feel.NewBudget(ex.tx.engine.opts.Limits)
	}
	return &feel.Environment{
		NowMillis: ex.tx.now,
		Seed:      uint64(ex.tx.engine.opts.Partition)<<keyBits + uint64(ex.tx.meta.LastKey),
		Budget:    ex.budget,
	}
}

// evaluation is the value of an expression with its source and warnings.
type evaluation struct {
	feel.Value
	source   string
	warnings []feel.Warning
}

// evaluate evaluates e. An absent expression yields null and a static one yields a string.
func (ex *Expressions) evaluate(e bpmn.Expression, vars feel.Variables) (evaluation, *Failure) {
	if e.IsZero() {
		return evaluation{}, nil
	}
	if e.Parsed == nil {
		return evaluation{Value: feel.String(e.Source), source: e.Source}, nil
	}
	v, warnings, err := e.Parsed.Evaluate(vars, ex.environment(vars, e.Parsed.Variables()))
	if err != nil {
		return evaluation{}, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The expression '%s' could not be evaluated: %v.", e.Source, err) + formatWarnings(warnings)}
	}
	return evaluation{v, e.Source, warnings}, nil
}

// formatWarnings formats up to ten distinct warnings as a suffix for an incident message.
func formatWarnings(warnings []feel.Warning) string {
	if len(warnings) == 0 {
		return ""
	}
	var distinct []feel.Warning
	for _, w := range warnings {
		if !slices.Contains(distinct, w) {
			distinct = append(distinct, w)
		}
	}
	var s strings.Builder
	s.WriteString(" Evaluation warnings:")
	for i, w := range distinct {
		if i == 10 {
			fmt.Fprintf(&s, "\n… and %d more", len(distinct)-i)
			break
		}
		fmt.Fprintf(&s, "\n[%s] %s", w.Type, w.Message)
	}
	return s.String()
}

// typeMismatch returns the failure for a value that does not have the expected type.
func (r evaluation) typeMismatch(expected string) *Failure {
	return &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
		"The expression '%s' must return %s, but returned %s.", r.source, expected, r.TypeName()) +
		formatWarnings(r.warnings)}
}

// evaluateString evaluates an expression that must return a string.
func (ex *Expressions) evaluateString(e bpmn.Expression, vars feel.Variables) (string, *Failure) {
	if e.IsZero() {
		return "", nil
	}
	if e.Parsed == nil {
		return e.Source, nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return "", f
	}
	s, ok := r.AsString()
	if !ok {
		return "", r.typeMismatch("a STRING")
	}
	return s, nil
}

// evaluateInt evaluates an expression that must return an integer. A static value is parsed as one.
func (ex *Expressions) evaluateInt(e bpmn.Expression, vars feel.Variables, fallback int64) (int64, *Failure) {
	if e.IsZero() {
		return fallback, nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return 0, f
	}
	if e.Parsed == nil {
		var n int64
		if _, err := fmt.Sscanf(strings.TrimSpace(e.Source), "%d", &n); err != nil {
			return 0, r.typeMismatch("a whole NUMBER")
		}
		return n, nil
	}
	n, ok := r.Int64()
	if !ok {
		return 0, r.typeMismatch("a whole NUMBER")
	}
	return n, nil
}

// evaluateInt32 is like evaluateInt for a result that must fit in 32 bits.
func (ex *Expressions) evaluateInt32(e bpmn.Expression, vars feel.Variables, fallback int32) (int32, *Failure) {
	n, f := ex.evaluateInt(e, vars, int64(fallback))
	if n != int64(int32(n)) {
		return 0, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The expression '%s' must return a whole number from -2147483648 to 2147483647, but returned %d.", e.Source, n)}
	}
	return int32(n), f
}

// evaluateBool evaluates an expression that must return a boolean.
func (ex *Expressions) evaluateBool(e bpmn.Expression, vars feel.Variables) (bool, *Failure) {
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return false, f
	}
	v, ok := r.AsBool()
	if !ok {
		return false, r.typeMismatch("a BOOLEAN")
	}
	return v, nil
}

// evaluateStrings evaluates an expression that must return a list of strings. A static value is split at commas.
func (ex *Expressions) evaluateStrings(e bpmn.Expression, vars feel.Variables) ([]string, *Failure) {
	if e.IsZero() {
		return nil, nil
	}
	if e.Parsed == nil {
		var out []string
		for _, part := range strings.Split(e.Source, ",") {
			if part = strings.TrimSpace(part); part != "" {
				out = append(out, part)
			}
		}
		return out, nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return nil, f
	}
	items, ok := r.AsList()
	if !ok {
		return nil, r.typeMismatch("an ARRAY of STRING")
	}
	out := make([]string, 0, len(items))
	for _, item := range items {
		s, ok := item.AsString()
		if !ok {
			return nil, r.typeMismatch("an ARRAY with only STRING items")
		}
		out = append(out, s)
	}
	return out, nil
}

// evaluateOptionalString evaluates an expression that must return a string or null.
func (ex *Expressions) evaluateOptionalString(e bpmn.Expression, vars ScopeVariables) (string, *Failure) {
	if e.IsZero() {
		return "", nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil || r.IsNull() {
		return "", f
	}
	s, ok := r.AsString()
	if !ok {
		return "", r.typeMismatch("a STRING")
	}
	return s, nil
}

// evaluateDate evaluates an expression that must return null or a date-time, as a value or a string.
func (ex *Expressions) evaluateDate(e bpmn.Expression, vars ScopeVariables) (string, *Failure) {
	if e.IsZero() {
		return "", nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil || r.IsNull() {
		return "", f
	}
	text, ok := r.AsString()
	if !ok {
		text = unquote(r.AppendJSON(nil))
	}
	if text == "" {
		return "", nil
	}
	date, err := schedule.NormalizeDate(text)
	if err != nil {
		return "", &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The expression '%s' must return a date-time with a zone, but returned '%s': %v.", e.Source, text, err)}
	}
	return date, nil
}

// evaluateCorrelationKey evaluates an expression that must return a string or a number, as a string.
func (ex *Expressions) evaluateCorrelationKey(e bpmn.Expression, vars feel.Variables) (string, *Failure) {
	if e.IsZero() {
		return "", nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return "", f
	}
	if s, ok := r.AsString(); ok {
		return s, nil
	}
	if r.Kind() == feel.KindNumber {
		return string(r.AppendJSON(nil)), nil
	}
	return "", r.typeMismatch("a correlation key: a STRING or a NUMBER")
}
