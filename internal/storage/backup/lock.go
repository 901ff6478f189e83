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

// lockFile lies in a folder for backups. The lock on it ends with the process, however that ends; the file itself stays and means nothing.
const lockFile = "tutti.lock"

// take takes a folder for this server until free is called. Two that share one would give their backups the same names, and remove each other's as old
// ones: whoever then restores the newest may have the data of the other.
func take(dir string, log *slog.Logger) (free func(), err error) {
	lock, err := vfs.Default.Lock(filepath.Join(dir, lockFile))
	switch {
	case err == nil:
		return sync.OnceFunc(func() { _ = lock.Close() }), nil
	case errors.Is(err, syscall.ENOLCK), errors.Is(err, syscall.ENOTSUP), errors.Is(err, syscall.ENOSYS): // some network shares have no locks
		log.Warn("The folder for backups cannot be locked, so nothing keeps another server from using it: each needs its own.", "folder", dir, "error", err)
		return func() {}, nil
	case errors.As(err, new(*fs.PathError)):
		return nil, fmt.Errorf("the folder for backups cannot be written: %w", err)
	}
	return nil, fmt.Errorf("another server has the folder for backups %s (%w): each needs its own, also each node of a cluster, so name another with --backup-dir", dir, err)
}
