package maintenance

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// On a database, the node that receives the request executes the restore. The status is part of the operational state,
// where it keeps all nodes from starting another change until the restore has ended or its node has left.

func (c *Controller) sharedRestoreStatus() *RestoreStatus {
	r := c.State().Restore
	if r.Node == 0 {
		return nil
	}
	return &RestoreStatus{r.Change, backup.Info{ID: r.BackupID, Partitions: r.Partitions}, r.HasFailed}
}

func isSameRestore(a, b datadir.SharedRestore) bool {
	return a.Node == b.Node && a.Change.StartedAt.Equal(b.Change.StartedAt)
}

// beginSharedRestore publishes a restore, starts it and unlocks changeMu.
func (c *Controller) beginSharedRestore(s RestoreStatus) error {
	defer c.changeMu.Unlock()
	previous := c.State().Restore
	r := datadir.SharedRestore{
		Change: s.Change, Node: c.opts.Database.NodeID(), BackupID: s.Backup.ID, Partitions: s.Backup.Partitions,
	}
	err := c.update(func(control *datadir.Control) error {
		isFree := control.Restore.Node == 0 || previous.HasFailed && isSameRestore(control.Restore, previous)
		if !isFree || control.LastChange.ID >= r.Change.ID {
			return errConcurrentChange
		}
		control.Restore = r
		return nil
	})
	if err != nil { // the update may have been committed
		c.background.Go(func() { c.markFailed(r) })
		return err
	}
	if !c.background.Go(func() { c.runSharedRestore(r) }) {
		return errStopping
	}
	return nil
}

func (c *Controller) runSharedRestore(r datadir.SharedRestore) {
	if err := c.restoreDatabase(c.background.Context(), r); err != nil {
		c.opts.Logger.Error("Restore failed.", "backup", r.BackupID, "error", err)
		c.markFailed(r)
		return
	}
	c.opts.Logger.Info("Restore completed.", "backup", r.BackupID)
}

// markFailed retries until the database has the status or the node stops.
func (c *Controller) markFailed(r datadir.SharedRestore) {
	for {
		err := c.update(func(control *datadir.Control) error {
			if isSameRestore(control.Restore, r) {
				control.Restore.HasFailed = true
			}
			return nil
		})
		if err == nil || !service.Sleep(c.background.Context(), time.Second) {
			return
		}
	}
}

// restoreDatabase prepares the backup locally first, because no node can use the database during the replacement.
func (c *Controller) restoreDatabase(ctx context.Context, r datadir.SharedRestore) error {
	dir := filepath.Join(datadir.IncomingDir(c.opts.Dir), fmt.Sprint(r.Change.StartedAt.UnixNano()))
	defer os.RemoveAll(dir)
	archive, err := c.opts.Backups.OpenArchive(ctx, backup.Info{ID: r.BackupID})
	if err != nil {
		return err
	}
	found, err := datadir.Restore(ctx, archive, dir)
	if err := errors.Join(err, archive.Close()); err != nil {
		return err
	}
	image, err := cluster.PrepareImage(ctx, dir, max(found.Partitions, c.opts.Partitions()), nil)
	if err != nil {
		return err
	}
	complete := completing(r.Change, func(control *datadir.Control) { control.Recovering = false })
	return c.opts.Database.Administer(ctx, func(a database.Admin) error {
		return a.Restore(ctx, image, func(control *datadir.Control) error {
			if !isSameRestore(control.Restore, r) || c.opts.Database.NodeID() != r.Node { // it was reported as failed
				return errors.New("this node lost its database session during the restore")
			}
			return complete(control)
		})
	})
}
