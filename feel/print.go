package feel

import (
	"strings"
)

// printer formats a syntax tree, adding parentheses where precedence requires them.
type printer struct{ strings.Builder }

type precedence uint8

const (
	levelLowest precedence = iota // if, for, some, every, function
	levelOr
	levelAnd
	levelComparison
	levelSum
	levelProduct
	levelPower
	levelNegation
	levelValue
	levelAtom // forces parentheses
)

func (p *printer) text(parts ...string) {
	for _, s := range parts {
		p.WriteString(s)
	}
}

func (p *printer) node(n node, at precedence) {
	if precedenceOf(n) < at {
		p.text("(")
		p.unparenthesized(n)
		p.text(")")
		return
	}
	p.unparenthesized(n)
}

func precedenceOf(n node) precedence {
	switch n := n.(type) {
	case *ifNode, *iterationNode:
		return levelLowest
	case *chainNode:
		return operandLevel(n.links[0].op) - 1
	case *instanceOfNode:
		if beginsTypeName[n.name] {
			return levelAnd // a following `and` would be read as part of the name
		}
		return levelComparison
	case *comparisonNode, *betweenNode, *inNode, *inputTestNode, *inputRangeNode:
		return levelComparison
	case *negateNode:
		return levelNegation
	case *functionNode:
		return levelLowest // the body extends as far right as possible
	case *literalNode:
		if n.text == "" && n.value.kind == KindNumber && n.value.sign() < 0 {
			return levelNegation
		}
	}
	return levelValue
}

// operandLevel returns the minimum precedence of op's operands.
func operandLevel(op operator) precedence {
	switch op {
	case opOr:
		return levelAnd
	case opAnd:
		return levelComparison
	case opAdd, opSubtract:
		return levelProduct
	case opMultiply, opDivide:
		return levelPower
	}
	return levelNegation
}

func (p *printer) unparenthesized(n node) {
	switch n := n.(type) {
	case *literalNode:
		p.literal(n)
	case *inputNode:
		p.text("?")
	case *listNode:
		p.text("[")
		p.separated(n.items)
		p.text("]")
	case *contextNode:
		p.context(n)
	case *rangeNode:
		p.rangeOf(n)
	case *refNode:
		p.names(n.names)
	case *pathNode:
		p.node(n.x, levelValue)
		p.text(".", printedName(n.key))
	case *filterNode:
		p.node(n.x, levelValue)
		p.text("[")
		p.node(n.filter, levelLowest)
		p.text("]")
	case *callNode:
		p.call(n)
	case *functionNode:
		p.function(n)
	default:
		p.operation(n)
	}
}

func (p *printer) operation(n node) {
	switch n := n.(type) {
	case *chainNode:
		l := operandLevel(n.links[0].op)
		p.node(n.first, l)
		for _, k := range n.links {
			p.text(" ", k.op.String(), " ")
			p.node(k.x, l)
		}
	case *negateNode:
		p.text("-")
		p.node(n.x, levelValue)
	case *comparisonNode:
		p.node(n.x, levelSum)
		p.text(" ", n.op.String(), " ")
		p.node(n.y, levelSum)
	case *betweenNode:
		var low printer
		low.node(n.low, levelSum)
		if strings.HasPrefix(low.String(), "(") {
			p.node(n.x, levelAtom) // `a between (` would begin a call
		} else {
			p.node(n.x, levelSum)
		}
		p.text(" between ", low.String())
		p.text(" and ")
		p.node(n.high, levelSum)
	case *inNode:
		p.node(n.x, levelSum)
		if endsInBoolean(n.test) {
			p.text(" in ")
			p.tests(n.test)
			return
		}
		p.text(" in (")
		p.tests(n.test)
		p.text(")")
	case *instanceOfNode:
		p.node(n.x, levelSum)
		p.text(" instance of ", n.name)
	default:
		p.control(n)
	}
}

