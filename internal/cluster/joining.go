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

// standing is what a node is when another asks.
type standing string

const (
	empty  standing = "empty"  // it has nothing and waits
	alone  standing = "alone"  // it has the data of a cluster of one node, which is to become one of several
	member standing = "member" // it belongs to a cluster
)

// hello is how a node answers who it is.
type hello struct {
	Node     uint64
	Standing standing
	Leader   string // address; empty: none is known
	Address  string // its own, as it says itself
	First    bool   // it is the first of its list
	Stopping bool   // it takes over nothing any more
	Ended    bool   // nobody waits for its partitions any more
	Full     bool   // its disk has no space for new work
	// Partitions is how many it works with; 0: it is older than this question.
	Partitions int32
}

// before tells which of two nodes founds a cluster. Who is first of the list does; but on each machine the list may have another order, and then
// both may be, or neither.
func (h hello) before(other hello) bool {
	if h.First != other.First {
		return h.First
	}
	return h.Address < other.Address
}

// beginFile lies in the data directory until the node's log has begun where its state is: when a cluster is founded, and when a copy was taken up.
const beginFile = "begins"

// What the file says: that this node founds the cluster, and does so still when its first start was cut short, or that its state is a copy of the
// others'.
const (
	founding = "founds"
	joining  = "joins"
)

// openNodes makes the node one of several: it finds the others, and founds a cluster or joins theirs. The stores are opened after that.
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
	if id == 0 { // what a start has fetched that was cut short then is fetched anew, or nobody's by now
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

// listen begins to speak with the others.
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

// checkNode refuses to open a node of several by itself.
func (c *Cluster) checkNode() error {
	if c.o.Dir == "" || c.o.Several != nil {
		return nil
	}
	id, err := readNode(c.o.Dir)
	if err == nil && id != 0 {
		err = fmt.Errorf("the data directory %s belongs to a node of a cluster of several: start it with --peers as before, "+
			"or make it a cluster of its own with \"tutti cluster recover --alone\"", c.o.Dir)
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

// ErrEndedEarly says that a start was ended by Several.Quit. Nothing is wrong.
var ErrEndedEarly = errors.New("the start was ended while the other nodes were waited for")

// begin founds a cluster or joins one. Only when all others say that they have nothing is one founded, so that a node whose disk was wiped makes no
// second one: by the node that has data already, else by the one that comes before all others.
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
			return errors.New("this data directory holds a cluster of its own, and so does that of another of the nodes: start all but one of them with an empty folder")
		case at >= 0 && others[at].Partitions > 0 && others[at].Partitions != n.c.o.Partitions: // before it is one of them, whom they wait for
			return fmt.Errorf("the cluster has %d partitions, but %d were asked for; the number cannot be changed: start with --partitions %[1]d",
				others[at].Partitions, n.c.o.Partitions)
		case at >= 0:
			err := n.join(ctx, others[at])
			if err == nil {
				return n.enroll()
			}
			if err.Error() != why || time.Since(said) > 5*time.Second {
				why, said = err.Error(), time.Now()
				n.c.o.Logger.Info("This node cannot join the cluster yet.", "why", err)
			}
		case len(missing) == 0 && (own == alone || !withData && first):
			n.c.o.Logger.Info("This node founds a cluster; the others join it.")
			n.founds = true
			return n.enroll()
		case time.Since(said) > 5*time.Second:
			said = time.Now()
			n.c.o.Logger.Info("A new cluster begins when all of its nodes have been reached.", "missing", strings.Join(missing, ", "))
		}
		select {
		case <-time.After(n.o.Patience / 2):
		case <-n.o.Quit:
			return ErrEndedEarly
		}
	}
}

// enroll writes down that this folder is a node's from now on, whose log begins where its state is.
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

// greet asks a node who it is.
func (n *nodes) greet(ctx context.Context, address string) (there hello, err error) {
	answer, err := n.peer.Call(ctx, address, callHello, nil)
	if err == nil {
		err = reading.Unmarshal(answer, &there)
	}
	return there, err
}

// look asks all others who they are.
func (n *nodes) look(ctx context.Context) (found []hello, missing []string) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	answers, failed := make([]hello, len(n.o.Nodes)), make([]error, len(n.o.Nodes))
	var asking sync.WaitGroup
	for i, address := range n.o.Nodes {
		if address == n.o.Self {
			continue
		}
		asking.Go(func() { // at the same time, as one that is off may not even refuse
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
		case address != n.o.Self && h.Node != n.id: // a list may name this node twice
			found = append(found, h)
			n.met[h.Node] = address
		}
	}
	return found, missing
}

func (n *nodes) self() Node {
	return Node{ID: n.id, Address: n.o.Self, API: n.c.o.API, Version: n.c.o.Version, Level: level}
}

// join asks to be taken up, and fetches a copy of the data.
func (n *nodes) join(ctx context.Context, by hello) error {
	if by.Leader == "" {
		return errors.New("its nodes have no leader at present")
	}
	if err := n.introduce(ctx, callJoin, by.Leader); err != nil {
		return err
	}
	return n.fetch(ctx, by.Leader)
}

// introduce tells the leader who this node is: callJoin for a new one, callMoved for one that has been there.
func (n *nodes) introduce(ctx context.Context, call, leader string) error {
	body, err := writing.Marshal(n.self())
	if err != nil {
		return err
	}
	_, err = n.peer.Call(ctx, leader, call, body)
	return err
}

// follow learns what has changed of a node. One that was removed does not come back by that.
func (n *nodes) follow(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	if _, known := n.known(from); !known {
		return nil, errors.New("it is none of this cluster's nodes")
	}
	return n.takeUp(ctx, from, body)
}

// takeUp adds a node, or learns what has changed of one. One at the address of another takes its place.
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
	if _, known := n.known(n.id); !known { // whoever joins has to find the leader in the table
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
			// First from the log's members: where this ends early, the row tells the next try of it.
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

// register writes a node into the table of all. A new one has its place in the list as its number, so that --node and "tutti cluster remove" mean the
// same one; where that is taken, and behind the list, it gets the next that is free.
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

// enter writes a node into the table of all, or out of it, and waits until it is so.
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

// spare lets others decide than a node that is about to stop, or has no space for new work, until it introduces itself again.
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

var errMisplaced = errors.New("another node answers at the address that this one is said to have: --node has to be another on each machine")

// isElsewhere tells whether another node answers at this one's address. If the others learned it they would send to that what is meant for this one.
func (n *nodes) isElsewhere(ctx context.Context) bool {
	there, err := n.greet(ctx, n.o.Self)
	elsewhere := err == nil && there.Node != n.id // an address need not be reached from behind it
	if elsewhere && !n.misplaced.Load() {
		n.c.o.Logger.Error("This node gets no work.", "why", errMisplaced, "address", n.o.Self)
	}
	n.misplaced.Store(elsewhere)
	return elsewhere
}
