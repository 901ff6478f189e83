package postgres

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// admin implements database.Admin.
type admin struct {
	*session
	blobStore
}

func (a admin) UpdateControl(ctx context.Context, modify func(*datadir.Control) error) error {
	return a.explain(a.db.withClusterLock(ctx, func(tx pgx.Tx) error { return a.updateControl(ctx, tx, modify) }))
}

func (a admin) updateControl(ctx context.Context, tx pgx.Tx, modify func(*datadir.Control) error) error {
	if _, err := tx.Exec(ctx, a.guard); err != nil {
		return err
	}
	var control datadir.Control
	if err := tx.QueryRow(ctx, "SELECT control FROM tutti.cluster").Scan(&control); err != nil {
		return err
	}
	if err := modify(&control); err != nil {
		return err
	}
	_, err := tx.Exec(ctx, "UPDATE tutti.cluster SET control = $1", control)
	return err
}

func (a admin) Purge(ctx context.Context, modify func(*datadir.Control) error) error {
	return a.replaceData(ctx, modify, func(tx pgx.Tx, partitions int32) error {
		return createPartitions(ctx, tx, partitions)
	})
}

func (a admin) Restore(ctx context.Context, image database.Image, modify func(*datadir.Control) error) error {
	return a.replaceData(ctx, modify, func(tx pgx.Tx, _ int32) error { return importImage(ctx, tx, image, nil) })
}

func (a admin) Export(ctx context.Context, dir string) (int32, error) {
	return a.db.Export(ctx, dir, nil)
}

func (a admin) CreatePartitions(ctx context.Context, total int32) error {
	return a.explain(a.db.withClusterLock(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, a.guard); err != nil {
			return err
		}
		return createPartitions(ctx, tx, total)
	}))
}

// replaceData deletes all data and calls fill with the previous number of partitions, in one transaction.
func (a admin) replaceData(
	ctx context.Context, modify func(*datadir.Control) error, fill func(tx pgx.Tx, partitions int32) error,
) error {
	err := a.db.withClusterLock(ctx, func(tx pgx.Tx) error {
		var isLocked bool
		if err := tx.QueryRow(ctx, "SELECT pg_try_advisory_xact_lock("+exportLock+")").Scan(&isLocked); err != nil {
			return err
		} else if !isLocked {
			return engine.Reject(engine.InvalidState, "A backup is running. Nothing was changed. Wait for it to finish.")
		}
		// Every transaction of a session reads this table first, so none overlaps with this one.
		if _, err := tx.Exec(ctx, "LOCK tutti.cluster"); err != nil {
			return err
		}
		if err := a.updateControl(ctx, tx, modify); err != nil {
			return err
		}
		var partitions int32
		batch := &pgx.Batch{}
		batch.Queue("SELECT count(*) FROM tutti.lease").QueryRow(func(row pgx.Row) error { return row.Scan(&partitions) })
		batch.Queue("UPDATE tutti.cluster SET id = $1, generation = generation + 1", newClusterID())
		batch.Queue(recordExportGaps)
		batch.Queue(`TRUNCATE tutti.node, tutti.lease, tutti.log, tutti.snapshot, tutti.blob, tutti.unused_blob,
			tutti.document, tutti.cursor`)
		if err := tx.SendBatch(ctx, batch).Close(); err != nil {
			return err
		}
		if err := readmodel.Purge(ctx, tx); err != nil {
			return err
		}
		return fill(tx, partitions)
	})
	if err == nil {
		a.end(fmt.Errorf("%w: the data was purged or restored", journal.ErrSessionEnded))
	}
	return a.explain(err)
}
