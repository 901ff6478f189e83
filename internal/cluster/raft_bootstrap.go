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
type bootstrapState string

const (
	stateEmpty      bootstrapState = "empty"  // has no data
	stateStandalone bootstrapState = "alone"  // has single-node data, which can seed a new cluster
	stateMember     bootstrapState = "member" // belongs to a cluster
)

// peerStatus is the response to callStatus. Its field names are part of the wire format.
type peerStatus struct {
	Node     uint64
	Standing bootstrapState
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
func (h peerStatus) precedes(other peerStatus) bool {
	if h.First != other.First {
		return h.First
	}
	return h.Address < other.Address
}

// initMarkerFile exists in the data directory until the Raft log is initialized after a bootstrap or a snapshot
// installation.
const initMarkerFile = "begins"

// Contents of initMarkerFile.
const (
	markerBootstrap = "founds"
	markerJoin      = "joins"
)

// openRaftNode starts the peer transport and bootstraps or joins a cluster. It runs before the stores are opened.
func (c *Cluster) openRaftNode() error {
	o := *c.opts.Replication
	if o.FailureTimeout == 0 {
		o.FailureTimeout = 500 * time.Millisecond
	}
	if !slices.Contains(o.Nodes, o.Self) {
		o.Nodes = append(slices.Clone(o.Nodes), o.Self)
	}
	n := &raftNode{
		c:          c,
		opts:       o,
		table:      map[uint64]Node{},
		discovered: map[uint64]string{},
		draining:   map[uint64]uint64{},
		reopen:     make(chan struct{}),
	}
	n.documents = newReplicatedDocuments(n)
	n.ctx, n.cancel = context.WithCancel(context.Background())
	id, err := readNodeID(c.opts.Dir)
	if err != nil {
		return err
	}
	n.id = id
	was := stateMember
	if id == 0 { // discard any snapshot from an interrupted join
		if err := errors.Join(os.RemoveAll(filepath.Join(c.opts.Dir, partialSnapshotDir)),
			os.RemoveAll(filepath.Join(c.opts.Dir, snapshotDir))); err != nil {
			return err
		}
		n.id = newNodeID()
		if was = stateEmpty; c.hasJournal() {
			was = stateStandalone
		}
	}
	n.state.Store(&was)
	if err := n.listen(); err != nil {
		return err
	}
	if id == 0 {
		err = n.bootstrapOrJoin()
	}
	if err == nil {
		err = installSnapshot(c.opts.Dir)
	}
	return err
}

// listen starts the peer transport and registers the RPC handlers.
func (n *raftNode) listen() (err error) {
	at, err := n.opts.Listen()
	if err != nil {
		return err
	}
	n.peer, err = peer.Open(peer.Options{
		Listener: at,
		Secret:   n.opts.Secret,
		Node:     n.id,
		Address:  n.address,
		Patience: n.opts.FailureTimeout,
		Logger:   n.c.opts.Logger,
		Raft: func(m *raftpb.Message) {
			if log := n.log.Load(); log != nil {
				log.Step(m)
			}
		},
		Copy: n.c.writeSnapshot,
	})
	if err != nil {
		return err
	}
	n.c.raft = n
	n.peer.Serve(callStatus, func(context.Context, uint64, []byte) ([]byte, error) {
		return wireEncoder.Marshal(n.status())
	})
	n.peer.Serve(callJoin, n.handleJoin)
	n.peer.Serve(callUpdateNode, n.handleUpdateNode)
	n.peer.Serve(callDrain, n.handleDrain)
	n.peer.Serve(callCommand, n.handleCommand)
	n.peer.Serve(callDeliver, n.handleMessages)
	n.peer.Serve(callPeerHealth, n.handlePeerHealth)
	n.peer.Serve(callRemoveNode, n.handleRemoveNode)
	n.peer.Serve(callMember, n.handleMemberCheck)
	return nil
}

// checkNode rejects opening a replicated data directory without replication.
func (c *Cluster) checkNode() error {
	if c.opts.Dir == "" || c.opts.Replication != nil {
		return nil
	}
	id, err := readNodeID(c.opts.Dir)
	if err == nil && id != 0 {
		err = fmt.Errorf("the data directory %s belongs to a multi-node cluster: start it with --peers as before, "+
			"or convert it to a single node with \"tutti cluster recover --alone\"", c.opts.Dir)
	}
	return err
}

func (c *Cluster) hasJournal() bool {
	_, err := os.Stat(filepath.Join(c.opts.Dir, "journal"))
	return err == nil
}

func (n *raftNode) status() peerStatus {
	h := peerStatus{
		Node:       n.id,
		Standing:   *n.state.Load(),
		Address:    n.opts.Self,
		First:      n.opts.Nodes[0] == n.opts.Self,
		Stopping:   n.c.background.IsStopping(),
		Ended:      n.partitionsClosed.Load(),
		Full:       n.c.disk.IsLow(),
		Partitions: n.c.opts.Partitions,
	}
	if log := n.log.Load(); log != nil {
		h.Leader = n.address(log.Status().Leader)
	}
	return h
}

// ErrStartupCanceled is returned by Open if ReplicationOptions.Quit is closed while it waits for other nodes.
var ErrStartupCanceled = errors.New("startup was canceled while waiting for other nodes")

// bootstrapOrJoin joins an existing cluster or bootstraps one. It bootstraps only if all peers confirm that they are
// not members, so that a wiped node cannot create a second cluster. A node with data takes priority.
func (n *raftNode) bootstrapOrJoin() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	reason := ""
	for logged := time.Now(); ; {
		others, missing := n.discoverPeers(ctx)
		at := slices.IndexFunc(others, func(h peerStatus) bool { return h.Standing == stateMember })
		withData := slices.ContainsFunc(others, func(h peerStatus) bool { return h.Standing == stateStandalone })
		own := *n.state.Load()
		first := !slices.ContainsFunc(others, func(h peerStatus) bool { return !n.status().precedes(h) })
		switch {
		case own == stateStandalone && (withData || at >= 0):
			return errors.New(
				"this node and another hold data of different clusters: start all but one with an empty data directory")
		case at >= 0 && others[at].Partitions > 0 && others[at].Partitions != n.c.opts.Partitions: // reject before joining
			return fmt.Errorf("the cluster has %d partitions, but the setting is %d; the number cannot be changed: start "+
				"with --partitions %[1]d",
				others[at].Partitions, n.c.opts.Partitions)
		case at >= 0:
			err := n.join(ctx, others[at])
			if err == nil {
				return n.enroll()
			}
			if err.Error() != reason || time.Since(logged) > 5*time.Second {
				reason, logged = err.Error(), time.Now()
				n.c.opts.Logger.Info("cannot join the cluster yet", "error", err)
			}
		case len(missing) == 0 && (own == stateStandalone || !withData && first):
			n.c.opts.Logger.Info("bootstrapping a new cluster")
			n.bootstrapped = true
			return n.enroll()
		case time.Since(logged) > 5*time.Second:
			logged = time.Now()
			n.c.opts.Logger.Info("waiting for all nodes before bootstrapping the cluster", "missing",
				strings.Join(missing, ", "))
		}
		select {
		case <-time.After(n.opts.FailureTimeout / 2):
		case <-n.opts.Quit:
			return ErrStartupCanceled
		}
	}
}

