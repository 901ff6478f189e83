package engine

import (
	"fmt"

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
		ss.openStartTimer(d, el)
	}
}

// openStartTimer schedules the firings that a timer start event has left. A definition that becomes the latest version
// again does not repeat those that it has used up.
func (ss *Subscriptions) openStartTimer(d *state.Definition, el *bpmn.Element) {
	spec, f := ss.evaluateStartTimer(d.TenantID, el)
	if f != nil { // a cluster variable has changed since the deployment
		raiseAlarm(ss.tx, fmt.Sprintf("the timer start event '%s' of the process '%s': %s", el.ID, d.ID, f.Message))
		return
	}
	if spec.repeats > 0 && el.Index < len(d.TimerFirings) {
		if spec.repeats -= d.TimerFirings[el.Index]; spec.repeats <= 0 {
			return
		}
	}
	startTimer(ss.tx, &state.Timer{Key: ss.tx.NewKey(), DueAt: spec.due, Element: int32(el.Index), Definition: d.Key,
		Repeats: spec.repeats, Cycle: spec.cycle})
}

func (ss *Subscriptions) evaluateStartTimer(tenant string, el *bpmn.Element) (timerSpec, *Failure) {
	return ss.tx.Expressions.evaluateTimer(el.Timer, tenantJSONVariables{nil, tenant})
}

// CheckStartTimer returns the reason why the timer start event el cannot be scheduled now, or nil.
func (ss *Subscriptions) CheckStartTimer(tenant string, el *bpmn.Element) *Failure {
	_, f := ss.evaluateStartTimer(tenant, el)
	return f
}

// countStartTimerFiring records that the timer of a start event is due, unless it repeats without limit.
func (ss *Subscriptions) countStartTimerFiring(t *state.Timer) {
	if d := ss.tx.State.Deployments.Definition(t.Definition); d != nil && t.Repeats >= 0 {
		for len(d.TimerFirings) <= int(t.Element) {
			d.TimerFirings = append(d.TimerFirings, 0)
		}
		d.TimerFirings[t.Element]++
		ss.tx.State.Deployments.PutDefinition(d)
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
