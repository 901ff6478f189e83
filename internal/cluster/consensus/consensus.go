package consensus

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

var (
	// ErrNoLeader says that there is no leader, or no majority, so that nothing was done.
	ErrNoLeader = errors.New("the cluster has no majority: start the missing nodes, or wait for them")
	// ErrNotLeader says that only the leader can do this.
	ErrNotLeader = errors.New("this node does not lead the cluster")
	// ErrBusy says that too many proposals wait, and this one was not taken.
	ErrBusy = errors.New("too many proposals wait for the cluster's log")
	// ErrClosed says that the node has ended.
	ErrClosed = errors.New("the cluster's log is closed")
	// ErrLogLost is wrapped by Open's error when the node has forgotten what it had promised to others.
	ErrLogLost = errors.New("the cluster's log is gone, and with it what this node has promised to the others")
)

// Transport carries messages to other nodes. It may lose, double and reorder them, and must not block.
type Transport interface {
	Send(messages []*raftpb.Message)
}

// Machine is the state that the log leads to. All methods are called from one goroutine, in order.
type Machine interface {
	// Apply is given committed entries in order, each index once in a process. An error ends the node: it never tries
	// again.
	Apply(entries []Entry) error
	// Restore brings the state to a copy at least as new as an index, from the node that offered it, and returns when the
	// copy is durable. After an error the state is what it was; Restore is called again then.
	Restore(ctx context.Context, from uint64, at *raftpb.SnapshotMetadata) error
	// Applied is what the state has applied, with the members as of then (nil: not known), and what would be left of it
	// after a crash now. The log is trimmed below that only.
	Applied() (index uint64, members *raftpb.ConfState, durable uint64)
}

// Entry is one of the log.
type Entry struct {
	Index   uint64
	Term    uint64
	Data    []byte            // empty for raft's own entries; not to be changed
	Members *raftpb.ConfState // not nil: the members from this entry on
}

// Options of a node.
type Options struct {
	Node      uint64 // random, made with the data folder, never used again
	Dir       string // of the log
	FS        vfs.FS // nil: the machine's
	Logger    *slog.Logger
	Name      func(node uint64) string // what the log calls a node; nil, or empty: its id
	Transport Transport
	Patience  time.Duration // without a leader until nodes want to be it, which they do within twice as long; 0: 500 ms
	// Begin lets the log go on behind a state that came by another way: of a cluster that is founded, or as a copy from
	// another node. It counts only where the log has not come so far. nil and no log: wait to be taken up by others.
	Begin   *raftpb.SnapshotMetadata
	Machine Machine
	// Keep is how many bytes of the log stay for nodes that were away, whoever lacks them. 0: 256 MiB, and up to 4 GiB or
	// an hour for a member that has not got them.
	Keep uint64
}

// Consensus is a node of a cluster that agrees on one log.
type Consensus struct {
	o        Options
	core     *core // the loop's
	in       inbox
	changing chan struct{} // holds one: whose turn it is to change members
	status   atomic.Pointer[Status]

	mu   sync.Mutex
	news chan struct{} // closed when there is news
	err  error

	ctx  context.Context
	stop context.CancelFunc
	done sync.WaitGroup
}

// Open opens the log and takes part.
func Open(o Options) (*Consensus, error) {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Patience == 0 {
		o.Patience = 500 * time.Millisecond
	}
	var life [8]byte
	if _, err := rand.Read(life[:]); err != nil {
		return nil, err
	}
	b := usual
	if o.Keep > 0 {
		b.always, b.atMost = o.Keep, o.Keep
	}
	core, err := openCore(o, binary.BigEndian.Uint64(life[:]), electionTicks, b)
	if err != nil {
		return nil, err
	}
	c := &Consensus{
		o:        o,
		core:     core,
		in:       inbox{signal: make(chan struct{}, 1)},
		changing: make(chan struct{}, 1),
		news:     make(chan struct{}),
	}
	c.ctx, c.stop = context.WithCancel(context.Background())
	c.publish()
	if m := core.members; len(m.Voters) == 1 && m.Voters[0] == o.Node && len(m.VotersOutgoing) == 0 {
		_ = core.raft.Campaign() // alone: there is nobody to wait for
	}
	c.in.wake()
	c.done.Go(c.lead)
	c.done.Go(c.apply)
	return c, nil
}

