package journal

import (
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// Checkpoint writes a consistent copy of the store to dir, which must not exist. Files are hard-linked where possible.
func (j *Journal) Checkpoint(dir string) error {
	if j.isCache {
		if err := j.db.Flush(); err != nil {
			return fmt.Errorf("copy the journal: %w", oneLine(err))
		}
	}
	if err := j.db.Checkpoint(dir, pebble.WithFlushedWAL()); err != nil {
		return fmt.Errorf("copy the journal: %w", oneLine(err))
	}
	return nil
}
