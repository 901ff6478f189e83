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
	"github.com/tutti-io/tutti/internal/storage/disk"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// Options describes a node of a cluster, which is mostly the only one.
type Options struct {
	Dir        string                     // empty: in memory
	FS         vfs.FS                     // of the journal, for tests; nil: the machine's
	Space      func() (disk.Space, error) // what the disk has left, for tests; nil: the machine is asked
	Partitions int32
	Version    string // of the program, for backups and other nodes to tell
	Logger     *slog.Logger
	// RebuildSearch makes the read model anew from what lives, whether it fits or not.
	RebuildSearch bool

	Retention  time.Duration // age at which finished instances go; 0: never
	Expression time.Duration // after which an expression is given up, as the last resort; 0: 5 s
	// UniqueBusinessIDs lets no process have two active instances with one business id, called ones aside.
	UniqueBusinessIDs bool
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern identity.IDPattern
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
	// Checks say what limits callers. The zero value lets everybody do everything.
	Checks identity.Checks
	Now    func() int64 // Unix milliseconds; nil: the machine's clock

	Traces *telemetry.Exporter // is told what has ended; nil: nobody is

	Several *Several // nil: the node is the cluster
	API     string   // where this node serves the API, for the others

	// DocumentStores are stores of documents besides the cluster's own, by name. One without a kind is another name of that.
	DocumentStores map[string]document.RemoteConfig
	DocumentStore  string // the one that is meant where none is named; empty: the cluster's own
}

// Cluster is an open cluster.
type Cluster struct {
	o          Options
	room       *disk.Monitor // nil: in memory
	journal    *journal.Journal
	id         string // of the journal
	store      *projection.Store
	documents  *document.Store
	buckets    map[string]document.Remote // stores of documents, by name; nil: the one above
	partitions []*seat
	nodes      *nodes // nil: there is one
	couriers   []*courier
	polls      polls
	people     atomic.Pointer[identity.Directory]
	callers    callers
	next       atomic.Uint32
	trimming   sync.Mutex // held while the log is trimmed, or must not be
	backup     sync.Mutex // held while a backup is made
	stop       chan struct{}
	background sync.WaitGroup
	beginning  sync.Mutex      // held while something begins behind a request, or the cluster to close
	behind     []chan struct{} // what has begun so, each closed when it is over
}

