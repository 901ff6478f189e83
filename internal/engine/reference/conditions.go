package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// evaluateConditions follows every command and step, whose changes count as one update. It evaluates, top-down and once
// each, the new conditional events and those that the update affects. Tutti: a condition is affected by the visible
// variables that it reads.
func (w *world) evaluateConditions() {
	for _, i := range w.instances {
		for n := range i.subscriptions {
			s := &i.subscriptions[n]
			if c := s.event.Condition; c != nil && (s.isConditionNew || slices.ContainsFunc(w.changes, affects(i, c))) {
				s.isConditionNew = false
				w.evaluateCondition(i, s)
			}
		}
	}
	w.changes = nil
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
