package feel

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"sync/atomic"
	"unicode/utf8"

	"github.com/cockroachdb/apd/v3"
)

// jsonData is a JSON array or object that is decoded one level deep on first access.
type jsonData struct {
	raw     []byte
	decoded atomic.Pointer[decodedJSON]
	scans   atomic.Int32 // number of lookups before decoding
}

type decodedJSON struct {
	list    *listData
	context *contextData
}

var errJSON = errors.New("expected a JSON value")

// FromJSON converts JSON to a value, decoding objects and arrays lazily and preserving number precision. The caller
// must not modify raw afterwards.
func FromJSON(raw []byte) (Value, error) {
	raw = trimSpace(raw)
	if len(raw) == 0 {
		return Null, errJSON
	}
	if c := raw[0]; c == '{' || c == '[' {
		if !json.Valid(raw) {
			return Null, fmt.Errorf("%w, found %d bytes of invalid JSON", errJSON, len(raw))
		}
	}
	return scalarOrLazy(raw)
}

// TrustedJSON is like FromJSON but skips validation. Invalid parts read as null.
func TrustedJSON(raw []byte) Value {
	v, err := scalarOrLazy(trimSpace(raw))
	if err != nil {
		return Null
	}
	return v
}

func scalarOrLazy(raw []byte) (Value, error) {
	if len(raw) == 0 {
		return Null, errJSON
	}
	switch c := raw[0]; {
	case c == '{':
		return Value{kind: KindContext, ref: &jsonData{raw: raw}}, nil
	case c == '[':
		return Value{kind: KindList, ref: &jsonData{raw: raw}}, nil
	case c == '"':
		return jsonString(raw)
	case c == '-' || c >= '0' && c <= '9':
		return jsonNumber(raw)
	case string(raw) == "true":
		return valueTrue, nil
	case string(raw) == "false":
		return valueFalse, nil
	case string(raw) == "null":
		return Null, nil
	}
	return Null, fmt.Errorf("%w, found %.20q", errJSON, raw)
}

func trimSpace(raw []byte) []byte {
	for len(raw) > 0 && isJSONSpace(raw[0]) {
		raw = raw[1:]
	}
	for len(raw) > 0 && isJSONSpace(raw[len(raw)-1]) {
		raw = raw[:len(raw)-1]
	}
	return raw
}

func isJSONSpace(c byte) bool { return c == ' ' || c == '\n' || c == '\t' || c == '\r' }

func jsonString(raw []byte) (Value, error) {
	validUTF8 := false // checked at the first non-ASCII byte
	for i := 1; i < len(raw); i++ {
		switch c := raw[i]; {
		case c == '"' && i == len(raw)-1:
			return String(string(raw[1:i])), nil
		case c >= 0x80 && (validUTF8 || utf8.Valid(raw)):
			validUTF8 = true
		case c == '\\' || c < ' ' || c >= 0x80 || c == '"':
			var s string
			if err := json.Unmarshal(raw, &s); err != nil {
				return Null, fmt.Errorf("%w, found an invalid string", errJSON)
			}
			return String(s), nil
		}
	}
	return Null, fmt.Errorf("%w, found an unterminated string", errJSON)
}

func jsonNumber(raw []byte) (Value, error) {
	if n, scale, ok := parseSmall(raw); ok && !leadingZero(raw) {
		if scale == 0 {
			return Int(n), nil
		}
		return decimalFromJSON(n, scale), nil
	}
	if !json.Valid(raw) {
		return Null, fmt.Errorf("%w, found %.20q", errJSON, raw)
	}
	v, err := ParseNumber(string(raw))
	if err != nil {
		return Null, fmt.Errorf("the number %.40q has more digits or a larger exponent than can be computed with", raw)
	}
	return v, nil
}

// decimalFromJSON returns n × 10^-scale with the trailing zeros that Java produces when it reads the number as a
// double.
func decimalFromJSON(n int64, scale uint32) Value {
	for scale > 1 && n%10 == 0 {
		n, scale = n/10, scale-1
	}
	if n == 0 {
		return scaled(0, 1)
	}
	if a := max(n, -n); scale > 3 && a < pow10[scale-3] || a >= 1e7 && a/1e7 >= pow10[scale] {
		return Float(scaled(n, scale).float64())
	}
	return scaled(n, scale)
}

func leadingZero(raw []byte) bool {
	if raw[0] == '-' {
		raw = raw[1:]
	}
	return len(raw) > 1 && raw[0] == '0' && raw[1] != '.'
}

func (j *jsonData) list() *listData       { return j.decode().list }
func (j *jsonData) context() *contextData { return j.decode().context }

func (j *jsonData) decode() *decodedJSON {
	if d := j.decoded.Load(); d != nil {
		return d
	}
	d := &decodedJSON{list: &listData{}, context: emptyContext}
	if j.raw[0] == '[' {
		d.list.items = jsonItems(j.raw)
	} else {
		d.context = jsonEntries(j.raw)
	}
	j.decoded.Store(d) // concurrent decodes produce the same result
	return d
}

const maxScansBeforeDecode = 3

