package consensus

import (
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// A leader whose disk is slow holds up everybody, while a follower with one holds up nobody, as a majority is enough.
const (
	slowSync     = 100 * time.Millisecond
	slowSyncs    = 20    // in a row, until the leader gives way
	giveWayAgain = 1_200 // ticks, as the others' disks may be no better
)

// giveWay hands the leadership over if the disk has been slow, or if this node is no voter any more. Raft could have a
// leader step down as soon as it is removed, but then nobody may know yet that the removal counts, and the others may
// need its vote, which it refuses as it has the longest log. So it leads until another does.
func (c *core) giveWay() {
	if !c.leads() {
		return
	}
	removed := c.role(c.node) != Voter && len(c.members.VotersOutgoing) == 0
	slow := c.store.slow >= slowSyncs && (c.gaveWay == 0 || c.now-c.gaveWay >= giveWayAgain)
	if !slow && !(removed && c.now%offerAgain == 0) {
		return
	}
	var to, match uint64
	c.raft.WithProgress(func(id uint64, kind raft.ProgressType, p tracker.Progress) {
		if id != c.node && kind == raft.ProgressTypePeer && c.now-c.seen[id] < electionTicks && p.Match > match {
			to, match = id, p.Match
		}
	})
	if to != 0 {
		c.gaveWay = c.now
		c.raft.TransferLeader(to)
	}
}
