package feel

import (
	"errors"
	"slices"
	"strings"
)

// functionCode is a FEEL function, compiled.
type functionCode struct {
	body   evalFunc
	height int // depth of the body's syntax tree
	cost   int
}

func (c *compiler) function(n *functionNode) evalFunc {
	if n.external != nil {
		return constant(NewFunction("external", n.params, func([]Value) (Value, error) {
			return Null, errExternal
		}))
	}
	fc := &functionCode{}
	outerHighest := c.maxDepth
	c.maxDepth = c.depth
	level := c.depth
	c.withScope(scopeLocals, n.params, func(*scope) {
		fc.body, fc.cost = c.compileWithCost(func() evalFunc { return c.compile(n.body) })
	})
	fc.height = c.maxDepth - level + 2
	c.maxDepth = max(outerHighest, c.maxDepth)
	params := n.params
	return func(ev *evaluation, f *frame) Value {
		ev.chargeBytes(valueSize)
		if ev.globals == nil {
			ev.globals = &globalScope{ev.vars, ev.names}
		}
		return Value{kind: KindFunction, ref: &Function{Params: params, body: fc, outer: f, globals: ev.globals}}
	}
}

type externalError struct{}

func (externalError) Error() string {
	return "external functions run code outside of FEEL, which is not possible here"
}

var errExternal error = externalError{}

const callSteps = 4

// invoke calls a function with as many arguments as it has parameters.
func (f *Function) invoke(ev *evaluation, args []Value) Value {
	if f.body == nil {
		ev.enter(1)
		ev.saveBudget()
		v, err := f.Call(slices.Clone(args))
		ev.loadBudget()
		ev.leave(1)
		if err != nil {
			var limit *LimitError
			if errors.As(err, &limit) {
				panic(abort{err})
			}
			return failure(err.Error())
		}
		return v
	}
	if f.globals != ev.globals {
		vars, names, slots, here := ev.vars, ev.names, ev.slots, ev.globals
		ev.vars, ev.names, ev.globals = f.globals.vars, f.globals.names, f.globals
		ev.slots = make([]slot, len(ev.names))
		defer func() { ev.vars, ev.names, ev.slots, ev.globals = vars, names, slots, here }()
	}
	ev.enter(f.body.height)
	ev.chargeSteps(f.body.cost + callSteps)
	inner := newFrame(f.outer, len(f.Params))
	copy(inner.vars, args)
	v := f.body.body(ev, inner)
	ev.leave(f.body.height)
	return v
}

// invocation is a compiled call site.
type invocation struct {
	name  string
	args  []evalFunc
	named []namedArgument
}

type namedArgument struct {
	name  string
	value evalFunc
}

func (c *compiler) call(n *callNode) evalFunc {
	in := &invocation{name: n.name, args: c.compileAll(n.args)}
	for _, e := range n.named {
		in.named = append(in.named, namedArgument{e.key, c.compile(e.value)})
	}
	if n.receiver != nil {
		return in.compileQualified(c.ref(&refNode{n.receiver}))
	}
	if n.name == "fromAi" {
		c.fromAI = append(c.fromAI, n)
	}
	list, _ := c.functionCandidates(n.name)
	standard := in.builtin()
	if standard != nil && standard.impure {
		c.impure = true
	}
	global := -1
	if standard == nil {
		global = c.globalIndex(n.name)
	}
	return func(ev *evaluation, f *frame) Value {
		fn := in.fromScope(list, f)
		if fn == nil && ev.env.Functions != nil {
			fn = in.matching(hostFunction(ev.env.Functions(in.name, len(in.args)+len(in.named))))
		}
		var v Value
		switch {
		case fn != nil:
			v = in.invoke(ev, f, fn)
		case standard != nil:
			v = in.invokeBuiltin(ev, f, standard)
		default:
			fn, _ := ev.global(global)
			if in.matching(fn) == nil {
				return in.functionNotFound(ev).orNull()
			}
			v = in.invoke(ev, f, in.matching(fn))
		}
		if v.kind == kindFailure && !v.fatal() {
			ev.warn(FunctionInvocationFailure, "The function '%s' failed: %s.", in.name, v.ref)
			return Null
		}
		return v
	}
}

func hostFunction(f *Function) Value {
	if f == nil {
		return Null
	}
	return Value{kind: KindFunction, ref: f}
}

// functionCandidates lists the frame slots that may hold a function called name.
func (c *compiler) functionCandidates(name string) (list []candidate, sure bool) {
	hops := 0
	for s := c.scope; s != nil; s = s.outer {
		switch s.kind {
		case scopeItem:
			list = append(list, candidate{hops, 0, scopeItem})
		case scopeEntries:
			if i := s.find(name); i >= 0 {
				list = append(list, candidate{hops, i, scopeEntries})
			}
		}
		hops++
	}
	return list, false
}

