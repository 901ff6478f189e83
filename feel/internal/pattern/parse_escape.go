package pattern

import (
	"strconv"
	"strings"
)

// escape parses an escape sequence outside a character class.
func (p *parser) escape() *tree {
	c := p.peek()
	if s, ok := shorthand(c); ok {
		p.next()
		return &tree{kind: kindSet, set: s}
	}
	switch c {
	case 'p', 'P':
		p.next()
		return &tree{kind: kindSet, set: p.property(c == 'P')}
	case 'R':
		p.next()
		crlf := &tree{kind: kindConcat, parts: []*tree{p.literalNode('\r'), p.literalNode('\n')}}
		return &tree{kind: kindAlternation, parts: []*tree{crlf, {kind: kindSet, set: newSet(isVerticalSpace)}}}
	case 'k':
		return p.namedBackref()
	}
	if a, ok := assertionEscapes[c]; ok {
		p.next()
		return &tree{kind: kindAssert, assert: a}
	}
	if c >= '1' && c <= '9' {
		return p.backref()
	}
	return p.literalNode(p.escapedChar())
}

// assertionEscapes maps the letters of escapes such as \A and \b to their assertions.
var assertionEscapes = map[rune]assertion{
	'A': assertStart, 'z': assertEnd, 'Z': assertLastLine, 'b': assertWord, 'B': assertNoWord, 'G': assertSearch,
}

// backref parses the longest group number that refers to an earlier group.
func (p *parser) backref() *tree {
	n := int(p.next() - '0')
	for isDigit(p.peek()) {
		more := n*10 + int(p.peek()-'0')
		if more > p.groups {
			break
		}
		n = more
		p.next()
	}
	return &tree{kind: kindBackref, group: n, fold: p.hasFlag(FoldCase)}
}

// namedBackref parses \k<name>, starting at the k.
func (p *parser) namedBackref() *tree {
	p.next()
	if !p.accept("<") {
		p.fail("the name of a group is written \\k<name>")
	}
	name := p.groupName()
	n, ok := p.names[name]
	if !ok {
		p.fail("there is no group %q before this", name)
	}
	return &tree{kind: kindBackref, group: n, fold: p.hasFlag(FoldCase)}
}

// groupName parses a name and the closing >.
func (p *parser) groupName() string {
	start := p.pos
	for isLetter(p.peek()) || isDigit(p.peek()) && p.pos > start {
		p.next()
	}
	name := p.src[start:p.pos]
	if name == "" || !p.accept(">") {
		p.fail("the name of a group is of letters and digits, and ends with >")
	}
	return name
}

// controlEscapes maps the letters of escapes such as \t to their control characters.
var controlEscapes = map[rune]rune{'t': '\t', 'n': '\n', 'r': '\r', 'f': '\f', 'a': 7, 'e': 0x1B}

// escapedChar reads an escape that stands for one character.
func (p *parser) escapedChar() rune {
	c := p.next()
	if r, ok := controlEscapes[c]; ok {
		return r
	}
	switch c {
	case 'x':
		if p.accept("{") {
			text, _, found := strings.Cut(p.src[p.pos:], "}")
			n, err := strconv.ParseUint(text, 16, 32)
			if !found || err != nil || n > 0x10FFFF {
				p.fail("a character is written \\x{hex digits}")
			}
			p.pos += len(text) + 1
			return rune(n)
		}
		return p.parseHexEscape(2)
	case 'u':
		return p.parseHexEscape(4)
	case '0':
		return p.parseOctalEscape()
	case 'c':
		return p.next() ^ 0x40
	}
	if isLetter(c) {
		p.fail("there is no escape \\%c", c)
	}
	return c
}

// parseHexEscape parses a character code with the given number of hex digits.
func (p *parser) parseHexEscape(digits int) rune {
	if p.pos+digits > len(p.src) {
		p.fail("%d hex digits are expected", digits)
	}
	n, err := strconv.ParseUint(p.src[p.pos:p.pos+digits], 16, 32)
	if err != nil {
		p.fail("%d hex digits are expected", digits)
	}
	p.pos += digits
	return rune(n)
}

// parseOctalEscape parses a character code of up to three octal digits.
func (p *parser) parseOctalEscape() rune {
	n, digits := rune(0), 0
	for digits < 3 && p.peek() >= '0' && p.peek() <= '7' && n*8+p.peek()-'0' <= 0o377 {
		n = n*8 + p.next() - '0'
		digits++
	}
	if digits == 0 {
		p.fail("octal digits are expected")
	}
	return n
}

