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
	callHello   = "hello"   // returns the node's status
	callJoin    = "join"    // adds the sender to the cluster
	callMoved   = "moved"   // updates the address of a member
	callLeave   = "leave"   // moves partitions off a sender that is stopping or low on disk space
	callCommand = "command" // executes a command on a partition
	callLetters = "letters" // delivers inter-partition messages
)

// forwardCommand executes a command on a partition that another node leads.
func (n *nodes) ask(ctx context.Context, node uint64, number int32, who identity.Principal, cmd engine.Command) (any, error) {
	name, bytes, err := encodeValue(commandTypes, cmd)
	if err != nil {
		return nil, err
	}
	body, err := writing.Marshal(asked{Partition: number, Caller: who, Name: name, Command: bytes})
	if err != nil {
		return nil, err
	}
	answer, err := n.call(ctx, node, callCommand, body)
	if err != nil {
		return nil, err
	}
	return unpackAnswer(answer)
}

// call performs an RPC. It returns partition.ErrStopped if the request was never sent, and a DeadlineExceeded rejection
// if the outcome is unknown.
func (n *nodes) call(ctx context.Context, node uint64, name string, body []byte) ([]byte, error) {
	answer, err := n.peer.Call(ctx, n.address(node), name, body)
	refusal := (*peer.Refusal)(nil)
	switch {
	case err == nil:
		return answer, nil
	case errors.Is(err, peer.ErrUnreachable):
		return nil, partition.ErrStopped
	case errors.As(err, &refusal):
		return nil, fmt.Errorf("request failed on another node: %w", err)
	}
	return nil, &engine.Rejection{Code: engine.DeadlineExceeded, Message: "The partition leader did not respond in time. " +
		"The command may have been executed: check the result before sending it again."}
}

// handleCommand executes a command forwarded by another node.
func (n *nodes) command(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.known(from); !known { // the sender was removed, or its join is not applied here yet
		return packAnswer(nil, partition.ErrStopped)
	}
	var a asked
	if err := reading.Unmarshal(body, &a); err != nil {
		return nil, err
	}
	cmd, err := decodeValue(commandTypes, a.Name, a.Command)
	if refused := (*engine.Rejection)(nil); errors.As(err, &refused) {
		return packAnswer(nil, refused)
	}
	if err != nil {
		return nil, err
	}
	p := n.here(a.Partition)
	if p == nil {
		return packAnswer(nil, partition.ErrStopped)
	}
	return packAnswer(p.Do(ctx, engine.Caller{Principal: a.Caller, Access: n.c.Access(a.Caller)}, cmd.(engine.Command)))
}

// localPartition returns the partition if this node leads it, and nil otherwise.
func (n *nodes) here(number int32) *partition.Partition {
	if number < 1 || int(number) > len(n.c.partitions) {
		return nil
	}
	return n.c.partitions[number-1].here.Load()
}

// deliveryRequest carries inter-partition messages from one partition to another.
type letters struct {
	From     int32
	Messages []state.Outgoing
}

// sendMessages delivers messages to a remote partition. It returns nil only if all were accepted.
func (n *nodes) carry(ctx context.Context, to int32, l letters) error {
	body, err := writing.Marshal(l)
	if err != nil {
		return err
	}
	owner := n.c.journal.Owner(to).Node
	if owner == 0 || owner == n.id {
		return partition.ErrStopped
	}
	_, err = n.call(ctx, owner, callLetters, body)
	return err
}

// handleMessages delivers messages from another node and waits until they are committed.
func (n *nodes) take(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	var l letters
	if err := reading.Unmarshal(body, &l); err != nil {
		return nil, err
	}
	taken := make(chan error, len(l.Messages))
	for _, m := range l.Messages {
		p := n.here(m.To)
		if p == nil {
			return nil, partition.ErrStopped
		}
		if err := p.Send(&engine.Receive{From: l.From, Seq: m.Seq, Payload: m.Payload}, func(_ any, err error) { taken <- err }); err != nil {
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
