package search

import (
	"context"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Metric is a number of events and the time of the latest one, or 0.
type Metric struct{ Count, LastAt int64 }

// JobMetrics holds the job events of one group: a job type, a worker or a time slice.
type JobMetrics struct {
	Type, Worker               string
	Time                       int64 // the start of the time slice
	Created, Completed, Failed Metric
	Workers                    int32 // the number of workers that completed or failed jobs
}

// Window is the interval [From, To) in Unix milliseconds. It is widened to whole minutes, or to hours or days for old
// data (see projection.Spans).
type Window struct{ From, To int64 }

// Grouping selects how job metrics are aggregated.
type Grouping uint8

// The groupings of job metrics.
const (
	Ungrouped Grouping = iota
	ByType
	ByWorker
	ByTime
)

// JobMetricsQuery selects job metrics. Conditions apply to the job type.
type JobMetricsQuery struct {
	Window
	By         Grouping
	Resolution int64 // minutes per group, for ByTime
	Conditions []Condition
}

var jobTypeField = requiredField("jobType", kindString, "m.type")

// JobMetrics returns the non-empty groups of a window, sorted by the grouping value. incomplete means that some jobs
// exceeded the limits on types and workers and were not counted.
func (st Statistics) JobMetrics(
	ctx context.Context, q JobMetricsQuery,
) (found []JobMetrics, incomplete bool, err error) {
	if !st.view.access.Permissions[ReadJobMetric].All {
		return nil, false, nil
	}
	by, largest := [...]string{"''", "m.type", "m.worker", fmt.Sprintf("m.slice * m.span / %d * %[1]d",
		max(q.Resolution, 1))}[q.By], len(projection.Spans)-1
	for q.By == ByTime && q.Resolution%projection.Spans[largest].Minutes != 0 {
		largest--
	}
	err = st.view.inTransaction(ctx, projection.Search, "reading job metrics", func(s *snapshot) error {
		b := builder{}
		b.WriteString("SELECT " + by + ", sum(m.created), sum(m.completed), sum(m.failed), max(m.created_at), " +
			"max(m.completed_at), max(m.failed_at), count(DISTINCT nullif(m.worker, ''))")
		if err := s.writeWindowSource(&b, "job_metric", q.Window, largest); err != nil {
			return err
		}
		st.view.access.writeTenantFilter(&b)
		for _, c := range q.Conditions {
			b.WriteString(" AND ")
			if err := jobTypeField.writeCondition(&b, c); err != nil {
				return err
			}
		}
		b.WriteString(" GROUP BY 1 ORDER BY 1")
		if err := s.rows(b.String(), b.args, func(scan func(...any) error) error {
			var m JobMetrics
			into := [...]any{new(string), &m.Type, &m.Worker, &m.Time}[q.By]
			err := scan(into, &m.Created.Count, &m.Completed.Count, &m.Failed.Count, &m.Created.LastAt, &m.Completed.LastAt,
				&m.Failed.LastAt, &m.Workers)
			m.Time *= 60_000
			found = append(found, m)
			return err
		}); err != nil {
			return err
		}
		missing := builder{}
		missing.WriteString("SELECT count(*) > 0")
		if err := s.writeWindowSource(&missing, "job_metric", q.Window, largest); err != nil {
			return err
		}
		missing.WriteString(" AND m.tenant = ''")
		return s.firstRow(missing.String(), missing.args, func(scan func(...any) error) error { return scan(&incomplete) })
	})
	return found, incomplete, err
}

// UsageMetrics holds the number of instances and of distinct assignees.
type UsageMetrics struct{ ProcessInstances, DecisionInstances, Assignees int64 }

// UsageMetrics returns the usage in a window, in total and by tenant. An empty tenant selects all visible tenants. The
// total counts an assignee once, even across tenants.
func (st Statistics) UsageMetrics(
	ctx context.Context, w Window, tenant string,
) (all UsageMetrics, tenants map[string]UsageMetrics, err error) {
	tenants = map[string]UsageMetrics{}
	if !st.view.access.Permissions[ReadUsageMetric].All {
		return all, tenants, nil
	}
	err = st.view.inTransaction(ctx, projection.Search, "reading usage metrics", func(s *snapshot) error {
		for _, by := range [...]string{"''", "m.tenant"} {
			b := builder{}
			b.WriteString("SELECT " + by +
				", sum(m.process_instances), sum(m.decision_instances), count(DISTINCT nullif(m.assignee, ''))")
			if err := s.writeWindowSource(&b, "usage_metric", w, len(projection.Spans)-1); err != nil {
				return err
			}
			st.view.access.writeTenantFilter(&b)
			if tenant != "" {
				b.WriteString(" AND m.tenant = ")
				b.param(tenant)
			}
			b.WriteString(" GROUP BY 1")
			if err := s.rows(b.String(), b.args, func(scan func(...any) error) error {
				var tenantID string
				var u UsageMetrics
				err := scan(&tenantID, &u.ProcessInstances, &u.DecisionInstances, &u.Assignees)
				if by == "''" {
					all = u
				} else {
					tenants[tenantID] = u
				}
				return err
			}); err != nil {
				return err
			}
		}
		return nil
	})
	return all, tenants, err
}

// writeTenantFilter restricts the metric row m to the caller's tenants.
func (a *Access) writeTenantFilter(b *builder) {
	b.WriteString(" AND m.tenant <> ''")
	if !a.Tenants.All {
		b.WriteString(" AND m.tenant IN ")
		b.params(toAnySlice(a.Tenants.Some))
	}
}

// writeWindowSource writes the FROM and WHERE clauses for the metric rows m that cover a window. largest is the index
// of the coarsest span to use while finer data is retained.
func (s *snapshot) writeWindowSource(b *builder, table string, w Window, largest int) error {
	c := windowCover{}
	var newest strings.Builder
	for i, span := range projection.Spans {
		fmt.Fprintf(&newest, "%s(SELECT ifnull(max(slice), 0) FROM %s WHERE span = %d)",
			[...]string{"SELECT ", ", "}[min(i, 1)], table, span.Minutes)
	}
	into := make([]any, len(projection.Spans))
	for i := range into {
		into[i] = &c.retainedFrom[i]
	}
	if err := s.firstRow(newest.String(), nil, func(scan func(...any) error) error { return scan(into...) }); err != nil {
		return err
	}
	for i, span := range projection.Spans {
		if c.retainedFrom[i] = (c.retainedFrom[i] - span.Retained + 1) * span.Minutes; span.Retained == 0 {
			c.retainedFrom[i] = 0
		}
	}
	c.cover(largest, w.From/60_000, (w.To+59_999)/60_000)
	b.WriteString(" FROM (")
	for i, p := range c.ranges {
		if i > 0 {
			b.WriteString(" UNION ALL ")
		}
		fmt.Fprintf(b, "SELECT * FROM %s WHERE span = %d AND slice >= ", table, p.span)
		b.param(p.from)
		b.WriteString(" AND slice < ")
		b.param(p.to)
	}
	if len(c.ranges) == 0 {
		b.WriteString("SELECT * FROM " + table + " WHERE FALSE")
	}
	b.WriteString(") m WHERE TRUE")
	return nil
}

// windowCover decomposes a window into time slices of different spans.
type windowCover struct {
	retainedFrom [3]int64 // the first retained minute of each span
	ranges       []sliceRange
}

// sliceRange is the consecutive time slices [from, to) of one span.
type sliceRange struct{ span, from, to int64 }

// cover covers a window, in minutes, with the span at index level, and with coarser spans where that one has expired.
func (c *windowCover) cover(level int, from, to int64) {
	if level+1 < len(projection.Spans) {
		if kept := roundUp(c.retainedFrom[level], projection.Spans[level+1].Minutes); from < kept {
			c.cover(level+1, from, min(to, kept))
			from = min(to, kept)
		}
	}
	c.coverAtLevel(level, from, to)
}

// coverAtLevel covers a window with the span at index level, and its two ends with finer spans. It widens the window
// where the finer slices have expired.
func (c *windowCover) coverAtLevel(level int, from, to int64) {
	if from >= to {
		return
	}
	length := projection.Spans[level].Minutes
	first, end := roundUp(from, length), to/length*length
	if level > 0 {
		kept := roundUp(c.retainedFrom[level-1], length)
		if from < kept {
			first = from / length * length
		}
		if to < kept {
			end = roundUp(to, length)
		}
		if first >= end {
			c.coverAtLevel(level-1, from, to)
			return
		}
		c.coverAtLevel(level-1, from, first)
	}
	c.ranges = append(c.ranges, sliceRange{length, first / length, end / length})
	if level > 0 {
		c.coverAtLevel(level-1, end, to)
	}
}

func roundUp(n, to int64) int64 { return (n + to - 1) / to * to }

// JobError is a job error and the number of workers that reported it.
type JobError struct {
	Code, Message string
	Workers       int32
}

// JobErrors returns the errors of a type's jobs that were last updated in a window, sorted by code and message.
// Conditions may use errorCode and errorMessage. The errors are read from the jobs, so they expire with them.
func (st Statistics) JobErrors(
	ctx context.Context, w Window, jobType string, conditions []Condition,
) (found []JobError, err error) {
	q := Query{
		Conditions: append([]Condition{
			{Field: "type", Op: Eq, Values: []any{jobType}},
			{Field: "lastUpdateTime", Op: Gte, Values: []any{w.From}},
			{Field: "lastUpdateTime", Op: Lt, Values: []any{w.To}},
		}, conditions...),
	}
	err = aggregate(ctx, st.view, jobs, q,
		"SELECT ifnull(t.error_code, ''), ifnull(t.error_message, ''), count(DISTINCT t.worker) FROM job t",
		" AND (error_message IS NOT NULL OR error_code IS NOT NULL) GROUP BY 1, 2 ORDER BY 1, 2",
		func(scan func(...any) error) error {
			var e JobError
			err := scan(&e.Code, &e.Message, &e.Workers)
			found = append(found, e)
			return err
		})
	return found, err
}
