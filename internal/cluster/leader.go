package cluster

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

const (
	retainWord    = "retain"
	mostVoters    = 5
	caughtUp      = 1000                   // entries that a node may lack and still take part in everything
	repeatedAfter = 300 * time.Millisecond // what was proposed and not heard of
)

// repeat proposes again what was lost, as long as the node takes part: also while it stops. Nothing else may keep it waiting, as callers do.
func (n *nodes) repeat() {
	tick := time.NewTicker(n.o.Patience / 5)
	defer tick.Stop()
	for {
		select {
		case <-n.log.Load().Leading():
			n.c.journal.RetryPending(0) // the new leader may never have heard of it
		case <-tick.C:
			n.c.journal.RetryPending(repeatedAfter)
		case <-n.part.Done():
			return
		}
	}
}

// attend is what the leader does: it looks after members and owners.
func (n *nodes) attend() {
	ctx := n.c.background.Context()
	tick := time.NewTicker(n.o.Patience / 5)
	defer tick.Stop()
	var spread spreading
	for {
		log := n.log.Load()
		select {
		case <-log.Leading():
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		s := log.Status()
		if s.Leader != n.id {
			continue
		}
		n.raise()
		n.identify()
		n.promote(ctx, s)
		if n.voting(s) {
			n.assign(s, &spread)
		}
	}
}

// belong sees to it, once a second, that this node and the others know each other.
func (n *nodes) belong() {
	ctx := n.c.background.Context()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		s := n.log.Load().Status()
		n.settleIn(ctx, s)
		n.sayWhetherLost(ctx, s.Lost)
		n.compareClocks()
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// seek looks for the others at the addresses of the list. This node may be at another one than before, so that their leader does not reach it, or
// all of them may be.
func (n *nodes) seek(ctx context.Context) {
	found, _ := n.look(ctx)
	for _, other := range found {
		if other.Leader != "" {
			if err := n.introduce(ctx, callMoved, other.Leader); err == nil {
				return
			}
		}
	}
}

// settleIn sees to it that the others know this node as it is, and that it works on the partitions that it is said to have. Each leader is told once
// in each term, as one may think that this node is about to stop, and one that was started again has forgotten what it was told.
func (n *nodes) settleIn(whole context.Context, s consensus.Status) {
	ctx, cancel := context.WithTimeout(whole, time.Second)
	defer cancel()
	own := n.self()
	now, known := n.known(n.id)
	member := slices.Contains(s.Members.GetVoters(), n.id) || slices.Contains(s.Members.GetLearners(), n.id)
	if s.Leader != n.id && (s.Leader == 0 || s.Lost || !member || !known) {
		if n.doubt(ctx); s.Lost && !n.removed.Load() {
			n.seek(whole)
		}
		return
	}
	if own.Number = now.Number; !known || now != own || n.greeted != s.Term {
		var err error
		switch {
		case now.Address != own.Address && n.isElsewhere(ctx):
			err = errMisplaced
		case s.Leader == n.id:
			n.mu.Lock()
			delete(n.leaving, n.id)
			n.mu.Unlock()
			err = n.register(ctx, own)
		default:
			err = n.introduce(ctx, callMoved, n.address(s.Leader))
		}
		if err != nil {
			n.c.o.Logger.Debug("the others do not know this node as it is", "error", err)
		}
		if err == nil {
			n.greeted, n.spared = s.Term, 0
		}
	}
	n.makeWay(ctx, s)
	for _, seat := range n.c.partitions {
		if n.since.Load() > 0 && n.c.journal.Owner(seat.number).Node == n.id && seat.here.Load() == nil {
			n.give(seat.number, n.id) // by an entry of this life
		}
	}
}

// makeWay asks the leader to let other nodes decide while this one has no space for new work. When there is room again, this node introduces itself
// once more, at the next look.
func (n *nodes) makeWay(ctx context.Context, s consensus.Status) {
	switch short := n.c.room.IsLow(); {
	case !short && n.spared != 0:
		n.spared, n.greeted = 0, 0
	case short && n.spared != s.Term:
		var err error
		if s.Leader == n.id {
			_, err = n.spare(ctx, n.id, nil)
		} else {
			_, err = n.peer.Call(ctx, n.address(s.Leader), callLeave, nil)
		}
		if err == nil {
			n.spared = s.Term
			n.c.o.Logger.Warn("The disk of this node is nearly full: others that have space decide for its partitions until there is room.", "free", n.c.room)
		}
	}
}

// voting tells whether as many nodes vote as keep safe what is decided: most of those that the cluster was to have.
func (n *nodes) voting(s consensus.Status) bool { return len(s.Members.Voters) >= n.quorum() }

// quorum is most of the nodes that the cluster was to have at its start.
func (n *nodes) quorum() int {
	want := len(n.o.Nodes)
	if want%2 == 0 {
		want--
	}
	return min(want, mostVoters)/2 + 1
}

// promote lets nodes vote that have caught up, so that an odd number does.
func (n *nodes) promote(ctx context.Context, s consensus.Status) {
	var ready []consensus.Member
	for _, o := range s.Others {
		if o.Learner && o.Silent < n.o.Patience && o.Match+caughtUp >= s.Commit {
			ready = append(ready, consensus.Member{Node: o.Node, Role: consensus.Voter})
		}
	}
	voters := len(s.Members.Voters)
	if len(s.Members.VotersOutgoing) > 0 {
		return
	}
	room := min(mostVoters-voters, len(ready))
	if (voters+room)%2 == 0 {
		room--
	}
	if room <= 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := n.log.Load().Change(ctx, ready[:room]...); err != nil {
		n.c.o.Logger.Debug("nodes do not vote yet", "nodes", room, "error", err)
	}
}

// assign gives partitions that nobody decides for to nodes that can, and spreads them evenly, one at a time.
func (n *nodes) assign(s consensus.Status, spread *spreading) {
	load := n.fit(s)
	if len(load) == 0 {
		return
	}
	var lost []int32
	of := map[uint64]int32{} // one of each node's
	for _, seat := range n.c.partitions {
		owner := n.c.journal.Owner(seat.number)
		if _, fit := load[owner.Node]; !fit {
			lost = append(lost, seat.number)
			continue
		}
		load[owner.Node]++
		of[owner.Node] = seat.number
	}
	for _, number := range lost {
		to := least(load)
		load[to]++
		n.give(number, to)
	}
	if from, to := spread.next(load, time.Now()); len(lost) == 0 && from != to {
		n.give(of[from], to)
	}
}

// fit lists the nodes that can decide for partitions: those that were heard of and have nearly everything. Those that asked to be spared are among
// them only where all did: on a cluster whose disks are full, work that is under way can still be finished.
func (n *nodes) fit(s consensus.Status) map[uint64]int {
	n.mu.RLock()
	defer n.mu.RUnlock()
	load := map[uint64]int{n.id: 0}
	for _, o := range s.Others {
		if _, known := n.table[o.Node]; known && o.Silent < n.o.Patience && o.Match+caughtUp >= s.Commit {
			load[o.Node] = 0
		}
	}
	willing := maps.Clone(load)
	maps.DeleteFunc(willing, func(node uint64, _ int) bool { return n.leaving[node] == s.Term })
	if len(willing) == 0 {
		return load
	}
	return willing
}

// give proposes another owner. It counts only if the present one is still the one that this node knows.
func (n *nodes) give(number int32, to uint64) {
	owner := n.c.journal.Owner(number)
	p := journal.Proposal{Kind: journal.KindOwner, Partition: number, Node: to, Epoch: owner.Epoch}
	_ = n.Propose(p.Encode()) // else at the next look
}

// forget tells all nodes what may be forgotten, so that they do alike.
func (n *nodes) forget(before int64) {
	if log := n.log.Load(); log != nil && log.Status().Leader == n.id {
		p := journal.Proposal{Kind: journal.KindBroadcast, Name: retainWord, Payload: strconv.AppendInt(nil, before, 10)}
		_ = n.Propose(p.Encode())
	}
}
