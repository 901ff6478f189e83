package tuttitest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/client"
)

// rawVariables splits an object into its encoded fields.
func rawVariables(o client.Object) (map[string]json.RawMessage, error) {
	raw := map[string]json.RawMessage{}
	if o.IsZero() {
		return raw, nil
	}
	return raw, o.Decode(&raw)
}

// diffVariable describes how a variable differs from want, or returns "".
func diffVariable(name string, variables map[string]json.RawMessage, want any) string {
	text, err := json.Marshal(want)
	if err != nil {
		return fmt.Sprintf("encoding the expected value of %s: %v", name, err)
	}
	got, ok := variables[name]
	if !ok {
		return fmt.Sprintf("expected the variable %s to be %s, but there is none of that name among %s",
			name, shorten(string(text)), joinNames(variables))
	}
	if !sameJSON(got, text) {
		return fmt.Sprintf("expected the variable %s to be %s, but it is %s",
			name, shorten(string(text)), shorten(string(got)))
	}
	return ""
}

func joinNames(variables map[string]json.RawMessage) string {
	if len(variables) == 0 {
		return "no variables"
	}
	return strings.Join(slices.Sorted(maps.Keys(variables)), ", ")
}

// shorten truncates a long value for a failure message.
func shorten(text string) string {
	const most = 300
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "…"
}

// sameJSON reports whether a and b are equal, ignoring white space, field order and number format.
func sameJSON(a, b []byte) bool {
	x, errX := decodeJSON(a)
	y, errY := decodeJSON(b)
	return errX == nil && errY == nil && equalValues(x, y)
}

func decodeJSON(text []byte) (v any, err error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	return v, d.Decode(&v)
}

func equalValues(a, b any) bool {
	switch x := a.(type) {
	case json.Number:
		y, ok := b.(json.Number)
		return ok && (x == y || sameNumber(string(x), string(y)))
	case []any:
		y, ok := b.([]any)
		return ok && slices.EqualFunc(x, y, equalValues)
	case map[string]any:
		y, ok := b.(map[string]any)
		return ok && maps.EqualFunc(x, y, equalValues)
	}
	return a == b
}

func sameNumber(a, b string) bool {
	x, _, errX := big.ParseFloat(a, 10, 200, big.ToNearestEven)
	y, _, errY := big.ParseFloat(b, 10, 200, big.ToNearestEven)
	return errX == nil && errY == nil && x.Cmp(y) == 0
}
