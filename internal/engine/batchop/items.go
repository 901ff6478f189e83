package batchop

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// maxOpenItems bounds the items of a batch operation that are in progress at the same time.
const maxOpenItems = 64

// itemPlan holds the instructions that apply to every item.
type itemPlan struct {
	Target    int64
	Mappings  []migration.Mapping
	JobUpdate engine.UpdateJob
}

func (p *itemPlan) Fields(c *codec.Codec) {
	c.Int64(&p.Target)
	codec.Slice(c, &p.Mappings, func(c *codec.Codec, m *migration.Mapping) { c.String(&m.From); c.String(&m.To) })
	visitJobUpdate(c, &p.JobUpdate)
}

// EncodePlan encodes the instructions of c for ItemRequest.Plan.
func EncodePlan(c *Create) []byte { return codec.Encode(&itemPlan{c.Target, c.Mappings, c.JobUpdate}) }

// Continue starts the next items of a batch operation, or cancels them if it has ended early. After the last item it
// removes the operation from the state.
func Continue(tx *engine.Tx, key int64) {
	o := tx.State.BatchOperations.Get(key)
	if o == nil || o.State == record.BatchSuspended || o.State == record.BatchCreated {
		return
	}
	items := tx.State.BatchOperations.Items(key, o.Next, maxOpenItems)
	if o.EndedAt != 0 {
		for _, i := range items {
			o.Next = i.Key + 1
			endItem(tx, i, record.BatchCanceled, "")
		}
	} else {
		for _, i := range items[:min(len(items), maxOpenItems-int(o.Open))] {
			o.Next = i.Key + 1
			o.Open++
			tx.Send(engine.PartitionOf(i.Item), &ItemRequest{Batch: key, Key: i.Key, Type: o.Type, Item: i.Item, Plan: o.Plan,
				ActorType: o.ActorType, ActorID: o.ActorID, TenantID: i.TenantID, DefinitionID: i.DefinitionID})
		}
	}
	switch {
	case len(items) > 0 && o.EndedAt != 0:
		tx.Schedule(key, engine.Step{Op: engine.OpBatchOperation, Key: key})
	case len(items) == 0 && o.Open == 0 && !o.IsSearching:
		if o.EndedAt == 0 {
			o.State, o.EndedAt = record.BatchCompleted, tx.Now()
		}
		tx.Records.EmitBatchOperation(o)
		tx.State.BatchOperations.Delete(key)
		return
	}
	tx.State.BatchOperations.Put(o)
}

// endItem deletes an item from the state and emits its final state.
func endItem(tx *engine.Tx, i *record.BatchItem, st, problem string) {
	tx.State.BatchOperations.DeleteItem(i)
	i.State, i.ProcessedAt, i.Error = st, tx.Now(), problem
	tx.Emit(i)
}

// ItemRequest is the inter-partition message that asks an item's partition to process it.
type ItemRequest struct {
	Batch, Key int64
	Type       string
	Item       int64
	Plan       []byte

	// For the audit log: the creator of the operation, and the item's tenant and process or decision.
	ActorType, ActorID     string
	TenantID, DefinitionID string
}

// Kind implements engine.PartitionMessage.
func (*ItemRequest) Kind() byte { return engine.KindBatchItemRequest }

// Fields implements codec.Fields.
func (m *ItemRequest) Fields(c *codec.Codec) {
	c.Int64(&m.Batch)
	c.Int64(&m.Key)
	c.String(&m.Type)
	c.Int64(&m.Item)
	c.Bytes(&m.Plan)
	c.String(&m.ActorType)
	c.String(&m.ActorID)
	c.String(&m.TenantID)
	c.String(&m.DefinitionID)
}

