package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"time"
)

// callMember is the RPC that checks whether the sender is still a member.
const callMember = "member"

// ErrRemoved means that this node was permanently removed or replaced.
var ErrRemoved = errors.New(
	"this node was removed from its cluster: start it with an empty data directory to have it join as a new one")

// checkRemoved queries the peers for this node's membership, because a removed node no longer receives the Raft log.
func (n *raftNode) checkRemoved(ctx context.Context) {
	if n.removed.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	applied := binary.BigEndian.AppendUint64(nil, n.applied.Load())
	for _, other := range n.sortedNodes() {
		if other.ID == n.id {
			continue
		}
		if response, err := n.peer.Call(ctx, n.address(other.ID), callMember, applied); err == nil &&
			string(response) == "removed" {
			n.removed.Store(true)
			n.c.opts.Logger.Error("this node is no longer a cluster member", "error", ErrRemoved)
			return
		}
	}
}

// handleMemberCheck serves callMember. It confirms a removal only if this node has applied at least as much as the
// sender; otherwise it may have missed the join.
func (n *raftNode) handleMemberCheck(_ context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.nodeByID(from); known || len(body) != 8 || n.startIndex.Load() == 0 ||
		n.applied.Load() < binary.BigEndian.Uint64(body) {
		return nil, nil
	}
	return []byte("removed"), nil
}
