package projection

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// The table analytics_rollup holds an analytics.Rollup for the finished instances of each definition in each block. A
// transaction that finishes or deletes instances only lists their rollups in stale_rollup. Readers bring these up to
// date in memory, or return a BacklogError if that would take too long. Results are never out of date.
//
// last_change is the key of the instance that finished last, or the negated key of a deleted entity. It never repeats,
// so it reveals a change during an update. A block belongs to one partition, so nodes write different rows.
var (
	rollupTable = &TableSchema{Name: "analytics_rollup", KeyLength: 2, Columns: slices.Concat(
		integers(Keep, "definition", "block"), integers(Replace, "first_start", "last_end"),
		[]ColumnSchema{{Name: "data", Type: Binary, Merge: Replace}})}
	staleRollupTable = &TableSchema{Name: "stale_rollup", KeyLength: 2, Columns: slices.Concat(
		integers(Keep, "definition", "block"), integers(Replace, "last_change"))}
)

// MarkMissingRollups returns the statement that marks all rollups as stale if the database has none yet. prefix
// qualifies the table names.
func MarkMissingRollups(prefix string) string {
	return fmt.Sprintf(`INSERT INTO %[1]sstale_rollup (definition, block, last_change)
  SELECT definition, key >> %[2]d, 0 FROM %[1]sprocess_instance WHERE ended_at IS NOT NULL AND definition > 0
  AND NOT EXISTS (SELECT 1 FROM %[1]sanalytics_rollup) AND NOT EXISTS (SELECT 1 FROM %[1]sstale_rollup)
  GROUP BY 1, 2 ON CONFLICT DO NOTHING`, prefix, BlockBits)
}

var resetRollups = "DELETE FROM analytics_rollup; DELETE FROM stale_rollup; " + MarkMissingRollups("")

type rollupID struct{ definition, block int64 }

const whereRollup = " WHERE definition = ? AND block = ?"

func (id rollupID) args() []any { return []any{id.definition, id.block} }

// staleRollups maps rollups to their last change.
type staleRollups map[rollupID]int64

// addRow is a RowVisitor for the columns of stale_rollup.
func (s staleRollups) addRow(scan func(...any) error) error {
	var id rollupID
	var change int64
	err := scan(&id.definition, &id.block, &change)
	s[id] = change
	return err
}

func (s staleRollups) save(ctx context.Context, db Conn) error {
	var values []any
	for id, change := range s {
		values = append(values, id.definition, id.block, change)
	}
	return db.Upsert(ctx, staleRollupTable, values)
}

// markFinishedInstances marks the rollups of the instances that the transaction finishes.
func (w *writer) markFinishedInstances(ctx context.Context) error {
	stale := staleRollups{}
	for _, r := range w.changes.byKind[record.KindProcessInstance].rows {
		if p, ok := r.(*record.ProcessInstance); ok && p.EndedAt != 0 {
			stale[rollupID{w.interner.definitions[p.Definition.Key], p.Key >> BlockBits}] = p.Key
		}
	}
	return stale.save(ctx, w.db)
}

// markDeletions marks the rollups that contain rows which are about to be deleted.
func (w *writer) markDeletions(ctx context.Context, t *table, keys []int64) error {
	from, deleted := "process_instance t", "t.key"
	if t == DecisionInstances.table {
		from, deleted = "decision_instance d CROSS JOIN process_instance t ON t.key = d.process_instance", "d.key"
	} else if t != ProcessInstances.table {
		return nil
	}
	stale := staleRollups{}
	query := fmt.Sprintf("SELECT ifnull(t.definition,0), t.key >> %d, -%s FROM %s WHERE +t.ended_at > 0 AND %[2]s IN ",
		BlockBits, deleted, from)
	if err := w.queryIn(ctx, query, keys, "", stale.addRow); err != nil {
		return err
	}
	if t == DecisionInstances.table { // the process instance remains, so an update would keep its summary
		for id := range stale {
			if err := w.exec(ctx, "DELETE FROM analytics_rollup"+whereRollup, id.args()...); err != nil {
				return err
			}
		}
	}
	return stale.save(ctx, w.db)
}

// The pace of MaintainRollups.
const (
	rollupInterval    = 10 * time.Second // between checks if nothing is stale
	rollupStepTime    = 20 * time.Millisecond
	rollupsPerStep    = 100
	busyRowsPerSecond = 2000
	busyPauseFactor   = 40 // limits the updates to 2.5 % of one core

	catchUpDuration    = 3 * time.Second // per request; the console repeats its request sooner
	maxCatchUpRequests = 4
)

