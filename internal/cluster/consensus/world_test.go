package consensus

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

var sprint = fmt.Sprintf

// counts say what happened, so that a simulation that reaches nothing is noticed.
type counts struct {
	mu sync.Mutex

	Steps, Entries, Elections, Crashes, CrashesInTurn, Stalls, Lost, Doubled, Cuts, Copies, FailedCopies, CopiesWhileDown, Trimmed, Joined, Promoted, Removed, ThrownAway, Reads int
}

func (c *counts) add(o *counts) {
	c.mu.Lock()
	defer c.mu.Unlock()
	sum, more := reflect.ValueOf(c).Elem(), reflect.ValueOf(o).Elem()
	for i := 1; i < sum.NumField(); i++ {
		sum.Field(i).SetInt(sum.Field(i).Int() + more.Field(i).Int())
	}
}

func (c *counts) String() string {
	var parts []string
	for v, i := reflect.ValueOf(c).Elem(), 1; i < v.NumField(); i++ {
		parts = append(parts, fmt.Sprint(v.Type().Field(i).Name, " ", v.Field(i).Int()))
	}
	return strings.Join(parts, ", ")
}

func (c *counts) complete(t *testing.T) {
	for v, i := reflect.ValueOf(c).Elem(), 1; i < v.NumField(); i++ {
		if v.Field(i).Int() == 0 {
			t.Errorf("no simulation reached %s", v.Type().Field(i).Name)
		}
	}
}

// world is a simulation: nodes, what is on its way between them, and what is known to be true.
type world struct {
	counts
	seed     uint64
	rng      *rand.Rand
	tell     func(format string, args ...any)
	problems []string

	nodes   []*node // all that ever were; their ids count from 1
	wire    [][]byte
	cuts    map[[2]uint64]bool
	loss    int // percent
	twice   int // percent
	bounds  bounds
	written int

	entries map[uint64]string // what any state was given, by index
	commit  uint64            // of any node
	leaders map[uint64]uint64 // by term
}

// newWorld makes a world with one node or three, and with faults and bounds from the seed.
func newWorld(seed uint64, tell func(string, ...any)) *world {
	w := emptyWorld(seed, tell)
	w.loss, w.twice = w.rng.IntN(20), w.rng.IntN(20)
	some := func(most int) int { return 1 + w.rng.IntN(most) }
	w.bounds = bounds{
		buffer:      64 << 10,
		message:     some(400),
		uncommitted: uint64(some(4000)),
		portion:     uint64(some(1000)),
		recent:      some(1000),
		always:      uint64(some(1000)),
		atMost:      uint64(some(4000)),
		ticks:       uint64(some(400)),
	}
	if w.chance(50) {
		w.found(1)
	} else {
		w.found(1, 2, 3)
	}
	return w
}

func emptyWorld(seed uint64, tell func(string, ...any)) *world {
	return &world{
		seed:    seed,
		rng:     rand.New(rand.NewPCG(seed, 0)),
		tell:    tell,
		bounds:  usual,
		cuts:    map[[2]uint64]bool{},
		entries: map[uint64]string{},
		leaders: map[uint64]uint64{},
	}
}

func (w *world) found(voters ...uint64) {
	for range voters {
		w.addNode(&raftpb.ConfState{Voters: voters})
	}
}

func (w *world) chance(percent int) bool { return w.rng.IntN(100) < percent }

func (w *world) say(format string, args ...any) {
	if w.tell != nil {
		w.tell(format, args...)
	}
}

func (w *world) problem(format string, args ...any) {
	w.problems = append(w.problems, sprint(format, args...))
	w.say("PROBLEM "+format, args...)
}

// run is the whole life of a world.
func (w *world) run() {
	defer func() {
		for _, n := range w.nodes {
			if n.core != nil {
				_ = n.core.store.close()
			}
		}
	}()
	steps := 150 + w.rng.IntN(300)
	if w.chance(3) {
		steps *= 10
	}
	for range steps {
		if w.step(); len(w.problems) > 0 {
			return
		}
		if w.Steps++; w.Steps%8 == 0 {
			w.throwAway()
		}
	}
	w.settle()
	w.Entries = len(w.entries)
}

// step lets one thing happen.
func (w *world) step() {
	n := w.nodes[w.rng.IntN(len(w.nodes))]
	if n.core == nil {
		switch {
		case n.gone:
		case w.chance(3):
			n.copied()
		case w.chance(30):
			n.open(nil)
		}
		return
	}
	if n.still > 0 {
		n.still--
		return
	}
	if !w.led() && w.chance(20) {
		w.elect(n, 80)
		return
	}
	switch p := w.rng.IntN(200); {
	case p < 80:
		for range 1 + w.rng.IntN(8) {
			w.deliver()
		}
	case p < 110:
		lines := make([][]byte, 1+w.rng.IntN(3))
		for i := range lines {
			w.written++
			lines[i] = []byte(sprint("%d %s", w.written, strings.Repeat("x", w.rng.IntN(200))))
		}
		n.do("proposes", func() { n.core.propose(lines) })
	case p < 134:
		n.work()
	case p < 140:
		n.durable = n.applied
	case p < 152:
		ticks := 1 + w.rng.IntN(25)
		n.do("ticks", func() {
			for range ticks {
				n.fatal(n.core.tick())
			}
		})
	case p < 154:
		w.elect(n, 80)
	case p < 157:
		n.do("looks for its majority", n.checkQuorum)
	case p < 167:
		n.ask()
	case p < 169:
		n.crash(w.chance(50))
	case p < 172:
		n.crashIn = 1 + w.rng.IntN(6)
	case p < 175:
		w.cut(n)
	case p < 176:
		n.still = w.rng.IntN(30)
		w.Stalls++
	case p < 178:
		to := w.nodes[w.rng.IntN(len(w.nodes))].id
		n.do("gives its leadership away", func() { n.core.raft.TransferLeader(to) })
	case p < 187:
		n.do("trims", n.trim)
	default:
		w.change(n)
	}
}

