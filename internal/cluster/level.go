package cluster

import (
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/storage/journal"
)

// level is the newest form of what nodes share that this program reads and writes: the fields of stored values and records, the kinds of entries
// and calls. A program that adds to them has the next one, and writes what is new only where Cluster.Level has reached it: then all nodes know it,
// and none loses it as it writes a value back. So nodes can be upgraded one after the other.
const level = 1

const levelRow = "level"

// Level is what all nodes know; one node by itself knows what this program does.
func (c *Cluster) Level() int32 {
	if c.nodes == nil {
		return level
	}
	c.nodes.mu.RLock()
	defer c.nodes.mu.RUnlock()
	return c.nodes.level
}

// checkLevel refuses to take part with a program that does not know what the others write by now.
func (n *nodes) checkLevel() error {
	if now := n.c.Level(); now > level {
		return fmt.Errorf("the nodes of this cluster write in form %d, and this program knows forms up to %d: start this node with a version as new as theirs", now, level)
	}
	return nil
}

// raise writes down what all nodes know, once they do. It is for the leader.
func (n *nodes) raise() {
	least := int32(level)
	for _, node := range n.all() {
		least = min(least, node.Level)
	}
	if least > n.c.Level() {
		p := journal.Proposal{Kind: journal.KindRow, Name: levelRow, Payload: strconv.AppendInt(nil, int64(least), 10)}
		_ = n.Propose(p.Encode()) // else at the next look
	}
}

// readLevel reads what was written down.
func (n *nodes) readLevel() (now int32, err error) {
	err = n.c.journal.Rows(levelRow, func(_ string, value []byte) {
		if l, err := strconv.ParseInt(string(value), 10, 32); err == nil {
			now = int32(l)
		}
	})
	return now, err
}
