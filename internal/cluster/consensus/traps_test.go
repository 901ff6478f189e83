package consensus

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"go.etcd.io/raft/v3/raftpb"
)

// What others fell into with raft. The simulation would meet most of it too, sooner or later; here each has its name.

// TestWritingAtAnIndexRemovesAllBehindIt: a log that keeps some of what a deposed leader wrote has entries that nobody
// else has.
func TestWritingAtAnIndexRemovesAllBehindIt(t *testing.T) {
	disk := vfs.NewMem()
	s := openTestStore(t, disk)
	write(t, s, 1, 1, 2, 3, 4, 5)
	write(t, s, 2, 3)
	for range 2 {
		if _, last := s.bounds(); last != 3 {
			t.Errorf("the log ends at %d", last)
		}
		if _, err := s.entries(1, 5, 1000); err == nil {
			t.Error("an entry of the deposed leader is still there")
		}
		found, err := s.entries(1, 4, 1000)
		if err != nil || len(found) != 3 || found[1].GetTerm() != 1 || found[2].GetTerm() != 2 {
			t.Errorf("%v, %v", found, err)
		}
		if err := s.close(); err != nil {
			t.Fatal(err)
		}
		s = openTestStore(t, disk)
	}
	_ = s.close()
}

// TestANodeThatForgotItsPromisesStaysOut: it may have voted, or confirmed entries that count as committed by that.
func TestANodeThatForgotItsPromisesStaysOut(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	a := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	a.write(t, "one")
	a = n.stop(t, 1)
	for _, c := range []struct {
		name string
		o    Options
		want string
	}{
		{"the log is gone", Options{Node: 1, FS: vfs.NewMem(), Machine: a.state}, ErrLogLost.Error()},
		{"another node's log", Options{Node: 2, FS: a.disk, Machine: a.state}, "is node 1's"},
		{"an older state", Options{Node: 1, FS: trimmed(t, a), Machine: &notes{}}, "begins behind"},
		{"another cluster's state", Options{
			Node:    1,
			FS:      a.disk,
			Machine: &notes{applied: 2, members: &raftpb.ConfState{Voters: []uint64{7}}},
		}, "its members are"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.o.Dir, c.o.Transport = "raft", n
			opened, err := Open(c.o)
			if err == nil {
				_ = opened.Close()
			}
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}

// trimmed is a copy of a node's disk whose log has no first entries.
func trimmed(t *testing.T, m *member) vfs.FS {
	t.Helper()
	disk := vfs.NewMem()
	if _, err := vfs.Clone(m.disk, disk, "raft", "raft"); err != nil {
		t.Fatal(err)
	}
	s := openTestStore(t, disk)
	if err := errors.Join(s.trim(s.hard.GetCommit()), s.close()); err != nil {
		t.Fatal(err)
	}
	return disk
}

// TestAnAnswerServesThoseWhoAskedBeforeIt: repeated names of questions made readers of etcd see what was old.
func TestAnAnswerServesThoseWhoAskedBeforeIt(t *testing.T) {
	r := reads{life: 7}
	early, late := make(chan readAnswer, 1), make(chan readAnswer, 1)
	r.add(early)
	first := r.question(1)
	r.add(late)
	again := r.question(1 + askAgain)
	if string(first) == string(again) {
		t.Error("two questions have one name")
	}
	r.reply(first, 10)
	if len(early) != 1 || len(late) != 0 {
		t.Errorf("%d and %d answers, 1 and 0 were expected", len(early), len(late))
	}
	r.reply(again, 11)
	if a := <-late; a.index != 11 {
		t.Error(a)
	}
}

// TestWithoutAMajority: nobody waits for what cannot come, and nothing is taken.
func TestWithoutAMajority(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	defer n.stopAll(t)
	first := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	n.open(t, 2, nil)
	change(t, first, Member{2, Voter})
	first.write(t, "together")
	n.stop(t, 2)
	if _, err := first.ReadIndex(t.Context()); !errors.Is(err, ErrNoLeader) {
		t.Errorf("a read index without a majority: %v", err)
	}
	if err := first.Propose([]byte("alone")); !errors.Is(err, ErrNoLeader) {
		t.Errorf("a proposal without a majority: %v", err)
	}
	if err := first.Change(t.Context(), Member{2, Removed}); !errors.Is(err, ErrNotLeader) {
		t.Errorf("a change without a majority: %v", err)
	}
}

// TestADiskThatFailsEndsItsNode: what a failed sync has left on the disk is unknown, so the node never tries again. The
// others go on.
func TestADiskThatFailsEndsItsNode(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	first := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	fails := errorfs.Toggle{Injector: errorfs.ErrInjected}
	n.reopen(t, 2, &member{
		disk:  errorfs.Wrap(vfs.NewMem(), &fails),
		state: &notes{network: n, changed: make(chan struct{})},
	}, nil)
	n.open(t, 3, nil)
	defer n.stopAll(t)
	change(t, first, Member{2, Voter}, Member{3, Voter})
	first.write(t, "before")
	second := n.member(2)
	fails.On()
	for second.Err() == nil {
		news := second.Leading()
		first.write(t, "after")
		if second.Err() == nil {
			<-news
		}
	}
	first.write(t, "without it")
	if err := second.Propose([]byte("no")); !errors.Is(err, ErrClosed) {
		t.Error(err)
	}
	n.mu.Lock()
	delete(n.nodes, 2)
	n.mu.Unlock()
	if err := second.Close(); err == nil {
		t.Error("nothing was wrong with the disk")
	}
}

// TestASlowDiskGivesWay: a leader waits for its own disk with everything that it does.
func TestASlowDiskGivesWay(t *testing.T) {
	n := &network{nodes: map[uint64]*member{}}
	defer n.stopAll(t)
	first := n.open(t, 1, &raftpb.ConfState{Voters: []uint64{1}})
	n.open(t, 2, nil)
	change(t, first, Member{2, Voter})
	for first.Status().Leader == 1 {
		news := first.Leading()
		first.in.do(func(c *core) { c.store.slow = slowSyncs })
		select {
		case <-news:
		case <-time.After(patience):
		}
	}
	n.member(2).write(t, "at the new leader")
}

// TestARemovalThatCountsIsNotForgotten: the removed node may be gone, so the other cannot ask for its vote after a
// power cut.
func TestARemovalThatCountsIsNotForgotten(t *testing.T) {
	w := emptyWorld(1, t.Logf)
	w.found(1, 2)
	stays, goes := w.nodes[0], w.nodes[1]
	stays.do("wants to lead", func() { stays.fatal(stays.core.raft.Campaign()) })
	for range 100 {
		if len(w.wire) > 0 {
			w.deliver()
		} else if stays.core.role(goes.id) == Voter {
			stays.do("removes the other", func() { _ = stays.core.change([]Member{{goes.id, Removed}}) })
		}
		if stays.core.role(goes.id) == Removed {
			break
		}
	}
	goes.crash(true)
	stays.crash(false)
	stays.open(nil)
	stays.do("wants to lead", func() { stays.fatal(stays.core.raft.Campaign()) })
	if !stays.core.leads() || len(w.problems) > 0 {
		t.Errorf("it waits for the one that it removed: %v", w.problems)
	}
	stays.crash(true)
}