func (in *invocation) fromScope(list []candidate, f *frame) *Function {
	for _, at := range list {
		v := outerFrame(f, at.hops).vars[at.index]
		if at.kind == scopeItem {
			v, _ = v.Get(in.name)
		}
		if fn := in.matching(v); fn != nil {
			return fn
		}
	}
	return nil
}

// matching returns v's function if its parameters match the call, or nil.
func (in *invocation) matching(v Value) *Function {
	fn, ok := v.ref.(*Function)
	if !ok || in.named == nil && len(fn.Params) != len(in.args) {
		return nil
	}
	for _, a := range in.named {
		if !contains(fn.Params, a.name) {
			return nil
		}
	}
	return fn
}

// functionNotFound records a warning and returns a failure.
func (in *invocation) functionNotFound(ev *evaluation) Value {
	if in.named != nil {
		names := make([]string, len(in.named))
		for i, a := range in.named {
			names[i] = a.name
		}
		ev.warn(NoFunctionFound, "No function has the name '%s' and the parameters '%s'.",
			in.name, strings.Join(names, "', '"))
	} else {
		ev.warn(NoFunctionFound, "No function has the name '%s' and %d parameters.", in.name, len(in.args))
	}
	return failuref("no function has the name '%s' and these parameters", in.name)
}

// compileQualified compiles a call of a context entry, such as a.f(x).
func (in *invocation) compileQualified(receiver evalFunc) evalFunc {
	return func(ev *evaluation, f *frame) Value {
		v := receiver(ev, f)
		if v.kind != KindContext {
			return ev.typeMismatch(KindContext, v)
		}
		entry, _ := v.Get(in.name)
		fn := in.matching(entry)
		if fn == nil {
			return in.functionNotFound(ev)
		}
		return in.invoke(ev, f, fn)
	}
}

func (in *invocation) invoke(ev *evaluation, f *frame, fn *Function) Value {
	start := len(ev.args)
	if in.named != nil {
		for _, p := range fn.Params {
			ev.args = append(ev.args, in.argument(ev, f, p))
		}
	} else {
		for _, k := range in.args {
			v := k(ev, f)
			ev.args = append(ev.args, v)
		}
	}
	args := ev.args[start:len(ev.args):len(ev.args)]
	v := firstFailure(args)
	if !v.failed() {
		v = fn.invoke(ev, args)
	}
	ev.args = ev.args[:start]
	return v
}

func (in *invocation) argument(ev *evaluation, f *frame, param string) Value {
	for i := len(in.named) - 1; i >= 0; i-- {
		if in.named[i].name == param {
			return in.named[i].value(ev, f)
		}
	}
	return Null
}

func firstFailure(args []Value) Value {
	var first Value
	for _, v := range args {
		if v.fatal() {
			return v
		}
		if v.failed() && !first.failed() {
			first = v
		}
	}
	return first
}

// builtin returns the built-in overload that matches the call, or nil.
func (in *invocation) builtin() *builtin {
	for i := range builtins[in.name] {
		b := &builtins[in.name][i]
		if in.named == nil {
			if len(b.params) == len(in.args) || b.variadic && len(b.params) < len(in.args) {
				return b
			}
			continue
		}
		fits := true
		for _, a := range in.named {
			fits = fits && contains(b.params, a.name)
		}
		if fits {
			return b
		}
	}
	return nil
}

func (in *invocation) invokeBuiltin(ev *evaluation, f *frame, b *builtin) Value {
	start := len(ev.args)
	switch {
	case in.named != nil:
		for _, p := range b.params {
			v := in.argument(ev, f, p)
			ev.args = append(ev.args, v)
		}
	default:
		for _, k := range in.args {
			v := k(ev, f)
			ev.args = append(ev.args, v)
		}
		if b.variadic {
			ev.packVariadic(start, len(b.params)-1)
		}
	}
	args := ev.args[start:len(ev.args):len(ev.args)]
	v := firstFailure(args)
	if !v.failed() {
		ev.chargeSteps(1)
		v = b.invoke(ev, args)
	}
	ev.args = ev.args[:start]
	return v
}

// packVariadic replaces the arguments after the fixed ones with one list. A sole list argument is kept as is.
func (ev *evaluation) packVariadic(start, fixed int) {
	rest := ev.args[start+fixed:]
	if fixed == 0 && len(rest) == 1 && rest[0].kind == KindList {
		return
	}
	if f := firstFailure(rest); f.failed() {
		return
	}
	items := slices.Clone(rest)
	ev.args = append(ev.args[:start+fixed], ev.newList(items))
}
