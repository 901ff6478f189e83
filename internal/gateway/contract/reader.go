package contract

import (
	"bytes"
	"fmt"
	"strconv"
	"unicode/utf8"
)

// maxDepth bounds how deep arrays and objects nest.
const maxDepth = 1000

// reader is a single-pass JSON decoder and validator. A syntax error sets err, after which all methods return zero
// values. A contract violation is recorded and the value skipped, so one pass finds all violations.
type reader struct {
	data        []byte
	pos         int
	depth       int
	name        []byte // name of the current field
	first       bool   // an object or array was just opened
	path        []pathSegment
	invalid     ValidationError
	err         *SyntaxError
	keys        [][]byte // field names of the free-form objects being skipped, innermost last
	fieldCount  int      // number of fields in the last skipped object
	longestName int      // length in bytes of its longest field name

	// rejectsEmptyIn makes a filter field with no operator, or only an empty $in, a violation. Batch operations set it,
	// because ignoring the field would apply them to more entities than the caller selected.
	rejectsEmptyIn bool
}

// pathSegment is a field name or array index in the path to the current value.
type pathSegment struct {
	name  []byte
	index int
}

// decodable is a request type of the contract.
type decodable interface{ decode(*reader) }

// Decode parses and validates data into v. Free-form JSON in v points into data, which must not change afterwards. The
// error is a *SyntaxError or a *ValidationError.
func Decode(data []byte, v decodable) error {
	r := reader{data: data}
	r.decodeDocument(v)
	if r.err != nil && r.err != errTooManyViolations {
		return r.err
	}
	return r.invalid.Err()
}

func (r *reader) decodeDocument(v decodable) {
	if at, ok := firstInvalidUTF8(r.data); !ok {
		r.pos = at
		r.fail("the body is not valid UTF-8")
		return
	}
	r.path = make([]pathSegment, 0, 8)
	if r.peek() == 'n' && r.null() {
		// Some clients send null instead of an empty object.
		r.expectEnd()
		r.data, r.pos = []byte("{}"), 0
	}
	v.decode(r)
	r.expectEnd()
}

func (r *reader) expectEnd() {
	if r.err == nil && r.peek() != 0 {
		r.fail("expected the end of the body, found " + r.describeNext())
	}
}

func firstInvalidUTF8(data []byte) (int, bool) {
	if utf8.Valid(data) {
		return 0, true
	}
	for i := 0; i < len(data); {
		c, size := utf8.DecodeRune(data[i:])
		if c == utf8.RuneError && size == 1 {
			return i, false
		}
		i += size
	}
	return 0, true
}

// fail records a syntax error at the current position and stops decoding.
func (r *reader) fail(message string) {
	if r.err != nil {
		return
	}
	at := min(r.pos, len(r.data))
	before := r.data[:at]
	line := bytes.Count(before, []byte{'\n'}) + 1
	column := utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1
	r.err = &SyntaxError{Message: message, Line: line, Column: column}
	r.pos = len(r.data)
}

// errTooManyViolations stops decoding after maxViolations.
var errTooManyViolations = &SyntaxError{Message: "too many violations"}

// violate records a violation at the current path.
func (r *reader) violate(message string) { r.addViolation(nil, message) }

func (r *reader) addViolation(field []byte, message string) {
	if r.err != nil {
		return
	}
	r.invalid.add(Violation{Path: r.formatPath(field), Message: message})
	if r.invalid.Truncated {
		r.err, r.pos = errTooManyViolations, len(r.data)
	}
}

// violateAt records a violation at a field of the object that was just read.
func (r *reader) violateAt(field, message string) { r.addViolation([]byte(field), message) }

func (r *reader) formatPath(field []byte) string {
	var b []byte
	for _, s := range r.path {
		if s.name == nil {
			b = append(b, '[')
			b = strconv.AppendInt(b, int64(s.index), 10)
			b = append(b, ']')
			continue
		}
		b = appendPathField(b, s.name)
	}
	if field != nil {
		b = appendPathField(b, field)
	}
	return string(b)
}

func appendPathField(b, name []byte) []byte {
	if len(b) > 0 {
		b = append(b, '.')
	}
	return append(b, excerpt(name)...)
}

// excerpt shortens input that an error message quotes.
func excerpt(text []byte) string {
	const limit = 60
	if len(text) <= limit {
		return string(text)
	}
	cut := limit
	for cut > 0 && !utf8.RuneStart(text[cut]) {
		cut--
	}
	return string(text[:cut]) + "…"
}

// peek skips white space and returns the next byte, or 0 at the end.
func (r *reader) peek() byte {
	for r.pos < len(r.data) {
		switch c := r.data[r.pos]; c {
		case ' ', '\t', '\n', '\r':
			r.pos++
		default:
			if c == 0 {
				r.fail("a zero byte is not allowed in JSON")
			}
			return c
		}
	}
	return 0
}

