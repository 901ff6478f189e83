package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// subscription is an event that an instance waits for.
type subscription struct {
	event            *bpmn.Element
	correlationKey   string
	due, interval    int64 // of a timer
	repetitions      int   // of a timer: how often it still fires
	isConditionNew   bool  // it has not been evaluated yet
	isConditionStale bool  // its variables changed during a suspension
	isResumed        bool  // it was open during a suspension, and the instance has not caught up yet
}

// ownEvents returns the events that complete an element.
func ownEvents(el *bpmn.Element) (events []*bpmn.Element) {
	if el.Type == bpmn.ReceiveTask || el.Type == bpmn.IntermediateCatchEvent && el.Link == nil && !el.AfterEventGateway {
		return []*bpmn.Element{el}
	}
	for _, f := range el.Outgoing {
		if el.Type == bpmn.EventBasedGateway {
			events = append(events, f.Target)
		}
	}
	return events
}

// subscribe opens all subscriptions of an instance, or none if a correlation key is invalid.
func (w *world) subscribe(i *instance) bool {
	events := slices.Concat(ownEvents(i.el), i.el.Boundaries)
	for _, sub := range i.el.EventSubProcesses {
		events = append(events, sub.Start)
	}
	var subscriptions []subscription
	for _, event := range events {
		s := subscription{event: event, isConditionNew: true}
		switch {
		case event.Handler != nil:
			continue
		case event.Timer != nil:
			s = w.newTimer(event)
		case event.Message != nil:
			scope := i
			if event.Type == bpmn.BoundaryEvent {
				scope = i.parent
			}
			key, _ := evaluate(event.Message.CorrelationKey, scope)
			var ok bool
			if s.correlationKey, ok = key.AsString(); !ok {
				if _, ok = key.AsNumber(); !ok {
					return false
				}
				s.correlationKey = toJSON(key)
			}
		}
		subscriptions = append(subscriptions, s)
	}
	i.subscriptions = subscriptions
	return true
}

func (i *instance) isSubscribed(event *bpmn.Element) bool {
	return slices.ContainsFunc(i.subscriptions, func(s subscription) bool { return s.event == event })
}

// trigger lets an event occur, unless its subscription has been closed in the meantime.
func (w *world) trigger(i *instance, event *bpmn.Element, variables Variables) {
	if !i.isSubscribed(event) {
		return
	}
	switch {
	case event.Type == bpmn.BoundaryEvent && event.Interrupting:
		w.interrupt(i, step{action: enter, el: event, result: variables})
	case event.Type == bpmn.BoundaryEvent:
		w.schedule(step{action: enter, at: i.parent, el: event, result: variables})
	case event.Type == bpmn.StartEvent && event.Interrupting:
		i.closeEventSubProcesses()
		i.isFulfilled, i.waitsForMore, i.job, i.incident = true, false, Job{}, ""
		i.interruption = &step{action: enter, el: event.Scope, result: variables}
		w.terminateContent(i)
	case event.Type == bpmn.StartEvent:
		w.schedule(step{action: enter, at: i, el: event.Scope, result: variables})
	default:
		i.start, i.result = event, variables
		w.finish(i)
	}
}

func (i *instance) closeEventSubProcesses() {
	i.subscriptions = slices.DeleteFunc(i.subscriptions, func(s subscription) bool {
		return s.event.Type == bpmn.StartEvent
	})
}

// interrupt terminates an activity and then takes the step in its scope.
func (w *world) interrupt(i *instance, next step) {
	if w.terminate(i); i.phase == terminated {
		next.at = i.parent
		w.schedule(next)
	} else {
		i.interruption = &next
	}
}

// throw does the work of an end event or intermediate throw event.
func (w *world) throw(i *instance) {
	switch i.el.Event {
	case bpmn.CompensationEvent:
		w.compensate(i)
		return
	case bpmn.ErrorEvent:
		if catcher, event := findCatch(i, bpmn.ErrorEvent, i.el.Error.Code.Source); catcher != nil {
			w.interruptFrom(i, catcher, event, nil)
		} else {
			i.raise(unhandledError, activate)
		}
		return
	case bpmn.EscalationEvent:
		catcher, event := findCatch(i, bpmn.EscalationEvent, i.el.Escalation.Code.Source)
		if catcher != nil && event.Interrupting {
			w.interruptFrom(i, catcher, event, nil)
			return
		}
		if catcher != nil {
			w.schedule(step{action: triggerEscalation, at: catcher, el: event})
		}
	case bpmn.SignalEvent, bpmn.MessageEvent:
		w.schedule(step{action: send, el: i.el, result: i.variables})
	}
	w.finish(i)
}

const unhandledError = "UNHANDLED_ERROR_EVENT"

// findCatch returns the nearest instance that catches an error or escalation, and its event. At one instance, a
// matching code comes before a catch-all event, and then an event sub-process before a boundary event.
func findCatch(i *instance, kind bpmn.EventType, code string) (*instance, *bpmn.Element) {
	for ; i != nil; i = i.parent {
		for _, wanted := range []string{code, ""} {
			for _, s := range slices.Backward(i.subscriptions) {
				if e := s.event; e.Event == kind && (e.Error != nil && e.Error.Code.Source == wanted ||
					e.Escalation != nil && e.Escalation.Code.Source == wanted) {
					return i, e
				}
			}
		}
	}
	return nil, nil
}

// interruptFrom passes an interrupting error or escalation to its catch event. If the catching process instance is
// suspended, the called process stops in a step of its own. Tutti: the call activity is terminated on resumption.
func (w *world) interruptFrom(thrower, catcher *instance, event *bpmn.Element, variables Variables) {
	if catcher.process().suspended {
		called := thrower.process()
		for called.parent.process() != catcher.process() {
			called = called.parent.process()
		}
		w.schedule(step{action: stopCalled, thrower: called})
	}
	w.schedule(step{action: trigger, at: catcher, el: event, result: variables})
}

// broadcast triggers all subscribers of a signal, except those in suspended process instances.
func (w *world) broadcast(name string, variables Variables) {
	for _, i := range w.instances {
		for _, s := range i.subscriptions {
			if s.event.Signal != nil && s.event.Signal.Name.Source == name && !i.process().suspended {
				w.schedule(step{action: trigger, at: i, el: s.event, result: variables})
			}
		}
	}
	for _, p := range w.processes {
		for _, start := range p.SignalStarts {
			if start.Signal.Name.Source == name {
				w.schedule(step{action: enter, el: p.Root, start: start, result: variables})
			}
		}
	}
}
