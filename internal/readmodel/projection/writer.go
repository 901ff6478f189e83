package projection

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"runtime"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// rowsPerStatement is the size of a multi-row statement. Remaining rows are written one at a time.
const rowsPerStatement = 50

var (
	insertLabel    = sqlite.InsertIfAbsent("label", "VALUES (?, ?, ?)")
	upsertPosition = sqlite.Upsert("position", []string{"partition", "position"}, []string{"position"}, 1)
)

// writer holds the only write connection and its prepared statements. Only the writer goroutine uses it.
type writer struct {
	conn       *sql.Conn
	statements map[string]*sql.Stmt
	interner   interner
	counters   counters
	blocks     blockCounts
	changeFeed changeFeed
	highestKey map[tablePartition]int64        // the highest key written, by table and partition
	active     map[record.Kind]map[int64]int64 // recently written active rows: key → has_incident
	changes    changes
	args       []any

	storedNames map[variableName]bool // a cache of the table variable_name
}

type tablePartition struct {
	kind      record.Kind
	partition int64
}

func newWriter(ctx context.Context, conn *sql.Conn) (*writer, error) {
	w := &writer{
		conn:       conn,
		statements: map[string]*sql.Stmt{},
		highestKey: map[tablePartition]int64{},
		active:     map[record.Kind]map[int64]int64{},
	}
	w.blocks = blockCounts{}
	w.storedNames = map[variableName]bool{}
	for kind := range countedBy {
		w.active[kind] = map[int64]int64{}
	}
	w.interner.exec = func(query string, args ...any) error { return w.exec(context.Background(), query, args...) }
	if err := w.interner.load(ctx, conn); err != nil {
		return w, err
	}
	return w, w.counters.load(ctx, w)
}

// prepare returns the cached statement for a query, and prepares it on first use.
func (w *writer) prepare(ctx context.Context, query string) (*sql.Stmt, error) {
	s := w.statements[query]
	if s == nil {
		var err error
		if s, err = w.conn.PrepareContext(ctx, query); err != nil {
			return nil, fmt.Errorf("preparing %q: %w", abbreviateSQL(query), err)
		}
		w.statements[query] = s
	}
	return s, nil
}

// exec runs a statement.
func (w *writer) exec(ctx context.Context, query string, args ...any) error {
	s, err := w.prepare(ctx, query)
	if err != nil {
		return err
	}
	if _, err := s.ExecContext(ctx, args...); err != nil {
		return fmt.Errorf("running %q: %w", abbreviateSQL(query), err)
	}
	return nil
}

// execAffectsRows runs a statement and reports whether it changed any row.
func (w *writer) execAffectsRows(ctx context.Context, query string, args ...any) (bool, error) {
	s, err := w.prepare(ctx, query)
	if err != nil {
		return false, err
	}
	result, err := s.ExecContext(ctx, args...)
	if err != nil {
		return false, fmt.Errorf("running %q: %w", abbreviateSQL(query), err)
	}
	n, err := result.RowsAffected()
	return n > 0, err
}

func abbreviateSQL(query string) string {
	if len(query) > 60 {
		return query[:60] + "…"
	}
	return query
}

// transaction runs do in a transaction and calls beforeCommit if it succeeds. A failure also rolls back the in-memory
// dictionary and counters.
func (w *writer) transaction(ctx context.Context, beforeCommit func(), do func() error) error {
	if err := w.exec(ctx, sqlite.BeginWrite); err != nil {
		return err
	}
	err := do()
	if err == nil {
		err = w.interner.err
	}
	if err == nil {
		err = w.saveBlockCounts(ctx)
	}
	clear(w.blocks)
	if err == nil {
		err = w.counters.save(ctx, w)
	}
	if err == nil {
		beforeCommit()
		err = w.exec(ctx, "COMMIT")
	}
	w.counters.endTransaction(err == nil)
	w.trimActiveCache(err != nil)
	if err != nil {
		clear(w.changes.metrics.rows)
		clear(w.storedNames)
	}
	if err == nil {
		w.interner.dirty = false
		return nil
	}
	// ROLLBACK fails if SQLite has already rolled back, so its error is meaningless.
	_, _ = w.conn.ExecContext(ctx, "ROLLBACK")
	if w.interner.dirty {
		err = errors.Join(err, w.interner.load(ctx, w.conn))
	}
	return err
}

