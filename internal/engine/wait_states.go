package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// waitsForOwnEvent reports whether n is a receive task or intermediate catch event whose event has not occurred yet.
func waitsForOwnEvent(n *Node) bool {
	return n.Instance.Stage == state.Work &&
		(n.Element.Type == bpmn.IntermediateCatchEvent || n.Element.Type == bpmn.ReceiveTask) &&
		!n.Element.AfterEventGateway && n.Element.Event != bpmn.LinkEvent
}

// EmitWaitState emits the event that n waits for, if it is a waiting receive task or intermediate catch event.
func (rs *Records) EmitWaitState(n *Node) {
	if !waitsForOwnEvent(n) {
		return
	}
	key, element, d := n.Instance.Key, n.Element, n.Model.Definition
	w := &record.WaitState{
		Key: key, ElementInstance: key, ProcessInstance: n.Instance.Process, RootInstance: n.Instance.Root,
		DefinitionKey: d.Key, DefinitionID: d.ID, TenantID: d.TenantID,
		ElementID: element.ID, ElementType: element.Type.String(),
	}
	switch element.Event {
	case bpmn.MessageEvent:
		w.Type = record.WaitMessage
		if s := rs.tx.State.Subscriptions.ProcessSub(key, int32(element.Index)); s != nil {
			w.Subject, w.CorrelationKey = s.Name, s.CorrelationKey
		}
	case bpmn.TimerEvent:
		w.Type = record.WaitTimer
		if timers := rs.tx.State.TimersOf(key); len(timers) > 0 {
			w.DueAt = timers[0].DueAt
		}
	case bpmn.SignalEvent:
		w.Type = record.WaitSignal
		if signals := rs.tx.State.Subscriptions.SignalsOf(key, 0); len(signals) > 0 {
			w.Subject = signals[0].Name
		}
	case bpmn.ConditionalEvent:
		c := element.Condition
		w.Type, w.Subject, w.OnCreate, w.OnUpdate = record.WaitCondition, c.Expr.Source, c.OnCreate, c.OnUpdate
	default:
		return
	}
	rs.tx.Emit(w)
}

// deleteWaitState reverses EmitWaitState. It must be called before n leaves its stage.
func (rs *Records) deleteWaitState(n *Node) {
	if waitsForOwnEvent(n) {
		rs.tx.Emit(&record.Deletion{Of: record.KindWaitState, Key: n.Instance.Key})
	}
}
