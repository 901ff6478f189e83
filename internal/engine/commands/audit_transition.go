package commands

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Task listeners can deny or correct a command on a user task. Its audit entry is therefore stored with the transition
// and emitted when they have finished.

// storeTransitionEntry stores the entry of a command with the transition of a user task. entries are those that the
// command would have without listeners.
func storeTransitionEntry(tx *engine.Tx, task int64, entries []record.Audit, a audit.Action, call engine.Call) {
	tr := tx.State.Transition(task)
	if a.Entity == "VARIABLE" { // the variables are not written yet
		entries = audit.InstanceEntry(tx, tr.Target.ElementInstance)
	}
	tr.Audit = entries[0]
	audit.Describe(&tr.Audit, a, call.Caller)
	tx.State.PutTransition(task, tr)
}

// auditTransition implements engine.Extensions.AuditTransition.
func auditTransition(tx *engine.Tx, tr *state.Transition, lastKey int64, rejection *engine.Rejection) {
	e := tr.Audit
	e.DefinitionKey, e.DefinitionID = tr.Target.DefinitionKey, tr.Target.DefinitionID // a migration may have changed them
	entries := []record.Audit{e}
	switch {
	case rejection != nil:
	case e.EntityType == "VARIABLE":
		entries = variableEntries(tx, e, tr.Target.ElementInstance, tr.Variables, lastKey)
	case bpmn.TaskListenerEvent(tr.Event) == bpmn.TaskAssigning: // a listener may have corrected the assignee
		entries[0].RelatedType, entries[0].RelatedKey = "", tr.Target.Assignee
		if tr.Target.Assignee != "" {
			entries[0].RelatedType = string(identity.TypeUser)
		}
	}
	for i := range entries {
		audit.Emit(tx, &entries[i], rejection)
	}
}
