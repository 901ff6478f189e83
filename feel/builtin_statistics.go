package feel

import (
	"math"
	"slices"
)

var listStatistics = map[string][]builtin{
	"min":     {variadic(fn("list", "l", func(ev *evaluation, a []Value) Value { return extreme(ev, a[0], -1) }))},
	"max":     {variadic(fn("list", "l", func(ev *evaluation, a []Value) Value { return extreme(ev, a[0], 1) }))},
	"sum":     {variadic(fn("list", "l", numericAggregate(total)))},
	"product": {variadic(fn("list", "l", numericAggregate(product)))},
	"mean":    {variadic(fn("list", "l", numericAggregate(mean)))},
	"median":  {variadic(fn("list", "l", numericAggregate(median)))},
	"stddev":  {variadic(fn("list", "l", numericAggregate(stddev)))},
	"mode": {variadic(fn("list", "l", func(ev *evaluation, a []Value) Value {
		if len(a[0].items()) == 0 {
			return List()
		}
		return numericAggregate(mode)(ev, a)
	}))},
	"all": {variadic(fn("list", "l", allTrue))}, "and": {variadic(fn("list", "l", allTrue))},
	"any": {variadic(fn("list", "l", anyTrue))}, "or": {variadic(fn("list", "l", anyTrue))},
}

func allTrue(ev *evaluation, a []Value) Value { return foldBooleans(ev, a[0].items(), valueTrue) }
func anyTrue(ev *evaluation, a []Value) Value { return foldBooleans(ev, a[0].items(), valueFalse) }

// foldBooleans applies three-valued and (neutral true) or or (neutral false). Non-booleans count as null.
func foldBooleans(ev *evaluation, list []Value, neutral Value) Value {
	ev.chargeSteps(len(list))
	state := neutral
	for _, v := range list {
		switch {
		case v.kind != KindBoolean:
			state = Null
		case v.n != neutral.n:
			return v
		}
	}
	return state
}

// extreme returns the first minimum (wanted -1) or maximum (wanted 1) of list.
func extreme(ev *evaluation, list Value, wanted int) Value {
	items := list.items()
	if len(items) == 0 {
		return Null
	}
	ev.chargeSteps(len(items))
	if len(items) == 1 && ev.hasOrder(items[0]) {
		return items[0]
	}
	best := items[0]
	for _, v := range items {
		order, ok := Compare(v, best)
		if !ok {
			return failuref("'%s' has items that cannot be compared", abbreviate(list))
		}
		if order == wanted {
			best = v
		}
	}
	return best
}

// hasOrder reports whether a value is of a type with an order, or a list of values of one such type.
func (ev *evaluation) hasOrder(v Value) bool {
	if v.kind != KindList || len(v.items()) == 0 {
		return v.isOrdered()
	}
	head := v.items()[0]
	ev.chargeSteps(v.Len())
	for _, x := range v.items() {
		if x.comparisonClass() != head.comparisonClass() {
			return false
		}
	}
	return ev.hasOrder(head)
}

// numericAggregate wraps compute as a built-in over a list of numbers. An empty list yields null.
func numericAggregate(compute func(ev *evaluation, list []Value) (Value, bool)) func(*evaluation, []Value) Value {
	return func(ev *evaluation, a []Value) Value {
		list := a[0].items()
		ev.chargeSteps(len(list))
		for _, v := range list {
			if v.kind != KindNumber {
				return failuref("it expects numbers, but found '%s'", abbreviate(v))
			}
		}
		if len(list) == 0 {
			return Null
		}
		v, ok := compute(ev, list)
		if !ok {
			return failuref("for '%s' it is not defined", abbreviate(a[0]))
		}
		return v
	}
}

func total(_ *evaluation, list []Value) (Value, bool) { return accumulate(Int(0), list, addNumbers) }

func product(_ *evaluation, list []Value) (Value, bool) {
	return accumulate(Int(1), list, multiplyNumbers)
}

func accumulate(v Value, list []Value, op func(a, b Value) (Value, bool)) (Value, bool) {
	var ok bool
	for _, x := range list {
		if v, ok = op(v, x); !ok {
			return Null, false
		}
	}
	return v, true
}

func mean(ev *evaluation, list []Value) (Value, bool) {
	sum, ok := total(ev, list)
	if !ok {
		return Null, false
	}
	return divideNumbers(sum, Int(int64(len(list))))
}

func median(ev *evaluation, list []Value) (Value, bool) {
	sorted := sortedNumbers(ev, list)
	half := len(list) / 2
	if len(list)%2 == 1 {
		return sorted[half], true
	}
	sum, ok := addNumbers(sorted[half-1], sorted[half])
	if !ok {
		return Null, false
	}
	return divideNumbers(sum, Int(2))
}

func sortedNumbers(ev *evaluation, list []Value) []Value {
	ev.chargeSteps(4 * len(list))
	ev.chargeBytes(valueSize * len(list))
	sorted := slices.Clone(list)
	slices.SortStableFunc(sorted, compareNumbers)
	return sorted
}

// stddev returns the sample standard deviation. The square root uses float64.
func stddev(ev *evaluation, list []Value) (Value, bool) {
	if len(list) < 2 {
		return Null, false
	}
	m, ok := mean(ev, list)
	if !ok {
		return Null, false
	}
	ev.chargeSteps(8 * len(list))
	sum := Int(0)
	for _, v := range list {
		d, ok1 := subtractNumbers(v, m)
		square, ok2 := powerNumbers(d, Int(2))
		if !ok1 || !ok2 {
			return Null, false
		}
		if sum, ok = addNumbers(sum, square); !ok {
			return Null, false
		}
	}
	variance, ok := divideNumbers(sum, Int(int64(len(list)-1)))
	if !ok {
		return Null, false
	}
	return Float(math.Sqrt(variance.float64())), true
}

// mode lists the most frequent numbers, in order.
func mode(ev *evaluation, list []Value) (Value, bool) {
	sorted := sortedNumbers(ev, list)
	var modes []Value
	most, count := 0, 0
	var first Value // first of the current run of equal values
	for i, v := range sorted {
		if i > 0 && compareNumbers(v, sorted[i-1]) == 0 {
			count++
		} else {
			count, first = 1, v
		}
		switch {
		case count > most:
			most, modes = count, append(modes[:0], first)
		case count == most:
			modes = append(modes, first)
		}
	}
	return ev.newList(modes), true
}