// write stores the coalesced changes and the positions in the current transaction.
func (w *writer) write(ctx context.Context, positions Positions) error {
	w.changeFeed.pending = w.changeFeed.pending[:0]
	for _, t := range tables {
		o := &w.changes.byKind[t.kind]
		if len(o.deleted) > 0 {
			if err := w.recordDeletions(ctx, t, o.deleted); err != nil {
				return err
			}
			remove := w.remove
			if t == ProcessInstances.table {
				remove = w.removeInstances
			}
			if err := remove(ctx, t, o.deleted); err != nil {
				return err
			}
		}
		if err := w.remove(ctx, t, o.rewritten); err != nil {
			return err
		}
		if o.rowCount > 0 {
			if err := w.upsert(ctx, t, o.rows); err != nil {
				return err
			}
		}
	}
	if err := w.extendBlocks(ctx, &w.changes.byKind[record.KindProcessInstance]); err != nil {
		return err
	}
	if err := w.writeVariableNames(ctx); err != nil {
		return err
	}
	if err := w.deleteDefinitions(ctx); err != nil {
		return err
	}
	if err := w.changes.metrics.write(ctx, w); err != nil {
		return err
	}
	for partition, position := range positions {
		if err := w.exec(ctx, upsertPosition, int64(partition), position); err != nil {
			return err
		}
	}
	return nil
}

// upsert writes records to a table and updates their labels, the counters and the change feed.
func (w *writer) upsert(ctx context.Context, t *table, rows []record.Record) error {
	c := columns{mode: writing, interner: &w.interner, args: w.args[:0]}
	var maybeStored []int64 // keys of buffered rows that may replace a stored row
	n, width := 0, len(t.stored)
	flush := func(statement string, size int) error {
		err := w.countStoredRows(ctx, t, " WHERE key IN ", maybeStored, -1)
		for begin := 0; begin < len(c.args) && err == nil; begin += size * width {
			err = w.exec(ctx, statement, c.args[begin:begin+size*width]...)
		}
		c.args, n, maybeStored = c.args[:0], 0, maybeStored[:0]
		runtime.Gosched() // let command processing run
		return err
	}
	for _, r := range rows {
		if r == nil {
			continue
		}
		begin := len(c.args)
		c.labels = c.labels[:0]
		t.write(&c, r)
		row := c.args[begin:]
		w.changeFeed.add(t, r, row)
		if t.hasLabels {
			if err := w.writeLabels(ctx, t, r.RecordKey(), c.labels); err != nil {
				return err
			}
		}
		if t.indexOf.counted != nil {
			found, err := w.countUpsert(ctx, t, r.RecordKey(), row)
			if err != nil {
				return err
			}
			if !found {
				maybeStored = append(maybeStored, r.RecordKey())
			}
		}
		if n++; n == rowsPerStatement {
			if err := flush(t.upsertMany, rowsPerStatement); err != nil {
				return err
			}
		}
	}
	err := flush(t.upsertOne, 1)
	w.args = c.args
	clear(w.args[:cap(w.args)])
	return err
}

// countUpsert counts a row that is about to be written and subtracts the row that it replaces. If the previous state is
// unknown, found is false and the caller must subtract the stored row.
func (w *writer) countUpsert(ctx context.Context, t *table, key int64, row []any) (found bool, err error) {
	cache := w.active[t.kind]
	failed, active := cache[key]
	if found = active; !found {
		var old bool
		if old, err = w.mayExist(ctx, t, key); err != nil {
			return false, err
		}
		found = !old
	}
	state, incident := int64OrZero(row[t.indexOf.state]), int64OrZero(row[t.indexOf.incident])
	for i, by := range countedBy[t.kind] {
		number := int64OrZero(row[t.indexOf.counted[i]]) // immutable, so the replaced row has the same number
		w.counters.add(by.by, number, state, incident, 1)
		if active {
			w.counters.add(by.by, number, TextActive, failed, -1)
		}
	}
	if t == ElementInstances.table {
		at := blockElement{int64OrZero(row[t.indexOf.instance]) >> BlockBits, int64OrZero(row[t.indexOf.counted[0]])}
		w.blocks.add(at, state, incident, 1)
		if active {
			w.blocks.add(at, TextActive, failed, -1)
		}
	}
	if state == TextActive {
		cache[key] = incident
	} else if active {
		delete(cache, key)
	}
	return found, nil
}

