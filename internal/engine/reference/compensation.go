package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// completion is a completed activity that has a compensation handler.
type completion struct {
	boundary *bpmn.Element
	activity *bpmn.Element // the activity, or the outermost completed sub-process around it
	snapshot Variables     // the local variables of the completed sub-processes around the activity
}

func throwsCompensation(el *bpmn.Element) bool {
	return el.Event == bpmn.CompensationEvent && el.Type != bpmn.BoundaryEvent
}

// recordCompletion makes an activity and the activities inside it compensable in its scope.
func recordCompletion(i *instance) {
	scope := i.scope()
	if scope == nil {
		return
	}
	var added []completion
	for _, c := range i.compensable {
		added = append(added, completion{c.boundary, i.el, merge(i.variables, c.snapshot)})
	}
	for _, b := range i.el.Boundaries {
		if b.Handler != nil {
			added = append(added, completion{b, i.el, nil})
		}
	}
	scope.compensable = slices.Concat(scope.compensable, added)
}

// compensate invokes the handlers in the scope of a throw event, each once. In an event sub-process, it also invokes
// those of the enclosing scope.
func (w *world) compensate(thrower *instance) {
	scopes := []*instance{thrower.parent}
	if thrower.parent.el.Type == bpmn.EventSubProcess {
		scopes = append(scopes, thrower.parent.parent)
	}
	for _, scope := range scopes {
		var remaining []completion
		for _, c := range scope.compensable {
			if only := thrower.el.Compensate; only != nil && c.activity != only {
				remaining = append(remaining, c)
				continue
			}
			w.schedule(step{action: enter, at: scope, el: c.boundary, result: c.snapshot, thrower: thrower})
		}
		scope.compensable = remaining
	}
}
