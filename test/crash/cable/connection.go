package cable

import (
	"context"
	"errors"
	"io"
	"net"
	"time"
)

// connection is one through the network: the two sockets of it that are here.
type connection struct {
	direction              // from who opened it
	near, far *net.TCPConn // to who opened it, and to who listens
	ctx       context.Context
	stop      context.CancelFunc
}

// connect leads a connection that came in to where it should go.
func (n *Network) connect(near net.Conn, to, address string) {
	defer near.Close()
	c := &connection{direction: direction{n.owner(near), to}, near: near.(*net.TCPConn)}
	c.ctx, c.stop = context.WithCancel(n.ctx)
	defer c.stop()
	// The first packet and its answer have to pass before the other side knows of anything.
	if !n.pass(c.ctx, c.direction, time.Now(), 0) || !n.pass(c.ctx, direction{to, c.from}, time.Now(), 0) {
		return
	}
	far, err := new(net.Dialer).DialContext(c.ctx, "tcp", address)
	if err != nil {
		c.reset() // nobody listens there
		return
	}
	defer far.Close()
	c.far = far.(*net.TCPConn)
	n.mu.Lock()
	n.open[c] = struct{}{}
	n.mu.Unlock()
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.open, c)
	}()
	defer context.AfterFunc(c.ctx, func() {
		_ = near.Close()
		_ = far.Close()
	})()
	back := make(chan struct{})
	n.running.Go(func() {
		defer close(back)
		n.carry(c, c.near, c.far, direction{to, c.from})
	})
	n.carry(c, c.far, c.near, c.direction)
	<-back
}

// reset ends the connection in the way that both sides notice at once.
func (c *connection) reset() {
	for _, conn := range []*net.TCPConn{c.near, c.far} {
		if conn != nil {
			_ = conn.SetLinger(0)
		}
	}
	c.stop()
}

// piece is what was sent at once. The last one has no bytes.
type piece struct {
	bytes []byte
	sent  time.Time
	err   error
}

// carry takes to one end what comes from the other, also that nothing more will come.
func (n *Network) carry(c *connection, to, from *net.TCPConn, d direction) {
	under := make(chan piece, 64) // as much as a long cable holds
	n.running.Go(func() {
		for {
			buf := make([]byte, 16<<10)
			size, err := from.Read(buf)
			select {
			case under <- piece{buf[:size], time.Now(), err}:
			case <-c.ctx.Done():
				return
			}
			if err != nil {
				return
			}
		}
	})
	for {
		select {
		case <-c.ctx.Done():
			return
		case p := <-under:
			if !n.pass(c.ctx, d, p.sent, len(p.bytes)) {
				return
			}
			if _, err := to.Write(p.bytes); err != nil {
				c.reset()
				return
			}
			if errors.Is(p.err, io.EOF) {
				_ = to.CloseWrite()
				return
			}
			if p.err != nil {
				c.reset()
				return
			}
		}
	}
}
