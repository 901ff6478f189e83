package management

import (
	"log/slog"
	"net"
	"sync"
	"time"
)

const (
	// fileLimitDivisor gives each of the three listeners a quarter of the open file limit; the remainder is for storage.
	fileLimitDivisor = 4
	// maxConnections caps the connections per listener when the file limit is very high.
	maxConnections = 1 << 20
)

// limitListener limits concurrent connections. Additional connections wait until a slot is free.
type limitListener struct {
	net.Listener
	slots       chan struct{}
	closed      chan struct{}
	close       func() error
	lastWarning time.Time // used only by the goroutine that calls Accept
}

func newLimitListener(l net.Listener, connections int) *limitListener {
	b := &limitListener{Listener: l, slots: make(chan struct{}, connections), closed: make(chan struct{})}
	b.close = sync.OnceValue(func() error {
		close(b.closed)
		return l.Close()
	})
	return b
}

func (b *limitListener) Accept() (net.Conn, error) {
	select {
	case b.slots <- struct{}{}:
	default:
		if now := time.Now(); now.Sub(b.lastWarning) > time.Minute {
			b.lastWarning = now
			slog.Warn("The connection limit is reached and new connections must wait. "+
				"Raise the open file limit (ulimit -n) to allow more.",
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
	return &limitedConn{Conn: c, release: sync.OnceFunc(func() { <-b.slots })}, nil
}

func (b *limitListener) Close() error { return b.close() }

// limitedConn frees its limitListener slot when it is closed.
type limitedConn struct {
	net.Conn
	release func()
}

func (c *limitedConn) Close() error {
	defer c.release()
	return c.Conn.Close()
}
