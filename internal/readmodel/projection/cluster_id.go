package projection

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
)

var (
	// ErrForeign means that the database file was written by another cluster.
	ErrForeign = errors.New("the read model belongs to another cluster")
	// ErrDamaged means that the database file is corrupt.
	ErrDamaged = errors.New("the read model is damaged")
)

// createPrivateFile creates a file with mode 0600 unless it exists. SQLite gives its WAL the same mode.
func createPrivateFile(file string) error {
	f, err := os.OpenFile(file, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("create the read model: %w", err)
	}
	return f.Close()
}

// claimForCluster stores the cluster ID in a database that has no ID or the previous one. It returns ErrForeign for any
// other ID.
func claimForCluster(ctx context.Context, conn *sql.Conn, cluster, previous string) error {
	if _, err := conn.ExecContext(ctx, "CREATE TABLE IF NOT EXISTS cluster (id TEXT NOT NULL)"); err != nil {
		return fmt.Errorf("store the read model's cluster ID: %w", err)
	}
	var owner string
	err := conn.QueryRowContext(ctx, "SELECT id FROM cluster").Scan(&owner)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		if _, err := conn.ExecContext(ctx, "INSERT INTO cluster VALUES (?)", cluster); err != nil {
			return fmt.Errorf("store the read model's cluster ID: %w", err)
		}
		return nil
	case err != nil:
		return fmt.Errorf("read the read model's cluster ID: %w", err)
	case owner == previous:
		if _, err := conn.ExecContext(ctx, "UPDATE cluster SET id = ?", cluster); err != nil {
			return fmt.Errorf("store the read model's cluster ID: %w", err)
		}
	case owner != cluster:
		return fmt.Errorf("%w and does not match the journal: restore the whole data directory from one backup, or start "+
			"with --reindex to rename the file and build a new one", ErrForeign)
	}
	return nil
}
