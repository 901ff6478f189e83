package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
)

// Names of the RPCs that the Raft leader serves.
const (
	callPeerHealth = "hear"    // returns the health of the followers
	callRemoveNode = "dismiss" // permanently removes a node
)

// ErrSingleNode is returned by MovePartition and RemoveNode without replication.
var ErrSingleNode = errors.New("this cluster has one node")

// NodeStatus describes a member from the local node's point of view.
type NodeStatus struct {
	Node
	IsLocal     bool // whether this is the local node
	Unreachable bool
	Lag         uint64  // number of Raft entries that the node lacks
	Partitions  []int32 // partitions that the node leads
}

// peerHealth is the Raft leader's view of a follower. Its field names are part of the wire format.
type peerHealth struct {
	Node   uint64
	Silent bool
	Behind uint64
}

// Nodes returns the members ordered by number, or nil for a single node.
func (c *Cluster) Nodes(ctx context.Context) []NodeStatus {
	if c.raft == nil {
		return nil
	}
	others := c.raft.fetchPeerHealth(ctx)
	var seen []NodeStatus
	for _, node := range c.raft.sortedNodes() {
		s := NodeStatus{Node: node, IsLocal: node.ID == c.raft.id}
		if at := slices.IndexFunc(others, func(h peerHealth) bool { return h.Node == node.ID }); at >= 0 {
			s.Unreachable, s.Lag = others[at].Silent, others[at].Behind
		}
		for _, handle := range c.partitions {
			if c.journal.Owner(handle.number).Node == node.ID {
				s.Partitions = append(s.Partitions, handle.number)
			}
		}
		seen = append(seen, s)
	}
	return seen
}

// fetchPeerHealth returns the Raft leader's view of the followers, or probes them directly if there is no leader.
func (n *raftNode) fetchPeerHealth(ctx context.Context) (others []peerHealth) {
	s := n.log.Load().Status()
	if s.Leader == n.id {
		for _, o := range s.Others {
			others = append(others, peerHealth{
				Node:   o.Node,
				Silent: o.Silent >= n.opts.FailureTimeout,
				Behind: s.Commit - min(o.Match, s.Commit),
			})
		}
		return others
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	if s.Leader != 0 {
		first, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		if response, err := n.peer.Call(first, n.address(s.Leader), callPeerHealth, nil); err == nil &&
			wireDecoder.Unmarshal(response, &others) == nil {
			return others
		}
	}
	return n.probePeers(ctx)
}

// probePeers checks the other nodes concurrently, since an unreachable one uses up the whole timeout.
func (n *raftNode) probePeers(ctx context.Context) []peerHealth {
	all := slices.DeleteFunc(n.sortedNodes(), func(o Node) bool { return o.ID == n.id })
	others := make([]peerHealth, len(all))
	var calls sync.WaitGroup
	for i, node := range all {
		calls.Go(func() {
			_, err := n.peer.Call(ctx, node.Address, callStatus, nil)
			others[i] = peerHealth{Node: node.ID, Silent: err != nil}
		})
	}
	calls.Wait()
	return others
}

// handlePeerHealth serves callPeerHealth.
func (n *raftNode) handlePeerHealth(ctx context.Context, _ uint64, _ []byte) ([]byte, error) {
	return wireEncoder.Marshal(n.fetchPeerHealth(ctx))
}

// nodeByNumber returns the member with the given number.
func (n *raftNode) nodeByNumber(number int32) (Node, error) {
	all := n.sortedNodes()
	if at := slices.IndexFunc(all, func(o Node) bool { return o.Number == number }); at >= 0 {
		return all[at], nil
	}
	return Node{}, fmt.Errorf("there is no node %d: GET /v2/topology lists them", number)
}

// RemoveNode permanently removes a node. It can rejoin only with an empty data directory.
func (c *Cluster) RemoveNode(ctx context.Context, node int32) error {
	if c.raft == nil {
		return ErrSingleNode
	}
	gone, err := c.raft.nodeByNumber(node)
	if err != nil {
		return err
	}
	id := binary.BigEndian.AppendUint64(nil, gone.ID)
	leader := c.raft.log.Load().Status().Leader
	if leader == 0 {
		return errNoQuorum
	}
	if leader == c.raft.id {
		_, err = c.raft.handleRemoveNode(ctx, leader, id)
		return err
	}
	_, err = c.raft.peer.Call(ctx, c.raft.address(leader), callRemoveNode, id)
	return err
}

func (n *raftNode) handleRemoveNode(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id || len(body) != 8 {
		return nil, consensus.ErrNotLeader
	}
	gone := Node{ID: binary.BigEndian.Uint64(body)}
	if gone.ID == n.id {
		return nil, errors.New("this node is the Raft leader: stop it first, then remove it")
	}
	if err := n.checkRemovable(gone.ID, log.Status()); err != nil {
		return nil, err
	}
	if err := log.Change(ctx, consensus.Member{Node: gone.ID, Role: consensus.Removed}); err != nil {
		return nil, err
	}
	return nil, n.writeNodeRow(ctx, gone, nil)
}

// checkRemovable returns an error if removing node would leave the cluster without a quorum.
func (n *raftNode) checkRemovable(node uint64, s consensus.Status) error {
	left, reached := 0, 0
	for _, voter := range s.Members.GetVoters() {
		if voter == node {
			continue
		}
		left++
		if !slices.ContainsFunc(s.Others, func(o consensus.Other) bool {
			return o.Node == voter && o.Silent >= n.opts.FailureTimeout
		}) {
			reached++
		}
	}
	switch need := n.quorum(); {
	case reached <= left/2:
		return fmt.Errorf("without it %d of %d voters would be reachable, too few for a quorum: start the unreachable "+
			"nodes, or remove them first", reached, left)
	case left < need:
		return fmt.Errorf("without it %d nodes would vote, too few for a list of %d: start the others with the shorter "+
			"list in --peers first", left, len(n.opts.Nodes))
	}
	return nil
}
