package consensus

import (
	"fmt"
	"slices"
	"sort"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

var _ raft.Storage = (*view)(nil)

// entryOverhead is what an entry costs beside its data, in memory and on the wire.
const entryOverhead = 32

// entries reads the log from lo up to but without hi: one entry at least, and no more than fit.
func (s *store) entries(lo, hi, bytes uint64) ([]*raftpb.Entry, error) {
	s.mu.RLock()
	first, last, terms := s.start.GetIndex()+1, s.last, s.terms
	s.mu.RUnlock()
	if lo < first {
		return nil, raft.ErrCompacted
	}
	if hi > last+1 || lo >= hi {
		return nil, raft.ErrUnavailable
	}
	var found []*raftpb.Entry
	next, size := lo, uint64(0)
	err := s.scan(keyEntry, lo, func(k, v []byte) bool {
		size += uint64(len(v)) + entryOverhead
		if next == hi || indexOf(k) != next || len(found) > 0 && size > bytes {
			return false
		}
		at, term := next, termAt(terms, next)
		e := &raftpb.Entry{Index: &at, Term: &term, Type: raftpb.EntryType(v[0]).Enum()}
		if len(v) > 1 {
			e.Data = append([]byte(nil), v[1:]...)
		}
		found = append(found, e)
		next++
		return true
	})
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("entry %d is missing in a log from %d to %d", lo, first, last)
	}
	return found, err
}

func termAt(terms []termRun, i uint64) uint64 {
	return terms[sort.Search(len(terms), func(n int) bool { return terms[n].from > i })-1].term
}

// Term is the term of an entry, or of the one before the first.
func (s *store) Term(i uint64) (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	switch start := s.start.GetIndex(); {
	case i == start:
		return s.start.GetTerm(), nil
	case i < start:
		return 0, raft.ErrCompacted
	case i > s.last:
		return 0, raft.ErrUnavailable
	}
	return termAt(s.terms, i), nil
}

// bounds are the index before the first entry, and the last one's.
func (s *store) bounds() (start, last uint64) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.start.GetIndex(), s.last
}

// view is the log as raft reads it: with the members as of where it begins to apply, and with a snapshot that is only
// an index with members, up to which this node has the state.
type view struct {
	*store
	from  uint64        // raft gets what is committed behind it
	given func() uint64 // up to where the state has it
}

// InitialState implements raft.Storage.
func (v *view) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	members, err := v.membersAt(v.from)
	return v.hard, members, err
}

// Entries implements raft.Storage.
func (v *view) Entries(lo, hi, maxSize uint64) ([]*raftpb.Entry, error) {
	return v.entries(lo, hi, maxSize)
}

// LastIndex implements raft.Storage.
func (v *view) LastIndex() (uint64, error) {
	_, last := v.bounds()
	return last, nil
}

// FirstIndex implements raft.Storage.
func (v *view) FirstIndex() (uint64, error) {
	start, _ := v.bounds()
	return start + 1, nil
}

// Snapshot implements raft.Storage. Whoever gets it may be a member only since an entry that the state has not reached
// yet: then it has to wait, as a snapshot without the one it is for is refused.
func (v *view) Snapshot() (*raftpb.Snapshot, error) {
	v.mu.RLock()
	commit := v.hard.GetCommit()
	at := min(v.given(), commit)
	waits := slices.ContainsFunc(v.changes, func(i uint64) bool { return i > at && i <= commit })
	start := v.start.GetIndex()
	v.mu.RUnlock()
	if waits || at < start {
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	members, err := v.membersAt(at)
	if err != nil {
		return nil, err
	}
	term, err := v.Term(at)
	if err != nil {
		return nil, err
	}
	return &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{Index: &at, Term: &term, ConfState: members}}, nil
}
