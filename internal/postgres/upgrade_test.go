//go:build integration

package postgres

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

// lockAllTables takes the locks of a writer on all tables and views.
const lockAllTables = `BEGIN; DO $$ DECLARE target regclass; BEGIN
	FOR target IN SELECT oid FROM pg_class
		WHERE relnamespace::regnamespace::text IN ('tutti', 'tutti_reporting') AND relkind IN ('r', 'v')
	LOOP EXECUTE format('LOCK %s IN ROW EXCLUSIVE MODE', target); END LOOP; END $$`

func TestUpgradeLocksNoUnchangedTable(t *testing.T) {
	url := pgtest.URL(t)
	pgtest.RunScript(t, url, MigrationScript())
	pgtest.Connect(t, url).Exec("DELETE FROM tutti.schema_version")
	pgtest.Connect(t, url).Exec(lockAllTables)
	vacuum := pgtest.Connect(t, url)
	vacuum.Exec("BEGIN; LOCK tutti.job IN SHARE UPDATE EXCLUSIVE MODE") // conflicts with CREATE STATISTICS
	if err := migrate(t, url); err != nil {
		t.Error(err)
	}
	vacuum.Exec("COMMIT")
	pgtest.RunScript(t, url, MigrationScript())
}

func TestUpgradeStopsWaitingForABackupAndRetries(t *testing.T) {
	url := pgtest.URL(t)
	pgtest.RunScript(t, url, MigrationScript())
	sql, backup := pgtest.Connect(t, url), pgtest.Connect(t, url)
	sql.Exec("DELETE FROM tutti.schema_version; ALTER TABLE tutti.user_task DROP priority CASCADE")
	backup.Exec("BEGIN; LOCK tutti.user_task IN ACCESS SHARE MODE")
	migrated := make(chan error, 1)
	go func() { migrated <- migrate(t, url) }()
	sql.Await(pgtest.IsWaiting, "relation")
	sql.Exec("SET lock_timeout = '8s'; TABLE tutti.user_task") // queues behind the upgrade
	backup.Exec("COMMIT")
	if err := <-migrated; err != nil {
		t.Fatal(err)
	}
	sql.Exec("SELECT priority FROM tutti_reporting.user_tasks")
}

func TestUpgradeAtTheStartOfANodeCancelsAutovacuum(t *testing.T) {
	url := pgtest.Start(t, "autovacuum_naptime=1s").URL()
	pgtest.RunScript(t, url, MigrationScript())
	sql := pgtest.Connect(t, url)
	sql.Exec(`DELETE FROM tutti.schema_version; ALTER TABLE tutti.user_task DROP priority CASCADE;
		ALTER TABLE tutti.user_task SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1);
		INSERT INTO tutti.user_task (key) SELECT generate_series(1, 100000)`) // vacuuming these takes minutes
	sql.Await(`EXISTS (SELECT FROM pg_locks JOIN pg_stat_activity USING (pid)
		WHERE relation = 'tutti.user_task'::regclass AND backend_type = 'autovacuum worker')`)
	joinTestNode(t, url) // makes one attempt
	sql.Exec("SELECT priority FROM tutti_reporting.user_tasks")
}

func TestPrintedScriptRefusesANewerSchema(t *testing.T) {
	url := pgtest.URL(t)
	node := joinTestNode(t, url)
	pgtest.Connect(t, url).Exec("INSERT INTO tutti.schema_version VALUES ($1)", SchemaVersion+1)
	_, err := node.db.general.Exec(t.Context(), MigrationScript())
	if err == nil || !strings.Contains(err.Error(), "newer than this script") {
		t.Errorf("the printed script returned %v", err)
	}
}
