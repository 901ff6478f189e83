package peer

import (
	"context"
	"net"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
)

// maxCallers bounds the addresses that are remembered. Forgetting one that is in use costs a connection.
const maxCallers = 256

// A caller has the connection for all calls to one address, and makes it when it is needed.
type caller struct {
	p       *Peer
	address string
	mu      sync.Mutex
	last    *attempt
}

// An attempt to connect is shared by all who want to.
type attempt struct {
	done  chan struct{} // closed when the rest is there
	calls *calls
	err   error
	until time.Time // a failure speaks for all calls up to then
}

func (p *Peer) caller(address string) *caller {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.callers[address]
	if c == nil {
		for a := range p.callers {
			if len(p.callers) < maxCallers {
				break
			}
			delete(p.callers, a)
		}
		c = &caller{p: p, address: address}
		p.callers[address] = c
	}
	return c
}

// connect gives the connection that there is, or waits for one.
func (c *caller) connect(ctx context.Context) (*calls, error) {
	c.mu.Lock()
	a := c.last
	if a == nil || a.isOver() {
		a = &attempt{done: make(chan struct{})}
		if !c.p.start(func() { c.try(a) }) {
			c.mu.Unlock()
			return nil, net.ErrClosed
		}
		c.last = a
	}
	c.mu.Unlock()
	select {
	case <-a.done:
		return a.calls, a.err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

func (a *attempt) isOver() bool {
	select {
	case <-a.done:
		return a.err != nil && time.Now().After(a.until) || a.err == nil && !a.calls.alive()
	default:
		return false
	}
}

func (c *caller) try(a *attempt) {
	defer close(a.done)
	line, err := c.p.dial(c.p.ctx, c.address, protocolCalls, 0)
	if err == nil {
		a.calls = &calls{
			address: c.address,
			line:    line,
			out:     outbox{line: line},
			room:    semaphore.NewWeighted(maxAsked),
			open:    map[uint64]*call{},
		}
		line.unused = a.calls.unused
		err = c.p.keep(line)
	}
	if err != nil {
		a.err, a.until = err, time.Now().Add(c.p.o.Patience/beats)
		return
	}
	c.p.running.Go(func() { line.write(a.calls.next) })
	c.p.running.Go(func() { line.end(a.calls.read()) })
}

// alive tells whether the line takes further calls.
func (c *calls) alive() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.closed && c.line.ctx.Err() == nil
}
