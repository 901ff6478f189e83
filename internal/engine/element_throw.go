package engine

import (
	"github.com/tutti-io/tutti/bpmn"
)

func init() {
	register(bpmn.IntermediateThrowEvent, kind{behavior: throwEvent{}, ignoresInputs: publishesNothing,
		events: events(bpmn.NoEvent, bpmn.MessageEvent, bpmn.SignalEvent, bpmn.EscalationEvent, bpmn.LinkEvent, bpmn.CompensationEvent)})
	register(bpmn.EndEvent, kind{behavior: endEvent{}, ignoresInputs: publishesNothing,
		events: events(bpmn.NoEvent, bpmn.TerminateEvent, bpmn.ErrorEvent, bpmn.MessageEvent, bpmn.SignalEvent, bpmn.EscalationEvent, bpmn.CompensationEvent)})
}

// publishesNothing tells whether an event throws nothing that carries variables.
func publishesNothing(el *bpmn.Element) bool {
	return el.Event != bpmn.MessageEvent && el.Event != bpmn.SignalEvent
}

// throwEvent passes, after it has thrown what it has to throw.
type throwEvent struct{ messageThrow }

func (t throwEvent) begin(b *Batch, n *node) (bool, *failure) {
	switch n.el.Event {
	case bpmn.MessageEvent:
		return t.messageThrow.begin(b, n)
	case bpmn.SignalEvent:
		return false, b.throwSignal(n)
	case bpmn.EscalationEvent:
		return b.throwEscalation(n)
	case bpmn.CompensationEvent:
		return b.compensate(n), nil
	}
	return false, nil
}

func (throwEvent) leave(b *Batch, n *node) ([]*bpmn.Flow, *failure) {
	if n.el.Event == bpmn.LinkEvent {
		scope := b.parent(n)
		scope.inst.Tokens++
		b.put(scope.inst)
		b.push(n.inst.Root, step{Op: opActivate, Key: scope.inst.Key, Element: int32(n.el.Link.Target.Index)})
		return nil, nil
	}
	return n.el.Outgoing, nil
}

func (t throwEvent) terminate(b *Batch, n *node) bool {
	if n.el.Event == bpmn.CompensationEvent && !n.inst.Unasked { // a modification terminates only its own targets
		b.terminateOuterHandlers(n)
	}
	return t.messageThrow.terminate(b, n)
}

// endEvent ends a path: quietly, by throwing an error, or by ending everything else in its scope.
type endEvent struct{ throwEvent }

func (e endEvent) begin(b *Batch, n *node) (bool, *failure) {
	if n.el.Event == bpmn.ErrorEvent {
		return b.throwFrom(n)
	}
	return e.throwEvent.begin(b, n)
}

func (endEvent) leave(b *Batch, n *node) ([]*bpmn.Flow, *failure) {
	if n.el.Event == bpmn.TerminateEvent {
		b.drainScope(b.parent(n), n.inst.Key)
	}
	return nil, nil
}
