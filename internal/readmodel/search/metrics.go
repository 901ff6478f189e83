package search

import (
	"context"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Metric is how often something happened, and when last; 0: never.
type Metric struct{ Count, LastAt int64 }

// JobMetrics count what happened to jobs: to all of a type, of a worker, or of a slice of time.
type JobMetrics struct {
	Type, Worker               string
	Time                       int64 // the slice's beginning
	Created, Completed, Failed Metric
	Workers                    int32 // that completed or failed some
}

// Window is a length of time in Unix milliseconds, To not being in it. What happened is counted by the minute, so it begins and ends with
// one; long ago by the hour and by the day.
type Window struct{ From, To int64 }

// By is what job metrics are put together by.
type By uint8

// The ways to put job metrics together.
const (
	Together By = iota
	ByType
	ByWorker
	ByTime
)

// JobMetricsQuery asks for job metrics. Conditions may be on jobType.
type JobMetricsQuery struct {
	Window
	By         By
	Resolution int64 // of ByTime, in minutes
	Conditions []Condition
}

var jobTypeField = plain("jobType", isText, "m.type")

// JobMetrics of a window, in the order of what they are put together by; of nothing there are none. Incomplete: there were too many
// different types and workers to count all.
func (v *View) JobMetrics(ctx context.Context, q JobMetricsQuery) (found []JobMetrics, incomplete bool, err error) {
	if !v.access.May[ReadJobMetric].All {
		return nil, false, nil
	}
	by, largest := [...]string{"''", "m.type", "m.worker", fmt.Sprintf("m.slice * m.span / %d * %[1]d", max(q.Resolution, 1))}[q.By], len(projection.Spans)-1
	for q.By == ByTime && q.Resolution%projection.Spans[largest].Minutes != 0 {
		largest--
	}
	err = v.read(ctx, projection.Search, "counting what happened to jobs", func(s *snapshot) error {
		b := builder{}
		b.WriteString("SELECT " + by + ", sum(m.created), sum(m.completed), sum(m.failed), max(m.created_at), max(m.completed_at), max(m.failed_at), count(DISTINCT nullif(m.worker, ''))")
		if err := s.slices(&b, "job_metric", q.Window, largest); err != nil {
			return err
		}
		v.access.writeTenants(&b)
		for _, c := range q.Conditions {
			b.WriteString(" AND ")
			if err := jobTypeField.condition(&b, c); err != nil {
				return err
			}
		}
		b.WriteString(" GROUP BY 1 ORDER BY 1")
		if err := s.rows(b.String(), b.args, func(scan func(...any) error) error {
			var m JobMetrics
			into := [...]any{new(string), &m.Type, &m.Worker, &m.Time}[q.By]
			err := scan(into, &m.Created.Count, &m.Completed.Count, &m.Failed.Count, &m.Created.LastAt, &m.Completed.LastAt, &m.Failed.LastAt, &m.Workers)
			m.Time *= 60_000
			found = append(found, m)
			return err
		}); err != nil {
			return err
		}
		missing := builder{}
		missing.WriteString("SELECT count(*)")
		if err := s.slices(&missing, "job_metric", q.Window, largest); err != nil {
			return err
		}
		missing.WriteString(" AND m.tenant = ''")
		return s.first(missing.String(), missing.args, func(scan func(...any) error) error { return scan(&incomplete) })
	})
	return found, incomplete, err
}

// UsageMetrics count what a tenant did.
type UsageMetrics struct{ ProcessInstances, DecisionInstances, Assignees int64 }

// UsageMetrics of a window, of one tenant or all: together, where somebody counts once who is assigned tasks in two tenants, and by tenant.
func (v *View) UsageMetrics(ctx context.Context, w Window, tenant string) (all UsageMetrics, tenants map[string]UsageMetrics, err error) {
	tenants = map[string]UsageMetrics{}
	if !v.access.May[ReadUsageMetric].All {
		return all, tenants, nil
	}
	err = v.read(ctx, projection.Search, "counting what tenants did", func(s *snapshot) error {
		for _, by := range [...]string{"''", "m.tenant"} {
			b := builder{}
			b.WriteString("SELECT " + by + ", sum(m.process_instances), sum(m.decision_instances), count(DISTINCT nullif(m.assignee, ''))")
			if err := s.slices(&b, "usage_metric", w, len(projection.Spans)-1); err != nil {
				return err
			}
			v.access.writeTenants(&b)
			if tenant != "" {
				b.WriteString(" AND m.tenant = ")
				b.param(tenant)
			}
			b.WriteString(" GROUP BY 1")
			if err := s.rows(b.String(), b.args, func(scan func(...any) error) error {
				var of string
				var u UsageMetrics
				err := scan(&of, &u.ProcessInstances, &u.DecisionInstances, &u.Assignees)
				if all = u; by != "''" {
					tenants[of] = u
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

// writeTenants writes a condition on metrics: they are of tenants that the caller may see.
func (a *Access) writeTenants(b *builder) {
	b.WriteString(" AND m.tenant <> ''")
	if !a.Tenants.All {
		b.WriteString(" AND m.tenant IN ")
		b.params(listed(a.Tenants.Some))
	}
}

// slices writes which rows of a table of metrics make up a window, by slices no longer than the largest.
func (s *snapshot) slices(b *builder, table string, w Window, largest int) error {
	c := cover{}
	var newest strings.Builder
	for i, span := range projection.Spans {
		fmt.Fprintf(&newest, "%s(SELECT ifnull(max(slice), 0) FROM %s WHERE span = %d)", [...]string{"SELECT ", ", "}[min(i, 1)], table, span.Minutes)
	}
	into := make([]any, len(projection.Spans))
	for i := range into {
		into[i] = &c.kept[i]
	}
	if err := s.first(newest.String(), nil, func(scan func(...any) error) error { return scan(into...) }); err != nil {
		return err
	}
	for i, span := range projection.Spans {
		if c.kept[i] = (c.kept[i] - span.Kept + 1) * span.Minutes; span.Kept == 0 {
			c.kept[i] = 0
		}
	}
	c.series(largest, w.From/60_000, (w.To+59_999)/60_000)
	b.WriteString(" FROM (")
	for i, p := range c.pieces {
		if i > 0 {
			b.WriteString(" UNION ALL ")
		}
		fmt.Fprintf(b, "SELECT * FROM %s WHERE span = %d AND slice >= ", table, p.span)
		b.param(p.from)
		b.WriteString(" AND slice < ")
		b.param(p.to)
	}
	if len(c.pieces) == 0 {
		b.WriteString("SELECT * FROM " + table + " WHERE 0")
	}
	b.WriteString(") m WHERE 1")
	return nil
}

// cover puts a window together from slices of different length.
type cover struct {
	kept   [3]int64 // from which minute on slices of each span are kept
	pieces []piece
}

// piece is a row of slices of the same span.
type piece struct{ span, from, to int64 }

// series covers a window with slices of a level, and with longer ones only where those are gone.
func (c *cover) series(level int, from, to int64) {
	if level+1 < len(projection.Spans) {
		if kept := roundUp(c.kept[level], projection.Spans[level+1].Minutes); from < kept {
			c.series(level+1, from, min(to, kept))
			from = min(to, kept)
		}
	}
	c.with(level, from, to)
}

// with covers a window with slices of a level and, where it begins and ends, with shorter ones. Where those are gone the window gets longer.
func (c *cover) with(level int, from, to int64) {
	if from >= to {
		return
	}
	length := projection.Spans[level].Minutes
	first, end := roundUp(from, length), to/length*length
	if level > 0 {
		kept := roundUp(c.kept[level-1], length)
		if from < kept {
			first = from / length * length
		}
		if to < kept {
			end = roundUp(to, length)
		}
		if first >= end {
			c.with(level-1, from, to)
			return
		}
		c.with(level-1, from, first)
	}
	c.pieces = append(c.pieces, piece{length, first / length, end / length})
	if level > 0 {
		c.with(level-1, end, to)
	}
}

func roundUp(n, to int64) int64 { return (n + to - 1) / to * to }

// JobError is an error that jobs had, and how many workers it came from.
type JobError struct {
	Code, Message string
	Workers       int32
}

// JobErrors of the jobs of a type whose last change lies in a window, in the order of code and message. Conditions may be on errorCode and
// errorMessage. They come from the jobs themselves, so they go with them.
func (v *View) JobErrors(ctx context.Context, w Window, jobType string, conditions []Condition) (found []JobError, err error) {
	q := Query{Conditions: append([]Condition{{Field: "type", Op: Eq, Values: []any{jobType}}, {Field: "lastUpdateTime", Op: Gte, Values: []any{w.From}},
		{Field: "lastUpdateTime", Op: Lt, Values: []any{w.To}}}, conditions...)}
	err = grouped(ctx, v, jobs, q, "SELECT ifnull(t.error_code, ''), ifnull(t.error_message, ''), count(DISTINCT t.worker) FROM job t",
		" AND (error_message IS NOT NULL OR error_code IS NOT NULL) GROUP BY 1, 2 ORDER BY 1, 2", func(scan func(...any) error) error {
			var e JobError
			err := scan(&e.Code, &e.Message, &e.Workers)
			found = append(found, e)
			return err
		})
	return found, err
}
