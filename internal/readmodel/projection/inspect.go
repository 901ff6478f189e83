package projection

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Summary describes the process instances in a read model at its stored positions.
type Summary struct {
	Cluster   string // the cluster ID
	Positions Positions
	Running   map[int64]struct{} // the keys of active process instances
	Ended     int64              // the number of finished process instances
}

// Inspect verifies and summarizes a closed read model of any version without changing it. It returns ErrDamaged for a
// corrupt file.
func Inspect(ctx context.Context, dir string) (_ *Summary, err error) {
	file := filepath.Join(dir, "read.db")
	if _, err := os.Stat(file); err != nil {
		return nil, fmt.Errorf("there is no read model; the next start rebuilds it without the finished instances: %w", err)
	}
	db, err := sqlite.OpenReadOnly(file, sqlite.DefaultCacheKiB)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(diagnose(file, err), db.Close()) }()
	conn, err := db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	if err := sqlite.CheckSchema(ctx, conn); err != nil {
		return nil, err
	}
	if err := sqlite.CheckPagesAndIndexes(ctx, conn); err != nil {
		return nil, err
	}
	s := &Summary{Running: map[int64]struct{}{}}
	if err := conn.QueryRowContext(ctx, "SELECT id FROM cluster").Scan(&s.Cluster); err != nil {
		return nil, err
	}
	if err := conn.QueryRowContext(ctx, "SELECT count(*) FROM process_instance WHERE ended_at IS NOT NULL").Scan(
		&s.Ended); err != nil {
		return nil, err
	}
	const selectRunning = "SELECT key FROM process_instance WHERE ended_at IS NULL"
	err = queryOn(conn)(ctx, selectRunning, nil, func(scan func(...any) error) error {
		var key int64
		err := scan(&key)
		s.Running[key] = struct{}{}
		return err
	})
	if err != nil {
		return nil, err
	}
	s.Positions, err = readPositions(ctx, conn)
	return s, err
}

// Apply updates the summary with records that follow its positions.
func (s *Summary) Apply(records []record.Record) {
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

// FormatOf returns the schema version of a closed read model, or 0 if the directory contains none.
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
	return version, diagnose(file, err)
}
