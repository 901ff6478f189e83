package engine

import (
	"maps"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// An instance with thousands of elements is migrated piece by piece, between which other instances have their turns: first all of it is checked, then all
// of it moves, each scope before what is in it. The migration stands before all other steps of its root, so nothing moves there until it is over, and
// commands are refused. Two kinds of things come nevertheless. What workers have done is taken, and waits. So do events: they are those of the old
// definition until their element instance has moved, and of the new one afterwards. Who cancels before all is checked ends the migration too; later it is
// brought to its end first, as then everything belongs to one definition.

const (
	migratedPiece = 64  // element instances that are checked or moved in one step at most
	maxProblems   = 100 // after which the rest is not checked
)

// trek is how far such a migration has come.
type trek struct {
	From, To int64 // process definitions
	Mapping  []Mapped
	Starting []int64 // scopes whose start event is still to come
	Problems []string
	Moving   bool  // all is checked
	Last     int64 // the element instance that was dealt with last; 0: none

	Request   uint64 // whom to answer, or
	AnswerTo  int32  // the partition where
	Item      itemWorked
	Operation string // for the audit log; empty: it is not to know
	Actor     identity.Ref
}

// Fields visits the fields.
func (t *trek) Fields(c *codec.Codec) {
	c.Int64(&t.From)
	c.Int64(&t.To)
	codec.Slice(c, &t.Mapping, func(c *codec.Codec, m *Mapped) { c.String(&m.From); c.String(&m.To) })
	c.Int64s(&t.Starting)
	c.Strings(&t.Problems)
	c.Bool(&t.Moving)
	c.Int64(&t.Last)
	c.Uint64(&t.Request)
	c.Int32(&t.AnswerTo)
	c.Nested(t.Item.Fields)
	c.String(&t.Operation)
	c.Nested(func(c *codec.Codec) {
		c.String((*string)(&t.Actor.Type))
		c.String(&t.Actor.ID)
	})
}

// answer tells who asked for the migration what has become of it.
func (t *trek) answer(b *Batch, refused *Rejection) {
	if t.AnswerTo != 0 {
		t.Item.become(refused)
		b.send(t.AnswerTo, &t.Item)
		return
	}
	b.reply(t.Request, nil, refused)
}

// goSlowly begins a migration that is too much for one command.
func (m *migration) goSlowly(c *MigrateInstance, call Call) {
	t := &trek{From: m.from.def.Key, To: c.Target, Mapping: c.Mapping, Starting: slices.Sorted(maps.Keys(m.starting)),
		Request: call.Request, AnswerTo: c.answerTo, Item: c.item, Operation: call.Operation, Actor: call.Caller.Ref}
	m.goOn(t)
}

// goOn lets the next piece of a migration come before everything else that waits in its root.
func (m *migration) goOn(t *trek) {
	root := m.root.inst
	m.b.putBack(root.Root, []step{{Op: opMigrate, Root: root.Root, Key: root.Key, Data: codec.Encode(t)}})
}

// goOnMigrating checks or moves the next element instances.
func (b *Batch) goOnMigrating(s *step) {
	t, root := loadOf[trek](s), b.node(s.Key)
	if !t.Moving && b.instance(s.Root).Stage == state.Terminate {
		t.answer(b, reject(NotFound, "Process instance %d was cancelled before it could be migrated.", s.Key))
		return
	}
	m := newMigration(b, root, b.model(t.From), b.model(t.To))
	_ = m.readMapping(t.Mapping) // it was accepted
	for _, key := range t.Starting {
		m.starting[key] = true
	}
	if t.Moving {
		m.moveNext(t)
	} else if refused := m.checkNext(t); refused != nil {
		t.answer(b, refused)
	}
}

// checkNext checks the next element instances. Behind the last the migration is accepted, and nothing refuses it any more.
func (m *migration) checkNext(t *trek) *Rejection {
	if r := m.b.migratesTo(t.To, m.from); r != nil {
		return r
	}
	m.problems = t.Problems
	next := m.next(t)
	for _, n := range next {
		m.check(n)
	}
	all := len(next) < m.piece()
	if all {
		if r := m.readSteps(); r != nil {
			return r
		}
		m.planSteps()
	}
	if all || len(m.problems) >= maxProblems {
		if r := m.refusal(); r != nil {
			return r
		}
	}
	if t.Problems = m.problems; all {
		m.accept(t)
	}
	m.goOn(t)
	return nil
}

// accept lets the process instance itself move, and what is on its way in it.
func (m *migration) accept(t *trek) {
	entries, caller := m.b.instanceEntry(m.root.inst.Key), Caller{Principal: identity.Principal{Ref: t.Actor}}
	if t.Item.Batch != 0 {
		m.b.auditItem(entries, t.Item.Batch, BatchMigrate, caller)
	} else if a, kept := audited[t.Operation]; kept {
		m.b.keep(&entries[0], a, caller, nil)
	}
	m.moveProcess()
	m.moveSteps()
	m.move(m.prepare(m.root, m.target(m.root.el)))
	t.Moving, t.Last = true, m.root.inst.Key
}

// moveNext moves the next element instances.
func (m *migration) moveNext(t *trek) {
	next := m.next(t)
	for _, n := range next {
		m.problems = nil
		moved := m.move(m.prepare(n, m.target(n.el)))
		if m.problems != nil && moved.inst.Incident == 0 { // an expression went well a moment ago, and does not any more
			m.b.raise(moved, &failure{Type: extractValueError, Message: m.problems[0]})
		}
	}
	if len(next) == m.piece() {
		m.goOn(t)
		return
	}
	m.leaveDefinition()
	t.answer(m.b, nil)
}

// piece is how many element instances are dealt with in one step.
func (m *migration) piece() int { return min(migratedPiece, m.b.e.atOnce) }

// next lists the element instances that are to be dealt with now, and notes the last of them.
func (m *migration) next(t *trek) (out []*node) {
	b, process := m.b, m.root.inst.Key
	b.flushInstances()
	if t.Last == 0 {
		out, t.Last = append(out, m.root), process
	}
	scope, after := t.Last, int64(0)
	if last := b.node(t.Last); !isScope(last.el) {
		scope, after = last.inst.Scope, t.Last
	}
	for len(out) < m.piece() {
		children := b.tx.ChildrenFrom(scope, after, m.piece()-len(out))
		if len(children) == 0 {
			if scope == process {
				break
			}
			scope, after = b.instance(scope).Scope, scope
		}
		for _, key := range children {
			n := b.node(key)
			out, t.Last, after = append(out, n), key, key
			if isScope(n.el) {
				scope, after = key, 0
				break
			}
		}
	}
	return out
}

// pushEvent lets something that has happened to an element instance wait its turn. In the midst of a migration it has happened to what the instance
// will be by then, or to nobody any more.
func (b *Batch) pushEvent(i *state.Instance, s step) {
	of := b.migrating(i.Root)
	if of == nil || i.Process != of.Key {
		b.push(i.Root, s)
		return
	}
	if t := loadOf[trek](of); t.Moving && slices.Compare(b.way(i.Key), b.way(t.Last)) > 0 {
		m := newMigration(b, b.node(of.Key), b.model(t.From), b.model(t.To))
		_ = m.readMapping(t.Mapping)
		if !m.planStep(b.node(i.Key), &s) {
			return
		}
	}
	b.push(i.Root, s)
}

// way lists the scopes down to an element instance, with itself. In this order a migration moves them.
func (b *Batch) way(key int64) (out []int64) {
	for i := b.instance(key); i != nil; i = b.instance(i.Scope) {
		out = append(out, i.Key)
	}
	slices.Reverse(out)
	return out
}
