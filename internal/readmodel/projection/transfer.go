package projection

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// The methods in this file move a read model between a file and a Backend. The store must not be fed meanwhile.

// TableRows yields the rows of one of Tables, with the columns in order. A row is valid until the next one is yielded.
type TableRows = iter.Seq2[[]any, error]

// loadTransactionBytes is the approximate amount of data that LoadTable holds in memory.
const loadTransactionBytes = 8 << 20

// DumpTable reads a whole table of a store that is not shared.
func (s *Store) DumpTable(ctx context.Context, t *TableSchema) TableRows {
	if t == counterTable {
		return s.dumpCounters
	}
	return func(yield func([]any, error) bool) {
		row, dest := make([]any, len(t.Columns)), make([]any, len(t.Columns))
		for i := range row {
			dest[i] = &row[i]
		}
		stopped := errors.New("stopped")
		query := "SELECT " + strings.Join(t.ColumnNames(), ", ") + " FROM " + t.Name
		err := queryOn(s.readers)(ctx, query, nil, func(scan func(...any) error) error {
			if err := scan(dest...); err != nil || yield(row, nil) {
				return err
			}
			return stopped
		})
		if err != nil && !errors.Is(err, stopped) {
			yield(nil, diagnose(s.file, err))
		}
	}
}

func (s *Store) dumpCounters(yield func([]any, error) bool) {
	s.Count(func(c Counts) {
		for by, sums := range c.t.sums {
			for number, count := range sums {
				if row := appendCounterRow(nil, by, int64(number), count); row != nil && !yield(row, nil) {
					return
				}
			}
		}
	})
}

// LoadTable merges rows into a table of a new store that is not shared. The store must be reopened before it is used.
func (s *Store) LoadTable(ctx context.Context, t *TableSchema, rows TableRows) error {
	var values []any
	size := 0
	for row, err := range rows {
		if err != nil {
			return err
		}
		for _, value := range row {
			text, _ := value.(string)
			data, _ := value.([]byte)
			values, size = append(values, value), size+24+len(text)+len(data)
		}
		if size >= loadTransactionBytes {
			if err := s.loadRows(ctx, t, values); err != nil {
				return err
			}
			values, size = nil, 0
		}
	}
	return s.loadRows(ctx, t, values)
}

func (s *Store) loadRows(ctx context.Context, t *TableSchema, values []any) error {
	err := s.maintain(ctx, func(ctx context.Context, w *writer, _ []int64) error {
		if t != counterTable {
			return w.db.Upsert(ctx, t, values)
		}
		for row := range slices.Chunk(values, len(t.Columns)) {
			n := func(column int) int64 { return int64OrZero(row[column]) }
			w.counters.addCount(Dimension(n(0)), n(1), Count{n(2), n(3), n(4), n(5), n(6)})
		}
		return nil
	})
	if err == nil {
		_, err = s.db.ExecContext(ctx, sqlite.Checkpoint)
	}
	return diagnose(s.file, err)
}

// LoadPositions stores the positions that belong to the rows passed to LoadTable.
func (s *Store) LoadPositions(ctx context.Context, positions Positions) error {
	return s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		return w.transaction(ctx, CursorMove{To: positions}, func(context.Context) error { return nil })
	})
}
