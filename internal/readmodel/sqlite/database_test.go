package sqlite

import (
	"path/filepath"
	"testing"
)

func TestNewConnectionCheckpointsDuringWriteTransaction(t *testing.T) {
	ctx := t.Context()
	db, err := OpenReadWrite(ctx, filepath.Join(t.TempDir(), "read.db"), DefaultCacheKiB, false)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	writer, err := db.Conn(ctx)
	if err != nil {
		t.Fatal(err)
	}
	defer writer.Close()
	if _, err := writer.ExecContext(ctx, "CREATE TABLE t (n); "+BeginWrite); err != nil {
		t.Fatal(err)
	}
	if _, err := db.ExecContext(ctx, Checkpoint); err != nil {
		t.Fatalf("checkpoint on a second connection: %v", err)
	}
	var journalMode string
	var autoVacuum int
	err = db.QueryRowContext(ctx, "SELECT * FROM pragma_journal_mode, pragma_auto_vacuum").Scan(&journalMode, &autoVacuum)
	if err != nil || journalMode != "wal" || autoVacuum != 2 { // 2 is INCREMENTAL
		t.Errorf("journal mode %q, auto-vacuum %d, error %v", journalMode, autoVacuum, err)
	}
}
