package feel

import "math"

func (c *compiler) iteration(n *iterationNode) evalFunc {
	lists := make([]evalFunc, len(n.over))
	names := make([]string, len(n.over), len(n.over)+1)
	for i, it := range n.over {
		lists[i] = c.compile(it.list)
		if !contains(names[:i], it.name) { // the first of two variables with the same name wins
			names[i] = it.name
		}
	}
	if n.kind == iterateFor {
		names = append(names, partialName)
	}
	var inner evalFunc
	var cost int
	c.withScope(scopeLocals, names, func(*scope) {
		inner, cost = c.compileWithCost(func() evalFunc { return c.compile(n.inner) })
	})
	l := &loop{
		kind:          n.kind,
		lists:         lists,
		inner:         inner,
		cost:          cost,
		size:          len(names),
		capturesFrame: definesFunction(n.inner),
	}
	return l.run
}

// loop iterates over the Cartesian product of lists. The last list varies fastest.
type loop struct {
	kind          iterationKind
	lists         []evalFunc
	inner         evalFunc
	cost          int
	size          int
	capturesFrame bool // the body defines a closure, so each iteration needs its own frame
}

func (l *loop) run(ev *evaluation, outer *frame) Value {
	items := make([][]Value, len(l.lists))
	iterations := int64(1)
	failed := Null
	for i, k := range l.lists {
		v := k(ev, outer)
		if v.kind != KindList {
			if v = ev.typeMismatch(KindList, v); !failed.failed() {
				failed = v
			}
			continue
		}
		items[i] = v.items()
		if p, ok := multiply64(iterations, int64(len(items[i]))); ok {
			iterations = p
		} else {
			iterations = math.MaxInt64
		}
	}
	if failed.failed() {
		return failed.orNull()
	}
	t := loopCursor{l: l, items: items, at: make([]int, len(items)), f: newFrame(outer, l.size)}
	if l.kind == iterateFor {
		return t.collect(ev, iterations)
	}
	neutral := Bool(l.kind == iterateEvery)
	state := neutral
	for ; iterations > 0; iterations-- {
		state = ev.combineBoolean(state, t.next(ev), neutral)
		if state.kind != KindNull && (state.fatal() || state.n != neutral.n) {
			return state
		}
	}
	return state
}

// loopCursor is the position of a running loop.
type loopCursor struct {
	l     *loop
	items [][]Value
	at    []int
	f     *frame
}

func (t *loopCursor) next(ev *evaluation) Value {
	ev.chargeSteps(t.l.cost)
	if t.l.capturesFrame {
		f := newFrame(t.f.outer, t.l.size)
		copy(f.vars, t.f.vars)
		t.f = f
	}
	for i, list := range t.items {
		t.f.vars[i] = list[t.at[i]]
	}
	for i := len(t.at) - 1; i >= 0; i-- {
		if t.at[i]++; t.at[i] < len(t.items[i]) {
			break
		}
		t.at[i] = 0
	}
	return t.l.inner(ev, t.f)
}

func (t *loopCursor) collect(ev *evaluation, iterations int64) Value {
	results := make([]Value, 0, min(iterations, 1024))
	partial := len(t.items)
	for ; iterations > 0; iterations-- {
		t.f.vars[partial] = List(results[:len(results):len(results)]...)
		v := t.next(ev)
		if v.fatal() {
			return v
		}
		ev.chargeBytes(valueSize)
		results = append(results, v.orNull())
	}
	return List(results...)
}

// span compiles an iteration range such as 1..3 into a list.
func (c *compiler) span(n *spanNode) evalFunc {
	start, end := c.compile(n.start), c.compile(n.end)
	return func(ev *evaluation, f *frame) Value {
		a, b := start(ev, f), end(ev, f)
		if a.kind != KindNumber {
			return ev.typeMismatch(KindNumber, a)
		}
		if b.kind != KindNumber {
			return ev.typeMismatch(KindNumber, b)
		}
		if a.isSmall() && b.isSmall() && a.aux == 0 && b.aux == 0 {
			return ev.integerSpan(a.n, b.n)
		}
		return ev.span(a, b)
	}
}

func (ev *evaluation) integerSpan(from, to int64) Value {
	distance := uint64(to - from)
	if to < from {
		distance = uint64(from - to)
	}
	size := int(min(distance, math.MaxInt32)) + 1
	ev.chargeBytes(size * valueSize)
	ev.chargeSteps(size)
	items := make([]Value, size)
	by := int64(1)
	if to < from {
		by = -1
	}
	for i := range items {
		items[i] = Int(from + int64(i)*by)
	}
	return List(items...)
}

