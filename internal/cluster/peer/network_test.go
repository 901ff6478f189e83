package peer_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/test/crash/faultnet"
)

// distant puts a network in front of the nodes that there are.
func (w *world) distant() *faultnet.Network {
	w.t.Helper()
	n := faultnet.New()
	w.t.Cleanup(n.Close)
	for id, address := range w.addresses {
		there, err := n.Join(string(rune('a'+id-1)), address)
		if err != nil {
			w.t.Fatal(err)
		}
		w.setAddress(id, there)
	}
	return n
}

func patience(d time.Duration) func(*peer.Options) {
	return func(o *peer.Options) { o.Patience = d }
}

// fallSilent cuts b off and returns when a has noticed: the connection stands, nobody says that it does not, and the
// call has no end of its own.
func fallSilent(t *testing.T, n *faultnet.Network, a *node, b string, begun chan bool) {
	t.Helper()
	go func() {
		<-begun
		n.Split("b")
	}()
	for {
		_, err := a.Call(t.Context(), b, "hang", nil)
		if errors.Is(err, peer.ErrBroken) {
			return
		}
		if !errors.Is(err, peer.ErrUnreachable) {
			t.Fatalf("got %v, want ErrBroken", err)
		}
	}
}

func TestACallEndsWhenTheNetworkFallsSilent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a, b := w.open(1, patience(500*time.Millisecond)), w.open(2)
	begun, ended := hang(b)
	n := w.distant()
	fallSilent(t, n, a, w.addresses[2], begun)
	soon, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if _, err := a.Call(soon, w.addresses[2], "echo", nil); !errors.Is(err, peer.ErrUnreachable) {
		t.Errorf("got %v, want ErrUnreachable", err)
	}
	n.Heal()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the handler's context ended with %v", err)
	}
}

func TestHeartbeatsComeAgainAfterACut(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a, b := w.open(1, patience(300*time.Millisecond)), w.open(2, patience(300*time.Millisecond))
	begun, _ := hang(b)
	n := w.distant()
	for range 2 {
		beat(t, a, 1, b, 2)
		beat(t, b, 2, a, 1)
		fallSilent(t, n, a, w.addresses[2], begun)
		n.Heal()
	}
	beat(t, a, 1, b, 2)
	beat(t, b, 2, a, 1)
}

func TestHeartbeatsPassWhatIsLargeOnASlowNetwork(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a, b := w.open(1), w.open(2)
	n := w.distant()
	beat(t, a, 1, b, 2)
	n.Set("", "b", faultnet.Link{Rate: 2 << 20})
	a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgApp, string(make([]byte, 1<<20))), message(1, 2, raftpb.MsgVote, "")})
	for {
		if m := <-b.messages; m.GetType() == raftpb.MsgApp {
			t.Fatal("the entry came first")
		} else if m.GetType() == raftpb.MsgVote {
			break
		}
	}
	for m := range b.messages {
		if m.GetType() == raftpb.MsgApp {
			return
		}
	}
}

// TestALargeBodyOnASlowNetworkIsNoSilence: it takes several times the patience, during which no beat passes it.
func TestALargeBodyOnASlowNetworkIsNoSilence(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a := w.open(1, patience(400*time.Millisecond))
	w.open(2, patience(400*time.Millisecond))
	n := w.distant()
	n.Set("", "b", faultnet.Link{Rate: 2 << 20, Delay: 20 * time.Millisecond})
	answer, err := a.Call(t.Context(), w.addresses[2], "size", make([]byte, 2<<20))
	if err != nil || string(answer) != "2097152" {
		t.Errorf("got %q, %v", answer, err)
	}
}

func TestSendNeverWaits(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	free := make(chan bool)
	a := w.open(1)
	got := make(chan int, 100_000)
	w.open(2, func(o *peer.Options) {
		o.Raft = func(m *raftpb.Message) {
			<-free
			got <- len(m.GetEntries()[0].GetData())
		}
	})
	entry := string(make([]byte, 1<<20))
	for range 1000 { // far more than anybody keeps
		a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgApp, entry)})
	}
	close(free)
	for i := 0; ; i++ {
		a.Send([]*raftpb.Message{message(1, 2, raftpb.MsgApp, "the last one")})
		if <-got < 1<<20 {
			if i >= 1000 {
				t.Error("nothing was dropped")
			}
			return
		}
	}
}

func TestACopyIsNoFasterThanItsReader(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a := w.open(1)
	written := make(chan bool)
	b := w.open(2, func(o *peer.Options) {
		o.Copy = func(_ context.Context, out io.Writer) error {
			defer close(written)
			_, err := out.Write(make([]byte, 64<<20))
			return err
		}
	})
	in, err := a.Fetch(t.Context(), b.address)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	if _, err := io.ReadFull(in, make([]byte, 1000)); err != nil {
		t.Fatal(err)
	}
	select {
	case <-written:
		t.Error("64 MiB were taken of which 1,000 bytes were read")
	default:
	}
	if size, err := io.Copy(io.Discard, in); err != nil || size != 64<<20-1000 {
		t.Errorf("got %d bytes, %v", size, err)
	}
}
