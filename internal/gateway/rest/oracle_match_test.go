package rest

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"
)

// This file is the oracle's definition of the filter operators and the sort order; see "Searching" in
// docs/behaviour.md. Values and conditions are decoded JSON.

// operatorsOf returns a condition's operands by operator. A plain value means $eq.
func operatorsOf(condition any) object {
	if operators, ok := condition.(object); ok {
		return operators
	}
	return object{"$eq": condition}
}

// withoutEmptyLists returns a filter or condition without the $in and $notIn that have no values, which are ignored.
func withoutEmptyLists(v any) any {
	switch v := v.(type) {
	case []any:
		list := []any{}
		for _, item := range v {
			list = append(list, withoutEmptyLists(item))
		}
		return list
	case object:
		rest := object{}
		for name, part := range v {
			if part = withoutEmptyLists(part); toJSON(part) != "[]" && toJSON(part) != "{}" {
				rest[name] = part
			}
		}
		return rest
	}
	return v
}

func isMissing(v any) bool { return v == nil || v == "" }

// compareValues orders two values of one field. All keys of a test cluster have 16 digits, so they compare as strings.
func compareValues(a, b any) int {
	switch a := a.(type) {
	case json.Number:
		x, _ := a.Int64()
		y, _ := b.(json.Number).Int64()
		return cmp.Compare(x, y)
	case bool:
		return strings.Compare(toJSON(a), toJSON(b))
	}
	if x, err := time.Parse(time.RFC3339Nano, a.(string)); err == nil {
		y, _ := time.Parse(time.RFC3339Nano, b.(string))
		return x.Compare(y)
	}
	return strings.Compare(a.(string), b.(string))
}

func isEqual(v, operand any) bool {
	if isMissing(v) || isMissing(operand) {
		return isMissing(v) && isMissing(operand)
	}
	return compareValues(v, operand) == 0
}

// containsPhrase is equality for the message of an incident.
func containsPhrase(v, operand any) bool {
	if isMissing(v) || isMissing(operand) {
		return isEqual(v, operand)
	}
	return strings.Contains(strings.ToLower(v.(string)), strings.ToLower(operand.(string)))
}

var (
	likeToken    = regexp.MustCompile(`(?s)\\[*?\\]|.`)
	likePatterns = map[string]*regexp.Regexp{}
)

func isLike(text, pattern string) bool {
	if likePatterns[pattern] == nil {
		flags := "(?s)"
		rest, ignoresCase := strings.CutPrefix(pattern, "(?i)")
		if ignoresCase {
			flags = "(?is)"
		}
		likePatterns[pattern] = regexp.MustCompile(flags + "^" + likeToken.ReplaceAllStringFunc(rest,
			func(token string) string {
				if len(token) == 2 && token[0] == '\\' {
					return token
				}
				return cmp.Or(map[string]string{"*": ".*", "?": "."}[token], regexp.QuoteMeta(token))
			}) + "$")
	}
	return likePatterns[pattern].MatchString(text)
}

// matchesValue reports whether a value meets all operators of a condition.
func matchesValue(v, condition any) bool { return matchesValues([]any{v}, condition, isEqual) }

// matchesValues reports whether the values of a field meet a condition. Each operator must hold for one of the values,
// and $neq, $notIn and $exists: false for all.
func matchesValues(values []any, condition any, equal func(v, operand any) bool) bool {
	for operator, operand := range operatorsOf(condition) {
		isNegated := operator == "$neq" || operator == "$notIn" || operator == "$exists" && operand == false
		if isNegated == slices.ContainsFunc(values, func(v any) bool { return holds(v, operator, operand, equal) }) {
			return false
		}
	}
	return true
}

// holds evaluates an operator without its negation.
func holds(v any, operator string, operand any, equal func(v, operand any) bool) bool {
	switch {
	case operator == "$eq" || operator == "$neq":
		return equal(v, operand)
	case operator == "$in" || operator == "$notIn":
		return slices.ContainsFunc(operand.([]any), func(o any) bool { return equal(v, o) })
	case operator == "$exists" || isMissing(v):
		return !isMissing(v)
	case operator == "$like":
		return isLike(v.(string), operand.(string))
	}
	accepted, isKnown := map[string][]int{"$gt": {1}, "$gte": {0, 1}, "$lt": {-1}, "$lte": {-1, 0}}[operator]
	if !isKnown {
		panic("the oracle does not know the operator " + operator)
	}
	return slices.Contains(accepted, compareValues(v, operand))
}

// compareBySort orders two items by the sort fields of a request. Missing values come last in both directions.
func compareBySort(sort []any, a, b func(field string) any) int {
	for _, s := range sort {
		field := s.(object)["field"].(string)
		switch x, y := a(field), b(field); {
		case isEqual(x, y):
		case isMissing(x):
			return 1
		case isMissing(y):
			return -1
		case s.(object)["order"] == "DESC":
			return compareValues(y, x)
		default:
			return compareValues(x, y)
		}
	}
	return 0
}

// messageHash is Java's String.hashCode for text in the Basic Multilingual Plane.
func messageHash(message string) json.Number {
	var hash int32
	for _, r := range message {
		hash = 31*hash + r
	}
	return json.Number(toJSON(hash))
}
