package peer_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/tutti-io/tutti/internal/cluster/peer"
)

const secret = "a secret that only the nodes of these tests know"

// patient is for tests that do not want a busy machine to look like a dead one.
const patient = time.Minute

// world is the nodes of a test and where they are.
type world struct {
	t         testing.TB
	mu        sync.Mutex // guards addresses against the nodes; only the test goroutine writes
	addresses map[uint64]string
}

func newWorld(t testing.TB) *world { return &world{t: t, addresses: map[uint64]string{}} }

func (w *world) address(id uint64) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.addresses[id]
}

func (w *world) setAddress(id uint64, address string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.addresses[id] = address
}

// node is one of them, with the messages that it was sent.
type node struct {
	*peer.Peer
	address  string
	messages chan *raftpb.Message
}

// open starts a node at a free port, or where it was before. change may make something special of it.
func (w *world) open(id uint64, change ...func(*peer.Options)) *node {
	w.t.Helper()
	n := &node{address: w.addresses[id], messages: make(chan *raftpb.Message, 10_000)}
	if n.address == "" {
		n.address = "127.0.0.1:0"
	}
	listener, err := net.Listen("tcp", n.address)
	if err != nil {
		w.t.Fatal(err)
	}
	n.address = listener.Addr().String()
	w.setAddress(id, n.address)
	o := peer.Options{
		Listener: listener,
		Secret:   []byte(secret),
		Node:     id,
		Patience: patient,
		Logger:   slog.New(slog.NewTextHandler(w.t.Output(), nil)),
		Address:  w.address,
		Raft:     func(m *raftpb.Message) { n.messages <- m },
	}
	for _, c := range change {
		c(&o)
	}
	if n.Peer, err = peer.Open(o); err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { _ = n.Close() })
	n.Serve("echo", func(_ context.Context, from uint64, body []byte) ([]byte, error) {
		return fmt.Appendf(nil, "%d says %s", from, body), nil
	})
	n.Serve("size", func(_ context.Context, _ uint64, body []byte) ([]byte, error) {
		return fmt.Append(nil, len(body)), nil
	})
	n.Serve("same", func(_ context.Context, _ uint64, body []byte) ([]byte, error) { return body, nil })
	n.Serve("refuse", func(context.Context, uint64, []byte) ([]byte, error) { return nil, errors.New("not today") })
	return n
}

func message(from, to uint64, t raftpb.MessageType, entry string) *raftpb.Message {
	m := &raftpb.Message{From: &from, To: &to, Type: &t}
	if entry != "" {
		m.Entries = []*raftpb.Entry{{Data: []byte(entry)}}
	}
	return m
}

func (n *node) want(t *testing.T, from uint64, kind raftpb.MessageType) *raftpb.Message {
	t.Helper()
	m := <-n.messages
	if m.GetFrom() != from || m.GetType() != kind {
		t.Fatalf("got %v of %d, want %v of %d", m.GetType(), m.GetFrom(), kind, from)
	}
	return m
}

func TestRaftMessagesReachTheNodeTheyAreFor(t *testing.T) {
	w := newWorld(t)
	nodes := []*node{w.open(1), w.open(2), w.open(3)}
	for i, n := range nodes {
		for to := range uint64(3) {
			if from := uint64(i + 1); from != to+1 {
				n.Send([]*raftpb.Message{message(from, to+1, raftpb.MsgHeartbeat, "")})
			}
		}
	}
	for i, n := range nodes {
		got := map[uint64]bool{}
		for range 2 {
			m := <-n.messages
			got[m.GetFrom()] = m.GetTo() == uint64(i+1)
		}
		if len(got) != 2 {
			t.Errorf("node %d has messages of %v, want one of each other node", i+1, got)
		}
	}
}

func TestEntriesArriveInOrderAndWhole(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	sizes := []int{1, 8 << 20, 3, 100_000, 0, 70_000}
	for i, size := range sizes {
		a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgApp, fmt.Sprint(i)+strings.Repeat("x", size))})
	}
	for i, size := range sizes {
		data := b.want(t, 1, raftpb.MsgApp).GetEntries()[0].GetData()
		if string(data[0]) != fmt.Sprint(i) || len(data) != size+1 {
			t.Fatalf("entry %d has %d bytes and begins with %c", i, len(data), data[0])
		}
	}
}

