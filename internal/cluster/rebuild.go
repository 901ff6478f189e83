package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// openReadModel opens the read model of a cluster. One that cannot be its own is set aside where it is to be built again.
func (c *Cluster) openReadModel(id journal.Identity) (err error) {
	o := projection.Options{Dir: c.o.Dir, Cluster: id.Cluster, Formerly: id.PreviousCluster, Logger: c.o.Logger}
	c.store, err = projection.Open(o)
	if err == nil && c.o.RebuildSearch {
		if err = c.store.Check(context.Background()); err != nil {
			_ = c.store.Close() // what it says is known
		}
	}
	if c.o.RebuildSearch && (errors.Is(err, projection.ErrForeign) || errors.Is(err, projection.ErrDamaged)) {
		name, aside := projection.SetAside(c.o.Dir)
		if aside != nil {
			return aside
		}
		c.o.Logger.Warn("The read model cannot be used. It was set aside, and what had finished is known to that file only.", "file", name, "why", err)
		c.store, err = projection.Open(o)
	}
	if err != nil {
		return fmt.Errorf("open the read model: %w", err)
	}
	if id.PreviousCluster != "" {
		return c.journal.FinishIDChange()
	}
	return nil
}

// lacks tells whether the read model has not seen what a partition has done and the log has forgotten. One that has seen more than the
// partition has done is of another time: what comes next would be taken for known, and never be found.
func (c *Cluster) lacks(n int32) (bool, error) {
	var done int64
	if err := c.journal.View(n, func(tx *state.Tx) { done = tx.Meta().Position }); err != nil {
		return false, err
	}
	seen := c.store.Position(n)
	if seen > done && c.nodes != nil { // the log will bring the journal up to it
		return false, nil
	}
	if seen > done && !c.o.RebuildSearch {
		return false, fmt.Errorf("the journal is older than the read model beside it: partition %d has done %d batches, and the read model has seen %d; "+
			"restore the whole data folder from one backup, or start with --reindex to go on from the journal and give up what came after it", n, done, seen)
	}
	first, err := c.journal.First(n)
	return seen < done && (first == 0 || first > seen+1), err
}

// rebuild makes the read model anew from what the partitions know, which stand still.
func (c *Cluster) rebuild() error {
	why := "it lacks what the journal has forgotten"
	if c.o.RebuildSearch {
		why = "asked for"
	}
	c.o.Logger.Warn("The read model is built again from what lives; searches and commands wait until then.", "why", why)
	var partitions []projection.Partition
	var batches int64
	for n := int32(1); n <= c.o.Partitions; n++ {
		var meta state.Meta
		if err := c.journal.View(n, func(tx *state.Tx) { meta = tx.Meta() }); err != nil {
			return err
		}
		batches += max(0, meta.Position-c.store.Position(n))
		partitions = append(partitions, projection.Partition{Number: n, Position: meta.Position, LastKey: engine.Key(n, meta.LastKey),
			Retell: func(portion func([]record.Record) error) error { return c.retell(n, portion) }})
	}
	done, err := c.store.Rebuild(context.Background(), partitions)
	if err != nil {
		return err
	}
	c.o.Logger.Warn("The read model is built again. Process instances that finished in the batches it had not seen are gone for good, and so is what had ended inside of running ones.",
		"records", done.Records, "unseenBatches", batches, "instancesGone", done.Gone)
	return nil
}

func (c *Cluster) retell(n int32, portion func([]record.Record) error) (err error) {
	failed := c.journal.View(n, func(tx *state.Tx) {
		err = commands.NewEngine(engine.Options{Partition: n, Partitions: c.o.Partitions}).Reemit(tx, portion)
	})
	return errors.Join(failed, err)
}
