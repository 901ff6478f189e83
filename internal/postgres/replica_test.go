//go:build integration

package postgres

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

func (n testNode) load() (*replica.Replica, error) {
	cache := journal.NewBlockCache()
	n.t.Cleanup(cache.Close)
	r, err := replica.Load(n.t.Context(), replica.Options{
		Partition: 1, Dir: n.t.TempDir(), Log: n.Log, Snapshots: n.Snapshots, Cache: cache,
		Logger: slog.New(slog.DiscardHandler),
	})
	if err == nil {
		n.t.Cleanup(func() { mustSucceed(n.t, r.Close()) })
	}
	return r, err
}

// lead takes over the partition. In an empty log the opening row has position 1.
func (n testNode) lead() *replica.Replica {
	r, err := n.load()
	mustSucceed(n.t, err)
	appender := journal.NewAppender(n.Log)
	n.t.Cleanup(appender.Close)
	mustSucceed(n.t, r.TakeOver(n.t.Context(), appender, func(*state.Meta) {}))
	return r
}

// commitBatch commits a batch that only advances the position.
func commitBatch(t *testing.T, r *replica.Replica) {
	t.Helper()
	batch := r.Journal().Begin()
	tx := state.NewTx(batch, 1)
	meta := tx.Meta()
	meta.Position++
	tx.SetMeta(&meta)
	mustSucceed(t, batch.Apply(1, meta.Position, 0, nil))
	mustSucceed(t, batch.Wait())
}

// expectLoadedPosition checks that both the log and the state of a new replica end at want.
func (n testNode) expectLoadedPosition(want int64) {
	n.t.Helper()
	r, err := n.load()
	mustSucceed(n.t, err)
	mustSucceed(n.t, r.View(func(tx *state.Tx) {
		if got := tx.Meta().Position; got != want || r.Head().Last != want {
			n.t.Errorf("the state is at %d and the log at %d, want %d", got, r.Head().Last, want)
		}
	}))
}

func isCommitted(int64) error { return nil }

func TestBatchCommitsOnceDespiteALostMessage(t *testing.T) {
	for _, loss := range []pgtest.Loss{pgtest.LoseRequest, pgtest.LoseSync, pgtest.LoseReply} {
		t.Run(string(loss), func(t *testing.T) {
			t.Parallel()
			proxy := pgtest.StartProxy(t, pgtest.URL(t))
			n := joinTestNode(t, proxy.URL)
			r := n.lead()
			n.db.startWatchdog(time.Second)
			lost := proxy.Lose(loss, "tutti.append")
			commitBatch(t, r)
			<-lost
			commitBatch(t, r)
			n.expectLoadedPosition(3)
		})
	}
}

// observedUploads calls a function before each upload.
type observedUploads struct {
	replica.SnapshotStore
	before func()
}

func (s observedUploads) WriteBlob(ctx context.Context, content io.Reader) (int64, error) {
	s.before()
	return s.SnapshotStore.WriteBlob(ctx, content)
}

func TestSnapshotHasThePositionOfItsCheckpoint(t *testing.T) {
	n, head := joinTestNode(t, pgtest.URL(t)), int64(2)
	var r *replica.Replica
	n.Snapshots = observedUploads{n.Snapshots, func() {
		commitBatch(t, r)
		head++
	}}
	r = n.lead()
	commitBatch(t, r)
	mustSucceed(t, r.Snapshot(t.Context(), isCommitted))
	if all, err := n.Snapshots.List(t.Context(), 1); len(all) != 1 || all[0].Position != 2 {
		t.Errorf("got %+v, %v, want a snapshot at position 2", all, err)
	}
	n.expectLoadedPosition(head)
}

func TestCorruptDataIsNeverLoaded(t *testing.T) {
	url := pgtest.URL(t)
	n, sql := joinTestNode(t, url), pgtest.Connect(t, url)
	r := n.lead()
	for range 2 {
		commitBatch(t, r)
		mustSucceed(t, r.Snapshot(t.Context(), isCommitted))
	}
	sql.Exec("INSERT INTO tutti.cursor VALUES ($1, 1, 3)", readModelConsumer)
	mustSucceed(t, n.Log.Trim(t.Context(), 1, math.MaxInt64))
	const flipBit = " SET data = set_byte(data, length(data) / 2, get_byte(data, length(data) / 2) # 1)"
	const ofSnapshot = ` WHERE id IN (SELECT (f ->> 'blob')::bigint FROM tutti.snapshot, jsonb_array_elements(manifest) f
		WHERE position = $1 AND f ->> 'name' LIKE 'MANIFEST%')`

	sql.Exec("UPDATE tutti.blob"+flipBit+ofSnapshot, 3)
	n.expectLoadedPosition(3) // from the older snapshot

	sql.Exec("UPDATE tutti.log" + flipBit + " WHERE first = 3")
	if _, err := n.load(); err == nil {
		t.Error("a corrupt log row was replayed")
	}
	sql.Exec("UPDATE tutti.log" + flipBit + " WHERE first = 3")

	sql.Exec("DELETE FROM tutti.blob"+ofSnapshot, 2)
	if _, err := n.load(); !errors.Is(err, replica.ErrCorrupt) {
		t.Errorf("without a usable snapshot: got %v, want %v", err, replica.ErrCorrupt)
	}
}
