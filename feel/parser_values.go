package feel

import (
	"fmt"
	"strings"
)

// value = terminal { .name | [filter] }
func (p *parser) value() (node, bool) { return p.memoize(ruleValue, (*parser).anyValue) }

func (p *parser) anyValue() (node, bool) {
	x, ok := p.terminal()
	if !ok {
		return nil, false
	}
	for i := 0; ; i++ {
		if i > maxPostfixes {
			p.abort(fmt.Sprintf("at most %d names and filters after one value", maxPostfixes))
			return nil, false
		}
		end := p.pos
		p.skipSpace()
		switch p.peek() {
		case '.':
			p.pos++
			p.skipSpace()
			if key, ok := p.property(); ok {
				x = &pathNode{x, key}
				continue
			}
		case '[':
			p.pos++
			p.skipSpace()
			if filter, ok := p.expression(); ok && p.accept("]") {
				x = &filterNode{x, filter}
				continue
			}
		default:
			p.noteExpected("an operator")
		}
		p.pos = end
		return x, true
	}
}

// terminal = temporal | call | variable | literal | ? | function | ( expression )
func (p *parser) terminal() (node, bool) {
	p.work++
	start := p.pos
	c := p.peek()
	switch {
	case c == '(':
		return p.parenthesized()
	case c == '"':
		s, ok := p.rawString()
		return &literalNode{value: String(unescape(s))}, ok
	case c == '[':
		return p.list()
	case c == '{':
		return p.contextLiteral()
	case c >= '0' && c <= '9', c == '-', c == '.':
		return p.number()
	case c == '?':
		p.pos++
		return &inputNode{}, true
	case c == '@':
		p.pos++
		p.skipSpace()
		s, ok := p.rawString()
		if !ok {
			p.pos = start
			return nil, false
		}
		return temporalLiteral("@", s), true
	}
	for _, try := range namedTerminals {
		if n, ok := try(p); ok {
			return n, true
		}
		p.pos = start
	}
	p.noteExpected("a value")
	return nil, false
}

var namedTerminals []func(*parser) (node, bool)

func init() {
	namedTerminals = []func(*parser) (node, bool){
		(*parser).temporal, (*parser).call, (*parser).variable, (*parser).keywordLiteral, (*parser).function,
	}
}

func (p *parser) parenthesized() (node, bool) {
	start := p.pos
	p.pos++
	p.skipSpace()
	if n, ok := p.expression(); ok && p.acceptClosing(")") {
		return n, true
	}
	p.pos = start
	return nil, false
}

// acceptClosing is like accept but leaves trailing white space.
func (p *parser) acceptClosing(text string) bool {
	start := p.pos
	p.skipSpace()
	if p.token(text) {
		return true
	}
	p.pos = start
	return false
}

func (p *parser) keywordLiteral() (node, bool) {
	for _, k := range [...]struct {
		text  string
		value Value
	}{{"null", Null}, {"true", valueTrue}, {"false", valueFalse}} {
		if strings.HasPrefix(p.src[p.pos:], k.text) {
			p.pos += len(k.text)
			return &literalNode{value: k.value}, true
		}
	}
	return nil, false
}

func (p *parser) number() (node, bool) {
	i := p.pos
	if p.src[i] == '-' {
		i++
	}
	whole := i
	for i < len(p.src) && p.src[i] >= '0' && p.src[i] <= '9' {
		i++
	}
	digits := i > whole
	if i+1 < len(p.src) && p.src[i] == '.' && p.src[i+1] >= '0' && p.src[i+1] <= '9' {
		for i++; i < len(p.src) && p.src[i] >= '0' && p.src[i] <= '9'; i++ {
		}
		digits = true
	}
	if !digits {
		p.noteExpected("a value")
		return nil, false
	}
	text := p.src[p.pos:i]
	v, err := ParseNumber(text)
	if err != nil {
		p.abort("a number of fewer digits")
		return nil, false
	}
	p.pos = i
	return &literalNode{value: v}, true
}

func (p *parser) temporal() (node, bool) {
	for _, kind := range [...]string{"duration", "date and time", "date", "time"} {
		if !strings.HasPrefix(p.src[p.pos:], kind) {
			continue
		}
		start := p.pos
		p.pos += len(kind)
		if p.quietly(func() bool { return p.accept("(") && p.peek() == '"' }) {
			if s, ok := p.rawString(); ok && p.acceptClosing(")") {
				return temporalLiteral(kind, s), true
			}
		}
		p.pos = start
		return nil, false
	}
	return nil, false
}

// temporalLiteral converts a temporal literal at parse time. An invalid literal becomes null.
func temporalLiteral(kind, text string) node {
	v, ok := parseTemporalLiteral(kind, text)
	if !ok {
		v = Null
	}
	return &literalNode{value: v, text: temporalSource(kind, text)}
}

func temporalSource(kind, text string) string {
	if kind == "@" {
		return `@"` + text + `"`
	}
	return kind + `("` + text + `")`
}

func (p *parser) list() (node, bool) {
	start := p.pos
	p.pos++
	p.skipSpace()
	n := &listNode{}
	for {
		item, ok := p.expression()
		if !ok {
			if len(n.items) == 0 {
				break
			}
			p.pos = start
			return nil, false
		}
		n.items = append(n.items, item)
		if !p.accept(",") {
			break
		}
	}
	if !p.acceptClosing("]") {
		p.pos = start
		return nil, false
	}
	return n, true
}

func (p *parser) contextLiteral() (node, bool) {
	start := p.pos
	p.pos++
	p.skipSpace()
	n := &contextNode{}
	for p.peek() != '}' {
		key, ok := p.entryKey()
		if !ok || !p.accept(":") {
			p.pos = start
			return nil, false
		}
		x, ok := p.expression()
		if !ok {
			p.pos = start
			return nil, false
		}
		n.entries = append(n.entries, entryNode{key, x})
		if !p.accept(",") {
			break
		}
		if p.peek() == '}' {
			p.noteExpected("the name of an entry")
			p.pos = start
			return nil, false
		}
	}
	if !p.acceptClosing("}") {
		p.pos = start
		return nil, false
	}
	return n, true
}

func (p *parser) variable() (node, bool) {
	names, ok := p.qualifiedName()
	return &refNode{names}, ok
}

func joinNames(names []string) string { return strings.Join(names, ".") }