func (ev *evaluation) span(a, b Value) Value {
	by := Int(1)
	if compareNumbers(a, b) >= 0 {
		by = Int(-1)
	}
	var items []Value
	for v, ok := a, true; ok; v, ok = addNumbers(v, by) {
		if order := compareNumbers(v, b); order != 0 && order > 0 == (by.n > 0) {
			break
		}
		ev.chargeSteps(1 + v.scanCost())
		ev.chargeBytes(valueSize)
		items = append(items, v)
	}
	return List(items...)
}

func (c *compiler) filter(n *filterNode) evalFunc {
	list := c.compile(n.x)
	if index, ok := constantIndex(n.filter); ok {
		return func(ev *evaluation, f *frame) Value {
			v := list(ev, f)
			if v.kind != KindList {
				return ev.typeMismatch(KindList, v).orNull()
			}
			return itemAt(v.items(), index)
		}
	}
	tryIndex := !isItemPredicate(n.filter)
	s := &listFilter{capturesFrame: definesFunction(n.filter)}
	c.withScope(scopeItem, []string{itemName}, func(sc *scope) {
		sc.itemOptional = tryIndex
		s.filter, s.cost = c.compileWithCost(func() evalFunc { return c.compile(n.filter) })
	})
	return func(ev *evaluation, f *frame) Value {
		v := list(ev, f)
		if v.kind != KindList {
			return ev.typeMismatch(KindList, v).orNull()
		}
		if tryIndex {
			without := newFrame(f, 1)
			without.vars[0] = noItem
			if index := s.filter(ev, without); index.kind == KindNumber {
				return itemAt(v.items(), index)
			}
		}
		return s.apply(ev, f, v.items())
	}
}

// isItemPredicate reports whether a filter is always evaluated per item. Other filters first run without an item,
// because they may yield an index.
func isItemPredicate(n node) bool {
	switch n := n.(type) {
	case *comparisonNode:
		return n.op != opNotEqual
	case *callNode:
		return true
	}
	return false
}

func constantIndex(n node) (Value, bool) {
	if neg, ok := n.(*negateNode); ok {
		v, ok := constantIndex(neg.x)
		if _, again := neg.x.(*negateNode); again || !ok {
			return Null, false
		}
		return negateNumber(v), true
	}
	l, ok := n.(*literalNode)
	return l.asNumber(ok)
}

func (l *literalNode) asNumber(ok bool) (Value, bool) {
	if !ok || l.value.kind != KindNumber {
		return Null, false
	}
	return l.value, true
}

// listFilter is a compiled filter that selects items by predicate or index.
type listFilter struct {
	filter        evalFunc
	cost          int
	capturesFrame bool
}

func (s *listFilter) apply(ev *evaluation, outer *frame, items []Value) Value {
	var out []Value
	f := newFrame(outer, 1)
	for i, x := range items {
		ev.chargeSteps(s.cost)
		if s.capturesFrame && i > 0 {
			f = newFrame(outer, 1)
		}
		f.vars[0] = x
		v := s.filter(ev, f)
		switch {
		case v.fatal() || v.failed() && i == 0:
			return v.orNull()
		case v.failed():
			continue
		case i == 0 && v.kind == KindNumber:
			return itemAt(items, v)
		case v.kind == KindBoolean && v.n != 0:
			ev.chargeBytes(valueSize)
			out = append(out, x)
		}
	}
	return List(out...)
}

// itemAt returns the item at a 1-based or negative index, or null if it is out of range.
func itemAt(items []Value, index Value) Value {
	n, ok := integerPart(index)
	if !ok {
		return Null
	}
	if index.sign() > 0 {
		if index, ok := subtractNumbers(index, Int(1)); ok {
			n, _ = integerPart(index)
			if index.sign() < 0 {
				return Null
			}
		}
	} else {
		index, ok = addNumbers(Int(int64(len(items))), index)
		n, _ = integerPart(index)
		if !ok || index.sign() < 0 {
			return Null
		}
	}
	if n < 0 || n >= int64(len(items)) {
		return Null
	}
	return items[n]
}

// definesFunction reports whether n contains a function literal, which may capture its frame.
func definesFunction(n node) bool {
	found := false
	visit(n, func(n node) bool {
		if _, ok := n.(*functionNode); ok {
			found = true
		}
		return !found
	})
	return found
}

// visit walks the tree in preorder. It skips a node's children if see returns false.
func visit(n node, see func(node) bool) {
	if n == nil || !see(n) {
		return
	}
	for _, inner := range children(n) {
		visit(inner, see)
	}
}
