package client

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"
)

// Opt is an optional value. The zero Opt is missing; [Some] creates a present one.
type Opt[T any] struct {
	value T
	set   bool
}

// Some returns an Opt that holds value.
func Some[T any](value T) Opt[T] { return Opt[T]{value, true} }

// Get returns the value and whether it is present.
func (o Opt[T]) Get() (T, bool) { return o.value, o.set }

// Or returns the value, or fallback when it is missing.
func (o Opt[T]) Or(fallback T) T {
	if o.set {
		return o.value
	}
	return fallback
}

// IsZero reports whether the value is missing.
func (o Opt[T]) IsZero() bool { return !o.set }

// MarshalJSON writes the value, or null when it is missing.
func (o Opt[T]) MarshalJSON() ([]byte, error) {
	if !o.set {
		return []byte("null"), nil
	}
	return json.Marshal(o.value)
}

// UnmarshalJSON reads a value; null leaves it missing.
func (o *Opt[T]) UnmarshalJSON(data []byte) error {
	if isNull(data) {
		*o = Opt[T]{}
		return nil
	}
	o.set = true
	return json.Unmarshal(data, &o.value)
}

// String writes the value, or "-" when it is missing.
func (o Opt[T]) String() string { return formatOptional(o.value, o.set) }

// Nullable is a value that may be missing or null. In an update, missing leaves a field unchanged and null clears it.
// The zero Nullable is missing.
type Nullable[T any] struct {
	value T
	state nullState
}

type nullState uint8

const (
	isMissing nullState = iota
	isNullValue
	isValue
)

// NotNull returns a Nullable that holds value.
func NotNull[T any](value T) Nullable[T] { return Nullable[T]{value, isValue} }

// Null returns an explicit null.
func Null[T any]() Nullable[T] { return Nullable[T]{state: isNullValue} }

// Get returns the value and whether it is present: neither missing nor null.
func (n Nullable[T]) Get() (T, bool) { return n.value, n.state == isValue }

// Or returns the value, or fallback when it is missing or null.
func (n Nullable[T]) Or(fallback T) T {
	if n.state == isValue {
		return n.value
	}
	return fallback
}

// IsNull reports whether the value is an explicit null.
func (n Nullable[T]) IsNull() bool { return n.state == isNullValue }

// IsZero reports whether the value is missing.
func (n Nullable[T]) IsZero() bool { return n.state == isMissing }

// MarshalJSON writes the value or null.
func (n Nullable[T]) MarshalJSON() ([]byte, error) {
	if n.state != isValue {
		return []byte("null"), nil
	}
	return json.Marshal(n.value)
}

// UnmarshalJSON reads a value or null.
func (n *Nullable[T]) UnmarshalJSON(data []byte) error {
	if isNull(data) {
		*n = Null[T]()
		return nil
	}
	n.state = isValue
	return json.Unmarshal(data, &n.value)
}

// String writes the value, or "-" when there is none.
func (n Nullable[T]) String() string { return formatOptional(n.value, n.state == isValue) }

func formatOptional(value any, there bool) string {
	if !there {
		return "-"
	}
	return fmt.Sprint(value)
}

// readKey decodes a key from a JSON string or integer.
func readKey(data []byte, into *string) error {
	if len(data) > 0 && data[0] == '"' {
		return json.Unmarshal(data, into)
	}
	if isNull(data) {
		return nil
	}
	if _, err := strconv.ParseInt(string(data), 10, 64); err != nil {
		return fmt.Errorf("expected a key, found %.40s", data)
	}
	*into = string(data)
	return nil
}

func isNull(data []byte) bool { return string(bytes.TrimSpace(data)) == "null" }

// Value is an encoded JSON value, so numbers keep their precision. The zero Value is missing. Create it with [ValueOf].
type Value struct {
	raw json.RawMessage
	err error
}

// ValueOf encodes v with encoding/json. An encoding error is returned by the call that sends the value.
func ValueOf(v any) Value {
	raw, err := json.Marshal(v)
	return Value{raw, err}
}

// RawValue wraps encoded JSON. The caller must not modify raw afterwards.
func RawValue(raw []byte) Value {
	if !json.Valid(raw) {
		return Value{err: errors.New("expected JSON, found something else")}
	}
	return Value{raw: raw}
}

// Decode unmarshals the value with encoding/json.
func (v Value) Decode(into any) error {
	if v.err != nil {
		return v.err
	}
	if v.raw == nil {
		return errors.New("expected a value, found none")
	}
	return json.Unmarshal(v.raw, into)
}

