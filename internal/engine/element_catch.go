package engine

import (
	"github.com/tutti-io/tutti/bpmn"
)

func init() {
	register(bpmn.IntermediateCatchEvent, kind{behavior: catchEvent{},
		events: events(bpmn.MessageEvent, bpmn.TimerEvent, bpmn.SignalEvent, bpmn.LinkEvent, bpmn.ConditionalEvent)})
	register(bpmn.ReceiveTask, kind{behavior: catchEvent{}})
	register(bpmn.EventBasedGateway, kind{behavior: eventGateway{}, ignoresMappings: true})
}

// catchEvent waits for its message, timer or signal; what it waits for is opened with the boundary events' (catch.go).
type catchEvent struct{ passing }

func (catchEvent) begin(_ *Batch, n *node) (bool, *failure) {
	return !n.el.AfterEventGateway && n.el.Event != bpmn.LinkEvent, nil // what its gateway or link waited for has happened
}

func (catchEvent) awaits(el *bpmn.Element) []*bpmn.Element {
	if el.AfterEventGateway || el.Event == bpmn.LinkEvent {
		return nil
	}
	return []*bpmn.Element{el}
}

// eventGateway waits for the events behind it; the first that happens takes its token over.
type eventGateway struct{ passing }

func (eventGateway) begin(*Batch, *node) (bool, *failure) { return true, nil }

func (eventGateway) awaits(el *bpmn.Element) []*bpmn.Element {
	out := make([]*bpmn.Element, 0, len(el.Outgoing)+len(el.Boundaries))
	for _, f := range el.Outgoing {
		out = append(out, f.Target)
	}
	return out
}
