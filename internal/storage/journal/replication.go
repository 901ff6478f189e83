package journal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Keys of the replication metadata: the applied state, the partition leaders and the cluster-wide rows.
var (
	appliedKey = []byte{0xff, 0xfc, 0}
	ownerKey   = []byte{0xff, 0xfc, 1}
	rowKey     = []byte{0xff, 0xfc, 2}
)

func ownerKeyOf(partition int32) []byte {
	return binary.BigEndian.AppendUint16(slices.Clone(ownerKey), uint16(partition))
}

func rowKeyOf(name string) []byte { return append(slices.Clone(rowKey), name...) }

// replication is the additional state of a replicated journal.
type replication struct {
	log      Log
	mu       sync.Mutex
	replicas map[int32]*replica
	applied  AppliedState      // written by Commit only
	rows     map[string][]byte // rows written by the current Commit, by name
}

func (s *replication) replica(partition int32) *replica {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.replicas[partition]
	if l == nil {
		l = &replica{}
		s.replicas[partition] = l
	}
	return l
}

func (s *replication) allReplicas() []*replica {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.replicas))
}

// EnableReplication sends all further batches of Writers through log. It requires Options.Replicated.
func (j *Journal) EnableReplication(log Log, partitions int32) error {
	s := &replication{log: log, replicas: map[int32]*replica{}}
	if _, err := j.getDecoded(appliedKey, &s.applied); err != nil {
		return err
	}
	for n := int32(1); n <= partitions; n++ {
		l := s.replica(n)
		if _, err := j.getDecoded(ownerKeyOf(n), &l.owner); err != nil {
			return err
		}
		if err := j.View(n, func(tx *state.Tx) { l.position = tx.Meta().Position }); err != nil {
			return err
		}
	}
	j.replication = s
	return nil
}

func (j *Journal) getDecoded(key []byte, into codec.Fields) (found bool, err error) {
	v, err := j.get(key)
	if err != nil || v == nil {
		return false, err
	}
	return true, codec.Decode(v, into)
}

// Applied returns the last replicated log entry that was applied.
func (j *Journal) Applied() (m AppliedState, err error) {
	_, err = j.getDecoded(appliedKey, &m)
	return m, err
}

// SetApplied initializes the applied state of a store that has not been replicated before.
func (j *Journal) SetApplied(m AppliedState) error { return j.setDurable(appliedKey, codec.Encode(&m)) }

// Durable returns the applied state that would survive a crash.
func (j *Journal) Durable() (m AppliedState, err error) {
	it, err := j.db.NewIter(&pebble.IterOptions{
		LowerBound:                appliedKey,
		UpperBound:                ownerKey,
		OnlyReadGuaranteedDurable: true,
	})
	if err != nil {
		return m, j.readError("the durable applied state", err)
	}
	if it.First() {
		err = codec.Decode(it.Value(), &m)
	}
	return m, errors.Join(err, it.Close())
}

// Flush makes all applied writes durable.
func (j *Journal) Flush() error { return j.db.Flush() }

// Owner returns the leader of a partition.
func (j *Journal) Owner(partition int32) Owner {
	l := j.replication.replica(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.owner
}

// Row returns the value of a cluster-wide row, or nil.
func (j *Journal) Row(name string) ([]byte, error) {
	return j.get(rowKeyOf(name))
}

// SetRow writes a row locally. It is only for initializing a store before replication starts.
func (j *Journal) SetRow(name string, value []byte) error {
	return j.db.Set(rowKeyOf(name), value, pebble.NoSync)
}

// Rows calls visit for each row whose name has the prefix, in order.
func (j *Journal) Rows(prefix string, visit func(name string, value []byte)) error {
	lower := rowKeyOf(prefix)
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: append(slices.Clone(lower), 0xff)})
	if err != nil {
		return j.readError("the cluster-wide rows", err)
	}
	for it.First(); it.Valid(); it.Next() {
		visit(string(it.Key()[len(rowKey):]), slices.Clone(it.Value()))
	}
	return errors.Join(it.Error(), it.Close())
}

// RetryPending proposes a partition's uncommitted batches again if the oldest has waited longer than after. The delay
// doubles with each attempt.
func (j *Journal) RetryPending(after time.Duration) {
	for _, l := range j.replication.allReplicas() {
		l.mu.Lock()
		if len(l.pending) > 0 && time.Since(l.pending[0].sent) >= after<<min(l.pending[0].attempts-1, 5) {
			for _, o := range l.pending {
				o.send(j.replication.log)
			}
		}
		l.mu.Unlock()
	}
}

// Committed is a replicated log entry that a majority of nodes has stored.
type Committed struct {
	Index, Term uint64
	Members     []byte // the new membership, if this entry changes it
	Data        []byte // an encoded Proposal; nil for Raft's internal entries
}

