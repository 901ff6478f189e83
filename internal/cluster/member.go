package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// Defaults for a cluster on a database.
const (
	DefaultDatabasePartitions = 13 // partition 1, and twelve that divide evenly among 2, 3, 4, 6 or 12 nodes
	DefaultLease              = 3 * time.Second
)

const (
	pollInterval = 20 * time.Millisecond // between checks for a change that another node makes
	joinTimeout  = time.Minute
	drainTimeout = 20 * time.Second // for handing over all partitions at shutdown
)

// DatabaseOptions makes the node a member of the cluster in a database. Options.Dir then names an empty directory for
// caches, and Options.Partitions applies only if the database has no cluster yet.
type DatabaseOptions struct {
	Database database.Database
	Listen   func() (Transport, error) // opens the endpoint for other nodes, once per session
	Lease    time.Duration             // time after which an unresponsive node is replaced; 0 means DefaultLease
	// SnapshotBytes is the size of a partition's state changes between two snapshots. 0 means 4 to 16 MiB.
	SnapshotBytes int64
	Context       context.Context // optional; cancels Open

	stallLimit time.Duration // for tests; see stallDetector
}

// member is the part of a node that exists only with a database. It lasts for one session.
type member struct {
	c         *Cluster
	opts      DatabaseOptions
	id        int64
	session   *database.Session
	transport Transport
	cache     *journal.BlockCache
	appender  *journal.Appender

	ended      context.Context // canceled when the node must join again
	end        context.CancelCauseFunc
	background *service.Group

	heartbeat  *heartbeat
	follower   *follower
	leaders    *leaderSet
	visibility *visibility
	stalls     *stallDetector
	heads      *service.Coalescer[map[int32]journal.RowID]

	changeImports *service.Coalescer[none]

	isStopping     atomic.Bool
	routedCommands atomic.Int64 // commands on their way to a partition leader; shutdown waits for them
}

// join starts a session and opens the read model.
func (c *Cluster) join() (err error) {
	m := &member{c: c, opts: *c.opts.Database, id: 1 + rand.Int64N(math.MaxInt64), background: service.NewGroup()}
	m.opts.Lease, m.opts.Context = cmp.Or(m.opts.Lease, DefaultLease), cmp.Or(m.opts.Context, context.Background())
	if m.transport, err = m.opts.Listen(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(m.opts.Context, joinTimeout)
	defer cancel()
	host, _ := os.Hostname() // without a name, all nodes count as being on one machine
	self := database.Node{
		ID: m.id, Host: host, Address: m.transport.Address(), API: c.opts.APIAddress, Version: c.opts.Version,
	}
	partitions := cmp.Or(c.opts.Partitions, DefaultDatabasePartitions)
	if m.session, err = m.opts.Database.Join(ctx, self, partitions, m.opts.Lease); err != nil {
		m.transport.Close()
		return &JoinError{err}
	}
	m.ended, m.end = context.WithCancelCause(m.session.Context)
	m.cache, m.appender = journal.NewBlockCache(), journal.NewAppender(m.session.Log)
	m.heads = service.NewCoalescer(m.background, func(ctx context.Context) (map[int32]journal.RowID, error) {
		ctx, cancel := context.WithTimeout(ctx, m.opts.Lease)
		defer cancel()
		return m.session.Log.Heads(ctx)
	})
	m.heartbeat, m.follower, m.leaders, m.visibility = newHeartbeat(m), newFollower(m), newLeaderSet(m), newVisibility(m)
	m.stalls = &stallDetector{m: m}
	c.member, c.id = m, m.session.ClusterID
	c.store, err = projection.Open(projection.Options{Backend: m.session.ReadModel, Logger: c.opts.Logger})
	if err != nil {
		return &JoinError{err}
	}
	return nil
}

// JoinError is returned by Open if the database cannot be used at the moment. A later attempt may succeed.
type JoinError struct{ error }

// Unwrap returns the cause.
func (e *JoinError) Unwrap() error { return e.error }

// start begins to take part in the cluster, and gives the partitions some time to get leaders.
func (m *member) start() error {
	if err := m.transport.Serve(m.session.Secret, m.handleCall); err != nil {
		return err
	}
	m.background.Every(m.opts.Lease/renewalsPerLease, m.heartbeat.renewals.Trigger)
	ctx := m.opts.Context
	if err := m.refresh(ctx); err != nil {
		return &JoinError{err}
	}
	if set, found := m.c.opts.Partitions, m.c.PartitionCount(); set != 0 && set != found {
		m.c.opts.Logger.Warn("--partitions has no effect on an existing cluster.", "setting", set, "partitions", found)
	}
	m.background.Go(func() { m.refreshPeers(m.background.Context()) })
	m.followChanges()
	m.background.Every(time.Second, m.c.creations.measure)
	ctx, cancel := context.WithTimeout(ctx, 3*m.opts.Lease)
	defer cancel()
	m.waitUntil(ctx, m.hasAllLeaders)
	return nil
}

// waitUntil reports whether condition became true before ctx or the session ended.
func (m *member) waitUntil(ctx context.Context, condition func() bool) bool {
	for !condition() {
		if !m.pause(ctx) {
			return false
		}
	}
	return true
}

// pause waits before another attempt, and reports whether one should be made.
func (m *member) pause(ctx context.Context) bool {
	return m.ended.Err() == nil && service.Sleep(ctx, pollInterval)
}

// membership returns the result of the last renewal.
func (m *member) membership() *database.Membership { return m.heartbeat.latest.Load().Membership }

// refresh applies all changes of the membership, the mode and partition 1 that were committed before the call.
func (m *member) refresh(ctx context.Context) error {
	current, err := m.heartbeat.renewals.Do(ctx)
	if err == nil {
		err = m.follower.waitFor(ctx, current.Leases[0].Head)
	}
	if err == nil {
		_, err = m.leaders.reconciliations.Do(ctx)
	}
	return err
}

// refreshPeers makes the other nodes refresh. One that misses the call catches up at its next renewal.
func (m *member) refreshPeers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, m.opts.Lease/3)
	defer cancel()
	var calls sync.WaitGroup
	for _, p := range m.c.peers() {
		calls.Go(func() { _, _ = callRefresh.send(ctx, p, none{}) })
	}
	calls.Wait()
}

