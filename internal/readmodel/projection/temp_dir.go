package projection

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	temporaryPrefix = "tutti-read-"
	lockFileName    = "owner" // locked for as long as the owning process uses the directory
)

// tempDir is the directory of a read model that is deleted on Close.
type tempDir struct {
	path string
	lock io.Closer
}

var sweepOnce sync.Once

// createTempDir creates and locks a directory. The first call also removes directories left by killed processes.
func createTempDir() (*tempDir, error) {
	sweepOnce.Do(func() { removeAbandonedDirs(os.TempDir()) })
	var errs []error
	for range 3 { // another process's cleanup can remove the directory before it is locked
		dir, err := os.MkdirTemp("", temporaryPrefix)
		if err != nil {
			return nil, fmt.Errorf("cannot create a temporary directory for the read model: %w", err)
		}
		owner := filepath.Join(dir, lockFileName)
		lock, err := vfs.Default.Lock(owner)
		if err == nil {
			if _, err = os.Stat(owner); err == nil { // Lock also succeeds if the file was deleted after it was opened
				return &tempDir{dir, lock}, nil
			}
			errs = append(errs, lock.Close())
		}
		errs = append(errs, err, os.RemoveAll(dir))
	}
	return nil, fmt.Errorf("cannot lock a temporary directory for the read model: %w", errors.Join(errs...))
}

// remove deletes the directory while it is still locked. Where the operating system cannot delete a locked file, it
// tries again after unlocking.
func (f *tempDir) remove() error {
	first := os.RemoveAll(f.path)
	err := f.lock.Close()
	if first != nil {
		err = errors.Join(err, os.RemoveAll(f.path))
	}
	return err
}

// removeAbandonedDirs deletes temporary read models that no process has locked. It ignores errors.
func removeAbandonedDirs(parent string) {
	entries, err := os.ReadDir(parent)
	if err != nil {
		return
	}
	for _, e := range entries {
		if !e.IsDir() || !strings.HasPrefix(e.Name(), temporaryPrefix) {
			continue
		}
		dir := filepath.Join(parent, e.Name())
		owner := filepath.Join(dir, lockFileName)
		if _, err := os.Stat(owner); err != nil {
			continue // still being created
		}
		if lock, err := vfs.Default.Lock(owner); err == nil {
			_ = (&tempDir{dir, lock}).remove()
		}
	}
}
