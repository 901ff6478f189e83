package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// UserTaskAudits searches what was done to a user task. ErrNotFound: there is no such task.
func (v *View) UserTaskAudits(ctx context.Context, taskKey int64, q Query) (Result[record.Audit], error) {
	if _, err := v.UserTask(ctx, taskKey); err != nil {
		return Result[record.Audit]{}, err
	}
	return find(ctx, v.following(), audits, q, &statement{"t.user_task = ?", []any{taskKey}})
}

// Audits searches what was done by anybody. What belongs to no process is only for who may see everything.
func (v *View) Audits(ctx context.Context, q Query) (Result[record.Audit], error) {
	return find(ctx, v, audits, q, nil)
}

// Audit is one entry, or ErrNotFound.
func (v *View) Audit(ctx context.Context, key int64) (*record.Audit, error) {
	return get(ctx, v, audits, key)
}
