package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// openReadModel opens the read model. With RebuildSearch, a corrupt one or one of another cluster is renamed and
// replaced.
func (c storeOpener) openReadModel(id journal.Identity) (err error) {
	o := projection.Options{
		Dir:             c.opts.Dir,
		Cluster:         id.Cluster,
		PreviousCluster: id.PreviousCluster,
		Logger:          c.opts.Logger,
	}
	c.store, err = projection.Open(o)
	if err == nil && c.opts.RebuildSearch {
		if err = c.store.Check(context.Background()); err != nil {
			_ = c.store.Close() // the check's error takes precedence
		}
	}
	if c.opts.RebuildSearch && (errors.Is(err, projection.ErrForeign) || errors.Is(err, projection.ErrDamaged)) {
		name, renameErr := projection.Quarantine(c.opts.Dir)
		if renameErr != nil {
			return renameErr
		}
		c.opts.Logger.Warn("the read model is unusable and was renamed; finished instances remain only in that file", "file",
			name, "reason", err)
		c.store, err = projection.Open(o)
	}
	if err != nil {
		return fmt.Errorf("open the read model: %w", err)
	}
	if id.PreviousCluster != "" {
		return c.journal.FinishIDChange()
	}
	return nil
}

// hasReadModelGap reports whether the read model lacks batches of partition n that were trimmed. A read model that is
// ahead of the journal is an error, because it would skip new batches as duplicates.
func (c storeOpener) hasReadModelGap(n int32) (bool, error) {
	var done int64
	if err := c.journal.View(n, func(tx *state.Tx) { done = tx.Meta().Position }); err != nil {
		return false, err
	}
	seen := c.store.Position(n)
	if seen > done && !c.opts.RebuildSearch {
		return false, fmt.Errorf("the journal is older than the read model beside it: partition %d has done %d batches, "+
			"and the read model has seen %d; "+
			"restore the whole data directory from one backup, or start with --reindex to continue from the journal and "+
			"discard later history", n, done, seen)
	}
	first, err := c.journal.First(n)
	return seen < done && (first == 0 || first > seen+1), err
}

// rebuildReadModel recreates the read model from the engine state. The partitions must not be running.
func (c storeOpener) rebuildReadModel() error {
	reason := "missing batches were trimmed from the journal"
	if c.opts.RebuildSearch {
		reason = "requested"
	}
	c.opts.Logger.Warn("rebuilding the read model; searches and commands wait until it is done", "reason", reason)
	var partitions []projection.Partition
	var batches int64
	for n := int32(1); n <= c.opts.Partitions; n++ {
		var meta state.Meta
		if err := c.journal.View(n, func(tx *state.Tx) { meta = tx.Meta() }); err != nil {
			return err
		}
		batches += max(0, meta.Position-c.store.Position(n))
		partitions = append(partitions, projection.Partition{
			Number:    n,
			Position:  meta.Position,
			LastKey:   engine.Key(n, meta.LastKey),
			EmitState: func(emit func([]record.Record) error) error { return c.reemit(n, emit) },
		})
	}
	done, err := c.store.Rebuild(context.Background(), partitions)
	if err != nil {
		return err
	}
	c.opts.Logger.Warn(
		"rebuilt the read model; the history of instances and elements that finished in the missing batches is lost",
		"records", done.Records, "unseenBatches", batches, "instancesGone", done.Deleted)
	return nil
}

// reemit emits records for all live entities of partition n, in chunks.
func (c storeOpener) reemit(n int32, emit func([]record.Record) error) (err error) {
	failed := c.journal.View(n, func(tx *state.Tx) {
		err = commands.NewEngine(engine.Options{Partition: n, Partitions: c.opts.Partitions}).Reemit(tx, emit)
	})
	return errors.Join(failed, err)
}
