package postgres

import (
	"context"
	"errors"
	"io/fs"
	"sync"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
)

// transferSettings let an import or export take its time. The watchdog ignores backends with another name.
const transferSettings = `SET LOCAL application_name = 'tutti transfer'; SET LOCAL statement_timeout = 0;
	SET LOCAL idle_in_transaction_session_timeout = '10min'; SET LOCAL jit = off;`

// transfer copies data between a data directory and the database, in one transaction.
type transfer struct {
	tx       pgx.Tx
	run      executor
	dir      string
	progress database.Progress
}

// newTransfer returns a transfer that only ctx can cancel, because a canceled statement would close the connection.
func newTransfer(ctx context.Context, tx pgx.Tx, dir string, progress database.Progress) *transfer {
	var mu sync.Mutex // the files of a snapshot are downloaded concurrently
	return &transfer{tx: tx, dir: dir, progress: progress, run: func(_ context.Context, queue func(*pgx.Batch)) error {
		mu.Lock()
		defer mu.Unlock()
		batch := &pgx.Batch{}
		queue(batch)
		return tx.SendBatch(ctx, batch).Close()
	}}
}

func (t *transfer) reportPartition(n, total int32) {
	t.progress.Reportf("Copying running instances", "partition %d of %d", n, total)
}

func (t *transfer) reportRows(table string, rows int64) {
	t.progress.Reportf("Copying the history", "table %s, %d rows so far", table, rows)
}

func (t *transfer) reportDocuments(count int) { t.progress.Reportf("Copying documents", "%d", count) }

// explainTransfer is explain for an error that may also be about local files.
func (db *DB) explainTransfer(err error) error {
	if errors.As(err, new(*fs.PathError)) {
		return err
	}
	return db.explain(err)
}
