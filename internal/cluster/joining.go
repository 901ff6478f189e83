package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// bootstrapState is a node's state during cluster formation.
type standing string

const (
	empty  standing = "empty"  // has no data
	alone  standing = "alone"  // has single-node data, which can seed a new cluster
	member standing = "member" // belongs to a cluster
)

// peerStatus is the response to callStatus. Its field names are part of the wire format.
type hello struct {
	Node     uint64
	Standing standing
	Leader   string // address of the Raft leader; empty if unknown
	Address  string // advertised address
	First    bool   // the node is first in its own member list
	Stopping bool   // the node is shutting down
	Ended    bool   // the node has closed its partitions
	Full     bool   // the node is low on disk space
	// Partitions is the configured partition count, or 0 from older versions.
	Partitions int32
}

// precedes reports whether h has priority over other to bootstrap the cluster. The address breaks ties, since member
// lists may be ordered differently on each node.
func (h hello) before(other hello) bool {
	if h.First != other.First {
		return h.First
	}
	return h.Address < other.Address
}

// initMarkerFile exists in the data directory until the Raft log is initialized after a bootstrap or a snapshot
// installation.
const beginFile = "begins"

// Contents of initMarkerFile.
const (
	founding = "founds"
	joining  = "joins"
)

// openRaftNode starts the peer transport and bootstraps or joins a cluster. It runs before the stores are opened.
func (c *Cluster) openNodes() error {
	o := *c.o.Several
	if o.Patience == 0 {
		o.Patience = 500 * time.Millisecond
	}
	if !slices.Contains(o.Nodes, o.Self) {
		o.Nodes = append(slices.Clone(o.Nodes), o.Self)
	}
	n := &nodes{c: c, o: o, table: map[uint64]Node{}, met: map[uint64]string{}, leaving: map[uint64]uint64{}, reopen: make(chan struct{})}
	n.documents = newSharedDocuments(n)
	n.part, n.left = context.WithCancel(context.Background())
	id, err := readNode(c.o.Dir)
	if err != nil {
		return err
	}
	n.id = id
	was := member
	if id == 0 { // discard any snapshot from an interrupted join
		if err := errors.Join(os.RemoveAll(filepath.Join(c.o.Dir, arrivingFolder)), os.RemoveAll(filepath.Join(c.o.Dir, arrivedFolder))); err != nil {
			return err
		}
		n.id = newNode()
		if was = empty; c.hasJournal() {
			was = alone
		}
	}
	n.standing.Store(&was)
	if err := n.listen(); err != nil {
		return err
	}
	if id == 0 {
		err = n.begin()
	}
	if err == nil {
		err = takeUpCopy(c.o.Dir)
	}
	return err
}

// listen starts the peer transport and registers the RPC handlers.
func (n *nodes) listen() (err error) {
	at, err := n.o.Listen()
	if err != nil {
		return err
	}
	n.peer, err = peer.Open(peer.Options{Listener: at, Secret: n.o.Secret, Node: n.id, Address: n.address, Patience: n.o.Patience, Logger: n.c.o.Logger,
		Raft: func(m *raftpb.Message) {
			if log := n.log.Load(); log != nil {
				log.Step(m)
			}
		},
		Copy: n.c.copyTo})
	if err != nil {
		return err
	}
	n.c.nodes = n
	n.peer.Serve(callHello, func(context.Context, uint64, []byte) ([]byte, error) { return writing.Marshal(n.hello()) })
	n.peer.Serve(callJoin, n.takeUp)
	n.peer.Serve(callMoved, n.follow)
	n.peer.Serve(callLeave, n.spare)
	n.peer.Serve(callCommand, n.command)
	n.peer.Serve(callLetters, n.take)
	n.peer.Serve(callHear, n.tellHeard)
	n.peer.Serve(callDismiss, n.dismiss)
	n.peer.Serve(callMember, n.tellMember)
	return nil
}

// checkNode rejects opening a replicated data directory without replication.
func (c *Cluster) checkNode() error {
	if c.o.Dir == "" || c.o.Several != nil {
		return nil
	}
	id, err := readNode(c.o.Dir)
	if err == nil && id != 0 {
		err = fmt.Errorf("the data directory %s belongs to a multi-node cluster: start it with --peers as before, "+
			"or convert it to a single node with \"tutti cluster recover --alone\"", c.o.Dir)
	}
	return err
}

func (c *Cluster) hasJournal() bool {
	_, err := os.Stat(filepath.Join(c.o.Dir, "journal"))
	return err == nil
}

