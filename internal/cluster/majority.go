package cluster

import (
	"context"
	"errors"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
)

var errTooFew = errors.New("too few nodes reach each other to decide anything: start those that are silent, or mend the network between them")

// Majority says why the cluster cannot decide anything at present; nil: it can.
func (n *nodes) Majority() error {
	if err := n.Err(); errors.Is(err, ErrReopen) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node is being brought up to the others; the command was not executed. Send it again."}
	} else if errors.Is(err, ErrRemoved) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node was removed from its cluster; the command was not executed. Send it to another node."}
	} else if err != nil {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node has failed and must be started again, its log tells why; the command was not executed. Send it to another node."}
	}
	if log := n.log.Load(); log != nil && log.Status().Lost {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "Too few nodes of the cluster reach each other to decide anything; " +
			"the command was not executed. Send it again when more of them are back."}
	}
	return nil
}

// Connected says why a node of several does not take part in their work at present, nil where it does or is alone, and whether only a restart mends that.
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

// sayWhetherLost tells the log when too few nodes reach each other, with those that this one misses, and when enough do again.
func (n *nodes) sayWhetherLost(ctx context.Context, lost bool) {
	if lost == n.lost || n.removed.Load() {
		return
	}
	if !lost {
		n.lost = false
		n.c.o.Logger.Info("Enough nodes reach each other again: the cluster goes on.")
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
	if n.lost = !n.c.background.IsStopping(); n.lost { // one that stops misses nobody
		n.c.o.Logger.Warn("Too few nodes reach each other to decide anything. Nothing is lost, and the cluster goes on once more of them are back.", "silent", strings.Join(silent, ", "))
	}
}
