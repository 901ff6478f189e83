package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Results use the instance counters in memory only if the store is not shared. Otherwise these lag behind the other
// nodes and serve only to choose plans.

// counterSet selects instance counters by their interned numbers.
type counterSet struct {
	by      projection.Dimension
	numbers []int64
}

// selectStored selects the sums of the counters in a shared database, followed by the column that groups them.
func (c counterSet) selectStored(group string) statement {
	return concat("SELECT "+projection.CounterSums+", "+group+" FROM counter WHERE dimension = ", int64(c.by),
		" AND ", inNumbers("number", c.numbers), " GROUP BY "+group)
}

// sumCounters adds up counters. isExact is false if they do not match this snapshot.
func (s *snapshot) sumCounters(set counterSet) (sum projection.Count, isExact bool, err error) {
	if s.reader.store.IsShared() {
		query := set.selectStored("dimension")
		err = s.rows(query.sql, query.args, func(scan func(...any) error) error {
			return scan(append(sum.Fields(), new(int64))...)
		})
		return sum, true, err
	}
	sequence, err := s.number(statement{sql: "SELECT ifnull(max(id), 0) FROM tally"})
	s.reader.store.Count(func(c projection.Counts) {
		sum, isExact = c.Sum(set.by, set.numbers), c.Sequence() == sequence
	})
	return sum, isExact, err
}

// readCounters returns the current value of each counter by its number.
func readCounters(ctx context.Context, v *View, set counterSet) (map[int64]projection.Count, error) {
	counts := make(map[int64]projection.Count, len(set.numbers))
	if !v.reader.store.IsShared() {
		v.reader.store.Count(func(c projection.Counts) {
			for _, number := range set.numbers {
				counts[number] = c.Of(set.by, number)
			}
		})
		return counts, nil
	}
	var b builder
	b.write(set.selectStored("number"))
	var count projection.Count
	var number int64
	dest := append(count.Fields(), &number)
	return counts, v.rows(ctx, projection.Search, "reading instance counts", &b, func(scan func(...any) error) error {
		err := scan(dest...)
		counts[number] = count
		return err
	})
}
