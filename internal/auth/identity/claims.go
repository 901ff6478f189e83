package identity

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// Claims are what a token says of who sends it: JSON as encoding/json reads it, numbers as json.Number.
type Claims map[string]any

// Texts reads a claim as texts: itself, or what a list has. A path names it, which is its plain name or a JSONPath such as $['org']['groups'].
// Where there is none, or the path cannot be read, there are no texts.
func (c Claims) Texts(path string) (out []string) {
	for _, v := range c.at(path) {
		list, ok := v.([]any)
		if !ok {
			list = []any{v}
		}
		for _, item := range list {
			switch v := item.(type) {
			case string:
				out = append(out, v)
			case json.Number:
				out = append(out, v.String())
			case bool:
				out = append(out, strconv.FormatBool(v))
			}
		}
	}
	return out
}

// Text is the first of a claim's texts.
func (c Claims) Text(path string) string {
	if all := c.Texts(path); len(all) > 0 {
		return all[0]
	}
	return ""
}

func (c Claims) at(path string) []any {
	if v, ok := c[path]; ok {
		return []any{v}
	}
	rest, ok := strings.CutPrefix(path, "$")
	if !ok {
		return nil
	}
	found := []any{map[string]any(c)}
	for rest != "" && len(found) > 0 {
		var name string
		var quoted bool
		if name, quoted, rest, ok = step(rest); !ok {
			return nil
		}
		var next []any
		for _, v := range found {
			next = append(next, below(v, name, quoted)...)
		}
		found = next
	}
	return found
}

// step takes the first step of a JSONPath: .name, ['name'], [0] or [*].
func step(path string) (name string, quoted bool, rest string, ok bool) {
	if after, dotted := strings.CutPrefix(path, "."); dotted {
		end := strings.IndexAny(after, ".[")
		if end < 0 {
			end = len(after)
		}
		return after[:end], false, after[end:], end > 0
	}
	if len(path) < 3 || path[0] != '[' {
		return "", false, "", false
	}
	if quote := path[1]; quote == '\'' || quote == '"' {
		name, rest, ok = strings.Cut(path[2:], string(quote)+"]")
		return name, true, rest, ok
	}
	name, rest, ok = strings.Cut(path[1:], "]")
	return name, false, rest, ok
}

func below(v any, name string, quoted bool) []any {
	switch v := v.(type) {
	case map[string]any:
		if member, ok := v[name]; ok {
			return []any{member}
		}
		if name == All && !quoted {
			var all []any
			for _, member := range v {
				all = append(all, member)
			}
			return all
		}
	case []any:
		if name == All && !quoted {
			return v
		}
		if at, err := strconv.Atoi(name); err == nil && !quoted && at >= 0 && at < len(v) {
			return v[at : at+1]
		}
	}
	return nil
}

// Fulfilled are the mapping rules that hold for a token, in order: those whose value is what the claim says, or among that.
func (d *Directory) Fulfilled(c Claims) (rules []string) {
	for r := range d.MappingRules() {
		if slices.Contains(c.Texts(r.ClaimName), r.ClaimValue) {
			rules = append(rules, r.RuleID)
		}
	}
	slices.Sort(rules)
	return rules
}
