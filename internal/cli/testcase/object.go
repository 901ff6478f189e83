package testcase

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/feel"
)

// maxValues limits the values in a file after expanding YAML aliases.
const maxValues = 100_000

// reader collects the problems found while parsing a file.
type reader struct {
	path     string
	problems []problem
	budget   int
}

// problem is an error at a line of a test file.
type problem struct {
	line    int
	message string
}

// errorf records a problem at the node's line.
func (r *reader) errorf(node *yaml.Node, format string, args ...any) {
	r.problems = append(r.problems, problem{node.Line, fmt.Sprintf(format, args...)})
}

// err joins all problems in line order. It returns nil if there are none.
func (r *reader) err() error {
	slices.SortStableFunc(r.problems, func(a, b problem) int {
		return cmp.Or(cmp.Compare(a.line, b.line), strings.Compare(a.message, b.message))
	})
	var errs []error
	for _, p := range r.problems {
		errs = append(errs, fmt.Errorf("%s:%d: %s", r.path, p.line, p.message))
	}
	return errors.Join(errs...)
}

// countValue counts a value and reports whether the file is still within maxValues.
func (r *reader) countValue(node *yaml.Node) bool {
	if r.budget--; r.budget == 0 {
		r.errorf(node, "expected at most %d values, found more", maxValues)
	}
	return r.budget > 0
}

// object is a YAML mapping with typed accessors. It tracks the requested fields to detect unknown ones.
type object struct {
	r           *reader
	node        *yaml.Node
	description string
	fields      map[string]*yaml.Node
	known       []string
}

// object wraps a YAML mapping. description names it in error messages.
func (r *reader) object(node *yaml.Node, description string) *object {
	o := &object{r: r, node: node, description: description, fields: map[string]*yaml.Node{}}
	if node.Kind == yaml.AliasNode {
		node = node.Alias
	}
	if node.Kind != yaml.MappingNode {
		found := fmt.Sprintf("%.40q", node.Value)
		if node.Kind == yaml.SequenceNode {
			found = "a list"
		}
		r.errorf(node, "expected %s to be a mapping, found %s", description, found)
		return o
	}
	for i := 0; i+1 < len(node.Content); i += 2 {
		if o.has(node.Content[i].Value) {
			r.errorf(node.Content[i], "duplicate field %s", node.Content[i].Value)
		}
		o.fields[node.Content[i].Value] = node.Content[i+1]
	}
	return o
}

func (o *object) has(name string) bool { return o.fields[name] != nil }

