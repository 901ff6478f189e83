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
const logFolder = "raft"

// start opens the Raft log, starts the background loops and waits until the node has caught up.
func (n *nodes) takePart() error {
	for _, s := range n.c.partitions {
		s.turned = &partition.Turns{}
	}
	begin, err := n.beginning()
	if err != nil {
		return err
	}
	if err := n.c.journal.EnableReplication(n, n.c.o.Partitions); err != nil {
		return err
	}
	if err := n.load(); err != nil {
		return err
	}
	if err := n.checkLevel(); err != nil {
		return err
	}
	mark, err := n.c.journal.Applied()
	if err != nil {
		return err
	}
	n.come.Advance(mark.Index)
	n.peer.Serve(callHold, n.documents.hold)
	n.peer.Serve(callPiece, n.documents.give)
	log, err := consensus.Open(consensus.Options{Node: n.id, Dir: filepath.Join(n.c.o.Dir, logFolder), FS: n.c.o.FS, Logger: n.c.o.Logger, Name: n.address,
		Transport: n.peer, Patience: n.o.Patience, Keep: n.o.Keep, Begin: begin, Machine: machine{n}})
	if err != nil {
		return err
	}
	n.log.Store(log)
	if err := os.Remove(filepath.Join(n.c.o.Dir, beginFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	n.c.background.Go(n.repeat)
	n.c.background.Go(n.belong)
	n.c.background.Go(n.attend)
	n.c.background.Every(30*time.Second, n.flush)
	if err := n.catchUp(); err != nil {
		return err
	}
	n.c.background.Go(n.documents.attend) // only after catching up: stale state lacks rows of existing documents
	return nil
}

// catchUp waits until all entries committed before startup are applied, and records that index as startIndex.
func (n *nodes) catchUp() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-n.o.Quit:
			cancel()
		case <-n.reopen:
			cancel()
		case <-ctx.Done():
		}
	}()
	for said := false; ; said = true {
		index, err := n.log.Load().ReadIndex(ctx)
		if err == nil {
			err = n.come.Wait(ctx, index, nil)
		}
		select {
		case <-n.reopen:
			return ErrReopen
		default:
		}
		if err == nil {
			n.since.Store(index)
			return n.checkLevel() // the level may have risen while the node was offline
		}
		if n.removed.Load() {
			return ErrRemoved
		}
		if errors.Is(err, context.Canceled) {
			return ErrEndedEarly
		}
		if !errors.Is(err, consensus.ErrNoLeader) {
			return fmt.Errorf("catching up with the cluster: %w", err)
		}
		if !said {
			n.c.o.Logger.Info("waiting for a quorum")
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-ctx.Done():
		}
	}
}

// hasInitMarker reports whether initMarkerFile has the given content.
func (n *nodes) begins(how string) bool {
	text, err := os.ReadFile(filepath.Join(n.c.o.Dir, beginFile))
	return err == nil && string(text) == how
}

// initialSnapshot returns where the Raft log starts after a bootstrap or a snapshot installation, or nil if it is
// already initialized.
func (n *nodes) beginning() (*raftpb.SnapshotMetadata, error) {
	how, err := os.ReadFile(filepath.Join(n.c.o.Dir, beginFile))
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
	if begun := metadata(mark); string(how) != founding || slices.Contains(begun.GetConfState().GetVoters(), n.id) {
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
	if err := n.documents.found(); err != nil {
		return nil, err
	}
	// The mark is written last: once it is stored, later starts skip the steps above.
	return metadata(mark), n.c.journal.SetApplied(mark)
}

// flush makes the applied state durable so that the Raft log can be compacted.
func (n *nodes) flush() {
	if err := n.c.journal.Flush(); err != nil {
		n.c.o.Logger.Warn("cannot flush the state", "error", err)
	}
}

// waitApplied blocks until the local state includes every command that any node acknowledged before the call.
func (n *nodes) current(ctx context.Context) error {
	if err := n.Majority(); err != nil {
		return err
	}
	index, err := n.log.Load().ReadIndex(ctx)
	if errors.Is(err, consensus.ErrNoLeader) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The cluster has no quorum. Retry when more nodes are available."}
	}
	if err == nil {
		err = n.come.Wait(ctx, index, nil)
	}
	return err
}

// waitVisible is like waitApplied but also waits for the read model.
func (n *nodes) visible(ctx context.Context) error {
	err := n.current(ctx)
	for _, s := range n.c.partitions {
		if err == nil {
			err = s.turned.Wait(ctx, n.c.background.Stopping())
		}
		if err == nil {
			err = n.c.store.Wait(ctx, s.number, n.c.journal.Position(s.number))
		}
	}
	return err
}
