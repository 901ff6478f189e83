package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
)

// ErrSingleNode is returned by MovePartition without a database.
var ErrSingleNode = errors.New("this server is a single node: start several nodes with --database")

// moveTimeout limits how long MovePartition and Rebalance wait.
const moveTimeout = 25 * time.Second

// NodeStatus describes a member from the local node's point of view.
type NodeStatus struct {
	database.Node
	IsLocal     bool    // whether this is the local node
	Unreachable bool    // the node does not respond to this one
	Partitions  []int32 // partitions that the node leads
}

// State returns ACTIVE, DRAINING or UNREACHABLE.
func (s NodeStatus) State() string {
	switch {
	case s.Unreachable:
		return "UNREACHABLE"
	case s.IsDraining:
		return "DRAINING"
	}
	return "ACTIVE"
}

// Nodes returns the members ordered by number, or nil without a database.
func (c *Cluster) Nodes(ctx context.Context) []NodeStatus {
	if c.member == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, c.member.opts.Lease/2)
	defer cancel()
	current := c.member.membership()
	nodes := make([]NodeStatus, len(current.Nodes))
	var pings sync.WaitGroup
	for i, node := range current.Nodes {
		status := &nodes[i]
		status.Node, status.IsLocal = node, node.ID == c.member.id
		for _, lease := range current.Leases {
			if lease.Node == node.ID {
				status.Partitions = append(status.Partitions, lease.Partition)
			}
		}
		if p := c.peer(node.ID); p != nil {
			pings.Go(func() {
				_, err := callPing.send(ctx, p, none{})
				status.Unreachable = err != nil
			})
		}
	}
	pings.Wait()
	return nodes
}

// NoLeader is the current leader of a partition whose lease is free.
const NoLeader = -1

// Leader holds the node numbers of a partition's leader, now and after rebalancing.
type Leader struct{ Current, Desired int32 }

// Leaders returns the leaders in the order of the partitions.
func (c *Cluster) Leaders() []Leader {
	if c.member == nil {
		return make([]Leader, c.PartitionCount())
	}
	unpinned := *c.member.membership()
	unpinned.Leases = slices.Clone(unpinned.Leases)
	for i := range unpinned.Leases {
		unpinned.Leases[i].PinnedNode = 0
	}
	number := func(id int64) int32 {
		if node := unpinned.Node(id); node != nil {
			return node.Number
		}
		return NoLeader
	}
	var leaders []Leader
	for i, planned := range planLeaders(&unpinned) {
		leaders = append(leaders, Leader{Current: number(unpinned.Leases[i].Node), Desired: number(planned)})
	}
	return leaders
}

// MovePartition makes node the leader of partition and waits for the transfer. The cluster stops balancing until a node
// joins or leaves, or Rebalance is called.
func (c *Cluster) MovePartition(ctx context.Context, partition, node int32) error {
	m, nodes := c.member, c.Nodes(ctx)
	i := slices.IndexFunc(nodes, func(n NodeStatus) bool { return n.Number == node })
	switch {
	case m == nil:
		return ErrSingleNode
	case partition < 1 || partition > c.PartitionCount():
		return fmt.Errorf("there is no partition %d: they are numbered from 1 to %d", partition, c.PartitionCount())
	case i < 0:
		return fmt.Errorf("there is no node %d: GET /v2/topology lists them", node)
	case nodes[i].Unreachable:
		return fmt.Errorf("node %d at %s is unreachable", node, nodes[i].Address)
	case nodes[i].IsDraining:
		return fmt.Errorf("node %d accepts no partitions, because it is shutting down or has a disk problem", node)
	}
	if err := m.session.Leases.Pin(ctx, partition, nodes[i].ID); err != nil {
		return err
	}
	return m.awaitMoves(ctx, func() bool { return m.membership().Leases[partition-1].Node == nodes[i].ID })
}

// Rebalance undoes the effect of MovePartition and waits until the nodes lead equal shares of the partitions.
func (c *Cluster) Rebalance(ctx context.Context) error {
	if c.member == nil {
		return nil
	}
	if err := c.member.session.Leases.Unpin(ctx); err != nil {
		return err
	}
	return c.member.awaitMoves(ctx, func() bool {
		return !slices.ContainsFunc(c.Leaders(), func(l Leader) bool { return l.Current != l.Desired })
	})
}

// awaitMoves makes all nodes apply a changed plan and waits until isDone.
func (m *member) awaitMoves(ctx context.Context, isDone func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	if m.refreshAll(ctx) != nil || !m.waitUntil(ctx, isDone) {
		return errors.New("the transfer has not finished in time and continues in the background")
	}
	m.refreshPeers(ctx)
	for _, h := range m.c.partitions() { // a node has the lease a moment before it serves the partition
		if err := h.awaitLeader(ctx); err != nil {
			return err
		}
	}
	return nil
}

// awaitLeader blocks until the partition executes commands.
func (h *partitionHandle) awaitLeader(ctx context.Context) error {
	if h.c.isRecovering.Load() {
		return nil
	}
	_, err := h.Do(ctx, engine.Caller{}, &engine.Tick{})
	return err
}
