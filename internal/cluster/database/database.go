// Package database declares what a node needs from the database that a cluster shares. Package postgres implements it,
// so that programs that embed the engine do not link a driver.
package database

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
	"github.com/tutti-io/tutti/internal/stream"
)

// ErrLeaseChanged is returned by Leases.Claim if another node has changed the lease first.
var ErrLeaseChanged = errors.New("the lease of the partition has changed")

// Database is the database of a cluster.
type Database interface {
	// Join registers a node and starts its session. It creates a cluster with the given number of partitions if the
	// database has none.
	Join(ctx context.Context, self Node, partitions int32, lease time.Duration) (*Session, error)
}

// Session is a node's access to one history of the database. It ends when the database server is restarted or replaced,
// the data is purged or restored, or the other nodes remove this one. Calls then fail with journal.ErrSessionEnded.
type Session struct {
	ClusterID string
	Secret    []byte          // authenticates the nodes to each other
	Context   context.Context // canceled when a call has found that the session has ended; its cause says why

	Leases    Leases
	Log       Log
	Snapshots replica.SnapshotStore
	Stream    stream.Source
	Documents Documents
	ReadModel projection.Backend
	Admin     Admin
}

// Node is a member of the cluster.
type Node struct {
	ID         int64  // random and never 0; changes with every session
	Number     int32  // lowest number that was free when the node joined
	Host       string // name of the machine
	Address    string // host:port for other nodes
	API        string // host:port of the REST API
	Version    string
	IsDraining bool // the node wants to hand over its partitions
}

// Lease names the node that may try to lead a partition. The log, not the lease, prevents two leaders.
type Lease struct {
	Partition  int32
	Node       int64 // 0 if the lease is free
	Epoch      int64 // number of claims so far
	PinnedNode int64 // leader that an operator chose, or 0
	Head       int64 // last position of the partition's log
	HeadWriter int64 // journal.RowID.Writer at that position
}

// Membership is the state of the cluster at one renewal.
type Membership struct {
	Nodes   []Node  // ordered by number
	Leases  []Lease // one per partition, in order
	Control datadir.Control
	Time    time.Time // by the database's clock
}

// Node returns the member with the given id, or nil.
func (m *Membership) Node(id int64) *Node {
	if i := slices.IndexFunc(m.Nodes, func(n Node) bool { return n.ID == id }); i >= 0 {
		return &m.Nodes[i]
	}
	return nil
}

// Leases manages the registration of the session's node and the leases of all partitions.
type Leases interface {
	// Renew extends the node's registration. With removeExpired it removes expired nodes, which frees their leases.
	Renew(ctx context.Context, isDraining, removeExpired bool) (*Membership, error)
	// Claim takes a lease and increments its epoch, unless the epoch has changed. It returns the database's time.
	Claim(ctx context.Context, lease Lease) (time.Time, error)
	// Pin chooses the leader of a partition until Unpin is called or a node joins or leaves.
	Pin(ctx context.Context, partition int32, node int64) error
	// Unpin removes the pins of all partitions.
	Unpin(ctx context.Context) error
	// Leave removes the node and frees its leases.
	Leave(ctx context.Context) error
}

// Log is the log with its maintenance.
type Log interface {
	journal.Log
	// Projected returns the positions up to which the read model is written.
	Projected(ctx context.Context) (projection.Positions, error)
	// Trim deletes a partition's rows before the position limit, except those that a snapshot or the read model needs.
	Trim(ctx context.Context, partition int32, limit int64) error
}

// Documents is the built-in document store. The opened store does not support links.
type Documents interface {
	document.RemoteConfig
	// DeleteExpired deletes the documents that have expired at now, in Unix milliseconds.
	DeleteExpired(ctx context.Context, now int64) error
}

// Admin changes the cluster as a whole. If modify returns an error, nothing is changed.
type Admin interface {
	// UpdateControl changes the operational state.
	UpdateControl(ctx context.Context, modify func(*datadir.Control) error) error
	// Purge changes the operational state and deletes all data, which ends the sessions of all nodes.
	Purge(ctx context.Context, modify func(*datadir.Control) error) error
	// Restore is like Purge, but replaces the data with an image.
	Restore(ctx context.Context, image Image, modify func(*datadir.Control) error) error
	// Export writes one consistent state of the cluster to the empty directory dir, as a data directory.
	Export(ctx context.Context, dir string) (partitions int32, err error)
	// CreatePartitions creates the missing leases and logs of the partitions 1 to total.
	CreatePartitions(ctx context.Context, total int32) error
	// CollectGarbage deletes abandoned uploads and the content of deleted snapshots and documents.
	CollectGarbage(ctx context.Context) error
}
