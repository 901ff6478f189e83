package fairshare

import (
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"time"
)

// LimitListener returns a listener that divides capacity connections among client addresses, and closes the connections
// beyond an address's share. Only the capacity limits the connections of proxies.
func LimitListener(l net.Listener, capacity int, proxies []netip.Prefix) net.Listener {
	return &listener{Listener: l, capacity: capacity, slots: NewSlots[netip.Prefix](capacity), proxies: proxies}
}

type listener struct {
	net.Listener
	capacity    int
	slots       *Slots[netip.Prefix]
	proxies     []netip.Prefix
	lastWarning time.Time // used only by the goroutine that calls Accept
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		client := c.RemoteAddr().String()
		if key := AddressKey(client, l.proxies); l.slots.Acquire(key) {
			return &conn{Conn: c, release: sync.OnceFunc(func() { l.slots.Release(key) })}, nil
		}
		_ = c.Close()
		if now := time.Now(); now.Sub(l.lastWarning) > time.Minute {
			l.lastWarning = now
			slog.Warn("A connection was closed because its address has used up its share of the connection limit. "+
				"If the address is a proxy, add it to --trusted-proxies. Check the open file limit (ulimit -n) too.",
				"client", client, "listen", l.Addr().String(), "limit", l.capacity)
		}
	}
}

// conn frees its slot when it is closed.
type conn struct {
	net.Conn
	release func()
}

// Close implements net.Conn.
func (c *conn) Close() error {
	defer c.release()
	return c.Conn.Close()
}
