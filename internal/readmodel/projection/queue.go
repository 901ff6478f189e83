package projection

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/watermark"
)

// maxTransactionRecords limits a transaction to a few tens of milliseconds.
const maxTransactionRecords = 8000

// bytesPerRecord is the estimated memory use of a record without its large fields.
const bytesPerRecord = 300

// recentWaitWindow is how long after a blocked Wait the store expects another one.
const recentWaitWindow = time.Second

// retryDelay is the pause after a failed transaction.
const retryDelay = 500 * time.Millisecond

// Feed queues a durable batch. It blocks while the queue is full, skips a batch that was already fed, and returns an
// error if there is a gap in the positions.
func (s *Store) Feed(b Batch) error {
	b.Records, _ = record.SplitEvents(b.Records)
	item := queuedBatch{Batch: b, bytes: estimateSize(b.Records)}
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.queueBytes > 0 && s.queueBytes+item.bytes > s.queueLimit && !s.closed && !s.noBackpressure &&
		s.isWriterOf(b.Partition) {
		s.space.Wait()
	}
	if s.closed {
		return ErrClosed
	}
	if !s.isWriterOf(b.Partition) {
		return ErrNotAcquired
	}
	last := s.fed[b.Partition]
	if b.Position <= last {
		return nil
	}
	if b.Position != last+1 {
		return fmt.Errorf("read model: batch %d of partition %d does not follow the previous batch %d",
			b.Position, b.Partition, last)
	}
	for _, r := range b.Records {
		kind := r.Kind()
		if d, ok := r.(*record.Deletion); ok {
			kind = d.Of
		}
		if tableOf[kind] == nil && kind != record.KindMetrics {
			return fmt.Errorf("read model: batch %d of partition %d has a record of kind %d, for which there is no table",
				b.Position, b.Partition, kind)
		}
	}
	item.at, item.acquisition = time.Now(), s.acquired[b.Partition]
	s.fed[b.Partition] = b.Position
	s.queue = append(s.queue, item)
	s.queueBytes += item.bytes
	s.bytesFed += item.bytes
	if !s.isLingering || s.hasFullTransaction(s.queueBytes) {
		service.Signal(s.wake)
	}
	return nil
}

// estimateSize returns the approximate memory use of records in bytes.
func estimateSize(records []record.Record) (n int64) {
	for _, r := range records {
		n += bytesPerRecord
		switch r := r.(type) {
		case *record.Variable:
			n += int64(len(r.Value))
		case *record.Resource:
			n += int64(len(r.Content))
		case *record.Form:
			n += int64(len(r.Schema))
		case *record.DecisionInstance:
			n += int64(len(r.Result))
		case *record.Job:
			n += int64(len(r.ErrorMessage))
		}
	}
	return n + 100
}

// Wait blocks until queries see a partition's batches up to position. It fails with ctx's error, ErrClosed or
// ErrNotAcquired.
func (s *Store) Wait(ctx context.Context, partition int32, position int64) error {
	s.mu.Lock()
	if !s.isWriterOf(partition) {
		s.mu.Unlock()
		return s.stopCause()
	}
	if s.projected[partition] >= position {
		s.mu.Unlock()
		return nil
	}
	s.waiting++
	s.lastWaitAt = time.Now()
	defer func() {
		s.mu.Lock()
		s.waiting--
		s.mu.Unlock()
	}()
	mark := s.waitMarks[partition]
	if mark == nil {
		mark = new(watermark.Mark[int64])
		s.waitMarks[partition] = mark
	}
	stop := s.stopped
	if s.IsShared() {
		stop = s.acquired[partition]
	}
	s.mu.Unlock()
	service.Signal(s.flushNow)
	err := mark.Wait(ctx, position, stop)
	if errors.Is(err, watermark.ErrStopped) {
		return s.stopCause()
	}
	if err != nil {
		return fmt.Errorf("read model: batch %d of partition %d is not visible yet: %w", position, partition, err)
	}
	return nil
}

