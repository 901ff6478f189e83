package contract

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// params decodes the path, query and body of a request and collects their violations.
type params struct {
	q         *Request
	invalid   ValidationError
	malformed *SyntaxError
}

func (p *params) err() error {
	if p.malformed != nil {
		return p.malformed
	}
	return p.invalid.Err()
}

func (p *params) violate(in Location, name, message string) {
	p.invalid.add(Violation{In: in, Path: name, Message: message})
}

// pathKey reads a key in the path.
func (p *params) pathKey(name string) int64 {
	return p.checkKey(InPath, name, p.q.Params.PathValue(name))
}

// pathInteger reads an integer from low to high in the path.
func (p *params) pathInteger(name string, low, high int64) int64 {
	text := p.q.Params.PathValue(name)
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < low || n > high {
		p.violate(InPath, name, fmt.Sprintf("must be a whole number from %d to %d, found %s", low, high, quote(text)))
	}
	return n
}

// pathString reads a string path parameter; rule may be nil.
func (p *params) pathString(name string, rule *stringRule) string {
	return p.checkString(InPath, name, p.q.Params.PathValue(name), rule)
}

func (p *params) checkKey(in Location, name, text string) int64 {
	key, ok := parseKey(text)
	if !ok {
		p.violate(in, name, "must be "+keyShape[:strings.IndexByte(keyShape, ',')]+", found "+quote(text))
	}
	return key
}

func (p *params) checkString(in Location, name, text string, rule *stringRule) string {
	if !utf8.ValidString(text) {
		p.violate(in, name, "must be UTF-8")
		return ""
	}
	if violation := rule.violation(text); violation != "" {
		p.violate(in, name, violation)
	}
	return text
}

// query returns a query parameter. A missing required parameter is a violation.
func (p *params) query(name string, required bool) (string, bool) {
	values := p.q.Query[name]
	if len(values) == 0 || values[0] == "" && !required {
		if required {
			p.violate(InQuery, name, "is required")
		}
		return "", false
	}
	return values[0], true
}

func (p *params) queryString(name string, required bool, rule *stringRule) Opt[string] {
	text, ok := p.query(name, required)
	if !ok {
		return Opt[string]{}
	}
	return Some(p.checkString(InQuery, name, text, rule))
}

func queryEnum[T ~string](p *params, name string, required bool, values []string) Opt[T] {
	text, ok := p.query(name, required)
	if !ok {
		return Opt[T]{}
	}
	v, ok := findEnumValue(values, text)
	if !ok {
		p.violate(InQuery, name, "must be one of "+strings.Join(values, ", ")+", found "+quote(text))
	}
	return Some(T(v))
}

func (p *params) queryBool(name string, required bool) Opt[bool] {
	text, ok := p.query(name, required)
	if !ok {
		return Opt[bool]{}
	}
	v, err := strconv.ParseBool(text)
	if err != nil {
		p.violate(InQuery, name, "must be true or false, found "+quote(text))
	}
	return Some(v)
}

func (p *params) queryTime(name string, required bool) Opt[time.Time] {
	text, ok := p.query(name, required)
	if !ok {
		return Opt[time.Time]{}
	}
	// A plus sign that was not escaped arrives as a space.
	t, ok := parseTime(strings.ReplaceAll(text, " ", "+"))
	if !ok {
		p.violate(InQuery, name, "must be "+timeShape+", found "+quote(text))
	}
	return Some(t)
}

// body decodes the request body. A missing optional body counts as an empty object.
func (p *params) body(v decodable, required bool) {
	data := p.q.Body
	if len(bytes.TrimLeft(data, " \t\r\n")) == 0 {
		if required {
			p.malformed = &SyntaxError{Message: "a JSON body is required, found none"}
			return
		}
		data = []byte("{}")
	}
	r := reader{data: data, rejectsEmptyIn: p.q.rejectsEmptyIn}
	r.decodeDocument(v)
	if r.err != nil && r.err != errTooManyViolations {
		p.malformed = r.err
		return
	}
	for _, v := range r.invalid.Violations {
		p.invalid.add(v)
	}
	p.invalid.Truncated = p.invalid.Truncated || r.invalid.Truncated
}
