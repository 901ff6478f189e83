//go:build integration

package postgres

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// testNode is a member of a cluster with one partition. Its lease is an hour, so its watchdog does not interfere.
type testNode struct {
	*database.Session
	t  *testing.T
	db *DB
}

func joinTestNode(t *testing.T, url string) testNode {
	t.Helper()
	db, err := Open(Options{URL: url})
	mustSucceed(t, err)
	t.Cleanup(db.Close)
	id := rand.Int64()
	session, err := db.Join(t.Context(), database.Node{ID: id, Address: fmt.Sprint(id)}, 1, time.Hour)
	mustSucceed(t, err)
	return testNode{session, t, db}
}

func mustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestNodeDoesNotJoinBesideAnIncompatibleOne(t *testing.T) {
	old := joinTestNode(t, pgtest.URL(t))
	_, err := old.db.general.Exec(t.Context(), "UPDATE tutti.node SET level = 3, version = 'v-old'")
	mustSucceed(t, err)
	_, err = old.db.Join(t.Context(), database.Node{ID: 1, Address: "new"}, 1, time.Hour)
	if err == nil || !strings.Contains(err.Error(), "runs Tutti v-old, which cannot run beside this version") {
		t.Errorf("joining returned %v", err)
	}
}

func TestRestartOfTheServerEndsTheSession(t *testing.T) {
	server := pgtest.Start(t)
	n := joinTestNode(t, server.URL())
	server.Restart()
	if err := <-n.startAppend(1, 7, 0); !errors.Is(err, journal.ErrSessionEnded) || n.Context.Err() == nil {
		t.Errorf("got %v, want the end of the session", err)
	}
	if pgtest.Connect(t, server.URL()).IsTrue("EXISTS (SELECT FROM tutti.log WHERE first = 1)") {
		t.Error("the row was stored")
	}
	if idle := n.db.general.Stat().IdleConns(); idle > 0 {
		t.Errorf("%d connections to the previous server are still in use", idle)
	}
}

func TestRenewalDelayedByAStallRemovesNoNode(t *testing.T) {
	url := pgtest.URL(t)
	n := joinTestNode(t, url)
	joinTestNode(t, url)
	pgtest.Connect(t, url).Exec("UPDATE tutti.node SET expires_at = expires_at - interval '10 hours'")
	for _, want := range []int{2, 1} { // the second renewal is punctual
		current, err := n.Leases.Renew(t.Context(), false, true)
		mustSucceed(t, err)
		if len(current.Nodes) != want {
			t.Fatalf("%d nodes remain, want %d", len(current.Nodes), want)
		}
	}
}

func TestWatchdogEndsAStalledReadModelWriterButNoOtherProgram(t *testing.T) {
	url := pgtest.URL(t)
	n, other := joinTestNode(t, url), pgtest.Connect(t, url)
	other.Exec("BEGIN; CREATE TABLE report ()")
	writer := n.ReadModel.Connect().Writer
	mustSucceed(t, writer.Begin(t.Context(), projection.CursorMove{To: projection.Positions{1: 1}}))
	mustSucceed(t, writer.Query(t.Context(), "SELECT 1 WHERE FALSE", nil, nil))
	n.db.startWatchdog(time.Second)
	pgtest.Connect(t, url).Exec("BEGIN; SET LOCAL lock_timeout = '50s'; LOCK tutti.cursor; COMMIT")
	if writer.Commit() == nil {
		t.Error("the stalled transaction was committed")
	}
	other.Exec("COMMIT")
}

func TestSearchReportsALostConnectionAsUnavailable(t *testing.T) {
	readers := joinTestNode(t, pgtest.URL(t)).ReadModel.Connect().Readers
	for query, want := range map[string]bool{
		"SELECT 1 WHERE NOT pg_terminate_backend(pg_backend_pid(), 60000)": true,
		"SELECT 1 / 0": false,
	} {
		err := readers.QueryRowContext(t.Context(), query).Scan(new(int))
		if err == nil || errors.Is(err, projection.ErrUnavailable) != want {
			t.Errorf("%s: %v", query, err)
		}
	}
}
