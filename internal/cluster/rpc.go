package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Names of the RPCs between nodes.
const (
	callStatus     = "hello"   // returns the node's status
	callJoin       = "join"    // adds the sender to the cluster
	callUpdateNode = "moved"   // updates the address of a member
	callDrain      = "leave"   // moves partitions off a sender that is stopping or low on disk space
	callCommand    = "command" // executes a command on a partition
	callDeliver    = "letters" // delivers inter-partition messages
)

// forwardCommand executes a command on a partition that another node leads.
func (n *raftNode) forwardCommand(
	ctx context.Context, node uint64, number int32, principal identity.Principal, cmd engine.Command,
) (any, error) {
	name, bytes, err := encodeValue(commandTypes, cmd)
	if err != nil {
		return nil, err
	}
	body, err := wireEncoder.Marshal(commandRequest{Partition: number, Caller: principal, Name: name, Command: bytes})
	if err != nil {
		return nil, err
	}
	response, err := n.call(ctx, node, callCommand, body)
	if err != nil {
		return nil, err
	}
	return decodeResponse(response)
}

// call performs an RPC. It returns partition.ErrStopped if the request was never sent, and a DeadlineExceeded rejection
// if the outcome is unknown.
func (n *raftNode) call(ctx context.Context, node uint64, name string, body []byte) ([]byte, error) {
	response, err := n.peer.Call(ctx, n.address(node), name, body)
	refusal := (*peer.Refusal)(nil)
	switch {
	case err == nil:
		return response, nil
	case errors.Is(err, peer.ErrUnreachable):
		return nil, partition.ErrStopped
	case errors.As(err, &refusal):
		return nil, fmt.Errorf("request failed on another node: %w", err)
	}
	return nil, &engine.Rejection{
		Code: engine.DeadlineExceeded,
		Message: "The partition leader did not respond in time. " +
			"The command may have been executed: check the result before sending it again.",
	}
}

// handleCommand executes a command forwarded by another node.
func (n *raftNode) handleCommand(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.nodeByID(from); !known { // the sender was removed, or its join is not applied here yet
		return encodeResponse(nil, partition.ErrStopped)
	}
	var a commandRequest
	if err := wireDecoder.Unmarshal(body, &a); err != nil {
		return nil, err
	}
	cmd, err := decodeValue(commandTypes, a.Name, a.Command)
	if rejection := (*engine.Rejection)(nil); errors.As(err, &rejection) {
		return encodeResponse(nil, rejection)
	}
	if err != nil {
		return nil, err
	}
	p := n.localPartition(a.Partition)
	if p == nil {
		return encodeResponse(nil, partition.ErrStopped)
	}
	return encodeResponse(p.Do(ctx, engine.Caller{Principal: a.Caller, Access: n.c.Access(a.Caller)},
		cmd.(engine.Command)))
}

// localPartition returns the partition if this node leads it, and nil otherwise.
func (n *raftNode) localPartition(number int32) *partition.Partition {
	if number < 1 || int(number) > len(n.c.partitions) {
		return nil
	}
	return n.c.partitions[number-1].local.Load()
}

// deliveryRequest carries inter-partition messages from one partition to another.
type deliveryRequest struct {
	From     int32
	Messages []state.Outgoing
}

// sendMessages delivers messages to a remote partition. It returns nil only if all were accepted.
func (n *raftNode) sendMessages(ctx context.Context, to int32, l deliveryRequest) error {
	body, err := wireEncoder.Marshal(l)
	if err != nil {
		return err
	}
	owner := n.c.journal.Owner(to).Node
	if owner == 0 || owner == n.id {
		return partition.ErrStopped
	}
	_, err = n.call(ctx, owner, callDeliver, body)
	return err
}

// handleMessages delivers messages from another node and waits until they are committed.
func (n *raftNode) handleMessages(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	var l deliveryRequest
	if err := wireDecoder.Unmarshal(body, &l); err != nil {
		return nil, err
	}
	taken := make(chan error, len(l.Messages))
	for _, m := range l.Messages {
		p := n.localPartition(m.To)
		if p == nil {
			return nil, partition.ErrStopped
		}
		if err := p.Send(&engine.Receive{From: l.From, Seq: m.Seq, Payload: m.Payload},
			func(_ any, err error) { taken <- err }); err != nil {
			return nil, err
		}
	}
	for range l.Messages {
		select {
		case err := <-taken:
			if err != nil {
				return nil, err
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, nil
}
