package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// UserTaskAudits searches the audit log of a user task. It returns ErrNotFound if the task does not exist.
func (v *View) UserTaskAudits(ctx context.Context, taskKey int64, q Query) (Result[record.Audit], error) {
	if _, err := v.UserTask(ctx, taskKey); err != nil {
		return Result[record.Audit]{}, err
	}
	return find(ctx, v.unrestricted(), audits, q, &statement{"t.user_task = ?", []any{taskKey}})
}

// Audits searches the audit log. Entries without a process require the permission for all processes.
func (v *View) Audits(ctx context.Context, q Query) (Result[record.Audit], error) {
	return find(ctx, v, audits, q, nil)
}

// Audit returns an audit log entry, or ErrNotFound.
func (v *View) Audit(ctx context.Context, key int64) (*record.Audit, error) {
	return get(ctx, v, audits, key)
}
