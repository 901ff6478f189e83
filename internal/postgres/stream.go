package postgres

import (
	"context"
	"iter"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/stream"
)

// exporterPrefix separates the cursors of exporters, whose names users choose, from the read model's.
const exporterPrefix = "exporter:"

// streamSource implements stream.Source and stream.GapStore.
type streamSource struct{ log *logStore }

func (s streamSource) Read(ctx context.Context, partition int32, after int64) iter.Seq2[journal.Entry, error] {
	return func(yield func(journal.Entry, error) bool) {
		for row, err := range s.log.Read(ctx, partition, after+1) {
			var entries []journal.Entry
			if err == nil && len(row.Data) > 0 {
				entries, err = row.Entries(max(after, row.First-1))
			}
			if err != nil {
				yield(journal.Entry{}, err)
				return
			}
			for _, entry := range entries {
				if !yield(entry, nil) {
					return
				}
			}
		}
	}
}

// Backlog extrapolates the size of a long backlog from its oldest and newest rows.
func (s streamSource) Backlog(ctx context.Context, partition int32, after int64) (backlog stream.Backlog, err error) {
	const rows = " FROM tutti.log WHERE " + rowsFrom + " AND length(data) > 0 ORDER BY first"
	const sample = "SELECT first, last, length(data)" + rows
	var oldest []journal.Row
	var bytesPerBatch float64
	err = s.log.run(ctx, func(b *pgx.Batch) {
		b.Queue("SELECT partition, first, last, writer, data"+rows+" LIMIT 1", partition, after+1).
			Query(func(rows pgx.Rows) (err error) {
				oldest, err = pgx.CollectRows(rows, scanRow)
				return err
			})
		b.Queue(`SELECT (SELECT last FROM tutti.heads() WHERE partition = $1),
				coalesce(sum(length) / sum(last - first + 1), 0)::float8
			FROM ((`+sample+` LIMIT 500) UNION (`+sample+` DESC LIMIT 500)) sample`, partition, after+1).
			QueryRow(func(row pgx.Row) error { return row.Scan(&backlog.Head, &bytesPerBatch) })
	})
	if err != nil || len(oldest) == 0 {
		return backlog, err
	}
	entries, err := oldest[0].Entries(max(after, oldest[0].First-1))
	if err != nil {
		return backlog, err
	}
	backlog.First, backlog.FirstTime = entries[0].Position, entries[0].Time
	backlog.Bytes = int64(bytesPerBatch * float64(backlog.Head-backlog.First+1))
	return backlog, nil
}

func (s streamSource) Cursor(ctx context.Context, consumer string, partition int32) (int64, error) {
	return queryValue[int64](ctx, s.log.run,
		"SELECT coalesce(max(position), $3) FROM tutti.cursor WHERE consumer = $1 AND partition = $2",
		exporterPrefix+consumer, partition, stream.NoCursor)
}

func (s streamSource) Advance(ctx context.Context, consumer string, partition int32, from, to int64) error {
	changed, err := s.log.run.count(ctx, `INSERT INTO tutti.cursor AS c VALUES ($1, $2, $4)
		ON CONFLICT (consumer, partition) DO UPDATE SET position = $4 WHERE c.position = $3`,
		exporterPrefix+consumer, partition, from, to)
	if err == nil && changed == 0 {
		return stream.ErrCursorMoved
	}
	return err
}

// recordExportGaps must run before the logs and cursors are deleted.
const recordExportGaps = `INSERT INTO tutti.export_gap
	SELECT consumer, partition, position + 1, last FROM tutti.cursor JOIN tutti.heads() USING (partition)
	WHERE starts_with(consumer, '` + exporterPrefix + `') AND position < last ON CONFLICT DO NOTHING`

func (s streamSource) Gap(ctx context.Context, consumer string, partition int32) (*stream.Gap, error) {
	return queryValue[*stream.Gap](ctx, s.log.run,
		"SELECT to_json(g) FROM tutti.export_gap g WHERE consumer = $1 AND partition = $2",
		exporterPrefix+consumer, partition)
}

func (s streamSource) DeleteGap(ctx context.Context, consumer string, partition int32) error {
	return s.log.run.exec(ctx, "DELETE FROM tutti.export_gap WHERE consumer = $1 AND partition = $2",
		exporterPrefix+consumer, partition)
}