// MaintainRollups updates stale rollups until ctx ends. It sleeps half of the time, and much longer while the
// store is busy. It passes failures to report and retries later.
func (s *Store) MaintainRollups(ctx context.Context, report func(error)) {
	for pause := rollupInterval; ; {
		rows := s.Rows()
		select {
		case <-ctx.Done():
			return
		case definitions := <-s.catchUp:
			if err := s.serveCatchUpRequest(ctx, definitions); err != nil && ctx.Err() == nil {
				report(err)
			}
			continue
		case <-time.After(pause):
		}
		start := time.Now()
		hasMore, err := s.UpdateRollups(ctx)
		if err != nil && ctx.Err() == nil {
			report(err)
		}
		took := time.Since(start)
		_, queuedBytes := s.Pending()
		// Rows are written in bursts, so a short pause may see only the queue.
		newRows := s.Rows() - rows + queuedBytes/bytesPerRecord
		if float64(newRows) > busyRowsPerSecond*max(pause+took, s.linger).Seconds() {
			took = min(took*busyPauseFactor, 3*rollupInterval) // the step may have waited for a connection
		}
		if pause = took; !hasMore || err != nil {
			pause = max(pause, rollupInterval)
		}
	}
}

// CatchUpRollups makes MaintainRollups work on some definitions for catchUpDuration, even if the store is busy. It does
// not block, and drops the request if too many are waiting.
func (s *Store) CatchUpRollups(definitions []int64) {
	select {
	case s.catchUp <- definitions:
	default:
	}
}

// serveCatchUpRequest updates the rollups that were passed to CatchUpRollups. It sleeps half of the time.
func (s *Store) serveCatchUpRequest(ctx context.Context, definitions []int64) error {
	for end := time.Now().Add(catchUpDuration); time.Now().Before(end); {
		start := time.Now()
		if hasMore, err := s.UpdateRollups(ctx, definitions...); !hasMore || !service.Sleep(ctx, time.Since(start)) {
			return err
		}
	}
	return nil
}

// UpdateRollups updates some stale rollups of the store's partitions, and reports whether others remain. It computes
// them on a read connection, so it hardly delays the writer. If definitions are given, it updates only theirs.
func (s *Store) UpdateRollups(ctx context.Context, definitions ...int64) (hasMore bool, err error) {
	stale, updated, err := s.computeRollups(ctx, definitions...)
	if err == nil && len(updated) > 0 {
		err = s.maintain(ctx, func(ctx context.Context, w *writer, acquired []int64) error {
			for id, r := range updated {
				if !w.isShared || slices.Contains(acquired, id.block>>(keyBits-BlockBits)) {
					if err := w.storeRollup(ctx, id, stale[id], r); err != nil {
						return err
					}
				}
			}
			return nil
		})
		s.mu.Lock()
		s.scheduleCheckpoint(int64(len(updated)))
		s.mu.Unlock()
	}
	if err != nil {
		return false, fmt.Errorf("update the analytics rollups: %w", s.Diagnose(err))
	}
	return len(updated) < len(stale) || len(stale) == rollupsPerStep, nil
}

// computeRollups returns up to rollupsPerStep stale rollups, and the new contents of those that fit into one step.
func (s *Store) computeRollups(
	ctx context.Context, definitions ...int64,
) (staleRollups, map[rollupID]*analytics.Rollup, error) {
	release, err := s.AcquireSlot(ctx, Scan)
	if err != nil {
		return nil, nil, err
	}
	defer release()
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	tx, err := s.readers.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = tx.Rollback() }() // nothing was written
	reader := RollupReader{Store: s, Query: func(query string, args []any, visit RowVisitor) error {
		return queryOn(tx)(ctx, query, args, visit)
	}}
	query, args := "SELECT definition, block, last_change FROM stale_rollup WHERE TRUE", []any{}
	if len(definitions) > 0 {
		query, args = query+" AND definition"+sqlite.InList, append(args, sqlite.EncodeList(definitions))
	}
	if s.IsShared() {
		var partitions []int64
		for p := range s.Positions() {
			partitions = append(partitions, int64(p))
		}
		query += fmt.Sprintf(" AND block >> %d%s", keyBits-BlockBits, sqlite.InList)
		args = append(args, sqlite.EncodeList(partitions))
	}
	stale, updated := staleRollups{}, map[rollupID]*analytics.Rollup{}
	if err := reader.Query(query+" LIMIT ?", append(args, rollupsPerStep), stale.addRow); err != nil {
		return nil, nil, err
	}
	start, unresolved := time.Now(), s.Unresolved()
	for id := range stale {
		if updated[id], err = reader.compute(id); err != nil || time.Since(start) > rollupStepTime {
			break
		}
	}
	if err == nil && s.Unresolved() != unresolved {
		err = errors.New("the dictionary could not be loaded")
	}
	return stale, updated, err
}

// storeRollup stores a rollup that was computed after a change, unless there has been another one.
func (w *writer) storeRollup(ctx context.Context, id rollupID, change int64, r *analytics.Rollup) error {
	current, err := w.selectKeys(ctx, "SELECT last_change FROM stale_rollup"+whereRollup, id.args()...)
	if err != nil || !slices.Contains(current, change) {
		return err
	}
	if err := w.exec(ctx, "DELETE FROM stale_rollup"+whereRollup, id.args()...); err != nil {
		return err
	}
	if r.IsEmpty() {
		return w.exec(ctx, "DELETE FROM analytics_rollup"+whereRollup, id.args()...)
	}
	return w.db.Upsert(ctx, rollupTable, append(id.args(), r.FirstStart, r.LastEnd, codec.Encode(r)))
}
