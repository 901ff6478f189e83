package connector

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/tutti-io/tutti/feel"
)

// evaluate evaluates a FEEL expression with an optional leading "=". The functions bpmnError, jobError and ignoreError
// are available.
func evaluate(source string, vars feel.Variables) (feel.Value, error) {
	source = strings.TrimPrefix(strings.TrimSpace(source), "=")
	parsed, err := feel.Parse(source)
	if err != nil {
		return feel.Null, err
	}
	v, _, err := parsed.Evaluate(vars, &feel.Environment{Functions: lookupErrorFunction})
	return v, err
}

// evaluateContext evaluates an expression that must return a context. A blank expression or a null result gives an
// empty context. what names the expression in errors.
func evaluateContext(what, source string, vars feel.Variables) (feel.Value, error) {
	if strings.TrimSpace(source) == "" {
		return feel.NewContext(), nil
	}
	v, err := evaluate(source, vars)
	switch {
	case err != nil:
		return v, fmt.Errorf("the %s: %w", what, err)
	case v.IsNull():
		return feel.NewContext(), nil
	case v.Kind() != feel.KindContext:
		return v, fmt.Errorf("the %s: expected a context, such as {status: response.status}, found a %s", what, v.TypeName())
	}
	return v, nil
}

// Names of the error functions, which are also the errorType values of their results.
const (
	funcBPMNError   = "bpmnError"
	funcJobError    = "jobError"
	funcIgnoreError = "ignoreError"
)

// errorFunctionParams lists the parameters of the error functions. Trailing ones are optional.
var errorFunctionParams = map[string][]string{
	funcBPMNError:   {"code", "message", "variables"},
	funcJobError:    {"message", "variables", "retries", "retryBackoff"},
	funcIgnoreError: {"variables"},
}

// lookupErrorFunction returns the error function with the given name and argument count, or nil.
func lookupErrorFunction(name string, args int) *feel.Function {
	names, ours := errorFunctionParams[name]
	if !ours || args > len(names) || args == 0 && name != funcIgnoreError {
		return nil
	}
	names = names[:args]
	return &feel.Function{Name: name, Params: names, Call: func(values []feel.Value) (feel.Value, error) {
		entries := []feel.Entry{{Key: "errorType", Value: feel.String(name)}}
		for i, value := range values {
			if expected, ok := errorParamKinds[names[i]]; ok && value.Kind() != expected && !value.IsNull() {
				return feel.Null, errors.New(name + "(): wrong type for the parameter " + names[i])
			}
			entries = append(entries, feel.Entry{Key: names[i], Value: value})
		}
		return feel.NewContext(entries...), nil
	}}
}

// errorParamKinds maps the parameters of the error functions to their required FEEL types.
var errorParamKinds = map[string]feel.Kind{
	"code":         feel.KindString,
	"message":      feel.KindString,
	"variables":    feel.KindContext,
	"retries":      feel.KindNumber,
	"retryBackoff": feel.KindDayTimeDuration,
}

// entry returns the value of the first of the names that exists in a context, or null.
func entry(v feel.Value, names ...string) feel.Value {
	for _, name := range names {
		if e, ok := v.Get(name); ok {
			return e
		}
	}
	return feel.Null
}

// mergeContexts returns the entries of both contexts, in linear time. Those of b take precedence.
func mergeContexts(a, b feel.Value) feel.Value {
	entries := make([]feel.Entry, 0, a.Len()+b.Len())
	for _, context := range []feel.Value{a, b} {
		for name, value := range context.Entries() {
			entries = append(entries, feel.Entry{Key: name, Value: value})
		}
	}
	return feel.NewContext(entries...)
}

// toString returns a string's content, "" for null, and the FEEL notation of other values.
func toString(v feel.Value) string {
	if text, ok := v.AsString(); ok {
		return text
	}
	if v.IsNull() {
		return ""
	}
	return v.String()
}

// toDuration converts a FEEL duration or an ISO 8601 string. It returns 0 for other values.
func toDuration(v feel.Value) time.Duration {
	if text, ok := v.AsString(); ok {
		v, _ = feel.ParseDuration(strings.TrimSpace(text))
	}
	millis, _ := v.AddToMillis(0)
	return time.Duration(max(millis, 0)) * time.Millisecond
}

// parseDuration converts an optional ISO 8601 duration. what names it in the error.
func parseDuration(what, text string) (time.Duration, error) {
	if text = strings.TrimSpace(text); text == "" {
		return 0, nil
	}
	if v, _ := feel.ParseDuration(text); v.Kind() != feel.KindDayTimeDuration {
		return 0, modelErrorf("%s is %q; expected a duration in days or less, such as PT30S", what, text)
	}
	return toDuration(feel.String(text)), nil
}
