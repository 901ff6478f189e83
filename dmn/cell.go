package dmn

import (
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// simpleTest is an indexable input entry: a list of literals and ranges of one kind.
type simpleTest struct {
	kind   feel.Kind // of string, number, boolean, date, null
	equals []feel.Value
	ranges []bounds
}

// bounds is a range of numbers or dates. A nil end is unbounded.
type bounds struct {
	from, to             *feel.Value
	fromClosed, toClosed bool
}

// parseSimpleTest parses entries such as `"a", "b"`, `null`, `> 5`, `[1..10), 20` or `< date("2026-01-01")`.
func parseSimpleTest(text string) (simpleTest, bool) {
	var s simpleTest
	in := scanner{rest: text}
	for {
		kind, ok := in.test(&s)
		if !ok || s.kind != kind && len(s.equals)+len(s.ranges) > 1 {
			return s, false
		}
		s.kind = kind
		in.skipSpace()
		if in.rest == "" {
			return s, true
		}
		if !in.accept(",") {
			return s, false
		}
	}
}

// scanner reads the text of a cell from left to right.
type scanner struct{ rest string }

func (in *scanner) skipSpace() { in.rest = strings.TrimLeft(in.rest, " \t\r\n") }

// accept skips white space and consumes token if it is next.
func (in *scanner) accept(token string) bool {
	in.skipSpace()
	rest, ok := strings.CutPrefix(in.rest, token)
	if ok {
		in.rest = rest
	}
	return ok
}

// test parses one alternative into s and returns its kind.
func (in *scanner) test(s *simpleTest) (feel.Kind, bool) {
	for _, op := range []string{"<=", ">=", "<", ">"} {
		if !in.accept(op) {
			continue
		}
		v, ok := in.orderable()
		b := bounds{}
		if op[0] == '<' {
			b.to, b.toClosed = &v, op == "<="
		} else {
			b.from, b.fromClosed = &v, op == ">="
		}
		s.ranges = append(s.ranges, b)
		return v.Kind(), ok
	}
	for _, start := range []string{"[", "(", "]"} {
		if in.accept(start) {
			return in.rangeTail(s, start == "[")
		}
	}
	v, ok := in.value()
	s.equals = append(s.equals, v)
	return v.Kind(), ok
}

// rangeTail parses a range after its opening bracket.
func (in *scanner) rangeTail(s *simpleTest, fromClosed bool) (feel.Kind, bool) {
	from, ok1 := in.orderable()
	dots := in.accept("..")
	to, ok2 := in.orderable()
	toClosed := in.accept("]")
	if !toClosed && !in.accept(")") && !in.accept("[") || !ok1 || !ok2 || !dots || from.Kind() != to.Kind() {
		return 0, false
	}
	s.ranges = append(s.ranges, bounds{&from, &to, fromClosed, toClosed})
	return from.Kind(), true
}

// orderable reads a number or a date.
func (in *scanner) orderable() (feel.Value, bool) {
	v, ok := in.value()
	return v, ok && (v.Kind() == feel.KindNumber || v.Kind() == feel.KindDate)
}

// value reads a literal.
func (in *scanner) value() (feel.Value, bool) {
	in.skipSpace()
	switch {
	case in.rest == "":
		return feel.Null, false
	case in.rest[0] == '"':
		return in.text()
	case in.accept("true"):
		return feel.Bool(true), in.atWordEnd()
	case in.accept("false"):
		return feel.Bool(false), in.atWordEnd()
	case in.accept("null"):
		return feel.Null, in.atWordEnd()
	case in.accept("date(\""):
		return in.date()
	}
	return in.number()
}

func (in *scanner) atWordEnd() bool {
	return in.rest == "" || strings.IndexByte(" \t\r\n,", in.rest[0]) >= 0
}

// text reads a string without escapes.
func (in *scanner) text() (feel.Value, bool) {
	end := strings.IndexByte(in.rest[1:], '"')
	if end < 0 || strings.IndexByte(in.rest[1:1+end], '\\') >= 0 {
		return feel.Null, false
	}
	v := feel.String(in.rest[1 : 1+end])
	in.rest = in.rest[end+2:]
	return v, true
}

// date parses a date literal after `date("`.
func (in *scanner) date() (feel.Value, bool) {
	text, rest, ok := strings.Cut(in.rest, "\")")
	if !ok || len(text) > 20 || strings.ContainsAny(text, "\"\\") {
		return feel.Null, false
	}
	e, err := feel.Parse(`date("` + text + `")`)
	if err != nil {
		return feel.Null, false
	}
	in.rest = rest
	v, ok := e.Constant()
	return v, ok && v.Kind() == feel.KindDate
}

// number reads digits with an optional sign and decimals. Two dots are not decimals but the middle of a range.
func (in *scanner) number() (feel.Value, bool) {
	s, i := in.rest, 0
	if s[i] == '-' {
		i++
	}
	digits := func() (n int) {
		for i < len(s) && s[i] >= '0' && s[i] <= '9' {
			i, n = i+1, n+1
		}
		return n
	}
	if digits() == 0 {
		return feel.Null, false
	}
	if i+1 < len(s) && s[i] == '.' && s[i+1] >= '0' && s[i+1] <= '9' {
		i++
		digits()
	}
	if i < len(s) && strings.IndexByte(" \t\r\n,.])[", s[i]) < 0 || i > 34 {
		return feel.Null, false
	}
	v, err := feel.ParseNumber(s[:i])
	in.rest = s[i:]
	return v, err == nil
}
