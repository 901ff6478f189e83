package feel

import (
	"crypto/rand"
	"encoding/binary"
	"math"
	"strings"

	"github.com/cockroachdb/apd/v3"
)

var numberFunctions = map[string][]builtin{
	"decimal": {
		fn("n,scale", "nn", roundingBuiltin(apd.RoundHalfEven)),
		fn("n,scale,mode", "nns", func(_ *evaluation, a []Value) Value {
			name := strings.ToUpper(a[2].text())
			if name == "UNNECESSARY" {
				return rescaleExact(a[0], a[1].truncateInt32())
			}
			mode, ok := roundingModes[name]
			if !ok {
				return failuref(
					"the rounding mode '%s' is none of UP, DOWN, CEILING, FLOOR, HALF_UP, HALF_DOWN, HALF_EVEN, UNNECESSARY",
					abbreviate(a[2]))
			}
			return round(a[0], a[1].truncateInt32(), mode)
		}),
	},
	"floor": {fn("n", "n", roundingBuiltin(apd.RoundFloor)),
		fn("n,scala", "nn", roundingBuiltin(apd.RoundFloor))},
	"ceiling": {fn("n", "n", roundingBuiltin(apd.RoundCeiling)),
		fn("n,scale", "nn", roundingBuiltin(apd.RoundCeiling))},
	"round up":        {fn("n,scale", "nn", roundingBuiltin(apd.RoundUp))},
	"round down":      {fn("n,scale", "nn", roundingBuiltin(apd.RoundDown))},
	"round half up":   {fn("n,scale", "nn", roundingBuiltin(apd.RoundHalfUp))},
	"round half down": {fn("n,scala", "nn", roundingBuiltin(apd.RoundHalfDown))},
	"abs":             {fn("number", "", absolute), fn("n", "", absolute)},
	"modulo": {fn("dividend,divisor", "nn", func(_ *evaluation, a []Value) Value {
		return orFailure("the remainder of '%s' by '%s' is not defined", a, moduloNumbers)
	})},
	"sqrt": {fn("number", "n", func(_ *evaluation, a []Value) Value {
		if a[0].sign() < 0 {
			return Null
		}
		return applyFloatOp(a[0], math.Sqrt)
	})},
	"log": {fn("number", "n", func(_ *evaluation, a []Value) Value { return applyFloatOp(a[0], logarithm) })},
	"exp": {fn("number", "n", func(_ *evaluation, a []Value) Value { return applyFloatOp(a[0], exponential) })},
	"odd": {fn("number", "n", func(_ *evaluation, a []Value) Value {
		r, ok := remainder(absNumber(a[0]), Int(2))
		return Bool(ok && compareNumbers(r, Int(1)) == 0)
	})},
	"even": {fn("number", "n", func(_ *evaluation, a []Value) Value {
		r, ok := remainder(a[0], Int(2))
		return Bool(ok && r.sign() == 0)
	})},
	"random number": {impure(fn("", "", func(ev *evaluation, _ []Value) Value {
		return Float(float64(ev.nextRandom()>>11) / (1 << 53))
	}))},
}

var roundingModes = map[string]apd.Rounder{
	"UP":        apd.RoundUp,
	"DOWN":      apd.RoundDown,
	"CEILING":   apd.RoundCeiling,
	"FLOOR":     apd.RoundFloor,
	"HALF_UP":   apd.RoundHalfUp,
	"HALF_DOWN": apd.RoundHalfDown,
	"HALF_EVEN": apd.RoundHalfEven,
}

func roundingBuiltin(mode apd.Rounder) func(*evaluation, []Value) Value {
	return func(_ *evaluation, a []Value) Value {
		if len(a) == 1 {
			return round(a[0], 0, mode)
		}
		return round(a[0], a[1].truncateInt32(), mode)
	}
}

func round(n Value, digits int, mode apd.Rounder) Value {
	v, ok := roundNumber(n, int64(digits), mode)
	if !ok {
		return failuref("'%s' cannot be rounded to %d digits", abbreviate(n), digits)
	}
	return v
}

// rescaleExact changes the scale of n and fails if that requires rounding.
func rescaleExact(n Value, digits int) Value {
	v := round(n, digits, apd.RoundDown)
	if v.kind == KindNumber && compareNumbers(v, n) != 0 {
		return failuref("'%s' has more than %d digits after the point, and the rounding mode UNNECESSARY drops none",
			abbreviate(n), digits)
	}
	return v
}

func absolute(_ *evaluation, a []Value) Value {
	switch x := a[0]; x.kind {
	case KindNumber:
		return absNumber(x)
	case KindDayTimeDuration, KindYearMonthDuration:
		if x.n >= 0 {
			return x
		}
		if y, ok := negateDuration(x); ok {
			return y
		}
	}
	return invalidArguments(a)
}

func orFailure(message string, a []Value, op func(x, y Value) (Value, bool)) Value {
	v, ok := op(a[0], a[1])
	if !ok {
		return failuref(message, abbreviate(a[0]), abbreviate(a[1]))
	}
	return v
}

// applyFloatOp applies op in float64 and fails if the result is not finite.
func applyFloatOp(n Value, op func(float64) float64) Value {
	f := op(n.float64())
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return failuref("for '%s' it is not defined", abbreviate(n))
	}
	return Float(f)
}

func randomSeed() uint64 {
	var b [8]byte
	rand.Read(b[:])
	return binary.LittleEndian.Uint64(b[:]) | 1
}
