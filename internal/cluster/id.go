package cluster

import "github.com/tutti-io/tutti/internal/storage/journal"

// idRow holds the cluster's id where there are several nodes. The journal of each bears the one that the founder's had, until its read model is made anew:
// then that node has another one.
const idRow = "cluster"

// ID tells this cluster from others, by 32 hexadecimal digits. It is made with the data, and all nodes say the same.
func (c *Cluster) ID() string {
	if c.nodes != nil {
		c.nodes.mu.RLock()
		defer c.nodes.mu.RUnlock()
		if c.nodes.cluster != "" {
			return c.nodes.cluster
		}
	}
	return c.id
}

// identify writes down for all which cluster they are, once. It is for the leader.
func (n *nodes) identify() {
	n.mu.RLock()
	known := n.cluster != ""
	n.mu.RUnlock()
	if !known {
		p := journal.Proposal{Kind: journal.KindRow, Name: idRow, Payload: []byte(n.c.id)}
		_ = n.Propose(p.Encode()) // else at the next look
	}
}

// Traceparent is what a job's worker is told, so that its own spans belong to those of the process; empty: nobody traces.
func (c *Cluster) Traceparent(root, job int64) string {
	if c.o.Traces == nil {
		return ""
	}
	return c.o.Traces.Traceparent(c.ID(), root, job)
}
