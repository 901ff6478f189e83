package consensus

import (
	"log/slog"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3/raftpb"
)

// Reader reads the log of a node that does not run, for the day on which most of the others are gone for good.
type Reader struct{ s *store }

// Read opens the log of a folder.
func Read(dir string) (*Reader, error) {
	s, err := openStore(dir, vfs.Default, usual.buffer, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	return &Reader{s}, nil
}

// Last is where the log ends, confirmed by others or not.
func (r *Reader) Last() (index, term uint64) {
	_, index = r.s.bounds()
	term, _ = r.s.Term(index) // of an index that it has
	return index, term
}

// Each visits the entries from an index on, some at a time, to the end of the log.
func (r *Reader) Each(from uint64, visit func([]Entry) error) error {
	for _, last := r.s.bounds(); from <= last; {
		found, err := r.s.entries(from, last+1, usual.portion)
		if err != nil {
			return err
		}
		given, err := entriesOf(r.s, found)
		if err == nil {
			err = visit(given)
		}
		if err != nil {
			return err
		}
		from = found[len(found)-1].GetIndex() + 1
	}
	return nil
}

// Close ends the reading.
func (r *Reader) Close() error { return r.s.close() }

// entriesOf gives entries the form that the state is given.
func entriesOf(s *store, entries []*raftpb.Entry) ([]Entry, error) {
	given := make([]Entry, len(entries))
	for i, e := range entries {
		given[i] = Entry{Index: e.GetIndex(), Term: e.GetTerm(), Data: e.GetData()}
		if e.GetType() != raftpb.EntryNormal {
			members, err := s.membersAt(e.GetIndex())
			if err != nil {
				return nil, err
			}
			given[i].Data, given[i].Members = nil, members
		}
	}
	return given, nil
}
