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
const stagingDirPrefix = "backup-under-way"

// Backup writes a consistent snapshot of all data to w as a tar archive while the cluster keeps running. It
// includes every command that any node acknowledged before the call. A truncated archive fails to restore.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error {
	if c.opts.Dir == "" {
		return fmt.Errorf("%w: the cluster keeps everything in memory", ErrNoBackup)
	}
	if !c.snapshots.backupMu.TryLock() {
		return fmt.Errorf("%w: another backup is in progress", ErrNoBackup)
	}
	defer c.snapshots.backupMu.Unlock()
	ctx, cancel := c.background.WithStop(ctx)
	defer cancel()
	err := c.WaitApplied(ctx)
	var dir string
	var partitions int32
	if err == nil {
		dir, partitions, err = c.snapshots.stage(ctx)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoBackup, err)
	}
	if err := c.snapshots.archive(backupWriter{w, c}, dir, partitions); err != nil {
		return fmt.Errorf("writing the backup: %w", err)
	}
	return nil
}

// snapshotter makes consistent copies of a node's stores for backups.
type snapshotter struct {
	c        *Cluster
	backupMu sync.Mutex // allows one backup at a time
	trimMu   sync.Mutex // held while the journal is trimmed or copied
}

// stage copies the stores into a new staging directory, so that a slow reader of the archive holds no lock on them.
func (s *snapshotter) stage(ctx context.Context) (dir string, partitions int32, err error) {
	s.trimMu.Lock() // also makes Close wait
	defer s.trimMu.Unlock()
	if s.c.background.IsStopping() {
		return "", 0, ErrStopped
	}
	if dir, err = os.MkdirTemp(s.c.opts.Dir, stagingDirPrefix+"-"); err != nil {
		return "", 0, err
	}
	if s.c.member != nil {
		partitions, err = s.c.member.session.Admin.Export(ctx, dir)
	} else {
		partitions, err = s.c.opts.Partitions, s.copyStores(ctx, dir)
	}
	if err != nil {
		err = errors.Join(err, os.RemoveAll(dir))
	}
	return dir, partitions, err
}

// archive writes a staging directory to w and removes the directory.
func (s *snapshotter) archive(w io.Writer, dir string, partitions int32) error {
	metadata := backup.Manifest{
		TakenAt:    time.UnixMilli(s.c.opts.Now()),
		Version:    s.c.opts.Version,
		Partitions: partitions,
	}
	return errors.Join(backup.Write(w, metadata, os.DirFS(dir)), os.RemoveAll(dir))
}

// checkSpace returns an error if a copy of the read model would fill the disk.
func (s *snapshotter) checkSpace() error {
	info, err := os.Stat(filepath.Join(s.c.opts.Dir, "read.db"))
	if err != nil {
		return err
	}
	if need := uint64(info.Size()); s.c.disk.Spare() < need {
		return fmt.Errorf("it temporarily needs %d MiB in the data directory, which has %s", need>>20+1, s.c.disk)
	}
	return nil
}

// copyStores copies the read model and then the journal. Trimming is paused so that the journal keeps the batches that
// the read model's copy lacks.
func (s *snapshotter) copyStores(ctx context.Context, dir string) error {
	if err := s.checkSpace(); err != nil {
		return err
	}
	if err := s.c.store.Copy(ctx, filepath.Join(dir, "read.db")); err != nil {
		return err
	}
	if s.c.background.IsStopping() {
		return errors.New("the cluster is closing")
	}
	journal := filepath.Join(dir, "journal")
	takeDocuments := func() error {
		return s.c.documents.Copy(ctx, filepath.Join(dir, documentsDir))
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
