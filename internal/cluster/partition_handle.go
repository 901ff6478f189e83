package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// partitionHandle routes commands to the leader of one partition. On a single node the leader is always local.
type partitionHandle struct {
	c        *Cluster
	number   int32
	local    atomic.Pointer[partition.Partition] // nil unless this node is the leader
	progress *partition.StepProgress             // progress according to the Raft log; nil on a single node

	mu    sync.Mutex // held while the local partition is opened or closed
	epoch int64      // leader epoch of the local partition; guarded by mu
}

// Number returns the partition number, starting at 1.
func (s *partitionHandle) Number() int32 { return s.number }

// Stats returns the counters of the partition, which must be local.
func (s *partitionHandle) Stats() *partition.Stats { return s.local.Load().Stats() }

// Err returns the failure of the local partition. Losing leadership is not a failure.
func (s *partitionHandle) Err() error {
	if p := s.local.Load(); p != nil && (s.c.raft == nil || !errors.Is(p.Err(), partition.ErrStopped)) {
		return p.Err()
	}
	return nil
}

// Do executes a command on the partition leader and waits for the response.
func (s *partitionHandle) Do(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	if s.c.raft == nil {
		return s.local.Load().Do(ctx, caller, cmd)
	}
	return s.routeToLeader(ctx, func(p *partition.Partition) (any, error) { return p.Do(ctx, caller, cmd) },
		func(node uint64) (any, error) {
			return s.c.raft.forwardCommand(ctx, node, s.number, caller.Principal, cmd)
		})
}

// Send submits an internal command and passes the result to reply. If Send returns an error, the command was not
// executed.
func (s *partitionHandle) Send(cmd engine.Command, reply func(any, error)) error {
	if p := s.local.Load(); p != nil {
		return p.Send(cmd, reply)
	}
	if s.c.raft == nil {
		return partition.ErrStopped
	}
	if !s.c.RunInBackground(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		reply(s.Do(ctx, engine.Caller{}, cmd))
	}) {
		return partition.ErrStopped
	}
	return nil
}

// routeToLeader calls local or remote, depending on the current leader, and retries as long as the command was
// certainly not executed. Graceful shutdown waits for it.
func (s *partitionHandle) routeToLeader(
	ctx context.Context, local func(*partition.Partition) (any, error), remote func(node uint64) (any, error),
) (any, error) {
	s.c.raft.routing.Add(1)
	defer s.c.raft.routing.Add(-1)
	for {
		owner := s.c.journal.Owner(s.number)
		p := s.local.Load()
		var v any
		err := partition.ErrStopped
		switch {
		case owner.Node == s.c.raft.id && p != nil:
			v, err = local(p)
		case owner.Node != s.c.raft.id && owner.Node != 0:
			v, err = remote(owner.Node)
		}
		if !errors.Is(err, partition.ErrStopped) {
			return v, err
		}
		if err := s.c.raft.checkQuorum(); err != nil {
			return nil, err
		}
		select {
		case <-time.After(20 * time.Millisecond):
		case <-ctx.Done():
			return nil, &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
				"Partition %d had no leader within the request timeout; the command was not executed. Send it again.", s.number)}
		case <-s.c.raft.ctx.Done():
			return nil, partition.ErrStopped
		}
	}
}

// onLeaderChange asynchronously opens or closes the local partition after the Raft entry at index started an epoch.
// Entries from before this node started, and superseded epochs, open nothing, because the local state may still lack
// committed batches.
func (s *partitionHandle) onLeaderChange(index uint64, epoch int64) {
	since := s.c.raft.startIndex.Load()
	s.c.RunInBackground(func(context.Context) {
		s.mu.Lock()
		defer s.mu.Unlock()
		owner := s.c.journal.Owner(s.number)
		if p := s.local.Load(); p != nil {
			if s.epoch == owner.Epoch {
				return
			}
			s.local.Store(nil)
			_ = p.Close() // already fenced
			s.c.opts.Logger.Info("lost partition leadership", "partition", s.number, "node", s.c.raft.address(owner.Node))
		}
		if owner.Node != s.c.raft.id || owner.Epoch != epoch || since == 0 || index <= since {
			return
		}
		p, err := s.c.openPartition(s, owner.Epoch)
		if err != nil {
			s.c.opts.Logger.Error("cannot open partition; fix the cause and restart the server", "partition", s.number, "error",
				err)
			return
		}
		s.epoch = owner.Epoch
		s.local.Store(p)
		s.c.opts.Logger.Info("became partition leader", "partition", s.number, "epoch", owner.Epoch)
		s.c.relays[s.number-1].retry()
	})
}
