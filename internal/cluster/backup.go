package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

// ErrNoBackup is wrapped by Backup's error if the backup failed before writing any output.
var ErrNoBackup = errors.New("no backup was made")

// stagingDirPrefix starts the names of temporary snapshot directories. They are inside the data directory so that
// journal files can be hard-linked.
const copiesFolders = "backup-under-way"

// Backup writes a consistent snapshot of the data directory to w as a tar archive while the cluster keeps running. It
// includes every command that any node acknowledged before the call. A truncated archive fails to restore.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error {
	if c.o.Dir == "" {
		return fmt.Errorf("%w: the cluster keeps everything in memory", ErrNoBackup)
	}
	if !c.snapshots.backup.TryLock() {
		return fmt.Errorf("%w: another backup is in progress", ErrNoBackup)
	}
	defer c.snapshots.backup.Unlock()
	ctx, cancel := c.background.WithStop(ctx)
	defer cancel()
	err := c.Current(ctx)
	var dir string
	if err == nil {
		dir, err = c.snapshots.layOut(ctx, true)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoBackup, err)
	}
	if err := c.snapshots.pack(w, dir); err != nil {
		return fmt.Errorf("writing the backup: %w", err)
	}
	return nil
}

// snapshotter makes consistent copies of a node's stores, for backups and for lagging nodes.
type snapshotter struct {
	c        *Cluster
	backup   sync.Mutex // allows one backup at a time
	trimming sync.Mutex // held while the journal is trimmed or copied
}

// stage copies the stores into a new staging directory, so that a slow reader of the archive holds no lock on them.
func (s *snapshotter) layOut(ctx context.Context, documents bool) (dir string, err error) {
	if err := s.roomForCopy(); err != nil {
		return "", err
	}
	if dir, err = os.MkdirTemp(s.c.o.Dir, copiesFolders+"-"); err != nil {
		return "", err
	}
	if err = s.snapshot(ctx, dir, documents); err != nil {
		err = errors.Join(err, os.RemoveAll(dir))
	}
	return dir, err
}

// archive writes a staging directory to w and removes the directory.
func (s *snapshotter) pack(w io.Writer, dir string) error {
	about := backup.Manifest{TakenAt: time.UnixMilli(s.c.o.Now()), Version: s.c.o.Version, Partitions: s.c.o.Partitions}
	return errors.Join(backup.Write(w, about, os.DirFS(dir)), os.RemoveAll(dir))
}

// checkSpace returns an error if a copy of the read model would fill the disk.
func (s *snapshotter) roomForCopy() error {
	info, err := os.Stat(filepath.Join(s.c.o.Dir, "read.db"))
	if err != nil {
		return err
	}
	if need := uint64(info.Size()); s.c.room.Spare() < need {
		return fmt.Errorf("it temporarily needs %d MiB in the data directory, which has %s", need>>20+1, s.c.room)
	}
	return nil
}

// copyStores copies the read model and then the journal. Trimming is paused so that the journal keeps the batches that
// the read model's copy lacks.
func (s *snapshotter) snapshot(ctx context.Context, dir string, documents bool) error {
	s.trimming.Lock()
	defer s.trimming.Unlock()
	ctx, cancel := s.c.background.WithStop(ctx) // Close waits for this function
	defer cancel()
	if err := s.c.store.Copy(ctx, filepath.Join(dir, "read.db")); err != nil {
		return err
	}
	if s.c.background.IsStopping() {
		return errors.New("the cluster is closing")
	}
	journal := filepath.Join(dir, "journal")
	takeDocuments := func() error {
		if !documents {
			return nil
		}
		if s.c.nodes != nil {
			if err := s.c.nodes.documents.complete(ctx); err != nil {
				return err
			}
		}
		return s.c.documents.Copy(ctx, filepath.Join(dir, documentsFolder))
	}
	if err := takeDocuments(); err != nil { // documents may be deleted before the checkpoint
		return err
	}
	if err := s.c.journal.Checkpoint(journal); err != nil {
		return err
	}
	if err := os.Chmod(journal, 0o700); err != nil { // the archive preserves the mode
		return err
	}
	return takeDocuments() // again, for documents added before the checkpoint
}
