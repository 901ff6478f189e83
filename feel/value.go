package feel

import (
	"iter"

	"github.com/cockroachdb/apd/v3"
)

// Value is one FEEL value. It is small, immutable and safe for concurrent use; copy it freely. The zero Value is null.
//
// What the fields hold depends on the kind:
//
//	boolean     n is 0 or 1
//	number      n × 10^-aux, or *apd.Decimal in ref when that does not fit
//	string      string in ref
//	date        n is the day, counted from 1970-01-01
//	time        n is the nanosecond of the day, *zone in ref unless local
//	date-time   n is the second since 1970 (of the local clock when ref holds no *zone), aux the nanoseconds
//	day-time    n is seconds (rounded down), aux nanoseconds
//	year-month  n is months
//	list        *listData or *jsonData in ref
//	context     *contextData or *jsonData in ref
//	range       *rangeData in ref
//	function    *Function in ref
type Value struct {
	kind Kind
	aux  uint32
	n    int64
	ref  any
}

// Null is the null value.
var Null = Value{}

var (
	valueTrue  = Value{kind: KindBoolean, n: 1}
	valueFalse = Value{kind: KindBoolean}
)

// Bool returns a boolean.
func Bool(b bool) Value {
	if b {
		return valueTrue
	}
	return valueFalse
}

// String returns a string. To turn any value into text, see Value.String.
func String(s string) Value { return Value{kind: KindString, ref: s} }

// Int returns a whole number.
func Int(i int64) Value { return Value{kind: KindNumber, n: i} }

// List returns a list that takes ownership of items.
func List(items ...Value) Value { return Value{kind: KindList, ref: &listData{items: items}} }

// Kind returns the value's type.
func (v Value) Kind() Kind { return v.kind }

// IsNull reports whether the value is null.
func (v Value) IsNull() bool { return v.kind == KindNull }

// AsBool returns the boolean, if v has that type.
func (v Value) AsBool() (value, ok bool) { return v.n != 0, v.kind == KindBoolean }

// AsString returns the string, if v has that type.
func (v Value) AsString() (string, bool) {
	if v.kind != KindString {
		return "", false
	}
	return v.text(), true
}

func (v Value) text() string {
	s, _ := v.ref.(string)
	return s
}

// AsNumber returns a copy of the decimal if v is a number.
func (v Value) AsNumber() (*apd.Decimal, bool) {
	if v.kind != KindNumber {
		return nil, false
	}
	d := new(apd.Decimal)
	d.Set(v.decimal(new(apd.Decimal)))
	return d, true
}

// Int64 returns the number when it is whole and fits 64 bits.
func (v Value) Int64() (int64, bool) {
	if v.kind != KindNumber {
		return 0, false
	}
	return v.exactInt64()
}

// Float64 returns the nearest binary floating-point number, if the value is a number.
func (v Value) Float64() (float64, bool) {
	if v.kind != KindNumber {
		return 0, false
	}
	return v.float64(), true
}

// AsList returns the items if v is a list. The caller must not modify them.
func (v Value) AsList() ([]Value, bool) {
	if v.kind != KindList {
		return nil, false
	}
	return v.items(), true
}

// Len returns the number of items of a list, entries of a context, or 0.
func (v Value) Len() int {
	switch v.kind {
	case KindList:
		return len(v.items())
	case KindContext:
		return len(v.context().keys)
	}
	return 0
}

// Get returns a context entry. ok is false if the key is missing or v is not a context.
func (v Value) Get(key string) (entry Value, ok bool) {
	if v.kind != KindContext {
		return Null, false
	}
	return v.entry(key)
}

// Entries iterates over a context's entries in order. Other values have none.
func (v Value) Entries() iter.Seq2[string, Value] {
	return func(yield func(string, Value) bool) {
		if v.kind != KindContext {
			return
		}
		c := v.context()
		for i, k := range c.keys {
			if !yield(k, c.values[i]) {
				return
			}
		}
	}
}

// Keys returns a context's keys in order. The caller must not modify them.
func (v Value) Keys() []string {
	if v.kind != KindContext {
		return nil
	}
	return v.context().keys
}
