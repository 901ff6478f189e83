package pattern

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Flags change how a pattern is read.
type Flags uint8

// Pattern flags. A pattern can also set them inline with the letters i, m, s, x and d, as in (?i).
const (
	FoldCase  Flags = 1 << iota // i: ASCII letters match in both cases
	MultiLine                   // m: ^ and $ match at each line
	DotAll                      // s: the dot matches line breaks
	Comments                    // x: ignore white space and #comments
	unixLines                   // d: only \n is a line break
)

const (
	maxDepth  = 200 // nesting depth of groups and classes
	maxRepeat = 1 << 30
)

// parser holds the state of the recursive descent parser for patterns.
type parser struct {
	src    string
	pos    int
	flags  Flags
	groups int
	names  map[string]int
	depth  int
}

// syntaxError describes an invalid pattern.
type syntaxError string

func (e syntaxError) Error() string { return string(e) }

// fail panics with a syntax error, which parse recovers.
func (p *parser) fail(format string, args ...any) {
	panic(syntaxError(fmt.Sprintf("position %d: ", p.pos+1) + fmt.Sprintf(format, args...)))
}

// parse returns the syntax tree of src, and the parser, which holds the count and names of the capturing groups.
func parse(src string, flags Flags) (t *tree, p *parser, err error) {
	p = &parser{src: src, flags: flags, names: map[string]int{}}
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(syntaxError)
			if !ok {
				panic(r)
			}
			err = e
		}
	}()
	t = p.alternation()
	if p.pos < len(src) {
		p.fail("there is no group for this ')' to close")
	}
	return t, p, nil
}

func (p *parser) hasFlag(f Flags) bool { return p.flags&f != 0 }
func (p *parser) hasMore() bool        { return p.pos < len(p.src) }

// peek returns the next character without consuming it, or -1 at the end.
func (p *parser) peek() rune {
	if !p.hasMore() {
		return -1
	}
	r, _ := utf8.DecodeRuneInString(p.src[p.pos:])
	return r
}

// next consumes and returns the next character. It fails at the end of the pattern.
func (p *parser) next() rune {
	if !p.hasMore() {
		p.fail("unexpected end of pattern")
	}
	r, size := utf8.DecodeRuneInString(p.src[p.pos:])
	p.pos += size
	return r
}

// accept consumes s if the remaining input starts with it.
func (p *parser) accept(s string) bool {
	if strings.HasPrefix(p.src[p.pos:], s) {
		p.pos += len(s)
		return true
	}
	return false
}

// skip skips white space and comments if the Comments flag is set.
func (p *parser) skip() {
	if !p.hasFlag(Comments) {
		return
	}
	for p.hasMore() {
		switch c := p.peek(); {
		case isSpace(c):
			p.pos++
		case c == '#':
			for p.hasMore() && !isLineBreak(p.peek()) {
				p.next()
			}
		default:
			return
		}
	}
}

// alternation parses branches separated by |.
func (p *parser) alternation() *tree {
	if p.depth++; p.depth > maxDepth {
		p.fail("groups nest deeper than %d", maxDepth)
	}
	flags := p.flags
	parts := []*tree{p.concat()}
	for p.accept("|") {
		parts = append(parts, p.concat())
	}
	p.flags = flags
	p.depth--
	if len(parts) == 1 {
		return parts[0]
	}
	return &tree{kind: kindAlternation, parts: parts}
}

// concat parses a sequence of quantified atoms up to |, ) or the end.
func (p *parser) concat() *tree {
	t := &tree{kind: kindConcat}
	for {
		p.skip()
		if c := p.peek(); c == -1 || c == '|' || c == ')' {
			return t
		}
		if p.accept(`\Q`) {
			p.quoted(t)
			continue
		}
		if atom := p.atom(); atom != nil {
			t.parts = append(t.parts, p.quantifiers(atom))
		}
	}
}

// quoted parses literal text up to \E. A following quantifier applies to its last character.
func (p *parser) quoted(t *tree) {
	text, _, found := strings.Cut(p.src[p.pos:], `\E`)
	p.pos += len(text)
	if found {
		p.pos += 2
	}
	for _, r := range text {
		t.parts = append(t.parts, p.literalNode(r))
	}
	if last := len(t.parts) - 1; text != "" {
		t.parts[last] = p.quantifiers(t.parts[last])
	}
}

// literalNode returns a node that matches r, ignoring case if that flag is set.
func (p *parser) literalNode(r rune) *tree {
	return &tree{kind: kindSet, set: singleChar(r, p.hasFlag(FoldCase))}
}

