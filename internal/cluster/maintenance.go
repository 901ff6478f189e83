package cluster

import (
	"context"
	"io"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// SetRecovering pauses or resumes all partitions of a single node. Searches and logins keep working.
func (c *Cluster) SetRecovering(recovering bool) {
	c.isRecovering.Store(recovering)
	for _, p := range c.partitions {
		p.local.Load().SetPaused(recovering)
	}
}

// Retire prepares a single node for the replacement of its data. Long polls end without jobs, and running backups and
// document changes fail.
func (c *Cluster) Retire() {
	c.isRetired.Store(true)
	c.endPolls()
}

// StopPartitions stops the partitions of a single node, which ends all requests that wait for them. It returns the
// highest key counter. Failures are ignored, because replacing the data is the remedy for them.
func (c *Cluster) StopPartitions() (keyFloor int64) {
	c.store.DisableBackpressure()
	keyFloor = c.opts.KeyFloor
	for _, p := range c.partitions {
		_ = p.local.Load().Close()
		_ = c.journal.View(p.number, func(tx *state.Tx) { keyFloor = max(keyFloor, tx.Meta().LastKey) })
	}
	return keyFloor
}

var errRetired = &engine.Rejection{Code: engine.Unavailable,
	Message: "The data of the cluster was purged or restored during the request. Send it again."}

// checkWritable returns a rejection if data outside the partitions must not be changed.
func (c *Cluster) checkWritable() error {
	switch {
	case c.isRetired.Load():
		return errRetired
	case c.isRecovering.Load():
		return partition.ErrPaused
	}
	return nil
}

// activateJobs activates jobs. A retired node responds with none instead of an error, so that job streams stay open.
func (c *Cluster) activateJobs(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	if c.isRecovering.Load() {
		return nil, partition.ErrPaused
	}
	jobs, err := c.jobs.activateJobs(ctx, caller, cmd)
	if err != nil && c.isRetired.Load() {
		return &engine.Activated{}, nil
	}
	return jobs, err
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
