package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Gone says that a folder was taken away from under the store in it; nil while it is there.
func Gone(on vfs.FS, dir string) error {
	if _, err := on.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return fmt.Errorf("the folder %s was taken away while it was in use: put it back or restore a backup, and start again", dir)
}

// EndWithout ends the process if a folder is gone that a store cannot go on without. Stores hold locks then that no panic can get past: the process would
// end as well, with a page of addresses.
func EndWithout(on vfs.FS, dir string, log *slog.Logger) {
	if err := Gone(on, dir); err != nil {
		log.Error("The server ends, as it cannot keep anything any longer.", "error", err)
		os.Exit(1)
	}
}
