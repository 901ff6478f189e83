package feel

// evalFunc is a compiled syntax node. It computes the node's value in frame f.
type evalFunc func(ev *evaluation, f *frame) Value

// compiler translates a syntax tree into closures and resolves names to indexes. For example,
//
//	for x in prices return x * rate
//
// parses to an iterationNode over a refNode (prices) whose body is a chainNode (x * rate). It compiles as follows:
//
//   - No scope declares prices, so it becomes global 0.
//   - The loop opens a scope with the names x and partial. In the body, x resolves to index 0 of the current frame and
//     rate becomes global 1.
//   - The body has three nodes, so each iteration costs four steps.
//
// The body's closure is equivalent to:
//
//	func(ev *evaluation, f *frame) Value {
//		rate, _ := ev.global(1) // calls Variables.Lookup at most once per evaluation
//		return ev.calculate(opMultiply, f.vars[0], rate)
//	}
//
// At run time the loop allocates one frame, stores each price in vars[0] and calls the closure.
//
// Some names cannot be resolved statically. In orders[amount > 5], amount may be an entry of the item or a global, so
// the closure tries each candidate from the innermost scope outward.
type compiler struct {
	scope    *scope
	names    []string
	globals  map[string]int
	nodes    int // number compiled so far; determines step costs
	depth    int // current nesting depth
	maxDepth int
	impure   bool
	fromAI   []*callNode
}

// scope is the compile-time counterpart of a frame.
type scope struct {
	outer         *scope
	kind          scopeKind
	names         []string
	neverFunction []bool // per name, for scopeEntries
	itemOptional  bool   // for scopeItem: the filter also runs once without an item
}

type scopeKind uint8

const (
	scopeLocals  scopeKind = iota // parameters and loop variables; not callable
	scopeEntries                  // context literal entries; functions are callable but not readable
	scopeItem                     // a filter's `item` and its entries, known only at run time
)

func (s *scope) find(name string) int {
	for i := len(s.names) - 1; i >= 0; i-- {
		if s.names[i] == name {
			return i
		}
	}
	return -1
}

// withScope calls compile inside a new scope.
func (c *compiler) withScope(kind scopeKind, names []string, compile func(s *scope)) {
	s := &scope{outer: c.scope, kind: kind, names: names}
	c.scope = s
	compile(s)
	c.scope = s.outer
}

func (c *compiler) compile(n node) evalFunc {
	c.nodes++
	c.depth++
	c.maxDepth = max(c.maxDepth, c.depth)
	k := c.node(n)
	c.depth--
	return k
}

// compileWithCost returns the result of compile and the steps to charge each time it runs.
func (c *compiler) compileWithCost(compile func() evalFunc) (evalFunc, int) {
	before := c.nodes
	k := compile()
	return k, c.nodes - before + 1
}

func (c *compiler) node(n node) evalFunc {
	switch n := n.(type) {
	case *literalNode:
		return constant(n.value)
	case *inputNode:
		return readPlaceholder
	case *listNode:
		return c.list(n)
	case *contextNode:
		return c.context(n)
	case *rangeNode:
		return c.rangeOf(n)
	case *refNode:
		return c.ref(n)
	case *pathNode:
		return pathCode(c.compile(n.x), n.key)
	case *filterNode:
		return c.filter(n)
	case *ifNode:
		return c.ifThenElse(n)
	case *iterationNode:
		return c.iteration(n)
	case *spanNode:
		return c.span(n)
	case *callNode:
		return c.call(n)
	case *functionNode:
		return c.function(n)
	}
	return c.operation(n)
}

func (c *compiler) operation(n node) evalFunc {
	switch n := n.(type) {
	case *chainNode:
		return c.chain(n)
	case *negateNode:
		return negateCode(c.compile(n.x))
	case *comparisonNode:
		return c.comparison(n)
	case *betweenNode:
		return c.between(n)
	case *inNode:
		return inCode(c.compile(n.x), c.compile(n.test))
	case *instanceOfNode:
		return instanceOfCode(c.compile(n.x), n.name)
	case *inputTestNode:
		return inputTestCode(n.op, c.compile(n.operand))
	case *inputRangeNode:
		return inputRangeCode(c.compile(n.r.start), c.compile(n.r.end), n.r.startClosed, n.r.endClosed)
	case *unaryTestNode:
		return unaryTestCode(c.compile(n.x), usesPlaceholder(n.x))
	case *oneOfNode:
		return anyCode(c.compileAll(n.tests))
	case *notNode:
		return notCode(c.compile(n.x))
	}
	return constant(failure("the expression contains what cannot be evaluated"))
}

