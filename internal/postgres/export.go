package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/storage/disk"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// exportLock is the advisory lock that exports share. A purge or restore fails at once if it is held, because all nodes
// would otherwise queue behind its wait for the tables.
const exportLock = "500186772586"

// Export writes one consistent state of the cluster to the empty directory dir, as a data directory. It does not block
// the nodes, and uses a connection of its own.
func (db *DB) Export(ctx context.Context, dir string, progress database.Progress) (partitions int32, err error) {
	conn, err := pgx.ConnectConfig(ctx, db.general.Config().ConnConfig)
	if err != nil {
		return 0, db.explain(err)
	}
	defer conn.Close(ctx)
	options := pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}
	err = pgx.BeginTxFunc(ctx, conn, options, func(tx pgx.Tx) (err error) {
		t := newTransfer(ctx, tx, dir, progress)
		if partitions, err = t.beginExport(ctx); err != nil {
			return err
		}
		clusterID, err := t.exportJournal(ctx, partitions, db.opts.Logger)
		if err != nil {
			return err
		}
		if err := readmodel.Export(ctx, tx, dir, clusterID, t.reportRows); err != nil {
			return err
		}
		return t.exportDocuments(ctx)
	})
	return partitions, db.explainTransfer(err)
}

// beginExport takes the transaction's snapshot and checks the cluster and the disk space.
func (t *transfer) beginExport(ctx context.Context) (partitions int32, _ error) {
	// The lock precedes the snapshot, because the TRUNCATE of a purge is visible to older snapshots too.
	_, err := t.tx.Exec(ctx, transferSettings+"LOCK tutti.cluster IN ACCESS SHARE MODE")
	if err == nil {
		_, err = readCluster(ctx, t.tx)
	}
	if errors.Is(err, pgx.ErrNoRows) || codeOf(err) == codeUnknownSchema {
		return 0, errors.New("it has no cluster: check the URL")
	} else if err != nil {
		return 0, err
	}
	var isLocked bool
	var version int
	var size uint64
	err = t.tx.QueryRow(ctx, `SELECT pg_try_advisory_xact_lock_shared(`+exportLock+`),
			(SELECT max(version) FROM tutti.schema_version), (SELECT count(*) FROM tutti.lease), sum(pg_table_size(oid))::bigint
		FROM pg_class WHERE relnamespace = 'tutti'::regnamespace AND relkind = 'r' AND relname <> 'log'`,
	).Scan(&isLocked, &version, &partitions, &size)
	switch {
	case err != nil:
	case !isLocked:
		err = errors.New("it is being purged or restored: try again later")
	case version != SchemaVersion:
		err = fmt.Errorf("expected schema version %d, found %d: use the version of the newest node", SchemaVersion, version)
	case disk.Spare(t.dir) < size:
		err = &fs.PathError{Op: "write", Path: t.dir,
			Err: fmt.Errorf("the backup temporarily needs about %d MiB of free space", size>>20+1)}
	}
	return partitions, err
}

// exportJournal merges all partitions into a new journal and returns its cluster id.
func (t *transfer) exportJournal(ctx context.Context, partitions int32, log *slog.Logger) (_ string, err error) {
	scratch, cache := filepath.Join(t.dir, "scratch"), journal.NewBlockCache()
	defer cache.Close()
	target, err := journal.Open(journal.Options{Dir: filepath.Join(scratch, "journal"), CacheBytes: 1 << 20, Logger: log})
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, target.Close(), os.RemoveAll(scratch)) }()
	id, err := target.EnsureIdentity(partitions)
	o := replica.Options{
		Dir: scratch, Log: &logStore{run: t.run}, Snapshots: snapshotStore{blobStore{t.run}}, Cache: cache, Logger: log,
	}
	for o.Partition = 1; o.Partition <= partitions && err == nil; o.Partition++ {
		t.reportPartition(o.Partition, partitions)
		err = t.exportPartition(ctx, o, target)
	}
	if err != nil {
		return "", err
	}
	err = target.Edit(func(kv state.KV) error {
		for n := int32(1); n <= partitions; n++ {
			if tx := state.NewTx(kv, n); tx.Meta().Position == 0 { // its first leader would have stored the routing
				tx.SetMeta(&state.Meta{Routing: state.NewRouting(2, partitions)})
			}
		}
		return nil
	})
	dir := filepath.Join(t.dir, "journal")
	return id.Cluster, cmp.Or(err, target.Checkpoint(dir), os.Chmod(dir, 0o700))
}

// exportPartition copies a partition's state, its exporter cursors, and the log that they or the read model still need.
func (t *transfer) exportPartition(ctx context.Context, o replica.Options, target *journal.Journal) error {
	r, err := replica.Load(ctx, o)
	if err != nil {
		return err
	}
	if err := errors.Join(r.Journal().CopyState(ctx, o.Partition, target), r.Close()); err != nil {
		return err
	}
	cursors, err := queryValue[map[string]int64](ctx, t.run,
		"SELECT json_object_agg(consumer, position) FROM tutti.cursor WHERE partition = $1", o.Partition)
	if err != nil {
		return err
	}
	consumed := cursors[readModelConsumer]
	for consumer, position := range cursors {
		if name, isExporter := strings.CutPrefix(consumer, exporterPrefix); isExporter {
			consumed = min(consumed, position)
			if err := target.SetCursor(name, o.Partition, position); err != nil {
				return err
			}
		}
	}
	return target.CopyLog(ctx, o.Log, o.Partition, consumed)
}

func (t *transfer) exportDocuments(ctx context.Context) error {
	type row struct {
		Name     string
		Metadata []byte
		Blob     int64
	}
	dir := filepath.Join(t.dir, "documents")
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	for last, count := "", 0; ; {
		page, err := query(ctx, t.run, pgx.RowToStructByPos[row],
			"SELECT name, metadata, blob FROM tutti.document WHERE name > $1 ORDER BY name LIMIT 100", last)
		if err != nil || len(page) == 0 {
			return err
		}
		for _, d := range page {
			last, count = d.Name, count+1
			t.reportDocuments(count)
			if err := document.WriteFiles(dir, d.Name, d.Metadata, blobStore{t.run}.ReadBlob(ctx, d.Blob)); err != nil {
				return err
			}
		}
	}
}
