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

// members are what an operation takes by name, given as flags of the same names.
type members struct {
	list  []catalog.Member
	texts map[string]*string
	flags *pflag.FlagSet
}

// other names that people know for members.
var otherNames = map[string]string{"id": "processDefinitionId", "bpmnProcessId": "processDefinitionId", "permissions": "permissionTypes"}

// declare makes a flag of each member. Whoever prefers dashes writes --process-definition-id; --key is the resource's own.
func (m *members) declare(f *pflag.FlagSet, list []catalog.Member, key string) {
	m.list, m.texts, m.flags = list, map[string]*string{}, f
	for _, member := range list {
		if strings.HasPrefix(member.Name, "$") { // groups of conditions are for programs
			continue
		}
		text := new(string)
		m.texts[member.Name] = text
		flag := f.VarPF(typed{text, member.Kind, member.Choices}, member.Name, "", usageOf(member))
		if member.Kind == catalog.Flag {
			flag.NoOptDefVal = "true"
		}
	}
	f.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		for _, known := range []string{camel(name), otherNames[name]} {
			if m.texts[name] == nil && m.texts[known] != nil {
				return pflag.NormalizedName(known)
			}
		}
		if name == "key" && m.texts[key] != nil {
			return pflag.NormalizedName(key)
		}
		return pflag.NormalizedName(name)
	})
}

// typed is a flag that is read when the request is made, and that says in the help what it takes.
type typed struct {
	text    *string
	kind    catalog.Kind
	choices []string
}

func (t typed) String() string        { return "" }
func (t typed) Set(text string) error { *t.text = text; return nil }
func (t typed) Type() string {
	return map[catalog.Kind]string{catalog.Text: "text", catalog.Number: "number", catalog.Flag: "bool", catalog.Time: "time", catalog.JSON: "json"}[t.kind]
}

func usageOf(m catalog.Member) string {
	text := strings.ReplaceAll(strings.TrimSuffix(m.Doc, "."), "`", "'")
	if text == "" {
		text = "the " + spaced(m.Name)
	}
	if len(m.Choices) > 0 && len(m.Choices) <= 12 {
		text += ": " + strings.Join(m.Choices, ", ")
	}
	if m.Required {
		text += " (needed)"
	}
	return text
}

// given puts the flags that were given into a request's body.
func (m *members) given(s *session, body map[string]any) error {
	for _, member := range m.list {
		text := m.texts[member.Name]
		if text == nil || !m.flags.Changed(member.Name) {
			continue
		}
		value, err := m.value(s, member, *text)
		if err != nil {
			return err
		}
		put(body, member, value)
	}
	return nil
}

func put(body map[string]any, m catalog.Member, value any) {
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

// value is what a text means: of a filter also a pattern (order-*), several values (ACTIVE,COMPLETED), all but one (!ACTIVE), a span (2026-01-01..2026-02-01) or the
// API's own object of operators.
func (m *members) value(s *session, member catalog.Member, text string) (any, error) {
	plain := func(text string) (any, error) { return single(s, member, text) }
	span := member.Kind == catalog.Time || member.Kind == catalog.Number
	several := len(member.Choices) > 0 || strings.HasSuffix(member.Name, "Key") || strings.HasSuffix(member.Name, "Id")
	switch {
	case member.List:
		return each(strings.Split(text, ","), plain)
	case !member.Filter:
		return plain(text)
	case strings.HasPrefix(text, "{") && json.Valid([]byte(text)):
		return json.RawMessage(text), nil
	case span && strings.Contains(text, ".."):
		from, to, _ := strings.Cut(text, "..")
		return between(from, to, plain)
	case member.Like && strings.ContainsAny(text, "*?"):
		return map[string]any{"$like": text}, nil
	case several && strings.HasPrefix(text, "!"):
		values, err := each(strings.Split(text[1:], ","), plain)
		return map[string]any{"$notIn": values}, err
	case several && strings.Contains(text, ","):
		values, err := each(strings.Split(text, ","), plain)
		return map[string]any{"$in": values}, err
	}
	return plain(text)
}

func each(texts []string, read func(string) (any, error)) (values []any, err error) {
	for _, text := range texts {
		value, err := read(text)
		if err != nil {
			return nil, err
		}
		values = append(values, value)
	}
	return values, nil
}

func between(from, to string, read func(string) (any, error)) (any, error) {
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

// single reads one value.
func single(s *session, m catalog.Member, text string) (any, error) {
	expected := func(what string) error { return misused("--%s: expected %s, found %q", m.Name, what, text) }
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
		content, err := s.content(text)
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
