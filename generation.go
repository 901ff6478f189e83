package tutti

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/console"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Time limits for requests during a purge or restore.
const (
	commandGracePeriod = 100 * time.Millisecond // for running requests, until the partitions stop
	queryGracePeriod   = 2 * time.Second        // after that, until the stores close
	maxReopenWait      = 30 * time.Second       // for new requests, until they are rejected
)

// generation is the open stores with everything that is built on them. A purge, a restore or a new database session
// replaces the whole generation, so no cache can outlive its data.
type generation struct {
	inner     *cluster.Cluster
	api       *rest.API
	console   *console.Console
	handler   http.Handler
	gate      requestGate
	isRetired atomic.Bool   // set before the gate closes for a replacement
	replaced  chan struct{} // closed when the replacement has succeeded or failed
}

// node returns the local node of the latest generation.
func (c *Cluster) node() *cluster.Cluster { return c.latest.Load().inner }

// enter admits a request to the serving generation, after waiting for a running replacement. Unless it is rejected, the
// caller must call gate.inFlight.Done.
func (c *Cluster) enter(ctx context.Context) (*generation, *engine.Rejection) {
	for {
		g, joinErr := c.serving.Load(), c.joinErr.Load()
		switch {
		case c.options.Database != nil && joinErr == nil && g.inner.HasSessionEnded() && !c.background.IsStopping():
			// The generation is about to be replaced.
		case g.gate.enter():
			return g, nil
		case !g.isRetired.Load():
			return nil, engine.Reject(engine.Unavailable,
				"The cluster is shutting down and accepts no new requests; nothing was executed. Try again once it is back.")
		case joinErr != nil:
			return nil, engine.Reject(engine.Unavailable, "Nothing was executed, because %v.", *joinErr)
		case c.reopenErr.Load() != nil:
			return nil, engine.Reject(engine.Unavailable,
				"A purge or restore failed; nothing was executed. Check the server's log and restart it.")
		}
		select {
		case <-g.replaced:
			continue
		case <-ctx.Done():
		case <-time.After(maxReopenWait):
		}
		return nil, engine.Reject(engine.Unavailable, "The node is reloading its data; nothing was executed. Try again.")
	}
}

func (c *Cluster) serveHTTP(w http.ResponseWriter, r *http.Request) {
	g, rejection := c.enter(r.Context())
	if rejection != nil {
		writeUnavailable(w, r, rejection.Message)
		return
	}
	defer g.gate.inFlight.Done()
	g.handler.ServeHTTP(w, r)
}

// reopen implements maintenance.Options.Reopen.
func (c *Cluster) reopen(replace func(keyFloor int64) error) (err error) {
	if earlier := c.reopenErr.Load(); earlier != nil {
		return *earlier
	}
	old := c.serving.Load()
	defer close(old.replaced)
	defer func() {
		if err != nil {
			c.options.Logger.Error("Cannot finish a purge or restore. Fix the cause and restart.", "error", err)
			c.reopenErr.Store(&err)
		}
	}()
	keyFloor, err := old.retire()
	if errors.Is(err, disk.ErrFull) { // the stores are still open
		return err
	}
	if err != nil {
		c.options.Logger.Warn("The stores that are being replaced did not close cleanly.", "error", err)
	}
	if err := replace(keyFloor); err != nil {
		return err
	}
	o := c.options
	o.RebuildSearch, o.NoUpgradeCopy, o.Partitions = false, true, int(old.inner.PartitionCount())
	next, err := c.openGeneration(o)
	if err != nil {
		return err
	}
	c.latest.Store(next)
	if o.OnDataReplaced != nil {
		if err := o.OnDataReplaced(); err != nil {
			return err
		}
	}
	c.serving.Store(next)
	return nil
}

// retire ends the generation's requests, closes its stores and returns their highest key counter.
func (g *generation) retire() (keyFloor int64, err error) {
	g.isRetired.Store(true)
	empty := g.gate.close()
	awaitRequests := func(limit time.Duration) {
		select {
		case <-empty:
		case <-time.After(limit):
		}
	}
	g.console.Close()
	g.inner.Retire()
	awaitRequests(commandGracePeriod)
	keyFloor = g.inner.StopPartitions()
	awaitRequests(queryGracePeriod)
	return keyFloor, g.inner.Close()
}

// collector exports the metrics of the serving generation, and none while its stores are closed.
type collector struct{ c *Cluster }

func (k collector) Describe(ch chan<- *prometheus.Desc) { k.c.node().Collector().Describe(ch) }

func (k collector) Collect(ch chan<- prometheus.Metric) {
	if g := k.c.serving.Load(); g.gate.enter() {
		defer g.gate.inFlight.Done()
		g.inner.Collector().Collect(ch)
	} else if k.c.joinErr.Load() != nil {
		ch <- cluster.DatabaseDownMetric()
	}
}
