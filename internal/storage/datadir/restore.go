package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// stagingFolder lies in a data folder while a backup is restored into it.
const stagingFolder = "restore-under-way"

// Restored is what was restored.
type Restored struct {
	Backup backup.Content
	Found
}

// Restore makes a data folder of a backup. The folder must be empty or not be there. Only when the backup was found whole, and its data
// was read through, it becomes the folder's; otherwise the folder is as it was.
func Restore(ctx context.Context, from io.Reader, dir string) (done Restored, err error) {
	made, err := empty(dir)
	if err != nil {
		return done, err
	}
	lock, err := lock(dir)
	if err != nil {
		return done, err
	}
	staging := filepath.Join(dir, stagingFolder)
	defer func() {
		if err != nil {
			err = errors.Join(err, os.RemoveAll(staging))
		}
		err = errors.Join(err, lock.Close())
		if err != nil && made {
			_ = os.Remove(filepath.Join(dir, lockFile))
			_ = os.Remove(dir)
		}
	}()
	if err := os.Mkdir(staging, 0o700); err != nil {
		return done, err
	}
	if done.Backup, err = backup.Unpack(stopping{ctx, from}, staging); err != nil {
		return done, err
	}
	if done.Found, err = look(ctx, staging); err != nil {
		return done, fmt.Errorf("the backup was unpacked, and its data cannot be used: %w", err)
	}
	return done, place(staging, dir)
}

// empty makes the folder if need be, and removes what a restore has left that was cut short.
func empty(dir string) (made bool, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return false, fmt.Errorf("the data folder %s cannot be made: %w", dir, err)
		}
		return true, nil
	}
	if err != nil {
		return false, fmt.Errorf("looking at the data folder %s: %w", dir, err)
	}
	var others []string
	begun, whole := false, false
	for _, e := range entries {
		switch name := e.Name(); {
		case name == stagingFolder:
			begun = true
		case name == lockFile, name == "lost+found", strings.HasPrefix(name, "."):
		default:
			others = append(others, name)
			whole = whole || name == "journal"
		}
	}
	if len(others) > 0 && (whole || !begun) {
		return false, fmt.Errorf("the folder %s is not empty (%s), and a backup is never put over something else: name another folder, or move this one away", dir, some(others))
	}
	if !begun {
		return false, nil
	}
	lock, err := lock(dir) // another restore may be at work
	if err != nil {
		return false, err
	}
	defer lock.Close()
	for _, name := range append(others, stagingFolder) {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return false, err // the staging directory stays and marks the restore as unfinished
		}
	}
	return false, nil
}

// place moves everything to where it belongs, the journal last: before it is there, nobody opens the folder.
func place(staging, dir string) (err error) {
	entries, err := os.ReadDir(staging)
	if err != nil {
		return err
	}
	var placed []string
	defer func() {
		for _, name := range placed {
			if err != nil {
				_ = os.RemoveAll(name)
			}
		}
	}()
	move := func(name string) error {
		placed = append(placed, filepath.Join(dir, name))
		return os.Rename(filepath.Join(staging, name), filepath.Join(dir, name))
	}
	for _, e := range entries {
		if e.Name() != "journal" {
			err = errors.Join(err, move(e.Name()))
		}
	}
	if err = errors.Join(err, disk.SyncFolder(dir)); err != nil {
		return err
	}
	if err := move("journal"); err != nil {
		return err
	}
	return errors.Join(os.Remove(staging), disk.SyncFolder(dir))
}

// stopping is a reader that ends with a context.
type stopping struct {
	context.Context
	io.Reader
}

func (s stopping) Read(p []byte) (int, error) {
	if err := s.Err(); err != nil {
		return 0, err
	}
	return s.Reader.Read(p)
}
