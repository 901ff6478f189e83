package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// openStores opens the journal and the read model, verifies that they belong together, and replays missing batches.
func (c *Cluster) openStores() (err error) {
	dir := ""
	if c.o.Dir != "" {
		dir = filepath.Join(c.o.Dir, "journal")
	}
	if c.journal, err = journal.Open(journal.Options{Dir: dir, FS: c.o.FS, Logger: c.o.Logger, Replicated: c.nodes != nil}); err != nil {
		return err
	}
	id, err := c.journal.EnsureIdentity(c.o.Partitions)
	if err != nil {
		return err
	}
	if id.Partitions != c.o.Partitions { // routing depends on the partition count
		return fmt.Errorf("the data directory was made with %d partitions, but %d were asked for; the number cannot be changed: start with --partitions %d",
			id.Partitions, c.o.Partitions, id.Partitions)
	}
	if id, err = c.branch(id); err != nil {
		return err
	}
	c.id = id.Cluster
	if err := c.openReadModel(id); err != nil {
		return err
	}
	again := c.o.RebuildSearch
	for n := int32(1); n <= c.o.Partitions; n++ {
		lacks, err := c.lacks(n)
		if err != nil {
			return err
		}
		again = again || lacks
	}
	if again && !c.o.RebuildSearch && c.nodes != nil && !c.nodes.begins(founding) {
		if err := c.nodes.mend(); err != nil {
			return err
		}
	}
	if again {
		if err := c.rebuild(); err != nil {
			return err
		}
	}
	for n := int32(1); n <= c.o.Partitions; n++ {
		err := c.journal.Read(n, c.store.Position(n)+1, func(e journal.Entry) error {
			return c.store.Feed(projection.Batch{Partition: n, Position: e.Position, Records: e.Records})
		})
		if err != nil {
			return fmt.Errorf("catch up the read model: %w", err)
		}
	}
	return nil
}

// forkIdentity assigns a new cluster id after a restore or a forced rebuild, where history diverges from other copies.
// This prevents combining a journal and a read model whose keys mean different things.
func (c *Cluster) branch(id journal.Identity) (journal.Identity, error) {
	if c.o.Dir == "" {
		return id, nil
	}
	left, _ := filepath.Glob(filepath.Join(c.o.Dir, copiesFolders+"*")) // left by interrupted backups
	for _, dir := range left {
		_ = os.RemoveAll(dir)
	}
	marker := filepath.Join(c.o.Dir, backup.ManifestFile)
	if _, err := os.Stat(marker); err != nil && !c.o.RebuildSearch || id.PreviousCluster != "" {
		return id, nil
	}
	id, err := c.journal.BeginIDChange(id)
	if err != nil {
		return id, err
	}
	for _, file := range []string{filepath.Join(c.o.Dir, backup.SumsFile), marker} { // remove the marker last
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return id, fmt.Errorf("cannot write to the data directory: %w", err)
		}
	}
	return id, nil
}
