package cluster

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/service"
)

// deliveryTimeout limits one attempt to deliver messages to another node.
const deliveryTimeout = 30 * time.Second

// outboxRelay delivers the inter-partition messages of a local partition and returns the acknowledgments to it. It
// never reads the outbox, which may hold uncommitted messages, but keeps each message until it is delivered. Its queues
// grow with the outbox, which admission control bounds.
type outboxRelay struct {
	from    *partitionHandle
	senders *service.Group

	mu     sync.Mutex
	queues map[int32][]state.Outgoing // by target partition; a key exists while its sender runs
}

func newOutboxRelay(from *partitionHandle) *outboxRelay {
	return &outboxRelay{from: from, senders: service.NewGroup(), queues: map[int32][]state.Outgoing{}}
}

// send queues committed messages for delivery. It does not block. One goroutine per target preserves their order.
func (r *outboxRelay) send(messages []state.Outgoing) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, m := range messages {
		queue, hasSender := r.queues[m.To]
		r.queues[m.To] = append(queue, m)
		if !hasSender {
			r.senders.Go(func() { r.drain(r.senders.Context(), m.To) })
		}
	}
}

// drain delivers the queue of a target until it is empty. Receivers ignore the duplicates that retries cause.
func (r *outboxRelay) drain(ctx context.Context, to int32) {
	for messages := r.dequeue(to); len(messages) > 0; messages = r.dequeue(to) {
		for r.deliver(ctx, deliveryRequest{From: r.from.number, To: to, Messages: messages}) != nil {
			if !service.Sleep(ctx, pollInterval) {
				return
			}
		}
	}
}

func (r *outboxRelay) dequeue(to int32) []state.Outgoing {
	r.mu.Lock()
	defer r.mu.Unlock()
	queue := r.queues[to]
	n := deliverySize(queue)
	if r.queues[to] = queue[n:]; n == 0 {
		delete(r.queues, to)
	}
	return queue[:n]
}

// deliver makes one attempt. Messages for a partition that does not exist are returned to the sender.
func (r *outboxRelay) deliver(ctx context.Context, d deliveryRequest) error {
	sender := r.from.local.Load()
	if sender == nil {
		return partition.ErrStopped
	}
	target, err := r.from.c.handleOf(ctx, d.To)
	if err == nil {
		err = target.receive(ctx, d)
	}
	if err != nil && !errors.Is(err, errNoSuchPartition) {
		return err
	}
	for _, m := range d.Messages {
		acknowledgment := &engine.Acknowledge{To: m.To, Seq: m.Seq}
		if target == nil {
			acknowledgment.Returned = m.Payload
		}
		_ = sender.Send(acknowledgment, func(any, error) {}) // otherwise the next leader sends the message again
	}
	return nil
}

func (r *outboxRelay) close() {
	r.senders.Stop()
	r.senders.Wait()
}

// deliveryRequest carries consecutive messages from one partition to another.
type deliveryRequest struct {
	From, To int32
	Messages []state.Outgoing
}

// Limits of one deliveryRequest. A larger message is sent alone.
const (
	maxDeliveryBytes    = 4 << 20
	maxDeliveryMessages = 1000
)

// deliverySize returns how many leading messages of list fit into one deliveryRequest.
func deliverySize(list []state.Outgoing) int {
	bytes := 0
	for i, m := range list {
		if bytes += len(m.Payload); i > 0 && bytes > maxDeliveryBytes || i == maxDeliveryMessages {
			return i
		}
	}
	return len(list)
}

// receive returns nil once the partition's leader has committed all messages.
func (h *partitionHandle) receive(ctx context.Context, d deliveryRequest) error {
	local, remote := h.local.Load(), h.remote.Load()
	if local != nil || remote == nil {
		return d.commitOn(ctx, local)
	}
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	_, err := callDeliver.send(ctx, remote, d)
	return err
}

func (m *member) handleDeliver(ctx context.Context, _ int64, d deliveryRequest) (none, error) {
	return none{}, d.commitOn(ctx, m.c.localPartition(d.To))
}

// commitOn returns partition.ErrStopped if p is nil.
func (d deliveryRequest) commitOn(ctx context.Context, p *partition.Partition) error {
	if p == nil {
		return partition.ErrStopped
	}
	results := make(chan error, len(d.Messages))
	for _, m := range d.Messages {
		receive := &engine.Receive{From: d.From, Seq: m.Seq, Payload: m.Payload}
		if err := p.Send(receive, func(_ any, err error) { results <- err }); err != nil {
			return err
		}
	}
	for range d.Messages {
		select {
		case err := <-results:
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