// enroll durably marks the data directory as a cluster member's.
func (n *raftNode) enroll() error {
	how := markerJoin
	if n.bootstrapped {
		how = markerBootstrap
	}
	if err := writeFileSync(n.c.opts.Dir, initMarkerFile, how); err != nil {
		return err
	}
	if err := writeNodeID(n.c.opts.Dir, n.id); err != nil {
		return err
	}
	is := stateMember
	n.state.Store(&is)
	return nil
}

// fetchStatus requests the status of the node at address.
func (n *raftNode) fetchStatus(ctx context.Context, address string) (status peerStatus, err error) {
	response, err := n.peer.Call(ctx, address, callStatus, nil)
	if err == nil {
		err = wireDecoder.Unmarshal(response, &status)
	}
	return status, err
}

// discoverPeers requests the status of all configured peers.
func (n *raftNode) discoverPeers(ctx context.Context) (found []peerStatus, missing []string) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	responses, failed := make([]peerStatus, len(n.opts.Nodes)), make([]error, len(n.opts.Nodes))
	var requests sync.WaitGroup
	for i, address := range n.opts.Nodes {
		if address == n.opts.Self {
			continue
		}
		requests.Go(func() { // concurrently, because an unreachable peer may time out
			responses[i], failed[i] = n.fetchStatus(ctx, address)
		})
	}
	requests.Wait()
	n.mu.Lock()
	defer n.mu.Unlock()
	for i, address := range n.opts.Nodes {
		switch h := responses[i]; {
		case failed[i] != nil:
			missing = append(missing, fmt.Sprintf("%s (%v)", address, failed[i]))
		case address != n.opts.Self && h.Node != n.id: // the list may contain an alias of this node
			found = append(found, h)
			n.discovered[h.Node] = address
		}
	}
	return found, missing
}

func (n *raftNode) self() Node {
	return Node{ID: n.id, Address: n.opts.Self, API: n.c.opts.APIAddress, Version: n.c.opts.Version, Level: level}
}

