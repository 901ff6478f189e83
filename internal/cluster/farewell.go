package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
)

// shutdownTimeout limits how long a stopping node waits for leadership transfers.
const farewell = 5 * time.Second

// shutdown transfers Raft and partition leadership to other nodes and stops replication.
func (n *nodes) leave() error {
	log := n.log.Load()
	if log == nil {
		return n.peer.Close()
	}
	if s := log.Status(); len(s.Members.GetVoters())+len(s.Members.GetLearners()) > 1 && log.Err() == nil && !n.removed.Load() {
		ctx, cancel := context.WithTimeout(context.Background(), farewell)
		defer cancel()
		others := n.sayGoodbye(ctx)
		if ctx.Err() != nil && n.decides() {
			n.c.o.Logger.Warn("stopping before all partitions were transferred; the rest will fail over", "waited", farewell)
		}
		n.endPartitions(log)
		n.ended.Store(true)
		if !others { // other stopping nodes need this one for the quorum of their last batches
			n.await(ctx, func() bool {
				return !slices.ContainsFunc(n.members(ctx), func(h hello) bool { return h.Stopping && !h.Ended })
			})
		}
		for others && n.finding.Load() > 0 && ctx.Err() == nil { // finish forwarding commands to the new leaders
			n.await(ctx, func() bool { return n.finding.Load() == 0 })
		}
	}
	n.left()
	n.c.journal.Leave()
	return errors.Join(log.Close(), n.peer.Close())
}

// transferPartitions requests that this node's partitions move to other nodes and reports whether they did. It gives up
// if all nodes are stopping.
func (n *nodes) sayGoodbye(ctx context.Context) bool {
	for first := true; first || n.decides() && ctx.Err() == nil; first = false {
		leader := n.stayingLeader(ctx)
		if leader == 0 {
			return false
		}
		if _, err := n.peer.Call(ctx, n.address(leader), callLeave, nil); err != nil {
			<-time.After(20 * time.Millisecond) // the leader is changing
			continue
		}
		// On timeout, retry: the leader may have changed or acted on an older status.
		n.await(ctx, func() bool { return !n.decides() })
	}
	return !n.decides()
}

// awaitStableLeader returns a Raft leader that is not stopping, transferring leadership if necessary. It returns 0 if
// there is no candidate.
func (n *nodes) stayingLeader(ctx context.Context) uint64 {
	log := n.log.Load()
	for ctx.Err() == nil {
		staying := n.staying(ctx)
		s := log.Status()
		switch {
		case len(staying) == 0 || s.Lost:
			return 0
		case slices.Contains(staying, s.Leader):
			return s.Leader
		case s.Leader == n.id:
			next := n.successor(s, staying)
			if next == 0 {
				return 0
			}
			log.TransferLeadership(next) // retried by the loop if it fails
		}
		n.await(ctx, func() bool { now := log.Status().Leader; return now != 0 && now != s.Leader })
	}
	return 0
}

// remainingVoters returns the other voters that are reachable and not stopping. It is not cached, because nodes may
// restart.
func (n *nodes) staying(ctx context.Context) (all []uint64) {
	voters := n.log.Load().Status().Members.GetVoters()
	for _, h := range n.members(ctx) {
		if !h.Stopping && slices.Contains(voters, h.Node) {
			all = append(all, h.Node)
		}
	}
	return all
}

// peerStatuses returns the status of every other reachable node.
func (n *nodes) members(ctx context.Context) (all []hello) {
	ctx, cancel := context.WithTimeout(ctx, n.o.Patience)
	defer cancel()
	others := slices.DeleteFunc(n.all(), func(o Node) bool { return o.ID == n.id })
	answers, failed := make([]hello, len(others)), make([]error, len(others))
	var asking sync.WaitGroup
	for i, o := range others {
		asking.Go(func() { answers[i], failed[i] = n.greet(ctx, n.address(o.ID)) })
	}
	asking.Wait()
	for i, o := range others {
		if failed[i] == nil && answers[i].Node == o.ID {
			all = append(all, answers[i])
		}
	}
	return all
}

// successor returns the responsive candidate with the longest log, or 0.
func (n *nodes) successor(s consensus.Status, among []uint64) (next uint64) {
	var most uint64
	for _, o := range s.Others {
		if slices.Contains(among, o.Node) && o.Silent < n.o.Patience && o.Match >= most {
			next, most = o.Node, o.Match
		}
	}
	return next
}

// await polls until condition holds, for at most the failure timeout.
func (n *nodes) await(ctx context.Context, so func() bool) {
	ctx, cancel := context.WithTimeout(ctx, n.o.Patience)
	defer cancel()
	for !so() {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// leadsAnyPartition reports whether this node is the leader of a partition.
func (n *nodes) decides() bool {
	return slices.ContainsFunc(n.c.partitions, func(s *seat) bool { return s.here.Load() != nil && n.c.journal.Owner(s.number).Node == n.id })
}

// closePartitions closes the local partitions while Raft still runs, so that callers learn the outcome of their
// commands. It stops waiting if there is no Raft leader.
func (n *nodes) endPartitions(log *consensus.Consensus) {
	var ending sync.WaitGroup
	for _, s := range n.c.partitions {
		if p := s.here.Load(); p != nil {
			ending.Go(func() { _ = p.Close() }) // Cluster.close reports the error
		}
	}
	done := make(chan struct{})
	go func() { ending.Wait(); close(done) }()
	led, over := time.Now(), time.After(farewell)
	for time.Since(led) < n.o.Patience {
		select {
		case <-done:
			return
		case <-over:
			return
		case <-time.After(10 * time.Millisecond):
			if log.Status().Leader != 0 {
				led = time.Now()
			}
		}
	}
}
