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
	callHear    = "hear"    // returns the health of the followers
	callDismiss = "dismiss" // permanently removes a node
)

// ErrSingleNode is returned by MovePartition and RemoveNode without replication.
var ErrNotSeveral = errors.New("this cluster has one node")

// NodeStatus describes a member from the local node's point of view.
type Seen struct {
	Node
	Here       bool // whether this is the local node
	Silent     bool
	Behind     uint64  // number of Raft entries that the node lacks
	Partitions []int32 // partitions that the node leads
}

// peerHealth is the Raft leader's view of a follower. Its field names are part of the wire format.
type heard struct {
	Node   uint64
	Silent bool
	Behind uint64
}

// Nodes returns the members ordered by number, or nil for a single node.
func (c *Cluster) Nodes(ctx context.Context) []Seen {
	if c.nodes == nil {
		return nil
	}
	others := c.nodes.hear(ctx)
	var seen []Seen
	for _, node := range c.nodes.all() {
		s := Seen{Node: node, Here: node.ID == c.nodes.id}
		if at := slices.IndexFunc(others, func(h heard) bool { return h.Node == node.ID }); at >= 0 {
			s.Silent, s.Behind = others[at].Silent, others[at].Behind
		}
		for _, seat := range c.partitions {
			if c.journal.Owner(seat.number).Node == node.ID {
				s.Partitions = append(s.Partitions, seat.number)
			}
		}
		seen = append(seen, s)
	}
	return seen
}

// fetchPeerHealth returns the Raft leader's view of the followers, or probes them directly if there is no leader.
func (n *nodes) hear(ctx context.Context) (others []heard) {
	s := n.log.Load().Status()
	if s.Leader == n.id {
		for _, o := range s.Others {
			others = append(others, heard{Node: o.Node, Silent: o.Silent >= n.o.Patience, Behind: s.Commit - min(o.Match, s.Commit)})
		}
		return others
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	if s.Leader != 0 {
		first, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		if answer, err := n.peer.Call(first, n.address(s.Leader), callHear, nil); err == nil && reading.Unmarshal(answer, &others) == nil {
			return others
		}
	}
	return n.reach(ctx)
}

// probePeers checks the other nodes concurrently, since an unreachable one uses up the whole timeout.
func (n *nodes) reach(ctx context.Context) []heard {
	all := slices.DeleteFunc(n.all(), func(o Node) bool { return o.ID == n.id })
	others := make([]heard, len(all))
	var calls sync.WaitGroup
	for i, node := range all {
		calls.Go(func() {
			_, err := n.peer.Call(ctx, node.Address, callHello, nil)
			others[i] = heard{Node: node.ID, Silent: err != nil}
		})
	}
	calls.Wait()
	return others
}

// handlePeerHealth serves callPeerHealth.
func (n *nodes) tellHeard(ctx context.Context, _ uint64, _ []byte) ([]byte, error) {
	return writing.Marshal(n.hear(ctx))
}

// nodeByNumber returns the member with the given number.
func (n *nodes) numbered(number int32) (Node, error) {
	all := n.all()
	if at := slices.IndexFunc(all, func(o Node) bool { return o.Number == number }); at >= 0 {
		return all[at], nil
	}
	return Node{}, fmt.Errorf("there is no node %d: GET /v2/topology lists them", number)
}

// RemoveNode permanently removes a node. It can rejoin only with an empty data directory.
func (c *Cluster) Dismiss(ctx context.Context, node int32) error {
	if c.nodes == nil {
		return ErrNotSeveral
	}
	gone, err := c.nodes.numbered(node)
	if err != nil {
		return err
	}
	id := binary.BigEndian.AppendUint64(nil, gone.ID)
	leader := c.nodes.log.Load().Status().Leader
	if leader == 0 {
		return errTooFew
	}
	if leader == c.nodes.id {
		_, err = c.nodes.dismiss(ctx, leader, id)
		return err
	}
	_, err = c.nodes.peer.Call(ctx, c.nodes.address(leader), callDismiss, id)
	return err
}

func (n *nodes) dismiss(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id || len(body) != 8 {
		return nil, consensus.ErrNotLeader
	}
	gone := Node{ID: binary.BigEndian.Uint64(body)}
	if gone.ID == n.id {
		return nil, errors.New("this node is the Raft leader: stop it first, then remove it")
	}
	if err := n.spares(gone.ID, log.Status()); err != nil {
		return nil, err
	}
	if err := log.Change(ctx, consensus.Member{Node: gone.ID, Role: consensus.Removed}); err != nil {
		return nil, err
	}
	return nil, n.enter(ctx, gone, nil)
}

// checkRemovable returns an error if removing node would leave the cluster without a quorum.
func (n *nodes) spares(node uint64, s consensus.Status) error {
	left, reached := 0, 0
	for _, voter := range s.Members.GetVoters() {
		if voter == node {
			continue
		}
		left++
		if !slices.ContainsFunc(s.Others, func(o consensus.Other) bool { return o.Node == voter && o.Silent >= n.o.Patience }) {
			reached++
		}
	}
	switch need := n.quorum(); {
	case reached <= left/2:
		return fmt.Errorf("without it %d of %d voters would be reachable, too few for a quorum: start the unreachable nodes, or remove them first", reached, left)
	case left < need:
		return fmt.Errorf("without it %d nodes would vote, too few for a list of %d: start the others with the shorter list in --peers first", left, len(n.o.Nodes))
	}
	return nil
}
