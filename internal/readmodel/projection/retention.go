package projection

import (
	"context"
	"fmt"
	"math"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// instancesPerStep is the number of root instances that DeleteExpired deletes per transaction.
const instancesPerStep = 500

// pagesPerStep is the number of free pages that shrink releases at once, which takes about 10 ms.
const pagesPerStep = 500

// instanceChildTables lists the tables whose rows are deleted with their process instance.
var instanceChildTables = []*table{ElementInstances.table, Variables.table, Jobs.table, UserTasks.table,
	Incidents.table, MessageSubscriptions.table, Correlations.table,
	DecisionInstances.table, Audits.table, AgentInstances.table, AgentHistory.table, EventWaits.table}

// DeleteExpired deletes the root process instances that ended before a time in Unix milliseconds, with their child
// instances and dependent rows. It uses small transactions and then shrinks the file. It returns the number of deleted
// process instances.
func (s *Store) DeleteExpired(ctx context.Context, before int64) (removed int, err error) {
	for {
		n, more := 0, false
		err := s.withWriter(ctx, func(ctx context.Context, w *writer) error {
			return w.transaction(ctx, func() {}, func() (err error) {
				n, more, err = w.deleteExpired(ctx, before)
				return err
			})
		})
		if err != nil {
			return removed, fmt.Errorf("delete expired process instances: %w", err)
		}
		removed += n
		if !more {
			break
		}
	}
	return removed, s.shrink(ctx)
}

// shrink releases free pages to the file system until less than 1% of the file is free.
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
			return fmt.Errorf("shrink the read model: %w", err)
		}
		if done {
			return nil
		}
	}
}

// deleteExpired deletes up to instancesPerStep expired root instances and reports whether there may be more.
func (w *writer) deleteExpired(ctx context.Context, before int64) (removed int, more bool, err error) {
	roots, err := w.selectKeys(ctx,
		"SELECT key FROM process_instance WHERE ended_at < ? AND root IS NULL ORDER BY ended_at LIMIT ?", before,
		int64(instancesPerStep))
	if err != nil || len(roots) == 0 {
		return 0, false, err
	}
	instances := roots
	for _, root := range roots {
		called, err := w.selectKeys(ctx, "SELECT key FROM process_instance WHERE root = ?", root)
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

// removeInstances deletes process instances and their dependent rows.
func (w *writer) removeInstances(ctx context.Context, t *table, instances []int64) error {
	w.trimActiveCache(true) // a finished instance can still have active element instances
	for start := 0; start < len(instances); start += rowsPerStatement {
		chunk := instances[start:min(start+rowsPerStatement, len(instances))]
		for _, t := range instanceChildTables {
			if t.hasLabels {
				owners := "(SELECT key FROM " + t.Table + " WHERE process_instance IN "
				if err := w.execIn(ctx, "DELETE FROM label WHERE owner IN "+owners, chunk, ")"); err != nil {
					return err
				}
			}
			if err := w.countStoredRows(ctx, t, " WHERE process_instance IN ", chunk, -1); err != nil {
				return err
			}
			if err := w.execIn(ctx, "DELETE FROM "+t.Table+" WHERE process_instance IN ", chunk, ""); err != nil {
				return err
			}
		}
	}
	if err := w.remove(ctx, t, instances); err != nil {
		return err
	}
	return w.execPerBlock(ctx, deleteEmptyBlock, instances)
}

func (w *writer) selectKeys(ctx context.Context, query string, args ...any) (keys []int64, err error) {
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
