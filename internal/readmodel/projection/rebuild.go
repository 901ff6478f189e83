package projection

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Partition is what Rebuild asks of a partition that stands still.
type Partition struct {
	Number   int32
	Position int64                                           // of its last batch
	LastKey  int64                                           // the greatest key that it has given out
	Retell   func(portion func([]record.Record) error) error // tells everything that lives
}

// Rebuilt is what Rebuild did.
type Rebuilt struct {
	Records int64 // told of what lives
	Gone    int64 // process instances that the file called running, and that nobody knows any more
}

// marked is the value of a column that tells whether something lives, while it is not known whether it still does.
const marked = -1

// living lists how each table tells that something lives: the column says so by itself, and every new record sets it.
var living = []struct{ table, column, lives string }{
	{"process_instance", "ended_at", "ended_at IS NULL"},
	{"element_instance", "ended_at", "ended_at IS NULL"},
	{"job", "ended_at", "ended_at IS NULL"},
	{"user_task", "completed_at", "completed_at IS NULL"},
	{"incident", "resolved_at", "resolved_at IS NULL"},
	{"message_subscription", "state", fmt.Sprintf("state = %d", TextCreated)},
	{"process_definition", "state", "state IS NOT (SELECT id FROM text WHERE value = 'DELETED')"},
	{"resource", "deleted", "deleted = 0 AND type IS NOT 'bpmn'"}, // a model outlives its definitions here, with their history
	{"form", "deleted", "deleted = 0"},
	{"decision_requirements", "deleted", "deleted = 0"},
	{"decision_definition", "deleted", "deleted = 0"},
	{"cluster_variable", "long", "TRUE"},
}

// Rebuild makes anew what the file says of everything that lives. Of what has ended it keeps what it has; what came after the
// partitions' last keys belongs to a past that was given up, and goes. It is for a store that nobody uses yet. When it does not come
// to its end, the file holds no positions, and it has to be done again.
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
		return done, fmt.Errorf("the read model cannot be built again: %w", explain(s.file, err))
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

type rebuilding struct {
	*Store
	w    *writer
	done *Rebuilt
}

func (r rebuilding) transaction(ctx context.Context, do func() error) error {
	return r.w.transaction(ctx, r.publish, do)
}

// begin marks what lives, and removes what was made after the partitions' last keys.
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
		// The numbers of definitions have no gaps, so the entry stays, and the key is free for another definition.
		if err := r.w.exec(ctx, "UPDATE definition SET key = -id WHERE key > ? AND key < ?", p.LastKey, next); err != nil {
			return err
		}
	}
	return nil
}

// keyBits is how many bits of a key count; the bits above are the partition.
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

// finish removes what is still marked, with all that belongs to process instances that are gone, and writes where the file stands now.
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

// Check reads the whole file, and says ErrDamaged when some of it cannot be read as it was written: opening a file reads a few of its pages only.
func (s *Store) Check(ctx context.Context) error {
	return explain(s.file, sqlite.CheckPages(ctx, s.Readers()))
}

// SetAside renames the file of a read model that cannot be used, and returns its new name; the next Open makes a new one.
func SetAside(dir string) (name string, err error) {
	name = fmt.Sprintf("read.db-set-aside-%d", time.Now().Unix())
	for _, part := range []string{sqlite.WALSuffix, sqlite.SharedMemorySuffix, ""} {
		err := os.Rename(dir+"/read.db"+part, dir+"/"+name+part)
		if err != nil && !os.IsNotExist(err) {
			return "", fmt.Errorf("the read model cannot be set aside: %w", err)
		}
	}
	return name, nil
}
