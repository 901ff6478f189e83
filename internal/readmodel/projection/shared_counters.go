package projection

import (
	"context"
	"fmt"
	"slices"
)

// counterTable holds the instance counters in a shared database, instead of the table tally.
var counterTable = &TableSchema{Name: "counter", KeyLength: 2, IsSharded: true, Columns: slices.Concat(
	integers(Keep, "dimension", "number"), integers(Sum, "active", "failed", "completed", "terminated", "suspended"))}

// CounterSums is the SELECT list that adds up rows of a shared database's table counter, for Count.Fields.
const CounterSums = "sum(active), sum(failed), sum(completed), sum(terminated), sum(suspended)"

// Fields returns the scan destinations for CounterSums.
func (c *Count) Fields() []any {
	return []any{&c.Active, &c.Failed, &c.Completed, &c.Terminated, &c.Suspended}
}

// appendCounterRow appends the values of a row of counterTable, unless the count is zero.
func appendCounterRow(values []any, by int, number int64, c Count) []any {
	if c == (Count{}) {
		return values
	}
	return append(values, int64(by), number, c.Active, c.Failed, c.Completed, c.Terminated, c.Suspended)
}

// saveShared adds the transaction's deltas to counterTable.
func (t *counters) saveShared(ctx context.Context, db Conn) error {
	var values []any
	for by, numbers := range t.touched {
		for _, number := range numbers {
			values = appendCounterRow(values, by, number, t.added[by][number])
		}
	}
	return db.Upsert(ctx, counterTable, values)
}

// reloadCounters replaces the counts in memory with those of all nodes.
func (s *Store) reloadCounters(ctx context.Context, w *writer) error {
	ctx, cancel := context.WithTimeout(ctx, metadataTimeout)
	defer cancel()
	const query = "SELECT " + CounterSums + ", dimension, number FROM counter GROUP BY dimension, number"
	var loaded counters
	err := queryOn(s.metadata)(ctx, query, nil, func(scan func(...any) error) error {
		var count Count
		var by Dimension
		var number int64
		err := scan(append(count.Fields(), &by, &number)...)
		if err == nil && by < dimensionCount { // a newer version may count more
			loaded.addCount(by, number, count)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("cannot read the read model's counters: %w", err)
	}
	w.counters.mu.Lock()
	defer w.counters.mu.Unlock()
	w.counters.sums = loaded.added
	return nil
}
