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

// seat is the place of a partition in the cluster, whichever node decides for it. A cluster of one node has all partitions itself, for good.
type seat struct {
	c      *Cluster
	number int32
	here   atomic.Pointer[partition.Partition] // nil: another node decides, or nobody at present
	turned *partition.Turns                    // of a partition that moves between nodes; nil: it stays

	changing sync.Mutex // held while the partition is opened or closed here
	epoch    int64      // in which it was opened; guarded by changing
}

// Number is the partition's number, from 1.
func (s *seat) Number() int32 { return s.number }

// Stats are the counters of the partition here.
func (s *seat) Stats() *partition.Stats { return s.here.Load().Stats() }

// Err tells why the partition cannot work; nil while it does, here or elsewhere.
func (s *seat) Err() error {
	if p := s.here.Load(); p != nil && (s.c.nodes == nil || !errors.Is(p.Err(), partition.ErrStopped)) {
		return p.Err()
	}
	return nil
}

// Do executes a command on the node that decides for the partition, and waits for its reply.
func (s *seat) Do(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	if s.c.nodes == nil {
		return s.here.Load().Do(ctx, caller, cmd)
	}
	return s.find(ctx, func(p *partition.Partition) (any, error) { return p.Do(ctx, caller, cmd) },
		func(node uint64) (any, error) { return s.c.nodes.ask(ctx, node, s.number, caller.Principal, cmd) })
}

// Send gives the partition a command from inside the cluster. An error says that it was not executed; where the partition is on another node,
// reply is told.
func (s *seat) Send(cmd engine.Command, reply func(any, error)) error {
	if p := s.here.Load(); p != nil {
		return p.Send(cmd, reply)
	}
	if s.c.nodes == nil {
		return partition.ErrStopped
	}
	if !s.c.Behind(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		reply(s.Do(ctx, engine.Caller{}, cmd))
	}) {
		return partition.ErrStopped
	}
	return nil
}

// find tries until the command was executed, or may have been. What is said not to have been is tried again where the partition is then, also while this
// node stops: it waits for that.
func (s *seat) find(ctx context.Context, here func(*partition.Partition) (any, error), there func(node uint64) (any, error)) (any, error) {
	s.c.nodes.finding.Add(1)
	defer s.c.nodes.finding.Add(-1)
	for {
		owner := s.c.journal.Owner(s.number)
		p := s.here.Load()
		var v any
		err := partition.ErrStopped
		switch {
		case owner.Node == s.c.nodes.id && p != nil:
			v, err = here(p)
		case owner.Node != s.c.nodes.id && owner.Node != 0:
			v, err = there(owner.Node)
		}
		if !errors.Is(err, partition.ErrStopped) {
			return v, err
		}
		if err := s.c.nodes.Majority(); err != nil {
			return nil, err
		}
		select {
		case <-time.After(20 * time.Millisecond):
		case <-ctx.Done():
			return nil, &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
				"No node could take commands for partition %d in the time that the request allows; the command was not executed. Send it again.", s.number)}
		case <-s.c.nodes.part.Done():
			return nil, partition.ErrStopped
		}
	}
}

// move opens or closes the partition here, as an entry of the log says who decides for it. It returns at once. What the log tells of a former life
// of this node opens nothing: batches of that may follow, and count. Nor does it open an epoch that a later entry has begun, as the state may not have
// what came before that yet: it is told of by itself.
func (s *seat) move(index uint64, epoch int64) {
	since := s.c.nodes.since.Load()
	s.c.Behind(func(context.Context) {
		s.changing.Lock()
		defer s.changing.Unlock()
		owner := s.c.journal.Owner(s.number)
		if p := s.here.Load(); p != nil {
			if s.epoch == owner.Epoch {
				return
			}
			s.here.Store(nil)
			_ = p.Close() // it has stopped already
			s.c.o.Logger.Info("another node decides for a partition from now on", "partition", s.number, "node", s.c.nodes.address(owner.Node))
		}
		if owner.Node != s.c.nodes.id || owner.Epoch != epoch || since == 0 || index <= since {
			return
		}
		p, err := s.c.openPartition(s, owner.Epoch)
		if err != nil {
			s.c.o.Logger.Error("a partition cannot be opened; restart the server when the cause is mended", "partition", s.number, "error", err)
			return
		}
		s.epoch = owner.Epoch
		s.here.Store(p)
		s.c.o.Logger.Info("this node decides for a partition from now on", "partition", s.number, "epoch", owner.Epoch)
		s.c.couriers[s.number-1].retry()
	})
}
