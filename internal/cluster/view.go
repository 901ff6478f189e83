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

// What nodes ask of the leader.
const (
	callHear    = "hear"    // what do you know of the others?
	callDismiss = "dismiss" // remove a node for good
)

// ErrNotSeveral is what Move and Dismiss say where there is one node.
var ErrNotSeveral = errors.New("this cluster has one node")

// Seen is a node as this one sees it.
type Seen struct {
	Node
	Here       bool    // it is this one
	Silent     bool    // nobody hears it
	Behind     uint64  // entries of the log that it lacks
	Partitions []int32 // for which it decides
}

// heard is what the leader knows of another node.
type heard struct {
	Node   uint64
	Silent bool
	Behind uint64
}

// Nodes lists the nodes by their numbers; nil: this one is the cluster.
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

// hear asks the leader of the others. Without one, those are silent that this node does not reach itself.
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

// reach asks all others at once whether they are there: one that is silent takes all the time there is.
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

// tellHeard answers the others.
func (n *nodes) tellHeard(ctx context.Context, _ uint64, _ []byte) ([]byte, error) {
	return writing.Marshal(n.hear(ctx))
}

// numbered finds a node by its number.
func (n *nodes) numbered(number int32) (Node, error) {
	all := n.all()
	if at := slices.IndexFunc(all, func(o Node) bool { return o.Number == number }); at >= 0 {
		return all[at], nil
	}
	return Node{}, fmt.Errorf("there is no node %d: GET /v2/topology lists them", number)
}

// Dismiss removes a node for good. Started again, it has to join as a new one, with an empty data folder.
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
		return nil, errors.New("this node leads the others: stop it first, then remove it")
	}
	if err := n.spares(gone.ID, log.Status()); err != nil {
		return nil, err
	}
	if err := log.Change(ctx, consensus.Member{Node: gone.ID, Role: consensus.Removed}); err != nil {
		return nil, err
	}
	return nil, n.enter(ctx, gone, nil)
}

// spares says why the others could decide nothing without a node; nil: they can.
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
		return fmt.Errorf("without it %d of %d nodes that vote would be reached, too few to decide anything: start those that are silent, or remove them first", reached, left)
	case left < need:
		return fmt.Errorf("without it %d nodes would vote, too few for a list of %d: start the others with the shorter list in --peers first", left, len(n.o.Nodes))
	}
	return nil
}
