package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// moveTimeout limits how long MovePartition waits.
const moveTimeout = 10 * time.Second

// MovePartition makes node the leader of partition and waits for the transfer. The assignment lasts until a node joins
// or leaves, which triggers rebalancing.
func (c *Cluster) MovePartition(ctx context.Context, partition, node int32) error {
	if c.raft == nil {
		return ErrSingleNode
	}
	if partition < 1 || int(partition) > len(c.partitions) {
		return fmt.Errorf("there is no partition %d: they are numbered from 1 to %d", partition, len(c.partitions))
	}
	to, err := c.raft.nodeByNumber(node)
	if err != nil {
		return err
	}
	if c.raft.log.Load().Status().Lost {
		return errNoQuorum
	}
	if err := c.raft.checkEligible(ctx, to); err != nil {
		return fmt.Errorf("node %d at %s cannot take partition %d: %w", node, to.Address, partition, err)
	}
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	before := c.journal.Owner(partition)
	for owner := before; owner.Node != to.ID; owner = c.journal.Owner(partition) {
		if owner.Epoch != before.Epoch { // retrying would compete with the rebalancer
			return fmt.Errorf("partition %d was concurrently moved to another node: check the topology and try again", partition)
		}
		c.raft.proposeLeader(partition, to.ID)
		select {
		case <-time.After(c.raft.opts.FailureTimeout / 5):
		case <-ctx.Done():
			return fmt.Errorf("partition %d has not moved in time; it may still do so", partition)
		}
	}
	return nil
}

// checkEligible returns an error if node cannot currently lead a partition.
func (n *raftNode) checkEligible(ctx context.Context, node Node) error {
	status := n.status()
	if node.ID != n.id {
		soon, cancel := context.WithTimeout(ctx, n.opts.FailureTimeout)
		defer cancel()
		var err error
		if status, err = n.fetchStatus(soon, n.address(node.ID)); err != nil || status.Node != node.ID {
			return errors.New("it is unreachable")
		}
	}
	others := n.fetchPeerHealth(ctx)
	at := slices.IndexFunc(others, func(h peerHealth) bool { return h.Node == node.ID })
	switch {
	case status.Stopping:
		return errors.New("it is shutting down")
	case status.Full:
		return errors.New("its disk is nearly full")
	case at >= 0 && others[at].Silent:
		return errors.New("the Raft leader cannot reach it")
	case at >= 0 && others[at].Behind > maxLag:
		return fmt.Errorf("it lacks %d entries of the log: try again when it has caught up", others[at].Behind)
	}
	return nil
}
