package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// PrepareImage converts a verified, temporary copy of a data directory to an image with the given number of partitions.
func PrepareImage(
	ctx context.Context, dir string, partitions int32, progress database.Progress,
) (image database.Image, err error) {
	image = database.Image{Dir: dir, Partitions: partitions}
	c := &Cluster{opts: Options{Dir: dir, Logger: slog.New(slog.DiscardHandler)}, background: service.NewGroup()}
	defer func() { err = errors.Join(err, storeOpener{c}.closeStores()) }()
	if err := (storeOpener{c}).openStores(); err != nil { // upgrades the formats and repairs the read model
		return image, err
	}
	existing := c.opts.Partitions
	if partitions < existing {
		return image, fmt.Errorf("the data has %d partitions, and partitions cannot be removed: "+
			"set --partitions to at least %[1]d", existing)
	}
	progress.Reportf("Redistributing messages and business ids", "from %d to %d partitions", existing, partitions)
	err = c.journal.Edit(func(kv state.KV) error {
		var all []*engine.Tx
		for n := int32(1); n <= partitions; n++ {
			e := commands.NewEngine(engine.Options{Partition: n, Partitions: existing})
			all = append(all, e.Begin(state.NewTx(kv, n), time.Now().UnixMilli()))
		}
		return engine.Repartition(all, existing)
	})
	for n := int32(1); n <= partitions && err == nil; n++ {
		progress.Reportf("Building snapshots", "partition %d of %d", n, partitions)
		err = errors.Join(ensureFirstBatch(c.journal, n), writeSnapshot(ctx, c.journal, n, image.SnapshotDir(n)), ctx.Err())
	}
	return image, err
}

// ensureFirstBatch writes an empty batch to a partition that has none. In a database, position 0 means an empty state.
func ensureFirstBatch(j *journal.Journal, partition int32) error {
	var meta state.Meta
	if err := j.View(partition, func(tx *state.Tx) { meta = tx.Meta() }); err != nil || meta.Position > 0 {
		return err
	}
	b := j.Begin()
	meta.Position = 1
	state.NewTx(b, partition).SetMeta(&meta)
	if err := b.Apply(partition, meta.Position, 0, nil); err != nil {
		return err
	}
	return b.Wait()
}

// writeSnapshot writes a checkpoint with only one partition's state to dir.
func writeSnapshot(ctx context.Context, from *journal.Journal, partition int32, dir string) error {
	cache, scratch := journal.NewBlockCache(), dir+"-scratch"
	defer cache.Close()
	to, err := journal.Open(journal.Options{Dir: scratch, SharedCache: cache})
	if err != nil {
		return err
	}
	if err = from.CopyState(ctx, partition, to); err == nil {
		err = to.Checkpoint(dir)
	}
	return errors.Join(err, to.Close(), os.RemoveAll(scratch))
}
