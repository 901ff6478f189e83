package fairshare

import (
	"net"
	"net/netip"
	"slices"
	"testing"
)

func acquireAll(s *Slots[string], caller string) (n int) {
	for s.Acquire(caller) {
		n++
	}
	return n
}

func TestEachCallerGetsHalfOfTheRest(t *testing.T) {
	s := NewSlots[string](16)
	var got []int
	for _, caller := range []string{"a", "b", "c", "d", "e", "f"} {
		got = append(got, acquireAll(s, caller))
	}
	if want := []int{8, 4, 2, 1, 1, 0}; !slices.Equal(got, want) {
		t.Errorf("the callers got %v slots, want %v", got, want)
	}
	for range 8 {
		s.Release("a")
	}
	if _, isKept := s.held["a"]; isKept {
		t.Error("a caller without slots still takes memory")
	}
	if n := acquireAll(s, ""); n != 8 {
		t.Errorf("the zero key got %d of 8 free slots", n)
	}
}

func TestAddressKey(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/24")}
	for address, want := range map[string]string{
		"192.0.2.1:80":           "192.0.2.1/32",
		"[::ffff:192.0.2.1]:81":  "192.0.2.1/32",
		"127.0.0.1:80":           "127.0.0.1/32",
		"[2001:db8:0:1:2::3]:80": "2001:db8:0:1::/64",
		"[fe80::1%eth0]:80":      "fe80::/64",
		"[::ffff:10.0.0.2]:80":   "invalid Prefix",
		"pipe":                   "invalid Prefix",
	} {
		if got := AddressKey(address, proxies); got.String() != want || !got.IsValid() && got != (netip.Prefix{}) {
			t.Errorf("%s has the key %#v, want %s", address, got, want)
		}
	}
}

// scriptedListener accepts one connection from each address, and then reports that it is closed.
type scriptedListener struct {
	net.Listener
	clients []string
	closed  int
}

func (l *scriptedListener) Addr() net.Addr { return &net.TCPAddr{} }

func (l *scriptedListener) Accept() (net.Conn, error) {
	if len(l.clients) == 0 {
		return nil, net.ErrClosed
	}
	c := &scriptedConn{listener: l, from: &net.TCPAddr{IP: net.ParseIP(l.clients[0])}}
	l.clients = l.clients[1:]
	return c, nil
}

type scriptedConn struct {
	net.Conn
	listener *scriptedListener
	from     net.Addr
}

func (c *scriptedConn) RemoteAddr() net.Addr { return c.from }

func (c *scriptedConn) Close() error {
	c.listener.closed++
	return nil
}

func TestOneAddressCannotTakeAllConnections(t *testing.T) {
	inner := &scriptedListener{}
	l := LimitListener(inner, 8, []netip.Prefix{netip.MustParsePrefix("10.0.0.2/32")})
	connect := func(address string, want int) (accepted []net.Conn) {
		t.Helper()
		inner.clients, inner.closed = slices.Repeat([]string{address}, 10), 0
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			accepted = append(accepted, c)
		}
		if len(accepted) != want || inner.closed != 10-want {
			t.Fatalf("%s: %d connections were accepted and %d closed, want %d of 10 accepted",
				address, len(accepted), inner.closed, want)
		}
		return accepted
	}
	first := connect("192.0.2.1", 4)[0]
	connect("192.0.2.2", 2)
	connect("10.0.0.2", 2) // the proxy gets all that are left
	connect("192.0.2.3", 0)
	_, _ = first.Close(), first.Close() // closing twice must free only one slot
	connect("10.0.0.2", 1)
}
