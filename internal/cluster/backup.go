package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// ErrNoBackup is wrapped by Backup's error if the backup failed before writing any output.
var ErrNoBackup = errors.New("no backup was made")

// stagingDirPrefix starts the names of temporary snapshot directories. They are inside the data directory so that
// journal files can be hard-linked.
const copiesFolders = "backup-under-way"

// forkIdentity assigns a new cluster id after a restore or a forced rebuild, where history diverges from other copies.
// This prevents combining a journal and a read model whose keys mean different things.
func (c *Cluster) branch(id journal.Identity) (journal.Identity, error) {
	if c.o.Dir == "" {
		return id, nil
	}
	left, _ := filepath.Glob(filepath.Join(c.o.Dir, copiesFolders+"*")) // left by interrupted backups
	for _, dir := range left {
		_ = os.RemoveAll(dir)
	}
	marker := filepath.Join(c.o.Dir, backup.ManifestFile)
	if _, err := os.Stat(marker); err != nil && !c.o.RebuildSearch || id.PreviousCluster != "" {
		return id, nil
	}
	id, err := c.journal.BeginIDChange(id)
	if err != nil {
		return id, err
	}
	for _, file := range []string{filepath.Join(c.o.Dir, backup.SumsFile), marker} { // remove the marker last
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return id, fmt.Errorf("cannot write to the data directory: %w", err)
		}
	}
	return id, nil
}

// Backup writes a consistent snapshot of the data directory to w as a tar archive while the cluster keeps running. It
// includes every command that any node acknowledged before the call. A truncated archive fails to restore.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error {
	if c.o.Dir == "" {
		return fmt.Errorf("%w: the cluster keeps everything in memory", ErrNoBackup)
	}
	if !c.backup.TryLock() {
		return fmt.Errorf("%w: another backup is in progress", ErrNoBackup)
	}
	defer c.backup.Unlock()
	ctx, cancel := c.untilStop(ctx)
	defer cancel()
	err := c.Current(ctx)
	var dir string
	if err == nil {
		dir, err = c.layOut(ctx, true)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoBackup, err)
	}
	if err := c.pack(w, dir); err != nil {
		return fmt.Errorf("writing the backup: %w", err)
	}
	return nil
}

// stage copies the stores into a new staging directory, so that a slow reader of the archive holds no lock on them.
func (c *Cluster) layOut(ctx context.Context, documents bool) (dir string, err error) {
	if err := c.roomForCopy(); err != nil {
		return "", err
	}
	if dir, err = os.MkdirTemp(c.o.Dir, copiesFolders+"-"); err != nil {
		return "", err
	}
	if err = c.snapshot(ctx, dir, documents); err != nil {
		err = errors.Join(err, os.RemoveAll(dir))
	}
	return dir, err
}

// archive writes a staging directory to w and removes the directory.
func (c *Cluster) pack(w io.Writer, dir string) error {
	about := backup.Manifest{TakenAt: time.UnixMilli(c.o.Now()), Version: c.o.Version, Partitions: c.o.Partitions}
	return errors.Join(backup.Write(w, about, os.DirFS(dir)), os.RemoveAll(dir))
}

// checkSpace returns an error if a copy of the read model would fill the disk.
func (c *Cluster) roomForCopy() error {
	info, err := os.Stat(filepath.Join(c.o.Dir, "read.db"))
	if err != nil {
		return err
	}
	if need := uint64(info.Size()); c.room.Spare() < need {
		return fmt.Errorf("it temporarily needs %d MiB in the data directory, which has %s", need>>20+1, c.room)
	}
	return nil
}

// copyStores copies the read model and then the journal. Trimming is paused so that the journal keeps the batches that
// the read model's copy lacks.
func (c *Cluster) snapshot(ctx context.Context, dir string, documents bool) error {
	c.trimming.Lock()
	defer c.trimming.Unlock()
	ctx, cancel := c.untilStop(ctx) // Close waits for this function
	defer cancel()
	if err := c.store.Copy(ctx, filepath.Join(dir, "read.db")); err != nil {
		return err
	}
	select {
	case <-c.stop:
		return errors.New("the cluster is closing")
	default:
		journal := filepath.Join(dir, "journal")
		takeDocuments := func() error {
			if !documents {
				return nil
			}
			if c.nodes != nil {
				if err := c.nodes.documents.complete(ctx); err != nil {
					return err
				}
			}
			return c.documents.Copy(ctx, filepath.Join(dir, documentsFolder))
		}
		if err := takeDocuments(); err != nil { // documents may be deleted before the checkpoint
			return err
		}
		if err := c.journal.Checkpoint(journal); err != nil {
			return err
		}
		if err := os.Chmod(journal, 0o700); err != nil { // the archive preserves the mode
			return err
		}
		return takeDocuments() // again, for documents added before the checkpoint
	}
}
