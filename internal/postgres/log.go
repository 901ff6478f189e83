package postgres

import (
	"cmp"
	"context"
	"iter"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Limits of one statement.
const (
	maxReadRows      = 1000
	maxReadBytes     = 4 << 20 // a larger row is read alone
	maxTrimPositions = 5000
)

// readModelConsumer is the name of the read model's cursors.
const readModelConsumer = "readmodel"

// logStore implements database.Log.
type logStore struct {
	urgent       executor // for the statements that requests wait for
	run          executor
	acknowledged *acknowledgedRows
}

func (l *logStore) Append(ctx context.Context, rows []journal.Row) (fenced []int32, err error) {
	// One order of locks rules out deadlocks between nodes.
	rows = slices.SortedFunc(slices.Values(rows), func(a, b journal.Row) int {
		return cmp.Compare(a.Partition, b.Partition)
	})
	stored, err := query(ctx, l.urgent, pgx.RowTo[int32], "SELECT tutti.append($1, $2, $3, $4, $5, $6, $7)",
		column(rows, func(r journal.Row) int32 { return r.Partition }),
		column(rows, func(r journal.Row) int64 { return r.First }),
		column(rows, func(r journal.Row) int64 { return r.Last }),
		column(rows, func(r journal.Row) int64 { return int64(r.Writer) }),
		column(rows, func(r journal.Row) int64 { return r.Previous.First }),
		column(rows, func(r journal.Row) int64 { return int64(r.Previous.Writer) }),
		column(rows, func(r journal.Row) []byte { return r.Data }))
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		if slices.Contains(stored, row.Partition) {
			l.acknowledged.add(row)
		} else {
			fenced = append(fenced, row.Partition)
		}
	}
	return fenced, nil
}

func column[T any](rows []journal.Row, field func(journal.Row) T) []T {
	values := make([]T, len(rows))
	for i, row := range rows {
		values[i] = field(row)
	}
	return values
}

func scanRow(from pgx.CollectableRow) (row journal.Row, err error) {
	var writer int64
	err = from.Scan(&row.Partition, &row.First, &row.Last, &writer, &row.Data)
	row.Writer = uint64(writer)
	return row, err
}

func (l *logStore) Heads(ctx context.Context) (map[int32]journal.RowID, error) {
	rows, err := query(ctx, l.urgent, scanRow, "SELECT *, NULL::bytea FROM tutti.heads()")
	heads := make(map[int32]journal.RowID, len(rows))
	for _, row := range rows {
		heads[row.Partition] = row.RowID
	}
	return heads, err
}

// rowsFrom is the condition for the rows of partition $1, starting with the one that contains position $2.
const rowsFrom = `partition = $1 AND last >= $2 AND first >= coalesce(
	(SELECT first FROM tutti.log WHERE partition = $1 AND first <= $2 ORDER BY first DESC LIMIT 1), 0)`

func (l *logStore) Read(ctx context.Context, partition int32, from int64) iter.Seq2[journal.Row, error] {
	return func(yield func(journal.Row, error) bool) {
		for next, hasMore := from, true; hasMore; {
			rows, err := query(ctx, l.run, scanRow, `
				SELECT partition, first, last, writer, data FROM (
					SELECT *, sum(length(data)) OVER (ORDER BY first) - length(data) AS earlier_bytes
					FROM tutti.log WHERE `+rowsFrom+` ORDER BY first LIMIT $3
				) page WHERE earlier_bytes < $4 ORDER BY first`, partition, next, maxReadRows, maxReadBytes)
			if err != nil {
				yield(journal.Row{}, err)
				return
			}
			bytes := 0
			for _, row := range rows {
				if !yield(row, nil) {
					return
				}
				next, bytes = row.Last+1, bytes+len(row.Data)
			}
			hasMore = len(rows) == maxReadRows || bytes >= maxReadBytes
		}
	}
}

func (l *logStore) Projected(ctx context.Context) (projection.Positions, error) {
	return queryValue[projection.Positions](ctx, l.run,
		"SELECT json_object_agg(partition, position) FROM tutti.cursor WHERE consumer = $1", readModelConsumer)
}

// Trim keeps the row that contains the lowest needed position, so it never deletes the head. It deletes a prefix in
// each step, because a writer could otherwise append to a row whose successor is gone.
func (l *logStore) Trim(ctx context.Context, partition int32, limit int64) error {
	for {
		deleted, err := l.run.count(ctx, `
			WITH bounds AS MATERIALIZED (SELECT
				(SELECT first FROM tutti.log WHERE partition = $1 ORDER BY first LIMIT 1) AS oldest,
				least(
					coalesce((SELECT min(position) FROM tutti.snapshot WHERE partition = $1 HAVING count(*) > 1), 0),
					coalesce((SELECT position FROM tutti.cursor WHERE partition = $1 AND consumer = $2), 0),
					$4) AS needed)
			DELETE FROM tutti.log WHERE partition = $1 AND first >= (SELECT oldest FROM bounds)
				AND first < (SELECT least(needed, oldest + $3) FROM bounds) AND last < (SELECT needed FROM bounds)`,
			partition, readModelConsumer, maxTrimPositions, limit)
		if err != nil || deleted == 0 {
			return err
		}
	}
}
