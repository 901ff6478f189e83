package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.StartEvent, elementKind{behavior: startEvent{}, ignoresInputs: always,
		storesPayload: func(el *bpmn.Element) bool { return !startsEventSubProcess(el) },
		events: eventSet(bpmn.NoEvent, bpmn.MessageEvent, bpmn.TimerEvent, bpmn.SignalEvent,
			// errors and escalations only start event sub-processes
			bpmn.ConditionalEvent, bpmn.ErrorEvent, bpmn.EscalationEvent)})
	register(bpmn.BoundaryEvent, elementKind{behavior: passThrough{}, ignoresInputs: always, storesPayload: always,
		events: eventSet(bpmn.MessageEvent, bpmn.TimerEvent, bpmn.ErrorEvent, bpmn.SignalEvent, bpmn.EscalationEvent,
			bpmn.CompensationEvent,
			bpmn.ConditionalEvent)})
}

// startEvent opens the subscriptions of its scope when it completes, so that their expressions see its payload.
type startEvent struct{ passThrough }

func (startEvent) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	if scope := tx.Instances.Parent(n); !scope.Instance.HasSubscriptions && len(CatchEvents(scope.Element)) > 0 {
		catches, f := tx.Subscriptions.evaluateAll(scope)
		if f != nil {
			return nil, f
		}
		tx.Subscriptions.Open(scope, catches)
	}
	return n.Element.Outgoing, nil
}
