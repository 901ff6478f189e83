package projection

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/watermark"
)

// ErrClosed is returned by Feed, Wait and DeleteExpired after Close.
var ErrClosed = errors.New("the read model is closed")

// Options configures a Store. Zero values select the defaults.
type Options struct {
	Backend         Backend       // a database shared with other nodes; default: SQLite in Dir
	Dir             string        // the directory of read.db; default: a temporary one that Close removes
	Cluster         string        // the cluster ID that the database must have; empty skips the check
	PreviousCluster string        // an earlier cluster ID that is accepted and replaced
	CacheBytes      int64         // the total page cache of all connections; default 64 MiB
	QueueBytes      int64         // the approximate queue size at which Feed blocks; default 64 MiB
	Linger          time.Duration // the longest delay for coalescing writes; default 500 ms; negative for none
	Logger          *slog.Logger  // nil discards the log
}

// Batch holds the records of one durable write of a partition. A partition's positions increase by 1 per batch.
type Batch struct {
	Partition int32
	Position  int64
	Records   []record.Record
}

// Store is the read model of one node.
type Store struct {
	file      string
	temporary *tempDir // nil for a persistent store
	linger    time.Duration
	log       *slog.Logger
	db        *sql.DB // two connections: the writer's and the checkpoint's
	readers   *sql.DB
	slots     connectionSlots
	writer    *writer
	dict      atomic.Pointer[Dictionary]
	watchers  atomic.Int64

	writeContext        context.Context // only that of a shared store can be canceled
	abortWrites         context.CancelFunc
	lastAttemptDuration time.Duration // of the last writeBatches call; only the writer goroutine uses it

	metadata      *sql.DB       // nil unless the store is shared
	committed     interner      // the readers' copy of a shared dictionary
	committedLock chan struct{} // guards committed
	unresolved    atomic.Int64

	mu             sync.Mutex
	space          *sync.Cond // signaled when the queue shrinks
	acquired       map[int32]acquisition
	queue          []queuedBatch
	queueBytes     int64
	queueLimit     int64
	bytesFed       int64     // bytes of all records queued since the store was opened
	fed            Positions // last position queued
	projected      Positions // last position committed
	durable        Positions
	changed        chan struct{} // closed when projected moves
	waiting        int           // the number of callers blocked in Wait
	lastWaitAt     time.Time     // when Wait last blocked
	isLingering    bool          // the writer is in awaitMoreBatches
	lingerEndedAt  time.Time     // when awaitMoreBatches last returned
	lastWriteTime  time.Duration // of the last transaction; only the writer goroutine uses it
	oldest         time.Time     // when the oldest batch in flight was fed; zero if there is none
	attemptBeganAt time.Time     // when the batches in flight were dequeued
	lastCommitAt   time.Time
	inFlight       int
	err            error
	damage         error // corruption that a query detected
	closed         bool
	noBackpressure bool // Feed no longer blocks

	wake       chan struct{}   // a batch was queued
	flushNow   chan struct{}   // a caller is blocked in Wait
	catchUp    chan []int64    // the definitions whose rollups a reader needs
	tasks      chan writerTask // run between transactions
	background *service.Group
	waitMarks  map[int32]*watermark.Mark[int64] // committed position per partition, for Wait; guarded by mu
	stopped    chan struct{}

	checkpoints checkpointer
	rows        atomic.Int64 // written since the store was opened
}

type queuedBatch struct {
	Batch
	at          time.Time
	bytes       int64
	acquisition acquisition // nil unless the store is shared
}

// writerTask is a function that needs exclusive use of the writer's connection.
type writerTask struct {
	ctx  context.Context
	do   func(context.Context, *writer) error
	done chan error
}

// Open opens or creates the read model and starts its writer goroutine.
func Open(opts Options) (*Store, error) {
	s := &Store{
		fed: Positions{}, projected: Positions{}, durable: Positions{},
		changed: make(chan struct{}), wake: make(chan struct{}, 1), flushNow: make(chan struct{}, 1),
		tasks: make(chan writerTask), catchUp: make(chan []int64, maxCatchUpRequests), background: service.NewGroup(),
		waitMarks: map[int32]*watermark.Mark[int64]{}, stopped: make(chan struct{}),
		queueLimit: opts.QueueBytes, linger: opts.Linger, slots: newConnectionSlots(),
		acquired: map[int32]acquisition{}, committedLock: make(chan struct{}, 1),
		writeContext: context.Background(), abortWrites: func() {},
	}
	s.space = sync.NewCond(&s.mu)
	if s.queueLimit <= 0 {
		s.queueLimit = 64 << 20
	}
	if s.linger == 0 {
		s.linger = 500 * time.Millisecond
	}
	if opts.CacheBytes <= 0 {
		opts.CacheBytes = 64 << 20
	}
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.DiscardHandler)
	}
	s.log = opts.Logger
	var err error
	if opts.Backend != nil {
		err = s.openShared(opts.Backend)
	} else {
		err = s.openFile(context.Background(), opts)
	}
	if err != nil {
		return nil, errors.Join(s.Diagnose(err), s.closeDatabase())
	}
	s.background.Go(s.run)
	return s, nil
}