// describeKeys lists the field names for an error message.
func (o *object) describeKeys() string {
	var names []string
	for name := range o.fields {
		names = append(names, name)
	}
	if len(names) == 0 {
		return "nothing"
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// field marks a field as known and returns its node, or nil if it is absent.
func (o *object) field(name string) *yaml.Node {
	o.known = append(o.known, name)
	node := o.fields[name]
	if node != nil && node.Kind == yaml.AliasNode {
		return node.Alias
	}
	return node
}

// rejectUnknownFields reports each field that no accessor requested.
func (o *object) rejectUnknownFields() {
	for name, node := range o.fields {
		if !slices.Contains(o.known, name) {
			o.r.errorf(node, "%s: unknown field %s; expected one of %s", o.description, name, strings.Join(o.known, ", "))
		}
	}
}

// string returns a scalar field, or "" if it is absent.
func (o *object) string(name string) string {
	node := o.field(name)
	if node == nil || node.Tag == "!!null" {
		return ""
	}
	if node.Kind != yaml.ScalarNode {
		o.r.errorf(node, "%s: expected a string, found a list or mapping", name)
	}
	return node.Value
}

// requiredString returns a scalar field and reports a problem if it is empty.
func (o *object) requiredString(name string) string {
	text := o.string(name)
	if text == "" {
		o.r.errorf(o.node, "%s: expected a value for %s, found none", o.description, name)
	}
	return text
}

// strings returns a field that is a string or a list of strings.
func (o *object) strings(name string) (list []string) {
	node := o.field(name)
	if node == nil {
		return nil
	}
	if node.Kind == yaml.ScalarNode {
		if node.Value == "" {
			return []string{}
		}
		return []string{node.Value}
	}
	list = []string{}
	for _, item := range node.Content {
		if item.Kind != yaml.ScalarNode || node.Kind != yaml.SequenceNode {
			o.r.errorf(item, "%s: expected a string or a list of strings", name)
			return list
		}
		list = append(list, item.Value)
	}
	return list
}

// items returns the elements of a list field.
func (o *object) items(name string, required bool) []*yaml.Node {
	node := o.field(name)
	switch {
	case node == nil && required:
		o.r.errorf(o.node, "%s: expected %s, found none", o.description, name)
	case node != nil && node.Kind != yaml.SequenceNode:
		o.r.errorf(node, "%s: expected a list, found none", name)
	case node != nil:
		return node.Content
	}
	return nil
}

func (o *object) bool(name string) bool {
	text := o.string(name)
	if text != "" && text != "true" && text != "false" {
		o.r.errorf(o.fields[name], "%s: expected true or false, found %q", name, text)
	}
	return text == "true"
}

func (o *object) number(name string, fallback int) int {
	node := o.field(name)
	if node == nil {
		return fallback
	}
	var n int
	if err := node.Decode(&n); err != nil {
		o.r.errorf(node, "%s: expected a whole number, found %q", name, node.Value)
	}
	return n
}

// ruleNumbers returns a list of 1-based DMN rule numbers, or nil if the field is absent.
func (o *object) ruleNumbers(name string) (list []int) {
	if o.has(name) {
		list = []int{}
	}
	for _, node := range o.items(name, false) {
		var n int
		if node.Decode(&n) != nil || n < 1 {
			o.r.errorf(node, "%s: expected rule numbers starting at 1, found %q", name, node.Value)
		}
		list = append(list, n)
	}
	return list
}

func (o *object) time(name string) time.Time {
	text := o.string(name)
	if text == "" {
		return time.Time{}
	}
	for _, form := range []string{time.RFC3339, time.DateOnly, "2006-01-02T15:04"} {
		if at, err := time.Parse(form, text); err == nil {
			return at
		}
	}
	o.r.errorf(o.fields[name], "%s: expected a time such as 2026-01-31T08:00:00Z, found %q", name, text)
	return time.Time{}
}

// timeOffset parses a duration such as 48h, 2d or P1M and returns a function that adds it to a time.
func (o *object) timeOffset(name string) func(time.Time) time.Time {
	text := o.string(name)
	if d, err := time.ParseDuration(text); err == nil && d >= 0 {
		return func(at time.Time) time.Time { return at.Add(d) }
	}
	iso := text
	if days, ok := strings.CutSuffix(text, "d"); ok {
		iso = "P" + days + "D"
	}
	if d, ok := feel.ParseDuration(iso); ok {
		if _, ok := d.AddToMillis(0); ok {
			return func(at time.Time) time.Time {
				then, _ := d.AddToMillis(at.UnixMilli())
				return time.UnixMilli(then)
			}
		}
	}
	o.r.errorf(o.node, "%s: expected a duration such as 90m, 2d or P1M, found %q", name, text)
	return nil
}

// value returns a field as a JSON value, or nil if it is absent.
func (o *object) value(name string) any {
	node := o.field(name)
	if node == nil {
		return nil
	}
	return o.r.value(node)
}

// variables returns a mapping field as variables, or nil if it is absent.
func (o *object) variables(name string) map[string]any {
	node := o.field(name)
	if node == nil || node.Tag == "!!null" {
		return nil
	}
	if node.Kind != yaml.MappingNode {
		o.r.errorf(node, "%s: expected variables such as {amount: 5}, found %.40q", name, node.Value)
		return nil
	}
	fields, _ := o.r.value(node).(map[string]any) // nil beyond maxValues, which is already reported
	return fields
}

// value converts YAML to a JSON value. Numbers keep their precision, and dates stay strings.
func (r *reader) value(node *yaml.Node) any {
	if !r.countValue(node) {
		return nil
	}
	switch node.Kind {
	case yaml.AliasNode:
		return r.value(node.Alias)
	case yaml.SequenceNode:
		list := []any{}
		for _, item := range node.Content {
			list = append(list, r.value(item))
		}
		return list
	case yaml.MappingNode:
		fields := map[string]any{}
		for i := 0; i+1 < len(node.Content); i += 2 {
			fields[node.Content[i].Value] = r.value(node.Content[i+1])
		}
		return fields
	}
	switch node.Tag {
	case "!!null":
		return nil
	case "!!bool", "!!int", "!!float":
		if json.Valid([]byte(node.Value)) {
			return json.RawMessage(node.Value)
		}
		var v any
		if err := node.Decode(&v); err != nil {
			r.errorf(node, "%v", err)
		}
		return v
	}
	return node.Value
}
