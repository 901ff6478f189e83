package cluster

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// watchDisk starts monitoring the free space of the data directory, if there is one.
func (c *Cluster) watchDisk() (err error) {
	if c.opts.Dir == "" && c.opts.Space == nil {
		return nil
	}
	c.disk, err = disk.Watch(disk.Options{Dir: c.opts.Dir, FS: c.opts.FS, Logger: c.opts.Logger, Usage: c.opts.Space})
	if err == nil {
		c.opts.FS = c.disk.FS()
	}
	return err
}

// checkDiskSpace rejects commands that start work if space is low, and all client commands if the disk is full.
// Finishing work is preferred because it frees space.
func (c *Cluster) checkDiskSpace(priority partition.Priority) error {
	switch {
	case priority == partition.Internal:
	case c.disk.IsFull():
		return &engine.Rejection{
			Code: engine.ResourceExhausted,
			Message: "The disk of the data directory is full, and nothing can be written: " +
				"the command was not executed. Free disk space and retry.",
		}
	case c.disk.IsLow() && priority == partition.Starting:
		return &engine.Rejection{
			Code: engine.ResourceExhausted,
			Message: fmt.Sprintf("The disk of the data directory is nearly full (%s): new work is refused, "+
				"but running work can be finished and data can be deleted. The command was not executed. "+
				"Free disk space and retry.",
				c.disk),
		}
	}
	return nil
}

// FreeDiskBytes returns the free space in the data directory, or 0 for an in-memory cluster.
func (c *Cluster) FreeDiskBytes() uint64 { return c.disk.Free() }

// DiskWarning returns a message if disk space is too low for new work, and "" otherwise.
func (c *Cluster) DiskWarning() string {
	if !c.disk.IsLow() {
		return ""
	}
	return "the disk of the data directory is full or nearly so: " + c.disk.String()
}
