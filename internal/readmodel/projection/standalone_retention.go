package projection

import (
	"context"
	"fmt"
)

// rowsPerStep is the number of rows that DeleteExpiredStandalone deletes per transaction.
const rowsPerStep = 2_000

// standaloneHistory lists the history that no process instance deletes, in the order of deletion. Each condition
// selects the rows t that expired before its only parameter.
var standaloneHistory = []struct {
	table     *table
	isExpired string
}{
	{DecisionInstances.table, "process_instance IS NULL AND evaluated_at < ?"},
	{Audits.table, "(" + isStandaloneAudit + ") AND at < ? AND " +
		"NOT EXISTS (SELECT 1 FROM process_instance p WHERE p.key = t.process_instance)"},
	{MessageSubscriptions.table,
		fmt.Sprintf("process_instance IS NULL AND state <> %d AND updated_at < ?", TextCreated)},
	{BatchItems.table, "batch IN (SELECT key FROM batch_operation WHERE ended_at < ?)"},
	{BatchOperations.table, "ended_at < ? AND NOT EXISTS (SELECT 1 FROM batch_item i WHERE i.batch = t.key)"},
}

// DeleteExpiredStandalone is DeleteExpired for the history without a process instance: standalone decision instances,
// audit entries, closed subscriptions of start events, and finished batch operations with their items. It returns the
// number of deleted rows.
func (s *Store) DeleteExpiredStandalone(ctx context.Context, before int64) (removed int, err error) {
	return deleteInSteps(ctx, s, func(ctx context.Context, w *writer, acquired []int64) (int, error) {
		for _, history := range standaloneHistory {
			keys, err := w.selectExpired(ctx, history.table, selection{condition: history.isExpired, args: []any{before}},
				acquired, rowsPerStep)
			if err != nil {
				return 0, err
			}
			if len(keys) == 0 {
				continue
			}
			if err := w.remove(ctx, history.table, keys); err != nil {
				return 0, err
			}
			return len(keys), w.removeUnusedDefinitions(ctx)
		}
		return 0, nil
	})
}