func (s *Store) openFile(ctx context.Context, opts Options) error {
	dir := opts.Dir
	if dir == "" {
		temp, err := createTempDir()
		if err != nil {
			return err
		}
		s.temporary, dir = temp, temp.path
	}
	s.file = filepath.Join(dir, "read.db")
	kib := opts.CacheBytes / 1024
	err := createPrivateFile(s.file)
	if err != nil {
		return err
	}
	s.db, err = sqlite.OpenReadWrite(ctx, s.file, kib/2, s.temporary == nil)
	if err != nil {
		return fmt.Errorf("cannot open the read model %s: %w", s.file, err)
	}
	s.db.SetMaxIdleConns(2)
	conn, err := s.db.Conn(ctx)
	if err != nil {
		return fmt.Errorf("cannot open the read model %s: %w", s.file, err)
	}
	if err := migrate(ctx, conn, s.file, opts.Logger); err != nil {
		return errors.Join(err, conn.Close())
	}
	if opts.Cluster != "" {
		if err := claimForCluster(ctx, conn, opts.Cluster, opts.PreviousCluster); err != nil {
			return errors.Join(err, conn.Close())
		}
	}
	s.writer = newWriter(newSQLiteConn(conn), false)
	s.writer.beforeCommit = s.publishDictionary
	if err := s.writer.interner.load(ctx); err != nil {
		return err
	}
	if err := s.writer.counters.load(ctx, s.writer); err != nil {
		return err
	}
	s.publishDictionary()
	// Recovered transactions count as durable only after the next checkpoint has synced the WAL.
	if s.projected, err = readPositions(ctx, conn); err != nil {
		return fmt.Errorf("cannot read the read model's positions: %w", err)
	}
	s.fed = maps.Clone(s.projected)
	s.writer.changeFeed.reset(s.projected)
	s.checkpoints.wal = s.file + sqlite.WALSuffix
	s.readers, err = sqlite.OpenReadOnly(s.file, kib/2/readConnections)
	if err != nil {
		return fmt.Errorf("cannot open the read model %s for reading: %w", s.file, err)
	}
	s.readers.SetMaxOpenConns(readConnections)
	s.readers.SetMaxIdleConns(readConnections)
	return nil
}

// Readers returns the pool of read-only connections. Call AcquireSlot before using it.
func (s *Store) Readers() *sql.DB { return s.readers }

// Dictionary returns the current dictionary, which resolves the numbers in all rows read before the call.
func (s *Store) Dictionary() *Dictionary { return s.dict.Load() }

// publishDictionary makes the writer's dictionary visible to readers. It must run before the commit.
func (s *Store) publishDictionary() {
	n := s.writer.interner.dict
	s.dict.Store(&n)
}

// Position returns a partition's last committed position, or 0.
func (s *Store) Position(partition int32) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.projected[partition]
}

// Durable returns the position up to which the read model no longer needs a partition's log.
func (s *Store) Durable(partition int32) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.IsShared() {
		return s.projected[partition]
	}
	return s.durable[partition]
}

// Err returns the current write or checkpoint error, or detected corruption. Failed writes are retried automatically.
func (s *Store) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(s.err, s.checkpoints.err, s.damage)
}

// Lag returns the age of the oldest uncommitted batch, excluding the deliberate delay of Options.Linger. It returns 0
// if there is no such batch.
func (s *Store) Lag() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.err != nil && len(s.queue) > 0:
		return time.Since(s.queue[0].at)
	case !s.oldest.IsZero():
		return time.Since(laterTime(s.oldest, s.lingerEndedAt))
	case len(s.queue) > 0 && !s.isLingering:
		return time.Since(laterTime(s.queue[0].at, s.lingerEndedAt))
	}
	return 0
}

func laterTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// Pending returns the number and approximate size of the uncommitted batches.
func (s *Store) Pending() (batches int, bytes int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.queue) + s.inFlight, s.queueBytes
}

// BytesFed returns the approximate size of all records fed since Open.
func (s *Store) BytesFed() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.bytesFed
}

// Rows returns the number of records written since Open.
func (s *Store) Rows() int64 { return s.rows.Load() }

// closeDatabase closes the connections and removes a temporary directory.
func (s *Store) closeDatabase() error {
	s.abortWrites()
	var errs []error
	for _, db := range []*sql.DB{s.readers, s.metadata} {
		if db != nil {
			errs = append(errs, db.Close())
		}
	}
	if s.writer != nil {
		errs = append(errs, s.writer.db.Close())
	}
	if s.db != nil {
		errs = append(errs, s.db.Close())
	}
	if s.temporary != nil {
		errs = append(errs, s.temporary.remove())
	}
	return errors.Join(errs...)
}
