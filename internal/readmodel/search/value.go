package search

import (
	"fmt"
	"math"
	"strconv"
	"time"
	"unicode/utf8"
)

// kind is the type of a field's values.
type kind uint8

const (
	kindKey kind = iota
	kindNumber
	kindTime
	kindBool
	kindString
)

var kindNames = [...]string{"a key", "an integer", "a date-time", "true or false", "a string"}

// operand is a condition's value as an SQL parameter: int64 or string. An inexact time lies between v and v+1 ms.
type operand struct {
	v       any
	inexact bool
}

// bind converts a condition's value to an operand of the given kind, or returns a FieldError.
func bind(field string, k kind, value any) (operand, error) {
	switch v := value.(type) {
	case string:
		switch k {
		case kindString:
			return operand{v: v}, nil
		case kindKey:
			if n, err := strconv.ParseInt(v, 10, 64); err == nil {
				return operand{v: n}, nil
			}
		case kindTime:
			if t, err := time.Parse(time.RFC3339Nano, v); err == nil {
				return bindTime(t), nil
			}
		}
	case int64:
		if k == kindKey || k == kindNumber || k == kindTime {
			return operand{v: v}, nil
		}
	case int:
		return bind(field, k, int64(v))
	case int32:
		return bind(field, k, int64(v))
	case float64:
		if k == kindNumber && v == math.Trunc(v) && math.Abs(v) < 1<<53 {
			return operand{v: int64(v)}, nil
		}
	case bool:
		if k == kindBool {
			if v {
				return operand{v: int64(1)}, nil
			}
			return operand{v: int64(0)}, nil
		}
	case time.Time:
		if k == kindTime {
			return bindTime(v), nil
		}
	}
	return operand{}, &FieldError{field, fmt.Sprintf("is compared with %#v, but expects %s", value, kindNames[k])}
}

func bindTime(t time.Time) operand {
	return operand{v: t.UnixMilli(), inexact: t.Nanosecond()%int(time.Millisecond) != 0}
}

// bindAll converts all values of a condition and validates them for its operator.
func bindAll(c Condition, k kind) ([]operand, error) {
	switch {
	case c.Op == Exists:
		k = kindBool
		fallthrough
	case c.Op != In && c.Op != NotIn:
		if len(c.Values) != 1 {
			return nil, &FieldError{c.Field, fmt.Sprintf("%s takes one value, but has %d", c.Op, len(c.Values))}
		}
	case len(c.Values) > maxValues:
		return nil, &FieldError{c.Field, fmt.Sprintf("%s has %d values, but at most %d are allowed",
			c.Op, len(c.Values), maxValues)}
	}
	if c.Op == Like && k != kindString {
		return nil, &FieldError{c.Field, "$like requires a string field, but this field is " + kindNames[k]}
	}
	out := make([]operand, len(c.Values))
	for i, v := range c.Values {
		var err error
		if out[i], err = bind(c.Field, k, v); err != nil {
			return nil, err
		}
	}
	if c.Op == Like && utf8.RuneCountInString(out[0].v.(string)) > maxPattern {
		return nil, &FieldError{c.Field, fmt.Sprintf("$like has a pattern of more than %d characters", maxPattern)}
	}
	return out, nil
}
