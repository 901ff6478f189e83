package consensus

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// In ticks, of which Options.Patience has 10.
const (
	electionTicks  = 10 // up to twice as many pass without a leader before a node wants to be it
	heartbeatTicks = 1
	hopeless       = 40 // after so long without a majority nobody waits for one any more
	offerAgain     = 20 // a snapshot to a node that needs one
	trimEvery      = 100
)

const maxInflight = 32 << 20 // bytes that another node has not confirmed

// bounds are in bytes, but for the last.
type bounds struct {
	buffer      uint64 // of the store, four times
	message     int    // of entries, unless one alone is larger
	uncommitted uint64 // beyond that proposals are dropped
	portion     uint64 // of committed entries that are handled at once
	recent      int    // of committed entries that wait for the state in memory; the rest is read from the log again

	// How much of the log stays for nodes that were away, so that they need no copy of the state.
	always uint64 // on every node, as each may have to lead
	atMost uint64 // on the leader, for a member that has not got them
	ticks  uint64 // the same, in time
}

var usual = bounds{
	buffer:      32 << 20,
	message:     1 << 20,
	uncommitted: 256 << 20,
	portion:     4 << 20,
	recent:      64 << 20,
	always:      256 << 20,
	atMost:      4 << 30,
	ticks:       72_000,
}

// core is raft with its log: no goroutine, no clock, no socket, so that a simulation can drive it.
type core struct {
	node      uint64
	raft      *raft.RawNode
	store     *store
	applier   *applier
	transport Transport
	reads     reads
	trimmer   trimmer
	bounds    bounds

	now     uint64            // ticks since it began
	gaveWay uint64            // the tick at which it last handed over for its slow disk
	heard   uint64            // the tick at which there was last a leader
	seen    map[uint64]uint64 // the tick at which a member was last heard; a leader begins with all of them heard
	members *raftpb.ConfState
	told    uint64 // the commit of which a leader was told that wanted this node to have a copy
}

// newCore begins where the state is, or where the log is known to be committed: the state may be ahead of that, as it
// may come from a copy, and the log knows of a commit only a little later.
func newCore(node, life uint64, s *store, a *applier, t Transport, election int, logger raft.Logger) (*core, error) {
	from := max(s.start.GetIndex(), min(a.given, s.hard.GetCommit()))
	members, err := s.membersAt(from)
	if err != nil {
		return nil, err
	}
	a.committed, a.taken, a.given = from, max(from, a.taken), max(from, a.given)
	c := &core{
		node:      node,
		store:     s,
		applier:   a,
		transport: t,
		bounds:    a.bounds,
		reads:     reads{life: life},
		seen:      map[uint64]uint64{},
	}
	c.meet(members)
	c.raft, err = raft.NewRawNode(&raft.Config{
		ID:                        node,
		Storage:                   &view{store: s, from: from, given: a.position},
		Applied:                   from,
		ElectionTick:              election,
		HeartbeatTick:             heartbeatTicks,
		PreVote:                   true,
		CheckQuorum:               true,
		MaxSizePerMsg:             uint64(a.bounds.message),
		MaxCommittedSizePerReady:  a.bounds.portion,
		MaxUncommittedEntriesSize: a.bounds.uncommitted,
		MaxInflightMsgs:           256,
		MaxInflightBytes:          maxInflight,
		Logger:                    logger,
	})
	return c, err
}

// step takes a message of another node.
func (c *core) step(m *raftpb.Message) {
	if m.GetTo() != c.node || m.GetFrom() == 0 || m.GetFrom() == c.node || raft.IsLocalMsgTarget(m.GetFrom()) {
		return // for a former life at this address, or nonsense
	}
	if _, member := c.seen[m.GetFrom()]; member {
		c.seen[m.GetFrom()] = c.now
	}
	switch status := c.raft.BasicStatus(); m.GetType() {
	case raftpb.MsgSnap:
		if m.GetTerm() < status.GetTerm() {
			break
		}
		c.heard = c.now
		if commit := status.GetCommit(); m.GetSnapshot().GetMetadata().GetIndex() > commit {
			// The leader may only not know how far this node is: it has taken up a copy while it was closed. A snapshot that it
			// has already makes raft say so.
			at := &raftpb.SnapshotMetadata{Index: &commit}
			if c.told >= commit {
				at = c.applier.reach(m, commit)
			}
			c.told = commit
			if at == nil {
				return
			}
			m = &raftpb.Message{Type: m.Type, To: m.To, From: m.From, Term: m.Term, Snapshot: &raftpb.Snapshot{Metadata: at}}
		}
	case raftpb.MsgApp, raftpb.MsgHeartbeat:
		if m.GetTerm() >= status.GetTerm() {
			c.heard = c.now
		}
	}
	// an error says that it was not for us, or a proposal that cannot be taken: whoever sent it sends it again
	_ = c.raft.Step(m)
}

