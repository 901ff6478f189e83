package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.IntermediateCatchEvent, elementKind{behavior: catchEvent{},
		events: eventSet(bpmn.MessageEvent, bpmn.TimerEvent, bpmn.SignalEvent, bpmn.LinkEvent, bpmn.ConditionalEvent)})
	register(bpmn.ReceiveTask, elementKind{behavior: catchEvent{}})
	register(bpmn.EventBasedGateway, elementKind{behavior: eventGateway{}, ignoresMappings: true})
}

// catchEvent is the behavior of intermediate catch events and receive tasks. Subscriptions triggers them.
type catchEvent struct{ passThrough }

func (catchEvent) begin(_ *Tx, n *Node) (bool, *Failure) {
	// otherwise the event has already occurred
	return !n.Element.AfterEventGateway && n.Element.Event != bpmn.LinkEvent, nil
}

func (catchEvent) ownEvents(el *bpmn.Element) []*bpmn.Element {
	if el.AfterEventGateway || el.Event == bpmn.LinkEvent {
		return nil
	}
	return []*bpmn.Element{el}
}

// eventGateway waits for the events that follow it. The first to occur takes over its token.
type eventGateway struct{ passThrough }

func (eventGateway) begin(*Tx, *Node) (bool, *Failure) { return true, nil }

func (eventGateway) ownEvents(el *bpmn.Element) []*bpmn.Element {
	out := make([]*bpmn.Element, 0, len(el.Outgoing)+len(el.Boundaries))
	for _, f := range el.Outgoing {
		out = append(out, f.Target)
	}
	return out
}
