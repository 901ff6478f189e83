package engine

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/tutti-io/tutti/feel"
)

// Variables are passed around as JSON objects that the gateway has validated and normalized, so these functions do not
// report malformed input.

// EachField calls visit with the name and raw value of each field of a JSON object, in order.
func EachField(doc []byte, visit func(name string, value []byte)) {
	i := skipSpace(doc, 0)
	if i >= len(doc) || doc[i] != '{' {
		return
	}
	i++
	for {
		i = skipSpace(doc, i)
		if i >= len(doc) || doc[i] != '"' {
			return
		}
		end := skipValue(doc, i)
		name := unquote(doc[i:end])
		i = skipSpace(doc, end)
		if i >= len(doc) || doc[i] != ':' {
			return
		}
		i = skipSpace(doc, i+1)
		end = skipValue(doc, i)
		if end == i {
			return
		}
		visit(name, doc[i:end])
		i = skipSpace(doc, end)
		if i >= len(doc) || doc[i] != ',' {
			return
		}
		i++
	}
}

// unquote decodes a JSON string. Any other value is returned unchanged.
func unquote(raw []byte) string {
	if len(raw) < 2 || raw[0] != '"' {
		return string(raw)
	}
	if bytes.IndexByte(raw, '\\') < 0 {
		return string(raw[1 : len(raw)-1])
	}
	var s string
	if json.Unmarshal(raw, &s) != nil {
		return string(raw)
	}
	return s
}

func skipSpace(d []byte, i int) int {
	for i < len(d) && (d[i] == ' ' || d[i] == '\n' || d[i] == '\t' || d[i] == '\r') {
		i++
	}
	return i
}

// skipValue returns the index after the JSON value that starts at i.
func skipValue(d []byte, i int) int {
	depth := 0
	for ; i < len(d); i++ {
		switch d[i] {
		case '"':
			i = skipString(d, i)
		case '{', '[':
			depth++
			continue
		case '}', ']':
			depth--
		default:
			if depth == 0 {
				return skipLiteral(d, i)
			}
			continue
		}
		if depth == 0 {
			return i + 1
		}
		if depth < 0 {
			return i
		}
	}
	return i
}

// skipString returns the index of the quote that ends the string beginning at i.
func skipString(d []byte, i int) int {
	for i++; i < len(d); i++ {
		switch d[i] {
		case '\\':
			i++
		case '"':
			return i
		}
	}
	return len(d) - 1
}

func skipLiteral(d []byte, i int) int {
	for i < len(d) {
		switch d[i] {
		case ',', '}', ']', ' ', '\n', '\t', '\r', ':':
			return i
		}
		i++
	}
	return i
}

// appendName appends a field name and colon to the open object in dst, preceded by a comma if necessary.
func appendName(dst []byte, name string) []byte {
	if dst[len(dst)-1] != '{' {
		dst = append(dst, ',')
	}
	dst = feel.String(name).AppendJSON(dst)
	return append(dst, ':')
}

// replaceItems returns a copy of a valid JSON array with some items replaced, and its length. It avoids decoding, which
// is too slow for large arrays. next returns the replacements by ascending 0-based index, and -1 at the end.
func replaceItems(list []byte, next func() (index int, item []byte)) (out []byte, length int) {
	index, item := next()
	copied, at := 0, 1
	for {
		for at < len(list) && isSpace(list[at]) {
			at++
		}
		if list[at] == ']' {
			return append(out, list[copied:]...), length
		}
		end := itemEnd(list, at)
		if length == index {
			out = append(append(out, list[copied:at]...), item...)
			copied = end
			index, item = next()
		}
		length++
		if at = end; list[at] == ',' {
			at++
		}
	}
}

func isSpace(c byte) bool { return c == ' ' || c == '\n' || c == '\t' || c == '\r' }

// itemEnd returns the index of the comma or bracket after the array item that starts at the given index.
func itemEnd(list []byte, at int) int {
	for depth := 0; ; at++ {
		switch list[at] {
		case '"':
			at = stringEnd(list, at)
		case '[', '{':
			depth++
		case ',':
			if depth == 0 {
				return at
			}
		case ']', '}':
			if depth == 0 {
				return at
			}
			depth--
		}
	}
}

// stringEnd returns the index of the closing quote of the string that starts at the given index.
func stringEnd(list []byte, at int) int {
	for {
		at += 1 + bytes.IndexByte(list[at+1:], '"')
		escapes := 0
		for list[at-1-escapes] == '\\' {
			escapes++
		}
		if escapes%2 == 0 {
			return at
		}
	}
}

// MergeObjects merges JSON objects in linear time. A field replaces those of the same name in earlier objects. Empty
// arguments are skipped, and the result is nil if all are empty.
func MergeObjects(objects ...[]byte) []byte {
	objects = slices.DeleteFunc(slices.Clone(objects), func(object []byte) bool { return len(object) == 0 })
	switch len(objects) {
	case 0:
		return nil
	case 1:
		return objects[0]
	}
	lastObject := map[string]int{}
	for i := 1; i < len(objects); i++ {
		EachField(objects[i], func(name string, _ []byte) { lastObject[name] = i })
	}
	doc := []byte{'{'}
	for i, object := range objects {
		EachField(object, func(name string, value []byte) {
			if lastObject[name] == i {
				doc = append(appendName(doc, name), value...)
			}
		})
	}
	return append(doc, '}')
}
