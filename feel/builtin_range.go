package feel

// This file implements Allen's interval relations for points and ranges.

var rangeFunctions = map[string][]builtin{
	"before":          relationOverloads(before, "point1,point2", "point,range", "range,point", "range1,range2"),
	"after":           relationOverloads(flip(before), "point1,point2", "point,range", "range,point", "range1,range2"),
	"meets":           relationOverloads(rangeRelation(meets), "range1,range2"),
	"met by":          relationOverloads(flip(rangeRelation(meets)), "range1,range2"),
	"overlaps":        relationOverloads(rangeRelation(overlaps), "range1,range2"),
	"overlaps before": relationOverloads(rangeRelation(overlapsBefore), "range1,range2"),
	"overlaps after":  relationOverloads(flip(rangeRelation(overlapsBefore)), "range1,range2"),
	"finishes":        relationOverloads(finishes, "point,range", "range1,range2"),
	"finished by":     relationOverloads(flip(finishes), "range,point", "range1,range2"),
	"includes":        relationOverloads(includes, "range,point", "range1,range2"),
	"during":          relationOverloads(flip(includes), "point,range", "range1,range2"),
	"starts":          relationOverloads(starts, "point,range", "range1,range2"),
	"started by":      relationOverloads(flip(starts), "range,point", "range1,range2"),
	"coincides":       relationOverloads(coincides, "point1,point2", "range1,range2"),
}

// A relation reports whether it holds between two points or ranges. ok is false when it is not defined for them.
type relation func(a, b Value) (holds, ok bool)

func relationOverloads(r relation, params ...string) []builtin {
	list := make([]builtin, len(params))
	for i, p := range params {
		list[i] = fn(p, "**", func(_ *evaluation, a []Value) Value {
			holds, ok := r(a[0], a[1])
			if !ok {
				return invalidArguments(a)
			}
			return Bool(holds)
		})
	}
	return list
}

func flip(r relation) relation { return func(a, b Value) (bool, bool) { return r(b, a) } }

func rangeRelation(r func(a, b *rangeData) bool) relation {
	return func(a, b Value) (bool, bool) {
		x, ok1 := a.ref.(*rangeData)
		y, ok2 := b.ref.(*rangeData)
		if !ok1 || !ok2 || x.start.comparisonClass() != y.start.comparisonClass() {
			return false, false
		}
		return r(x, y), true
	}
}

// order compares points that are known to be comparable.
func order(a, b Value) int {
	c, _ := Compare(a, b)
	return c
}

// interval returns v as a range, treating a point p as [p..p].
func interval(v Value) (r *rangeData, isRange, ok bool) {
	if r, ok := v.ref.(*rangeData); ok {
		return r, true, true
	}
	return &rangeData{v, v, true, true}, false, v.isOrdered() && v.kind != KindString
}

func asIntervals(a, b Value) (x, y *rangeData, aIsRange, bIsRange, ok bool) {
	x, aIsRange, ok1 := interval(a)
	y, bIsRange, ok2 := interval(b)
	return x, y, aIsRange, bIsRange, ok1 && ok2 && x.start.comparisonClass() == y.start.comparisonClass()
}

func before(a, b Value) (bool, bool) {
	x, y, _, _, ok := asIntervals(a, b)
	if !ok {
		return false, false
	}
	c := order(x.end, y.start)
	return c < 0 || c == 0 && !(x.endClosed && y.startClosed), true
}

func meets(x, y *rangeData) bool { return x.endClosed && y.startClosed && order(x.end, y.start) == 0 }

func overlaps(x, y *rangeData) bool {
	c, d := order(x.end, y.start), order(x.start, y.end)
	return (c > 0 || c == 0 && x.endClosed && y.startClosed) && (d < 0 || d == 0 && x.startClosed && y.endClosed)
}

func overlapsBefore(x, y *rangeData) bool {
	s, e, m := order(x.start, y.start), order(x.end, y.end), order(x.end, y.start)
	return (s < 0 || s == 0 && x.startClosed && !y.startClosed) &&
		(m > 0 || m == 0 && x.endClosed && y.startClosed) &&
		(e < 0 || e == 0 && (!x.endClosed || y.endClosed))
}

func finishes(a, b Value) (bool, bool) {
	x, y, isRange, ok2, ok := asIntervals(a, b)
	if !ok || !ok2 {
		return false, false
	}
	if !isRange {
		return y.endClosed && order(a, y.end) == 0, true
	}
	s := order(x.start, y.start)
	return x.endClosed == y.endClosed && order(x.end, y.end) == 0 &&
		(s > 0 || s == 0 && (!x.startClosed || y.startClosed)), true
}

func starts(a, b Value) (bool, bool) {
	x, y, isRange, ok2, ok := asIntervals(a, b)
	if !ok || !ok2 {
		return false, false
	}
	if !isRange {
		return y.startClosed && order(a, y.start) == 0, true
	}
	e := order(x.end, y.end)
	return x.startClosed == y.startClosed && order(x.start, y.start) == 0 &&
		(e < 0 || e == 0 && (!x.endClosed || y.endClosed)), true
}

func includes(a, b Value) (bool, bool) {
	x, y, isRange, ofRange, ok := asIntervals(a, b)
	if !ok || !isRange {
		return false, false
	}
	s, e := order(x.start, y.start), order(x.end, y.end)
	if !ofRange {
		return s < 0 && e > 0 || s == 0 && x.startClosed || e == 0 && x.endClosed, true // also for reversed ranges
	}
	return (s < 0 || s == 0 && (x.startClosed || !y.startClosed)) && (e > 0 || e == 0 && (x.endClosed || !y.endClosed)),
		true
}

func coincides(a, b Value) (bool, bool) {
	x, y, aIsRange, bIsRange, ok := asIntervals(a, b)
	if !ok || aIsRange != bIsRange {
		return false, false
	}
	return order(x.start, y.start) == 0 && order(x.end, y.end) == 0 && x.startClosed == y.startClosed &&
		x.endClosed == y.endClosed, true
}
