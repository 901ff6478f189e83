package connector

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// secretResolver substitutes secrets for one job or webhook request, and remembers them in order to redact them from
// errors and variables.
//
// The engine does not resolve secrets, so a job's inputs contain references such as {{secrets.NAME}}. A reference must
// be resolved only if it comes from the model, never if it comes from a variable. For a static input, the job's value
// must equal the model's. For an expression, the model's references are replaced with random markers and the expression
// is evaluated again: only markers in that result are resolved.
type secretResolver struct {
	secrets   Secrets
	sensitive []string // values to redact, longest first
}

// minRedactLength is the minimum length of a redacted value. Redacting shorter ones would garble ordinary text.
const minRedactLength = 4

// markSensitive registers value and its URL and base64 encodings for redaction.
func (sr *secretResolver) markSensitive(value string) {
	for _, form := range []string{value, url.QueryEscape(value), url.PathEscape(value),
		base64.StdEncoding.EncodeToString([]byte(value))} {
		if len(value) >= minRedactLength && !slices.Contains(sr.sensitive, form) {
			sr.sensitive = append(sr.sensitive, form)
		}
	}
	slices.SortFunc(sr.sensitive, func(a, b string) int { return len(b) - len(a) })
}

// redact replaces all sensitive values in text with ***.
func (sr *secretResolver) redact(text string) string {
	for _, secret := range sr.sensitive {
		text = strings.ReplaceAll(text, secret, "***")
	}
	return text
}

// resolve substitutes all secret references in a string from the model.
func (sr *secretResolver) resolve(text string) (string, error) {
	return sr.replaceReferences(text, func(_, value string) string { return value })
}

// resolveInput returns the value of an input mapping with its secrets. given is the value in the job's variables.
func (sr *secretResolver) resolveInput(m bpmn.Mapping, given feel.Value, vars feel.Variables) (feel.Value, error) {
	source := m.Source.Source
	if len(sr.secrets.findReferences(source)) == 0 {
		return given, nil
	}
	if m.Source.Static {
		if text, ok := given.AsString(); !ok || text != source {
			return given, nil // the variable was overwritten after the mapping was applied
		}
		text, err := sr.resolve(source)
		return feel.String(text), err
	}
	filled, err := sr.resolveExpressionInput(strings.TrimPrefix(source, "="), given, vars)
	if err != nil {
		return filled, fmt.Errorf("the input %s: %w", m.RawTarget, err)
	}
	return filled, nil
}

// resolveExpressionInput substitutes secrets in given, which the engine computed from the expression source.
func (sr *secretResolver) resolveExpressionInput(
	source string, given feel.Value, vars feel.Variables,
) (feel.Value, error) {
	var marks, values, texts []string
	marked, err := sr.replaceReferences(source, func(reference, value string) string {
		mark := rand.Text()
		marks, values, texts = append(marks, reference), append(values, mark, value), append(texts, mark, reference)
		return mark
	})
	if err != nil {
		return feel.Null, err
	}
	again, err := evaluate(marked, vars)
	if err != nil {
		return feel.Null, err
	}
	f := &markerReplacer{
		references:   marks,
		toSecrets:    strings.NewReplacer(values...),
		toReferences: strings.NewReplacer(texts...),
	}
	return f.merge(given, again)
}

// stringEscaper escapes a value for a FEEL string literal.
var stringEscaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

// evaluateWithSecrets substitutes secrets in an expression and evaluates it. References must be inside string literals.
// This is checked first with a placeholder, so that a syntax error cannot reveal a secret.
func (sr *secretResolver) evaluateWithSecrets(source string, vars feel.Variables) (feel.Value, error) {
	marked, err := sr.replaceReferences(source, func(_, _ string) string { return "#" })
	if err != nil || marked == source {
		return evaluateIfNoError(err, source, vars)
	}
	if _, err := feel.Parse(marked); err != nil {
		return feel.Null, fmt.Errorf(
			"expected an expression with its secrets between quotes, such as \"{{secrets.NAME}}\", found another one: %w", err)
	}
	filled, err := sr.replaceReferences(source, func(_, value string) string { return stringEscaper.Replace(value) })
	return evaluateIfNoError(err, filled, vars)
}

func evaluateIfNoError(err error, source string, vars feel.Variables) (feel.Value, error) {
	if err != nil {
		return feel.Null, err
	}
	return evaluate(source, vars)
}

// replaceReferences replaces each secret reference with the result of by, and marks the secrets as sensitive.
func (sr *secretResolver) replaceReferences(text string, by func(reference, value string) string) (string, error) {
	var out strings.Builder
	done := 0
	for _, n := range sr.secrets.findReferences(text) {
		value, ok := sr.secrets[n.name]
		if !ok {
			return "", unknownSecret(n.name)
		}
		sr.markSensitive(value)
		out.WriteString(text[done:n.from] + by(text[n.from:n.to], value))
		done = n.to
	}
	return out.String() + text[done:], nil
}

// markerReplacer replaces markers with secrets. A marker is a random string that is substituted for a secret reference
// before an input is re-evaluated, to distinguish references in the model from those in variables.
type markerReplacer struct {
	references              []string          // as written in the expression
	toSecrets, toReferences *strings.Replacer // replace markers with secrets, and with the references they stand for
}

// merge walks the job's value and the re-evaluated value together. Where two strings differ only in markers, it
// substitutes the secrets.
func (f *markerReplacer) merge(given, marked feel.Value) (feel.Value, error) {
	var err error
	switch given.Kind() {
	case feel.KindString:
		text, _ := given.AsString()
		other, _ := marked.AsString()
		switch {
		case f.toReferences.Replace(other) == text:
			return feel.String(f.toSecrets.Replace(other)), nil
		case slices.ContainsFunc(f.references, func(r string) bool { return strings.Contains(text, r) }):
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
			if out[i], err = f.merge(out[i], other); err != nil {
				return given, err
			}
		}
		return feel.List(out...), nil
	case feel.KindContext:
		var out []feel.Entry
		for key, value := range given.Entries() {
			other, _ := marked.Get(key)
			if value, err = f.merge(value, other); err != nil {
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
