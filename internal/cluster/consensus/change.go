package consensus

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// Role is what a node is in a cluster.
type Role int

const (
	Removed Role = iota // for good: its id is never used again
	Learner             // has the log, and does not vote
	Voter
)

// Member is what a node is to be.
type Member struct {
	Node uint64
	Role Role
}

// Change gives nodes their roles, several in one step, and returns when these count. It is for the leader only, and not
// about the leader itself: that has to give the leadership away first. A node that is new should be a learner until it
// has caught up, as a voter without the log counts for a majority and cannot help it.
func (c *Consensus) Change(ctx context.Context, members ...Member) error {
	select {
	case c.changing <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-c.changing }()
	for {
		news, reached := c.Leading(), make(chan error, 1)
		c.in.do(func(core *core) { reached <- core.change(members) })
		select {
		case err := <-reached:
			if !errors.Is(err, errChanging) {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		case <-c.ctx.Done():
			return ErrClosed
		}
		select {
		case <-news:
		case <-time.After(c.o.Patience): // the proposal may have been dropped
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

var errChanging = errors.New("the members are being changed")

// change proposes what is missing; nil: nothing is. Raft drops it while another change is under way, so it is called
// again.
func (c *core) change(members []Member) error {
	if !c.leads() || c.role(c.node) != Voter { // one that was removed leads until another does
		return ErrNotLeader
	}
	if len(c.members.VotersOutgoing) > 0 {
		return errChanging
	}
	change := &raftpb.ConfChangeV2{}
	for _, m := range members {
		if c.role(m.Node) == m.Role {
			continue
		}
		if m.Node == c.node {
			return fmt.Errorf("node %x leads the cluster, and cannot remove itself: transfer the leadership first", m.Node)
		}
		kind := map[Role]raftpb.ConfChangeType{
			Removed: raftpb.ConfChangeRemoveNode,
			Learner: raftpb.ConfChangeAddLearnerNode,
			Voter:   raftpb.ConfChangeAddNode,
		}[m.Role]
		change.Changes = append(change.Changes, &raftpb.ConfChangeSingle{Type: kind.Enum(), NodeId: &m.Node})
	}
	if len(change.Changes) == 0 {
		return nil
	}
	// Raft would take what cannot be applied, and panic on all nodes.
	if _, err := changed(c.members, change); err != nil {
		return fmt.Errorf("change the cluster's members: %w", err)
	}
	if err := c.raft.ProposeConfChange(change); err != nil {
		return errChanging
	}
	return errChanging
}

func (c *core) role(node uint64) Role {
	switch {
	case slices.Contains(c.members.Voters, node):
		return Voter
	case slices.Contains(c.members.Learners, node):
		return Learner
	}
	return Removed
}
