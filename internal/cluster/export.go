package cluster

import (
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/stream"
)

// exportStopTimeout limits how long a stopping node waits for its exporters.
const exportStopTimeout = 4 * time.Second

// openExporters creates the runner of the exporters. The partitions must not be running.
func (c *Cluster) openExporters() (err error) {
	if len(c.opts.Exporters) > 0 {
		if c.raft != nil {
			return errors.New("exporters cannot be combined with --peers")
		}
		if c.exportSource, err = stream.OpenJournalSource(c.journal, c.opts.Partitions); err != nil {
			return err
		}
	}
	c.exporters = stream.NewRunner(stream.Options{
		Source: c.exportSource, Exporters: c.opts.Exporters, Status: c.opts.ExportingStatus, Logger: c.opts.Logger,
		Now: c.Now,
	})
	return nil
}

// startExport starts the exporters of a partition that is about to open, and connects them to it.
func (c *Cluster) startExport(o *partition.Options) error {
	if len(c.opts.Exporters) == 0 {
		return nil
	}
	head, err := c.exportSource.Head(o.Number)
	if err != nil {
		return err
	}
	o.EventKinds = c.exporters.EventKinds()
	o.OnDurable = func(e journal.Entry) { c.exporters.Notify(c.exportSource.WithWriter(e)) }
	o.CheckBacklog = func() error {
		if name := c.exporters.BlockedBy(o.Number); name != "" {
			return engine.Reject(engine.ResourceExhausted, "The backlog of the exporter '%s' is full, so new work is "+
				"refused. The command was not executed. Repair or resume the exporter and retry.", name)
		}
		return nil
	}
	return c.exporters.Start(c.background.Context(), o.Number, head)
}

// closeExporters stops the exporters after the partitions have stopped.
func (c *Cluster) closeExporters() {
	ctx, cancel := context.WithTimeout(context.Background(), exportStopTimeout)
	defer cancel()
	switch {
	case c.exporters == nil:
	case c.isRetired.Load() || c.opts.Dir == "": // the log does not outlive this node
		c.exporters.Abandon(ctx)
	default:
		c.exporters.Close(ctx)
	}
}

// Exporters returns the status of each exporter.
func (c *Cluster) Exporters(ctx context.Context) ([]stream.ExporterStatus, error) {
	return c.exporters.Statuses(ctx, c.opts.Partitions)
}
