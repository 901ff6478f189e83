package consensus

import (
	"fmt"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// What waits for the loop is bounded. Messages above are dropped, as a network would; proposals are refused.
const (
	maxWaitingMessages  = 128 << 20 // bytes
	maxWaitingProposals = 64 << 20
)

// inbox is what others want from the loop.
type inbox struct {
	signal chan struct{}

	mu    sync.Mutex
	queue waiting
}

type waiting struct {
	messages                     []*raftpb.Message
	proposals                    [][]byte
	calls                        []func(*core)
	messageBytes, proposalsBytes int
}

func (in *inbox) wake() {
	select {
	case in.signal <- struct{}{}:
	default:
	}
}

func (in *inbox) message(m *raftpb.Message) {
	size := 256
	for _, e := range m.GetEntries() {
		size += len(e.GetData()) + entryOverhead
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.queue.messageBytes > 0 && in.queue.messageBytes+size > maxWaitingMessages {
		return
	}
	in.queue.messages = append(in.queue.messages, m)
	in.queue.messageBytes += size
	in.wake()
}

func (in *inbox) propose(data []byte) error {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.queue.proposalsBytes > 0 && in.queue.proposalsBytes+len(data) > maxWaitingProposals {
		return ErrBusy
	}
	in.queue.proposals = append(in.queue.proposals, data)
	in.queue.proposalsBytes += len(data) + entryOverhead
	in.wake()
	return nil
}

func (in *inbox) do(call func(*core)) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.queue.calls = append(in.queue.calls, call)
	in.wake()
}

func (in *inbox) take() waiting {
	in.mu.Lock()
	defer in.mu.Unlock()
	q := in.queue
	in.queue = waiting{}
	return q
}

// lead is raft's loop. What came in meanwhile is one turn, and so one write.
func (c *Consensus) lead() {
	defer c.stop()
	ticks := time.NewTicker(c.o.Patience / electionTicks)
	defer ticks.Stop()
	for {
		tick := false
		select {
		case <-c.ctx.Done():
			return
		case <-c.in.signal:
		case <-ticks.C:
			tick = true
		}
		if err := c.turn(c.in.take(), tick); err != nil {
			c.fail(err)
			return
		}
		c.publish()
	}
}

// turn lets raft do one. A panic is raft's or the store's way to say that it cannot go on.
func (c *Consensus) turn(w waiting, tick bool) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the cluster's log: %v", cause)
		}
	}()
	for _, m := range w.messages {
		c.core.step(m)
	}
	c.core.propose(w.proposals)
	for _, call := range w.calls {
		call(c.core)
	}
	if tick {
		if err := c.core.tick(); err != nil {
			return err
		}
	}
	return c.core.flush()
}

// apply gives the state what is committed, beside the loop, so that a slow state stops no heartbeats.
func (c *Consensus) apply() {
	defer c.stop()
	for c.ctx.Err() == nil {
		worked, err := c.core.applier.work(c.ctx)
		if err != nil {
			c.fail(err)
			return
		}
		if worked {
			continue
		}
		select {
		case <-c.ctx.Done():
		case <-c.core.applier.news:
		}
	}
}

func (c *Consensus) fail(err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err == nil {
		c.err = err
		c.o.Logger.Error("this node leaves the cluster's work, and must be started again", "error", err)
	}
	c.tell()
}

// tell wakes who waits for news; c.mu is held.
func (c *Consensus) tell() {
	close(c.news)
	c.news = make(chan struct{})
}
