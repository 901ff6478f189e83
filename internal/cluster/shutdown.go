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
const shutdownTimeout = 5 * time.Second

// shutdown transfers Raft and partition leadership to other nodes and stops replication.
func (n *raftNode) shutdown() error {
	log := n.log.Load()
	if log == nil {
		return n.peer.Close()
	}
	if s := log.Status(); len(s.Members.GetVoters())+len(s.Members.GetLearners()) > 1 && log.Err() == nil &&
		!n.removed.Load() {
		ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
		defer cancel()
		others := n.transferPartitions(ctx)
		if ctx.Err() != nil && n.leadsAnyPartition() {
			n.c.opts.Logger.Warn("stopping before all partitions were transferred; the rest will fail over", "waited",
				shutdownTimeout)
		}
		n.closePartitions(log)
		n.partitionsClosed.Store(true)
		if !others { // other stopping nodes need this one for the quorum of their last batches
			n.await(ctx, func() bool {
				return !slices.ContainsFunc(n.peerStatuses(ctx), func(h peerStatus) bool { return h.Stopping && !h.Ended })
			})
		}
		for others && n.routing.Load() > 0 && ctx.Err() == nil { // finish forwarding commands to the new leaders
			n.await(ctx, func() bool { return n.routing.Load() == 0 })
		}
	}
	n.cancel()
	n.c.journal.Leave()
	return errors.Join(log.Close(), n.peer.Close())
}

// transferPartitions requests that this node's partitions move to other nodes and reports whether they did. It gives up
// if all nodes are stopping.
func (n *raftNode) transferPartitions(ctx context.Context) bool {
	for first := true; first || n.leadsAnyPartition() && ctx.Err() == nil; first = false {
		leader := n.awaitStableLeader(ctx)
		if leader == 0 {
			return false
		}
		if _, err := n.peer.Call(ctx, n.address(leader), callDrain, nil); err != nil {
			<-time.After(20 * time.Millisecond) // the leader is changing
			continue
		}
		// On timeout, retry: the leader may have changed or acted on an older status.
		n.await(ctx, func() bool { return !n.leadsAnyPartition() })
	}
	return !n.leadsAnyPartition()
}

// awaitStableLeader returns a Raft leader that is not stopping, transferring leadership if necessary. It returns 0 if
// there is no candidate.
func (n *raftNode) awaitStableLeader(ctx context.Context) uint64 {
	log := n.log.Load()
	for ctx.Err() == nil {
		staying := n.remainingVoters(ctx)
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
func (n *raftNode) remainingVoters(ctx context.Context) (all []uint64) {
	voters := n.log.Load().Status().Members.GetVoters()
	for _, h := range n.peerStatuses(ctx) {
		if !h.Stopping && slices.Contains(voters, h.Node) {
			all = append(all, h.Node)
		}
	}
	return all
}

// peerStatuses returns the status of every other reachable node.
func (n *raftNode) peerStatuses(ctx context.Context) (all []peerStatus) {
	ctx, cancel := context.WithTimeout(ctx, n.opts.FailureTimeout)
	defer cancel()
	others := slices.DeleteFunc(n.sortedNodes(), func(o Node) bool { return o.ID == n.id })
	responses, failed := make([]peerStatus, len(others)), make([]error, len(others))
	var requests sync.WaitGroup
	for i, o := range others {
		requests.Go(func() { responses[i], failed[i] = n.fetchStatus(ctx, n.address(o.ID)) })
	}
	requests.Wait()
	for i, o := range others {
		if failed[i] == nil && responses[i].Node == o.ID {
			all = append(all, responses[i])
		}
	}
	return all
}

// successor returns the responsive candidate with the longest log, or 0.
func (n *raftNode) successor(s consensus.Status, candidates []uint64) (next uint64) {
	var most uint64
	for _, o := range s.Others {
		if slices.Contains(candidates, o.Node) && o.Silent < n.opts.FailureTimeout && o.Match >= most {
			next, most = o.Node, o.Match
		}
	}
	return next
}

// await polls until condition holds, for at most the failure timeout.
func (n *raftNode) await(ctx context.Context, condition func() bool) {
	ctx, cancel := context.WithTimeout(ctx, n.opts.FailureTimeout)
	defer cancel()
	for !condition() {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// leadsAnyPartition reports whether this node is the leader of a partition.
func (n *raftNode) leadsAnyPartition() bool {
	return slices.ContainsFunc(n.c.partitions, func(s *partitionHandle) bool {
		return s.local.Load() != nil && n.c.journal.Owner(s.number).Node == n.id
	})
}

// closePartitions closes the local partitions while Raft still runs, so that callers learn the outcome of their
// commands. It stops waiting if there is no Raft leader.
func (n *raftNode) closePartitions(log *consensus.Consensus) {
	var ending sync.WaitGroup
	for _, s := range n.c.partitions {
		if p := s.local.Load(); p != nil {
			ending.Go(func() { _ = p.Close() }) // Cluster.close reports the error
		}
	}
	done := make(chan struct{})
	go func() { ending.Wait(); close(done) }()
	led, timeout := time.Now(), time.After(shutdownTimeout)
	for time.Since(led) < n.opts.FailureTimeout {
		select {
		case <-done:
			return
		case <-timeout:
			return
		case <-time.After(10 * time.Millisecond):
			if log.Status().Leader != 0 {
				led = time.Now()
			}
		}
	}
}
