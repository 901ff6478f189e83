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

// ErrNoBackup is wrapped by Backup's error when nothing was written and the cluster itself is well.
var ErrNoBackup = errors.New("no backup was made")

// copiesFolders is how the names of folders begin that lie in the data folder while a backup, or a copy for another node, is made: there the journal's
// files need not be copied, only linked.
const copiesFolders = "backup-under-way"

// branch gives the cluster another name where its history takes another way than that of a copy: when a backup is opened, and when an older
// journal is gone on from. So nobody can put halves of the two together, whose keys mean different things.
func (c *Cluster) branch(id journal.Identity) (journal.Identity, error) {
	if c.o.Dir == "" {
		return id, nil
	}
	left, _ := filepath.Glob(filepath.Join(c.o.Dir, copiesFolders+"*")) // of backups that were cut short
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
	for _, file := range []string{filepath.Join(c.o.Dir, backup.SumsFile), marker} { // the one that counts goes last
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return id, fmt.Errorf("the data folder cannot be written: %w", err)
		}
	}
	return id, nil
}

// Backup writes the data folder as it was at one moment after the call, as a tar archive. The cluster goes on meanwhile. An archive that
// was cut short has no end, and is not unpacked without an error. One of several nodes waits until it has what others have answered.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error {
	if c.o.Dir == "" {
		return fmt.Errorf("%w: the cluster keeps everything in memory", ErrNoBackup)
	}
	if !c.backup.TryLock() {
		return fmt.Errorf("%w: another one is under way", ErrNoBackup)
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

// layOut copies the data as it is at one moment into a folder of its own, so that nobody waits for whoever takes another copy slowly.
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

// pack writes what was laid out as an archive, and removes it.
func (c *Cluster) pack(w io.Writer, dir string) error {
	about := backup.Manifest{TakenAt: time.UnixMilli(c.o.Now()), Version: c.o.Version, Partitions: c.o.Partitions}
	return errors.Join(backup.Write(w, about, os.DirFS(dir)), os.RemoveAll(dir))
}

// roomForCopy refuses what would fill the disk with a copy of the read model.
func (c *Cluster) roomForCopy() error {
	info, err := os.Stat(filepath.Join(c.o.Dir, "read.db"))
	if err != nil {
		return err
	}
	if need := uint64(info.Size()); c.room.Spare() < need {
		return fmt.Errorf("it takes %d MiB on the disk of the data folder for a while, which has %s", need>>20+1, c.room)
	}
	return nil
}

// snapshot copies first the read model and then the journal, which must still have what the read model had not seen.
func (c *Cluster) snapshot(ctx context.Context, dir string, documents bool) error {
	c.trimming.Lock()
	defer c.trimming.Unlock()
	ctx, cancel := c.untilStop(ctx) // closing waits for this to end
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
		if err := takeDocuments(); err != nil { // some may be deleted until the journal is copied
			return err
		}
		if err := c.journal.Checkpoint(journal); err != nil {
			return err
		}
		if err := os.Chmod(journal, 0o700); err != nil { // the archive keeps it, and nobody else reads what is unpacked
			return err
		}
		return takeDocuments() // again, so that it has all that variables refer to
	}
}