func (c *compiler) compileAll(nodes []node) []evalFunc {
	codes := make([]evalFunc, len(nodes))
	for i, n := range nodes {
		codes[i] = c.compile(n)
	}
	return codes
}

func constant(v Value) evalFunc { return func(*evaluation, *frame) Value { return v } }

func readPlaceholder(ev *evaluation, _ *frame) Value {
	if !ev.hasPlaceholder {
		return fatal("`?` stands for the input of a unary test, and there is none here")
	}
	ev.placeholderUsed = true
	return ev.placeholder
}

func (c *compiler) list(n *listNode) evalFunc {
	items := c.compileAll(n.items)
	if len(items) == 0 {
		return constant(List())
	}
	return func(ev *evaluation, f *frame) Value {
		values := make([]Value, len(items))
		for i, k := range items {
			v := k(ev, f)
			if v.failed() {
				return v
			}
			values[i] = v
		}
		return ev.newList(values)
	}
}

func (c *compiler) context(n *contextNode) evalFunc {
	if len(n.entries) == 0 {
		return constant(NewContext())
	}
	values := make([]evalFunc, len(n.entries))
	c.withScope(scopeEntries, nil, func(s *scope) {
		for i, e := range n.entries {
			values[i] = c.compile(e.value)
			s.names = append(s.names, e.key)
			s.neverFunction = append(s.neverFunction, !mayBeFunction(e.value))
		}
	})
	entries := n.entries
	return func(ev *evaluation, outer *frame) Value {
		ev.chargeBytes(contextSize + (valueSize+16)*len(values))
		f := newFrame(outer, len(values))
		b := newContextBuilder(len(values))
		for i, k := range values {
			v := k(ev, f)
			if v.failed() {
				return v
			}
			f.vars[i] = v
			b.put(entries[i].key, v)
		}
		return b.value()
	}
}

const contextSize = 150 // bytes charged for an empty context and its frame

// mayBeFunction reports whether a node may give a function.
func mayBeFunction(n node) bool {
	switch n := n.(type) {
	case *functionNode, *callNode, *filterNode:
		return true
	case *ifNode:
		return mayBeFunction(n.then) || mayBeFunction(n.otherwise)
	}
	return false
}

func (c *compiler) rangeOf(n *rangeNode) evalFunc {
	start, end := c.compile(n.start), c.compile(n.end)
	startClosed, endClosed := n.startClosed, n.endClosed
	return func(ev *evaluation, f *frame) Value {
		a := start(ev, f)
		if a.failed() {
			return a
		}
		b := end(ev, f)
		if b.failed() {
			return b
		}
		if !a.isOrdered() || a.kind == KindString || a.comparisonClass() != b.comparisonClass() {
			ev.warn(InvalidType,
				"A range goes between two numbers, dates, times or durations of one type, but found '%s' and '%s'.",
				abbreviate(a), abbreviate(b))
			return failuref("the range from '%s' to '%s' is invalid", abbreviate(a), abbreviate(b))
		}
		ev.chargeBytes(2 * valueSize)
		return Range(a, b, startClosed, endClosed)
	}
}

func (c *compiler) ifThenElse(n *ifNode) evalFunc {
	condition, then, otherwise := c.compile(n.condition), c.compile(n.then), c.compile(n.otherwise)
	return func(ev *evaluation, f *frame) Value {
		v := condition(ev, f)
		if v.kind != KindBoolean {
			if v.fatal() {
				return v
			}
			ev.typeMismatch(KindBoolean, v)
			return otherwise(ev, f)
		}
		if v.n != 0 {
			return then(ev, f)
		}
		return otherwise(ev, f)
	}
}
