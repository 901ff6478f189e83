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

// ErrReopen says that the cluster has to be closed and opened again: the node was away for so long that it needs a copy of the others' data, which
// it has fetched and takes up when it is opened.
var ErrReopen = errors.New("the node has fetched a copy of the data and takes it up at its next start")

// machine is a node's state as the log sees it.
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

// commit writes entries of the log into a journal.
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

// metadata is a mark as the log has it.
func metadata(m journal.AppliedState) *raftpb.SnapshotMetadata {
	at := &raftpb.SnapshotMetadata{Index: &m.Index, Term: &m.Term}
	if members := (&raftpb.ConfState{}); len(m.Members) > 0 && proto.Unmarshal(m.Members, members) == nil {
		at.ConfState = members
	}
	return at
}

// Restore implements consensus.Machine. A copy cannot take the place of stores that are open, so it is laid beside them.
func (m machine) Restore(ctx context.Context, from uint64, at *raftpb.SnapshotMetadata) error {
	if mark, err := m.c.journal.Applied(); err != nil || mark.Index >= at.GetIndex() {
		return err
	}
	m.c.o.Logger.Warn("This node was away for so long that the others have forgotten what it lacks. It fetches a copy of their data.")
	if err := m.fetch(ctx, m.address(from)); err != nil {
		return err
	}
	m.again.Do(func() { close(m.reopen) })
	<-ctx.Done()
	return ctx.Err()
}

// news is what a batch tells all nodes beside what it writes.
type news struct {
	Work        []engine.JobQueue // jobs that workers may activate
	People      bool              // what is known of people and programs has changed
	Owed, Turns int64             // how far the round of those with stored steps has come
}

// Fields visits the fields.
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

// told passes on what counts from now on.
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
		return fmt.Errorf("what batch %d of partition %d tells: %w", p.Position, p.Partition, err)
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
