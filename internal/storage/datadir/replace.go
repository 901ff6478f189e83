package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Step is the next step of a purge or an online restore. Writing the first step to the control file commits the
// change. Each step can be repeated after a crash.
type Step string

// A purge consists of DeleteStores. A restore begins with ArchiveStores, after StageBackup.
const (
	DeleteStores  Step = "delete"
	ArchiveStores Step = "archive"
	installStores Step = "install"
)

// IncomingDir returns the directory for the backup of an online restore, inside a data or cache directory.
func IncomingDir(dir string) string { return filepath.Join(dir, "restore-incoming") }

// storeFiles lists the files and directories that a purge or restore replaces.
var storeFiles = append([]string{formatFile}, backup.StoreFiles...)

// ArchiveDir returns the directory that keeps the data which a restore replaced. It is a valid data directory.
func ArchiveDir(dir string, restore Change) string {
	return filepath.Join(dir, fmt.Sprintf("before-restore-%d", restore.ID))
}

// StageBackup unpacks and verifies a backup inside dir, whose stores may be open.
func StageBackup(ctx context.Context, from io.Reader, dir string, partitions int32) error {
	incoming := IncomingDir(dir)
	if err := os.RemoveAll(incoming); err != nil {
		return err
	}
	done, err := Restore(ctx, from, incoming)
	if err == nil && done.Partitions != partitions {
		return errors.Join(os.RemoveAll(incoming),
			fmt.Errorf("the backup has %d partitions, but the cluster has %d", done.Partitions, partitions))
	}
	return errors.Join(err, disk.SyncDir(dir))
}

// FinishReplacement executes the pending steps in dir, if any, and returns the resulting Control. The directory must be
// locked and its stores closed.
func FinishReplacement(dir string) (Control, error) {
	incoming := IncomingDir(dir)
	c, err := readControl(dir)
	for err == nil && c.Pending != "" {
		switch c.Pending {
		case DeleteStores:
			c.Pending, err = "", deleteStores(dir)
		case ArchiveStores:
			c.Pending, err = installStores, moveStores(dir, ArchiveDir(dir, c.LastChange))
		case installStores:
			c.Pending, err = "", moveStores(incoming, dir)
		default:
			err = fmt.Errorf("unknown step %q: start the version that began it", c.Pending)
		}
		if err != nil {
			return c, fmt.Errorf("cannot finish the purge or restore of %s: %w", dir, err)
		}
		err = WriteControl(dir, c)
	}
	if err != nil {
		return c, err
	}
	return c, os.RemoveAll(incoming)
}

func deleteStores(dir string) error {
	for _, name := range storeFiles {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return disk.SyncDir(dir)
}

// moveStores moves the store files that are still in from.
func moveStores(from, to string) error {
	if err := os.MkdirAll(to, 0o700); err != nil {
		return err
	}
	for _, name := range storeFiles {
		err := os.Rename(filepath.Join(from, name), filepath.Join(to, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return errors.Join(disk.SyncDir(to), disk.SyncDir(from))
}
