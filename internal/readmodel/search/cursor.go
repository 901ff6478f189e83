package search

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

// maxCursorLength bounds an encoded cursor, whose sort values can have 8,191 characters each.
const maxCursorLength = 1 << 20

// cursor is a position in a sort order: an item's sort values (int64, string or nil) and its key. It remains valid
// after the item is deleted.
type cursor struct {
	values []any
	key    any // the unique tie-breaker: an int64 key, or a string ID in a List
}

// signature identifies the order, so that decode can refuse a cursor of a different order.
func (o *order) signature() string {
	var b strings.Builder
	for i, f := range o.fields {
		b.WriteString(f.name)
		if o.desc[i] {
			b.WriteByte('-')
		} else {
			b.WriteByte('+')
		}
	}
	return b.String()
}

// encode returns a cursor as a base64-encoded JSON array of the signature, the sort values and the key.
func (o *order) encode(c cursor) string {
	list := append(append([]any{o.signature()}, c.values...), fmt.Sprint(c.key))
	data, err := json.Marshal(list)
	if err != nil {
		panic(err) // cannot fail for int64, string and nil
	}
	return base64.StdEncoding.EncodeToString(data)
}

// decode parses a cursor that encode produced for the same order. Its errors wrap ErrCursor.
func (o *order) decode(text string) (c cursor, err error) {
	if len(text) > maxCursorLength {
		return c, fmt.Errorf("%w: it has %d characters", ErrCursor, len(text))
	}
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return c, fmt.Errorf("%w: it is not base64", ErrCursor)
	}
	var list []any
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	if err := d.Decode(&list); err != nil || d.More() {
		return c, fmt.Errorf("%w: it is malformed", ErrCursor)
	}
	if len(list) != len(o.fields)+1 || list[0] != o.signature() {
		return c, fmt.Errorf("%w: it belongs to a different sort order; repeat the sort of the request that returned it",
			ErrCursor)
	}
	for i, f := range o.fields[:len(o.fields)-1] {
		v := list[i+1]
		var ok bool
		switch x := v.(type) {
		case json.Number:
			n, err := x.Int64()
			v, ok = n, err == nil && f.kind != kindString
		case string:
			ok = f.kind == kindString
		case nil:
			ok = f.nullable
		default:
			ok = false
		}
		if !ok {
			return c, fmt.Errorf("%w: its value for %s is malformed", ErrCursor, f.name)
		}
		c.values = append(c.values, v)
	}
	key, ok := list[len(list)-1].(string)
	if c.key = key; o.fields[len(o.fields)-1].kind == kindKey {
		c.key, err = strconv.ParseInt(key, 10, 64)
	}
	if !ok || err != nil {
		return c, fmt.Errorf("%w: its key is malformed", ErrCursor)
	}
	return c, nil
}
