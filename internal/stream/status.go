package stream

import (
	"context"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

// ExporterStatus summarizes an exporter over all partitions.
type ExporterStatus struct {
	Name           string `json:"name"`
	Target         string `json:"target"`
	Status         string `json:"status"`
	LagMillis      int64  `json:"lagMillis"` // age of the oldest entry after a cursor
	BacklogBatches int64  `json:"backlogBatches"`
	BacklogBytes   int64  `json:"backlogBytes"`
	// SkippedBatches counts the gaps that await delivery and, for this node's partitions, all gaps since their start.
	SkippedBatches int64  `json:"skippedBatches"`
	Error          string `json:"error,omitempty"` // current failure on one of this node's partitions
}

// Statuses returns the status of each exporter for the partitions from 1 to partitions, whichever node leads them.
func (r *Runner) Statuses(ctx context.Context, partitions int32) ([]ExporterStatus, error) {
	all := make([]ExporterStatus, len(r.opts.Exporters))
	for i, e := range r.opts.Exporters {
		s := &all[i]
		s.Name, s.Target, s.Status = e.Name, e.Target, r.opts.Status()
		for p := int32(1); p <= partitions; p++ {
			skipped, err := r.addBacklog(ctx, s, p)
			if err != nil {
				return nil, err
			}
			if local := r.consumersOf(p); local != nil {
				skipped = local[i].skipped.Load()
				if failure := local[i].failure.Load(); failure != nil {
					s.Error = (*failure).Error()
				}
			}
			s.SkippedBatches += skipped
		}
	}
	return all, nil
}

// addBacklog adds a partition's backlog to s and returns the number of entries that were trimmed after the cursor.
func (r *Runner) addBacklog(ctx context.Context, s *ExporterStatus, partition int32) (trimmed int64, _ error) {
	cursor, err := r.opts.Source.Cursor(ctx, s.Name, partition)
	if err != nil || cursor == NoCursor {
		return 0, err
	}
	b, err := r.opts.Source.Backlog(ctx, partition, cursor)
	if err != nil || b.Head <= cursor {
		return 0, err
	}
	first := b.Head + 1
	if b.First != 0 {
		first = max(b.First, cursor+1)
	}
	s.BacklogBatches += b.Head - first + 1
	s.BacklogBytes += b.Bytes
	s.LagMillis = max(s.LagMillis, r.lagMillis(&b))
	if first > cursor+1 { // unless the leader has advanced the cursor and trimmed in the meantime
		cursor, err = r.opts.Source.Cursor(ctx, s.Name, partition)
	}
	return max(0, first-cursor-1), err
}

func (r *Runner) lagMillis(b *Backlog) int64 {
	if b.FirstTime == 0 {
		return 0
	}
	return max(0, r.opts.Now()-b.FirstTime)
}

func newDesc(name, help string) *prometheus.Desc {
	return prometheus.NewDesc(name, help, []string{"exporter", "partition"}, nil)
}

var (
	eventsDesc   = newDesc("tutti_exporter_events_total", "Events delivered.")
	failuresDesc = newDesc("tutti_exporter_failures_total", "Failed attempts to deliver events.")
	skippedDesc  = newDesc("tutti_exporter_skipped_batches_total", "Batches whose events were replaced by a gap event.")
	lagDesc      = newDesc("tutti_exporter_lag_seconds", "Age of the oldest batch in the backlog.")
	backlogDesc  = newDesc("tutti_exporter_backlog_bytes", "Size of the log that is kept for the exporter.")
)

// Describe implements prometheus.Collector.
func (r *Runner) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{eventsDesc, failuresDesc, skippedDesc, lagDesc, backlogDesc} {
		ch <- d
	}
}

// Collect implements prometheus.Collector for the started partitions. It does not call the Source.
func (r *Runner) Collect(ch chan<- prometheus.Metric) {
	for _, c := range r.allConsumers() {
		send := func(d *prometheus.Desc, t prometheus.ValueType, v float64) {
			ch <- prometheus.MustNewConstMetric(d, t, v, c.exporter.Name, strconv.Itoa(int(c.partition)))
		}
		b := c.backlog.Load()
		send(eventsDesc, prometheus.CounterValue, float64(c.exported.Load()))
		send(failuresDesc, prometheus.CounterValue, float64(c.failures.Load()))
		send(skippedDesc, prometheus.CounterValue, float64(c.skipped.Load()))
		send(lagDesc, prometheus.GaugeValue, float64(r.lagMillis(b))/1000)
		send(backlogDesc, prometheus.GaugeValue, float64(b.Bytes))
	}
}
