package peer_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/test/crash/faultnet"
)

// book is a state that writes down each line of the log once.
type book struct {
	mu    sync.Mutex
	at    uint64
	lines []string
	more  chan struct{}
}

func (b *book) Apply(entries []consensus.Entry) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range entries {
		if line := string(e.Data); e.Members == nil && line != "" && !slices.Contains(b.lines, line) {
			b.lines = append(b.lines, line)
		}
		b.at = e.Index
	}
	close(b.more)
	b.more = make(chan struct{})
	return nil
}

func (b *book) Applied() (uint64, *raftpb.ConfState, uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.at, nil, b.at
}

func (b *book) Restore(context.Context, uint64, *raftpb.SnapshotMetadata) error {
	return errors.New("the log is short: nobody needs a copy")
}

// has waits for a line, for a while or until the test ends.
func (b *book) has(t *testing.T, line string, patience <-chan time.Time) bool {
	for {
		b.mu.Lock()
		found, more := slices.Contains(b.lines, line), b.more
		b.mu.Unlock()
		if found {
			return true
		}
		select {
		case <-more:
		case <-patience:
			return false
		case <-t.Context().Done():
			t.Fatalf("%q never came", line)
		}
	}
}

// voter is a node that agrees with others on a log.
type voter struct {
	*node
	*consensus.Consensus
	*book
}

// TestRaftAgreesThroughCuts has three nodes agree over real connections, and cuts off the one that leads, again and
// again.
func TestRaftAgreesThroughCuts(t *testing.T) {
	t.Parallel()
	w, n := newWorld(t), faultnet.New()
	t.Cleanup(n.Close)
	const size = 3
	// Everybody has an address of its own for everybody else, as all are one process and the network could not tell them
	// apart.
	addresses, cables := map[[2]uint64]string{}, map[uint64][]string{}
	voters, ready := map[uint64]*voter{}, make(chan struct{})
	for id := uint64(1); id <= size; id++ {
		v := &voter{book: &book{more: make(chan struct{})}}
		v.node = w.open(id, patience(300*time.Millisecond), func(o *peer.Options) {
			o.Address = func(to uint64) string { <-ready; return addresses[[2]uint64{id, to}] }
			o.Raft = func(m *raftpb.Message) { <-ready; v.Step(m) }
		})
		voters[id] = v
	}
	for from := range voters {
		for to, v := range voters {
			name := fmt.Sprint(from, " to ", to)
			address, err := n.Join(name, v.address)
			if err != nil {
				t.Fatal(err)
			}
			addresses[[2]uint64{from, to}] = address
			cables[from] = append(cables[from], name)
			cables[to] = append(cables[to], name)
		}
	}
	for id, v := range voters {
		var err error
		v.Consensus, err = consensus.Open(consensus.Options{
			Node:      id,
			Dir:       "raft",
			FS:        vfs.NewMem(),
			Transport: v.node,
			Patience:  300 * time.Millisecond,
			Begin: &raftpb.SnapshotMetadata{
				Index:     new(uint64(1)),
				Term:      new(uint64(1)),
				ConfState: &raftpb.ConfState{Voters: []uint64{1, 2, 3}},
			},
			Machine: v.book,
		})
		if err != nil {
			t.Fatal(err)
		}
		defer v.Consensus.Close()
	}
	close(ready)
	for round := range 4 {
		leader := leading(t, voters)
		began := time.Now()
		n.Split(cables[leader]...)
		line := fmt.Sprint("round ", round, " without ", leader)
		write(t, voters[leader%size+1], line)
		t.Logf("%v from the cut of the leader to the next entry", time.Since(began))
		n.Heal()
		for _, v := range voters {
			v.has(t, line, nil)
		}
	}
	for _, v := range voters {
		if !slices.Equal(v.lines, voters[1].lines) || v.Err() != nil {
			t.Errorf("the nodes differ: %q and %q, %v", v.lines, voters[1].lines, v.Err())
		}
	}
}

// write proposes a line until it is there: proposals may vanish.
func write(t *testing.T, v *voter, line string) {
	for {
		_ = v.Propose([]byte(line))
		if v.has(t, line, time.After(50*time.Millisecond)) {
			return
		}
	}
}

// leading waits until a node knows itself to lead.
func leading(t *testing.T, voters map[uint64]*voter) uint64 {
	for {
		for id, v := range voters {
			news := v.Leading()
			if v.Status().Leader == id {
				return id
			}
			select {
			case <-news:
			case <-time.After(50 * time.Millisecond):
			case <-t.Context().Done():
				t.Fatal("nobody leads")
			}
		}
	}
}
