package consensus

import (
	"cmp"
	"fmt"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// Status is what a node knows of the cluster.
type Status struct {
	Node    uint64
	Leader  uint64 // 0: none is known
	Lost    bool   // there was none for two seconds
	Term    uint64
	First   uint64 // what came before it is forgotten
	Commit  uint64
	Members *raftpb.ConfState // not to be changed
	Others  []Other           // on the leader: all members but itself
}

// Other is what the leader knows of another member.
type Other struct {
	Node    uint64
	Learner bool
	Match   uint64        // it has the log up to here
	Silent  time.Duration // since it was last heard of
}

// Status returns what the node knew after its last turn.
func (c *Consensus) Status() Status { return *c.status.Load() }

func (c *Consensus) publish() {
	old, now := c.status.Load(), c.core.status(c.o.Patience/electionTicks)
	c.status.Store(&now)
	if old != nil && (old.Leader != now.Leader || old.Term != now.Term ||
		old.Members != now.Members && !proto.Equal(old.Members, now.Members)) {
		if old.Leader != now.Leader {
			c.sayLeader(now)
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.tell()
	}
}

func (c *core) status(tick time.Duration) Status {
	basic := c.raft.BasicStatus()
	start, _ := c.store.bounds()
	s := Status{
		Node:    c.node,
		First:   start + 1,
		Leader:  basic.Lead,
		Term:    basic.GetTerm(),
		Commit:  basic.GetCommit(),
		Members: c.members,
		Lost:    c.now-c.heard >= hopeless,
	}
	if basic.RaftState != raft.StateLeader {
		return s
	}
	c.raft.WithProgress(func(id uint64, kind raft.ProgressType, p tracker.Progress) {
		if id != c.node {
			s.Others = append(s.Others, Other{Node: id, Learner: kind == raft.ProgressTypeLearner, Match: p.Match,
				Silent: time.Duration(c.now-c.seen[id]) * tick})
		}
	})
	return s
}

func (c *Consensus) sayLeader(s Status) {
	if s.Leader == 0 {
		c.o.Logger.Info("the cluster has no leader for now", "term", s.Term)
		return
	}
	name := ""
	if c.o.Name != nil {
		name = c.o.Name(s.Leader)
	}
	c.o.Logger.Info("the cluster's leader has changed", "leader", cmp.Or(name, fmt.Sprintf("%016x", s.Leader)), "term",
		s.Term)
}
