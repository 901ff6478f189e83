package cluster

import (
	"context"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// courier carries one partition's messages to the others and brings the confirmations back. Its list is as long as the
// partition's outbox, which the limiter bounds with the commands that fill it.
type courier struct {
	c    *Cluster
	from int32

	mu     sync.Mutex
	list   []func()
	wake   chan struct{}
	closed bool
	far    map[int32][]state.Outgoing // for partitions of other nodes; there while somebody carries them
	again  bool                       // the outbox will be looked through once more
}

func newCourier(c *Cluster, from int32) *courier {
	return &courier{c: c, from: from, wake: make(chan struct{}, 1), far: map[int32][]state.Outgoing{}}
}

// outgoing takes messages that are durable in the partition's outbox.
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

// deliver gives a message to its partition, or back to the sender when there is none of that number. What fails is delivered again after the next
// start, or soon where the partition may be on another node then: it is in the outbox.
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
		k.c.o.Logger.Debug("message between partitions waits", "from", k.from, "to", m.To, "error", err)
		k.retry()
	}
}

// forward takes a message for a partition of another node. One goroutine for each such partition carries what has gathered, so that they arrive
// in order.
func (k *courier) forward(m state.Outgoing) {
	k.mu.Lock()
	defer k.mu.Unlock()
	list, carried := k.far[m.To]
	k.far[m.To] = append(list, m)
	if !carried && !k.c.Behind(func(ctx context.Context) { k.carry(ctx, m.To) }) {
		delete(k.far, m.To)
	}
}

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
			k.c.o.Logger.Debug("messages between partitions wait", "from", k.from, "to", to, "error", err)
			k.mu.Lock()
			delete(k.far, to) // those behind them would arrive before them
			k.mu.Unlock()
			k.retry()
			return
		}
		for _, m := range portion {
			k.add(func() { k.answer(&engine.Acknowledge{To: to, Seq: m.Seq}) })
		}
	}
}

// What is carried to another node at once, but for a message that is larger by itself.
const (
	carriedBytes    = 4 << 20
	carriedMessages = 1000
)

// fitting is how many of the first messages are carried at once.
func fitting(list []state.Outgoing) int {
	bytes := 0
	for i, m := range list {
		if bytes += len(m.Payload); i > 0 && bytes > carriedBytes || i == carriedMessages {
			return i
		}
	}
	return len(list)
}

// retry looks through the outbox once more after a pause, where partitions move between nodes: what was taken twice counts once.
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
			_ = k.c.journal.View(k.from, func(tx *state.Tx) { k.outgoing(tx.Outbox.Pending()) }) // a store that fails says so elsewhere
		}
	})
}

func (k *courier) answer(c *engine.Acknowledge) {
	if from := k.c.partitions[k.from-1].here.Load(); from != nil { // else who decides for it now asks again
		_ = from.Send(c, func(any, error) {})
	}
}

func (k *courier) run() {
	for range k.wake {
		for {
			k.mu.Lock()
			list := k.list
			k.list = nil
			k.mu.Unlock()
			if len(list) == 0 {
				break
			}
			for _, errand := range list {
				errand()
			}
		}
		k.mu.Lock()
		closed := k.closed
		k.mu.Unlock()
		if closed {
			return
		}
	}
}

func (k *courier) close() {
	k.mu.Lock()
	k.closed = true
	k.mu.Unlock()
	select {
	case k.wake <- struct{}{}:
	default:
	}
}
