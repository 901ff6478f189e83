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

// The keys of what nodes hold alike: how far the log has come, the owners by partition, rows by name.
var (
	markKey  = []byte{0xff, 0xfc, 0}
	ownerKey = []byte{0xff, 0xfc, 1}
	rowKey   = []byte{0xff, 0xfc, 2}
)

func ownerKeyOf(partition int32) []byte {
	return binary.BigEndian.AppendUint16(slices.Clone(ownerKey), uint16(partition))
}

func rowKeyOf(name string) []byte { return append(slices.Clone(rowKey), name...) }

// shared is what a journal has where several nodes share a log.
type shared struct {
	log   Log
	mu    sync.Mutex
	lines map[int32]*line
	mark  Mark              // written by Commit only
	rows  map[string][]byte // what Commit has under way of rows, by name
}

func (s *shared) line(partition int32) *line {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.lines[partition]
	if l == nil {
		l = &line{}
		s.lines[partition] = l
	}
	return l
}

func (s *shared) all() []*line {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.lines))
}

// Share lets batches go through a log from now on. The journal must have been opened for that.
func (j *Journal) Share(log Log, partitions int32) error {
	s := &shared{log: log, lines: map[int32]*line{}}
	if _, err := j.read(markKey, &s.mark); err != nil {
		return err
	}
	for n := int32(1); n <= partitions; n++ {
		l := s.line(n)
		if _, err := j.read(ownerKeyOf(n), &l.owner); err != nil {
			return err
		}
		if err := j.View(n, func(tx *state.Tx) { l.position = tx.Meta().Position }); err != nil {
			return err
		}
	}
	j.shared = s
	return nil
}

func (j *Journal) read(key []byte, into codec.Fields) (there bool, err error) {
	v, err := j.get(key)
	if err != nil || v == nil {
		return false, err
	}
	return true, codec.Decode(v, into)
}

// Mark tells how far the log has come into the store.
func (j *Journal) Mark() (m Mark, err error) {
	_, err = j.read(markKey, &m)
	return m, err
}

// SetMark begins the history of a store that has none in a log yet.
func (j *Journal) SetMark(m Mark) error { return j.keep(markKey, codec.Encode(&m)) }

// Durable tells how far the log would have come if the machine failed now.
func (j *Journal) Durable() (m Mark, err error) {
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: markKey, UpperBound: ownerKey, OnlyReadGuaranteedDurable: true})
	if err != nil {
		return m, j.reading("what is durable", err)
	}
	if it.First() {
		err = codec.Decode(it.Value(), &m)
	}
	return m, errors.Join(err, it.Close())
}

// Flush makes durable what the store has.
func (j *Journal) Flush() error { return j.db.Flush() }

// Owner tells who decides for a partition.
func (j *Journal) Owner(partition int32) Owner {
	l := j.shared.line(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.owner
}

// Row is the value of a row; nil: there is none.
func (j *Journal) Row(name string) ([]byte, error) {
	return j.get(rowKeyOf(name))
}

// SetRow writes a row of a store that has no history in a log yet.
func (j *Journal) SetRow(name string, value []byte) error {
	return j.db.Set(rowKeyOf(name), value, pebble.NoSync)
}

// Rows visits the rows whose names begin with a text, in order.
func (j *Journal) Rows(prefix string, visit func(name string, value []byte)) error {
	lower := rowKeyOf(prefix)
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: append(slices.Clone(lower), 0xff)})
	if err != nil {
		return j.reading("what all nodes hold", err)
	}
	for it.First(); it.Valid(); it.Next() {
		visit(string(it.Key()[len(rowKey):]), slices.Clone(it.Value()))
	}
	return errors.Join(it.Error(), it.Close())
}

// Repeat proposes again what was not heard of for some time: all of the partition that is under way, in order. Each time it waits twice as long, as a
// log that is slow is not helped by more of the same.
func (j *Journal) Repeat(after time.Duration) {
	for _, l := range j.shared.all() {
		l.mu.Lock()
		if len(l.open) > 0 && time.Since(l.open[0].sent) >= after<<min(l.open[0].times-1, 5) {
			for _, o := range l.open {
				o.send(j.shared.log)
			}
		}
		l.mu.Unlock()
	}
}

// Committed is an entry that a majority has.
type Committed struct {
	Index, Term uint64
	Members     []byte // not nil: who carries the log from here on
	Data        []byte // nil: the log's own business
}

