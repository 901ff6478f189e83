// Package maintenance coordinates the operations that affect a whole node: purge, online restore, the mode RECOVERING
// and the exporting status. One change runs at a time, and its result is stored in the data directory's control file.
// Refusals are returned as *engine.Rejection.
package maintenance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// Options configures a Controller.
type Options struct {
	Dir        string // locked data or cache directory; empty for a cluster in memory
	Partitions func() int32
	Database   Database           // nil for a single node; otherwise SetRecovering and Reopen are not used
	Backups    *backup.Repository // nil without a backup directory
	Logger     *slog.Logger

	// SetRecovering pauses or resumes the partitions.
	SetRecovering func(bool)
	// Reopen closes the stores, calls replace with their highest key counter and, if that succeeds, opens them again.
	Reopen func(replace func(keyFloor int64) error) error
}

// Database holds the operational state and the data of a cluster whose nodes share a database.
type Database interface {
	// Control returns the operational state.
	Control() datadir.Control
	// Administer calls change and returns when this node has applied the result.
	Administer(ctx context.Context, change func(database.Admin) error) error
	// NodeID returns the id of this node, which changes when it joins the cluster again.
	NodeID() int64
}

// Controller executes changes. It is safe for concurrent use.
type Controller struct {
	opts       Options
	background *service.Group
	changeMu   sync.Mutex // held while a change runs

	mu      sync.Mutex // guards the following fields and the control file
	control datadir.Control
	restore *RestoreStatus // nil unless the latest change is a running or failed restore
}

// New returns a controller. With a data directory, call Load before opening the stores.
func New(o Options) *Controller { return &Controller{opts: o, background: service.NewGroup()} }

// Load reads the control file and finishes a purge or restore that is pending. The stores must be closed.
func (c *Controller) Load() (err error) {
	if c.opts.Dir == "" {
		return nil
	}
	if c.opts.Database != nil {
		return os.RemoveAll(datadir.IncomingDir(c.opts.Dir))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.control, err = datadir.FinishReplacement(c.opts.Dir)
	return err
}

// Close cancels a restore that has not replaced any data yet, and waits for the running change.
func (c *Controller) Close() {
	c.background.Stop()
	c.changeMu.Lock()
	defer c.changeMu.Unlock()
	c.background.Wait()
}

// State returns the current operational state.
func (c *Controller) State() datadir.Control {
	if c.opts.Database != nil {
		return c.opts.Database.Control()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.control
}

// Backups returns the stored backups, or nil without a backup directory.
func (c *Controller) Backups() *backup.Repository { return c.opts.Backups }

// update modifies the operational state durably.
func (c *Controller) update(modify func(*datadir.Control) error) error {
	if c.opts.Database != nil {
		return c.administer(func(ctx context.Context, a database.Admin) error { return a.UpdateControl(ctx, modify) })
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	next := c.control
	if err := modify(&next); err != nil {
		return err
	}
	if c.opts.Dir != "" {
		if err := datadir.WriteControl(c.opts.Dir, next); err != nil {
			return fmt.Errorf("cannot write to the data directory: %w", err)
		}
	}
	c.control = next
	return nil
}

// administer makes a short change in the database.
func (c *Controller) administer(change func(context.Context, database.Admin) error) error {
	ctx, cancel := context.WithTimeout(c.background.Context(), time.Minute)
	defer cancel()
	return c.opts.Database.Administer(ctx, func(a database.Admin) error { return change(ctx, a) })
}

// beginChange locks changeMu, unless it returns an error.
func (c *Controller) beginChange() (none datadir.Change, _ error) {
	if r := c.State().Restore; r.Node != 0 && !r.HasFailed || !c.changeMu.TryLock() {
		return none, engine.Reject(engine.InvalidState,
			"Another purge, restore or mode change is running. Wait for it to finish.")
	}
	if c.background.IsStopping() {
		c.changeMu.Unlock()
		return none, errStopping
	}
	return datadir.Change{ID: c.State().LastChange.ID + 1, StartedAt: time.Now().UTC()}, nil
}

var errStopping = engine.Reject(engine.Unavailable, "The server is stopping. Nothing was changed.")

var errConcurrentChange = engine.Reject(engine.InvalidState,
	"Another node has just changed the cluster. Check its state and retry.")

// commitChange stores a change together with its effect.
func (c *Controller) commitChange(change datadir.Change, modify func(*datadir.Control)) error {
	if err := c.update(completing(change, modify)); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.restore != nil && c.restore.HasFailed {
		c.restore = nil
	}
	return nil
}

// completing returns the update that records change as completed, unless another node has made a change since it began.
func completing(change datadir.Change, modify func(*datadir.Control)) func(*datadir.Control) error {
	return func(s *datadir.Control) error {
		if s.LastChange.ID >= change.ID {
			return errConcurrentChange
		}
		change.CompletedAt = time.Now().UTC()
		s.LastChange, s.Restore = change, datadir.SharedRestore{}
		modify(s)
		return nil
	}
}

// replaceData reopens the node on purged or restored data, in the mode PROCESSING. If the change cannot be committed,
// the node reopens on its previous data.
func (c *Controller) replaceData(change datadir.Change, first datadir.Step) error {
	var commitErr error
	err := c.opts.Reopen(func(keyFloor int64) error {
		commitErr = c.commitChange(change, func(s *datadir.Control) {
			s.Pending, s.KeyFloor, s.Recovering = first, keyFloor, false
			if first == datadir.DeleteStores {
				s.Exporting = ""
			}
		})
		return c.Load()
	})
	return errors.Join(commitErr, err)
}

// Purge deletes all data and returns the id of the completed change.
func (c *Controller) Purge(dryRun bool) (changeID int64, err error) {
	change, err := c.beginChange()
	if err != nil {
		return 0, err
	}
	defer c.changeMu.Unlock()
	if dryRun {
		return change.ID, nil
	}
	c.opts.Logger.Info("Purging all data.", "change", change.ID)
	if c.opts.Database != nil {
		reset := completing(change, func(s *datadir.Control) { s.Recovering, s.Exporting = false, "" })
		return change.ID, c.administer(func(ctx context.Context, a database.Admin) error { return a.Purge(ctx, reset) })
	}
	return change.ID, c.replaceData(change, datadir.DeleteStores)
}

// SetMode enters or leaves the mode RECOVERING and returns the id of the completed change. If the node already has the
// mode, it returns the id of the last change and false.
func (c *Controller) SetMode(recovering, dryRun bool) (changeID int64, changed bool, err error) {
	change, err := c.beginChange()
	if err != nil {
		return 0, false, err
	}
	defer c.changeMu.Unlock()
	if s := c.State(); s.Recovering == recovering {
		return s.LastChange.ID, false, nil
	}
	if !dryRun {
		if err := c.commitChange(change, func(s *datadir.Control) { s.Recovering = recovering }); err != nil {
			return 0, false, err
		}
		if c.opts.Database == nil {
			c.opts.SetRecovering(recovering)
		}
	}
	return change.ID, true, nil
}

// Exporting is the status of exporters that are not paused. The others are PAUSED and SOFT_PAUSED.
const Exporting = "EXPORTING"

// ExportingStatus returns the status that SetExportingStatus stored.
func (c *Controller) ExportingStatus() string { return cmp.Or(c.State().Exporting, Exporting) }

// SetExportingStatus stores the status of exporters. The read model is not an exporter and stays current.
func (c *Controller) SetExportingStatus(status string) error {
	return c.update(func(s *datadir.Control) error {
		s.Exporting = status
		return nil
	})
}