// led tells whether a node that is up thinks that it leads.
func (w *world) led() bool {
	return slices.ContainsFunc(w.nodes, func(n *node) bool { return n.core != nil && n.core.leads() })
}

// Send is the transport of node n: what it sends is on its way until it is delivered, in any order, twice, or never.
// The state works beside the log, so it may get on in the middle of a turn.
func (n *node) Send(messages []*raftpb.Message) {
	if n.w.chance(10) {
		n.work()
		n.durable = n.applied
	}
	for _, m := range messages {
		bytes, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
		if err != nil {
			panic(err)
		}
		n.w.wire = append(n.w.wire, bytes)
		if n.crashIn > 0 {
			if n.crashIn--; n.crashIn == 0 {
				panic(crashed{})
			}
		}
	}
}

// deliver takes something from the wire, most often the oldest.
func (w *world) deliver() {
	if len(w.wire) == 0 {
		return
	}
	i := 0
	if w.chance(30) {
		i = w.rng.IntN(len(w.wire))
	}
	m := &raftpb.Message{}
	if err := proto.Unmarshal(w.wire[i], m); err != nil {
		panic(err)
	}
	to := w.nodes[m.GetTo()-1]
	if to.still > 0 {
		return // it waits in front of it
	}
	if w.chance(w.twice) {
		w.Doubled++
	} else {
		w.wire = slices.Delete(w.wire, i, i+1)
	}
	if to.core == nil || w.cuts[[2]uint64{m.GetFrom(), m.GetTo()}] || w.chance(w.loss) {
		w.Lost++
		return
	}
	if w.tell != nil {
		w.say("%d gets %s", to.id, describe(m))
	}
	to.do("gets a message", func() { to.core.step(m) })
}

func describe(m *raftpb.Message) string {
	return sprint("%s from %d, term %d, index %d/%d, %d entries, commit %d, reject %v, snapshot %d",
		m.GetType(), m.GetFrom(), m.GetTerm(), m.GetLogTerm(), m.GetIndex(),
		len(m.GetEntries()), m.GetCommit(), m.GetReject(), m.GetSnapshot().GetMetadata().GetIndex())
}

// elect lets a node want to lead, and so many percent of the others think that there is no leader: their timers ran out
// as well.
func (w *world) elect(n *node, others int) {
	for _, other := range w.nodes {
		if other.core != nil && w.chance(others) {
			other.do("forgets its leader", func() { n.fatal(other.core.raft.ForgetLeader()) })
		}
	}
	if n.core != nil {
		n.do("wants to lead", func() { n.fatal(n.core.raft.Campaign()) })
	}
}

func (w *world) cut(n *node) {
	if len(w.cuts) > 0 && w.chance(70) {
		clear(w.cuts)
		return
	}
	w.Cuts++
	for _, other := range w.nodes {
		w.cuts[[2]uint64{n.id, other.id}] = true
		w.cuts[[2]uint64{other.id, n.id}] = w.chance(80)
	}
}

// throwAway ends nodes for good whose removal counts at a leader. One that has not got to the end of the log yet may
// know nothing of a member.
func (w *world) throwAway() {
	for _, n := range w.nodes {
		if n.core == nil || !n.core.leads() || n.core.role(n.id) != Voter || len(n.core.members.VotersOutgoing) > 0 ||
			n.applied < w.commit {
			continue
		}
		for _, other := range w.nodes {
			if other.unwanted && !other.gone && n.core.role(other.id) == Removed {
				w.ThrownAway++
				if other.gone = true; other.core != nil {
					other.crash(true)
				}
			}
		}
	}
}

// change lets a leader take in a new node, give one another role, or remove one.
func (w *world) change(n *node) {
	if !n.core.leads() || n.core.role(n.id) != Voter || len(n.core.members.VotersOutgoing) > 0 {
		return
	}
	var want []Member
	for range 1 + w.rng.IntN(2) {
		all := slices.Concat(n.core.members.Voters, n.core.members.Learners)
		id := all[w.rng.IntN(len(all))]
		switch role := n.core.role(id); {
		case len(all) < 5 && len(w.nodes) < 9 && w.chance(50):
			want = append(want, Member{w.addNode(nil).id, Role(1 + w.rng.IntN(2))})
			w.Joined++
		case role == Learner:
			want = append(want, Member{id, Voter})
			w.Promoted++
		case len(all) > 3:
			want = append(want, Member{id, Removed})
			w.nodes[id-1].unwanted = id != n.id
			w.Removed++
		}
	}
	n.do(sprint("wants members %v", want), func() { _ = n.core.change(want) })
}
