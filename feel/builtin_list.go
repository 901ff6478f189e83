package feel

import (
	"slices"
	"strings"
)

var listFunctions = map[string][]builtin{
	"list contains": {fn("list,element", "l*", func(ev *evaluation, a []Value) Value {
		return Bool(ev.indexIn(a[0].items(), a[1]) >= 0)
	})},
	"count":    {fn("list", "l", func(_ *evaluation, a []Value) Value { return Int(int64(len(a[0].items()))) })},
	"is empty": {fn("list", "l", func(_ *evaluation, a []Value) Value { return Bool(len(a[0].items()) == 0) })},
	"sublist": {
		fn("list,start", "ln", func(ev *evaluation, a []Value) Value { return sublist(ev, a[0].items(), a[1], -1) }),
		fn("list,start,length", "lnn", func(ev *evaluation, a []Value) Value {
			return sublist(ev, a[0].items(), a[1], max(a[2].truncateInt32(), 0))
		}),
	},
	"append": {variadic(fn("list,items", "ll", func(ev *evaluation, a []Value) Value {
		return ev.concatSlices(a[0].items(), a[1].items())
	}))},
	"concatenate": {variadic(fn("lists", "l", func(ev *evaluation, a []Value) Value {
		return ev.concatenate(a[0].items())
	}))},
	"insert before": {fn("list,position,newItem", "ln*", func(ev *evaluation, a []Value) Value {
		list := a[0].items()
		i, ok := position(list, a[1])
		if !ok {
			return failure("the position must not be 0")
		}
		return ev.concatSlices(list[:i], a[2:3], list[i:])
	})},
	"remove": {fn("list,position", "ln", func(ev *evaluation, a []Value) Value {
		list := a[0].items()
		i, ok := position(list, a[1])
		if !ok {
			return failure("the position must not be 0")
		}
		after := min(i+1, len(list))
		if a[1].truncateInt32() < -len(list) {
			after = i
		}
		return ev.concatSlices(list[:i], list[after:])
	})},
	"reverse": {fn("list", "l", func(ev *evaluation, a []Value) Value {
		ev.chargeSteps(len(a[0].items()))
		out := slices.Clone(a[0].items())
		slices.Reverse(out)
		return ev.newList(out)
	})},
	"index of": {fn("list,match", "l*", func(ev *evaluation, a []Value) Value {
		var out []Value
		for i, x := range a[0].items() {
			if ev.isEqual(x, a[1]) {
				out = append(out, Int(int64(i+1)))
			}
		}
		return ev.newList(out)
	})},
	"union": {variadic(fn("lists", "l", func(ev *evaluation, a []Value) Value {
		return ev.distinct(ev.concatenate(a[0].items()).items())
	}))},
	"distinct values":  {fn("list", "l", func(ev *evaluation, a []Value) Value { return ev.distinct(a[0].items()) })},
	"duplicate values": {fn("list", "l", func(ev *evaluation, a []Value) Value { return ev.duplicates(a[0].items()) })},
	"flatten": {fn("list", "l", func(ev *evaluation, a []Value) Value {
		return ev.newList(ev.flatten(nil, a[0].items()))
	})},
	"partition": {fn("list,size", "ln", func(ev *evaluation, a []Value) Value {
		size := a[1].truncateInt32()
		if size <= 0 {
			return failuref("the size must be greater than 0, but is %d", size)
		}
		var out []Value
		for part := range slices.Chunk(a[0].items(), size) {
			ev.chargeSteps(1)
			out = append(out, List(part...))
		}
		return ev.newList(out)
	})},
	"sort": {fn("list,precedes", "lf", sortList)},
	"string join": {
		fn("list", "l", func(ev *evaluation, a []Value) Value { return join(ev, a[0], Null, Null, Null) }),
		fn("list,delimiter", "l*", func(ev *evaluation, a []Value) Value { return join(ev, a[0], a[1], Null, Null) }),
		fn("list,delimiter,prefix,suffix", "l***", func(ev *evaluation, a []Value) Value {
			return join(ev, a[0], a[1], a[2], a[3])
		}),
	},
}

// isEqual is like Equal but charges the budget.
func (ev *evaluation) isEqual(a, b Value) bool {
	ev.chargeSteps(1)
	eq, _ := ev.deepEqual(a, b)
	return eq
}

func (ev *evaluation) indexIn(list []Value, v Value) int {
	for i, x := range list {
		if ev.isEqual(x, v) {
			return i
		}
	}
	return -1
}

