package cluster

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// watchDisk starts monitoring the free space of the data directory, if there is one.
func (c *Cluster) watchDisk() (err error) {
	if c.o.Dir == "" && c.o.Space == nil {
		return nil
	}
	c.room, err = disk.Watch(disk.Options{Dir: c.o.Dir, FS: c.o.FS, Logger: c.o.Logger, Usage: c.o.Space})
	if err == nil {
		c.o.FS = c.room.FS()
	}
	return err
}

// checkDiskSpace rejects commands that start work if space is low, and all client commands if the disk is full.
// Finishing work is preferred because it frees space.
func (c *Cluster) full(lane partition.Lane) error {
	switch {
	case lane == partition.Internal:
	case c.room.IsFull():
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The disk of the data directory is full, and nothing can be written: " +
			"the command was not executed. Free disk space and retry."}
	case c.room.IsLow() && lane == partition.Starting:
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf("The disk of the data directory is nearly full (%s): new work is refused, "+
			"but running work can be finished and data can be deleted. The command was not executed. Free disk space and retry.", c.room)}
	}
	return nil
}

// FreeDiskBytes returns the free space in the data directory, or 0 for an in-memory cluster.
func (c *Cluster) Free() uint64 { return c.room.Free() }

// DiskWarning returns a message if disk space is too low for new work, and "" otherwise.
func (c *Cluster) Full() string {
	if !c.room.IsLow() {
		return ""
	}
	return "the disk of the data directory is full or nearly so: " + c.room.String()
}
