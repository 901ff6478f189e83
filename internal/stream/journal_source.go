package stream

import (
	"context"
	"errors"
	"iter"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// JournalSource is the Source of a node with a data directory or in memory.
type JournalSource struct {
	journal *journal.Journal
	writers []journal.Writers // by partition number - 1
	mu      []sync.Mutex      // makes Advance atomic, by partition number - 1
}

// OpenJournalSource starts a new writer for each partition. The partitions must not be running.
func OpenJournalSource(j *journal.Journal, partitions int32) (*JournalSource, error) {
	s := &JournalSource{journal: j, writers: make([]journal.Writers, partitions), mu: make([]sync.Mutex, partitions)}
	for p := int32(1); p <= partitions; p++ {
		head, err := s.Head(p)
		if err != nil {
			return nil, err
		}
		if s.writers[p-1], err = j.RotateWriter(p, head); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Head returns the last position of a partition, which may not be durable yet if the partition is running.
func (s *JournalSource) Head(partition int32) (head int64, err error) {
	err = s.journal.View(partition, func(tx *state.Tx) { head = tx.Meta().Position })
	return head, err
}

// WithWriter returns e with its Writer set.
func (s *JournalSource) WithWriter(e journal.Entry) journal.Entry {
	e.Writer = s.writers[e.Partition-1].At(e.Position)
	return e
}

var errStopReading = errors.New("stop reading")

// Read implements Source.
func (s *JournalSource) Read(_ context.Context, partition int32, after int64) iter.Seq2[journal.Entry, error] {
	return func(yield func(journal.Entry, error) bool) {
		err := s.journal.Read(partition, after+1, func(e journal.Entry) error {
			if !yield(s.WithWriter(e), nil) {
				return errStopReading
			}
			return nil
		})
		if err != nil && !errors.Is(err, errStopReading) {
			yield(journal.Entry{}, err)
		}
	}
}

// Backlog implements Source.
func (s *JournalSource) Backlog(_ context.Context, partition int32, after int64) (b Backlog, err error) {
	if b.Head, err = s.Head(partition); err == nil {
		b.LogExtent, err = s.journal.Extent(partition, after+1)
	}
	return b, err
}

// Cursor implements Source.
func (s *JournalSource) Cursor(_ context.Context, consumer string, partition int32) (int64, error) {
	position, found, err := s.journal.Cursor(consumer, partition)
	if !found {
		return NoCursor, err
	}
	return position, nil
}

// Advance implements Source.
func (s *JournalSource) Advance(ctx context.Context, consumer string, partition int32, from, to int64) error {
	s.mu[partition-1].Lock()
	defer s.mu[partition-1].Unlock()
	current, err := s.Cursor(ctx, consumer, partition)
	if err != nil {
		return err
	}
	if current != from {
		return ErrCursorMoved
	}
	return s.journal.SetCursor(consumer, partition, to)
}
