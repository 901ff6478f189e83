package projection

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Seen is what a file knows of process instances, up to the positions that it has reached.
type Seen struct {
	Cluster   string // whose read model it is
	Positions Positions
	Running   map[int64]struct{} // keys
	Ended     int64              // how many
}

// Look reads the whole file of a closed read model, whatever version wrote it, and changes nothing. What cannot be read as it was written
// is ErrDamaged.
func Look(ctx context.Context, dir string) (_ *Seen, err error) {
	file := filepath.Join(dir, "read.db")
	if _, err := os.Stat(file); err != nil {
		return nil, fmt.Errorf("there is no read model; the next start builds one from what runs, and what had finished is lost: %w", err)
	}
	db, err := sqlite.OpenReadOnly(file, sqlite.DefaultCacheKiB)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(explain(file, err), db.Close()) }()
	conn, err := db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	if err := sqlite.CheckPagesAndIndexes(ctx, conn); err != nil {
		return nil, err
	}
	s := &Seen{Positions: Positions{}, Running: map[int64]struct{}{}}
	if err := conn.QueryRowContext(ctx, "SELECT id FROM cluster").Scan(&s.Cluster); err != nil {
		return nil, err
	}
	if err := conn.QueryRowContext(ctx, "SELECT count(*) FROM process_instance WHERE ended_at IS NOT NULL").Scan(&s.Ended); err != nil {
		return nil, err
	}
	err = each(ctx, conn, "SELECT key FROM process_instance WHERE ended_at IS NULL", func(rows *sql.Rows) error {
		var key int64
		err := rows.Scan(&key)
		s.Running[key] = struct{}{}
		return err
	})
	if err != nil {
		return nil, err
	}
	return s, each(ctx, conn, "SELECT partition, position FROM position", func(rows *sql.Rows) error {
		var partition int32
		var position int64
		err := rows.Scan(&partition, &position)
		s.Positions[partition] = position
		return err
	})
}

// See adds what the journal's log has told since.
func (s *Seen) See(records []record.Record) {
	for _, r := range records {
		p, ok := r.(*record.ProcessInstance)
		switch {
		case !ok:
		case p.EndedAt == 0:
			s.Running[p.Key] = struct{}{}
		default:
			delete(s.Running, p.Key)
			s.Ended++
		}
	}
}

// FormatOf reads the version that a closed file's schema has; 0 when there is no file.
func FormatOf(ctx context.Context, dir string) (version int, err error) {
	file := filepath.Join(dir, "read.db")
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	db, err := sqlite.OpenReadOnly(file, sqlite.DefaultCacheKiB)
	if err != nil {
		return 0, err
	}
	defer db.Close()
	version, err = sqlite.ReadVersion(ctx, db)
	return version, explain(file, err)
}
