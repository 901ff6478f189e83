package projection

import (
	"context"
)

// Purge deletes all entities and metrics, but keeps the dictionary and the positions. Batches that are fed before Purge
// returns may or may not be deleted too.
func (s *Store) Purge(ctx context.Context) error {
	return s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		return w.transaction(ctx, func() {}, func() error {
			w.trimActiveCache(true)
			clear(w.storedNames)
			err := w.exec(ctx, "DELETE FROM block; DELETE FROM block_element; DELETE FROM pending_deletion")
			if err != nil {
				return err
			}
			for _, t := range tables {
				if err := w.countStoredRows(ctx, t, "", nil, -1); err != nil {
					return err
				}
				if err := w.exec(ctx, "DELETE FROM "+t.Table); err != nil {
					return err
				}
			}
			if err := w.exec(ctx, "DELETE FROM label; DELETE FROM variable_name"); err != nil {
				return err
			}
			return w.purgeMetrics(ctx)
		})
	})
}
