package cluster

import (
	"cmp"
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
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/quota"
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
	// ProcessRetention overrides Retention by process id.
	ProcessRetention map[string]time.Duration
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

	Quotas       quota.Config
	QuotaMetrics quota.Metrics // required with Quotas

	Traces *telemetry.Exporter // optional span exporter

	Exporters       []*stream.Exporter
	ExportingStatus func() string // see stream.Options.Status; required with Exporters

	Database   *DatabaseOptions // nil for a single node
	APIAddress string           // REST address advertised to other nodes

	// DocumentStores lists additional document stores by name. A nil entry is an alias of the built-in store.
	DocumentStores map[string]document.RemoteConfig
	DocumentStore  string // name of the default store; empty means the built-in store

	skipSweeps bool // lets a test show that job hints work on their own
}

// Cluster is the local node: it owns the stores and partitions and routes commands. It is safe for concurrent use.
type Cluster struct {
	opts              Options
	disk              *disk.Monitor    // nil for an in-memory cluster
	journal           *journal.Journal // nil with a database
	member            *member          // nil without a database
	id                string
	store             *projection.Store
	documents         *document.Store
	databaseDocuments document.Remote            // replaces documents, except for drafts; nil without a database
	buckets           map[string]document.Remote // document stores by name; a nil value means the built-in store
	handles           atomic.Pointer[[]*partitionHandle]
	peerList          atomic.Pointer[[]*peer]
	routing           atomic.Pointer[state.Routing]
	jobs              jobPoller
	directory         atomic.Pointer[identity.Directory]
	accessCache       accessCache
	onSearches        atomic.Pointer[func([]int64)]
	creations         creationRouter
	snapshots         snapshotter
	background        *service.Group
	tasks             taskSet

	exporters    *stream.Runner
	exportSource *stream.JournalSource // nil without exporters

	clockMu      sync.Mutex // held while the clock is read and changed
	endPolls     context.CancelFunc
	isRecovering atomic.Bool
	isRetired    atomic.Bool // see Retire
}

// Open opens the stores, replays the journal into the read model and starts the partitions. With a database it joins
// the cluster instead, and may return a *JoinError.
func Open(o Options) (*Cluster, error) {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = func() int64 { return time.Now().UnixMilli() }
	}
	c := &Cluster{opts: o, background: service.NewGroup()}
	c.handles.Store(new([]*partitionHandle))
	c.peerList.Store(new([]*peer))
	c.snapshots.c = c
	c.isRecovering.Store(o.Recovering)
	polling, endPolls := context.WithCancel(c.background.Context())
	c.endPolls = endPolls
	c.jobs = jobPoller{c: c, stopping: polling.Done(), slots: fairshare.NewSlots[identity.Ref](maxPolls)}
	if err := c.openBuckets(); err != nil {
		return nil, err
	}
	if err := c.watchDisk(); err != nil {
		return nil, err
	}
	openStorage, startPartitions := storeOpener{c}.openStores, c.openPartitions
	if o.Database != nil {
		openStorage, startPartitions = c.join, func() error { return c.member.start() }
	}
	openDocuments := func() error { return c.openDocuments(o.FS) }
	for _, step := range []func() error{openStorage, openDocuments, c.openExporters, startPartitions} {
		if err := step(); err != nil {
			return nil, errors.Join(err, c.Close())
		}
	}
	(&housekeeper{c: c}).start()
	if !o.skipSweeps {
		c.background.Every(sweepInterval, c.jobs.sweep)
	}
	if c.opts.Quotas.Has(quota.DocumentBytes) {
		c.background.Every(expirySweepInterval, func() { sweepExpiredDocuments(c) })
	}
	c.background.Go(func() { probeBuckets(c.background.Context(), c.buckets, c.opts.Logger) })
	return c, nil
}

