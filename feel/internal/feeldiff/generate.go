package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// kind is the intended result type of a generated expression.
type kind int

const (
	kindNumber kind = iota
	kindString
	kindBoolean
	kindDate
	kindTime
	kindDateTime
	kindDuration
	kindPeriod
	kindNumberList
	kindStringList
	kindBooleanList
	kindContext
	kindRange // as an argument only
	kindCount
)

// generator produces random expressions. Some are ill-typed to exercise warnings.
type generator struct {
	random *rand.Rand
	locals []localVariable
}

type localVariable struct {
	name string
	kind kind
}

const (
	maxDepth    = 4   // nesting depth of generated expressions
	wrongType   = 40  // inverse probability of a type error
	missingName = 150 // inverse probability of a reference to an undefined variable
)

// expression returns a random expression of a random kind.
func (g *generator) expression() string {
	g.locals = nil
	return g.make(kind(g.randomInt(int(kindRange))), maxDepth)
}

func (g *generator) randomInt(n int) int        { return g.random.IntN(n) }
func (g *generator) pick(list ...string) string { return list[g.randomInt(len(list))] }

// make returns an expression of a kind.
func (g *generator) make(k kind, depth int) string {
	if g.randomInt(wrongType) == 0 {
		k = kind(g.randomInt(int(kindRange)))
	}
	if g.randomInt(missingName) == 0 {
		return g.pick("missing", "ctx.nope", "s.length", "nope.a.b", "undefined(1)", "null")
	}
	if depth <= 0 || g.randomInt(5) == 0 {
		return g.leaf(k)
	}
	if g.randomInt(8) == 0 {
		return g.genericExpression(k, depth-1)
	}
	template := templates[k][g.randomInt(len(templates[k]))]
	return g.fill(template, depth-1)
}

// fill replaces {letter} in a template by expressions.
func (g *generator) fill(template string, depth int) string {
	var b strings.Builder
	for {
		i := strings.IndexByte(template, '{')
		if i < 0 || i+2 >= len(template) || template[i+2] != '}' {
			if i < 0 {
				b.WriteString(template)
				return b.String()
			}
			b.WriteString(template[:i+1])
			template = template[i+1:]
			continue
		}
		b.WriteString(template[:i])
		k, ok := placeholderKinds[template[i+1]]
		if !ok {
			panic(fmt.Sprintf("no kind for %q", template[i+1]))
		}
		b.WriteString(g.make(k, depth))
		template = template[i+3:]
	}
}

// placeholderKinds maps the letter of a template placeholder, such as {n}, to a kind.
var placeholderKinds = map[byte]kind{
	'n': kindNumber,
	's': kindString,
	'b': kindBoolean,
	'd': kindDate,
	't': kindTime,
	'm': kindDateTime,
	'u': kindDuration,
	'p': kindPeriod,
	'N': kindNumberList,
	'S': kindStringList,
	'B': kindBooleanList,
	'c': kindContext,
	'r': kindRange,
}

// genericExpression returns a construct that works with any kind, such as if-then-else.
func (g *generator) genericExpression(k kind, depth int) string {
	switch g.randomInt(6) {
	case 0:
		return "if " + g.make(kindBoolean, depth) + " then " + g.make(k, depth) + " else " + g.make(k, depth)
	case 1:
		return "(" + g.make(k, depth) + ")"
	case 2:
		return "get or else(" + g.make(k, depth) + ", " + g.make(k, depth) + ")"
	case 3:
		return "{k: " + g.make(k, depth) + "}.k"
	case 4:
		return "[" + g.make(k, depth) + ", " + g.make(k, depth) + "][" + g.pick("1", "2", "-1") + "]"
	}
	v := g.newVariable()
	bound := kind(g.randomInt(int(kindRange)))
	source := g.make(bound, depth)
	g.locals = append(g.locals, localVariable{v, bound})
	body := g.make(k, depth)
	g.locals = g.locals[:len(g.locals)-1]
	return "{" + v + ": " + source + ", r: " + body + "}.r"
}

func (g *generator) newVariable() string { return fmt.Sprintf("v%d", len(g.locals)) }

// leaf returns a random literal or variable of kind k.
func (g *generator) leaf(k kind) string {
	if g.randomInt(3) == 0 {
		for _, i := range g.random.Perm(len(g.locals)) {
			if g.locals[i].kind == k {
				return g.locals[i].name
			}
		}
	}
	return g.pick(leaves[k]...)
}
