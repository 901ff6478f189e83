package feel

import (
	"fmt"
	"sync"
	"time"
)

// evaluation is the state of one run of an expression.
type evaluation struct {
	vars    Variables
	env     *Environment
	names   []string     // global variable names
	slots   []slot       // their values, once looked up
	globals *globalScope // captured by function literals; created on demand

	input, placeholder       Value // the implicit input and the value of `?`
	hasInput, hasPlaceholder bool
	placeholderUsed          bool

	warnings []Warning
	args     []Value // a stack of arguments

	steps, bytes  int64 // remaining
	checkAt       int64 // remaining steps at which the limits are next checked
	calls, height int
	limits        Limits
	budget        *Budget // shared budget, or nil
	deadline      time.Time
	now           int64 // milliseconds, once read
	nowKnown      bool
	random        uint64
	randomKnown   bool
}

// slot caches the lookup of a global variable.
type slot struct {
	value Value
	state slotState
}

type slotState uint8

const (
	slotUnresolved slotState = iota
	slotAbsent
	slotFound
)

// globalScope is the set of globals that a function captures, so that another evaluation can call it.
type globalScope struct {
	vars  Variables
	names []string
}

// frame holds the values of the names of one scope.
type frame struct {
	outer  *frame
	vars   []Value
	inline [2]Value // backs vars in small frames
}

func newFrame(outer *frame, size int) *frame {
	f := &frame{outer: outer}
	if size <= len(f.inline) {
		f.vars = f.inline[:size]
	} else {
		f.vars = make([]Value, size)
	}
	return f
}

const (
	maxWarnings        = 1000   // beyond this, only the first warning of each type is kept
	maxHeight          = 50_000 // limits Go stack depth, counted in syntax nodes
	stepsPerClockCheck = 20_000
)

var evaluations = sync.Pool{New: func() any { return new(evaluation) }}

func startEvaluation(e *Expression, vars Variables, env *Environment) *evaluation {
	ev := evaluations.Get().(*evaluation)
	if env == nil {
		env = &noEnvironment
	}
	if vars == nil {
		vars = NoVariables
	}
	ev.vars, ev.env, ev.names = vars, env, e.names
	if cap(ev.slots) < len(e.names) {
		ev.slots = make([]slot, len(e.names), len(e.names)+4)
	} else {
		ev.slots = ev.slots[:len(e.names)]
	}
	if env.Input != nil {
		ev.input, ev.hasInput = *env.Input, true
	}
	if env.Budget != nil {
		ev.attachBudget(env.Budget)
		return ev
	}
	ev.limits = env.Limits.orDefaults()
	ev.steps, ev.bytes = ev.limits.Steps, ev.limits.Bytes
	ev.checkAt = -1
	if ev.limits.Time > 0 {
		ev.checkAt = max(ev.steps-stepsPerClockCheck, -1)
	}
	return ev
}

var noEnvironment Environment

func (l Limits) orDefaults() Limits {
	if l.Steps == 0 {
		l.Steps = defaultSteps
	}
	if l.Bytes == 0 {
		l.Bytes = defaultBytes
	}
	if l.Depth == 0 {
		l.Depth = defaultDepth
	}
	if l.Time == 0 {
		l.Time = defaultTime
	}
	return l
}

// release resets the evaluation and returns it to the pool.
func (ev *evaluation) release() {
	slots, args := ev.slots, ev.args[:cap(ev.args)]
	clear(slots)
	clear(args)
	if cap(args) > 64 {
		args = nil
	}
	*ev = evaluation{slots: slots[:0], args: args[:0]}
	evaluations.Put(ev)
}

// abort is the panic value that ends an evaluation. Expression.Evaluate recovers it.
type abort struct{ err error }

// chargeSteps uses n steps and aborts if the step or time limit is exceeded.
func (ev *evaluation) chargeSteps(n int) {
	ev.steps -= int64(n)
	if ev.steps <= ev.checkAt {
		ev.checkLimits()
	}
}

