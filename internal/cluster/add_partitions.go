package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// MaxPartitions is the highest number of partitions.
const MaxPartitions = journal.MaxPartitions

// AddPartitions grows a cluster on a database to total partitions and waits until they accept instances. Correlation
// keys and business ids stay on the existing partitions. After an error, another call continues the work.
func (c *Cluster) AddPartitions(ctx context.Context, total int32) error {
	if c.member == nil {
		return errors.New("a data directory has a fixed number of partitions: move it with tutti restore --database")
	}
	if err := errors.Join(c.member.refresh(ctx), c.checkWritable()); err != nil {
		return err
	}
	if total < c.PartitionCount() || total > MaxPartitions {
		return fmt.Errorf("expected a total of %d to %d partitions, found %d; partitions cannot be removed",
			c.PartitionCount(), MaxPartitions, total)
	}
	// A partition's first leader derives the routing from the number of partitions, so each must have had one.
	_, err := c.changeGlobals(ctx, func() (any, error) { return c.executeOnAll(ctx, engine.Caller{}, &engine.Tick{}) })
	for n := c.routing.Load().LastCreating + 1; n <= total && err == nil; n++ {
		err = c.addPartition(ctx, n)
	}
	if err != nil {
		return fmt.Errorf("not all partitions were added; repeat the command to continue: %w", err)
	}
	return nil
}

func (c *Cluster) addPartition(ctx context.Context, number int32) error {
	if err := c.Administer(ctx, func(a database.Admin) error { return a.CreatePartitions(ctx, number) }); err != nil {
		return err
	}
	_, err := c.changeGlobals(ctx, func() (any, error) {
		first := c.partitions()[0]
		if _, err := first.Do(ctx, engine.Caller{}, &engine.AddPartition{Number: number}); err != nil {
			return nil, err
		}
		return first.Do(ctx, engine.Caller{}, &engine.EnablePartition{Number: number})
	})
	return err
}
