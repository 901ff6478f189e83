package cluster

import "context"

// CatchUpRollups asks all nodes to update the analytics rollups of some definitions, given by number. Only a
// partition's leader stores its rollups.
func (c *Cluster) CatchUpRollups(ctx context.Context, definitions []int64) {
	c.store.CatchUpRollups(definitions)
	for _, p := range c.peers() {
		_, _ = callRollups.sendWithinLease(ctx, p, definitions) // the console retries while a backlog remains
	}
}

func (m *member) handleRollups(_ context.Context, _ int64, definitions []int64) (none, error) {
	m.c.store.CatchUpRollups(definitions)
	return none{}, nil
}
