package projection

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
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

// The metric tables. A job_metric row without a tenant marks its slice incomplete.
var (
	jobMetricTable = &TableSchema{Name: "job_metric", KeyLength: 5, IsSharded: true, Columns: slices.Concat(
		integers(Keep, "span", "slice"), texts("type", "worker", "tenant"),
		integers(Sum, "created", "completed", "failed"), integers(Max, "created_at", "completed_at", "failed_at"))}
	usageMetricTable = &TableSchema{Name: "usage_metric", KeyLength: 4, IsSharded: true, Columns: slices.Concat(
		integers(Keep, "span", "slice"), texts("assignee", "tenant"),
		integers(Sum, "process_instances", "decision_instances"))}
)

// metrics accumulates the metrics of the current transaction.
type metrics struct {
	jobs   map[jobMetric]*jobCounts
	usage  map[usageMetric]*[2]int64 // process instances, decision instances
	slices map[int64]*sliceRows      // by Span.Minutes; kept across transactions
}

type jobMetric struct {
	slice               int64 // a minute, until the metric is assigned to a span
	tenant, typ, worker string
}

// jobCounts holds the count and the latest time of job creations, completions and failures, in that order.
type jobCounts struct{ counts, last [3]int64 }

type usageMetric struct {
	slice            int64
	tenant, assignee string // the entry without an assignee holds the instance counts
}

// sliceRows caches the keys of job_metric in the most recently written time slice. It lacks the keys that other nodes
// have added since it was read, so MaxMetricRows is approximate in a shared database.
type sliceRows struct {
	slice int64
	keys  map[jobMetric]bool
}

func (m *metrics) reset() {
	if m.jobs == nil {
		m.jobs, m.usage = map[jobMetric]*jobCounts{}, map[usageMetric]*[2]int64{}
		m.slices = map[int64]*sliceRows{}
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
			key = jobMetric{slice: minute}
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

// write adds the accumulated metrics to the rows of every span.
func (m *metrics) write(ctx context.Context, w *writer) error {
	var jobValues, usageValues []any
	for _, span := range Spans {
		jobs, err := m.jobsBySlice(ctx, w, span)
		if err != nil {
			return err
		}
		for key, c := range jobs {
			jobValues = append(jobValues, span.Minutes, key.slice, key.typ, key.worker, key.tenant,
				c.counts[0], c.counts[1], c.counts[2], c.last[0], c.last[1], c.last[2])
		}
		usage := map[usageMetric][2]int64{}
		for key, c := range m.usage {
			key.slice /= span.Minutes
			usage[key] = [2]int64{usage[key][0] + c[0], usage[key][1] + c[1]}
		}
		for key, c := range usage {
			usageValues = append(usageValues, span.Minutes, key.slice, key.assignee, key.tenant, c[0], c[1])
		}
	}
	if err := w.db.Upsert(ctx, jobMetricTable, jobValues); err != nil {
		return err
	}
	return w.db.Upsert(ctx, usageMetricTable, usageValues)
}

// jobsBySlice adds up the job metrics for the time slices of a span. A full slice counts new keys in its overflow row.
func (m *metrics) jobsBySlice(ctx context.Context, w *writer, span Span) (map[jobMetric]jobCounts, error) {
	sums := map[jobMetric]jobCounts{}
	byTime := func(a, b jobMetric) int { return cmp.Compare(a.slice, b.slice) }
	for _, key := range slices.SortedFunc(maps.Keys(m.jobs), byTime) {
		c := m.jobs[key]
		key.slice /= span.Minutes
		stored, err := m.openSlice(ctx, w, span, key.slice)
		if err != nil {
			return nil, err
		}
		if !stored[key] && len(stored) >= MaxMetricRows {
			key = jobMetric{slice: key.slice}
		}
		sum := sums[key]
		for i := range sum.counts {
			sum.counts[i], sum.last[i] = sum.counts[i]+c.counts[i], max(sum.last[i], c.last[i])
		}
		sums[key], stored[key] = sum, true
	}
	return sums, nil
}

// openSlice returns the keys of job_metric in a time slice. If the slice is new, it deletes the expired slices.
func (m *metrics) openSlice(ctx context.Context, w *writer, span Span, slice int64) (map[jobMetric]bool, error) {
	if current := m.slices[span.Minutes]; current != nil && current.slice == slice {
		return current.keys, nil
	}
	keys := map[jobMetric]bool{}
	const query = "SELECT tenant, type, worker FROM job_metric WHERE span = ? AND slice = ?"
	err := w.db.Query(ctx, query, []any{span.Minutes, slice}, func(scan func(...any) error) error {
		key := jobMetric{slice: slice}
		err := scan(&key.tenant, &key.typ, &key.worker)
		keys[key] = true
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("cannot read the metrics of a time slice: %w", err)
	}
	m.slices[span.Minutes] = &sliceRows{slice, keys}
	if span.Retained == 0 || len(keys) > 0 {
		return keys, nil
	}
	for _, t := range []*TableSchema{jobMetricTable, usageMetricTable} {
		err := w.exec(ctx, "DELETE FROM "+t.Name+" WHERE span = ? AND slice <= ?", span.Minutes, slice-span.Retained)
		if err != nil {
			return nil, err
		}
	}
	return keys, nil
}
