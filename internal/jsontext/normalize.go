// Package jsontext normalizes JSON text, so that values can be compared as text whichever library encoded them.
package jsontext

import (
	"bytes"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// Normalize returns valid JSON without white space between tokens and with only the escapes that JSON requires. Key
// order and the digits of numbers are preserved. It never modifies data, and returns data itself if that is already
// normalized. The caller must have validated data.
func Normalize(data []byte) []byte {
	var out []byte
	var scratch [6]byte
	copied, inString := 0, false
	replace := func(at, size int, with []byte) {
		if out == nil {
			out = make([]byte, 0, len(data))
		}
		out = append(append(out, data[copied:at]...), with...)
		copied = at + size
	}
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			inString = !inString
		case c <= ' ' && !inString:
			replace(i, 1, nil)
		case c == '\\' && data[i+1] == 'u':
			r, size := decodeEscape(data[i:])
			if shortest := appendRune(scratch[:0], r); !bytes.Equal(shortest, data[i:i+size]) {
				replace(i, size, shortest)
			}
			i += size - 1
		case c == '\\':
			if data[i+1] == '/' {
				replace(i, 1, nil)
			}
			i++
		}
	}
	if out == nil {
		return data
	}
	return append(out, data[copied:]...)
}

// decodeEscape decodes the \u escape or surrogate pair at the start of data and returns its size in bytes.
func decodeEscape(data []byte) (r rune, size int) {
	r = parseHex(data[2:6])
	if utf16.IsSurrogate(r) && bytes.HasPrefix(data[6:], []byte(`\u`)) {
		if pair := utf16.DecodeRune(r, parseHex(data[8:12])); pair != utf8.RuneError {
			return pair, 12
		}
	}
	return r, 6
}

func parseHex(digits []byte) rune {
	n, _ := strconv.ParseUint(string(digits), 16, 16) // the JSON is valid
	return rune(n)
}

// appendRune appends the shortest spelling of r inside a JSON string. An unpaired surrogate becomes U+FFFD.
func appendRune(dst []byte, r rune) []byte {
	const hex = "0123456789abcdef"
	if i := strings.IndexRune("\"\\\b\f\n\r\t", r); i >= 0 {
		return append(dst, '\\', `"\bfnrt`[i])
	}
	if r < ' ' {
		return append(dst, '\\', 'u', '0', '0', hex[r>>4], hex[r&15])
	}
	return utf8.AppendRune(dst, r)
}
