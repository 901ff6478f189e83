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
type stateMachine struct{ *raftNode }

var _ consensus.Machine = stateMachine{}

// Apply implements consensus.Machine.
func (m stateMachine) Apply(entries []consensus.Entry) error {
	if err := applyEntries(m.c.journal, entries, m.onApplied); err != nil {
		return err
	}
	if len(entries) > 0 {
		m.applied.Advance(entries[len(entries)-1].Index)
	}
	return nil
}

// applyEntries writes Raft entries to a journal and calls onApplied for each proposal that takes effect.
func applyEntries(
	j *journal.Journal, entries []consensus.Entry, onApplied func(*journal.Proposal, []record.Record) error,
) (err error) {
	committed := make([]journal.Committed, len(entries))
	for i, e := range entries {
		committed[i] = journal.Committed{Index: e.Index, Term: e.Term, Data: e.Data}
		if e.Members != nil {
			if committed[i].Members, err = proto.Marshal(e.Members); err != nil {
				return err
			}
		}
	}
	return j.Commit(committed, onApplied)
}

// Applied implements consensus.Machine.
func (m stateMachine) Applied() (index uint64, members *raftpb.ConfState, durable uint64) {
	if mark, err := m.c.journal.Applied(); err == nil {
		at := snapshotMetadata(mark)
		index, members = at.GetIndex(), at.GetConfState()
	}
	if mark, err := m.c.journal.Durable(); err == nil {
		durable = mark.Index
	}
	return index, members, durable
}

// snapshotMetadata converts the journal's applied state to its Raft form.
func snapshotMetadata(m journal.AppliedState) *raftpb.SnapshotMetadata {
	at := &raftpb.SnapshotMetadata{Index: &m.Index, Term: &m.Term}
	if members := (&raftpb.ConfState{}); len(m.Members) > 0 && proto.Unmarshal(m.Members, members) == nil {
		at.ConfState = members
	}
	return at
}

// Restore implements consensus.Machine. Open stores cannot be replaced, so it downloads the snapshot and requests a
// reopen.
func (m stateMachine) Restore(ctx context.Context, from uint64, at *raftpb.SnapshotMetadata) error {
	if mark, err := m.c.journal.Applied(); err != nil || mark.Index >= at.GetIndex() {
		return err
	}
	m.c.opts.Logger.Warn("this node is behind the compacted Raft log and needs a snapshot")
	if err := m.downloadSnapshot(ctx, m.address(from)); err != nil {
		return err
	}
	m.reopenOnce.Do(func() { close(m.reopen) })
	<-ctx.Done()
	return ctx.Err()
}

// batchMetadata describes the side effects of a replicated batch.
type batchMetadata struct {
	AvailableJobs            []engine.JobQueue // queues with new jobs
	IdentityChanged          bool
	LastTicket, ServedBefore int64 // see partition.StepProgress
}

// Fields encodes or decodes the metadata.
func (n *batchMetadata) Fields(c *codec.Codec) {
	codec.Slice(c, &n.AvailableJobs, func(c *codec.Codec, w *engine.JobQueue) {
		c.String(&w.Tenant)
		c.String(&w.Type)
		c.Bool(&w.Leased)
	})
	c.Bool(&n.IdentityChanged)
	c.Int64(&n.LastTicket)
	c.Int64(&n.ServedBefore)
}

func encodeBatchMetadata(out *engine.Outcome, round bool) []byte {
	n := batchMetadata{
		AvailableJobs:   out.AvailableJobs,
		IdentityChanged: out.Identity != nil,
		LastTicket:      out.LastTicket,
		ServedBefore:    out.ServedBefore,
	}
	if round {
		n.LastTicket = 0
	}
	return codec.Encode(&n)
}

// onApplied triggers the local side effects of an applied proposal.
func (n *raftNode) onApplied(p *journal.Proposal, records []record.Record) error {
	switch p.Kind {
	case journal.KindBatch:
		return n.onBatchApplied(p, records)
	case journal.KindOwner:
		n.c.partitions[p.Partition-1].onLeaderChange(p.Index, p.Epoch+1)
	case journal.KindRow:
		return n.loadMembership()
	case journal.KindCompareAndSwap:
		n.documents.onApplied(p)
	case journal.KindBroadcast:
		if before, err := strconv.ParseInt(string(p.Payload), 10, 64); p.Name == retentionBroadcast && err == nil {
			n.retentionCutoff.Store(before)
		}
	}
	return nil
}

func (n *raftNode) onBatchApplied(p *journal.Proposal, records []record.Record) error {
	if err := n.c.store.Feed(projection.Batch{
		Partition: p.Partition,
		Position:  p.Position,
		Records:   records,
	}); err != nil {
		return err
	}
	var meta batchMetadata
	if err := codec.Decode(p.Payload, &meta); err != nil {
		return fmt.Errorf("decoding metadata of batch %d of partition %d: %w", p.Position, p.Partition, err)
	}
	n.c.partitions[p.Partition-1].progress.Record(meta.LastTicket, meta.ServedBefore)
	if meta.IdentityChanged && p.Partition == 1 {
		if err := n.c.journal.View(1, func(tx *state.Tx) { n.c.directory.Store(engine.ReadDirectory(tx)) }); err != nil {
			return err
		}
	}
	n.c.jobs.polls.announce(meta.AvailableJobs)
	return nil
}
