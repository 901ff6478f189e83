package projection

import (
	"context"
	"errors"
	"maps"
	"runtime"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// sharedChunkSize is the number of rows that one statement writes or deletes in a shared database.
const sharedChunkSize = 8192

// writer holds the store's only write connection. Only the writer goroutine uses it.
type writer struct {
	db           Conn
	isShared     bool
	chunkSize    int // the maximum number of rows per statement
	beforeCommit func()
	cursors      Positions // the positions that this writer has committed, for which its caches are valid
	interner     interner
	counters     counters
	changeFeed   changeFeed
	highestKey   map[tablePartition]int64        // the highest key written, by table and partition
	active       map[record.Kind]map[int64]int64 // recently written active rows: key → has_incident
	changes      changes
	args         []any

	storedNames map[variableName]bool // a cache of the table variable_name
}

type tablePartition struct {
	kind      record.Kind
	partition int64
}

func newWriter(db Conn, isShared bool) *writer {
	w := &writer{
		db:           db,
		isShared:     isShared,
		chunkSize:    largeStatementRows,
		beforeCommit: func() {},
		cursors:      Positions{},
		interner:     interner{db: db},
		highestKey:   map[tablePartition]int64{},
		active:       map[record.Kind]map[int64]int64{},
		storedNames:  map[variableName]bool{},
	}
	if isShared {
		w.chunkSize = sharedChunkSize
	}
	for kind := range countedBy {
		w.active[kind] = map[int64]int64{}
	}
	w.interner.reset()
	return w
}

// exec runs a statement.
func (w *writer) exec(ctx context.Context, query string, args ...any) error {
	return w.db.Exec(ctx, query, args...)
}

// transaction runs do in a transaction that also moves the cursors. A failure rolls back the in-memory dictionary and
// counters too.
func (w *writer) transaction(ctx context.Context, move CursorMove, do func(context.Context) error) error {
	if w.isShared {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, writeTimeout)
		defer cancel()
		if isAhead(move.From, w.cursors) { // another node has written these partitions
			w.clearCaches()
		}
	}
	w.interner.begin(ctx, w.isShared)
	err := w.db.Begin(ctx, move)
	if err == nil {
		err = do(ctx)
	}
	if err == nil {
		err = w.commit(ctx)
	}
	w.counters.endTransaction(err == nil)
	if err == nil {
		w.trimActiveCache(false)
		maps.Copy(w.cursors, move.To)
		return nil
	}
	w.db.Rollback(ctx)
	w.clearCaches()
	switch {
	case w.interner.dirty && w.isShared:
		w.interner.reset() // the next lookup loads it
	case w.interner.dirty:
		err = errors.Join(err, w.interner.load(ctx))
	}
	return err
}

// commit writes the counts that the transaction has collected, and commits it.
func (w *writer) commit(ctx context.Context) error {
	if w.isShared {
		w.interner.announceChanges()
	}
	if w.interner.err != nil {
		return w.interner.err
	}
	if err := w.counters.save(ctx, w); err != nil {
		return err
	}
	w.beforeCommit()
	return w.db.Commit()
}

// clearCaches discards what the writer knows about stored rows.
func (w *writer) clearCaches() {
	w.trimActiveCache(true)
	clear(w.highestKey)
	clear(w.changes.metrics.slices)
	clear(w.storedNames)
	w.interner.hasBucket = false
}

// write stores the coalesced changes in the current transaction.
func (w *writer) write(ctx context.Context) error {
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
	if err := w.labelFormerProcesses(ctx); err != nil {
		return err
	}
	if err := w.markFinishedInstances(ctx); err != nil {
		return err
	}
	if w.changes.mayFreeDefinitions() {
		w.interner.lock() // all nodes lock the dictionary before variable names, which prevents a deadlock
	}
	if err := w.writeVariableNames(ctx); err != nil {
		return err
	}
	if err := w.deleteDefinitions(ctx); err != nil {
		return err
	}
	return w.changes.metrics.write(ctx, w)
}