// Open opens the store and starts the partitions; the read model catches up with what the journal has kept for it. A node of several waits until
// it can decide and search with the others.
func Open(o Options) (*Cluster, error) {
	for {
		c, err := open(o)
		if !errors.Is(err, ErrReopen) { // else there is a copy of the others' data now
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
	c := &Cluster{o: o, stop: make(chan struct{})}
	if err := c.openBuckets(); err != nil {
		return nil, err
	}
	if err := c.watchDisk(); err != nil {
		return nil, err
	}
	err := c.checkNode()
	if err == nil && o.Several != nil {
		err = c.openNodes()
	}
	if err == nil {
		err = c.openStores()
	}
	if err == nil {
		err = c.openDocuments(o.FS)
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	c.room.BlockWhenFull()
	if err := c.journal.View(1, func(tx *state.Tx) { c.people.Store(engine.ReadDirectory(tx)) }); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	for n := int32(1); n <= o.Partitions; n++ {
		c.couriers = append(c.couriers, newCourier(c, n))
	}
	if err := c.openPartitions(); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	for _, k := range c.couriers {
		c.background.Go(k.run)
	}
	c.background.Go(c.housekeeping)
	c.background.Go(c.tryBuckets)
	if c.nodes == nil {
		c.background.Go(c.expireDocuments)
	}
	return c, nil
}

// openPartitions opens all of them, or begins to take part in the log that says which are this node's.
func (c *Cluster) openPartitions() error {
	for n := int32(1); n <= c.o.Partitions; n++ {
		c.partitions = append(c.partitions, &seat{c: c, number: n})
	}
	if c.nodes != nil {
		return c.nodes.takePart()
	}
	for _, s := range c.partitions {
		p, err := c.openPartition(s, 0)
		if err != nil {
			return err
		}
		s.here.Store(p)
	}
	return nil
}

func (c *Cluster) openPartition(s *seat, epoch int64) (*partition.Partition, error) {
	o := partition.Options{Number: s.number, Partitions: c.o.Partitions, Journal: c.journal, Now: c.o.Now, Logger: c.o.Logger,
		Expressions: feel.Limits{Time: c.o.Expression}, UniqueBusinessIDs: c.o.UniqueBusinessIDs,
		IDPattern:            c.o.IDPattern,
		GatewayDocumentOrder: c.o.GatewayDocumentOrder,
		Lag:                  c.store.Lag,
		Full:                 c.full,
		Deliver:              c.couriers[s.number-1].outgoing,
		Takers:               c.takers}
	if c.o.Traces != nil {
		o.Traces = func(records []record.Record) { c.o.Traces.Export(c.ID(), records) }
	}
	if c.nodes != nil { // the rest is learned from the log, by all nodes alike
		o.Epoch, o.Note = epoch, note
		o.Confirm = func() error { return c.nodes.confirm(s.number, epoch) }
		return partition.Open(o)
	}
	o.Feed = func(position int64, records []record.Record) error {
		return c.store.Feed(projection.Batch{Partition: s.number, Position: position, Records: records})
	}
	o.Work, o.People = c.polls.announce, c.people.Store
	return partition.Open(o)
}

// Close ends the cluster. What was acknowledged is on disk, with or without Close.
func (c *Cluster) Close() error {
	c.beginning.Lock()
	select {
	case <-c.stop:
		c.beginning.Unlock()
		return nil
	default:
		close(c.stop)
	}
	c.beginning.Unlock()
	done := make(chan error, 1)
	go func() { done <- c.close() }()
	look := time.NewTicker(time.Second)
	defer look.Stop()
	for {
		select {
		case err := <-done:
			return err
		case <-look.C:
			if c.room.IsFull() { // what waits for space would wait for ever
				return fmt.Errorf("%w, so the cluster could not be closed in order; nothing that was answered is lost", disk.ErrFull)
			}
		}
	}
}

func (c *Cluster) close() error {
	if c.store != nil {
		c.store.Unbound()
	}
	var errs []error
	if c.nodes != nil {
		errs = append(errs, c.nodes.leave())
	}
	for _, s := range c.partitions {
		if p := s.here.Load(); p != nil {
			if err := p.Close(); c.nodes == nil || !errors.Is(err, partition.ErrStopped) { // else another node has it already
				errs = append(errs, err)
			}
		}
	}
	for _, k := range c.couriers {
		k.close()
	}
	c.background.Wait()
	c.trimming.Lock() // a backup may be reading
	defer c.trimming.Unlock()
	if c.store != nil {
		errs = append(errs, c.store.Close())
	}
	if c.journal != nil {
		errs = append(errs, c.journal.Close())
	}
	c.room.Close()
	return errors.Join(errs...)
}

// Store is the read model.
func (c *Cluster) Store() *projection.Store { return c.store }

// Damage tells what of the journal cannot be read as it was written; nil while nothing of that kind was met.
func (c *Cluster) Damage() error { return c.journal.Err() }

// Directory is what the cluster knows of people and programs, with everything that was acknowledged.
func (c *Cluster) Directory() *identity.Directory { return c.people.Load() }

// Partition is how a partition is.
type Partition struct {
	Number int32 // from 1
	Err    error // why it cannot work; nil when all is well
}

// Partitions tells how the partitions are.
func (c *Cluster) Partitions() []Partition {
	out := make([]Partition, len(c.partitions))
	for i, p := range c.partitions {
		out[i] = Partition{p.Number(), p.Err()}
	}
	return out
}

// Err tells why the cluster cannot work; nil when all is well.
func (c *Cluster) Err() error {
	var errs []error
	for _, p := range c.partitions {
		errs = append(errs, p.Err())
	}
	if c.nodes != nil {
		errs = append(errs, c.nodes.Err())
	}
	return errors.Join(append(errs, c.journal.Err(), c.store.Err())...)
}

// Decides tells why the cluster takes no commands; nil when it does. A node that does not reach most others is well by itself, and can decide nothing.
func (c *Cluster) Decides() error {
	if err := c.Err(); err != nil || c.nodes == nil {
		return err
	}
	if log := c.nodes.log.Load(); log != nil && log.Status().Lost {
		return consensus.ErrNoLeader
	}
	return nil
}

// Current waits until what is read here besides searches, such as the directory, has everything that was acknowledged before the call. It always has
// where one node is the cluster.
func (c *Cluster) Current(ctx context.Context) error {
	if c.nodes == nil {
		return nil
	}
	return c.nodes.current(ctx)
}

// Visible waits until searches see everything that was acknowledged before the call.
func (c *Cluster) Visible(ctx context.Context) error {
	if c.nodes != nil {
		return c.nodes.visible(ctx)
	}
	for _, s := range c.partitions {
		p := s.here.Load()
		if err := p.Served(ctx); err != nil {
			return err
		}
		if err := c.store.Wait(ctx, p.Number(), p.Position()); err != nil {
			return err
		}
	}
	return nil
}

// housekeeping trims what nobody needs any more, in small steps.
func (c *Cluster) housekeeping() {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	trimmed := make([]int64, len(c.partitions))
	for n := 0; ; n++ {
		select {
		case <-c.stop:
			return
		case <-tick.C:
		}
		if c.trimming.TryLock() { // a backup goes before
			c.trim(trimmed)
			c.trimming.Unlock()
		}
		if c.o.Retention > 0 && n%10 == 0 {
			c.forget()
		}
	}
}

// trim forgets of the log what the read model has made durable. trimmed is how far that went before, by partition.
func (c *Cluster) trim(trimmed []int64) {
	for i, p := range c.partitions {
		if upTo := c.store.Durable(p.Number()); upTo > trimmed[i] {
			if err := c.journal.Trim(p.Number(), upTo); err != nil {
				c.o.Logger.Warn("the log could not be trimmed", "partition", p.Number(), "error", err)
			}
			trimmed[i] = upTo
		}
	}
}

// forget removes old instances; on several nodes all do so up to the same time, which the log tells.
func (c *Cluster) forget() {
	before := c.o.Now() - c.o.Retention.Milliseconds()
	if c.nodes != nil {
		c.nodes.forget(before)
		if before = c.nodes.old.Load(); before == 0 {
			return
		}
	}
	c.retain(before)
}

func (c *Cluster) retain(before int64) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	removed, err := c.store.Retain(ctx, before)
	if removed > 0 {
		c.o.Logger.Info("old instances were removed", "processInstances", removed, "endedBefore", time.UnixMilli(before).UTC())
	}
	if err != nil && ctx.Err() == nil {
		c.o.Logger.Warn("old instances could not be removed", "error", err)
	}
}
