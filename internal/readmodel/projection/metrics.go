package projection

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Metrics are aggregated per minute, hour and day, so any window can be computed from a few rows. Minutes are retained
// for two days and hours for two months. Older windows are accurate only to the hour or the day.

// Spans lists the resolutions of the metrics, finest first.
var Spans = []Span{{Minutes: 1, Retained: 2 * 24 * 60}, {Minutes: 60, Retained: 62 * 24}, {Minutes: 24 * 60}}

// Span is a resolution of the metrics: the length of a time slice, and the number of slices retained (0 for all).
type Span struct{ Minutes, Retained int64 }

// Limits of the metrics' dimensions. Jobs that exceed a limit are not counted, and the result is marked incomplete.
const (
	MaxJobType    = 100
	MaxWorker     = 100
	MaxMetricRows = 9_500 // per time slice
	maxAssignee   = 256   // the leading bytes that distinguish assignees
)

// metricTables maps the metric tables to their columns. A job_metric row without a tenant marks its slice incomplete.
var metricTables = map[string]string{
	"job_metric": "span INTEGER, slice INTEGER, type TEXT, worker TEXT, tenant TEXT, created INTEGER, completed " +
		"INTEGER, failed INTEGER, " +
		"created_at INTEGER, completed_at INTEGER, failed_at INTEGER, PRIMARY KEY (span, slice, type, worker, tenant)",
	"usage_metric": "span INTEGER, slice INTEGER, assignee TEXT, tenant TEXT, process_instances INTEGER, " +
		"decision_instances INTEGER, " +
		"PRIMARY KEY (span, slice, assignee, tenant)",
}

// metrics accumulates the metrics of the current transaction.
type metrics struct {
	jobs  map[jobMetric]*jobCounts
	usage map[usageMetric]*[2]int64 // process instances, decision instances
	rows  map[int64]*sliceRows      // by Span.Minutes; kept across transactions
}

type jobMetric struct {
	minute              int64
	tenant, typ, worker string
}

// jobCounts holds the count and the latest time of job creations, completions and failures, in that order.
type jobCounts struct{ counts, last [3]int64 }

type usageMetric struct {
	minute           int64
	tenant, assignee string // the entry without an assignee holds the instance counts
}

// sliceRows caches the row count of the most recently written time slice.
type sliceRows struct{ slice, rows int64 }

func (m *metrics) reset() {
	if m.jobs == nil {
		m.jobs, m.usage = map[jobMetric]*jobCounts{}, map[usageMetric]*[2]int64{}
	}
	clear(m.jobs)
	clear(m.usage)
}

// add accumulates the metrics of one batch.
func (m *metrics) add(r *record.Metrics) {
	minute := r.At / 60_000
	for _, j := range r.Jobs {
		key := jobMetric{minute, j.TenantID, j.Type, j.Worker}
		if len(j.Type) > MaxJobType || len(j.Worker) > MaxWorker {
			key = jobMetric{minute: minute}
		}
		c := m.jobs[key]
		if c == nil {
			c = &jobCounts{}
			m.jobs[key] = c
		}
		for i, n := range [...]int64{j.Created, j.Completed, j.Failed} {
			if n > 0 {
				c.counts[i], c.last[i] = c.counts[i]+n, max(c.last[i], r.At)
			}
		}
	}
	for _, u := range r.Usage {
		for _, assignee := range append([]string{""}, u.Assignees...) {
			assignee = assignee[:min(len(assignee), maxAssignee)]
			c := m.usage[usageMetric{minute, u.TenantID, assignee}]
			if c == nil {
				c = &[2]int64{}
				m.usage[usageMetric{minute, u.TenantID, assignee}] = c
			}
			if assignee == "" {
				c[0], c[1] = c[0]+u.ProcessInstances, c[1]+u.DecisionInstances
			}
		}
	}
}

