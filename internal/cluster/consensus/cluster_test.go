package consensus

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
	"google.golang.org/protobuf/proto"
)

// patience is short, as nothing here depends on it but how long the tests take.
const patience = 100 * time.Millisecond

// network is a transport in memory: what one node sends is in the other's inbox at once.
type network struct {
	mu    sync.Mutex
	nodes map[uint64]*member
}

func (n *network) Send(messages []*raftpb.Message) {
	for _, m := range messages {
		wire, err := proto.Marshal(m)
		if err != nil {
			panic(err)
		}
		received := &raftpb.Message{}
		if err := proto.Unmarshal(wire, received); err != nil {
			panic(err)
		}
		if to := n.member(m.GetTo()); to != nil {
			to.Step(received)
		}
	}
}

func (n *network) member(id uint64) *member {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.nodes[id]
}

// member is a node with its disk and its state, which is all that it was ever given.
type member struct {
	*Consensus
	disk  vfs.FS
	state *notes
}

// notes are a state that writes down each line once, with the index that it came at.
type notes struct {
	network *network
	mu      sync.Mutex
	applied uint64
	members *raftpb.ConfState
	lines   []note
	changed chan struct{}
}

type note struct {
	index uint64
	text  string
}

// find returns where a line came, 0: not yet; and a channel that is closed when there are more.
func (s *notes) find(line string) (uint64, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.lines {
		if l.text == line {
			return l.index, s.changed
		}
	}
	return 0, s.changed
}

func (s *notes) tell() {
	close(s.changed)
	s.changed = make(chan struct{})
}

func (s *notes) Apply(entries []Entry) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range entries {
		if e.Index <= s.applied {
			continue
		}
		s.applied = e.Index
		if e.Members != nil {
			s.members = e.Members
		} else if len(e.Data) > 0 && !slices.ContainsFunc(s.lines, func(l note) bool { return l.text == string(e.Data) }) {
			s.lines = append(s.lines, note{e.Index, string(e.Data)})
		}
	}
	s.tell()
	return nil
}

func (s *notes) Restore(_ context.Context, from uint64, _ *raftpb.SnapshotMetadata) error {
	other := s.network.member(from)
	if other == nil {
		return errors.New("that node is gone")
	}
	other.state.mu.Lock()
	applied, members, lines := other.state.applied, other.state.members, slices.Clone(other.state.lines)
	other.state.mu.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.applied, s.members, s.lines = applied, members, lines
	s.tell()
	return nil
}

func (s *notes) Applied() (uint64, *raftpb.ConfState, uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.applied, s.members, s.applied
}

// until waits for a line.
func (s *notes) until(t *testing.T, line string) {
	t.Helper()
	for {
		at, more := s.find(line)
		if at > 0 {
			return
		}
		select {
		case <-more:
		case <-t.Context().Done():
			t.Fatalf("%q never came", line)
		}
	}
}

func (n *network) open(t *testing.T, id uint64, found *raftpb.ConfState) *member {
	t.Helper()
	return n.reopen(t, id, &member{
		disk:  vfs.NewMem(),
		state: &notes{network: n, changed: make(chan struct{})},
	}, founding(found))
}

// founding is where a cluster of these members begins; nil: it is another's.
func founding(members *raftpb.ConfState) *raftpb.SnapshotMetadata {
	if members == nil {
		return nil
	}
	return &raftpb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: members}
}

func (n *network) reopen(t *testing.T, id uint64, m *member, begin *raftpb.SnapshotMetadata) *member {
	t.Helper()
	c, err := Open(Options{
		Node:      id,
		Dir:       "raft",
		FS:        m.disk,
		Transport: n,
		Patience:  patience,
		Begin:     begin,
		Machine:   m.state,
	})
	if err != nil {
		t.Fatal(err)
	}
	m = &member{Consensus: c, disk: m.disk, state: m.state}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.nodes[id] = m
	return m
}

// stop ends a node, as others see it: without a word.
func (n *network) stop(t *testing.T, id uint64) *member {
	t.Helper()
	m := n.member(id)
	n.mu.Lock()
	delete(n.nodes, id)
	n.mu.Unlock()
	if err := errors.Join(m.Err(), m.Close()); err != nil {
		t.Error(err)
	}
	return m
}

func (n *network) stopAll(t *testing.T) {
	for id := range n.nodes {
		n.stop(t, id)
	}
}

