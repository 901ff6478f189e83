package cluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/disk"
	"github.com/tutti-io/tutti/internal/watermark"
)

// ReplicationOptions configures a node of a multi-node cluster.
type ReplicationOptions struct {
	Nodes          []string                     // addresses of the initial members, including this node
	Self           string                       // advertised address of this node
	Listen         func() (net.Listener, error) // opens the listener for peer connections
	Secret         []byte                       // shared secret; may be empty if all nodes are on one host
	FailureTimeout time.Duration                // time until an unresponsive node fails over; 0 means 500 ms
	RetainLogBytes uint64                       // log kept for lagging nodes; 0 means at least 256 MiB
	Quit           <-chan struct{}              // optional; closing it makes Open stop waiting for peers
}

// Node is a member of the cluster.
type Node struct {
	ID      uint64
	Number  int32 // index in the initial member list, or the next free number for later members
	Address string
	API     string // address of the REST API
	Version string
	Level   int32 // highest supported feature level
}

// Fields encodes or decodes all fields except ID, which is part of the row key.
func (n *Node) Fields(c *codec.Codec) {
	c.Int32(&n.Number)
	c.String(&n.Address)
	c.String(&n.API)
	c.String(&n.Version)
	c.Int32(&n.Level)
}

// nodeRows is the key prefix of the membership rows.
const nodeRows = "node/"

func nodeRow(id uint64) string { return fmt.Sprintf("%s%016x", nodeRows, id) }

// raftNode holds the Raft log, membership and peer transport of a replicated node.
type raftNode struct {
	c    *Cluster
	opts ReplicationOptions
	id   uint64
	peer *peer.Peer
	log  atomic.Pointer[consensus.Consensus] // nil until Raft has started

	ctx    context.Context // canceled when replication stops
	cancel context.CancelFunc

	routing          atomic.Int64 // number of commands being routed to a partition leader
	partitionsClosed atomic.Bool  // set during shutdown once the local partitions are closed

	mu         sync.RWMutex
	table      map[uint64]Node
	discovered map[uint64]string // discovered addresses; each overrides table until its row changes
	level      int32             // feature level of the cluster
	cluster    string            // cluster id
	draining   map[uint64]uint64 // Raft term in which each node requested draining

	removed         atomic.Bool // this node was permanently removed
	addressConflict atomic.Bool // another node responds at this node's advertised address
	bootstrapped    bool        // this node bootstrapped the cluster
	announcedTerm   uint64      // last term in which this node announced itself; owned by membershipLoop
	drainedTerm     uint64      // last term in which it reported low disk space; owned by membershipLoop
	warned          time.Time   // last clock skew warning; owned by membershipLoop
	quorumLost      bool        // whether quorum loss was logged; owned by membershipLoop
	state           atomic.Pointer[bootstrapState]
	startIndex      atomic.Uint64          // Raft index at startup; 0 until caught up
	numbering       sync.Mutex             // serializes the assignment of node numbers
	applied         watermark.Mark[uint64] // last Raft index applied to the local state
	documents       *replicatedDocuments
	reopen          chan struct{} // closed when the cluster must be opened again
	reopenOnce      sync.Once
	retentionCutoff atomic.Int64 // history that ended before this Unix millisecond may be deleted
}

// nodeFile stores the node id in the data directory. Snapshots exclude it, so that a new node never inherits the votes
// and acknowledgments of an old one.
const nodeFile = "node"

// readNodeID returns the stored node id, or 0 if the directory was never replicated.
func readNodeID(dir string) (uint64, error) {
	text, err := os.ReadFile(filepath.Join(dir, nodeFile))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	id, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil || len(id) != 8 {
		return 0, fmt.Errorf(
			"%s does not hold a node's id: restore the whole data directory, or remove it to join the cluster as a new node",
			filepath.Join(dir, nodeFile))
	}
	return binary.BigEndian.Uint64(id), nil
}

func newNodeID() uint64 {
	var id [8]byte
	_, _ = rand.Read(id[:]) // it never fails
	return binary.BigEndian.Uint64(id[:]) | 1
}

func writeNodeID(dir string, id uint64) error {
	return writeFileSync(dir, nodeFile, hex.EncodeToString(binary.BigEndian.AppendUint64(nil, id))+"\n")
}

// writeFileSync writes a file and syncs it and its directory.
func writeFileSync(dir, name, line string) error {
	file, err := os.OpenFile(filepath.Join(dir, name), os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = file.WriteString(line)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return disk.SyncDir(dir)
}

// Propose implements journal.Log.
func (n *raftNode) Propose(proposal []byte) error {
	log := n.log.Load()
	if log == nil {
		return consensus.ErrNoLeader
	}
	return log.Propose(proposal)
}

// address returns the peer address of a node.
func (n *raftNode) address(id uint64) string {
	n.mu.RLock()
	defer n.mu.RUnlock()
	return cmp.Or(n.discovered[id], n.table[id].Address)
}

// loadMembership reloads the members, feature level and cluster id from the journal.
func (n *raftNode) loadMembership() error {
	table := map[uint64]Node{}
	err := n.c.journal.Rows(nodeRows, func(name string, value []byte) {
		id, err := hex.DecodeString(strings.TrimPrefix(name, nodeRows))
		node := Node{}
		if err == nil && len(id) == 8 && codec.Decode(value, &node) == nil {
			node.ID = binary.BigEndian.Uint64(id)
			table[node.ID] = node
		}
	})
	now, failed := n.readLevel()
	cluster, unread := n.c.journal.Row(idRow)
	n.mu.Lock()
	defer n.mu.Unlock()
	for id, node := range table {
		if n.table[id].Address != node.Address {
			delete(n.discovered, id)
		}
	}
	n.table, n.level, n.cluster = table, now, string(cluster)
	return errors.Join(err, failed, unread)
}

// sortedNodes returns the members ordered by number.
func (n *raftNode) sortedNodes() []Node {
	n.mu.RLock()
	defer n.mu.RUnlock()
	return slices.SortedFunc(maps.Values(n.table), func(a, b Node) int { return cmp.Compare(a.Number, b.Number) })
}

// Err returns the reason that replication stopped, or nil while it runs.
func (n *raftNode) Err() error {
	select {
	case <-n.reopen:
		return ErrReopen
	default:
	}
	if n.removed.Load() {
		return ErrRemoved
	}
	if log := n.log.Load(); log != nil {
		return log.Err()
	}
	return nil
}

// ReopenRequired returns a channel that is closed when the node must be reopened; see ErrReopen.
func (c *Cluster) ReopenRequired() <-chan struct{} {
	if c.raft == nil {
		return nil
	}
	return c.raft.reopen
}

// confirmLeadership verifies with a quorum that this node still leads the partition in the given epoch, which makes
// preceding reads linearizable.
func (n *raftNode) confirmLeadership(number int32, epoch int64) error {
	ctx, cancel := context.WithTimeout(n.ctx, 10*time.Second)
	defer cancel()
	index, err := n.log.Load().ReadIndex(ctx)
	if err == nil {
		err = n.applied.Wait(ctx, index, nil)
	}
	if n.ctx.Err() != nil { // the caller retries on another node
		return partition.ErrStopped
	}
	if err != nil {
		return &engine.Rejection{
			Code: engine.ResourceExhausted,
			Message: "The cluster could not confirm the answer, as too few of its nodes reach each other; nothing was " +
				"executed. Send the command again.",
		}
	}
	if n.c.journal.Owner(number).Epoch != epoch {
		return partition.ErrStopped
	}
	return nil
}