func (n *nodes) hello() hello {
	h := hello{Node: n.id, Standing: *n.standing.Load(), Address: n.o.Self, First: n.o.Nodes[0] == n.o.Self, Stopping: n.c.background.IsStopping(), Ended: n.ended.Load(), Full: n.c.room.IsLow(), Partitions: n.c.o.Partitions}
	if log := n.log.Load(); log != nil {
		h.Leader = n.address(log.Status().Leader)
	}
	return h
}

// ErrStartupCanceled is returned by Open if ReplicationOptions.Quit is closed while it waits for other nodes.
var ErrEndedEarly = errors.New("startup was canceled while waiting for other nodes")

// bootstrapOrJoin joins an existing cluster or bootstraps one. It bootstraps only if all peers confirm that they are
// not members, so that a wiped node cannot create a second cluster. A node with data takes priority.
func (n *nodes) begin() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	why := ""
	for said := time.Now(); ; {
		others, missing := n.look(ctx)
		at := slices.IndexFunc(others, func(h hello) bool { return h.Standing == member })
		withData := slices.ContainsFunc(others, func(h hello) bool { return h.Standing == alone })
		own := *n.standing.Load()
		first := !slices.ContainsFunc(others, func(h hello) bool { return !n.hello().before(h) })
		switch {
		case own == alone && (withData || at >= 0):
			return errors.New("this node and another hold data of different clusters: start all but one with an empty data directory")
		case at >= 0 && others[at].Partitions > 0 && others[at].Partitions != n.c.o.Partitions: // reject before joining
			return fmt.Errorf("the cluster has %d partitions, but %d were asked for; the number cannot be changed: start with --partitions %[1]d",
				others[at].Partitions, n.c.o.Partitions)
		case at >= 0:
			err := n.join(ctx, others[at])
			if err == nil {
				return n.enroll()
			}
			if err.Error() != why || time.Since(said) > 5*time.Second {
				why, said = err.Error(), time.Now()
				n.c.o.Logger.Info("cannot join the cluster yet", "error", err)
			}
		case len(missing) == 0 && (own == alone || !withData && first):
			n.c.o.Logger.Info("bootstrapping a new cluster")
			n.founds = true
			return n.enroll()
		case time.Since(said) > 5*time.Second:
			said = time.Now()
			n.c.o.Logger.Info("waiting for all nodes before bootstrapping the cluster", "missing", strings.Join(missing, ", "))
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-n.o.Quit:
			return ErrEndedEarly
		}
	}
}

// enroll durably marks the data directory as a cluster member's.
func (n *nodes) enroll() error {
	how := joining
	if n.founds {
		how = founding
	}
	if err := writeDown(n.c.o.Dir, beginFile, how); err != nil {
		return err
	}
	if err := writeNode(n.c.o.Dir, n.id); err != nil {
		return err
	}
	is := member
	n.standing.Store(&is)
	return nil
}

// fetchStatus requests the status of the node at address.
func (n *nodes) greet(ctx context.Context, address string) (there hello, err error) {
	answer, err := n.peer.Call(ctx, address, callHello, nil)
	if err == nil {
		err = reading.Unmarshal(answer, &there)
	}
	return there, err
}

// discoverPeers requests the status of all configured peers.
func (n *nodes) look(ctx context.Context) (found []hello, missing []string) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	answers, failed := make([]hello, len(n.o.Nodes)), make([]error, len(n.o.Nodes))
	var asking sync.WaitGroup
	for i, address := range n.o.Nodes {
		if address == n.o.Self {
			continue
		}
		asking.Go(func() { // concurrently, because an unreachable peer may time out
			answers[i], failed[i] = n.greet(ctx, address)
		})
	}
	asking.Wait()
	n.mu.Lock()
	defer n.mu.Unlock()
	for i, address := range n.o.Nodes {
		switch h := answers[i]; {
		case failed[i] != nil:
			missing = append(missing, fmt.Sprintf("%s (%v)", address, failed[i]))
		case address != n.o.Self && h.Node != n.id: // the list may contain an alias of this node
			found = append(found, h)
			n.met[h.Node] = address
		}
	}
	return found, missing
}

func (n *nodes) self() Node {
	return Node{ID: n.id, Address: n.o.Self, API: n.c.o.API, Version: n.c.o.Version, Level: level}
}

// join registers with the Raft leader and downloads a snapshot.
func (n *nodes) join(ctx context.Context, by hello) error {
	if by.Leader == "" {
		return errors.New("the cluster has no leader")
	}
	if err := n.introduce(ctx, callJoin, by.Leader); err != nil {
		return err
	}
	return n.fetch(ctx, by.Leader)
}