// Raw returns the JSON, or nil when the value is missing. It must not be changed.
func (v Value) Raw() json.RawMessage { return v.raw }

// IsZero reports whether the value is missing.
func (v Value) IsZero() bool { return v.raw == nil && v.err == nil }

// MarshalJSON writes the value as it is.
func (v Value) MarshalJSON() ([]byte, error) {
	if v.err != nil {
		return nil, v.err
	}
	if v.raw == nil {
		return []byte("null"), nil
	}
	return v.raw, nil
}

// UnmarshalJSON keeps the value as it is.
func (v *Value) UnmarshalJSON(data []byte) error {
	v.raw = append(json.RawMessage(nil), data...)
	return nil
}

// String returns the JSON.
func (v Value) String() string { return string(v.raw) }

// Object is a JSON object of any content, such as variables or headers. The zero Object is missing. [Vars] makes one.
type Object struct{ Value }

// Vars encodes a map or struct as a JSON object. Nil yields the zero Object. If v does not encode to an object, the
// call that sends it fails.
func Vars(v any) Object {
	if v == nil {
		return Object{}
	}
	value := ValueOf(v)
	if value.err == nil && isNull(value.raw) {
		return Object{}
	}
	if value.err == nil && (len(value.raw) == 0 || value.raw[0] != '{') {
		value.err = fmt.Errorf("expected a map or a struct, which make a JSON object, found %T, which makes %s",
			v, kindOf(value.raw))
	}
	return Object{value}
}

func kindOf(raw []byte) string {
	switch {
	case len(raw) == 0:
		return "nothing"
	case raw[0] == '[':
		return "a list"
	case raw[0] == '"':
		return "a string"
	}
	return string(raw)
}

// Map reads the object into a map. Numbers are json.Number values, so they keep their precision.
func (o Object) Map() (map[string]any, error) {
	if o.err != nil {
		return nil, o.err
	}
	if o.raw == nil {
		return map[string]any{}, nil
	}
	d := json.NewDecoder(bytes.NewReader(o.raw))
	d.UseNumber()
	m := map[string]any{}
	return m, d.Decode(&m)
}

// Duration is a time.Duration encoded as whole milliseconds.
type Duration time.Duration

// MarshalJSON writes milliseconds, rounded away from zero so that a nonzero duration stays nonzero.
func (d Duration) MarshalJSON() ([]byte, error) {
	ms, rest := d/Duration(time.Millisecond), d%Duration(time.Millisecond)
	switch {
	case rest > 0:
		ms++
	case rest < 0:
		ms--
	}
	return strconv.AppendInt(nil, int64(ms), 10), nil
}

// UnmarshalJSON reads milliseconds.
func (d *Duration) UnmarshalJSON(data []byte) error {
	ms, err := strconv.ParseInt(string(data), 10, 64)
	if err != nil {
		return fmt.Errorf("expected milliseconds, found %.40s", data)
	}
	*d = Duration(time.Duration(ms) * time.Millisecond)
	return nil
}

// String writes the span as time.Duration does.
func (d Duration) String() string { return time.Duration(d).String() }

// Instant is a time encoded as Unix milliseconds.
type Instant struct{ time.Time }

// MarshalJSON writes milliseconds since 1970.
func (i Instant) MarshalJSON() ([]byte, error) { return strconv.AppendInt(nil, i.UnixMilli(), 10), nil }

// UnmarshalJSON reads milliseconds since 1970.
func (i *Instant) UnmarshalJSON(data []byte) error {
	ms, err := strconv.ParseInt(string(data), 10, 64)
	if err != nil {
		return fmt.Errorf("expected milliseconds since 1970, found %.40s", data)
	}
	i.Time = time.UnixMilli(ms)
	return nil
}

// DateChange updates a date field with [SetDate] or [ClearDate]. The zero value leaves it unchanged.
type DateChange struct {
	to    time.Time
	clear bool
}

// SetDate sets a date.
func SetDate(to time.Time) DateChange { return DateChange{to: to} }

// ClearDate clears a date.
func ClearDate() DateChange { return DateChange{clear: true} }

// IsZero reports whether the date is left as it is.
func (d DateChange) IsZero() bool { return !d.clear && d.to.IsZero() }

// MarshalJSON writes the date, an empty string that clears it, or null.
func (d DateChange) MarshalJSON() ([]byte, error) {
	switch {
	case d.clear:
		return []byte(`""`), nil
	case d.to.IsZero():
		return []byte("null"), nil
	}
	return json.Marshal(d.to)
}
