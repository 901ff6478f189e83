package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// raftLogDir is the subdirectory of the data directory that holds the Raft log.
const raftLogDir = "raft"

// start opens the Raft log, starts the background loops and waits until the node has caught up.
func (n *raftNode) start() error {
	for _, s := range n.c.partitions {
		s.progress = &partition.StepProgress{}
	}
	begin, err := n.initialSnapshot()
	if err != nil {
		return err
	}
	if err := n.c.journal.EnableReplication(n, n.c.opts.Partitions); err != nil {
		return err
	}
	if err := n.loadMembership(); err != nil {
		return err
	}
	if err := n.checkLevel(); err != nil {
		return err
	}
	mark, err := n.c.journal.Applied()
	if err != nil {
		return err
	}
	n.applied.Advance(mark.Index)
	n.peer.Serve(callReplicate, n.documents.handleReplicate)
	n.peer.Serve(callChunk, n.documents.handleChunk)
	log, err := consensus.Open(consensus.Options{
		Node:      n.id,
		Dir:       filepath.Join(n.c.opts.Dir, raftLogDir),
		FS:        n.c.opts.FS,
		Logger:    n.c.opts.Logger,
		Name:      n.address,
		Transport: n.peer,
		Patience:  n.opts.FailureTimeout,
		Keep:      n.opts.RetainLogBytes,
		Begin:     begin,
		Machine:   stateMachine{n},
	})
	if err != nil {
		return err
	}
	n.log.Store(log)
	if err := os.Remove(filepath.Join(n.c.opts.Dir, initMarkerFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	n.c.background.Go(n.retryProposals)
	n.c.background.Go(n.membershipLoop)
	n.c.background.Go(n.leaderLoop)
	n.c.background.Every(30*time.Second, n.flush)
	if err := n.catchUp(); err != nil {
		return err
	}
	n.c.background.Go(n.documents.reconcileLoop) // only after catching up: stale state lacks rows of existing documents
	return nil
}

// catchUp waits until all entries committed before startup are applied, and records that index as startIndex.
func (n *raftNode) catchUp() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-n.opts.Quit:
			cancel()
		case <-n.reopen:
			cancel()
		case <-ctx.Done():
		}
	}()
	for logged := false; ; logged = true {
		index, err := n.log.Load().ReadIndex(ctx)
		if err == nil {
			err = n.applied.Wait(ctx, index, nil)
		}
		select {
		case <-n.reopen:
			return ErrReopen
		default:
		}
		if err == nil {
			n.startIndex.Store(index)
			return n.checkLevel() // the level may have risen while the node was offline
		}
		if n.removed.Load() {
			return ErrRemoved
		}
		if errors.Is(err, context.Canceled) {
			return ErrStartupCanceled
		}
		if !errors.Is(err, consensus.ErrNoLeader) {
			return fmt.Errorf("catching up with the cluster: %w", err)
		}
		if !logged {
			n.c.opts.Logger.Info("waiting for a quorum")
		}
		select {
		case <-time.After(n.opts.FailureTimeout / 2):
		case <-ctx.Done():
		}
	}
}

// hasInitMarker reports whether initMarkerFile has the given content.
func (n *raftNode) hasInitMarker(how string) bool {
	text, err := os.ReadFile(filepath.Join(n.c.opts.Dir, initMarkerFile))
	return err == nil && string(text) == how
}

// initialSnapshot returns where the Raft log starts after a bootstrap or a snapshot installation, or nil if it is
// already initialized.
func (n *raftNode) initialSnapshot() (*raftpb.SnapshotMetadata, error) {
	how, err := os.ReadFile(filepath.Join(n.c.opts.Dir, initMarkerFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	mark, err := n.c.journal.Applied()
	if err != nil {
		return nil, err
	}
	// Already being a voter means that an interrupted start completed the bootstrap.
	if begun := snapshotMetadata(mark); string(how) != markerBootstrap || slices.Contains(begun.GetConfState().GetVoters(),
		n.id) {
		return begun, nil
	}
	mark.Index, mark.Term = max(1, mark.Index), max(1, mark.Term)
	if mark.Members, err = proto.Marshal(&raftpb.ConfState{Voters: []uint64{n.id}}); err != nil {
		return nil, err
	}
	if err := n.c.journal.DeleteRows(nodeRows); err != nil {
		return nil, err
	}
	if err := n.c.journal.DeleteRows(idRow); err != nil {
		return nil, err
	}
	if err := n.documents.bootstrap(); err != nil {
		return nil, err
	}
	// The mark is written last: once it is stored, later starts skip the steps above.
	return snapshotMetadata(mark), n.c.journal.SetApplied(mark)
}

// flush makes the applied state durable so that the Raft log can be compacted.
func (n *raftNode) flush() {
	if err := n.c.journal.Flush(); err != nil {
		n.c.opts.Logger.Warn("cannot flush the state", "error", err)
	}
}

// waitApplied blocks until the local state includes every command that any node acknowledged before the call.
func (n *raftNode) waitApplied(ctx context.Context) error {
	if err := n.checkQuorum(); err != nil {
		return err
	}
	index, err := n.log.Load().ReadIndex(ctx)
	if errors.Is(err, consensus.ErrNoLeader) {
		return &engine.Rejection{
			Code:    engine.ResourceExhausted,
			Message: "The cluster has no quorum. Retry when more nodes are available.",
		}
	}
	if err == nil {
		err = n.applied.Wait(ctx, index, nil)
	}
	return err
}

// waitVisible is like waitApplied but also waits for the read model.
func (n *raftNode) waitVisible(ctx context.Context) error {
	err := n.waitApplied(ctx)
	for _, s := range n.c.partitions {
		if err == nil {
			err = s.progress.Wait(ctx, n.c.background.Stopping())
		}
		if err == nil {
			err = n.c.store.Wait(ctx, s.number, n.c.journal.Position(s.number))
		}
	}
	return err
}
