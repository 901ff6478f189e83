// Package faultnet is a TCP proxy that injects network faults between the processes of a test, per direction. As on a
// real TCP connection, bytes are delayed but never lost or changed.
//
//	n := faultnet.New()
//	defer n.Close()
//	address, err := n.Join("n1", "127.0.0.1:26502") // give this address to the other nodes
//	err = n.RegisterProcess("n1", cmd.Process.Pid)  // attributes outgoing connections to n1
//	n.Split("n1")                                   // isolates n1
//	n.Heal()
package faultnet

import (
	"context"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"
)

// Link holds the faults of one direction between two processes. The zero Link has none.
type Link struct {
	Cut   bool          // holds back all data
	Delay time.Duration // added latency
	Loss  float64       // fraction of chunks that are delayed by a retransmission
	Rate  int           // bytes per second; 0 is unlimited
}

// retransmissionDelay is TCP's minimum retransmission timeout.
const retransmissionDelay = 200 * time.Millisecond

type direction struct{ from, to string }

// Network connects named processes. Unregistered processes have the empty name.
type Network struct {
	ctx     context.Context
	stop    context.CancelFunc
	running sync.WaitGroup

	mu        sync.Mutex
	names     []string
	processes map[int]string
	links     map[direction]Link
	changed   chan struct{} // closed when links have changed
	open      map[*connection]struct{}
}

// New returns a network without faults.
func New() *Network {
	n := &Network{
		names:     []string{""},
		processes: map[int]string{},
		links:     map[direction]Link{},
		changed:   make(chan struct{}),
		open:      map[*connection]struct{}{},
	}
	n.ctx, n.stop = context.WithCancel(context.Background())
	return n
}

// Join starts a proxy for the named server at address and returns the proxy's address.
func (n *Network) Join(name, address string) (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if !slices.Contains(n.names, name) {
		n.names = append(n.names, name)
	}
	context.AfterFunc(n.ctx, func() { _ = listener.Close() })
	n.running.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			n.running.Go(func() { n.connect(conn, name, address) })
		}
	})
	return listener.Addr().String(), nil
}

// Set sets the faults of one direction, for existing and new connections.
func (n *Network) Set(from, to string, l Link) {
	n.change(func() { n.links[direction{from, to}] = l })
}

// Split partitions the network into the named processes and all others.
func (n *Network) Split(names ...string) {
	n.change(func() {
		for _, a := range n.names {
			for _, b := range n.names {
				if slices.Contains(names, a) != slices.Contains(names, b) {
					n.links[direction{a, b}] = Link{Cut: true}
				}
			}
		}
	})
}

// Heal removes all faults.
func (n *Network) Heal() { n.change(func() { clear(n.links) }) }

func (n *Network) change(how func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	how()
	close(n.changed)
	n.changed = make(chan struct{})
}

// Break resets all connections between a and b. New connections are unaffected.
func (n *Network) Break(a, b string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for c := range n.open {
		if c.direction == (direction{a, b}) || c.direction == (direction{b, a}) {
			c.reset()
		}
	}
}

// Close closes all connections and waits for the network's goroutines.
func (n *Network) Close() {
	n.stop()
	n.running.Wait()
}

// waitForDelivery blocks until size bytes sent at the given time would arrive. It returns false if ctx ends first.
func (n *Network) waitForDelivery(ctx context.Context, d direction, sent time.Time, size int) bool {
	lossSample := rand.Float64()
	for {
		n.mu.Lock()
		l, changed := n.links[d], n.changed
		n.mu.Unlock()
		wait := time.Until(sent.Add(l.Delay))
		if l.Rate > 0 {
			wait = max(wait, 0) + time.Duration(size)*time.Second/time.Duration(l.Rate)
		}
		if lossSample < l.Loss {
			wait += retransmissionDelay
		}
		var arrives <-chan time.Time // nil while the link is cut
		if !l.Cut {
			if wait <= 0 {
				return ctx.Err() == nil
			}
			arrives = time.After(wait)
		}
		select {
		case <-arrives:
			return ctx.Err() == nil
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}
