package projection

import (
	"context"
)

// Purge deletes all entities and metrics, but keeps the dictionary and the positions. Batches that are fed before Purge
// returns may or may not be deleted too. No other node may be writing.
func (s *Store) Purge(ctx context.Context) error {
	return s.maintain(ctx, func(ctx context.Context, w *writer, _ []int64) error {
		w.clearCaches()
		for _, t := range tables {
			if err := w.countStoredRows(ctx, t, "", nil, -1); err != nil {
				return err
			}
			if err := w.exec(ctx, "DELETE FROM "+t.Table); err != nil {
				return err
			}
		}
		for _, t := range auxiliaryTables {
			if err := w.exec(ctx, "DELETE FROM "+t.Name); err != nil {
				return err
			}
		}
		return nil
	})
}
