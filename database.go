package tutti

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/cluster/maintenance"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

const (
	joinRetryDelay       = 500 * time.Millisecond
	joinErrorLogInterval = 30 * time.Second
)

// DatabaseOptions connects the tutti binary to its database. Open waits until the database is usable or Context is
// done. It is not a stable API.
type DatabaseOptions struct {
	cluster.DatabaseOptions
	OnJoinError func(error) // optional; receives the error of each failed attempt to join the cluster
}

// openMember joins the cluster in the database, and does so again whenever the session ends.
func (c *Cluster) openMember() (err error) {
	o := c.options
	if c.lock, err = datadir.LockCache(o.Data); err != nil {
		return err
	}
	c.maintenance = maintenance.New(maintenance.Options{
		Dir: o.Data, Database: sharedDatabase{c}, Backups: o.Backups, Logger: o.Logger,
		Partitions: func() int32 { return c.node().PartitionCount() },
	})
	if err := c.maintenance.Load(); err != nil {
		return err
	}
	if err := c.joinWithRetry(cmp.Or(o.Database.Context, context.Background())); err != nil {
		return err
	}
	c.background.Go(c.rejoinLoop)
	return nil
}

// joinWithRetry returns when a new generation is serving or ctx is done. At the first start it also returns the errors
// that waiting cannot fix, such as a busy port.
func (c *Cluster) joinWithRetry(ctx context.Context) error {
	var loggedAt time.Time
	for {
		err := c.join(ctx)
		if err == nil {
			c.joinErr.Store(nil)
			return nil
		}
		if ctx.Err() != nil || c.serving.Load() == nil && !errors.As(err, new(*cluster.JoinError)) {
			if errors.Is(err, ctx.Err()) {
				return err
			}
			return errors.Join(err, ctx.Err())
		}
		previous := c.joinErr.Swap(&err)
		if previous == nil || (*previous).Error() != err.Error() || time.Since(loggedAt) > joinErrorLogInterval {
			loggedAt = time.Now()
			c.options.Logger.Error("Cannot join the cluster. Retrying.", "error", err)
		}
		if report := c.options.Database.OnJoinError; report != nil {
			report(err)
		}
		service.Sleep(ctx, joinRetryDelay)
	}
}

// join makes one attempt to open a generation on an empty cache.
func (c *Cluster) join(ctx context.Context) (err error) {
	o := c.options
	o.Database = new(*o.Database)
	o.Database.Context = ctx
	if o.Data, err = datadir.ResetCache(o.Data); err != nil {
		return err
	}
	g, err := c.openGeneration(o)
	if err != nil {
		return err
	}
	c.latest.Store(g)
	if c.serving.Load() != nil && o.OnDataReplaced != nil {
		if err := o.OnDataReplaced(); err != nil {
			_, _ = g.retire() // the first error takes precedence
			return err
		}
	}
	c.serving.Store(g)
	return nil
}

// rejoinLoop replaces each generation whose session has ended, until the cluster is closed.
func (c *Cluster) rejoinLoop() {
	for !c.background.IsStopping() {
		old := c.serving.Load()
		select {
		case <-old.inner.SessionEnded():
		case <-c.background.Stopping():
			return
		}
		c.options.Logger.Warn("Dropping the caches and joining the cluster again.", "reason", old.inner.DatabaseErr())
		_, _ = old.retire() // its last writes fail, as expected
		if err := c.joinWithRetry(c.background.Context()); err != nil {
			c.joinErr.Store(&service.ErrStopped)
		}
		close(old.replaced)
	}
}

// SharedSetupKey returns a key for [Cluster.SetSetupKey] that is the same on all nodes, or "" without a database.
func (c *Cluster) SharedSetupKey() string { return c.node().SharedSetupKey() }

// AddPartitions grows a cluster on a database to total partitions. After an error, another call continues the work.
func (c *Cluster) AddPartitions(ctx context.Context, total int32) error {
	return c.node().AddPartitions(ctx, total)
}

// LeadsFirstPartition reports whether this node leads partition 1, and thus runs the tasks of the whole cluster.
func (c *Cluster) LeadsFirstPartition() bool { return c.node().LeadsFirstPartition() }

// sharedDatabase implements maintenance.Database across generations.
type sharedDatabase struct{ c *Cluster }

func (d sharedDatabase) Control() datadir.Control { return d.c.node().Control() }

func (d sharedDatabase) NodeID() int64 { return d.c.node().NodeID() }

func (d sharedDatabase) Administer(ctx context.Context, change func(database.Admin) error) error {
	g := d.c.serving.Load()
	if err := g.inner.Administer(ctx, change); err != nil {
		return err
	}
	if !g.inner.HasSessionEnded() {
		return nil
	}
	select {
	case <-g.replaced:
	case <-ctx.Done(): // the change is committed all the same
	}
	return nil
}