// Handle implements engine.PartitionMessage.
func (m *ItemRequest) Handle(tx *engine.Tx, from int32) {
	result := &engine.BatchItemResult{Batch: m.Batch, Key: m.Key, State: record.BatchCompleted}
	cmd := m.command()
	if c, ok := cmd.(*migration.MigrateInstance); ok {
		// only queued steps can be migrated
		if i := tx.Instances.Get(c.Key); i != nil && tx.Scheduler.HasPendingSteps(i.Root) {
			tx.Outbox.Postpone(m, from)
			return
		}
		c.ReportTo(from, *result)
	}
	call := engine.Call{Operation: itemOperations[m.Type]}
	call.Caller.Ref = identity.Ref{Type: identity.Type(m.ActorType), ID: m.ActorID}
	entries := m.auditEntries(tx)
	value, rejection := cmd.Execute(tx, call)
	if isDeferred, _ := value.(engine.DeferredReply); rejection == nil && !isDeferred.AuditsLater {
		audit.WriteBatchItem(tx, entries, m.Batch, m.Type, call)
	}
	if _, isDeferred := value.(engine.DeferredReply); isDeferred && rejection == nil {
		return
	}
	result.SetRejection(rejection)
	tx.Send(from, result)
}

// auditEntries describes the item for the audit log. It must be called before the command changes the item.
func (m *ItemRequest) auditEntries(tx *engine.Tx) []record.Audit {
	entry := record.Audit{EntityKey: audit.FormatKey(m.Item), TenantID: m.TenantID}
	switch m.Type {
	case record.BatchDelete:
		entry.ProcessInstance, entry.DefinitionID = m.Item, m.DefinitionID
	case record.BatchDeleteDecisions:
		entry.DecisionID = m.DefinitionID
	case record.BatchUpdateJobs:
		return jobUpdateEntry(tx, m.Item)
	case record.BatchResolve:
		return audit.IncidentEntry(tx, m.Item)
	default:
		return audit.InstanceEntry(tx, m.Item)
	}
	return []record.Audit{entry}
}

// ReportFailure reports the item as failed after the message could not be handled.
func (m *ItemRequest) ReportFailure(tx *engine.Tx, from int32) {
	tx.Send(from, &engine.BatchItemResult{
		Batch: m.Batch,
		Key:   m.Key,
		State: record.BatchItemFailed,
		Error: "An internal error occurred while processing this item. See the server log for details.",
	})
}

// command returns the single-item command.
func (m *ItemRequest) command() engine.Command {
	var plan itemPlan
	if err := codec.Decode(m.Plan, &plan); err != nil {
		panic(err)
	}
	switch m.Type {
	case record.BatchResolve:
		return &engine.ResolveIncident{Key: m.Item, GrantRetry: true}
	case record.BatchSuspend:
		return &engine.SuspendInstance{Key: m.Item}
	case record.BatchResume:
		return &engine.ResumeInstance{Key: m.Item}
	case record.BatchUpdateJobs:
		plan.JobUpdate.Key = m.Item
		return &plan.JobUpdate
	case record.BatchMigrate:
		return &migration.MigrateInstance{Key: m.Item, Target: plan.Target, Mapping: plan.Mappings}
	case record.BatchModify:
		c := &modification.ModifyInstance{Key: m.Item}
		for _, p := range plan.Mappings {
			c.Move = append(c.Move, modification.Movement{
				From:           modification.Termination{ElementID: p.From},
				To:             modification.Activation{ElementID: p.To},
				UseSourceScope: true,
			})
		}
		return c
	case record.BatchDelete:
		return &engine.DeleteInstanceHistory{Keys: []int64{m.Item}}
	case record.BatchDeleteDecisions:
		return &engine.DeleteDecisionHistory{Keys: []int64{m.Item}}
	}
	return &engine.CancelInstance{Key: m.Item}
}

// FinishItem records the result of an item and starts more items once half of the open ones have finished.
func FinishItem(tx *engine.Tx, m *engine.BatchItemResult) {
	o, i := tx.State.BatchOperations.Get(m.Batch), tx.State.BatchOperations.Item(m.Batch, m.Key)
	if o == nil || i == nil {
		return
	}
	endItem(tx, i, m.State, m.Error)
	o.Open--
	if m.State == record.BatchItemFailed {
		o.Failed++
	} else {
		o.Completed++
	}
	save(tx, o)
	if o.Open <= maxOpenItems/2 {
		tx.Schedule(o.Key, engine.Step{Op: engine.OpBatchOperation, Key: o.Key})
	}
}
