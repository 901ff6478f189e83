package feel

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// The parser is a scannerless packrat parser: whether `date and time` is one name or a conjunction depends on what
// follows. Each method tries one rule and either consumes a match or returns false. Alternatives are tried in order.
// Memoization keeps parsing linear.

const (
	maxNesting      = 500       // of expressions within expressions
	maxSourceLength = 256 << 10 // bytes
	maxPostfixes    = 1000      // chained .name and [filter] suffixes
)

type parser struct {
	src      string
	pos      int
	nesting  int
	work     int // number of terminals tried
	memo     map[memoKey]memoEntry
	failPos  int // the furthest position at which a rule failed
	expected []string
	quiet    int         // when positive, failures are not recorded
	fatalErr *ParseError // stops parsing
}

const minMemoWork = 8 // rules that try fewer terminals are not memoized

type rule uint8

const (
	ruleExpression rule = iota
	ruleArithmetic
	ruleValue
)

type memoKey struct {
	rule rule
	pos  int
}

type memoEntry struct {
	n   node
	end int
	ok  bool
}

func parse(src string, start func(*parser) (node, bool)) (node, error) {
	p := &parser{src: src}
	if len(src) > maxSourceLength {
		p.abort(fmt.Sprintf("an expression of at most %d bytes", maxSourceLength))
		return nil, p.fatalErr
	}
	if !utf8.ValidString(src) {
		p.pos = invalidByte(src)
		p.abort("text in UTF-8")
		return nil, p.fatalErr
	}
	p.skipSpace()
	n, ok := start(p)
	if ok {
		p.skipSpace()
		if p.pos == len(src) && p.fatalErr == nil {
			return n, nil
		}
		p.noteExpected("an operator", "the end")
	}
	return nil, p.failure()
}

func invalidByte(s string) int {
	for i, r := range s {
		if r == utf8.RuneError {
			if _, size := utf8.DecodeRuneInString(s[i:]); size == 1 {
				return i
			}
		}
	}
	return len(s)
}

// memoize applies a rule and caches its result by position.
func (p *parser) memoize(r rule, try func(*parser) (node, bool)) (node, bool) {
	at := memoKey{r, p.pos}
	if f, ok := p.memo[at]; ok {
		if f.ok {
			p.pos = f.end
		}
		return f.n, f.ok
	}
	work := p.work
	n, ok := try(p)
	if !ok {
		p.pos = at.pos
	}
	if p.work-work < minMemoWork {
		return n, ok
	}
	if p.memo == nil {
		p.memo = make(map[memoKey]memoEntry, 8)
	}
	p.memo[at] = memoEntry{n, p.pos, ok}
	return n, ok
}

// noteExpected records, for the error message, the tokens that would have matched here.
func (p *parser) noteExpected(what ...string) {
	if p.quiet > 0 || p.pos < p.failPos {
		return
	}
	if p.pos > p.failPos {
		p.failPos, p.expected = p.pos, p.expected[:0]
	}
	for _, w := range what {
		if !contains(p.expected, w) {
			p.expected = append(p.expected, w)
		}
	}
}

func contains(list []string, s string) bool {
	for _, x := range list {
		if x == s {
			return true
		}
	}
	return false
}

// abort stops parsing because of a limit or invalid encoding.
func (p *parser) abort(expected string) {
	if p.fatalErr == nil {
		p.fatalErr = p.errorAt(p.pos, expected)
		p.pos = len(p.src)
	}
}

func (p *parser) failure() *ParseError {
	if p.fatalErr != nil {
		return p.fatalErr
	}
	if len(p.expected) == 0 {
		p.expected = []string{"a value"}
	}
	if contains(p.expected, "a value") {
		p.expected = slices.DeleteFunc(p.expected, func(s string) bool { return s == "a name" }) // which is a value too
	}
	what := p.expected[0]
	if last := len(p.expected) - 1; last > 0 {
		what = strings.Join(p.expected[:last], ", ") + " or " + p.expected[last]
	}
	return p.errorAt(p.failPos, what)
}

func (p *parser) errorAt(pos int, expected string) *ParseError {
	before := p.src[:pos]
	line := 1 + strings.Count(before, "\n")
	if i := strings.LastIndexByte(before, '\n'); i >= 0 {
		before = before[i+1:]
	}
	found := p.src[pos:]
	for i, n := 0, 0; i < len(found); n++ {
		if n == 12 {
			found = found[:i] + "…"
			break
		}
		_, size := utf8.DecodeRuneInString(found[i:])
		i += size
	}
	return &ParseError{Line: line, Column: 1 + utf8.RuneCountInString(before), Expected: expected, Found: found}
}

// token consumes text if it is next in the input.
func (p *parser) token(text string) bool {
	if strings.HasPrefix(p.src[p.pos:], text) {
		p.pos += len(text)
		return true
	}
	p.noteExpected(quote(text))
	return false
}

// accept consumes text and the white space around it.
func (p *parser) accept(text string) bool {
	start := p.pos
	p.skipSpace()
	if !p.token(text) {
		p.pos = start
		return false
	}
	p.skipSpace()
	return true
}

func (p *parser) peek() byte {
	if p.pos < len(p.src) {
		return p.src[p.pos]
	}
	return 0
}

// skipSpace skips white space and comments.
func (p *parser) skipSpace() {
	for p.pos < len(p.src) {
		c := p.src[p.pos]
		switch {
		case c == ' ' || c >= '\t' && c <= '\r':
			p.pos++
		case c == '/':
			if !p.comment() {
				return
			}
		case c >= 0x80:
			r, size := utf8.DecodeRuneInString(p.src[p.pos:])
			if !isSpace(r) {
				return
			}
			p.pos += size
		default:
			return
		}
	}
}

func (p *parser) comment() bool {
	rest := p.src[p.pos:]
	switch {
	case strings.HasPrefix(rest, "//"):
		if i := strings.IndexByte(rest, '\n'); i >= 0 {
			p.pos += i + 1
		} else {
			p.pos = len(p.src)
		}
		return true
	case strings.HasPrefix(rest, "/*"):
		i := strings.Index(rest[2:], "*/")
		if i < 0 {
			return false
		}
		p.pos += i + 4
		return true
	}
	return false
}

func isSpace(r rune) bool {
	switch {
	case r == ' ', r >= '\t' && r <= '\r', r == 0x85, r == 0xA0, r == 0x1680, r == 0x180E, r >= 0x2000 && r <= 0x200B,
		r == 0x2028, r == 0x2029, r == 0x202F, r == 0x205F, r == 0x3000, r == 0xFEFF:
		return true
	}
	return false
}
