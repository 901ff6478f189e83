package postgres

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/storage/journal"
)

// acknowledgedRows remembers across sessions what this process has written, to detect that a failover has lost it.
type acknowledgedRows struct {
	lostBatches atomic.Int64

	mu         sync.Mutex
	generation int64
	ranges     map[int32]journal.RowID // by partition: the positions of the last writer
}

func (a *acknowledgedRows) add(row journal.Row) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if earlier := a.ranges[row.Partition]; earlier.Writer == row.Writer {
		row.First = earlier.First
	}
	a.ranges[row.Partition] = row.RowID
}

// unverified returns a copy of the ranges, after dropping them if the data was purged or restored since.
func (a *acknowledgedRows) unverified(generation int64) map[int32]journal.RowID {
	a.mu.Lock()
	defer a.mu.Unlock()
	if generation != a.generation {
		a.generation, a.ranges = generation, map[int32]journal.RowID{}
	}
	return maps.Clone(a.ranges)
}

func (a *acknowledgedRows) remove(partition int32) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.ranges, partition)
}

// reportLostBatches logs and counts the batches of the previous session that the database no longer has.
func (db *DB) reportLostBatches(ctx context.Context, tx pgx.Tx, generation int64) error {
	for partition, written := range db.acknowledged.unverified(generation) {
		var kept int64 // trimmed rows count as kept
		err := tx.QueryRow(ctx, `SELECT greatest($2::bigint - 1, min(first) - 1, max(last) FILTER (WHERE writer = $3))
			FROM tutti.log WHERE partition = $1`, partition, written.First, int64(written.Writer)).Scan(&kept)
		if err != nil {
			return err
		}
		db.acknowledged.remove(partition) // only now, because a failed join is repeated
		if kept < written.Last {
			db.acknowledged.lostBatches.Add(written.Last - kept)
			db.opts.Logger.Error("The database has lost acknowledged commands in a failover or point-in-time recovery.",
				"partition", partition, "firstPosition", kept+1, "lastPosition", written.Last)
		}
	}
	return nil
}
