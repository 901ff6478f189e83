package datadir

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// The marker of a cache directory follows https://bford.info/cachedir/, so that backup programs skip the directory.
const (
	cacheMarker  = "CACHEDIR.TAG"
	cacheContent = "Signature: 8a477f597d28d172789f06886806bc55\n# Cache of a Tutti node whose data is in a database.\n"
	cacheSubdir  = "cache" // with IncomingDir, the only part that is ever deleted
)

// LockCache locks the directory of a node that uses a database. A new or empty directory is marked as a cache; any
// other without the mark is refused and left unchanged. Closing the result releases the lock.
func LockCache(dir string) (io.Closer, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("cannot create the cache directory %s: %w; choose another path with --data", dir, err)
	}
	if err := checkCache(dir); err != nil {
		return nil, err
	}
	lock, err := acquireLock(dir)
	if err != nil || isCache(dir) {
		return lock, err
	}
	if err := writeAtomically(dir, cacheMarker, []byte(cacheContent)); err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return lock, nil
}

func isCache(dir string) bool {
	content, _ := os.ReadFile(filepath.Join(dir, cacheMarker))
	return bytes.Equal(content, []byte(cacheContent))
}

func checkCache(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("cannot read the cache directory %s: %w", dir, err)
	}
	var others []string
	for _, e := range entries {
		switch name := e.Name(); {
		case name == "journal", name == "read.db":
			return fmt.Errorf("--data %s holds the data of a server without a database, and --database would not use it. "+
				"To move the data, run tutti restore --database URL with this directory. Then start with an empty --data",
				dir)
		case name != lockFile && name != "lost+found" && name != cacheMarker+".new" && !strings.HasPrefix(name, "."):
			others = append(others, name)
		}
	}
	if len(others) > 0 && !isCache(dir) {
		return fmt.Errorf("the cache directory %s contains unrelated files (%s): choose an empty directory with --data",
			dir, abbreviateList(others))
	}
	return nil
}

// ResetCache deletes the cached data in a directory that LockCache has locked, and returns the empty directory for new
// data.
func ResetCache(dir string) (string, error) {
	sub := filepath.Join(dir, cacheSubdir)
	if err := errors.Join(os.RemoveAll(sub), os.MkdirAll(sub, 0o700)); err != nil {
		return "", fmt.Errorf("cannot clear the cache directory: %w", err)
	}
	return sub, nil
}
