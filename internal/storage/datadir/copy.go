package datadir

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Copy copies the data of a stopped server to the new directory to, and verifies the copy.
func Copy(ctx context.Context, dir, to string) (Report, error) {
	lock, err := lockExisting(dir)
	if err != nil {
		return Report{}, err
	}
	defer lock.Close()
	if control, _ := readControl(dir); control.Pending != "" {
		return Report{}, fmt.Errorf("%s contains an unfinished purge or restore: start the server once to finish it", dir)
	}
	if err := copyFiles(dir, to); err != nil {
		return Report{}, err
	}
	return inspect(ctx, to)
}

// lockExisting is Lock for a directory that must already hold data.
func lockExisting(dir string) (io.Closer, error) {
	if _, err := os.Stat(filepath.Join(dir, "journal")); err != nil {
		return nil, fmt.Errorf("%s is not a data directory, or its journal is missing: %w", dir, err)
	}
	return Lock(dir)
}

// copyFiles copies the data files. Immutable files are hard-linked where possible.
func copyFiles(dir, target string) error {
	return eachFile(dir, func(name string, _ fs.FileInfo) error {
		to := filepath.Join(target, name)
		if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
			return err
		}
		if isImmutable(name) {
			return vfs.LinkOrCopy(vfs.Default, filepath.Join(dir, name), to)
		}
		return vfs.Copy(vfs.Default, filepath.Join(dir, name), to)
	})
}
