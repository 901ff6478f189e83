package projection

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Partition is the input of Rebuild for one paused partition.
type Partition struct {
	Number   int32
	Position int64                                           // the position of the last batch
	LastKey  int64                                           // the highest key generated
	Retell   func(portion func([]record.Record) error) error // emits the records of all live entities
}

// RebuildStats is the result of Rebuild.
type Rebuilt struct {
	Records int64 // the number of records emitted
	Gone    int64 // the number of deleted active instances that no partition knows
}

// unconfirmed is the value that marks a live row until its partition emits the entity again.
const marked = -1

// livenessColumns lists, for each table, the condition for live rows and a column that every update overwrites.
var living = []struct{ table, column, lives string }{
	{"process_instance", "ended_at", "ended_at IS NULL"},
	{"element_instance", "ended_at", "ended_at IS NULL"},
	{"job", "ended_at", "ended_at IS NULL"},
	{"user_task", "completed_at", "completed_at IS NULL"},
	{"incident", "resolved_at", "resolved_at IS NULL"},
	{"message_subscription", "state", fmt.Sprintf("state = %d", TextCreated)},
	{"process_definition", "state", "state IS NOT (SELECT id FROM text WHERE value = 'DELETED')"},
	{"resource", "deleted", "deleted = 0 AND type IS NOT 'bpmn'"}, // BPMN files are kept with the history
	{"form", "deleted", "deleted = 0"},
	{"decision_requirements", "deleted", "deleted = 0"},
	{"decision_definition", "deleted", "deleted = 0"},
	{"cluster_variable", "long", "TRUE"},
}

// Rebuild rewrites the rows of all live entities from the partitions' state, by mark and sweep. It keeps finished
// entities, except those with keys above LastKey, which belong to a history that was rolled back. The store must not be
// in use yet. An interrupted rebuild leaves no positions in the database and must be repeated.
func (s *Store) Rebuild(ctx context.Context, partitions []Partition) (done Rebuilt, err error) {
	err = s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		r := rebuilding{s, w, &done}
		if err := r.transaction(ctx, func() error { return r.begin(ctx, partitions) }); err != nil {
			return err
		}
		if err := w.in.load(ctx, w.conn); err != nil {
			return err
		}
		for _, p := range partitions {
			if err := p.Retell(func(records []record.Record) error { return r.tell(ctx, records) }); err != nil {
				return err
			}
		}
		return r.transaction(ctx, func() error { return r.finish(ctx, partitions) })
	})
	if err != nil {
		return done, fmt.Errorf("rebuild the read model: %w", explain(s.file, err))
	}
	s.mu.Lock()
	for _, p := range partitions {
		s.fed[p.Number], s.projected[p.Number] = p.Position, p.Position
		delete(s.waitMarks, p.Number) // the position may have decreased
	}
	s.writer.news.begin(s.projected)
	s.mu.Unlock()
	return done, s.Checkpoint(ctx)
}

// rebuilder holds the state of one Rebuild.
type rebuilding struct {
	*Store
	w    *writer
	done *Rebuilt
}

func (r rebuilding) transaction(ctx context.Context, do func() error) error {
	return r.w.transaction(ctx, r.publish, do)
}

// mark flags all live rows as unconfirmed and deletes the rows with keys above the partitions' last keys.
func (r rebuilding) begin(ctx context.Context, partitions []Partition) error {
	if err := r.w.exec(ctx, "DELETE FROM position"); err != nil {
		return err
	}
	for _, l := range living {
		if err := r.w.exec(ctx, fmt.Sprintf("UPDATE %s SET %s = %d WHERE %s", l.table, l.column, marked, l.lives)); err != nil {
			return err
		}
	}
	for _, p := range partitions {
		next := (p.LastKey>>keyBits + 1) << keyBits
		for _, t := range tables {
			if err := r.w.exec(ctx, "DELETE FROM "+t.Table+" WHERE key > ? AND key < ?", p.LastKey, next); err != nil {
				return err
			}
		}
		// Definition numbers must have no gaps, so keep the entry and only release its key.
		if err := r.w.exec(ctx, "UPDATE definition SET key = -id WHERE key > ? AND key < ?", p.LastKey, next); err != nil {
			return err
		}
	}
	return nil
}

// keyBits is the width of a key's counter. The higher bits hold the partition number.
const keyBits = 51

func (r rebuilding) tell(ctx context.Context, records []record.Record) error {
	return r.transaction(ctx, func() error {
		r.w.changes.reset()
		for _, one := range records {
			if err := r.w.changes.add(one); err != nil {
				return err
			}
		}
		r.done.Records += int64(len(records))
		return r.w.write(ctx, nil)
	})
}

// sweep deletes unconfirmed and orphaned rows, recomputes the counters and stores the positions.
func (r rebuilding) finish(ctx context.Context, partitions []Partition) error {
	for _, l := range living {
		result, err := r.w.conn.ExecContext(ctx, fmt.Sprintf("DELETE FROM %s WHERE %s = %d", l.table, l.column, marked))
		if err != nil {
			return err
		}
		if l.table == ProcessInstances.Table {
			r.done.Gone, _ = result.RowsAffected()
		}
	}
	for _, t := range below {
		if err := r.w.exec(ctx, "DELETE FROM "+t.Table+" WHERE process_instance NOT IN (SELECT key FROM process_instance)"); err != nil {
			return err
		}
	}
	if err := r.w.exec(ctx, "DELETE FROM label WHERE owner NOT IN (SELECT key FROM process_instance) AND owner NOT IN (SELECT key FROM user_task)"); err != nil {
		return err
	}
	if err := r.w.countAnew(ctx); err != nil {
		return err
	}
	positions := Positions{}
	for _, p := range partitions {
		positions[p.Number] = p.Position
	}
	r.w.changes.reset()
	return r.w.write(ctx, positions)
}

// Check reads every page, unlike Open, and returns ErrDamaged if one is corrupt.
func (s *Store) Check(ctx context.Context) error {
	return explain(s.file, sqlite.CheckPages(ctx, s.Readers()))
}

// Quarantine renames the files of an unusable read model and returns the new name. The next Open creates an empty one.
func SetAside(dir string) (name string, err error) {
	name = fmt.Sprintf("read.db-set-aside-%d", time.Now().Unix())
	for _, part := range []string{sqlite.WALSuffix, sqlite.SharedMemorySuffix, ""} {
		err := os.Rename(dir+"/read.db"+part, dir+"/"+name+part)
		if err != nil && !os.IsNotExist(err) {
			return "", fmt.Errorf("rename the unusable read model: %w", err)
		}
	}
	return name, nil
}
