package projection

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

var (
	// ErrForeign is wrapped by Open's error when the file is the read model of another cluster.
	ErrForeign = errors.New("the read model belongs to another cluster")
	// ErrDamaged is wrapped by Open's error when the file is not what was written.
	ErrDamaged = errors.New("the read model is damaged")
)

// makeFile makes an empty file that only its owner reads; what SQLite puts beside it has the same rights.
func makeFile(file string) error {
	f, err := os.OpenFile(file, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("cannot make the read model: %w", err)
	}
	return f.Close()
}

// claim notes in a file whose read model it is, if it has no owner or its owner has another name now, and refuses one of somebody else.
func claim(ctx context.Context, conn *sql.Conn, cluster, formerly string) error {
	if _, err := conn.ExecContext(ctx, "CREATE TABLE IF NOT EXISTS cluster (id TEXT NOT NULL)"); err != nil {
		return fmt.Errorf("cannot note whose read model it is: %w", err)
	}
	var owner string
	err := conn.QueryRowContext(ctx, "SELECT id FROM cluster").Scan(&owner)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		if _, err := conn.ExecContext(ctx, "INSERT INTO cluster VALUES (?)", cluster); err != nil {
			return fmt.Errorf("cannot note whose read model it is: %w", err)
		}
		return nil
	case err != nil:
		return fmt.Errorf("cannot read whose read model it is: %w", err)
	case owner == formerly:
		if _, err := conn.ExecContext(ctx, "UPDATE cluster SET id = ?", cluster); err != nil {
			return fmt.Errorf("cannot note whose read model it is: %w", err)
		}
	case owner != cluster:
		return fmt.Errorf("%w than the journal beside it: restore the whole data folder from one backup, or start with --reindex, which sets it aside", ErrForeign)
	}
	return nil
}

func damaged(file string, why error) error {
	return fmt.Errorf("%w: %s cannot be read as it was written: restore the whole data folder from a backup, or start with --reindex, which sets it aside: %w", ErrDamaged, file, why)
}

// Explain says in words what is wrong with the file where a query failed on it, and what to do. A damage that it shows is in Err from then on.
func (s *Store) Explain(err error) error {
	err = explain(s.file, err)
	if errors.Is(err, ErrDamaged) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.damage = err
	}
	return err
}

// explain says in words what SQLite found wrong with a file.
func explain(file string, err error) error {
	switch {
	case sqlite.IsCorrupt(err):
		return damaged(file, err)
	case sqlite.IsDiskFull(err):
		return fmt.Errorf("there is no space left on the disk of %s: make room and start again: %w", file, err)
	}
	return err
}
