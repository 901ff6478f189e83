package commands

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// executor executes the commands of one partition.
type executor struct{ denials audit.DenialLimiter }

// execute authorizes and executes a command, and writes one audit entry per affected entity in the same transaction.
// Rejections are audited only for missing permissions, and for user tasks and incidents in the wrong state.
func (x *executor) execute(tx *engine.Tx, cmd engine.Command, call engine.Call) (any, *engine.Rejection) {
	a, isAudited := audit.Actions[call.Operation]
	if _, creates := cmd.(*engine.CreateInstance); creates && call.Caller.ID == "" && call.Caller.Tool == "" {
		isAudited = false // anonymous creations are very frequent and add nothing to the instance's own record
	}
	if c, ok := cmd.(*engine.CompleteJob); ok && c.BusinessID != "" {
		a, isAudited = audit.Actions["assignProcessInstanceBusinessId"]
	}
	if c, ok := cmd.(*engine.CorrelateMessage); ok && c.StartDefinition != 0 {
		a, isAudited = audit.Actions["createProcessInstance"]
	}
	if _, ok := cmd.(*globaltables.ChangePassword); ok {
		a, isAudited = audit.Actions["updateUser"]
	}
	var entries []record.Audit
	if isAudited {
		entries = entriesBefore(tx, cmd)
	}
	rejection := authorize(tx, cmd, call)
	var value any
	if rejection == nil {
		last := tx.LastKey()
		if value, rejection = cmd.Execute(tx, call); rejection == nil && isAudited && entries == nil {
			entries = entriesAfter(tx, cmd, responseOf(value), last)
		}
	}
	if d, ok := value.(engine.DeferredReply); ok && d.AuditsLater {
		if isAudited && d.UserTask != 0 {
			storeTransitionEntry(tx, d.UserTask, entries, a, call)
		}
		isAudited = false
	}
	if !isAudited || rejection != nil && !rejection.IsDenial() &&
		(rejection.Code != engine.InvalidState || a.Category != "USER_TASKS" && a.Entity != "INCIDENT") {
		return value, rejection
	}
	if rejection != nil && rejection.IsDenial() {
		if keep, _ := x.denials.Allow(call.Caller.Ref, tx.Now()); !keep {
			return value, rejection
		}
	}
	if entries == nil {
		entries = fallbackEntry(tx, cmd)
	}
	for i := range entries {
		audit.Write(tx, &entries[i], a, call.Caller, rejection)
	}
	return value, rejection
}

// responseOf returns the response value inside a held or deferred reply.
func responseOf(value any) any {
	switch v := value.(type) {
	case engine.HoldReply:
		return v.Value
	case engine.DeferredReply:
		return v.Partial
	}
	return value
}
