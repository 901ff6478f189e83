package connector

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secret"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// secretResolver substitutes secrets for one job or webhook request, and remembers them in order to redact them from
// errors and variables.
//
// A job arrives with markers in place of camunda.secrets.NAME (see secret.Deferred), but still contains
// {{secrets.NAME}}. Such a reference must be resolved only if it comes from the model, never if it comes from a
// variable. For a static input, the job's value must equal the model's. For an expression, the model's references are
// replaced with random markers and the expression is evaluated again: only markers in that result are resolved. Values
// replace the markers after the last evaluation, so an input expression cannot transform or test a secret.
type secretResolver struct {
	secrets      secretstore.Store // of one tenant
	rules        SecretRules
	isForWebhook bool
	deferred     map[string]secret.Deferred // the secrets that came with the job, by name
	restricted   []string                   // names of the used secrets that may be sent only to certain hosts
	redactor
}

// resolve substitutes all secret references in a static webhook property.
func (sr *secretResolver) resolve(text string) (string, error) {
	return sr.replaceReferences(text, true, func(_, value string) string { return value })
}

// resolveInputs returns the values of the input mappings, taken from the job's variables, with secrets substituted.
func (sr *secretResolver) resolveInputs(mappings []bpmn.Mapping, variables feel.Value) (feel.Value, error) {
	var markers, deferredMarkers markerSet
	sr.deferred, variables = secret.SplitDeferred(variables)
	for name, d := range sr.deferred {
		if err := sr.noteUse(name); err != nil {
			return feel.Null, err
		}
		sr.markSecret(d.Value)
		deferredMarkers = append(deferredMarkers, marker{text: d.Marker, secret: d.Value})
	}
	inputs, scope := feel.NewContext(), variables
	for _, m := range mappings {
		given := variables
		for _, name := range m.Target {
			given = entry(given, name)
		}
		marked, err := sr.markInput(m, given, scope, &markers)
		if err != nil {
			return inputs, modelErrorf("the input %s: %w", m.RawTarget, err)
		}
		inputs, scope = withPath(inputs, m.Target, marked), withPath(scope, m.Target, marked)
	}
	return mapStrings(inputs, slices.Concat(markers, deferredMarkers).toSecrets), nil
}

// markInput returns an input's value with a marker in place of each reference that comes from the model. given is the
// value in the job's variables, and scope holds the job's variables with the markers of earlier inputs.
func (sr *secretResolver) markInput(m bpmn.Mapping, given, scope feel.Value, markers *markerSet) (feel.Value, error) {
	if text, _ := given.AsString(); m.Source.Static && text != m.Source.Source {
		return given, nil // the variable was overwritten after the mapping was applied
	}
	source, err := sr.replaceReferences(m.Source.Source, false, markers.add)
	if err != nil {
		return given, err
	}
	vars := feel.VariablesOf(scope)
	if m.Source.Parsed != nil {
		vars, _ = withSecretContext(m.Source.Parsed, vars, func(name string) (string, error) {
			return cmp.Or(sr.deferred[name].Marker, secret.Prefix+name), nil // an unused branch's secret has no marker
		})
	}
	hasReferences := source != m.Source.Source
	switch {
	case m.Source.Static && hasReferences:
		return feel.String(source), nil
	case m.Source.Static || len(*markers) == 0:
		return given, nil
	}
	marked, err := evaluate(source, vars)
	if !hasReferences && (err != nil || !markers.occurIn(marked)) {
		return given, nil // the expression does not pass on an earlier input's secret
	}
	if err != nil {
		return given, err
	}
	return markers.merge(given, marked)
}

// stringEscaper escapes a value for a FEEL string literal.
var stringEscaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

// evaluateWithSecrets substitutes secrets in a webhook's expression and evaluates it. {{secrets.NAME}} must be inside a
// string literal. This is checked first with a placeholder, so that a syntax error cannot reveal a secret.
func (sr *secretResolver) evaluateWithSecrets(source string, vars feel.Variables) (feel.Value, error) {
	marked, err := sr.replaceReferences(source, false, func(_, _ string) string { return "#" })
	if err != nil {
		return feel.Null, err
	}
	parsed, err := feel.Parse(marked)
	if err != nil && marked == source {
		return feel.Null, err
	}
	if err != nil {
		return feel.Null, fmt.Errorf(
			"expected an expression with its secrets between quotes, such as \"{{secrets.NAME}}\", found another one: %w", err)
	}
	if reference := secret.FindInText(parsed.StringLiterals()...); reference != "" {
		return feel.Null, fmt.Errorf("the secret reference %s is in a string literal: move it out of the quotes", reference)
	}
	if vars, err = withSecretContext(parsed, vars, sr.lookup); err != nil {
		return feel.Null, err
	}
	filled, err := sr.replaceReferences(source, false,
		func(_, value string) string { return stringEscaper.Replace(value) })
	if err != nil {
		return feel.Null, err
	}
	return evaluate(filled, vars)
}

