package feel

// Expression is a parsed and compiled expression. It is immutable and safe for concurrent use.
type Expression struct {
	source  string
	tree    node
	unary   bool
	code    evalFunc
	names   []string // of variables, in the order they first appear
	nodes   int
	impure  bool // depends on the clock or randomness
	literal *Value
	fromAI  []*callNode // calls of fromAi in it
}

// Parse parses an expression, written without a leading "=". The error is a *ParseError.
func Parse(src string) (*Expression, error) { return newExpression(src, false) }

// ParseUnaryTests parses a decision table input entry, such as `> 5, [10..20]`, `not("a","b")` or `-`. It evaluates to
// true, false or null for Environment.Input. The error is a *ParseError.
func ParseUnaryTests(src string) (*Expression, error) { return newExpression(src, true) }

func newExpression(src string, unary bool) (*Expression, error) {
	start := (*parser).expression
	if unary {
		start = (*parser).unaryTests
	}
	tree, err := parse(src, start)
	if err != nil {
		return nil, err
	}
	e := &Expression{source: src, tree: tree, unary: unary}
	e.compile()
	return e, nil
}

func (e *Expression) compile() {
	c := &compiler{globals: map[string]int{}}
	e.code = c.compile(e.tree)
	e.names, e.nodes, e.impure, e.fromAI = c.names, c.nodes, c.impure, c.fromAI
	if l, ok := e.tree.(*literalNode); ok && !e.unary {
		e.literal = &l.value
	}
}

// Evaluate computes the expression. vars and env may be nil. The error is a *LimitError, *AssertError or
// *EvaluationError; other problems yield null and a warning.
func (e *Expression) Evaluate(vars Variables, env *Environment) (Value, []Warning, error) {
	if e.literal != nil {
		return *e.literal, nil, nil
	}
	ev := startEvaluation(e, vars, env)
	calls, height := ev.calls, ev.height
	v, err := ev.run(e)
	warnings := ev.warnings
	ev.detachBudget(calls, height)
	ev.release()
	return v, warnings, err
}

func (ev *evaluation) run(e *Expression) (v Value, err error) {
	defer func() {
		if r := recover(); r != nil {
			s, ok := r.(abort)
			if !ok {
				panic(r)
			}
			v, err = Null, s.err
		}
	}()
	ev.chargeSteps(e.nodes)
	v = e.code(ev, nil)
	if v.failed() {
		message, _ := v.ref.(string)
		return Null, &EvaluationError{Message: message}
	}
	if v.kind == KindList || v.kind == KindContext {
		ev.checkSize(v)
	}
	return v, nil
}

// Variables returns the names of the free variables in order of appearance. The caller must not modify the slice.
func (e *Expression) Variables() []string { return e.names }

// Source returns the text the expression was parsed from.
func (e *Expression) Source() string { return e.source }

// Constant returns the expression's value if it uses no variables, clock or randomness and causes no warning.
func (e *Expression) Constant() (Value, bool) {
	if e.impure || e.unary {
		return Null, false
	}
	var vars unusedVariables // e.names may include names that the expression defines itself
	v, warnings, err := e.Evaluate(&vars, &Environment{Limits: Limits{Steps: 10_000, Bytes: 1 << 20, Time: -1}})
	if vars.wasRead {
		return Null, false
	}
	return v, err == nil && len(warnings) == 0
}

// unusedVariables has no variables, and records whether one was looked up.
type unusedVariables struct{ wasRead bool }

func (u *unusedVariables) Lookup(string) (Value, bool) {
	u.wasRead = true
	return Null, false
}