// group parses a group after its opening parenthesis. It returns nil if the group only sets flags.
func (p *parser) group() *tree {
	if !p.accept("?") {
		p.groups++
		return p.groupBody(&tree{kind: kindGroup, group: p.groups})
	}
	switch {
	case p.accept(":"):
		return p.groupBody(nil)
	case p.accept(">"):
		return p.groupBody(&tree{kind: kindAtomic})
	case p.accept("="):
		return p.groupBody(&tree{kind: kindLookaround})
	case p.accept("!"):
		return p.groupBody(&tree{kind: kindLookaround, negative: true})
	case p.accept("<="):
		return p.requireBoundedWidth(p.groupBody(&tree{kind: kindLookaround, behind: true}))
	case p.accept("<!"):
		return p.requireBoundedWidth(p.groupBody(&tree{kind: kindLookaround, behind: true, negative: true}))
	case p.accept("<"):
		name := p.groupName()
		if _, ok := p.names[name]; ok {
			p.fail("there are two groups %q", name)
		}
		p.groups++
		p.names[name] = p.groups
		return p.groupBody(&tree{kind: kindGroup, group: p.groups})
	}
	return p.flagGroup()
}

// groupBody parses a group's content and closing parenthesis.
func (p *parser) groupBody(t *tree) *tree {
	inner := p.alternation()
	if !p.accept(")") {
		p.fail("a ')' is expected to close the group")
	}
	if t == nil {
		return inner
	}
	t.parts = []*tree{inner}
	return t
}

// requireBoundedWidth returns the lookbehind t, or fails if its match length is unbounded or too large.
func (p *parser) requireBoundedWidth(t *tree) *tree {
	if _, maxWidth := t.parts[0].width(); maxWidth < 0 || maxWidth >= widthLimit {
		p.fail("a lookbehind must have a bounded length")
	}
	return t
}

// flagLetters maps the letters of inline flags, as in (?im), to flags.
var flagLetters = map[rune]Flags{
	'i': FoldCase,
	'm': MultiLine,
	's': DotAll,
	'x': Comments,
	'd': unixLines,
	'u': 0,
	'U': 0,
}

// flagGroup parses (?flags) or (?flags:…).
func (p *parser) flagGroup() *tree {
	flags, off := p.flags, false
	for {
		switch c := p.next(); c {
		case '-':
			off = true
		case ')':
			p.flags = flags
			return nil
		case ':':
			before := p.flags
			p.flags = flags
			t := p.groupBody(nil)
			p.flags = before
			return t
		default:
			f, ok := flagLetters[c]
			if !ok {
				p.fail("there is no kind of group (?%c", c)
			}
			if off {
				flags &^= f
			} else {
				flags |= f
			}
		}
	}
}

// class parses a character class after its opening bracket.
func (p *parser) class() *set {
	if p.depth++; p.depth > maxDepth {
		p.fail("classes nest deeper than %d", maxDepth)
	}
	negative := p.accept("^")
	var all, part *set
	add := func(s *set) {
		if part == nil {
			part = s
		} else {
			part = union(part, s)
		}
	}
	for first := true; ; first = false {
		p.skip()
		switch {
		case !p.hasMore():
			p.fail("a ']' is expected to close the class")
		case p.peek() == ']' && !first:
			p.next()
			p.depth--
			return finishClass(all, part, negative)
		case p.accept("&&"):
			if part != nil {
				all, part = intersectOptional(all, part), nil
			}
		case p.accept("["):
			add(p.class())
		default:
			add(p.classItem())
		}
	}
}

// intersectOptional intersects a and b, ignoring a nil operand.
func intersectOptional(a, b *set) *set {
	if a == nil {
		return b
	}
	if b == nil {
		return a
	}
	return intersection(a, b)
}

// finishClass intersects the last && operand of a class with the earlier ones, and applies negation.
func finishClass(all, part *set, negative bool) *set {
	s := intersectOptional(all, part)
	if s == nil {
		s = newSet(func(rune) bool { return false })
	}
	if negative {
		return complement(s)
	}
	return s
}

// classItem reads a character, a range or a shorthand.
func (p *parser) classItem() *set {
	if p.accept(`\Q`) {
		text, _, found := strings.Cut(p.src[p.pos:], `\E`)
		p.pos += len(text)
		if found {
			p.pos += 2
		}
		return newSet(func(r rune) bool { return strings.ContainsRune(text, r) })
	}
	from, s := p.classChar()
	if s != nil {
		return s
	}
	rest := p.src[p.pos:]
	if !strings.HasPrefix(rest, "-") || strings.HasPrefix(rest, "-]") || strings.HasPrefix(rest, "-[") ||
		strings.HasPrefix(rest, "-&&") {
		return singleChar(from, p.hasFlag(FoldCase))
	}
	p.next()
	to, s := p.classChar()
	if s != nil {
		return union(union(singleChar(from, p.hasFlag(FoldCase)), singleChar('-', false)), s)
	}
	if to < from {
		p.fail("the range %c-%c ends before it begins", from, to)
	}
	return charRange(from, to, p.hasFlag(FoldCase))
}

// classChar parses one character in a class. For an escape such as \d or \p{L} it returns a set instead.
func (p *parser) classChar() (rune, *set) {
	c := p.next()
	if c != '\\' {
		return c, nil
	}
	c = p.peek()
	if s, ok := shorthand(c); ok {
		p.next()
		return 0, s
	}
	if c == 'p' || c == 'P' {
		p.next()
		return 0, p.property(c == 'P')
	}
	return p.escapedChar(), nil
}
