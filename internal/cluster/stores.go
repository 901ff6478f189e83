package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// storeOpener opens and recovers the stores of a single node.
type storeOpener struct{ *Cluster }

// openStores opens the journal and the read model, verifies that they belong together, and replays missing batches.
func (c storeOpener) openStores() (err error) {
	dir := ""
	if c.opts.Dir != "" {
		dir = filepath.Join(c.opts.Dir, "journal")
	}
	if c.journal, err = journal.Open(journal.Options{
		Dir:    dir,
		FS:     c.opts.FS,
		Logger: c.opts.Logger,
	}); err != nil {
		return err
	}
	id, err := c.journal.EnsureIdentity(max(1, c.opts.Partitions))
	if err != nil {
		return err
	}
	c.opts.Partitions = cmp.Or(c.opts.Partitions, id.Partitions)
	if id.Partitions != c.opts.Partitions { // routing depends on the partition count
		return fmt.Errorf("the data directory was made with %d partitions, but the setting is %d; the number cannot be "+
			"changed: start with --partitions %d",
			id.Partitions, c.opts.Partitions, id.Partitions)
	}
	if id, err = c.forkIdentity(id); err != nil {
		return err
	}
	c.id = id.Cluster
	if err := c.openReadModel(id); err != nil {
		return err
	}
	needsRebuild := c.opts.RebuildSearch
	for n := int32(1); n <= c.opts.Partitions; n++ {
		lacks, err := c.hasReadModelGap(n)
		if err != nil {
			return err
		}
		needsRebuild = needsRebuild || lacks
	}
	if needsRebuild {
		if err := c.rebuildReadModel(); err != nil {
			return err
		}
	}
	for n := int32(1); n <= c.opts.Partitions; n++ {
		err := c.journal.Read(n, c.store.Position(n)+1, func(e journal.Entry) error {
			return c.store.Feed(projection.Batch{Partition: n, Position: e.Position, Records: e.Records})
		})
		if err != nil {
			return fmt.Errorf("catch up the read model: %w", err)
		}
	}
	return nil
}

// closeStores closes the stores that are open.
func (c storeOpener) closeStores() (err error) {
	if c.store != nil {
		err = c.store.Close()
	}
	if c.journal != nil {
		err = errors.Join(err, c.journal.Close())
	}
	return err
}

// forkIdentity assigns a new cluster id after a restore or a forced rebuild, where history diverges from other copies.
// This prevents combining a journal and a read model whose keys mean different things.
func (c storeOpener) forkIdentity(id journal.Identity) (journal.Identity, error) {
	if c.opts.Dir == "" {
		return id, nil
	}
	left, _ := filepath.Glob(filepath.Join(c.opts.Dir, stagingDirPrefix+"*")) // left by interrupted backups
	for _, dir := range left {
		_ = os.RemoveAll(dir)
	}
	marker := filepath.Join(c.opts.Dir, backup.ManifestFile)
	if _, err := os.Stat(marker); err != nil && !c.opts.RebuildSearch || id.PreviousCluster != "" {
		return id, nil
	}
	id, err := c.journal.BeginIDChange(id)
	if err != nil {
		return id, err
	}
	for _, file := range []string{filepath.Join(c.opts.Dir, backup.SumsFile), marker} { // remove the marker last
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return id, fmt.Errorf("cannot write to the data directory: %w", err)
		}
	}
	return id, nil
}