// quantifiers parses the quantifiers after an atom.
func (p *parser) quantifiers(t *tree) *tree {
	for {
		p.skip()
		low, high := 0, unbounded
		switch {
		case p.accept("*"):
		case p.accept("+"):
			low = 1
		case p.accept("?"):
			high = 1
		case p.accept("{"):
			low, high = p.parseRepeatBounds()
		default:
			return t
		}
		t = &tree{kind: kindRepeat, parts: []*tree{t}, min: low, max: high}
		switch {
		case p.accept("?"):
			t.lazy = true
		case p.accept("+"):
			t = &tree{kind: kindAtomic, parts: []*tree{t}}
		}
		if c := p.peek(); c == '*' || c == '+' || c == '?' {
			p.fail("there is nothing for the quantifier %q to repeat", c)
		}
	}
}

// parseRepeatBounds parses the counts in {n}, {n,} or {n,m}.
func (p *parser) parseRepeatBounds() (low, high int) {
	low = p.parseRepeatCount()
	high = low
	if p.accept(",") {
		high = unbounded
		if isDigit(p.peek()) {
			high = p.parseRepeatCount()
		}
	}
	if !p.accept("}") {
		p.fail("a repetition is written {n}, {n,} or {n,m}")
	}
	if high >= 0 && high < low {
		p.fail("the repetition {%d,%d} ends before it begins", low, high)
	}
	return low, high
}

// parseRepeatCount parses one decimal count of a repetition.
func (p *parser) parseRepeatCount() int {
	if !isDigit(p.peek()) {
		p.fail("a repetition is written {n}, {n,} or {n,m}")
	}
	n := 0
	for isDigit(p.peek()) {
		if n = n*10 + int(p.next()-'0'); n > maxRepeat {
			p.fail("a repetition of more than %d", maxRepeat)
		}
	}
	return n
}

// atom parses one character, class, group, escape or anchor, without its quantifier.
func (p *parser) atom() *tree {
	switch c := p.next(); c {
	case '(':
		return p.group()
	case '[':
		return &tree{kind: kindSet, set: p.class()}
	case '.':
		return &tree{kind: kindSet, set: p.dotSet()}
	case '^':
		if p.hasFlag(MultiLine) {
			return &tree{kind: kindAssert, assert: assertLineStart}
		}
		return &tree{kind: kindAssert, assert: assertStart}
	case '$':
		if p.hasFlag(MultiLine) {
			return &tree{kind: kindAssert, assert: assertLineEnd}
		}
		return &tree{kind: kindAssert, assert: assertLastLine}
	case '*', '+', '?':
		p.pos--
		p.fail("there is nothing for the quantifier %q to repeat", c)
	case '{':
		p.pos--
		p.fail("there is nothing for the repetition to repeat; a brace itself is written \\{")
	case '\\':
		return p.escape()
	default:
		return p.literalNode(c)
	}
	return nil
}

// dotSet returns the characters that a dot matches under the current flags.
func (p *parser) dotSet() *set {
	switch {
	case p.hasFlag(DotAll):
		return newSet(func(rune) bool { return true })
	case p.hasFlag(unixLines):
		return newSet(func(r rune) bool { return r != '\n' })
	}
	return newSet(func(r rune) bool { return !isLineBreak(r) })
}

// property parses the name after \p or \P.
func (p *parser) property(negative bool) *set {
	name := string(p.next())
	if name == "{" {
		var found bool
		if name, _, found = strings.Cut(p.src[p.pos:], "}"); !found {
			p.fail("a property is written \\p{name}")
		}
		p.pos += len(name) + 1
	}
	s := propertySet(name)
	if s == nil {
		p.fail("there is no property %q", name)
	}
	if negative {
		return complement(s)
	}
	return s
}

// propertySet returns the set for \p{name}, or nil if the name is unknown.
func propertySet(name string) *set {
	if key, value, ok := strings.Cut(name, "="); ok {
		switch strings.ToLower(key) {
		case "sc", "script":
			return scriptSet(value)
		case "gc", "general_category":
			return categorySet(value)
		}
		return nil
	}
	if f, ok := namedClasses[name]; ok {
		return newSet(f)
	}
	if s := categorySet(name); s != nil {
		return s
	}
	if rest, ok := strings.CutPrefix(name, "Is"); ok {
		if f, ok := binaryProperties[strings.ToUpper(rest)]; ok {
			return newSet(f)
		}
		if s := categorySet(rest); s != nil {
			return s
		}
		return scriptSet(rest)
	}
	return nil
}

// categorySet returns the set for a Unicode general category, or nil.
func categorySet(name string) *set {
	if t, ok := unicode.Categories[name]; ok {
		return rangeTableSet(t)
	}
	return nil
}

// scriptSet returns the set for a Unicode script, or nil.
func scriptSet(name string) *set {
	for script, t := range unicode.Scripts {
		if strings.EqualFold(script, name) {
			return rangeTableSet(t)
		}
	}
	return nil
}