func (ev *evaluation) checkLimits() {
	if ev.steps < 0 {
		panic(abort{&LimitError{Limit: "steps", Max: ev.limits.Steps}})
	}
	if ev.limits.Time <= 0 {
		return
	}
	now := time.Now()
	if ev.deadline.IsZero() {
		ev.deadline = now.Add(ev.limits.Time)
	} else if now.After(ev.deadline) {
		panic(abort{&LimitError{Limit: "time", Max: ev.limits.Time.Milliseconds()}})
	}
	ev.checkAt = max(ev.steps-stepsPerClockCheck, -1)
}

// chargeBytes uses n bytes and aborts if the limit is exceeded.
func (ev *evaluation) chargeBytes(n int) {
	ev.bytes -= int64(n)
	if ev.bytes < 0 {
		panic(abort{&LimitError{Limit: "bytes", Max: ev.limits.Bytes}})
	}
}

const valueSize = 32

// newList returns a list and charges its size.
func (ev *evaluation) newList(items []Value) Value {
	ev.chargeBytes(valueSize * len(items))
	return List(items...)
}

// newString returns a string and charges its size.
func (ev *evaluation) newString(s string) Value {
	ev.chargeBytes(len(s))
	return String(s)
}

// enter begins the call of a function whose body is height nodes deep.
func (ev *evaluation) enter(height int) {
	ev.calls++
	ev.height += height
	if ev.calls > ev.limits.Depth || ev.height > maxHeight {
		panic(abort{&LimitError{Limit: "depth", Max: int64(ev.limits.Depth)}})
	}
}

func (ev *evaluation) leave(height int) {
	ev.calls--
	ev.height -= height
}

func (ev *evaluation) warn(t WarningType, format string, args ...any) {
	if len(ev.warnings) >= maxWarnings {
		for _, w := range ev.warnings {
			if w.Type == t {
				return
			}
		}
	}
	ev.warnings = append(ev.warnings, Warning{t, fmt.Sprintf(format, args...)})
}

// failure returns an internal error value. The caller, or the enclosing function call, records the warning.
func failure(message string) Value { return Value{kind: kindFailure, ref: message} }

func failuref(format string, args ...any) Value { return failure(fmt.Sprintf(format, args...)) }

const fatalFlag = 1

// fatal returns a failure that no construct turns into null.
func fatal(message string) Value { return Value{kind: kindFailure, aux: fatalFlag, ref: message} }

func (v Value) failed() bool { return v.kind == kindFailure }
func (v Value) fatal() bool  { return v.kind == kindFailure && v.aux == fatalFlag }

// orNull turns a failure into null.
func (v Value) orNull() Value {
	if v.kind == kindFailure && v.aux != fatalFlag {
		return Null
	}
	return v
}

// typeMismatch records an InvalidType warning and returns a failure.
func (ev *evaluation) typeMismatch(expected Kind, found Value) Value {
	if found.failed() {
		return found
	}
	ev.warn(InvalidType, "Expected a %s, but found '%s'.", expected, abbreviate(found))
	return failuref("expected a %s, but found '%s'", expected, abbreviate(found))
}

// global returns global variable i, looking it up on first use.
func (ev *evaluation) global(i int) (Value, bool) {
	s := &ev.slots[i]
	if s.state == slotUnresolved {
		ev.saveBudget()
		v, ok := Null, false
		if ev.env.Reserved != nil {
			v, ok = ev.env.Reserved.Lookup(ev.names[i])
		}
		if !ok {
			v, ok = ev.vars.Lookup(ev.names[i])
		}
		ev.loadBudget()
		if s = &ev.slots[i]; ok {
			s.value, s.state = v, slotFound
		} else {
			s.state = slotAbsent
		}
	}
	return s.value, s.state == slotFound
}

const inputName = "cellInput"

// implicitInput returns the input value of unary tests.
func (ev *evaluation) implicitInput() (Value, bool) {
	if ev.hasInput {
		return ev.input, true
	}
	if v, ok := ev.vars.Lookup(inputName); ok {
		return v, true
	}
	ev.warn(NoVariableFound, "No input value found: the expression is a test of an input, but there is none here.")
	return Null, false
}

// nowMillis reads the clock, once.
func (ev *evaluation) nowMillis() int64 {
	if !ev.nowKnown {
		if ev.now = ev.env.NowMillis; ev.now == 0 {
			ev.now = time.Now().UnixMilli()
		}
		ev.nowKnown = true
	}
	return ev.now
}