// maxCachedActiveRows bounds writer.active for each table.
const maxCachedActiveRows = 1 << 17

// trimActiveCache clears the caches of active rows that exceed their bound, or all of them.
func (w *writer) trimActiveCache(all bool) {
	for _, cache := range w.active {
		if all || len(cache) > maxCachedActiveRows {
			clear(cache)
		}
	}
}

// int64OrZero returns the value of an integer parameter, or 0 for NULL.
func int64OrZero(v any) int64 {
	n, _ := v.(int64)
	return n
}

// mayExist reports whether a table may already contain a key, and records the key as written. A key above all earlier
// keys of its partition is new.
func (w *writer) mayExist(ctx context.Context, t *table, key int64) (bool, error) {
	of := tablePartition{t.kind, key >> 51}
	last, ok := w.highestKey[of]
	if !ok {
		err := w.conn.QueryRowContext(ctx, "SELECT ifnull(max(key), 0) FROM "+t.Table+" WHERE key BETWEEN ? AND ?",
			of.partition<<51, of.partition<<51+1<<51-1).Scan(&last)
		if err != nil {
			return false, err
		}
	}
	w.highestKey[of] = max(last, key)
	return key <= last, nil
}

// writeLabels stores the labels of one entity.
func (w *writer) writeLabels(ctx context.Context, t *table, owner int64, labels []label) error {
	if t.hasMutableLabels {
		if err := w.exec(ctx, "DELETE FROM label WHERE owner = ? AND kind BETWEEN ? AND ?", owner, int64(LabelTaskTag),
			int64(LabelCandidateUser)); err != nil {
			return err
		}
	}
	for _, l := range labels {
		if err := w.exec(ctx, insertLabel, int64(l.kind), l.value, owner); err != nil {
			return err
		}
	}
	return nil
}

// remove deletes rows by their keys, and their labels.
func (w *writer) remove(ctx context.Context, t *table, keys []int64) error {
	for len(keys) > 0 {
		n := min(len(keys), rowsPerStatement)
		if err := w.countStoredRows(ctx, t, " WHERE key IN ", keys[:n], -1); err != nil {
			return err
		}
		if err := w.execIn(ctx, "DELETE FROM "+t.Table+" WHERE key IN ", keys[:n], ""); err != nil {
			return err
		}
		for _, key := range keys[:n] {
			delete(w.active[t.kind], key)
		}
		if t.hasLabels {
			if err := w.execIn(ctx, "DELETE FROM label WHERE owner IN ", keys[:n], ""); err != nil {
				return err
			}
		}
		keys = keys[n:]
	}
	return nil
}

// execIn runs the statement that consists of query, a list of keys, and end.
func (w *writer) execIn(ctx context.Context, query string, keys []int64, end string) error {
	list, args := keyList(keys)
	return w.exec(ctx, query+list+end, args...)
}

// queryIn is like execIn for a query, and calls visit for each row. It omits the list if there are no keys.
func (w *writer) queryIn(
	ctx context.Context, query string, keys []int64, end string, visit func(scan func(...any) error) error,
) error {
	list, args := keyList(keys)
	s, err := w.prepare(ctx, query+list+end)
	if err != nil {
		return err
	}
	rows, err := s.QueryContext(ctx, args...)
	if err != nil {
		return fmt.Errorf("running %q: %w", abbreviateSQL(query), err)
	}
	defer rows.Close()
	for rows.Next() {
		if err := visit(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// keyList returns the placeholders and parameters for up to rowsPerStatement keys. It uses only two list lengths, so
// that few statements are prepared.
func keyList(keys []int64) (list string, args []any) {
	switch len(keys) {
	case 0:
		return "", nil
	case 1:
		return "(?)", []any{keys[0]}
	}
	args = make([]any, rowsPerStatement)
	for i := range args {
		args[i] = keys[min(i, len(keys)-1)] // pad with the last key
	}
	return fullKeyList, args
}

var fullKeyList = "(?" + strings.Repeat(",?", rowsPerStatement-1) + ")"
