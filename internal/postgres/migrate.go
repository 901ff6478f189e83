package postgres

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/service"
)

// SchemaVersion must be incremented with every change of MigrationScript. A change must keep the nodes of the previous
// version working, so that nodes can be upgraded one at a time.
const SchemaVersion = 4

// oldestSchemaVersion is the oldest version that can be upgraded.
const oldestSchemaVersion = 3

// featureLevel is the newest level of stored formats and calls between nodes that this version supports. A version that
// extends them increments it, and uses the additions only once the cluster's level has reached it.
const featureLevel = 4

// oldestPeerLevel is the lowest feature level of a node that can run beside this version. Nodes of level 3 do not send
// the replies with which buffered messages are ordered.
const oldestPeerLevel = 4

//go:embed schema.sql
var schema string

// lockCluster serializes migrations, joins and changes of the whole cluster. The number is "tutti" in ASCII.
const lockCluster = normalLockTimeout + "\nSELECT pg_advisory_xact_lock(500186772585);"

const normalLockTimeout = "SET LOCAL lock_timeout = '10s';"

// upgradeLockTimeout limits how long running nodes queue behind an upgrade that waits for a table. It exceeds the
// default deadlock_timeout of 1 s, after which the server cancels an autovacuum that blocks the upgrade. In return, a
// deadlock with the upgrade can fail a node's transaction.
const upgradeLockTimeout = "SELECT set_config('lock_timeout', '1500ms', TRUE) " +
	"WHERE to_regclass('tutti.schema_version') IS NOT NULL;"

const (
	migrationAttempts = 10              // of Migrate; a starting node retries without limit
	lockRetryDelay    = 5 * time.Second // lets running nodes catch up after an upgrade has blocked them
)

const oldSchemaAdvice = "run tutti backup with the version of Tutti that wrote it, " +
	"and restore the backup into a new database"

// refuseUnsupportedSchema keeps the printed script from changing a schema that is too old or too new.
const refuseUnsupportedSchema = `DO $$ BEGIN IF to_regclass('tutti.schema_version') IS NOT NULL THEN
  IF (SELECT max(version) FROM tutti.schema_version) < %d THEN
    RAISE 'the schema cannot be upgraded: %s';
  ELSIF (SELECT max(version) FROM tutti.schema_version) > %d THEN
    RAISE 'the schema is newer than this script: print the script with the newest version of Tutti that you run';
  END IF;
END IF; END $$;`

// MigrationScript returns the idempotent statements that have the effect of Migrate. They must be sent one at a time,
// as psql does.
func MigrationScript() string {
	var names, builds []string
	for _, i := range secondaryIndexes() {
		names, builds = append(names, i.Name), append(builds, i.CreateConcurrently()+";")
	}
	return strings.Join([]string{
		"BEGIN;", lockCluster,
		fmt.Sprintf(refuseUnsupportedSchema, oldestSchemaVersion, oldSchemaAdvice, SchemaVersion),
		refuseDuringBuild, schemaChanges(), fmt.Sprintf(dropInvalidIndexes, strings.Join(names, ",\n    ")), "COMMIT;",
		"-- These statements do not block writes, and cannot run in a transaction.\n" + strings.Join(builds, "\n"),
	}, "\n\n")
}

// schemaChanges returns the statements of a migration that must run in one transaction that holds lockCluster.
func schemaChanges() string {
	return strings.Join([]string{
		upgradeLockTimeout,
		"CREATE SCHEMA IF NOT EXISTS tutti;",
		strings.Join(readmodel.Schema(), ";\n") + ";",
		schema,
		documentExpiryIndex.CreateIfTableIsEmpty() + ";",
		"CREATE TABLE IF NOT EXISTS tutti.schema_version (version integer PRIMARY KEY);",
		fmt.Sprintf("INSERT INTO tutti.schema_version VALUES (%d) ON CONFLICT DO NOTHING;", SchemaVersion),
	}, "\n\n")
}

// Migrate creates or upgrades the schema and returns its previous version, which is 0 for an empty database. It
// waits until all indexes are valid.
func (db *DB) Migrate(ctx context.Context) (previous int, err error) {
	for attempt := 1; ; attempt++ {
		err = db.withClusterLock(ctx, func(tx pgx.Tx) error {
			previous, err = ensureSchema(ctx, tx, true)
			return err
		})
		if !isLockConflict(err) || attempt == migrationAttempts {
			break
		}
		db.opts.Logger.Warn("Another transaction, such as a backup, holds a lock that the migration needs. Retrying.")
		service.Sleep(ctx, lockRetryDelay) // the next attempt fails once ctx is done
	}
	if err == nil {
		err = db.buildIndexes(ctx)
	}
	return previous, db.explain(err)
}

// withClusterLock runs do in a transaction that holds lockCluster.
func (db *DB) withClusterLock(ctx context.Context, do func(pgx.Tx) error) error {
	return pgx.BeginFunc(ctx, db.general, func(tx pgx.Tx) error {
		// The transaction id lets the watchdog find this transaction, and fails on a standby.
		if _, err := tx.Exec(ctx, lockCluster+"SELECT pg_current_xact_id()"); err != nil {
			return err
		}
		return do(tx)
	})
}

// ensureSchema returns the version that the schema had, after checking that this program can use the database.
func ensureSchema(ctx context.Context, tx pgx.Tx, mayMigrate bool) (version int, err error) {
	if err := checkServer(ctx, tx); err != nil {
		return 0, err
	}
	var exists bool
	err = tx.QueryRow(ctx,
		"SELECT count(*) > 0 FROM pg_tables WHERE (schemaname, tablename) = ('tutti', 'schema_version')").Scan(&exists)
	if exists {
		err = tx.QueryRow(ctx, "SELECT coalesce(max(version), 0) FROM tutti.schema_version").Scan(&version)
	}
	switch {
	case err != nil:
	case version > SchemaVersion+1:
		err = fmt.Errorf("its schema has version %d, which is too new for this program (version %d): upgrade Tutti",
			version, SchemaVersion)
	case version >= SchemaVersion:
	case version > 0 && version < oldestSchemaVersion:
		err = fmt.Errorf("its schema has version %d, which cannot be upgraded: %s", version, oldSchemaAdvice)
	case mayMigrate:
		_, err = tx.Exec(ctx, schemaChanges()+normalLockTimeout)
	default:
		err = fmt.Errorf("expected schema version %d, found %d: run tutti database migrate", SchemaVersion, version)
	}
	return version, err
}

// checkServer verifies the version and the settings on which correctness depends.
func checkServer(ctx context.Context, tx pgx.Tx) error {
	var version int
	var encoding, isolation string
	err := tx.QueryRow(ctx, `SELECT current_setting('server_version_num')::int / 10000,
		current_setting('server_encoding'), current_setting('default_transaction_isolation')`,
	).Scan(&version, &encoding, &isolation)
	switch {
	case err != nil:
		return err
	case version < 15:
		return fmt.Errorf("expected PostgreSQL 15 or later, found %d", version)
	case encoding != "UTF8":
		return fmt.Errorf("expected the encoding UTF8, found %s: create a database with ENCODING 'UTF8'", encoding)
	case isolation != "read committed":
		return errors.New("its default_transaction_isolation is '" + isolation +
			"': set it to 'read committed' for Tutti's user with ALTER ROLE")
	}
	return nil
}
