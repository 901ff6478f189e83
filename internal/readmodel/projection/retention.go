package projection

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// DeleteExpired deletes at most this many root instances and element instances per transaction, but always whole
// root instances.
const (
	instancesPerStep = 500
	elementsPerStep  = 20_000
)

// pagesPerStep is the number of free pages that shrink releases at once, which takes about 10 ms.
const pagesPerStep = 500

// instanceChildTables lists the tables whose rows are deleted with their process instance.
var instanceChildTables = []*table{ElementInstances.table, Variables.table, Jobs.table, UserTasks.table,
	Incidents.table, MessageSubscriptions.table, Correlations.table,
	DecisionInstances.table, Audits.table, AgentInstances.table, AgentHistory.table, EventWaits.table}

// DeleteExpired deletes the root process instances that ended before a time in Unix milliseconds, with their child
// instances and dependent rows. It uses small transactions and then shrinks the file. It returns the number of deleted
// process instances. A shared store deletes only those of its acquired partitions.
func (s *Store) DeleteExpired(ctx context.Context, before int64) (removed int, err error) {
	return deleteRoots(ctx, s, endedBefore(before))
}

func endedBefore(at int64) selection {
	return selection{"ended_at < ?", []any{at}, " ORDER BY ended_at NULLS FIRST"}
}

// DeleteExpiredOf is DeleteExpired for the root instances of the processes that match.
func (s *Store) DeleteExpiredOf(
	ctx context.Context, before int64, matches func(Process) bool,
) (removed int, err error) {
	if err := s.Refresh(ctx); err != nil {
		return 0, err
	}
	processes := s.Dictionary().Processes(nil, matches)
	if len(processes) == 0 {
		return 0, nil
	}
	// The index by process and start skips the history that other processes keep. "+ 0" rules out the index by end.
	return deleteRoots(ctx, s, selection{
		condition: "process" + sqlite.InList + " AND started_at < ? AND ended_at + 0 < ?",
		args:      []any{sqlite.EncodeList(processes), before, before},
	})
}

// selection is the SQL that selects expired rows.
type selection struct {
	condition string
	args      []any
	order     string
}

func deleteRoots(ctx context.Context, s *Store, expired selection) (removed int, err error) {
	// A called instance whose root was deleted on request expires by itself.
	expired.condition += " AND (root IS NULL OR NOT EXISTS (SELECT 1 FROM process_instance r WHERE r.key = t.root))"
	return deleteInSteps(ctx, s, func(ctx context.Context, w *writer, acquired []int64) (int, error) {
		return w.deleteExpired(ctx, expired, acquired)
	})
}

// deleteInSteps runs step in a transaction of its own until it deletes nothing, and then shrinks the file.
func deleteInSteps(
	ctx context.Context, s *Store, step func(ctx context.Context, w *writer, acquired []int64) (int, error),
) (removed int, err error) {
	for {
		n := 0
		err := s.maintain(ctx, func(ctx context.Context, w *writer, acquired []int64) (err error) {
			n, err = step(ctx, w, acquired)
			return err
		})
		if err != nil {
			return removed, fmt.Errorf("delete expired history: %w", err)
		}
		removed += n
		if n == 0 {
			break
		}
	}
	if s.IsShared() {
		return removed, nil
	}
	return removed, s.shrink(ctx)
}

// shrink releases free pages to the file system until less than 1% of the file is free.
func (s *Store) shrink(ctx context.Context) error {
	for last := int64(math.MaxInt64); ; {
		done := false
		err := s.withWriter(ctx, func(ctx context.Context, w *writer) error {
			var free, all int64
			err := w.db.Query(ctx, sqlite.CountPages, nil, scanInto(&free, &all))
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

// selectExpired returns up to limit keys of expired rows, in a shared store only those of the acquired partitions.
func (w *writer) selectExpired(
	ctx context.Context, t *table, expired selection, acquired []int64, limit int,
) ([]int64, error) {
	query, args := "SELECT key FROM "+t.Table+" t WHERE "+expired.condition, expired.args
	if w.isShared {
		query += fmt.Sprintf(" AND key >> %d%s", keyBits, sqlite.InList)
		args = append(args, sqlite.EncodeList(acquired))
	}
	return w.selectKeys(ctx, query+expired.order+" LIMIT ?", append(args, limit)...)
}

// deleteExpired performs one step of DeleteExpired.
func (w *writer) deleteExpired(ctx context.Context, expired selection, acquired []int64) (removed int, err error) {
	roots, err := w.selectExpired(ctx, ProcessInstances.table, expired, acquired, instancesPerStep)
	if err != nil || len(roots) == 0 {
		return 0, err
	}
	instances, err := w.instancesOfStep(ctx, roots)
	if err != nil {
		return 0, err
	}
	if err := w.removeInstances(ctx, ProcessInstances.table, instances); err != nil {
		return 0, err
	}
	return len(instances), w.removeUnusedDefinitions(ctx)
}

// removeUnusedDefinitions carries out the pending deletions of definitions whose last instance has expired.
func (w *writer) removeUnusedDefinitions(ctx context.Context) error {
	unused, err := w.findUnusedDefinitions(ctx)
	if err != nil {
		return err
	}
	return w.removeDefinitions(ctx, unused)
}

// instancesOfStep returns as many of the leading roots as elementsPerStep permits, with their child instances.
func (w *writer) instancesOfStep(ctx context.Context, roots []int64) ([]int64, error) {
	const (
		selectCalled = "SELECT key FROM process_instance WHERE root IS NOT NULL AND root" + sqlite.InList
		selectExcess = "SELECT 1 FROM element_instance WHERE process_instance" + sqlite.InList + " LIMIT 1 OFFSET ?"
	)
	for ; ; roots = roots[:len(roots)/2] {
		called, err := w.selectKeys(ctx, selectCalled, sqlite.EncodeList(roots))
		if err != nil {
			return nil, err
		}
		instances := slices.Concat(roots, called)
		excess, err := w.selectKeys(ctx, selectExcess, sqlite.EncodeList(instances), elementsPerStep)
		if err != nil || len(excess) == 0 || len(roots) == 1 {
			return instances, err
		}
	}
}

// removeInstances deletes process instances and their dependent rows.
func (w *writer) removeInstances(ctx context.Context, t *table, instances []int64) error {
	w.trimActiveCache(true) // a finished instance can still have active element instances
	for chunk := range slices.Chunk(instances, w.chunkSize) {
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
	err = w.db.Query(ctx, query, args, func(scan func(...any) error) error {
		keys = append(keys, 0)
		return scan(&keys[len(keys)-1])
	})
	return keys, err
}
