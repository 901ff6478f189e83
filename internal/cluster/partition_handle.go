package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// partitionHandle routes commands to the leader of one partition. Without a database the leader is always local.
type partitionHandle struct {
	c       *Cluster
	number  int32
	local   atomic.Pointer[partition.Partition] // nil unless this node is the leader
	remote  atomic.Pointer[peer]                // nil unless another node has the lease
	failure errorState                          // why this node cannot become the leader
	relay   *outboxRelay                        // of the local partition; only open and close use it
}

// partitions returns the handles of all partitions in order.
func (c *Cluster) partitions() []*partitionHandle { return *c.handles.Load() }

// PartitionCount returns the number of partitions.
func (c *Cluster) PartitionCount() int32 { return int32(len(c.partitions())) }

// addHandles extends the list of partitions to count. Calls must not overlap.
func (c *Cluster) addHandles(count int) {
	all := slices.Clip(c.partitions())
	for len(all) < count {
		all = append(all, &partitionHandle{c: c, number: int32(len(all) + 1)})
	}
	c.handles.Store(&all)
}

// handleOf returns the handle of a partition, or errNoSuchPartition.
func (c *Cluster) handleOf(ctx context.Context, number int32) (*partitionHandle, error) {
	if number > c.PartitionCount() && c.member != nil { // it may just have been added
		if _, err := c.member.heartbeat.renewals.Do(ctx); err != nil {
			return nil, unavailable(err)
		}
	}
	if number < 1 || number > c.PartitionCount() {
		return nil, errNoSuchPartition
	}
	return c.partitions()[number-1], nil
}

var errNoSuchPartition = errors.New("the partition does not exist")

// localPartition returns the partition if this node leads it, and nil otherwise.
func (c *Cluster) localPartition(number int32) *partition.Partition {
	if number < 1 || number > c.PartitionCount() {
		return nil
	}
	return c.partitions()[number-1].local.Load()
}

func (m *member) hasAllLeaders() bool {
	return !slices.ContainsFunc(m.c.partitions(), func(h *partitionHandle) bool { return !h.hasLeader() })
}

// hasLeader reports whether the partition has a leader that is probably reachable.
func (h *partitionHandle) hasLeader() bool {
	remote := h.remote.Load()
	return h.local.Load() != nil || remote != nil && !remote.isSuspect()
}

// open starts the partition on this node.
func (h *partitionHandle) open(o partition.Options) (*partition.Partition, error) {
	h.relay = newOutboxRelay(h)
	o.Deliver = h.relay.send
	p, err := partition.Open(o)
	if err == nil {
		h.local.Store(p)
		h.failure.set(nil)
	}
	return p, err
}

// close stops the local partition, if there is one, and returns its failure. Being fenced is not a failure.
func (h *partitionHandle) close() error {
	p := h.local.Swap(nil)
	if p == nil {
		return nil
	}
	defer h.relay.close()
	if err := p.Close(); !errors.Is(err, partition.ErrStopped) {
		return err
	}
	return nil
}

// Err returns the reason why the partition does not work on this node although it should.
func (h *partitionHandle) Err() error {
	if h.c.member != nil {
		return h.failure.Err()
	}
	if p := h.local.Load(); p != nil {
		return p.Err()
	}
	return partition.ErrStopped
}

// partitionRequest is a command, or the wait for the response to a command that a previous leader has executed.
type partitionRequest struct {
	caller  engine.Caller
	command engine.Command // nil for a wait
	awaited uint64         // see partition.Moved
}

// runOn returns partition.ErrStopped if p is nil.
func (r partitionRequest) runOn(ctx context.Context, p *partition.Partition) (any, error) {
	switch {
	case p == nil:
		return nil, partition.ErrStopped
	case r.command == nil:
		return p.Await(ctx, r.awaited)
	}
	return p.Do(ctx, r.caller, r.command)
}

// Do executes a command on the partition leader and waits for the response.
func (h *partitionHandle) Do(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	request, m := partitionRequest{caller: caller, command: cmd}, h.c.member
	if m == nil {
		return request.runOn(ctx, h.local.Load())
	}
	m.routedCommands.Add(1)
	defer m.routedCommands.Add(-1)
	var held any
	for {
		response, err := h.tryLeader(ctx, request)
		if moved, ok := errors.AsType[*partition.Moved](err); ok {
			request, held = partitionRequest{awaited: moved.Request}, cmp.Or(held, moved.Held)
			continue
		}
		switch {
		case !errors.Is(err, partition.ErrStopped):
			return cmp.Or(response, held), err
		case m.Err() == nil && m.pause(ctx):
		case request.command == nil:
			return nil, partition.UnknownOutcome(err)
		default:
			noLeader := fmt.Errorf("partition %d has no reachable leader", h.number)
			return nil, unavailable(cmp.Or(m.Err(), h.failure.Err(), noLeader))
		}
	}
}

// tryLeader sends a request to the current leader. It returns partition.ErrStopped if the request can be sent again.
func (h *partitionHandle) tryLeader(ctx context.Context, r partitionRequest) (any, error) {
	local, remote := h.local.Load(), h.remote.Load()
	if local != nil || remote == nil {
		return r.runOn(ctx, local)
	}
	request, err := encodeRequest(h.number, r)
	if err != nil {
		return nil, err
	}
	if r.caller.Access != nil {
		request.Checks = h.c.opts.Checks
	}
	response, err := callExecute.send(ctx, remote, request)
	if errors.Is(err, partition.ErrStopped) {
		return nil, err
	}
	if err != nil {
		return nil, partition.UnknownOutcome(err)
	}
	remote.creationRate.Store(&creationRate{response.CreationRate, time.Now()})
	return response.decode()
}

// handleExecute runs a request that another node has forwarded.
func (m *member) handleExecute(ctx context.Context, _ int64, request commandRequest) (commandResponse, error) {
	p := m.c.localPartition(request.Partition)
	if p == nil || m.Err() != nil {
		return encodeResponse(nil, partition.ErrStopped)
	}
	r, err := request.decode()
	if err != nil {
		return encodeResponse(nil, err)
	}
	r.caller = m.forwardedCaller(ctx, request.Caller, request.Checks)
	response, err := encodeResponse(r.runOn(ctx, p))
	response.CreationRate = m.c.creations.rate.Load()
	return response, err
}
