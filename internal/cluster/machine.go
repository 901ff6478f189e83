package cluster

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// ErrReopen means that a lagging node downloaded a snapshot and must be closed and reopened to install it.
var ErrReopen = errors.New("the node downloaded a snapshot and must restart to install it")

// stateMachine applies committed Raft entries to the node.
type machine struct{ *nodes }

var _ consensus.Machine = machine{}

// Apply implements consensus.Machine.
func (m machine) Apply(entries []consensus.Entry) error {
	if err := commit(m.c.journal, entries, m.told); err != nil {
		return err
	}
	if len(entries) > 0 {
		m.come.Advance(entries[len(entries)-1].Index)
	}
	return nil
}

// applyEntries writes Raft entries to a journal and calls onApplied for each proposal that takes effect.
func commit(j *journal.Journal, entries []consensus.Entry, told func(*journal.Proposal, []record.Record) error) (err error) {
	committed := make([]journal.Committed, len(entries))
	for i, e := range entries {
		committed[i] = journal.Committed{Index: e.Index, Term: e.Term, Data: e.Data}
		if e.Members != nil {
			if committed[i].Members, err = proto.Marshal(e.Members); err != nil {
				return err
			}
		}
	}
	return j.Commit(committed, told)
}

// Applied implements consensus.Machine.
func (m machine) Applied() (index uint64, members *raftpb.ConfState, durable uint64) {
	if mark, err := m.c.journal.Applied(); err == nil {
		at := metadata(mark)
		index, members = at.GetIndex(), at.GetConfState()
	}
	if mark, err := m.c.journal.Durable(); err == nil {
		durable = mark.Index
	}
	return index, members, durable
}

// snapshotMetadata converts the journal's applied state to its Raft form.
func metadata(m journal.AppliedState) *raftpb.SnapshotMetadata {
	at := &raftpb.SnapshotMetadata{Index: &m.Index, Term: &m.Term}
	if members := (&raftpb.ConfState{}); len(m.Members) > 0 && proto.Unmarshal(m.Members, members) == nil {
		at.ConfState = members
	}
	return at
}

// Restore implements consensus.Machine. Open stores cannot be replaced, so it downloads the snapshot and requests a
// reopen.
func (m machine) Restore(ctx context.Context, from uint64, at *raftpb.SnapshotMetadata) error {
	if mark, err := m.c.journal.Applied(); err != nil || mark.Index >= at.GetIndex() {
		return err
	}
	m.c.o.Logger.Warn("this node is behind the compacted Raft log and needs a snapshot")
	if err := m.fetch(ctx, m.address(from)); err != nil {
		return err
	}
	m.again.Do(func() { close(m.reopen) })
	<-ctx.Done()
	return ctx.Err()
}

// batchMetadata describes the side effects of a replicated batch.
type news struct {
	Work        []engine.JobQueue // queues with new jobs
	People      bool
	Owed, Turns int64 // see partition.StepProgress
}

// Fields encodes or decodes the metadata.
func (n *news) Fields(c *codec.Codec) {
	codec.Slice(c, &n.Work, func(c *codec.Codec, w *engine.JobQueue) {
		c.String(&w.Tenant)
		c.String(&w.Type)
	})
	c.Bool(&n.People)
	c.Int64(&n.Owed)
	c.Int64(&n.Turns)
}

func note(out *engine.Outcome, round bool) []byte {
	n := news{Work: out.AvailableJobs, People: out.Identity != nil, Owed: out.LastTicket, Turns: out.ServedBefore}
	if round {
		n.Owed = 0
	}
	return codec.Encode(&n)
}

// onApplied triggers the local side effects of an applied proposal.
func (n *nodes) told(p *journal.Proposal, records []record.Record) error {
	switch p.Kind {
	case journal.KindBatch:
		return n.tellBatch(p, records)
	case journal.KindOwner:
		n.c.partitions[p.Partition-1].move(p.Index, p.Epoch+1)
	case journal.KindRow:
		return n.load()
	case journal.KindCompareAndSwap:
		n.documents.told(p)
	case journal.KindBroadcast:
		if before, err := strconv.ParseInt(string(p.Payload), 10, 64); p.Name == retainWord && err == nil {
			n.old.Store(before)
		}
	}
	return nil
}

func (n *nodes) tellBatch(p *journal.Proposal, records []record.Record) error {
	if err := n.c.store.Feed(projection.Batch{Partition: p.Partition, Position: p.Position, Records: records}); err != nil {
		return err
	}
	var what news
	if err := codec.Decode(p.Payload, &what); err != nil {
		return fmt.Errorf("decoding metadata of batch %d of partition %d: %w", p.Position, p.Partition, err)
	}
	n.c.partitions[p.Partition-1].turned.Note(what.Owed, what.Turns)
	if what.People && p.Partition == 1 {
		if err := n.c.journal.View(1, func(tx *state.Tx) { n.c.people.Store(engine.ReadDirectory(tx)) }); err != nil {
			return err
		}
	}
	n.c.jobs.polls.announce(what.Work)
	return nil
}
