package search

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Idle is a type of jobs that nobody takes.
type Idle struct {
	First *record.Job // of those that wait, the one that was made first
	Jobs  int64       // how many wait
	More  bool        // than that
}

// maxIdle is how many types are looked at, as each is a search of its own.
const maxIdle = 100

// idleTypes are those of which jobs wait while none was completed and none failed since some time, and no worker has one of the first: those go out
// first, and some take long. They are found by jumping from one to the next in the index of those that wait, so it does not matter how many jobs
// there are.
var idleTypes = fmt.Sprintf(`WITH RECURSIVE waiting(type) AS (
	SELECT (SELECT type FROM job WHERE state = %d ORDER BY type LIMIT 1)
	UNION ALL SELECT (SELECT type FROM job WHERE state = %[1]d AND type > waiting.type ORDER BY type LIMIT 1) FROM waiting WHERE waiting.type IS NOT NULL)
	SELECT t.value FROM waiting CROSS JOIN text t ON t.id = waiting.type
	WHERE t.value NOT IN (SELECT type FROM job_metric WHERE span = 1 AND slice >= ? AND (completed_at >= ? OR failed_at >= ?))
	AND NOT EXISTS (SELECT 1 FROM (SELECT worker FROM job WHERE state = %[1]d AND type = waiting.type ORDER BY key LIMIT 100) WHERE worker IS NOT NULL) LIMIT %[2]d`, projection.TextCreated, maxIdle)

// IdleJobs finds the types of which jobs have waited since before a time, in Unix milliseconds, and no worker was heard of from then on; those
// first of which most wait.
func (v *View) IdleJobs(ctx context.Context, before int64) (idle []Idle, err error) {
	var types []string
	err = v.once(ctx, projection.Search, "looking for jobs that nobody takes", func(s *snapshot) error {
		return s.rows(idleTypes, []any{before / 60_000, before, before}, func(scan func(...any) error) error {
			types = append(types, "")
			return scan(&types[len(types)-1])
		})
	})
	if err != nil {
		return nil, err
	}
	for _, t := range types {
		found, err := v.Jobs(ctx, Query{Page: Page{Limit: 1}, Conditions: []Condition{{Field: "type", Op: Eq, Values: []any{t}}, {Field: "state", Op: Eq, Values: []any{"CREATED"}},
			{Field: "creationTime", Op: Lt, Values: []any{before}}, {Field: "worker", Op: Exists, Values: []any{false}}}})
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
