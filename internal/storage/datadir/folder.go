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

// lockFile lies in the data folder and belongs to the process that has the folder open. The lock on it ends with the
// process, however that ends; the file itself stays and means nothing.
const lockFile = "tutti.lock"

// Take makes the data folder if need be and takes it for this process. Closing the result gives it back.
func Take(dir string) (io.Closer, error) {
	info, err := os.Stat(dir)
	switch {
	case err == nil && !info.IsDir():
		return nil, fmt.Errorf("the data folder %s is a file: name a folder, or a place where one can be made", dir)
	case errors.Is(err, fs.ErrNotExist):
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, fmt.Errorf("the data folder %s is not there and cannot be made: %w; name another place or make it for this user", dir, err)
		}
	case err != nil:
		return nil, fmt.Errorf("looking at the data folder %s: %w", dir, err)
	}
	if err := checkContent(dir); err != nil {
		return nil, err
	}
	return lock(dir)
}

func lock(dir string) (io.Closer, error) {
	lock, err := vfs.Default.Lock(filepath.Join(dir, lockFile))
	switch {
	case err == nil:
		return lock, nil
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
		return nil, fmt.Errorf("the data folder %s cannot be written by this user: %w; change its owner or name another", dir, err)
	case errors.Is(err, syscall.ENOSPC):
		return nil, fmt.Errorf("there is no space left for the data folder %s: %w", dir, err)
	}
	return nil, fmt.Errorf("the data folder %s is open in another process (%w): stop that one, or name another folder", dir, err)
}

// checkContent refuses a folder that somebody else uses, and one that has lost the half without which the other means nothing.
func checkContent(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("the data folder %s cannot be read by this user: %w; change its owner or name another", dir, err)
	}
	var others []string
	history, restoring, copied, begins := false, false, false, false
	for _, e := range entries {
		switch name := e.Name(); {
		case name == "journal":
			return nil
		case name == "read.db":
			history = true
		case name == stagingFolder:
			restoring = true
		case name == "copy":
			copied = true
		case name == "begins":
			begins = true
		case name == "reserve", name == nodeFile, name == "copy-arriving": // a first start that was cut short has left them
		case name == lockFile, name == "lost+found", strings.HasPrefix(name, "."), strings.HasPrefix(name, "read.db"):
		default:
			others = append(others, name)
		}
	}
	switch {
	case copied && begins: // a node fetched the data of the others, which lies there whole, and was about to take it up
		return nil
	case restoring:
		return fmt.Errorf("the data folder %s holds a backup that was not restored to its end: run tutti restore again, or empty the folder to begin anew", dir)
	case copied:
		others = append(others, "copy")
	}
	switch {
	case history:
		return fmt.Errorf("the data folder %s has a read model (read.db) but no journal, which holds everything that runs: "+
			"restore the whole folder from a backup, or empty it to begin anew", dir)
	case len(others) > 0:
		return fmt.Errorf("the folder %s has files that are not a cluster's (%s): name an empty folder, one that Tutti made, or a place where one can be made",
			dir, some(others))
	}
	return nil
}

// some names the first few of a list.
func some(names []string) string {
	if len(names) > 3 {
		names = append(names[:3:3], "…")
	}
	return strings.Join(names, ", ")
}