// refreshAll refreshes this node and the others after a change in the database.
func (m *member) refreshAll(ctx context.Context) error {
	defer m.refreshPeers(ctx)
	return m.refresh(ctx)
}

// Err returns the reason why the node cannot execute commands, or nil.
func (m *member) Err() error {
	if m.ended.Err() != nil {
		return context.Cause(m.ended)
	}
	return cmp.Or(m.appender.Err(), m.heartbeat.Err(), m.follower.Err())
}

// unavailable returns the rejection of a request that was not executed because of cause.
func unavailable(cause error) error {
	return engine.Reject(engine.Unavailable, "Nothing was executed, because %v. Send the request again later.", cause)
}

func (m *member) loadReplica(ctx context.Context, partition int32) (*replica.Replica, error) {
	return replica.Load(ctx, replica.Options{
		Partition: partition, Dir: m.c.opts.Dir, Log: m.session.Log, Snapshots: m.session.Snapshots, Cache: m.cache,
		Logger: m.c.opts.Logger,
	})
}

// drain lets the other nodes take this node's partitions and waits for the commands that it is routing.
func (m *member) drain() {
	if m.isStopping.Swap(true) || m.Err() != nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), drainTimeout)
	defer cancel()
	if m.refreshAll(ctx) != nil {
		return
	}
	m.waitUntil(ctx, func() bool {
		return m.Err() != nil || m.leaders.isEmpty() || len(eligibleNodes(m.membership())) == 0
	})
	ctx, cancel = context.WithTimeout(ctx, m.opts.Lease)
	defer cancel()
	m.waitUntil(ctx, func() bool { return m.routedCommands.Load() == 0 })
}

// stopPartitions closes the local partitions. Their last batches get one lease to commit.
func (m *member) stopPartitions() {
	m.isStopping.Store(true)
	m.end(fmt.Errorf("%w: %w", journal.ErrSessionEnded, service.ErrStopped))
	abort := time.AfterFunc(m.opts.Lease, m.appender.Close)
	defer abort.Stop()
	m.leaders.close()
	m.appender.Close()
}

// close leaves the cluster and deletes the caches.
func (m *member) close() error {
	m.stopPartitions()
	m.background.Stop()
	m.transport.Close()
	m.background.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), m.opts.Lease)
	defer cancel()
	if err := m.session.Leases.Leave(ctx); err != nil && !errors.Is(err, journal.ErrSessionEnded) {
		m.c.opts.Logger.Warn("Cannot release this node's leases. They will expire.", "error", err)
	}
	defer m.cache.Close()
	return m.follower.close()
}

// SessionEnded returns a channel that is closed when the node must be closed and opened again, because its caches may
// not match the database any more. The channel is nil without a database.
func (c *Cluster) SessionEnded() <-chan struct{} {
	if c.member == nil {
		return nil
	}
	return c.member.ended.Done()
}

// HasSessionEnded reports whether the channel of SessionEnded is closed.
func (c *Cluster) HasSessionEnded() bool { return c.member != nil && c.member.ended.Err() != nil }

// HasDatabase reports whether the node is a member of a cluster on a database.
func (c *Cluster) HasDatabase() bool { return c.member != nil }

// DatabaseErr returns the reason why the node cannot work with its database, or nil.
func (c *Cluster) DatabaseErr() error {
	if c.member == nil {
		return nil
	}
	return c.member.Err()
}
