package dmn

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/tutti-io/tutti/feel"
)

// boxedNames lists the XML names of boxed expressions.
var boxedNames = []string{"literalExpression", "decisionTable", "context", "invocation", "relation", "list",
	"functionDefinition",
	"conditional", "filter", "for", "some", "every"}

// boxedChild returns n's boxed expression, or nil.
func boxedChild(n *node) *node {
	for _, c := range n.children {
		if c.space == spaceDMN && slices.Contains(boxedNames, c.name) {
			return c
		}
	}
	return nil
}

// logic compiles a boxed expression, or returns nil after a problem. at is its location for messages.
func (b *builder) logic(n *node, at string) logic {
	switch n.name {
	case "literalExpression":
		return b.literal(n, at)
	case "decisionTable":
		return b.table(n, at)
	case "context":
		return b.context(n, at)
	case "invocation":
		return b.invocation(n, at)
	case "relation":
		return b.relation(n, at)
	case "list":
		l := &boxedList{}
		for i, c := range n.children {
			if slices.Contains(boxedNames, c.name) && c.space == spaceDMN {
				l.items = append(l.items, b.logic(c, subLocation(at, "item %d", i+1)))
			}
		}
		return l
	case "functionDefinition":
		return b.function(n, at)
	case "conditional":
		return &conditional{b.childLogic(n, "if", at), b.childLogic(n, "then", at), b.childLogic(n, "else", at)}
	case "filter":
		in := b.childLogic(n, "in", at)
		return &filter{in, b.withNames([]string{"item"}, func() logic { return b.childLogic(n, "match", at) })}
	}
	return b.loop(n, at)
}

// loop compiles <for>, <some> and <every>.
func (b *builder) loop(n *node, at string) logic {
	name := n.attr("iteratorVariable")
	if name == "" {
		b.addf(n, subLocation(at, "%s", n.name), "the iterator has no name; add iteratorVariable=\"…\"")
	}
	in := b.childLogic(n, "in", at)
	if n.name == "for" {
		return &iteration{name, in, b.withNames([]string{name, "partial"}, func() logic {
			return b.childLogic(n, "return", at)
		})}
	}
	return &quantifier{name, n.name == "every", in, b.withNames([]string{name}, func() logic {
		return b.childLogic(n, "satisfies", at)
	})}
}

// subLocation appends a part to the location at.
func subLocation(at, format string, args ...any) string {
	part := fmt.Sprintf(format, args...)
	if at == "" {
		return part
	}
	return at + ", " + part
}

// withNames calls compile with additional names in scope.
func (b *builder) withNames(names []string, compile func() logic) logic {
	before := len(b.scope)
	b.scope = append(b.scope, names...)
	l := compile()
	b.scope = b.scope[:before]
	return l
}

// childLogic compiles the boxed expression in the named child.
func (b *builder) childLogic(n *node, name, at string) logic {
	at = subLocation(at, "%s", name)
	c := n.child(name)
	if c == nil {
		b.addf(n, at, "<%s> has no <%s>", n.name, name)
		return nil
	}
	if body := b.requiredBody(c, at); body != nil {
		return b.logic(body, at)
	}
	return nil
}

// requiredBody returns n's boxed expression or reports a problem.
func (b *builder) requiredBody(n *node, at string) *node {
	c := boxedChild(n)
	if c == nil {
		b.addf(n, at, "there is no expression in <%s>", n.name)
	}
	return c
}

func (b *builder) literal(n *node, at string) logic {
	if n.child("importedValues") != nil {
		b.addf(n, at, "values imported from other files are not read; write the value as an expression")
		return nil
	}
	expr := b.expression(n, at)
	if expr == nil {
		return nil
	}
	return &literal{expr}
}

// feelLanguageIDs lists the accepted expressionLanguage values in lower case.
var feelLanguageIDs = []string{"", "feel", "http://www.omg.org/spec/feel/20140401",
	"http://www.omg.org/spec/dmn/20180521/feel/",
	"https://www.omg.org/spec/dmn/20191111/feel/", "https://www.omg.org/spec/dmn/20211108/feel/",
	"https://www.omg.org/spec/dmn/20230324/feel/"}

// expression parses the FEEL text inside n. It returns nil after reporting a problem.
func (b *builder) expression(n *node, at string) *feel.Expression {
	return b.parseFEEL(n, at, b.expressions, feel.Parse)
}

func (b *builder) parseFEEL(
	n *node, at string, seen map[string]parseResult, parse func(string) (*feel.Expression, error),
) *feel.Expression {
	if l := n.attr("expressionLanguage"); !slices.Contains(feelLanguageIDs, strings.ToLower(l)) {
		b.addf(n, at, "the expression language '%s' is not known; expected FEEL", clip(l))
		return nil
	}
	src, line := source(n)
	if src == "" {
		b.addf(n, at, "the expression is empty; expected a FEEL expression (null gives no value)")
		return nil
	}
	p, ok := seen[src]
	if !ok {
		p.expr, p.err = parse(src)
		seen[src] = p
	}
	if p.err != nil {
		where := &node{line: line, parent: n}
		var bad *feel.ParseError
		if errors.As(p.err, &bad) {
			where.line += bad.Line - 1
		}
		b.addf(where, at, "the expression '%s' cannot be parsed: %v", clip(src), p.err)
		return nil
	}
	return p.expr
}

