package batchop

import (
	"bytes"
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// CreateOperations maps a type to the API operation that creates such a batch operation.
var CreateOperations = map[string]string{
	record.BatchCancel:          "cancelProcessInstancesBatchOperation",
	record.BatchSuspend:         "suspendProcessInstancesBatchOperation",
	record.BatchResume:          "resumeProcessInstancesBatchOperation",
	record.BatchResolve:         "resolveIncidentsBatchOperation",
	record.BatchUpdateJobs:      "updateJobsBatchOperation",
	record.BatchMigrate:         "migrateProcessInstancesBatchOperation",
	record.BatchModify:          "modifyProcessInstancesBatchOperation",
	record.BatchDelete:          "deleteProcessInstancesBatchOperation",
	record.BatchDeleteDecisions: "deleteDecisionInstancesBatchOperation",
}

// itemOperations maps a type to the equivalent single-item API operation, which the caller must be allowed to use.
var itemOperations = map[string]string{
	record.BatchCancel:          "cancelProcessInstance",
	record.BatchSuspend:         "suspendProcessInstance",
	record.BatchResume:          "resumeProcessInstance",
	record.BatchResolve:         "resolveIncident",
	record.BatchUpdateJobs:      "updateJob",
	record.BatchMigrate:         "migrateProcessInstance",
	record.BatchModify:          "modifyProcessInstance",
	record.BatchDelete:          "deleteProcessInstance",
	record.BatchDeleteDecisions: "deleteDecisionInstance",
}

// Create creates a batch operation without items. The response is its key as an int64. AddItems or Abandon must follow.
type Create struct {
	Type     string
	Target   int64               // target definition of a migration
	Mappings []migration.Mapping // mapping instructions of a migration, or move instructions of a modification

	// Resource is the deleted process definition or decision requirements whose history the operation deletes, or 0.
	// The read model deletes it together with its last instance.
	Resource int64

	JobUpdate engine.UpdateJob // the changes of a job update; its key and lease token are not used
}

// Operation returns the API operation id of the command.
func (c *Create) Operation() string { return CreateOperations[c.Type] }

// Execute implements engine.Command.
func (c *Create) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	if c.Type == record.BatchMigrate && len(c.Mappings) == 0 {
		return nil, migration.RejectEmptyPlan()
	}
	key := tx.NewKey()
	c.create(tx, key, call.Caller)
	return key, nil
}

func (c *Create) create(tx *engine.Tx, key int64, caller engine.Caller) {
	o := &state.BatchOperation{
		Plan:           EncodePlan(c),
		BatchOperation: record.BatchOperation{Key: key, Type: c.Type, State: record.BatchCreated},
	}
	o.ActorType, o.ActorID = caller.Actor()
	o.IsSearching = true
	if c.Resource != 0 {
		kind := record.KindProcessDefinition
		if c.Type == record.BatchDeleteDecisions {
			kind = record.KindDecisionRequirements
		}
		tx.Emit(&record.Deletion{Of: kind, Key: c.Resource})
	}
	save(tx, o)
}

// PendingSearch is a batch operation whose item search has not finished and must be resumed after a restart.
type PendingSearch struct {
	Batch  int64
	Type   string
	Cursor []byte // from the last AddItems or from DeleteHistory; if empty, no client has received the key
}

// PendingSearches returns the unfinished item searches in the state of partition 1.
func PendingSearches(tx *state.Tx) (out []PendingSearch) {
	for _, o := range tx.BatchOperations.All() {
		if o.IsSearching {
			out = append(out, PendingSearch{o.Key, o.Type, bytes.Clone(tx.BatchOperations.SearchCursor(o.Key))})
		}
	}
	return out
}

// Abandon fails a batch operation whose item search cannot be finished. Processed items are not rolled back.
type Abandon struct{ Key int64 }

// Execute implements engine.Command.
func (c *Abandon) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	o := tx.State.BatchOperations.Get(c.Key)
	if o == nil || !o.IsSearching {
		return nil, rejectNotActive(c.Key)
	}
	endEarly(tx, o, record.BatchFailed)
	return nil, nil
}

// endEarly ends a batch operation in the given state and cancels the items that have not started.
func endEarly(tx *engine.Tx, o *state.BatchOperation, finalState string) {
	o.State, o.EndedAt, o.IsSearching = finalState, tx.Now(), false
	save(tx, o)
	tx.Schedule(o.Key, engine.Step{Op: engine.OpBatchOperation, Key: o.Key})
}

// AddItems adds a page of items to a batch operation and starts processing. A repeated page is ignored, and the
// response is then the stored cursor.
type AddItems struct {
	Batch  int64
	Page   int32 // 0-based page number
	Items  []Item
	Cursor []byte // opaque position of the search; empty on the last page
}

// Item identifies a process instance, incident, job or decision instance to process.
type Item struct {
	Key, ProcessInstance, RootInstance int64
	TenantID, DefinitionID             string // DefinitionID is the process or decision id
}