// position converts a 1-based or negative position to an index in [0, len(list)]. ok is false for 0.
func position(list []Value, p Value) (index int, ok bool) {
	n := p.truncateInt32()
	if n > 0 {
		return min(n-1, len(list)), true
	}
	return max(len(list)+n, 0), p.sign() != 0
}

// sublist returns length items from start, or all remaining items if length is -1.
func sublist(ev *evaluation, list []Value, start Value, length int) Value {
	if start.sign() == 0 {
		return failure("the start position must not be 0")
	}
	from := start.truncateInt32() - 1
	if from < 0 {
		from += len(list) + 1
	}
	end := len(list)
	if length >= 0 {
		end = min(from+length, end)
	}
	from = min(max(from, 0), len(list))
	ev.chargeBytes(valueSize)
	return List(list[from:max(from, end)]...)
}

func (ev *evaluation) concatSlices(parts ...[]Value) Value {
	n := 0
	for _, p := range parts {
		n += len(p)
	}
	ev.chargeSteps(n)
	ev.chargeBytes(n * valueSize)
	return List(slices.Concat(parts...)...)
}

// concatenate joins lists. Other values count as single items.
func (ev *evaluation) concatenate(lists []Value) Value {
	var out []Value
	for i, v := range lists {
		if v.kind == KindList {
			ev.chargeSteps(len(v.items()))
			ev.chargeBytes(len(v.items()) * valueSize)
			out = append(out, v.items()...)
		} else {
			ev.chargeBytes(valueSize)
			out = append(out, lists[i])
		}
	}
	return List(out...)
}

func (ev *evaluation) flatten(out, list []Value) []Value {
	ev.enter(1)
	for _, v := range list {
		ev.chargeSteps(1)
		if v.kind == KindList {
			out = ev.flatten(out, v.items())
		} else {
			out = append(out, v)
		}
	}
	ev.leave(1)
	return out
}

func sortList(ev *evaluation, a []Value) Value {
	list := a[0].items()
	f, ok := a[1].ref.(*Function)
	if !ok || len(f.Params) != 2 {
		return failuref("it expects a function with 2 parameters, but found '%s'", abbreviate(a[1]))
	}
	s := sorter{ev: ev, precedes: f}
	ev.chargeBytes(2 * valueSize * len(list))
	out := s.sorted(slices.Clone(list), make([]Value, len(list)))
	if s.failed.failed() {
		return s.failed
	}
	return List(out...)
}

// sorter is a stable merge sort that needs O(n log n) comparisons even with an inconsistent comparator.
type sorter struct {
	ev       *evaluation
	precedes *Function
	failed   Value
}

func (s *sorter) sorted(list, space []Value) []Value {
	if len(list) < 2 || s.failed.failed() {
		return list
	}
	half := len(list) / 2
	left, right := s.sorted(list[:half], space[:half]), s.sorted(list[half:], space[half:])
	copy(space, left)
	copy(space[half:], right)
	i, j := 0, half
	for k := range list {
		if j == len(list) || i < half && !s.before(space[j], space[i]) {
			list[k] = space[i]
			i++
		} else {
			list[k] = space[j]
			j++
		}
	}
	return list
}

func (s *sorter) before(x, y Value) bool {
	if s.failed.failed() {
		return false
	}
	v := s.precedes.invoke(s.ev, []Value{x, y})
	if v.kind != KindBoolean {
		s.failed = v
		if !v.fatal() {
			s.failed = failuref("the function to sort by must give a boolean, but gave '%s'", abbreviate(v))
		}
		return false
	}
	return v.n != 0
}

func join(ev *evaluation, list, delimiter, prefix, suffix Value) Value {
	for _, v := range [...]Value{delimiter, prefix, suffix} {
		if v.kind != KindString && v.kind != KindNull {
			return invalidArguments([]Value{list, delimiter, prefix, suffix})
		}
	}
	if prefix.kind != suffix.kind {
		return invalidArguments([]Value{list, delimiter, prefix, suffix})
	}
	var parts []string
	size := 0
	for _, v := range list.items() {
		ev.chargeSteps(1)
		switch v.kind {
		case KindString:
			parts = append(parts, v.text())
			size += len(v.text()) + len(delimiter.text())
		case KindNull:
		default:
			return failuref("it expects a list of strings, but found '%s'", abbreviate(list))
		}
	}
	ev.chargeBytes(size + len(prefix.text()) + len(suffix.text()))
	return String(prefix.text() + strings.Join(parts, delimiter.text()) + suffix.text())
}