// propose gives raft new entries, many in one message.
func (c *core) propose(data [][]byte) {
	for len(data) > 0 {
		m := &raftpb.Message{Type: raftpb.MsgProp.Enum(), From: &c.node}
		for size := 0; len(data) > 0 && (size == 0 || size+len(data[0]) <= c.bounds.message); data = data[1:] {
			m.Entries = append(m.Entries, &raftpb.Entry{Data: data[0]})
			size += len(data[0]) + entryOverhead
		}
		_ = c.raft.Step(m) // dropped without a leader: whoever proposed waits for the entry, and proposes again
	}
}

// tick lets a unit of time pass.
func (c *core) tick() error {
	c.now++
	c.raft.Tick()
	leads := c.leads()
	if leads {
		c.heard = c.now
	}
	if c.now-c.heard >= hopeless {
		c.reads.fail(ErrNoLeader)
	}
	if leads && c.now%offerAgain == 0 {
		// The snapshot is an index, and the copy goes another way: whether the other node has it is seen by its answer only.
		// It may never have heard of it, too.
		var waiting []uint64
		c.raft.WithProgress(func(id uint64, _ raft.ProgressType, p tracker.Progress) {
			if p.State == tracker.StateSnapshot {
				waiting = append(waiting, id)
			}
		})
		for _, id := range waiting {
			c.raft.ReportSnapshot(id, raft.SnapshotFailure)
		}
	}
	c.giveWay()
	if c.now%trimEvery == 0 {
		return c.trim()
	}
	return nil
}

func (c *core) leads() bool { return c.raft.BasicStatus().RaftState == raft.StateLeader }

// read answers with an index that everything has which was committed before the question.
func (c *core) read(answer chan<- readAnswer) {
	if c.now-c.heard >= hopeless {
		answer <- readAnswer{err: ErrNoLeader}
		return
	}
	c.reads.add(answer)
}

// flush does what raft wants done, until it wants nothing more.
func (c *core) flush() error {
	if q := c.reads.question(c.now); q != nil {
		c.raft.ReadIndex(q)
	}
	for c.raft.HasReady() {
		ready := c.raft.Ready()
		if err := c.handle(ready); err != nil {
			return err
		}
		c.raft.Advance(ready)
	}
	return nil
}

// promises are the messages that say what this node will still know after a crash.
var promises = []raftpb.MessageType{raftpb.MsgAppResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp}

// handle syncs, then lets out what was promised, then gives the state what is committed.
func (c *core) handle(r raft.Ready) error {
	var early, late []*raftpb.Message
	for _, m := range r.Messages {
		if slices.Contains(promises, m.GetType()) {
			late = append(late, m)
		} else {
			early = append(early, m) // the others write while this node does
		}
	}
	c.send(early)
	// Raft does not ask for a commit to be durable. But whoever was removed may be thrown away as soon as that counts
	// here, and a node that forgets it would wait for the other's vote for ever.
	hard, turn := r.HardState, slices.ContainsFunc(r.CommittedEntries, func(e *raftpb.Entry) bool {
		return e.GetType() != raftpb.EntryNormal
	})
	if turn && hard == nil {
		hard = c.store.hard
	}
	if err := c.store.save(hard, r.Snapshot, r.Entries, r.MustSync || turn || !raft.IsEmptySnap(r.Snapshot)); err != nil {
		return err
	}
	c.send(late)
	for _, s := range r.ReadStates {
		c.reads.reply(s.RequestCtx, s.Index)
	}
	if !raft.IsEmptySnap(r.Snapshot) {
		c.meet(r.Snapshot.GetMetadata().GetConfState())
	}
	if r.SoftState != nil && r.RaftState == raft.StateLeader {
		clear(c.seen) // followers hear of their leader only
		c.meet(c.members)
	}
	for _, e := range r.CommittedEntries {
		change, err := changeOf(e)
		if err != nil {
			return err
		}
		if change != nil {
			c.meet(c.raft.ApplyConfChange(change))
		}
	}
	if len(r.CommittedEntries) > 0 {
		c.applier.commit(r.CommittedEntries)
	}
	return nil
}

// meet takes note of who the members are now.
func (c *core) meet(members *raftpb.ConfState) {
	c.members = members
	seen := map[uint64]uint64{}
	for _, id := range slices.Concat(members.Voters, members.VotersOutgoing, members.Learners) {
		at, known := c.seen[id]
		if !known {
			at = c.now
		}
		seen[id] = at
	}
	c.seen = seen
}

func (c *core) send(messages []*raftpb.Message) {
	if len(messages) > 0 {
		c.transport.Send(messages)
	}
}
