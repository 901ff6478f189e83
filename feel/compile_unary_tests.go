package feel

// This file compiles unary tests and the right side of `in`.

func inCode(x, test evalFunc) evalFunc {
	return func(ev *evaluation, f *frame) Value {
		v := x(ev, f)
		if v.failed() {
			return v
		}
		input, had := ev.input, ev.hasInput
		ev.input, ev.hasInput = v, true
		r := test(ev, f)
		ev.input, ev.hasInput = input, had
		return r
	}
}

func inputTestCode(op operator, operand evalFunc) evalFunc {
	return func(ev *evaluation, f *frame) Value {
		input, _ := ev.implicitInput()
		v := operand(ev, f)
		if op == opEqual {
			return ev.equal(input, v)
		}
		return ev.compare(op, input, v)
	}
}

func inputRangeCode(start, end evalFunc, startClosed, endClosed bool) evalFunc {
	lower, upper := opGreater, opLess
	if startClosed {
		lower = opGreaterOrEqual
	}
	if endClosed {
		upper = opLessOrEqual
	}
	return func(ev *evaluation, f *frame) Value {
		a, b := start(ev, f), end(ev, f)
		input, _ := ev.implicitInput()
		x, ok1 := Compare(input, a)
		y, ok2 := Compare(input, b)
		if !ok1 || !ok2 {
			ev.warn(NotComparable, "Can't compare '%s' with '%s' and '%s'.", abbreviate(input), abbreviate(a), abbreviate(b))
			return Null
		}
		return Bool(orderSatisfies(lower, x) && orderSatisfies(upper, y))
	}
}

// unaryTestCode compiles an expression used as a unary test. If it reads `?`, its boolean value is the result.
// Otherwise the test passes if the value is true, equals the input or is a list that contains it.
func unaryTestCode(x evalFunc, hasPlaceholder bool) evalFunc {
	return func(ev *evaluation, f *frame) Value {
		input, _ := ev.implicitInput()
		if !hasPlaceholder || ev.hasPlaceholder {
			return ev.testResult(input, x(ev, f))
		}
		used := ev.placeholderUsed
		ev.placeholder, ev.hasPlaceholder, ev.placeholderUsed = input, true, false
		v := x(ev, f)
		usedPlaceholder := ev.placeholderUsed
		ev.placeholder, ev.hasPlaceholder, ev.placeholderUsed = Null, false, used
		if usedPlaceholder && v.kind != KindBoolean && !v.fatal() {
			return Null
		}
		if usedPlaceholder {
			return v
		}
		return ev.testResult(input, v)
	}
}

func (ev *evaluation) testResult(input, v Value) Value {
	if v.fatal() || v.kind == KindBoolean && v.n != 0 {
		return v
	}
	return ev.matchesInput(input, v)
}

// usesPlaceholder reports whether n contains `?` outside nested tests.
func usesPlaceholder(n node) bool {
	found := false
	visit(n, func(n node) bool {
		switch n := n.(type) {
		case *inputNode:
			found = true
		case *inNode:
			found = found || usesPlaceholder(n.x)
			return false
		}
		return !found
	})
	return found
}

// matchesInput returns whether v equals or contains input.
func (ev *evaluation) matchesInput(input, v Value) Value {
	if v.kind == KindList {
		for _, x := range v.items() {
			ev.chargeSteps(1)
			if eq, _ := ev.deepEqual(x, input); eq {
				return valueTrue
			}
		}
		if eq := ev.equal(input, v); eq.kind == KindBoolean {
			return eq
		}
		return valueFalse
	}
	eq := ev.equal(input, v)
	switch {
	case eq.kind == KindBoolean && eq.n != 0:
		return eq
	case v.kind == KindBoolean:
		return valueFalse
	case eq.kind == KindNull:
		return Null
	}
	return valueFalse
}
