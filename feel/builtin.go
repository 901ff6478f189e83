package feel

import (
	"strings"

	"github.com/cockroachdb/apd/v3"
)

// builtin is one overload of a built-in function.
type builtin struct {
	params   []string
	types    string // one letter per argument; see accepts
	variadic bool   // the last parameter is a list of all further arguments
	impure   bool   // depends on the clock or randomness
	call     func(ev *evaluation, args []Value) Value
}

func (b *builtin) invoke(ev *evaluation, args []Value) Value {
	for i := range b.types {
		if i >= len(args) || !accepts(b.types[i], args[i]) {
			return invalidArguments(args)
		}
		ev.chargeSteps(args[i].scanCost())
	}
	return b.call(ev, args)
}

// scanCost returns the steps charged for reading a string or big decimal once.
func (v Value) scanCost() int {
	switch r := v.ref.(type) {
	case string:
		return len(r) >> 6
	case *apd.Decimal:
		return decimalSteps + int(r.NumDigits()+int64(max(r.Exponent, -r.Exponent)))/8
	}
	return 0
}

const decimalSteps = 4 // cost of an operation on big decimals

// accepts reports whether v has the type that letter denotes. '*' accepts any type.
func accepts(letter byte, v Value) bool {
	switch letter {
	case 's':
		return v.kind == KindString
	case 'n':
		return v.kind == KindNumber
	case 'l':
		return v.kind == KindList
	case 'c':
		return v.kind == KindContext
	case 'b':
		return v.kind == KindBoolean
	case 'f':
		return v.kind == KindFunction
	case 'd':
		return v.kind == KindDate || v.kind == KindDateTime
	case 'r':
		return v.kind == KindRange
	}
	return true
}

func invalidArguments(args []Value) Value {
	texts := make([]string, len(args))
	for i, a := range args {
		texts[i] = "'" + abbreviate(a) + "'"
	}
	return failuref("it does not take %s", strings.Join(texts, ", "))
}

var builtins map[string][]builtin

func registerBuiltins(groups ...map[string][]builtin) {
	builtins = map[string][]builtin{}
	for _, g := range groups {
		for name, list := range g {
			builtins[name] = list
		}
	}
}

func init() {
	registerBuiltins(booleanFunctions, stringFunctions, patternFunctions, numberFunctions, listFunctions, listStatistics,
		contextFunctions,
		conversionFunctions, temporalFunctions, rangeFunctions, camundaFunctions)
}

// fn declares a built-in function. params is a comma-separated list of names.
func fn(params, types string, call func(ev *evaluation, args []Value) Value) builtin {
	b := builtin{types: types, call: call}
	if params != "" {
		b.params = strings.Split(params, ",")
	}
	return b
}

func variadic(b builtin) builtin { b.variadic = true; return b }
func impure(b builtin) builtin   { b.impure = true; return b }

var booleanFunctions = map[string][]builtin{
	"not": {fn("negand", "*", func(_ *evaluation, a []Value) Value {
		if a[0].kind != KindBoolean {
			return Null
		}
		return Bool(a[0].n == 0)
	})},
	"is defined": {fn("value", "*", func(_ *evaluation, a []Value) Value { return Bool(a[0].kind != KindNull) })},
	"get or else": {fn("value,default", "**", func(_ *evaluation, a []Value) Value {
		if a[0].kind == KindNull {
			return a[1]
		}
		return a[0]
	})},
	"assert": {
		fn("value,condition", "**", func(_ *evaluation, a []Value) Value {
			return assert(a[0], a[1], "The condition is not fulfilled")
		}),
		fn("value,condition,cause", "***", func(_ *evaluation, a []Value) Value {
			cause, ok := a[2].AsString()
			if !ok {
				cause = abbreviate(a[2])
			}
			return assert(a[0], a[1], cause)
		}),
	},
}

func assert(v, condition Value, cause string) Value {
	if condition.kind != KindBoolean || condition.n == 0 {
		panic(abort{&AssertError{cause}})
	}
	return v
}

// camundaFunctions are Camunda 8's extensions for timers and AI agents.
var camundaFunctions = map[string][]builtin{
	"cycle": {
		fn("interval", "*", func(ev *evaluation, a []Value) Value { return cycle(ev, Null, a[0]) }),
		fn("repetitions,interval", "**", func(ev *evaluation, a []Value) Value { return cycle(ev, a[0], a[1]) }),
	},
	"fromAi": {
		fn("value", "*", firstArgument), fn("value,description", "**", firstArgument),
		fn("value,description,type", "***", firstArgument),
		fn("value,description,type,schema", "****", firstArgument), fn("value,description,type,schema,options", "*****",
			firstArgument),
	},
}

func firstArgument(_ *evaluation, a []Value) Value { return a[0] }

func cycle(ev *evaluation, repetitions, interval Value) Value {
	if !interval.isDuration() {
		return failuref("it expects a duration as the interval, but found '%s'", abbreviate(interval))
	}
	text := []byte("R")
	switch repetitions.kind {
	case KindNumber:
		n, ok := integerPart(repetitions)
		if !ok {
			return failuref("it expects fewer repetitions than '%s'", abbreviate(repetitions))
		}
		text = Int(n).appendNumber(text)
	case KindNull:
	default:
		return failuref("it expects a number of repetitions, but found '%s'", abbreviate(repetitions))
	}
	text = append(text, '/')
	return ev.newString(string(interval.appendTemporal(text, formJSON)))
}