// stopCause returns the reason why a partition's position no longer advances.
func (s *Store) stopCause() error {
	if s.background.IsStopping() {
		return ErrClosed
	}
	return ErrNotAcquired
}

// Changed returns a channel that is closed when the next batches are committed or the store is closed.
func (s *Store) Changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// run is the main loop of the writer goroutine.
func (s *Store) run() {
	defer close(s.stopped)
	ctx := s.writeContext
	retry := time.NewTimer(0)
	<-retry.C
	for {
		select {
		case <-s.wake:
			if s.IsShared() && s.Err() != nil {
				continue // the retry timer is set, so a failing database is not called once per batch
			}
			s.awaitMoreBatches()
			s.drain(ctx, retry)
		case <-retry.C:
			s.drain(ctx, retry)
		case <-s.flushNow: // the awaited batch has not been fed yet
		case j := <-s.tasks:
			j.done <- j.do(j.ctx, s.writer)
		case <-s.background.Stopping():
			s.drain(ctx, retry)
			return
		}
	}
}

// drain writes until the queue is empty or a write fails. It runs writer tasks between transactions.
func (s *Store) drain(ctx context.Context, retry *time.Timer) {
	for began := time.Now(); s.writeNext(ctx, retry); began = time.Now() {
		s.lastWriteTime = time.Since(began)
		select {
		case j := <-s.tasks:
			j.done <- j.do(j.ctx, s.writer)
		default:
		}
		s.awaitMoreBatches() // under steady load, the queue is never empty
	}
}

// remainingLinger returns how much longer the next write is delayed. The caller must hold s.mu.
func (s *Store) remainingLinger() time.Duration {
	if s.waiting > 0 || len(s.queue) == 0 || s.hasFullTransaction(s.queueBytes) {
		return 0
	}
	age := time.Since(s.queue[0].at)
	switch {
	case time.Since(s.lastWaitAt) >= recentWaitWindow:
		// Slow writes shorten the delay, or a large transaction would lag enough to cause backpressure. So does a pause,
		// so that a single change reaches the change feed soon.
		return max(s.linger-time.Since(s.lingerEndedAt)-s.lastWriteTime, s.linger/6-age)
	case s.IsShared():
		return s.linger/10 - age // a database server has a much higher cost per transaction
	}
	return s.linger/100 - age // the next Wait finds a small backlog
}

// awaitMoreBatches delays a write while no caller is in Wait, so that a short-lived instance is written only once.
func (s *Store) awaitMoreBatches() {
	s.mu.Lock()
	linger := s.remainingLinger()
	s.isLingering = linger > 0
	s.mu.Unlock()
	if linger <= 0 {
		return
	}
	defer func() {
		s.mu.Lock()
		s.isLingering, s.lingerEndedAt = false, time.Now()
		s.mu.Unlock()
	}()
	timer := time.NewTimer(linger)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
			return
		case <-s.flushNow:
			return
		case <-s.background.Stopping(): // the channel is closed, so run sees it too
			return
		case j := <-s.tasks: // otherwise retention would delete only one chunk per delay
			j.done <- j.do(j.ctx, s.writer)
		case <-s.wake:
			if _, bytes := s.Pending(); s.hasFullTransaction(bytes) {
				return
			}
		}
	}
}

// hasFullTransaction reports whether a queue of the given size must be written without further delay.
func (s *Store) hasFullTransaction(queueBytes int64) bool {
	return queueBytes > min(bytesPerRecord*maxTransactionRecords, s.queueLimit/2)
}

