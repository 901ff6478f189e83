package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// way is how the rows of some processes, or elements, are found. Either one looks them up by an index and sorts them, or walks
// through all rows in the order that is wanted and leaves out what does not fit. With n rows of which m fit, the first reads m and
// the second as many as are wanted times n/m. The counts know both, the database does not.
type way uint8

const (
	lookingUp  way = iota // by an index that begins with the column
	walking               // in the order that is wanted
	filtering             // there is no such index, so the column is looked at in whatever rows others find
	byInstance            // there is none, but one by process instance
)

// walks tells whether to walk, where some of all rows fit.
func (q *question) walks(some, all int64) bool { return q.rows*all <= some*some }

// reach tells how the rows of some processes are found best.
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

// maxInstances is how many process instances are looked up to find what belongs to them.
const maxInstances = 5_000

// fitting is how many of those counted a condition on their state leaves.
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

// errand tells what a query may take: whoever wants many texts compared with a pattern, or all rows in an order that no index has, may
// have to wait for each other.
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

func (e *entity[T]) sortsAll(q Query) bool {
	if len(q.Sort) == 0 || slices.Contains(e.sorted, q.Sort[0].Field) || slices.ContainsFunc(q.Conditions, func(c Condition) bool { return c.Field != "state" }) {
		return false
	}
	f := e.fields[q.Sort[0].Field]
	return f != nil && f.value != keyField.value
}