// Commit writes what a majority has. It is called in order, from one goroutine. told is called with each proposal that counted, once it is in
// the store, and with what it tells the read model. Entries that the store has seen are passed over.
func (j *Journal) Commit(entries []Committed, told func(*Proposal, []record.Record) error) error {
	s := j.shared
	write := j.db.NewBatch()
	defer write.Close()
	var counted []*Proposal
	s.rows = map[string][]byte{}
	for i := range entries {
		e := &entries[i]
		if e.Index <= s.mark.Index {
			continue
		}
		s.mark.Index, s.mark.Term = e.Index, e.Term
		if e.Members != nil {
			s.mark.Members = e.Members
		}
		if len(e.Data) == 0 {
			continue
		}
		p := &Proposal{Index: e.Index}
		if err := codec.Decode(e.Data, p); err != nil {
			return fmt.Errorf("entry %d of the log: %w", e.Index, err)
		}
		counts, err := j.enact(write, p)
		if err != nil {
			return err
		}
		if counts {
			counted = append(counted, p)
		}
	}
	if err := write.Set(markKey, codec.Encode(&s.mark), nil); err != nil {
		return storageFailed("write", err)
	}
	if err := j.db.Apply(write, pebble.NoSync); err != nil {
		return storageFailed("apply", err)
	}
	for _, p := range counted {
		if err := j.tell(p, told); err != nil {
			return err
		}
	}
	return nil
}

func storageFailed(op string, err error) error { return &state.StorageError{Op: op, Err: oneLine(err)} }

// enact writes what a proposal says, unless it does not count: all nodes find so alike, as it depends on what they hold alike.
func (j *Journal) enact(write *pebble.Batch, p *Proposal) (counts bool, err error) {
	switch p.Kind {
	case OfBatch:
		l := j.shared.line(p.Partition)
		l.mu.Lock()
		counts = p.Epoch == l.owner.Epoch && p.Position == l.position+1
		if counts {
			l.position++
			l.time = int64(binary.BigEndian.Uint64(p.log))
		}
		l.mu.Unlock()
		if !counts {
			return false, nil
		}
		if err := j.add(write, p.write); err != nil {
			return false, err
		}
		err = write.Set(logKey(p.Partition, p.Position), p.log, nil)
	case OfOwner:
		l := j.shared.line(p.Partition)
		next := Owner{Node: p.Node, Epoch: p.Epoch + 1}
		l.mu.Lock()
		if counts = p.Epoch == l.owner.Epoch; counts {
			l.owner = next
		}
		l.mu.Unlock()
		if !counts {
			return false, nil
		}
		err = write.Set(ownerKeyOf(p.Partition), codec.Encode(&next), nil)
	case OfRow, OfSwap:
		if p.Kind == OfSwap {
			if before, err := j.rowUnderWay(p.Name); err != nil || !bytes.Equal(before, p.Before) {
				return false, err
			}
		}
		j.shared.rows[p.Name] = p.Note
		key := rowKeyOf(p.Name)
		if p.Note == nil {
			err = write.Delete(key, nil)
		} else {
			err = write.Set(key, p.Note, nil)
		}
	}
	if err != nil {
		return false, storageFailed("write", err)
	}
	return true, nil
}

// rowUnderWay is a row as Commit will leave it.
func (j *Journal) rowUnderWay(name string) ([]byte, error) {
	if value, changed := j.shared.rows[name]; changed {
		return value, nil
	}
	return j.Row(name)
}

// tell passes a proposal on that counted, and ends the wait of who made it.
func (j *Journal) tell(p *Proposal, told func(*Proposal, []record.Record) error) error {
	if p.Kind == OfOwner {
		j.shared.line(p.Partition).depose()
	}
	if p.Kind != OfBatch {
		return told(p, nil)
	}
	o := j.shared.line(p.Partition).land(p.Position)
	var records []record.Record
	var err error
	if o != nil {
		records = o.records
	} else if records, err = record.DecodeAll(p.log[8:]); err != nil {
		return j.reading(fmt.Sprintf("the log of partition %d", p.Partition), err)
	}
	if err = told(p, records); o != nil {
		o.done <- err
	}
	return err
}

// Forget removes the rows whose names begin with a text, of a store whose nodes are others from now on.
func (j *Journal) Forget(prefix string) error {
	lower := rowKeyOf(prefix)
	return j.db.DeleteRange(lower, append(slices.Clone(lower), 0xff), pebble.NoSync)
}

// Time is when the last batch of a partition was decided that this node has seen, in Unix milliseconds; 0: it has seen none yet.
func (j *Journal) Time(partition int32) int64 {
	l := j.shared.line(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.time
}

// Position is how far a partition has come.
func (j *Journal) Position(partition int32) int64 {
	l := j.shared.line(partition)
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.position
}

// Leave ends the wait of all batches that are under way with ErrLeft, and takes no more.
func (j *Journal) Leave() {
	for _, l := range j.shared.all() {
		l.mu.Lock()
		for _, o := range l.open {
			o.done <- ErrLeft
		}
		l.open, l.left = nil, true
		l.mu.Unlock()
	}
}
