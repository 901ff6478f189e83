package postgres

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/service"
)

const (
	indexLockInterval = 500 * time.Millisecond // between attempts to get the lock, and between pings of its holder
	indexRetryDelay   = time.Minute
)

var documentExpiryIndex = readmodel.Index{
	Name: "document_expiry", Table: "document", Definition: "(expires_at) WHERE expires_at IS NOT NULL",
}

func secondaryIndexes() []readmodel.Index { return append(readmodel.Indexes(), documentExpiryIndex) }

const selectIndexes = `SELECT relname::text FROM pg_index JOIN pg_class ON oid = indexrelid
    WHERE relnamespace = 'tutti'::regnamespace`

// dropInvalidIndexes is for the printed script, which cannot run DROP INDEX CONCURRENTLY conditionally.
const dropInvalidIndexes = `-- Drops the remains of interrupted builds.
DO $$ DECLARE invalid text; BEGIN
  FOR invalid IN ` + selectIndexes + ` AND NOT indisvalid AND relname = ANY ('{
    %s}')
  LOOP EXECUTE 'DROP INDEX tutti.' || invalid; END LOOP;
END $$;`

// tryIndexLock returns false if another process holds the lock, or if the server still runs the build of a crashed
// process. Waiting for the lock would deadlock, because a build waits for the snapshots of all older statements.
const tryIndexLock = "SELECT pg_try_advisory_xact_lock(500186772585000) AND NOT " + isBuildingIndex

const isBuildingIndex = `EXISTS (SELECT FROM pg_stat_progress_create_index JOIN pg_class ON oid = relid
    WHERE datname = current_database() AND relnamespace = to_regnamespace('tutti'))`

// refuseDuringBuild is for the printed script. Its statements would wait for the build, and block the nodes meanwhile.
const refuseDuringBuild = "DO $$ BEGIN IF " + isBuildingIndex + ` THEN
  RAISE 'an index is being built: run this script again when pg_stat_progress_create_index is empty';
END IF; END $$;`

// missingIndexes returns the indexes that are absent or invalid. It returns none for another schema version.
func (db *DB) missingIndexes(ctx context.Context) ([]readmodel.Index, error) {
	ctx, cancel := context.WithTimeout(ctx, statementTimeout)
	defer cancel()
	var version int
	var valid []string
	err := db.general.QueryRow(ctx,
		"SELECT max(version), ARRAY("+selectIndexes+" AND indisvalid) FROM tutti.schema_version").Scan(&version, &valid)
	if err != nil || version != SchemaVersion {
		return nil, err
	}
	isValid := func(i readmodel.Index) bool { return slices.Contains(valid, i.Name) }
	return slices.DeleteFunc(secondaryIndexes(), isValid), nil
}

// buildIndexesWithRetry runs in the background of a node, because a build can take longer than a start may.
func (db *DB) buildIndexesWithRetry() {
	ctx, log := db.background.Context(), db.opts.Logger
	if db.opts.SkipMigration {
		if missing, _ := db.missingIndexes(ctx); len(missing) > 0 { // the lease renewal reports an unavailable database
			log.Warn("Indexes are missing or invalid, so searches may be slow. Run tutti database migrate.",
				"indexes", len(missing))
		}
		return
	}
	for err := db.buildIndexes(ctx); err != nil && ctx.Err() == nil; err = db.buildIndexes(ctx) {
		log.Warn("Cannot build the missing indexes, so searches may be slow. Retrying.", "error", db.explain(err))
		service.Sleep(ctx, indexRetryDelay)
	}
}

// buildIndexes returns when this process or another one has built the missing indexes.
func (db *DB) buildIndexes(ctx context.Context) error {
	for {
		missing, err := db.missingIndexes(ctx)
		if len(missing) == 0 {
			return err
		}
		if gotLock, err := db.tryWithIndexLock(ctx, db.createMissingIndexes); gotLock || err != nil {
			return err
		}
		service.Sleep(ctx, indexLockInterval) // the next query fails once ctx is done
	}
}

// tryWithIndexLock calls build unless another process is building, and cancels the call if the lock is lost.
//
// A session lock would not work through a pooler, so an idle transaction holds the lock. It has neither a snapshot nor
// an id, so it delays neither the build nor vacuum. The server ends it if this process stops pinging.
func (db *DB) tryWithIndexLock(ctx context.Context, build func(context.Context) error) (gotLock bool, err error) {
	options := pgx.TxOptions{BeginQuery: "BEGIN; SET LOCAL idle_in_transaction_session_timeout = '1min'"}
	err = pgx.BeginTxFunc(ctx, db.general, options, func(tx pgx.Tx) error {
		// The extended protocol would keep the statement's snapshot.
		err := tx.QueryRow(ctx, tryIndexLock, pgx.QueryExecModeSimpleProtocol).Scan(&gotLock)
		if err != nil || !gotLock {
			return err
		}
		ctx, abort := context.WithCancel(ctx)
		defer abort()
		pings := service.NewGroup()
		defer pings.Wait()
		defer pings.Stop()
		pings.Every(indexLockInterval, func() {
			ctx, cancel := context.WithTimeout(ctx, statementTimeout)
			defer cancel()
			if tx.Conn().Ping(ctx) != nil {
				abort()
			}
		})
		return build(ctx)
	})
	return gotLock, err
}

// createMissingIndexes opens its own connection, because the pools are small and the lock already uses one.
func (db *DB) createMissingIndexes(ctx context.Context) error {
	missing, err := db.missingIndexes(ctx)
	if err != nil {
		return err
	}
	conn, err := pgx.ConnectConfig(ctx, db.general.Config().ConnConfig)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close(ctx) }()
	for _, i := range missing {
		db.opts.Logger.Info("Building an index. This waits for all older transactions.", "index", i.Name)
		for _, statement := range []string{"DROP INDEX CONCURRENTLY IF EXISTS tutti." + i.Name, i.CreateConcurrently()} {
			if _, err := conn.Exec(ctx, statement); err != nil {
				return fmt.Errorf("build the index %s: %w", i.Name, err)
			}
		}
		db.opts.Logger.Info("Built an index.", "index", i.Name)
	}
	return nil
}