// describeNext describes the next token for an error message.
func (r *reader) describeNext() string {
	switch c := r.peek(); {
	case c == 0:
		return "the end of the body"
	case c == '{':
		return "an object"
	case c == '[':
		return "an array"
	case c == '"':
		return "a string"
	case c == 't' || c == 'f':
		return "a boolean"
	case c == 'n':
		return "null"
	case c == '-' || c >= '0' && c <= '9':
		return "a number"
	default:
		if c < utf8.RuneSelf {
			return strconv.QuoteRune(rune(c))
		}
		char, _ := utf8.DecodeRune(r.data[r.pos:])
		return strconv.QuoteRune(char)
	}
}

// wrongType records that the current value has the wrong type, and skips it.
func (r *reader) wrongType(expected string) {
	what := r.describeNext()
	start := r.pos
	r.skip()
	if r.err != nil {
		return
	}
	if c := r.data[start]; c != '{' && c != '[' && c != 'n' {
		what += " " + excerpt(r.data[start:r.pos])
	}
	r.violate("must be " + expected + ", found " + what)
}

// null consumes a null and reports whether there was one.
func (r *reader) null() bool {
	if r.peek() != 'n' {
		return false
	}
	r.literal("null")
	return r.err == nil
}

func (r *reader) literal(word string) {
	if !bytes.HasPrefix(r.data[r.pos:], []byte(word)) {
		r.fail("expected a JSON value, found an unknown word that begins like " + word)
		return
	}
	r.pos += len(word)
}

// enter consumes an opening bracket or brace and enforces maxDepth.
func (r *reader) enter() bool {
	r.pos++
	r.depth++
	if r.depth > maxDepth {
		r.fail(fmt.Sprintf("arrays and objects may nest %d deep at most", maxDepth))
		return false
	}
	r.first = true
	return true
}

// openObject starts reading an object; iterate with nextField. Any other value is a violation and is skipped.
func (r *reader) openObject() bool {
	if r.peek() != '{' {
		if r.err == nil {
			r.wrongType("an object")
		}
		return false
	}
	if !r.enter() {
		return false
	}
	r.path = append(r.path, pathSegment{})
	return true
}

// nextField advances to the next field and updates name and path. It returns false at the end of the object.
func (r *reader) nextField() bool {
	if !r.scanField() {
		if r.err == nil {
			r.path = r.path[:len(r.path)-1]
		}
		return false
	}
	r.path[len(r.path)-1].name = r.name
	return true
}

// scanField consumes the next field name and colon, or the closing brace, without updating path.
func (r *reader) scanField() bool {
	if r.err != nil {
		return false
	}
	c := r.peek()
	if c == '}' {
		r.pos++
		r.depth--
		r.first = false
		return false
	}
	if !r.first {
		if c != ',' {
			r.fail("expected ',' or '}' after a field, found " + r.describeNext())
			return false
		}
		r.pos++
		c = r.peek()
	}
	r.first = false
	if c != '"' {
		r.fail("expected a field name in double quotes, found " + r.describeNext())
		return false
	}
	r.name = r.scanString()
	if r.err != nil {
		return false
	}
	if bytes.IndexByte(r.name, 0) >= 0 {
		r.fail("a field name must not contain the character U+0000")
		return false
	}
	if r.peek() != ':' {
		r.fail("expected ':' after a field name, found " + r.describeNext())
		return false
	}
	r.pos++
	return true
}

// openArray starts reading an array; iterate with nextItem. Any other value is a violation and is skipped.
func (r *reader) openArray(expected string) bool {
	if r.peek() != '[' {
		if r.err == nil {
			r.wrongType(expected)
		}
		return false
	}
	if !r.enter() {
		return false
	}
	r.path = append(r.path, pathSegment{index: -1})
	return true
}

// nextItem advances to the next element and updates path. It returns false at the end of the array.
func (r *reader) nextItem() bool {
	if !r.scanItem() {
		if r.err == nil {
			r.path = r.path[:len(r.path)-1]
		}
		return false
	}
	r.path[len(r.path)-1].index++
	return true
}

// scanItem consumes the comma before the next element, or the closing bracket, without updating path.
func (r *reader) scanItem() bool {
	if r.err != nil {
		return false
	}
	c := r.peek()
	if c == ']' {
		r.pos++
		r.depth--
		r.first = false
		return false
	}
	if !r.first {
		if c != ',' {
			r.fail("expected ',' or ']' after an element, found " + r.describeNext())
			return false
		}
		r.pos++
		if r.peek() == ']' {
			r.fail("expected another element after ','")
			return false
		}
	}
	r.first = false
	return r.err == nil
}