// Execute implements engine.Command.
func (c *AddItems) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	o := findActive(tx, c.Batch)
	switch {
	case o != nil && c.Page < o.Pages && o.IsSearching: // a retry or a concurrent search continues from the stored cursor
		return bytes.Clone(tx.State.BatchOperations.SearchCursor(o.Key)), nil
	case o != nil && c.Page < o.Pages:
		return nil, nil
	case o == nil || !o.IsSearching:
		return nil, rejectNotActive(c.Batch)
	}
	for _, t := range c.Items {
		i := &record.BatchItem{
			Key:             tx.NewKey(),
			Batch:           o.Key,
			Type:            o.Type,
			Item:            t.Key,
			ProcessInstance: t.ProcessInstance,
			RootInstance:    t.RootInstance,
			State:           record.BatchActive,
			TenantID:        t.TenantID,
			DefinitionID:    t.DefinitionID,
		}
		if i.Error = checkItem(tx, o, t, call); i.Error != "" {
			i.State, i.ProcessedAt = record.BatchItemFailed, tx.Now()
			o.Failed++
		} else {
			tx.State.BatchOperations.PutItem(i)
		}
		tx.Emit(i)
	}
	o.Total += int32(len(c.Items))
	o.Pages++
	if o.IsSearching = len(c.Cursor) > 0; o.IsSearching {
		tx.State.BatchOperations.PutSearchCursor(o.Key, c.Cursor)
	}
	if o.StartedAt == 0 {
		o.StartedAt = tx.Now()
	}
	if o.State == record.BatchCreated {
		o.State = record.BatchActive
	}
	tx.Schedule(o.Key, engine.Step{Op: engine.OpBatchOperation, Key: o.Key})
	save(tx, o)
	return nil, nil
}

// checkItem returns the reason why an item cannot be processed, or "".
func checkItem(tx *engine.Tx, o *state.BatchOperation, t Item, call engine.Call) string {
	if n := engine.PartitionOf(t.Key); n < 1 || n > tx.Routing().Partitions {
		return fmt.Sprintf("Key %d is invalid: it refers to partition %d, but the cluster has %d partitions.",
			t.Key, n, tx.Routing().Partitions)
	}
	if rule := identity.RuleOf(itemOperations[o.Type]); call.Caller.Access != nil &&
		!call.Caller.Access.Permits(rule, identity.Subject{ID: t.DefinitionID}) {
		return engine.PermissionDenied(itemOperations[o.Type], rule, identity.Subject{ID: t.DefinitionID}).Error()
	}
	return ""
}

// findActive returns a batch operation that has not ended, or nil.
func findActive(tx *engine.Tx, key int64) *state.BatchOperation {
	if o := tx.State.BatchOperations.Get(key); o != nil && o.EndedAt == 0 {
		return o
	}
	return nil
}

func rejectNotActive(key int64) *engine.Rejection {
	return engine.Reject(engine.NotFound, "No batch operation with key %d is active: it does not exist or has ended.", key)
}

// save stores and emits a batch operation.
func save(tx *engine.Tx, o *state.BatchOperation) {
	tx.State.BatchOperations.Put(o)
	tx.Records.EmitBatchOperation(o)
}

// Suspend stops a batch operation from starting further items. Items in progress finish.
type Suspend struct{ Key int64 }

// Execute implements engine.Command.
func (c *Suspend) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	o := findActive(tx, c.Key)
	if o == nil {
		return nil, rejectNotActive(c.Key)
	}
	if o.State == record.BatchSuspended {
		return nil, engine.Reject(engine.InvalidState,
			"Batch operation %d cannot be suspended: it is in state '%s'. Expected '%s' or '%s'.",
			c.Key, o.State, record.BatchCreated, record.BatchActive)
	}
	o.State = record.BatchSuspended
	save(tx, o)
	return nil, nil
}

// Resume continues a suspended batch operation.
type Resume struct{ Key int64 }

// Execute implements engine.Command.
func (c *Resume) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	o := findActive(tx, c.Key)
	if o == nil {
		return nil, rejectNotActive(c.Key)
	}
	if o.State != record.BatchSuspended {
		return nil, engine.Reject(engine.InvalidState,
			"Batch operation %d cannot be resumed: it is in state '%s'. Expected '%s'.", c.Key, o.State, record.BatchSuspended)
	}
	o.State = record.BatchCreated
	if o.StartedAt != 0 {
		o.State = record.BatchActive
		tx.Schedule(o.Key, engine.Step{Op: engine.OpBatchOperation, Key: o.Key})
	}
	save(tx, o)
	return nil, nil
}

// Cancel ends a batch operation. Items in progress finish, and processed items are not rolled back.
type Cancel struct{ Key int64 }

// Execute implements engine.Command.
func (c *Cancel) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	o := findActive(tx, c.Key)
	if o == nil {
		return nil, rejectNotActive(c.Key)
	}
	endEarly(tx, o, record.BatchCanceled)
	return nil, nil
}
