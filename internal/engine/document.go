package engine

import (
	"bytes"
	"encoding/json"

	"github.com/tutti-io/tutti/feel"
)

// A document is a JSON object as a client sent it: the variables of a command. The gateway has checked it, so it is
// well-formed here; what is not is treated as empty.

// eachEntry calls visit with each name and raw value of a document, in order.
func eachEntry(doc []byte, visit func(name string, value []byte)) {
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

// unquote reads a JSON string; what is no string stays as it is.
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

// skipValue returns the index behind the JSON value that begins at i.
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

// appendName writes a member's name and colon, with a comma unless it is the first of the object begun in dst.
func appendName(dst []byte, name string) []byte {
	if dst[len(dst)-1] != '{' {
		dst = append(dst, ',')
	}
	dst = feel.String(name).AppendJSON(dst)
	return append(dst, ':')
}

func orElse(s, other string) string {
	if s == "" {
		return other
	}
	return s
}
