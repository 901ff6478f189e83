package cable_test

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

	"github.com/tutti-io/tutti/test/crash/cable"
)

// echo joins a server to the network that sends back what it gets, and returns its address there.
func echo(t *testing.T, n *cable.Network, name string) string {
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

func newNetwork(t *testing.T) *cable.Network {
	n := cable.New()
	t.Cleanup(n.Close)
	return n
}

// talk is a connection on which each line comes back.
type talk struct {
	net.Conn
	in *bufio.Reader
}

func dial(t *testing.T, address string) talk {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return talk{conn, bufio.NewReader(conn)}
}

func (c talk) say(t *testing.T, line string) {
	t.Helper()
	if _, err := io.WriteString(c, line+"\n"); err != nil {
		t.Fatal(err)
	}
}

func (c talk) hear(t *testing.T, line string) {
	t.Helper()
	if got, err := c.in.ReadString('\n'); err != nil || got != line+"\n" {
		t.Fatalf("heard %q, %v, want %q", got, err, line)
	}
}

func TestACutHoldsEverythingBackUntilItHeals(t *testing.T) {
	n := newNetwork(t)
	a, b := echo(t, n, "a"), echo(t, n, "b")
	before, other := dial(t, a), dial(t, b)
	before.say(t, "one")
	before.hear(t, "one")
	n.Split("a")
	before.say(t, "two")
	var healed atomic.Bool
	done := make(chan bool)
	go func() {
		defer close(done)
		before.hear(t, "two")
		during := dial(t, a)
		during.say(t, "three")
		during.hear(t, "three")
		if !healed.Load() {
			t.Error("something came through a cut")
		}
	}()
	for range 100 { // the others do not notice
		other.say(t, "hello")
		other.hear(t, "hello")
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
	inside := talk{conn, bufio.NewReader(conn)}
	n.Set("a", "", cable.Link{Cut: true})
	inside.say(t, "can you hear me?")
	outside.say(t, "hello?")
	inside.hear(t, "hello?")
	n.Heal()
	outside.hear(t, "can you hear me?")
}

func TestWhatIsDelayedComesLaterAndWhole(t *testing.T) {
	n := newNetwork(t)
	address := echo(t, n, "a")
	c := dial(t, address)
	n.Set("", "a", cable.Link{Delay: 30 * time.Millisecond, Loss: 0.01, Rate: 10 << 20})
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
	c.say(t, "one")
	c.hear(t, "one")
	n.Break("a", "")
	if _, err := c.in.ReadByte(); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("got %v, want a reset", err)
	}
	c = dial(t, address)
	c.say(t, "two")
	c.hear(t, "two")
}

func TestWhoEndsAndWhoIsNotThere(t *testing.T) {
	n := newNetwork(t)
	c := dial(t, echo(t, n, "a"))
	c.say(t, "last words")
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
	nobody, err := n.Join("b", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", nobody)
	if err == nil { // it takes a moment to find out
		_, err = conn.Read(make([]byte, 1))
	}
	if err == nil {
		t.Error("somebody answered where nobody listens")
	}
}

func TestConnectionsAreKnownByTheirProcess(t *testing.T) {
	n := newNetwork(t)
	address := echo(t, n, "a")
	if err := n.Process("b", os.Getpid()); err != nil {
		t.Skip(err)
	}
	c := dial(t, address)
	c.say(t, "one")
	c.hear(t, "one")
	n.Break("a", "") // somebody else
	c.say(t, "two")
	c.hear(t, "two")
	n.Break("a", "b")
	if _, err := c.in.ReadByte(); err == nil {
		t.Error("the connection of the process b was not found")
	}
}
