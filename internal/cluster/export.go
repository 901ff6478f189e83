package cluster

import (
	"cmp"
	"context"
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
	var source stream.Source
	if c.member != nil {
		source = c.member.session.Stream
		c.opts.ExportingStatus = func() string { return cmp.Or(c.Control().Exporting, stream.Exporting) }
	} else if len(c.opts.Exporters) > 0 {
		if c.exportSource, err = stream.OpenJournalSource(c.journal, c.opts.Partitions); err != nil {
			return err
		}
		source = c.exportSource
	}
	c.exporters = stream.NewRunner(stream.Options{
		Source: source, Exporters: c.opts.Exporters, Status: c.opts.ExportingStatus, Logger: c.opts.Logger,
		Now: c.Now,
	})
	return nil
}

// startJournalExport is startExport for a partition of a single node.
func (c *Cluster) startJournalExport(o *partition.Options) error {
	if len(c.opts.Exporters) == 0 {
		return nil
	}
	head, err := c.exportSource.Head(o.Number)
	if err != nil {
		return err
	}
	return c.startExport(c.background.Context(), o, head, c.exportSource.WithWriter)
}

// startExport starts the exporters of a partition that is about to open at head, and connects them to it.
func (c *Cluster) startExport(
	ctx context.Context, o *partition.Options, head int64, withWriter func(journal.Entry) journal.Entry,
) error {
	if len(c.opts.Exporters) == 0 {
		return nil
	}
	o.EventKinds = c.exporters.EventKinds()
	o.OnDurable = func(e journal.Entry) { c.exporters.Notify(withWriter(e)) }
	o.CheckBacklog = func() error {
		if name := c.exporters.BlockedBy(o.Number); name != "" {
			return engine.Reject(engine.ResourceExhausted, "The backlog of the exporter '%s' is full, so new work is "+
				"refused. The command was not executed. Repair or resume the exporter and retry.", name)
		}
		return nil
	}
	return c.exporters.Start(ctx, o.Number, head)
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
	return c.exporters.Statuses(ctx, c.PartitionCount())
}
