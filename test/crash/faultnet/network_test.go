package faultnet_test

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/test/crash/faultnet"
)

// echo adds an echo server to the network and returns its proxy address.
func echo(t *testing.T, n *faultnet.Network, name string) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				_, _ = io.Copy(conn, conn)
				_ = conn.Close()
			}()
		}
	}()
	address, err := n.Join(name, l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	return address
}

func newNetwork(t *testing.T) *faultnet.Network {
	n := faultnet.New()
	t.Cleanup(n.Close)
	return n
}

// lineConn is a connection that exchanges lines of text.
type lineConn struct {
	net.Conn
	in *bufio.Reader
}

func dial(t *testing.T, address string) lineConn {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return lineConn{conn, bufio.NewReader(conn)}
}

func (c lineConn) send(t *testing.T, line string) {
	t.Helper()
	if _, err := io.WriteString(c, line+"\n"); err != nil {
		t.Fatal(err)
	}
}

func (c lineConn) expect(t *testing.T, line string) {
	t.Helper()
	if got, err := c.in.ReadString('\n'); err != nil || got != line+"\n" {
		t.Fatalf("received %q, %v, want %q", got, err, line)
	}
}

func TestSplitDelaysDataUntilHeal(t *testing.T) {
	n := newNetwork(t)
	a, b := echo(t, n, "a"), echo(t, n, "b")
	before, other := dial(t, a), dial(t, b)
	before.send(t, "one")
	before.expect(t, "one")
	n.Split("a")
	before.send(t, "two")
	var healed atomic.Bool
	done := make(chan bool)
	go func() {
		defer close(done)
		before.expect(t, "two")
		during := dial(t, a)
		during.send(t, "three")
		during.expect(t, "three")
		if !healed.Load() {
			t.Error("something came through a cut")
		}
	}()
	for range 100 { // other links are unaffected
		other.send(t, "hello")
		other.expect(t, "hello")
	}
	healed.Store(true)
	n.Heal()
	<-done
}

func TestOneDirectionCanBeCut(t *testing.T) {
	n := newNetwork(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	address, err := n.Join("a", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	outside := dial(t, address)
	conn, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	inside := lineConn{conn, bufio.NewReader(conn)}
	n.Set("a", "", faultnet.Link{Cut: true})
	inside.send(t, "can you hear me?")
	outside.send(t, "hello?")
	inside.expect(t, "hello?")
	n.Heal()
	outside.expect(t, "can you hear me?")
}

func TestSlowLinkDeliversAllData(t *testing.T) {
	n := newNetwork(t)
	address := echo(t, n, "a")
	c := dial(t, address)
	n.Set("", "a", faultnet.Link{Delay: 30 * time.Millisecond, Loss: 0.01, Rate: 10 << 20})
	began := time.Now()
	sent := bytes.Repeat([]byte("0123456789abcdef"), 1<<16)
	go func() { _, _ = c.Write(sent) }()
	got := make([]byte, len(sent))
	if _, err := io.ReadFull(c, got); err != nil || !bytes.Equal(got, sent) {
		t.Fatalf("what came back is not what was sent: %v", err)
	}
	if least := 100 * time.Millisecond; time.Since(began) < least { // at 10 MiB a second
		t.Errorf("it took %v, which is less than %v", time.Since(began), least)
	}
}

func TestBreakingEndsConnections(t *testing.T) {
	n := newNetwork(t)
	address := echo(t, n, "a")
	c := dial(t, address)
	c.send(t, "one")
	c.expect(t, "one")
	n.Break("a", "")
	if _, err := c.in.ReadByte(); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("got %v, want a reset", err)
	}
	c = dial(t, address)
	c.send(t, "two")
	c.expect(t, "two")
}

func TestHalfCloseAndRefusedConnection(t *testing.T) {
	n := newNetwork(t)
	c := dial(t, echo(t, n, "a"))
	c.send(t, "last words")
	if err := c.Conn.(*net.TCPConn).CloseWrite(); err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(c.in); err != nil || string(got) != "last words\n" {
		t.Errorf("got %q, %v", got, err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = l.Close()
	unreachable, err := n.Join("b", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", unreachable)
	if err == nil { // the proxy accepts before it dials
		_, err = conn.Read(make([]byte, 1))
	}
	if err == nil {
		t.Error("read succeeded although no server listens")
	}
}

func TestConnectionsAreKnownByTheirProcess(t *testing.T) {
	n := newNetwork(t)
	address := echo(t, n, "a")
	if err := n.RegisterProcess("b", os.Getpid()); err != nil {
		t.Skip(err)
	}
	c := dial(t, address)
	c.send(t, "one")
	c.expect(t, "one")
	n.Break("a", "") // a different link
	c.send(t, "two")
	c.expect(t, "two")
	n.Break("a", "b")
	if _, err := c.in.ReadByte(); err == nil {
		t.Error("the connection of the process b was not found")
	}
}
