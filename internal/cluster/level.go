package cluster

import (
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/storage/journal"
)

// level is the newest feature level of replicated data and RPCs that this build supports. A release that extends them
// increments level and writes the additions only once Cluster.Level has reached it, which permits rolling upgrades.
const level = 1

const levelRow = "level"

// Level returns the feature level that all nodes support.
func (c *Cluster) Level() int32 {
	if c.raft == nil {
		return level
	}
	c.raft.mu.RLock()
	defer c.raft.mu.RUnlock()
	return c.raft.level
}

// checkLevel returns an error if this build is too old for the cluster's feature level.
func (n *raftNode) checkLevel() error {
	if now := n.c.Level(); now > level {
		return fmt.Errorf("the cluster uses feature level %d, but this version supports only up to %d: upgrade this node",
			now, level)
	}
	return nil
}

// raiseLevel proposes a higher feature level once all nodes support it. Only the Raft leader calls it.
func (n *raftNode) raiseLevel() {
	least := int32(level)
	for _, node := range n.sortedNodes() {
		least = min(least, node.Level)
	}
	if least > n.c.Level() {
		p := journal.Proposal{Kind: journal.KindRow, Name: levelRow, Payload: strconv.AppendInt(nil, int64(least), 10)}
		_ = n.Propose(p.Encode()) // retried on the next call
	}
}

// readLevel returns the stored feature level.
func (n *raftNode) readLevel() (now int32, err error) {
	err = n.c.journal.Rows(levelRow, func(_ string, value []byte) {
		if l, err := strconv.ParseInt(string(value), 10, 32); err == nil {
			now = int32(l)
		}
	})
	return now, err
}
