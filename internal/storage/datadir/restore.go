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

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// stagingDir is the subdirectory into which a backup is unpacked.
const stagingDir = "restore-in-progress"

// RestoreResult describes a restored backup and its data.
type RestoreResult struct {
	Backup backup.Summary
	Report
}

// Restore unpacks a backup into dir, which must be empty or not exist. The data is verified before it is moved into
// place. After an error dir is unchanged.
func Restore(ctx context.Context, from io.Reader, dir string) (done RestoreResult, err error) {
	created, err := ensureEmpty(dir)
	if err != nil {
		return done, err
	}
	lock, err := acquireLock(dir)
	if err != nil {
		return done, err
	}
	staging := filepath.Join(dir, stagingDir)
	defer func() {
		if err != nil {
			err = errors.Join(err, os.RemoveAll(staging))
		}
		err = errors.Join(err, lock.Close())
		if err != nil && created {
			_ = os.Remove(filepath.Join(dir, lockFile))
			_ = os.Remove(dir)
		}
	}()
	if err := os.Mkdir(staging, 0o700); err != nil {
		return done, err
	}
	if done.Backup, err = backup.Unpack(contextReader{ctx, from}, staging); err != nil {
		return done, err
	}
	if done.Report, err = inspect(ctx, staging); err == nil {
		err = checkReadModelFormat(ctx, staging)
	}
	if err != nil {
		return done, fmt.Errorf("the backup was unpacked, but its data cannot be used: %w", err)
	}
	return done, moveIntoPlace(staging, dir)
}

// checkReadModelFormat rejects a read model of a newer version. An online restore would otherwise replace the data with
// some that the server cannot open.
func checkReadModelFormat(ctx context.Context, dir string) error {
	format, err := projection.FormatOf(ctx, dir)
	if err == nil && format > projection.Format {
		return fmt.Errorf("the read model has format %d, but this version reads formats up to %d: restore it with the "+
			"newer version that wrote it", format, projection.Format)
	}
	return err
}

// ensureEmpty creates dir if necessary and removes the remains of an interrupted restore. It fails if dir has other
// content.
func ensureEmpty(dir string) (created bool, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return false, fmt.Errorf("cannot create the data directory %s: %w", dir, err)
		}
		return true, nil
	}
	if err != nil {
		return false, fmt.Errorf("cannot read the data directory %s: %w", dir, err)
	}
	var others []string
	hasStaging, hasJournal := false, false
	for _, e := range entries {
		switch name := e.Name(); {
		case name == stagingDir:
			hasStaging = true
		case name == lockFile, name == "lost+found", strings.HasPrefix(name, "."):
		default:
			others = append(others, name)
			hasJournal = hasJournal || name == "journal"
		}
	}
	if len(others) > 0 && (hasJournal || !hasStaging) {
		return false, fmt.Errorf("the directory %s is not empty (%s), and a restore never overwrites data: choose another "+
			"directory or move this one", dir, abbreviateList(others))
	}
	if !hasStaging {
		return false, nil
	}
	lock, err := acquireLock(dir) // another restore may be running
	if err != nil {
		return false, err
	}
	defer lock.Close()
	for _, name := range append(others, stagingDir) {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return false, err // the staging directory stays and marks the restore as unfinished
		}
	}
	return false, nil
}

// moveIntoPlace moves the staged files into dir. The journal goes last, because it marks the directory as complete.
func moveIntoPlace(staging, dir string) (err error) {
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
	if err = errors.Join(err, disk.SyncDir(dir)); err != nil {
		return err
	}
	if err := move("journal"); err != nil {
		return err
	}
	return errors.Join(os.Remove(staging), disk.SyncDir(dir))
}

// contextReader is a reader that fails once its context is canceled.
type contextReader struct {
	context.Context
	io.Reader
}

func (s contextReader) Read(p []byte) (int, error) {
	if err := s.Err(); err != nil {
		return 0, err
	}
	return s.Reader.Read(p)
}