// upsert writes records to a table and updates their labels, the counters and the change feed.
func (w *writer) upsert(ctx context.Context, t *table, rows []record.Record) error {
	c := columns{mode: writing, interner: &w.interner, args: w.args[:0]}
	var keys, maybeStored []int64 // of the buffered rows, and of those that may replace a stored row
	var labels []any
	flush := func() error {
		err := w.countStoredRows(ctx, t, " WHERE key IN ", maybeStored, -1)
		if err == nil && t.hasMutableLabels {
			err = w.execIn(ctx, "DELETE FROM label WHERE owner IN ", keys, "")
		}
		if err == nil {
			err = w.db.Upsert(ctx, labelTable, labels)
		}
		if err == nil {
			err = w.db.Upsert(ctx, t.schema, c.args)
		}
		clear(c.args)
		c.args, keys, maybeStored, labels = c.args[:0], keys[:0], maybeStored[:0], labels[:0]
		w.args = c.args
		runtime.Gosched() // let command processing run
		return err
	}
	for _, r := range rows {
		if r == nil {
			continue
		}
		begin, key := len(c.args), r.RecordKey()
		c.labels = c.labels[:0]
		t.write(&c, r)
		row := c.args[begin:]
		w.changeFeed.add(t, r, row)
		for _, l := range c.labels {
			labels = append(labels, int64(l.kind), l.value, key)
		}
		if t.indexOf.counted != nil {
			found, err := w.countUpsert(ctx, t, key, row)
			if err != nil {
				return err
			}
			if !found {
				maybeStored = append(maybeStored, key)
			}
		}
		if keys = append(keys, key); len(keys) == w.chunkSize {
			if err := flush(); err != nil {
				return err
			}
		}
	}
	return flush()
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
	of := tablePartition{t.kind, key >> keyBits}
	last, ok := w.highestKey[of]
	if !ok {
		err := w.db.Query(ctx, "SELECT ifnull(max(key), 0) FROM "+t.Table+" WHERE key BETWEEN ? AND ?",
			[]any{of.partition << keyBits, (of.partition+1)<<keyBits - 1}, scanInto(&last))
		if err != nil {
			return false, err
		}
	}
	w.highestKey[of] = max(last, key)
	return key <= last, nil
}

// remove deletes rows by their keys, and their labels.
func (w *writer) remove(ctx context.Context, t *table, keys []int64) error {
	for len(keys) > 0 {
		n := min(len(keys), w.chunkSize)
		if err := w.markDeletions(ctx, t, keys[:n]); err != nil {
			return err
		}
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

// execIn runs the statement that consists of query, a list of keys, and end, once for each chunk of the keys.
func (w *writer) execIn(ctx context.Context, query string, keys []int64, end string) error {
	for chunk := range slices.Chunk(keys, w.chunkSize) {
		list, args := w.keyList(chunk)
		if err := w.exec(ctx, query+list+end, args...); err != nil {
			return err
		}
	}
	return nil
}

// queryIn is like execIn for a query and a single chunk. It omits the list if there are no keys.
func (w *writer) queryIn(ctx context.Context, query string, keys []int64, end string, visit RowVisitor) error {
	list, args := w.keyList(keys)
	return w.db.Query(ctx, query+list+end, args, visit)
}

// keyList returns the placeholders and parameters for a chunk of keys. It uses only three list lengths, so that few
// statements are prepared.
func (w *writer) keyList(keys []int64) (list string, args []any) {
	switch {
	case len(keys) == 0:
		return "", nil
	case len(keys) == 1:
		return "(?)", []any{keys[0]}
	case w.isShared:
		return sqlite.ListValues, []any{sqlite.EncodeList(keys)}
	}
	length := largeStatementRows
	if len(keys) <= smallStatementRows {
		length = smallStatementRows
	}
	args = make([]any, length)
	for i := range args {
		args[i] = keys[min(i, len(keys)-1)] // pad with the last key
	}
	return "(?" + strings.Repeat(",?", length-1) + ")", args
}
