// Package cable is the network between processes of a test: everything that they send each other over TCP goes through it, and the test can cut, delay,
// slow down and disturb it, for each direction between two of them.
//
// It knows nothing of what travels. Bytes are never lost or changed, as TCP sees to that between real machines too: what a network loses, TCP sends
// again, so that it comes later, and what a cut holds back comes when the cut has healed, unless somebody has given up by then.
//
//	n := cable.New()
//	defer n.Close()
//	address, err := n.Join("n1", "127.0.0.1:26502") // the others are told this address of n1
//	err = n.Process("n1", cmd.Process.Pid)          // who opens connections from there
//	n.Split("n1")                                   // nobody hears n1 any more, and it hears nobody
//	n.Set("n2", "n3", cable.Link{Delay: 100 * time.Millisecond})
//	n.Heal()
package cable

import (
	"context"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"
)

// Link is how bytes travel from one process to another. The zero Link is as fast as the machine.
type Link struct {
	Cut   bool          // nothing arrives until this has changed
	Delay time.Duration // everything comes so much later
	Loss  float64       // the part of all pieces that is lost at first, and comes with what is behind it when TCP has noticed: 200 ms later
	Rate  int           // bytes a second; 0: no bound
}

// again is how long TCP waits at least before it sends something again.
const again = 200 * time.Millisecond

type direction struct{ from, to string }

// Network connects processes, which it knows by names that the test gives them. Whoever is not known has the empty name.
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

// New makes a network in which everything is whole.
func New() *Network {
	n := &Network{names: []string{""}, processes: map[int]string{}, links: map[direction]Link{}, changed: make(chan struct{}), open: map[*connection]struct{}{}}
	n.ctx, n.stop = context.WithCancel(context.Background())
	return n
}

// Join takes in who listens at an address, or will, and returns the address at which others reach it through the network.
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

// Set changes one direction, for connections that there are and for new ones.
func (n *Network) Set(from, to string, l Link) {
	n.change(func() { n.links[direction{from, to}] = l })
}

// Split cuts the named off from everybody else, in both directions. Among themselves nothing changes.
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

// Heal makes all links whole again.
func (n *Network) Heal() { n.change(func() { clear(n.links) }) }

func (n *Network) change(how func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	how()
	close(n.changed)
	n.changed = make(chan struct{})
}

// Break ends all connections between two, as a router does that starts anew. New ones can be made at once.
func (n *Network) Break(a, b string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for c := range n.open {
		if c.direction == (direction{a, b}) || c.direction == (direction{b, a}) {
			c.reset()
		}
	}
}

// Close ends all connections and waits until nothing of the network is left.
func (n *Network) Close() {
	n.stop()
	n.running.Wait()
}

// pass waits until something that was sent at a time arrives. false: the network, or the connection, is gone.
func (n *Network) pass(ctx context.Context, d direction, sent time.Time, size int) bool {
	unlucky := rand.Float64()
	for {
		n.mu.Lock()
		l, changed := n.links[d], n.changed
		n.mu.Unlock()
		wait := time.Until(sent.Add(l.Delay))
		if l.Rate > 0 {
			wait = max(wait, 0) + time.Duration(size)*time.Second/time.Duration(l.Rate)
		}
		if unlucky < l.Loss {
			wait += again
		}
		var arrives <-chan time.Time // never, when it is cut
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
