package cluster

import (
	"context"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// outboxRelay delivers one partition's inter-partition messages and returns the acknowledgments to it. Its queue grows
// with the outbox, which admission control bounds.
type outboxRelay struct {
	c    *Cluster
	from int32

	mu           sync.Mutex
	tasks        []func()
	wake         chan struct{}
	remote       map[int32][]state.Outgoing // queues for remote partitions; a key exists while its sender runs
	retryPending bool                       // whether a rescan of the outbox is pending
}

func newOutboxRelay(c *Cluster, from int32) *outboxRelay {
	return &outboxRelay{c: c, from: from, wake: make(chan struct{}, 1), remote: map[int32][]state.Outgoing{}}
}

// send queues committed outbox messages for delivery. It does not block.
func (r *outboxRelay) send(messages []state.Outgoing) {
	for _, m := range messages {
		r.enqueue(func() { r.deliver(m) })
	}
}

func (r *outboxRelay) enqueue(task func()) {
	r.mu.Lock()
	r.tasks = append(r.tasks, task)
	r.mu.Unlock()
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// deliver submits a message to its target partition, or returns it to the sender if the target does not exist. An
// undelivered message stays in the outbox until a retry or a restart.
func (r *outboxRelay) deliver(m state.Outgoing) {
	if m.To < 1 || int(m.To) > len(r.c.partitions) {
		r.acknowledge(&engine.Acknowledge{To: m.To, Seq: m.Seq, Returned: m.Payload})
		return
	}
	to := r.c.partitions[m.To-1].local.Load()
	if to == nil {
		r.forward(m)
		return
	}
	err := to.Send(&engine.Receive{From: r.from, Seq: m.Seq, Payload: m.Payload}, func(_ any, err error) {
		if err != nil {
			r.retry()
			return
		}
		r.enqueue(func() { r.acknowledge(&engine.Acknowledge{To: m.To, Seq: m.Seq}) })
	})
	if err != nil {
		r.c.opts.Logger.Debug("inter-partition message delayed", "from", r.from, "to", m.To, "error", err)
		r.retry()
	}
}

// forward queues a message for a remote partition. One goroutine per target preserves the order.
func (r *outboxRelay) forward(m state.Outgoing) {
	r.mu.Lock()
	defer r.mu.Unlock()
	list, sending := r.remote[m.To]
	r.remote[m.To] = append(list, m)
	if !sending && !r.c.RunInBackground(func(ctx context.Context) { r.drainRemote(ctx, m.To) }) {
		delete(r.remote, m.To)
	}
}

// drainRemote sends the messages queued for a remote partition until none are left or a request fails.
func (r *outboxRelay) drainRemote(ctx context.Context, to int32) {
	for {
		r.mu.Lock()
		list := r.remote[to]
		if len(list) == 0 {
			delete(r.remote, to)
			r.mu.Unlock()
			return
		}
		chunk := list[:deliverySize(list)]
		r.remote[to] = list[len(chunk):]
		r.mu.Unlock()
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		err := r.c.raft.sendMessages(ctx, to, deliveryRequest{From: r.from, Messages: chunk})
		cancel()
		if err != nil {
			r.c.opts.Logger.Debug("inter-partition messages delayed", "from", r.from, "to", to, "error", err)
			r.mu.Lock()
			delete(r.remote, to) // later messages must not overtake the failed ones
			r.mu.Unlock()
			r.retry()
			return
		}
		for _, m := range chunk {
			r.enqueue(func() { r.acknowledge(&engine.Acknowledge{To: to, Seq: m.Seq}) })
		}
	}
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

// retry schedules redelivery of the whole outbox; receivers ignore duplicates. It does nothing on a single node, where
// partitions never move.
func (r *outboxRelay) retry() {
	if r.c.raft == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.retryPending {
		return
	}
	r.retryPending = r.c.RunInBackground(func(ctx context.Context) {
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
		}
		r.mu.Lock()
		r.retryPending = false
		r.mu.Unlock()
		if r.c.partitions[r.from-1].local.Load() != nil {
			_ = r.c.journal.View(r.from, func(tx *state.Tx) { r.send(tx.Outbox.Pending()) }) // Err reports failures
		}
	})
}

func (r *outboxRelay) acknowledge(c *engine.Acknowledge) {
	if from := r.c.partitions[r.from-1].local.Load(); from != nil { // otherwise the new leader resends
		_ = from.Send(c, func(any, error) {})
	}
}

// run executes queued deliveries and acknowledgments in order until the node has closed its partitions.
func (r *outboxRelay) run() {
	for {
		select {
		case <-r.wake:
		case <-r.c.relayGroup.Stopping():
			return
		}
		r.mu.Lock()
		tasks := r.tasks
		r.tasks = nil
		r.mu.Unlock()
		for _, task := range tasks {
			task()
		}
	}
}
