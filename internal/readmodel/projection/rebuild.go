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
	Number    int32
	Position  int64                                        // the position of the last batch
	LastKey   int64                                        // the highest key generated
	EmitState func(emit func([]record.Record) error) error // emits the records of all live entities
}

// RebuildStats is the result of Rebuild.
type RebuildStats struct {
	Records int64 // the number of records emitted
	Deleted int64 // the number of deleted active instances that no partition knows
}

// unconfirmed is the value that marks a live row until its partition emits the entity again.
const unconfirmed = -1

// livenessColumns lists, for each table, the condition for live rows and a column that every update overwrites.
var livenessColumns = []struct{ table, column, isLive string }{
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
	{"event_wait", "type", "TRUE"},
	{"cluster_variable", "long", "TRUE"},
}

// Rebuild rewrites the rows of all live entities from the partitions' state, by mark and sweep. It keeps finished
// entities, except those with keys above LastKey, which belong to a history that was rolled back. The store must not be
// in use yet. An interrupted rebuild leaves no positions in the database and must be repeated.
func (s *Store) Rebuild(ctx context.Context, partitions []Partition) (stats RebuildStats, err error) {
	if s.IsShared() {
		return stats, errNoFile
	}
	err = s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		r := rebuilder{w, &stats}
		if err := r.transaction(ctx, func() error { return r.mark(ctx, partitions) }); err != nil {
			return err
		}
		if err := w.interner.load(ctx); err != nil {
			return err
		}
		positions := Positions{}
		for _, p := range partitions {
			positions[p.Number] = p.Position
			if err := p.EmitState(func(records []record.Record) error { return r.writeRecords(ctx, records) }); err != nil {
				return err
			}
		}
		return w.transaction(ctx, CursorMove{To: positions}, r.sweep)
	})
	if err != nil {
		return stats, fmt.Errorf("rebuild the read model: %w", diagnose(s.file, err))
	}
	s.mu.Lock()
	for _, p := range partitions {
		s.fed[p.Number], s.projected[p.Number] = p.Position, p.Position
		delete(s.waitMarks, p.Number) // the position may have decreased
	}
	s.writer.changeFeed.reset(s.projected)
	s.mu.Unlock()
	return stats, s.Checkpoint(ctx)
}

// rebuilder holds the state of one Rebuild.
type rebuilder struct {
	w     *writer
	stats *RebuildStats
}

func (r rebuilder) transaction(ctx context.Context, do func() error) error {
	return r.w.transaction(ctx, CursorMove{}, func(context.Context) error { return do() })
}

// mark flags all live rows as unconfirmed and deletes the rows with keys above the partitions' last keys.
func (r rebuilder) mark(ctx context.Context, partitions []Partition) error {
	if err := r.w.exec(ctx, "DELETE FROM position"); err != nil {
		return err
	}
	for _, l := range livenessColumns {
		if err := r.w.exec(ctx, fmt.Sprintf("UPDATE %s SET %s = %d WHERE %s",
			l.table, l.column, unconfirmed, l.isLive)); err != nil {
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

func (r rebuilder) writeRecords(ctx context.Context, records []record.Record) error {
	return r.transaction(ctx, func() error {
		r.w.changes.reset()
		for _, one := range records {
			if err := r.w.changes.add(one); err != nil {
				return err
			}
		}
		r.stats.Records += int64(len(records))
		return r.w.write(ctx)
	})
}

// sweep deletes unconfirmed and orphaned rows and recomputes the counters.
func (r rebuilder) sweep(ctx context.Context) error {
	const countUnconfirmed = "SELECT count(*) FROM process_instance WHERE ended_at = ?"
	if err := r.w.db.Query(ctx, countUnconfirmed, []any{unconfirmed}, scanInto(&r.stats.Deleted)); err != nil {
		return err
	}
	for _, l := range livenessColumns {
		if err := r.w.exec(ctx, fmt.Sprintf("DELETE FROM %s WHERE %s = %d", l.table, l.column, unconfirmed)); err != nil {
			return err
		}
	}
	for _, t := range instanceChildTables {
		if err := r.w.exec(ctx,
			"DELETE FROM "+t.Table+" WHERE process_instance NOT IN (SELECT key FROM process_instance)"); err != nil {
			return err
		}
	}
	if err := r.w.exec(ctx, "DELETE FROM label WHERE owner NOT IN (SELECT key FROM process_instance) AND owner NOT IN "+
		"(SELECT key FROM user_task) AND owner NOT IN (SELECT key FROM agent_instance)"); err != nil {
		return err
	}
	return r.w.recountAll(ctx)
}

// Check reads every page, unlike Open, and returns ErrDamaged if one is corrupt.
func (s *Store) Check(ctx context.Context) error {
	if s.IsShared() {
		return errNoFile
	}
	return diagnose(s.file, sqlite.CheckPages(ctx, s.Readers()))
}

// Quarantine renames the files of an unusable read model and returns the new name. The next Open creates an empty one.
func Quarantine(dir string) (name string, err error) {
	name = fmt.Sprintf("read.db-set-aside-%d", time.Now().Unix())
	for _, part := range []string{sqlite.WALSuffix, sqlite.SharedMemorySuffix, ""} {
		err := os.Rename(dir+"/read.db"+part, dir+"/"+name+part)
		if err != nil && !os.IsNotExist(err) {
			return "", fmt.Errorf("rename the unusable read model: %w", err)
		}
	}
	return name, nil
}
