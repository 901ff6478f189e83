package management

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"
)

// listenTCP is like net.Listen, except that "localhost" binds all loopback addresses that clients may resolve it to.
// Java clients with the default host 0.0.0.0 connect to ::1 or to the address of the machine's host name.
func listenTCP(address string) (net.Listener, error) {
	host, requestedPort, err := net.SplitHostPort(address)
	if err != nil || host != "localhost" {
		return net.Listen("tcp", address)
	}
	first, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", requestedPort))
	if err != nil {
		return nil, err
	}
	_, port, _ := net.SplitHostPort(first.Addr().String())
	m := &multiListener{listeners: []net.Listener{first}, accepted: make(chan acceptResult), closed: make(chan struct{})}
	for _, ip := range otherLoopbacks() {
		listener, err := net.Listen("tcp", net.JoinHostPort(ip.String(), port))
		if errors.Is(err, syscall.EADDRINUSE) && requestedPort != "0" { // some clients would reach the other process
			return nil, errors.Join(err, m.Close())
		}
		if err == nil { // otherwise the address is unavailable, for example because IPv6 is disabled
			m.listeners = append(m.listeners, listener)
		}
	}
	for _, listener := range m.listeners {
		go m.acceptFrom(listener)
	}
	return m, nil
}

// otherLoopbacks returns ::1 and the loopback addresses of the host name, such as 127.0.1.1 on Debian.
var otherLoopbacks = sync.OnceValue(func() []netip.Addr {
	addresses := []netip.Addr{netip.IPv6Loopback()}
	// Such entries are in /etc/hosts, so do not delay the start for a DNS server.
	ctx, cancel := context.WithTimeout(context.Background(), 50*time.Millisecond)
	defer cancel()
	name, _ := os.Hostname()
	resolved, _ := net.DefaultResolver.LookupNetIP(ctx, "ip4", name)
	for _, ip := range resolved {
		if ip = ip.Unmap(); ip.IsLoopback() && ip.String() != "127.0.0.1" && !slices.Contains(addresses, ip) {
			addresses = append(addresses, ip)
		}
	}
	return addresses
})

// multiListener accepts connections from several listeners. Its address is that of the first.
type multiListener struct {
	listeners []net.Listener
	accepted  chan acceptResult
	closed    chan struct{}
	closeOnce sync.Once
}

type acceptResult struct {
	conn net.Conn
	err  error
}

func (m *multiListener) acceptFrom(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		select {
		case m.accepted <- acceptResult{conn, err}:
		case <-m.closed:
			if err == nil {
				_ = conn.Close()
			}
			return
		}
	}
}

func (m *multiListener) Accept() (net.Conn, error) {
	select {
	case result := <-m.accepted:
		return result.conn, result.err
	case <-m.closed:
		return nil, net.ErrClosed
	}
}

func (m *multiListener) Addr() net.Addr { return m.listeners[0].Addr() }

func (m *multiListener) Close() (err error) {
	m.closeOnce.Do(func() {
		close(m.closed)
		for _, listener := range m.listeners {
			err = errors.Join(err, listener.Close())
		}
	})
	return err
}
