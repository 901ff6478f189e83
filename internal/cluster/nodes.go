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
)

// Several says how the nodes of a cluster find each other.
type Several struct {
	Nodes    []string                     // the addresses of all nodes at the first start, this one among them
	Self     string                       // this node's, as the others reach it
	Listen   func() (net.Listener, error) // where it listens for the others
	Secret   []byte                       // what only nodes of the cluster know; none: they are on one machine
	Patience time.Duration                // after which a silent node loses its work; 0: 500 ms
	Keep     uint64                       // bytes of the log that stay for nodes that were away, so that they need no copy of all data; 0: 256 MiB at least
	Quit     <-chan struct{}              // closed: opening does not wait any longer for the others; nil: it waits
}

// Node is a node of the cluster.
type Node struct {
	ID      uint64
	Number  int32 // its place in the list of nodes, from 0; of one that is not in the list the first that is free behind it
	Address string
	API     string // where it serves the REST API
	Version string
	Level   int32 // what it knows (level.go)
}

// Fields visits the fields, but for the id, which is the row's name.
func (n *Node) Fields(c *codec.Codec) {
	c.Int32(&n.Number)
	c.String(&n.Address)
	c.String(&n.API)
	c.String(&n.Version)
	c.Int32(&n.Level)
}

// nodeRows is how the names of the nodes' rows begin.
const nodeRows = "node/"

func nodeRow(id uint64) string { return fmt.Sprintf("%s%016x", nodeRows, id) }

// nodes is what a node has in common with the others, and how it speaks to them.
type nodes struct {
	c    *Cluster
	o    Several
	id   uint64
	peer *peer.Peer
	log  atomic.Pointer[consensus.Consensus] // nil: the node does not take part yet

	part context.Context // ends when the node takes part no longer
	left context.CancelFunc

	finding atomic.Int64 // commands that look for who decides
	ended   atomic.Bool  // it stops, and has answered all that its partitions were asked

	mu      sync.RWMutex
	table   map[uint64]Node
	met     map[uint64]string // where nodes answered, as long as the table does not know better
	level   int32             // what all of them know
	cluster string            // the id of all of them together
	leaving map[uint64]uint64 // who asked to be spared, and in which term this node led then

	removed   atomic.Bool // the others did so, for good
	misplaced atomic.Bool // another node answers at the address that this one is said to have
	founds    bool        // it began the cluster
	greeted   uint64      // the term whose leader knows that this node is here; belong's
	spared    uint64      // the term whose leader knows that this node has no space for new work; belong's
	warned    time.Time   // of clocks that differ; belong's
	lost      bool        // it has said that too few nodes reach each other; belong's
	standing  atomic.Pointer[standing]
	since     atomic.Uint64 // the log had come so far when this node began to take part; 0: not known yet
	numbering sync.Mutex    // held while a node gets its number
	come      progress
	documents *sharedDocuments
	reopen    chan struct{} // closed when the cluster must be opened again
	again     sync.Once
	old       atomic.Int64 // what ended before this may be forgotten, in Unix milliseconds
}

// nodeFile in the data folder has the node's id. It is made with the folder and never copied: answers from a former life would count for the new one.
const nodeFile = "node"

// readNode reads the node's id; 0 when the folder has never been one of several.
func readNode(dir string) (uint64, error) {
	text, err := os.ReadFile(filepath.Join(dir, nodeFile))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	id, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil || len(id) != 8 {
		return 0, fmt.Errorf("%s does not hold a node's id: restore the whole data folder, or remove it to join the cluster as a new node", filepath.Join(dir, nodeFile))
	}
	return binary.BigEndian.Uint64(id), nil
}

func newNode() uint64 {
	var id [8]byte
	_, _ = rand.Read(id[:]) // it never fails
	return binary.BigEndian.Uint64(id[:]) | 1
}

func writeNode(dir string, id uint64) error {
	return writeDown(dir, nodeFile, hex.EncodeToString(binary.BigEndian.AppendUint64(nil, id))+"\n")
}

// writeDown keeps a line in the data folder, also when the machine fails after that.
func writeDown(dir, name, line string) error {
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
func (n *nodes) Propose(proposal []byte) error {
	log := n.log.Load()
	if log == nil {
		return consensus.ErrNoLeader
	}
	return log.Propose(proposal)
}

// address is where a node is.
func (n *nodes) address(id uint64) string {
	n.mu.RLock()
	defer n.mu.RUnlock()
	return cmp.Or(n.met[id], n.table[id].Address)
}

// load reads the table of nodes.
func (n *nodes) load() error {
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
			delete(n.met, id)
		}
	}
	n.table, n.level, n.cluster = table, now, string(cluster)
	return errors.Join(err, failed, unread)
}

// all lists the nodes by their numbers.
func (n *nodes) all() []Node {
	n.mu.RLock()
	defer n.mu.RUnlock()
	return slices.SortedFunc(maps.Values(n.table), func(a, b Node) int { return cmp.Compare(a.Number, b.Number) })
}

// Err says why this node has ended; nil while it takes part.
func (n *nodes) Err() error {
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

// Reopen is closed when the cluster has to be closed and opened again (ErrReopen).
func (c *Cluster) Reopen() <-chan struct{} {
	if c.nodes == nil {
		return nil
	}
	return c.nodes.reopen
}

// confirm waits until it is sure that what this node has just read was still true then.
func (n *nodes) confirm(number int32, epoch int64) error {
	ctx, cancel := context.WithTimeout(n.part, 10*time.Second)
	defer cancel()
	index, err := n.log.Load().ReadIndex(ctx)
	if err == nil {
		err = n.come.wait(ctx, index)
	}
	if n.part.Err() != nil { // another node is asked
		return partition.ErrStopped
	}
	if err != nil {
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The cluster could not confirm the answer, as too few of its nodes reach each other; nothing was executed. Send the command again."}
	}
	if n.c.journal.Owner(number).Epoch != epoch {
		return partition.ErrStopped
	}
	return nil
}

// progress is how far the log has come into this node's state.
type progress struct {
	mu    sync.Mutex
	index uint64
	news  chan struct{}
}

func (p *progress) reach(index uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.index = max(p.index, index)
	if p.news != nil {
		close(p.news)
		p.news = nil
	}
}

func (p *progress) reached() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.index
}

func (p *progress) wait(ctx context.Context, index uint64) error {
	for {
		p.mu.Lock()
		if p.index >= index {
			p.mu.Unlock()
			return nil
		}
		if p.news == nil {
			p.news = make(chan struct{})
		}
		news := p.news
		p.mu.Unlock()
		select {
		case <-news:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