// source returns the text of an expression without the white space around it, and the line of the file it begins in.
func source(n *node) (string, int) {
	t := n.child("text")
	if t == nil {
		return "", n.line
	}
	text := string(t.text)
	trimmed := strings.TrimLeft(text, " \t\r\n")
	return strings.TrimRight(trimmed, " \t\r\n"), t.textLine + strings.Count(text[:len(text)-len(trimmed)], "\n")
}

func (b *builder) context(n *node, at string) logic {
	entries := n.childrenNamed("contextEntry")
	if len(entries) == 0 {
		b.addf(n, at, "the context has no entries")
		return nil
	}
	before := len(b.scope)
	defer func() { b.scope = b.scope[:before] }()
	out := &boxedContext{}
	for i, e := range entries {
		v := e.child("variable")
		here := subLocation(at, "context entry %d", i+1)
		if v != nil {
			here = subLocation(at, "context entry '%s'", clip(v.attr("name")))
			if v.attr("name") == "" {
				b.addf(v, here, "the variable has no name; add name=\"…\"")
			}
		} else if i < len(entries)-1 {
			b.addf(e, here, "the entry has no variable; only the last entry, which gives the result, may go without")
		}
		var l logic
		if body := b.requiredBody(e, here); body != nil {
			l = b.logic(body, here)
		}
		if v == nil {
			out.result = l
			continue
		}
		out.entries = append(out.entries, namedLogic{v.attr("name"), l})
		b.scope = append(b.scope, v.attr("name"))
	}
	return out
}

func (b *builder) relation(n *node, at string) logic {
	out := &relation{}
	for _, c := range n.childrenNamed("column") {
		out.columns = append(out.columns, c.attr("name"))
	}
	for i, row := range n.childrenNamed("row") {
		var cells []logic
		for _, c := range row.children {
			if c.space == spaceDMN && slices.Contains(boxedNames, c.name) {
				cells = append(cells, b.logic(c, subLocation(at, "row %d, column %d", i+1, len(cells)+1)))
			}
		}
		if len(cells) != len(out.columns) {
			b.addf(row, subLocation(at, "row %d", i+1), "the row has %d values; the relation has %d columns",
				len(cells), len(out.columns))
		}
		out.rows = append(out.rows, cells)
	}
	return out
}

func (b *builder) params(n *node, at string) (out []param) {
	for _, p := range n.childrenNamed("formalParameter") {
		if p.attr("name") == "" {
			b.addf(p, at, "a parameter has no name; add name=\"…\"")
		}
		out = append(out, param{p.attr("name"), p.attr("typeRef")})
		b.scope = append(b.scope, p.attr("name"))
	}
	if k := n.attr("kind"); k != "" && k != "FEEL" {
		b.addf(n, at, "functions of kind '%s' cannot be called; expected a FEEL expression", clip(k))
	}
	return out
}

func (b *builder) function(n *node, at string) logic {
	at = subLocation(at, "function")
	before := len(b.scope)
	defer func() { b.scope = b.scope[:before] }()
	f := &function{params: b.params(n, at)}
	if body := b.requiredBody(n, at); body != nil {
		f.body = b.logic(body, at)
	}
	return f
}

func (b *builder) invocation(n *node, at string) logic {
	at = subLocation(at, "invocation")
	callee := n.child("literalExpression")
	if callee == nil {
		b.addf(n, at, "the invocation does not say what it calls; expected a literal expression with the name of a "+
			"business knowledge model")
		return nil
	}
	var bindings []namedLogic
	for i, bind := range n.childrenNamed("binding") {
		p := bind.child("parameter")
		if p == nil || p.attr("name") == "" {
			b.addf(bind, subLocation(at, "binding %d", i+1), "the binding names no parameter")
			continue
		}
		here := subLocation(at, "binding '%s'", clip(p.attr("name")))
		if body := b.requiredBody(bind, here); body != nil {
			bindings = append(bindings, namedLogic{p.attr("name"), b.logic(body, here)})
		}
	}
	name, _ := source(callee)
	if k := b.models[name]; k != nil {
		return &invocation{b.compileInvocable(k), bindings}
	}
	return b.callValue(callee, name, bindings, at)
}

// callValue compiles an invocation of a function that a context entry, a parameter or a required decision holds.
func (b *builder) callValue(callee *node, name string, bindings []namedLogic, at string) logic {
	root, _, _ := strings.Cut(name, ".")
	if !slices.Contains(b.scope, strings.Trim(root, "`")) {
		b.addf(callee, at, "the invocation calls '%s'; expected the name of a business knowledge model of this file",
			clip(name))
		return nil
	}
	var args []string
	for _, bind := range bindings {
		args = append(args, quoted(bind.name)+": "+quoted(bind.name))
	}
	src := name + "(" + strings.Join(args, ", ") + ")"
	expr, err := feel.Parse(src)
	if err != nil {
		b.addf(callee, at, "the invocation '%s' cannot be parsed: %v", clip(src), err)
		return nil
	}
	return &call{expr, bindings}
}

// quoted writes a name as FEEL reads it: in backticks unless it is a plain one.
func quoted(name string) string {
	for i, c := range name {
		if c != '_' && !unicode.IsLetter(c) && (i == 0 || !unicode.IsDigit(c)) {
			return "`" + name + "`"
		}
	}
	return name
}
