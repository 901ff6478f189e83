package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// moveTimeout limits how long MovePartition waits.
const moving = 10 * time.Second

// MovePartition makes node the leader of partition and waits for the transfer. The assignment lasts until a node joins
// or leaves, which triggers rebalancing.
func (c *Cluster) Move(ctx context.Context, partition, node int32) error {
	if c.nodes == nil {
		return ErrNotSeveral
	}
	if partition < 1 || int(partition) > len(c.partitions) {
		return fmt.Errorf("there is no partition %d: they are numbered from 1 to %d", partition, len(c.partitions))
	}
	to, err := c.nodes.numbered(node)
	if err != nil {
		return err
	}
	if c.nodes.log.Load().Status().Lost {
		return errTooFew
	}
	if err := c.nodes.takesMore(ctx, to); err != nil {
		return fmt.Errorf("node %d at %s cannot take partition %d: %w", node, to.Address, partition, err)
	}
	ctx, cancel := context.WithTimeout(ctx, moving)
	defer cancel()
	before := c.journal.Owner(partition)
	for owner := before; owner.Node != to.ID; owner = c.journal.Owner(partition) {
		if owner.Epoch != before.Epoch { // retrying would compete with the rebalancer
			return fmt.Errorf("partition %d was concurrently moved to another node: check the topology and try again", partition)
		}
		c.nodes.give(partition, to.ID)
		select {
		case <-time.After(c.nodes.o.Patience / 5):
		case <-ctx.Done():
			return fmt.Errorf("partition %d has not moved in time; it may still do so", partition)
		}
	}
	return nil
}

// checkEligible returns an error if node cannot currently lead a partition.
func (n *nodes) takesMore(ctx context.Context, node Node) error {
	there := n.hello()
	if node.ID != n.id {
		soon, cancel := context.WithTimeout(ctx, n.o.Patience)
		defer cancel()
		var err error
		if there, err = n.greet(soon, n.address(node.ID)); err != nil || there.Node != node.ID {
			return errors.New("it is unreachable")
		}
	}
	others := n.hear(ctx)
	at := slices.IndexFunc(others, func(h heard) bool { return h.Node == node.ID })
	switch {
	case there.Stopping:
		return errors.New("it is shutting down")
	case there.Full:
		return errors.New("its disk is nearly full")
	case at >= 0 && others[at].Silent:
		return errors.New("the Raft leader cannot reach it")
	case at >= 0 && others[at].Behind > caughtUp:
		return fmt.Errorf("it lacks %d entries of the log: try again when it has caught up", others[at].Behind)
	}
	return nil
}
