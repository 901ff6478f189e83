package cluster

import (
	"slices"
	"sync/atomic"
	"time"
)

const (
	busyCommands   = 32              // commands in flight at which a partition shares new instances with other nodes
	peerRateMaxAge = 5 * time.Second // after that, a forwarded command asks for the peer's rate again
)

// creationRouter selects the partitions of new instances.
type creationRouter struct {
	count     atomic.Uint32
	lastCount uint32        // owned by measure
	rate      atomic.Uint32 // creations that this node's own clients requested in the last second
}

// creationRate is the rate that a peer has reported.
type creationRate struct {
	perSecond uint32
	at        time.Time
}

// measure must be called once a second.
func (r *creationRouter) measure() {
	count := r.count.Load()
	r.rate.Store(count - r.lastCount)
	r.lastCount = count
}

// nextPartition selects a partition round-robin. Forwarding costs CPU, so it prefers local partitions that are not
// busy, and shares the load only with nodes that have much less of their own.
func (r *creationRouter) nextPartition(c *Cluster) *partitionHandle {
	turn, all := r.count.Add(1)-1, creatingPartitions(c)
	if len(c.peers()) > 0 {
		for _, prefers := range []func(*partitionHandle) bool{hasLocalCapacity, r.sharesLoad, (*partitionHandle).hasLeader} {
			preferred := slices.DeleteFunc(slices.Clone(all), func(h *partitionHandle) bool { return !prefers(h) })
			if len(preferred) > 0 {
				return preferred[turn%uint32(len(preferred))]
			}
		}
	}
	return all[turn%uint32(len(all))]
}

// creatingPartitions returns the partitions that accept new instances.
func creatingPartitions(c *Cluster) []*partitionHandle {
	routing, all := c.routing.Load(), c.partitions()
	return all[routing.First-1 : min(int(routing.LastCreating), len(all))]
}

func hasLocalCapacity(h *partitionHandle) bool {
	p := h.local.Load()
	if p == nil {
		return false
	}
	limit, inFlight := p.Limit()
	return inFlight < min(limit/2, busyCommands)
}

// sharesLoad reports whether a partition is local, or on a reachable node with at most a quarter of this node's rate.
func (r *creationRouter) sharesLoad(h *partitionHandle) bool {
	if leader := h.remote.Load(); leader != nil {
		rate := leader.creationRate.Load()
		if rate != nil && time.Since(rate.at) < peerRateMaxAge && rate.perSecond > r.rate.Load()/4 {
			return false
		}
	}
	return h.hasLeader()
}