// write proposes a line at a node until it is there, as a proposal may be lost. A question for the read index must know
// of it then.
func (m *member) write(t *testing.T, line string) {
	t.Helper()
	for {
		_ = m.Propose([]byte(line))
		at, more := m.state.find(line)
		if at > 0 {
			if index, err := m.ReadIndex(t.Context()); err != nil || index < at {
				t.Errorf("read index %d, %v; %q is at %d", index, err, line, at)
			}
			return
		}
		select {
		case <-more:
		case <-m.Leading():
		case <-time.After(patience):
		case <-t.Context().Done():
			t.Fatalf("%q was never written", line)
		}
	}
}

// leader waits until a node that is up leads.
func (n *network) leader(t *testing.T) *member {
	t.Helper()
	for {
		for _, id := range []uint64{1, 2, 3, 4} {
			m := n.member(id)
			if m == nil {
				continue
			}
			news := m.Leading()
			if l := n.member(m.Status().Leader); l != nil && l.Status().Leader == l.Status().Node {
				return l
			}
			select {
			case <-news:
			case <-time.After(patience):
			}
		}
	}
}

func TestOneNodeAlone(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	defer n.stopAll(t)
	a := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	a.write(t, "one")
	a = n.reopen(t, 1, n.stop(t, 1), nil)
	a.write(t, "two")
	a.state.until(t, "one")
}

// TestAClusterThroughItsLife founds three nodes, writes at each, loses its leader, gets it back, takes in a fourth node
// that knows nothing, makes it a voter and removes another.
func TestAClusterThroughItsLife(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	defer n.stopAll(t)
	first := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	first.write(t, "alone")
	n.open(t, 2, nil)
	n.open(t, 3, nil)
	change(t, first, Member{2, Learner}, Member{3, Learner})
	change(t, first, Member{2, Voter}, Member{3, Voter})
	for id := range uint64(3) {
		n.member(id+1).write(t, fmt.Sprint("at ", id+1))
	}

	lost := n.leader(t).Status().Node
	left := n.stop(t, lost)
	n.leader(t).write(t, "without the leader")
	n.reopen(t, lost, left, nil).state.until(t, "without the leader")

	fourth := n.open(t, 4, nil)
	leader := n.leader(t)
	change(t, leader, Member{4, Learner})
	fourth.state.until(t, "without the leader")
	change(t, leader, Member{4, Voter})
	old := leader.Status().Node
	if err := leader.Change(t.Context(), Member{old, Removed}); err == nil {
		t.Error("the leader removes itself")
	}
	for leader.Status().Leader == old {
		news := leader.Leading()
		leader.TransferLeadership(4)
		select {
		case <-news:
		case <-time.After(patience): // Raft abandons a transfer after one election timeout
		}
	}
	change(t, n.leader(t), Member{old, Removed})
	n.stop(t, old)
	n.leader(t).write(t, "with a new member")
	for _, m := range n.nodes {
		m.state.until(t, "with a new member")
	}
	if got := n.leader(t).Status().Members; len(got.Voters) != 3 || slices.Contains(got.Voters, old) {
		t.Error(got)
	}
}

func change(t *testing.T, leader *member, members ...Member) {
	t.Helper()
	if err := leader.Change(t.Context(), members...); err != nil {
		t.Fatal(err)
	}
}

// TestACopyTakenUpWhileClosed gives a new node, and one that was away, the state of another while they are closed.
// Neither needs the log from before.
func TestACopyTakenUpWhileClosed(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	defer n.stopAll(t)
	first := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	first.write(t, "before")
	begin := func() *raftpb.SnapshotMetadata {
		index, members, _ := first.state.Applied()
		term, err := first.core.store.Term(index)
		if err != nil {
			t.Fatal(err)
		}
		return &raftpb.SnapshotMetadata{Index: &index, Term: &term, ConfState: members}
	}
	second := &member{disk: vfs.NewMem(), state: &notes{network: n, changed: make(chan struct{})}}
	for _, line := range []string{"new", "back"} {
		at := begin()
		if at.ConfState == nil { // nothing has changed them yet
			at.ConfState = &raftpb.ConfState{Voters: []uint64{1}}
		}
		if err := second.state.Restore(t.Context(), 1, at); err != nil {
			t.Fatal(err)
		}
		change(t, first, Member{2, Learner})
		m := n.reopen(t, 2, second, at)
		first.write(t, line)
		m.state.until(t, line)
		second = n.stop(t, 2)
		first.write(t, "while the other is away")
	}
}
