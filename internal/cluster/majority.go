package cluster

import (
	"context"
	"errors"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
)

var errTooFew = errors.New("too few nodes are reachable for a quorum: start the stopped nodes or repair the network")

// checkQuorum returns a rejection if this node has failed or the cluster has no quorum.
func (n *nodes) Majority() error {
	if err := n.Err(); errors.Is(err, ErrReopen) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node is installing a snapshot; the command was not executed. Send it again."}
	} else if errors.Is(err, ErrRemoved) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node was removed from its cluster; the command was not executed. Send it to another node."}
	} else if err != nil {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node has failed and must be restarted (see its log); the command was not executed. Send it to another node."}
	}
	if log := n.log.Load(); log != nil && log.Status().Lost {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The cluster has no quorum; " +
			"the command was not executed. Retry when more nodes are available."}
	}
	return nil
}

// ReplicationHealth returns the problem that prevents replication, if any, and whether it requires a restart.
func (c *Cluster) Connected() (problem error, restart bool) {
	if c.nodes == nil {
		return nil, false
	}
	switch err := c.nodes.Err(); {
	case err != nil:
		return err, !errors.Is(err, ErrReopen) && !errors.Is(err, ErrRemoved)
	case c.nodes.Majority() != nil:
		return errTooFew, false
	case c.nodes.misplaced.Load():
		return errMisplaced, false
	}
	return nil, false
}

// logQuorumChange logs the loss or recovery of the quorum.
func (n *nodes) sayWhetherLost(ctx context.Context, lost bool) {
	if lost == n.lost || n.removed.Load() {
		return
	}
	if !lost {
		n.lost = false
		n.c.o.Logger.Info("quorum restored")
		return
	}
	ctx, cancel := context.WithTimeout(ctx, n.o.Patience)
	defer cancel()
	var silent []string
	for _, other := range n.reach(ctx) {
		if other.Silent {
			silent = append(silent, n.address(other.Node))
		}
	}
	if n.lost = !n.c.background.IsStopping(); n.lost { // expected during shutdown
		n.c.o.Logger.Warn("quorum lost; data is safe and processing resumes when more nodes are reachable", "unreachable", strings.Join(silent, ", "))
	}
}
