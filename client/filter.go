package client

import (
	"encoding/json"
)

// Filter is a search condition on one field. Create it with [Eq], [NotEq], [In], [NotIn], [Like], [Exists], [Missing],
// [Greater], [AtLeast], [Less] or [AtMost], and combine conditions with [Filter.And]. The zero Filter matches
// everything. The cluster rejects operators that the field does not support.
type Filter[T any] struct {
	conditions []condition
}

type condition struct {
	operator string
	value    any
}

func newFilter[T any](operator string, value any) Filter[T] {
	return Filter[T]{[]condition{{operator, value}}}
}

// Eq matches a field that equals value.
func Eq[T any](value T) Filter[T] { return newFilter[T]("$eq", value) }

// NotEq matches a field that does not equal value.
func NotEq[T any](value T) Filter[T] { return newFilter[T]("$neq", value) }

// In matches a field that equals one of the values.
func In[T any](values ...T) Filter[T] { return newFilter[T]("$in", append([]T{}, values...)) }

// NotIn matches a field that equals none of the values.
func NotIn[T any](values ...T) Filter[T] { return newFilter[T]("$notIn", append([]T{}, values...)) }

// Like matches strings against a pattern: * matches any characters, ? matches one, and a backslash escapes either.
func Like[T ~string](pattern T) Filter[T] { return newFilter[T]("$like", pattern) }

// Exists matches a field that has a value: client.Exists[string]().
func Exists[T any]() Filter[T] { return newFilter[T]("$exists", true) }

// Missing matches a field that has no value.
func Missing[T any]() Filter[T] { return newFilter[T]("$exists", false) }

// Greater matches a field that is greater, or later, than value.
func Greater[T any](value T) Filter[T] { return newFilter[T]("$gt", value) }

// AtLeast matches a field that is value or greater, or later.
func AtLeast[T any](value T) Filter[T] { return newFilter[T]("$gte", value) }

// Less matches a field that is less, or earlier, than value.
func Less[T any](value T) Filter[T] { return newFilter[T]("$lt", value) }

// AtMost matches a field that is value or less, or earlier.
func AtMost[T any](value T) Filter[T] { return newFilter[T]("$lte", value) }

// And combines two filters, as in AtLeast(from).And(Less(to)). If both use the same operator, other wins.
func (f Filter[T]) And(other Filter[T]) Filter[T] {
	return Filter[T]{append(append([]condition{}, f.conditions...), other.conditions...)}
}

// IsZero reports whether the filter has no conditions.
func (f Filter[T]) IsZero() bool { return len(f.conditions) == 0 }

// MarshalJSON writes the conditions as an object of operators. A single equality is written as the plain value, which
// servers before 8.10 require for some fields. Metadata filters have no plain form.
func (f Filter[T]) MarshalJSON() ([]byte, error) {
	_, isMetadata := any(f).(Filter[Value])
	if !isMetadata && len(f.conditions) == 1 && f.conditions[0].operator == "$eq" {
		return json.Marshal(f.conditions[0].value)
	}
	m := make(map[string]any, len(f.conditions))
	for _, c := range f.conditions {
		m[c.operator] = c.value
	}
	return json.Marshal(m)
}

// Sort is a sort field and direction. Create it with [Asc] or [Desc].
type Sort[F ~string] struct {
	Field F         `json:"field"`
	Order SortOrder `json:"order"`
}

// SortOrder is the direction of a sort.
type SortOrder string

// The directions of a sort.
const (
	Ascending  SortOrder = "ASC"
	Descending SortOrder = "DESC"
)

// Asc sorts by field in ascending order.
func Asc[F ~string](field F) Sort[F] { return Sort[F]{field, Ascending} }

// Desc sorts by field in descending order.
func Desc[F ~string](field F) Sort[F] { return Sort[F]{field, Descending} }
