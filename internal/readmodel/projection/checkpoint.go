package projection

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// A checkpoint copies the write-ahead log (WAL) into the database file. It runs after checkpointInterval or after
// checkpointRows rows, whichever comes first. That is rare enough to copy a frequently written page only once, and
// frequent enough to keep the WAL small. A first pass runs concurrently with the writer and copies nearly everything. A
// short second pass between two transactions copies the rest, so that SQLite can restart the WAL.
const (
	checkpointInterval = 2 * time.Second
	checkpointRows     = 150_000
)

// checkpointer schedules background checkpoints. Store.mu guards its fields.
type checkpointer struct {
	wal     string
	timer   *time.Timer
	rows    int64
	running bool
	err     error // of the last background checkpoint
	group   sync.WaitGroup
}

// scheduleCheckpoint counts committed rows and starts or schedules a checkpoint. The caller must hold s.mu.
func (s *Store) scheduleCheckpoint(rows int64) {
	c := &s.checkpoints
	c.rows += rows
	switch {
	case s.closed || c.running || s.IsShared():
	case c.rows >= checkpointRows:
		s.beginCheckpoint()
	case c.timer == nil:
		c.timer = time.AfterFunc(checkpointInterval, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			if !s.closed && !c.running {
				s.beginCheckpoint()
			}
		})
	}
}

// beginCheckpoint starts a checkpoint in the background. The caller must hold s.mu.
func (s *Store) beginCheckpoint() {
	c := &s.checkpoints
	if c.timer != nil {
		c.timer.Stop()
		c.timer = nil
	}
	c.running, c.rows = true, 0
	c.group.Go(func() {
		err := s.Checkpoint(context.Background())
		s.mu.Lock()
		defer s.mu.Unlock()
		c.running = false
		if !errors.Is(err, ErrClosed) {
			c.err = err
		}
		if err != nil || c.rows > 0 { // there may be no further write that schedules the next checkpoint
			s.scheduleCheckpoint(0)
		}
	})
}

// Checkpoint makes all committed transactions durable and advances Durable. The store also calls it periodically.
func (s *Store) Checkpoint(ctx context.Context) error {
	if s.IsShared() {
		return nil // every commit is durable
	}
	s.mu.Lock()
	positions := maps.Clone(s.projected)
	s.mu.Unlock()
	if err := s.syncWAL(); err != nil {
		return fmt.Errorf("sync the read model's write-ahead log: %w", err)
	}
	s.mu.Lock()
	maps.Copy(s.durable, positions)
	s.mu.Unlock()
	if _, err := s.db.ExecContext(ctx, sqlite.Checkpoint); err != nil {
		return fmt.Errorf("checkpoint the read model: %w", err)
	}
	return s.withWriter(ctx, func(ctx context.Context, w *writer) error {
		return w.exec(ctx, sqlite.Checkpoint)
	})
}

// syncWAL makes all committed transactions durable. Each is either still in the WAL, or a checkpoint synced it to the
// database file before the WAL was restarted.
func (s *Store) syncWAL() error {
	if s.temporary != nil {
		return nil
	}
	f, err := os.OpenFile(s.checkpoints.wal, os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // nothing was written since the last clean shutdown
	}
	if err != nil {
		return err
	}
	err = f.Sync()
	return errors.Join(err, f.Close(), disk.SyncDir(filepath.Dir(s.file)))
}

// finalCheckpoint syncs and truncates the WAL. The writer goroutine must have exited.
func (s *Store) finalCheckpoint(ctx context.Context) error {
	if s.temporary != nil || s.IsShared() {
		return nil
	}
	if err := s.syncWAL(); err != nil {
		return err
	}
	s.mu.Lock()
	maps.Copy(s.durable, s.projected)
	s.mu.Unlock()
	return s.writer.exec(ctx, sqlite.CheckpointAndTruncate)
}

// withWriter runs do on the writer's connection, between two transactions.
func (s *Store) withWriter(ctx context.Context, do func(context.Context, *writer) error) error {
	j := writerTask{ctx: s.writeContext, do: do, done: make(chan error, 1)}
	if s.IsShared() { // the database may hang, so the caller and Close can interrupt the task
		var cancel context.CancelFunc
		j.ctx, cancel = s.background.WithStop(ctx)
		defer cancel()
	}
	select {
	case s.tasks <- j:
	case <-s.stopped:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
	return <-j.done
}
