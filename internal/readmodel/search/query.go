package search

import (
	"errors"
	"fmt"
	"slices"
)

// Errors that callers can test with errors.Is.
var (
	ErrNotFound = errors.New("not found")
	ErrCursor   = errors.New("the cursor is not valid for this search")
	ErrTooSlow  = errors.New("the search took too long")
)

// FieldError describes an invalid part of a query.
type FieldError struct{ Field, Reason string }

func (e *FieldError) Error() string { return e.Field + ": " + e.Reason }

// Op is a comparison operator.
type Op uint8

// The filter operators of the API.
const (
	Eq Op = iota
	Neq
	Exists
	In
	NotIn
	Like
	Gt
	Gte
	Lt
	Lte
)

var opNames = [...]string{"$eq", "$neq", "$exists", "$in", "$notIn", "$like", "$gt", "$gte", "$lt", "$lte"}

func (o Op) String() string {
	if int(o) < len(opNames) {
		return opNames[o]
	}
	return fmt.Sprintf("Op(%d)", o)
}

// ParseOp returns the operator with an API name such as $eq.
func ParseOp(name string) (Op, bool) {
	for i, n := range opNames {
		if n == name {
			return Op(i), true
		}
	}
	return 0, false
}

// MarshalText returns the operator's API name, which stored queries use.
func (o Op) MarshalText() ([]byte, error) { return []byte(o.String()), nil }

// UnmarshalText parses an operator's API name.
func (o *Op) UnmarshalText(name []byte) error {
	found, ok := ParseOp(string(name))
	if !ok {
		return fmt.Errorf("unknown operator %q", name)
	}
	*o = found
	return nil
}

// Condition compares one field. Exists takes one bool, In and NotIn take any number of values, and the other operators
// take one value.
//
// Values are string, int, int32, int64, bool or time.Time. Keys may be decimal strings, and times may be RFC 3339
// strings or Unix milliseconds. For variable filters, Name is the variable's name and Values are JSON. For tags, Eq
// takes any number of values and requires all of them.
type Condition struct {
	Field  string
	Name   string
	Op     Op
	Values []any
}

// SortField is one field of an order.
type SortField struct {
	Field string
	Desc  bool
}

// Page selects a part of the matches. After and Before are cursors from a result with the same order. At most one of
// From, After and Before may be set.
type Page struct {
	From      int
	Limit     int // 0 means DefaultLimit; at most MaxLimit
	After     string
	Before    string
	CountOnly bool // no items, only the total
}

// Query selects the entities that meet all Conditions and, if Or is not empty, all conditions of one of its groups.
type Query struct {
	Conditions []Condition
	Or         [][]Condition
	Sort       []SortField
	Page       Page
}

// Limits of a query.
const (
	DefaultLimit  = 100
	MaxLimit      = 10_000
	MaxTotal      = 10_000
	maxConditions = 200
	maxValues     = 1_000 // per $in or $notIn
	maxSort       = 20
	maxPattern    = 1_000 // characters of a $like pattern
)

// Result is one page of matches.
type Result[T any] struct {
	Items []T
	Total int64 // the number of matches, capped at MaxTotal
	More  bool  // there are more matches than MaxTotal
	Start string
	End   string // Start and End are the cursors of the first and last item, if any
}

// validate checks a query's size limits, paging parameters and fields that exclude each other.
func (q *Query) validate() error {
	n := len(q.Conditions)
	for _, group := range q.Or {
		n += len(group) + 1
	}
	switch {
	case n > maxConditions:
		return &FieldError{"filter", fmt.Sprintf("has %d conditions, but at most %d are allowed", n, maxConditions)}
	case hasBothBatchFields(q.Conditions) || slices.ContainsFunc(q.Or, hasBothBatchFields):
		return &FieldError{"filter", "has both batchOperationId and batchOperationKey; use only batchOperationKey"}
	case len(q.Sort) > maxSort:
		return &FieldError{"sort", fmt.Sprintf("has %d fields, but at most %d are allowed", len(q.Sort), maxSort)}
	case q.Page.Limit < 0 || q.Page.Limit > MaxLimit:
		return &FieldError{"page.limit", fmt.Sprintf("is %d, but must be from 1 to %d", q.Page.Limit, MaxLimit)}
	case q.Page.From < 0:
		return &FieldError{"page.from", fmt.Sprintf("is %d, but must not be negative", q.Page.From)}
	case q.Page.After != "" && q.Page.Before != "":
		return &FieldError{"page", "has both after and before, but only one is allowed"}
	case q.Page.From > 0 && (q.Page.After != "" || q.Page.Before != ""):
		return &FieldError{"page", "has both from and a cursor, but only one is allowed"}
	}
	return nil
}

// hasBothBatchFields reports whether a conjunction uses batchOperationKey together with its deprecated name.
func hasBothBatchFields(conditions []Condition) bool {
	has := func(field string) bool {
		return slices.ContainsFunc(conditions, func(c Condition) bool { return c.Field == field })
	}
	return has("batchOperationId") && has("batchOperationKey")
}
