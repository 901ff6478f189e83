package faultnet

import (
	"context"
	"errors"
	"io"
	"net"
	"time"
)

// connection is a proxied TCP connection.
type connection struct {
	direction      // from client to server
	client, server *net.TCPConn
	ctx            context.Context
	stop           context.CancelFunc
}

// connect proxies an accepted connection to the server at address.
func (n *Network) connect(client net.Conn, to, address string) {
	defer client.Close()
	c := &connection{direction: direction{n.clientName(client), to}, client: client.(*net.TCPConn)}
	c.ctx, c.stop = context.WithCancel(n.ctx)
	defer c.stop()
	// The handshake needs both directions.
	if !n.waitForDelivery(c.ctx, c.direction, time.Now(), 0) ||
		!n.waitForDelivery(c.ctx, direction{to, c.from}, time.Now(), 0) {
		return
	}
	server, err := new(net.Dialer).DialContext(c.ctx, "tcp", address)
	if err != nil {
		c.reset() // connection refused
		return
	}
	defer server.Close()
	c.server = server.(*net.TCPConn)
	n.mu.Lock()
	n.open[c] = struct{}{}
	n.mu.Unlock()
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.open, c)
	}()
	defer context.AfterFunc(c.ctx, func() {
		_ = client.Close()
		_ = server.Close()
	})()
	back := make(chan struct{})
	n.running.Go(func() {
		defer close(back)
		n.forward(c, c.client, c.server, direction{to, c.from})
	})
	n.forward(c, c.server, c.client, c.direction)
	<-back
}

// reset aborts the connection with a TCP reset on both sides.
func (c *connection) reset() {
	for _, conn := range []*net.TCPConn{c.client, c.server} {
		if conn != nil {
			_ = conn.SetLinger(0)
		}
	}
	c.stop()
}

// chunk is the result of one read.
type chunk struct {
	bytes []byte
	sent  time.Time
	err   error
}

// forward copies data, and finally EOF, in one direction, applying the link's faults.
func (n *Network) forward(c *connection, to, from *net.TCPConn, d direction) {
	inFlight := make(chan chunk, 64) // bounds the data in flight
	n.running.Go(func() {
		for {
			buf := make([]byte, 16<<10)
			size, err := from.Read(buf)
			select {
			case inFlight <- chunk{buf[:size], time.Now(), err}:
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
		case p := <-inFlight:
			if !n.waitForDelivery(c.ctx, d, p.sent, len(p.bytes)) {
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