// endsInBoolean reports whether n ends with a boolean literal that is compared with the input. That reading applies
// only at the end of the source, so parentheses would change it.
func endsInBoolean(n node) bool {
	for {
		switch t := n.(type) {
		case *inputTestNode:
			return t.op == opEqual
		case *unaryTestNode:
			n = t.x
		case *inNode:
			n = t.test
		case *chainNode:
			n = t.links[len(t.links)-1].x
		case *ifNode:
			n = t.otherwise
		case *iterationNode:
			n = t.inner
		case *functionNode:
			if n = t.body; n == nil {
				return false
			}
		default:
			return false
		}
	}
}

func (p *printer) control(n node) {
	switch n := n.(type) {
	case *ifNode:
		p.text("if ")
		p.node(n.condition, levelLowest)
		p.text(" then ")
		p.node(n.then, levelLowest)
		p.text(" else ")
		p.node(n.otherwise, levelLowest)
	case *iterationNode:
		p.iteration(n)
	case *spanNode:
		p.node(n.start, levelSum)
		p.text("..")
		p.node(n.end, levelSum)
	default:
		p.tests(n)
	}
}

func (p *printer) tests(n node) {
	switch n := n.(type) {
	case *oneOfNode:
		for i, t := range n.tests {
			if i > 0 {
				p.text(", ")
			}
			p.tests(t)
		}
	case *notNode:
		p.text("not(")
		p.tests(n.x)
		p.text(")")
	case *unaryTestNode:
		p.node(n.x, levelLowest)
	case *inputTestNode:
		if n.op != opEqual {
			p.text(n.op.String(), " ")
		}
		p.node(n.operand, levelSum)
	case *inputRangeNode:
		p.rangeOf(n.r)
	default:
		p.node(n, levelLowest)
	}
}

func (p *printer) iteration(n *iterationNode) {
	p.text([...]string{"for ", "some ", "every "}[n.kind])
	for i, it := range n.over {
		if i > 0 {
			p.text(", ")
		}
		p.text(printedName(it.name), " in ")
		if _, ok := it.list.(*spanNode); ok {
			p.unparenthesized(it.list)
		} else {
			p.node(it.list, levelValue)
		}
	}
	p.text([...]string{" return ", " satisfies ", " satisfies "}[n.kind])
	p.node(n.inner, levelLowest)
}

func (p *printer) literal(n *literalNode) {
	switch {
	case n.text != "":
		p.text(n.text)
	case n.value.kind == KindString:
		p.text(`"`, escape(n.value.text()), `"`)
	case n.value.kind == KindNumber:
		p.text(plainNumber(n.value))
	default:
		p.text(n.value.String())
	}
}

// escape returns the inverse of unescape. A character after a backslash cannot be escaped, so a quote there reuses that
// backslash and other characters are written literally.
func escape(s string) string {
	var out strings.Builder
	for i := 0; i < len(s); i++ {
		after := i > 0 && s[i-1] == '\\'
		switch c := s[i]; {
		case c == '\\' && i+1 < len(s) && s[i+1] == '"' && after:
			out.WriteByte(c)
		case c == '\\':
			out.WriteString(`\\`)
		case c == '"' && !after:
			out.WriteString(`\"`)
		case after || strings.IndexByte("\n\r\t\b\f", c) < 0:
			out.WriteByte(c)
		default:
			out.WriteByte('\\')
			out.WriteByte("nrtbf"[strings.IndexByte("\n\r\t\b\f", c)])
		}
	}
	return out.String()
}

// plainNumber writes a number without exponent.
func plainNumber(v Value) string {
	if v.isSmall() && v.aux == 0 {
		return v.numberText()
	}
	d, _ := v.AsNumber()
	return d.Text('f')
}

func (p *printer) separated(nodes []node) {
	for i, n := range nodes {
		if i > 0 {
			p.text(", ")
		}
		p.node(n, levelLowest)
	}
}

