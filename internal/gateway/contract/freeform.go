package contract

import (
	"bytes"
	"fmt"

	"github.com/tutti-io/tutti/internal/jsontext"
)

// JSON is a valid free-form JSON value; nil means no value. Decoded values are normalized (see jsontext.Normalize) and
// may share memory with the request body.
type JSON []byte

// IsObject reports whether the value is an object.
func (j JSON) IsObject() bool { return len(j) > 0 && j[0] == '{' }

// CheckJSON returns a *SyntaxError unless data is one JSON value that is valid as a request body: UTF-8, no duplicate
// names, no unpaired surrogates, and nested at most 1,000 deep.
func CheckJSON(data []byte) error {
	r := reader{data: data}
	if at, ok := firstInvalidUTF8(data); !ok {
		r.pos = at
		r.fail("the text is not valid UTF-8")
		return r.err
	}
	r.peek()
	r.skip()
	r.expectEnd()
	if r.err != nil {
		return r.err
	}
	return nil
}

// raw reads a value of any type and returns it as normalized JSON.
func (r *reader) raw() JSON {
	r.peek()
	start := r.pos
	r.skip()
	if r.err != nil {
		return nil
	}
	return jsontext.Normalize(r.data[start:r.pos:r.pos])
}

// maxVariables limits the fields of a free-form object. Each variable is one row, and a partition writes all rows
// together.
const maxVariables = 10_000

// maxVariableName limits variable names, in bytes, because they are part of storage keys.
const maxVariableName = 32 << 10

// rawObject reads a free-form object and enforces the limits on variables.
func (r *reader) rawObject() JSON {
	if r.peek() != '{' {
		if r.err == nil {
			r.wrongType("an object")
		}
		return nil
	}
	object := r.raw()
	if r.err == nil && r.fieldCount > maxVariables {
		r.violate(fmt.Sprintf("must have at most %d fields, found %d: group them in a list or an object",
			maxVariables, r.fieldCount))
	}
	if r.err == nil && r.longestName > maxVariableName {
		r.violate(fmt.Sprintf("must have field names of at most %d bytes, found one with %d", maxVariableName, r.longestName))
	}
	return object
}

// skip validates and discards a value of any type. It recurses at most maxDepth deep.
func (r *reader) skip() {
	switch c := r.peek(); {
	case c == '{':
		r.skipObject()
	case c == '[':
		if r.enter() {
			for r.scanItem() {
				r.skip()
			}
		}
	case c == '"':
		r.skipString()
	case c == 't':
		r.literal("true")
	case c == 'f':
		r.literal("false")
	case c == 'n':
		r.literal("null")
	case c == '-' || c >= '0' && c <= '9':
		r.number()
	default:
		r.fail("expected a JSON value, found " + r.describeNext())
	}
}

func (r *reader) skipString() {
	start := r.pos + 1
	end := bytes.IndexByte(r.data[start:], '"')
	if end >= 0 && isPlain(r.data[start:start+end]) {
		r.pos = start + end + 1
		return
	}
	r.scanString()
}

// isPlain reports whether a string contains neither escapes nor control characters.
func isPlain(text []byte) bool {
	for _, c := range text {
		if c < ' ' || c == '\\' {
			return false
		}
	}
	return true
}

// duplicateSetThreshold is the field count from which a set finds duplicates faster than a linear scan.
const duplicateSetThreshold = 16

// skipObject validates and discards an object. Duplicate names are errors, because parsers disagree on their meaning.
func (r *reader) skipObject() {
	if !r.enter() {
		return
	}
	base, fieldCount, longest := len(r.keys), 0, 0
	var set map[string]struct{}
	for ; r.scanField(); fieldCount++ {
		name := r.name
		longest = max(longest, len(name))
		duplicate := false
		if set != nil {
			_, duplicate = set[string(name)]
			set[string(name)] = struct{}{}
		} else {
			for _, other := range r.keys[base:] {
				duplicate = duplicate || bytes.Equal(other, name)
			}
			r.keys = append(r.keys, name)
			if len(r.keys)-base == duplicateSetThreshold {
				set = make(map[string]struct{}, 2*duplicateSetThreshold)
				for _, other := range r.keys[base:] {
					set[string(other)] = struct{}{}
				}
			}
		}
		if duplicate {
			r.fail("the name \"" + excerpt(name) + "\" appears twice in an object")
			return
		}
		r.skip()
	}
	if r.err == nil {
		r.keys = r.keys[:base]
	}
	r.fieldCount, r.longestName = fieldCount, longest
}

// number reads a number by JSON's grammar and returns its text.
func (r *reader) number() []byte {
	start := r.pos
	if r.at('-') {
		r.pos++
	}
	switch {
	case r.at('0'):
		r.pos++
	case !r.skipDigits():
		r.fail("a number needs a digit")
		return nil
	}
	if r.at('.') {
		r.pos++
		if !r.skipDigits() {
			r.fail("a number needs a digit after its point")
			return nil
		}
	}
	if r.at('e') || r.at('E') {
		r.pos++
		if r.at('+') || r.at('-') {
			r.pos++
		}
		if !r.skipDigits() {
			r.fail("a number needs a digit in its exponent")
			return nil
		}
	}
	return r.data[start:r.pos]
}

func (r *reader) at(c byte) bool { return r.pos < len(r.data) && r.data[r.pos] == c }

func (r *reader) skipDigits() bool {
	start := r.pos
	for r.pos < len(r.data) && r.data[r.pos] >= '0' && r.data[r.pos] <= '9' {
		r.pos++
	}
	return r.pos > start
}

// stringOrNumber reads a string or a number as JSON text.
func (r *reader) stringOrNumber() JSON {
	if c := r.peek(); c != '"' && c != '-' && (c < '0' || c > '9') {
		if r.err == nil {
			r.wrongType("a string or a number")
		}
		return nil
	}
	value := r.raw()
	if len(value) > 0 && value[0] != '"' {
		// PostgreSQL cannot compare a number beyond these bounds.
		_, exponent, _ := bytes.Cut(bytes.ToLower(value), []byte{'e'})
		if len(value) > 1000 || len(bytes.TrimLeft(exponent, "+-0")) > 3 {
			r.violate("must be a number with at most 1000 characters and an exponent from -999 to 999")
		}
	}
	return value
}
