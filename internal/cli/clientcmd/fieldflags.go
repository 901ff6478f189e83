package clientcmd

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// fieldFlags exposes the fields of an API operation as flags of the same names.
type fieldFlags struct {
	fields []catalog.Field
	values map[string]*string
	flags  *pflag.FlagSet
}

// fieldAliases maps alternative flag names to field names.
var fieldAliases = map[string]string{
	"id":            "processDefinitionId",
	"bpmnProcessId": "processDefinitionId",
	"permissions":   "permissionTypes",
}

// declare adds one flag per field. Kebab-case names are accepted too, and --key is an alias of the key field.
func (m *fieldFlags) declare(f *pflag.FlagSet, list []catalog.Field, key string) {
	m.fields, m.values, m.flags = list, map[string]*string{}, f
	for _, field := range list {
		if strings.HasPrefix(field.Name, "$") { // logical operators such as $or have no flag
			continue
		}
		text := new(string)
		m.values[field.Name] = text
		flag := f.VarPF(fieldValue{text, field.Kind, field.Choices}, field.Name, "", fieldUsage(field))
		if field.Kind == catalog.Flag {
			flag.NoOptDefVal = "true"
		}
	}
	f.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		for _, known := range []string{camelCase(name), fieldAliases[name]} {
			if m.values[name] == nil && m.values[known] != nil {
				return pflag.NormalizedName(known)
			}
		}
		if name == "key" && m.values[key] != nil {
			return pflag.NormalizedName(key)
		}
		return pflag.NormalizedName(name)
	})
}

// fieldValue is a pflag.Value that keeps the raw string for later parsing and shows the field's type in the help.
type fieldValue struct {
	text    *string
	kind    catalog.Kind
	choices []string
}

func (t fieldValue) String() string        { return "" }
func (t fieldValue) Set(text string) error { *t.text = text; return nil }
func (t fieldValue) Type() string {
	return map[catalog.Kind]string{
		catalog.Text:   "string",
		catalog.Number: "number",
		catalog.Flag:   "bool",
		catalog.Time:   "time",
		catalog.JSON:   "json",
	}[t.kind]
}

func fieldUsage(m catalog.Field) string {
	text := strings.ReplaceAll(strings.TrimSuffix(m.Doc, "."), "`", "'")
	if text == "" {
		text = "the " + splitCamelCase(m.Name)
	}
	if len(m.Choices) > 0 && len(m.Choices) <= 12 {
		text += ": " + strings.Join(m.Choices, ", ")
	}
	if m.Required {
		text += " (required)"
	}
	return text
}

// addToBody parses the flags that were set and stores their values in body.
func (m *fieldFlags) addToBody(s *session, body map[string]any) error {
	for _, field := range m.fields {
		text := m.values[field.Name]
		if text == nil || !m.flags.Changed(field.Name) {
			continue
		}
		value, err := m.parse(s, field, *text)
		if err != nil {
			return err
		}
		setField(body, field, value)
	}
	return nil
}

func setField(body map[string]any, m catalog.Field, value any) {
	if m.Within == "" {
		body[m.Name] = value
		return
	}
	within, ok := body[m.Within].(map[string]any)
	if !ok {
		within = map[string]any{}
		body[m.Within] = within
	}
	within[m.Name] = value
}

// parse converts a flag to its JSON value. A filter field also accepts a pattern (order-*), a list (ACTIVE,COMPLETED),
// a negation (!ACTIVE), a range (2026-01-01..2026-02-01) or a JSON object of API operators.
func (m *fieldFlags) parse(s *session, field catalog.Field, text string) (any, error) {
	plain := func(text string) (any, error) { return parseSingle(s, field, text) }
	allowsRange := field.Kind == catalog.Time || field.Kind == catalog.Number
	allowsList := len(field.Choices) > 0 || strings.HasSuffix(field.Name, "Key") || strings.HasSuffix(field.Name, "Id")
	switch {
	case field.List:
		return parseEach(strings.Split(text, ","), plain)
	case !field.Filter:
		return plain(text)
	case strings.HasPrefix(text, "{") && json.Valid([]byte(text)):
		return json.RawMessage(text), nil
	case allowsRange && strings.Contains(text, ".."):
		from, to, _ := strings.Cut(text, "..")
		return parseRange(from, to, plain)
	case field.Like && strings.ContainsAny(text, "*?"):
		return map[string]any{"$like": text}, nil
	case allowsList && strings.HasPrefix(text, "!"):
		values, err := parseEach(strings.Split(text[1:], ","), plain)
		return map[string]any{"$notIn": values}, err
	case allowsList && strings.Contains(text, ","):
		values, err := parseEach(strings.Split(text, ","), plain)
		return map[string]any{"$in": values}, err
	}
	return plain(text)
}

func parseEach(texts []string, read func(string) (any, error)) (values []any, err error) {
	for _, text := range texts {
		value, err := read(text)
		if err != nil {
			return nil, err
		}
		values = append(values, value)
	}
	return values, nil
}

// parseRange returns an inclusive range filter. An empty bound is open.
func parseRange(from, to string, read func(string) (any, error)) (any, error) {
	span := map[string]any{}
	for operator, text := range map[string]string{"$gte": from, "$lte": to} {
		if text == "" {
			continue
		}
		value, err := read(text)
		if err != nil {
			return nil, err
		}
		span[operator] = value
	}
	return span, nil
}

// parseSingle parses one value according to the field's kind.
func parseSingle(s *session, m catalog.Field, text string) (any, error) {
	expected := func(noun string) error { return usageErrorf("--%s: expected %s, found %q", m.Name, noun, text) }
	switch m.Kind {
	case catalog.Number:
		if !json.Valid([]byte(text)) || !strings.ContainsAny(text[:1], "-0123456789") {
			return nil, expected("a number")
		}
		return json.RawMessage(text), nil
	case catalog.Flag:
		if text != "true" && text != "false" {
			return nil, expected("true or false")
		}
		return text == "true", nil
	case catalog.Time:
		if _, err := time.Parse(time.DateOnly, text); err == nil {
			return text + "T00:00:00Z", nil
		}
		if _, err := time.Parse(time.RFC3339, text); err != nil {
			return nil, expected("a time such as 2026-01-31 or 2026-01-31T08:00:00Z")
		}
	case catalog.JSON:
		content, err := s.readArgument(text)
		if err != nil {
			return nil, err
		}
		if !json.Valid(content) {
			return nil, expected(fmt.Sprintf("JSON such as '{%q: 5}', or @FILE", "amount"))
		}
		return json.RawMessage(content), nil
	case catalog.Text:
		if word := strings.ToUpper(strings.ReplaceAll(text, "-", "_")); slices.Contains(m.Choices, word) {
			return word, nil
		}
	}
	return text, nil
}
