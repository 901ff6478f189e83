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

// mostValues bounds what a file may hold, with all that it repeats by reference.
const mostValues = 100_000

// reader gathers what is wrong in a file.
type reader struct {
	path     string
	problems []problem
	budget   int
}

type problem struct {
	line int
	what string
}

func (r *reader) problem(node *yaml.Node, format string, args ...any) {
	r.problems = append(r.problems, problem{node.Line, fmt.Sprintf(format, args...)})
}

// all tells of all problems in the order of the file, or is nil.
func (r *reader) all() error {
	slices.SortStableFunc(r.problems, func(a, b problem) int { return cmp.Or(cmp.Compare(a.line, b.line), strings.Compare(a.what, b.what)) })
	var errs []error
	for _, p := range r.problems {
		errs = append(errs, fmt.Errorf("%s:%d: %s", r.path, p.line, p.what))
	}
	return errors.Join(errs...)
}

// spend counts a value, and tells whether that many may be.
func (r *reader) spend(node *yaml.Node) bool {
	if r.budget--; r.budget == 0 {
		r.problem(node, "expected at most %d values, found more", mostValues)
	}
	return r.budget > 0
}

// object is a mapping of which members are taken by name. Those that nobody took are mistakes.
type object struct {
	r       *reader
	node    *yaml.Node
	what    string
	members map[string]*yaml.Node
	known   []string
}

func (r *reader) object(node *yaml.Node, what string) *object {
	o := &object{r: r, node: node, what: what, members: map[string]*yaml.Node{}}
	if node.Kind == yaml.AliasNode {
		node = node.Alias
	}
	if node.Kind != yaml.MappingNode {
		found := fmt.Sprintf("%.40q", node.Value)
		if node.Kind == yaml.SequenceNode {
			found = "a list"
		}
		r.problem(node, "expected %s as names with values, found %s", what, found)
		return o
	}
	for i := 0; i+1 < len(node.Content); i += 2 {
		if o.has(node.Content[i].Value) {
			r.problem(node.Content[i], "%s is there twice", node.Content[i].Value)
		}
		o.members[node.Content[i].Value] = node.Content[i+1]
	}
	return o
}

func (o *object) has(name string) bool { return o.members[name] != nil }

// keys are the names of all members, as a sentence has them.
func (o *object) keys() string {
	var names []string
	for name := range o.members {
		names = append(names, name)
	}
	if len(names) == 0 {
		return "nothing"
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// take gives a member, or nil.
func (o *object) take(name string) *yaml.Node {
	o.known = append(o.known, name)
	node := o.members[name]
	if node != nil && node.Kind == yaml.AliasNode {
		return node.Alias
	}
	return node
}

// end tells of the members that nobody took.
func (o *object) end() {
	for name, node := range o.members {
		if !slices.Contains(o.known, name) {
			o.r.problem(node, "%s has no %s: it has %s", o.what, name, strings.Join(o.known, ", "))
		}
	}
}

// text is a member that is a word, or empty.
func (o *object) text(name string) string {
	node := o.take(name)
	if node == nil || node.Tag == "!!null" {
		return ""
	}
	if node.Kind != yaml.ScalarNode {
		o.r.problem(node, "%s: expected a text, found more than one value", name)
	}
	return node.Value
}

// need is a text that must be there.
func (o *object) need(name string) string {
	text := o.text(name)
	if text == "" {
		o.r.problem(o.node, "%s: expected a value for %s, found none", o.what, name)
	}
	return text
}

// texts are several words, or one.
func (o *object) texts(name string) (list []string) {
	node := o.take(name)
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
			o.r.problem(item, "%s: expected a text or a list of texts, found more", name)
			return list
		}
		list = append(list, item.Value)
	}
	return list
}

// items are the members of a list.
func (o *object) items(name string, needed bool) []*yaml.Node {
	node := o.take(name)
	switch {
	case node == nil && needed:
		o.r.problem(o.node, "%s: expected %s, found none", o.what, name)
	case node != nil && node.Kind != yaml.SequenceNode:
		o.r.problem(node, "%s: expected a list, found none", name)
	case node != nil:
		return node.Content
	}
	return nil
}

func (o *object) flag(name string) bool {
	text := o.text(name)
	if text != "" && text != "true" && text != "false" {
		o.r.problem(o.members[name], "%s: expected true or false, found %q", name, text)
	}
	return text == "true"
}

func (o *object) number(name string, fallback int) int {
	node := o.take(name)
	if node == nil {
		return fallback
	}
	var n int
	if err := node.Decode(&n); err != nil {
		o.r.problem(node, "%s: expected a whole number, found %q", name, node.Value)
	}
	return n
}

// numbers are those of rules, from 1 on; nil where there is no such member.
func (o *object) numbers(name string) (list []int) {
	if o.has(name) {
		list = []int{}
	}
	for _, node := range o.items(name, false) {
		var n int
		if node.Decode(&n) != nil || n < 1 {
			o.r.problem(node, "%s: expected numbers of rules from 1 on, found %q", name, node.Value)
		}
		list = append(list, n)
	}
	return list
}

func (o *object) time(name string) time.Time {
	text := o.text(name)
	if text == "" {
		return time.Time{}
	}
	for _, form := range []string{time.RFC3339, time.DateOnly, "2006-01-02T15:04"} {
		if at, err := time.Parse(form, text); err == nil {
			return at
		}
	}
	o.r.problem(o.members[name], "%s: expected a time such as 2026-01-31T08:00:00Z, found %q", name, text)
	return time.Time{}
}

// later reads how long to wait: 48h, 2d, or P1M as models have it.
func (o *object) later(name string) func(time.Time) time.Time {
	text := o.text(name)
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
	o.r.problem(o.node, "%s: expected a time to pass such as 90m, 2d or P1M, found %q", name, text)
	return nil
}

// value is any value as JSON has it; nil where there is none.
func (o *object) value(name string) any {
	node := o.take(name)
	if node == nil {
		return nil
	}
	return o.r.value(node)
}

// variables are names with values; nil where there are none.
func (o *object) variables(name string) map[string]any {
	node := o.take(name)
	if node == nil || node.Tag == "!!null" {
		return nil
	}
	if node.Kind != yaml.MappingNode {
		o.r.problem(node, "%s: expected variables such as {amount: 5}, found %.40q", name, node.Value)
		return nil
	}
	members, _ := o.r.value(node).(map[string]any) // none where the file holds too much, which is told
	return members
}

// value makes of YAML what JSON would be. Numbers keep their digits, and what looks like a date is a text.
func (r *reader) value(node *yaml.Node) any {
	if !r.spend(node) {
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
		members := map[string]any{}
		for i := 0; i+1 < len(node.Content); i += 2 {
			members[node.Content[i].Value] = r.value(node.Content[i+1])
		}
		return members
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
			r.problem(node, "%v", err)
		}
		return v
	}
	return node.Value
}
