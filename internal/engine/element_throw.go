package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.IntermediateThrowEvent, elementKind{behavior: throwEvent{}, ignoresInputs: hasNoPayload,
		events: eventSet(bpmn.NoEvent, bpmn.MessageEvent, bpmn.SignalEvent, bpmn.EscalationEvent, bpmn.LinkEvent,
			bpmn.CompensationEvent)})
	register(bpmn.EndEvent, elementKind{behavior: endEvent{}, ignoresInputs: hasNoPayload,
		events: eventSet(bpmn.NoEvent, bpmn.TerminateEvent, bpmn.ErrorEvent, bpmn.MessageEvent, bpmn.SignalEvent,
			bpmn.EscalationEvent, bpmn.CompensationEvent)})
}

// hasNoPayload reports whether a throw event sends no variables.
func hasNoPayload(el *bpmn.Element) bool {
	return el.Event != bpmn.MessageEvent && el.Event != bpmn.SignalEvent
}

// throwEvent is the behavior of intermediate throw events.
type throwEvent struct{ messageThrow }

func (t throwEvent) begin(tx *Tx, n *Node) (bool, *Failure) {
	switch n.Element.Event {
	case bpmn.MessageEvent:
		return t.messageThrow.begin(tx, n)
	case bpmn.SignalEvent:
		return false, throwSignal(tx, n)
	case bpmn.EscalationEvent:
		return throwEscalation(tx, n)
	case bpmn.CompensationEvent:
		return compensate(tx, n), nil
	}
	return false, nil
}

func (throwEvent) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	if n.Element.Event == bpmn.LinkEvent {
		scope := tx.Instances.Parent(n)
		scope.Instance.Tokens++
		tx.Instances.MarkDirty(scope.Instance)
		tx.Schedule(n.Instance.Root, Step{
			Op:      OpActivate,
			Key:     scope.Instance.Key,
			Element: int32(n.Element.Link.Target.Index),
		})
		return nil, nil
	}
	return n.Element.Outgoing, nil
}

func (t throwEvent) terminate(tx *Tx, n *Node) bool {
	if n.Element.Event == bpmn.CompensationEvent && !n.Instance.Forced { // a modification terminates only its own targets
		terminateOuterHandlers(tx, n)
	}
	return t.messageThrow.terminate(tx, n)
}

// endEvent extends throwEvent with error and terminate end events.
type endEvent struct{ throwEvent }

func (e endEvent) begin(tx *Tx, n *Node) (bool, *Failure) {
	if n.Element.Event == bpmn.ErrorEvent {
		return throwEndEventError(tx, n)
	}
	return e.throwEvent.begin(tx, n)
}

func (endEvent) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	if n.Element.Event == bpmn.TerminateEvent {
		tx.Lifecycle.drainScope(tx.Instances.Parent(n), n.Instance.Key)
	}
	return nil, nil
}