// openPartitions starts all partitions of a single node.
func (c *Cluster) openPartitions() error {
	c.disk.BlockWhenFull()
	err := c.viewGlobals(func(tx *state.Tx) {
		c.directory.Store(engine.ReadDirectory(tx))
		c.routing.Store(new(cmp.Or(tx.Meta().Routing, state.NewRouting(1, c.opts.Partitions))))
	})
	if err != nil {
		return err
	}
	c.addHandles(int(c.opts.Partitions))
	for _, h := range c.partitions() {
		o := c.partitionOptions(h.number)
		o.Journal, o.OnIdentityChange = c.journal, c.directory.Store
		if err := c.startJournalExport(&o); err != nil {
			return err
		}
		if _, err := h.open(o); err != nil {
			return err
		}
	}
	return nil
}

// viewGlobals calls read with this node's copy of the state of partition 1.
func (c *Cluster) viewGlobals(read func(*state.Tx)) error {
	if c.member != nil {
		return c.member.follower.view(read)
	}
	return c.journal.View(1, read)
}

// partitionOptions returns the options that do not depend on where the partition is stored.
func (c *Cluster) partitionOptions(number int32) partition.Options {
	o := partition.Options{
		Number:               number,
		Partitions:           c.PartitionCount(),
		Now:                  c.opts.Now,
		Logger:               c.opts.Logger,
		Expressions:          feel.Limits{Time: c.opts.ExpressionTimeout},
		UniqueBusinessIDs:    c.opts.UniqueBusinessIDs,
		IDPattern:            c.opts.IDPattern,
		GatewayDocumentOrder: c.opts.GatewayDocumentOrder,
		KeyFloor:             c.opts.KeyFloor,
		Quotas:               c.opts.Quotas,
		Paused:               c.isRecovering.Load(),
		Lag:                  c.store.Lag,
		CheckSpace:           c.checkDiskSpace,
		OnBatchSearches:      c.startBatchSearches,
		ClaimPolls:           c.jobs.claimPolls,
	}
	if c.opts.Traces != nil {
		o.Traces = func(records []record.Record) { c.opts.Traces.Export(c.ID(), records) }
	}
	o.Feed = func(position int64, records []record.Record) error {
		err := c.store.Feed(projection.Batch{Partition: number, Position: position, Records: records})
		if errors.Is(err, projection.ErrNotAcquired) { // see leader.releaseStalledReadModel
			return nil
		}
		return err
	}
	o.OnJobsAvailable = func(queues []engine.JobQueue) { c.jobs.announce(number, queues) }
	return o
}

// Close shuts the node down. Acknowledged commands are durable even without it.
func (c *Cluster) Close() error {
	if c.member != nil {
		c.endPolls()
		c.member.drain()
	}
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
	if c.member != nil {
		errs = append(errs, c.member.close())
	}
	for _, h := range c.partitions() {
		errs = append(errs, h.close())
	}
	c.closeExporters()
	c.background.Wait()
	c.snapshots.trimMu.Lock() // wait for a running snapshot
	defer c.snapshots.trimMu.Unlock()
	errs = append(errs, storeOpener{c}.closeStores())
	c.disk.Close()
	return errors.Join(errs...)
}

// Store returns the read model.
func (c *Cluster) Store() *projection.Store { return c.store }

// JournalErr returns the corruption detected in the journal of a single node, if any.
func (c *Cluster) JournalErr() error {
	if c.journal == nil {
		return nil
	}
	return c.journal.Err()
}

// Directory returns the current users, roles and authorizations.
func (c *Cluster) Directory() *identity.Directory { return c.directory.Load() }

// PartitionStatus is the health of a partition.
type PartitionStatus struct {
	Number  int32 // starts at 1
	Err     error // nil if healthy
	IsLocal bool  // whether this node is the leader
}

// Partitions returns the health of every partition.
func (c *Cluster) Partitions() (all []PartitionStatus) {
	for _, h := range c.partitions() {
		all = append(all, PartitionStatus{h.number, h.Err(), h.local.Load() != nil})
	}
	return all
}

// Err returns the failures of the node's partitions and stores, or nil if they are healthy.
func (c *Cluster) Err() error {
	var errs []error
	for _, h := range c.partitions() {
		errs = append(errs, h.Err())
	}
	return errors.Join(append(errs, c.DatabaseErr(), c.JournalErr(), c.ReadModelErr())...)
}
