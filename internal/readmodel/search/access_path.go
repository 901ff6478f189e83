package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// accessPath is a strategy for finding the rows of some processes. If m of n rows match, an index lookup reads and
// sorts m rows, while an ordered scan reads n/m rows for each row needed. The instance counters provide m and n, which
// SQLite's planner does not know.
type accessPath uint8

const (
	indexLookup    accessPath = iota // use an index that starts with the owner column
	orderedScan                      // read in the requested order and skip other rows
	residualFilter                   // check the rows that other conditions select
	instanceLookup                   // find the process instances first, then their rows
)

// choose returns the estimate for a choice between two equivalent plans, unless the reader has a PlanOverride.
func (q *planContext) choose(choice string, estimate bool) bool {
	if q.override == nil {
		return estimate
	}
	return q.override(choice, estimate)
}

// prefersScan reports whether an ordered scan is expected to read no more rows than an index lookup.
func (q *planContext) prefersScan(matching, all int64) bool { return q.rows*all <= matching*matching }

// chooseAccessPath returns the cheapest way to find the rows of the given processes.
func (e *entity[T]) chooseAccessPath(b *builder, processes []int64, conditions []Condition) accessPath {
	if b.counts == nil || !e.hasOwnerIndex && !e.hasInstanceIndex || isNarrow(conditions) {
		return residualFilter
	}
	var matching, all projection.Count
	b.counts(func(c projection.Counts) {
		matching, all = c.Sum(projection.ByProcess, processes), c.Of(projection.ByProcess, 0)
	})
	m, n := countInState(matching, conditions), countInState(all, conditions)
	isOrdered := b.order != anyOrder && slices.Contains(e.indexedOrders, b.order)
	if e.hasOwnerIndex {
		isInIndexOrder := len(processes) == 1 && b.order == "startDate"
		if b.choose("scan instances in order", isOrdered && !isInIndexOrder && b.prefersScan(m, n)) {
			return orderedScan
		}
		return indexLookup
	}
	prefersScan := matching.All() > maxInstanceLookups || isOrdered && b.prefersScan(matching.All(), all.All())
	if b.choose("find rows through instances", !prefersScan) {
		return instanceLookup
	}
	return residualFilter
}

// maxInstanceLookups is the largest number of process instances for which related rows are looked up individually.
const maxInstanceLookups = 5_000

// countInState returns the part of a count that matches an equality condition on the state, or the whole count.
func countInState(c projection.Count, conditions []Condition) int64 {
	for _, condition := range conditions {
		if selectsRunning(condition) {
			return c.Active + c.Failed
		}
		if condition.Op != Eq || len(condition.Values) != 1 {
			continue
		}
		switch {
		case condition.Field != "state" && condition.Field != "elementInstanceState":
		case condition.Values[0] == "ACTIVE":
			return c.Active + c.Failed - c.Suspended
		case condition.Values[0] == "SUSPENDED":
			return c.Suspended
		case condition.Values[0] == "COMPLETED":
			return c.Completed
		case condition.Values[0] == "TERMINATED":
			return c.Terminated
		}
	}
	return c.All()
}

// queryClass estimates a query's cost. Pattern matches and unindexed sorts over large tables are scans.
func (e *entity[T]) queryClass(q Query) projection.QueryClass {
	few := isNarrow(q.Conditions)
	patterns := slices.ContainsFunc(slices.Concat(append(slices.Clone(q.Or), q.Conditions)...),
		func(c Condition) bool { return c.Op == Like })
	switch {
	case few && !patterns:
		return projection.Lookup
	case few || !e.hasOwnerIndex && !e.hasInstanceIndex:
		return projection.Search
	case patterns || e.sortsWholeTable(q):
		return projection.Scan
	}
	return projection.Search
}

// sortsWholeTable reports whether a query has neither a selective filter nor an index for its order.
func (e *entity[T]) sortsWholeTable(q Query) bool {
	if len(q.Sort) == 0 || slices.Contains(e.indexedOrders, q.Sort[0].Field) ||
		slices.ContainsFunc(q.Conditions, func(c Condition) bool { return c.Field != "state" }) {
		return false
	}
	f := e.fields[q.Sort[0].Field]
	return f != nil && f.value != keyField.value
}

// planContext holds the inputs, other than the conditions, that determine the generated SQL.
type planContext struct {
	dict   *projection.Dictionary
	counts func(func(projection.Counts)) // nil if the counters must not be used
	access *Access
	rows   int64  // the number of rows needed
	order  string // the first sort field, "" for the key, or anyOrder

	isShared      bool // the database is shared with other nodes
	checksEachRow bool // another index selects the rows, so filters on variables must not use the value index
	override      PlanOverride
}

// anyOrder is the value of planContext.order if the order of the rows is irrelevant.
const anyOrder = "-"

// isNarrow reports whether the conditions include an equality on a key or ID that matches only a few rows.
func isNarrow(conditions []Condition) bool {
	for _, c := range conditions {
		if c.Op != Eq && c.Op != In {
			continue
		}
		switch c.Field {
		case "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "userTaskKey",
			"elementInstanceKey", "businessId", "rootProcessInstanceKey":
			return true
		}
	}
	return false
}
