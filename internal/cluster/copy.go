package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

// The folders in which a copy of the data comes, and lies once it is whole.
const (
	arrivingFolder = "copy-arriving"
	arrivedFolder  = "copy"
)

// copyTo writes state and read model as they are at one moment, for another node. Term, vote and log stay here: a copy must not make a node
// forget what it promised.
func (c *Cluster) copyTo(ctx context.Context, w io.Writer) error {
	if c.nodes == nil || c.nodes.log.Load() == nil {
		return errors.New("this node has no data yet")
	}
	dir, err := c.snapshots.layOut(ctx, false)
	if err != nil {
		return err
	}
	return c.snapshots.pack(w, dir)
}

// fetch lays a copy of another node's data beside this one's.
func (n *nodes) fetch(ctx context.Context, address string) (err error) {
	arriving, arrived := filepath.Join(n.c.o.Dir, arrivingFolder), filepath.Join(n.c.o.Dir, arrivedFolder)
	if err := errors.Join(os.RemoveAll(arriving), os.RemoveAll(arrived), os.Mkdir(arriving, 0o700)); err != nil {
		return err
	}
	from, err := n.peer.Fetch(ctx, address)
	if err != nil {
		return err
	}
	defer from.Close()
	defer func() {
		if err != nil { // half of it may be what fills the disk
			err = errors.Join(err, os.RemoveAll(arriving))
		}
	}()
	n.c.o.Logger.Info("A copy of the cluster's data is fetched.", "from", address)
	if _, err := backup.Unpack(from, arriving); err != nil {
		return fmt.Errorf("the copy of %s did not arrive: %w", address, err)
	}
	for _, file := range []string{backup.ManifestFile, backup.SumsFile} { // it is the same cluster, and not one that goes another way from here
		if err := os.Remove(filepath.Join(arriving, file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := writeDown(n.c.o.Dir, beginFile, joining); err != nil {
		return err
	}
	return os.Rename(arriving, arrived)
}

// takeUpCopy puts a copy that has arrived in the place of what is there. What is cut short is done again at the next start.
func takeUpCopy(dir string) error {
	arrived := filepath.Join(dir, arrivedFolder)
	files, err := os.ReadDir(arrived)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, file := range files {
		if err != nil {
			break
		}
		own := filepath.Join(dir, file.Name())
		err = os.RemoveAll(own)
		if err == nil && file.Name() == "read.db" {
			err = errors.Join(os.RemoveAll(own+"-wal"), os.RemoveAll(own+"-shm"))
		}
		if err == nil {
			err = os.Rename(filepath.Join(arrived, file.Name()), own)
		}
	}
	if err != nil {
		return fmt.Errorf("the copy of the cluster's data in %s cannot be taken up: %w", arrived, err)
	}
	return os.Remove(arrived)
}

// mend fetches a copy of another node's data where this one's read model lacks what its journal has forgotten, such as what had finished: the others
// still know it. ErrReopen says that it has come; nil: there are no others.
func (n *nodes) mend() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-n.o.Quit:
			cancel()
		case <-ctx.Done():
		}
	}()
	for said := false; ; said = true {
		others, missing := n.look(ctx)
		if len(others)+len(missing) == 0 {
			return nil
		}
		for _, other := range others {
			if other.Standing == member && n.fetch(ctx, n.address(other.Node)) == nil {
				return ErrReopen
			}
		}
		if !said {
			n.c.o.Logger.Warn("The read model of this node lacks what its journal has forgotten. It waits for a node that can give it a copy; "+
				"--reindex goes on without what had finished.", "missing", missing)
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-ctx.Done():
			return ErrEndedEarly
		}
	}
}
