// Package replica maintains a node's disposable copy of a partition whose log and snapshots are in a database.
//
// Load downloads the newest snapshot and replays the log after it. CatchUp keeps following the log. TakeOver appends an
// opening row, which fences the previous leader, and from then on the replica's batches go to the log. The leader calls
// Snapshot from time to time, which bounds the next replay and allows trimming.
package replica

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// ErrClosed is returned by View after Close.
var ErrClosed = errors.New("the local copy of the partition is closed")

// Options configures a Replica. All fields are required.
type Options struct {
	Partition int32
	Dir       string // existing directory in which the replica creates its subdirectories
	Log       journal.Log
	Snapshots SnapshotStore
	Cache     *journal.BlockCache
	Logger    *slog.Logger
}

// Replica is a local copy of a partition's state. Only View and DiskBytes may be called concurrently with other
// methods.
type Replica struct {
	opts     Options
	dir      string
	journal  *journal.Journal
	head     journal.RowID // last row that was replayed; before the first, only Last is set
	lastTime int64         // execution time of the last replayed batch

	uploaded        map[string]File // files of the last snapshot that this replica loaded or published, by name
	bytesAtSnapshot int64           // value of journal.WrittenBytes at that snapshot

	mu       sync.RWMutex // read-locked while another goroutine uses the journal
	isClosed bool
}

// Load builds a replica from the database. If the newest snapshot is corrupt, it uses the previous one, or the whole
// log if that is still complete. The caller must close the replica.
func Load(ctx context.Context, o Options) (*Replica, error) {
	snapshots, err := o.Snapshots.List(ctx, o.Partition)
	if err != nil {
		return nil, err
	}
	var failures error
	for _, snapshot := range append(snapshots, Snapshot{}) {
		r := &Replica{opts: o}
		if err = r.load(ctx, snapshot); err == nil {
			return r, nil
		}
		if failures = errors.Join(failures, err, r.Close()); !errors.Is(err, ErrCorrupt) {
			break
		}
		o.Logger.Error("Skipping a corrupt snapshot.", "partition", o.Partition, "error", err)
	}
	return nil, fmt.Errorf("cannot load partition %d: %w", o.Partition, failures)
}

func (r *Replica) load(ctx context.Context, snapshot Snapshot) (err error) {
	if r.dir, err = os.MkdirTemp(r.opts.Dir, fmt.Sprintf("partition-%d-", r.opts.Partition)); err != nil {
		return err
	}
	if err := download(ctx, r.opts.Snapshots, snapshot, r.dir); err != nil {
		return err
	}
	r.journal, err = journal.Open(journal.Options{Dir: r.dir, SharedCache: r.opts.Cache, Logger: r.opts.Logger})
	if err != nil {
		return err
	}
	r.head.Last, r.uploaded = snapshot.Position, snapshot.immutableFiles()
	_, err = r.CatchUp(ctx)
	return err
}

// CatchUp replays the log up to its head. The result is valid even after an error. If the error wraps
// journal.ErrLogGap, the replica has fallen too far behind and must be loaded again.
func (r *Replica) CatchUp(ctx context.Context) (journal.Replayed, error) {
	result := journal.Replayed{Time: r.lastTime}
	for row, err := range r.opts.Log.Read(ctx, r.opts.Partition, r.head.Last) {
		if err == nil {
			err = r.journal.Replay(&row, r.head.Last, &result)
		}
		if err != nil {
			return result, err
		}
		r.head, r.lastTime = row.RowID, result.Time
	}
	return result, nil
}

// maxTakeOverAttempts bounds the race with a previous leader that is still appending.
const maxTakeOverAttempts = 50

// TakeOver makes the replica the writer of its partition. prepare may change the metadata in the opening row.
func (r *Replica) TakeOver(ctx context.Context, appender *journal.Appender, prepare func(*state.Meta)) error {
	for range maxTakeOverAttempts {
		if _, err := r.CatchUp(ctx); err != nil {
			return err
		}
		var meta state.Meta
		if err := r.View(func(tx *state.Tx) { meta = tx.Meta() }); err != nil {
			return err
		}
		prepare(&meta)
		row := r.journal.OpeningRow(r.opts.Partition, r.head, r.lastTime, meta)
		fenced, err := r.opts.Log.Append(ctx, []journal.Row{row}) // alone, because it may wait for a dead writer's lock
		if err != nil {
			return err
		}
		if len(fenced) == 0 {
			r.head = row.RowID
			r.journal.AppendTo(appender, &row)
			return r.journal.Replay(&row, row.Previous.Last, new(journal.Replayed))
		}
	}
	return fmt.Errorf("cannot take over partition %d, because another node keeps writing to it", r.opts.Partition)
}

// Head returns the last row that the replica has replayed. After TakeOver that is the opening row.
func (r *Replica) Head() journal.RowID { return r.head }

// LastTime returns the execution time of the last replayed batch in Unix milliseconds, or 0.
func (r *Replica) LastTime() int64 { return r.lastTime }

// Journal returns the store, which is valid until Close.
func (r *Replica) Journal() *journal.Journal { return r.journal }

// View calls read with the partition's state. On the leader it includes batches that are not committed yet.
func (r *Replica) View(read func(*state.Tx)) error {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.isClosed {
		return ErrClosed
	}
	return r.journal.View(r.opts.Partition, read)
}

// DiskBytes returns the size of the replica on disk.
func (r *Replica) DiskBytes() uint64 {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.isClosed {
		return 0
	}
	return r.journal.DiskBytes()
}

// Close deletes the replica.
func (r *Replica) Close() (err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.journal != nil && !r.isClosed {
		err = r.journal.Close()
	}
	r.isClosed = true
	return errors.Join(err, os.RemoveAll(r.dir))
}
