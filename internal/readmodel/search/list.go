package search

import (
	"iter"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// ValueSeparator joins the values of a multi-valued field in ListFields. $neq and $notIn must hold for all values,
// and the other operators for at least one.
const ValueSeparator = "\x00"

// ListFields maps API field names to the accessors of an item in memory. An empty string is a missing value.
type ListFields[T any] map[string]func(T) string

// List searches items in memory with the same operators and paging as the read model. id must be unique; it breaks ties
// in ascending order.
func List[T any](all iter.Seq[T], id func(T) string, fields ListFields[T], q Query) (r Result[T], err error) {
	if err := q.validate(); err != nil {
		return r, err
	}
	sortOrder, err := fields.order(q.Sort)
	if err != nil {
		return r, err
	}
	p, err := newPager(sortOrder, q.Page)
	if err != nil {
		return r, err
	}
	var matches []positioned[T]
	for item := range all {
		ok, err := fields.matches(item, q)
		if err != nil {
			return r, err
		}
		if ok {
			matches = append(matches, positioned[T]{item, cursor{fields.sortValues(item, q.Sort), id(item)}})
		}
	}
	var items []T
	var first, last cursor
	if !q.Page.CountOnly {
		page := selectPage(&p, matches)
		for _, m := range page {
			items, first, last = append(items, m.item), page[0].position, m.position
		}
	}
	return newResult(&p, items, first, last, int64(len(matches))), nil
}

// order validates the sort fields and appends the ID as an ascending tie-breaker.
func (f ListFields[T]) order(sort []SortField) (o order, err error) {
	for _, s := range sort {
		if f[s.Field] == nil {
			return o, &FieldError{"sort." + s.Field, "is not a sort field of this search"}
		}
		o.fields, o.desc = append(o.fields, &field{name: s.Field, kind: kindString, nullable: true}), append(o.desc, s.Desc)
	}
	return order{append(o.fields, &field{name: "id", kind: kindString}), append(o.desc, false)}, nil
}

// sortValues returns an item's values of the sort fields, with nil for an empty string.
func (f ListFields[T]) sortValues(item T, sort []SortField) []any {
	values := make([]any, len(sort))
	for i, s := range sort {
		if value := f[s.Field](item); value != "" {
			values[i] = value
		}
	}
	return values
}

func (f ListFields[T]) matches(item T, q Query) (bool, error) {
	ok, err := f.matchesAll(item, q.Conditions)
	if !ok || err != nil || len(q.Or) == 0 {
		return ok, err
	}
	for _, group := range q.Or {
		if ok, err := f.matchesAll(item, group); ok || err != nil {
			return ok, err
		}
	}
	return false, nil
}

func (f ListFields[T]) matchesAll(item T, conditions []Condition) (bool, error) {
	for _, c := range conditions {
		field := f[c.Field]
		if field == nil {
			return false, &FieldError{c.Field, "is not a filter field of this search"}
		}
		values, err := bindAll(c, kindString)
		if err != nil {
			return false, err
		}
		op, isNegated := c.Op, c.Op == Neq || c.Op == NotIn
		if isNegated {
			op = In
		}
		found := slices.ContainsFunc(strings.Split(field(item), ValueSeparator), func(text string) bool {
			return matchesString(op, text, values)
		})
		if found == isNegated {
			return false, nil
		}
	}
	return true, nil
}

// matchesString evaluates an operator other than Neq and NotIn for a string. An empty string is a missing value.
func matchesString(op Op, text string, values []operand) bool {
	in := slices.ContainsFunc(values, func(v operand) bool { return v.v == text })
	switch op {
	case Exists:
		return (text != "") == (values[0].v != int64(0))
	case Eq, In:
		return in
	}
	value, _ := values[0].v.(string)
	switch {
	case text == "":
		return false
	case op == Like:
		return sqlite.Like(text, value)
	case op == Gt:
		return text > value
	case op == Gte:
		return text >= value
	case op == Lt:
		return text < value
	}
	return text <= value
}