func (p *printer) context(n *contextNode) {
	p.text("{")
	for i, e := range n.entries {
		if i > 0 {
			p.text(", ")
		}
		p.text(printedKey(e.key), ": ")
		p.node(e.value, levelLowest)
	}
	p.text("}")
}

func (p *printer) rangeOf(r *rangeNode) {
	open, closing := "(", ")"
	if r.startClosed {
		open = "["
	}
	if r.endClosed {
		closing = "]"
	}
	p.text(open)
	p.node(r.start, levelSum)
	p.text("..")
	p.node(r.end, levelSum)
	p.text(closing)
}

func (p *printer) names(names []string) {
	for i, s := range names {
		if i > 0 {
			p.text(".")
		}
		p.text(printedName(s))
	}
}

func (p *printer) call(n *callNode) {
	if n.receiver != nil {
		p.names(n.receiver)
		p.text(".", printedName(n.name))
	} else {
		p.text(callableName(n.name))
	}
	p.text("(")
	for i, e := range n.named {
		if i > 0 {
			p.text(", ")
		}
		p.text(callableName(e.key), ": ")
		p.argument(e.value)
	}
	for i, x := range n.args {
		if i > 0 {
			p.text(", ")
		}
		p.argument(x)
	}
	p.text(")")
}

// argument writes a call argument. A range test needs parentheses there to differ from a range value.
func (p *printer) argument(n node) {
	if isRangeTest(n) {
		p.node(n, levelAtom)
		return
	}
	p.node(n, levelLowest)
}

// isRangeTest reports whether n consists of a single range test.
func isRangeTest(n node) bool {
	for {
		switch t := n.(type) {
		case *inputRangeNode:
			return true
		case *unaryTestNode:
			n = t.x
		case *oneOfNode:
			if len(t.tests) != 1 {
				return false
			}
			n = t.tests[0]
		default:
			return false
		}
	}
}

func (p *printer) function(n *functionNode) {
	p.text("function(")
	for i, s := range n.params {
		if i > 0 {
			p.text(", ")
		}
		p.text(callableName(s))
	}
	p.text(") ")
	if e := n.external; e != nil {
		p.text(`external {java: {class: "`, e.class, `", method signature: "`, printedName(e.method), "(",
			strings.Join(e.types, ", "), `)"}}`)
		return
	}
	p.node(n.body, levelLowest)
}

func isIdentifier(s string) bool {
	q := parser{src: s}
	return s != "" && q.identifierEnd(0) == len(s)
}

// beginsFunctionName holds names that a following `and` or `or` would turn into a function name, such as date and time.
var beginsFunctionName = map[string]bool{"date": true, "years": true, "get": true}

// beginsTypeName holds the first words of multi-word type names.
var beginsTypeName = map[string]bool{"date": true, "years": true, "days": true}

// keywords are contextual: unlike reserved words, they may be used as names.
var keywords = map[string]bool{
	"if":       true,
	"for":      true,
	"some":     true,
	"every":    true,
	"between":  true,
	"instance": true,
	"of":       true,
	"not":      true,
	"external": true,
}

// printedName writes a name, in backticks if it needs them.
func printedName(s string) string {
	if isIdentifier(s) && !beginsFunctionName[s] && !keywords[s] || s == "time offset" {
		return s
	}
	return "`" + s + "`"
}

// callableName writes the name of a function or parameter, which may have several words.
func callableName(s string) string {
	q := parser{src: s}
	if _, ok := q.spacedIdentifier(); ok && q.pos == len(s) || isIdentifier(s) || contains(reservedFunctionNames, s) {
		return s
	}
	return "`" + s + "`"
}

// printedKey writes the name of an entry: plain, as a string, or in backticks.
func printedKey(s string) string {
	switch {
	case isIdentifier(s):
		return s
	case !strings.Contains(s, `"`) && !strings.HasSuffix(s, `\`):
		return `"` + s + `"`
	case !strings.Contains(s, "`"):
		return "`" + s + "`"
	}
	return `"` + s + `"`
}
