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

// Subdirectories for partially and completely downloaded snapshots.
const (
	arrivingFolder = "copy-arriving"
	arrivedFolder  = "copy"
)

// writeSnapshot archives the state and read model for another node. It excludes the Raft term, vote and log, because
// the receiver must keep its own.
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

// downloadSnapshot stores another node's snapshot in snapshotDir.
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
		if err != nil { // a partial download may be filling the disk
			err = errors.Join(err, os.RemoveAll(arriving))
		}
	}()
	n.c.o.Logger.Info("downloading a snapshot", "from", address)
	if _, err := backup.Unpack(from, arriving); err != nil {
		return fmt.Errorf("downloading a snapshot from %s: %w", address, err)
	}
	for _, file := range []string{backup.ManifestFile, backup.SumsFile} { // unlike a restore, keep the cluster id
		if err := os.Remove(filepath.Join(arriving, file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := writeDown(n.c.o.Dir, beginFile, joining); err != nil {
		return err
	}
	return os.Rename(arriving, arrived)
}

// installSnapshot replaces the stores with a downloaded snapshot, if there is one. An interrupted installation resumes
// at the next start.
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
		return fmt.Errorf("installing the snapshot in %s: %w", arrived, err)
	}
	return os.Remove(arrived)
}

// repairFromPeer downloads a snapshot to replace an incomplete read model without losing history. It returns ErrReopen
// on success and nil if there are no peers.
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
			n.c.o.Logger.Warn("the read model is incomplete; waiting for a snapshot from another node; "+
				"use --reindex to continue without the missing history", "missing", missing)
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-ctx.Done():
			return ErrEndedEarly
		}
	}
}
