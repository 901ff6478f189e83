package migration

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
)

// A completed activity stays compensable after a migration, unless the plan says otherwise by mapping the activity to
// an element without a compensation handler.

// checkCompensables adds a problem for each compensation record of the scope n that would be lost in its target el.
func (m *plan) checkCompensables(n *engine.Node, el *bpmn.Element) {
	if !n.Instance.HasCompensables {
		return
	}
	for _, d := range m.tx.State.Compensables(n.Instance.Key) {
		from := n.Model.Process.Elements[d.Boundary]
		switch to, isMapped := m.compensationTarget(from); {
		case to == nil && !isMapped:
			m.addProblem("Activity '%s' has completed and can be compensated, but the target process has no compensation "+
				"handler for it. Map it to an activity with a handler, or to an element without one to give up the "+
				"compensation.", from.AttachedTo.ID)
		case to != nil && childOf(el, to.AttachedTo) == nil:
			m.addProblem("Activity '%s' has completed and can be compensated in '%s', but '%s' is not inside '%s'. Map it "+
				"to an activity there, or to an element without a handler to give up the compensation.",
				from.AttachedTo.ID, n.Element.ID, to.AttachedTo.ID, el.ID)
		}
	}
}

// moveCompensables migrates the compensation records of a scope.
func (m *plan) moveCompensables(move *instanceMove) {
	if !move.n.Instance.HasCompensables {
		return
	}
	for _, d := range m.tx.State.Compensables(move.n.Instance.Key) {
		m.tx.State.DeleteCompensable(move.n.Instance.Key, d.Number)
		if to, _ := m.compensationTarget(move.n.Model.Process.Elements[d.Boundary]); to != nil {
			d.Activity, d.Boundary = int32(childOf(move.target, to.AttachedTo).Index), int32(to.Index)
			m.tx.State.PutCompensable(move.n.Instance.Key, d)
		}
	}
}

// compensationTarget returns the target of a compensation boundary event, or nil: by its own mapping, by that of its
// activity, or else by the id of its activity. isMapped reports whether a mapping instruction decided it.
func (m *plan) compensationTarget(event *bpmn.Element) (to *bpmn.Element, isMapped bool) {
	if to := m.target(event); to != nil && to.Type == event.Type && to.Event == event.Event {
		return to, true
	}
	if host := m.target(event.AttachedTo); host != nil {
		return engine.CompensationBoundary(host), true
	}
	if host := m.to.Process.ByID(event.AttachedTo.ID); host != nil {
		return engine.CompensationBoundary(host), false
	}
	return nil, false
}

// childOf returns the child of scope that is el or contains it, or nil.
func childOf(scope, el *bpmn.Element) *bpmn.Element {
	for el != nil && el.Scope != scope {
		el = el.Scope
	}
	return el
}
