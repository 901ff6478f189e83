package consensus

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// The first byte of a key says what it is.
const (
	keyNode    = 'n' // whose log it is: 8 bytes
	keyHard    = 'h' // term, vote and commit: a HardState
	keyStart   = 's' // what came before the first entry: a SnapshotMetadata
	keyEntry   = 'e' // index → type (1 byte) | data
	keyTerm    = 't' // index of the first entry of a term → term
	keyMembers = 'm' // index of an entry that changes the members → nothing
)

// store is the log on disk. One goroutine writes; others may read.
type store struct {
	db      *pebble.DB
	written uint64 // bytes of entries since it was opened
	slow    int    // syncs in a row that took long

	mu   sync.RWMutex
	hard *raftpb.HardState
	outline
}

func key(kind byte, index uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{kind}, index)
}

func indexOf(key []byte) uint64 { return binary.BigEndian.Uint64(key[1:]) }

// openStore opens the log of a folder, which may be empty.
func openStore(dir string, fs vfs.FS, buffer uint64, logger *slog.Logger) (s *store, err error) {
	defer func() { // Pebble panics on some failures of the disk
		if cause := recover(); cause != nil {
			err = fmt.Errorf("open the cluster's log in %s: the disk failed: %v", dir, cause)
		}
	}()
	opts := &pebble.Options{
		FS: fs, FormatMajorVersion: pebble.FormatValueSeparation, CacheSize: 8 << 20,
		MemTableSize: buffer, MemTableStopWritesThreshold: 4,
		Logger: storeLogger{logger, fs, dir},
	}
	if err := fs.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("the folder %s cannot be made: %w", dir, err)
	}
	if err := disk.ResetIncompleteStore(dir, fs); err != nil {
		return nil, fmt.Errorf("open the cluster's log in %s: %w", dir, err)
	}
	db, err := pebble.Open(dir, opts)
	if err != nil {
		return nil, fmt.Errorf("open the cluster's log in %s: %w", dir, err)
	}
	s = &store{db: db, hard: &raftpb.HardState{}, outline: outline{start: raftpb.EnsureSnapshotMetadata(nil)}}
	if err := s.load(); err != nil {
		return nil, errors.Join(fmt.Errorf("read the cluster's log in %s: %w", dir, err), db.Close())
	}
	return s, nil
}

// load reads everything but the entries.
func (s *store) load() error {
	if err := s.get(keyHard, func(v []byte) error { return proto.Unmarshal(v, s.hard) }); err != nil {
		return err
	}
	if err := s.get(keyStart, func(v []byte) error { return proto.Unmarshal(v, s.start) }); err != nil {
		return err
	}
	s.start = raftpb.EnsureSnapshotMetadata(s.start)
	if err := s.scan(keyTerm, 0, func(k, v []byte) bool {
		s.terms = append(s.terms, termRun{indexOf(k), binary.BigEndian.Uint64(v)})
		return true
	}); err != nil {
		return err
	}
	if err := s.scan(keyMembers, 0, func(k, _ []byte) bool {
		s.changes = append(s.changes, indexOf(k))
		return true
	}); err != nil {
		return err
	}
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: []byte{keyEntry}, UpperBound: []byte{keyEntry + 1}})
	if err != nil {
		return err
	}
	if s.last = s.start.GetIndex(); it.Last() {
		s.last = indexOf(it.Key())
	}
	return errors.Join(it.Error(), it.Close())
}

// get reads what there is once only; read is not called when it is missing.
func (s *store) get(kind byte, read func([]byte) error) error {
	v, closer, err := s.db.Get([]byte{kind})
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(read(v), closer.Close())
}

func (s *store) scan(kind byte, from uint64, visit func(k, v []byte) bool) error {
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: key(kind, from), UpperBound: []byte{kind + 1}})
	if err != nil {
		return err
	}
	for it.First(); it.Valid() && visit(it.Key(), it.Value()); it.Next() {
	}
	return errors.Join(it.Error(), it.Close())
}

// owner is the node whose log it is.
func (s *store) owner() (node uint64, err error) {
	err = s.get(keyNode, func(v []byte) error {
		node = binary.BigEndian.Uint64(v)
		return nil
	})
	return node, err
}

// make begins the log anew for a node, after a state that others need not have seen. start may be nil: nothing is known
// yet.
func (s *store) make(node uint64, start *raftpb.SnapshotMetadata) error {
	b := s.db.NewBatch()
	defer b.Close()
	w := &writer{b: b}
	w.deleteRange([]byte{0}, []byte{0xff})
	w.set([]byte{keyNode}, binary.BigEndian.AppendUint64(nil, node))
	hard := &raftpb.HardState{}
	if start != nil {
		hard = &raftpb.HardState{Term: start.Term, Commit: start.Index}
		w.setMessage(keyHard, hard)
		w.setMessage(keyStart, start)
	}
	if err := w.commit(pebble.Sync); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hard, s.outline = hard, outline{start: raftpb.EnsureSnapshotMetadata(start), last: start.GetIndex()}
	return nil
}

// save writes what a Ready of raft asks for, as one unit. With sync it is durable when save returns.
func (s *store) save(hard *raftpb.HardState, snapshot *raftpb.Snapshot, entries []*raftpb.Entry, sync bool) error {
	b := s.db.NewBatch()
	defer b.Close()
	w := &writer{b: b}
	next := s.outline // nobody else writes it
	next.terms, next.changes = slices.Clip(next.terms), slices.Clip(next.changes)
	if !raft.IsEmptySnap(snapshot) {
		next.restart(w, snapshot.GetMetadata())
	}
	next.append(w, entries)
	s.written += uint64(b.Len())
	if hard != nil {
		w.setMessage(keyHard, hard)
	}
	mode, begin := pebble.NoSync, time.Now()
	if sync {
		mode = pebble.Sync
	}
	if err := w.commit(mode); err != nil {
		return err
	}
	if time.Since(begin) > slowSync {
		s.slow++
	} else if sync {
		s.slow = 0
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if hard != nil {
		s.hard = hard
	}
	s.outline = next
	return nil
}

// trim forgets the entries up to and including an index. It need not be durable: what comes back after a crash is
// trimmed again.
func (s *store) trim(to uint64) error {
	members, err := s.membersAt(to)
	if err != nil {
		return err
	}
	term, err := s.Term(to)
	if err != nil {
		return err
	}
	start := &raftpb.SnapshotMetadata{Index: &to, Term: &term, ConfState: members}
	b := s.db.NewBatch()
	defer b.Close()
	w := &writer{b: b}
	w.setMessage(keyStart, start)
	w.deleteRange(key(keyEntry, 0), key(keyEntry, to+1))
	w.deleteRange(key(keyMembers, 0), key(keyMembers, to+1))
	next := s.outline
	next.start = start
	for len(next.terms) > 1 && next.terms[1].from <= to+1 {
		next.terms = next.terms[1:]
	}
	if len(next.terms) > 0 {
		w.deleteRange(key(keyTerm, 0), key(keyTerm, next.terms[0].from))
	}
	for len(next.changes) > 0 && next.changes[0] <= to {
		next.changes = next.changes[1:]
	}
	if err := w.commit(pebble.NoSync); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.outline = next
	return nil
}

func (s *store) close() error { return s.db.Close() }
