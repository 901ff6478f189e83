package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/disk"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/stream"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// Options configures the local node.
type Options struct {
	Dir        string                     // data directory; empty keeps all data in memory
	FS         vfs.FS                     // replaces the file system in tests
	Space      func() (disk.Space, error) // replaces the disk space query in tests
	Partitions int32
	Version    string // program version, reported in backups and to other nodes
	Logger     *slog.Logger
	// RebuildSearch forces a rebuild of the read model from the engine state.
	RebuildSearch bool
	KeyFloor      int64 // see engine.Options
	Recovering    bool  // see Cluster.SetRecovering

	Retention         time.Duration // how long finished instances are kept; 0 means forever
	ExpressionTimeout time.Duration // time limit of one FEEL expression; 0 means 5 s
	// UniqueBusinessIDs allows only one active root instance per process and business id.
	UniqueBusinessIDs bool
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern identity.IDPattern
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
	// Checks selects the access checks. The zero value disables them.
	Checks identity.Checks
	Now    func() int64 // clock in Unix milliseconds; nil means the system clock

	Traces *telemetry.Exporter // optional span exporter

	Exporters       []*stream.Exporter
	ExportingStatus func() string // see stream.Options.Status; required with Exporters

	Replication *ReplicationOptions // nil for a single node
	APIAddress  string              // REST address advertised to other nodes

	// DocumentStores lists additional document stores by name. A nil entry is an alias of the built-in store.
	DocumentStores map[string]document.RemoteConfig
	DocumentStore  string // name of the default store; empty means the built-in store
}

// Cluster is the local node: it owns the stores and partitions and routes commands. It is safe for concurrent use.
type Cluster struct {
	opts        Options
	disk        *disk.Monitor // nil for an in-memory cluster
	journal     *journal.Journal
	id          string // cluster id stored in the journal
	store       *projection.Store
	documents   *document.Store
	buckets     map[string]document.Remote // document stores by name; a nil value means the built-in store
	partitions  []*partitionHandle
	raft        *raftNode // nil for a single node
	relays      []*outboxRelay
	jobs        jobPoller
	directory   atomic.Pointer[identity.Directory]
	accessCache accessCache
	onSearches  atomic.Pointer[func([]int64)]
	roundRobin  atomic.Uint32
	snapshots   snapshotter
	background  *service.Group
	relayGroup  *service.Group // stopped after the partitions, which send messages until they close
	tasks       taskSet

	exporters    *stream.Runner
	exportSource *stream.JournalSource // nil without exporters

	clockMu      sync.Mutex // held while the clock is read and changed
	endPolls     context.CancelFunc
	isRecovering atomic.Bool
	isRetired    atomic.Bool // see Retire
}

// Open opens the stores, replays the journal into the read model and starts the partitions. With replication it blocks
// until the node has caught up with a quorum.
func Open(o Options) (*Cluster, error) {
	for {
		c, err := open(o)
		if !errors.Is(err, ErrReopen) { // ErrReopen: a downloaded snapshot is ready to install
			return c, err
		}
	}
}

func open(o Options) (*Cluster, error) {
	if o.Partitions < 1 {
		o.Partitions = 1
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = func() int64 { return time.Now().UnixMilli() }
	}
	c := &Cluster{opts: o, background: service.NewGroup(), relayGroup: service.NewGroup()}
	c.snapshots.c = c
	c.isRecovering.Store(o.Recovering)
	polling, endPolls := context.WithCancel(c.background.Context())
	c.endPolls = endPolls
	c.jobs = jobPoller{access: c.Access, stopping: polling.Done(), logger: o.Logger}
	if err := c.openBuckets(); err != nil {
		return nil, err
	}
	if err := c.watchDisk(); err != nil {
		return nil, err
	}
	err := c.checkNode()
	if err == nil && o.Replication != nil {
		err = c.openRaftNode()
	}
	if err == nil {
		err = c.openStores()
	}
	if err == nil {
		err = c.openDocuments(o.FS)
	}
	if err == nil {
		err = c.openExporters()
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	c.disk.BlockWhenFull()
	if err := c.journal.View(1, func(tx *state.Tx) { c.directory.Store(engine.ReadDirectory(tx)) }); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	for n := int32(1); n <= o.Partitions; n++ {
		c.relays = append(c.relays, newOutboxRelay(c, n))
	}
	if err := c.openPartitions(); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	for _, relay := range c.relays {
		c.relayGroup.Go(relay.run)
	}
	keeper := &housekeeper{
		opts:      c.opts,
		journal:   c.journal,
		store:     c.store,
		documents: c.documents,
		exporters: c.exporters,
		raft:      c.raft,
		trimMu:    &c.snapshots.trimMu,
	}
	keeper.start(c.background)
	c.background.Go(c.probeBuckets)
	return c, nil
}

// openPartitions starts all partitions on a single node. With replication it starts Raft, which assigns them.
func (c *Cluster) openPartitions() error {
	for n := int32(1); n <= c.opts.Partitions; n++ {
		c.partitions = append(c.partitions, &partitionHandle{c: c, number: n})
	}
	c.jobs.partitions = c.partitions
	if c.raft != nil {
		return c.raft.start()
	}
	for _, s := range c.partitions {
		p, err := c.openPartition(s, 0)
		if err != nil {
			return err
		}
		s.local.Store(p)
	}
	return nil
}

// openPartition starts a partition on this node for the given leader epoch.
func (c *Cluster) openPartition(s *partitionHandle, epoch int64) (*partition.Partition, error) {
	o := partition.Options{
		Number:               s.number,
		Partitions:           c.opts.Partitions,
		Journal:              c.journal,
		Now:                  c.opts.Now,
		Logger:               c.opts.Logger,
		Expressions:          feel.Limits{Time: c.opts.ExpressionTimeout},
		UniqueBusinessIDs:    c.opts.UniqueBusinessIDs,
		IDPattern:            c.opts.IDPattern,
		GatewayDocumentOrder: c.opts.GatewayDocumentOrder,
		KeyFloor:             c.opts.KeyFloor,
		Paused:               c.opts.Recovering,
		Lag:                  c.store.Lag,
		CheckSpace:           c.checkDiskSpace,
		Deliver:              c.relays[s.number-1].send,
		OnBatchSearches:      c.startBatchSearches,
		ClaimPolls:           c.jobs.claimPolls,
	}
	if err := c.startExport(&o); err != nil {
		return nil, err
	}
	if c.opts.Traces != nil {
		o.Traces = func(records []record.Record) { c.opts.Traces.Export(c.ID(), records) }
	}
	if c.raft != nil { // every node applies the other effects from the Raft log
		o.Epoch, o.EncodeMetadata = epoch, encodeBatchMetadata
		o.ConfirmLeadership = func() error { return c.raft.confirmLeadership(s.number, epoch) }
		return partition.Open(o)
	}
	o.Feed = func(position int64, records []record.Record) error {
		return c.store.Feed(projection.Batch{Partition: s.number, Position: position, Records: records})
	}
	o.OnJobsAvailable, o.OnIdentityChange = c.jobs.polls.announce, c.directory.Store
	return partition.Open(o)
}

// Close shuts the node down. Acknowledged commands are durable even without it.
func (c *Cluster) Close() error {
	if !c.background.Stop() {
		return nil
	}
	done := make(chan error, 1)
	go func() { done <- c.close() }()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		select {
		case err := <-done:
			return err
		case <-ticker.C:
			if c.disk.IsFull() { // blocked writes would never finish
				return fmt.Errorf("%w, so graceful shutdown failed; no acknowledged command is lost", disk.ErrFull)
			}
		}
	}
}

