package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"sync"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// lockFile is locked while a server uses the backup directory. The lock ends with the process; the file remains.
const lockFile = "tutti.lock"

// lockDir locks a backup directory for this server. Two servers that shared one would overwrite and expire each other's
// backups.
func lockDir(dir string, log *slog.Logger) (unlock func(), err error) {
	lock, err := vfs.Default.Lock(filepath.Join(dir, lockFile))
	switch {
	case err == nil:
		return sync.OnceFunc(func() { _ = lock.Close() }), nil
	// some network shares have no locks
	case errors.Is(err, syscall.ENOLCK), errors.Is(err, syscall.ENOTSUP), errors.Is(err, syscall.ENOSYS):
		log.Warn("Cannot lock the backup directory. Make sure that no other server uses it.", "dir", dir, "error", err)
		return func() {}, nil
	case errors.As(err, new(*fs.PathError)):
		return nil, fmt.Errorf("cannot write to the backup directory: %w", err)
	}
	return nil, fmt.Errorf(
		"another server is using the backup directory %s (%w): give each server its own with --backup-dir", dir, err)
}