func TestANodeWithoutAnAddressIsNoProblem(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	a.Send([]*raftpb.Message{message(1, 99, raftpb.MsgHeartbeat, ""), message(1, 2, raftpb.MsgHeartbeat, "")})
	b.want(t, 1, raftpb.MsgHeartbeat)
}

// beat sends heartbeats as raft does, until one arrives: those to a node that is away are lost.
func beat(t *testing.T, from *node, id uint64, to *node, toID uint64) {
	t.Helper()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		from.Send([]*raftpb.Message{message(id, toID, raftpb.MsgHeartbeat, "")})
		select {
		case <-to.messages:
			return
		case <-ticker.C:
		}
	}
}

func TestANodeGoesAwayAndComesBack(t *testing.T) {
	w := newWorld(t)
	quick := func(o *peer.Options) { o.Patience = 500 * time.Millisecond }
	a, b := w.open(1, quick), w.open(2, quick)
	for range 3 {
		beat(t, a, 1, b, 2)
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
		if _, err := a.Call(t.Context(), b.address, "echo", nil); !errors.Is(err, peer.ErrUnreachable) {
			t.Fatalf("a call to a node that is away: %v, want ErrUnreachable", err)
		}
		a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgHeartbeat, "")})
		b = w.open(2, quick)
		beat(t, a, 1, b, 2)
		for { // the moment in which a failure speaks for all calls may not be over
			answer, err := a.Call(t.Context(), b.address, "echo", []byte("hello"))
			if err == nil && string(answer) == "1 says hello" {
				break
			}
			if !errors.Is(err, peer.ErrUnreachable) {
				t.Fatalf("a call to a node that came back: %q, %v", answer, err)
			}
			beat(t, a, 1, b, 2)
		}
	}
}

func TestAnotherNodeAtTheSameAddressGetsNothingThatWasNotForIt(t *testing.T) {
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	w.setAddress(3, b.address)
	a.Send([]*raftpb.Message{message(1, 3, raftpb.MsgHeartbeat, "")})
	a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgHeartbeatResp, "")})
	b.want(t, 1, raftpb.MsgHeartbeatResp)
}

func TestACopyIsWholeOrAnError(t *testing.T) {
	w := newWorld(t)
	large := strings.Repeat("0123456789", 1_000_000)
	offers := map[uint64]func(context.Context, io.Writer) error{
		2: func(_ context.Context, out io.Writer) error { _, err := io.WriteString(out, large); return err },
		3: func(_ context.Context, out io.Writer) error {
			_, _ = io.WriteString(out, large)
			return errors.New("the disk is full")
		},
		4: func(context.Context, io.Writer) error { return nil },
		5: nil,
	}
	want := map[uint64]string{3: "the disk is full", 5: "it gives no copies"}
	a := w.open(1)
	for id, offer := range offers {
		b := w.open(id, func(o *peer.Options) { o.Copy = offer })
		in, err := a.Fetch(t.Context(), b.address)
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(in)
		if closed := in.Close(); closed != nil {
			t.Error(closed)
		}
		var refused *peer.Refusal
		switch {
		case want[id] == "" && (err != nil || string(got) != large && id == 2):
			t.Errorf("copy of node %d: %d bytes, %v", id, len(got), err)
		case want[id] != "" && (!errors.As(err, &refused) || refused.Text != want[id]):
			t.Errorf("copy of node %d: %v, want the refusal %q", id, err, want[id])
		}
	}
}

func TestWhoGivesACopyLearnsThatNobodyWantsItAnyMore(t *testing.T) {
	w := newWorld(t)
	ended := make(chan error, 1)
	a := w.open(1)
	b := w.open(2, func(o *peer.Options) {
		o.Copy = func(ctx context.Context, out io.Writer) error {
			for {
				if _, err := out.Write(make([]byte, 1000)); err != nil {
					<-ctx.Done()
					ended <- err
					return err
				}
			}
		}
	})
	in, err := a.Fetch(t.Context(), b.address)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(in, make([]byte, 1_000_000)); err != nil {
		t.Fatal(err)
	}
	if err := in.Close(); err != nil {
		t.Fatal(err)
	}
	<-ended
}