func (c *Cluster) close() error {
	if c.store != nil {
		c.store.DisableBackpressure()
	}
	var errs []error
	if c.raft != nil {
		errs = append(errs, c.raft.shutdown())
	}
	for _, s := range c.partitions {
		if p := s.local.Load(); p != nil {
			if err := p.Close(); !errors.Is(err, partition.ErrStopped) { // ErrStopped: already transferred or stopped
				errs = append(errs, err)
			}
		}
	}
	c.closeExporters()
	c.relayGroup.Stop()
	c.relayGroup.Wait()
	c.background.Wait()
	c.snapshots.trimMu.Lock() // wait for a running snapshot
	defer c.snapshots.trimMu.Unlock()
	if c.store != nil {
		errs = append(errs, c.store.Close())
	}
	if c.journal != nil {
		errs = append(errs, c.journal.Close())
	}
	c.disk.Close()
	return errors.Join(errs...)
}

// Store returns the read model.
func (c *Cluster) Store() *projection.Store { return c.store }

// JournalErr returns the corruption detected in the journal, if any.
func (c *Cluster) JournalErr() error { return c.journal.Err() }

// Directory returns the current users, roles and authorizations.
func (c *Cluster) Directory() *identity.Directory { return c.directory.Load() }

// PartitionStatus is the health of a partition.
type PartitionStatus struct {
	Number int32 // starts at 1
	Err    error // nil if healthy
}

// Partitions returns the health of every partition.
func (c *Cluster) Partitions() []PartitionStatus {
	out := make([]PartitionStatus, len(c.partitions))
	for i, p := range c.partitions {
		out[i] = PartitionStatus{p.Number(), p.Err()}
	}
	return out
}

// Err returns the failures of the node's partitions and stores, or nil if they are healthy.
func (c *Cluster) Err() error {
	var errs []error
	for _, p := range c.partitions {
		errs = append(errs, p.Err())
	}
	if c.raft != nil {
		errs = append(errs, c.raft.Err())
	}
	return errors.Join(append(errs, c.journal.Err(), c.store.Err())...)
}

// CheckAvailable returns an error if the node cannot execute commands because it has failed or has no quorum.
func (c *Cluster) CheckAvailable() error {
	if err := c.Err(); err != nil || c.raft == nil {
		return err
	}
	if log := c.raft.log.Load(); log != nil && log.Status().Lost {
		return consensus.ErrNoLeader
	}
	return nil
}

// WaitApplied blocks until the local engine state and directory include every command acknowledged before the call. On
// a single node it returns immediately.
func (c *Cluster) WaitApplied(ctx context.Context) error {
	if c.raft == nil {
		return nil
	}
	return c.raft.waitApplied(ctx)
}

// WaitVisible blocks until the read model includes every command acknowledged before the call.
func (c *Cluster) WaitVisible(ctx context.Context) error {
	if c.raft != nil {
		return c.raft.waitVisible(ctx)
	}
	for _, s := range c.partitions {
		p := s.local.Load()
		if err := p.WaitScheduled(ctx); err != nil {
			return err
		}
		if err := c.store.Wait(ctx, p.Number(), p.Position()); err != nil {
			return err
		}
	}
	return nil
}
