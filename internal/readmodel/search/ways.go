package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// accessPath is a strategy for finding the rows of some processes. If m of n rows match, an index lookup reads and
// sorts m rows, while an ordered scan reads n/m rows for each row needed. The instance counters provide m and n, which
// SQLite's planner does not know.
type way uint8

const (
	lookingUp  way = iota // use an index that starts with the owner column
	walking               // read in the requested order and skip other rows
	filtering             // check the rows that other conditions select
	byInstance            // find the process instances first, then their rows
)

// prefersScan reports whether an ordered scan is expected to read no more rows than an index lookup.
func (q *question) walks(some, all int64) bool { return q.rows*all <= some*some }

// chooseAccessPath returns the cheapest way to find the rows of the given processes.
func (e *entity[T]) reach(b *builder, processes []int64, conditions []Condition) way {
	if b.counts == nil || !e.indexed && !e.instance || narrow(conditions) {
		return filtering
	}
	var some, all projection.Count
	b.counts(func(c projection.Counts) {
		some, all = c.Sum(projection.ByProcess, processes), c.Of(projection.ByProcess, 0)
	})
	m, n := fitting(some, conditions), fitting(all, conditions)
	switch {
	case e.indexed:
		if b.order == anyOrder || len(processes) == 1 && b.order == "startDate" || !slices.Contains(e.sorted, b.order) || !b.walks(m, n) {
			return lookingUp
		}
		return walking
	case !e.instance || some.All() > maxInstances || b.order != anyOrder && slices.Contains(e.sorted, b.order) && b.walks(some.All(), all.All()):
		return filtering
	}
	return byInstance
}

// maxInstanceLookups is the largest number of process instances for which related rows are looked up individually.
const maxInstances = 5_000

// countInState returns the part of a count that matches an equality condition on the state, or the whole count.
func fitting(c projection.Count, conditions []Condition) int64 {
	for _, condition := range conditions {
		if condition.Op != Eq || len(condition.Values) != 1 {
			continue
		}
		switch {
		case condition.Field != "state" && condition.Field != "elementInstanceState":
		case condition.Values[0] == "ACTIVE":
			return c.Active + c.Failed
		case condition.Values[0] == "COMPLETED":
			return c.Completed
		case condition.Values[0] == "TERMINATED":
			return c.Terminated
		}
	}
	return c.All()
}

// queryClass estimates a query's cost. Pattern matches and unindexed sorts over large tables are scans.
func (e *entity[T]) errand(q Query) projection.Errand {
	few := narrow(q.Conditions)
	patterns := slices.ContainsFunc(slices.Concat(append(slices.Clone(q.Or), q.Conditions)...), func(c Condition) bool { return c.Op == Like })
	switch {
	case few && !patterns:
		return projection.LookUp
	case few || !e.indexed && !e.instance:
		return projection.Search
	case patterns || e.sortsAll(q):
		return projection.Scan
	}
	return projection.Search
}

// sortsWholeTable reports whether a query has neither a selective filter nor an index for its order.
func (e *entity[T]) sortsAll(q Query) bool {
	if len(q.Sort) == 0 || slices.Contains(e.sorted, q.Sort[0].Field) || slices.ContainsFunc(q.Conditions, func(c Condition) bool { return c.Field != "state" }) {
		return false
	}
	f := e.fields[q.Sort[0].Field]
	return f != nil && f.value != keyField.value
}
