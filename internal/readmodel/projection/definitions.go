package projection

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// A process definition or decision requirements that is deleted with its history stays readable while instances of it
// remain. Until then its key waits in the table pending_deletion.
var pendingDeletionTable = &TableSchema{Name: "pending_deletion", KeyLength: 1, Columns: integers(Keep, "key")}

// mayFreeDefinitions reports whether the changes request the deletion of a definition or remove instances from one.
func (c *changes) mayFreeDefinitions() bool {
	instances, decisions := &c.byKind[record.KindProcessInstance], &c.byKind[record.KindDecisionInstance]
	return len(c.deletedDefinitions)+len(instances.deleted)+len(instances.rewritten)+len(decisions.deleted) > 0
}

// deleteDefinitions records the requested deletions and carries out those that the transaction has made possible.
func (w *writer) deleteDefinitions(ctx context.Context) error {
	if !w.changes.mayFreeDefinitions() {
		return nil
	}
	for _, key := range w.changes.deletedDefinitions {
		if err := w.db.Upsert(ctx, pendingDeletionTable, []any{key}); err != nil {
			return err
		}
	}
	unused, err := w.findUnusedDefinitions(ctx)
	for _, t := range []*table{ProcessDefinitions.table, DecisionRequirements.table} {
		if err == nil {
			err = w.recordDeletions(ctx, t, unused)
		}
	}
	if err != nil {
		return err
	}
	return w.removeDefinitions(ctx, unused)
}

const selectUnusedDefinitions = `SELECT key FROM pending_deletion p
	WHERE NOT EXISTS (SELECT 1 FROM definition d CROSS JOIN process_instance t ON t.definition = d.id
		WHERE d.key = p.key AND t.definition > 0)
	AND NOT EXISTS (SELECT 1 FROM decision_definition d CROSS JOIN decision_instance t ON t.definition = d.key
		WHERE d.requirements = p.key)`

// findUnusedDefinitions returns the pending definitions that have no instances. It locks the dictionary, because two
// nodes that delete the last instances concurrently would each still see those of the other.
func (w *writer) findUnusedDefinitions(ctx context.Context) ([]int64, error) {
	w.interner.lock()
	return w.selectKeys(ctx, selectUnusedDefinitions)
}

// removeDefinitions deletes definitions with the files that only they use.
func (w *writer) removeDefinitions(ctx context.Context, keys []int64) error {
	for _, key := range keys {
		for _, query := range []string{
			`DELETE FROM resource WHERE key = (SELECT resource FROM process_definition d WHERE key = ? AND NOT EXISTS (
				SELECT 1 FROM process_definition other WHERE other.resource = d.resource AND other.key != d.key))`,
			"DELETE FROM resource WHERE key = (SELECT resource FROM decision_requirements WHERE key = ?)",
			"DELETE FROM variable_name WHERE definition = (SELECT id FROM definition WHERE key = ?)",
			"DELETE FROM agent_definition WHERE definition_key = ?",
			"DELETE FROM process_definition WHERE key = ?",
			"DELETE FROM decision_definition WHERE requirements = ?",
			"DELETE FROM decision_requirements WHERE key = ?",
			"DELETE FROM pending_deletion WHERE key = ?",
		} {
			if err := w.exec(ctx, query, key); err != nil {
				return err
			}
		}
	}
	return nil
}
