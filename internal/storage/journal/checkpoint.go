package journal

import (
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// Checkpoint puts a copy of the store as it is now into a folder that does not exist yet. Where the file system can, files are linked and
// not copied.
func (j *Journal) Checkpoint(dir string) error {
	if j.unlogged {
		if err := j.db.Flush(); err != nil {
			return fmt.Errorf("copy the journal: %w", oneLine(err))
		}
	}
	if err := j.db.Checkpoint(dir, pebble.WithFlushedWAL()); err != nil {
		return fmt.Errorf("copy the journal: %w", oneLine(err))
	}
	return nil
}
