package datadir

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// lockFile is locked by the process that uses the data directory. The lock ends with the process; the file remains.
const lockFile = "tutti.lock"

// Lock creates the data directory if necessary, checks its content and locks it. Closing the result releases the lock.
func Lock(dir string) (io.Closer, error) {
	info, err := os.Stat(dir)
	switch {
	case err == nil && !info.IsDir():
		return nil, fmt.Errorf("the data directory %s is a file: choose a directory or a new path", dir)
	case errors.Is(err, fs.ErrNotExist):
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, fmt.Errorf("cannot create the data directory %s: %w; create it for this user or choose another path",
				dir, err)
		}
	case err != nil:
		return nil, fmt.Errorf("cannot access the data directory %s: %w", dir, err)
	}
	if err := checkContent(dir); err != nil {
		return nil, err
	}
	return acquireLock(dir)
}

func acquireLock(dir string) (io.Closer, error) {
	lock, err := vfs.Default.Lock(filepath.Join(dir, lockFile))
	switch {
	case err == nil:
		return lock, nil
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
		return nil, fmt.Errorf("cannot write to the data directory %s: %w; change its owner or choose another directory",
			dir, err)
	case errors.Is(err, syscall.ENOSPC):
		return nil, fmt.Errorf("there is no space left for the data directory %s: %w", dir, err)
	}
	return nil, fmt.Errorf(
		"the data directory %s is in use by another process (%w): stop that process or choose another directory", dir, err)
}

// checkContent rejects a directory without a journal if it has unrelated files or other Tutti data.
func checkContent(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("cannot read the data directory %s: %w; change its owner or choose another directory", dir, err)
	}
	if isCache(dir) {
		return fmt.Errorf("%s is the cache of a node whose data is in a database: add --database, or choose another "+
			"directory to start without that data", dir)
	}
	if _, err := os.Stat(filepath.Join(dir, "raft")); err == nil {
		return fmt.Errorf("%s belongs to a node of a Raft cluster, which this version does not support: make a backup "+
			"with the version that wrote it, and run tutti restore", dir)
	}
	var others []string
	history, restoring := false, false
	for _, e := range entries {
		switch name := e.Name(); {
		case name == "journal":
			return nil
		case name == "read.db":
			history = true
		case name == stagingDir:
			restoring = true
		case name == "reserve": // left by an interrupted first start
		case name == controlFile:
		case name == lockFile, name == "lost+found", strings.HasPrefix(name, "."), strings.HasPrefix(name, "read.db"):
		default:
			others = append(others, name)
		}
	}
	control, _ := readControl(dir) // FinishReplacement reports an unreadable file
	switch {
	case control.Pending != "", control.LastChange.ID > 0 && !history: // a purge or online restore was interrupted
		return nil
	case restoring:
		return fmt.Errorf("the data directory %s contains an unfinished restore: run tutti restore again, or empty the "+
			"directory to start from scratch", dir)
	case history:
		return fmt.Errorf("the data directory %s has a read model (read.db) but no journal: "+
			"restore the whole directory from a backup, or empty it to start from scratch", dir)
	case len(others) > 0:
		return fmt.Errorf(
			"the directory %s contains unrelated files (%s): choose an empty directory, a Tutti data directory or a new path",
			dir, abbreviateList(others))
	}
	return nil
}

// abbreviateList joins the first three names for an error message.
func abbreviateList(names []string) string {
	if len(names) > 3 {
		names = append(names[:3:3], "…")
	}
	return strings.Join(names, ", ")
}
