package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// follower keeps a replica of partition 1 on every node, from which the node reads identity data, the clock and the
// routing. The leader of partition 1 has one too, so that these reads see only committed batches.
type follower struct {
	m        *member
	catchUps *service.Coalescer[none]
	replica  atomic.Pointer[replica.Replica] // nil until loaded
	position atomic.Int64                    // -1 until loaded
	failure  errorState

	currentAt atomic.Pointer[time.Time] // when the replica was last known to be at the head
	changes   atomic.Int64              // counts the changes of identity data, the clock and the routing
	meta      state.Meta                // owned by catchUp
}

func newFollower(m *member) *follower {
	f := &follower{m: m}
	f.position.Store(-1)
	f.currentAt.Store(&time.Time{})
	f.catchUps = service.NewCoalescer(m.background, func(ctx context.Context) (none, error) {
		err := f.catchUp(ctx)
		f.failure.set(err)
		return none{}, err
	})
	return f
}

// Err returns an error if the replica may be more than a lease behind, which bounds the use of a revoked permission.
func (f *follower) Err() error {
	if time.Since(*f.currentAt.Load()) < f.m.opts.Lease {
		return nil
	}
	return cmp.Or(f.failure.Err(), errors.New("this node is catching up with the cluster"))
}

// observe starts to catch up if the replica is behind a head that was just read.
func (f *follower) observe(head int64) {
	if f.position.Load() < head {
		f.catchUps.Trigger()
		return
	}
	f.currentAt.Store(new(time.Now()))
}

// waitFor blocks until the replica has reached a committed position.
func (f *follower) waitFor(ctx context.Context, position int64) (err error) {
	if f.position.Load() < position {
		_, err = f.catchUps.Do(ctx)
	}
	return err
}

// catchUp replays the log. It loads a new replica at first, and if the leader has trimmed rows that this one needs.
func (f *follower) catchUp(ctx context.Context) error {
	if r := f.replica.Load(); r != nil {
		if err := f.replay(ctx, r, false); !errors.Is(err, journal.ErrLogGap) {
			return err
		}
	}
	r, err := f.m.loadReplica(ctx, 1)
	if err != nil {
		return err
	}
	if old := f.replica.Swap(r); old != nil {
		err = old.Close()
	}
	return errors.Join(err, f.replay(ctx, r, true))
}

func (f *follower) replay(ctx context.Context, r *replica.Replica, isNew bool) error {
	ctx, cancel := context.WithTimeout(ctx, 2*f.m.opts.Lease)
	defer cancel()
	startedAt := time.Now()
	replayed, err := r.CatchUp(ctx)
	replayed.IsIncomplete = replayed.IsIncomplete || isNew
	readErr := r.View(func(tx *state.Tx) { f.publish(tx, replayed) })
	if err = errors.Join(err, readErr); readErr != nil {
		f.m.end(fmt.Errorf("%w: cannot follow partition 1: %w", journal.ErrSessionEnded, err))
	}
	if err == nil {
		f.position.Store(r.Head().Last)
		f.currentAt.Store(&startedAt)
	}
	return err
}

// publish updates what the node keeps of partition 1 in memory.
func (f *follower) publish(tx *state.Tx, replayed journal.Replayed) {
	c, meta := f.m.c, tx.Meta()
	directory := updateDirectory(c.Directory(), tx, replayed)
	changesIdentity := c.directory.Swap(directory) != directory
	c.routing.Store(new(cmp.Or(meta.Routing, f.m.initialRouting())))
	if changesIdentity || meta.Clock != f.meta.Clock || meta.ClockPinned != f.meta.ClockPinned ||
		meta.Routing != f.meta.Routing {
		f.changes.Add(1)
	}
	f.meta = meta
}

// updateDirectory applies the replayed changes to a directory, which may be nil, or else reads all of it from tx.
func updateDirectory(directory *identity.Directory, tx *state.Tx, replayed journal.Replayed) *identity.Directory {
	if directory == nil || replayed.IsIncomplete {
		return engine.ReadDirectory(tx)
	}
	var changes []identity.Change
	for _, row := range replayed.IdentityChanges {
		entry, err := identity.DecodeRow(row.ID, row.Value)
		if err != nil {
			return engine.ReadDirectory(tx) // reports the corruption
		}
		changes = append(changes, identity.Change{Entry: entry, Deleted: row.Deleted})
	}
	if len(changes) == 0 {
		return directory
	}
	return directory.With(changes...)
}

// initialRouting returns the routing of a partition whose log is still empty.
func (m *member) initialRouting() state.Routing { return state.NewRouting(2, m.c.PartitionCount()) }

// propagate calls execute, and then gives all nodes a moment to see what it has changed on partition 1. A caller can
// thus use a new permission at once, whichever node it reaches.
func (f *follower) propagate(ctx context.Context, execute func() (any, error)) (any, error) {
	before := f.changes.Load()
	response, err := execute()
	if err != nil {
		return nil, err
	}
	if _, err := f.catchUps.Do(ctx); err != nil || f.changes.Load() != before {
		f.m.refreshPeers(ctx)
	}
	return response, nil
}

func (f *follower) view(read func(*state.Tx)) error {
	for r := f.replica.Load(); r != nil; r = f.replica.Load() {
		if err := r.View(read); !errors.Is(err, replica.ErrClosed) || r == f.replica.Load() { // else it was just replaced
			return err
		}
	}
	return replica.ErrClosed
}

func (f *follower) close() error {
	if r := f.replica.Load(); r != nil {
		return r.Close()
	}
	return nil
}
