//go:build integration

package postgres

import (
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

const (
	countValidIndexes = `SELECT count(*) FROM pg_index JOIN pg_class ON oid = indexrelid
		WHERE relnamespace = 'tutti'::regnamespace AND indisvalid`
	// holdSnapshot keeps a concurrent build from finishing, but locks no table.
	holdSnapshot   = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"
	waitingBuilder = ` FROM pg_stat_progress_create_index
		WHERE datname = current_database() AND phase = 'waiting for old snapshots'`
)

func migrate(t *testing.T, url string) error {
	db, err := Open(Options{URL: url})
	if err == nil {
		defer db.Close()
		_, err = db.Migrate(t.Context())
	}
	return err
}

// outdatedDatabase returns a database that needs a migration, and the number of indexes that it should have. One index
// of a table with rows is missing, and the build of another was interrupted.
func outdatedDatabase(t *testing.T) (url string, sql *pgtest.Conn, indexes int64) {
	url = pgtest.URL(t)
	pgtest.RunScript(t, url, MigrationScript())
	sql, reader := pgtest.Connect(t, url), pgtest.Connect(t, url)
	indexes = sql.Int(countValidIndexes)
	sql.Exec("INSERT INTO tutti.job (key) VALUES (1); DROP INDEX tutti.job_instance, tutti.job_created")
	reader.Exec(holdSnapshot)
	interrupted := make(chan error, 1)
	go func() { interrupted <- migrate(t, url) }()
	sql.Await("(SELECT bool_or(pg_cancel_backend(pid))" + waitingBuilder + ")")
	if err := <-interrupted; err == nil || !strings.Contains(err.Error(), "job_instance") {
		t.Fatalf("the interrupted migration returned %v", err)
	}
	reader.Exec("COMMIT; DELETE FROM tutti.schema_version")
	if !sql.IsTrue("(SELECT NOT indisvalid FROM pg_index WHERE indexrelid = 'tutti.job_instance'::regclass)") {
		t.Fatal("the interrupted build left a valid index")
	}
	return url, sql, indexes
}

func TestConcurrentMigrationsThroughAPoolerBuildIndexesWithoutBlockingWrites(t *testing.T) {
	url, sql, want := outdatedDatabase(t)
	pooled, reader := pgtest.ThroughPooler(t, url), pgtest.Connect(t, url)
	reader.Exec(holdSnapshot)
	var migrations sync.WaitGroup
	for range 4 {
		migrations.Go(func() {
			if err := migrate(t, pooled); err != nil {
				t.Error(err)
			}
		})
	}
	sql.Await("EXISTS (SELECT" + waitingBuilder + ")")
	sql.Exec("INSERT INTO tutti.job (key) VALUES (2)")
	reader.Exec("COMMIT")
	migrations.Wait()
	if got := sql.Int(countValidIndexes); got != want {
		t.Errorf("%d valid indexes, want %d", got, want)
	}
}

func TestNodesJoinDuringAnIndexBuildAndFinishItForAStoppedNode(t *testing.T) {
	url, sql, want := outdatedDatabase(t)
	reader := pgtest.Connect(t, url)
	reader.Exec(holdSnapshot)
	first := joinTestNode(t, url)
	sql.Await("EXISTS (SELECT" + waitingBuilder + ")")
	joinTestNode(t, url)
	joinTestNode(t, url)
	first.db.Close()
	reader.Exec("COMMIT")
	sql.Await("("+countValidIndexes+") = $1", want)
}

func TestPrintedScriptRebuildsIndexes(t *testing.T) {
	url, sql, want := outdatedDatabase(t)
	pgtest.RunScript(t, url, MigrationScript())
	if got := sql.Int(countValidIndexes); got != want {
		t.Errorf("%d valid indexes, want %d", got, want)
	}
}

func TestPrintedScriptRefusesToRunDuringAnIndexBuild(t *testing.T) {
	url, sql, _ := outdatedDatabase(t)
	pgtest.Connect(t, url).Exec(holdSnapshot)
	node := joinTestNode(t, url)
	sql.Await("EXISTS (SELECT" + waitingBuilder + ")")
	_, err := node.db.general.Exec(t.Context(), MigrationScript())
	if err == nil || !strings.Contains(err.Error(), "an index is being built") {
		t.Errorf("the printed script returned %v", err)
	}
}

func TestSchemaThatIsTooOldIsRefused(t *testing.T) {
	url := pgtest.URL(t)
	pgtest.Connect(t, url).Exec("CREATE SCHEMA tutti; CREATE TABLE tutti.schema_version AS SELECT 2 AS version")
	if err := migrate(t, url); err == nil || !strings.Contains(err.Error(), "cannot be upgraded") {
		t.Errorf("got %v", err)
	}
	db, err := Open(Options{URL: url})
	if err == nil {
		defer db.Close()
		_, err = db.general.Exec(t.Context(), MigrationScript())
	}
	if err == nil || !strings.Contains(err.Error(), "cannot be upgraded") {
		t.Errorf("the printed script returned %v", err)
	}
}
