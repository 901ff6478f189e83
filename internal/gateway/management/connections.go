package management

import (
	"log/slog"
	"net"
	"sync"
	"time"
)

const (
	// share is the part of the files that the process may have open which the connections of one address may take: there are three addresses, and
	// the store needs files too.
	share = 4
	// maxConnections bounds them where files are not limited.
	maxConnections = 1 << 20
)

// bounded is a listener with so many connections at most. Further ones wait, unanswered, until one ends.
type bounded struct {
	net.Listener
	slots  chan struct{}
	closed chan struct{}
	close  func() error
	warned time.Time // of Accept, which one goroutine calls
}

func bound(l net.Listener, connections int) *bounded {
	b := &bounded{Listener: l, slots: make(chan struct{}, connections), closed: make(chan struct{})}
	b.close = sync.OnceValue(func() error {
		close(b.closed)
		return l.Close()
	})
	return b
}

func (b *bounded) Accept() (net.Conn, error) {
	select {
	case b.slots <- struct{}{}:
	default:
		if now := time.Now(); now.Sub(b.warned) > time.Minute {
			b.warned = now
			slog.Warn("There are as many connections as the limit of open files allows, and more have to wait. Raise it (ulimit -n) if they are wanted.",
				"address", b.Addr().String(), "connections", cap(b.slots))
		}
		select {
		case b.slots <- struct{}{}:
		case <-b.closed:
			return nil, net.ErrClosed
		}
	}
	c, err := b.Listener.Accept()
	if err != nil {
		<-b.slots
		return nil, err
	}
	return &counted{Conn: c, leave: sync.OnceFunc(func() { <-b.slots })}, nil
}

func (b *bounded) Close() error { return b.close() }

type counted struct {
	net.Conn
	leave func()
}

func (c *counted) Close() error {
	defer c.leave()
	return c.Conn.Close()
}
