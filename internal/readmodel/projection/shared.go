package projection

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"
)

var (
	// ErrNotAcquired is returned by Feed and Wait of a shared store for a partition that it has not acquired.
	ErrNotAcquired = errors.New("this node does not write the read model of the partition")

	errNoFile = errors.New("the read model is in a database server, not in a file")
)

// Time limits of a shared store.
const (
	writeTimeout    = time.Minute      // for one write transaction
	minWriteTimeout = 5 * time.Second  // see Store.batchTimeout
	metadataTimeout = 10 * time.Second // for reading cursors, counters or the dictionary
	closeTimeout    = time.Second      // for writing the queued batches in Close
	countersMaxAge  = 10 * time.Second // of the other nodes' contribution to Store.Count
)

// acquisition represents one period from Acquire to Release. It is closed when the period ends.
type acquisition chan struct{}

// IsShared reports whether the store writes to a Backend, together with the stores of other nodes.
func (s *Store) IsShared() bool { return s.metadata != nil }

func (s *Store) openShared(backend Backend) error {
	connections := backend.Connect()
	s.readers, s.metadata = connections.Readers, connections.Metadata
	s.writeContext, s.abortWrites = context.WithCancel(context.Background())
	s.writer = newWriter(connections.Writer, true)
	s.committed.reset()
	s.writer.changeFeed.reset(Positions{})
	if err := s.Refresh(s.writeContext); err != nil {
		return err
	}
	if err := s.reloadCounters(s.writeContext, s.writer); err != nil {
		return err
	}
	s.background.Every(countersMaxAge, func() {
		_ = s.withWriter(s.background.Context(), s.reloadCounters) // after a failure the old counts remain usable
	})
	return nil
}

// Acquire makes the store the writer of a partition and returns the stored position. The caller then feeds the batches
// after it. The previous leader may still be writing the same batches; each takes effect once. A store that is not
// shared writes all partitions.
func (s *Store) Acquire(ctx context.Context, partition int32) (position int64, err error) {
	if !s.IsShared() {
		return s.Position(partition), nil
	}
	s.Release(partition)
	cursors, err := s.readCursors(ctx)
	if err != nil {
		return 0, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return 0, ErrClosed
	}
	s.acquired[partition] = make(acquisition)
	s.skipTo(Positions{partition: cursors[partition]})
	return cursors[partition], nil
}

// Release drops a partition's queued batches and makes its calls to Feed and Wait fail with ErrNotAcquired. A
// transaction in progress may still commit.
func (s *Store) Release(partition int32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.acquired[partition] == nil {
		return
	}
	close(s.acquired[partition])
	delete(s.acquired, partition)
	delete(s.fed, partition)
	delete(s.projected, partition)
	delete(s.waitMarks, partition)
	s.dropObsoleteBatches()
}

// isWriterOf reports whether the store writes a partition. The caller must hold s.mu.
func (s *Store) isWriterOf(partition int32) bool {
	return !s.IsShared() || s.acquired[partition] != nil
}

// batchTimeout returns the time limit for writing the next batches. It is short, so that a silent connection is
// replaced before searches give up, and grows with the duration of the last attempt, so that slow writes succeed.
func (s *Store) batchTimeout() time.Duration { return max(minWriteTimeout, 4*s.lastAttemptDuration) }

// writeBatches runs the transaction that stores the writer's changes.
func (s *Store) writeBatches(ctx context.Context, move CursorMove) error {
	if s.IsShared() {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, s.batchTimeout())
		defer cancel()
		defer func(began time.Time) { s.lastAttemptDuration = time.Since(began) }(time.Now())
	}
	return s.writer.transaction(ctx, move, s.writer.write)
}

// StalledFor returns how long batches have been waiting without any write succeeding. It excludes the time before
// notBefore, and the attempt in progress, which has a time limit and may still succeed.
func (s *Store) StalledFor(notBefore time.Time) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	since := laterTime(notBefore, s.lastCommitAt)
	switch {
	case !s.oldest.IsZero():
		return max(0, s.attemptBeganAt.Sub(laterTime(s.oldest, since)))
	case len(s.queue) > 0:
		return time.Since(laterTime(s.queue[0].at, since))
	}
	return 0
}

// LastCommitAt returns when the store last wrote batches.
func (s *Store) LastCommitAt() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastCommitAt
}

// readCursors returns the stored positions, and loads the dictionary entries that the rows up to them use.
func (s *Store) readCursors(ctx context.Context) (Positions, error) {
	ctx, cancel := context.WithTimeout(ctx, metadataTimeout)
	defer cancel()
	cursors, err := readPositions(ctx, s.metadata)
	if err != nil {
		return nil, fmt.Errorf("cannot read the read model's positions: %w", err)
	}
	return cursors, s.Refresh(ctx)
}

// skipAppliedBatches handles a failed transaction that started at the given cursors. It reports whether they have
// advanced nevertheless, because the commit did succeed or because another node wrote the batches.
func (s *Store) skipAppliedBatches(ctx context.Context, from Positions) bool {
	cursors, err := s.readCursors(ctx)
	maps.DeleteFunc(cursors, func(partition int32, position int64) bool {
		expected, isWritten := from[partition]
		return !isWritten || position <= expected
	})
	if err != nil || len(cursors) == 0 || s.reloadCounters(ctx, s.writer) != nil {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.skipTo(cursors)
	return true
}

// skipTo advances to positions whose changes are unknown to the change feed. The caller must hold s.mu.
func (s *Store) skipTo(positions Positions) {
	s.writer.changeFeed.skipTo(positions)
	s.advance(positions)
}

// dropObsoleteBatches removes the queued batches that are already applied or were fed before a Release. The caller
// must hold s.mu.
func (s *Store) dropObsoleteBatches() {
	s.queue = slices.DeleteFunc(s.queue, func(b queuedBatch) bool {
		isObsolete := b.acquisition != s.acquired[b.Partition] || b.Position <= s.projected[b.Partition]
		if isObsolete {
			s.queueBytes -= b.bytes
		}
		return isObsolete
	})
	s.space.Broadcast()
}

// newMove returns a CursorMove without partitions. Its shard is the lowest acquired partition, so that it rarely
// changes. The caller must hold s.mu.
func (s *Store) newMove() CursorMove {
	move := CursorMove{From: Positions{}, To: Positions{}}
	if len(s.acquired) > 0 {
		move.Shard = slices.Min(slices.Collect(maps.Keys(s.acquired)))
	}
	return move
}

// maintain runs a transaction that writes no batches. In a shared database it excludes other writers of the acquired
// partitions, and passes these partitions to do.
func (s *Store) maintain(ctx context.Context, do func(ctx context.Context, w *writer, acquired []int64) error) error {
	return s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		for {
			var acquired []int64
			s.mu.Lock()
			move := s.newMove()
			for partition := range s.acquired {
				move.From[partition], move.To[partition] = s.projected[partition], s.projected[partition]
				acquired = append(acquired, int64(partition))
			}
			s.mu.Unlock()
			err := w.transaction(ctx, move, func(ctx context.Context) error { return do(ctx, w, acquired) })
			if err == nil || !s.IsShared() || !s.skipAppliedBatches(ctx, move.From) {
				return err
			}
		}
	})
}
