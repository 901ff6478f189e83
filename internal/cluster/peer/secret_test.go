package peer_test

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"strings"
	"testing"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/tutti-io/tutti/internal/cluster/peer"
)

func withSecret(s string) func(*peer.Options) {
	return func(o *peer.Options) { o.Secret = []byte(s) }
}

func TestAnotherSecretIsAnotherCluster(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2, withSecret("another secret that is long enough to be one"))
	for _, call := range []func() error{
		func() error { _, err := a.Call(t.Context(), b.address, "echo", nil); return err },
		func() error { _, err := b.Call(t.Context(), a.address, "echo", nil); return err },
		func() error { _, err := b.Fetch(t.Context(), a.address); return err },
	} {
		if err := call(); !errors.Is(err, peer.ErrUnreachable) || !strings.Contains(err.Error(), "another cluster secret") {
			t.Errorf("got %v, want that the secrets differ", err)
		}
	}
}

// TestTheSecretCanBeChangedNodeByNode goes through the steps of docs/security.md with three nodes that are at different
// ones.
func TestTheSecretCanBeChangedNodeByNode(t *testing.T) {
	const next = "the secret that comes after the first one"
	steps := []string{secret, secret + "\n" + next + "\n", next + "\n" + secret, next}
	for i := range steps[1:] {
		w := newWorld(t)
		a, b := w.open(1, withSecret(steps[i])), w.open(2, withSecret(steps[i+1]))
		a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgHeartbeat, "")})
		b.want(t, 1, raftpb.MsgHeartbeat)
		b.Send([]*raftpb.Message{message(2, 1, raftpb.MsgHeartbeat, "")})
		a.want(t, 2, raftpb.MsgHeartbeat)
	}
}

func TestWithoutASecretNodesStayOnTheirMachine(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1, withSecret("")), w.open(2, withSecret("\n"))
	if _, err := a.Call(t.Context(), b.address, "echo", nil); err != nil {
		t.Error(err)
	}
	everywhere, err := net.Listen("tcp", "0.0.0.0:0")
	if err != nil {
		t.Fatal(err)
	}
	defer everywhere.Close()
	for secret, want := range map[string]string{"": "need a secret", "swordfish": "has 9 characters"} {
		if _, err := peer.Open(peer.Options{Listener: everywhere, Secret: []byte(secret)}); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("secret %q: %v, want that it %s", secret, err, want)
		}
	}
}

func TestStrangersLearnNothingAndDisturbNobody(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	hold := func() net.Conn {
		conn, err := net.Dial("tcp", b.address)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		return conn
	}
	for range 200 { // more than there is room for
		hold()
	}
	for _, rubbish := range []string{"GET / HTTP/1.1\r\n\r\n", "\x16\x03\x01\xff\xff" + strings.Repeat("\x01", 70_000),
		"\x00"} {
		_, _ = io.WriteString(hold(), rubbish)
	}
	for _, protocol := range []string{"tutti-copy/1", "h2", ""} {
		c := &tls.Config{InsecureSkipVerify: true, NextProtos: []string{protocol}}
		if protocol == "" {
			c.NextProtos = nil
		}
		stranger := tls.Client(hold(), c)
		if got, err := io.ReadAll(stranger); err == nil || len(got) > 0 {
			t.Errorf("a stranger that asks for %q got %d bytes, %v", protocol, len(got), err)
		}
	}
	if _, err := a.Call(t.Context(), b.address, "echo", nil); err != nil {
		t.Error(err)
	}
}
