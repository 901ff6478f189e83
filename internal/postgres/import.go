package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// CheckEmpty returns the error with which Import would refuse the database.
func (db *DB) CheckEmpty(ctx context.Context) error {
	return db.explain(db.withClusterLock(ctx, func(tx pgx.Tx) error { return checkEmpty(ctx, tx) }))
}

func checkEmpty(ctx context.Context, tx pgx.Tx) error {
	exists, err := hasCluster(ctx, tx)
	if err != nil || !exists {
		return cmp.Or(err, checkServer(ctx, tx))
	}
	return errors.New("it already has a cluster, and tutti restore never overwrites data. Use a new database. " +
		"To discard that cluster instead, stop its nodes and run DROP SCHEMA tutti, tutti_reporting CASCADE")
}

func hasCluster(ctx context.Context, tx pgx.Tx) (exists bool, err error) {
	err = tx.QueryRow(ctx,
		"SELECT count(*) > 0 FROM pg_tables WHERE (schemaname, tablename) = ('tutti', 'cluster')").Scan(&exists)
	if exists {
		err = tx.QueryRow(ctx, "SELECT EXISTS (SELECT FROM tutti.cluster)").Scan(&exists)
	}
	return exists, err
}

// Import creates the cluster from an image, in one transaction. Nodes that start meanwhile wait for it.
func (db *DB) Import(ctx context.Context, image database.Image, progress database.Progress) error {
	return db.explainTransfer(db.withClusterLock(ctx, func(tx pgx.Tx) error {
		if err := checkEmpty(ctx, tx); err != nil {
			return err
		}
		if _, err := ensureSchema(ctx, tx, !db.opts.SkipMigration); err != nil {
			return err
		}
		if err := importImage(ctx, tx, image, progress); err != nil {
			return err
		}
		return createCluster(ctx, tx)
	}))
}

// importImage fills all tables except cluster and node. They must be empty.
func importImage(ctx context.Context, tx pgx.Tx, image database.Image, progress database.Progress) error {
	if _, err := tx.Exec(ctx, transferSettings); err != nil {
		return err
	}
	t := newTransfer(ctx, tx, image.Dir, progress)
	source, err := journal.OpenReadOnly(filepath.Join(t.dir, "journal"))
	if err != nil {
		return err
	}
	defer source.Close()
	for n := int32(1); n <= image.Partitions; n++ {
		t.reportPartition(n, image.Partitions)
		if err := t.importPartition(ctx, source, n, image.SnapshotDir(n)); err != nil {
			return fmt.Errorf("import partition %d: %w", n, err)
		}
	}
	if err := readmodel.Import(ctx, tx, t.dir, t.reportRows); err != nil {
		return err
	}
	return t.importDocuments(ctx)
}

// importPartition writes a partition's lease, snapshot, exporter cursors and remaining log.
func (t *transfer) importPartition(ctx context.Context, source *journal.Journal, n int32, snapshotDir string) error {
	snapshots := snapshotStore{blobStore{t.run}}
	snapshot, err := replica.Upload(ctx, snapshots, n, snapshotDir, nil)
	if err != nil {
		return err
	}
	cursors, err := source.Cursors(n)
	if err != nil {
		return err
	}
	err = t.run(ctx, func(b *pgx.Batch) {
		b.Queue("INSERT INTO tutti.lease VALUES ($1)", n)
		for name, position := range cursors {
			b.Queue("INSERT INTO tutti.cursor VALUES ($1, $2, $3)", exporterPrefix+name, n, position)
		}
	})
	if err != nil {
		return err
	}
	if err := snapshots.Publish(ctx, snapshot); err != nil {
		return err
	}
	return source.EachRow(n, snapshot.Position, func(r journal.Row) error {
		return t.run.exec(ctx, "INSERT INTO tutti.log VALUES ($1, $2, $3, $4, $5)",
			n, r.First, r.Last, int64(r.Writer), r.Data)
	})
}

func (t *transfer) importDocuments(ctx context.Context) error {
	store, count := &documents{blobStore{t.run}, func() int64 { return 0 }}, 0
	err := document.Each(ctx, filepath.Join(t.dir, "documents"), func(meta *document.Document, content io.Reader) error {
		count++
		t.reportDocuments(count)
		return store.write(ctx, meta, content)
	})
	if err != nil || count == 0 {
		return err
	}
	return t.run.exec(ctx, "ANALYZE tutti.document, tutti.blob")
}
