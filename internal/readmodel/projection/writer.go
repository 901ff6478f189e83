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

// rowsPerStatement: most rows go through a statement that writes this many at once, the rest through one for a single row.
const rowsPerStatement = 50

var (
	insertLabel    = sqlite.InsertIfAbsent("label", "VALUES (?, ?, ?)")
	upsertPosition = sqlite.Upsert("position", []string{"partition", "position"}, []string{"position"}, 1)
)

// writer holds the one connection that writes, and its prepared statements. Only the store's goroutine uses it.
type writer struct {
	conn       *sql.Conn
	statements map[string]*sql.Stmt
	in         interner
	tally      tally
	blocks     blockCounts
	news       news
	last       map[lastOf]int64                // the greatest key that a table has of a partition
	active     map[record.Kind]map[int64]int64 // of counted rows, those that were active when they were written lately, and whether failed
	changes    changes
	args       []any
}

type lastOf struct {
	kind      record.Kind
	partition int64
}

func newWriter(ctx context.Context, conn *sql.Conn) (*writer, error) {
	w := &writer{conn: conn, statements: map[string]*sql.Stmt{}, last: map[lastOf]int64{}, active: map[record.Kind]map[int64]int64{}}
	w.blocks = blockCounts{}
	for kind := range countedBy {
		w.active[kind] = map[int64]int64{}
	}
	w.in.exec = func(query string, args ...any) error { return w.exec(context.Background(), query, args...) }
	if err := w.in.load(ctx, conn); err != nil {
		return w, err
	}
	return w, w.tally.load(ctx, w)
}

