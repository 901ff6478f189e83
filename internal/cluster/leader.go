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
	caughtUp      = 1000                   // entries that a node may lack and still count as caught up
	repeatedAfter = 300 * time.Millisecond // time until an uncommitted proposal is resent
)

// retryProposals resends lost proposals until replication stops, including during shutdown. It has its own goroutine
// because commands depend on it.
func (n *nodes) repeat() {
	tick := time.NewTicker(n.o.Patience / 5)
	defer tick.Stop()
	for {
		select {
		case <-n.log.Load().Leading():
			n.c.journal.RetryPending(0) // the new leader may not have the proposals
		case <-tick.C:
			n.c.journal.RetryPending(repeatedAfter)
		case <-n.part.Done():
			return
		}
	}
}

// leaderLoop manages voters and partition assignment while this node is the Raft leader.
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

// membershipLoop checks this node's registration, the quorum and clock skew every second.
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

// rediscoverLeader finds the leader through the configured addresses and announces this node, whose address may have
// changed.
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

// reconcileMembership keeps this node's registration current and reclaims its assigned partitions. It announces the
// node once per term, since the leader's draining state may be stale.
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
			n.c.o.Logger.Debug("cannot update this node's registration", "error", err)
		}
		if err == nil {
			n.greeted, n.spared = s.Term, 0
		}
	}
	n.makeWay(ctx, s)
	for _, seat := range n.c.partitions {
		if n.since.Load() > 0 && n.c.journal.Owner(seat.number).Node == n.id && seat.here.Load() == nil {
			n.give(seat.number, n.id) // start a new epoch, which opens the partition
		}
	}
}

// drainIfDiskLow requests draining while disk space is low, and schedules a new announcement once it recovers.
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
			n.c.o.Logger.Warn("disk is nearly full; moving this node's partitions to other nodes until space is freed", "free", n.c.room)
		}
	}
}

// hasEnoughVoters reports whether the voters form a majority of the configured cluster size.
func (n *nodes) voting(s consensus.Status) bool { return len(s.Members.Voters) >= n.quorum() }

// quorum returns the majority of the configured number of voters.
func (n *nodes) quorum() int {
	want := len(n.o.Nodes)
	if want%2 == 0 {
		want--
	}
	return min(want, mostVoters)/2 + 1
}

// promote makes caught-up learners voters, keeping the number of voters odd.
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
		n.c.o.Logger.Debug("cannot promote learners yet", "nodes", room, "error", err)
	}
}

// assignPartitions gives leaderless partitions to eligible nodes, or else performs one rebalancing move.
func (n *nodes) assign(s consensus.Status, spread *spreading) {
	load := n.fit(s)
	if len(load) == 0 {
		return
	}
	var lost []int32
	of := map[uint64]int32{} // one partition of each node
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

// eligibleNodes returns the responsive, caught-up nodes, each with a load of 0. Draining nodes are included only if all
// are draining, so that running work can still finish.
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

// proposeLeader proposes a new partition leader, conditional on the current epoch.
func (n *nodes) give(number int32, to uint64) {
	owner := n.c.journal.Owner(number)
	p := journal.Proposal{Kind: journal.KindOwner, Partition: number, Node: to, Epoch: owner.Epoch}
	_ = n.Propose(p.Encode()) // the caller retries
}

// proposeRetentionCutoff broadcasts the retention cutoff if this node is the Raft leader.
func (n *nodes) forget(before int64) {
	if log := n.log.Load(); log != nil && log.Status().Leader == n.id {
		p := journal.Proposal{Kind: journal.KindBroadcast, Name: retainWord, Payload: strconv.AppendInt(nil, before, 10)}
		_ = n.Propose(p.Encode())
	}
}