// Commit applies committed entries, skipping those already applied, and then calls onApplied for each proposal that
// took effect. It must be called in log order from one goroutine.
func (j *Journal) Commit(entries []Committed, applied func(*Proposal, []record.Record) error) error {
	s := j.replication
	write := j.db.NewBatch()
	defer write.Close()
	var accepted []*Proposal
	s.rows = map[string][]byte{}
	for i := range entries {
		e := &entries[i]
		if e.Index <= s.applied.Index {
			continue
		}
		s.applied.Index, s.applied.Term = e.Index, e.Term
		if e.Members != nil {
			s.applied.Members = e.Members
		}
		if len(e.Data) == 0 {
			continue
		}
		p := &Proposal{Index: e.Index}
		if err := codec.Decode(e.Data, p); err != nil {
			return fmt.Errorf("entry %d of the log: %w", e.Index, err)
		}
		applied, err := j.applyProposal(write, p)
		if err != nil {
			return err
		}
		if applied {
			accepted = append(accepted, p)
		}
	}
	if err := write.Set(appliedKey, codec.Encode(&s.applied), nil); err != nil {
		return storageFailed("write", err)
	}
	if err := j.db.Apply(write, pebble.NoSync); err != nil {
		return storageFailed("apply", err)
	}
	for _, p := range accepted {
		if err := j.notify(p, applied); err != nil {
			return err
		}
	}
	return nil
}

func storageFailed(op string, err error) error { return &state.StorageError{Op: op, Err: oneLine(err)} }

// applyProposal adds p's changes to write, unless p is stale. The outcome depends only on replicated state, so it is
// the same on all nodes.
func (j *Journal) applyProposal(write *pebble.Batch, p *Proposal) (applied bool, err error) {
	switch p.Kind {
	case KindBatch:
		l := j.replication.replica(p.Partition)
		l.mu.Lock()
		applied = p.Epoch == l.owner.Epoch && p.Position == l.position+1
		if applied {
			l.position++
			l.time = int64(binary.BigEndian.Uint64(p.log))
		}
		l.mu.Unlock()
		if !applied {
			return false, nil
		}
		if err := j.appendWrites(write, p.write); err != nil {
			return false, err
		}
		err = write.Set(logKey(p.Partition, p.Position), p.log, nil)
	case KindOwner:
		l := j.replication.replica(p.Partition)
		next := Owner{Node: p.Node, Epoch: p.Epoch + 1}
		l.mu.Lock()
		if applied = p.Epoch == l.owner.Epoch; applied {
			l.owner = next
		}
		l.mu.Unlock()
		if !applied {
			return false, nil
		}
		err = write.Set(ownerKeyOf(p.Partition), codec.Encode(&next), nil)
	case KindRow, KindCompareAndSwap:
		if p.Kind == KindCompareAndSwap {
			if before, err := j.pendingRow(p.Name); err != nil || !bytes.Equal(before, p.Before) {
				return false, err
			}
		}
		j.replication.rows[p.Name] = p.Payload
		key := rowKeyOf(p.Name)
		if p.Payload == nil {
			err = write.Delete(key, nil)
		} else {
			err = write.Set(key, p.Payload, nil)
		}
	}
	if err != nil {
		return false, storageFailed("write", err)
	}
	return true, nil
}

// pendingRow returns a row's value, including changes made by the current Commit.
func (j *Journal) pendingRow(name string) ([]byte, error) {
	if value, changed := j.replication.rows[name]; changed {
		return value, nil
	}
	return j.Row(name)
}

// notify calls onApplied and wakes the local goroutine that is waiting for the batch, if any.
func (j *Journal) notify(p *Proposal, applied func(*Proposal, []record.Record) error) error {
	if p.Kind == KindOwner {
		j.replication.replica(p.Partition).fence()
	}
	if p.Kind != KindBatch {
		return applied(p, nil)
	}
	o := j.replication.replica(p.Partition).popPending(p.Position)
	var records []record.Record
	var err error
	if o != nil {
		records = o.records
	} else if records, err = record.DecodeAll(p.log[8:]); err != nil {
		return j.readError(fmt.Sprintf("the log of partition %d", p.Partition), err)
	}
	if err = applied(p, records); o != nil {
		o.done <- err
	}
	return err
}

// DeleteRows locally deletes the rows whose names have the prefix. It is used when a store moves to a new cluster.
func (j *Journal) DeleteRows(prefix string) error {
	lower := rowKeyOf(prefix)
	return j.db.DeleteRange(lower, append(slices.Clone(lower), 0xff), pebble.NoSync)
}

// Time returns the time of a partition's last applied batch in Unix milliseconds, or 0 if none has been applied since
// Open.
func (j *Journal) Time(partition int32) int64 {
	l := j.replication.replica(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.time
}

// Position returns the position of a partition's last applied batch.
func (j *Journal) Position(partition int32) int64 {
	l := j.replication.replica(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.position
}

// Leave fails all pending and future batches with ErrLeft.
func (j *Journal) Leave() {
	for _, l := range j.replication.allReplicas() {
		l.mu.Lock()
		for _, o := range l.pending {
			o.done <- ErrLeft
		}
		l.pending, l.left = nil, true
		l.mu.Unlock()
	}
}
