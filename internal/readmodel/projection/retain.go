package projection

import (
	"context"
	"fmt"
	"math"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// instancesPerStep is how many finished roots one transaction of Retain removes: queries and projection go on in between.
const instancesPerStep = 500

// pagesPerStep is how many free pages one step gives back to the file system, which takes some 10 ms.
const pagesPerStep = 500

// below lists what belongs to process instances and goes with them.
var below = []*table{ElementInstances.table, Variables.table, Jobs.table, UserTasks.table, Incidents.table, MessageSubscriptions.table, Correlations.table,
	DecisionInstances.table, Audits.table}

// Retain removes the root process instances that ended before a time (Unix milliseconds), with all that belongs to them
// and to the instances that they called, in small transactions, and gives the space back, also what earlier rounds left. It tells
// how many process instances went.
func (s *Store) Retain(ctx context.Context, before int64) (removed int, err error) {
	for {
		n, more := 0, false
		err := s.withWriter(ctx, func(ctx context.Context, w *writer) error {
			return w.transaction(ctx, func() {}, func() (err error) {
				n, more, err = w.retain(ctx, before)
				return err
			})
		})
		if err != nil {
			return removed, fmt.Errorf("finished instances cannot be removed: %w", err)
		}
		removed += n
		if !more {
			break
		}
	}
	return removed, s.shrink(ctx)
}

// shrink gives free pages back until less than a hundredth of the file is free.
func (s *Store) shrink(ctx context.Context) error {
	for last := int64(math.MaxInt64); ; {
		done := false
		err := s.withWriter(ctx, func(ctx context.Context, w *writer) error {
			var free, all int64
			err := w.conn.QueryRowContext(ctx, sqlite.CountPages).Scan(&free, &all)
			if done = err != nil || free*100 < all || free >= last; done {
				return err
			}
			last = free
			return w.exec(ctx, sqlite.ReleasePages(pagesPerStep))
		})
		if err != nil {
			return fmt.Errorf("free space cannot be given back: %w", err)
		}
		if done {
			return nil
		}
	}
}

// retain removes one step's worth of instances.
func (w *writer) retain(ctx context.Context, before int64) (removed int, more bool, err error) {
	roots, err := w.keys(ctx, "SELECT key FROM process_instance WHERE ended_at < ? AND root IS NULL ORDER BY ended_at LIMIT ?", before, int64(instancesPerStep))
	if err != nil || len(roots) == 0 {
		return 0, false, err
	}
	instances := roots
	for _, root := range roots {
		called, err := w.keys(ctx, "SELECT key FROM process_instance WHERE root = ?", root)
		if err != nil {
			return 0, false, err
		}
		instances = append(instances, called...)
	}
	if err := w.removeInstances(ctx, ProcessInstances.table, instances); err != nil {
		return 0, false, err
	}
	return len(instances), len(roots) == instancesPerStep, w.deleteUnusedDefinitions(ctx)
}

// removeInstances removes process instances with all that belongs to them.
func (w *writer) removeInstances(ctx context.Context, t *table, instances []int64) error {
	w.forget(true) // element instances that an ended instance left active go too
	for start := 0; start < len(instances); start += rowsPerStatement {
		some := instances[start:min(start+rowsPerStatement, len(instances))]
		if err := w.execIn(ctx, "DELETE FROM label WHERE owner IN (SELECT key FROM user_task WHERE process_instance IN ", some, ")"); err != nil {
			return err
		}
		for _, t := range below {
			if err := w.count(ctx, t, " WHERE process_instance IN ", some, -1); err != nil {
				return err
			}
			if err := w.execIn(ctx, "DELETE FROM "+t.Table+" WHERE process_instance IN ", some, ""); err != nil {
				return err
			}
		}
	}
	if err := w.remove(ctx, t, instances); err != nil {
		return err
	}
	return w.execPerBlock(ctx, deleteEmptyBlock, instances)
}

func (w *writer) keys(ctx context.Context, query string, args ...any) (keys []int64, err error) {
	rows, err := w.conn.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var key int64
		if err := rows.Scan(&key); err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, rows.Err()
}
