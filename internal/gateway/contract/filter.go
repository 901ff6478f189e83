package contract

import (
	"maps"
	"slices"
	"strings"
	"time"
)

// Filter holds the terms that a field must all match. A plain value is one OpEq term. An empty filter matches
// everything.
type Filter[T any] struct{ Terms []Term[T] }

// Term is one operator of a Filter with its operand.
type Term[T any] struct {
	Op      Op
	Values  []T
	Pattern string // for OpLike
	Exists  bool   // for OpExists
}

func (t Term[T]) isEmptyList() bool { return (t.Op == OpIn || t.Op == OpNotIn) && len(t.Values) == 0 }

// hasOnlyEmptyIn reports whether f has an empty $in and no term that restricts the result.
func (f Filter[T]) hasOnlyEmptyIn() bool {
	hasIn := false
	for _, t := range f.Terms {
		if !t.isEmptyList() {
			return false
		}
		hasIn = hasIn || t.Op == OpIn
	}
	return hasIn
}

// filterOps is a bit set of the operators that a field supports.
type filterOps uint16

const (
	basicOps    = filterOps(1<<OpEq | 1<<OpNeq | 1<<OpExists | 1<<OpIn)
	notInOp     = filterOps(1 << OpNotIn)
	likeOp      = filterOps(1 << OpLike)
	ordinalOps  = filterOps(1<<OpGt | 1<<OpGte | 1<<OpLt | 1<<OpLte)
	lastFieldOp = OpLte
)

func (f filterOps) has(op Op) bool { return f&(1<<op) != 0 }

func (f filterOps) names() string {
	var names []string
	for op := OpEq; op <= lastFieldOp; op++ {
		if f.has(op) {
			names = append(names, op.String())
		}
	}
	return strings.Join(names, ", ")
}

func parseOp(name []byte) Op {
	for op := OpEq; op <= lastFieldOp; op++ {
		if opNames[op] == string(name) {
			return op
		}
	}
	return 0
}

// readFilter reads a plain value or an object of operators. Unknown operators are always violations, because ignoring
// one would widen the result.
func readFilter[T any](r *reader, ops filterOps, read func(*reader) T) Filter[T] {
	var f Filter[T]
	if r.peek() != '{' {
		f.Terms = []Term[T]{{Op: OpEq, Values: []T{read(r)}}}
		return f
	}
	if !r.openObject() {
		return f
	}
	var seen uint64
	hasUnknown := false
	for r.nextField() {
		op := parseOp(r.name)
		if op == 0 || !ops.has(op) {
			r.violate("is not an operator of this field; supported operators: " + ops.names())
			hasUnknown = true
			r.peek()
			r.skip()
			continue
		}
		if r.optional(&seen, uint(op)) {
			f.Terms = append(f.Terms, readTerm(r, op, read))
		}
	}
	if r.rejectsEmptyIn && len(f.Terms) == 0 && !hasUnknown {
		r.violate("must have an operator with a value in a batch operation: set one or omit the field")
	}
	if r.rejectsEmptyIn && f.hasOnlyEmptyIn() {
		r.violate("must not have only an empty $in in a batch operation: list at least one value")
	}
	return f
}

func readTerm[T any](r *reader, op Op, read func(*reader) T) Term[T] {
	t := Term[T]{Op: op}
	switch op {
	case OpExists:
		t.Exists = r.bool()
	case OpLike:
		t.Pattern = r.string(nil)
	case OpIn, OpNotIn:
		t.Values = readList(r, nil, read)
	default:
		t.Values = []T{read(r)}
	}
	return t
}

// addFilter appends the conditions of a filter.
func addFilter[T any](conditions []Condition, field string, f Filter[T], value func(T) Value) []Condition {
	for _, t := range f.Terms {
		if t.isEmptyList() {
			continue // the Java client sends empty lists with every filter
		}
		c := Condition{Field: field, Op: t.Op, Exists: t.Exists}
		if t.Op == OpLike {
			c.Values = []Value{{Kind: Text, Text: t.Pattern}}
		} else if t.Op != OpExists {
			c.Values = convertValues(t.Values, value)
		}
		conditions = append(conditions, c)
	}
	return conditions
}

// addEqual appends the condition of a field that accepts only a plain value.
func addEqual[T any](conditions []Condition, field string, o Opt[T], value func(T) Value) []Condition {
	if v, ok := o.Get(); ok {
		return append(conditions, Condition{Field: field, Op: OpEq, Values: []Value{value(v)}})
	}
	return conditions
}

// addList appends the condition of a field that accepts a list of plain values. A nil list adds none.
func addList[T any](conditions []Condition, field string, op Op, list []T, value func(T) Value) []Condition {
	if list == nil || op == OpHasAll && len(list) == 0 {
		return conditions
	}
	return append(conditions, Condition{Field: field, Op: op, Values: convertValues(list, value)})
}

func addVariables(conditions []Condition, field string, list []VariableValueFilterProperty) []Condition {
	for _, v := range list {
		conditions = append(conditions, Condition{
			Field: field, Op: OpVariable, Name: v.Name, All: addFilter(nil, "value", v.Value, stringValue[string]),
		})
	}
	return conditions
}

// addEntries appends a condition for each entry of a map that is filtered by key. Operands are JSON text, except for
// the pattern of OpLike.
func addEntries(conditions []Condition, field string, filters map[string]Filter[JSON]) []Condition {
	text := func(v JSON) Value { return stringValue(string(v)) }
	for _, name := range slices.Sorted(maps.Keys(filters)) {
		conditions = append(conditions, Condition{
			Field: field, Op: OpVariable, Name: name, All: addFilter(nil, "value", filters[name], text),
		})
	}
	return conditions
}

func convertValues[T any](list []T, value func(T) Value) []Value {
	values := make([]Value, len(list))
	for i, v := range list {
		values[i] = value(v)
	}
	return values
}

func stringValue[T ~string](v T) Value         { return Value{Kind: Text, Text: string(v)} }
func numberValue[T ~int32 | ~int64](v T) Value { return Value{Kind: Number, Number: int64(v)} }
func timeValue(v time.Time) Value              { return Value{Kind: Time, Time: v} }
func boolValue(v bool) Value                   { return Value{Kind: Flag, Flag: v} }
