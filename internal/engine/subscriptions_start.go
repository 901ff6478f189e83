package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Only the latest version of a process subscribes to its start events. Message start events are subscribed on every
// partition, because the correlation key selects the partition. All others are subscribed on partition 1.

// OpenStartEvents subscribes to the start events of a definition that has become the latest version. It does nothing if
// the model cannot be parsed.
func (ss *Subscriptions) OpenStartEvents(d *state.Definition) {
	m := ss.tx.Definitions.ReadableModel(d.Key)
	if m == nil {
		return
	}
	own := JSONVariables(nil)
	for _, el := range m.Process.MessageStarts {
		name, f := ss.tx.Expressions.evaluateString(el.Message.NameExpr, own)
		if f == nil {
			s := &state.StartSub{
				Key:        ss.tx.NewKey(),
				Definition: d.Key,
				Element:    int32(el.Index),
				Name:       name,
				Tenant:     d.TenantID,
				CreatedAt:  ss.tx.now,
			}
			ss.tx.State.Subscriptions.PutMessageStart(s)
			ss.emitStart(m, el, s, "CREATED")
		}
	}
	if !ss.tx.isFirstPartition() {
		return
	}
	for _, el := range m.Process.SignalStarts {
		if name, f := ss.tx.Expressions.evaluateString(el.Signal.Name, own); f == nil {
			ss.tx.State.Subscriptions.PutSignal(&state.SignalSub{
				Name:       name,
				Tenant:     d.TenantID,
				Definition: d.Key,
				Element:    int32(el.Index),
			})
		}
	}
	if len(m.Process.ConditionalStarts) > 0 {
		ss.tx.State.Subscriptions.PutCondition(&state.ConditionSub{Definition: d.Key, Tenant: d.TenantID})
	}
	for _, el := range m.Process.TimerStarts {
		if p, f := ss.tx.Expressions.evaluateTimer(el.Timer, tenantJSONVariables{own, d.TenantID}); f == nil {
			startTimer(ss.tx, &state.Timer{Key: ss.tx.NewKey(), DueAt: p.due, Element: int32(el.Index), Definition: d.Key,
				Repeats: p.repeats, Cycle: p.cycle})
		}
	}
}

// CloseStartEvents closes the start event subscriptions of a definition, even if its model cannot be parsed.
func (ss *Subscriptions) CloseStartEvents(d *state.Definition) {
	m := ss.tx.Definitions.modelOrPlaceholder(d.Key)
	if m.parseErr != nil || len(m.Process.MessageStarts) > 0 {
		for _, s := range ss.tx.State.Subscriptions.MessageStartsOf(d.TenantID, d.Key) {
			ss.tx.State.Subscriptions.DeleteMessageStart(s)
			ss.emitStart(m, m.Process.Elements[s.Element], s, "DELETED")
		}
	}
	ss.tx.State.Subscriptions.DeleteCondition(&state.ConditionSub{Definition: d.Key})
	for _, s := range ss.tx.State.Subscriptions.SignalsOf(0, d.Key) {
		ss.tx.State.Subscriptions.DeleteSignal(s)
	}
	for _, t := range ss.tx.State.TimersOf(d.Key) {
		ss.tx.State.DeleteTimer(t)
	}
}

// emitStart sends the subscription of a message start event to the read model. Only partition 1 emits it.
func (ss *Subscriptions) emitStart(m *Model, el *bpmn.Element, s *state.StartSub, st string) {
	if ss.tx.isFirstPartition() {
		ss.emitWithProperties(el, &record.MessageSubscription{
			Key:           s.Key,
			DefinitionKey: m.Definition.Key,
			DefinitionID:  m.Definition.ID,
			ElementID:     el.ID,
			State:         st,
			MessageName:   s.Name,
			UpdatedAt:     ss.tx.now,
			TenantID:      s.Tenant,
		})
	}
}
