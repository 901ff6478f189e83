package search

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Idle describes a job type that has waiting jobs but no active worker.
type Idle struct {
	First *record.Job // the oldest waiting job
	Jobs  int64       // the number of waiting jobs
	More  bool        // Jobs is capped at MaxTotal
}

// maxIdleTypes bounds the job types that IdleJobs examines, because each needs a search.
const maxIdleTypes = 100

// selectIdleTypes selects the job types with waiting jobs and no completion or failure since a given time. It skips a
// type if a worker holds one of its oldest jobs, which may just be slow. A skip scan of the index of waiting jobs makes
// the cost independent of the number of jobs. Updated jobs are not in that index, so they are looked for among the
// oldest unfinished jobs.
var selectIdleTypes = fmt.Sprintf(`WITH RECURSIVE waiting(type) AS (
	SELECT (SELECT job_type FROM job WHERE state = %[1]d ORDER BY %[4]s LIMIT 1)
	UNION ALL SELECT (SELECT job_type FROM job WHERE state = %[1]d AND %[4]s > %[5]s ORDER BY %[4]s LIMIT 1)
		FROM waiting WHERE waiting.type IS NOT NULL),
	oldest AS (SELECT job_type, worker FROM job INDEXED BY job_ended WHERE ended_at IS NULL LIMIT %[3]d)
	SELECT type FROM (SELECT type FROM waiting UNION SELECT job_type FROM oldest WHERE worker IS NULL) waiting
	WHERE type IS NOT NULL AND type NOT IN (SELECT type FROM job_metric
		WHERE span = 1 AND slice >= ? AND (completed_at >= ? OR failed_at >= ?))
	AND NOT EXISTS (SELECT 1
		FROM (SELECT worker FROM job WHERE state = %[1]d AND %[4]s = %[5]s ORDER BY key LIMIT 100) head
		WHERE worker IS NOT NULL) LIMIT %[2]d`, projection.TextCreated, maxIdleTypes, MaxTotal,
	sqlite.IndexedText("job_type"), sqlite.IndexedText("waiting.type"))

// IdleJobs returns the job types with jobs created before a time in Unix milliseconds and no worker activity since
// then. The types with the most waiting jobs come first.
func (v *View) IdleJobs(ctx context.Context, before int64) (idle []Idle, err error) {
	var types []string
	err = v.withoutTransaction(ctx, projection.Search, "searching job types without workers", func(s *snapshot) error {
		return s.rows(selectIdleTypes, []any{before / 60_000, before, before}, func(scan func(...any) error) error {
			types = append(types, "")
			return scan(&types[len(types)-1])
		})
	})
	if err != nil {
		return nil, err
	}
	for _, t := range types {
		found, err := v.Jobs(ctx, Query{
			Page: Page{Limit: 1},
			Conditions: []Condition{
				{Field: "type", Op: Eq, Values: []any{t}},
				{Field: "state", Op: In, Values: []any{"CREATED", "PRIORITY_UPDATED", "RETRIES_UPDATED"}},
				{Field: "endTime", Op: Exists, Values: []any{false}},
				{Field: "creationTime", Op: Lt, Values: []any{before}},
				{Field: "worker", Op: Exists, Values: []any{false}},
			},
		})
		if err != nil {
			return nil, err
		}
		if len(found.Items) > 0 {
			idle = append(idle, Idle{&found.Items[0], found.Total, found.More})
		}
	}
	slices.SortStableFunc(idle, func(a, b Idle) int { return int(b.Jobs - a.Jobs) })
	return idle, nil
}
