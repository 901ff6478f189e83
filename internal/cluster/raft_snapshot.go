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
	partialSnapshotDir = "copy-arriving"
	snapshotDir        = "copy"
)

// writeSnapshot archives the state and read model for another node. It excludes the Raft term, vote and log, because
// the receiver must keep its own.
func (c *Cluster) writeSnapshot(ctx context.Context, w io.Writer) error {
	if c.raft == nil || c.raft.log.Load() == nil {
		return errors.New("this node has no data yet")
	}
	dir, err := c.snapshots.stage(ctx, false)
	if err != nil {
		return err
	}
	return c.snapshots.archive(w, dir)
}

// downloadSnapshot stores another node's snapshot in snapshotDir.
func (n *raftNode) downloadSnapshot(ctx context.Context, address string) (err error) {
	arriving, arrived := filepath.Join(n.c.opts.Dir, partialSnapshotDir), filepath.Join(n.c.opts.Dir, snapshotDir)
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
	n.c.opts.Logger.Info("downloading a snapshot", "from", address)
	if _, err := backup.Unpack(from, arriving); err != nil {
		return fmt.Errorf("downloading a snapshot from %s: %w", address, err)
	}
	for _, file := range []string{backup.ManifestFile, backup.SumsFile} { // unlike a restore, keep the cluster id
		if err := os.Remove(filepath.Join(arriving, file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := writeFileSync(n.c.opts.Dir, initMarkerFile, markerJoin); err != nil {
		return err
	}
	return os.Rename(arriving, arrived)
}

// installSnapshot replaces the stores with a downloaded snapshot, if there is one. An interrupted installation resumes
// at the next start.
func installSnapshot(dir string) error {
	arrived := filepath.Join(dir, snapshotDir)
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
func (n *raftNode) repairFromPeer() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-n.opts.Quit:
			cancel()
		case <-ctx.Done():
		}
	}()
	for logged := false; ; logged = true {
		others, missing := n.discoverPeers(ctx)
		if len(others)+len(missing) == 0 {
			return nil
		}
		for _, other := range others {
			if other.Standing == stateMember && n.downloadSnapshot(ctx, n.address(other.Node)) == nil {
				return ErrReopen
			}
		}
		if !logged {
			n.c.opts.Logger.Warn("the read model is incomplete; waiting for a snapshot from another node; "+
				"use --reindex to continue without the missing history", "missing", missing)
		}
		select {
		case <-time.After(n.opts.FailureTimeout / 2):
		case <-ctx.Done():
			return ErrStartupCanceled
		}
	}
}
