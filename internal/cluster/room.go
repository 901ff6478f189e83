package cluster

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// watchDisk looks after the space of the data folder. A cluster in memory has none to look after.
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

// full refuses commands for which the disk has no space: first those that start work, as what is finished makes space again.
func (c *Cluster) full(lane partition.Lane) error {
	switch {
	case lane == partition.Internal:
	case c.room.IsFull():
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The disk of the data folder is full, and nothing can be written: " +
			"the command was not executed. It can be sent again once there is room."}
	case c.room.IsLow() && lane == partition.Starting:
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf("The disk of the data folder is nearly full (%s): new work is refused, "+
			"work that is under way can be finished, and what is not needed deleted. The command was not executed. It can be sent again once there is room.", c.room)}
	}
	return nil
}

// Free is how many bytes the disk of the data folder has left; 0 for a cluster in memory.
func (c *Cluster) Free() uint64 { return c.room.Free() }

// Full tells how much space the disk has left when that is too little for new work; empty: there is enough.
func (c *Cluster) Full() string {
	if !c.room.IsLow() {
		return ""
	}
	return "the disk of the data folder is full or nearly so: " + c.room.String()
}
