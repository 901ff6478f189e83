package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// evaluateNewConditions evaluates the conditional events to which an instance has just subscribed.
func (w *world) evaluateNewConditions(i *instance) {
	for n := range i.subscriptions {
		if s := &i.subscriptions[n]; s.event.Condition != nil {
			s.isConditionNew = false
			w.evaluateCondition(i, s)
		}
	}
}

// evaluateConditions evaluates, top-down and once each, the conditional events that an update affects. Tutti: a
// condition is affected by the visible variables that it reads.
func (w *world) evaluateConditions(changes []change) {
	for _, i := range w.instances {
		for n := range i.subscriptions {
			s := &i.subscriptions[n]
			if c := s.event.Condition; c != nil && !s.isConditionNew && slices.ContainsFunc(changes, affects(i, c)) {
				w.evaluateCondition(i, s)
			}
		}
	}
}

func affects(i *instance, condition *bpmn.Condition) func(change) bool {
	return func(c change) bool {
		return slices.Contains(condition.Variables, c.name) && i.owner(c.name) == c.scope &&
			(c.isNew && condition.OnCreate || !c.isNew && condition.OnUpdate)
	}
}

func (w *world) evaluateCondition(i *instance, s *subscription) {
	if s.isConditionStale = i.process().suspended; s.isConditionStale { // Tutti: evaluated once on resumption
		return
	}
	if isTrue, _ := evaluateBool(s.event.Condition.Expr, i); isTrue {
		w.schedule(step{action: triggerCondition, at: i, el: s.event})
	}
}

// followsOuterCondition reports whether step n has to wait for an earlier conditional event of an enclosing scope.
func (w *world) followsOuterCondition(n int) bool {
	at := w.steps[n].at
	return slices.ContainsFunc(w.steps[:n], func(s step) bool {
		return s.action == triggerCondition && s.at != at && s.at.contains(at) && s.at.process() == at.process()
	})
}