// openCore opens the log, or makes it, and looks whether the state belongs to it.
func openCore(o Options, life uint64, election int, b bounds) (c *core, err error) {
	s, err := openStore(o.Dir, o.FS, b.buffer, o.Logger)
	if err != nil {
		return nil, err
	}
	defer func() {
		if cause := recover(); cause != nil { // raft's way to say that a log cannot be right
			c, err = nil, fmt.Errorf("the cluster's log in %s: %v", o.Dir, cause)
		}
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	applied, members, durable := o.Machine.Applied()
	if err := begin(s, o, applied); err != nil {
		return nil, err
	}
	if err := fits(s, o.Dir, applied, members); err != nil {
		return nil, err
	}
	a := &applier{
		machine: o.Machine,
		store:   s,
		log:     o.Logger,
		bounds:  b,
		news:    make(chan struct{}, 1),
		taken:   applied,
		given:   applied,
		durable: durable,
	}
	return newCore(o.Node, life, s, a, o.Transport, election, raftLogger{o.Logger})
}

// begin makes a log where there is none for this node.
func begin(s *store, o Options, applied uint64) error {
	owner, err := s.owner()
	if err != nil {
		return err
	}
	switch {
	case o.Begin != nil && owner != o.Node:
		return s.make(o.Node, o.Begin)
	case o.Begin != nil && o.Begin.GetIndex() > s.last: // what it has promised stays
		term := max(s.hard.GetTerm(), o.Begin.GetTerm())
		hard := &raftpb.HardState{Term: &term, Vote: s.hard.Vote, Commit: o.Begin.Index}
		if term != s.hard.GetTerm() {
			hard.Vote = nil
		}
		return s.save(hard, &raftpb.Snapshot{Metadata: o.Begin}, nil, true)
	case owner == o.Node:
		return nil
	case owner != 0:
		return fmt.Errorf(
			"the cluster's log in %s is node %x's and not this node's, %x: remove the folder to join as a new node",
			o.Dir, owner, o.Node)
	case applied > 0:
		return fmt.Errorf(
			"%w: there is a state up to entry %d and no log in %s: remove the data folder to join as a new node",
			ErrLogLost, applied, o.Dir)
	}
	return s.make(o.Node, nil)
}

// fits compares what the state says of itself with the log.
func fits(s *store, dir string, applied uint64, members *raftpb.ConfState) error {
	start := s.start.GetIndex()
	if applied < start && start > 1 {
		return fmt.Errorf("the state is at entry %d, and the log in %s begins behind %d: restore both, or join as a new node",
			applied, dir, start)
	}
	if members == nil || applied < start || applied > s.hard.GetCommit() {
		return nil
	}
	ours, err := s.membersAt(applied)
	if err != nil {
		return err
	}
	if err := ours.Equivalent(members); err != nil {
		return fmt.Errorf(
			"the state is not the one that the log in %s leads to: at entry %d its members are %s, the log's %s", dir, applied,
			raft.DescribeConfState(members), raft.DescribeConfState(ours))
	}
	return nil
}

// Step takes a message from the transport. It does not block, and drops what does not fit.
func (c *Consensus) Step(m *raftpb.Message) { c.in.message(m) }

// Propose asks for an entry and returns at once. It comes back through Apply, once, more than once when it is proposed
// again, or never. An error says that it surely does not.
func (c *Consensus) Propose(data []byte) error {
	if c.ctx.Err() != nil {
		return ErrClosed
	}
	if c.Status().Leader == 0 {
		return ErrNoLeader
	}
	return c.in.propose(data)
}

// ReadIndex returns an index that is not below anything that was committed anywhere before the call. It waits for a
// leader as long as ctx lasts, but not where there has been no majority for two seconds: then it returns ErrNoLeader.
func (c *Consensus) ReadIndex(ctx context.Context) (uint64, error) {
	answer := make(chan readAnswer, 1)
	c.in.do(func(core *core) { core.read(answer) })
	select {
	case a := <-answer:
		return a.index, a.err
	case <-ctx.Done():
		return 0, ctx.Err()
	case <-c.ctx.Done():
		return 0, ErrClosed
	}
}

// TransferLeadership asks another voter to lead. Leading tells when it does.
func (c *Consensus) TransferLeadership(to uint64) {
	c.in.do(func(core *core) { core.raft.TransferLeader(to) })
}

// Leading returns a channel that is closed when there is news after this call: another leader, other members, or the
// node's end.
func (c *Consensus) Leading() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.news
}

// Err is why the node has ended; nil while it runs, and after Close.
func (c *Consensus) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

// Close ends the node. The others notice by its silence: give the leadership away first.
func (c *Consensus) Close() error {
	c.stop()
	c.done.Wait()
	return c.core.store.close()
}
