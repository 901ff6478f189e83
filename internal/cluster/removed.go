package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"time"
)

// callMember asks whether the one who asks still belongs to the cluster.
const callMember = "member"

// ErrRemoved says that the others have removed this node for good, or that another took its place while it was away.
var ErrRemoved = errors.New("this node was removed from its cluster for good: start it with an empty data directory to have it join as a new one")

// doubt asks the others whether this node was removed. Nobody tells it: the log reaches members only, and without a leader it would wait for ever.
func (n *nodes) doubt(ctx context.Context) {
	if n.removed.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	so := binary.BigEndian.AppendUint64(nil, n.come.Load())
	for _, other := range n.all() {
		if other.ID == n.id {
			continue
		}
		if answer, err := n.peer.Call(ctx, n.address(other.ID), callMember, so); err == nil && string(answer) == "removed" {
			n.removed.Store(true)
			n.c.o.Logger.Error("This node takes part no longer.", "error", ErrRemoved)
			return
		}
	}
}

// tellMember answers doubt. Only who knows as much of the log as the one who asks can tell: others may not have heard yet that it joined.
func (n *nodes) tellMember(_ context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.known(from); known || len(body) != 8 || n.since.Load() == 0 || n.come.Load() < binary.BigEndian.Uint64(body) {
		return nil, nil
	}
	return []byte("removed"), nil
}
