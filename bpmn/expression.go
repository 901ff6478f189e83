package bpmn

import "github.com/tutti-io/tutti/feel"

// valueSyntax is the syntax that an attribute allows.
type valueSyntax uint8

const (
	staticOrFEEL valueSyntax = iota
	feelOnly
)

// expression parses a static value or FEEL expression. what names the attribute in problems. An empty src yields the
// zero Expression.
func (b *builder) expression(n *node, what, src string, f valueSyntax) Expression {
	if src == "" {
		return Expression{}
	}
	if isJUEL(src) {
		b.reportJUEL(n, what, src, f)
		return Expression{Source: src, Static: !isFEEL(src)}
	}
	if !isFEEL(src) {
		if f == feelOnly {
			b.addf(n, "%s is the static value '%s'; expected an expression, which begins with '=' (such as '=%s')",
				what, clip(src), clip(src))
		}
		return Expression{Source: src, Static: true}
	}
	parsed, err := feel.Parse(src[1:])
	if err != nil {
		b.addf(n, "%s: the expression '%s' cannot be parsed: %v", what, clip(src), err)
	}
	return Expression{Source: src, Parsed: parsed}
}

// requiredExpression is like expression but reports a problem if src is empty.
func (b *builder) requiredExpression(n *node, what, src string, f valueSyntax) Expression {
	if src == "" {
		b.addf(n, "%s must be present and not empty", what)
	}
	return b.expression(n, what, src, f)
}

// isFEEL reports whether src is an expression. A lone '=' is a static value.
func isFEEL(src string) bool { return len(src) > 1 && src[0] == '=' }
