package batchop

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// DeleteHistory creates the batch operation that d.History describes, as a PendingSearch.
func DeleteHistory(tx *engine.Tx, d *state.Definition) {
	h, c := d.History, &Create{Type: record.BatchDelete, Resource: d.Key}
	var caller engine.Caller
	caller.Ref = identity.Ref{Type: identity.Type(h.ActorType), ID: h.ActorID}
	c.create(tx, h.Batch, caller)
	tx.State.BatchOperations.PutSearchCursor(h.Batch, h.Search)
	key := audit.FormatKey(h.Batch)
	entry := &record.Audit{EntityKey: key, BatchKey: key, BatchType: c.Type}
	audit.Write(tx, entry, audit.Actions[c.Operation()], caller, nil)
}