// entry looks up key. The first few lookups scan the JSON without decoding it.
func (j *jsonData) entry(key string) (Value, bool) {
	if d := j.decoded.Load(); d != nil {
		return d.context.get(key)
	}
	if j.scans.Add(1) > maxScansBeforeDecode {
		return j.context().get(key)
	}
	raw := j.raw
	found, start, end := false, 0, 0
	for i := skipSpace(raw, 1); i < len(raw) && raw[i] == '"'; {
		keyEnd := skipValue(raw, i)
		same := sameKey(raw[i:keyEnd], key)
		i = skipSpace(raw, keyEnd)
		if i >= len(raw) || raw[i] != ':' {
			break
		}
		i = skipSpace(raw, i+1)
		valueEnd := skipValue(raw, i)
		if same {
			found, start, end = true, i, valueEnd // the last duplicate wins
		}
		i = skipSpace(raw, valueEnd)
		if i < len(raw) && raw[i] == ',' {
			i = skipSpace(raw, i+1)
		}
	}
	if !found {
		return Null, false
	}
	return TrustedJSON(raw[start:end]), true
}

// sameKey reports whether a quoted JSON field name equals a key.
func sameKey(raw []byte, key string) bool {
	if len(raw) < 2 {
		return false
	}
	if bytes.IndexByte(raw, '\\') < 0 {
		return string(raw[1:len(raw)-1]) == key
	}
	k, err := jsonString(raw)
	return err == nil && k.text() == key
}

// jsonItems splits an array into items. It estimates the capacity from the first few.
func jsonItems(raw []byte) []Value {
	const sampleSize, maxGrowth = 16, 1 << 16
	var items []Value
	for i := skipSpace(raw, 1); i < len(raw) && raw[i] != ']'; {
		if len(items) == sampleSize {
			items = slices.Grow(items, min(sampleSize*(len(raw)-i)/i+1, maxGrowth))
		}
		end := skipValue(raw, i)
		items = append(items, TrustedJSON(raw[i:end]))
		i = skipSpace(raw, end)
		if i < len(raw) && raw[i] == ',' {
			i = skipSpace(raw, i+1)
		}
	}
	return items
}

func jsonEntries(raw []byte) *contextData {
	b := newContextBuilder(4)
	for i := skipSpace(raw, 1); i < len(raw) && raw[i] == '"'; {
		end := skipValue(raw, i)
		key, err := jsonString(raw[i:end])
		if err != nil {
			break
		}
		i = skipSpace(raw, end)
		if i >= len(raw) || raw[i] != ':' {
			break
		}
		i = skipSpace(raw, i+1)
		end = skipValue(raw, i)
		b.put(key.text(), TrustedJSON(raw[i:end]))
		i = skipSpace(raw, end)
		if i < len(raw) && raw[i] == ',' {
			i = skipSpace(raw, i+1)
		}
	}
	return b.c
}

func skipSpace(raw []byte, i int) int {
	for i < len(raw) && isJSONSpace(raw[i]) {
		i++
	}
	return i
}

// skipValue returns the index after the valid JSON value that begins at i.
func skipValue(raw []byte, i int) int {
	depth := 0
	for i < len(raw) {
		switch raw[i] {
		case '"':
			i++
			for i < len(raw) && raw[i] != '"' {
				if raw[i] == '\\' {
					i++
				}
				i++
			}
			i++
		case '{', '[':
			depth++
			i++
		case '}', ']':
			depth--
			i++
		case ',', ':', ' ', '\n', '\t', '\r':
			i++
			continue
		default:
			for i < len(raw) && !isJSONSpace(raw[i]) && raw[i] != ',' && raw[i] != '}' && raw[i] != ']' {
				i++
			}
		}
		if depth <= 0 {
			return min(i, len(raw))
		}
	}
	return len(raw)
}

// FromGo returns a value of nil, bool, string, any integer or float type, json.Number, json.RawMessage, *apd.Decimal,
// Value, []any, []string, []Value, map[string]any (entries in the order of their names) and what these contain.
func FromGo(x any) (Value, error) {
	return fromGo(x, 0)
}

const maxGoDepth = 1000

func fromGo(x any, depth int) (Value, error) {
	if depth > maxGoDepth {
		return Null, fmt.Errorf("the Go value is nested deeper than %d levels", maxGoDepth)
	}
	switch x := x.(type) {
	case nil:
		return Null, nil
	case Value:
		return x, nil
	case bool:
		return Bool(x), nil
	case string:
		return String(x), nil
	case json.RawMessage:
		return FromJSON(x)
	case json.Number:
		return ParseNumber(string(x))
	case *apd.Decimal:
		return Decimal(x), nil
	case float64:
		return floatFromGo(x)
	case float32:
		v, err := strconv.ParseFloat(strconv.FormatFloat(float64(x), 'g', -1, 32), 64)
		if err != nil {
			return Null, err
		}
		return floatFromGo(v)
	case []any:
		return listFromGo(x, depth)
	case []string:
		return listFromGo(x, depth)
	case []Value:
		return List(x...), nil
	case map[string]any:
		return contextFromGo(x, depth)
	case map[string]Value:
		return contextFromGo(x, depth)
	case map[string]string:
		return contextFromGo(x, depth)
	}
	return integerFromGo(x)
}

func floatFromGo(f float64) (Value, error) {
	if math.IsInf(f, 0) || math.IsNaN(f) {
		return Null, fmt.Errorf("%v is not a finite number", f)
	}
	return Float(f), nil
}