// join registers with the Raft leader and downloads a snapshot.
func (n *raftNode) join(ctx context.Context, by peerStatus) error {
	if by.Leader == "" {
		return errors.New("the cluster has no leader")
	}
	if err := n.announce(ctx, callJoin, by.Leader); err != nil {
		return err
	}
	return n.downloadSnapshot(ctx, by.Leader)
}

// announce sends this node's metadata to the leader, using callJoin for a new node or callUpdateNode for a member.
func (n *raftNode) announce(ctx context.Context, call, leader string) error {
	body, err := wireEncoder.Marshal(n.self())
	if err != nil {
		return err
	}
	_, err = n.peer.Call(ctx, leader, call, body)
	return err
}

// handleUpdateNode updates a member's metadata. It rejects removed nodes.
func (n *raftNode) handleUpdateNode(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.nodeByID(from); !known {
		return nil, errors.New("the node is not a member of this cluster")
	}
	return n.handleJoin(ctx, from, body)
}

// handleJoin adds or updates a member. A new node replaces an unreachable one with the same address.
func (n *raftNode) handleJoin(ctx context.Context, _ uint64, body []byte) ([]byte, error) {
	var node Node
	if err := wireDecoder.Unmarshal(body, &node); err != nil {
		return nil, err
	}
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id {
		return nil, consensus.ErrNotLeader
	}
	n.mu.Lock()
	delete(n.draining, node.ID)
	n.mu.Unlock()
	if _, known := n.nodeByID(n.id); !known { // the joining node needs the leader's address
		if err := n.register(ctx, n.self()); err != nil {
			return nil, err
		}
	}
	if _, known := n.nodeByID(node.ID); !known {
		for _, other := range n.sortedNodes() {
			if other.Address != node.Address {
				continue
			}
			if slices.ContainsFunc(log.Status().Others, func(o consensus.Other) bool {
				return o.Node == other.ID && o.Silent < n.opts.FailureTimeout
			}) {
				return nil, fmt.Errorf("another node answers at %s: give this one an address of its own", node.Address)
			}
			// Delete the row last, so that a retry after an interruption still finds the old node.
			if err := log.Change(ctx, consensus.Member{Node: other.ID, Role: consensus.Removed}); err != nil {
				return nil, err
			}
			if err := n.writeNodeRow(ctx, other, nil); err != nil {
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
func (n *raftNode) register(ctx context.Context, node Node) error {
	n.numbering.Lock()
	defer n.numbering.Unlock()
	now, known := n.nodeByID(node.ID)
	if node.Number = now.Number; !known {
		node.Number = int32(len(n.opts.Nodes))
		if at := slices.Index(n.opts.Nodes, node.Address); at >= 0 {
			node.Number = int32(at)
		}
		for slices.ContainsFunc(n.sortedNodes(), func(o Node) bool { return o.Number == node.Number }) {
			node.Number++
		}
	}
	return n.writeNodeRow(ctx, node, codec.Encode(&node))
}

func (n *raftNode) nodeByID(id uint64) (Node, bool) {
	n.mu.RLock()
	defer n.mu.RUnlock()
	node, known := n.table[id]
	return node, known
}

// writeNodeRow proposes a member's row, or its deletion if row is nil, until the change is applied.
func (n *raftNode) writeNodeRow(ctx context.Context, node Node, row []byte) error {
	p := journal.Proposal{Kind: journal.KindRow, Name: nodeRow(node.ID), Payload: row}
	for {
		now, known := n.nodeByID(node.ID)
		if known == (row != nil) && (!known || now == node) {
			return nil
		}
		_ = n.Propose(p.Encode())
		select {
		case <-time.After(n.opts.FailureTimeout / 5):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// handleDrain excludes the sender from partition leadership until it announces itself again.
func (n *raftNode) handleDrain(_ context.Context, from uint64, _ []byte) ([]byte, error) {
	log := n.log.Load()
	if log == nil || log.Status().Leader != n.id {
		return nil, consensus.ErrNotLeader
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.draining[from] = log.Status().Term
	return nil, nil
}

var errAddressConflict = errors.New(
	"another node responds at this node's advertised address: use a different --node on each machine")

// hasAddressConflict reports whether another node responds at this node's advertised address.
func (n *raftNode) hasAddressConflict(ctx context.Context) bool {
	status, err := n.fetchStatus(ctx, n.opts.Self)
	elsewhere := err == nil && status.Node != n.id // a node behind NAT may not reach itself
	if elsewhere && !n.addressConflict.Load() {
		n.c.opts.Logger.Error("this node cannot lead partitions", "error", errAddressConflict, "address", n.opts.Self)
	}
	n.addressConflict.Store(elsewhere)
	return elsewhere
}