// announce sends this node's metadata to the leader, using callJoin for a new node or callUpdateNode for a member.
func (n *nodes) introduce(ctx context.Context, call, leader string) error {
	body, err := writing.Marshal(n.self())
	if err != nil {
		return err
	}
	_, err = n.peer.Call(ctx, leader, call, body)
	return err
}

// handleUpdateNode updates a member's metadata. It rejects removed nodes.
func (n *nodes) follow(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.known(from); !known {
		return nil, errors.New("the node is not a member of this cluster")
	}
	return n.takeUp(ctx, from, body)
}

// handleJoin adds or updates a member. A new node replaces an unreachable one with the same address.
func (n *nodes) takeUp(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	var node Node
	if err := reading.Unmarshal(body, &node); err != nil {
		return nil, err
	}
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id {
		return nil, consensus.ErrNotLeader
	}
	n.mu.Lock()
	delete(n.leaving, node.ID)
	n.mu.Unlock()
	if _, known := n.known(n.id); !known { // the joining node needs the leader's address
		if err := n.register(ctx, n.self()); err != nil {
			return nil, err
		}
	}
	if _, known := n.known(node.ID); !known {
		for _, other := range n.all() {
			if other.Address != node.Address {
				continue
			}
			if slices.ContainsFunc(log.Status().Others, func(o consensus.Other) bool { return o.Node == other.ID && o.Silent < n.o.Patience }) {
				return nil, fmt.Errorf("another node answers at %s: give this one an address of its own", node.Address)
			}
			// Delete the row last, so that a retry after an interruption still finds the old node.
			if err := log.Change(ctx, consensus.Member{Node: other.ID, Role: consensus.Removed}); err != nil {
				return nil, err
			}
			if err := n.enter(ctx, other, nil); err != nil {
				return nil, err
			}
		}
	}
	if err := n.register(ctx, node); err != nil {
		return nil, err
	}
	if m := log.Status().Members; slices.Contains(m.Voters, node.ID) || slices.Contains(m.Learners, node.ID) {
		return nil, nil
	}
	return nil, log.Change(ctx, consensus.Member{Node: node.ID, Role: consensus.Learner})
}

// register stores a member. A new node is numbered by its index in the member list, matching --node, or else gets the
// next free number.
func (n *nodes) register(ctx context.Context, node Node) error {
	n.numbering.Lock()
	defer n.numbering.Unlock()
	now, known := n.known(node.ID)
	if node.Number = now.Number; !known {
		node.Number = int32(len(n.o.Nodes))
		if at := slices.Index(n.o.Nodes, node.Address); at >= 0 {
			node.Number = int32(at)
		}
		for slices.ContainsFunc(n.all(), func(o Node) bool { return o.Number == node.Number }) {
			node.Number++
		}
	}
	return n.enter(ctx, node, codec.Encode(&node))
}

func (n *nodes) known(id uint64) (Node, bool) {
	n.mu.RLock()
	defer n.mu.RUnlock()
	node, known := n.table[id]
	return node, known
}

// writeNodeRow proposes a member's row, or its deletion if row is nil, until the change is applied.
func (n *nodes) enter(ctx context.Context, node Node, row []byte) error {
	p := journal.Proposal{Kind: journal.KindRow, Name: nodeRow(node.ID), Payload: row}
	for {
		now, known := n.known(node.ID)
		if known == (row != nil) && (!known || now == node) {
			return nil
		}
		_ = n.Propose(p.Encode())
		select {
		case <-time.After(n.o.Patience / 5):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// handleDrain excludes the sender from partition leadership until it announces itself again.
func (n *nodes) spare(_ context.Context, from uint64, _ []byte) ([]byte, error) {
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id {
		return nil, consensus.ErrNotLeader
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.leaving[from] = log.Status().Term
	return nil, nil
}

var errMisplaced = errors.New("another node responds at this node's advertised address: use a different --node on each machine")

// hasAddressConflict reports whether another node responds at this node's advertised address.
func (n *nodes) isElsewhere(ctx context.Context) bool {
	there, err := n.greet(ctx, n.o.Self)
	elsewhere := err == nil && there.Node != n.id // a node behind NAT may not reach itself
	if elsewhere && !n.misplaced.Load() {
		n.c.o.Logger.Error("this node cannot lead partitions", "error", errMisplaced, "address", n.o.Self)
	}
	n.misplaced.Store(elsewhere)
	return elsewhere
}
