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
	retentionBroadcast    = "retain"
	maxVoters             = 5
	maxLag                = 1000                   // entries that a node may lack and still count as caught up
	proposalRetryInterval = 300 * time.Millisecond // time until an uncommitted proposal is resent
)

// retryProposals resends lost proposals until replication stops, including during shutdown. It has its own goroutine
// because commands depend on it.
func (n *raftNode) retryProposals() {
	tick := time.NewTicker(n.opts.FailureTimeout / 5)
	defer tick.Stop()
	for {
		select {
		case <-n.log.Load().Leading():
			n.c.journal.RetryPending(0) // the new leader may not have the proposals
		case <-tick.C:
			n.c.journal.RetryPending(proposalRetryInterval)
		case <-n.ctx.Done():
			return
		}
	}
}

// leaderLoop manages voters and partition assignment while this node is the Raft leader.
func (n *raftNode) leaderLoop() {
	ctx := n.c.background.Context()
	tick := time.NewTicker(n.opts.FailureTimeout / 5)
	defer tick.Stop()
	var spread rebalancer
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
		n.raiseLevel()
		n.proposeClusterID()
		n.promote(ctx, s)
		if n.hasEnoughVoters(s) {
			n.assignPartitions(s, &spread)
		}
	}
}

// membershipLoop checks this node's registration, the quorum and clock skew every second.
func (n *raftNode) membershipLoop() {
	ctx := n.c.background.Context()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		s := n.log.Load().Status()
		n.reconcileMembership(ctx, s)
		n.logQuorumChange(ctx, s.Lost)
		n.warnOnClockSkew()
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// rediscoverLeader finds the leader through the configured addresses and announces this node, whose address may have
// changed.
func (n *raftNode) rediscoverLeader(ctx context.Context) {
	found, _ := n.discoverPeers(ctx)
	for _, other := range found {
		if other.Leader != "" {
			if err := n.announce(ctx, callUpdateNode, other.Leader); err == nil {
				return
			}
		}
	}
}

// reconcileMembership keeps this node's registration current and reclaims its assigned partitions. It announces the
// node once per term, since the leader's draining state may be stale.
func (n *raftNode) reconcileMembership(whole context.Context, s consensus.Status) {
	ctx, cancel := context.WithTimeout(whole, time.Second)
	defer cancel()
	own := n.self()
	now, known := n.nodeByID(n.id)
	member := slices.Contains(s.Members.GetVoters(), n.id) || slices.Contains(s.Members.GetLearners(), n.id)
	if s.Leader != n.id && (s.Leader == 0 || s.Lost || !member || !known) {
		if n.checkRemoved(ctx); s.Lost && !n.removed.Load() {
			n.rediscoverLeader(whole)
		}
		return
	}
	if own.Number = now.Number; !known || now != own || n.announcedTerm != s.Term {
		var err error
		switch {
		case now.Address != own.Address && n.hasAddressConflict(ctx):
			err = errAddressConflict
		case s.Leader == n.id:
			n.mu.Lock()
			delete(n.draining, n.id)
			n.mu.Unlock()
			err = n.register(ctx, own)
		default:
			err = n.announce(ctx, callUpdateNode, n.address(s.Leader))
		}
		if err != nil {
			n.c.opts.Logger.Debug("cannot update this node's registration", "error", err)
		}
		if err == nil {
			n.announcedTerm, n.drainedTerm = s.Term, 0
		}
	}
	n.drainIfDiskLow(ctx, s)
	for _, handle := range n.c.partitions {
		if n.startIndex.Load() > 0 && n.c.journal.Owner(handle.number).Node == n.id && handle.local.Load() == nil {
			n.proposeLeader(handle.number, n.id) // start a new epoch, which opens the partition
		}
	}
}

// drainIfDiskLow requests draining while disk space is low, and schedules a new announcement once it recovers.
func (n *raftNode) drainIfDiskLow(ctx context.Context, s consensus.Status) {
	switch short := n.c.disk.IsLow(); {
	case !short && n.drainedTerm != 0:
		n.drainedTerm, n.announcedTerm = 0, 0
	case short && n.drainedTerm != s.Term:
		var err error
		if s.Leader == n.id {
			_, err = n.handleDrain(ctx, n.id, nil)
		} else {
			_, err = n.peer.Call(ctx, n.address(s.Leader), callDrain, nil)
		}
		if err == nil {
			n.drainedTerm = s.Term
			n.c.opts.Logger.Warn("disk is nearly full; moving this node's partitions to other nodes until space is freed",
				"free", n.c.disk)
		}
	}
}

// hasEnoughVoters reports whether the voters form a majority of the configured cluster size.
func (n *raftNode) hasEnoughVoters(s consensus.Status) bool {
	return len(s.Members.Voters) >= n.quorum()
}

// quorum returns the majority of the configured number of voters.
func (n *raftNode) quorum() int {
	want := len(n.opts.Nodes)
	if want%2 == 0 {
		want--
	}
	return min(want, maxVoters)/2 + 1
}

// promote makes caught-up learners voters, keeping the number of voters odd.
func (n *raftNode) promote(ctx context.Context, s consensus.Status) {
	var ready []consensus.Member
	for _, o := range s.Others {
		if o.Learner && o.Silent < n.opts.FailureTimeout && o.Match+maxLag >= s.Commit {
			ready = append(ready, consensus.Member{Node: o.Node, Role: consensus.Voter})
		}
	}
	voters := len(s.Members.Voters)
	if len(s.Members.VotersOutgoing) > 0 {
		return
	}
	room := min(maxVoters-voters, len(ready))
	if (voters+room)%2 == 0 {
		room--
	}
	if room <= 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := n.log.Load().Change(ctx, ready[:room]...); err != nil {
		n.c.opts.Logger.Debug("cannot promote learners yet", "nodes", room, "error", err)
	}
}

// assignPartitions gives leaderless partitions to eligible nodes, or else performs one rebalancing move.
func (n *raftNode) assignPartitions(s consensus.Status, spread *rebalancer) {
	load := n.eligibleNodes(s)
	if len(load) == 0 {
		return
	}
	var lost []int32
	of := map[uint64]int32{} // one partition of each node
	for _, handle := range n.c.partitions {
		owner := n.c.journal.Owner(handle.number)
		if _, fit := load[owner.Node]; !fit {
			lost = append(lost, handle.number)
			continue
		}
		load[owner.Node]++
		of[owner.Node] = handle.number
	}
	for _, number := range lost {
		to := leastLoaded(load)
		load[to]++
		n.proposeLeader(number, to)
	}
	if from, to := spread.next(load, time.Now()); len(lost) == 0 && from != to {
		n.proposeLeader(of[from], to)
	}
}

// eligibleNodes returns the responsive, caught-up nodes, each with a load of 0. Draining nodes are included only if all
// are draining, so that running work can still finish.
func (n *raftNode) eligibleNodes(s consensus.Status) map[uint64]int {
	n.mu.RLock()
	defer n.mu.RUnlock()
	load := map[uint64]int{n.id: 0}
	for _, o := range s.Others {
		if _, known := n.table[o.Node]; known && o.Silent < n.opts.FailureTimeout && o.Match+maxLag >= s.Commit {
			load[o.Node] = 0
		}
	}
	willing := maps.Clone(load)
	maps.DeleteFunc(willing, func(node uint64, _ int) bool { return n.draining[node] == s.Term })
	if len(willing) == 0 {
		return load
	}
	return willing
}

// proposeLeader proposes a new partition leader, conditional on the current epoch.
func (n *raftNode) proposeLeader(number int32, to uint64) {
	owner := n.c.journal.Owner(number)
	p := journal.Proposal{Kind: journal.KindOwner, Partition: number, Node: to, Epoch: owner.Epoch}
	_ = n.Propose(p.Encode()) // the caller retries
}

// proposeRetentionCutoff broadcasts the retention cutoff if this node is the Raft leader.
func (n *raftNode) proposeRetentionCutoff(before int64) {
	if log := n.log.Load(); log != nil && log.Status().Leader == n.id {
		p := journal.Proposal{
			Kind:    journal.KindBroadcast,
			Name:    retentionBroadcast,
			Payload: strconv.AppendInt(nil, before, 10),
		}
		_ = n.Propose(p.Encode())
	}
}
