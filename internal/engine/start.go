package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// The newest version of a process owns its start events: a message can start it on every partition (its correlation key
// says which), a signal or timer on partition 1.

// openStarts opens the start events of a version that is the newest now. Their names were checked at deployment to be constant. One that was
// there before and cannot be read any more starts nothing.
func (b *Batch) openStarts(d *state.Definition) {
	m := b.readable(d.Key)
	if m == nil {
		return
	}
	own := documentVariables(nil)
	for _, el := range m.process.MessageStarts {
		name, f := b.evaluateText(el.Message.NameExpr, own)
		if f == nil {
			s := &state.StartSub{Key: b.newKey(), Definition: d.Key, Element: int32(el.Index), Name: name, Tenant: d.TenantID, CreatedAt: b.now}
			b.tx.PutMessageStart(s)
			b.tellStart(m, el, s, "CREATED")
		}
	}
	if !b.first() {
		return
	}
	for _, el := range m.process.SignalStarts {
		if name, f := b.evaluateText(el.Signal.Name, own); f == nil {
			b.tx.PutSignalSub(&state.SignalSub{Name: name, Tenant: d.TenantID, Definition: d.Key, Element: int32(el.Index)})
		}
	}
	if len(m.process.ConditionalStarts) > 0 {
		b.tx.PutConditionSub(&state.ConditionSub{Definition: d.Key, Tenant: d.TenantID})
	}
	for _, el := range m.process.TimerStarts {
		if p, f := b.evaluateTimer(el.Timer, ownedVariables{own, d.TenantID}); f == nil {
			b.startTimer(&state.Timer{Key: b.newKey(), DueAt: p.due, Element: int32(el.Index), Definition: d.Key,
				Repeats: p.repeats, Cycle: p.cycle})
		}
	}
}

// closeStarts closes the start events of a version that is no longer the newest, whether or not its model can be read.
func (b *Batch) closeStarts(d *state.Definition) {
	m := b.findModel(d.Key)
	if m.problem != nil || len(m.process.MessageStarts) > 0 {
		for _, s := range b.tx.MessageStartsOf(d.TenantID, d.Key) {
			b.tx.DeleteMessageStart(s)
			b.tellStart(m, m.process.Elements[s.Element], s, "DELETED")
		}
	}
	b.tx.DeleteConditionSub(&state.ConditionSub{Definition: d.Key})
	for _, s := range b.tx.SignalSubsOf(0, d.Key) {
		b.tx.DeleteSignalSub(s)
	}
	for _, t := range b.tx.TimersOf(d.Key) {
		b.tx.DeleteTimer(t)
	}
}

// tellStart gives the read model a start event's message subscription, once for all partitions.
func (b *Batch) tellStart(m *model, el *bpmn.Element, s *state.StartSub, st string) {
	if b.first() {
		b.emit(&record.MessageSubscription{Key: s.Key, DefinitionKey: m.def.Key, DefinitionID: m.def.ID, ElementID: el.ID,
			State: st, MessageName: s.Name, UpdatedAt: b.now, TenantID: s.Tenant})
	}
}