const (
	updateJobMetric = "UPDATE job_metric SET created = created + ?, completed = completed + ?, failed = failed + ?, " +
		"created_at = max(created_at, ?), " +
		"completed_at = max(completed_at, ?), failed_at = max(failed_at, ?) WHERE span = ? AND slice = ? AND type = ? AND " +
		"worker = ? AND tenant = ?"
	insertJobMetric = "INSERT INTO job_metric (created, completed, failed, created_at, completed_at, failed_at, " +
		"span, slice, type, worker, tenant) VALUES (?,?,?,?,?,?,?,?,?,?,?)"
	upsertUsageMetric = "INSERT INTO usage_metric VALUES (?,?,?,?,?,?)" + sqlite.OnConflictUpdate +
		"process_instances = process_instances + excluded.process_instances, " +
		"decision_instances = decision_instances + excluded.decision_instances"
)

// write adds the accumulated metrics to the rows of every span.
func (m *metrics) write(ctx context.Context, w *writer) error {
	for _, span := range Spans {
		for key, c := range m.jobs {
			if err := m.writeJobs(ctx, w, span, key, c); err != nil {
				return err
			}
		}
		for key, c := range m.usage {
			if err := w.exec(ctx, upsertUsageMetric, span.Minutes, key.minute/span.Minutes, key.assignee, key.tenant, c[0],
				c[1]); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeJobs adds counts to one job_metric row, or to the overflow row if the time slice is full.
func (m *metrics) writeJobs(ctx context.Context, w *writer, span Span, key jobMetric, c *jobCounts) error {
	slice := key.minute / span.Minutes
	args := []any{c.counts[0], c.counts[1], c.counts[2], c.last[0], c.last[1], c.last[2], span.Minutes, slice, key.typ,
		key.worker, key.tenant}
	if added, err := w.execAffectsRows(ctx, updateJobMetric, args...); added || err != nil {
		return err
	}
	current, err := m.openSlice(ctx, w, span, slice)
	if err != nil {
		return err
	}
	if current.rows >= MaxMetricRows && key != (jobMetric{minute: key.minute}) {
		return m.writeJobs(ctx, w, span, jobMetric{minute: key.minute}, c)
	}
	current.rows++
	return w.exec(ctx, insertJobMetric, args...)
}

// openSlice returns the row count of a time slice. If the slice is new, it deletes the expired slices.
func (m *metrics) openSlice(ctx context.Context, w *writer, span Span, slice int64) (*sliceRows, error) {
	current := m.rows[span.Minutes]
	if current != nil && current.slice == slice {
		return current, nil
	}
	current = &sliceRows{slice: slice}
	if err := w.conn.QueryRowContext(ctx, "SELECT count(*) FROM job_metric WHERE span = ? AND slice = ?", span.Minutes,
		slice).Scan(&current.rows); err != nil {
		return nil, fmt.Errorf("cannot count the rows of a time slice: %w", err)
	}
	if m.rows == nil {
		m.rows = map[int64]*sliceRows{}
	}
	m.rows[span.Minutes] = current
	if span.Retained == 0 || current.rows > 0 {
		return current, nil
	}
	for _, table := range []string{"job_metric", "usage_metric"} {
		err := w.exec(ctx, "DELETE FROM "+table+" WHERE span = ? AND slice <= ?", span.Minutes, slice-span.Retained)
		if err != nil {
			return current, err
		}
	}
	return current, nil
}

// purgeMetrics deletes all metrics.
func (w *writer) purgeMetrics(ctx context.Context) error {
	clear(w.changes.metrics.rows)
	var errs []error
	for name := range metricTables {
		errs = append(errs, w.exec(ctx, "DELETE FROM "+name))
	}
	return errors.Join(errs...)
}

// createMetricTables returns the statements that create the missing metric tables.
func createMetricTables(s *sqlite.Schema) (statements []string) {
	for name, columns := range metricTables {
		if s.Columns[name] == nil {
			statements = append(statements, "CREATE TABLE "+name+" ("+columns+")"+sqlite.Clustered)
		}
	}
	return statements
}