// dequeue removes and returns the batches for one transaction, and their effect on the cursors.
func (s *Store) dequeue() ([]queuedBatch, CursorMove) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n, records := 0, 0
	for n < len(s.queue) && (n == 0 || records+len(s.queue[n].Records) <= maxTransactionRecords) {
		records += len(s.queue[n].Records)
		n++
	}
	if n == 0 {
		s.err = nil // Release may have dropped the batches that failed
		return nil, CursorMove{}
	}
	s.oldest, s.inFlight, s.attemptBeganAt = s.queue[0].at, n, time.Now()
	taken := append([]queuedBatch(nil), s.queue[:n]...)
	rest := copy(s.queue, s.queue[n:])
	clear(s.queue[rest:])
	s.queue = s.queue[:rest]
	move := s.newMove()
	for _, b := range taken {
		move.From[b.Partition], move.To[b.Partition] = s.projected[b.Partition], b.Position
	}
	return taken, move
}

// writeNext writes one transaction and reports whether the positions advanced. After a failure it requeues the batches
// and sets the retry timer.
func (s *Store) writeNext(ctx context.Context, retry *time.Timer) bool {
	taken, move := s.dequeue()
	if taken == nil {
		return false
	}
	w := s.writer
	w.changes.reset()
	var bytes int64
	for _, b := range taken {
		bytes += b.bytes
		for _, r := range b.Records {
			_ = w.changes.add(r) // Feed has refused kinds without a table
		}
	}
	err := s.writeBatches(ctx, move)
	if err == nil && w.interner.dict.state.version > s.Dictionary().state.version {
		err = s.Refresh(ctx)
	}
	if err == nil {
		w.changeFeed.publish(w.changeFeed.pending, move.To)
	}
	hasSkipped := err != nil && s.IsShared() && s.skipAppliedBatches(ctx, move.From)
	s.mu.Lock()
	defer s.mu.Unlock()
	wasFailing := s.err != nil
	s.err, s.oldest, s.inFlight = nil, time.Time{}, 0
	if err != nil {
		s.queue = append(taken, s.queue...)
		s.dropObsoleteBatches()
		if !hasSkipped {
			s.err = fmt.Errorf("the read model cannot be written: %w", err)
			retry.Reset(retryDelay)
			if !wasFailing && ctx.Err() == nil {
				s.log.Warn("Cannot write the read model. Searches wait until a retry succeeds.", "error", err)
			}
		}
		return hasSkipped
	}
	if wasFailing {
		s.log.Info("The read model is writable again.")
	}
	s.rows.Add(int64(w.changes.count))
	s.queueBytes -= bytes
	s.lastCommitAt = time.Now()
	s.advance(move.To)
	s.scheduleCheckpoint(int64(w.changes.count))
	return true
}

// advance records committed positions and wakes the callers of Wait and Feed. The caller must hold s.mu.
func (s *Store) advance(positions Positions) {
	for partition, position := range positions {
		if !s.isWriterOf(partition) || position < s.projected[partition] {
			continue
		}
		s.projected[partition], s.fed[partition] = position, max(position, s.fed[partition])
		if mark := s.waitMarks[partition]; mark != nil {
			mark.Advance(position)
		}
	}
	if s.IsShared() {
		s.dropObsoleteBatches()
	}
	s.notifyChanged()
	s.space.Broadcast()
}

// notifyChanged closes the channel that Changed has returned. The caller must hold s.mu.
func (s *Store) notifyChanged() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// DisableBackpressure stops Feed from blocking on a full queue. Shutdown needs it, because a partition could otherwise
// wait forever for a database that cannot be written.
func (s *Store) DisableBackpressure() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noBackpressure = true
	s.space.Broadcast()
}

// Close writes the queued batches, makes them durable and closes the database. If it fails, the batches can still be
// replayed from the partitions' logs. A shared store stops writing after closeTimeout.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	s.space.Broadcast()
	s.mu.Unlock()
	defer time.AfterFunc(closeTimeout, s.abortWrites).Stop()
	s.background.Stop()
	s.background.Wait()
	s.checkpoints.group.Wait()
	s.mu.Lock()
	err := s.err
	s.notifyChanged()
	s.mu.Unlock()
	for partition := range s.Positions() {
		s.Release(partition)
	}
	if err == nil {
		err = s.finalCheckpoint(context.Background())
	}
	if closing := s.closeDatabase(); err == nil {
		err = closing
	}
	return err
}
