package identity

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// Claims holds the decoded claims of a token. Numbers are json.Number values.
type Claims map[string]any

// Values returns a claim's value, or the items of a list claim, as strings. path is a claim name or a JSONPath such as
// $['org']['groups']. The result is empty if the claim is missing or the path is invalid.
func (c Claims) Values(path string) (out []string) {
	for _, v := range c.lookup(path) {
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

// Value returns the first result of Values, or "".
func (c Claims) Value(path string) string {
	if all := c.Values(path); len(all) > 0 {
		return all[0]
	}
	return ""
}

func (c Claims) lookup(path string) []any {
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
		if name, quoted, rest, ok = cutSegment(rest); !ok {
			return nil
		}
		var next []any
		for _, v := range found {
			next = append(next, selectChildren(v, name, quoted)...)
		}
		found = next
	}
	return found
}

// cutSegment splits off the first segment of a JSONPath: .name, ['name'], [0] or [*].
func cutSegment(path string) (name string, quoted bool, rest string, ok bool) {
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

func selectChildren(v any, name string, quoted bool) []any {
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

// MatchingRules returns the sorted ids of the mapping rules whose claim equals or contains the rule's value.
func (d *Directory) MatchingRules(c Claims) (rules []string) {
	for r := range d.MappingRules() {
		if slices.Contains(c.Values(r.ClaimName), r.ClaimValue) {
			rules = append(rules, r.RuleID)
		}
	}
	slices.Sort(rules)
	return rules
}
