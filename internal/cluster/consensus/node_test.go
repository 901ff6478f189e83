package consensus

import (
	"context"
	"errors"
	"log/slog"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// never is so many ticks that raft's own timers, which have a chance of their own, play no part. The seed decides who
// wants to lead.
const never = 1 << 40

// node is one of a simulation. Its state is the index up to which it has applied, as the world knows what each entry
// was.
type node struct {
	w    *world
	id   uint64
	core *core // nil: it is down
	disk *vfs.MemFS

	applied, durable uint64
	crashIn          int // messages until it crashes in the middle of a turn; 0: it does not
	still            int // turns that it misses, as its disk or its processor stands still
	questions        []question
	unwanted, gone   bool // a leader was asked to remove it; it was thrown away when that counted
}

type question struct {
	floor  uint64
	answer chan readAnswer
}

// crashed is thrown to end a turn.
type crashed struct{}

func (w *world) addNode(found *raftpb.ConfState) *node {
	n := &node{w: w, id: uint64(len(w.nodes) + 1), disk: vfs.NewCrashableMem()}
	w.nodes = append(w.nodes, n)
	n.open(founding(found))
	return n
}

func (n *node) open(begin *raftpb.SnapshotMetadata) {
	n.w.say("%d opens with a state at %d", n.id, n.applied)
	o := Options{
		Node:      n.id,
		Dir:       "raft",
		FS:        n.disk,
		Logger:    slog.New(slog.DiscardHandler),
		Transport: n,
		Begin:     begin,
		Machine:   n,
	}
	core, err := openCore(o, n.w.rng.Uint64(), never, n.w.bounds)
	if err != nil {
		n.w.problem("%d does not open: %v", n.id, err)
		return
	}
	n.core = core
	n.do("begins", func() {})
}

// copied opens a node on the state of another, which it was given while it was down.
func (n *node) copied() {
	for _, source := range n.w.nodes {
		if source.core == nil || source.applied <= n.applied || source.applied > source.core.store.hard.GetCommit() {
			continue // the last: its own state is a copy that its log has not reached
		}
		at := source.applied
		term, err := source.core.store.Term(at)
		n.fatal(err)
		members, err := source.core.store.membersAt(at)
		n.fatal(err)
		n.w.CopiesWhileDown++
		n.w.say("%d was given the state of %d at %d", n.id, source.id, at)
		n.applied, n.durable = at, at
		n.open(&raftpb.SnapshotMetadata{Index: &at, Term: &term, ConfState: members})
		return
	}
	n.open(nil)
}

// do is a turn of the node.
func (n *node) do(what string, turn func()) {
	n.w.say("%d %s", n.id, what)
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case crashed:
			n.w.CrashesInTurn++
			n.crash(n.w.chance(50))
		default:
			n.w.problem("%d %s: %v", n.id, what, cause)
		}
	}()
	turn()
	n.fatal(n.core.flush())
	n.look()
}

func (n *node) fatal(err error) {
	if err != nil && !errors.Is(err, raft.ErrProposalDropped) {
		panic(err)
	}
}

// look compares what the node says with what is true.
func (n *node) look() {
	s := n.core.status(1)
	n.w.commit = max(n.w.commit, s.Commit)
	if n.core.leads() {
		if l, known := n.w.leaders[s.Term]; known && l != n.id {
			n.w.problem("%d and %d lead in term %d", l, n.id, s.Term)
		} else if !known {
			n.w.leaders[s.Term] = n.id
			n.w.Elections++
			n.w.say("%d leads in term %d", n.id, s.Term)
		}
	}
	open := n.questions[:0]
	for _, q := range n.questions {
		select {
		case a := <-q.answer:
			if a.err == nil && a.index < q.floor {
				n.w.problem("%d is told to read at %d, and %d was committed before it asked", n.id, a.index, q.floor)
			}
			if a.err == nil {
				n.w.Reads++
			}
		default:
			open = append(open, q)
		}
	}
	n.questions = open
}

func (n *node) ask() {
	q := question{n.w.commit, make(chan readAnswer, 1)}
	n.questions = append(n.questions, q)
	n.do("asks for a read index", func() { n.core.read(q.answer) })
}

// checkQuorum is what raft does when an election's time has passed: a leader without a majority steps down.
func (n *node) checkQuorum() {
	n.fatal(n.core.raft.Step(&raftpb.Message{
		Type: raftpb.MsgCheckQuorum.Enum(),
		From: new(uint64(raft.LocalAppendThread)),
	}))
}

func (n *node) trim() {
	before, _ := n.core.store.bounds()
	n.fatal(n.core.trim())
	if after, _ := n.core.store.bounds(); after > before {
		n.w.Trimmed++
	}
}

// crash ends the node. What it had not synced is lost, or not.
func (n *node) crash(lucky bool) {
	n.w.say("%d crashes, %v, with a state at %d of %d", n.id, lucky, n.durable, n.applied)
	n.w.Crashes++
	if lucky {
		n.fatal(n.core.store.db.LogData(nil, pebble.Sync))
	}
	disk := n.disk.CrashClone(vfs.CrashCloneCfg{})
	n.fatal(n.core.store.close())
	n.disk, n.core, n.crashIn, n.still, n.questions, n.applied = disk, nil, 0, 0, nil, n.durable
}

// work lets the state do its next piece, and tells whether there was one.
func (n *node) work() bool {
	n.w.say("%d works on its state at %d", n.id, n.applied)
	worked, err := n.core.applier.work(context.Background())
	if err != nil {
		n.w.problem("%d: %v", n.id, err)
	}
	return worked && err == nil
}

// Apply implements Machine.
func (n *node) Apply(entries []Entry) error {
	for _, e := range entries {
		if e.Index != n.applied+1 && n.applied > 0 {
			n.w.problem("%d gets entry %d behind %d", n.id, e.Index, n.applied)
		}
		what := string(e.Data)
		if e.Members != nil {
			what = raft.DescribeConfState(e.Members)
		}
		if known, ok := n.w.entries[e.Index]; ok && known != what {
			n.w.problem("%d gets entry %d as %.60q, others as %.60q", n.id, e.Index, what, known)
		}
		n.w.entries[e.Index], n.applied = what, e.Index
	}
	return nil
}

// Restore implements Machine.
func (n *node) Restore(_ context.Context, from uint64, at *raftpb.SnapshotMetadata) error {
	source := n.w.nodes[from-1]
	if source.core == nil || source.applied < n.applied || n.w.cuts[[2]uint64{from, n.id}] || n.w.chance(n.w.loss) {
		n.w.FailedCopies++
		return errors.New("the other node does not answer")
	}
	n.w.Copies++
	n.w.say("%d has a copy of %d at %d for %d", n.id, from, source.applied, at.GetIndex())
	n.applied, n.durable = source.applied, source.applied
	return nil
}

// Applied implements Machine.
func (n *node) Applied() (uint64, *raftpb.ConfState, uint64) { return n.applied, nil, n.durable }
