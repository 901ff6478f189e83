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

// logFolder lies in the data directory of a node of several.
const logFolder = "raft"

// takePart opens the log that the nodes share. Which partitions are this node's it learns from there.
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
	n.c.background.Go(n.documents.attend) // not before: what an older state lacks is no document that was deleted
	return nil
}

// catchUp waits until this node has everything that the others had decided when it came. What is told of partitions up to there was meant for a
// former life of this node.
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
			return n.checkLevel() // which may have risen while this node was away
		}
		if n.removed.Load() {
			return ErrRemoved
		}
		if errors.Is(err, context.Canceled) {
			return ErrEndedEarly
		}
		if !errors.Is(err, consensus.ErrNoLeader) {
			return fmt.Errorf("taking part in the cluster: %w", err)
		}
		if !said {
			n.c.o.Logger.Info("This node waits for the others: too few of them are reached to decide anything.")
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-ctx.Done():
		}
	}
}

// begins tells whether this node's log is still to begin, in one way or the other.
func (n *nodes) begins(how string) bool {
	text, err := os.ReadFile(filepath.Join(n.c.o.Dir, beginFile))
	return err == nil && string(text) == how
}

// beginning tells where the log begins of a node that has founded the cluster, or taken up a copy; nil: it has begun.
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
	if begun := metadata(mark); string(how) != founding || slices.Contains(begun.GetConfState().GetVoters(), n.id) { // the latter: by a start that was cut short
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

// flush makes durable from time to time what the state has, so that the log need not keep it.
func (n *nodes) flush() {
	if err := n.c.journal.Flush(); err != nil {
		n.c.o.Logger.Warn("the state could not be written out", "error", err)
	}
}

// current waits until this node's state has everything that was acknowledged anywhere before the call.
func (n *nodes) current(ctx context.Context) error {
	if err := n.Majority(); err != nil {
		return err
	}
	index, err := n.log.Load().ReadIndex(ctx)
	if errors.Is(err, consensus.ErrNoLeader) {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "Too few nodes of the cluster reach each other to tell what is true now. Ask again when more of them are back."}
	}
	if err == nil {
		err = n.come.Wait(ctx, index, nil)
	}
	return err
}

// visible waits until this node's searches see that, too.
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
