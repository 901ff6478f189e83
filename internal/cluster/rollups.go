package cluster

import (
	"context"
	"sync"
)

// CatchUpRollups asks all nodes to update the analytics rollups of some definitions, given by number. Only a
// partition's leader stores its rollups.
func (c *Cluster) CatchUpRollups(ctx context.Context, definitions []int64) {
	c.store.CatchUpRollups(definitions)
	var calls sync.WaitGroup
	for _, p := range c.peers() {
		// The console repeats its request while a backlog remains, so a failed call needs no handling.
		calls.Go(func() { _, _ = callRollups.sendWithinLease(ctx, p, definitions) })
	}
	calls.Wait()
}

func (m *member) handleRollups(_ context.Context, _ int64, definitions []int64) (none, error) {
	m.c.store.CatchUpRollups(definitions)
	return none{}, nil
}
