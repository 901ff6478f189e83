package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"
)

const (
	maxStrangers = 64  // connections that have not shown yet that they belong to the cluster
	maxLines     = 512 // of nodes; each opens about four
)

// accept takes connections until the listener is closed.
func (p *Peer) accept() {
	for {
		conn, err := p.o.Listener.Accept()
		switch {
		case err == nil:
			p.door.enter(conn)
			p.running.Go(func() { p.welcome(conn) })
		case errors.Is(err, net.ErrClosed):
			return
		default: // too many open files, most likely
			p.log.Error("no connections of other nodes can be taken", "error", err)
			select {
			case <-time.After(p.o.Patience):
			case <-p.ctx.Done():
				return
			}
		}
	}
}

// welcome finds out who has connected and what for.
func (p *Peer) welcome(conn net.Conn) {
	raw := &pulse{Conn: conn}
	secure := tls.Server(raw, p.trust.server())
	l := newLine(p.ctx, secure, raw)
	defer l.end(nil)
	protocol, err := p.greet(l, secure)
	if p.door.leave(conn); err != nil {
		if p.ctx.Err() == nil && err != io.EOF { // who only looks whether somebody listens is no news
			p.door.tell(func(unheard int) {
				p.log.Warn("refused a connection to the port for nodes", "from", conn.RemoteAddr().String(), "error", explain(err),
					"unheard", unheard)
			})
		}
		return
	}
	p.beckon(l.node)
	switch protocol {
	case protocolRaft:
		err = p.receive(l)
	case protocolCalls:
		err = p.serve(l)
	case protocolCopy:
		err = p.lend(l)
	}
	if p.ctx.Err() == nil {
		p.log.Debug("the connection of a node has ended", "node", name(l.node), "protocol", protocol, "error", err)
	}
}

// greet does the server's part of the greeting, within bounded time.
func (p *Peer) greet(l *line, secure *tls.Conn) (protocol string, err error) {
	ctx, cancel := context.WithTimeout(p.ctx, p.greetingTime())
	defer cancel()
	unhang := context.AfterFunc(ctx, func() { l.end(context.Cause(ctx)) })
	defer unhang()
	if err := secure.HandshakeContext(ctx); err != nil {
		return "", err
	}
	protocol = secure.ConnectionState().NegotiatedProtocol
	if protocol == "" {
		return "", errors.New("it does not say what it is for")
	}
	from, to, err := l.readGreeting()
	if err != nil {
		return "", err
	}
	l.node = from
	if err := p.keep(l); err != nil {
		return "", err // without an answer, the other knows that nothing of what it sends was taken
	}
	// Who was looking for another node learns from the answer that it is not here any more.
	if _, err := secure.Write(appendGreeting(nil, p.o.Node, from)); err != nil {
		return "", err
	}
	if to != 0 && to != p.o.Node {
		return "", fmt.Errorf("it looks for node %x, which was here before", to)
	}
	if !unhang() {
		return "", context.Cause(ctx)
	}
	return protocol, nil
}

// A door bounds who stands in front of it. Whoever has stood there for longest must go when it is full: nodes are
// through in a moment, so strangers would have to come faster than that to keep them out.
type door struct {
	mu      sync.Mutex
	waiting []net.Conn
	told    time.Time
	unheard int
}

func (d *door) enter(conn net.Conn) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.waiting) == maxStrangers {
		_ = d.waiting[0].Close()
		d.waiting = d.waiting[:copy(d.waiting, d.waiting[1:])]
	}
	d.waiting = append(d.waiting, conn)
}

func (d *door) leave(conn net.Conn) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for i, c := range d.waiting {
		if c == conn {
			d.waiting = append(d.waiting[:i], d.waiting[i+1:]...)
			return
		}
	}
}

// tell lets a warning about strangers through every ten seconds, with the number of those that were not let through.
func (d *door) tell(warn func(unheard int)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if time.Since(d.told) < 10*time.Second {
		d.unheard++
		return
	}
	warn(d.unheard)
	d.told, d.unheard = time.Now(), 0
}
