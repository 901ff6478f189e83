package engine

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// maxOpenItems is how many items of a batch operation are worked on at a time.
const maxOpenItems = 64

// batchPlan is what a batch operation does to each item.
type batchPlan struct {
	Target int64
	Pairs  []Mapped
}

// Fields visits the fields.
func (p *batchPlan) Fields(c *codec.Codec) {
	c.Int64(&p.Target)
	codec.Slice(c, &p.Pairs, func(c *codec.Codec, m *Mapped) { c.String(&m.From); c.String(&m.To) })
}

func encodePlan(c *CreateBatch) []byte { return codec.Encode(&batchPlan{c.Target, c.Pairs}) }

// goOnWithBatch begins the next items of a batch operation, gives up those of one that ends before them, and forgets it behind the last.
func (b *Batch) goOnWithBatch(key int64) {
	o := b.tx.BatchOperation(key)
	if o == nil || o.State == batchSuspended || o.State == batchCreated {
		return
	}
	items := b.tx.BatchItems(key, o.Next, maxOpenItems)
	if o.EndedAt != 0 {
		for _, i := range items {
			o.Next = i.Key + 1
			b.endItem(i, batchCanceled, "")
		}
	} else {
		for _, i := range items[:min(len(items), maxOpenItems-int(o.Open))] {
			o.Next = i.Key + 1
			o.Open++
			b.send(PartitionOf(i.Item), &workItem{Batch: key, Key: i.Key, Type: o.Type, Item: i.Item, Plan: o.Plan,
				ActorType: o.ActorType, ActorID: o.ActorID, TenantID: i.TenantID, DefinitionID: i.DefinitionID})
		}
	}
	switch {
	case len(items) > 0 && o.EndedAt != 0:
		b.push(key, step{Op: opBatch, Key: key})
	case len(items) == 0 && o.Open == 0 && !o.More: // and no more will come
		if o.EndedAt == 0 {
			o.State, o.EndedAt = batchCompleted, b.now
		}
		b.tellBatch(o)
		b.tx.DeleteBatchOperation(key)
		return
	}
	b.tx.PutBatchOperation(o)
}

func (b *Batch) endItem(i *record.BatchItem, st, problem string) {
	b.tx.DeleteBatchItem(i)
	i.State, i.ProcessedAt, i.Error = st, b.now, problem
	b.emit(i)
}

// workItem asks a partition to do to something what a batch operation does.
type workItem struct {
	Batch, Key int64
	Type       string
	Item       int64
	Plan       []byte

	// For the audit log: the creator of the operation, and the item's tenant and process or decision.
	ActorType, ActorID     string
	TenantID, DefinitionID string
}

func (*workItem) kind() byte { return kindWorkItem }

// Fields visits the fields.
func (m *workItem) Fields(c *codec.Codec) {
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

func (m *workItem) handle(b *Batch, from int32) {
	done := &itemWorked{Batch: m.Batch, Key: m.Key, State: batchCompleted}
	cmd := m.command(b)
	if c, ok := cmd.(*MigrateInstance); ok {
		if i := b.instance(c.Key); i != nil && b.inHand(i.Root) { // steps that name elements of the old definition
			b.push(b.doing, step{Op: opLetter, Key: int64(from), load: m})
			return
		}
		c.item, c.answerTo = *done, from
	}
	call := Call{Operation: singles[m.Type]}
	call.Caller.Ref = identity.Ref{Type: identity.Type(m.ActorType), ID: m.ActorID}
	entries := m.auditEntries(b, cmd)
	value, refused := cmd.execute(b, call)
	if later, _ := value.(deferredReply); refused == nil && !later.audits {
		b.auditItem(entries, m.Batch, m.Type, call.Caller)
	}
	if _, later := value.(deferredReply); later && refused == nil {
		return
	}
	done.become(refused)
	b.send(from, done)
}

// auditEntries describes the item for the audit log. It must be called before the command changes the item.
func (m *workItem) auditEntries(b *Batch, cmd Command) []record.Audit {
	entry := record.Audit{EntityKey: number(m.Item), TenantID: m.TenantID}
	switch m.Type {
	case BatchDelete:
		entry.ProcessInstance, entry.DefinitionID = m.Item, m.DefinitionID
	case BatchDeleteDecisions:
		entry.DecisionID = m.DefinitionID
	default:
		return b.entriesBefore(cmd)
	}
	return []record.Audit{entry}
}

// auditItem logs a completed item of a batch operation like the single operation, with the batch's key and type.
func (b *Batch) auditItem(entries []record.Audit, batch int64, batchType string, creator Caller) {
	for i := range entries {
		entries[i].BatchKey, entries[i].BatchType = number(batch), batchType
		b.keep(&entries[i], audited[singles[batchType]], creator, nil)
	}
}

// become notes how an item has ended.
func (m *itemWorked) become(refused *Rejection) {
	if refused != nil {
		m.State, m.Error = itemFailed, refused.Error()
		if refused.Code == NotFound { // it has ended since it was found
			m.State, m.Error = itemSkipped, ""
		}
	}
}

// failed answers in the place of an engine that fails on the item.
func (m *workItem) failed(b *Batch, from int32) {
	b.send(from, &itemWorked{Batch: m.Batch, Key: m.Key, State: itemFailed, Error: "The engine failed on this item, which is a defect of the server; its log has the details."})
}

// command is what somebody would ask for who did this to one thing alone.
func (m *workItem) command(b *Batch) Command {
	var plan batchPlan
	if err := codec.Decode(m.Plan, &plan); err != nil {
		panic(err)
	}
	switch m.Type {
	case BatchResolve:
		if i := b.tx.Incident(m.Item); i != nil && i.JobKey != 0 {
			if j := b.tx.Job(i.JobKey); j != nil && j.Retries <= 0 { // else it would fail at once
				retries := int32(1)
				_, _ = (&UpdateJob{Key: j.Key, Retries: &retries}).execute(b, Call{})
			}
		}
		return &ResolveIncident{Key: m.Item}
	case BatchMigrate:
		return &MigrateInstance{Key: m.Item, Target: plan.Target, Mapping: plan.Pairs}
	case BatchModify:
		c := &ModifyInstance{Key: m.Item}
		for _, p := range plan.Pairs {
			c.Move = append(c.Move, Movement{From: Termination{ElementID: p.From}, To: Activation{ElementID: p.To}, Beside: true})
		}
		return c
	case BatchDelete:
		return &ForgetInstances{Keys: []int64{m.Item}}
	case BatchDeleteDecisions:
		return &ForgetDecisionInstances{Keys: []int64{m.Item}}
	}
	return &CancelInstance{Key: m.Item}
}

// itemWorked tells what became of an item.
type itemWorked struct {
	Batch, Key   int64
	State, Error string
}

func (*itemWorked) kind() byte { return kindItemWorked }

// Fields visits the fields.
func (m *itemWorked) Fields(c *codec.Codec) {
	c.Int64(&m.Batch)
	c.Int64(&m.Key)
	c.String(&m.State)
	c.String(&m.Error)
}

func (m *itemWorked) handle(b *Batch, _ int32) {
	o, i := b.tx.BatchOperation(m.Batch), b.tx.BatchItem(m.Batch, m.Key)
	if o == nil || i == nil {
		return
	}
	b.endItem(i, m.State, m.Error)
	o.Open--
	if m.State == itemFailed {
		o.Failed++
	} else {
		o.Completed++
	}
	b.saveBatch(o)
	if o.Open <= maxOpenItems/2 {
		b.push(o.Key, step{Op: opBatch, Key: o.Key})
	}
}
