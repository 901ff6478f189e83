// Package maintenance coordinates the operations that affect a whole node: purge, online restore, the mode RECOVERING
// and the exporting status. One change runs at a time, and its result is stored in the data directory's control file.
// Refusals are returned as *engine.Rejection.
package maintenance

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// Options configures a Controller.
type Options struct {
	Dir        string // locked data directory; empty for a cluster in memory
	Partitions int32
	Replicated bool               // a multi-node cluster refuses all changes
	Backups    *backup.Repository // nil without a backup directory
	Logger     *slog.Logger

	// SetRecovering pauses or resumes the partitions.
	SetRecovering func(bool)
	// Reopen closes the stores, calls replace with their highest key counter and, if that succeeds, opens them again.
	Reopen func(replace func(keyFloor int64) error) error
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
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.control, err = datadir.FinishReplacement(c.opts.Dir); err == nil && c.control.Recovering && c.opts.Replicated {
		return errors.New("the data directory is in the mode RECOVERING, which a multi-node cluster does not support: " +
			"start without --peers and change the mode to PROCESSING")
	}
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
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.control
}

// Backups returns the stored backups, or nil without a backup directory.
func (c *Controller) Backups() *backup.Repository { return c.opts.Backups }

// update modifies the operational state durably.
func (c *Controller) update(modify func(*datadir.Control)) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	next := c.control
	modify(&next)
	if c.opts.Dir != "" {
		if err := datadir.WriteControl(c.opts.Dir, next); err != nil {
			return fmt.Errorf("cannot write to the data directory: %w", err)
		}
	}
	c.control = next
	return nil
}

// beginChange locks changeMu, unless it returns an error.
func (c *Controller) beginChange() (none datadir.Change, _ error) {
	if !c.changeMu.TryLock() {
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

// commitChange stores a change together with its effect.
func (c *Controller) commitChange(change datadir.Change, modify func(*datadir.Control)) error {
	change.CompletedAt = time.Now().UTC()
	return c.update(func(s *datadir.Control) {
		s.LastChange = change
		if c.restore != nil && c.restore.HasFailed {
			c.restore = nil
		}
		modify(s)
	})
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
	if c.opts.Replicated {
		return 0, engine.Reject(engine.InvalidArgument,
			"A multi-node cluster cannot be purged. Stop all nodes and empty their data directories.")
	}
	change, err := c.beginChange()
	if err != nil {
		return 0, err
	}
	defer c.changeMu.Unlock()
	if dryRun {
		return change.ID, nil
	}
	c.opts.Logger.Info("Purging all data.", "change", change.ID)
	return change.ID, c.replaceData(change, datadir.DeleteStores)
}

// SetMode enters or leaves the mode RECOVERING and returns the id of the completed change. If the node already has the
// mode, it returns the id of the last change and false.
func (c *Controller) SetMode(recovering, dryRun bool) (changeID int64, changed bool, err error) {
	if c.opts.Replicated && recovering {
		return 0, false, engine.Reject(engine.InvalidArgument, "A multi-node cluster does not support the mode "+
			"RECOVERING. To restore a backup, stop all nodes and run tutti restore.")
	}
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
		c.opts.SetRecovering(recovering)
	}
	return change.ID, true, nil
}

// Exporting is the status of exporters that are not paused. The others are PAUSED and SOFT_PAUSED.
const Exporting = "EXPORTING"

// ExportingStatus returns the status that SetExportingStatus stored.
func (c *Controller) ExportingStatus() string { return cmp.Or(c.State().Exporting, Exporting) }

// SetExportingStatus stores the status of exporters. The read model is not an exporter and stays current.
func (c *Controller) SetExportingStatus(status string) error {
	if c.opts.Replicated && status != Exporting {
		return engine.Reject(engine.Unavailable,
			"A multi-node cluster cannot pause exporting. Skip this step: its backups are consistent without it.")
	}
	return c.update(func(s *datadir.Control) { s.Exporting = status })
}
