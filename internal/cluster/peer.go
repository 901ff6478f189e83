package cluster

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
)

// Transport carries calls between nodes. Package transport implements it.
type Transport interface {
	// Address returns the address at which other nodes reach this one.
	Address() string
	// Serve starts to pass the calls of nodes that have the same secret to handle.
	Serve(secret []byte, handle func(ctx context.Context, method string, request []byte) ([]byte, error)) error
	// Call sends a request. If wasSent is false, the other node has certainly not received it.
	Call(ctx context.Context, address, method string, request []byte) (response []byte, wasSent bool, err error)
	// Disconnect ends the running calls to a node.
	Disconnect(address string)
	Close()
}

// peer is another member of the cluster.
type peer struct {
	m         *member
	id        int64
	address   string
	isRemoved atomic.Bool
	failedAt  atomic.Pointer[time.Time] // when the last call could not be sent; nil after a successful one

	creationRate atomic.Pointer[creationRate] // from its last response to a command
}

// isSuspect reports whether the node was unreachable a moment ago.
func (p *peer) isSuspect() bool {
	at := p.failedAt.Load()
	return at != nil && time.Since(*at) < p.m.opts.Lease
}

// peers returns the other members. There are none without a database.
func (c *Cluster) peers() []*peer { return *c.peerList.Load() }

// peer returns the other member with the given id, or nil.
func (c *Cluster) peer(id int64) *peer {
	all := c.peers()
	if i := slices.IndexFunc(all, func(p *peer) bool { return p.id == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// updateRoutes makes the peers and the partitions' remote leaders match a membership.
func (m *member) updateRoutes(current *database.Membership) {
	c := m.c
	for _, p := range c.peers() {
		if current.Node(p.id) == nil {
			p.isRemoved.Store(true)
			m.transport.Disconnect(p.address)
		}
	}
	var peers []*peer
	for _, node := range current.Nodes {
		if p := c.peer(node.ID); p != nil {
			peers = append(peers, p)
		} else if node.ID != m.id {
			peers = append(peers, &peer{m: m, id: node.ID, address: node.Address})
		}
	}
	c.peerList.Store(&peers)
	c.addHandles(len(current.Leases))
	for i, lease := range current.Leases {
		c.partitions()[i].remote.Store(c.peer(lease.Node))
	}
}
