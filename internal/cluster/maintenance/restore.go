package maintenance

import (
	"errors"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Selection selects the newest completed backup that meets all conditions. Zero values are no condition.
type Selection struct {
	ID       int64
	From, To time.Time // inclusive bounds of the backup's start
}

func (s Selection) matches(i backup.Info) bool {
	at := i.CreatedAt.Truncate(time.Millisecond) // the precision that the API reports
	return i.State == backup.Completed && (s.ID == 0 || s.ID == i.ID) && !at.Before(s.From) &&
		(s.To.IsZero() || !at.After(s.To))
}

// RestoreStatus describes an online restore.
type RestoreStatus struct {
	Change    datadir.Change
	Backup    backup.Info
	HasFailed bool
}

// RestoreStatus returns the running or failed restore, or nil.
func (c *Controller) RestoreStatus() *RestoreStatus {
	if c.opts.Database != nil {
		return c.sharedRestoreStatus()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.restore
}

// BeginRestore starts to replace the data with a backup in the background. The node must be in the mode RECOVERING. If
// the backup fails verification, the node keeps its data and that mode.
func (c *Controller) BeginRestore(selection Selection, dryRun bool) (s RestoreStatus, err error) {
	if s.Change, err = c.beginChange(); err != nil {
		return s, err
	}
	if s.Backup, err = c.selectBackup(selection); err != nil || dryRun {
		c.changeMu.Unlock()
		return s, err
	}
	if c.opts.Database != nil {
		return s, c.beginSharedRestore(s)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	started := s
	if !c.background.Go(func() { c.runRestore(started) }) {
		c.changeMu.Unlock()
		return s, errStopping
	}
	c.restore = &started
	return s, nil
}

// selectBackup checks the preconditions of a restore and returns its backup.
func (c *Controller) selectBackup(selection Selection) (newest backup.Info, _ error) {
	switch {
	case !c.State().Recovering:
		return newest, engine.Reject(engine.InvalidState, "A restore requires the mode RECOVERING. Change the mode first.")
	case c.opts.Backups == nil:
		return newest, engine.Reject(engine.InvalidArgument, "No backup directory is configured. Set tutti.backup.dir "+
			"(--backup-dir), or stop the server and run tutti restore.")
	}
	for _, i := range slices.Concat(c.opts.Backups.List(backup.Runtime), c.opts.Backups.List(backup.History)) {
		if selection.matches(i) && i.CreatedAt.After(newest.CreatedAt) {
			newest = i
		}
	}
	switch {
	case newest.ID == 0:
		return newest, engine.Reject(engine.NotFound, "No completed backup matches the request. List the backups.")
	case c.opts.Database == nil && newest.Partitions != c.opts.Partitions():
		return newest, engine.Reject(engine.InvalidArgument, "Backup %d has %d partitions, but the cluster has %d. "+
			"Stop the server and run tutti restore.", newest.ID, newest.Partitions, c.opts.Partitions())
	case uint64(newest.Bytes) > disk.Spare(c.opts.Dir):
		return newest, engine.Reject(engine.InvalidState, "Backup %d needs %d MiB next to the current data. "+
			"Free disk space and retry.", newest.ID, newest.Bytes>>20+1)
	}
	return newest, nil
}

// runRestore executes a restore and unlocks changeMu.
func (c *Controller) runRestore(s RestoreStatus) {
	archive, err := c.opts.Backups.OpenArchive(c.background.Context(), s.Backup)
	if err == nil {
		err = errors.Join(datadir.StageBackup(c.background.Context(), archive, c.opts.Dir, c.opts.Partitions()),
			archive.Close())
	}
	if err == nil {
		err = c.replaceData(s.Change, datadir.ArchiveStores)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.changeMu.Unlock() // under mu, so that a caller who sees the result can start the next change
	c.restore = nil
	if s.HasFailed = err != nil; s.HasFailed {
		c.opts.Logger.Error("Restore failed.", "backup", s.Backup.ID, "error", err)
		c.restore = &s
		return
	}
	c.opts.Logger.Info("Restore completed. Delete the replaced data when you no longer need it.", "backup", s.Backup.ID,
		"replacedData", datadir.ArchiveDir(c.opts.Dir, s.Change))
}