// replaceReferences replaces each secret reference with the result of by, and marks the secrets as sensitive.
func (sr *secretResolver) replaceReferences(
	text string, isStaticProperty bool, by func(reference, value string) string,
) (string, error) {
	var out strings.Builder
	done := 0
	for _, n := range sr.findReferences(text, isStaticProperty) {
		value, err := sr.lookup(n.name)
		if err != nil {
			return "", err
		}
		out.WriteString(text[done:n.from] + by(text[n.from:n.to], value))
		done = n.to
	}
	return out.String() + text[done:], nil
}

// marker is a random string that stands for a secret reference in the model.
type marker struct{ text, reference, secret string }

// markerSet holds the markers of one job.
type markerSet []marker

// add returns a new marker's text.
func (s *markerSet) add(reference, secret string) string {
	text := rand.Text()
	*s = append(*s, marker{text, reference, secret})
	return text
}

// occurIn reports whether v contains a marker.
func (s markerSet) occurIn(v feel.Value) bool {
	text := string(v.AppendJSON(nil))
	return s.toReferences(text) != text
}

// toSecrets replaces the markers in text with their secrets.
func (s markerSet) toSecrets(text string) string {
	for _, m := range s {
		text = strings.ReplaceAll(text, m.text, m.secret)
	}
	return text
}

// toReferences replaces the markers in text with the references that they stand for.
func (s markerSet) toReferences(text string) string {
	for _, m := range s {
		text = strings.ReplaceAll(text, m.text, m.reference)
	}
	return text
}

// merge walks the job's value and the re-evaluated value together. Where two strings differ only in markers, it takes
// the marked one.
func (s markerSet) merge(given, marked feel.Value) (feel.Value, error) {
	var err error
	switch given.Kind() {
	case feel.KindString:
		text, _ := given.AsString()
		other, _ := marked.AsString()
		switch {
		case s.toReferences(other) == text:
			return feel.String(other), nil
		case slices.ContainsFunc(s, func(m marker) bool { return strings.Contains(text, m.reference) }):
			return given, errAmbiguousReference
		}
	case feel.KindList:
		items, _ := given.AsList()
		others, _ := marked.AsList()
		out := slices.Clone(items)
		for i := range out {
			other := feel.Null
			if i < len(others) {
				other = others[i]
			}
			if out[i], err = s.merge(out[i], other); err != nil {
				return given, err
			}
		}
		return feel.List(out...), nil
	case feel.KindContext:
		var out []feel.Entry
		for key, value := range given.Entries() {
			other, found := marked.Get(key)
			if !found && marked.Kind() == feel.KindContext { // a later mapping adds this entry
				other = value
			}
			if value, err = s.merge(value, other); err != nil {
				return given, err
			}
			out = append(out, feel.Entry{Key: key, Value: value})
		}
		return feel.NewContext(out...), nil
	}
	return given, nil
}

// errAmbiguousReference means that a reference could come from either the model or a variable.
var errAmbiguousReference = fmt.Errorf(
	"the secret reference is in a string that changes between evaluations, so it cannot be traced to the model. " +
		"Put the secret in a separate input, or do not combine it with the current time, random values, cluster variables " +
		"or variables named like inputs")

// mapStrings applies change to all strings and context keys in v.
func mapStrings(v feel.Value, change func(string) string) feel.Value {
	switch v.Kind() {
	case feel.KindString:
		text, _ := v.AsString()
		return feel.String(change(text))
	case feel.KindList:
		items, _ := v.AsList()
		out := slices.Clone(items)
		for i := range out {
			out[i] = mapStrings(out[i], change)
		}
		return feel.List(out...)
	case feel.KindContext:
		var out []feel.Entry
		for key, value := range v.Entries() {
			out = append(out, feel.Entry{Key: change(key), Value: mapStrings(value, change)})
		}
		return feel.NewContext(out...)
	}
	return v
}
