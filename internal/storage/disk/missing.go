package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// CheckExists returns an error for the operator if a store's directory has been removed.
func CheckExists(fsys vfs.FS, dir string) error {
	if _, err := fsys.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return fmt.Errorf("the directory %s was removed while in use: put it back or restore a backup, and start again", dir)
}

// ExitIfMissing logs an error and exits the process if dir has been removed. Pebble would otherwise panic while holding
// locks, which cannot be recovered and prints only a stack trace.
func ExitIfMissing(fsys vfs.FS, dir string, log *slog.Logger) {
	if err := CheckExists(fsys, dir); err != nil {
		log.Error("Exiting because data can no longer be stored.", "error", err)
		os.Exit(1)
	}
}
