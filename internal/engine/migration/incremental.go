package migration

import (
	"maps"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// A process instance with thousands of element instances is migrated in chunks, so that other instances keep running. A
// first pass validates all element instances and a second pass moves them, each scope before its children.
//
// The migration step stays at the front of the root's queue, so no other step of the root runs. Most commands are
// rejected meanwhile, but job completions and events are accepted and queued. A cancellation during the first pass
// aborts the migration. During the second pass it waits, so that all element instances belong to one definition.

const (
	maxChunk    = 64  // element instances validated or moved in one step
	maxProblems = 100 // validation stops after this many problems
)

// Progress is the stored state of an incremental migration.
type Progress struct {
	From, To int64 // process definition keys
	Mapping  []Mapping
	Starting []int64 // scopes whose start event is not activated yet
	Problems []string
	Moving   bool  // validation has finished
	Last     int64 // key of the last element instance processed in this pass; 0 if none

	Request   uint64 // request to respond to, unless ReportTo is set
	ReportTo  int32  // partition that receives Item
	Item      engine.BatchItemResult
	Operation string // operation for the audit log; empty if not audited
	Actor     identity.Ref

	Reserved reservedID // the business id in the target process; cleared when the migration is accepted
}

// Fields implements codec.Fields.
func (progress *Progress) Fields(c *codec.Codec) {
	c.Int64(&progress.From)
	c.Int64(&progress.To)
	codec.Slice(c, &progress.Mapping, func(c *codec.Codec, m *Mapping) { c.String(&m.From); c.String(&m.To) })
	c.Int64s(&progress.Starting)
	c.Strings(&progress.Problems)
	c.Bool(&progress.Moving)
	c.Int64(&progress.Last)
	c.Uint64(&progress.Request)
	c.Int32(&progress.ReportTo)
	c.Nested(progress.Item.Fields)
	c.String(&progress.Operation)
	c.Nested(func(c *codec.Codec) {
		c.String((*string)(&progress.Actor.Type))
		c.String(&progress.Actor.ID)
	})
	c.Nested(progress.Reserved.Fields)
}

// respond sends the result to the client or batch operation that requested the migration. It also cancels a
// reservation that the migration has not used.
func (progress *Progress) respond(tx *engine.Tx, rejection *engine.Rejection) {
	progress.Reserved.cancel(tx)
	if progress.ReportTo != 0 {
		progress.Item.SetRejection(rejection)
		tx.Send(progress.ReportTo, &progress.Item)
		return
	}
	tx.Reply(progress.Request, nil, rejection)
}

func (c *MigrateInstance) newProgress(call engine.Call) *Progress {
	return &Progress{
		To:        c.Target,
		Mapping:   c.Mapping,
		Request:   call.Request,
		ReportTo:  c.reportTo,
		Item:      c.item,
		Operation: call.Operation,
		Actor:     call.Caller.Ref,
	}
}

// startIncremental starts a migration that does not finish within its command.
func (m *plan) startIncremental(progress *Progress) {
	progress.From, progress.Starting = m.from.Definition.Key, slices.Sorted(maps.Keys(m.starting))
	m.scheduleNext(progress)
}

// scheduleNext puts the next step of the migration at the front of the root's queue.
func (m *plan) scheduleNext(progress *Progress) {
	root := m.root.Instance
	m.tx.Scheduler.EnqueueFront(root.Root, []engine.Step{
		{Op: engine.OpMigrate, Root: root.Root, Key: root.Key, Data: codec.Encode(progress)},
	})
}

// Continue validates or moves the next chunk of the migration in s.
func Continue(tx *engine.Tx, s engine.Step) {
	progress, root := engine.PayloadOf[Progress](&s), tx.Instances.Node(s.Key)
	if !progress.Moving && tx.Instances.Get(s.Root).Stage == state.Terminate {
		progress.respond(tx, engine.Reject(engine.NotFound, "Process instance %d was canceled before it could be migrated.",
			s.Key))
		return
	}
	if r := checkTarget(tx, progress.To, root.Model); r != nil && !progress.Moving { // deleted since the last step
		progress.respond(tx, r)
		return
	}
	m := newPlan(tx, root, tx.Definitions.Model(progress.From), tx.Definitions.Model(progress.To))
	_ = m.loadMapping(progress.Mapping) // validated by the command
	for _, key := range progress.Starting {
		m.starting[key] = true
	}
	if progress.Moving {
		m.moveNext(progress)
	} else if rejection := m.checkNext(progress); rejection != nil {
		progress.respond(tx, rejection)
	}
}

// checkNext validates the next chunk. After the last chunk it accepts the migration, which can then no longer fail.
func (m *plan) checkNext(progress *Progress) *engine.Rejection {
	m.problems, m.reserved = progress.Problems, progress.Reserved
	next := m.nextChunk(progress)
	for _, n := range next {
		m.check(n)
	}
	all := len(next) < m.chunkSize()
	if all {
		if r := m.loadSteps(); r != nil {
			return r
		}
		m.planSteps()
	}
	if all || len(m.problems) >= maxProblems {
		if r := m.rejection(); r != nil {
			return r
		}
	}
	if progress.Problems = m.problems; all {
		m.accept(progress)
	}
	m.scheduleNext(progress)
	return nil
}

// accept writes the audit entry and migrates the process instance itself and its queued steps.
func (m *plan) accept(progress *Progress) {
	entries, caller := audit.InstanceEntry(m.tx, m.root.Instance.Key),
		engine.Caller{Principal: identity.Principal{Ref: progress.Actor}}
	if progress.Item.Batch != 0 {
		audit.WriteBatchItem(m.tx, entries, progress.Item.Batch, record.BatchMigrate,
			engine.Call{Caller: caller, Operation: progress.Operation})
	} else if a, isAudited := audit.Actions[progress.Operation]; isAudited {
		audit.Write(m.tx, &entries[0], a, caller, nil)
	}
	m.moveProcess()
	m.moveSteps()
	m.move(m.prepare(m.root, m.target(m.root.Element)))
	progress.Moving, progress.Last, progress.Reserved = true, m.root.Instance.Key, reservedID{}
}

// moveNext moves the next chunk, and responds after the last one.
func (m *plan) moveNext(progress *Progress) {
	next := m.nextChunk(progress)
	for _, n := range next {
		m.problems = nil
		moved := m.move(m.prepare(n, m.target(n.Element)))
		if m.problems != nil && moved.Instance.Incident == 0 { // an expression that passed validation fails now
			m.tx.Incidents.Raise(moved, &engine.Failure{Type: engine.ExtractValueError, Message: m.problems[0]})
		}
	}
	if len(next) == m.chunkSize() {
		m.scheduleNext(progress)
		return
	}
	m.releaseSource()
	progress.respond(m.tx, nil)
}

// chunkSize returns the number of element instances processed in one step.
func (m *plan) chunkSize() int { return min(maxChunk, m.tx.Scheduler.InlineLimit()) }

// nextChunk returns the next element instances in depth-first order and advances progress.Last.
func (m *plan) nextChunk(progress *Progress) (out []*engine.Node) {
	tx, process := m.tx, m.root.Instance.Key
	tx.Instances.Flush()
	if progress.Last == 0 {
		out, progress.Last = append(out, m.root), process
	}
	scope, after := progress.Last, int64(0)
	if last := tx.Instances.Node(progress.Last); !engine.IsScope(last.Element) {
		scope, after = last.Instance.Scope, progress.Last
	}
	for len(out) < m.chunkSize() {
		children := tx.State.ChildrenAfter(scope, after, m.chunkSize()-len(out))
		if len(children) == 0 {
			if scope == process {
				break
			}
			scope, after = tx.Instances.Get(scope).Scope, scope
		}
		for _, key := range children {
			n := tx.Instances.Node(key)
			out, progress.Last, after = append(out, n), key, key
			if engine.IsScope(n.Element) {
				scope, after = key, 0
				break
			}
		}
	}
	return out
}

// MapEvent maps an event step that is scheduled while the migration step active is queued, and reports whether to keep
// it. Only events of element instances that the second pass has not moved yet need mapping.
func MapEvent(tx *engine.Tx, active, event engine.Step) (engine.Step, bool) {
	progress := engine.PayloadOf[Progress](&active)
	if !progress.Moving || slices.Compare(scopePath(tx, event.Key), scopePath(tx, progress.Last)) <= 0 {
		return event, true
	}
	m := newPlan(tx, tx.Instances.Node(active.Key), tx.Definitions.Model(progress.From), tx.Definitions.Model(progress.To))
	_ = m.loadMapping(progress.Mapping) // validated by the command
	keep := m.planStep(tx.Instances.Node(event.Key), &event)
	return event, keep
}

// Abort rejects the migration in s without moving further element instances.
func Abort(tx *engine.Tx, s engine.Step, reason *engine.Rejection) {
	engine.PayloadOf[Progress](&s).respond(tx, reason)
}

// scopePath returns the keys from the process instance down to key. Instances are moved in the order of these paths.
func scopePath(tx *engine.Tx, key int64) (out []int64) {
	for i := tx.Instances.Get(key); i != nil; i = tx.Instances.Get(i.Scope) {
		out = append(out, i.Key)
	}
	slices.Reverse(out)
	return out
}