// prepare prepares a statement the first time.
func (w *writer) prepare(ctx context.Context, query string) (*sql.Stmt, error) {
	s := w.statements[query]
	if s == nil {
		var err error
		if s, err = w.conn.PrepareContext(ctx, query); err != nil {
			return nil, fmt.Errorf("preparing %q: %w", shorten(query), err)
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
		return fmt.Errorf("running %q: %w", shorten(query), err)
	}
	return nil
}

// changed runs a statement and tells whether it changed a row.
func (w *writer) changed(ctx context.Context, query string, args ...any) (bool, error) {
	s, err := w.prepare(ctx, query)
	if err != nil {
		return false, err
	}
	result, err := s.ExecContext(ctx, args...)
	if err != nil {
		return false, fmt.Errorf("running %q: %w", shorten(query), err)
	}
	n, err := result.RowsAffected()
	return n > 0, err
}

func shorten(query string) string {
	if len(query) > 60 {
		return query[:60] + "…"
	}
	return query
}

// transaction runs do between BEGIN and COMMIT. When anything fails nothing has happened, the dictionaries included.
func (w *writer) transaction(ctx context.Context, committing func(), do func() error) error {
	if err := w.exec(ctx, sqlite.BeginWrite); err != nil {
		return err
	}
	err := do()
	if err == nil {
		err = w.in.err
	}
	if err == nil {
		err = w.saveBlockCounts(ctx)
	}
	clear(w.blocks)
	if err == nil {
		err = w.tally.save(ctx, w)
	}
	if err == nil {
		committing()
		err = w.exec(ctx, "COMMIT")
	}
	w.tally.end(err == nil)
	w.forget(err != nil)
	if err != nil {
		clear(w.changes.metrics.rows)
	}
	if err == nil {
		w.in.dirty = false
		return nil
	}
	// SQLite itself has rolled back after some errors, so the answer of ROLLBACK tells nothing.
	_, _ = w.conn.ExecContext(ctx, "ROLLBACK")
	if w.in.dirty {
		err = errors.Join(err, w.in.load(ctx, w.conn))
	}
	return err
}

// write puts the collected changes and the positions they reach into the file.
func (w *writer) write(ctx context.Context, positions Positions) error {
	w.news.next = w.news.next[:0]
	for _, t := range tables {
		o := &w.changes.of[t.kind]
		if len(o.gone) > 0 {
			if err := w.gone(ctx, t, o.gone); err != nil {
				return err
			}
			remove := w.remove
			if t == ProcessInstances.table {
				remove = w.removeInstances
			}
			if err := remove(ctx, t, o.gone); err != nil {
				return err
			}
		}
		if err := w.remove(ctx, t, o.rewritten); err != nil {
			return err
		}
		if o.alive > 0 {
			if err := w.upsert(ctx, t, o.rows); err != nil {
				return err
			}
		}
	}
	if err := w.extendBlocks(ctx, &w.changes.of[record.KindProcessInstance]); err != nil {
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

func (w *writer) upsert(ctx context.Context, t *table, rows []record.Record) error {
	c := columns{doing: writing, in: &w.in, args: w.args[:0]}
	var known []int64 // which of the rows under way may be there already
	n, width := 0, len(t.stored)
	flush := func(statement string, size int) error {
		err := w.count(ctx, t, " WHERE key IN ", known, -1)
		for begin := 0; begin < len(c.args) && err == nil; begin += size * width {
			err = w.exec(ctx, statement, c.args[begin:begin+size*width]...)
		}
		c.args, n, known = c.args[:0], 0, known[:0]
		runtime.Gosched() // who waits for a processor is somebody's command, or his answer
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
		w.news.add(t, r, row)
		if t.labels {
			if err := w.label(ctx, t, r.RecordKey(), c.labels); err != nil {
				return err
			}
		}
		if t.at.counted != nil {
			found, err := w.recount(ctx, t, r.RecordKey(), row)
			if err != nil {
				return err
			}
			if !found {
				known = append(known, r.RecordKey())
			}
		}
		if n++; n == rowsPerStatement {
			if err := flush(t.many, rowsPerStatement); err != nil {
				return err
			}
		}
	}
	err := flush(t.one, 1)
	w.args = c.args
	clear(w.args[:cap(w.args)])
	return err
}

// recount counts a row that is about to be written, and no longer counts the one that it replaces. Where it cannot tell what that
// was, found is false: the caller has to look.
func (w *writer) recount(ctx context.Context, t *table, key int64, row []any) (found bool, err error) {
	lately := w.active[t.kind]
	failed, active := lately[key]
	if found = active; !found {
		var old bool
		if old, err = w.mayHave(ctx, t, key); err != nil {
			return false, err
		}
		found = !old
	}
	state, incident := whole(row[t.at.state]), whole(row[t.at.incident])
	for i, by := range countedBy[t.kind] {
		number := whole(row[t.at.counted[i]]) // it never changes
		w.tally.add(by.by, number, state, incident, 1)
		if active {
			w.tally.add(by.by, number, TextActive, failed, -1)
		}
	}
	if t == ElementInstances.table {
		at := blockElement{whole(row[t.at.instance]) >> BlockBits, whole(row[t.at.counted[0]])}
		w.blocks.add(at, state, incident, 1)
		if active {
			w.blocks.add(at, TextActive, failed, -1)
		}
	}
	if state == TextActive {
		lately[key] = incident
	} else if active {
		delete(lately, key)
	}
	return found, nil
}

// activeKept is how many active rows of a table are remembered.
const activeKept = 1 << 17

// forget forgets which rows were active, where they are too many or all of them may be wrong.
func (w *writer) forget(all bool) {
	for _, lately := range w.active {
		if all || len(lately) > activeKept {
			clear(lately)
		}
	}
}

// whole is the number that is bound; 0 where there is none.
func whole(v any) int64 {
	n, _ := v.(int64)
	return n
}

// mayHave tells whether a table may have a row with a key: one that is greater than all that its partition wrote before is new.
func (w *writer) mayHave(ctx context.Context, t *table, key int64) (bool, error) {
	of := lastOf{t.kind, key >> 51}
	last, ok := w.last[of]
	if !ok {
		err := w.conn.QueryRowContext(ctx, "SELECT ifnull(max(key), 0) FROM "+t.Table+" WHERE key BETWEEN ? AND ?", of.partition<<51, of.partition<<51+1<<51-1).Scan(&last)
		if err != nil {
			return false, err
		}
	}
	w.last[of] = max(last, key)
	return key <= last, nil
}

// label writes the texts of which an entity has any number.
func (w *writer) label(ctx context.Context, t *table, owner int64, labels []label) error {
	if t.relabel {
		if err := w.exec(ctx, "DELETE FROM label WHERE owner = ? AND kind BETWEEN ? AND ?", owner, int64(LabelTaskTag), int64(LabelCandidateUser)); err != nil {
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
		if err := w.count(ctx, t, " WHERE key IN ", keys[:n], -1); err != nil {
			return err
		}
		if err := w.execIn(ctx, "DELETE FROM "+t.Table+" WHERE key IN ", keys[:n], ""); err != nil {
			return err
		}
		for _, key := range keys[:n] {
			delete(w.active[t.kind], key)
		}
		if t.labels {
			if err := w.execIn(ctx, "DELETE FROM label WHERE owner IN ", keys[:n], ""); err != nil {
				return err
			}
		}
		keys = keys[n:]
	}
	return nil
}

// execIn runs a statement with a list of keys in it, of one of two lengths so that few statements are prepared.
func (w *writer) execIn(ctx context.Context, query string, keys []int64, end string) error {
	list, args := listed(keys)
	return w.exec(ctx, query+list+end, args...)
}

// queryIn runs a query with such a list in it, or with none where there are no keys, and gives each row to use.
func (w *writer) queryIn(ctx context.Context, query string, keys []int64, end string, use func(scan func(...any) error) error) error {
	list, args := listed(keys)
	s, err := w.prepare(ctx, query+list+end)
	if err != nil {
		return err
	}
	rows, err := s.QueryContext(ctx, args...)
	if err != nil {
		return fmt.Errorf("running %q: %w", shorten(query), err)
	}
	defer rows.Close()
	for rows.Next() {
		if err := use(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

func listed(keys []int64) (list string, args []any) {
	switch len(keys) {
	case 0:
		return "", nil
	case 1:
		return "(?)", []any{keys[0]}
	}
	args = make([]any, rowsPerStatement)
	for i := range args {
		args[i] = keys[min(i, len(keys)-1)] // the last key again fills the rest
	}
	return manyKeys, args
}

var manyKeys = "(?" + strings.Repeat(",?", rowsPerStatement-1) + ")"
