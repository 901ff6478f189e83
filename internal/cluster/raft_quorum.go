package cluster

import (
	"context"
	"errors"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
)

var errNoQuorum = errors.New("too few nodes are reachable for a quorum: start the stopped nodes or repair the network")

// checkQuorum returns a rejection if this node has failed or the cluster has no quorum.
func (n *raftNode) checkQuorum() error {
	if err := n.Err(); errors.Is(err, ErrReopen) {
		return &engine.Rejection{
			Code:    engine.ResourceExhausted,
			Message: "This node is installing a snapshot; the command was not executed. Send it again.",
		}
	} else if errors.Is(err, ErrRemoved) {
		return &engine.Rejection{
			Code:    engine.ResourceExhausted,
			Message: "This node was removed from its cluster; the command was not executed. Send it to another node.",
		}
	} else if err != nil {
		return &engine.Rejection{
			Code: engine.ResourceExhausted,
			Message: "This node has failed and must be restarted (see its log); the command was not executed. " +
				"Send it to another node.",
		}
	}
	if log := n.log.Load(); log != nil && log.Status().Lost {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The cluster has no quorum; " +
			"the command was not executed. Retry when more nodes are available."}
	}
	return nil
}

// ReplicationHealth returns the problem that prevents replication, if any, and whether it requires a restart.
func (c *Cluster) ReplicationHealth() (problem error, restart bool) {
	if c.raft == nil {
		return nil, false
	}
	switch err := c.raft.Err(); {
	case err != nil:
		return err, !errors.Is(err, ErrReopen) && !errors.Is(err, ErrRemoved)
	case c.raft.checkQuorum() != nil:
		return errNoQuorum, false
	case c.raft.addressConflict.Load():
		return errAddressConflict, false
	}
	return nil, false
}

// logQuorumChange logs the loss or recovery of the quorum.
func (n *raftNode) logQuorumChange(ctx context.Context, lost bool) {
	if lost == n.quorumLost || n.removed.Load() {
		return
	}
	if !lost {
		n.quorumLost = false
		n.c.opts.Logger.Info("quorum restored")
		return
	}
	ctx, cancel := context.WithTimeout(ctx, n.opts.FailureTimeout)
	defer cancel()
	var silent []string
	for _, other := range n.probePeers(ctx) {
		if other.Silent {
			silent = append(silent, n.address(other.Node))
		}
	}
	if n.quorumLost = !n.c.background.IsStopping(); n.quorumLost { // expected during shutdown
		n.c.opts.Logger.Warn("quorum lost; data is safe and processing resumes when more nodes are reachable", "unreachable",
			strings.Join(silent, ", "))
	}
}
