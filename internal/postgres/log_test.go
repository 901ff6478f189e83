//go:build integration

package postgres

import (
	"errors"
	"math"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// startAppend appends a row of one batch in the background. The result is journal.ErrFenced if the log refuses it.
func (n testNode) startAppend(position int64, writer, previousWriter uint64) <-chan error {
	result := make(chan error, 1)
	go func() {
		fenced, err := n.Log.Append(n.t.Context(), []journal.Row{{
			Partition: 1, Data: []byte("data"),
			RowID:    journal.RowID{First: position, Last: position, Writer: writer},
			Previous: journal.RowID{First: position - 1, Last: position - 1, Writer: previousWriter},
		}})
		if len(fenced) > 0 {
			err = journal.ErrFenced
		}
		result <- err
	}()
	return result
}

func TestAppendCommitsOnlyOnTopOfThePreviousRow(t *testing.T) {
	n := joinTestNode(t, pgtest.URL(t))
	for _, step := range []struct {
		name                   string
		position               int64
		writer, previousWriter uint64
		want                   error
	}{
		{"first row", 1, 7, 0, nil},
		{"the same row again", 1, 7, 0, nil},
		{"takeover", 2, 8, 7, nil},
		{"position of another writer", 2, 7, 7, journal.ErrFenced},
		{"on top of a row that was refused", 3, 7, 7, journal.ErrFenced},
		{"after a gap", 4, 8, 8, journal.ErrFenced},
		{"the first row again after the takeover", 1, 7, 0, nil},
	} {
		if err := <-n.startAppend(step.position, step.writer, step.previousWriter); !errors.Is(err, step.want) {
			t.Errorf("%s: got %v, want %v", step.name, err, step.want)
		}
	}
}

func setTrimBounds(sql *pgtest.Conn, snapshots []int64, projected int64) {
	sql.Exec("DELETE FROM tutti.snapshot; DELETE FROM tutti.cursor")
	sql.Exec("INSERT INTO tutti.snapshot SELECT 1, unnest($1::bigint[]), '[]'", snapshots)
	sql.Exec("INSERT INTO tutti.cursor SELECT $1, 1, $2::bigint WHERE $2 > 0", readModelConsumer, projected)
}

// The writer stalls after it has found its previous row. Meanwhile another one uses its position and trims the log.
func TestStalledAppendCannotUseATrimmedPosition(t *testing.T) {
	url := pgtest.URL(t)
	n, sql := joinTestNode(t, url), pgtest.Connect(t, url)
	breakpoint := sql.SetBreakpoint("INSERT ON tutti.log", "NEW.writer = 7")
	stalled := n.startAppend(1, 7, 0)
	breakpoint.AwaitHit()
	mustSucceed(t, errors.Join(<-n.startAppend(1, 8, 0), <-n.startAppend(2, 8, 8), <-n.startAppend(3, 8, 8)))
	setTrimBounds(sql, []int64{2, 3}, 3)
	trimmed := make(chan error, 1)
	go func() { trimmed <- n.Log.Trim(t.Context(), 1, math.MaxInt64) }()
	sql.Await(pgtest.IsWaiting+" OR NOT EXISTS (SELECT FROM tutti.log WHERE first = 1)", "transactionid")
	breakpoint.Release()
	if err := <-stalled; !errors.Is(err, journal.ErrFenced) {
		t.Errorf("got %v, want the stalled writer to be fenced", err)
	}
	mustSucceed(t, <-trimmed)
}

func TestTakeoverFromAWriterFrozenInsideItsStatement(t *testing.T) {
	url := pgtest.URL(t)
	proxy := pgtest.StartProxy(t, url)
	frozen, successor := joinTestNode(t, proxy.URL), joinTestNode(t, url)
	proxy.Lose(pgtest.LoseSync, "tutti.append")
	frozen.startAppend(1, 7, 0)
	pgtest.Connect(t, url).Await(`EXISTS (SELECT FROM pg_stat_activity
		WHERE datname = current_database() AND wait_event = 'ClientRead' AND backend_xid IS NOT NULL)`)
	successor.db.startWatchdog(time.Second)
	mustSucceed(t, <-successor.startAppend(1, 8, 0))
	if err := <-frozen.startAppend(1, 7, 0); !errors.Is(err, journal.ErrFenced) {
		t.Errorf("got %v, want the retry to be fenced", err)
	}
}

// The server's settings would skip the wait and hide its cancellation.
func TestCanceledWaitForTheStandbyIsAmbiguous(t *testing.T) {
	primary := pgtest.Start(t, "synchronous_commit=off", "client_min_messages=error", "autovacuum=off")
	standby := primary.StartSynchronousStandby()
	n, sql := joinTestNode(t, primary.URL()), pgtest.Connect(t, primary.URL())
	standby.Stop()
	for attempt := range 2 { // the second attempt finds the row, and must wait all the same
		result := n.startAppend(1, 7, 0)
		for len(result) == 0 {
			sql.Exec("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
		}
		if err := <-result; err == nil || errors.Is(err, journal.ErrFenced) {
			t.Fatalf("attempt %d: got %v, want an unknown outcome", attempt, err)
		}
	}
	standby.Restart()
	mustSucceed(t, <-n.startAppend(1, 7, 0))
	primary.Kill()
	standby.Promote()
	mustSucceed(t, <-joinTestNode(t, standby.URL()).startAppend(2, 8, 7))
}

// The log has the rows 1-1000, 1001-2000 and so on up to 20000.
func TestTrimKeepsWhatIsNeeded(t *testing.T) {
	url := pgtest.URL(t)
	n, sql := joinTestNode(t, url), pgtest.Connect(t, url)
	for name, c := range map[string]struct {
		snapshots                      []int64
		projected, exported, wantFirst int64
	}{
		"no snapshot":       {nil, 20000, 20000, 1},
		"one snapshot":      {[]int64{9000}, 20000, 20000, 1},
		"older snapshot":    {[]int64{3500, 9000}, 20000, 20000, 3001},
		"nothing projected": {[]int64{8000, 9000}, 0, 20000, 1},
		"read model":        {[]int64{8000, 9000}, 2500, 20000, 2001},
		"exporter":          {[]int64{8000, 9000}, 20000, 1500, 1001},
		"head":              {[]int64{19999, 20000}, 20000, math.MaxInt64, 19001},
	} {
		sql.Exec(`DELETE FROM tutti.log;
			INSERT INTO tutti.log SELECT 1, n, n + 999, 7, '' FROM generate_series(1, 20000, 1000) n`)
		setTrimBounds(sql, c.snapshots, c.projected)
		mustSucceed(t, n.Log.Trim(t.Context(), 1, c.exported))
		if !sql.IsTrue("(SELECT min(first) = $1 AND count(*) * 1000 = 20001 - $1 FROM tutti.log)", c.wantFirst) {
			t.Errorf("%s: the log does not consist of the rows from %d on", name, c.wantFirst)
		}
	}
}
