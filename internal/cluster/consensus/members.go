package consensus

import (
	"fmt"

	"go.etcd.io/raft/v3/confchange"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// membersAt follows from the log alone: those before its first entry, and every change up to an index. So there is
// nothing that could be lost or be out of step with it.
func (s *store) membersAt(index uint64) (*raftpb.ConfState, error) {
	s.mu.RLock()
	members, changes := s.start.GetConfState(), s.changes
	s.mu.RUnlock()
	for _, i := range changes {
		if i > index {
			break
		}
		found, err := s.entries(i, i+1, 0)
		if err != nil {
			return nil, err
		}
		change, err := changeOf(found[0])
		if err != nil {
			return nil, err
		}
		if members, err = changed(members, change); err != nil {
			return nil, fmt.Errorf("members as of entry %d: %w", i, err)
		}
	}
	return members, nil
}

// changeOf reads the change of members that an entry is; nil when it is none.
func changeOf(e *raftpb.Entry) (*raftpb.ConfChangeV2, error) {
	switch e.GetType() {
	case raftpb.EntryConfChange:
		c := &raftpb.ConfChange{}
		err := proto.Unmarshal(e.GetData(), c)
		return c.AsV2(), err
	case raftpb.EntryConfChangeV2:
		c := &raftpb.ConfChangeV2{}
		err := proto.Unmarshal(e.GetData(), c)
		return c, err
	}
	return nil, nil
}

// changed is who the members are after a change, by raft's own rules.
func changed(members *raftpb.ConfState, c *raftpb.ConfChangeV2) (*raftpb.ConfState, error) {
	track := tracker.MakeProgressTracker(1, 0)
	config, progress, err := confchange.Restore(confchange.Changer{Tracker: track}, members)
	if err != nil {
		return nil, err
	}
	track.Config, track.Progress = config, progress
	now := confchange.Changer{Tracker: track}
	if c.LeaveJoint() {
		config, progress, err = now.LeaveJoint()
	} else if leave, joint := c.EnterJoint(); joint {
		config, progress, err = now.EnterJoint(leave, c.GetChanges()...)
	} else {
		config, progress, err = now.Simple(c.GetChanges()...)
	}
	if err != nil {
		return nil, err
	}
	track.Config, track.Progress = config, progress
	return track.ConfState(), nil
}
