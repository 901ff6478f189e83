package journal

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

// Errors of Batch.Wait for a cache. After either, all later batches of the cache fail too.
var (
	// ErrFenced means that the batch is not in the log and never will be.
	ErrFenced = errors.New("this node no longer leads the partition")
	// ErrOutcomeUnknown means that the batch may or may not be in the log.
	ErrOutcomeUnknown = errors.New("the database did not confirm the write")
)

const (
	maxAppendBytes   = 32 << 20 // no further partition is added to a statement of this size
	appendRetryDelay = 100 * time.Millisecond
	// The time limit doubles with each attempt, so that a lost packet costs little and a slow database still succeeds.
	minAppendTimeout = 2 * time.Second
	maxAppendTimeout = 30 * time.Second
)

// After a statement for at least busyPartitions partitions, the next starts no sooner than busyInterval. Most of the
// database's CPU time is per statement, so under load a fast database gets fewer and larger ones.
const (
	busyPartitions = 3
	busyInterval   = 4 * time.Millisecond
)

// Appender commits the batches of all partitions that a node leads, with one statement at a time. Its queue is bounded
// because each partition has only a few unconfirmed batches.
type Appender struct {
	log        Log
	background *service.Group
	wake       chan struct{}
	failure    atomic.Pointer[error]

	mu       sync.Mutex
	ready    []*logWriter // writers with queued batches, oldest first
	isClosed bool
}

// logWriter is one partition's queue in an Appender.
type logWriter struct {
	appender  *Appender
	partition int32
	head      RowID // last committed row; owned by the appender's goroutine

	// Guarded by the appender's mutex.
	queued   queuedBatches
	isFenced bool
}

// queuedBatches are consecutive batches and the channels for their results.
type queuedBatches struct {
	batches rowContent
	results []chan error
	bytes   int
}

func (q *queuedBatches) finish(err error) {
	for _, result := range q.results {
		result <- err
	}
	*q = queuedBatches{}
}

// NewAppender starts an appender. The caller must close it.
func NewAppender(log Log) *Appender {
	a := &Appender{log: log, background: service.NewGroup(), wake: make(chan struct{}, 1)}
	a.background.Go(a.run)
	return a
}

// Err returns the error of a statement that has failed repeatedly and is still being retried, or nil.
func (a *Appender) Err() error {
	if err := a.failure.Load(); err != nil {
		return *err
	}
	return nil
}

// Close fails all unconfirmed and future batches.
func (a *Appender) Close() {
	a.background.Stop()
	a.background.Wait()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.isClosed = true
	for _, w := range a.ready {
		w.queued.finish(ErrFenced)
	}
}

// enqueue returns the channel that receives the result of the batch.
func (w *logWriter) enqueue(b loggedBatch) <-chan error {
	a, result := w.appender, make(chan error, 1)
	a.mu.Lock()
	defer a.mu.Unlock()
	if w.isFenced || a.isClosed {
		result <- ErrFenced
		return result
	}
	q := &w.queued
	if len(q.batches) == 0 {
		a.ready = append(a.ready, w)
	}
	q.batches, q.results = append(q.batches, b), append(q.results, result)
	q.bytes += len(b.entry) + len(b.writes)
	service.Signal(a.wake)
	return result
}

func (a *Appender) run() {
	for !a.background.IsStopping() {
		if writers, taken := a.dequeue(); len(writers) > 0 {
			startedAt := time.Now()
			a.commit(writers, taken)
			if len(writers) >= busyPartitions {
				time.Sleep(busyInterval - time.Since(startedAt))
			}
			continue
		}
		select {
		case <-a.wake:
		case <-a.background.Stopping():
		}
	}
}

// dequeue removes the batches for one statement. taken[i] belongs to writers[i].
func (a *Appender) dequeue() (writers []*logWriter, taken []queuedBatches) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for bytes := 0; len(a.ready) > 0 && bytes < maxAppendBytes; a.ready = a.ready[1:] {
		if w := a.ready[0]; !w.isFenced {
			writers, taken = append(writers, w), append(taken, w.queued)
			bytes += w.queued.bytes
			w.queued = queuedBatches{}
		}
	}
	return writers, taken
}

// commit appends one row per writer and reports the results.
func (a *Appender) commit(writers []*logWriter, taken []queuedBatches) {
	rows := make([]Row, len(writers))
	for i, w := range writers {
		rows[i] = newRow(w.partition, w.head, w.head.Writer, taken[i].batches)
	}
	fenced, wasAmbiguous, err := a.appendUntilSettled(rows)
	failure := ErrFenced
	if wasAmbiguous { // an earlier attempt may have committed before the takeover
		failure = ErrOutcomeUnknown
	}
	for i, w := range writers {
		if err == nil && !slices.Contains(fenced, w.partition) {
			w.head = rows[i].RowID
			taken[i].finish(nil)
			continue
		}
		taken[i].finish(failure)
		a.mu.Lock()
		w.isFenced = true
		w.queued.finish(ErrFenced)
		a.mu.Unlock()
	}
}

// appendUntilSettled sends the same rows until the database responds, the session ends or the appender closes.
func (a *Appender) appendUntilSettled(rows []Row) (fenced []int32, wasAmbiguous bool, _ error) {
	defer a.failure.Store(nil)
	for timeout := minAppendTimeout; ; timeout = min(2*timeout, maxAppendTimeout) {
		ctx, cancel := context.WithTimeout(a.background.Context(), timeout)
		fenced, err := a.log.Append(ctx, rows)
		cancel()
		if err == nil || errors.Is(err, ErrSessionEnded) {
			return fenced, wasAmbiguous, err
		}
		if wasAmbiguous {
			a.failure.Store(&err)
		}
		wasAmbiguous = true
		if !service.Sleep(a.background.Context(), appendRetryDelay) {
			return nil, true, err
		}
	}
}
