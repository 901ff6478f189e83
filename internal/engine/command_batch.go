package engine

import (
	"bytes"
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// A batch operation does one thing to many: its items are found by a search and given to the first partition, which works through them as an owner
// of steps among others (batchoperation.go). So it holds up nobody, and goes on after a restart.

// The states of batch operations and their items as the API spells them.
const (
	batchCreated   = "CREATED"
	batchActive    = "ACTIVE"
	batchSuspended = "SUSPENDED"
	batchCompleted = "COMPLETED"
	batchCanceled  = "CANCELED"
	batchFailed    = "FAILED" // not all of its items could be found
	itemFailed     = "FAILED"
	itemSkipped    = "SKIPPED"
)

// The types of batch operations as the API spells them.
const (
	BatchCancel          = "CANCEL_PROCESS_INSTANCE"
	BatchResolve         = "RESOLVE_INCIDENT"
	BatchMigrate         = "MIGRATE_PROCESS_INSTANCE"
	BatchModify          = "MODIFY_PROCESS_INSTANCE"
	BatchDelete          = "DELETE_PROCESS_INSTANCE"
	BatchDeleteDecisions = "DELETE_DECISION_INSTANCE"
)

// operations names those that make batch operations, by their type.
var operations = map[string]string{BatchCancel: "cancelProcessInstancesBatchOperation", BatchResolve: "resolveIncidentsBatchOperation",
	BatchMigrate: "migrateProcessInstancesBatchOperation", BatchModify: "modifyProcessInstancesBatchOperation",
	BatchDelete: "deleteProcessInstancesBatchOperation", BatchDeleteDecisions: "deleteDecisionInstancesBatchOperation"}

// singles names the operations that do the same to one thing, by the type of the batch operation: who may not use these may not do it by the dozen.
var singles = map[string]string{BatchCancel: "cancelProcessInstance", BatchResolve: "resolveIncident", BatchMigrate: "migrateProcessInstance",
	BatchModify: "modifyProcessInstance", BatchDelete: "deleteProcessInstance", BatchDeleteDecisions: "deleteDecisionInstance"}

// CreateBatch makes a batch operation without items; its answer is an int64, the key. AddItems follows, or AbandonBatch.
type CreateBatch struct {
	Type   string
	Target int64    // of a migration
	Pairs  []Mapped // of a migration: elements; of a modification: what moves where

	// Resource is the deleted process definition or decision requirements whose history the operation deletes, or 0.
	// The read model deletes it together with its last instance.
	Resource int64
}

func (c *CreateBatch) execute(b *Batch, call Call) (any, *Rejection) {
	if c.Type == BatchMigrate && len(c.Pairs) == 0 {
		return nil, emptyMigrationPlan()
	}
	o := &state.BatchOperation{Plan: encodePlan(c), BatchOperation: record.BatchOperation{Key: b.newKey(), Type: c.Type, State: batchCreated}}
	o.ActorType, o.ActorID = call.Caller.actor()
	o.More = true
	if c.Resource != 0 {
		kind := record.KindProcessDefinition
		if c.Type == BatchDeleteDecisions {
			kind = record.KindDecisionRequirements
		}
		b.emit(&record.Deletion{Of: kind, Key: c.Resource})
	}
	b.saveBatch(o)
	return o.Key, nil
}

// BatchSearch is a batch operation of which not all items are known. Whoever looked for them may have ended with the server.
type BatchSearch struct {
	Batch int64
	Type  string
	Rest  []byte // as AddItems had it; empty: nothing was added, and so nobody told that there is such an operation
}

// BatchSearches reads them from the state of the first partition.
func BatchSearches(tx *state.Tx) (out []BatchSearch) {
	for _, o := range tx.BatchOperations() {
		if o.More {
			out = append(out, BatchSearch{o.Key, o.Type, bytes.Clone(tx.BatchSearch(o.Key))})
		}
	}
	return out
}

// AbandonBatch ends a batch operation whose items cannot all be found. What it has done by then stays done.
type AbandonBatch struct{ Key int64 }

func (c *AbandonBatch) execute(b *Batch, _ Call) (any, *Rejection) {
	o := b.tx.BatchOperation(c.Key)
	if o == nil || !o.More {
		return nil, noBatch(c.Key)
	}
	b.endBatch(o, batchFailed)
	return nil, nil
}

// endBatch ends a batch operation before all of its items are done; those that were not begun are cancelled.
func (b *Batch) endBatch(o *state.BatchOperation, as string) {
	o.State, o.EndedAt, o.More = as, b.now, false
	b.saveBatch(o)
	b.push(o.Key, step{Op: opBatch, Key: o.Key})
}

// AddItems gives a batch operation things to work on, which begins with the first of them.
type AddItems struct {
	Batch int64
	Page  int32 // how often items were added before; once more they are not
	Items []BatchThing
	Rest  []byte // how the search for more goes on, for BatchSearches; empty: there are no more
}

// BatchThing is what an item is about: a process instance, an incident or a decision instance.
type BatchThing struct {
	Key, ProcessInstance, RootInstance int64
	TenantID, DefinitionID             string // the id is that of its process or decision
}

func (c *AddItems) execute(b *Batch, call Call) (any, *Rejection) {
	o := b.openBatch(c.Batch)
	switch {
	case o != nil && c.Page < o.Read && o.More: // its caller tries again, or is not the only one who looks: both go on from what is known
		return bytes.Clone(b.tx.BatchSearch(o.Key)), nil
	case o != nil && c.Page < o.Read:
		return nil, nil
	case o == nil || !o.More:
		return nil, noBatch(c.Batch)
	}
	for _, t := range c.Items {
		i := &record.BatchItem{Key: b.newKey(), Batch: o.Key, Type: o.Type, Item: t.Key, ProcessInstance: t.ProcessInstance, RootInstance: t.RootInstance, State: batchActive,
			TenantID: t.TenantID, DefinitionID: t.DefinitionID}
		if i.Error = b.unworkable(o, t, call); i.Error != "" {
			i.State, i.ProcessedAt = itemFailed, b.now
			o.Failed++
		} else {
			b.tx.PutBatchItem(i)
		}
		b.emit(i)
	}
	o.Total += int32(len(c.Items))
	o.Read++
	if o.More = len(c.Rest) > 0; o.More {
		b.tx.PutBatchSearch(o.Key, c.Rest)
	}
	if o.StartedAt == 0 {
		o.StartedAt = b.now
	}
	if o.State == batchCreated {
		o.State = batchActive
	}
	b.push(o.Key, step{Op: opBatch, Key: o.Key})
	b.saveBatch(o)
	return nil, nil
}

// unworkable tells why a batch operation cannot even begin with a thing; empty when it can.
func (b *Batch) unworkable(o *state.BatchOperation, t BatchThing, call Call) string {
	if n := PartitionOf(t.Key); n < 1 || n > b.e.opts.Partitions {
		return fmt.Sprintf("Nothing has the key %d: it names partition %d, and this cluster has %d.", t.Key, n, b.e.opts.Partitions)
	}
	if rule := identity.RuleOf(singles[o.Type]); call.Caller.Access != nil && !call.Caller.Access.Permits(rule, identity.Subject{ID: t.DefinitionID}) {
		return Denied(singles[o.Type], rule, identity.Subject{ID: t.DefinitionID}).Error()
	}
	return ""
}

// openBatch finds a batch operation that has not ended, nil when there is none.
func (b *Batch) openBatch(key int64) *state.BatchOperation {
	if o := b.tx.BatchOperation(key); o != nil && o.EndedAt == 0 {
		return o
	}
	return nil
}

func noBatch(key int64) *Rejection {
	return reject(NotFound, "No batch operation with key %d is under way: it does not exist or has ended.", key)
}

func (b *Batch) saveBatch(o *state.BatchOperation) {
	b.tx.PutBatchOperation(o)
	b.tellBatch(o)
}

func (b *Batch) tellBatch(o *state.BatchOperation) {
	told := o.BatchOperation
	b.emit(&told)
}

// SuspendBatch lets a batch operation begin no more items; those under way end.
type SuspendBatch struct{ Key int64 }

func (c *SuspendBatch) execute(b *Batch, _ Call) (any, *Rejection) {
	o := b.openBatch(c.Key)
	if o == nil {
		return nil, noBatch(c.Key)
	}
	if o.State == batchSuspended {
		return nil, reject(InvalidState, "Batch operation %d cannot be suspended: it is in state '%s'. Expected '%s' or '%s'.", c.Key, o.State, batchCreated, batchActive)
	}
	o.State = batchSuspended
	b.saveBatch(o)
	return nil, nil
}

// ResumeBatch lets a suspended batch operation go on.
type ResumeBatch struct{ Key int64 }

func (c *ResumeBatch) execute(b *Batch, _ Call) (any, *Rejection) {
	o := b.openBatch(c.Key)
	if o == nil {
		return nil, noBatch(c.Key)
	}
	if o.State != batchSuspended {
		return nil, reject(InvalidState, "Batch operation %d cannot be resumed: it is in state '%s'. Expected '%s'.", c.Key, o.State, batchSuspended)
	}
	o.State = batchCreated
	if o.StartedAt != 0 {
		o.State = batchActive
		b.push(o.Key, step{Op: opBatch, Key: o.Key})
	}
	b.saveBatch(o)
	return nil, nil
}

// CancelBatch ends a batch operation. What is done stays done, what is under way ends.
type CancelBatch struct{ Key int64 }

func (c *CancelBatch) execute(b *Batch, _ Call) (any, *Rejection) {
	o := b.openBatch(c.Key)
	if o == nil {
		return nil, noBatch(c.Key)
	}
	b.endBatch(o, batchCanceled)
	return nil, nil
}

// ForgetInstances removes finished process instances from the history, with all that belongs to them.
type ForgetInstances struct {
	Keys      []int64 // of one partition
	ProcessID string  // of a single one: who may do this is said by process
}

func (c *ForgetInstances) execute(b *Batch, _ Call) (any, *Rejection) {
	for _, key := range c.Keys {
		if b.instance(key) != nil {
			return nil, reject(InvalidState, "Process instance %d is still active, so its history cannot be deleted. Cancel it first, or wait for its end.", key)
		}
	}
	for _, key := range c.Keys {
		b.emit(&record.Deletion{Of: record.KindProcessInstance, Key: key})
	}
	return nil, nil
}
