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
type courier struct {
	c    *Cluster
	from int32

	mu    sync.Mutex
	list  []func()
	wake  chan struct{}
	far   map[int32][]state.Outgoing // queues for remote partitions; a key exists while its sender runs
	again bool                       // whether a rescan of the outbox is pending
}

func newCourier(c *Cluster, from int32) *courier {
	return &courier{c: c, from: from, wake: make(chan struct{}, 1), far: map[int32][]state.Outgoing{}}
}

// send queues committed outbox messages for delivery. It does not block.
func (k *courier) outgoing(messages []state.Outgoing) {
	for _, m := range messages {
		k.add(func() { k.deliver(m) })
	}
}

func (k *courier) add(errand func()) {
	k.mu.Lock()
	k.list = append(k.list, errand)
	k.mu.Unlock()
	select {
	case k.wake <- struct{}{}:
	default:
	}
}

// deliver submits a message to its target partition, or returns it to the sender if the target does not exist. An
// undelivered message stays in the outbox until a retry or a restart.
func (k *courier) deliver(m state.Outgoing) {
	if m.To < 1 || int(m.To) > len(k.c.partitions) {
		k.answer(&engine.Acknowledge{To: m.To, Seq: m.Seq, Returned: m.Payload})
		return
	}
	to := k.c.partitions[m.To-1].here.Load()
	if to == nil {
		k.forward(m)
		return
	}
	err := to.Send(&engine.Receive{From: k.from, Seq: m.Seq, Payload: m.Payload}, func(_ any, err error) {
		if err != nil {
			k.retry()
			return
		}
		k.add(func() { k.answer(&engine.Acknowledge{To: m.To, Seq: m.Seq}) })
	})
	if err != nil {
		k.c.o.Logger.Debug("inter-partition message delayed", "from", k.from, "to", m.To, "error", err)
		k.retry()
	}
}

// forward queues a message for a remote partition. One goroutine per target preserves the order.
func (k *courier) forward(m state.Outgoing) {
	k.mu.Lock()
	defer k.mu.Unlock()
	list, carried := k.far[m.To]
	k.far[m.To] = append(list, m)
	if !carried && !k.c.Behind(func(ctx context.Context) { k.carry(ctx, m.To) }) {
		delete(k.far, m.To)
	}
}

// drainRemote sends the messages queued for a remote partition until none are left or a request fails.
func (k *courier) carry(ctx context.Context, to int32) {
	for {
		k.mu.Lock()
		list := k.far[to]
		if len(list) == 0 {
			delete(k.far, to)
			k.mu.Unlock()
			return
		}
		portion := list[:fitting(list)]
		k.far[to] = list[len(portion):]
		k.mu.Unlock()
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		err := k.c.nodes.carry(ctx, to, letters{From: k.from, Messages: portion})
		cancel()
		if err != nil {
			k.c.o.Logger.Debug("inter-partition messages delayed", "from", k.from, "to", to, "error", err)
			k.mu.Lock()
			delete(k.far, to) // later messages must not overtake the failed ones
			k.mu.Unlock()
			k.retry()
			return
		}
		for _, m := range portion {
			k.add(func() { k.answer(&engine.Acknowledge{To: to, Seq: m.Seq}) })
		}
	}
}

// Limits of one deliveryRequest. A larger message is sent alone.
const (
	carriedBytes    = 4 << 20
	carriedMessages = 1000
)

// deliverySize returns how many leading messages of list fit into one deliveryRequest.
func fitting(list []state.Outgoing) int {
	bytes := 0
	for i, m := range list {
		if bytes += len(m.Payload); i > 0 && bytes > carriedBytes || i == carriedMessages {
			return i
		}
	}
	return len(list)
}

// retry schedules redelivery of the whole outbox; receivers ignore duplicates. It does nothing on a single node, where
// partitions never move.
func (k *courier) retry() {
	if k.c.nodes == nil {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.again {
		return
	}
	k.again = k.c.Behind(func(ctx context.Context) {
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
		}
		k.mu.Lock()
		k.again = false
		k.mu.Unlock()
		if k.c.partitions[k.from-1].here.Load() != nil {
			_ = k.c.journal.View(k.from, func(tx *state.Tx) { k.outgoing(tx.Outbox.Pending()) }) // Err reports failures
		}
	})
}

func (k *courier) answer(c *engine.Acknowledge) {
	if from := k.c.partitions[k.from-1].here.Load(); from != nil { // otherwise the new leader resends
		_ = from.Send(c, func(any, error) {})
	}
}

// run executes queued deliveries and acknowledgments in order until the node has closed its partitions.
func (k *courier) run() {
	for {
		select {
		case <-k.wake:
		case <-k.c.relayGroup.Stopping():
			return
		}
		k.mu.Lock()
		tasks := k.list
		k.list = nil
		k.mu.Unlock()
		for _, task := range tasks {
			task()
		}
	}
}
