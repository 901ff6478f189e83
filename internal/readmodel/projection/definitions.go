package projection

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// A process definition or decision requirements that is deleted with its history stays readable while instances of it
// remain. Until then its key waits in the table pending_deletion.
const createPendingDeletions = "CREATE TABLE pending_deletion (key INTEGER PRIMARY KEY)"

// deleteDefinitions records the requested deletions and carries out those that the transaction has made possible.
func (w *writer) deleteDefinitions(ctx context.Context) error {
	c := &w.changes
	for _, key := range c.deletedDefinitions {
		if err := w.exec(ctx, sqlite.InsertIfAbsent("pending_deletion", "VALUES (?)"), key); err != nil {
			return err
		}
	}
	instances, decisions := &c.byKind[record.KindProcessInstance], &c.byKind[record.KindDecisionInstance]
	if len(c.deletedDefinitions)+len(instances.deleted)+len(instances.rewritten)+len(decisions.deleted) == 0 {
		return nil
	}
	unused, err := w.selectKeys(ctx, selectUnusedDefinitions)
	for _, t := range []*table{ProcessDefinitions.table, DecisionRequirements.table} {
		if err == nil {
			err = w.recordDeletions(ctx, t, unused)
		}
	}
	if err != nil {
		return err
	}
	return w.deleteUnusedDefinitions(ctx)
}

const selectUnusedDefinitions = `SELECT key FROM pending_deletion p
	WHERE NOT EXISTS (SELECT 1 FROM definition d CROSS JOIN process_instance t ON t.definition = d.id
		WHERE d.key = p.key AND t.definition > 0)
	AND NOT EXISTS (SELECT 1 FROM decision_definition d CROSS JOIN decision_instance t ON t.definition = d.key
		WHERE d.requirements = p.key)`

// deleteUnusedDefinitions deletes the pending definitions that have no instances, with the files that only they use.
func (w *writer) deleteUnusedDefinitions(ctx context.Context) error {
	keys, err := w.selectKeys(ctx, selectUnusedDefinitions)
	if err != nil {
		return err
	}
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
