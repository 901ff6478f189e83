package cluster

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// RecoveryInfo describes a stopped node for disaster recovery.
type RecoveryInfo struct {
	Term, Index uint64 // last log entry; recover from the node with the highest
	Others      []Node
	Reachable   []string // addresses of other members that still accept connections
}

// InspectNode reads a stopped node's data directory and probes the other members.
func InspectNode(dir string) (s RecoveryInfo, err error) {
	id, err := readNodeID(dir)
	if err != nil {
		return s, err
	}
	if id == 0 {
		return s, fmt.Errorf("the data directory %s does not belong to a multi-node cluster", dir)
	}
	log, err := consensus.Read(filepath.Join(dir, raftLogDir))
	if err != nil {
		return s, fmt.Errorf("%w; if the node still runs, stop that node first", err)
	}
	s.Index, s.Term = log.Last()
	if err := log.Close(); err != nil {
		return s, err
	}
	if err := installSnapshot(dir); err != nil { // as startup would
		return s, err
	}
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal"), Replicated: true})
	if err != nil {
		return s, err
	}
	defer func() { err = errors.Join(err, j.Close()) }()
	mark, err := j.Applied()
	if err != nil {
		return s, err
	}
	if mark.Term > s.Term || mark.Term == s.Term && mark.Index > s.Index { // the snapshot is ahead of the log
		s.Term, s.Index = mark.Term, mark.Index
	}
	n := &raftNode{c: &Cluster{journal: j}}
	if err := n.loadMembership(); err != nil {
		return s, err
	}
	for _, node := range n.sortedNodes() {
		if node.ID == id {
			continue
		}
		s.Others = append(s.Others, node)
		if conn, err := net.DialTimeout("tcp", node.Address, time.Second); err == nil {
			_ = conn.Close()
			s.Reachable = append(s.Reachable, node.Address)
		}
	}
	return s, nil
}

// RecoverAsSingleNode converts a member's data directory to a single-node cluster after permanent quorum loss. It
// applies the whole local log, including uncommitted entries. Entries that this node never received are lost, but the
// partitions stay consistent.
func RecoverAsSingleNode(dir string, logger *slog.Logger) (err error) {
	log, err := consensus.Read(filepath.Join(dir, raftLogDir))
	if err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, log.Close())
		for _, name := range []string{nodeFile, initMarkerFile, raftLogDir} {
			if err == nil {
				err = os.RemoveAll(filepath.Join(dir, name))
			}
		}
	}()
	if err := installSnapshot(dir); err != nil {
		return err
	}
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal"), Replicated: true, Logger: logger})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, j.Flush(), j.Close()) }()
	id, err := j.EnsureIdentity(1)
	if err != nil {
		return err
	}
	if err := j.EnableReplication(nil, id.Partitions); err != nil {
		return err
	}
	mark, err := j.Applied()
	if err != nil {
		return err
	}
	err = log.Each(mark.Index+1, func(entries []consensus.Entry) error {
		return applyEntries(j, entries, func(*journal.Proposal, []record.Record) error { return nil })
	})
	if err != nil {
		return err
	}
	lost, err := recoverDocuments(j, filepath.Join(dir, documentsDir), logger)
	if lost > 0 {
		logger.Warn("some documents were not replicated to this node; they are lost unless another node has them",
			"documents", lost)
	}
	return err
}
