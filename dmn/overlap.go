package dmn

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// OverlappingRules returns a warning for each rule of a UNIQUE decision table that can match together with an earlier
// rule. It compares only entries made of literals and ranges, so it can miss an overlap. Its cost is quadratic in the
// number of rules, which is why Parse does not call it.
func (m *Requirements) OverlappingRules() (found []Problem) {
	for _, d := range m.decisions {
		t, isTable := d.logic.(*table)
		if !isTable || t.hitPolicy != "UNIQUE" || t.hasDependentInputs() {
			continue
		}
		var earlier [][]*simpleTest
		for i, r := range t.rules {
			tests := r.simpleTests(len(t.inputs))
			other := slices.IndexFunc(earlier, func(other []*simpleTest) bool {
				return tests != nil && slices.EqualFunc(tests, other, testsOverlap)
			})
			if other >= 0 {
				found = append(found, Problem{File: m.file, ElementID: d.ID, Line: r.line,
					Message: fmt.Sprintf("rules %d and %d can both match, but the hit policy is UNIQUE", other+1, i+1)})
			}
			earlier = append(earlier, tests)
		}
	}
	return found
}

// hasDependentInputs reports whether an input expression contains another one. Such columns cannot be compared
// separately.
func (t *table) hasDependentInputs() bool {
	for i, a := range t.inputs {
		for j, b := range t.inputs {
			if i != j && a.expr != nil && b.expr != nil && strings.Contains(a.expr.Source(), b.expr.Source()) {
				return true
			}
		}
	}
	return false
}

// simpleTests returns one test per input, of which nil matches everything. It returns nil if an entry is not simple.
func (r rule) simpleTests(inputs int) []*simpleTest {
	tests := make([]*simpleTest, inputs)
	for i, cell := range r.cells {
		if cell == nil {
			continue
		}
		test, ok := parseSimpleTest(cell.Source())
		if !ok {
			return nil
		}
		if test.kind == feel.KindNumber || test.kind == feel.KindDate {
			for _, v := range test.equals {
				test.ranges = append(test.ranges, bounds{&v, &v, true, true})
			}
			test.equals = nil
		}
		tests[i] = &test
	}
	return tests
}

func testsOverlap(a, b *simpleTest) bool {
	if a == nil || b == nil {
		return true
	}
	if a.kind != b.kind {
		return false
	}
	for _, x := range a.equals {
		if slices.ContainsFunc(b.equals, func(y feel.Value) bool { return feel.Equal(x, y) }) {
			return true
		}
	}
	for _, x := range a.ranges {
		if slices.ContainsFunc(b.ranges, func(y bounds) bool { return x.startsBeforeEndOf(y) && y.startsBeforeEndOf(x) }) {
			return true
		}
	}
	return false
}

// startsBeforeEndOf reports whether a value certainly satisfies the lower bound of b and the upper bound of other.
func (b bounds) startsBeforeEndOf(other bounds) bool {
	switch {
	case b.from == nil || other.to == nil:
		return true
	case b.fromClosed && other.toClosed:
		return compare(*b.from, *other.to) <= 0
	case !b.fromClosed && !other.toClosed && b.from.Kind() == feel.KindDate:
		return false // the dates may be consecutive
	}
	return compare(*b.from, *other.to) < 0
}
