package cluster

import (
	"context"
	"errors"
	"io"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// SetRecovering pauses or resumes the partitions that this node leads. Searches and logins keep working.
func (c *Cluster) SetRecovering(recovering bool) {
	c.isRecovering.Store(recovering)
	for _, h := range c.partitions() {
		if p := h.local.Load(); p != nil {
			p.SetPaused(recovering)
		}
	}
}

// Control returns the operational state of a cluster on a database.
func (c *Cluster) Control() datadir.Control {
	current := c.member.membership()
	control := current.Control
	if r := &control.Restore; r.Node != 0 && current.Node(r.Node) == nil {
		r.HasFailed = true
	}
	return control
}

// NodeID returns the id of this node in its current database session.
func (c *Cluster) NodeID() int64 { return c.member.id }

// Administer calls change with the administrative interface of the database, and then notifies all nodes.
func (c *Cluster) Administer(ctx context.Context, change func(database.Admin) error) error {
	if err := c.member.Err(); err != nil {
		return unavailable(err)
	}
	err := change(c.member.session.Admin)
	if rejection, ok := errors.AsType[*engine.Rejection](err); ok {
		return rejection
	}
	_ = c.member.refreshAll(ctx) // fails if the change has ended the session
	return err
}

// Retire prepares the node for the replacement of its data. Long polls end without jobs, and running backups and
// document changes fail.
func (c *Cluster) Retire() {
	c.isRetired.Store(true)
	c.endPolls()
}

// StopPartitions stops the local partitions, which ends all requests that wait for them. It returns the
// highest key counter. Failures are ignored, because replacing the data is the remedy for them.
func (c *Cluster) StopPartitions() (keyFloor int64) {
	c.store.DisableBackpressure()
	if c.member != nil { // keys follow the database's clock
		c.member.stopPartitions()
		return 0
	}
	keyFloor = c.opts.KeyFloor
	for _, p := range c.partitions() {
		_ = p.close()
		_ = c.journal.View(p.number, func(tx *state.Tx) { keyFloor = max(keyFloor, tx.Meta().LastKey) })
	}
	return keyFloor
}

var errRetired = &engine.Rejection{Code: engine.Unavailable,
	Message: "The node reloaded its data during the request, for example after a purge. Send it again."}

// checkWritable returns a rejection if data outside the partitions must not be changed.
func (c *Cluster) checkWritable() error {
	switch {
	case c.isRetired.Load():
		return errRetired
	case c.isRecovering.Load():
		return partition.ErrPaused
	}
	if err := c.DatabaseErr(); err != nil {
		return unavailable(err)
	}
	return nil
}

// backupWriter fails once the node is retired, because its successor deletes the files that are being archived.
type backupWriter struct {
	io.Writer
	c *Cluster
}

func (w backupWriter) Write(p []byte) (int, error) {
	if w.c.isRetired.Load() {
		return 0, errRetired
	}
	return w.Writer.Write(p)
}
