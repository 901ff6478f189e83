package cluster

import "github.com/tutti-io/tutti/internal/storage/journal"

// idRow stores the replicated cluster id. A journal's own id cannot be used, since it changes when that node is
// reindexed.
const idRow = "cluster"

// ID returns the cluster id, 32 hexadecimal digits that are the same on all nodes.
func (c *Cluster) ID() string {
	if c.raft != nil {
		c.raft.mu.RLock()
		defer c.raft.mu.RUnlock()
		if c.raft.cluster != "" {
			return c.raft.cluster
		}
	}
	return c.id
}

// proposeClusterID stores the cluster id if it is not set yet. Only the Raft leader calls it.
func (n *raftNode) proposeClusterID() {
	n.mu.RLock()
	known := n.cluster != ""
	n.mu.RUnlock()
	if !known {
		p := journal.Proposal{Kind: journal.KindRow, Name: idRow, Payload: []byte(n.c.id)}
		_ = n.Propose(p.Encode()) // retried on the next call
	}
}

// Traceparent returns the W3C trace context that links a worker's spans to a job, or "" if tracing is disabled.
func (c *Cluster) Traceparent(root, job int64) string {
	if c.opts.Traces == nil {
		return ""
	}
	return c.opts.Traces.Traceparent(c.ID(), root, job)
}
